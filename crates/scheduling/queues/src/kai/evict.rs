//! Consolidation, reclaim and preempt: which pending jobs may ask for victims, and which jobs they may evict.

use std::collections::BTreeMap;

use switchyard_model::JobId;

use super::amount::Amount;
use super::config::Eviction;
use super::job_order::Line;
use super::roster::{Ticket, Waiting, minimum};
use super::search::{Failure, Solution};
use super::session::Session;
use super::trial::Fate;
use crate::tree::QueueId;
use crate::{Action, Cause, PodKey};

/// The smallest job that has failed among similar ones. Jobs that are no smaller aren't tried.
#[derive(Clone, Copy)]
struct Yardstick {
    job: JobId,
    pending_pods: usize,
    pod: Amount,
}

impl Yardstick {
    fn rules_out(&self, job: &Waiting) -> bool {
        let has_smaller_pods = job.largest_pod.is_within(self.pod) && job.largest_pod != self.pod;
        job.pending_pods >= self.pending_pods && !has_smaller_pods
    }

    const fn yields_to(&self, job: &Waiting) -> bool {
        job.pending_pods <= self.pending_pods && job.largest_pod.is_within(self.pod)
    }
}

impl Session<'_> {
    /// Takes every pending job once, and looks for victims for its next pods.
    pub(super) fn evict_for_pending_jobs(&mut self, action: Eviction) {
        if !self.log.explains_pending && self.log.budget.is_past(self.log.budget.deadline(0)) {
            return;
        }
        let askers = self.askers(action);
        // If every job fails at once, nothing changes, and only an explanation depends on their order.
        let might_succeed = |asker: &Waiting| {
            (action != Eviction::Reclaim || self.may_reclaim(asker))
                && self.early_failure(action, asker).is_none()
        };
        if !self.log.explains_failures && !self.roster.waiting.iter().flatten().any(might_succeed) {
            return;
        }
        let mut line = Line::of_pending(&self.transaction.tree, &askers);
        let mut yardsticks: BTreeMap<((usize, usize), QueueId), Yardstick> = BTreeMap::new();
        while let Some(ticket) = line.pop(self) {
            let Some(&asker) = self.roster.find_waiting(&ticket) else { continue };
            let job = ticket.job();
            if action == Eviction::Reclaim && !self.may_reclaim(&asker) {
                self.note_failure(job, &|session| session.failure_step(action, &asker, Failure::OverShare));
                continue;
            }
            let similar = (asker.signature, if action == Eviction::Consolidation { 0 } else { ticket.queue });
            let yardstick = yardsticks.get(&similar).copied();
            let result = match yardstick.filter(|yardstick| yardstick.rules_out(&asker)) {
                Some(yardstick) => Err(Failure::Skipped(yardstick.job)),
                None => self.search(action, &asker),
            };
            match result {
                Ok(solution) => {
                    self.commit_solution(action, &asker, &solution);
                    line.refresh(self);
                }
                Err(failure) => {
                    self.note_failure(job, &|session| session.failure_step(action, &asker, failure));
                    let was_tried = !matches!(failure, Failure::Skipped(_));
                    if was_tried && yardstick.is_none_or(|yardstick| yardstick.yields_to(&asker)) {
                        let (pending_pods, pod) = (asker.pending_pods, asker.largest_pod);
                        yardsticks.insert(similar, Yardstick { job, pending_pods, pod });
                    }
                }
            }
        }
    }

    /// The jobs that reclaim or preempt may evict for `asker`, in ascending rank within each queue.
    pub(super) fn candidates(&mut self, action: Eviction, asker: &Ticket) -> Vec<Ticket> {
        let mut candidates = Vec::new();
        if action == Eviction::Preempt {
            candidates.extend_from_slice(self.outranked(asker));
        } else {
            for (queue, jobs) in self.roster.evictable.iter().enumerate() {
                if !jobs.is_empty() && queue != asker.queue && self.may_reclaim_from(asker, queue) {
                    candidates.extend_from_slice(jobs);
                }
            }
        }
        if self.rules.has_min_runtimes {
            candidates.retain(|candidate| {
                let job = &self.entry(candidate.job()).job;
                let is_elastic = job.pods.iter().filter(|pod| !pod.has_ended).count() > minimum(job);
                !self.is_protected(action, asker.queue, candidate.job()) || is_elastic
            });
        }
        candidates
    }

    /// The preemptible jobs of lower priority in a job's own queue.
    pub(super) fn outranked(&self, asker: &Ticket) -> &[Ticket] {
        let jobs = &self.roster.evictable[asker.queue];
        &jobs[jobs.partition_point(|job| job.rank.priority <= asker.rank.priority)..]
    }

    /// Whether a job has yet to reach its minimum runtime.
    pub(super) fn is_protected(&mut self, action: Eviction, asking_queue: QueueId, job: JobId) -> bool {
        let (tree, queues, config) = (&self.transaction.tree, &self.rules.queues, &self.rules.config);
        let queue = self.entry(job).queue;
        let runtime = match action {
            Eviction::Consolidation => return false,
            Eviction::Preempt => tree
                .path(queue)
                .find_map(|queue| queues[queue].preempt_min_runtime)
                .unwrap_or(config.preempt_min_runtime),
            Eviction::Reclaim => tree
                .path(tree.branches(asking_queue, queue).1)
                .find_map(|queue| queues[queue].reclaim_min_runtime)
                .unwrap_or(config.reclaim_min_runtime),
        };
        let started = self.roster.records.get(&job).and_then(|record| record.started);
        started.is_some_and(|started| !runtime.is_zero() && self.is_before(started + runtime))
    }

    fn askers(&mut self, action: Eviction) -> Vec<Ticket> {
        let (mut askers, mut delayed) = (Vec::new(), Vec::new());
        for waiting in self.roster.waiting.iter().flatten().filter(|waiting| waiting.is_ready) {
            if action == Eviction::Consolidation && !waiting.is_preemptible {
                continue;
            } else if waiting.may_evict_at > self.now {
                delayed.push(*waiting);
            } else {
                askers.push(waiting.ticket);
            }
        }
        for waiting in delayed {
            self.is_before(waiting.may_evict_at);
            let step = |session: &Self| session.failure_step(action, &waiting, Failure::Delayed);
            self.note_failure(waiting.ticket.job(), &step);
        }
        askers
    }

    /// Keeps a successful trial, and evicts the victims that it didn't spare.
    fn commit_solution(&mut self, action: Eviction, asker: &Waiting, solution: &Solution) {
        let job = asker.ticket.job();
        self.explain_eviction(action, asker, solution);
        let mut evicted: Vec<PodKey> = Vec::new();
        for victim in &solution.victims {
            let fate = self.fate(victim);
            if fate != Fate::Spared && !victim.was_evicted {
                evicted.push(victim.key);
            }
            if fate != Fate::Spared && victim.was_pipelined {
                self.roster.withdrawn.insert(victim.key);
            }
        }
        let vacated: Vec<u32> = solution.victims.iter().map(|victim| victim.binding.node).collect();
        self.keep(solution.start, &vacated);
        self.outlook.is_unsettled = true;
        self.conclude(job, &|session| session.pipelined_step(job));
        if !evicted.is_empty() {
            evicted.sort_unstable();
            let cause = match action {
                Eviction::Consolidation => Cause::Consolidation,
                Eviction::Reclaim => Cause::Reclaim,
                Eviction::Preempt => Cause::Preempt,
            };
            self.log.decide(job, Action::Evict(evicted, cause));
        }
    }
}
