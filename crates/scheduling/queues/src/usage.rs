//! Amounts that count against a queue's quota.

use std::ops::Mul;

use serde::{Deserialize, Serialize};
use switchyard_kube::Amounts;

/// Implements `+`, `-`, `+=`, `-=` and `Sum` for a vector of resources that has a `combine` method.
macro_rules! vector_arithmetic {
    ($vector:ty, $add:expr, $sub:expr) => {
        impl std::ops::Add for $vector {
            type Output = Self;
            fn add(self, other: Self) -> Self {
                self.combine(other, $add)
            }
        }

        impl std::ops::Sub for $vector {
            type Output = Self;
            fn sub(self, other: Self) -> Self {
                self.combine(other, $sub)
            }
        }

        impl std::ops::AddAssign for $vector {
            fn add_assign(&mut self, other: Self) {
                *self = *self + other;
            }
        }

        impl std::ops::SubAssign for $vector {
            fn sub_assign(&mut self, other: Self) {
                *self = *self - other;
            }
        }

        impl std::iter::Sum for $vector {
            fn sum<I: Iterator<Item = Self>>(vectors: I) -> Self {
                vectors.fold(Self::default(), |sum, vector| sum + vector)
            }
        }
    };
}
pub(crate) use vector_arithmetic;

/// What some pods use or request. GPUs are in thousandths, because KAI can divide them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Usage {
    /// Thousandths of a GPU.
    pub gpu_milli: i64,
    /// Thousandths of a core.
    pub cpu_milli: i64,
    /// Memory in bytes.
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

    /// How many times a pod's request fits in it.
    pub(crate) fn holds(&self, pod: &Usage) -> i64 {
        let times = |free: i64, request: i64| free.checked_div(request).unwrap_or(i64::MAX);
        let copies = times(self.gpu_milli, pod.gpu_milli)
            .min(times(self.cpu_milli, pod.cpu_milli))
            .min(times(self.memory_bytes, pod.memory_bytes));
        copies.min(self.pods).max(0)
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

vector_arithmetic!(Usage, i64::saturating_add, i64::saturating_sub);

impl Mul<i64> for Usage {
    type Output = Usage;
    fn mul(self, factor: i64) -> Usage {
        let factors = Usage { gpu_milli: factor, cpu_milli: factor, memory_bytes: factor, pods: factor };
        self.combine(factors, i64::saturating_mul)
    }
}
