//! The hardware model: files, hand-checked cases, published measurements, and properties.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, missing_docs)]

mod faults;
mod files;
mod measured;
mod mig;
mod order;
mod profiles;
mod speed;

use std::ops::Range;

use switchyard_fabric::{Effect, Fabric, Hardware, Profile};
use switchyard_model::{
    GpuSet, JobId, JobSpec, NodeId, NodeShare, Placement, Resources, Shape, SimDuration, SimTime,
};

const JOB: JobId = JobId(1);

fn fabric(hardware: &str, nodes: u32) -> Fabric {
    let hardware: Hardware = hardware.parse().unwrap();
    Fabric::new(&hardware, &hardware.fleet(nodes).unwrap().build().unwrap()).unwrap()
}

/// The same GPUs on each of some nodes.
fn on(nodes: impl IntoIterator<Item = u32>, gpus: Range<u32>) -> Placement {
    let gpus = GpuSet::first(gpus.end).minus(GpuSet::first(gpus.start));
    Placement(
        nodes
            .into_iter()
            .map(|node| NodeShare { node: NodeId(node), cpus: 1, memory_mib: 0, gpus })
            .collect(),
    )
}

fn spec(id: u64, gpus: u32) -> JobSpec {
    let shape = Shape::Tasks { tasks: 1, per_task: Resources { cpus: 1, gpus, memory_mib: 0 } };
    JobSpec::new(JobId(id), SimTime::ZERO, SimDuration::from_secs(60), shape)
}

/// An empty `profile` is no profile.
fn start(fabric: &mut Fabric, id: u64, profile: &str, placement: &Placement) {
    let profile = (!profile.is_empty()).then(|| profile.parse::<Profile>().unwrap());
    fabric.start(&spec(id, placement.total().gpus), profile, placement);
}

fn changes(fabric: &mut Fabric) -> Vec<(u64, Effect)> {
    std::iter::from_fn(|| fabric.next_change()).map(|(job, effect)| (job.0, effect)).collect()
}

/// The step of job 1, in seconds to three decimals.
fn step(fabric: &Fabric) -> String {
    format!("{:.3}", fabric.traffic(JOB).unwrap().now.total())
}

/// The bottleneck of job 1.
fn blamed(fabric: &Fabric) -> String {
    let bottleneck = fabric.traffic(JOB).unwrap().bottleneck;
    bottleneck.map_or_else(String::new, |found| format!("{}: {}", found.title, found.detail))
}
