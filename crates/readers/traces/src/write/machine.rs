//! Detects when a format can't store the cluster, so that reading the file would derive a different one.

use switchyard_model::{FleetSpec, Resources};
use switchyard_workload::{Workload, fleet_for, from_jobs};

use super::WriteFormat;

/// The command-line options that restore the cluster, or `None` if the file is enough.
pub(super) fn lost(workload: &Workload, format: WriteFormat) -> Option<String> {
    let own = fleet_for(workload);
    match format {
        WriteFormat::Json => None,
        WriteFormat::Csv => (from_jobs(workload, None) != own).then(|| options(&own)),
        WriteFormat::Swf => {
            let largest = workload.jobs.iter().map(|job| job.spec.shape.total().cpus).max().unwrap_or(0);
            let procs = processors(&own);
            (workload.declared_procs.unwrap_or(largest) != procs).then(|| format!("--procs {procs}"))
        }
    }
}

fn processors(fleet: &FleetSpec) -> u32 {
    fleet.classes.iter().fold(0, |all: u32, class| all.saturating_add(class.node.scaled(class.count).cpus))
}

fn options(fleet: &FleetSpec) -> String {
    if FleetSpec::named(&fleet.name).as_ref() == Some(fleet) {
        return format!("--fleet {}", fleet.name);
    }
    match fleet.classes.as_slice() {
        [one] if one.node.gpus > 0 => {
            let Resources { cpus, gpus, .. } = one.node;
            format!("--nodes {} --cpus {cpus} --gpus {gpus}", one.count)
        }
        [one] => format!("--nodes {} --cpus {}", one.count, one.node.cpus),
        _ => format!("--procs {}", processors(fleet)),
    }
}
