//! What a replay does differently under Kueue, Volcano and KAI.

use std::collections::BTreeSet;
use std::fmt;
use std::sync::Arc;

use switchyard_model::{CollectTree, JobId, Names, PerMille, SimTime};
use switchyard_queues::{QueueError, Queues};

use super::ReplayError;
use super::driver::Driver;
use crate::check_queues;
use switchyard_format::joined;

/// A sentence names at most this many jobs or accounts.
const MAX_NAMED: usize = 8;

/// Jobs that kept evicting each other although nothing else happened.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct EvictionLoop {
    /// When the eviction loop was first detected.
    pub at: SimTime,
    /// The victims and the jobs that they were evicted for, in ascending order.
    pub jobs: Vec<JobId>,
}

impl EvictionLoop {
    /// Describes a loop: "Jobs 3 and 5 evict each other in a loop."
    pub fn sentence(jobs: &[JobId]) -> String {
        EvictionLoop::sentence_with(jobs, &Names::default())
    }

    /// The same [sentence](Self::sentence) with the job names of a real cluster.
    pub fn sentence_with(jobs: &[JobId], names: &Names) -> String {
        match jobs {
            [job] => format!("{} is evicted over and over in a loop.", names.job_title(*job)),
            _ => format!(
                "Jobs {} evict each other in a loop.",
                list(jobs.iter().map(|job| names.job(*job)).collect())
            ),
        }
    }
}

impl fmt::Display for EvictionLoop {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&EvictionLoop::sentence(&self.jobs))
    }
}

/// Joins names as in "a, b and c".
fn list(mut names: Vec<String>) -> String {
    if names.len() > MAX_NAMED {
        let more = names.drain(MAX_NAMED - 1..).count();
        names.push(format!("{more} more"));
    }
    joined(&names, "and")
}

impl Driver {
    pub(super) fn set_queues(&mut self, queues: Arc<Queues>, seed: u64) -> Result<(), ReplayError> {
        if let Some(kind) = self.scheduler.policy().discipline.queue_kind() {
            let scheduler = check_queues(kind, &queues, self.cluster.fleet())?;
            let own = self.jobs.iter().filter(|job| !queues.is_dumped(job.spec.id));
            let accounts = own.map(|job| &*job.spec.account);
            let missing: BTreeSet<&str> =
                accounts.filter(|account| !scheduler.has_queue(account)).collect_tree();
            if !missing.is_empty() {
                let quoted = |name: &str| format!("\"{name}\"");
                let known = scheduler.status().into_iter().filter(|queue| queue.is_leaf);
                return Err(QueueError::new(format!(
                    "there is no queue for the {} {}; each job goes to the queue named after its account, and the queues are {}",
                    if missing.len() == 1 { "account" } else { "accounts" },
                    list(missing.into_iter().map(quoted).collect()),
                    list(known.map(|queue| quoted(&queue.name)).collect()),
                ))
                .into());
            }
        }
        self.cluster.set_queues(queues);
        self.cluster.set_seed(seed);
        Ok(())
    }

    /// The share of its unsaved work that a preempted job keeps.
    pub(super) fn saved_on_eviction(&self) -> PerMille {
        let policy = self.scheduler.policy();
        let environment = self.environment.as_ref().filter(|_| policy.discipline.saves_in_grace_period());
        if environment
            .is_some_and(|environment| self.cluster.queues().saves_on_eviction(&environment.reliability))
        {
            return PerMille(1_000);
        }
        policy.preempt.as_ref().map(|rules| rules.checkpoint).unwrap_or_default()
    }

    /// Kubernetes recreates an evicted job's pods at once, and the job keeps its place in the queue.
    pub(super) fn requeue_evicted(&mut self, job: JobId) -> Result<(), ReplayError> {
        if let Some(planned) = self.index.get(&job).and_then(|&place| self.jobs.get_mut(place)) {
            planned.interrupted_at = self.now;
        }
        self.cluster.requeue(job).map_err(|source| self.impossible(source))
    }

    pub(super) fn note_eviction_loop(&mut self) {
        if let Some(jobs) = self.scheduler.eviction_loop()
            && self.eviction_loops.iter().rev().all(|known| known.jobs != jobs)
        {
            self.eviction_loops.push(EvictionLoop { at: self.now, jobs: jobs.to_vec() });
        }
    }
}
