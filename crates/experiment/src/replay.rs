//! Any policy on any input. The scheduler crate replays whole jobs, and [`crate::pods`] replays pods. Both return a [`Replayed`].

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::sync::Arc;

use switchyard_kube::{KubeScheduler, Profile};
use switchyard_model::{Fleet, Job, JobId, JobSpec, Oracle, Outcome, Resources, SimTime, Site};
use switchyard_queues::{Kind, Queues};
use switchyard_scheduler::metrics::{
    Curves, CutOff, Goodput, Horizon, Metrics, MetricsOptions, Resource, ResourceTime, UsageLedger,
};
use switchyard_scheduler::{
    Conditions, Overrun, Policy, Reason, ReplayError, ReplayOptions, Run, SlowdownRule, Span, StepwiseReplay,
    Stopped,
};
use switchyard_workload::Workload;
use switchyard_workload::kubernetes::{KubernetesError, PodJob, PodTrace};

use crate::pods::{self, Ending, PodSchedule, PodSpan, as_jobs};
use crate::teams::TeamResult;
use crate::trial::{PodHours, QueueNotes, Trial};

#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error(transparent)]
    Jobs(#[from] ReplayError),
    #[error(transparent)]
    Pods(#[from] KubernetesError),
    #[error(
        "policy \"{policy}\" runs this workload pod by pod, so it doesn't support hardware, failures or checkpoints; {advice}"
    )]
    PodsUnderConditions { policy: Arc<str>, advice: &'static str },
}

/// The result of a replay.
#[derive(Debug)]
pub struct Replayed {
    /// A span for each attempt of a job.
    pub run: Run,
    pub ledger: UsageLedger,
    /// After [`replay_under`]: what failures, checkpoints and placements cost.
    pub goodput: Option<Goodput>,
    /// Why the replay ended before its jobs did, if it did.
    pub stopped: Option<Stopped>,
    /// With failures, checkpoints or an early stop: the schedule with one span for each job. See [`joined`].
    joined: Option<Run>,
    /// After a replay pod by pod: a span and a job for each time that a pod worked.
    pods: Option<(Run, Vec<Job>)>,
    /// The GPU time that pods held before the rest of their job was bound, whether they worked or not.
    stranded: ResourceTime,
    /// The GPU-hours that preemptions have cost each job.
    lost: BTreeMap<JobId, f64>,
    /// Under Kueue, Volcano or KAI.
    queue_notes: Option<QueueNotes>,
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
    if is_by_pod(source, policy) {
        let jobs = by_id(workload, options.overrun)?;
        let trace = match source {
            Some(source) => with_times(source, &jobs),
            None => {
                let jobs = workload.jobs.iter().map(|job| jobs[&job.spec.id].clone()).collect();
                PodTrace::of_jobs(&Workload::new(&workload.name, jobs), Fleet::clone(fleet))?
            }
        };
        if let Some(schedule) = pods::replay(&trace, &policy.discipline) {
            return Ok(Replayed::of_pods(&trace, &schedule, &jobs, policy));
        }
    }
    let mut replay = StepwiseReplay::new(Arc::clone(fleet), &workload.jobs, policy, options)?;
    replay.set_queues(Arc::clone(queues), seed)?;
    Ok(Replayed::to_end(replay)?)
}

/// Like [`replay`], with the failures, checkpoints and speeds of `conditions`. A replay pod by pod only accepts conditions that are off.
pub fn replay_under(
    fleet: &Arc<Fleet>,
    workload: &Workload,
    source: Option<&PodTrace>,
    policy: &Policy,
    options: ReplayOptions<'_>,
    conditions: &Conditions,
) -> Result<Replayed, Error> {
    if is_by_pod(source, policy) {
        if conditions.is_off() {
            return replay(fleet, workload, source, policy, options);
        }
        let advice = match source {
            Some(_) => "use a policy that starts whole jobs, such as easy-machine",
            None => "use the kubernetes policy instead",
        };
        return Err(Error::PodsUnderConditions { policy: Arc::clone(&policy.name), advice });
    }
    let replay = StepwiseReplay::under(Arc::clone(fleet), &workload.jobs, policy, options, conditions)?;
    let replayed = Replayed::to_end(replay)?;
    let joined =
        (!conditions.reliability.is_off() || replayed.stopped.is_some()).then(|| joined(&replayed.run));
    Ok(Replayed { joined, ..replayed })
}

const fn is_by_pod(source: Option<&PodTrace>, policy: &Policy) -> bool {
    source.is_some() && policy.discipline.is_kubernetes() || policy.discipline.is_per_pod()
}

/// The schedule as if each job had done all its waiting first, and then all its running.
///
/// The usual metrics take a job's wait up to its last start. A long job that resumes after every failure would then seem to have
/// waited for nearly all of its runtime.
fn joined(run: &Run) -> Run {
    let mut spans: Vec<Span> = Vec::new();
    let mut places = BTreeMap::new();
    for span in &run.spans {
        match places.entry(span.job) {
            Entry::Vacant(entry) => {
                entry.insert(spans.len());
                spans.push(span.clone());
            }
            Entry::Occupied(entry) => {
                let job = &mut spans[*entry.get()];
                job.start += span.start.since(job.end);
                (job.end, job.outcome) = (span.end, span.outcome);
            }
        }
    }
    for job in &mut spans {
        // Utilization leaves out attempts with these outcomes, but here it counts all allocated time.
        if matches!(job.outcome, Outcome::NodeFail | Outcome::Preempted | Outcome::Cancelled) {
            job.outcome = Outcome::Failed;
        }
        job.preempted_at = None;
    }
    spans.sort_by_key(|span| span.start);
    Run {
        policy: Arc::clone(&run.policy),
        capacity: run.capacity,
        spans,
        never_started: run.never_started.clone(),
    }
}

/// The jobs of a trace of pods, to be replayed with that trace as their source.
pub fn jobs_of(trace: &PodTrace) -> Workload {
    Workload::new(&trace.name, trace.jobs.iter().map(|job| job.job.clone()).collect())
}

/// What a reader must know before comparing this policy with one that starts whole jobs.
pub fn caveat(policy: &Policy) -> Option<String> {
    policy.discipline.is_per_pod().then(|| {
        format!(
            "Under {0}, a pod counts as making progress as soon as it is bound, even if the rest of its job is pending. This makes the \
             results optimistic for jobs whose pods must run together; the kubernetes policy makes those pods wait. {0} also \
             ignores partitions, features, dependencies and account limits, and counts shards separately from GPUs.",
            policy.name
        )
    })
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

impl From<(Run, UsageLedger)> for Replayed {
    fn from((run, ledger): (Run, UsageLedger)) -> Replayed {
        Replayed {
            run,
            ledger,
            goodput: None,
            stopped: None,
            joined: None,
            pods: None,
            stranded: ledger.stranded,
            lost: BTreeMap::new(),
            queue_notes: None,
        }
    }
}

impl Replayed {
    /// Runs a replay until it ends.
    pub fn to_end(mut replay: StepwiseReplay<'_>) -> Result<Replayed, ReplayError> {
        while replay.advance(SimTime::MAX)? {}
        let (ledger, goodput, stopped) = (replay.ledger(), replay.goodput(), replay.stopped());
        let queue_notes = replay.queue_scheduler().map(|scheduler| {
            let original = replay.cluster().queues().scheduler().map(Kind::project);
            QueueNotes {
                unmodeled: scheduler.unmodeled().to_vec(),
                translated_from: original.filter(|original| *original != scheduler.kind().project()),
                eviction_loops: replay.eviction_loops().to_vec(),
            }
        });
        let (resource, spans) = (Resource::main(&replay.cluster().capacity()), replay.spans());
        let hours = |span: &Span, time| {
            ResourceTime::of(resource.amount(&span.placement.total()), time).as_hours_f64()
        };
        let mut lost: BTreeMap<JobId, f64> = BTreeMap::new();
        for span in spans.iter().filter(|span| span.outcome == Outcome::Preempted) {
            *lost.entry(span.job).or_default() += hours(span, span.end.since(span.start));
        }
        for (span, saved) in replay.saved_by_victims().iter().map(|&(index, saved)| (&spans[index], saved)) {
            lost.entry(span.job).and_modify(|lost| *lost = (*lost - hours(span, saved)).max(0.0));
        }
        Ok(Replayed { goodput, stopped, lost, queue_notes, ..(replay.finish(), ledger).into() })
    }

    fn of_pods(
        trace: &PodTrace,
        schedule: &PodSchedule,
        jobs: &BTreeMap<JobId, Job>,
        policy: &Policy,
    ) -> Replayed {
        let mut run = Run { policy: Arc::clone(&policy.name), ..schedule.by_jobs(trace) };
        let resource = Resource::main(&run.capacity);
        let (mut ledger, mut finished) = (UsageLedger::default(), BTreeMap::new());
        for span in &mut run.spans {
            let job = &jobs[&span.job];
            if span.outcome == Outcome::Preempted {
                ledger.jobs.requeued += 1;
                continue;
            } else if Oracle::new().runtime(&job.truth) > job.spec.limit {
                span.outcome = Outcome::TimeLimit;
            } else if Oracle::new().fails(&job.truth) {
                span.outcome = Outcome::Failed;
            }
            ledger.jobs.add(span.outcome);
            finished.insert(span.job, span.outcome);
        }
        let (window, mut wasted) =
            (Horizon::FirstSubmitToLastEnd.window(&run.spans), ResourceTime::default());
        let mut lost: BTreeMap<JobId, f64> = BTreeMap::new();
        for span in &schedule.spans {
            let amount = resource.amount(&span.pod.rounded_up(trace));
            let work = ResourceTime::of(amount, window.overlap(span.started, span.end));
            wasted += ResourceTime::of(amount, window.overlap(span.bound, span.started));
            let job = trace.jobs[span.pod.job].job.spec.id;
            match finished.get(&job) {
                _ if span.ending == Ending::Evicted => {
                    ledger.interrupted += work;
                    *lost.entry(job).or_default() += work.as_hours_f64();
                }
                Some(outcome) => ledger.add_attempt(*outcome, work),
                None => wasted += work,
            }
        }
        let started: Vec<Job> = finished.keys().map(|id| jobs[id].clone()).collect();
        ledger.cut_off = CutOff::of(&started, &Site::default(), resource);
        let ledger =
            ledger.balanced(resource.amount(&run.capacity), window.length(), wasted, ResourceTime::default());
        let empty =
            KubeScheduler::new(Profile { preemption: false, ..Profile::default() }, trace.nodes.clone());
        let unfinished = trace.jobs.iter().filter(|job| !finished.contains_key(&job.job.spec.id));
        run.never_started = unfinished.map(|job| (job.job.spec.id, why_never(job, &empty))).collect();
        let working = schedule.spans.iter().map(|span| {
            let released = if span.ending == Ending::Evicted { span.released } else { span.end };
            PodSpan { bound: span.started, released, ..*span }
        });
        let pods = Some(as_jobs(trace, working.chain(schedule.left_pending())));
        Replayed { pods, lost, stranded: schedule.stranded(trace), ..(run, ledger).into() }
    }

    /// What was in use on which node and when.
    pub fn occupancy(&self) -> &Run {
        self.pods.as_ref().map_or(&self.run, |(run, _)| run)
    }

    /// The usual metrics.
    pub fn trial(&self, slowdown: SlowdownRule) -> Trial {
        let (stranded, lost) = (self.stranded.as_hours_f64(), self.ledger.interrupted.as_hours_f64());
        let mut trial = Trial::of(self.joined.as_ref().unwrap_or(&self.run), slowdown);
        if self.joined.is_some() {
            trial.summary.preemptions =
                self.run.spans.iter().filter(|span| span.outcome == Outcome::Preempted).count();
        }
        Trial {
            pod_hours: PodHours {
                is_by_pod: self.pods.is_some() || self.queue_notes.is_some(),
                stranded,
                lost,
            },
            goodput: self.goodput.clone(),
            stopped: self.stopped,
            queue_notes: self.queue_notes.clone().unwrap_or_default(),
            ..trial
        }
    }

    /// The results of each account, by name. `jobs` are those of the workload.
    pub fn teams(&self, jobs: &[Job]) -> Vec<TeamResult> {
        TeamResult::all(jobs, &self.run, self.joined.as_ref().unwrap_or(&self.run), &self.lost)
    }

    /// All metrics. `jobs` are those of the workload.
    pub fn metrics(&self, fleet: &Fleet, jobs: &[Job], options: MetricsOptions) -> Metrics {
        let of_jobs = Metrics::of(&self.run, fleet, jobs, options);
        if let Some(joined) = &self.joined {
            let Metrics { counts, ledgers, fragmentation, placements, .. } = of_jobs;
            return Metrics {
                counts,
                ledgers,
                fragmentation,
                placements,
                ..Metrics::of(joined, fleet, jobs, options)
            };
        }
        let Some((run, pods)) = &self.pods else { return of_jobs };
        let Metrics { ledgers, fragmentation, .. } = Metrics::of(run, fleet, pods, options);
        Metrics { ledgers, fragmentation, ..of_jobs }
    }

    pub fn curves(&self, jobs: &[Job]) -> Curves {
        let of_jobs = Curves::of(&self.run, jobs);
        let Some((run, pods)) = &self.pods else { return of_jobs };
        Curves { running: of_jobs.running, pending: of_jobs.pending, ..Curves::of(run, pods) }
    }
}

/// `empty` is a scheduler with no pods.
fn why_never(job: &PodJob, empty: &KubeScheduler) -> Reason {
    let message = job.pods.chunk_by(Arc::ptr_eq).find_map(|equal| empty.why_not(&equal[0]));
    let message = message
        .as_deref()
        .unwrap_or("Each of its pods fits on an idle cluster, but they were never all scheduled at once.");
    Reason::PodsPending {
        pods: job.pods.len() as u32,
        bound: 0,
        held: Resources::default(),
        message: Some(message.into()),
    }
}
