//! Completes the size of jobs whose trace only says how many GPUs, or how many nodes, they need.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{Fleet, JobSpec, Resources, Shape, Site};

use crate::report::{ChangeKind, Place, Report};
use crate::workload::Workload;

/// Each size of node with how many there are.
type NodeSizes = Vec<(Resources, u32)>;

/// Puts each job that has [`fewest_nodes`](switchyard_model::JobOptions::fewest_nodes) on as few nodes as its partition allows, and removes the option.
///
/// A job's nodes all get the same share, so a request that doesn't divide evenly is rounded up. A job that is too large for
/// the cluster keeps its tasks.
///
/// A job with only a node count requests the CPUs of its partition's smallest node. Loads and the Kubernetes schedulers
/// go by requests, and know nothing of exclusive nodes.
pub fn pack_on_fewest_nodes(workload: &mut Workload, fleet: &Fleet, site: &Site, report: &mut Report) {
    let mut sizes: BTreeMap<Option<Arc<str>>, NodeSizes> = BTreeMap::new();
    let mut has_packed = false;
    for job in workload.jobs.iter_mut().filter(|job| job.spec.terms.options.fewest_nodes) {
        let spec = Arc::make_mut(&mut job.spec);
        spec.terms.options.fewest_nodes = false;
        let Shape::Tasks { tasks, per_task } = spec.shape else { continue };
        let partition = &spec.terms.partition;
        let sizes =
            sizes.entry(partition.clone()).or_insert_with(|| node_sizes(fleet, site, partition.as_deref()));
        let Some(nodes) = fewest_nodes(sizes, tasks, &per_task) else { continue };
        spec.shape = Shape::Nodes { nodes, per_node: per_task.scaled(tasks.div_ceil(nodes)) };
        has_packed |= tasks > 1;
        if !tasks.is_multiple_of(nodes) {
            report.changed.add(ChangeKind::UnevenNodes, Place::Job(spec.id));
        }
    }
    for job in workload.jobs.iter_mut().filter(|job| has_only_node_count(&job.spec)) {
        let spec = Arc::make_mut(&mut job.spec);
        let partition = &spec.terms.partition;
        let sizes =
            sizes.entry(partition.clone()).or_insert_with(|| node_sizes(fleet, site, partition.as_deref()));
        if let Shape::Nodes { per_node, .. } = &mut spec.shape {
            per_node.cpus = sizes.iter().map(|(size, _)| size.cpus).min().unwrap_or(1).max(1);
        }
    }
    if has_packed {
        let note = "The trace has no node counts, so each job's GPUs go on the fewest nodes that hold them.";
        report.notes.push(note.to_owned());
    }
}

/// Whether the job takes whole nodes, without saying how large they are.
pub const fn has_only_node_count(spec: &JobSpec) -> bool {
    spec.terms.exclusive
        && matches!(spec.shape, Shape::Nodes { per_node: Resources { cpus: 1, gpus: 0, .. }, .. })
}

fn node_sizes(fleet: &Fleet, site: &Site, partition: Option<&str>) -> NodeSizes {
    let named = site.partitions.iter().find(|one| Some(&*one.name) == partition);
    let partition = named.or(site.partitions.iter().find(|one| one.default)).or(site.partitions.first());
    let capacities: Vec<Resources> = match partition.and_then(|partition| partition.nodes.as_ref()) {
        Some(nodes) => nodes.iter().filter_map(|id| fleet.node(*id)).map(|node| node.capacity).collect(),
        None => fleet.nodes().iter().map(|node| node.capacity).collect(),
    };
    let mut sizes = NodeSizes::new();
    for capacity in capacities {
        match sizes.iter_mut().find(|(size, _)| *size == capacity) {
            Some((_, count)) => *count += 1,
            None => sizes.push((capacity, 1)),
        }
    }
    sizes
}

fn fewest_nodes(sizes: &NodeSizes, tasks: u32, per_task: &Resources) -> Option<u32> {
    let rooms = || sizes.iter().map(|(size, count)| (size.times(per_task), *count));
    let nodes_with =
        |room: u32| rooms().filter(|(other, _)| *other >= room).map(|(_, count)| count).sum::<u32>();
    let possible = rooms().filter(|&(room, _)| room > 0 && tasks.div_ceil(room) <= nodes_with(room));
    possible.map(|(room, _)| tasks.div_ceil(room).max(1)).min()
}
