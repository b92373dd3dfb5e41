//! Amounts of resources in floating point, which is how Volcano computes shares.

use std::ops::{Index, Mul};

use crate::usage::{Usage, vector_arithmetic};

pub(super) const CPU: usize = 0;
pub(super) const MEMORY: usize = 1;
pub(super) const GPUS: usize = 2;
/// The resources that a pod can request. The pod count only matters for shares and nodes.
pub(super) const REQUESTABLE: [usize; 3] = [CPU, MEMORY, GPUS];
/// Most of Volcano's comparisons ignore smaller differences.
pub(super) const TOLERANCE: f64 = 0.1;

/// Millicores, bytes, thousandths of a GPU, and pods.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) struct Resources(pub(super) [f64; 4]);

impl Resources {
    pub(super) const ZERO: Resources = Resources([0.0; 4]);
    pub(super) const UNLIMITED: Resources = Resources([f64::INFINITY; 4]);

    pub(super) fn gpus(self) -> f64 {
        self[GPUS] / 1000.0
    }

    pub(super) fn min(self, other: Resources) -> Resources {
        self.combine(other, |one, other| if other < one { other } else { one })
    }

    pub(super) fn max(self, other: Resources) -> Resources {
        self.combine(other, |one, other| if other > one { other } else { one })
    }

    /// What it has beyond `other`.
    pub(super) fn above(self, other: Resources) -> Resources {
        (self - other).max(Resources::ZERO)
    }

    /// Whether it is at most `other` on every resource, within the tolerance.
    pub(super) fn fits_in(self, other: Resources) -> bool {
        (0..4).all(|resource| self[resource] < other[resource] + TOLERANCE)
    }

    /// A resource in `request` of which it has more than `limit`, compared exactly. GPUs come first, for explanations.
    pub(super) fn excess(self, limit: Resources, request: Resources) -> Option<usize> {
        [GPUS, CPU, MEMORY]
            .into_iter()
            .find(|&resource| request[resource] > 0.0 && self[resource] > limit[resource])
    }

    pub(super) fn is_empty(self) -> bool {
        REQUESTABLE.iter().all(|&resource| self[resource] < TOLERANCE)
    }

    /// The largest fraction that it has of any resource in `whole`.
    pub(super) fn dominant_share(self, whole: Resources) -> f64 {
        let present = (0..4).filter(|&resource| whole[resource] >= TOLERANCE);
        present.map(|resource| self[resource] / whole[resource]).fold(0.0, f64::max)
    }

    #[inline]
    fn combine(self, other: Resources, by: impl Fn(f64, f64) -> f64) -> Resources {
        let (one, other) = (self.0, other.0);
        Resources([by(one[0], other[0]), by(one[1], other[1]), by(one[2], other[2]), by(one[3], other[3])])
    }
}

impl From<Usage> for Resources {
    fn from(usage: Usage) -> Resources {
        Resources([
            usage.cpu_milli as f64,
            usage.memory_bytes as f64,
            usage.gpu_milli as f64,
            usage.pods as f64,
        ])
    }
}

impl Index<usize> for Resources {
    type Output = f64;
    fn index(&self, resource: usize) -> &f64 {
        &self.0[resource]
    }
}

vector_arithmetic!(Resources, |one, other| one + other, |one, other| one - other);

impl Mul<f64> for Resources {
    type Output = Resources;
    fn mul(self, factor: f64) -> Resources {
        Resources(self.0.map(|amount| amount * factor))
    }
}

/// Whether a request fits in what is free. A node that has shrunk can have less than nothing of what isn't requested.
pub(super) const fn fits(request: &Usage, free: &Usage) -> bool {
    (request.gpu_milli <= free.gpu_milli || request.gpu_milli == 0)
        && (request.cpu_milli <= free.cpu_milli || request.cpu_milli == 0)
        && (request.memory_bytes <= free.memory_bytes || request.memory_bytes == 0)
        && request.pods <= free.pods
}
