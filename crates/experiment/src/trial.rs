//! The figures of one policy on one workload.

use switchyard_scheduler::metrics::{Curves, Row};
use switchyard_scheduler::{Run, SlowdownRule, Summary, SummaryOptions, UtilisationOf};

/// What came of a run.
#[derive(Debug)]
pub struct Trial {
    pub summary: Summary,
    /// Where the fleet has GPUs.
    pub gpu_utilisation: Option<f64>,
    /// Why the first job that never started didn't.
    pub never: Option<String>,
    /// Where they are asked for.
    pub metrics: Vec<Row>,
    /// Where they are asked for.
    pub curves: Option<Curves>,
    pub pod_hours: PodHours,
}

/// GPU-hours that tell schedulers of pods apart.
#[derive(Clone, Copy, Debug, Default)]
pub struct PodHours {
    /// Whether the run was replayed pod by pod. A comparison shows these hours if any of its runs was.
    pub is_by_pod: bool,
    pub stranded: f64,
    pub lost: f64,
}

impl Trial {
    /// With the usual figures alone.
    pub fn of(run: &Run, slowdown: SlowdownRule) -> Trial {
        let summary = |utilisation| Summary::of(run, SummaryOptions { slowdown, utilisation });
        Trial {
            summary: summary(UtilisationOf::Cpus),
            gpu_utilisation: (run.capacity.gpus > 0).then(|| summary(UtilisationOf::Gpus).utilisation),
            never: None,
            metrics: Vec::new(),
            curves: None,
            pod_hours: PodHours::default(),
        }
    }
}
