//! Consolidation, reclaim and preempt: which pending jobs may ask for victims, and which jobs they may evict.

use std::collections::BTreeMap;

use switchyard_model::JobId;

use super::amount::Amount;
use super::config::Eviction;
use super::job_order::{Line, Role};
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

/// A job's signature and, unless the action is consolidation, its queue.
type Similarity = ((usize, usize), QueueId);
type Yardsticks = BTreeMap<Similarity, Yardstick>;

fn similarity(action: Eviction, job: &Waiting) -> Similarity {
    (job.signature, if action == Eviction::Consolidation { 0 } else { job.ticket.queue })
}

fn may_ask(action: Eviction, job: &Waiting) -> bool {
    job.is_ready && (action != Eviction::Consolidation || job.is_preemptible)
}

impl Session<'_> {
    /// Takes every pending job once, and looks for victims for its next pods.
    pub(super) fn evict_for_pending_jobs(&mut self, action: Eviction) {
        if !self.log.explains_pending && self.log.budget.is_past(self.log.budget.deadline(0)) {
            return;
        }
        self.note_delays(action);
        // If every job fails at once, nothing changes, and only an explanation depends on their order.
        let might_succeed = |asker: Waiting| {
            (action != Eviction::Reclaim || self.may_reclaim(&asker))
                && self.early_failure(action, &asker).is_none()
        };
        if !self.log.explains_failures && !self.roster.waiting.firsts().any(might_succeed) {
            return;
        }
        let mut yardsticks = Yardsticks::new();
        let line = Line::of_backlog(self, &|session, asker| session.role(action, asker, &yardsticks), false);
        let Some(mut line) = line else { return };
        while let Some(asker) =
            line.pop_backlog(self, &|session, asker| session.role(action, asker, &yardsticks))
        {
            let job = asker.ticket.job();
            if action == Eviction::Reclaim && !self.may_reclaim(&asker) {
                self.note_failure(job, &|session| session.failure_step(action, &asker, Failure::OverShare));
                continue;
            }
            let similar = similarity(action, &asker);
            let yardstick = yardsticks.get(&similar).copied();
            let result = match yardstick.filter(|yardstick| yardstick.rules_out(&asker)) {
                Some(yardstick) => Err(Failure::Skipped(yardstick.job)),
                None => self.search(action, &asker),
            };
            match result {
                Ok(solution) => {
                    self.commit_solution(action, &asker, &solution);
                    line.refresh(self, &|session, asker| session.role(action, asker, &yardsticks));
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

    /// A job's role in an action. Only an eviction can give a job another chance.
    fn role(&self, action: Eviction, job: &Waiting, yardsticks: &Yardsticks) -> Role {
        if !may_ask(action, job) || job.may_evict_at() > self.now {
            return Role::Absent;
        }
        let is_hopeless = action == Eviction::Reclaim && !self.may_reclaim(job)
            || yardsticks.get(&similarity(action, job)).is_some_and(|known| known.rules_out(job));
        if is_hopeless && !self.log.explains_failures { Role::Placeholder } else { Role::Wanted }
    }

    /// Sets the timer for the jobs that may not ask yet. They are the youngest of their groups.
    fn note_delays(&mut self, action: Eviction) {
        let mut delayed = Vec::new();
        for group in self.roster.waiting.groups.iter().filter(|group| may_ask(action, &group.sample)) {
            let jobs = group.ranks.iter().rev().map(|&rank| group.member(rank));
            delayed.extend(jobs.take_while(|job| job.may_evict_at() > self.now));
        }
        for waiting in delayed {
            self.is_before(waiting.may_evict_at());
            let step = |session: &Self| session.failure_step(action, &waiting, Failure::Delayed);
            self.note_failure(waiting.ticket.job(), &step);
        }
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
