//! Infers the cluster that a trace was recorded on.
//!
//! # The cluster for each kind of trace
//!
//! - **SWF:** The header's `MaxProcs`, divided among its `MaxNodes`. Without `MaxNodes`, or above 16,384, each node
//!   has 8 CPUs.
//! - **Node counts and start times:** Nodes as large as the largest request per node, enough for the recorded peak.
//! - **Node counts and GPUs, without start times:** The same nodes, enough for 80% mean GPU utilization.
//! - **GPUs without node counts:** 8-GPU nodes, enough for 80% mean GPU utilization.
//!
//! # Older scenarios
//!
//! A scenario of version 1 without a `fleet` uses simpler rules: it ignores `MaxNodes`
//! next to `MaxProcs`, and doesn't size a trace with node counts for 80%.

use switchyard_model::{
    FleetSpec, Job, NodeClass, Oracle, Resources, Shape, SharedSort, SimDuration, SimTime,
};

use crate::workload::{Row, Workload};

/// One node in fixed-point units. A job that fits k times on a node counts as 1/k of it.
const WHOLE_NODE: u64 = 1_000_000;

/// GPU jobs without node counts get nodes of this many GPUs, as most GPU clusters have.
const GPUS_PER_NODE: u32 = 8;
/// Without recorded starts, a cluster is sized for this mean GPU utilization.
const TARGET_LOAD: f64 = 0.8;
/// The page can't show more nodes than this.
const MAX_DECLARED_NODES: u32 = 16_384;

/// What the jobs of a trace used when they were recorded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RecordedUse {
    /// The peak number of nodes in use. A job that fits k times on a node counts as 1/k of each of its nodes, so that
    /// shared nodes aren't counted twice.
    pub peak_nodes: u32,
}

/// Guesses the cluster that a workload ran on. It differs from [`fleet_for`] in two cases:
///
/// - A trace in the Standard Workload Format gets the `MaxNodes` of its header.
/// - GPU jobs with node counts get enough CPUs to use all GPUs of a node if the trace has no CPU counts, and enough nodes
///   for 80% mean utilization if it has no start times.
pub fn guess_fleet(workload: &Workload) -> FleetSpec {
    let better = || declared_nodes(workload).or_else(|| for_gpu_nodes(workload));
    workload.made_for.is_none().then(better).flatten().unwrap_or_else(|| fleet_for(workload))
}

/// The nodes that an SWF header declares, unless [`fleet_for`] has as many.
pub fn declared_nodes(workload: &Workload) -> Option<FleetSpec> {
    let (procs, nodes) = (workload.declared_procs?, workload.swf.as_ref()?.nodes?);
    let mut fleet = FleetSpec::processors(procs);
    if nodes > procs.min(MAX_DECLARED_NODES)
        || nodes == fleet.classes.iter().map(|class| class.count).sum::<u32>()
    {
        return None;
    }
    let processor = FleetSpec::processors(1).classes.first()?.node;
    let (each, larger) = (procs.checked_div(nodes)?, procs % nodes);
    let classes = [("n", nodes - larger, each), ("large", larger, each + 1)].into_iter();
    let classes = classes.filter(|(_, count, _)| *count > 0);
    fleet.classes =
        classes.map(|(name, count, cpus)| NodeClass::new(name, count, processor.scaled(cpus))).collect();
    Some(fleet)
}

/// The cluster for GPU jobs with node counts, if their trace lacks CPU counts or start times.
fn for_gpu_nodes(workload: &Workload) -> Option<FleetSpec> {
    let has_starts = workload.recorded?.peak_nodes > 0;
    let mut fleet = from_jobs(workload, None);
    let class = fleet.classes.first_mut().filter(|class| class.node.gpus > 0)?;
    let shares = || workload.jobs.iter().map(|job| job.spec.shape.parts().1).filter(|share| share.gpus > 0);
    if has_starts && (class.node.gpus == 1 || shares().any(|share| share.cpus > 1)) {
        return None;
    }
    let per_gpu = |share: &Resources| Resources {
        cpus: share.cpus.div_ceil(share.gpus),
        gpus: 1,
        memory_mib: share.memory_mib.div_ceil(share.gpus.into()),
    };
    let gpus_per_node = class.node.gpus;
    class.node = shares().fold(class.node, |node, share| most(&node, &per_gpu(share).scaled(gpus_per_node)));

    let oracle = Oracle::new();
    let runs = workload.jobs.iter().map(|job| (job.spec.submit, oracle.runtime(&job.truth), job.spec.shape));
    let gpus = if has_starts {
        let recorded = runs.enumerate().filter_map(|(index, (submit, runtime, shape))| {
            Some((submit + workload.recorded(index).wait?, runtime, shape.total().gpus.into()))
        });
        u32::try_from(peak(recorded)).unwrap_or(u32::MAX)
    } else {
        gpus_for_target_load(runs)
    };
    let largest = Largest::of(workload.jobs.iter().map(|job| &job.spec.shape));
    let for_tasks = largest.task_cpus.div_ceil(class.node.cpus);
    class.count = largest.nodes.max(for_tasks).max(gpus.div_ceil(gpus_per_node));
    Some(fleet)
}

/// The cluster for GPU jobs without node counts: enough for the largest job and for the target load.
pub fn for_gpu_tasks(rows: &[Row], file: &str) -> Option<FleetSpec> {
    let uses_gpus = |row: &Row| row.spec.shape.total().gpus > 0 && !row.runtime.is_zero();
    if !rows.iter().any(uses_gpus) || rows.iter().any(|row| matches!(row.spec.shape, Shape::Nodes { .. })) {
        return None;
    }
    let tasks = || rows.iter().map(|row| row.spec.shape.parts());
    let largest = tasks().fold(Resources::cpus(1), |largest, (_, each)| most(&largest, each));
    let node = Resources { gpus: largest.gpus.max(GPUS_PER_NODE), ..largest.scaled(GPUS_PER_NODE) };
    let gpus = gpus_for_target_load(rows.iter().map(|row| (row.spec.submit, row.runtime, row.spec.shape)));
    let needs = tasks().map(|(tasks, each)| tasks.div_ceil(node.times(each).max(1)));
    Some(FleetSpec::uniform(file, needs.fold(gpus.div_ceil(node.gpus), u32::max), node))
}

/// The number of GPUs on which the jobs reach the target load. Each job is given as its submit time, runtime and shape.
fn gpus_for_target_load(jobs: impl Iterator<Item = (SimTime, SimDuration, Shape)>) -> u32 {
    let (mut gpu_secs, mut first, mut last) = (0.0, SimTime::MAX, SimTime::ZERO);
    for (submit, runtime, shape) in jobs {
        gpu_secs += f64::from(shape.total().gpus) * runtime.as_secs_f64();
        (first, last) = (first.min(submit), last.max(submit + runtime));
    }
    (gpu_secs / last.since(first).as_secs_f64().max(1.0) / TARGET_LOAD).min(1e6) as u32
}

/// The cluster of a link or a version 1 scenario that names none, and the one that [`scale_to`](crate::scale_to) scales from.
/// They depend on these rules, so improvements go in [`guess_fleet`].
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
pub fn from_jobs(workload: &Workload, declared_procs: Option<u32>) -> FleetSpec {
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
pub fn recorded_use(rows: &[Row]) -> RecordedUse {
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

/// The peak concurrent usage of runs given as (start, duration, share).
pub fn peak(runs: impl Iterator<Item = (SimTime, SimDuration, u64)>) -> u64 {
    let mut changes = Vec::new();
    for (start, runtime, share) in runs.filter(|(_, runtime, _)| !runtime.is_zero()) {
        changes.extend([(start, true, share), (start + runtime, false, share)]);
    }
    changes.shared_sort(); // at one instant, ends (false) come before starts
    let (mut used, mut peak) = (0u64, 0u64);
    for (_, starts, share) in changes {
        used = if starts { used.saturating_add(share) } else { used.saturating_sub(share) };
        peak = peak.max(used);
    }
    peak
}
