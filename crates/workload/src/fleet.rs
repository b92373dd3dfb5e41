//! Infers the cluster that a trace was recorded on.

use switchyard_model::{FleetSpec, Job, NodeClass, Resources, Shape, SimDuration, SimTime};

use crate::workload::{Row, Workload};

/// A node in the arithmetic of shares: a job that needs a k-th of a node counts 1/k of it.
const WHOLE_NODE: u64 = 1_000_000;

/// What the jobs of a trace used when they were recorded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RecordedUse {
    /// The peak number of nodes in use. A job that fits k times on a node counts as 1/k of each of its nodes, so that
    /// shared nodes aren't counted twice.
    pub peak_nodes: u32,
}

/// Infers the cluster that a workload ran on.
///
/// - For generated jobs, it is the cluster that the generator targets ([`Workload::made_for`]), if any.
/// - For jobs that request processors anywhere (the Standard Workload Format), it has as many processors as the header
///   declares (`MaxProcs`, or else `MaxNodes`), or else as the largest job requests. [`FleetSpec::processors`] divides
///   them into nodes.
/// - For jobs that request nodes (sacct), it has identical nodes, each with the most CPUs, GPUs and memory that any job
///   requests per node. There are enough for the largest job and for the recorded peak ([`RecordedUse::peak_nodes`]).
pub fn fleet_for(workload: &Workload) -> FleetSpec {
    match &workload.made_for {
        Some(fleet) => fleet.clone(),
        None => from_jobs(workload, workload.declared_procs),
    }
}

/// The cluster that is derived from the jobs and these processors alone.
pub(crate) fn from_jobs(workload: &Workload, declared_procs: Option<u32>) -> FleetSpec {
    let largest = Largest::of(workload.jobs.iter().map(|job: &Job| &job.spec.shape));
    if largest.nodes == 0 {
        return FleetSpec::processors(declared_procs.unwrap_or(largest.task_cpus).max(1));
    }
    let node = Resources { cpus: largest.node.cpus.max(1), ..largest.node };
    let for_tasks = largest.task_cpus.div_ceil(node.cpus);
    let peak = workload.recorded.map_or(0, |recorded| recorded.peak_nodes);
    let class = NodeClass::new("n", largest.nodes.max(for_tasks).max(peak), node);
    FleetSpec::of(&workload.name, vec![class])
}

/// The largest requests of a workload, each resource by itself.
#[derive(Debug, Default)]
struct Largest {
    nodes: u32,
    node: Resources,
    task_cpus: u32,
}

impl Largest {
    fn of<'a>(shapes: impl Iterator<Item = &'a Shape>) -> Largest {
        let mut largest = Largest::default();
        for shape in shapes {
            match shape {
                Shape::Nodes { nodes, per_node } => {
                    largest.nodes = largest.nodes.max(*nodes);
                    largest.node = most(&largest.node, per_node);
                }
                Shape::Tasks { .. } => largest.task_cpus = largest.task_cpus.max(shape.total().cpus),
            }
        }
        largest
    }
}

fn most(a: &Resources, b: &Resources) -> Resources {
    Resources {
        cpus: a.cpus.max(b.cpus),
        gpus: a.gpus.max(b.gpus),
        memory_mib: a.memory_mib.max(b.memory_mib),
    }
}

/// The peak of what `rows` used while they ran, as far as they say when they started. A job occupies [start, end).
pub(crate) fn recorded_use(rows: &[Row]) -> RecordedUse {
    let node = Largest::of(rows.iter().map(|row| &row.spec.shape)).node;
    let peak = peak(rows.iter().filter_map(|row| {
        let Shape::Nodes { nodes, per_node } = &row.spec.shape else { return None };
        let fits = u64::from(node.times(per_node).max(1));
        Some((row.start?, row.runtime, WHOLE_NODE.div_ceil(fits) * u64::from(*nodes)))
    }));
    // The shares are rounded up by less than a millionth each; don't add a node for that.
    let nodes = peak.saturating_sub(WHOLE_NODE / 100).div_ceil(WHOLE_NODE);
    RecordedUse { peak_nodes: u32::try_from(nodes).unwrap_or(u32::MAX) }
}

/// The most that runs held at once, each given by its start, its length and its share.
pub(crate) fn peak(runs: impl Iterator<Item = (SimTime, SimDuration, u64)>) -> u64 {
    let mut changes = Vec::new();
    for (start, runtime, share) in runs.filter(|(_, runtime, _)| !runtime.is_zero()) {
        changes.extend([(start, true, share), (start + runtime, false, share)]);
    }
    changes.sort(); // at one instant, ends (false) come before starts
    let (mut used, mut peak) = (0u64, 0u64);
    for (_, starts, share) in changes {
        used = if starts { used.saturating_add(share) } else { used.saturating_sub(share) };
        peak = peak.max(used);
    }
    peak
}
