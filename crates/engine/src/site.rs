//! The site: from a file of its own, or from a `slurm.conf`.

use std::path::Path;

use switchyard_inputs::site_files::{add_downtime, site_of};
use switchyard_inputs::{Error, Session, open, refuse};
use switchyard_model::{Fleet, Site};
use switchyard_workload::{SlurmConf, Workload};

use crate::setting::MachineOptions;

/// The site for these jobs, including the recorded downtime during them.
pub fn of(
    options: &MachineOptions,
    fleet: &Fleet,
    workload: &Workload,
    session: &mut Session,
) -> Result<Site, Error> {
    let (spec, conf) = (&options.spec, options.conf());
    let own = match spec.site.as_deref().map(Path::new) {
        Some(path) => Some((open::name_of(path), session.json_of(path)?)),
        None => None,
    };
    let generates_nodes = spec.nodes.is_some() || spec.procs.is_some();
    let derived = !generates_nodes && spec.fleet.is_none() && conf.is_none_or(|conf| conf.fleet().is_none());
    // --nodes and --procs make up node names, so the host lists in slurm.conf no longer describe the partitions.
    let resized = conf.filter(|conf| generates_nodes && conf.fleet().is_some());
    let spans_all = resized.is_some_and(partitions_span_all_nodes);
    let (mut site, mut notes) = site_of(conf, own, fleet, derived || spans_all)?;
    notes.extend(add_downtime(&mut site, &options.downtime, workload, fleet, derived || generates_nodes)?);
    if let Some(conf) = resized.filter(|_| !site.partitions.is_empty()) {
        if site.partitions.iter().all(|partition| partition.nodes.as_ref().is_some_and(Vec::is_empty)) {
            return refuse!(
                "--nodes and --procs replace the nodes in {}, which leaves all its partitions empty; change the NodeName and PartitionName lines in a copy of the file instead, or set Nodes=ALL",
                conf.name
            );
        }
        if spans_all {
            session.say(format!(
                "{}: its nodes are replaced by the ones on the command line, and each of its partitions includes all of them.",
                conf.name
            ));
        }
    }
    notes.into_iter().for_each(|note| session.say(note));
    Ok(site)
}

/// Whether every partition contains all the nodes that the file defines.
fn partitions_span_all_nodes(conf: &SlurmConf) -> bool {
    let Some(fleet) = conf.fleet().and_then(|spec| spec.build().ok()) else { return false };
    let (site, _) = conf.site(&fleet);
    let is_all = |nodes: &Vec<_>| nodes.len() == fleet.nodes().len();
    site.partitions.iter().all(|partition| partition.nodes.as_ref().is_none_or(is_all))
}
