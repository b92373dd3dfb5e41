//! The time of one training step, from its computation and its collectives.

use switchyard_model::{Parallelism, Profile, Rate};

use crate::collective::{Cost, Group};
use crate::{Collective, HardwareSpec};

/// The time of one training step, in seconds.
#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub struct Step {
    /// The time that the slowest GPU computes.
    pub compute: f64,
    /// The time spent waiting on communication. It is infinite if the job has no network path.
    pub waiting: f64,
}

impl Step {
    /// The GPUs wait for `blocking` communication. `overlapped` communication partly hides behind the rest.
    pub(crate) fn new(compute: f64, blocking: f64, overlapped: f64) -> Step {
        let busy = compute + blocking;
        Step { compute, waiting: ((busy * busy + overlapped * overlapped).sqrt() - compute).max(0.0) }
    }

    /// The whole step.
    pub fn total(&self) -> f64 {
        self.compute + self.waiting
    }

    /// The speed of a job with this step. No job runs faster than it was recorded.
    pub(crate) fn rate(&self, best: &Step) -> Rate {
        let millionths = (best.total() / self.total() * 1e6).round().min(1e6) as u32;
        Rate::from_millionths(millionths.max(self.total().is_finite().into()))
    }
}

impl HardwareSpec {
    /// The step of a job in its best placement. Its computing time is the profile's, whatever the GPU.
    pub fn best_step(&self, profile: &Profile, gpus: u32) -> Step {
        Work::new(profile, gpus).best_step(self, self.node.gpus)
    }
}

/// One kind of collective that all GPUs of a job take part in, in groups of equal size.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Exchange {
    pub(crate) collective: Collective,
    pub(crate) bytes: f64,
    pub(crate) count: f64,
    /// The GPUs in each group.
    pub(crate) size: u32,
    /// The distance between the ranks of a group's members.
    pub(crate) stride: u32,
}

/// A profile applied to a number of GPUs.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Work {
    pub(crate) compute: f64,
    /// The blocking collectives inside each copy of the model, and the overlapped all-reduce between the copies.
    pub(crate) exchanges: [Option<Exchange>; 2],
}

impl Work {
    pub(crate) fn new(profile: &Profile, gpus: u32) -> Work {
        let size = (1..=profile.group().min(gpus)).rev().find(|&size| gpus.is_multiple_of(size)).unwrap_or(1);
        let collective = match profile.parallelism() {
            Parallelism::Expert => Collective::AllToAll,
            _ => Collective::AllReduce,
        };
        let inside = Exchange {
            collective,
            bytes: profile.bytes() as f64,
            count: profile.count().into(),
            size,
            stride: 1,
        };
        let between = Exchange {
            collective: Collective::AllReduce,
            bytes: profile.gradients() as f64,
            count: 1.0,
            size: gpus / size,
            stride: size,
        };
        let happens = |exchange: Exchange| (exchange.size > 1 && exchange.bytes > 0.0).then_some(exchange);
        Work { compute: profile.compute().as_secs_f64(), exchanges: [inside, between].map(happens) }
    }

    /// The step on healthy nodes of `gpus_per_node`, in as few domains as possible, with a non-blocking network.
    pub(crate) fn best_step(&self, spec: &HardwareSpec, gpus_per_node: u32) -> Step {
        let per_domain = gpus_per_node * spec.interconnect.nodes;
        let [blocking, overlapped] = self.exchanges.map(|exchange| {
            exchange.map_or(0.0, |Exchange { collective, bytes, count, size, stride }| {
                let group = Group::packed(size, per_domain / stride);
                count
                    * Cost::new(spec, collective, bytes, group, spec.healthy_speeds(gpus_per_node)).seconds()
            })
        });
        Step::new(self.compute, blocking, overlapped)
    }
}
