//! Rebuilds the timetable from the running jobs, keeping as many reservations as possible.

use std::collections::BTreeMap;

use switchyard_model::{JobId, SharedSort, SimTime};

use super::{Booking, Conservative, Held, Waiter};
use crate::pass::Pass;
use crate::timetable::{Timetable, amounts, in_service, planned_end, planned_length};

impl Conservative {
    /// Rebuilds the timetable after nodes changed, or after a job started or kept running unexpectedly.
    ///
    /// Reservations that still fit stay. The others get the earliest remaining slots in queue order, and then
    /// all move up. Pending jobs without a reservation are put aside.
    pub(super) fn rebuild(&mut self, pass: &mut Pass<'_>) {
        let reserved = self.reserved.take_all().into_iter().chain(std::mem::take(&mut self.begun));
        let mut promised: BTreeMap<JobId, Booking> = BTreeMap::new();
        if !self.replans {
            promised.extend(reserved.map(|booking| (booking.who.key.job, booking)));
        }
        self.aside.clear();
        self.blocked.clear();
        let mut kept: Vec<Booking> = Vec::new();
        for key in pass.ranking.keys() {
            match promised.remove(&key.job).zip(pass.job(key)) {
                // A job whose time limit was raised loses its reservation, which could otherwise overlap those of other jobs.
                Some((booking, job)) if planned_length(job.spec.limit) <= booking.who.length() => {
                    kept.push(Booking {
                        who: Waiter { key, limit: job.spec.limit, batch: None, ..booking.who },
                        ..booking
                    });
                }
                _ => self.wait(key, pass),
            }
        }
        let by_node = self.by_node || kept.iter().any(|booking| !booking.who.fluid);
        self.lay(kept, by_node, pass);
        self.move_up_all(pass);
    }

    /// Resets the timetable to just the running jobs and those that this pass started.
    pub(super) fn survey(&mut self, by_node: bool, pass: &Pass<'_>) {
        let cluster = pass.cluster;
        self.table = Timetable::of_running(cluster, by_node, pass.now);
        self.running.clear();
        for job in cluster.running() {
            let mut on = amounts(&job.placement);
            on.retain(|(node, _)| cluster.is_available(*node));
            let (until, rules) = (planned_end(job.expected_end, pass.now), job.rules.clone());
            let held = Held { until, total: in_service(cluster, job), on, rules };
            self.running.insert(job.spec.id, held);
        }
        for (job, start) in &pass.starts {
            let (total, on) = (start.placement.total(), amounts(&start.placement));
            let until = pass.now + planned_length(job.spec.limit);
            let held = Held { until, total, on, rules: job.rules.clone() };
            self.table.take(pass.now, until, &held.claim());
            self.running.insert(start.job, held);
        }
    }

    /// Rebooks each job at its reserved time, earliest first. Jobs that no longer fit get the earliest
    /// remaining slots.
    fn lay(&mut self, mut reserved: Vec<Booking>, by_node: bool, pass: &mut Pass<'_>) {
        self.survey(by_node, pass);
        for booking in &mut reserved {
            booking.slot.at = booking.slot.at.max(pass.now);
        }
        reserved.shared_sort_by_key(|booking| (booking.slot.at, booking.who.key));
        let mut displaced: Vec<Waiter> = Vec::new();
        for Booking { who, slot, .. } in reserved {
            let Some(job) = pass.job(who.key) else { continue };
            let eligible = self.may_be_planned_until(job, pass) == Some(SimTime::MAX);
            match self.table.slot_at(job, slot.at).filter(|_| eligible) {
                Some(slot) => self.book(Booking { who, slot, seen: None }),
                None => displaced.push(who),
            }
        }
        displaced.shared_sort_by_key(|who| who.key);
        displaced.into_iter().for_each(|who| self.booking(who, pass));
    }

    /// Switches from totals to per-node planning. Each job keeps its time and gets nodes that are free then.
    ///
    /// Jobs of single units always fit when placed in start order. Whatever is free at a job's start stays
    /// free until its end, because no job placed so far starts later.
    pub(super) fn name_nodes(&mut self, pass: &mut Pass<'_>) {
        let reserved = self.reserved.take_all();
        self.lay(reserved, true, pass);
    }

    /// Switches back to totals once no job needs specific nodes.
    pub(super) fn drop_nodes(&mut self, pass: &Pass<'_>) {
        if self.by_node || !self.table.is_by_node() || self.reserved.has_solid() {
            return;
        }
        self.survey(false, pass);
        for Booking { who, slot, seen } in self.reserved.iter_mut() {
            (slot.on, *seen) = (Vec::new(), None);
            self.table.take(slot.at, slot.at + who.length(), &who.claim(slot));
        }
    }
}
