//! What a simulated world needs in order to start from a snapshot and agree with its forecast.
//!
//! The scene of a dump with queues differs from its forecast in these ways:
//!
//! - A job that loses any pod is requeued whole, even if it is elastic. Pods that an elastic job gains while it runs
//!   take room and quota, but aren't drawn.
//! - Pods that were already terminating are gone at once, and a victim that ends during its grace period frees its
//!   nodes then.
//! - A GPU that several pods share is drawn as the first one's. A job that gets a GPU fraction later has no tile.
//!
//! In a dump without queues, if a service without a deadline requests less than one CPU and no GPUs, its requests are
//! subtracted from its node's capacity. Without a node list, only GPUs and rounded CPUs count, and a node's small
//! services become one job.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_model::{Assessment, CollectTree, JobId, SimTime};
use switchyard_queues::Queues;
use switchyard_scheduler::{Policy, Reason};

use super::budget::Budget;
use super::change::Case;
use super::forecaster::pending_jobs;
use super::kubernetes::QueuedCluster;
use super::play::play;
use super::words::pending_reason;
use super::{ForecastError, LiveCluster, Start, Unknown, evidence};

impl LiveCluster {
    /// The policy that the cluster runs: its queue manager if it has one, and otherwise [`policy`](Self::policy).
    pub fn scene_policy(&self) -> Policy {
        let named = self.queue_manager().and_then(|kind| Policy::named(kind.policy_name()).ok());
        named.unwrap_or_else(|| self.policy.clone())
    }

    /// The [queue manager's](Self::queue_manager) queues, together with the dump's nodes and pods.
    pub fn scene_queues(&self) -> Option<Queues> {
        let cluster = QueuedCluster::of(self)?;
        let mut queues = cluster.queues().clone();
        queues.dump = Some(Arc::new(cluster.for_scene()));
        Some(queues)
    }

    /// Stores the forecast's pending reason and limit-based start in the initial state, for each job that the interactive
    /// simulation would describe differently.
    ///
    /// Both use the same Slurm scheduler, so only Slurm jobs that are held, unexplained or about to start need an entry. Every
    /// pending pod gets one, because the forecast also models grace periods and kube-scheduler's timing.
    pub fn assess_pending_jobs(&mut self) -> Result<(), ForecastError> {
        let (starts, held) = (self.early_starts()?, self.initial.held.iter().collect_tree::<BTreeSet<_>>());
        let mut assessments = BTreeMap::new();
        for queued in pending_jobs(self)? {
            let job = queued.spec.id;
            let start = starts.get(&job).copied();
            let unknowns = evidence::unknowns(self, &queued, start.map_or(Start::Never, Start::At));
            let is_unexplained = unknowns.iter().any(Unknown::rules_out_a_start_time);
            if self.pods.is_some() || is_unexplained || matches!(queued.reason, None | Some(Reason::Held)) {
                let (reason, evidence) = pending_reason(self, &queued, &unknowns);
                let assessment = Assessment {
                    reason: reason.into(),
                    evidence: evidence.into(),
                    start: start.filter(|_| !is_unexplained),
                    is_held: held.contains(&job),
                };
                assessments.insert(job, assessment);
            }
        }
        Arc::make_mut(&mut self.initial).assessments = Arc::new(assessments);
        Ok(())
    }

    /// The start times if every job runs to its time limit. For Slurm jobs, only the first main and backfill passes are
    /// simulated.
    fn early_starts(&self) -> Result<BTreeMap<JobId, SimTime>, ForecastError> {
        let case = Case::unchanged(self);
        if self.pods.is_some() {
            return Ok(play(self, (&case, &BTreeSet::new()), (0, 0), Budget::new(self, 1), None)?.starts);
        }
        let mut replay = self.resume(&case.jobs(self, 0, 0), &case.policy, &case.initial)?;
        let running = replay.spans().len();
        while replay.advance(evidence::end_of_first_passes(self)).map_err(ForecastError::of)? {}
        Ok(replay.spans().iter().skip(running).map(|span| (span.job, span.start)).collect_tree())
    }
}
