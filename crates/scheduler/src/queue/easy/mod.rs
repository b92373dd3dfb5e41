//! FCFS and EASY backfill: start what fits, in order; the first job that doesn't constrains those behind it.

mod aggregate;
mod constraint;
mod count;
pub(super) mod earliest_start;
mod machine;

use std::sync::Arc;

use switchyard_model::{JobId, Placement, Resources, Shape, SimTime};

use self::constraint::BackfillConstraint;
use self::earliest_start::ReservedLicences;
use super::reserve::add_holders_of_licences;
use super::{Discipline, reservation};
use crate::forecast::forecast;
use crate::pass::Pass;
use crate::pass::explain::PassOutcome;
use crate::pass::ranking::{Key, StartFilter};
use crate::releases::Releases;
use crate::{Machines, Pending, PlacementRule, Reservation};

/// The most rejected backfill requests that a pass remembers. Searching a longer list would cost as much as it saves.
const REJECTIONS_MAX: usize = 64;

/// A job that has to wait.
#[derive(Clone, Debug)]
struct Waiter {
    key: Key,
    machines: Arc<Machines>,
    /// The index of the advance reservation that the job requests.
    reservation: Option<usize>,
}

impl Waiter {
    fn new(key: Key, job: &Pending) -> Waiter {
        Waiter { key, machines: Arc::clone(&job.machines), reservation: job.reservation() }
    }

    /// Whether `job` competes for this job's nodes. Jobs in different advance reservations never do.
    fn competes_with(&self, job: &Pending) -> bool {
        self.reservation == job.reservation() && self.machines.meets(&job.machines)
    }

    fn waits_for_the_same_as(&self, other: &Waiter) -> bool {
        self.reservation == other.reservation && self.machines.number == other.machines.number
    }
}

/// The first pending job in the queue for its set of nodes.
#[derive(Clone, Debug)]
struct Head {
    waiter: Waiter,
    /// The capacity that backfilled jobs must leave for this job, or `None` if it has no reservation.
    constraint: Option<BackfillConstraint>,
}

/// FCFS and EASY state. It is reused while jobs only arrive, since a refused job won't fit until another
/// ends.
#[derive(Clone, Debug, Default)]
pub(crate) struct EasyBackfill {
    /// The first blocked job for each set of nodes, in queue order. There is at most one if all jobs may use the same nodes.
    heads: Vec<Head>,
    /// The first pending job for each combination of node set and advance reservation that isn't represented in `heads`.
    others: Vec<Waiter>,
    /// Whether a limit refused the nodes chosen for a job. Different nodes may satisfy it later.
    unsettled: bool,
    /// Requests rejected in this pass because they would delay a reservation.
    rejections: Vec<((Shape, u32), PassOutcome)>,
}

impl EasyBackfill {
    pub(crate) fn run(&mut self, pass: &mut Pass<'_>, planned: &[JobId]) {
        self.rejections.clear();
        if !pass.explains
            && !self.unsettled
            && pass.changes.only_arrivals(planned)
            && self.is_cache_valid(pass)
        {
            self.consider_arrivals(pass);
        } else {
            self.start_over(pass);
        }
        // A backfilled job may have pushed a head over a limit, so that the head no longer blocks others.
        while self.heads.iter().any(|head| is_ineligible(head.waiter.key, pass)) {
            pass.clear_pending_outcomes();
            self.start_over(pass);
        }
        if pass.explains {
            forecast(pass);
        }
    }

    fn start_over(&mut self, pass: &mut Pass<'_>) {
        self.heads.clear();
        self.others.clear();
        self.rejections.clear();
        self.unsettled = false;
        self.consider_all(pass);
    }

    /// Whether the previous pass's blocked jobs (`heads`) and their reservations are still valid, with all new jobs
    /// queued behind them.
    fn is_cache_valid(&self, pass: &mut Pass<'_>) -> bool {
        match self.heads.last() {
            Some(last) => {
                let last = self.others.last().map_or(last.waiter.key, |other| last.waiter.key.max(other.key));
                let behind = pass.changes.arrived.first().is_none_or(|first| *first > last);
                let first_fit = pass.policy.rule() == PlacementRule::FirstFit;
                let on_nodes =
                    |head: &Head| head.constraint.as_ref().is_some_and(BackfillConstraint::is_on_nodes);
                // Slowed jobs run past their limits, which moves the shadow time.
                let is_overdue =
                    |head: &Head| head.constraint.as_ref().is_some_and(|own| own.shadow() < pass.now);
                behind
                    && !self.heads.iter().any(is_overdue)
                    // Rules other than first fit may reserve different nodes for the head once other jobs have started.
                    && (first_fit || !self.heads.iter().any(on_nodes))
                    && self.heads.iter().all(|head| is_still_head(head.waiter.key, pass))
            }
            None => pass.ranking.len() == pass.changes.arrived.len(),
        }
    }

    fn consider_arrivals(&mut self, pass: &mut Pass<'_>) {
        for &key in &pass.changes.arrived {
            self.consider(key, pass);
        }
        self.add_reservations(pass);
    }

    fn consider_all(&mut self, pass: &mut Pass<'_>) {
        let ranking = pass.ranking;
        if pass.explains || !pass.cluster.is_uniform() {
            for entry in ranking.entries() {
                if !pass.explains && !self.heads.is_empty() && is_full(&pass.room.free()) {
                    break;
                }
                self.consider_job(entry.key, pass.job_of(entry), pass);
            }
            return self.add_reservations(pass);
        }
        let mut keys = ranking.keys();
        let head = loop {
            let Some(key) = keys.next() else { return self.add_reservations(pass) };
            self.consider(key, pass);
            // A job that is blocked by an endless advance reservation has no shadow time, so any later job may start before it.
            let is_strict = pass.policy.discipline == Discipline::Strict;
            if self.heads.first().is_some_and(|head| is_strict || head.constraint.is_some()) {
                break key;
            }
        };
        self.add_reservations(pass);
        let Some(start_filter) = self.start_filter(pass) else { return };
        ranking.sift(Some(head), start_filter, |key| {
            self.consider(key, pass);
            self.start_filter(pass)
        });
    }

    /// A filter for the jobs behind the head that could still start, if all jobs may use the same nodes.
    fn start_filter(&self, pass: &Pass<'_>) -> Option<StartFilter> {
        let constraint = self.heads.first()?.constraint.as_ref()?;
        let fleet = pass.cluster.capacity();
        let free = pass.room.free();
        let spare = constraint.spare(&free).unwrap_or(free);
        (!is_full(&free)).then(|| StartFilter {
            free,
            left: constraint.shadow().since(pass.now),
            spare,
            fleet,
        })
    }

    /// Starts the job with this queue key if possible, and otherwise records why it stays pending.
    fn consider(&mut self, key: Key, pass: &mut Pass<'_>) {
        self.consider_job(key, pass.job(key), pass);
    }

    fn consider_job<'p>(&mut self, key: Key, job: Option<&'p Pending>, pass: &mut Pass<'p>) {
        let Some(job) = job.filter(|_| !pass.has_started(key.job)) else { return };
        if let Some(outcome) = pass.ineligibility(job) {
            return pass.note(job, outcome);
        }
        let before = self.heads.iter().map(|head| &head.waiter).chain(&self.others);
        let first_competitor =
            before.filter(|waiter| waiter.competes_with(job)).map(|waiter| waiter.key).min();
        let is_backfill = first_competitor.is_some();
        if let Some(head) = first_competitor
            && pass.policy.discipline == Discipline::Strict
        {
            self.wait_behind(key, job);
            return pass.note(job, PassOutcome::BehindHead { head: head.job });
        }
        match self.find_placement_cached(job, pass) {
            Ok(placement) => {
                self.update_constraints(job, &placement, pass);
                pass.start(job, placement, is_backfill);
            }
            Err(PassOutcome::NoRoom) if !is_backfill => {
                pass.note(job, PassOutcome::NoRoom);
                self.become_head(key, job, pass);
            }
            Err(outcome) => {
                match outcome {
                    PassOutcome::Held(_) => self.unsettled = true,
                    _ => self.wait_behind(key, job),
                }
                pass.note(job, outcome);
            }
        }
    }

    /// Records a job that is waiting behind a blocked job, so that later jobs for the same nodes don't get a
    /// reservation ahead of it.
    fn wait_behind(&mut self, key: Key, job: &Pending) {
        let waiter = Waiter::new(key, job);
        let mut before = self.heads.iter().map(|head| &head.waiter).chain(&self.others);
        if !before.any(|other| other.waits_for_the_same_as(&waiter)) {
            self.others.push(waiter);
        }
    }

    /// Where a job can start now without delaying a reservation.
    fn find_placement_cached(&mut self, job: &Pending, pass: &Pass<'_>) -> Result<Placement, PassOutcome> {
        let end = pass.now + job.spec.limit;
        // Spare capacity only shrinks during a pass. So a job that runs past every shadow time is refused if
        // the same request was refused earlier.
        let request = (job.request.shape, job.machines.number);
        let is_plain =
            job.rules.is_none() && self.constraints().all(|(_, constraint)| end > constraint.shadow());
        if let Some((_, outcome)) =
            self.rejections.iter().find(|(refused, _)| is_plain && *refused == request)
        {
            return Err(*outcome);
        }
        let placement = self.find_placement(job, end, pass);
        if let Err(outcome @ PassOutcome::WouldDelay { .. }) = placement
            && is_plain
            && self.rejections.len() < REJECTIONS_MAX
        {
            self.rejections.push((request, outcome));
        }
        placement
    }

    /// Finds a placement on which the job can run until `end` without delaying a reservation. `find_placement_cached` caches its refusals.
    fn find_placement(&self, job: &Pending, end: SimTime, pass: &Pass<'_>) -> Result<Placement, PassOutcome> {
        let mut placement = pass.attempt(job, None)?;
        let late = || self.constraints().filter(|(_, constraint)| end > constraint.shadow());
        let refusal = |(head, constraint): (JobId, &BackfillConstraint)| PassOutcome::WouldDelay {
            head,
            until: constraint.shadow(),
        };
        let mut caps = late().filter_map(|passed| Some((passed, passed.1.cap(job, pass.room)?)));
        if let Some((first, mut cap)) = caps.next() {
            for (_, other) in caps {
                cap.iter_mut().zip(&other).for_each(|(cap, other)| *cap = cap.min(other));
            }
            placement = pass.attempt(job, Some(&cap)).map_err(|_| refusal(first))?;
        }
        match late().find(|(_, constraint)| !constraint.allows(job, &placement, pass.room)) {
            Some(passed) => Err(refusal(passed)),
            None => Ok(placement),
        }
    }

    fn constraints(&self) -> impl Iterator<Item = (JobId, &BackfillConstraint)> {
        self.heads.iter().filter_map(|head| Some((head.waiter.key.job, head.constraint.as_ref()?)))
    }

    fn update_constraints(&mut self, job: &Pending, placement: &Placement, pass: &Pass<'_>) {
        let end = pass.now + job.spec.limit;
        let constraints = self.heads.iter_mut().filter_map(|head| head.constraint.as_mut());
        constraints
            .filter(|constraint| end > constraint.shadow())
            .for_each(|constraint| constraint.take(job, placement));
    }

    fn become_head(&mut self, key: Key, job: &Pending, pass: &mut Pass<'_>) {
        let licence_reservations: Vec<ReservedLicences> =
            self.constraints().map(|(_, constraint)| constraint.reserved_licences()).collect();
        let constraint = BackfillConstraint::for_head(pass, job, &licence_reservations);
        // Without a predictable start, nothing can be reserved for the job, so it needn't block other jobs.
        if constraint.is_some() || pass.policy.discipline == Discipline::Strict || job.is_plain() {
            self.heads.push(Head { waiter: Waiter::new(key, job), constraint });
        }
    }

    /// Adds the blocked jobs' reservations to the plan. They list their nodes only if pending reasons were requested.
    fn add_reservations(&self, pass: &mut Pass<'_>) {
        if pass.explains {
            let reservations: Vec<_> =
                self.heads.iter().filter_map(|head| detailed_reservation(head, pass)).collect();
            pass.reservations.extend(reservations);
        } else {
            let bare =
                |(job, constraint): (_, &BackfillConstraint)| Reservation::bare(job, constraint.shadow());
            pass.reservations.extend(self.constraints().map(bare));
        }
    }
}

fn detailed_reservation(head: &Head, pass: &Pass<'_>) -> Option<Reservation> {
    let (constraint, job) = (head.constraint.as_ref()?, pass.job(head.waiter.key)?);
    let releases = Releases::of(pass);
    let mut reserved = reservation(job, constraint.shadow(), pass.room, &releases, constraint.reserved());
    add_holders_of_licences(&mut reserved, job, &pass.licences(), &releases);
    Some(reserved)
}

/// Whether a blocked job's backfill constraint can be reused. It can't if the job hit a limit, or if its nodes may
/// change because of an advance reservation or a maximum node count.
fn is_still_head(key: Key, pass: &mut Pass<'_>) -> bool {
    let Some(job) = pass.job(key) else { return false };
    match &job.rules {
        _ if pass.room.returns().next().is_some() => false,
        None => true,
        Some(rules) if rules.max_nodes.is_some() => false,
        _ => pass.ineligibility(job).is_none(),
    }
}

/// Whether the job with this queue key has become ineligible, for example by reaching a QOS limit.
fn is_ineligible(key: Key, pass: &mut Pass<'_>) -> bool {
    let limited = |job: &&Pending| job.rules.is_some();
    pass.job(key).filter(limited).is_some_and(|job| pass.ineligibility(job).is_some())
}

/// Whether no CPU or GPU is free.
const fn is_full(free: &Resources) -> bool {
    free.cpus == 0 && free.gpus == 0
}
