//! The scheduler's configuration: the settings of a `KubeSchedulerConfiguration`, and how long each attempt takes.

use serde::{Deserialize, Serialize};
use switchyard_model::SimDuration;

use crate::Resource;

/// The maximum number of points in the shape of [`Strategy::RequestedToCapacityRatio`].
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
    /// Always scores 0, because container images are not modeled.
    ImageLocality,
}

impl Plugin {
    /// All score plugins, in the order of [`Profile::weights`].
    pub const ALL: [Plugin; 7] = [
        Plugin::TaintToleration,
        Plugin::NodeAffinity,
        Plugin::NodeResourcesFit,
        Plugin::PodTopologySpread,
        Plugin::InterPodAffinity,
        Plugin::NodeResourcesBalancedAllocation,
        Plugin::ImageLocality,
    ];

    /// The plugin's name in a `KubeSchedulerConfiguration`.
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
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
pub enum Strategy {
    /// Prefers the nodes that would be emptiest with the pod, which spreads pods out.
    LeastAllocated,
    /// Prefers the nodes that would be fullest with the pod, which packs pods together.
    MostAllocated,
    /// Interpolates linearly between `(utilization, score)` points. Utilization is 0 to 100 and must ascend, and scores are
    /// 0 to 10. To use fewer points, repeat the last one.
    RequestedToCapacityRatio([(u8, u8); SHAPE_POINTS_MAX]),
}

/// The weights of CPU, memory and GPUs, in that order. A weight of 0 excludes the resource.
pub type ResourceWeights = [u16; 3];

/// A scheduler's settings. The default matches an unmodified kube-scheduler 1.34.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(default, deny_unknown_fields)]
pub struct Profile {
    /// The weight of each plugin in [`Plugin::ALL`]. A weight of 0 disables the plugin's score.
    #[cfg_attr(
        feature = "schemars",
        schemars(
            description = "The weights of TaintToleration, NodeAffinity, NodeResourcesFit, PodTopologySpread, InterPodAffinity, NodeResourcesBalancedAllocation and ImageLocality."
        )
    )]
    pub weights: [u16; 7],
    /// The scoring strategy of `NodeResourcesFit`.
    pub strategy: Strategy,
    /// The weight of each resource in the score of `NodeResourcesFit`.
    pub resources: ResourceWeights,
    /// Whether `NodeResourcesBalancedAllocation` considers CPU, memory and GPUs, in that order.
    pub balanced: [bool; 3],
    /// The weight with which an existing pod's required affinity attracts matching pods (`hardPodAffinityWeight`).
    pub hard_affinity_weight: u8,
    /// The search stops once this percentage of all nodes, and at least 100, is found feasible (`percentageOfNodesToScore`).
    /// With 0, the percentage depends on the size of the cluster.
    pub percentage_of_nodes: u8,
    /// A pod's backoff after its first failed attempt, in seconds (`podInitialBackoffSeconds`).
    pub initial_backoff_secs: u32,
    /// A pod's maximum backoff, in seconds (`podMaxBackoffSeconds`).
    pub max_backoff_secs: u32,
    /// An unschedulable pod is retried after this many seconds, even if no event wakes it
    /// (`--pod-max-in-unschedulable-pods-duration`).
    pub max_unschedulable_secs: u32,
    /// Whether an idle scheduler tries pods before their backoff ends. This is the feature gate `SchedulerPopFromBackoffQ`,
    /// which is enabled by default since 1.33.
    pub pops_from_backoff: bool,
    /// Whether the `DefaultPreemption` plugin is enabled.
    pub preemption: bool,
    /// The duration of an attempt that finds no node, in microseconds. The default was measured on kube-scheduler 1.34.3
    /// with 26 nodes.
    pub attempt_micros: u32,
    /// How many times faster the workload's clock runs than the scheduler's, as in a time-compressed replay on a real
    /// control plane.
    pub speed: u16,
    /// The seed for random choices, such as breaking ties between nodes.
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
    /// A typical bin-packing profile. `NodeResourcesFit` has weight 5 and uses `MostAllocated`, with weight 5 for GPUs and 1
    /// for CPU and memory. `NodeResourcesBalancedAllocation` is disabled.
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

    /// Converts a duration from the scheduler's clock to the workload's. See [`speed`](Self::speed).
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
