//! The topologies that a cluster uses: the default one and those that partitions name, with the nodes that join them on their
//! own lines. Source: `Topology` in `slurm.conf(5)`, and `topology_g_add_rm_node` in `topology.c`.
//!
//! # Which topology applies
//!
//! A partition without `Topology=` uses the first topology with `cluster_default`, or else the first one.
//! Partitions with different topologies can share nodes.
//!
//! `Topology=` on a `NodeName` line moves those nodes to a block or leaf switch, in each topology that it lists. A
//! block must already exist, but missing switches in a path such as `tree:spine:leaf` are created. The topology in
//! a `topology.conf` is named `default`.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_model::{CollectTree, NodeId, PartitionTopology, RackSpec, SharedSort, Topology};

use super::nodes::NodeLine;
use super::notes::{Notes, some};
use super::{SlurmConf, Spot, Switch, TopologyConf};

/// A topology in use.
pub(super) struct Used {
    pub(super) conf: TopologyConf,
    /// The partitions that name it. Empty for the default topology.
    partitions: Vec<Arc<str>>,
}

/// The topology and the path to a unit, for each item of `Topology=tree:spine:leaf,racks:rack1`.
pub(crate) fn memberships(list: &str) -> impl Iterator<Item = (&str, &str)> {
    list.split(',')
        .map(str::trim)
        .filter(|item| !item.is_empty())
        .map(|item| item.split_once(':').unwrap_or((item, "")))
}

impl SlurmConf {
    /// All topologies of its topology file, with the nodes that join them on their own lines.
    pub(crate) fn topology_file(&self) -> Option<TopologyConf> {
        self.joined_topologies(&mut Notes::default())
    }

    fn joined_topologies(&self, notes: &mut Notes) -> Option<TopologyConf> {
        for line in &self.nodes {
            for (name, _) in memberships(&line.topology).filter(|(name, _)| !self.defines_topology(name)) {
                notes.add(
                    &line.at,
                    format!("topology {name} is not defined in a topology file, so the nodes don't join it."),
                );
            }
        }
        let mut default = self.topology.clone()?;
        let simulated = self.nodes.iter().flat_map(|line| &line.names).map(|name| &**name);
        let known: BTreeSet<&str> = simulated.chain(self.left_out.iter().map(String::as_str)).collect_tree();
        let mut others = std::mem::take(&mut default.others);
        for conf in std::iter::once(&mut default).chain(&mut others) {
            conf.infer_block_sizes(&|name| known.contains(name));
            conf.join(&self.nodes, notes);
            // Slurm refuses to start with neither sizes nor nodes in the file.
            conf.infer_block_sizes(&|_| true);
            if conf.blocks && conf.block_sizes.is_empty() {
                conf.block_sizes.push(1);
            }
        }
        default.others = others;
        Some(default)
    }

    fn defines_topology(&self, name: &str) -> bool {
        self.topology.iter().flat_map(TopologyConf::all).any(|conf| *conf.label == *name)
    }

    /// The default topology, and then those that partitions name. Empty without a topology file.
    pub(super) fn topologies(&self, notes: &mut Notes) -> Vec<Used> {
        for line in &self.partitions {
            if let Some(name) = line.topology().filter(|name| !self.defines_topology(name)) {
                let said = format!(
                    "topology {name} of partition {} is not defined, so the real schedule may differ. Add the cluster's \
                     topology.yaml.",
                    line.partition.name
                );
                notes.add(&line.at, said);
            }
        }
        let Some(mut default) = self.joined_topologies(notes) else { return Vec::new() };
        let (others, top) = (std::mem::take(&mut default.others), default.top());
        let (mut used, mut unused) = (vec![Used { conf: default, partitions: Vec::new() }], Vec::new());
        for conf in others {
            let users = self.partitions.iter().filter(|line| line.topology() == Some(&conf.label));
            let partitions: Vec<Arc<str>> = users.map(|line| Arc::clone(&line.partition.name)).collect();
            if partitions.is_empty() {
                unused.push(conf.label);
            } else {
                used.push(Used { conf, partitions });
            }
        }
        if !unused.is_empty() {
            notes.add(&top, format!("no partition uses these topologies: {}.", some(&unused)));
        }
        used
    }

    pub(super) fn topology_with_weights(&self, topologies: &[Used]) -> Topology {
        let Some((default, others)) = topologies.split_first() else { return Topology::default() };
        let names = self.node_names();
        let mut topology = default.conf.topology(&names);
        if topologies.iter().any(|used| !used.conf.switches.is_empty()) {
            let own =
                |used: &Used| PartitionTopology::new(used.partitions.clone(), used.conf.topology(&names));
            topology.by_partition = others.iter().map(own).collect();
        }
        let weights = self.nodes.iter().flat_map(|line| vec![line.weight.unwrap_or(1); line.names.len()]);
        topology.weights = weights.collect();
        if topology.weights.array_windows().all(|[one, next]| one == next) {
            topology.weights.clear();
        }
        topology
    }

    /// A rack for each leaf switch or block. A node's rack comes from the first topology that lists it.
    pub(super) fn racks(&self, topologies: &[Used], notes: &mut Notes) -> Vec<RackSpec> {
        let Some(first) = topologies.iter().find_map(|used| used.conf.switches.first()) else {
            if let Some(default) = topologies.first() {
                let said = "no switches or blocks are defined, so each rack has four nodes.";
                notes.add(&default.conf.top(), said.to_owned());
            }
            return Vec::new();
        };
        let names = self.node_names();
        let by_name: BTreeMap<&str, NodeId> =
            names.iter().zip(0..).map(|(name, id)| (&**name, NodeId(id))).collect_tree();
        let (mut racks, mut is_racked) = (Vec::new(), vec![false; names.len()]);
        // What is above each group of racks: a topology, and a switch in it. Blocks have nothing above them.
        let mut above: Vec<(usize, Option<usize>)> = Vec::new();
        for (index, Used { conf, .. }) in topologies.iter().enumerate() {
            for (mut nodes, parent) in conf.leaves(&by_name, notes) {
                nodes.retain(|node| !std::mem::replace(&mut is_racked[node.index()], true));
                if nodes.is_empty() {
                    continue;
                }
                let switch = above.iter().position(|known| *known == (index, parent)).unwrap_or_else(|| {
                    above.push((index, parent));
                    above.len() - 1
                });
                racks.push(RackSpec { nodes, switch: switch as u32 });
            }
        }
        let alone: Vec<NodeId> =
            (0..).map(NodeId).zip(is_racked).filter(|(_, is)| !is).map(|(id, _)| id).collect();
        if !alone.is_empty() {
            let named: Vec<&Arc<str>> = alone.iter().map(|id| &names[id.index()]).collect();
            let said = format!(
                "no switch is connected to {}; these nodes are placed in a separate rack.",
                some(&named)
            );
            notes.add(&first.at, said);
            racks.push(RackSpec { nodes: alone, switch: above.len() as u32 });
        }
        racks
    }
}

impl TopologyConf {
    /// The nodes of each leaf switch or block, with the switch above it.
    fn leaves(
        &self,
        by_name: &BTreeMap<&str, NodeId>,
        notes: &mut Notes,
    ) -> Vec<(Vec<NodeId>, Option<usize>)> {
        let mut at_leaf: BTreeMap<NodeId, &str> = BTreeMap::new();
        let (mut leaves, mut roots) = (Vec::new(), BTreeSet::new());
        for (index, (leaf, top)) in self.switches.iter().zip(&self.tops).enumerate() {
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
                let said =
                    format!("{}: already connected to switch {first}, which takes precedence.", some(&names));
                notes.add(&leaf.at, said);
            }
            if !nodes.is_empty() {
                nodes.shared_sort();
                let parent = (!self.blocks).then(|| top.parent.unwrap_or(index));
                roots.extend(parent.map(|_| top.root));
                leaves.push((nodes, parent));
            }
        }
        if let Some(first) = self.switches.first().filter(|_| roots.len() > 1) {
            let said = format!(
                "the switches form {} disconnected trees. As in Slurm, a job can't span them.",
                roots.len()
            );
            notes.add(&first.at, said);
        }
        leaves
    }

    /// Moves nodes to the units that their own lines name.
    fn join(&mut self, lines: &[NodeLine], notes: &mut Notes) {
        let label = Arc::clone(&self.label);
        let path_of = |line: &'_ NodeLine| {
            memberships(&line.topology).find(|(name, _)| **name == *label).map(|(_, path)| path.to_owned())
        };
        let joining: Vec<(&NodeLine, String)> =
            lines.iter().filter_map(|line| Some((line, path_of(line)?))).collect();
        let Some((first, _)) = joining.first().filter(|_| self.unmodeled.is_none()) else { return };
        let mut units = Units::of(&self.switches);
        let mut moved: BTreeMap<&str, usize> = BTreeMap::new();
        for (line, path) in &joining {
            match units.leaf(path, !self.blocks && !self.switches.is_empty(), &line.at) {
                Some(unit) => moved.extend(line.names.iter().map(|name| (&**name, unit))),
                None => {
                    let kind = if self.blocks { "block" } else { "leaf switch" };
                    notes.add(
                        &line.at,
                        format!("topology {label} has no {kind} \"{path}\", so the nodes don't join it."),
                    );
                }
            }
        }
        let mut switches = units.all;
        switches.iter_mut().for_each(|unit| unit.nodes.retain(|name| !moved.contains_key(name.as_str())));
        for (name, unit) in moved {
            switches[unit].nodes.push(name.to_owned());
        }
        let sizes = self.blocks.then(|| self.block_sizes.clone());
        let switches: Result<Vec<Switch>, _> = switches.into_iter().map(Switch::checked).collect();
        match switches.and_then(|all| TopologyConf::new(Arc::clone(&self.name), all, sizes, Notes::default()))
        {
            Ok(joined) => (self.switches, self.tops) = (joined.switches, joined.tops),
            Err(error) => {
                notes.add(&first.at, format!("no nodes join topology {label} on their own lines: {error}."));
            }
        }
    }
}

/// The switches or blocks of a topology while nodes join it.
struct Units {
    all: Vec<Switch>,
    by_name: BTreeMap<Arc<str>, usize>,
}

impl Units {
    fn of(switches: &[Switch]) -> Units {
        let by_name =
            switches.iter().enumerate().map(|(index, unit)| (Arc::clone(&unit.name), index)).collect_tree();
        Units { all: switches.to_vec(), by_name }
    }

    /// The index of the last unit of a path such as `spine:leaf`. If it `may_create` them, missing switches are added.
    fn leaf(&mut self, path: &str, may_create: bool, at: &Spot) -> Option<usize> {
        let mut last: Option<usize> = None;
        for name in path.split(':').filter(|name| !name.is_empty()) {
            if may_create && !self.by_name.contains_key(name) {
                if let Some(parent) = last {
                    self.all[parent].switches.push(name.to_owned());
                }
                self.by_name.insert(name.into(), self.all.len());
                self.all.push(Switch {
                    at: at.clone(),
                    name: name.into(),
                    nodes: Vec::new(),
                    switches: Vec::new(),
                });
            }
            last = Some(*self.by_name.get(name)?);
        }
        last.filter(|&unit| self.all[unit].switches.is_empty())
    }
}
