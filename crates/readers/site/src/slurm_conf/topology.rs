//! Reads Slurm's `topology.conf`, which describes the leaf switch of each node and the switches above the leaves.
//!
//! A line is `SwitchName=s0 Nodes=n[0-3]` for a leaf, `SwitchName=top Switches=s[0-3]` for a switch above others
//! (`topology/tree`), or `BlockName=b0 Nodes=n[0-17]` (`topology/block`). Source: `topology.conf(5)`. A `topology.yaml`
//! holds the same information in another syntax, for several named topologies.
//!
//! # The files next to a `slurm.conf`
//!
//! - **`topology.conf`:** Read with `TopologyPlugin=topology/tree` or `block`, and used for placement. Each leaf
//!   switch or block is also a rack, and unlisted nodes share one. Without a topology, racks have four nodes.
//! - **`topology.yaml` (Slurm 25.05):** Takes precedence, regardless of the plugin. A node's rack comes from
//!   the first topology in use that lists it, starting with the default. `flat`, `ring` and `torus3d` give racks of
//!   four. Unknown keys are errors.
//! - **`gres.conf`:** Supplies the GPU count and model that `Gres=` omits; `slurm.conf` wins conflicts.
//!   `AutoDetect`, `Cores`, `Links` and other resources aren't modeled.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{CollectTree, NodeId, SharedSort, Topology, TopologyUnit};

use super::Spot;
use super::error::SlurmConfError;
use super::nodes::expand;
use super::notes::{Note, Notes, some};
use super::pairs::whole;
use super::topology_yaml;
use super::tree::{Top, tops};
use super::walk::{Include, walk};

/// The name of the topology in a `topology.conf`.
pub(crate) const DEFAULT: &str = "default";
/// Without `BlockSizes`, the largest block is this many base blocks.
const WIDTH_MAX: usize = 16;

/// A parsed `topology.conf`, or the default topology of a `topology.yaml`.
#[derive(Clone, Debug)]
pub struct TopologyConf {
    /// The file's name.
    pub name: Arc<str>,
    /// Its switches or blocks, in the order of their lines.
    pub switches: Vec<Switch>,
    /// Whether these are blocks, which have nothing above them.
    pub blocks: bool,
    /// `BlockSizes`; empty if it is not given.
    pub(super) block_sizes: Vec<u32>,
    /// The name by which partitions and nodes refer to it.
    pub(crate) label: Arc<str>,
    /// `ring` or `torus3d`, which are treated as flat.
    pub(crate) unmodeled: Option<&'static str>,
    /// The file's other topologies.
    pub(crate) others: Vec<TopologyConf>,
    /// Each switch's parent, root and depth, indexed like `switches`.
    pub(super) tops: Vec<Top>,
    pub(super) notes: Notes,
}

/// A switch, or a block.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Switch {
    /// Its location in the file.
    pub at: Spot,
    /// Its name.
    pub name: Arc<str>,
    /// The nodes of a leaf switch or block.
    pub nodes: Vec<String>,
    /// The child switches, if this isn't a leaf.
    pub switches: Vec<String>,
}

impl TopologyConf {
    /// Reads a `topology.conf` or `topology.yaml`, detected from its content. It takes the same arguments as
    /// [`SlurmConf::read`](super::SlurmConf::read).
    ///
    /// # Errors
    /// When a line is invalid, a file can't be included, or the switches don't form a tree.
    pub fn read(name: &str, text: &str, include: &mut Include<'_>) -> Result<TopologyConf, SlurmConfError> {
        let name: Arc<str> = name.into();
        if topology_yaml::is_yaml(text) {
            return topology_yaml::read(&name, text);
        }
        let (mut switches, mut sizes) = (Vec::new(), Vec::new());
        let mut notes = Notes::on("topology.conf(5)");
        let (mut first_switch, mut first_block) = (None, None);
        walk(&name, text, include, &mut |at, pairs| {
            let Some(((key, value), rest)) = pairs.split_first() else { return Ok(()) };
            let first = match key.to_ascii_lowercase().as_str() {
                "switchname" => &mut first_switch,
                "blockname" => &mut first_block,
                "blocksizes" => {
                    sizes = block_sizes(at, "BlockSizes", value)?;
                    return Ok(());
                }
                _ => {
                    notes.unknown(at, key);
                    return Ok(());
                }
            };
            first.get_or_insert_with(|| at.clone());
            switches.push(switch(at, value, rest, &mut notes)?);
            Ok(())
        })?;
        if let (Some(one), Some(other)) = (&first_switch, &first_block) {
            return Err(SlurmConfError::SwitchesAndBlocks { at: other.clone(), first: one.clone() });
        }
        TopologyConf::new(name, switches, first_block.map(|_| sizes), notes)
    }

    /// Builds a topology. `sizes` are the block sizes, or `None` for a tree.
    pub(super) fn new(
        name: Arc<str>,
        switches: Vec<Switch>,
        sizes: Option<Vec<u32>>,
        mut notes: Notes,
    ) -> Result<TopologyConf, SlurmConfError> {
        let tops = tops(&switches, &mut notes)?;
        let mut depths = switches.iter().zip(&tops);
        if let Some((switch, top)) = depths.find(|(_, top)| top.levels as usize > Topology::LEVELS_MAX) {
            return Err(switch.at.wrong(
                "the number of switch levels",
                "at most 32",
                &top.levels.to_string(),
            ));
        }
        Ok(TopologyConf {
            name,
            switches,
            blocks: sizes.is_some(),
            block_sizes: sizes.unwrap_or_default(),
            label: DEFAULT.into(),
            unmodeled: None,
            others: Vec::new(),
            tops,
            notes,
        })
    }

    /// The blocks or switches for nodes with these names. A node that is listed twice belongs to the first.
    pub(super) fn topology(&self, names: &[Arc<str>]) -> Topology {
        let mut unlisted: BTreeMap<&str, NodeId> =
            names.iter().zip(0..).map(|(name, id)| (&**name, NodeId(id))).collect_tree();
        let mut topology = Topology::default();
        for (switch, top) in self.switches.iter().zip(&self.tops) {
            let mut nodes: Vec<NodeId> =
                switch.nodes.iter().filter_map(|name| unlisted.remove(&**name)).collect();
            nodes.shared_sort();
            let parent = top.parent.filter(|_| !self.blocks).map(|parent| parent as u32);
            topology.units.push(TopologyUnit::new(&switch.name, nodes, parent));
        }
        topology.block_sizes.clone_from(&self.block_sizes);
        topology
    }

    /// Without `BlockSizes`, the first block with nodes that `exist` sets the base size, and larger blocks have 2, 4, 8 or 16
    /// base blocks (`block_record_validate` in `block_record.c`).
    pub(crate) fn infer_block_sizes(&mut self, exists: &dyn Fn(&str) -> bool) {
        if !self.blocks || !self.block_sizes.is_empty() {
            return;
        }
        let mut counts =
            self.switches.iter().map(|block| block.nodes.iter().filter(|name| exists(name)).count());
        let Some(base) = counts.find(|count| *count > 0) else { return };
        let levels = self.switches.len().next_power_of_two().min(WIDTH_MAX).ilog2();
        self.block_sizes = (0..=levels).map_while(|level| (base as u32).checked_mul(1 << level)).collect();
    }

    /// This topology and the file's others.
    pub(crate) fn all(&self) -> impl Iterator<Item = &TopologyConf> {
        std::iter::once(self).chain(&self.others)
    }

    /// Notes on the parts of the file that are ignored or not applied as written.
    pub fn notes(&self) -> Vec<Note> {
        let mut notes = self.notes.clone();
        if !self.others.is_empty() {
            let others: Vec<&str> = self.others.iter().map(|other| &*other.label).collect();
            let said = format!(
                "topology {} is the default. Partitions can also choose: {}.",
                self.label,
                some(&others)
            );
            notes.add(&self.top(), said);
        }
        notes.into_list()
    }

    /// The location for notes about the file as a whole.
    pub(super) fn top(&self) -> Spot {
        Spot { file: Arc::clone(&self.name), line: 1 }
    }
}

/// Reads a list such as `18,36,72`.
pub(super) fn block_sizes(at: &Spot, key: &str, list: &str) -> Result<Vec<u32>, SlurmConfError> {
    let sizes: Option<Vec<u32>> = list.split(',').map(|size| whole(size.trim())).collect();
    let expected =
        "a list of node counts in which each is 2, 4, 8, ... times the one before, such as 18,36,72";
    sizes.filter(|sizes| Topology::are_block_sizes(sizes)).ok_or_else(|| at.wrong(key, expected, list))
}

fn switch(
    at: &Spot,
    name: &str,
    pairs: &[(&str, &str)],
    notes: &mut Notes,
) -> Result<Switch, SlurmConfError> {
    let mut switch = Switch { at: at.clone(), name: name.into(), nodes: Vec::new(), switches: Vec::new() };
    for &(key, value) in pairs {
        match key.to_ascii_lowercase().as_str() {
            "nodes" => switch.nodes = expand(at, "Nodes", value)?,
            "switches" => switch.switches = expand(at, "Switches", value)?,
            "linkspeed" => notes.elsewhere(at, key), // Slurm doesn't look at it either
            _ => notes.unknown(at, key),
        }
    }
    switch.checked()
}

impl Switch {
    /// Rejects a switch that has both nodes and child switches.
    pub(super) fn checked(self) -> Result<Switch, SlurmConfError> {
        if self.nodes.is_empty() || self.switches.is_empty() {
            return Ok(self);
        }
        Err(SlurmConfError::NodesAndSwitches { at: self.at, switch: self.name.to_string() })
    }
}
