//! The columns of the released table, by the definitions of k8s-gpu-scheduler-lab, picked from the usual metrics.

use switchyard_engine::metric::MetricUnit;
use switchyard_engine::metric::MetricUnit::{Counted, Minutes, Ratio, Share};
use switchyard_engine::pods::{Ending, PodSchedule, PodSpan, as_jobs, next_tick};
use switchyard_engine::quantity::Quantity;
use switchyard_engine::replay::jobs_of;
use switchyard_model::SimTime;
use switchyard_scheduler::metrics::{
    self, Better, Fragmentation, Metrics, MetricsOptions, ResourceTime, SizeOf, Window,
};
use switchyard_workload::kubernetes::PodTrace;

const LOWER: Option<Better> = Some(Better::Lower);

/// Key, name, unit, direction, [floor](Quantity::floor) and definition.
type Column = (&'static str, &'static str, MetricUnit, Option<Better>, f64, &'static str);

#[rustfmt::skip]
const COLUMNS: [Column; 21] = [
    ("makespan_h", "makespan", Counted("h"), LOWER, 0.05, "time from the start of the trace until the last pod ends"),
    ("utilisation", "utilisation", Share, Some(Better::Higher), 0.0005, "GPUs × duration of finished pods / (all GPUs × makespan)"),
    ("mean_wait_s", "mean wait", Minutes, LOWER, 30.0, "mean time during which any of a job's pods was pending, for the jobs that started"),
    ("p95_wait_s", "p95 wait", Minutes, LOWER, 30.0, "95th percentile of the job wait times"),
    ("stranded_gang_gpu_h", "stranded", Counted("GPU-h"), LOWER, 0.05, "GPU-hours held by pods before the last pod of their job was bound"),
    ("fragmentation_a", "frag. A", Share, LOWER, 0.0005, "share of free GPU time on nodes with too few free GPUs for \
         any pending pod; 0 while a single-GPU pod is pending"),
    ("fragmentation_b", "frag. B", Share, LOWER, 0.0005, "share of free GPU time on nodes with too few free GPUs for the largest pod in the trace"),
    ("fragmentation_c_node", "frag. C node", Share, LOWER, 0.0005, "share of free GPU time on nodes with at least one GPU in use"),
    ("fragmentation_c_rack", "frag. C rack", Share, LOWER, 0.0005, "share of free GPU time in racks with at least one GPU in use"),
    ("fragmentation_c_switch", "frag. C switch", Share, LOWER, 0.0005, "share of free GPU time under switches with at least one GPU in use"),
    ("starvation", "starvation", Counted("×"), LOWER, 0.005, "mean wait of jobs that need at least as many GPUs as the \
         largest node has / mean wait of single-GPU jobs"),
    ("size_wait_rho", "size–wait rho", Ratio, None, 0.005, "Spearman's rank correlation between a job's GPU count and its wait"),
    ("evictions", "evictions", Counted("pods"), LOWER, 0.5, "number of preempted pods; each one restarts from the beginning"),
    ("lost_gpu_h", "work lost", Counted("GPU-h"), LOWER, 0.05, "GPU-hours that pods had used when they were preempted"),
    ("never_started", "never started", Counted("jobs"), LOWER, 0.5, "jobs with a pod that never finished; these are excluded from the wait times"),
    ("wait_1_gpu_s", "wait, 1 GPU", Minutes, LOWER, 30.0, "mean wait of single-GPU jobs"),
    ("wait_2_gpus_s", "wait, 2", Minutes, LOWER, 30.0, "mean wait of jobs with 2 GPUs"),
    ("wait_3_to_4_gpus_s", "wait, 3–4", Minutes, LOWER, 30.0, "mean wait of jobs with 3 or 4 GPUs"),
    ("wait_5_to_8_gpus_s", "wait, 5–8", Minutes, LOWER, 30.0, "mean wait of jobs with 5 to 8 GPUs"),
    ("wait_9_to_16_gpus_s", "wait, 9–16", Minutes, LOWER, 30.0, "mean wait of jobs with 9 to 16 GPUs"),
    ("wait_17_or_more_gpus_s", "wait, 17+", Minutes, LOWER, 30.0, "mean wait of jobs with 17 or more GPUs"),
];

/// One run's value of each of the [`figures`]; `None` where a metric doesn't apply.
pub type Values = [Option<f64>; COLUMNS.len()];

pub fn figures() -> impl Iterator<Item = Quantity> {
    COLUMNS.into_iter().map(|(key, name, unit, better, floor, definition)| Quantity {
        floor,
        ..Quantity::new(key, name, unit, better, definition)
    })
}

/// The symbol of a unit in the released table, the factor to it, and the decimals.
pub fn notation(unit: MetricUnit) -> (&'static str, f64, usize) {
    match unit {
        Share => ("%", 100.0, 1),
        Minutes => ("min", 1.0 / 60.0, 1),
        Ratio => ("", 1.0, 2),
        Counted("×") => ("×", 1.0, 2),
        Counted(name @ ("pods" | "jobs")) => (name, 1.0, 0),
        other => (other.name(), 1.0, 1),
    }
}

pub fn values(trace: &PodTrace, schedule: &PodSchedule) -> Values {
    let ended = |ending| schedule.spans.iter().filter(move |span| span.ending == ending);
    let work =
        |span: &PodSpan| ResourceTime::of(span.pod.spec(trace).requests.gpus, span.end.since(span.started));
    let [delivered, lost] =
        [Ending::Finished, Ending::Evicted].map(|ending| ended(ending).map(work).sum::<ResourceTime>());
    let jobs = jobs_of(trace).jobs;
    let options = MetricsOptions { size: Some(SizeOf::Gpus), ..MetricsOptions::default() };
    let Metrics { waits, sizes, counts, .. } =
        Metrics::of(&schedule.by_jobs(trace), &trace.fleet, &jobs, options);
    let waits = Some(waits.queue_time).filter(|waits| waits.count > 0);
    let length = schedule.horizon.since(SimTime::ZERO);
    let fragmentation = fragmentation(trace, schedule);
    let [node, rack, switch] = fragmentation.structural(metrics::Counted::Gpus).shares();
    let of_gpus = |value: f64| trace.fleet.has_gpus().then_some(value);
    let [one, two, four, eight, sixteen, more] =
        sizes.buckets.map(|bucket| (bucket.queue_time.count > 0).then_some(bucket.queue_time.mean_secs));
    [
        Some(length.as_secs_f64() / 3600.0),
        of_gpus(delivered.share_of(ResourceTime::of(trace.fleet.capacity().gpus.into(), length))),
        waits.map(|waits| waits.mean_secs),
        waits.map(|waits| waits.p95_secs),
        of_gpus(schedule.stranded(trace).as_hours_f64()),
        of_gpus(fragmentation.gpus.a()),
        of_gpus(fragmentation.gpus.b()),
        of_gpus(node),
        of_gpus(rack),
        of_gpus(switch),
        // The ratio is meaningless if small jobs wait only seconds.
        sizes.starvation.filter(|_| one.is_some_and(|secs| secs >= 30.0)),
        sizes.rho,
        Some(ended(Ending::Evicted).count() as f64),
        of_gpus(lost.as_hours_f64()),
        Some((jobs.len() as u64 - counts.started) as f64),
        one,
        two,
        four,
        eight,
        sixteen,
        more,
    ]
}

/// A scheduler with ticks samples the cluster before it binds, so it sees a pod come at the next tick, and on its node a tick later.
fn fragmentation(trace: &PodTrace, schedule: &PodSchedule) -> Fragmentation {
    let seen = |at: SimTime| schedule.tick.map_or(at, |tick| next_tick(at, tick));
    let pending = |span: PodSpan| PodSpan { created: seen(span.created), released: span.bound, ..span };
    let held = |span: PodSpan| {
        let from = span.bound + schedule.tick.unwrap_or_default();
        PodSpan { created: from, bound: from, released: span.released.max(from), ..span }
    };
    let spans = || schedule.spans.iter().copied();
    let (run, jobs) =
        as_jobs(trace, spans().chain(schedule.left_pending()).map(pending).chain(spans().map(held)));
    Fragmentation::of(&run, &trace.fleet, &jobs, Window { from: SimTime::ZERO, to: schedule.horizon })
}
