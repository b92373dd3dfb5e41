//! The figures of a run, by the definitions of k8s-gpu-scheduler-lab. The scheduler's metrics compute those that they have.

use std::sync::Arc;

use switchyard_model::{
    CompactPlacement, GpuSet, Job, JobId, JobSpec, NodeId, NodeShare, Outcome, Placement, Resources, Shape,
    SimDuration, SimTime, Truth,
};
use switchyard_scheduler::metrics::{
    Better, Counted, Fragmentation, Metrics, MetricsOptions, ResourceTime, SizeOf, Window,
};
use switchyard_scheduler::{Run, Span};
use switchyard_workload::kubernetes::PodTrace;

use super::schedule::{Ending, PodKey, Schedule, Stay, next_tick};

/// A figure by which configurations are compared.
#[derive(Clone, Copy, Debug)]
pub struct Figure {
    /// In JSON and tables. Its ending names the unit; shares are of 1.
    pub key: &'static str,
    pub name: &'static str,
    /// As it is shown: the unit, the factor to that, and the decimals.
    pub shown: (&'static str, f64, usize),
    /// `None` where neither way is better by itself.
    pub better: Option<Better>,
    /// Spreads and differences up to this are too small to matter.
    pub floor: f64,
    pub definition: &'static str,
}

const PERCENT: (&str, f64, usize) = ("%", 100.0, 1);
const MINUTES: (&str, f64, usize) = ("min", 1.0 / 60.0, 1);
const GPU_HOURS: (&str, f64, usize) = ("GPU-h", 1.0, 1);
const LOWER: Option<Better> = Some(Better::Lower);

const fn figure(
    (key, name): (&'static str, &'static str),
    shown: (&'static str, f64, usize),
    (better, floor): (Option<Better>, f64),
    definition: &'static str,
) -> Figure {
    Figure { key, name, shown, better, floor, definition }
}

#[rustfmt::skip]
pub const FIGURES: [Figure; 21] = [
    figure(("makespan_h", "makespan"), ("h", 1.0, 1), (LOWER, 0.05), "time from the start of the trace until the last pod ends"),
    figure(("utilisation", "utilisation"), PERCENT, (Some(Better::Higher), 0.0005), "GPUs × duration of finished pods / (all GPUs × makespan)"),
    figure(("mean_wait_s", "mean wait"), MINUTES, (LOWER, 30.0), "mean time during which any of a job's pods was pending, over the jobs that started"),
    figure(("p95_wait_s", "p95 wait"), MINUTES, (LOWER, 30.0), "95th percentile of the job wait times"),
    figure(("stranded_gang_gpu_h", "stranded"), GPU_HOURS, (LOWER, 0.05), "GPU-hours held by pods before the last pod of their job was bound"),
    figure(("fragmentation_a", "frag. A"), PERCENT, (LOWER, 0.0005), "share of free GPU time on nodes with too few free GPUs for \
         any pending pod; 0 while a single-GPU pod is pending"),
    figure(("fragmentation_b", "frag. B"), PERCENT, (LOWER, 0.0005), "share of free GPU time on nodes with too few free GPUs for the largest pod in the trace"),
    figure(("fragmentation_c_node", "frag. C node"), PERCENT, (LOWER, 0.0005), "share of free GPU time on nodes with at least one GPU in use"),
    figure(("fragmentation_c_rack", "frag. C rack"), PERCENT, (LOWER, 0.0005), "share of free GPU time in racks with at least one GPU in use"),
    figure(("fragmentation_c_switch", "frag. C switch"), PERCENT, (LOWER, 0.0005), "share of free GPU time under switches with at least one GPU in use"),
    figure(("starvation", "starvation"), ("×", 1.0, 2), (LOWER, 0.005), "mean wait of jobs that need at least as many GPUs as the \
         largest node has / mean wait of single-GPU jobs"),
    figure(("size_wait_rho", "size–wait rho"), ("", 1.0, 2), (None, 0.005), "Spearman's rank correlation between a job's GPU count and its wait"),
    figure(("evictions", "evictions"), ("pods", 1.0, 0), (LOWER, 0.5), "number of preempted pods; each one restarts from the beginning"),
    figure(("lost_gpu_h", "work lost"), GPU_HOURS, (LOWER, 0.05), "GPU-hours that pods had used when they were preempted"),
    figure(("never_started", "never started"), ("jobs", 1.0, 0), (LOWER, 0.5), "jobs with a pod that never finished; these are excluded from the wait times"),
    figure(("wait_1_gpu_s", "wait, 1 GPU"), MINUTES, (LOWER, 30.0), "mean wait of single-GPU jobs"),
    figure(("wait_2_gpus_s", "wait, 2"), MINUTES, (LOWER, 30.0), "mean wait of jobs with 2 GPUs"),
    figure(("wait_3_to_4_gpus_s", "wait, 3–4"), MINUTES, (LOWER, 30.0), "mean wait of jobs with 3 or 4 GPUs"),
    figure(("wait_5_to_8_gpus_s", "wait, 5–8"), MINUTES, (LOWER, 30.0), "mean wait of jobs with 5 to 8 GPUs"),
    figure(("wait_9_to_16_gpus_s", "wait, 9–16"), MINUTES, (LOWER, 30.0), "mean wait of jobs with 9 to 16 GPUs"),
    figure(("wait_17_or_more_gpus_s", "wait, 17+"), MINUTES, (LOWER, 30.0), "mean wait of jobs with 17 or more GPUs"),
];

/// One run's value of each of [`FIGURES`]; `None` where it has none.
pub type Values = [Option<f64>; FIGURES.len()];

impl Figure {
    /// Its place in [`FIGURES`].
    pub fn place(key: &str) -> Option<usize> {
        FIGURES.iter().position(|figure| figure.key == key)
    }

    /// In the unit that is shown, without its name.
    pub fn show(&self, value: f64) -> String {
        let (_, factor, decimals) = self.shown;
        format!("{:.decimals$}", value * factor)
    }
}

pub fn values(trace: &PodTrace, schedule: &Schedule) -> Values {
    let gpus = |stay: &Stay| stay.pod.spec(trace).requests.gpus;
    let mut by_job: Vec<Vec<&Stay>> = vec![Vec::new(); trace.jobs.len()];
    schedule.stays.iter().for_each(|stay| by_job[stay.pod.job].push(stay));
    let (mut delivered, mut stranded, mut lost) = <(ResourceTime, ResourceTime, ResourceTime)>::default();
    let mut waits = Vec::new();
    for (job, stays) in trace.jobs.iter().zip(&by_job) {
        let finished = || stays.iter().filter(|stay| stay.ending == Ending::Finished);
        let complete =
            finished().map(|stay| stay.bound).max().filter(|_| finished().count() == job.pods.len());
        let assembled = assembled(stays, job.pods.len());
        for stay in stays {
            let held = |until: SimTime| ResourceTime::of(gpus(stay), stay.end.min(until).since(stay.bound));
            match stay.ending {
                Ending::Finished => delivered += ResourceTime::of(gpus(stay), job.duration),
                Ending::Evicted => lost += held(SimTime::MAX),
                Ending::GaveUp => {}
            }
            stranded += held(
                assembled
                    .get(assembled.partition_point(|at| *at < stay.bound))
                    .map_or(SimTime::MAX, |at| *at),
            );
        }
        let spec = &job.job.spec;
        waits.extend(
            complete.map(|_| span(spec.id, spec.submit, [spec.submit + pending_time(stays); 2], None)),
        );
    }
    let jobs: Vec<Job> = trace.jobs.iter().map(|job| job.job.clone()).collect();
    let never_started = (jobs.len() - waits.len()) as f64;
    let options = MetricsOptions { size: Some(SizeOf::Gpus), ..MetricsOptions::default() };
    let Metrics { waits, sizes, .. } = Metrics::of(&run(trace, waits), &trace.fleet, &jobs, options);
    let waits = Some(waits.per_job).filter(|waits| waits.count > 0);
    let length = schedule.horizon.since(SimTime::ZERO);
    let fragmentation = fragmentation(trace, schedule);
    let [node, rack, switch] = fragmentation.structural(Counted::Gpus).shares();
    let of_gpus = |value: f64| trace.fleet.has_gpus().then_some(value);
    let [one, two, four, eight, sixteen, more] =
        sizes.buckets.map(|bucket| (bucket.queue_time.count > 0).then_some(bucket.queue_time.mean_secs));
    [
        Some(length.as_secs_f64() / 3600.0),
        of_gpus(delivered.share_of(ResourceTime::of(trace.fleet.capacity().gpus.into(), length))),
        waits.map(|waits| waits.mean_secs),
        waits.map(|waits| waits.p95_secs),
        of_gpus(stranded.as_hours_f64()),
        of_gpus(fragmentation.gpus.a()),
        of_gpus(fragmentation.gpus.b()),
        of_gpus(node),
        of_gpus(rack),
        of_gpus(switch),
        // Against waits of seconds, a ratio says nothing.
        sizes.starvation.filter(|_| one.is_some_and(|secs| secs >= 30.0)),
        sizes.rho,
        Some(schedule.stays.iter().filter(|stay| stay.ending == Ending::Evicted).count() as f64),
        of_gpus(lost.as_hours_f64()),
        Some(never_started),
        one,
        two,
        four,
        eight,
        sixteen,
        more,
    ]
}

/// The bindings after which no pod of a job was still to be bound, in order.
fn assembled(stays: &[&Stay], pods: usize) -> Vec<SimTime> {
    let lost = stays.iter().filter(|stay| stay.ending != Ending::Finished).map(|stay| (stay.end, -1));
    let mut changes: Vec<(SimTime, i64)> = stays.iter().map(|stay| (stay.bound, 1)).chain(lost).collect();
    changes.sort_unstable();
    let mut placed = 0;
    changes.retain(|(_, change)| {
        placed += change;
        placed >= pods as i64
    });
    changes.into_iter().map(|(at, _)| at).collect()
}

/// The length of the union of the stretches in which the pods were pending.
fn pending_time(stays: &[&Stay]) -> SimDuration {
    let mut stretches: Vec<(SimTime, SimTime)> =
        stays.iter().map(|stay| (stay.created, stay.bound)).collect();
    stretches.sort_unstable();
    let (mut sum, mut covered) = (SimDuration::ZERO, SimTime::ZERO);
    for (from, until) in stretches {
        sum += until.since(from.max(covered));
        covered = covered.max(until);
    }
    sum
}

/// With each stay as a job of its own.
fn fragmentation(trace: &PodTrace, schedule: &Schedule) -> Fragmentation {
    let (mut spans, mut jobs) = (Vec::new(), Vec::new());
    let seen = |at: SimTime| schedule.tick.map_or(at, |tick| next_tick(at, tick));
    let mut add = |pod: PodKey, pending: [SimTime; 2], stay: Option<&Stay>| {
        let (id, gpus) =
            (JobId(jobs.len() as u64), pod.spec(trace).requests.gpus.try_into().unwrap_or(u32::MAX));
        let shape = Shape::Nodes { nodes: 1, per_node: Resources { gpus, ..Resources::default() } };
        jobs.push(Job {
            spec: Arc::new(JobSpec::new(id, pending[0], SimDuration::ZERO, shape)),
            truth: Truth::new(SimDuration::ZERO),
        });
        spans.push(span(id, seen(pending[0]), [pending[1]; 2], None));
        if let Some(stay) = stay {
            let share =
                NodeShare { node: NodeId(stay.node), cpus: 0, memory_mib: 0, gpus: GpuSet::first(gpus) };
            let from = stay.bound + schedule.tick.unwrap_or_default();
            spans.push(span(id, from, [from, stay.released.max(from)], Some(share)));
        }
    };
    schedule.stays.iter().for_each(|stay| add(stay.pod, [stay.created, stay.bound], Some(stay)));
    schedule.left.iter().for_each(|(pod, since)| add(*pod, [*since, schedule.horizon], None));
    Fragmentation::of(
        &run(trace, spans),
        &trace.fleet,
        &jobs,
        Window { from: SimTime::ZERO, to: schedule.horizon },
    )
}

fn span(job: JobId, submit: SimTime, [start, end]: [SimTime; 2], share: Option<NodeShare>) -> Span {
    let placement = CompactPlacement::from(&Placement(share.into_iter().collect()));
    Span {
        job,
        attempt: 1,
        submit,
        eligible: submit,
        start,
        end,
        placement,
        backfilled: false,
        outcome: Outcome::Completed,
        preempted_at: None,
    }
}

fn run(trace: &PodTrace, spans: Vec<Span>) -> Run {
    Run { policy: Arc::default(), capacity: trace.fleet.capacity(), spans, never_started: Vec::new() }
}
