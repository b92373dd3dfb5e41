//! A replay that the caller advances step by step, so that the work can be spread over frames or canceled.

use std::borrow::Cow;
use std::fmt;
use std::sync::Arc;

use switchyard_model::{Fleet, InitialState, Job, JobId, Rate, ServicePlan, SimDuration, SimTime};
use switchyard_queues::{QueueScheduler, Queues};

use super::services::Services;
use super::{
    Conditions, Driver, EvictionLoop, Progress, ReplayError, ReplayOptions, Run, Snapshot, Span, Stopped,
};
use crate::{Cluster, Plan, Policy, Throttle, Work};

/// The number of job starts between progress reports.
const STARTS_PER_REPORT: usize = 256;

/// The schedule of [`replay`](super::replay), one instant at a time.
pub struct StepwiseReplay<'a> {
    pub(super) driver: Driver,
    progress: Option<&'a mut dyn FnMut(Progress)>,
}

impl<'a> StepwiseReplay<'a> {
    /// Creates a replay that hasn't processed any events yet.
    ///
    /// # Errors
    /// When two jobs have the same ID, the policy runs each pod independently, or it needs [too many turns](Policy::check_turns).
    pub fn new(
        fleet: Arc<Fleet>,
        jobs: &[Job],
        policy: &Policy,
        options: ReplayOptions<'a>,
    ) -> Result<Self, ReplayError> {
        policy.check_turns(jobs, options.overrun, None).map_err(ReplayError::Custom)?;
        Self::with_any_turns(fleet, jobs, policy, options)
    }

    fn with_any_turns(
        fleet: Arc<Fleet>,
        jobs: &[Job],
        policy: &Policy,
        options: ReplayOptions<'a>,
    ) -> Result<Self, ReplayError> {
        if policy.discipline.is_per_pod() {
            return Err(ReplayError::PerPod { policy: Arc::clone(&policy.name) });
        }
        Ok(Self { driver: Driver::new(fleet, jobs, policy, &options)?, progress: options.progress })
    }

    /// Like [`new`](Self::new), with failures, checkpoints and speeds that follow from `conditions`.
    ///
    /// Time limits then count a job's work, so that checkpoint writes, restarts and slowdowns never cut off a job that fits its limit.
    ///
    /// # Errors
    /// As for `new`, and when the conditions are invalid or don't fit the cluster.
    pub fn under(
        fleet: Arc<Fleet>,
        jobs: &[Job],
        policy: &Policy,
        mut options: ReplayOptions<'a>,
        conditions: &Conditions,
    ) -> Result<Self, ReplayError> {
        policy.check_turns(jobs, options.overrun, conditions.until).map_err(ReplayError::Custom)?;
        let mut jobs = Cow::Borrowed(jobs);
        let mut services = None;
        if !conditions.services.is_empty() {
            if policy.preempts_by_qos() {
                ServicePlan::grant_preemption(
                    &conditions.services,
                    Arc::make_mut(&mut options.site),
                    jobs.to_mut(),
                );
            }
            let site = Arc::make_mut(&mut options.site);
            let plan = ServicePlan::for_replay(&conditions.services, &fleet, site, &jobs)?;
            jobs.to_mut().extend(plan.replicas().iter().map(|replica| replica.job.clone()));
            services = Some(Services::new(Arc::new(plan)));
        }
        let mut replay = Self::with_any_turns(fleet, &jobs, policy, options)?;
        replay.driver.services = services;
        replay.driver.set_conditions(&jobs, conditions)?;
        Ok(replay)
    }

    /// Sets the queues of Kueue, Volcano and KAI, and the seed of their random choices. Other policies ignore both.
    ///
    /// # Errors
    /// When the queues are invalid, or a job's account has no queue.
    pub fn set_queues(&mut self, queues: Arc<Queues>, seed: u64) -> Result<(), ReplayError> {
        self.driver.set_queues(queues, seed)
    }

    /// The current state of the Kueue, Volcano or KAI scheduler. `None` under other policies.
    pub fn queue_scheduler(&self) -> Option<&QueueScheduler> {
        self.driver.scheduler.queue_scheduler()
    }

    /// Each set of jobs that has evicted each other in a loop so far.
    pub fn eviction_loops(&self) -> &[EvictionLoop] {
        &self.driver.eviction_loops
    }

    /// The work that preempted attempts have saved, by their index in [`spans`](Self::spans). Those that saved none are left out.
    pub fn saved_by_victims(&self) -> &[(usize, SimDuration)] {
        &self.driver.saved_by_victims
    }

    /// The indexes in [`spans`](Self::spans) of the attempts that a custom scheduler has suspended. They lost no work.
    pub fn suspended(&self) -> &[usize] {
        &self.driver.suspended
    }

    /// Whether a custom scheduler has preempted any job so far.
    pub fn takes_turns(&self) -> bool {
        self.driver.policy().hooks().schedule && self.spans().iter().any(|span| span.preempted_at.is_some())
    }

    /// Why a replay [`under`](Self::under) conditions has ended before its jobs did, if it has.
    pub fn stopped(&self) -> Option<Stopped> {
        self.driver.stopped()
    }

    /// Runs a new replay up to `at`, as [`replay_until`](super::replay_until) does.
    ///
    /// # Errors
    /// When the policy returns a plan that the cluster rejects.
    pub fn snapshot(self, at: SimTime) -> Result<Snapshot, ReplayError> {
        Snapshot::take(self, at)
    }

    /// Creates a replay that starts from the cluster state in `initial`. The first pass runs one second later, when
    /// overdue jobs end.
    ///
    /// # Errors
    /// When two jobs have the same ID, or a running job is unknown or doesn't fit on its recorded nodes.
    pub fn resume(
        fleet: Arc<Fleet>,
        jobs: &[Job],
        policy: &Policy,
        options: ReplayOptions<'a>,
        initial: &InitialState,
    ) -> Result<Self, ReplayError> {
        let mut replay = Self::new(fleet, jobs, policy, options)?;
        replay.driver.resume(initial).map_err(|source| replay.driver.impossible(source))?;
        Ok(replay)
    }

    /// Advances to the next event at or before `until`. Returns `false` if there is none.
    ///
    /// # Errors
    /// When the policy returns a plan that the cluster rejects.
    pub fn advance(&mut self, until: SimTime) -> Result<bool, ReplayError> {
        let before = self.driver.started;
        let goes_on = self.driver.advance(until)?;
        if let Some(tell) = &mut self.progress {
            let jobs = self.driver.jobs.len();
            let is_told = |started: &usize| started.is_multiple_of(STARTS_PER_REPORT) || *started == jobs;
            (before + 1..=self.driver.started)
                .filter(is_told)
                .for_each(|started| tell(Progress { started, jobs }));
        }
        Ok(goes_on)
    }

    /// Lets everything happen up to `at`, and runs a job at `rate` from then on. Returns `false` if it is not running then.
    ///
    /// The rate holds until the attempt ends. The time limit stays as it is, and the scheduler is not told.
    ///
    /// # Errors
    /// When the policy returns a plan that the cluster rejects.
    pub fn set_rate(&mut self, job: JobId, rate: Rate, at: SimTime) -> Result<bool, ReplayError> {
        while self.advance(at)? {}
        Ok(self.driver.set_rate(job, rate, at.max(self.now())).is_some())
    }

    /// Limits how often Slurm's schedulers run, which makes the replay faster but less accurate. It replaces any
    /// earlier throttle.
    pub fn set_throttle(&mut self, throttle: Throttle) {
        self.driver.scheduler.throttle = throttle.with_running_jobs(self.driver.cluster.running().len());
    }

    /// Makes every pass give reasons.
    #[cfg(test)]
    pub(crate) const fn give_reasons(&mut self) {
        self.driver.explains_from = Some(SimTime::ZERO);
    }

    /// The estimated computing cost of all scheduling passes so far.
    pub const fn work(&self) -> Work {
        self.driver.scheduler.work
    }

    /// The nodes and the jobs at this moment.
    pub const fn cluster(&self) -> &Cluster {
        &self.driver.cluster
    }

    /// The plan that a pass would return now, with the pending jobs in queue order and their reasons. The plan isn't
    /// applied.
    pub fn explain(&self) -> Plan {
        self.driver.scheduler.explain(&self.driver.cluster, self.driver.now)
    }

    /// The schedule so far. Jobs that are still pending count as never started.
    pub fn finish(self) -> Run {
        self.driver.finish()
    }

    /// The time of the last event.
    pub const fn now(&self) -> SimTime {
        self.driver.now
    }

    /// The attempts so far, in order of start time. Preemption or a new rate can still change those that haven't ended.
    pub fn spans(&self) -> &[Span] {
        &self.driver.spans
    }
}

impl fmt::Debug for StepwiseReplay<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("StepwiseReplay").field("now", &self.now()).finish_non_exhaustive()
    }
}
