//! Builds the leader's scheduler: after an election, a change of policy or a change of the site.
//!
//! # What a new scheduler knows
//!
//! A new leader builds its scheduler from its own replica. The same happens after a change of policy, and when the
//! site's reservations or limits change.
//!
//! | It keeps | It loses |
//! |---|---|
//! | Conservative reservations | The phase of Slurm's main and backfill timers, and the delay before a job may preempt again |
//! | Fair-share usage, and the times at which priorities are recalculated | A priority that was refreshed since the last recalculation, such as by releasing the job |
//! | Round robin's order and current turns | A script's timer and budget, and the starts that wait for the victims of a script, `srtf` or `rr` |
//! | The priorities that jobs started with | The retry queues of kube-scheduler and Kueue, and the restart counts and suspensions of gangs |
//! | Bound pods, Kueue's admissions and backoffs, and evictions in progress | KAI's timers for the stale gangs of a cluster dump, and the count of evictions in a loop |
//! | The GPUs that KAI's fractions share | The position of the random numbers that break ties under Kubernetes |
//!
//! A new scheduler also runs a pass at once, with the current priorities. That can start a job earlier under a script, or
//! under an order that changes with time, such as `wfp3`.
//!
//! A new leader charges each attempt until its logged end, whereas the old one charged it until its next pass. Outside
//! `instant` runs, that is a few milliseconds later.

use switchyard_model::{CollectTree, SimDuration, SimTime};
use switchyard_scheduler::{Cluster, Plan, Policy, Scheduler};

use super::LeaderController;
use super::cluster::{cluster_of, past_attempts};
use crate::cluster_state::ClusterState;
use crate::context::SimContext;

impl LeaderController {
    /// Rebuilds the scheduler's cluster from the cluster state, and then the scheduler. All proposals must be applied.
    pub(super) fn plan_anew(&mut self, cluster_state: &ClusterState, context: &SimContext) {
        self.proposed_pods =
            cluster_state.half_started().map(|(job, pods)| (job, pods.to_vec())).collect_tree();
        self.proposed_admissions =
            cluster_state.admissions().map(|(job, admission)| (job, admission.clone())).collect_tree();
        self.is_out_of_step = false;
        self.planner.cluster = Some(cluster_of(cluster_state, context));
        self.rebuild_scheduler(false, cluster_state, context);
    }

    /// Switches to the policy that the cluster state has. Returns whether it decides differently.
    pub(super) fn follow_setting(&mut self, cluster_state: &ClusterState, context: &SimContext) -> bool {
        let policy = context.policies.in_force(cluster_state.setting()).without_foresight();
        let is_different = !policy.decides_like(self.policy());
        if is_different {
            self.rebuild_scheduler(true, cluster_state, context);
        } else {
            self.planner.scheduler.set_policy(policy);
        }
        is_different
    }

    /// What it would decide if the policy changed now. Slurm's backfill runs on a timer, so this waits for its first round.
    pub(crate) fn plan_under(&self, policy: Policy, now: SimTime) -> Option<Plan> {
        const LONGEST_WAIT: SimDuration = SimDuration::from_secs(60);
        const MOST_PASSES: usize = 4;
        let Planner { scheduler: previous, cluster } = self.planner.clone();
        let (mut scheduler, cluster) = (scheduler_for(policy), cluster?);
        scheduler.take_usage(previous);
        scheduler.restore(&self.proposer.decided);
        let (mut plan, mut at) = (scheduler.decide(&cluster, now), now);
        for _ in 1..MOST_PASSES {
            let next = scheduler
                .wake_at(&cluster, at)
                .filter(|next| plan.starts.is_empty() && *next <= now + LONGEST_WAIT);
            let Some(next) = next else { break };
            (plan, at) = (scheduler.decide(&cluster, next), next);
        }
        Some(plan)
    }

    /// Builds a scheduler from what the log holds, or will hold once all proposals are applied. It replays the accounting
    /// records for its usage, unless it `may_keep_usage` and the queue order stays the same, as when backfill is toggled.
    fn rebuild_scheduler(
        &mut self,
        may_keep_usage: bool,
        cluster_state: &ClusterState,
        context: &SimContext,
    ) {
        // Only the old scheduler can explain its last plan, which is shown until the next pass.
        self.plan();
        let Planner { scheduler, cluster: Some(cluster) } = &mut self.planner else { return };
        let previous =
            std::mem::replace(scheduler, scheduler_for(context.policies.in_force(cluster_state.setting())));
        let is_taken = may_keep_usage && scheduler.take_usage(previous);
        if !is_taken && scheduler.policy().charge().is_some() {
            scheduler.replay_usage(cluster, &past_attempts(cluster_state, scheduler.policy(), context));
        }
        scheduler.restore(&self.proposer.decided);
        for (&job, pods) in &self.proposed_pods {
            scheduler.restore_pods(job, pods);
        }
        for (&job, admission) in &self.proposed_admissions {
            scheduler.restore_admission(job, admission.clone());
        }
    }
}

/// A scheduler for a leader, which knows no runtimes and can't lower a job's time limit as it starts the job.
pub(super) fn scheduler_for(policy: Policy) -> Scheduler {
    Scheduler::without_forecasts(policy.without_foresight()).keeping_time_limits()
}

/// The scheduler and the cluster that it plans on. A clone plans exactly like the original, so that a cloned world runs identically.
#[derive(Debug)]
pub(super) struct Planner {
    pub(super) scheduler: Scheduler,
    /// The cluster state as it will be when everything proposed is applied. `None` until the leader acts.
    pub(super) cluster: Option<Cluster>,
}

impl Clone for Planner {
    fn clone(&self) -> Self {
        match &self.cluster {
            Some(cluster) => {
                let (scheduler, cluster) = self.scheduler.copy_with(cluster);
                Planner { scheduler, cluster: Some(cluster) }
            }
            None => Planner { scheduler: self.scheduler.clone(), cluster: None },
        }
    }
}
