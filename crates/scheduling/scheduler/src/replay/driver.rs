//! The replay loop: advances to the next event and runs the scheduler.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet, BinaryHeap};
use std::sync::Arc;

use switchyard_model::{
    CompactPlacement, Dependency, DependencyKind, Fleet, Job, JobConstraints, JobId, PreemptMode, Progress,
    Rate, SharedSort, SimDuration, SimTime,
};

use super::environment::Environment;
use super::ledger::Unused;
use super::overrun::Planned;
use super::services::Services;
use super::{EvictionLoop, ReplayError, ReplayOptions, Run, Span};
use crate::cluster::HELD;
use crate::custom::{CustomOrder, CustomPass};
use crate::{Charge, Cluster, ClusterError, Plan, Policy, Reason, Scheduler, Start};

/// A running job, with the state that is hidden from the scheduler.
#[derive(Clone, Copy, Debug)]
pub(super) struct Live {
    pub(super) end: SimTime,
    /// The end of the job's time limit or grace time.
    pub(super) deadline: SimTime,
    pub(super) span: usize,
    /// The preemption mode, if the job is being preempted.
    pub(super) preempted: Option<PreemptMode>,
    /// The job that this one is being preempted for.
    pub(super) evicted_for: Option<JobId>,
    /// The work that the job had saved when it was preempted.
    pub(super) checkpoint: SimDuration,
    /// Whether a custom scheduler has suspended the job.
    pub(super) is_suspended: bool,
}

#[derive(Debug)]
pub(super) struct Driver {
    pub(super) cluster: Cluster,
    pub(super) scheduler: Scheduler,
    /// All jobs, sorted by submit time and then by ID.
    pub(super) jobs: Vec<Planned>,
    /// Each job's index in `jobs`.
    pub(super) index: BTreeMap<JobId, usize>,
    pub(super) submitted: usize,
    pub(super) started: usize,
    pub(super) live: BTreeMap<JobId, Live>,
    /// The progress of running jobs whose speed was changed, or of all running jobs if `Conditions` are set. Other
    /// jobs' progress is computed from their start times.
    pub(super) progress: BTreeMap<JobId, Progress>,
    /// The scheduled ends. An entry is stale if `live` no longer has that job with that end.
    pub(super) ends: BinaryHeap<Reverse<(SimTime, JobId)>>,
    pub(super) spans: Vec<Span>,
    /// The jobs that others depend on.
    pub(super) waited_for: BTreeSet<JobId>,
    pub(super) turns: BTreeMap<JobId, (SimTime, Option<SimTime>)>,
    /// For a snapshot: the passes that follow the last submission or end up to this time give reasons.
    pub(super) explains_from: Option<SimTime>,
    /// The time and plan of the last pass, if it gave reasons.
    pub(super) last: Option<(SimTime, Plan)>,
    pub(super) now: SimTime,
    /// The time of the last job submission, start or end.
    pub(super) stirred: SimTime,
    /// The time of the first pass, if it is fixed. That pass runs even if nothing happens.
    pub(super) first_pass: Option<SimTime>,
    pub(super) unused: Unused,
    /// The state of the hardware and its failures. Only a replay under `Conditions` has one.
    pub(super) environment: Option<Box<Environment>>,
    pub(super) services: Option<Services>,
    pub(super) eviction_loops: Vec<EvictionLoop>,
    /// The work that each preempted attempt has saved, if any, by its place in `spans`.
    pub(super) saved_by_victims: Vec<(usize, SimDuration)>,
    /// The indexes of the spans that ended in a suspension.
    pub(super) suspended: Vec<usize>,
}

impl Driver {
    pub(super) fn new(
        fleet: Arc<Fleet>,
        jobs: &[Job],
        policy: &Policy,
        options: &ReplayOptions<'_>,
    ) -> Result<Self, ReplayError> {
        policy.order.custom().map_or(Ok(()), CustomOrder::begin_replay).map_err(ReplayError::Custom)?;
        let mut requested_limits = BTreeMap::new();
        let plan = |job: &Job| {
            let spec = options.site.with_limit(Arc::clone(&job.spec));
            let requested = spec.limit;
            let planned = options.overrun.plan(Job { spec, truth: job.truth }, &options.site);
            if planned.spec.limit > requested {
                requested_limits.insert(planned.spec.id, requested);
            }
            planned
        };
        let mut jobs: Vec<Planned> = jobs.iter().map(plan).collect();
        jobs.shared_sort_by_key(|job| (job.spec.submit, job.spec.id));
        let mut index: Vec<(JobId, usize)> = jobs.iter().map(|job| job.spec.id).zip(0..).collect();
        index.sort();
        if let Some([(job, _), _]) = index.array_windows().find(|[(a, _), (b, _)]| a == b) {
            return Err(ReplayError::DuplicateJob { job: *job });
        }
        let mut cluster = Cluster::with_site(fleet, Arc::clone(&options.site));
        cluster.unix_start = options.unix_start;
        cluster.requested_limits = Arc::new(requested_limits);
        let scheduler = Scheduler::without_reasons(policy.clone());
        Ok(Driver::of(scheduler, cluster, jobs, index.into_iter().collect()))
    }

    pub(super) fn of(
        scheduler: Scheduler,
        cluster: Cluster,
        jobs: Vec<Planned>,
        index: BTreeMap<JobId, usize>,
    ) -> Self {
        Driver {
            cluster,
            scheduler,
            spans: Vec::with_capacity(jobs.len()),
            waited_for: jobs.iter().flat_map(|job| &job.spec.terms.after).map(|after| after.job).collect(),
            jobs,
            index,
            submitted: 0,
            started: 0,
            explains_from: None,
            last: None,
            live: BTreeMap::new(),
            progress: BTreeMap::new(),
            ends: BinaryHeap::new(),
            turns: BTreeMap::new(),
            now: SimTime::ZERO,
            stirred: SimTime::ZERO,
            first_pass: None,
            unused: Unused::default(),
            environment: None,
            services: None,
            eviction_loops: Vec::new(),
            saved_by_victims: Vec::new(),
            suspended: Vec::new(),
        }
    }

    pub(super) const fn policy(&self) -> &Policy {
        self.scheduler.policy()
    }

    pub(super) fn planned(&self, job: JobId) -> Option<&Planned> {
        self.jobs.get(*self.index.get(&job)?)
    }

    /// Processes the next event time at or before `until`. Returns `false` if there is none.
    pub(super) fn advance(&mut self, until: SimTime) -> Result<bool, ReplayError> {
        let due = self.next_instant();
        let Some(now) = self.next_under_conditions(due)?.filter(|now| *now <= until) else {
            return Ok(false);
        };
        if self.stop_before(now) {
            return Ok(false);
        }
        self.count_unused(now);
        (self.now, self.first_pass) = (now, None);
        self.end_jobs()?;
        self.scale_down()?;
        self.cluster.follow_outages(now);
        self.change_hardware()?;
        let first_new = self.submitted;
        self.submit_jobs()?;
        for spare in self.activate_spares(first_new) {
            self.set_in_service(spare, true);
        }
        while self.pass()? || (self.follow_fabric()? && self.stopped().is_none()) {}
        Ok(true)
    }

    /// When the next job is submitted or ends, or a service is scaled.
    fn next_job_event(&mut self) -> Option<SimTime> {
        while let Some(&Reverse((end, job))) = self.ends.peek() {
            if self.live.get(&job).is_some_and(|live| live.end == end) {
                break;
            }
            self.ends.pop();
        }
        let submit = self.jobs.get(self.submitted).map(|job| job.spec.submit);
        let end = self.ends.peek().map(|&Reverse((end, _))| end);
        // A job stalled by a network failure has an end of `SimTime::MAX`. If failures are simulated, ignore that end
        // and wait for a repair.
        let end = end.filter(|end| *end < SimTime::MAX || self.environment.is_none());
        [submit, end, self.next_scaling()].into_iter().flatten().min()
    }

    fn next_instant(&mut self) -> Option<SimTime> {
        if self.first_pass.is_some() {
            return self.first_pass;
        }
        let happens = self.next_job_event();
        let wake = self.scheduler.wake_at(&self.cluster, self.now);
        match (happens, wake) {
            (Some(happens), Some(wake)) => Some(happens.min(wake)),
            (Some(happens), None) => Some(happens),
            // Nothing is running or will arrive, so pending jobs start from a timer soon or never.
            (None, wake) => wake.filter(|wake| *wake <= self.last_hope()),
        }
    }

    fn last_hope(&self) -> SimTime {
        let not_before = self
            .cluster
            .pending()
            .map(|job| job.not_before)
            .filter(|at| *at < HELD)
            .max()
            .unwrap_or_default();
        let reserved = self.cluster.site_with_outages().reservations.iter().map(|one| one.end).max();
        let opening = not_before.max(reserved.unwrap_or_default());
        let changed = self.environment.as_ref().map(|environment| environment.changed_at).unwrap_or_default();
        let asked = self.scheduler.custom_pass().and_then(CustomPass::wake_at).unwrap_or_default();
        asked.max(self.stirred.max(opening).max(changed) + self.policy().longest_timer().saturating_mul(2))
    }

    fn end_jobs(&mut self) -> Result<(), ReplayError> {
        while let Some(&Reverse((end, job))) = self.ends.peek() {
            if end > self.now {
                break;
            }
            self.ends.pop();
            if let Some(&live) = self.live.get(&job).filter(|live| live.end == end) {
                self.stirred = self.now;
                if let Some((_, ended)) = self.turns.get_mut(&job) {
                    *ended = Some(self.now);
                }
                self.release(job, live)?;
            }
        }
        Ok(())
    }

    fn submit_jobs(&mut self) -> Result<(), ReplayError> {
        while let Some(job) = self.jobs.get(self.submitted).filter(|job| job.spec.submit <= self.now) {
            let spec = Arc::clone(&job.spec);
            self.cluster.submit(spec, self.now).map_err(|source| self.impossible(source))?;
            self.submitted += 1;
            self.stirred = self.now;
        }
        Ok(())
    }

    /// Runs one scheduling pass. Returns whether it freed nodes immediately, which calls for another.
    fn pass(&mut self) -> Result<bool, ReplayError> {
        let explains =
            self.explains_from.is_some_and(|from| self.next_job_event().is_none_or(|at| at > from));
        self.scheduler.set_explains(explains);
        let plan = self.scheduler.decide(&self.cluster, self.now);
        if let Some(error) = self.scheduler.custom_error() {
            return Err(ReplayError::Custom(error.clone()));
        }
        self.note_eviction_loop();
        self.last = explains.then(|| (self.now, plan.clone()));
        for start in plan.starts {
            self.revise(start.job)?;
            self.start(start)?;
        }
        let mut freed = false;
        for preemption in plan.preemptions {
            freed |= self.preempt(preemption)?;
        }
        Ok(freed)
    }

    /// Applies the partition, reservation or lower time limit with which the scheduler starts a job.
    fn revise(&mut self, job: JobId) -> Result<(), ReplayError> {
        let Some(spec) = self.scheduler.revised(job).cloned() else { return Ok(()) };
        if let Some(planned) = self.index.get(&job).and_then(|&place| self.jobs.get_mut(place)) {
            if spec.limit < planned.spec.limit {
                planned.limit = spec.limit;
            }
            planned.spec = Arc::clone(&spec);
        }
        self.cluster.revise(spec).map_err(|source| self.impossible(source))
    }

    fn start(&mut self, start: Start) -> Result<(), ReplayError> {
        let (now, Start { job, placement, backfilled }) = (self.now, start);
        let Some(planned) = self.index.get(&job).and_then(|&place| self.jobs.get(place)) else {
            return Err(self.impossible(ClusterError::NotPending { job }));
        };
        let Some(pending) = self.cluster.pending_job(job) else {
            return Err(self.impossible(ClusterError::NotPending { job }));
        };
        let (attempt, eligible) = (pending.attempt, pending.eligible().max(self.freed(&pending.spec.terms)));
        let (submit, deadline) = (planned.spec.submit, planned.deadline(now));
        let eligible = eligible.max(planned.interrupted_at);
        let progress = match &mut self.environment {
            Some(environment) => {
                let tier = || self.cluster.fleet().tier(&placement);
                let progress = environment.start(planned, attempt, &placement, tier, now);
                let timer = planned.timer.filter(|_| planned.is_suspended);
                let progress = timer.map_or(progress, |timer| progress.with_timer(timer));
                self.progress.insert(job, progress);
                progress
            }
            None => planned.progress(now),
        };
        let (end, outcome) = planned.ending(&progress, deadline);
        if self.policy().charge() == Some(Charge::AtDispatch) {
            let cpu_seconds = f64::from(placement.total().cpus) * end.since(now).as_secs_f64();
            self.scheduler.charge(&planned.spec, cpu_seconds, now);
        }
        let kept = CompactPlacement::from(&placement);
        self.cluster.start(job, placement, now).map_err(|source| self.impossible(source))?;
        let span = Span {
            job,
            attempt,
            submit,
            eligible,
            start: now,
            end,
            placement: kept,
            backfilled,
            outcome,
            preempted_at: None,
        };
        self.track(span, deadline);
        self.stirred = now;
        self.started += usize::from(attempt == 1);
        Ok(())
    }

    /// Records a running attempt and schedules its end.
    pub(super) fn track(&mut self, span: Span, deadline: SimTime) {
        let (job, end, checkpoint) = (span.job, span.end, SimDuration::ZERO);
        if self.waited_for.contains(&job) {
            self.turns.entry(job).or_insert((span.start, None));
        }
        self.live.insert(
            job,
            Live {
                end,
                deadline,
                span: self.spans.len(),
                preempted: None,
                evicted_for: None,
                checkpoint,
                is_suspended: false,
            },
        );
        self.ends.push(Reverse((end, job)));
        self.spans.push(span);
    }

    /// The progress of a running job.
    pub(super) fn progress_of(&self, job: JobId) -> Option<Progress> {
        let start = self.spans.get(self.live.get(&job)?.span)?.start;
        Some(self.progress.get(&job).copied().unwrap_or(self.planned(job)?.progress(start)))
    }

    /// Changes a job's speed at `at`, which must precede the next event. Returns `None` if the job isn't running.
    pub(super) fn set_rate(&mut self, job: JobId, rate: Rate, at: SimTime) -> Option<()> {
        let mut progress = self.progress_of(job)?;
        progress.set_rate(at, rate);
        self.progress.insert(job, progress);
        let (end, outcome) = self.planned(job)?.ending(&progress, self.live.get(&job)?.deadline);
        let live = self.live.get_mut(&job)?;
        let span = self.spans.get_mut(live.span)?;
        // A job that was overdue when the replay resumed keeps the end that it was given then.
        if end > at {
            (live.end, span.end) = (end, end);
            self.ends.push(Reverse((end, job)));
            if live.preempted.is_none() {
                span.outcome = outcome;
            }
        }
        Some(())
    }

    /// When the last of these dependencies was satisfied.
    fn freed(&self, terms: &JobConstraints) -> SimTime {
        let turn = |after: &Dependency| match (after.kind, self.turns.get(&after.job)?) {
            (DependencyKind::After, (started, _)) => Some(*started),
            (_, (_, ended)) => *ended,
        };
        terms.after.iter().filter_map(turn).max().unwrap_or_default()
    }

    pub(super) fn impossible(&self, source: ClusterError) -> ReplayError {
        ReplayError::ImpossiblePlan { policy: Arc::clone(&self.policy().name), source }
    }

    pub(super) fn finish(mut self) -> Run {
        self.wind_up();
        let last = self.spans.iter().map(|span| span.end).max().unwrap_or_default();
        let plan = match self.policy().discipline.queue_kind() {
            // A new scheduler wouldn't know which jobs hold quota.
            Some(_) => self.scheduler.explain(&self.cluster, self.now),
            None => Scheduler::new(self.policy().clone()).plan(&self.cluster, last.max(self.now)),
        };
        // This pass only supplies reasons, so the jobs that it would start haven't started either.
        let ready = plan.starts.iter().map(|start| (start.job, Reason::NotChosen));
        let mut never_started: Vec<_> =
            plan.waiting.into_iter().map(|waiting| (waiting.job, waiting.reason)).chain(ready).collect();
        if self.stopped().is_some() {
            never_started
                .retain(|(job, _)| self.cluster.pending_job(*job).is_some_and(|job| job.attempt == 1));
        }
        Run {
            policy: Arc::clone(&self.policy().name),
            capacity: self.cluster.capacity(),
            spans: self.spans,
            never_started,
        }
    }
}
