//! The leader and preemption.
//!
//! A committed preemption reaches the victim's nodes as a shorter time limit, so the grace time ends even
//! without a leader. A node that missed it is told again after its next report. Like any job, the victim
//! releases its nodes once all its parts are known to have ended.

use switchyard_model::{JobId, Outcome, PerMille, SimTime};
use switchyard_scheduler::{Cluster, ClusterError, Preemption};

use super::quotas::eviction_of;
use super::{Core, LeaderController};
use crate::cluster_state::{Cause, ClusterState, Entry, JobRecord, JobState, Preempted, Preemptor, Stop};
use crate::context::SimContext;
use crate::policies::preemption_rules;
use crate::wire::AttemptId;

impl LeaderController {
    /// Proposes the preemptions of the last plan; false if one was refused.
    pub(super) fn propose_preemptions(
        &mut self,
        core: &mut Core,
        cluster_state: &ClusterState,
        context: &mut SimContext,
    ) -> bool {
        let Some(cluster) = self.planner.cluster.as_mut().filter(|_| !self.plan.preemptions.is_empty())
        else {
            return true;
        };
        let (scheduler, now) = (&self.planner.scheduler, context.now);
        let rules = &preemption_rules(scheduler.policy());
        for &Preemption { victim: job, by, mode, grace } in &self.plan.preemptions {
            let Some(record) = cluster_state.job(job) else { continue };
            // The victim's own start may not be applied yet.
            let attempt = record.attempt + u32::from(record.state == JobState::Pending);
            if cluster_state.preemption(job, attempt).is_some() {
                continue;
            }
            let mut terms =
                Preempted { by: Some(by), ..Preempted::new(&record.spec, mode, rules, now, now + grace) };
            let settings = context
                .progress
                .settings(job)
                .filter(|_| scheduler.policy().discipline.saves_in_grace_period());
            if settings.is_some_and(|settings| cluster_state.queues().saves_on_eviction(settings)) {
                terms.checkpoint = PerMille(1_000);
            }
            if terms.preemptor(job) == Preemptor::Scheduler {
                terms = terms.by_custom_scheduler(job, scheduler.suspends(job));
            }
            if !self.proposer.propose(core, &Entry::Preempt { job, attempt, terms }) {
                return false;
            }
            context.assert_ok(cluster.shorten(job, terms.until));
            if let Some(eviction) = eviction_of(job, scheduler.decisions()) {
                context.recorder.queue_log.causes.insert((job, attempt), eviction.cause);
            }
        }
        true
    }
}

/// The entry for a job whose parts were all over at `at`, if it was preempted by then.
pub(super) fn preempted_end(record: &JobRecord, cluster_state: &ClusterState, at: SimTime) -> Option<Entry> {
    let (job, attempt) = (record.spec.id, record.attempt);
    let terms = cluster_state.preemption(job, attempt).filter(|terms| terms.at <= at)?;
    Some(match (record.stop, terms.requeue_delay) {
        (Some(Stop::Cancel), _) => Entry::Finish { job, attempt, outcome: Outcome::Cancelled, at },
        (_, None) => Entry::Finish { job, attempt, outcome: Outcome::Preempted, at },
        (_, Some(_)) => Entry::Requeue { job, attempt, cause: Cause::Preempted, at },
    })
}

/// Tells the scheduler when a job's grace time ends, if it is in one.
pub(super) fn note_grace(
    cluster: &mut Cluster,
    record: &JobRecord,
    cluster_state: &ClusterState,
    context: &SimContext,
) {
    let terms = cluster_state.preemption(record.spec.id, record.attempt);
    if let Some(terms) = terms.filter(|_| record.state == JobState::Running) {
        context.assert_ok(cluster.shorten(record.spec.id, terms.until));
    }
}

/// Tells the scheduler what a pending job has saved, if its last preemption was by a custom scheduler.
pub(super) fn note_saved(
    cluster: &mut Cluster,
    record: &JobRecord,
    cluster_state: &ClusterState,
    context: &SimContext,
) {
    let job = record.spec.id;
    if cluster_state.requeued(job).is_some_and(|last| cluster_state.is_custom_preemption(job, last.attempt)) {
        let saved = context.progress.saved_by(AttemptId::of(record), cluster_state);
        cluster.set_saved(job, saved.unwrap_or_else(|| cluster_state.checkpointed(job)));
    }
}

/// Tells the scheduler when a waiting job may start again, if its last attempt was preempted.
pub(super) fn note_requeue_delay(
    cluster: &mut Cluster,
    job: JobId,
    cluster_state: &ClusterState,
) -> Result<(), ClusterError> {
    if let (Some(record), Some(last)) = (cluster_state.job(job), cluster_state.requeued(job))
        && last.attempt == record.attempt
        && last.not_before > SimTime::ZERO
    {
        cluster.put_off(job, last.not_before)?;
    }
    Ok(())
}
