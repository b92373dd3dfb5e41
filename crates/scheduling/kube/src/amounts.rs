//! Pod requests and node capacities, in the units of the Kubernetes API.

use serde::{Deserialize, Serialize};
use switchyard_model::Resources;

/// CPU, memory and whole GPUs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Amounts {
    /// CPU in thousandths of a core.
    pub cpu_milli: u64,
    /// Memory in bytes.
    pub memory_bytes: u64,
    /// Whole GPUs (`nvidia.com/gpu`).
    pub gpus: u64,
}

/// One of the resources in [`Amounts`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the names say it")]
pub enum Resource {
    Cpu,
    Memory,
    Gpu,
}

impl Resource {
    /// All three resources.
    pub const ALL: [Resource; 3] = [Resource::Cpu, Resource::Memory, Resource::Gpu];
}

impl Amounts {
    /// The amount of one resource.
    pub const fn of(&self, resource: Resource) -> u64 {
        match resource {
            Resource::Cpu => self.cpu_milli,
            Resource::Memory => self.memory_bytes,
            Resource::Gpu => self.gpus,
        }
    }

    /// Adds each resource, saturating on overflow.
    #[must_use]
    pub fn plus(self, other: Amounts) -> Amounts {
        self.combined(other, u64::saturating_add)
    }

    /// Subtracts each resource, stopping at zero.
    #[must_use]
    pub fn minus(self, other: Amounts) -> Amounts {
        self.combined(other, u64::saturating_sub)
    }

    /// The maximum of each resource.
    #[must_use]
    pub fn max(self, other: Amounts) -> Amounts {
        self.combined(other, u64::max)
    }

    /// Whether it has at least as much of each resource as `need`.
    pub const fn covers(&self, need: &Amounts) -> bool {
        self.gpus >= need.gpus && self.cpu_milli >= need.cpu_milli && self.memory_bytes >= need.memory_bytes
    }

    fn combined(self, other: Amounts, by: fn(u64, u64) -> u64) -> Amounts {
        Amounts {
            cpu_milli: by(self.cpu_milli, other.cpu_milli),
            memory_bytes: by(self.memory_bytes, other.memory_bytes),
            gpus: by(self.gpus, other.gpus),
        }
    }
}

impl From<Resources> for Amounts {
    fn from(resources: Resources) -> Amounts {
        Amounts {
            cpu_milli: u64::from(resources.cpus) * 1000,
            memory_bytes: resources.memory_mib.saturating_mul(1 << 20),
            gpus: resources.gpus.into(),
        }
    }
}

/// Parses a Kubernetes quantity, such as `500m` or `64Gi`. Returns `None` if it is malformed or negative.
pub fn quantity(text: &str) -> Option<f64> {
    let digits = text.trim_end_matches(|letter: char| letter.is_ascii_alphabetic());
    let factor = match &text.as_bytes()[digits.len()..] {
        b"" => 1.0,
        b"m" => 1e-3,
        b"u" => 1e-6,
        b"n" => 1e-9,
        [unit] => 1000u64.pow(1 + "kMGTPE".find(char::from(*unit))? as u32) as f64,
        [unit, b'i'] => 1024u64.pow(1 + "KMGTPE".find(char::from(*unit))? as u32) as f64,
        _ => return None,
    };
    digits.parse::<f64>().ok().filter(|number| *number >= 0.0).map(|number| number * factor)
}
