//! Reads a cluster's `slurm.conf`: its nodes, partitions and scheduler settings.
//!
//! The file consists of `Key=value` lines, and keys are case-insensitive. `#` starts a comment (`\#` doesn't), a
//! trailing backslash continues the line, and `Include FILE` reads another file. Lines that start with `NodeName`,
//! `PartitionName` or `NodeSet` have several pairs, and their `DEFAULT` applies to the lines that follow. Source:
//! `slurm.conf(5)`.
//!
//! The result has three parts: [`SlurmConf::fleet`], [`SlurmConf::site`] and the scheduler's [`SlurmConf::settings`].
//! All other keys are [reported](Note) with their lines, so nothing is ignored silently. [`TopologyConf`] and
//! [`GresConf`] read the related files.
//!
//! # Files
//!
//! - `Include` paths are relative to the including file, and `%c` is the lowercase `ClusterName`. Unlike in Slurm
//!   22.05, `*` and `?` include all matches in name order. The limits are 16 levels and 10,000 files.
//! - If `/etc/slurm/conf.d/gpu.conf` is missing, the command tries `conf.d/gpu.conf` and `gpu.conf` next to
//!   `slurm.conf`. The page matches files by name.
//! - Curly quotes, typographic dashes, non-breaking spaces, spaces after commas and code fences are tolerated.
//!
//! # Nodes and partitions
//!
//! - **`CPUs`, `Boards`, `Sockets`, `SocketsPerBoard`, `CoresPerSocket`, `ThreadsPerCore`:** CPUs. If they
//!   disagree, `CPUs` wins.
//! - **`CoreSpecCount`, `CpuSpecList`, `MemSpecLimit`:** Whole cores and memory, excluded from jobs and totals.
//! - **`RealMemory`:** Limits jobs, unless `SelectTypeParameters` doesn't track memory.
//! - **`Gres`, `Features`, `NodeSet`, `Licenses`:** As in Slurm; `Gres` only for GPUs and their models. On a node
//!   with several models or MIG profiles, such as `gpu:a100:1,gpu:1g.10gb:7`, a job that names one gets only that
//!   one.
//! - **`State=FUTURE`, `DOWN`, `DRAIN`, `FAIL` or `FAILING`; `DownNodes`:** The nodes are left out, with a note. If
//!   every node is down or drained, they are all kept.
//! - **`ReturnToService=2`:** Nodes with `State=DOWN` stay in, because Slurm returns them to service as soon as
//!   their `slurmd` registers.
//! - **`PartitionName`:** `Priority` overrides `PriorityTier` and `PriorityJobFactor`. Times round
//!   up to minutes. The last `Default=YES` wins. The name `default`, in any case, only sets defaults.
//! - **`DefaultTime`, `MaxTime`:** Jobs without a time limit get this one, and are killed when they reach it. The
//!   page shows the jobs and work cut off.
//! - **`SelectType=select/linear`:** Jobs get whole nodes. By default they share.
//! - **`Topology`:** A partition's own topology, or the block or switch that a node joins.
//! - **`CR_LLN`:** Placement is `worst-fit`.

mod error;
mod gres;
mod gres_conf;
mod hardware;
pub(crate) mod hosts;
mod keys;
mod lines;
mod nodes;
mod notes;
mod pairs;
mod partitions;
mod printed;
pub(crate) mod read;
#[cfg(test)]
mod tests;
#[cfg(test)]
mod tests_beside;
#[cfg(test)]
mod tests_forms;
mod topologies;
mod topology;
pub(crate) mod topology_yaml;
mod tree;
mod walk;

use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;

use switchyard_model::{Fleet, FleetSpec, Partition, Site};

pub use error::SlurmConfError;
pub use gres_conf::{GpuLine, GresConf};
pub use hosts::expand_hosts;
pub(crate) use keys::{affects_scheduling, is_neutral, of_scheduler};
pub(crate) use nodes::AMPLE_MIB;
pub use notes::Note;
pub(crate) use topologies::memberships;
pub(crate) use topology::DEFAULT as DEFAULT_TOPOLOGY;
pub use topology::{Switch, TopologyConf};

use nodes::{NodeLine, NodeSetLine};
use notes::Notes;
use partitions::PartitionLine;

/// A location in a configuration file.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Spot {
    /// The file's name.
    pub file: Arc<str>,
    /// The line number, starting at 1. For a continued line, it is the first one.
    pub line: u64,
}

impl Spot {
    /// The error for a value that isn't what its key takes.
    fn wrong(&self, key: &str, expected: &'static str, found: &str) -> SlurmConfError {
        SlurmConfError::Value { at: self.clone(), key: key.to_owned(), expected, found: found.to_owned() }
    }
}

impl fmt::Display for Spot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // Notes go into reports, which are forwarded, so the file's folder stays out.
        write!(f, "{}, line {}", self.file.rsplit(['/', '\\']).next().unwrap_or_default(), self.line)
    }
}

/// A setting of the scheduler.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setting {
    /// Its name as Slurm spells it, for example `PriorityWeightAge`.
    pub key: &'static str,
    /// What it is set to.
    pub value: String,
    /// Its location in the file.
    pub at: Spot,
}

/// How a cluster chooses among nodes that have room (`_eval_nodes` in `cons_tres/job_test.c`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeChoice {
    /// Nodes are chosen in the order of the file.
    ByNumber,
    /// `topology/tree`.
    BySwitches,
    /// `topology/block`.
    ByBlocks,
    /// `CR_LLN`.
    LeastLoaded,
}

/// A parsed `slurm.conf`.
#[derive(Clone, Debug)]
pub struct SlurmConf {
    /// The file's name.
    pub name: Arc<str>,
    /// The scheduler's settings, each once.
    pub settings: Vec<Setting>,
    /// Every top-level key with its value, in the order of the file.
    pub(crate) pairs: Vec<(String, String)>,
    cluster: Option<Arc<str>>,
    nodes: Vec<NodeLine>,
    node_sets: Vec<NodeSetLine>,
    partitions: Vec<PartitionLine>,
    licences: BTreeMap<Arc<str>, u32>,
    /// Whether jobs get whole nodes (`SelectType=select/linear`).
    whole_nodes: bool,
    /// Whether memory is allocated like CPUs (`SelectTypeParameters=…_Memory`).
    counts_memory: bool,
    /// The location and value of `TopologyPlugin`.
    topology_plugin: Option<(Spot, String)>,
    /// The topology as its file has it. `topologies` also applies each node's own `Topology=`.
    topology: Option<TopologyConf>,
    /// The nodes that Slurm knows but that aren't simulated, because they are down or don't exist yet.
    left_out: Vec<String>,
    /// How nodes are chosen, assuming that the topology has switches.
    node_choice: NodeChoice,
    gives_default_memory: bool,
    notes: Notes,
}

impl SlurmConf {
    /// Reads a `slurm.conf`, or the output of `scontrol show config`. `name` is the file name used in messages.
    /// `include` receives the path of each included file (absolute, or relative to this file's directory), and returns
    /// its contents or an error message.
    ///
    /// # Errors
    /// When a line is invalid, or a file can't be included.
    pub fn read(
        name: &str,
        text: &str,
        include: &mut dyn FnMut(&str) -> Result<String, String>,
    ) -> Result<SlurmConf, SlurmConfError> {
        read::read(name, text, include)
    }

    /// Its `ClusterName`.
    pub fn cluster_name(&self) -> Option<&str> {
        self.cluster.as_deref()
    }

    /// The scheduler's setting with this name.
    pub fn setting(&self, key: &str) -> Option<&Setting> {
        self.settings.iter().find(|setting| setting.key.eq_ignore_ascii_case(key))
    }

    /// The `TRESBillingWeights` of each partition that has any, with its name.
    pub fn billing_weights(&self) -> impl Iterator<Item = (&str, &Setting)> {
        self.partitions.iter().filter_map(|line| Some((&*line.partition.name, line.billing.as_ref()?)))
    }

    /// How nodes are chosen.
    pub fn node_choice(&self) -> NodeChoice {
        let mut topologies = self.topologies(&mut Notes::default());
        topologies.retain(|used| !used.conf.switches.is_empty());
        match self.node_choice {
            _ if topologies.iter().any(|used| used.conf.blocks) => NodeChoice::ByBlocks,
            NodeChoice::BySwitches if topologies.is_empty() => NodeChoice::ByNumber,
            choice => choice,
        }
    }

    /// Whether its settings make Slurm ignore a tree of switches.
    pub(crate) fn ignores_switches(&self) -> bool {
        self.node_choice != NodeChoice::BySwitches
    }

    /// Whether Slurm allocates memory to a job that doesn't request any.
    pub const fn gives_default_memory(&self) -> bool {
        self.gives_default_memory && !self.whole_nodes
    }

    fn has_topology_plugin(&self, names: &[&str]) -> bool {
        let plugin = self.topology_plugin.as_ref().map(|(_, plugin)| plugin.to_ascii_lowercase());
        plugin.is_some_and(|plugin| names.contains(&plugin.trim_start_matches("topology/")))
    }

    /// Whether Slurm reads a `topology.conf` with this file: only some values of `TopologyPlugin` make it do so.
    pub fn wants_topology(&self) -> bool {
        self.has_topology_plugin(&["tree", "block"])
    }

    /// Takes the racks and switches from the `topology.conf` beside the file.
    pub fn set_topology(&mut self, topology: TopologyConf) {
        self.topology = Some(topology);
    }

    /// Adds a note about the file as a whole, for problems that only the caller that opens files can detect.
    pub fn remark(&mut self, said: String) {
        self.notes.add(&Spot { file: Arc::clone(&self.name), line: 1 }, said);
    }

    /// Fills in what the `Gres=` values omit from the cluster's `gres.conf`.
    pub fn complete_gres(&mut self, gres: &GresConf) {
        let nodes = std::mem::take(&mut self.nodes);
        self.nodes = gres.complete(nodes, &mut self.notes);
        self.notes.extend(gres.notes.clone());
    }

    /// The cluster that the `NodeName` lines describe, or `None` if there are none. Racks come from `topology.conf`,
    /// and otherwise have four nodes each.
    pub fn fleet(&self) -> Option<FleetSpec> {
        let name = self.cluster.as_ref().unwrap_or(&self.name);
        let fleet = nodes::fleet(name, &self.nodes, self.counts_memory)?;
        let topologies = self.topologies(&mut Notes::default());
        let racks = self.racks(&topologies, &mut Notes::default());
        Some(FleetSpec { racks, topology: self.topology_with_weights(&topologies), ..fleet })
    }

    fn node_names(&self) -> Vec<Arc<str>> {
        self.nodes.iter().flat_map(|line| line.names.iter().cloned()).collect()
    }

    fn leave_out(&mut self, names: Vec<String>) {
        let room = hosts::HOSTS_MAX.saturating_sub(self.left_out.len());
        self.left_out.extend(names.into_iter().take(room));
    }

    /// The partitions and licenses, applied to `fleet`, with notes on any mismatches. `fleet` doesn't have to be the
    /// file's own cluster.
    pub fn site(&self, fleet: &Fleet) -> (Site, Vec<Note>) {
        let mut notes = Notes::default();
        let partitions = partitions::resolve(&self.partitions, &self.node_sets, fleet, &mut notes);
        (self.site_of(partitions), notes.into_list())
    }

    /// The partitions and licenses for a cluster without node names. Every partition contains all nodes.
    pub fn site_on_all(&self) -> Site {
        self.site_of(self.partitions.iter().map(|line| line.partition.clone()).collect())
    }

    fn site_of(&self, mut partitions: Vec<Partition>) -> Site {
        if self.whole_nodes {
            partitions.iter_mut().for_each(|partition| partition.exclusive = true);
        }
        Site { partitions, licences: self.licences.clone(), ..Site::default() }
    }

    /// Notes on the parts of the file that are ignored or not applied as written, in line order.
    pub fn notes(&self) -> Vec<Note> {
        let mut notes = self.notes.clone();
        if !matches!(self.node_choice(), NodeChoice::BySwitches | NodeChoice::ByBlocks) {
            for line in self.nodes.iter().filter(|line| line.weight.is_some()) {
                notes.not_modelled(&line.at, "Weight on a NodeName line");
            }
        }
        let topologies = self.topologies(&mut notes);
        self.racks(&topologies, &mut notes);
        match (&self.topology_plugin, &self.topology) {
            (_, Some(_)) => topologies.into_iter().for_each(|used| notes.extend(used.conf.notes)),
            (Some((at, plugin)), None) if self.wants_topology() => {
                notes.add(
                    at,
                    format!("TopologyPlugin={plugin} is set but there is no topology.conf, so each rack has four nodes."),
                );
            }
            (Some((at, plugin)), None) if !self.has_topology_plugin(&["", "none", "default", "flat"]) => {
                notes.not_modelled(at, &format!("TopologyPlugin={plugin}"));
            }
            _ => {}
        }
        notes.into_list()
    }
}
