//! What came of a run, pod by pod.

use switchyard_kube::PodSpec;
use switchyard_model::{SimDuration, SimTime};
use switchyard_workload::kubernetes::PodTrace;

/// A pod of a trace: its job's place, and its own in that job.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct PodKey {
    pub job: usize,
    pub pod: usize,
}

impl PodKey {
    /// All pods of one job.
    pub(super) fn of_job(trace: &PodTrace, job: usize) -> impl Iterator<Item = PodKey> + use<> {
        (0..trace.jobs[job].pods.len()).map(move |pod| PodKey { job, pod })
    }

    pub(super) fn spec(self, trace: &PodTrace) -> &PodSpec {
        &trace.jobs[self.job].pods[self.pod]
    }
}

/// Why a pod left its node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    Finished,
    /// It was preempted, and its work is lost.
    Evicted,
    /// Its job was not complete in time, and started over or never started.
    GaveUp,
}

/// A pod's time on a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stay {
    pub pod: PodKey,
    pub node: u32,
    /// From when it was pending.
    pub created: SimTime,
    pub bound: SimTime,
    /// When it finished, was evicted or gave up.
    pub end: SimTime,
    /// When its share was free again.
    pub released: SimTime,
    pub ending: Ending,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Schedule {
    /// In the order of their bindings.
    pub stays: Vec<Stay>,
    /// The pods that were still pending when the run stopped, and since when.
    pub left: Vec<(PodKey, SimTime)>,
    /// When the run stopped.
    pub horizon: SimTime,
    /// The model looks at the cluster only so often, and before it binds.
    pub tick: Option<SimDuration>,
}

impl Schedule {
    /// It stops when the last pod is gone.
    pub(super) fn until_last_release(stays: Vec<Stay>, left: Vec<(PodKey, SimTime)>) -> Schedule {
        let horizon = stays.iter().map(|stay| stay.released).max().unwrap_or_default();
        Schedule { stays, left, horizon, tick: None }
    }
}

/// The first tick at or after a moment.
pub(super) fn next_tick(at: SimTime, tick: SimDuration) -> SimTime {
    SimTime::from_micros(at.as_micros().div_ceil(tick.as_micros()).saturating_mul(tick.as_micros()))
}
