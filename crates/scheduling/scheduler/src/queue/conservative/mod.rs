//! Conservative backfill: every job gets a reservation when it arrives.
//!
//! A job may pass others if it delays none of them (Mu'alem and Feitelson 2001). There are two ways to use what becomes free
//! when a job ends before its limit, and schedules differ by which is meant:
//!
//! - **Compress**: a new job gets the earliest remaining slot, and moves no other. When a job ends, each
//!   pending job is moved to its earliest slot, once and in queue order. That slot is never later than its
//!   old one. If several jobs end at the same time, the queue is walked once for each.
//! - **Re-plan**: at every event all reservations are forgotten, and made again in queue order. A job may lose an early slot
//!   to one ahead of it in the queue.
//!
//! With orders other than by arrival, "queue order" is the order of the ranks at that moment: a short job that arrives late gets
//! the earliest slot that is left, and moves up before others when something becomes free.
//!
//! A job blocked by a limit or an array throttle has no reservation and delays no other job. An array's
//! running and reserved tasks together stay within its throttle. A job that becomes eligible again gets the
//! earliest remaining slot.
//!
//! Reservations only track totals if every pending job can use any free units, and otherwise name their nodes
//! (see [`crate::timetable`]). When nodes go out of service or a job overruns its limit, the jobs that no
//! longer fit get the earliest remaining slots.

mod changes;
mod compress;
mod freed_capacity;
mod gaps;
mod outcome;
mod rebuild;
mod replan;
mod reservation_list;
mod saved;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_model::{JobId, NodeId, Resources, SharedSort, SimDuration, SimTime};

use crate::cluster::Rules;
use crate::pass::Pass;
use crate::pass::explain::PassOutcome;
use crate::pass::queue_tracker::CHECKED_MAX;
use crate::pass::ranking::Key;
use crate::timetable::{Claim, Slot, SlotRequest, Timetable, amounts, planned_length};
use crate::{Cluster, Pending, PlacementRule, SchedulerState};

use freed_capacity::FreedCapacity;
use gaps::Gaps;
use reservation_list::{Booking, Keys, ReservationList, Waiter};
pub(crate) use saved::{SavedSlot, capacity_hash};

/// The resources and licenses that a running job holds, and when it is expected to release them.
#[derive(Clone, Debug)]
struct Held {
    until: SimTime,
    total: Resources,
    /// The resources held on each node. Empty when planning by aggregate capacity.
    on: Vec<(NodeId, Resources)>,
    rules: Option<Arc<Rules>>,
}

impl Held {
    fn claim(&self) -> Claim<'_> {
        let licenses = self.rules.as_ref().map_or(&[][..], |rules| &rules.licenses);
        Claim { total: &self.total, on: &self.on, licenses }
    }
}

/// The state of conservative backfill: the pending jobs' reservations and the timetable of free capacity.
#[derive(Clone, Debug, Default)]
pub(crate) struct Conservative {
    /// Whether to replan all reservations at every event, instead of compressing them.
    pub(crate) replans: bool,
    /// Whether to reserve specific nodes even when totals would be enough.
    by_node: bool,
    table: Timetable,
    reserved: ReservationList,
    freed_capacity: FreedCapacity,
    gaps: Gaps,
    /// The pending jobs without a reservation: new, ineligible, or not planned yet.
    aside: Vec<Waiter>,
    /// The jobs with unmet dependencies, which stay out of `aside`. Each is paired with its [`Waiter::fluid`], so those
    /// that need specific nodes sort first.
    blocked: BTreeSet<(bool, JobId)>,
    running: BTreeMap<JobId, Held>,
    /// The reservations of the jobs that the last pass decided to start.
    begun: Vec<Booking>,
    /// The jobs that were due to start in this pass but were refused.
    refused: Vec<JobId>,
    /// Whether a job started on different nodes than the rest of the plan assumed.
    moved: bool,
    /// The timetable of an earlier scheduler, until the first pass continues from it.
    saved: Option<SchedulerState>,
}

impl Conservative {
    pub(crate) fn new(replans: bool, by_node: bool) -> Conservative {
        Conservative { replans, by_node, ..Conservative::default() }
    }

    pub(crate) fn run(&mut self, pass: &mut Pass<'_>, planned: &[JobId]) {
        if pass.changes.reordered {
            let keys = Keys::of(pass.ranking);
            self.reserved.reorder(&keys);
            self.aside.iter_mut().for_each(|waiter| keys.renew(&mut waiter.key));
        }
        let freed = if let Some(saved) = self.saved.take() {
            self.resume(&saved, pass);
            true
        } else if let Some(freed) = self.apply_changes(pass, planned) {
            self.welcome(pass);
            freed
        } else {
            if pass.changes.anew {
                // This may be another cluster, whose jobs only have the same IDs.
                (self.reserved, self.begun) = Default::default();
            }
            self.rebuild(pass);
            true
        };
        debug_assert!(self.blocked.iter().take(CHECKED_MAX).all(|&(_, job)| {
            pass.cluster.pending_job(job).is_some_and(|job| pass.ranking.is_blocked(job))
        }));
        self.plan_and_start(pass, freed);
        match pass.explains {
            true => self.tell(pass),
            false => self.report_first_reservation(pass),
        }
    }

    /// Plans and starts jobs until nothing changes. A job that a limit refuses gives its slot to the others.
    fn plan_and_start(&mut self, pass: &mut Pass<'_>, mut freed: bool) {
        self.refused.clear();
        loop {
            if self.replans {
                self.replan(pass, freed);
            } else {
                self.drop_nodes(pass);
                self.book_all(pass);
            }
            let refused = self.refused.len();
            self.start_due(pass);
            let vacated = self.vacate(pass);
            if self.refused.len() == refused && !vacated && !std::mem::take(&mut self.moved) {
                return;
            }
            self.move_up_all(pass);
            freed = true;
        }
    }

    /// Frees the slots of jobs that have hit a limit. Returns whether there were any.
    fn vacate(&mut self, pass: &mut Pass<'_>) -> bool {
        if !self.reserved.has_limited() {
            return false;
        }
        let is_out = |booking: &Booking| {
            booking.who.is_limited()
                && pass.job(booking.who.key).is_some_and(|job| pass.ineligibility(job).is_some())
        };
        let out = self.reserved.take_those(is_out);
        let any = !out.is_empty();
        for Booking { who, slot, .. } in out {
            let until = slot.at + who.length();
            self.table.give(slot.at, until, &who.claim(&slot));
            self.freed_capacity.add_all(slot.at, until, &slot.on);
            self.put_aside(who);
        }
        any
    }

    /// Puts a job among those without a reservation, in queue order.
    fn put_aside(&mut self, who: Waiter) {
        let place = self.aside.partition_point(|other| other.key < who.key);
        self.aside.insert(place, who);
    }

    /// Adds the newly arrived and unblocked jobs to those without a reservation.
    fn welcome(&mut self, pass: &Pass<'_>) {
        let keys = pass.changes.reordered.then(|| Keys::of(pass.ranking));
        let mut new = pass.changes.unblocked.clone();
        new.retain(|key| self.unblock(key.job));
        for mut key in pass.changes.arrived.iter().copied().chain(new) {
            keys.iter().for_each(|keys| keys.renew(&mut key));
            self.wait(key, pass);
        }
        self.aside.shared_sort_by_key(|waiter| waiter.key);
    }

    /// Adds a job to the list of jobs without a reservation, unless it can never fit the cluster.
    fn wait(&mut self, key: Key, pass: &Pass<'_>) {
        let Some(job) = pass.job(key).filter(|job| job.request.fits_fleet()) else { return };
        let who = Waiter { batch: pass.ranking.batch_of(key), ..Waiter::new(key, job, pass.cluster) };
        if pass.ranking.is_blocked(job) {
            self.blocked.insert((who.fluid, key.job));
        } else {
            self.aside.push(who);
        }
    }

    /// Returns whether the job was blocked.
    fn unblock(&mut self, job: JobId) -> bool {
        self.blocked.remove(&(false, job)) || self.blocked.remove(&(true, job))
    }

    /// Books the new and newly eligible jobs in queue order, without moving any reservation.
    fn book_all(&mut self, pass: &mut Pass<'_>) {
        // An array task that is left without a slot changes nothing, so the identical ones behind it won't get one either.
        let mut failed = None;
        for waiter in std::mem::take(&mut self.aside) {
            let (job, batch) = (waiter.key.job, waiter.batch);
            if batch.is_some() && batch == failed {
                debug_assert!(self.find_slot(&waiter, pass).is_none());
                self.aside.push(waiter);
                continue;
            }
            self.booking(waiter, pass);
            let has_failed = self.aside.last().is_some_and(|last| last.key.job == job);
            failed = batch.filter(|_| has_failed && !self.refused.contains(&job));
        }
    }

    /// Reserves the earliest remaining slot for a job. An ineligible job, or one that finds no slot, goes to `aside`.
    fn booking(&mut self, who: Waiter, pass: &mut Pass<'_>) {
        match self.find_slot(&who, pass) {
            Some(slot) => {
                let seen = Some(self.freed_capacity.next());
                self.book(Booking { who, slot, seen });
            }
            None if pass.job(who.key).is_some() => self.aside.push(who),
            None => {}
        }
    }

    fn find_slot(&mut self, who: &Waiter, pass: &mut Pass<'_>) -> Option<Slot> {
        let job = pass.job(who.key)?;
        let before = self.may_be_planned_until(job, pass).filter(|_| !self.refused.contains(&who.key.job))?;
        if !who.fluid && !self.table.is_by_node() {
            self.name_nodes(pass);
        }
        let by_rule = job.wants_one_domain() || self.places_by_rule(pass);
        let now = if by_rule { at_once(job, &self.table, pass) } else { None };
        now.or_else(|| self.table.earliest(&SlotRequest { job, from: pass.now, before }))
    }

    /// The time before which the job's reservation must begin, or `None` if it can't have one. If
    /// reservations already fill its array's throttle, it may only start now, and only if it ends before they
    /// begin.
    fn may_be_planned_until(&self, job: &Pending, pass: &mut Pass<'_>) -> Option<SimTime> {
        if !is_eligible(job, pass) {
            return None;
        }
        let Some(left) = self.left_of_its_array(job, pass).filter(|left| self.tasks_of(job) >= *left) else {
            return Some(SimTime::MAX);
        };
        let end = pass.now + planned_length(job.spec.limit);
        let array = job.rules.as_ref()?.array?.array;
        let begun = |key: &Key| self.reserved.get(*key).is_some_and(|booking| booking.slot.at < end);
        let just_now = SimTime::from_micros(pass.now.as_micros().saturating_add(1));
        (self.reserved.tasks(array).filter(begun).count() < left).then_some(just_now)
    }

    /// How many more tasks of the job's array may start under the array's throttle. `None` if there is no throttle.
    fn left_of_its_array(&self, job: &Pending, pass: &Pass<'_>) -> Option<usize> {
        let task = job.rules.as_ref()?.array?;
        let running = pass.cluster.held().tasks(task.array) + pass.taken.tasks(task.array);
        usize::try_from(task.throttle.saturating_sub(running)).ok()
    }

    fn tasks_of(&self, job: &Pending) -> usize {
        job.rules
            .as_ref()
            .and_then(|rules| rules.array)
            .map_or(0, |task| self.reserved.tasks(task.array).count())
    }

    /// Whether jobs that can start now are placed by the placement rule during planning, so that later jobs
    /// see what is really left. The timetable already matches first fit. With compression, a job is only
    /// placed when it starts.
    fn places_by_rule(&self, pass: &Pass<'_>) -> bool {
        self.replans && self.table.is_by_node() && pass.policy.placement != PlacementRule::FirstFit
    }

    fn book(&mut self, booking: Booking) {
        self.table.take(booking.slot.at, booking.until(), &booking.who.claim(&booking.slot));
        self.reserved.insert(booking);
    }

    /// Starts the jobs whose reservations are due.
    fn start_due(&mut self, pass: &mut Pass<'_>) {
        let due = self.reserved.take_due(pass.now);
        let first_left = self.reserved.first().map(|booking| booking.who.key);
        let refused = self.refused.len();
        for booking in due {
            if self.replans && (self.moved || self.refused.len() > refused) {
                // This job was planned around one that didn't start as planned, so it will be replanned.
                self.reserved.insert(booking);
                continue;
            }
            let backfilled = first_left.is_some_and(|first| first < booking.who.key);
            self.start(booking, backfilled, pass);
        }
    }

    fn start(&mut self, mut booking: Booking, backfilled: bool, pass: &mut Pass<'_>) {
        let (from, until) = (booking.slot.at, booking.until());
        let Some(job) = pass.job(booking.who.key) else { return };
        self.table.give(from, until, &booking.who.claim(&booking.slot));
        // Use the placement rule, but avoid capacity that is reserved before this job ends.
        let cap = self.table.nodes().map(|nodes| match self.replans {
            true => nodes.just(&booking.slot.on),
            false => nodes.cap(job, pass.now),
        });
        let mut placement = pass.attempt(job, cap.as_deref());
        if let (Err(PassOutcome::Held(_)), Some(nodes)) =
            (&placement, self.table.nodes().filter(|_| self.replans))
        {
            // These nodes exceed a limit, but other unreserved nodes may not.
            placement = pass.attempt(job, Some(&nodes.cap(job, pass.now)));
            self.moved |= placement.is_ok();
        }
        let placement = placement.ok();
        let Some(placement) = placement.filter(|_| pass.ineligibility(job).is_none()) else {
            self.refused.push(booking.who.key.job);
            self.freed_capacity.add_all(from, until, &booking.slot.on);
            return self.put_aside(booking.who);
        };
        if self.table.is_by_node() {
            let reserved = std::mem::replace(&mut booking.slot.on, amounts(&placement));
            if reserved != booking.slot.on {
                self.freed_capacity.add_all(pass.now, until, &reserved);
            }
        }
        self.table.take(from, until, &booking.who.claim(&booking.slot));
        let (total, on, rules) =
            (booking.who.request.total, booking.slot.on.clone(), booking.who.rules.clone());
        self.running.insert(booking.who.key.job, Held { until, total, on, rules });
        self.begun.push(booking);
        pass.start(job, placement, backfilled);
    }

    /// When the next reservation begins, or the next job becomes eligible.
    pub(crate) fn wake_at(&self, cluster: &Cluster, now: SimTime) -> Option<SimTime> {
        let batches = self.aside.chunk_by(|one, next| one.batch.is_some() && one.batch == next.batch);
        let aside = batches.filter_map(|alike| cluster.pending_at(alike[0].key.submitted, alike[0].key.job));
        let eligible = aside.map(|job| job.not_before).filter(|time| *time > now).min();
        let begins = self.reserved.next_begin().filter(|time| *time > now);
        [eligible, begins].into_iter().flatten().min()
    }
}

/// Whether a job may start now, if there is room: jobs that are not eligible have no reservation.
fn is_eligible(job: &Pending, pass: &mut Pass<'_>) -> bool {
    job.not_before <= pass.now && pass.ineligibility(job).is_none()
}

/// A slot that starts now, chosen by the placement rule. It can find GPUs in one domain that the timetable would miss,
/// since the timetable plans with whole nodes when a node has several domains.
fn at_once(job: &Pending, table: &Timetable, pass: &Pass<'_>) -> Option<Slot> {
    let nodes = table.nodes()?;
    let placement = pass.attempt(job, Some(&nodes.cap(job, pass.now))).ok()?;
    // The licenses that are free now may be reserved before the job ends.
    let claim = Claim { total: &job.request.total, on: &[], licenses: job.licenses() };
    let just_now = pass.now + SimDuration::from_micros(1);
    table.earliest_in_sum(&claim, planned_length(job.spec.limit), pass.now, just_now, SimTime::MAX)?;
    Some(Slot { at: pass.now, on: amounts(&placement) })
}
