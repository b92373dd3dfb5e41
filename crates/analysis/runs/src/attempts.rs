//! Views of a schedule for metrics that span a job's attempts.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::sync::Arc;

use switchyard_model::{
    CollectTree, Fleet, Job, JobId, NamedResources, Outcome, SharedSort, SimDuration, SimTime,
};
use switchyard_scheduler::metrics::{Horizon, Resource, ResourceTime};
use switchyard_scheduler::{Run, Span, StepwiseReplay};

pub(crate) const fn is_interruption(outcome: Outcome) -> bool {
    matches!(outcome, Outcome::NodeFail | Outcome::Preempted | Outcome::Cancelled)
}

/// Whether any attempt was cut short. If not, all definitions of wait and utilization agree.
pub fn has_interruptions(run: &Run) -> bool {
    run.spans.iter().any(|span| is_interruption(span.outcome) || span.attempt > 1)
}

/// The schedule as if each job had done all its waiting first, and then all its running.
///
/// The usual metrics take a job's wait up to its last start. A long job that resumes after every failure would then seem to have
/// waited for nearly all of its runtime.
pub fn combined(run: &Run) -> Run {
    let mut spans: Vec<Span> = Vec::new();
    let mut indexes = BTreeMap::new();
    for span in &run.spans {
        match indexes.entry(span.job) {
            Entry::Vacant(entry) => {
                entry.insert(spans.len());
                spans.push(span.clone());
            }
            Entry::Occupied(entry) => {
                let job = &mut spans[*entry.get()];
                job.start += span.start.since(job.end);
                job.end = span.end;
                job.outcome = span.outcome;
                job.backfilled |= span.backfilled;
            }
        }
    }
    for job in &mut spans {
        // A summary leaves out interrupted attempts, but this view has to count all allocated time.
        if is_interruption(job.outcome) {
            job.outcome = Outcome::Failed;
        }
        job.preempted_at = None;
    }
    spans.shared_sort_by_key(|span| span.start);
    Run {
        policy: Arc::clone(&run.policy),
        capacity: run.capacity,
        spans,
        never_started: run.never_started.clone(),
    }
}

/// The jobs that had started and were pending again when the replay was stopped, other than model replicas.
pub(crate) fn pending_again(replay: &StepwiseReplay<'_>) -> Vec<JobId> {
    if replay.stopped().is_none() {
        return Vec::new();
    }
    let is_replica = |job| replay.services().is_some_and(|plan| plan.replica(job).is_some());
    let started = replay.spans().iter().map(|span| span.job);
    started.filter(|job| replay.cluster().pending_job(*job).is_some() && !is_replica(*job)).collect()
}

/// The jobs whose last attempt was preempted or lost a node.
pub(crate) fn evicted_last(run: &Run) -> Vec<JobId> {
    let last: BTreeMap<JobId, Outcome> = run.spans.iter().map(|span| (span.job, span.outcome)).collect_tree();
    let evicted =
        last.into_iter().filter(|(_, outcome)| matches!(outcome, Outcome::Preempted | Outcome::NodeFail));
    evicted.map(|(job, _)| job).collect()
}

/// Each job's total time pending in a replay that was stopped at `stop`, when the `requeued` jobs were pending again.
/// `None` if no job was pending then.
pub(crate) fn pending_until(
    run: &Run,
    jobs: &[Job],
    requeued: &[JobId],
    stop: SimTime,
) -> Option<BTreeMap<JobId, SimDuration>> {
    let unstarted = run.never_started.iter().map(|(job, _)| job);
    let mut pending: BTreeMap<JobId, SimTime> =
        unstarted.chain(requeued).map(|job| (*job, stop)).collect_tree();
    if pending.is_empty() {
        return None;
    }
    let mut times = BTreeMap::new();
    for span in combined(run).spans {
        let again = pending.remove(&span.job).map_or(SimDuration::ZERO, |stop| stop.since(span.end));
        times.insert(span.job, span.start.since(span.submit) + again);
    }
    let unstarted = jobs.iter().filter(|job| pending.contains_key(&job.spec.id) && job.spec.submit <= stop);
    times.extend(unstarted.map(|job| (job.spec.id, stop.since(job.spec.submit))));
    Some(times)
}

/// A job that resumes after one of the `suspended` spans had started already, so that doesn't count as a backfill.
pub(crate) fn without_resumed_backfills(mut run: Run, suspended: &[usize]) -> Run {
    let mut resumed: Vec<_> =
        suspended.iter().map(|&index| (run.spans[index].job, run.spans[index].attempt + 1)).collect();
    resumed.shared_sort();
    for span in run.spans.iter_mut().filter(|span| span.backfilled) {
        span.backfilled = resumed.binary_search(&(span.job, span.attempt)).is_err();
    }
    run
}

/// The schedule in which the `suspended` spans count as delivered work, or `None` if there are none.
pub fn with_turns_delivered(run: &Run, suspended: &[usize]) -> Option<Run> {
    let mut run = (!suspended.is_empty()).then(|| run.clone())?;
    for &index in suspended {
        (run.spans[index].outcome, run.spans[index].preempted_at) = (Outcome::Completed, None);
    }
    Some(run)
}

/// The GPU time of these spans, or their CPU time on a cluster without GPUs.
pub fn time_of(run: &Run, spans: &[usize]) -> ResourceTime {
    let resource = Resource::main(&run.capacity);
    let time =
        |span: &Span| ResourceTime::of(resource.amount(&span.placement.total()), span.end.since(span.start));
    spans.iter().map(|&index| time(&run.spans[index])).sum()
}

pub(crate) fn cpu_time_of(millicores: u64, time: SimDuration) -> ResourceTime {
    let thousandth = SimDuration::from_micros(time.as_micros() / 1_000);
    ResourceTime::of(millicores / 1_000, time) + ResourceTime::of(millicores % 1_000, thousandth)
}

/// The share of CPU time that was allocated, if any job requests a part of a CPU. Spans only have the whole ones.
pub(crate) fn fractional_cpu_utilization(run: &Run, jobs: &[Job]) -> Option<f64> {
    let extra = |job: &Job| {
        let each = job.spec.terms.resources.get(NamedResources::MILLICPU);
        (each > 0).then_some((job.spec.id, each))
    };
    let extra: BTreeMap<JobId, u64> = jobs.iter().filter_map(extra).collect_tree();
    let time = |span: &Span| {
        let on_nodes = extra.get(&span.job).map_or(0, |each| each * span.placement.len() as u64);
        cpu_time_of(1_000 * u64::from(span.placement.total().cpus) + on_nodes, span.end.since(span.start))
    };
    (!extra.is_empty()).then(|| {
        let period = Horizon::FirstSubmitToLastEnd.window(&run.spans).length();
        let capacity = ResourceTime::of(run.capacity.cpus.into(), period);
        run.spans.iter().map(time).sum::<ResourceTime>().share_of(capacity)
    })
}

/// The share of all GPU time that was free on nodes with at least one job. `None` on a cluster without GPUs.
pub fn fragmentation(occupancy: &Run, fleet: &Fleet) -> Option<f64> {
    if !fleet.has_gpus() {
        return None;
    }
    let mut spans: Vec<&Span> = occupancy.spans.iter().collect();
    spans.shared_sort_by_key(|span| span.start);
    let mut busy_until = vec![SimTime::ZERO; fleet.nodes().len()];
    let (mut on_busy_nodes, mut allocated) = (ResourceTime::default(), ResourceTime::default());
    for span in spans {
        let mut gpus = 0;
        for share in span.placement.shares() {
            let until = &mut busy_until[share.node.index()];
            let capacity = fleet.nodes()[share.node.index()].capacity.gpus;
            on_busy_nodes += ResourceTime::of(capacity.into(), span.end.since(span.start.max(*until)));
            *until = span.end.max(*until);
            gpus += u64::from(share.gpus.len());
        }
        allocated += ResourceTime::of(gpus, span.end.since(span.start));
    }
    let period = Horizon::FirstSubmitToLastEnd.window(&occupancy.spans).length();
    let capacity = ResourceTime::of(Resource::Gpus.amount(&occupancy.capacity), period);
    Some((on_busy_nodes - allocated.min(on_busy_nodes)).share_of(capacity))
}

/// The GPU-hours that preemptions have cost each job.
pub(crate) fn lost_by_job(replay: &StepwiseReplay<'_>) -> BTreeMap<JobId, f64> {
    let (resource, spans) = (Resource::main(&replay.cluster().capacity()), replay.spans());
    let hours =
        |span: &Span, time| ResourceTime::of(resource.amount(&span.placement.total()), time).as_hours_f64();
    let mut lost: BTreeMap<JobId, f64> = BTreeMap::new();
    for span in spans.iter().filter(|span| span.outcome == Outcome::Preempted) {
        *lost.entry(span.job).or_default() += hours(span, span.end.since(span.start));
    }
    for (span, saved) in replay.saved_by_victims().iter().map(|&(index, saved)| (&spans[index], saved)) {
        lost.entry(span.job).and_modify(|lost| *lost = (*lost - hours(span, saved)).max(0.0));
    }
    lost
}
