//! The leader's scheduling passes: when they run, and how their plans are proposed.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{AdvanceReservation, SimDuration, SimTime, Site};
use switchyard_scheduler::StepwiseReplay;

use super::planner::Planner;
use super::sabotage::mislead;
use super::{Core, LeaderController};
use crate::cluster_state::{ClusterState, Entry, JobState};
use crate::context::SimContext;
use crate::record::OvertakenJob;
use crate::sabotage::Broken;

/// The delay before retrying a pass that couldn't run, for example without a quorum.
const PASS_RETRY: SimDuration = SimDuration::from_secs(1);

impl LeaderController {
    /// Requests a pass after a short delay, so that nearby events are handled together.
    pub(super) fn want_pass(&mut self, context: &mut SimContext) {
        self.plan_is_current = false;
        self.want_pass_at(context.now + pass_delay(context), context);
    }

    /// Wakes up after a request that changed nothing, because that event is part of the run's digest. Unless something
    /// else happens by then, the scheduler doesn't run, since an extra pass can move jobs whose priorities change with time.
    pub(super) fn want_idle_pass(&mut self, context: &mut SimContext) {
        self.idle_until.get_or_insert(self.pass_timer.due().unwrap_or(SimTime::MAX));
        self.want_pass_at(context.now + pass_delay(context), context);
    }

    /// Requests a pass for an event that a replay would follow with a pass in the same instant.
    pub(super) fn want_prompt_pass(&mut self, context: &mut SimContext) {
        if context.is_instant() {
            self.want_pass_at(context.now, context);
        }
        self.want_pass(context);
    }

    /// The site's limits or the health of its hardware have changed.
    pub(crate) fn site_changed(&mut self, context: &mut SimContext) {
        self.want_pass(context);
    }

    /// Whether the scheduler must be rebuilt for a change of the site. That restarts its timers and retry queues, so it
    /// is put off for a reservation that can't affect any job yet.
    pub(super) fn has_old_site(&self, context: &SimContext) -> bool {
        let Some(cluster) = &self.planner.cluster else { return false };
        let (old, new) = (cluster.site_with_outages(), &context.environment.site);
        if old == new {
            return false;
        }
        let jobs = || cluster.pending().map(|job| &job.spec).chain(cluster.running().map(|job| &job.spec));
        let horizon = jobs().fold(context.now, |end, spec| end + spec.limit);
        let is_ignored = self.policy().discipline.binds_pods();
        let matters = |reservation: &AdvanceReservation| {
            reservation.is_outage()
                || (reservation.start <= horizon && !is_ignored)
                || jobs().any(|spec| spec.terms.reservation.as_ref() == Some(&reservation.name))
        };
        let relevant = |site: &Site| {
            let mut site = site.clone();
            site.reservations.retain(matters);
            site
        };
        relevant(old) != relevant(new)
    }

    /// Whether nothing has happened since its last pass.
    pub(crate) const fn plan_is_current(&self) -> bool {
        self.plan_is_current
    }

    /// Continues with the scheduler of the replay that led up to this moment.
    pub(crate) fn take_over(&mut self, replay: &StepwiseReplay<'_>, context: &mut SimContext) {
        let (mut scheduler, cluster) = replay.hand_over();
        let has_passed = !context.environment.is_past(replay.now());
        let due = if has_passed { scheduler.wake_at(&cluster, replay.now()) } else { Some(context.now) };
        // Plan now so that pending reasons can be shown before the next pass. No job is started.
        let is_at_dump = cluster.queues().dump.as_ref().is_some_and(|dump| context.now <= dump.at);
        let plan = if is_at_dump && scheduler.policy().discipline.queue_kind().is_some() {
            // This pass decides nothing, but it fills the queues.
            scheduler.plan(&cluster, context.now)
        } else {
            replay.explain()
        };
        self.planner = Planner { scheduler, cluster: Some(cluster) };
        self.plan = Arc::new(plan.without_starts());
        self.explained = Arc::clone(&self.plan).into();
        (self.planned_at, self.plan_is_current) = (context.now, has_passed);
        if let Some(at) = due.filter(|at| *at < SimTime::MAX) {
            self.want_pass_at(at, context);
        }
    }

    fn want_pass_at(&mut self, at: SimTime, context: &mut SimContext) {
        if context.boots_instantly {
            return;
        }
        let at = context.operations.pass_time(at.max(context.began).max(context.environment.first_pass()));
        if self.pass_timer.set(at) {
            context.pass_at(at, self.replica, self.epoch);
        }
    }

    /// Runs the scheduler, if it is due, and proposes what it decides.
    pub(crate) fn pass(&mut self, core: &mut Core, cluster_state: &ClusterState, context: &mut SimContext) {
        if !self.pass_timer.fire(context.now) || !self.acts {
            return;
        }
        if !Self::holds_leader_lease(core, context) {
            self.want_pass_at(context.now + PASS_RETRY, context);
            return;
        }
        if let Some(due) = self.idle_until.take().filter(|due| self.plan_is_current && context.now < *due) {
            if due < SimTime::MAX {
                self.want_pass_at(due, context);
            }
            return;
        }
        // Keep the scheduler while starts wait for its victims, because a new one would decide those again.
        let discards = context.discards_caches && self.plan.preemptions.is_empty();
        if self.is_out_of_step || self.has_old_site(context) || discards {
            // A rebuilt cluster would miss proposals that aren't applied yet.
            if has_unapplied_entries(core) {
                return self.want_pass_at(context.now + PASS_RETRY, context);
            }
            self.plan_anew(cluster_state, context);
        }
        debug_assert!(
            context.is_compromised
                || has_unapplied_entries(core)
                || self.runs_the_same_jobs_as(cluster_state),
            "seed {} at {}: the scheduler and the log disagree on the running jobs",
            context.seed,
            context.now
        );
        let Some(cluster) = &mut self.planner.cluster else { return };
        if !context.checker.allows_pass(cluster.waiting() + cluster.running().len()) {
            return self.want_pass_at(context.now + PASS_RETRY, context);
        }
        context.passes += 1;
        cluster.follow_outages(context.now);
        let mut plan = self.planner.scheduler.decide(cluster, context.now);
        self.proposer.decided = self.planner.scheduler.state(cluster);
        if let Some(error) = self.planner.scheduler.custom_error() {
            context.script_error = Some((self.planner.scheduler.policy().order.clone(), error.clone()));
        }
        if context.broken != Broken::default() {
            mislead(&mut plan, &self.planner.scheduler, cluster, context.broken, context.now);
        }
        self.plan = Arc::new(plan);
        (self.planned_at, self.plan_is_current) = (context.now, true);
        (self.explained, self.forecast, self.played) = Default::default();
        context.checker.planned(
            &self.planner.scheduler.policy().discipline,
            &self.plan,
            cluster,
            cluster_state,
        );
        let mut refused = false;
        let has_queues = self.planner.scheduler.queue_scheduler().is_some();
        if let Some(scheduler) = self.planner.scheduler.queue_scheduler() {
            context.checker.queues_planned(scheduler, &context.fleet);
            self.record_decisions(context);
            // An evicted job stops counting toward its queue at once, so a start in this pass may use its quota.
            refused |= !self.propose_preemptions(core, cluster_state, context);
        }
        refused |= !self.propose_admissions(core, cluster_state, context.now);
        refused |= !self.propose_bindings(core, context.now);
        let Some(cluster) = &mut self.planner.cluster else { return };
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
            if self.proposer.propose(core, &entry) {
                // The scheduler placed it on this very cluster, so there is room.
                context.assert_ok(cluster.start(start.job, start.placement.clone(), context.now));
            } else {
                refused = true;
            }
        }
        if !has_queues {
            refused |= !self.propose_preemptions(core, cluster_state, context);
        }
        refused |= !self.proposer.propose_state(core);
        self.is_out_of_step |= refused && has_queues;
        let frees_nodes =
            !refused && context.is_instant() && self.plan.preemptions.iter().any(|one| one.grace.is_zero());
        if std::mem::replace(&mut self.passes_again, frees_nodes) {
            self.conclude_ended(core, cluster_state);
        }
        if frees_nodes {
            // The victims' ends also trigger a pass, but not if their node is silent.
            self.want_pass(context);
        }
        let Some(cluster) = &self.planner.cluster else { return };
        // A job that depends on a held job has no wake-up time.
        if let Some(at) = self.planner.scheduler.wake_at(cluster, context.now).filter(|at| *at < SimTime::MAX)
        {
            self.want_pass_at(at.max(context.now), context);
        }
        if refused {
            // A leadership transfer is in progress. Retry in case it fails.
            self.want_pass_at(context.now + PASS_RETRY, context);
        }
    }

    /// Whether the scheduler's cluster runs exactly the jobs that the cluster state runs.
    fn runs_the_same_jobs_as(&self, cluster_state: &ClusterState) -> bool {
        self.planner.cluster.as_ref().is_none_or(|cluster| {
            let is_running =
                |job| cluster_state.job(job).is_some_and(|record| record.state == JobState::Running);
            let mut logged = self.parts.iter().flat_map(BTreeMap::keys);
            cluster.running().all(|job| is_running(job.spec.id))
                && logged.all(|part| cluster.running_job(part.job).is_some())
        })
    }
}

fn has_unapplied_entries(core: &Core) -> bool {
    core.log().applied() < core.log().last_index()
}

fn pass_delay(context: &SimContext) -> SimDuration {
    SimDuration::from_micros(context.timing.pass_delay_micros)
}
