//! Synthetic workload generators.
//!
//! Generators that reproduce published results use the same random number generator as the original (`mersenne`). The
//! others use Switchyard's own random streams.

pub(crate) mod draw;
mod k8s_lab;
mod level;
mod lublin;
pub(crate) mod mersenne;
mod poisson;
mod recipe;
mod seed_lab;
mod yard;

use std::fmt;
use std::str::FromStr;

use switchyard_model::{FleetSpec, memory};
use thiserror::Error;

pub use k8s_lab::{K8S_LAB_GAP_SECS, K8S_LAB_LIGHT_GAP_SECS, K8sJob, k8s_jobs, k8s_lab};
pub use level::Level;
pub use lublin::{LublinJobs, lublin};
pub use mersenne::PythonRandom;
pub use poisson::Poisson;
pub use recipe::{Pace, Recipe, RecipeError};
pub use seed_lab::{SEED_LAB_GAP_SECS, seed_lab, seed_lab_v01};
pub use yard::yard;

/// The largest cluster that the page generates jobs for.
pub const MOST_NODES: u32 = 2_048;

/// A generator of workloads. A [`Recipe`] says how many jobs it shall make.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Generator {
    /// The published backfill experiment, `seed-lab`: see [`seed_lab`].
    SeedLab,
    /// The first version of that experiment, `seed-lab-v01`: see [`seed_lab_v01`].
    SeedLabV01,
    /// The published comparison of Kubernetes schedulers, `k8s-lab`: see [`k8s_lab`].
    K8sLab,
    /// The Kubernetes comparison with a lower arrival rate, `k8s-lab-light`.
    K8sLabLight,
    /// A steady load for measurements, `poisson`: see [`Poisson`].
    Poisson,
    /// The Lublin-Feitelson model, `lublin`: see [`lublin`].
    Lublin,
    /// Only the batch jobs of the Lublin-Feitelson model, `lublin-batch`.
    LublinBatch,
    /// Only the interactive jobs of the Lublin-Feitelson model, `lublin-interactive`.
    LublinInteractive,
    /// The Lublin-Feitelson model without job types, `lublin-typeless`.
    LublinTypeless,
    /// The web page's research workload, `yard`: see [`yard`].
    Yard,
    /// The workload of the web page's first screen, `level`: see [`Level`].
    Level,
}

/// The maximum number of jobs to generate. More wouldn't fit in a laptop's memory.
pub const JOBS_MAX: u32 = 5_000_000;

/// More jobs than [`JOBS_MAX`], or than the available memory holds.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("can't generate {jobs} jobs; {}", why_too_many(*.jobs))]
pub struct TooManyJobs {
    /// The requested number of jobs.
    pub jobs: u32,
}

fn why_too_many(jobs: u32) -> String {
    if jobs > JOBS_MAX {
        return format!("the maximum is {JOBS_MAX}");
    }
    let needed = memory::size(u64::from(jobs) * memory::READ_BYTES);
    format!("they need about {needed} of memory, which is more than is available")
}

/// The error for an unknown generator name.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("unknown generator \"{name}\"; choose one of {}", Generator::ALL.map(Generator::name).join(", "))]
pub struct UnknownGenerator {
    /// The name that was given.
    pub name: String,
}

impl Generator {
    /// Every generator.
    pub const ALL: [Generator; 11] = [
        Generator::SeedLab,
        Generator::SeedLabV01,
        Generator::K8sLab,
        Generator::K8sLabLight,
        Generator::Poisson,
        Generator::Lublin,
        Generator::LublinBatch,
        Generator::LublinInteractive,
        Generator::LublinTypeless,
        Generator::Yard,
        Generator::Level,
    ];

    /// The generator's name.
    pub const fn name(self) -> &'static str {
        match self {
            Generator::SeedLab => "seed-lab",
            Generator::SeedLabV01 => "seed-lab-v01",
            Generator::K8sLab => "k8s-lab",
            Generator::K8sLabLight => "k8s-lab-light",
            Generator::Poisson => "poisson",
            Generator::Lublin => "lublin",
            Generator::LublinBatch => "lublin-batch",
            Generator::LublinInteractive => "lublin-interactive",
            Generator::LublinTypeless => "lublin-typeless",
            Generator::Yard => "yard",
            Generator::Level => "level",
        }
    }

    /// The model's jobs, if it is one of Lublin and Feitelson's.
    const fn lublin(self) -> Option<LublinJobs> {
        match self {
            Generator::Lublin => Some(LublinJobs::Both),
            Generator::LublinBatch => Some(LublinJobs::Batch),
            Generator::LublinInteractive => Some(LublinJobs::Interactive),
            Generator::LublinTypeless => Some(LublinJobs::Typeless),
            _ => None,
        }
    }

    /// The number of processors that the generator assumes if the cluster's size is unknown. `None` if it doesn't
    /// depend on that size.
    pub const fn usual_procs(self) -> Option<u32> {
        match self {
            Generator::Poisson => Some(Poisson::PROCS),
            _ if self.lublin().is_some() => Some(lublin::LUBLIN_PROCS),
            _ => None,
        }
    }

    /// The cluster that the generator targets. `None` if its jobs suit any cluster.
    pub fn fleet(self) -> Option<FleetSpec> {
        match self {
            Generator::SeedLab | Generator::SeedLabV01 => Some(FleetSpec::seed_lab()),
            Generator::K8sLab | Generator::K8sLabLight => Some(FleetSpec::k8s_lab()),
            Generator::Yard | Generator::Level => Some(FleetSpec::yard()),
            Generator::Poisson
            | Generator::Lublin
            | Generator::LublinBatch
            | Generator::LublinInteractive
            | Generator::LublinTypeless => None,
        }
    }
}

impl FromStr for Generator {
    type Err = UnknownGenerator;

    fn from_str(name: &str) -> Result<Self, UnknownGenerator> {
        let known = Generator::ALL.into_iter().find(|generator| generator.name() == name);
        known.ok_or_else(|| UnknownGenerator { name: name.to_owned() })
    }
}

impl fmt::Display for Generator {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}
