//! Named clusters, and clusters that are sized to fit a workload.

use std::path::Path;

use switchyard_fabric::Hardware;
pub use switchyard_format::described;
use switchyard_inputs::{Error, Session, open, refuse};
use switchyard_model::{FleetSpec, Shape};
pub use switchyard_settings::job_changes::AMPLE_MEMORY_MIB;
use switchyard_site::read_fleet_yaml;
use switchyard_traces::{FileKind, classify};
use switchyard_workload::{Workload, guess_fleet};

/// The name of the page's built-in cluster.
pub const YARD: &str = "yard";

/// The cluster that is sized to fit the workload, with `spares` more nodes.
pub fn sized_for(workload: &Workload, hardware: Option<&Hardware>, spares: u32) -> Result<FleetSpec, Error> {
    let Some(hardware) = hardware else {
        let mut spec = guess_fleet(workload);
        if let Some(class) = spec.classes.last_mut() {
            class.count = class.count.saturating_add(spares);
        }
        return Ok(spec);
    };
    let (gpus, cpus) = (hardware.node.gpus, hardware.node.cpus);
    let nodes_of = |shape: Shape| match shape {
        Shape::Nodes { nodes, .. } => nodes,
        Shape::Tasks { .. } => shape.total().gpus.div_ceil(gpus).max(shape.total().cpus.div_ceil(cpus)),
    };
    let largest = workload.jobs.iter().map(|job| nodes_of(job.spec.shape)).max().unwrap_or(1);
    // The usual size leaves room for other jobs, which would only count as idle next to a single one.
    let nodes =
        if workload.jobs.len() == 1 { largest } else { largest.max(gpus_of(workload).div_ceil(gpus)) };
    Ok(hardware.fleet(nodes.saturating_add(spares))?)
}

/// Looks up a built-in cluster by name, or reads a cluster description file.
pub fn named(name: &Path, session: &Session) -> Result<FleetSpec, Error> {
    if let Some(spec) = name.to_str().and_then(FleetSpec::named) {
        return Ok(spec);
    }
    if name.as_os_str() != "-" && !session.exists(name) {
        return refuse!(
            "unknown cluster \"{}\"; use one of {}, or the path of a cluster description file",
            name.display(),
            FleetSpec::NAMES.join(", ")
        );
    }
    let (file, text) = (open::name_of(name), session.text_of(name)?);
    // A file with a mistake may not be recognized, but it still needs the right reader's error.
    let is_yaml = classify(&file, &text) == Ok(FileKind::FleetYaml)
        || name.extension().is_some_and(|own| own == "yaml" || own == "yml");
    open::parse_as(&file, &text, &[FileKind::FleetYaml, FileKind::FleetJson], || match is_yaml {
        true => Ok(read_fleet_yaml(&file, &text)?),
        false => open::json_in(&file, &text),
    })
}

/// The number of CPUs that the workload declares, or else the number estimated from its jobs.
pub fn procs_of(workload: &Workload) -> u32 {
    workload.declared_procs.unwrap_or_else(|| processors(&guess_fleet(workload)))
}

/// The number of GPUs in the cluster that is sized to fit the workload.
pub fn gpus_of(workload: &Workload) -> u32 {
    let classes = guess_fleet(workload).classes;
    classes.iter().fold(0, |all: u32, class| all.saturating_add(class.node.scaled(class.count).gpus))
}

/// The cluster's total number of CPUs.
pub fn processors(spec: &FleetSpec) -> u32 {
    spec.classes.iter().fold(0, |all: u32, class| all.saturating_add(class.node.scaled(class.count).cpus))
}
