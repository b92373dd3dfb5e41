//! Saves the timetable in a [`SchedulerState`], and continues from it in a new scheduler.
//!
//! The saved timetable can be older than the cluster. If jobs have only arrived or ended since, the new scheduler
//! compresses it exactly as the old one would have. Otherwise, it keeps the reservations that still fit.

use serde::{Deserialize, Serialize};
use switchyard_model::{JobId, NodeId, Resources, RunDigest, SharedSort, SimTime};

use super::{Booking, Conservative, Waiter, is_eligible};
use crate::consumables::LicenseNeed;
use crate::pass::Pass;
use crate::state::Note;
use crate::timetable::{Claim, Slot, planned_length};
use crate::{Cluster, Running, SchedulerState};

/// What a pending or running job takes in the timetable.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SavedSlot {
    attempt: u32,
    from: SimTime,
    until: SimTime,
    total: Resources,
    /// Runs of consecutive nodes with the same share, which keep a large job small in the log. It is empty if the
    /// timetable only has totals.
    nodes: Vec<NodeRun>,
    licenses: Vec<LicenseNeed>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct NodeRun {
    first: u32,
    count: u32,
    each: Resources,
}

impl NodeRun {
    fn all_of(shares: &[(NodeId, Resources)]) -> Vec<NodeRun> {
        let runs = shares.chunk_by(|(node, each), (next, its)| node.0 + 1 == next.0 && each == its);
        runs.map(|run| NodeRun { first: run[0].0.0, count: run.len() as u32, each: run[0].1 }).collect()
    }
}

impl SavedSlot {
    fn shares(&self) -> Vec<(NodeId, Resources)> {
        let mut shares = Vec::new();
        for run in &self.nodes {
            shares.extend((run.first..run.first + run.count).map(|node| (NodeId(node), run.each)));
        }
        shares
    }

    /// Whether the attempt that had this slot has ended, or was canceled.
    fn is_vacant(&self, job: JobId, cluster: &Cluster) -> bool {
        let pending = cluster.pending_job(job).map(|job| job.attempt);
        pending
            .or(cluster.running_job(job).map(|job| job.attempt))
            .is_none_or(|attempt| attempt > self.attempt)
    }
}

fn slot_of(note: &Note) -> Option<&SavedSlot> {
    if let Note::Slot(slot) = note { Some(slot) } else { None }
}

/// A hash of everything but jobs that takes capacity out of the timetable.
pub(crate) fn capacity_hash(cluster: &Cluster) -> u64 {
    let mut digest = RunDigest::default();
    let mut add = |word: u64| digest.absorb(&word.to_le_bytes());
    (0..).zip(cluster.nodes()).filter(|(_, node)| !node.available).for_each(|(index, _)| add(index));
    cluster.all_broken().iter().flat_map(|(node, gpus)| [node.0.into(), gpus.0]).for_each(&mut add);
    cluster.site().licences.values().for_each(|&count| add(count.into()));
    for reservation in &cluster.site().reservations {
        [reservation.start, reservation.end].into_iter().for_each(|time| add(time.as_micros()));
        reservation.nodes.iter().for_each(|node| add(node.0.into()));
    }
    digest.0
}

impl Conservative {
    pub(crate) fn notes(&self, cluster: &Cluster) -> Vec<(JobId, Note)> {
        // Replanning forgets all reservations at every event anyway.
        if self.replans {
            return Vec::new();
        }
        let note = |job: JobId, until: SimTime, claim: Claim<'_>| {
            let pending = cluster.pending_job(job).map(|job| (job.attempt, job.spec.limit));
            let (attempt, limit) =
                pending.or(cluster.running_job(job).map(|job| (job.attempt, job.spec.limit)))?;
            let slot = SavedSlot {
                attempt,
                from: until - planned_length(limit),
                until,
                total: *claim.total,
                nodes: if self.table.is_by_node() { NodeRun::all_of(claim.on) } else { Vec::new() },
                licenses: claim.licenses.to_vec(),
            };
            Some((job, Note::Slot(slot)))
        };
        let running = self.running.iter().map(|(&job, held)| note(job, held.until, held.claim()));
        let reserved =
            |booking: &Booking| note(booking.who.key.job, booking.until(), booking.who.claim(&booking.slot));
        running.chain(self.reserved.iter().map(reserved)).flatten().collect()
    }

    pub(crate) fn restore(&mut self, state: &SchedulerState) {
        let has_slots = !self.replans && state.notes().any(|(_, note)| slot_of(note).is_some());
        self.saved = has_slots.then(|| state.clone());
    }

    /// Builds the timetable from a saved one, in the first pass.
    pub(super) fn resume(&mut self, saved: &SchedulerState, pass: &mut Pass<'_>) {
        let cluster = pass.cluster;
        let slot =
            |job: JobId| saved.note(job).and_then(slot_of).filter(|slot| !slot.is_vacant(job, cluster));
        let runs_as_planned = |job: &Running| {
            job.expected_end > pass.now
                && slot(job.spec.id).is_some_and(|slot| slot.until == job.expected_end)
        };
        let mut is_intact =
            saved.capacity == capacity_hash(cluster) && cluster.running().all(runs_as_planned);
        for key in pass.ranking.keys() {
            let Some((job, slot)) = pass.job(key).zip(slot(key.job)) else {
                self.wait(key, pass);
                continue;
            };
            let who = Waiter { limit: slot.until.since(slot.from), ..Waiter::new(key, job, cluster) };
            is_intact &= slot.from >= pass.now
                && who.length() == planned_length(job.spec.limit)
                && is_eligible(job, pass);
            self.reserved.insert(Booking {
                who,
                slot: Slot { at: slot.from, on: slot.shares() },
                seen: None,
            });
        }
        let by_node = self.by_node || self.reserved.iter().any(|booking| !booking.slot.on.is_empty());
        if !is_intact || by_node && self.reserved.iter().any(|booking| booking.slot.on.is_empty()) {
            return self.rebuild(pass);
        }
        self.survey(by_node, pass);
        for booking in self.reserved.iter() {
            self.table.take(booking.slot.at, booking.until(), &booking.who.claim(&booking.slot));
        }
        self.release_vacant_slots(saved, pass);
    }

    /// Frees the slots of the jobs that have ended and then of those that were canceled, and compresses after each.
    fn release_vacant_slots(&mut self, saved: &SchedulerState, pass: &Pass<'_>) {
        let slots = saved
            .notes()
            .filter_map(|(job, note)| slot_of(note).filter(|slot| slot.is_vacant(job, pass.cluster)));
        let mut vacant: Vec<_> = slots.map(|slot| (slot, slot.from.max(pass.now), slot.shares())).collect();
        vacant.shared_sort_by_key(|(_, from, _)| *from > pass.now);
        for (slot, from, on) in &vacant {
            self.table.take(*from, slot.until, &Claim { total: &slot.total, on, licenses: &slot.licenses });
        }
        for (slot, from, on) in &vacant {
            self.table.give(*from, slot.until, &Claim { total: &slot.total, on, licenses: &slot.licenses });
            self.freed_capacity.add_all(*from, slot.until, on);
            self.move_up_all(pass);
        }
    }
}
