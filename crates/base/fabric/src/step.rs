//! The time of one training step, from its computation and its collectives.

use switchyard_model::{Parallelism, Profile, Rate};

use crate::collective::{Cost, Group};
use crate::routes::{Rank, by_domain};
use crate::{Collective, HardwareSpec};

/// The time of one training step, in seconds.
#[derive(Clone, Copy, Debug, PartialEq)]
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
        Work::new(profile, gpus, self.group_size(profile, gpus)).best_step(self, self.node.gpus)
    }

    /// How many of a job's GPUs share one copy of the model: the largest divisor that its profile allows.
    ///
    /// Where a domain has several nodes, tensor-parallel groups take whole nodes or divide one evenly. Schedulers place
    /// nodes, so they couldn't keep a group of five or seven GPUs within a rack.
    pub fn group_size(&self, profile: &Profile, gpus: u32) -> u32 {
        let follows_nodes = profile.parallelism() == Parallelism::Tensor
            && self.interconnect.nodes > 1
            && gpus > profile.group();
        let is_aligned =
            |size: u32| size.is_multiple_of(self.node.gpus) || self.node.gpus.is_multiple_of(size);
        let mut sizes = (1..=profile.group().min(gpus)).rev();
        sizes.find(|&size| gpus.is_multiple_of(size) && (!follows_nodes || is_aligned(size))).unwrap_or(1)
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

impl Exchange {
    fn healthy_seconds(&self, spec: &HardwareSpec, group: Group, gpus_per_node: u32) -> f64 {
        self.count
            * Cost::new(spec, self.collective, self.bytes, group, spec.healthy_speeds(gpus_per_node))
                .seconds()
    }
}

/// A profile applied to a number of GPUs.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Work {
    pub(crate) compute: f64,
    /// The blocking collectives inside each copy of the model, and the overlapped all-reduce between the copies.
    pub(crate) exchanges: [Option<Exchange>; 2],
}

impl Work {
    /// The work of a job on these GPUs, and its step in the best placement.
    ///
    /// A job that spans the fewest possible domains must take its nominal time, so its groups are sized to fit them.
    pub(crate) fn placed(
        spec: &HardwareSpec,
        profile: &Profile,
        ranks: &[Rank],
        gpus_per_node: u32,
    ) -> (Work, Step) {
        let (gpus, per_domain) = (ranks.len() as u32, (gpus_per_node * spec.interconnect.nodes).max(1));
        let is_compact = by_domain(ranks).count() as u32 == gpus.div_ceil(per_domain);
        let mut size = spec.group_size(profile, gpus);
        if is_compact && size <= per_domain {
            let fits =
                |size: &u32| by_domain(ranks).all(|domain| (domain.len() as u32).is_multiple_of(*size));
            size = (1..=size).rev().find(fits).unwrap_or(1);
        }
        let work = Work::new(profile, gpus, size);
        let [mut blocking, overlapped] = work.packed_seconds(spec, gpus_per_node);
        if let Some(inside) = work.exchanges[0].filter(|_| is_compact && size > per_domain) {
            // A group that is larger than a domain can't always be spread evenly.
            inside.for_each_group(ranks, |members| {
                blocking = blocking.max(inside.healthy_seconds(spec, Group::of(members), gpus_per_node));
            });
        }
        (work, Step::new(work.compute, blocking, overlapped))
    }

    /// The work of a job whose groups have `size` GPUs each.
    fn new(profile: &Profile, gpus: u32, size: u32) -> Work {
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
    fn best_step(&self, spec: &HardwareSpec, gpus_per_node: u32) -> Step {
        let [blocking, overlapped] = self.packed_seconds(spec, gpus_per_node);
        Step::new(self.compute, blocking, overlapped)
    }

    /// The time of each exchange, if its groups are spread evenly over as few domains as possible.
    fn packed_seconds(&self, spec: &HardwareSpec, gpus_per_node: u32) -> [f64; 2] {
        let per_domain = gpus_per_node * spec.interconnect.nodes;
        self.exchanges.map(|exchange| {
            exchange.map_or(0.0, |exchange| {
                exchange.healthy_seconds(
                    spec,
                    Group::packed(exchange.size, per_domain / exchange.stride),
                    gpus_per_node,
                )
            })
        })
    }
}
