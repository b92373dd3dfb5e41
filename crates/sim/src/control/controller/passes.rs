//! The leader and its scheduler: when it makes a pass, what becomes of the plan, how it is set.

use std::sync::{Arc, OnceLock};

use switchyard_model::{SimDuration, SimTime};
use switchyard_scheduler::Scheduler;

use super::cluster::charge_for_the_past;
use super::mistakes::mislead;
use super::{Core, LeaderController};
use crate::cluster_state::{ClusterState, Entry};
use crate::context::SimContext;
use crate::record::OvertakenJob;
use crate::sabotage::Broken;

/// A pass that could not run for want of a quorum is tried again after this long.
const PASS_RETRY: SimDuration = SimDuration::from_secs(1);

impl LeaderController {
    /// Something happened: a pass is due, a little later, so that what happens together is looked at together.
    pub(super) fn want_pass(&mut self, context: &mut SimContext) {
        let delay = SimDuration::from_micros(context.timing.pass_delay_micros);
        self.want_pass_at(context.now + delay, context);
    }

    fn want_pass_at(&mut self, at: SimTime, context: &mut SimContext) {
        let at = at.max(context.began);
        if self.pass_timer.set(at) {
            context.pass_at(at, self.replica, self.epoch);
        }
    }

    /// Runs the scheduler, if it is due, and proposes what it decides.
    pub(crate) fn pass(&mut self, core: &mut Core, cluster_state: &ClusterState, context: &mut SimContext) {
        if !self.pass_timer.fire(context.now) || !self.acts {
            return;
        }
        if !Self::holds_quorum(core, context) {
            self.want_pass_at(context.now + PASS_RETRY, context);
            return;
        }
        let Some(cluster) = &mut self.planner.cluster else { return };
        context.passes += 1;
        let mut plan = self.planner.scheduler.plan(cluster, context.now);
        if context.broken != Broken::default() {
            mislead(&mut plan, &self.planner.scheduler, cluster, context.broken, context.now);
        }
        self.plan = Arc::new(plan);
        self.planned_at = context.now;
        self.forecast = OnceLock::new();
        context.checker.planned(
            &self.planner.scheduler.policy().discipline,
            &self.plan,
            cluster,
            cluster_state,
        );
        let mut refused = false;
        for start in &self.plan.starts {
            let Some(record) = cluster_state.job(start.job) else { continue };
            let entry = Entry::Start {
                job: start.job,
                attempt: record.attempt + 1,
                placement: start.placement.clone(),
                at: context.now,
                backfilled: start.backfilled,
            };
            let head = self.plan.head_reservation().filter(|_| start.backfilled);
            let passed = head.map(|kept| OvertakenJob { job: kept.job, due: kept.at });
            context.recorder.starts(start.job, record.attempt + 1, passed);
            if Self::propose(core, &entry) {
                // The scheduler placed it on this very cluster, so there is room.
                drop(cluster.start(start.job, start.placement.clone(), context.now));
            } else {
                refused = true;
            }
        }
        // Who waits for a job that is held waits for no moment.
        if let Some(at) = self.planner.scheduler.wake_at(cluster, context.now).filter(|at| *at < SimTime::MAX)
        {
            self.want_pass_at(at.max(context.now), context);
        }
        if refused {
            // It is handing over; perhaps that comes to nothing.
            self.want_pass_at(context.now + PASS_RETRY, context);
        }
    }

    /// Schedules as the cluster state says from now on.
    pub(super) fn follow_setting(&mut self, cluster_state: &ClusterState, context: &SimContext) {
        let policy = context.policies.in_force(cluster_state.setting()).without_foresight();
        if policy.order == self.planner.scheduler.policy().order {
            self.planner.scheduler.set_policy(policy);
        } else {
            // Another order keeps other accounts; they begin as those of a new leader would.
            self.planner.scheduler = Scheduler::without_forecasts(policy);
            charge_for_the_past(cluster_state, &mut self.planner.scheduler);
        }
    }
}
