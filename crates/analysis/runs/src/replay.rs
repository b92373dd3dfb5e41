//! Any policy on any input. The scheduler crate replays whole jobs, and [`crate::pods`] replays pods. Both return a [`Replayed`].

mod caveats;
mod measure;
mod queue_notes;

use std::cell::Cell;
use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{Fleet, Job, JobId, JobSpec, Oracle, SimTime, memory};
use switchyard_queues::Queues;
use switchyard_scheduler::custom::with_script_notes;
use switchyard_scheduler::metrics::{Goodput, ResourceTime, Serving, UsageLedger};
use switchyard_scheduler::{
    Conditions, Overrun, Policy, ReplayError, ReplayOptions, Run, StepwiseReplay, Stopped,
};
use switchyard_site::kubernetes::KubernetesError;
use switchyard_traces::kubernetes::{PodJob, PodTrace};
use switchyard_workload::Workload;

pub use self::caveats::{caveat, ignores_reservations, reservations_caveat};
pub use self::queue_notes::QueueNotes;
use crate::attempts;
use crate::overload::OverloadWatch;
use crate::pods::{self, PodResults, PodSchedule};
use crate::terms::{IgnoredLimit, Terms};
use crate::waits::PendingAtStop;

#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error(transparent)]
    Jobs(#[from] ReplayError),
    #[error(transparent)]
    Pods(#[from] KubernetesError),
    #[error(transparent)]
    Memory(#[from] memory::OutOfMemory),
    #[error(
        "policy \"{policy}\" runs this workload pod by pod, so it supports node failures but not faults of individual parts"
    )]
    PartFaultsOfPods { policy: Arc<str> },
    #[error(
        "policy \"{policy}\" runs this workload pod by pod, so it doesn't support services; use kueue, volcano or kai instead"
    )]
    ServicesOfPods { policy: Arc<str> },
    #[error("the replay was interrupted")]
    Interrupted,
}

/// The result of a replay.
#[derive(Debug)]
pub struct Replayed {
    /// A span for each attempt of a job, other than model replicas.
    pub run: Run,
    pub ledger: UsageLedger,
    /// After [`replay_under`]: what failures, checkpoints and placements cost.
    pub goodput: Option<Goodput>,
    /// The results of the inference services, if the run has any.
    pub serving: Option<Serving>,
    /// Why the replay ended before its jobs did, if it did.
    pub stopped: Option<Stopped>,
    pub terms: Terms,
    pub fleet: Arc<Fleet>,
    /// The jobs that had started, and were pending again when the replay ended.
    requeued: Vec<JobId>,
    pub pending_at_stop: Option<PendingAtStop>,
    /// Whether a custom scheduler has preempted jobs.
    pub takes_turns: bool,
    /// The spans of the [`occupancy`](Self::occupancy) that ended in a suspension.
    pub suspended: Vec<usize>,
    /// After a replay pod by pod: a span and a job for each time that a pod worked.
    pub pods: Option<(Run, Vec<Job>)>,
    /// The pods and their schedule, after such a replay.
    pod_schedule: Option<(PodTrace, PodSchedule)>,
    /// In a run with services: the spans of all jobs, and the jobs of the model replicas.
    pub with_replicas: Option<(Run, Vec<Job>)>,
    /// The share of CPU time that was allocated, if some requests aren't the whole CPUs that spans have.
    pub cpu_utilization: Option<f64>,
    /// The GPU time that pods held before the rest of their job was bound, whether they worked or not.
    pub stranded: ResourceTime,
    /// The GPU-hours that preemptions have cost each job.
    pub lost: BTreeMap<JobId, f64>,
    /// Caveats about the queues, under Kueue, Volcano or KAI.
    pub queue_notes: Option<QueueNotes>,
    /// The warnings about the policy's script, and what it printed.
    pub script_notes: Vec<String>,
}

/// Runs `workload` under `policy`. If its jobs came from pods, `source` has those pods under the same job IDs.
pub fn replay(
    fleet: &Arc<Fleet>,
    workload: &Workload,
    source: Option<&PodTrace>,
    policy: &Policy,
    options: ReplayOptions<'_>,
) -> Result<Replayed, Error> {
    replay_on_queues(fleet, workload, source, policy, options, &Arc::default(), 0)
}

/// Like [`replay`], with the queues of Kueue, Volcano and KAI and the seed of their random choices.
pub fn replay_on_queues(
    fleet: &Arc<Fleet>,
    workload: &Workload,
    source: Option<&PodTrace>,
    policy: &Policy,
    options: ReplayOptions<'_>,
    queues: &Arc<Queues>,
    seed: u64,
) -> Result<Replayed, Error> {
    replay_unless(fleet, workload, source, policy, options, Under::Queues(queues, seed), Observer::NONE)
}

/// Like [`replay`], with the failures, checkpoints and speeds of `conditions`.
pub fn replay_under(
    fleet: &Arc<Fleet>,
    workload: &Workload,
    source: Option<&PodTrace>,
    policy: &Policy,
    options: ReplayOptions<'_>,
    conditions: &Conditions,
) -> Result<Replayed, Error> {
    replay_unless(fleet, workload, source, policy, options, Under::Conditions(conditions), Observer::NONE)
}

/// The queues or conditions that a replay runs with.
#[derive(Clone, Copy)]
pub enum Under<'a> {
    /// As in [`replay_on_queues`].
    Queues(&'a Arc<Queues>, u64),
    /// As in [`replay_under`].
    Conditions(&'a Conditions),
}

/// Callbacks that let the caller stop a replay and receive its warnings.
#[derive(Clone, Copy)]
pub struct Observer<'a> {
    /// Asked after each instant. If it returns true, the replay fails with [`Error::Interrupted`].
    pub should_stop: &'a dyn Fn() -> bool,
    /// Receives a warning if evictions overload the cluster.
    pub warn: Option<fn(&str)>,
}

impl Observer<'_> {
    pub const NONE: Observer<'static> = Observer { should_stop: &|| false, warn: None };
}

/// Like [`replay`], with an observer that can stop it.
pub fn replay_unless(
    fleet: &Arc<Fleet>,
    workload: &Workload,
    source: Option<&PodTrace>,
    policy: &Policy,
    options: ReplayOptions<'_>,
    under: Under<'_>,
    Observer { should_stop, warn }: Observer<'_>,
) -> Result<Replayed, Error> {
    let (conditions, queues) = match under {
        Under::Queues(queues, _) => (None, queues),
        Under::Conditions(conditions) => (Some(conditions), &conditions.queues),
    };
    let site = Arc::clone(&options.site);
    let bytes_each = if is_by_pod(source, policy) { memory::POD_REPLAY_BYTES } else { memory::REPLAY_BYTES };
    let _memory = memory::Claim::new(workload.jobs.len(), bytes_each)?;
    let by_pod = if is_by_pod(source, policy) {
        let conditions = conditions.filter(|conditions| !conditions.is_off());
        replay_pods(fleet, workload, source, policy, options.overrun, conditions, should_stop)?
    } else {
        None
    };
    let mut replayed = match by_pod {
        Some(replayed) => replayed,
        None => {
            let (fleet, jobs) = (Arc::clone(fleet), &workload.jobs);
            let mut replay = match under {
                Under::Queues(queues, seed) => {
                    let mut replay = StepwiseReplay::new(fleet, jobs, policy, options)?;
                    replay.set_queues(Arc::clone(queues), seed)?;
                    replay
                }
                Under::Conditions(conditions) => {
                    StepwiseReplay::under(fleet, jobs, policy, options, conditions)?
                }
            };
            let mut overload = OverloadWatch::new();
            let (result, script_notes) = with_script_notes(|| {
                while replay.advance(SimTime::MAX)? {
                    if let Some(warn) = warn
                        && let Some(warning) = overload.check(&replay, jobs)
                    {
                        warn(&warning);
                    }
                    if should_stop() {
                        return Err(Error::Interrupted);
                    }
                }
                Ok(())
            });
            result?;
            let replayed = Replayed::of_finished(replay);
            let cpu_utilization = attempts::fractional_cpu_utilization(&replayed.run, jobs);
            Replayed { script_notes, cpu_utilization, ..replayed }
        }
    };
    replayed.terms.add_input(&workload.jobs, policy, &site, queues);
    if replayed.stopped.is_some() {
        replayed.terms.add_late_jobs(&workload.jobs, &replayed.run);
    }
    if let Some(stop) = conditions
        .and_then(|conditions| conditions.until)
        .filter(|_| replayed.stopped == Some(Stopped::Until))
    {
        let times = attempts::pending_until(&replayed.run, &workload.jobs, &replayed.requeued, stop);
        replayed.pending_at_stop = times.map(|times| PendingAtStop::new(times, &workload.jobs));
    }
    Ok(replayed)
}

/// Replays pod by pod. Returns `None` if the policy has no scheduler for single pods.
fn replay_pods(
    fleet: &Arc<Fleet>,
    workload: &Workload,
    source: Option<&PodTrace>,
    policy: &Policy,
    overrun: Overrun,
    conditions: Option<&Conditions>,
    should_stop: &dyn Fn() -> bool,
) -> Result<Option<Replayed>, Error> {
    let jobs = by_id(workload, overrun)?;
    let trace = match source {
        Some(source) => with_times(source, &jobs),
        None => {
            let jobs = workload.jobs.iter().map(|job| jobs[&job.spec.id].clone()).collect();
            PodTrace::of_jobs(&Workload::new(&workload.name, jobs), Fleet::clone(fleet))?
        }
    };
    if let Some(conditions) = conditions {
        conditions.reliability.validate(trace.nodes.len() as u32).map_err(ReplayError::from)?;
        if !conditions.services.is_empty() {
            return Err(Error::ServicesOfPods { policy: Arc::clone(&policy.name) });
        }
        if !conditions.part_faults.is_empty() {
            return Err(Error::PartFaultsOfPods { policy: Arc::clone(&policy.name) });
        }
    }
    let is_interrupted = Cell::new(false);
    let should_stop = || {
        is_interrupted.set(is_interrupted.get() || should_stop());
        is_interrupted.get()
    };
    let Some(schedule) = pods::replay_under(&trace, &policy.discipline, conditions, &should_stop) else {
        return Ok(None);
    };
    if is_interrupted.get() {
        return Err(Error::Interrupted);
    }
    let hardware = conditions.and_then(|conditions| conditions.hardware.as_ref());
    let results = PodResults::of(&trace, &schedule, &jobs, hardware);
    let run = Run { policy: Arc::clone(&policy.name), ..results.run };
    Ok(Some(Replayed {
        terms: Terms::of(&run),
        requeued: attempts::evicted_last(&run),
        run,
        ledger: results.ledger,
        goodput: results.goodput,
        serving: None,
        with_replicas: None,
        stopped: results.stopped,
        fleet: Arc::new(Fleet::clone(&trace.fleet)),
        pending_at_stop: None,
        takes_turns: false,
        suspended: Vec::new(),
        pods: Some(results.pods),
        cpu_utilization: Some(results.cpu_utilization),
        stranded: schedule.stranded(&trace),
        lost: results.lost,
        queue_notes: None,
        script_notes: Vec::new(),
        pod_schedule: Some((trace, schedule)),
    }))
}

const fn is_by_pod(source: Option<&PodTrace>, policy: &Policy) -> bool {
    source.is_some() && policy.discipline.is_kubernetes() || policy.discipline.is_per_pod()
}

/// The jobs of a trace of pods, to be replayed with that trace as their source.
pub fn jobs_of(trace: &PodTrace) -> Workload {
    Workload::new(&trace.name, trace.jobs.iter().map(|job| job.job.clone()).collect())
}

/// Whether results are shown per team: they are for all policies if one of them has queues.
pub fn has_teams<'a>(policies: impl IntoIterator<Item = &'a Policy>) -> bool {
    policies.into_iter().any(|policy| policy.discipline.queue_kind().is_some())
}

/// The jobs, with the time limits that hold under `overrun`.
fn by_id(workload: &Workload, overrun: Overrun) -> Result<BTreeMap<JobId, Job>, ReplayError> {
    let mut jobs = BTreeMap::new();
    for mut job in workload.jobs.iter().cloned() {
        let runtime = Oracle::new().runtime(&job.truth);
        if overrun == Overrun::Extend && runtime > job.spec.limit {
            job.spec = Arc::new(JobSpec { limit: runtime, ..JobSpec::clone(&job.spec) });
        }
        if let Some(twin) = jobs.insert(job.spec.id, job) {
            return Err(ReplayError::DuplicateJob { job: twin.spec.id });
        }
    }
    Ok(jobs)
}

/// The pods of `jobs` alone, with the submission times and limits that slicing and scaling have given those.
fn with_times(source: &PodTrace, jobs: &BTreeMap<JobId, Job>) -> PodTrace {
    let mut trace = source.clone();
    trace.jobs.retain_mut(|PodJob { job, duration, .. }| {
        let Some(changed) = jobs.get(&job.spec.id) else { return false };
        (*job, *duration) = (changed.clone(), changed.spec.limit.min(*duration));
        true
    });
    trace
}

impl Replayed {
    /// Runs a replay until it ends.
    pub fn to_end(mut replay: StepwiseReplay<'_>) -> Result<Replayed, ReplayError> {
        while replay.advance(SimTime::MAX)? {}
        Ok(Replayed::of_finished(replay))
    }

    fn of_finished(replay: StepwiseReplay<'_>) -> Replayed {
        let (ledger, goodput, stopped) = (replay.ledger(), replay.goodput(), replay.stopped());
        let queue_notes = replay.queue_scheduler().map(|scheduler| {
            let original = replay.cluster().queues().scheduler();
            QueueNotes {
                unmodeled: scheduler.unmodeled().to_vec(),
                dropped_limits: scheduler.dropped_limits().to_vec(),
                translated_from: original.filter(|original| *original != scheduler.kind()),
                eviction_loops: replay.eviction_loops().to_vec(),
            }
        });
        let lost = attempts::lost_by_job(&replay);
        let (fleet, plan, serving) =
            (Arc::clone(replay.cluster().fleet()), replay.services().cloned(), replay.serving());
        let (takes_turns, suspended) = (replay.takes_turns(), replay.suspended().to_vec());
        let requeued = attempts::pending_again(&replay);
        let mut run = attempts::without_resumed_backfills(replay.finish(), &suspended);
        let with_replicas = plan.map(|plan| {
            let all = run.clone();
            run.spans.retain(|span| plan.replica(span.job).is_none());
            run.never_started.retain(|(job, _)| plan.replica(*job).is_none());
            (all, plan.replicas().iter().map(|replica| replica.job.clone()).collect())
        });
        let dropped = queue_notes.iter().flat_map(|notes| &notes.dropped_limits);
        Replayed {
            terms: Terms {
                ignored: dropped.cloned().map(IgnoredLimit::OfQueue).collect(),
                ..Terms::of(&run)
            },
            fleet,
            run,
            ledger,
            goodput,
            serving,
            with_replicas,
            stopped,
            requeued,
            pending_at_stop: None,
            takes_turns,
            suspended,
            pods: None,
            pod_schedule: None,
            cpu_utilization: None,
            stranded: ledger.stranded,
            lost,
            queue_notes,
            script_notes: Vec::new(),
        }
    }
}

impl From<Error> for switchyard_inputs::Error {
    fn from(error: Error) -> switchyard_inputs::Error {
        match error {
            Error::Jobs(error) => error.into(),
            Error::Pods(error) => error.into(),
            Error::Memory(error) => error.into(),
            Error::Interrupted => switchyard_inputs::Error::Interrupted,
            Error::PartFaultsOfPods { .. } | Error::ServicesOfPods { .. } => {
                switchyard_inputs::Error::Usage(error.to_string())
            }
        }
    }
}
