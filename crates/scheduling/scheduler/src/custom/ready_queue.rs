//! The eligible jobs of a textbook policy, which are kept in order between passes.
//!
//! These policies stop at the first job that doesn't fit. A pass therefore needs only the front of the queue, up to the
//! job with which the requests exceed the whole cluster, and its cost doesn't grow with the rest. Only jobs whose
//! eligibility can change at any time, as with a begin time or an account limit, are checked again in every pass.

use std::collections::{BTreeMap, BTreeSet};

use switchyard_model::{JobId, SharedSort};

use super::ClusterView;
use crate::pass::Pass;
use crate::pass::ranking::Key;
use crate::pass::watchlist::Watchlist;
use crate::{Pending, shortcuts};

/// The turn of a job that round robin hasn't queued yet, and of every job under the other policies.
const NO_TURN: u64 = u64::MAX;

#[derive(Clone, Debug, Default)]
pub(super) struct ReadyQueue {
    /// The key of each pending job in the ranking.
    keys: BTreeMap<JobId, Key>,
    /// The eligible jobs, by turn and then by key.
    eligible: BTreeSet<(u64, Key)>,
    /// The [`fingerprint`] of `eligible`.
    fingerprint: u64,
    /// The pending jobs whose eligibility the next pass has to check.
    unsettled: Watchlist,
    /// The jobs that count as ineligible until a job ends, a node changes, or a begin time or reservation comes.
    pub(super) blocked: BTreeSet<JobId>,
    /// The order in which round robin runs the pending and running jobs.
    turns: BTreeMap<JobId, u64>,
    next_turn: u64,
    /// The jobs that lose their turn unless they are eligible or running when the policy next decides.
    missing: BTreeSet<JobId>,
}

/// A hash of a set of jobs. It is a sum, so jobs can be added and removed in any order.
pub(super) fn fingerprint(jobs: impl IntoIterator<Item = JobId>) -> u64 {
    let mix = |bits: u64| (bits ^ (bits >> 31)).wrapping_add(1).wrapping_mul(0x9E37_79B9_7F4A_7C15);
    jobs.into_iter().fold(0, |sum, job| sum.wrapping_add(mix(mix(mix(job.0)))))
}

impl ReadyQueue {
    /// Applies the changes since the last pass.
    pub(super) fn apply_changes(&mut self, pass: &mut Pass<'_>) {
        let changes = pass.changes;
        self.blocked.iter().for_each(|&job| self.unsettled.add(job));
        let mut blocked = std::mem::take(&mut self.blocked);
        if changes.anew || changes.nodes || changes.released || !changes.ended.is_empty() {
            blocked.clear();
        }
        if changes.anew || changes.reordered || changes.nodes {
            let turns = std::mem::take(&mut self.turns);
            *self = ReadyQueue { turns, next_turn: self.next_turn, ..ReadyQueue::default() };
            self.missing.extend(self.turns.keys());
            pass.ranking.keys().for_each(|key| self.add(key));
        } else {
            for &job in changes.started.iter().chain(&changes.withdrawn).chain(&changes.ended) {
                self.set_eligible(job, false);
                self.keys.remove(&job);
            }
            changes.arrived.iter().for_each(|&key| self.add(key));
        }
        for job in self.unsettled.take(pass) {
            let id = job.spec.id;
            self.set_eligible(id, !blocked.contains(&id) && pass.ineligibility(job).is_none());
            if pass.eligibility_varies(job) {
                self.unsettled.keep(job, pass);
            }
        }
        self.blocked = blocked;
    }

    fn add(&mut self, key: Key) {
        self.keys.insert(key.job, key);
        self.unsettled.add(key.job);
    }

    /// Returns whether that changed anything.
    fn set_eligible(&mut self, job: JobId, is_eligible: bool) -> bool {
        let turn = self.turn(job);
        if is_eligible {
            self.missing.remove(&job);
        } else if turn != NO_TURN {
            self.missing.insert(job);
        }
        let Some(&key) = self.keys.get(&job) else { return false };
        let (has_changed, difference) = match is_eligible {
            true => (self.eligible.insert((turn, key)), fingerprint([job])),
            false => (self.eligible.remove(&(turn, key)), fingerprint([job]).wrapping_neg()),
        };
        if has_changed {
            self.fingerprint = self.fingerprint.wrapping_add(difference);
        }
        has_changed
    }

    pub(super) fn turn(&self, job: JobId) -> u64 {
        self.turns.get(&job).copied().unwrap_or(NO_TURN)
    }

    pub(super) fn has_turn(&self, job: JobId) -> bool {
        self.turns.contains_key(&job)
    }

    pub(super) fn turns(&self) -> impl Iterator<Item = (JobId, u64)> {
        self.turns.iter().map(|(&job, &turn)| (job, turn))
    }

    /// Gives a job the turn that it had under an earlier scheduler. Call it before the first pass.
    pub(super) fn restore_turn(&mut self, job: JobId, turn: u64) {
        self.turns.insert(job, turn);
        self.next_turn = self.next_turn.max(turn + 1);
    }

    /// The eligible jobs that a pass may decide about, by key: the front of the queue, the `deferred` jobs, and those
    /// that round robin has yet to give a turn.
    pub(super) fn front(&self, pass: &Pass<'_>, deferred: impl Iterator<Item = JobId>) -> Vec<Key> {
        let (mut front, mut room) = (Vec::new(), pass.cluster.capacity());
        for &(_, key) in &self.eligible {
            front.push(key);
            match pass.cluster.pending_job(key.job) {
                Some(job) if room.covers(&job.request.total) => room = room.minus(&job.request.total),
                _ if shortcuts::are_on() => break,
                _ => {}
            }
        }
        if !pass.policy.hooks().priority {
            front.extend(
                self.eligible.iter().rev().take_while(|(turn, _)| *turn == NO_TURN).map(|(_, key)| key),
            );
        }
        let deferred = deferred.filter_map(|job| self.keys.get(&job).copied());
        front.extend(deferred.filter(|key| self.eligible.contains(&(self.turn(key.job), *key))));
        front.shared_sort();
        front.dedup();
        front
    }

    /// The [`fingerprint`] of the eligible jobs that aren't in `front`.
    pub(super) fn behind(&self, front: &[&Pending]) -> u64 {
        self.fingerprint.wrapping_sub(fingerprint(front.iter().map(|job| job.spec.id)))
    }

    /// Prepares a decision, and returns the jobs of `view` that have a turn, in order.
    pub(super) fn begin_turns(&mut self, view: &ClusterView) -> Vec<JobId> {
        let mut present: Vec<JobId> =
            view.holders.iter().map(|holder| holder.id).chain(view.pending.keys().copied()).collect();
        for job in &present {
            self.missing.remove(job);
        }
        while let Some(job) = self.missing.pop_first() {
            self.turns.remove(&job);
        }
        present.retain(|job| self.turns.contains_key(job));
        present.shared_sort_by_cached_key(|&job| self.turn(job));
        present
    }

    /// Gives a job the last turn.
    pub(super) fn send_to_back(&mut self, job: JobId) {
        let was_eligible = self.set_eligible(job, false);
        self.turns.insert(job, self.next_turn);
        self.next_turn += 1;
        self.set_eligible(job, was_eligible);
    }
}
