//! Reads Slurm's `topology.conf`, which describes the leaf switch of each node and the switches above the leaves.
//!
//! A line is `SwitchName=s0 Nodes=n[0-3]` for a leaf, `SwitchName=top Switches=s[0-3]` for a switch above others
//! (`topology/tree`), or `BlockName=b0 Nodes=n[0-17]` (`topology/block`). Source: `topology.conf(5)`. A `topology.yaml`
//! holds the same information in another syntax.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_model::{NodeId, RackSpec, Topology, TopologyUnit};

use super::Spot;
use super::error::SlurmConfError;
use super::nodes::expand;
use super::notes::{Note, Notes, some};
use super::pairs::whole;
use super::topology_yaml;
use super::tree::{Top, tops};
use super::walk::{Include, walk};

/// A parsed `topology.conf`.
#[derive(Clone, Debug)]
pub struct TopologyConf {
    /// The file's name.
    pub name: Arc<str>,
    /// Its switches or blocks, in the order of their lines.
    pub switches: Vec<Switch>,
    /// Whether these are blocks, which have nothing above them.
    pub blocks: bool,
    /// `BlockSizes`; empty if it is not given.
    block_sizes: Vec<u32>,
    /// The switch above each, by its place in `switches`, with its levels and the topmost one.
    tops: Vec<Top>,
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
            let mut notes = Notes::on("topology.yaml(5)");
            let (switches, sizes) = topology_yaml::read(&name, text, &mut notes)?;
            return TopologyConf::new(name, switches, sizes, notes);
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

    /// `sizes` is `None` for a tree.
    fn new(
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
            tops,
            notes,
        })
    }

    /// The blocks or switches for nodes with these names. A node that is listed twice belongs to the first.
    pub(super) fn topology(&self, names: &[Arc<str>]) -> Topology {
        let mut unlisted: BTreeMap<&str, NodeId> =
            names.iter().zip(0..).map(|(name, id)| (&**name, NodeId(id))).collect();
        let mut topology = Topology::default();
        for (switch, top) in self.switches.iter().zip(&self.tops) {
            let mut nodes: Vec<NodeId> =
                switch.nodes.iter().filter_map(|name| unlisted.remove(&**name)).collect();
            nodes.sort_unstable();
            let parent = top.parent.filter(|_| !self.blocks).map(|parent| parent as u32);
            topology.units.push(TopologyUnit::new(&switch.name, nodes, parent));
        }
        topology.block_sizes.clone_from(&self.block_sizes);
        if self.blocks && self.block_sizes.is_empty() {
            // The smallest block sets the base size, and every doubling of it is a size.
            let sizes = self.switches.iter().map(|block| block.nodes.len() as u32).filter(|size| *size > 0);
            let base = sizes.min().unwrap_or(1);
            topology.block_sizes =
                (0..=self.switches.len().ilog2()).map_while(|level| base.checked_mul(1 << level)).collect();
        }
        topology
    }

    /// Notes on the parts of the file that are ignored or not applied as written.
    pub fn notes(&self) -> Vec<Note> {
        self.notes.clone().into_list()
    }

    /// The racks of nodes with these names, each under the switch above its leaf; and what doesn't fit together.
    pub(super) fn racks(&self, names: &[Arc<str>], notes: &mut Notes) -> Vec<RackSpec> {
        if self.switches.is_empty() {
            let at = Spot { file: Arc::clone(&self.name), line: 1 };
            notes.add(&at, "no switches or blocks are defined, so each rack has four nodes.".to_owned());
            return Vec::new();
        }
        let by_name: BTreeMap<&str, NodeId> =
            names.iter().zip(0..).map(|(name, id)| (&**name, NodeId(id))).collect();
        let mut at_leaf: BTreeMap<NodeId, &str> = BTreeMap::new();
        let mut racks: Vec<RackSpec> = Vec::new();
        let mut above: Vec<Option<usize>> = Vec::new();
        let mut roots = BTreeSet::new();
        for (place, leaf) in self.switches.iter().enumerate().filter(|(_, leaf)| !leaf.nodes.is_empty()) {
            let (mut missing, mut nodes) = (Vec::new(), Vec::new());
            let mut twice: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
            for name in leaf.nodes.iter().map(String::as_str) {
                match by_name.get(name) {
                    None => missing.push(name),
                    Some(&id) => match at_leaf.get(&id) {
                        Some(&first) => twice.entry(first).or_default().push(name),
                        None => {
                            at_leaf.insert(id, &leaf.name);
                            nodes.push(id);
                        }
                    },
                }
            }
            if !missing.is_empty() {
                let (switch, missing) = (&leaf.name, some(&missing));
                notes.add(&leaf.at, format!("{switch} lists nodes that are not in slurm.conf: {missing}."));
            }
            for (first, names) in twice {
                notes.add(
                    &leaf.at,
                    format!("{}: already connected to switch {first}, which takes precedence.", some(&names)),
                );
            }
            if nodes.is_empty() {
                continue;
            }
            nodes.sort();
            let top = self.tops.get(place).copied().unwrap_or_default();
            // Blocks have nothing above them, and jobs may span them.
            let key = if self.blocks { None } else { Some(top.parent.unwrap_or(place)) };
            let switch = above.iter().position(|known| *known == key).unwrap_or_else(|| {
                above.push(key);
                above.len() - 1
            });
            roots.extend(key.map(|_| top.root));
            racks.push(RackSpec { nodes, switch: u32::try_from(switch).unwrap_or(u32::MAX) });
        }
        if roots.len() > 1 {
            let said = format!(
                "the switches form {} disconnected trees. As in Slurm, a job can't span them.",
                roots.len()
            );
            notes.add(&self.switches[0].at, said);
        }
        let mut alone: Vec<NodeId> = by_name.into_values().filter(|id| !at_leaf.contains_key(id)).collect();
        alone.sort();
        if !alone.is_empty() {
            let named: Vec<&Arc<str>> = alone.iter().map(|id| &names[id.index()]).collect();
            let said = format!(
                "no switch is connected to {}; these nodes are placed in a separate rack.",
                some(&named)
            );
            notes.add(&self.switches[0].at, said);
            racks.push(RackSpec { nodes: alone, switch: above.len() as u32 });
        }
        racks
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
    /// The switch, unless it is a leaf and none.
    pub(super) fn checked(self) -> Result<Switch, SlurmConfError> {
        if self.nodes.is_empty() || self.switches.is_empty() {
            return Ok(self);
        }
        Err(SlurmConfError::NodesAndSwitches { at: self.at, switch: self.name.to_string() })
    }
}
