//! When nodes fail, why, and when they return.
//!
//! A node's failure times depend only on the seed, the rate and its number. They don't depend on the jobs, the policy, the size
//! of the cluster or the repair times, so runs that are compared see the same failures.
//!
//! # Causes and seeds
//!
//! Causes are drawn in the proportions of Llama 3's interruptions: 35% faulty GPUs, 17% GPU memory, 13% software,
//! 8% switches and cables, and so on.
//!
//! A node can't fail while it is down. The seed of a generated workload, or the number of a repeat or slice, is
//! added to `--failure-seed`.
//!
//! # Repair times
//!
//! Random repair times follow a Weibull distribution of shape 0.43, fitted to the InfiniteHBD trace. Its tail is
//! long:
//!
//! | hours | median | mean | 90th percentile |
//! |---|---|---|---|
//! | the trace | 20 | 133 | 311 |
//! | `typical` | 20 | 129 | 326 |

use std::cmp::Reverse;
use std::collections::BinaryHeap;
use std::sync::Arc;

use rand::Rng as _;
use serde::{Deserialize, Serialize};

use crate::reliability::RATE_UNIT_SECS;
use crate::{NodeId, RecordedFault, Reliability, Repair, SharedSort, SimDuration, SimTime, Stream, stream};

/// Why a node failed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
pub enum FailureCause {
    /// A faulty GPU.
    Gpu,
    /// A GPU's high-bandwidth memory.
    Hbm,
    /// A software bug.
    Software,
    /// A network switch or cable.
    Network,
    /// Unplanned host maintenance.
    Maintenance,
    /// A GPU's on-chip memory.
    Sram,
    /// A GPU's system processor.
    GpuProcessor,
    /// The host's CPU, memory, disk, power supply or chassis.
    Host,
    /// A NIC.
    Nic,
    /// Silent data corruption.
    SilentCorruption,
    /// A GPU's thermal interface or sensor.
    Thermal,
    /// An NVSwitch or NVLink. Random failures never have this cause, since Meta's table doesn't list it.
    NvLink,
    /// Another or an unknown cause.
    #[default]
    Other,
}

impl FailureCause {
    /// The 419 unplanned interruptions of Llama 3's training (arXiv 2407.21783, table 5), with the smallest rows combined.
    pub const LLAMA3_COUNTS: &'static [(FailureCause, u32)] = &[
        (FailureCause::Gpu, 148),
        (FailureCause::Hbm, 72),
        (FailureCause::Software, 54),
        (FailureCause::Network, 35),
        (FailureCause::Maintenance, 32),
        (FailureCause::Sram, 19),
        (FailureCause::GpuProcessor, 17),
        (FailureCause::Host, 14),
        (FailureCause::Nic, 7),
        (FailureCause::SilentCorruption, 6),
        (FailureCause::Thermal, 6),
        (FailureCause::Other, 9),
    ];

    /// The cause as it is written within a sentence or in a table.
    pub const fn label(self) -> &'static str {
        match self {
            FailureCause::Gpu => "faulty GPU",
            FailureCause::Hbm => "GPU memory (HBM)",
            FailureCause::Software => "software bug",
            FailureCause::Network => "network switch or cable",
            FailureCause::Maintenance => "unplanned host maintenance",
            FailureCause::Sram => "GPU SRAM",
            FailureCause::GpuProcessor => "GPU system processor",
            FailureCause::Host => "host hardware",
            FailureCause::Nic => "NIC",
            FailureCause::SilentCorruption => "silent data corruption",
            FailureCause::Thermal => "GPU thermal interface or sensor",
            FailureCause::NvLink => "NVSwitch or NVLink",
            FailureCause::Other => "other or unknown",
        }
    }

    fn draw(random: u64) -> FailureCause {
        let total: u32 = Self::LLAMA3_COUNTS.iter().map(|(_, count)| count).sum();
        let mut left = random % u64::from(total);
        for &(cause, count) in Self::LLAMA3_COUNTS {
            match left.checked_sub(u64::from(count)) {
                Some(rest) => left = rest,
                None => return cause,
            }
        }
        FailureCause::Other
    }
}

/// A node goes out of service or returns. For each node, the two alternate.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum NodeEvent {
    /// The node works again.
    Repaired {
        /// The node.
        node: NodeId,
    },
    /// The node fails.
    Failed {
        /// The node.
        node: NodeId,
        /// The cause of the failure.
        cause: FailureCause,
        /// When the node will be repaired. This can be the time of the failure itself.
        until: SimTime,
    },
}

/// The failures and repairs of one run, in order of time. With a failure rate, they never end.
///
/// Within an instant, repairs come before failures, each in node order. A repair that takes no time directly follows its failure.
#[derive(Clone, Debug)]
pub struct FailureSource {
    /// Each node's next event, with the number of the draw that made it.
    due: BinaryHeap<Reverse<(SimTime, NodeEvent, u64)>>,
    origin: Origin,
}

impl FailureSource {
    /// The failures of a cluster of `nodes` nodes.
    pub fn new(reliability: &Reliability, seed: u64, nodes: u32) -> Self {
        let origin = if reliability.fault_trace.is_empty() {
            Origin::Random(Box::new(RandomFailures::new(reliability, seed)))
        } else {
            Origin::Recorded(outages(reliability, seed, nodes).into())
        };
        let mut source = FailureSource { due: BinaryHeap::new(), origin };
        if reliability.has_failures() {
            (0..nodes).for_each(|node| source.schedule(NodeId(node), 0, SimTime::ZERO, SimTime::ZERO));
        }
        source
    }

    /// When the next event is due.
    pub fn next_at(&self) -> Option<SimTime> {
        self.due.peek().map(|Reverse((at, ..))| *at)
    }

    /// Takes the next event if it is due by `now`.
    pub fn pop(&mut self, now: SimTime) -> Option<NodeEvent> {
        self.next_at().filter(|at| *at <= now)?;
        let Reverse((at, event, draw)) = self.due.pop()?;
        if let NodeEvent::Failed { node, until, .. } = event {
            self.due.push(Reverse((until, NodeEvent::Repaired { node }, draw)));
            self.schedule(node, draw + 1, at, until);
        }
        Some(event)
    }

    /// Whether this node is a lemon: one that fails more often than the others.
    pub fn is_lemon(&self, node: NodeId) -> bool {
        matches!(&self.origin, Origin::Random(random) if random.is_lemon(node))
    }

    /// Queues the node's next failure. It last failed at `last`, and can't fail again before it is `repaired`.
    fn schedule(&mut self, node: NodeId, mut draw: u64, mut last: SimTime, repaired: SimTime) {
        while let Some(fault) = self.origin.fault(node, draw, last) {
            if fault.start >= repaired {
                let event = NodeEvent::Failed { node, cause: fault.cause, until: fault.end };
                return self.due.push(Reverse((fault.start, event, draw)));
            }
            (draw, last) = (draw + 1, fault.start);
        }
    }
}

#[derive(Clone, Debug)]
enum Origin {
    Random(Box<RandomFailures>),
    /// Faults from a trace, sorted by node and start.
    Recorded(Arc<[RecordedFault]>),
}

impl Origin {
    /// The node's fault with the number `draw`. The one before it was at `last`.
    fn fault(&mut self, node: NodeId, draw: u64, last: SimTime) -> Option<RecordedFault> {
        match self {
            Origin::Random(random) => random.fault(node, draw, last),
            Origin::Recorded(faults) => {
                let first = faults.partition_point(|fault| fault.node < node);
                faults.get(first + usize::try_from(draw).ok()?).filter(|fault| fault.node == node).copied()
            }
        }
    }
}

/// A Poisson process on every node.
#[derive(Clone, Debug)]
struct RandomFailures {
    /// Each node reads its own substream at a position given by the draw, so no state per node is needed.
    random: Stream,
    mean_gap_secs: f64,
    repair: Repair,
    lemon_share: f64,
    lemon_factor: f64,
    lemon_offset: f64,
}

impl RandomFailures {
    fn new(reliability: &Reliability, seed: u64) -> Self {
        RandomFailures {
            random: stream(seed, "node failures"),
            mean_gap_secs: RATE_UNIT_SECS / reliability.failure_rate,
            repair: reliability.repair,
            lemon_share: reliability.lemon_share,
            lemon_factor: reliability.lemon_factor,
            lemon_offset: uniform(&mut stream(seed, "lemon nodes")),
        }
    }

    /// Lemons are evenly spaced, so that a cluster of any size has its share of them to within one node.
    fn is_lemon(&self, node: NodeId) -> bool {
        let lemons_among = |nodes: f64| (nodes * self.lemon_share + self.lemon_offset) as u64;
        lemons_among(f64::from(node.0) + 1.0) > lemons_among(f64::from(node.0))
    }

    fn fault(&mut self, node: NodeId, draw: u64, last: SimTime) -> Option<RecordedFault> {
        seek(&mut self.random, node, draw);
        let factor = if self.is_lemon(node) { self.lemon_factor } else { 1.0 };
        let gap = SimDuration::from_secs_f64(exponential(&mut self.random) * self.mean_gap_secs / factor)?;
        let start = last + gap.max(SimDuration::from_micros(1));
        let cause = FailureCause::draw(self.random.next_u64());
        let end = start + self.repair.draw(exponential(&mut self.random));
        (start < SimTime::MAX).then_some(RecordedFault { node, start, end, cause })
    }
}

/// The recorded faults of this cluster, with the chosen repair times. Faults that overlap on a node become one outage.
fn outages(reliability: &Reliability, seed: u64, nodes: u32) -> Vec<RecordedFault> {
    let mut faults: Vec<_> =
        reliability.fault_trace.iter().filter(|fault| fault.node.0 < nodes).copied().collect();
    faults.shared_sort_by_key(|fault| (fault.node, fault.start, fault.end, fault.cause));
    let mut random = stream(seed, "repairs of recorded faults");
    for of_node in faults.chunk_by_mut(|a, b| a.node == b.node) {
        for (fault, draw) in of_node.iter_mut().zip(0..) {
            seek(&mut random, fault.node, draw);
            fault.end = match reliability.repair {
                Repair::Typical => fault.end.max(fault.start),
                repair => fault.start + repair.draw(exponential(&mut random)),
            };
        }
    }
    faults.dedup_by(|next, outage| {
        let overlaps = next.node == outage.node && (next.start < outage.end || next.start == outage.start);
        if overlaps {
            outage.end = outage.end.max(next.end);
        }
        overlaps
    });
    faults
}

fn seek(random: &mut Stream, node: NodeId, draw: u64) {
    const WORDS_PER_DRAW: u128 = 16;
    random.set_stream(u64::from(node.0));
    random.set_word_pos(u128::from(draw) * WORDS_PER_DRAW);
}

/// A number from 0 up to, but not including, 1.
fn uniform(random: &mut Stream) -> f64 {
    (random.next_u64() >> 11) as f64 / (1_u64 << 53) as f64
}

fn exponential(random: &mut Stream) -> f64 {
    libm::log(1.0 / (1.0 - uniform(random)))
}
