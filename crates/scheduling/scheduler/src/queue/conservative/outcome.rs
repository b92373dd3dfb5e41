//! The result of a pass: reservations, expected starts and pending reasons.

use std::collections::BTreeSet;

use switchyard_model::{JobId, NodeId, Placement, SimTime};

use super::{Booking, Conservative, Waiter};
use crate::forecast::{expect_released, with_other_bookings};
use crate::pass::Pass;
use crate::pass::explain::PassOutcome;
use crate::pass::ranking::Key;
use crate::queue::reservation;
use crate::releases::Releases;
use crate::timetable::{ByNode, Slot, planned_length};
use crate::{Pending, Reservation};

impl Conservative {
    /// Reports only the first job's reservation, which is all that a replay needs.
    pub(super) fn report_first_reservation(&self, pass: &mut Pass<'_>) {
        let promise = |booking: &Booking| Reservation::bare(booking.who.key.job, booking.slot.at);
        pass.reservations.extend(self.reserved.first().map(promise));
    }

    /// Reports all reservations, and a reason for every pending job.
    pub(super) fn tell(&self, pass: &mut Pass<'_>) {
        let begun: BTreeSet<JobId> = self.begun.iter().map(|booking| booking.who.key.job).collect();
        let mut reserved = self.reserved.iter().peekable();
        let on_node = running_by_node(pass);
        for key in pass.ranking.keys() {
            let Some(job) = pass.job(key) else { continue };
            if let Some(booking) = reserved.next_if(|booking| booking.who.key == key) {
                let outcome = match pass.attempt(job, None) {
                    Err(outcome) => outcome,
                    Ok(placement) => self.in_the_way(booking, &placement, pass.now),
                };
                pass.note(job, outcome);
                pass.expect(key.job, booking.slot.at);
                let promise = self.promise(booking, &on_node, pass);
                pass.reservations.push(promise);
            } else if !begun.contains(&key.job) {
                let outcome = pass.ineligibility(job).unwrap_or_else(|| match pass.attempt(job, None) {
                    Err(outcome) => outcome,
                    Ok(placement) => self.before_it(key, job, &placement, pass),
                });
                pass.note(job, outcome);
            }
        }
        if !pass.forecasts {
            return;
        }
        let promised = |booking: &Booking| Some((booking.slot.at, pass.job(booking.who.key)?));
        let promises = self.reserved.iter().filter_map(promised).collect();
        let table = with_other_bookings(pass, &self.table, promises);
        expect_released(pass, table);
    }

    /// Which job would be delayed if this unreserved job started now on `placement`. It may be a reserved
    /// task of the same throttled array.
    fn before_it(&self, key: Key, job: &Pending, placement: &Placement, pass: &Pass<'_>) -> PassOutcome {
        let end = pass.now + planned_length(job.spec.limit);
        let array = job.rules.as_ref().and_then(|rules| rules.array);
        let tasks = array.into_iter().flat_map(|task| self.reserved.tasks(task.array));
        let mut tasks =
            tasks.filter_map(|key| self.reserved.get(key)).filter(|booking| booking.slot.at < end);
        match tasks.next() {
            Some(booking) => PassOutcome::WouldDelay { head: booking.who.key.job, until: booking.slot.at },
            None => {
                let who = Waiter::new(key, job, pass.cluster);
                let slot = Slot { at: SimTime::MAX, on: Vec::new() };
                self.in_the_way(&Booking { who, slot, seen: None }, placement, pass.now)
            }
        }
    }

    /// Which job would be delayed if this one started now: the one whose reservation first conflicts with it.
    fn in_the_way(&self, booking: &Booking, placement: &Placement, now: SimTime) -> PassOutcome {
        let until = booking.slot.at.min(now + booking.who.length());
        let full = match self.table.nodes() {
            None => {
                let sums = self.table.sums();
                sums.first_without(&booking.who.request.total, now, until).map(|at| (at, None))
            }
            Some(nodes) => first_full(nodes, placement, now, until),
        };
        let begins = |other: &&Booking| {
            let on = |node| other.slot.on.binary_search_by_key(&node, |(node, _)| *node).is_ok();
            full.is_some_and(|(at, node)| other.slot.at == at && node.is_none_or(on))
        };
        if let Some(other) = self.reserved.iter().find(begins) {
            return PassOutcome::WouldDelay { head: other.who.key.job, until: other.slot.at };
        }
        // No reservation blocks this job. Compression visits each job only once, so the job will move up the next time.
        match self.reserved.first().filter(|first| first.who.key < booking.who.key) {
            Some(first) => PassOutcome::BehindHead { head: first.who.key.job },
            None => PassOutcome::NotReached,
        }
    }

    fn promise(&self, booking: &Booking, on_node: &[Vec<JobId>], pass: &Pass<'_>) -> Reservation {
        let (job, at) = (booking.who.key.job, booking.slot.at);
        if !self.table.is_by_node() && pass.reservations.is_empty() {
            // The timetable only tracks totals, so choose nodes to display for the first job.
            let releases = Releases::of(pass);
            if let Some(head) = pass.job(booking.who.key) {
                return reservation(head, at, pass.room, &releases, None);
            }
        }
        let short = booking.slot.on.iter().filter(|(node, need)| {
            pass.room.nodes().get(node.index()).is_none_or(|state| !state.free.covers(need))
        });
        let holding = short.filter_map(|(node, _)| on_node.get(node.index())).flatten();
        let waits_for: BTreeSet<JobId> = holding.copied().collect();
        let nodes = booking.slot.on.iter().map(|(node, _)| *node).collect();
        Reservation { job, at, nodes, waits_for: waits_for.into_iter().collect() }
    }
}

/// The first time in `now..until` at which a node of `placement` has too little free for its share, and that node.
fn first_full(
    nodes: &ByNode,
    placement: &Placement,
    now: SimTime,
    until: SimTime,
) -> Option<(SimTime, Option<NodeId>)> {
    let full = placement.0.iter().filter_map(|share| {
        let at = nodes.node(share.node)?.first_without(&share.resources(), now, until)?;
        Some((at, Some(share.node)))
    });
    full.min()
}

/// The jobs on each node, including those that this pass starts.
fn running_by_node(pass: &Pass<'_>) -> Vec<Vec<JobId>> {
    let mut on_node = vec![Vec::new(); pass.cluster.nodes().len()];
    let running = pass.cluster.running().map(|job| (job.spec.id, &job.placement));
    let chosen = pass.starts.iter().map(|(_, start)| (start.job, &start.placement));
    for (job, placement) in running.chain(chosen) {
        for node in placement.nodes() {
            if let Some(jobs) = on_node.get_mut(node.index()) {
                jobs.push(job);
            }
        }
    }
    on_node
}
