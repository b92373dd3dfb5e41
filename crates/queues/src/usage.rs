//! Amounts that count against a queue's quota.

use std::ops::{Add, AddAssign, Mul, Sub, SubAssign};

use serde::{Deserialize, Serialize};
use switchyard_kube::Amounts;

/// What some pods use or request. GPUs are in thousandths, because KAI can divide them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Usage {
    /// Thousandths of a GPU.
    pub gpu_milli: i64,
    /// Thousandths of a core.
    pub cpu_milli: i64,
    /// Bytes.
    pub memory_bytes: i64,
    /// The number of pods.
    pub pods: i64,
}

impl Usage {
    /// The usage of one pod with these requests.
    pub fn of_pod(requests: Amounts) -> Usage {
        Usage { pods: 1, ..requests.into() }
    }

    /// The GPUs, including fractions.
    pub fn gpus(&self) -> f64 {
        self.gpu_milli as f64 / 1000.0
    }

    /// Whether it has at least `need` of everything.
    pub const fn covers(&self, need: &Usage) -> bool {
        self.gpu_milli >= need.gpu_milli
            && self.cpu_milli >= need.cpu_milli
            && self.memory_bytes >= need.memory_bytes
            && self.pods >= need.pods
    }

    /// Adds `other`, or subtracts it if the sign is negative.
    pub(crate) fn count(&mut self, other: Usage, sign: i64) {
        *self = if sign < 0 { *self - other } else { *self + other };
    }

    fn combine(self, other: Usage, by: fn(i64, i64) -> i64) -> Usage {
        Usage {
            gpu_milli: by(self.gpu_milli, other.gpu_milli),
            cpu_milli: by(self.cpu_milli, other.cpu_milli),
            memory_bytes: by(self.memory_bytes, other.memory_bytes),
            pods: by(self.pods, other.pods),
        }
    }
}

impl From<Amounts> for Usage {
    fn from(amounts: Amounts) -> Usage {
        let signed = |amount: u64| i64::try_from(amount).unwrap_or(i64::MAX);
        Usage {
            gpu_milli: signed(amounts.gpus).saturating_mul(1000),
            cpu_milli: signed(amounts.cpu_milli),
            memory_bytes: signed(amounts.memory_bytes),
            pods: 0,
        }
    }
}

impl Add for Usage {
    type Output = Usage;
    fn add(self, other: Usage) -> Usage {
        self.combine(other, i64::saturating_add)
    }
}

impl Sub for Usage {
    type Output = Usage;
    fn sub(self, other: Usage) -> Usage {
        self.combine(other, i64::saturating_sub)
    }
}

impl Mul<i64> for Usage {
    type Output = Usage;
    fn mul(self, factor: i64) -> Usage {
        let factors = Usage { gpu_milli: factor, cpu_milli: factor, memory_bytes: factor, pods: factor };
        self.combine(factors, i64::saturating_mul)
    }
}

impl AddAssign for Usage {
    fn add_assign(&mut self, other: Usage) {
        *self = *self + other;
    }
}

impl SubAssign for Usage {
    fn sub_assign(&mut self, other: Usage) {
        *self = *self - other;
    }
}
