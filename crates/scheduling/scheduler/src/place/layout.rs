//! A topology prepared for choosing nodes, and what `topology/block` and `topology/tree` have in common.

use switchyard_model::{NodeId, Shape, SharedSort, Topology};

use super::blocks::Blocks;
use super::consecutive::Offer;
use super::tree::Tree;
use crate::Cluster;
use crate::cluster::{Pending, Segments};

/// The indexes of the offers that a job gets, each with the number of its nodes or tasks that go there.
pub(super) type Chosen = Vec<(usize, u32)>;

/// The blocks or switches of a cluster. Its methods are about the default topology; [`of`](Self::of) finds the one for a job.
#[derive(Debug)]
pub(crate) struct Layout {
    plugin: Plugin,
    /// The base block or leaf switch of each node. Nodes that the topology doesn't list share an extra last index.
    unit_of: Vec<usize>,
    /// The nodes of each base block or leaf switch.
    members: Vec<Vec<NodeId>>,
    /// The weight of each node. Empty if all are equal.
    weights: Vec<u32>,
    /// The topologies that some partitions use instead of the default one.
    others: Vec<Layout>,
    /// For each of the site's partitions, the index in `others` of its topology.
    by_partition: Vec<Option<usize>>,
}

#[derive(Debug)]
enum Plugin {
    Blocks(Blocks),
    Tree(Tree),
}

/// What a job asks of the topology.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Need {
    /// The number of nodes or tasks that the job requests.
    pub(crate) parts: u32,
    /// The minimum number of nodes that the job needs.
    pub(crate) nodes: u32,
    /// How the job is divided into segments. `size` is 0 unless the job has several segments.
    pub(crate) segments: Segments,
    /// The job's maximum node count. Set only for jobs that request tasks.
    max_nodes: Option<u32>,
}

impl Need {
    pub(crate) fn of(job: &Pending) -> Need {
        let nodes = job.machines.least_nodes(&job.request);
        let segments = Some(job.options().segments).filter(|segments| (1..nodes).contains(&segments.size));
        let is_tasks = matches!(job.request.shape, Shape::Tasks { .. });
        Need {
            parts: job.request.parts(),
            nodes,
            segments: segments.unwrap_or_default(),
            max_nodes: job.max_nodes().filter(|_| is_tasks),
        }
    }

    /// The number of nodes per segment, or in the whole job if it has no segments.
    pub(super) fn segment_size(&self) -> u32 {
        if self.segments.size == 0 { self.nodes.max(1) } else { self.segments.size }
    }

    pub(super) fn segment_count(&self) -> u32 {
        (self.nodes / self.segment_size()).max(1)
    }

    /// Whether the job's node count is a multiple of its segment size, or the job has no segments.
    pub(crate) const fn is_even(&self) -> bool {
        self.segments.size == 0 || self.nodes.is_multiple_of(self.segments.size)
    }
}

impl Layout {
    pub(crate) fn new(topology: &Topology, cluster: &Cluster) -> Layout {
        let (nodes, others) = (cluster.nodes().len(), &topology.by_partition);
        let index_of = |name| others.iter().position(|own| own.partitions.contains(name));
        Layout {
            others: others
                .iter()
                .map(|own| Layout::single(&own.with_weights(&topology.weights), nodes))
                .collect(),
            by_partition: cluster
                .site()
                .partitions
                .iter()
                .map(|partition| index_of(&partition.name))
                .collect(),
            ..Layout::single(topology, nodes)
        }
    }

    fn single(topology: &Topology, nodes: usize) -> Layout {
        let mut unit_of = vec![topology.units.len(); nodes];
        for (index, unit) in topology.units.iter().enumerate() {
            for node in &unit.nodes {
                unit_of.get_mut(node.index()).into_iter().for_each(|own| *own = index);
            }
        }
        let mut members = vec![Vec::new(); topology.units.len() + 1];
        for (node, &unit) in (0..).map(NodeId).zip(&unit_of) {
            members[unit].push(node);
        }
        let plugin = match Blocks::new(&topology.block_sizes) {
            Some(blocks) => Plugin::Blocks(blocks),
            None => Plugin::Tree(Tree::new(topology, &members)),
        };
        let weights = topology.weights.clone();
        Layout { plugin, unit_of, members, weights, others: Vec::new(), by_partition: Vec::new() }
    }

    /// The index of the topology that the job's partition uses, or `None` for the default topology.
    pub(crate) fn index_of(&self, job: &Pending) -> Option<usize> {
        *self.by_partition.get(job.rules.as_ref()?.partition?)?
    }

    /// The topology of a job's partition.
    pub(crate) fn of(&self, job: &Pending) -> &Layout {
        self.index_of(job).and_then(|index| self.others.get(index)).unwrap_or(self)
    }

    /// The default topology, and then those of the partitions.
    pub(crate) fn all(&self) -> impl Iterator<Item = &Layout> {
        std::iter::once(self).chain(&self.others)
    }

    /// The block sizes under `topology/block`, or `None` under `topology/tree`.
    pub(crate) const fn blocks(&self) -> Option<&Blocks> {
        match &self.plugin {
            Plugin::Blocks(blocks) => Some(blocks),
            Plugin::Tree(_) => None,
        }
    }

    /// Whether a job may have to wait although enough nodes are free, even without `--switches`.
    pub(crate) const fn restricts(&self) -> bool {
        match &self.plugin {
            Plugin::Blocks(_) => true,
            Plugin::Tree(tree) => tree.is_disconnected(),
        }
    }

    /// The number of a node's base block or leaf switch.
    pub(crate) fn unit_of(&self, node: NodeId) -> usize {
        self.unit_of.get(node.index()).copied().unwrap_or_default()
    }

    /// The nodes that share a node's base block or leaf switch, with the node itself. If several topologies list the node, blocks
    /// take precedence.
    pub(crate) fn neighbors(&self, node: NodeId) -> &[NodeId] {
        let listing = self.all().filter(|layout| layout.unit_of(node) + 1 < layout.members.len());
        let layout = listing.min_by_key(|layout| layout.blocks().is_none()).unwrap_or(self);
        let members = layout.members.get(layout.unit_of(node)).map_or(&[][..], Vec::as_slice);
        match members.get(node.index()) {
            // A flat topology has no blocks or leaf switches, so a node is its own only neighbor.
            Some(own) if layout.members.len() == 1 => std::slice::from_ref(own),
            _ => members,
        }
    }

    /// How many base blocks or leaf switches these nodes span.
    pub(crate) fn span(&self, nodes: impl Iterator<Item = NodeId>) -> u32 {
        let mut units: Vec<usize> = nodes.map(|node| self.unit_of(node)).collect();
        units.shared_sort();
        units.dedup();
        units.len() as u32
    }

    /// A zeroed counter for each base block or leaf switch, for building the `rooms` that [`may_hold`](Self::may_hold) takes.
    pub(crate) fn no_rooms(&self) -> Vec<u64> {
        vec![0; self.members.len()]
    }

    /// A quick test that fails only if [`choose`](Self::choose) would, from how many of the job's nodes or tasks fit in
    /// each base block.
    pub(crate) fn may_hold(&self, need: &Need, rooms: &[u64]) -> bool {
        let Some((blocks, (unlisted, listed))) = self.blocks().zip(rooms.split_last()) else { return true };
        need.parts <= 1 || *unlisted >= u64::from(need.parts) || blocks.may_hold(need, listed)
    }

    /// Chooses the job's nodes from `offers`, which is sorted by node. `None` if the topology has no room for the job.
    pub(crate) fn choose(&self, need: &Need, offers: &[Offer]) -> Option<Chosen> {
        if need.parts <= 1 {
            // Slurm doesn't consult the topology for a job of one node.
            let lightest = (0..offers.len()).min_by_key(|&index| self.weight(offers[index].node))?;
            return Some(vec![(lightest, need.parts)]);
        }
        // Run the cheap check first, because backfill mostly tests times at which the job doesn't fit yet.
        let mut rooms = self.no_rooms();
        for offer in offers {
            *rooms.get_mut(self.unit_of(offer.node))? += u64::from(offer.parts);
        }
        if !self.may_hold(need, &rooms) {
            return None;
        }
        let chosen = self.choose_with(need, offers, 1)?;
        match need.max_nodes {
            // Enforce the maximum node count here, because the caller's fallback for it would ignore the topology.
            Some(most) if self.restricts() && chosen.len() > most as usize => {
                let chosen = self.choose_with(need, offers, need.parts.div_ceil(most.max(1)))?;
                (chosen.len() <= most as usize).then_some(chosen)
            }
            _ => Some(chosen),
        }
    }

    /// Like `choose`, but only among the nodes that fit at least `least` of the job's tasks.
    fn choose_with(&self, need: &Need, offers: &[Offer], least: u32) -> Option<Chosen> {
        let mut units = vec![Unit::default(); self.members.len()];
        for (index, offer) in offers.iter().enumerate().filter(|(_, offer)| offer.parts >= least) {
            let unit = units.get_mut(self.unit_of(offer.node))?;
            unit.room += u64::from(offer.parts);
            unit.nodes.push(FreeNode { offer: index, parts: offer.parts, weight: self.weight(offer.node) });
        }
        match &self.plugin {
            Plugin::Tree(tree) => tree.choose(need.parts, units),
            Plugin::Blocks(blocks) => {
                let mut unlisted = units.pop()?;
                blocks.choose(need, units).or_else(|| {
                    let mut choice = Choice::new(need.parts);
                    choice.take(&mut unlisted, |_| true);
                    choice.finish()
                })
            }
        }
    }

    fn weight(&self, node: NodeId) -> u32 {
        self.weights.get(node.index()).copied().unwrap_or(1)
    }
}

/// A node with room for at least one of the job's requested nodes or tasks.
#[derive(Clone, Copy, Debug)]
struct FreeNode {
    offer: usize,
    parts: u32,
    weight: u32,
}

/// The nodes available to a job in one base block or under one leaf switch.
#[derive(Clone, Debug, Default)]
pub(super) struct Unit {
    /// The unit's free nodes, in node order.
    nodes: Vec<FreeNode>,
    /// How many of the job's nodes or tasks fit.
    pub(super) room: u64,
}

impl Unit {
    /// The lowest scheduling `Weight` among the free nodes of this base block or leaf switch.
    pub(super) fn lightest(&self) -> Option<u32> {
        self.nodes.iter().map(|node| node.weight).min()
    }

    /// How many of the job's nodes or tasks fit on the nodes of at most this weight.
    pub(super) fn room_up_to(&self, weight: u32) -> u64 {
        self.nodes.iter().filter(|node| node.weight <= weight).map(|node| u64::from(node.parts)).sum()
    }
}

/// The highest node `Weight` needed to place `parts` nodes or tasks in `units`, taking the lowest weights first. Slurm
/// takes all lighter nodes, wherever they are, and applies the topology only to the nodes of this weight.
pub(super) fn heaviest_needed<'a>(units: impl Iterator<Item = &'a Unit>, parts: u32) -> Option<u32> {
    let mut nodes: Vec<&FreeNode> = units.flat_map(|unit| &unit.nodes).collect();
    nodes.shared_sort_by_key(|node| node.weight);
    let mut room = 0;
    let last = nodes.into_iter().find(|node| {
        room += u64::from(node.parts);
        room >= u64::from(parts)
    });
    last.map(|node| node.weight)
}

/// A sort key for a block or switch that fits `room` nodes or tasks when `missing` are still needed. The smallest
/// sufficient one sorts first, and insufficient ones follow, largest first.
pub(super) const fn fit(room: u64, missing: u32) -> (bool, u64) {
    if room >= missing as u64 { (false, room) } else { (true, u64::MAX - room) }
}

/// A node selection in progress: the nodes chosen so far, and how many requested nodes or tasks remain.
pub(super) struct Choice {
    chosen: Chosen,
    pub(super) missing: u32,
}

impl Choice {
    pub(super) const fn new(parts: u32) -> Self {
        Choice { chosen: Vec::new(), missing: parts }
    }

    /// Takes the unit's nodes whose weight is `wanted`, lowest numbers first, as far as needed. Returns whether it took any.
    pub(super) fn take(&mut self, unit: &mut Unit, wanted: impl Fn(u32) -> bool) -> bool {
        let before = self.missing;
        unit.nodes.retain(|node| {
            let is_taken = self.missing > 0 && wanted(node.weight);
            if is_taken {
                let parts = node.parts.min(self.missing);
                self.chosen.push((node.offer, parts));
                self.missing -= parts;
                unit.room -= u64::from(node.parts);
            }
            !is_taken
        });
        self.missing < before
    }

    /// The chosen nodes, or `None` if they don't hold the whole job.
    pub(super) fn finish(self) -> Option<Chosen> {
        (self.missing == 0).then_some(self.chosen)
    }
}
