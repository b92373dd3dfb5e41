//! Adds or removes pods until their total request is a given multiple of a cluster's GPU capacity.

use rand::RngExt as _;
use rand::seq::SliceRandom as _;
use switchyard_model::{PodRecord, SharedSort, Stream, stream};
use thiserror::Error;

/// The reason that a list of pods can't be scaled to a demand.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum InflateError {
    /// No pod requests a GPU, so no number of them reaches the demand.
    #[error("no pod requests a GPU, so GPU demand can't be increased")]
    NoGpuPods,
    /// The cluster has no GPUs.
    #[error("the nodes have no GPUs, so GPU demand can't be set")]
    NoGpus,
    /// The demand is invalid, or so large that the pods wouldn't fit in memory.
    #[error(
        "a demand of {demand} times the cluster's GPU capacity is out of range; use a value above 0 and at most {DEMAND_MAX}"
    )]
    Demand {
        /// The requested demand.
        demand: String,
    },
}

/// The maximum demand, as a multiple of the cluster's GPU capacity.
pub const DEMAND_MAX: u32 = 100;

/// Scales `pods` to a total GPU request of `demand` times `capacity_gpu_milli`, keeping their order.
///
/// This follows the published experiments, which shuffle the pods first ([`shuffled`]). If the demand is too low, pods
/// are sampled with replacement and appended until the next one would exceed the target. If it is too high, random pods
/// are removed. A copy is named after its original, followed by `-clone-` and a number.
///
/// # Errors
/// When no pod asks for a GPU, there are no GPUs, or the demand is not in (0, [`DEMAND_MAX`]].
pub fn inflate(
    pods: &[PodRecord],
    capacity_gpu_milli: u64,
    demand: f64,
    seed: u64,
) -> Result<Vec<PodRecord>, InflateError> {
    if !(demand > 0.0 && demand <= f64::from(DEMAND_MAX)) {
        return Err(InflateError::Demand { demand: demand.to_string() });
    }
    if capacity_gpu_milli == 0 {
        return Err(InflateError::NoGpus);
    }
    let asked: u64 = pods.iter().map(PodRecord::total_gpu_milli).sum();
    if asked == 0 {
        return Err(InflateError::NoGpuPods);
    }
    let target = (demand * capacity_gpu_milli as f64) as u64;
    let chance = stream(seed, "pods inflate");
    let mut all = pods.to_vec();
    if asked > target {
        drop_pods(&mut all, asked - target, chance);
    } else {
        add_pods(&mut all, target - asked, chance);
    }
    Ok(all)
}

/// Removes random pods until they add up to at least `too_much` milli-GPUs.
fn drop_pods(pods: &mut Vec<PodRecord>, too_much: u64, mut chance: Stream) {
    let mut dropped = 0;
    while dropped < too_much && !pods.is_empty() {
        dropped += pods.remove(chance.random_range(0..pods.len() as u32) as usize).total_gpu_milli();
    }
}

/// Adds copies of random pods, up to `missing` milli-GPUs.
fn add_pods(pods: &mut Vec<PodRecord>, missing: u64, mut chance: Stream) {
    let mut originals = pods.clone();
    originals.shared_sort_by(|a, b| a.name.cmp(&b.name)); // the order of the file shall not matter
    let mut added = 0;
    for number in 0u64.. {
        let Some(drawn) = originals.get(chance.random_range(0..originals.len() as u32) as usize) else {
            break;
        };
        added += drawn.total_gpu_milli();
        if added > missing {
            break;
        }
        pods.push(PodRecord { name: format!("{}-clone-{number}", drawn.name).into(), ..drawn.clone() });
    }
}

/// The pods in a random order that depends on the seed and their names alone.
pub fn shuffled(pods: &[PodRecord], seed: u64) -> Vec<PodRecord> {
    let mut all = pods.to_vec();
    all.shared_sort_by(|a, b| a.name.cmp(&b.name));
    all.shuffle(&mut stream(seed, "pods order"));
    all
}
