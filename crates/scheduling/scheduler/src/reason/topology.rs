//! The pending reasons of `topology/block` and `topology/tree`.
//!
//! # The reasons in `squeue`
//!
//! | Why the job can't start | Reason in `squeue` |
//! |---|---|
//! | Too few nodes are free, or they span more than its `--switches` | `Resources` |
//! | Enough nodes are free, but in the wrong blocks | `No suitable topology unit found` |
//! | The same for a job with several segments | `No suitable topology unit found for segment` |
//! | Enough nodes are in service, but in the wrong blocks | `ReqNodeNotAvail, May be reserved for other job` |

use std::fmt;

use switchyard_model::SimTime;

use switchyard_format::{counted, joined};

/// How the topology keeps a job from starting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TopologyProblem {
    /// Enough nodes are free, but in the wrong blocks, or in different trees of switches.
    Fragmented {
        /// What the job needs, such as "16 nodes in one block".
        needs: String,
        /// How many nodes have room for the job.
        free: u32,
        /// The number of free nodes in each of the blocks that have the most. Empty for switches.
        largest: Vec<u32>,
        /// Whether the job has several segments.
        has_segments: bool,
        /// Whether out-of-service nodes would keep the job from fitting even if all jobs ended. If so, the counts are of
        /// nodes in service.
        is_outage: bool,
        /// The largest `--segment` with which the job would fit.
        segment: Option<u32>,
    },
    /// The nodes that Slurm would choose span more leaf switches than `--switches` allows.
    TooManySwitches {
        /// The most leaf switches that the job allows.
        most: u32,
        /// The number of leaf switches that the job would span now.
        needed: u32,
        /// When the job stops waiting for fewer switches.
        until: SimTime,
    },
    /// The job's node count is not a multiple of its segment size.
    UnevenSegments {
        /// The node count.
        nodes: u32,
        /// The segment size.
        segment: u32,
    },
    /// The job would not fit even on the idle cluster.
    NeverFits {
        /// What the job needs.
        needs: String,
        /// How many suitable nodes are in each of the blocks that have the most. Empty for switches.
        largest: Vec<u32>,
        /// The largest `--segment` with which the job would fit.
        segment: Option<u32>,
    },
}

impl fmt::Display for TopologyProblem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Fragmented { needs, free, largest, is_outage, has_segments, .. } => {
                let state = if *is_outage { "in service" } else { "free" };
                write!(f, "Needs {needs}; {free} nodes are {state}, but ")?;
                match largest.first() {
                    Some(_) if *has_segments && largest.len() == 1 => {
                        f.write_str("they are all in one block.")
                    }
                    Some(most) => write!(f, "no block has more than {most}."),
                    None => f.write_str("they are in different trees."),
                }
            }
            Self::TooManySwitches { most, needed, .. } => {
                write!(f, "Would span {needed} leaf switches, but requests at most {most}.")
            }
            Self::UnevenSegments { nodes, segment } => {
                write!(f, "Can never run: {nodes} nodes don't divide into segments of {segment}.")
            }
            Self::NeverFits { needs, .. } => write!(f, "Can never run on this cluster: needs {needs}."),
        }
    }
}

impl TopologyProblem {
    /// Whether the job can never run as it was submitted.
    pub const fn is_permanent(&self) -> bool {
        matches!(self, Self::UnevenSegments { .. } | Self::NeverFits { .. })
    }

    /// What `sbatch` prints when it rejects such a job; `None` if it accepts the job.
    pub fn sbatch_error(&self) -> Option<String> {
        match self {
            Self::UnevenSegments { nodes, segment } => Some(format!(
                "sbatch: fatal: --segment={segment} does not fit the job size ({nodes}): node count must be evenly \
                 divisible by segment size"
            )),
            Self::NeverFits { .. } => Some(
                "sbatch: error: Batch job submission failed: Requested node configuration is not available"
                    .into(),
            ),
            Self::Fragmented { .. } | Self::TooManySwitches { .. } => None,
        }
    }

    pub(super) fn evidence(&self) -> String {
        let blocks = |largest: &[u32], what: &str| {
            let counts: Vec<String> = largest.iter().map(u32::to_string).collect();
            match counts.as_slice() {
                [] => "A job can't span switches that have no common switch above them.".to_owned(),
                [only] => format!("The only block with {what} has {only}."),
                _ => format!("The blocks with the most {what} have {}.", joined(&counts, "and")),
            }
        };
        match self {
            Self::Fragmented { largest, is_outage: false, .. } => blocks(largest, "free nodes"),
            Self::Fragmented { largest, .. } => blocks(largest, "nodes in service"),
            Self::NeverFits { largest, .. } => blocks(largest, "suitable nodes"),
            Self::TooManySwitches { .. } => {
                "Slurm chooses the same nodes as it would without --switches, and doesn't search for a better set."
                    .into()
            }
            Self::UnevenSegments { nodes, segment } => {
                format!("{} would be left over.", counted(nodes % segment.max(&1), "node"))
            }
        }
    }

    pub(super) fn remedy(&self, wording: &super::Wording) -> String {
        let or_segment = |segment: &Option<u32>, when: &str| {
            segment.map(|size| format!(" With --segment={size}, it would fit{when}.")).unwrap_or_default()
        };
        match self {
            Self::Fragmented { is_outage: true, segment, .. } => {
                format!("Nodes have to return to service.{}", or_segment(segment, " without them"))
            }
            Self::Fragmented { segment, .. } => {
                format!(
                    "Running jobs have to finish and free up nodes that are close together.{}",
                    or_segment(segment, " now")
                )
            }
            Self::TooManySwitches { needed, until, .. } => {
                format!(
                    "Starting at {until}, it will accept any nodes. With --switches={needed}, it would fit now.",
                    until = wording.time(*until)
                )
            }
            Self::UnevenSegments { segment, .. } => {
                format!("Request a multiple of {segment} nodes, or change --segment.")
            }
            Self::NeverFits { segment, .. } => {
                format!("Waiting will not help. The job's request has to change.{}", or_segment(segment, ""))
            }
        }
    }

    pub(super) const fn slurm_code(&self) -> &'static str {
        match self {
            Self::Fragmented { is_outage: true, .. } => "ReqNodeNotAvail, May be reserved for other job",
            Self::Fragmented { has_segments: true, .. } => "No suitable topology unit found for segment",
            Self::Fragmented { .. } => "No suitable topology unit found",
            Self::TooManySwitches { .. } => "Resources",
            Self::UnevenSegments { .. } | Self::NeverFits { .. } => "BadConstraints",
        }
    }
}
