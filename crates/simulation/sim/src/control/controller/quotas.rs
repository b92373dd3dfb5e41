//! Under Kueue, Volcano and KAI, the leader writes admissions to the log, so that the next leader knows who holds quota.

use std::collections::BTreeMap;

use switchyard_model::{CollectTree, JobId, SimTime};
use switchyard_queues::{Action, Admission, Decision};

use super::sabotage::told_queues;
use super::{Core, LeaderController};
use crate::cluster_state::{ClusterState, Entry, Eviction};
use crate::context::SimContext;
use crate::event::Event;

impl LeaderController {
    /// Gives the scheduler the queues that the cluster state has. Returns whether they have changed.
    pub(super) fn follow_queues(&mut self, cluster_state: &ClusterState, context: &SimContext) -> bool {
        let Some(cluster) = &mut self.planner.cluster else { return false };
        let queues = told_queues(cluster_state, context);
        let has_changed = queues != *cluster.queues();
        cluster.set_queues(queues);
        has_changed
    }

    /// Proposes what the last pass has changed, and returns whether all of it was accepted. Quota is released first, because
    /// another job may have been admitted to it.
    pub(super) fn propose_admissions(
        &mut self,
        core: &mut Core,
        cluster_state: &ClusterState,
        at: SimTime,
    ) -> bool {
        let scheduler = &self.planner.scheduler;
        let admitted: BTreeMap<JobId, &Admission> = scheduler.admissions().collect_tree();
        let is_revoked = |(job, before): &(&JobId, &Admission)| admitted.get(job) != Some(before);
        let revoked: Vec<JobId> =
            self.proposed_admissions.iter().filter(is_revoked).map(|(job, _)| *job).collect();
        for job in revoked {
            let eviction = eviction_of(job, scheduler.decisions());
            if !self.proposer.propose(core, &Entry::Revoke { job, eviction }) {
                return false;
            }
            self.proposed_admissions.remove(&job);
        }
        for (job, admission) in admitted {
            if self.proposed_admissions.contains_key(&job) {
                continue;
            }
            let Some(attempt) = cluster_state.current_attempt(job) else { continue };
            if !self.proposer.propose(core, &Entry::Admit { job, attempt, admission: admission.clone(), at })
            {
                return false;
            }
            self.proposed_admissions.insert(job, admission.clone());
        }
        true
    }

    /// Keeps the last pass's reasoning for the page, and reports a new eviction loop.
    pub(super) fn record_decisions(&self, context: &mut SimContext) {
        let scheduler = &self.planner.scheduler;
        context.recorder.queue_log.add(context.now, scheduler.decisions());
        if let Some(jobs) = scheduler.eviction_loop()
            && context.recorder.queue_log.is_new_loop(jobs)
        {
            context.emit(Event::EvictionLoop(jobs.to_vec()));
        }
    }
}

/// Why these decisions evict a job, if they do.
pub(super) fn eviction_of(job: JobId, decisions: &[Decision]) -> Option<Eviction> {
    decisions.iter().find_map(|decision| match &decision.action {
        Action::Evict(pods, cause) if pods.iter().any(|pod| pod.job == job) => {
            Some(Eviction { by: decision.job, cause: *cause })
        }
        _ => None,
    })
}
