//! How long a collective takes: a condensed form of NCCL's own cost model, fitted to published measurements.
//!
//! A collective of size S runs on n GPUs in k domains, with g of them in the domain that has the fewest. A PCIe node
//! counts as a domain.
//!
//! ```text
//! m    = 2 for all-reduce, otherwise 1
//! f    = m (n − 1) / n                  bus bandwidth = f S / T
//!
//! link = S / nvls                       all-reduce with NVLS, g > 4, k ≤ 2
//!      = f S / ring                     otherwise
//! net  = 0                              k = 1
//!      = ((n − g) / n) S / N            all-to-all
//!      = S / (g N)                      all-reduce, k = 2
//!      = f S / (g N)                    otherwise
//! N    = 0.96 × the network bandwidth of one GPU
//!
//! W    = max(link, net)
//! A    = 8 µs + m ((n − k) × 0.8 µs + (k − 1) × hop)
//! T    = A + W + 1.3 sqrt(A W)
//! ```
//!
//! The square root approximates the effect of NCCL switching protocols at medium sizes. `hop` is NCCL's own 2.7 µs for
//! InfiniBand and RoCE, and a fitted 45 µs for AWS EFA. Reduce-scatter costs the same as all-gather.

use std::fmt;
use std::str::FromStr;

use thiserror::Error;

use crate::HardwareSpec;
use crate::document::excerpt;
use crate::routes::{Rank, by_domain};

/// The latency of launching any collective, in seconds.
const LAUNCH: f64 = 8e-6;
/// The latency of one step of a ring inside a domain, in seconds.
const LOCAL_HOP: f64 = 0.8e-6;
/// The share of a NIC's line rate that carries payload.
const NIC_EFFICIENCY: f64 = 0.96;
/// The weight of the term that stands in for NCCL's changes of protocol at medium sizes.
const TRANSITION: f64 = 1.3;

/// An operation in which all GPUs of a group exchange data.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Collective {
    /// Every GPU gets the sum of all buffers.
    AllReduce,
    /// Every GPU gets all pieces.
    AllGather,
    /// Every GPU gets one piece of the sum.
    ReduceScatter,
    /// Every GPU sends a different piece to each of the others.
    AllToAll,
}

impl Collective {
    /// All collectives.
    pub const ALL: [Collective; 4] =
        [Collective::AllReduce, Collective::AllGather, Collective::ReduceScatter, Collective::AllToAll];

    /// The name on the command line.
    pub const fn name(self) -> &'static str {
        match self {
            Collective::AllReduce => "all-reduce",
            Collective::AllGather => "all-gather",
            Collective::ReduceScatter => "reduce-scatter",
            Collective::AllToAll => "all-to-all",
        }
    }

    /// Bus bandwidth divided by algorithm bandwidth, as nccl-tests defines it.
    pub fn bus_factor(self, gpus: u32) -> f64 {
        self.passes() * f64::from(gpus.saturating_sub(1)) / f64::from(gpus.max(1))
    }

    /// The number of passes over the data. An all-reduce takes two: a reduce-scatter, then an all-gather.
    fn passes(self) -> f64 {
        if self == Collective::AllReduce { 2.0 } else { 1.0 }
    }
}

impl fmt::Display for Collective {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.name())
    }
}

/// A name that is not a collective's.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("unknown collective \"{0}\"; expected all-reduce, all-gather, reduce-scatter, or all-to-all")]
pub struct UnknownCollective(String);

impl FromStr for Collective {
    type Err = UnknownCollective;

    /// Also accepts the spellings of NCCL and nccl-tests, such as `AllReduce` and `alltoall_perf`.
    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let letters = |text: &str| text.to_ascii_lowercase().replace(['-', '_', ' '], "");
        let wanted = letters(text.trim_end_matches("_perf"));
        let found = Self::ALL.into_iter().find(|collective| letters(collective.name()) == wanted);
        found.ok_or_else(|| UnknownCollective(excerpt(text)))
    }
}

/// What takes the most time in a collective.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limit {
    /// The message is too small for bandwidth to matter.
    Latency,
    /// NVLink inside a domain.
    NvLink,
    /// PCIe inside a node.
    Pcie,
    /// The NICs, or the switches behind them.
    Network,
}

impl Limit {
    /// The name in JSON output.
    pub const fn name(self) -> &'static str {
        match self {
            Limit::Latency => "latency",
            Limit::NvLink => "nvlink",
            Limit::Pcie => "pcie",
            Limit::Network => "network",
        }
    }
}

/// The result of one collective, in the terms of nccl-tests.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Measurement {
    /// The time, in microseconds.
    pub time_us: f64,
    /// The size divided by the time, in GB/s.
    pub algbw: f64,
    /// The bus bandwidth, in GB/s.
    pub busbw: f64,
    /// The GPUs that take part.
    pub gpus: u32,
    /// The number of NVLink domains, or PCIe nodes, that the collective spans.
    pub domains: u32,
    /// What takes the most time.
    pub limit: Limit,
}

/// How the GPUs of a collective are spread over domains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Group {
    pub(crate) gpus: u32,
    pub(crate) domains: u32,
    /// The GPUs in the domain that has the fewest, which sets the pace.
    pub(crate) fewest: u32,
}

impl Group {
    pub(crate) fn of(members: &[Rank]) -> Group {
        let sizes = by_domain(members).map(|domain| domain.len() as u32);
        let (domains, fewest) =
            sizes.fold((0, u32::MAX), |(count, least), size| (count + 1, least.min(size)));
        Group { gpus: members.len() as u32, domains, fewest }
    }

    /// GPUs spread evenly over as few domains as possible.
    pub(crate) fn packed(gpus: u32, per_domain: u32) -> Group {
        let domains = gpus.div_ceil(per_domain.max(1)).max(1);
        Group { gpus, domains, fewest: (gpus / domains).max(1) }
    }
}

/// The fractions of their nominal rates that a GPU gets from its interconnect and from one NIC.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Speeds {
    pub(crate) interconnect: f64,
    pub(crate) network: f64,
}

/// The parts of a collective's time in seconds, and the bytes that each GPU sends.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Cost {
    latency: f64,
    interconnect: f64,
    network: f64,
    pub(crate) interconnect_bytes: f64,
    pub(crate) network_bytes: f64,
}

impl Cost {
    pub(crate) fn new(
        spec: &HardwareSpec,
        collective: Collective,
        bytes: f64,
        group: Group,
        speeds: Speeds,
    ) -> Cost {
        let (n, k, g) = (f64::from(group.gpus), f64::from(group.domains), f64::from(group.fewest));
        let bus_bytes = collective.bus_factor(group.gpus) * bytes;
        let is_all_reduce = collective == Collective::AllReduce;
        let (interconnect_bytes, gb_per_s) = match spec.interconnect.nvls_gb_per_s {
            Some(nvls) if is_all_reduce && group.fewest > 4 && group.domains <= 2 => (bytes, nvls),
            _ => (bus_bytes, spec.interconnect.ring_gb_per_s),
        };
        let network_bytes = match (collective, group.domains) {
            (_, 1) => 0.0,
            (Collective::AllToAll, _) => (n - g) / n * bytes,
            (Collective::AllReduce, 2) => bytes / g,
            _ => bus_bytes / g,
        };
        let nic_rate = NIC_EFFICIENCY * spec.network.nic_gbit_per_s / 8.0 * 1e9;
        Cost {
            latency: LAUNCH
                + collective.passes() * ((n - k) * LOCAL_HOP + (k - 1.0) * spec.network.hop_us * 1e-6),
            interconnect: interconnect_bytes / (gb_per_s * 1e9 * speeds.interconnect),
            network: match group.domains {
                1 => 0.0,
                _ if speeds.network > 0.0 => network_bytes / (nic_rate * speeds.network),
                _ => f64::INFINITY,
            },
            interconnect_bytes,
            network_bytes,
        }
    }

    /// The time for which data flows. The interconnect and the network work in parallel.
    pub(crate) fn transfer(&self) -> f64 {
        self.interconnect.max(self.network)
    }

    pub(crate) fn seconds(&self) -> f64 {
        self.latency + self.transfer() + TRANSITION * (self.latency * self.transfer()).sqrt()
    }

    pub(crate) fn measurement(
        &self,
        spec: &HardwareSpec,
        collective: Collective,
        bytes: f64,
        group: Group,
    ) -> Measurement {
        let algbw = bytes / self.seconds() / 1e9;
        Measurement {
            time_us: self.seconds() * 1e6,
            algbw,
            busbw: algbw * collective.bus_factor(group.gpus),
            gpus: group.gpus,
            domains: group.domains,
            limit: if self.latency > self.transfer() {
                Limit::Latency
            } else if self.network > self.interconnect {
                Limit::Network
            } else if spec.has_nvlink() {
                Limit::NvLink
            } else {
                Limit::Pcie
            },
        }
    }
}

impl HardwareSpec {
    /// A collective on healthy, otherwise idle hardware, with the nodes spread evenly over as few domains as possible.
    ///
    /// `bytes` is the size as nccl-tests prints it. The counts are clamped to what the hardware can have.
    pub fn collective(
        &self,
        collective: Collective,
        bytes: u64,
        nodes: u32,
        gpus_per_node: u32,
    ) -> Measurement {
        let per_node = gpus_per_node.clamp(1, self.node.gpus);
        let nodes = Group::packed(nodes.clamp(1, u32::MAX / per_node), self.interconnect.nodes);
        let group =
            Group { gpus: nodes.gpus * per_node, domains: nodes.domains, fewest: nodes.fewest * per_node };
        let cost = Cost::new(self, collective, bytes as f64, group, self.healthy_speeds(per_node));
        cost.measurement(self, collective, bytes as f64, group)
    }

    /// The speeds when this many neighboring GPUs of each node communicate at once.
    pub(crate) fn healthy_speeds(&self, gpus_per_node: u32) -> Speeds {
        Speeds { interconnect: 1.0, network: 1.0 / f64::from(self.gpus_per_nic().min(gpus_per_node)) }
    }
}
