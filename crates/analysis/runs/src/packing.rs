//! How well a schedule packs GPU pods, by the definitions of k8s-gpu-scheduler-lab, so that its published results can be
//! reproduced. The time window starts at 0, unlike that of the detailed metrics, and the cluster is sampled at each tick of
//! the scheduler.

use switchyard_model::{Fleet, Job, SimTime};
use switchyard_scheduler::Run;
use switchyard_scheduler::metrics::{Counted, Fragmentation, Metrics, MetricsOptions, SizeOf, Window};
use switchyard_traces::kubernetes::PodTrace;

use crate::pods::{PodSchedule, PodSpan, as_jobs, next_tick};

/// A ratio of waits means nothing if single-GPU jobs wait less than this.
const MIN_SMALL_WAIT_SECS: f64 = 30.0;

/// The values behind the metrics of packing and starvation.
#[derive(Clone, Copy, Debug, serde::Serialize, serde::Deserialize)]
pub struct Packing {
    pub fragmentation_a: f64,
    pub fragmentation_b: f64,
    /// For nodes, racks and switches.
    pub fragmentation_c: [f64; 3],
    pub starvation: Option<f64>,
    pub size_wait_rho: Option<f64>,
}

impl Packing {
    /// `pods` is the schedule behind `run`, if it was replayed pod by pod.
    pub(crate) fn of(
        run: &Run,
        fleet: &Fleet,
        jobs: &[Job],
        pods: Option<&(PodTrace, PodSchedule)>,
    ) -> Packing {
        let options = MetricsOptions { size: Some(SizeOf::Gpus), ..MetricsOptions::default() };
        let sizes = Metrics::of(run, fleet, jobs, options).sizes;
        let fragmentation = match pods {
            Some((trace, schedule)) => fragmentation_of_pods(trace, schedule),
            None => {
                let to = run.spans.iter().map(|span| span.end).max().unwrap_or_default();
                Fragmentation::of(run, fleet, jobs, Window { from: SimTime::ZERO, to })
            }
        };
        Packing {
            fragmentation_a: fragmentation.gpus.a(),
            fragmentation_b: fragmentation.gpus.b(),
            fragmentation_c: fragmentation.structural(Counted::Gpus).shares(),
            starvation: sizes
                .starvation
                .filter(|_| sizes.buckets[0].queue_time.mean_secs >= MIN_SMALL_WAIT_SECS),
            size_wait_rho: sizes.rho,
        }
    }
}

/// A scheduler with ticks samples the cluster before it binds, so it sees a pod arrive at the next tick, and on its node
/// one tick later.
fn fragmentation_of_pods(trace: &PodTrace, schedule: &PodSchedule) -> Fragmentation {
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
