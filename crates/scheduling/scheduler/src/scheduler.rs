//! The scheduler, which updates its view of the cluster and runs a pass of the policy's discipline.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{CollectTree, JobId, JobSpec, SimTime};
use switchyard_queues::{Admission, Decision, QueueScheduler};

use crate::custom::{self, CustomPass};
use crate::order::Ranker;
use crate::pass::Pass;
use crate::pass::booked_backfill::BookedBackfill;
use crate::pass::free_capacity::FreeCapacity;
use crate::pass::queue_tracker::QueueTracker;
use crate::pass::standstill::Standstill;
use crate::queue::{DisciplineState, Quotas};
use crate::{
    BoundPod, Cluster, CustomError, PastAttempt, Plan, Policy, PriorityBreakdown, SchedulerState, Throttle,
    Usage, Work, shortcuts,
};

/// Runs a [`Policy`].
///
/// It is deterministic: the same policy and the same sequence of cluster states and times produce the same plans.
///
/// To continue where another scheduler left off, a new one needs these:
///
/// | what it keeps between passes | a new scheduler gets it from |
/// |---|---|
/// | Reservations, turns, starting priorities, shared GPUs and Kueue's backoffs | [`restore`](Self::restore) |
/// | Bound pods, and Kueue's admissions | [`restore_pods`](Self::restore_pods) and [`restore_admission`](Self::restore_admission) |
/// | Fair-share usage | [`replay_usage`](Self::replay_usage) |
///
/// Its timers and retry queues start over. Everything else is a cache that saves it from rescanning the cluster.
#[derive(Debug)]
pub struct Scheduler {
    policy: Policy,
    explains: bool,
    forecasts: bool,
    /// Whether periodic passes may be skipped. In the simulated world they can't, because each is part of the run's digest.
    skips_passes: bool,
    room: FreeCapacity,
    queue_tracker: QueueTracker,
    ranker: Ranker,
    discipline_state: DisciplineState,
    /// The implementation of FCFS, EASY and conservative backfill for clusters that need detailed per-node allocations
    /// instead of resource counts.
    booked: BookedBackfill,
    /// The jobs that the last scheduling pass chose to start.
    planned: Vec<JobId>,
    /// The revised requests of the planned jobs that start with a different partition, reservation or time limit.
    revised: Vec<Arc<JobSpec>>,
    lowers_limits: bool,
    /// The time of the last pass, if it started a job whose start other jobs depend on.
    again: Option<SimTime>,
    standstill: Standstill,
    pub(crate) throttle: Throttle,
    pub(crate) work: Work,
}

// A derived `clone` is `#[inline]`, so every crate that calls it would compile it again, along with each field's `clone`.
impl Clone for Scheduler {
    fn clone(&self) -> Self {
        Scheduler {
            policy: self.policy.clone(),
            room: self.room.clone(),
            queue_tracker: self.queue_tracker.clone(),
            ranker: self.ranker.clone(),
            discipline_state: self.discipline_state.clone(),
            booked: self.booked.clone(),
            planned: self.planned.clone(),
            revised: self.revised.clone(),
            ..*self
        }
    }
}

impl Scheduler {
    /// A scheduler that gives a reason for every job that stays in the queue.
    pub fn new(policy: Policy) -> Self {
        Scheduler {
            explains: true,
            forecasts: true,
            skips_passes: true,
            room: FreeCapacity::for_policy(&policy),
            queue_tracker: QueueTracker::default(),
            ranker: Ranker::new(&policy),
            discipline_state: DisciplineState::new(&policy.discipline),
            booked: BookedBackfill::default(),
            planned: Vec::new(),
            revised: Vec::new(),
            lowers_limits: true,
            again: None,
            standstill: Standstill::No,
            throttle: Throttle::default(),
            work: Work::default(),
            policy,
        }
    }

    /// A scheduler that gives reasons, but reports expected starts only for jobs that have a reservation. On a large
    /// cluster, forecasting the others costs many times as much as the pass. Call [`forecast`](Self::forecast) when you
    /// need them.
    pub fn without_forecasts(policy: Policy) -> Self {
        Scheduler { forecasts: false, skips_passes: false, ..Scheduler::new(policy) }
    }

    /// A scheduler for callers that only need to know which jobs start. Its plans have no `waiting` list, and its
    /// reservations list no nodes or jobs. Starts and shadow times are unaffected.
    pub fn without_reasons(policy: Policy) -> Self {
        Scheduler { explains: false, ..Scheduler::new(policy) }
    }

    /// Copies this scheduler together with its cluster. The copies behave exactly like the originals. If you copy only
    /// the cluster, the scheduler treats it as a different one and rescans all of it.
    #[must_use]
    pub fn copy_with(&self, cluster: &Cluster) -> (Scheduler, Cluster) {
        let mut copy = self.clone();
        let cluster = copy.queue_tracker.move_to_clone(cluster);
        (copy, cluster)
    }

    /// Runs a scheduling pass with pending reasons on a copy of the scheduler, and returns its plan.
    pub(crate) fn explain(&self, cluster: &Cluster, now: SimTime) -> Plan {
        let (mut copy, cluster) = self.copy_with(cluster);
        copy.give_reasons();
        // A discipline that ran with reasons disabled has none cached, so reset it.
        if self.discipline_state.quotas().is_none() {
            copy.reset(self.policy.clone());
        }
        copy.plan(&cluster, now)
    }

    /// Turns pending reasons on, as in a scheduler [without forecasts](Self::without_forecasts).
    pub(crate) const fn give_reasons(&mut self) {
        (self.explains, self.forecasts, self.skips_passes) = (true, false, false);
    }

    /// Turns pending reasons on or off for the next passes of a replay.
    pub(crate) const fn set_explains(&mut self, explains: bool) {
        (self.explains, self.forecasts, self.skips_passes) = (explains, false, true);
    }

    /// The current policy.
    pub const fn policy(&self) -> &Policy {
        &self.policy
    }

    /// Switches to another policy. Account usage is kept if the new order uses it. If the policy
    /// [decides like](Policy::decides_like) the current one, only the name changes.
    pub fn set_policy(&mut self, policy: Policy) {
        if policy.decides_like(&self.policy) {
            self.policy = policy;
        } else {
            self.reset(policy);
        }
    }

    fn reset(&mut self, policy: Policy) {
        self.ranker.set_order(&policy);
        let before = std::mem::replace(&mut self.discipline_state, DisciplineState::new(&policy.discipline));
        before.bound_pods().for_each(|(job, pods)| self.restore_pods(job, pods));
        let admissions = before.quotas().into_iter().flat_map(Quotas::admissions);
        admissions.for_each(|(job, admission)| self.restore_admission(job, admission.clone()));
        self.room = FreeCapacity::for_policy(&policy);
        self.booked = BookedBackfill::default();
        self.queue_tracker.forget();
        self.policy = policy;
    }

    /// The decisions that the scheduler remembers. Call it after a pass, with the cluster of that pass. It assumes that the
    /// plan is carried out.
    pub fn state(&self, cluster: &Cluster) -> SchedulerState {
        let (mut notes, capacity) = match &self.discipline_state {
            DisciplineState::Conservative(conservative)
                if self.room.bookings.is_some() && !conservative.replans =>
            {
                (self.booked.notes(), 0)
            }
            discipline => discipline.notes(cluster),
        };
        notes.retain(|&(job, _)| cluster.pending_job(job).is_some() || cluster.running_job(job).is_some());
        let capacity = if notes.is_empty() { 0 } else { capacity };
        SchedulerState::new(notes, capacity)
    }

    /// Continues from the [`state`](Self::state) of an earlier scheduler, and ignores what this policy has no use for. Call
    /// it before the first pass. The cluster may have changed since the state was taken.
    pub fn restore(&mut self, state: &SchedulerState) {
        if matches!(self.discipline_state, DisciplineState::Conservative(_)) {
            self.booked.restore(state);
        }
        self.discipline_state.restore(state, &self.policy);
    }

    /// The pending jobs that have bound pods after the last pass, sorted by job ID. Only
    /// [Kubernetes](crate::Discipline::Kubernetes) and Kueue have such jobs. The [`Cluster`] counts these pods'
    /// resources as free.
    pub fn bound_pods(&self) -> impl Iterator<Item = (JobId, &[BoundPod])> {
        self.discipline_state.bound_pods()
    }

    /// Restores pod bindings from a previous scheduler. They are ignored except under Kubernetes, and under Kueue for
    /// admitted jobs.
    pub fn restore_pods(&mut self, job: JobId, pods: &[BoundPod]) {
        self.discipline_state.restore_pods(job, pods);
    }

    /// The pending and running jobs that hold quota in Kueue after the last pass, sorted by job ID.
    pub fn admissions(&self) -> impl Iterator<Item = (JobId, &Admission)> {
        self.discipline_state.quotas().into_iter().flat_map(Quotas::admissions)
    }

    /// Restores a job's Kueue admission from a previous scheduler. Other policies ignore it.
    pub fn restore_admission(&mut self, job: JobId, admission: Admission) {
        if let DisciplineState::Quotas(quotas) = &mut self.discipline_state {
            quotas.restore_admission(job, admission);
        }
    }

    /// The state of the Kueue, Volcano or KAI scheduler after the last pass. `None` under other policies, before the
    /// first pass, or if the queues are invalid.
    pub fn queue_scheduler(&self) -> Option<&QueueScheduler> {
        self.discipline_state.quotas()?.scheduler()
    }

    /// What Kueue, Volcano or KAI decided in the last pass. The decisions include step-by-step explanations if pending
    /// reasons are on.
    pub fn decisions(&self) -> &[Decision] {
        self.discipline_state.quotas().map_or(&[], Quotas::decisions)
    }

    /// The jobs that have been evicting each other in a loop since a job last arrived or finished.
    ///
    /// A real scheduler would keep evicting. The simulation pauses the loop until a job arrives or finishes.
    pub fn eviction_loop(&self) -> Option<&[JobId]> {
        self.discipline_state.quotas()?.eviction_loop()
    }

    /// The usage of each account and user, if the policy tracks it.
    pub const fn usage(&self) -> &Usage {
        self.ranker.usage()
    }

    /// The tree of fair shares, each account before those below it. Empty unless the policy orders by priority.
    pub fn shares(&self) -> Vec<crate::ShareRow> {
        self.ranker.shares()
    }

    /// Adds to the usage of the job's user. The scheduler already charges the jobs that it sees end. Call this for
    /// earlier usage, and for policies that charge [at dispatch](crate::Charge::AtDispatch), where only the driver
    /// knows the amount.
    pub fn charge(&mut self, job: &JobSpec, cpu_seconds: f64, now: SimTime) {
        self.ranker.charge(job, cpu_seconds, now);
    }

    /// Recomputes the usage from the attempts of all jobs so far, as if this scheduler had been running from the first
    /// submission on. Call it before the first pass.
    pub fn replay_usage(&mut self, cluster: &Cluster, attempts: &[PastAttempt<'_>]) {
        self.ranker.replay(cluster, attempts);
    }

    /// Takes over the usage and priority function of `previous`, which saves a [replay](Self::replay_usage). Returns `false`, and changes
    /// nothing, if that scheduler orders the queue differently. Call it before the first pass.
    pub fn take_usage(&mut self, previous: Scheduler) -> bool {
        let has_same_order = previous.policy.order == self.policy.order;
        if has_same_order {
            self.ranker = previous.ranker;
            self.ranker.set_order(&self.policy);
        }
        has_same_order
    }

    /// The components of a pending job's priority in the last pass, which ran at `now`. `None` if the job isn't
    /// pending, or the policy doesn't order by [priority](crate::Multifactor).
    pub fn priority_of(&self, cluster: &Cluster, job: JobId, now: SimTime) -> Option<PriorityBreakdown> {
        self.ranker.priority_of(cluster, cluster.pending_job(job)?, now)
    }

    /// The priority that a [custom scheduler](crate::custom) gives a pending job at `now`. `None` if the job isn't pending, or
    /// the scheduler has no working `priority` that returns a single number.
    pub fn score_of(&self, cluster: &Cluster, job: JobId, now: SimTime) -> Option<f64> {
        custom::begin_pass();
        self.ranker.custom_priority(cluster.pending_job(job)?, now)
    }

    /// The error of a custom scheduler. Passes go on without the function that failed: jobs are then ordered by arrival,
    /// placed on the first nodes that have room, or started strictly in queue order.
    pub fn custom_error(&self) -> Option<&CustomError> {
        let of_schedule = || self.custom_pass()?.error();
        self.ranker.custom_error().or_else(|| self.room.custom()?.error()).or_else(of_schedule)
    }

    /// Whether a victim of the last plan is [suspended](crate::ClusterView::suspend). It then keeps all of its work, is requeued
    /// even if it asked not to be, and needs no restart.
    pub fn suspends(&self, victim: JobId) -> bool {
        self.custom_pass().is_some_and(|custom| custom.is_suspended(victim))
    }

    pub(crate) fn custom_pass(&self) -> Option<&CustomPass> {
        if let DisciplineState::Custom(custom) = &self.discipline_state { Some(custom) } else { None }
    }

    /// Runs one scheduling pass, which decides which jobs start now and why the others stay pending.
    ///
    /// Call it after all the events of an instant, and at the time that [`wake_at`](Self::wake_at) returns. Then apply
    /// as much of the plan to the cluster as you can.
    pub fn plan(&mut self, cluster: &Cluster, now: SimTime) -> Plan {
        let mut plan = self.decide(cluster, now);
        self.add_queue_reasons(&mut plan, cluster, now);
        plan
    }

    /// Completes the plan of the last pass, which ran at `now`, with the reasons that Kueue, Volcano or KAI gives.
    pub fn add_queue_reasons(&self, plan: &mut Plan, cluster: &Cluster, now: SimTime) {
        if let Some(quotas) = self.discipline_state.quotas() {
            quotas.add_reasons(&mut plan.waiting, cluster, now);
        }
    }

    /// Like [`plan`](Self::plan), but the jobs that Kueue, Volcano or KAI holds are only said to be waiting for a cycle.
    /// Their real reasons cost far more than the pass, so [add them](Self::add_queue_reasons) when something reads them.
    pub fn decide(&mut self, cluster: &Cluster, now: SimTime) -> Plan {
        custom::begin_pass();
        self.throttle = self.throttle.with_running_jobs(cluster.running().len());
        self.queue_tracker.sync(cluster, &mut self.ranker, &mut self.room, now, self.throttle.timers_resume);
        let mut pass = Pass::new(
            &self.policy,
            cluster,
            now,
            self.explains,
            self.queue_tracker.ranking(),
            self.queue_tracker.changes(),
            &mut self.room,
        );
        (pass.forecasts, pass.lowers_limits) = (self.forecasts, self.lowers_limits);
        pass.throttle = self.throttle;
        if self.skips_passes && shortcuts::are_on() {
            pass.look_for_standstill();
        }
        match self.discipline_state {
            DisciplineState::Easy(_) | DisciplineState::Conservative(_) if pass.room.bookings.is_some() => {
                self.booked.run(&mut pass);
            }
            _ => self.discipline_state.run(&mut pass, &self.planned),
        }
        self.work.add(pass.total_work());
        self.standstill = pass.standstill_after();
        self.revised = std::mem::take(&mut pass.revised);
        let plan = pass.into_plan(&mut self.planned);
        let awaited = self.planned.iter().any(|&job| cluster.is_awaited(job));
        self.again = awaited.then_some(now);
        self.ranker.planned(cluster, &plan.starts, now);
        plan
    }

    /// The request with which the last plan starts a job, if that differs from the submitted one: the job goes to another of its
    /// partitions or to a magnetic reservation, or has a lower time limit. Pass it to [`Cluster::revise`] before starting the job.
    pub fn revised(&self, job: JobId) -> Option<&Arc<JobSpec>> {
        self.revised.iter().rfind(|spec| spec.id == job)
    }

    /// Ignores `--time-min`, for a caller that can't lower the time limit of a job that it starts.
    #[must_use]
    pub const fn keeping_time_limits(mut self) -> Self {
        self.lowers_limits = false;
        self
    }

    /// Estimates when pending jobs start if all jobs run to their time limits and no new ones arrive. It runs one pass
    /// on a copy of the scheduler. [`Forecast`](crate::Forecast) is exact, but costs more.
    pub fn forecast(&self, cluster: &Cluster, now: SimTime) -> BTreeMap<JobId, SimTime> {
        let (mut copy, cluster) = self.copy_with(cluster);
        copy.forecasts = true;
        let waiting = copy.decide(&cluster, now).waiting.into_iter();
        waiting.filter_map(|waiting| Some((waiting.job, waiting.expected?))).collect_tree()
    }

    /// When the next pass is due even if nothing else happens: at the next timer, reservation or begin time. It is due
    /// immediately if a job that just started makes others eligible. `now` is the time of the last pass.
    pub fn wake_at(&self, cluster: &Cluster, now: SimTime) -> Option<SimTime> {
        let switch_timeout = self.room.topology.next_switch_timeout(cluster, now);
        let turns = [cluster.next_opening(now), self.again, self.booked.wake_at(now), switch_timeout];
        let tick =
            self.standstill.tick(self.ranker.wake_at(cluster)).map(|at| at.max(self.throttle.timers_resume));
        let times = [self.discipline_state.wake_at(cluster, now), tick];
        let times = times.into_iter().chain(turns);
        times.flatten().min()
    }
}
