//! Turns a schedule of pods into the results that a replay of whole jobs has: a schedule of jobs, a ledger and goodput.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_fabric::Hardware;
use switchyard_kube::{KubeScheduler, Profile};
use switchyard_model::{CollectTree, Job, JobId, Oracle, Outcome, Resources, SimDuration, SimTime, Site};
use switchyard_scheduler::metrics::{CutOff, Goodput, Horizon, Resource, ResourceTime, UsageLedger, Window};
use switchyard_scheduler::{Reason, Run, Span, Stopped};
use switchyard_traces::kubernetes::{PodJob, PodTrace};

use super::{Ending, PodSchedule, PodSpan, as_jobs};
use crate::attempts::cpu_time_of;

pub(crate) struct PodResults {
    /// A span for each attempt of a job.
    pub(crate) run: Run,
    pub(crate) ledger: UsageLedger,
    pub(crate) goodput: Option<Goodput>,
    pub(crate) stopped: Option<Stopped>,
    /// A span and a job for each time that a pod worked.
    pub(crate) pods: (Run, Vec<Job>),
    /// The share of CPU time that working pods held.
    pub(crate) cpu_utilization: f64,
    /// The GPU-hours that preemptions have cost each job.
    pub(crate) lost: BTreeMap<JobId, f64>,
}

impl PodResults {
    /// `jobs` are the trace's jobs, with the time limits that applied.
    pub(crate) fn of(
        trace: &PodTrace,
        schedule: &PodSchedule,
        jobs: &BTreeMap<JobId, Job>,
        hardware: Option<&Hardware>,
    ) -> PodResults {
        let mut run = schedule.by_jobs(trace);
        let mut ledger = UsageLedger::default();
        let outcomes = settle_outcomes(&mut run, jobs, &mut ledger);
        let stop = schedule.failures.as_ref().and_then(|log| log.stopped);
        let window = match stop {
            Some((to, _)) => {
                Window { from: schedule.spans.iter().map(|span| span.created).min().unwrap_or(to), to }
            }
            None => Horizon::FirstSubmitToLastEnd.window(&run.spans),
        };

        let resource = Resource::main(&run.capacity);
        let (mut stranded, mut cpu_time) = (ResourceTime::default(), ResourceTime::default());
        let mut lost: BTreeMap<JobId, f64> = BTreeMap::new();
        for (index, span) in schedule.spans.iter().enumerate() {
            let (job, requests) = (trace.jobs[span.pod.job].job.spec.id, span.pod.spec(trace).requests);
            let held_for = |time: SimDuration| match resource {
                Resource::Gpus => ResourceTime::of(requests.gpus, time),
                _ => cpu_time_of(requests.cpu_milli, time),
            };
            let worked = window.overlap(span.started, span.end);
            let work = held_for(worked);
            stranded += held_for(window.overlap(span.bound, span.started));
            match (span.ending, outcomes.get(&job)) {
                (Ending::Evicted, _) => {
                    ledger.interrupted += work;
                    let saved = schedule.failures.as_ref().and_then(|log| log.saved.get(&index).copied());
                    let unsaved = held_for(worked - saved.unwrap_or_default());
                    *lost.entry(job).or_default() += unsaved.as_hours_f64();
                }
                (Ending::NodeFailed(_), _) => ledger.interrupted += work,
                (_, Some(outcome)) => ledger.add_attempt(*outcome, work),
                (_, None) if stop.is_some() => ledger.running += work,
                // The rest of its job never ran, so its work was of no use.
                (_, None) => {
                    stranded += work;
                    continue;
                }
            }
            cpu_time += cpu_time_of(requests.cpu_milli, worked);
        }
        let started: Vec<Job> = outcomes.keys().map(|id| jobs[id].clone()).collect();
        ledger.cut_off = CutOff::of(&started, &Site::default(), resource);
        let mut down = ResourceTime::default();
        if let Some(log) = &schedule.failures {
            ledger.saved = log.tally.saved.min(ledger.interrupted);
            for &(node, from, to) in &log.outages {
                let units = trace.fleet.node(node).map_or(0, |node| resource.amount(&node.capacity));
                down += ResourceTime::of(units, window.overlap(from, to));
            }
        }
        let ledger = ledger.balanced(resource.amount(&run.capacity), window.length(), stranded, down);

        run.never_started = never_started(trace, schedule, &run, stop.map(|(at, _)| at));
        let working = schedule.spans.iter().map(|span| {
            let released = if span.ending == Ending::Evicted { span.released } else { span.end };
            PodSpan { bound: span.started, released, ..*span }
        });
        let nodes = trace.nodes.len() as u32;
        let millicores = trace.nodes.iter().map(|node| node.allocatable.cpu_milli).sum();
        PodResults {
            goodput: schedule
                .failures
                .as_ref()
                .map(|log| log.tally.clone().report(&ledger, window.length(), nodes, hardware)),
            stopped: stop.map(|(_, why)| why),
            pods: as_jobs(trace, working.chain(schedule.left_pending())),
            cpu_utilization: cpu_time.share_of(cpu_time_of(millicores, window.length())),
            run,
            ledger,
            lost,
        }
    }
}

/// Gives each finished job the outcome that its runtime and time limit imply, counts it, and returns those outcomes.
fn settle_outcomes(
    run: &mut Run,
    jobs: &BTreeMap<JobId, Job>,
    ledger: &mut UsageLedger,
) -> BTreeMap<JobId, Outcome> {
    let mut outcomes = BTreeMap::new();
    for span in &mut run.spans {
        match span.outcome {
            Outcome::Preempted | Outcome::NodeFail => ledger.jobs.requeued += 1,
            Outcome::Cancelled => {}
            _ => {
                let job = &jobs[&span.job];
                let is_cut_off = Oracle::new().runtime(&job.truth) > job.spec.limit;
                let outcome = if is_cut_off { Outcome::TimeLimit } else { Oracle::new().outcome(&job.truth) };
                span.outcome = Span::outcome_at_end(outcome);
                ledger.jobs.add(outcome);
                outcomes.insert(span.job, outcome);
            }
        }
    }
    outcomes
}

/// The jobs that were submitted, but have no attempt in `run`.
fn never_started(
    trace: &PodTrace,
    schedule: &PodSchedule,
    run: &Run,
    stopped_at: Option<SimTime>,
) -> Vec<(JobId, Reason)> {
    let started: BTreeSet<JobId> = run.spans.iter().map(|span| span.job).collect_tree();
    let empty = KubeScheduler::new(Profile { preemption: false, ..Profile::default() }, trace.nodes.clone());
    let mut jobs = Vec::new();
    for (job, mut spans) in trace.jobs.iter().zip(schedule.by_job(trace)) {
        let spec = &job.job.spec;
        if !started.contains(&spec.id) && stopped_at.is_none_or(|at| spec.submit <= at) {
            spans.retain(|span| Some(span.end) == stopped_at);
            jobs.push((spec.id, why_never(trace, job, &spans, &empty)));
        }
    }
    jobs
}

/// Why a job never started. `bound` has its pods that were on a node when the replay was stopped, and `empty` is a scheduler
/// with no pods.
fn why_never(trace: &PodTrace, job: &PodJob, bound: &[&PodSpan], empty: &KubeScheduler) -> Reason {
    let message = job.pods.chunk_by(Arc::ptr_eq).find_map(|equal| empty.why_not(&equal[0]));
    let message = message
        .as_deref()
        .unwrap_or("Each of its pods fits on an idle cluster, but they were never all scheduled at once.");
    Reason::PodsPending {
        pods: job.pods.len() as u32,
        bound: bound.len() as u32,
        held: bound.iter().fold(Resources::default(), |sum, span| sum.plus(&span.pod.rounded_up(trace))),
        message: Some(message.into()),
    }
}
