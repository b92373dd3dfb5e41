//! How the scheduler is configured: what a `KubeSchedulerConfiguration` says, and how long its work takes.

use serde::{Deserialize, Serialize};
use switchyard_model::SimDuration;

use crate::Resource;

/// The most points that the shape of [`Strategy::RequestedToCapacityRatio`] may have.
pub const SHAPE_POINTS_MAX: usize = 8;

/// What scoring and binding add to an attempt; measured like [`Profile::attempt_micros`].
const SUCCESS_MICROS: u64 = 3_500;

/// A score plugin.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the names are those of Kubernetes")]
pub enum Plugin {
    TaintToleration,
    NodeAffinity,
    NodeResourcesFit,
    PodTopologySpread,
    InterPodAffinity,
    NodeResourcesBalancedAllocation,
    /// Nodes hold no images here, so it gives 0.
    ImageLocality,
}

impl Plugin {
    /// In the order of [`Profile::weights`].
    pub const ALL: [Plugin; 7] = [
        Plugin::TaintToleration,
        Plugin::NodeAffinity,
        Plugin::NodeResourcesFit,
        Plugin::PodTopologySpread,
        Plugin::InterPodAffinity,
        Plugin::NodeResourcesBalancedAllocation,
        Plugin::ImageLocality,
    ];

    /// As a configuration names it.
    pub const fn name(self) -> &'static str {
        match self {
            Plugin::TaintToleration => "TaintToleration",
            Plugin::NodeAffinity => "NodeAffinity",
            Plugin::NodeResourcesFit => "NodeResourcesFit",
            Plugin::PodTopologySpread => "PodTopologySpread",
            Plugin::InterPodAffinity => "InterPodAffinity",
            Plugin::NodeResourcesBalancedAllocation => "NodeResourcesBalancedAllocation",
            Plugin::ImageLocality => "ImageLocality",
        }
    }
}

/// The scoring strategy of `NodeResourcesFit`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Strategy {
    /// The emptier the node is with the pod, the better.
    LeastAllocated,
    /// The fuller, the better.
    MostAllocated,
    /// By a line through these points of utilisation (0 to 100, ascending) and score (0 to 10). A shorter shape repeats its last point.
    RequestedToCapacityRatio([(u8, u8); SHAPE_POINTS_MAX]),
}

/// The weights of CPU, memory and GPUs; 0 leaves one out.
pub type ResourceWeights = [u16; 3];

/// A scheduler's settings. The default is kube-scheduler 1.34 as it is installed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Profile {
    /// Of each of [`Plugin::ALL`]; 0 switches its score off.
    pub weights: [u16; 7],
    /// How `NodeResourcesFit` scores.
    pub strategy: Strategy,
    /// What it scores.
    pub resources: ResourceWeights,
    /// Whether `NodeResourcesBalancedAllocation` looks at CPU, memory and GPUs.
    pub balanced: [bool; 3],
    /// `hardPodAffinityWeight`.
    pub hard_affinity_weight: u8,
    /// `percentageOfNodesToScore`; 0 lets it follow the size of the cluster.
    pub percentage_of_nodes: u8,
    /// `podInitialBackoffSeconds`.
    pub initial_backoff_secs: u32,
    /// `podMaxBackoffSeconds`.
    pub max_backoff_secs: u32,
    /// `--pod-max-in-unschedulable-pods-duration`: a pod that no event wakes is tried again after this long.
    pub max_unschedulable_secs: u32,
    /// The feature `SchedulerPopFromBackoffQ`, on since 1.33: an idle scheduler doesn't wait for a backoff to end.
    pub pops_from_backoff: bool,
    /// Whether `DefaultPreemption` is on.
    pub preemption: bool,
    /// How long an attempt takes that finds no node. The default was measured on kube-scheduler 1.34.3 with 26 nodes.
    pub attempt_micros: u32,
    /// The workload runs so many times faster than the scheduler's clock, as in a compressed replay on a real control plane.
    pub speed: u16,
    /// Of the stream that breaks ties.
    pub seed: u64,
}

impl Default for Profile {
    fn default() -> Profile {
        Profile {
            weights: [3, 2, 1, 2, 2, 1, 1],
            strategy: Strategy::LeastAllocated,
            resources: [1, 1, 0],
            balanced: [true, true, false],
            hard_affinity_weight: 1,
            percentage_of_nodes: 0,
            initial_backoff_secs: 1,
            max_backoff_secs: 10,
            max_unschedulable_secs: 300,
            pops_from_backoff: true,
            preemption: true,
            attempt_micros: 1_500,
            speed: 1,
            seed: 0,
        }
    }
}

impl Profile {
    /// Bin packing as people configure it: `MostAllocated` with GPUs 5 : CPU 1 : memory 1, that plugin's weight 5, and no balancing.
    pub fn bin_packing() -> Profile {
        let mut profile =
            Profile { strategy: Strategy::MostAllocated, resources: [1, 1, 5], ..Profile::default() };
        profile.weights[Plugin::NodeResourcesFit as usize] = 5;
        profile.weights[Plugin::NodeResourcesBalancedAllocation as usize] = 0;
        profile
    }

    /// The resources that `NodeResourcesFit` scores, with their weights.
    pub(crate) fn scored_resources(&self) -> impl Iterator<Item = (Resource, u64)> {
        Resource::ALL.into_iter().zip(self.resources.map(u64::from)).filter(|(_, weight)| *weight > 0)
    }

    /// A length on the scheduler's clock, on the workload's.
    pub fn scaled(&self, length: SimDuration) -> SimDuration {
        length.saturating_mul(self.speed.max(1).into())
    }

    pub(crate) fn seconds(&self, secs: u32) -> SimDuration {
        self.scaled(SimDuration::from_secs(secs.into()))
    }

    /// How long the scheduler is busy with one pod.
    pub(crate) fn attempt_time(&self, succeeds: bool) -> SimDuration {
        self.scaled(SimDuration::from_micros(
            u64::from(self.attempt_micros.max(1)) + if succeeds { SUCCESS_MICROS } else { 0 },
        ))
    }

    /// How many feasible nodes end the search (`numFeasibleNodesToFind`).
    pub(crate) fn nodes_to_find(&self, nodes: usize) -> usize {
        let percentage = match self.percentage_of_nodes {
            0 => 50usize.saturating_sub(nodes / 125).max(5),
            given => given.into(),
        };
        (nodes * percentage / 100).max(100).min(nodes)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The manual's figures: half of a small cluster, a tenth of 5,000 nodes, never below 5 % or 100 nodes.
    #[test]
    fn large_clusters_are_sampled() {
        let found = [26, 150, 1000, 5000, 20_000].map(|nodes| Profile::default().nodes_to_find(nodes));
        assert_eq!(found, [26, 100, 420, 500, 1000]);
        assert_eq!(Profile { percentage_of_nodes: 100, ..Profile::default() }.nodes_to_find(5000), 5000);
    }
}
