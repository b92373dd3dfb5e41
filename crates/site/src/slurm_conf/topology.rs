//! Reads `topology.conf`, which Slurm has beside its `slurm.conf`: which nodes share a leaf switch, and what is above the leaves.
//!
//! A line is `SwitchName=s0 Nodes=n[0-3]` for a leaf, `SwitchName=top Switches=s[0-3]` for a switch above others
//! (`topology/tree`), or `BlockName=b0 Nodes=n[0-17]` (`topology/block`). Source: `topology.conf(5)`. A `topology.yaml` says the
//! same in another way.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_model::{NodeId, RackSpec};

use super::Spot;
use super::error::SlurmConfError;
use super::nodes::expand;
use super::notes::{Note, Notes, some};
use super::topology_yaml;
use super::tree::{Tops, tops};
use super::walk::{Include, walk};

/// Racks, switches and everything above them are told apart; more levels are not.
const LEVELS_MAX: u32 = 3;

/// What a `topology.conf` says.
#[derive(Clone, Debug)]
pub struct TopologyConf {
    /// The file's name.
    pub name: Arc<str>,
    /// Its switches or blocks, in the order of their lines.
    pub switches: Vec<Switch>,
    /// Whether these are blocks, which have nothing above them.
    pub blocks: bool,
    /// The switch above each, by its place in `switches`, with its levels and the topmost one.
    tops: Tops,
    pub(super) notes: Notes,
}

/// A switch, or a block.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Switch {
    /// Where it stands.
    pub at: Spot,
    /// Its name.
    pub name: Arc<str>,
    /// The nodes at a leaf.
    pub nodes: Vec<String>,
    /// The switches below one that is no leaf.
    pub switches: Vec<String>,
}

impl TopologyConf {
    /// Reads a `topology.conf`, or a `topology.yaml`, which is known by how it begins; as
    /// [`SlurmConf::read`](super::SlurmConf::read).
    ///
    /// # Errors
    /// When a line makes no sense, a file can't be included, or the switches are no tree.
    pub fn read(name: &str, text: &str, include: &mut Include<'_>) -> Result<TopologyConf, SlurmConfError> {
        let name: Arc<str> = name.into();
        if topology_yaml::is_yaml(text) {
            let mut notes = Notes::on("topology.yaml(5)");
            let (switches, blocks) = topology_yaml::read(&name, text, &mut notes)?;
            let tops = tops(&switches, &mut notes)?;
            return Ok(TopologyConf { name, switches, blocks, tops, notes });
        }
        let mut switches = Vec::new();
        let mut notes = Notes::on("topology.conf(5)");
        let (mut first_switch, mut first_block) = (None, None);
        walk(&name, text, include, &mut |at, pairs| {
            let Some(((key, value), rest)) = pairs.split_first() else { return Ok(()) };
            let first = match key.to_ascii_lowercase().as_str() {
                "switchname" => &mut first_switch,
                "blockname" => &mut first_block,
                "blocksizes" => {
                    notes.not_modelled(at, "BlockSizes");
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
        let tops = tops(&switches, &mut notes)?;
        Ok(TopologyConf { name, switches, blocks: first_block.is_some(), tops, notes })
    }

    /// What of the file is not used, or not as it stands.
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
        self.say_levels(roots.len(), notes);
        let mut alone: Vec<NodeId> = by_name.into_values().filter(|id| !at_leaf.contains_key(id)).collect();
        alone.sort();
        if !alone.is_empty() {
            let named: Vec<&Arc<str>> = alone.iter().map(|id| &names[id.index()]).collect();
            let said =
                format!("no switch lists {}; these nodes are placed in a separate rack.", some(&named));
            notes.add(&self.switches[0].at, said);
            racks.push(RackSpec { nodes: alone, switch: above.len() as u32 });
        }
        racks
    }

    /// What of a tree the model doesn't have.
    fn say_levels(&self, roots: usize, notes: &mut Notes) {
        let Some(first) = self.switches.first() else { return };
        if roots > 1 {
            let said = format!(
                "the switches form {roots} disconnected trees. Slurm keeps each job within one tree, but \
                 simulated jobs can span them."
            );
            notes.add(&first.at, said);
        }
        let levels = self.tops.iter().map(|top| top.levels).max().unwrap_or(0);
        if levels > LEVELS_MAX {
            let said = format!(
                "the switches have {levels} levels. Levels above the second are merged, so nodes under different second-level \
                 switches are all treated as equally distant."
            );
            notes.add(&first.at, said);
        }
    }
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
