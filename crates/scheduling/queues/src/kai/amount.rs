//! Amounts of the three resources that KAI's queues divide.

use std::ops::Index;

use crate::usage::{Usage, vector_arithmetic};
use crate::words::{cpus, gpus, memory};

/// One GPU. A pending request for GPU memory can be any fraction, so thousandths would be too coarse.
pub(super) const ONE_GPU: i64 = 1_000_000;

/// A quota or limit of -1.
pub(super) const UNLIMITED: i64 = i64::MAX;

/// A resource with quotas.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Resource {
    Gpu,
    Cpu,
    Memory,
}

impl Resource {
    pub(super) const ALL: [Resource; 3] = [Resource::Gpu, Resource::Cpu, Resource::Memory];

    /// What KAI counts as 1 when it rounds shares: a GPU, a millicore or a byte.
    pub(super) const fn unit(self) -> f64 {
        if matches!(self, Resource::Gpu) { ONE_GPU as f64 } else { 1.0 }
    }

    /// Formats an amount: "8 GPUs", "0.5 CPUs" or "64 GiB of memory".
    pub(super) fn describe(self, amount: i64) -> String {
        match self {
            Resource::Gpu => gpus(amount as f64 / ONE_GPU as f64),
            Resource::Cpu => cpus(amount.into()),
            Resource::Memory => memory(amount as f64),
        }
    }
}

/// Millionths of a GPU, millicores and bytes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Amount(pub(super) [i64; 3]);

impl Amount {
    pub(super) const fn gpu(self) -> i64 {
        self.0[0]
    }

    pub(super) const fn with_gpu(self, gpu: i64) -> Amount {
        Amount([gpu, self.0[1], self.0[2]])
    }

    /// Whether it is at most `bound` in all three resources.
    pub(super) const fn is_within(self, bound: Amount) -> bool {
        self.0[0] <= bound.0[0] && self.0[1] <= bound.0[1] && self.0[2] <= bound.0[2]
    }

    /// The first resource in which it is over `bound`.
    pub(super) fn excess(self, bound: Amount) -> Option<Resource> {
        Resource::ALL.into_iter().find(|&resource| self[resource] > bound[resource])
    }

    /// How many times `size` fits into it, which is `most` if `size` is nothing.
    pub(super) fn holds(self, size: Amount, most: i64) -> i64 {
        let needed = Resource::ALL.into_iter().filter(|&resource| size[resource] > 0);
        needed.fold(most, |count, resource| count.min(self[resource].max(0) / size[resource]))
    }

    pub(super) fn min(self, other: Amount) -> Amount {
        self.combine(other, i64::min)
    }

    pub(super) fn max(self, other: Amount) -> Amount {
        self.combine(other, i64::max)
    }

    fn combine(self, other: Amount, by: impl Fn(i64, i64) -> i64) -> Amount {
        Amount([by(self.0[0], other.0[0]), by(self.0[1], other.0[1]), by(self.0[2], other.0[2])])
    }
}

impl From<Usage> for Amount {
    fn from(usage: Usage) -> Amount {
        Amount([usage.gpu_milli.saturating_mul(ONE_GPU / 1000), usage.cpu_milli, usage.memory_bytes])
    }
}

impl Index<Resource> for Amount {
    type Output = i64;
    fn index(&self, resource: Resource) -> &i64 {
        &self.0[resource as usize]
    }
}

vector_arithmetic!(Amount, i64::saturating_add, i64::saturating_sub);
