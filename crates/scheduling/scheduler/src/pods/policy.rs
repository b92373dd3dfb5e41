//! The placement policies for pods, by name.

use std::fmt;

use serde::{Deserialize, Serialize};
use thiserror::Error;

/// Which node, and which of its GPUs, a pod gets.
///
/// Each policy gives every node that the pod fits on a score and takes the highest. These are the six policies in the
/// FGD paper's evaluation, as its simulator computes them: scores are integers, rounded toward zero, and the first node
/// in the order of [`Ties`](super::Ties) wins a tie. A fractional request goes to the fullest GPU that fits it, unless
/// the policy says otherwise; whole GPUs are the first free ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum PodPolicy {
    /// Any node that fits, and any of its GPUs.
    Random,
    /// Prefers nodes with little capacity left. The score is 100 (1 - d), where d is half the dot product of the
    /// request and the free CPU and GPU, both as fractions of the largest node. This is the Tetris alignment score with
    /// its sign reversed, as in the paper's simulator.
    DotProd,
    /// Keeps pods of the same kind (fractional GPU, 1 GPU, 2 GPUs, and so on) together, so that they pack well. It
    /// prefers nodes with only this kind, then nodes with this kind and others, then nodes without GPU pods, and then
    /// the rest. Within each group, it prefers the fuller node.
    Clustering,
    /// Prefers partly used GPUs (fullest first), then free GPUs on nodes in use (fewest first), and then idle nodes
    /// (smallest first).
    Packing,
    /// Prefers the node with the least capacity left afterward. CPU and GPU count equally, both as fractions of the
    /// largest node.
    BestFit,
    /// Fragmentation gradient descent: prefers the node where the GPU capacity that typical pods can't use grows least
    /// or falls most. The score is 100 times a sigmoid of the decrease, in GPUs. A fractional request is tried on every
    /// GPU that fits it, and the first best one wins.
    Fgd,
}

/// The error for an unknown pod policy name.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("unknown pod policy \"{name}\"; choose one of {}", PodPolicy::NAMES.join(", "))]
pub struct UnknownPodPolicy {
    /// The name that was given.
    pub name: String,
}

impl PodPolicy {
    /// Every pod policy.
    pub const ALL: [PodPolicy; 6] = [
        PodPolicy::Random,
        PodPolicy::DotProd,
        PodPolicy::Clustering,
        PodPolicy::Packing,
        PodPolicy::BestFit,
        PodPolicy::Fgd,
    ];

    /// The policies' names, in the order of `ALL`.
    pub const NAMES: [&str; 6] = ["random", "dotprod", "clustering", "packing", "bestfit", "fgd"];

    /// Looks up a policy by name.
    ///
    /// # Errors
    /// When the name is none of [`PodPolicy::NAMES`].
    pub fn named(name: &str) -> Result<PodPolicy, UnknownPodPolicy> {
        let named = PodPolicy::ALL.into_iter().find(|policy| policy.name() == name);
        named.ok_or_else(|| UnknownPodPolicy { name: name.to_owned() })
    }

    /// The policy's name.
    pub const fn name(self) -> &'static str {
        PodPolicy::NAMES[self as usize]
    }
}

impl fmt::Display for PodPolicy {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}
