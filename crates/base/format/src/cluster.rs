//! The size of a cluster, and amounts of its main resource.

use switchyard_model::{Fleet, Resources};

use crate::counted;

/// Summarizes a cluster, as in `16 nodes, 128 CPUs, 32 GPUs`.
pub fn described(fleet: &Fleet) -> String {
    let all = fleet.capacity();
    [counted(fleet.nodes().len(), "node"), counted(all.cpus, "CPU"), counted(all.gpus, "GPU")].join(", ")
}

/// The cluster's main resource: `GPU`, or `CPU` if it has no GPUs.
pub fn unit(fleet: &Fleet) -> &'static str {
    if fleet.has_gpus() { "GPU" } else { "CPU" }
}

/// How much of the main resource `resources` contains.
pub fn units_of(fleet: &Fleet, resources: &Resources) -> u32 {
    if fleet.has_gpus() { resources.gpus } else { resources.cpus }
}

/// `39% of the GPU-hours`: the share of the requested work that time limits cut off.
pub fn cut_off_share(share: f64, fleet: &Fleet) -> String {
    let share = match share * 100.0 {
        ..0.1 => "less than 0.1%".to_owned(),
        percent @ 9.95..99.5 => format!("{percent:.0}%"),
        percent => format!("{percent:.1}%"),
    };
    format!("{share} of the {}-hours", unit(fleet))
}
