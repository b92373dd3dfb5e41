//! Topology-aware scheduling: the domains of a flavor, the room in them, and which nodes a job gets.

use std::cmp::Reverse;
use std::ops::Range;
use std::sync::Arc;

use switchyard_kube::HOSTNAME;

use super::TopologyRequest;
use super::admitted::Holder;
use super::claim::FlavorId;
use super::config::Flavor;
use super::demand::Demand;
use crate::Usage;
use crate::cluster::Cluster;

/// A block, rack or node.
#[derive(Debug)]
struct Domain {
    /// Its index in the level above.
    parent: usize,
    /// Indexes in the level below.
    children: Range<usize>,
}

/// The domains of one flavor. Each level is sorted by label values from the top down, which is how ties are broken.
#[derive(Debug, Default)]
struct Layout {
    levels: Vec<Vec<Domain>>,
    /// The node of each domain of the lowest level, and the reverse.
    nodes: Vec<u32>,
    leaves: Vec<Option<usize>>,
}

impl Layout {
    fn new(flavor: &Flavor, cluster: &Cluster) -> Layout {
        if !flavor.has_topology() {
            return Layout::default();
        }
        let mut members: Vec<(Vec<&str>, u32)> = Vec::new();
        for (index, state) in (0..).zip(&cluster.nodes) {
            let node = &*state.node;
            let value =
                |label: &Arc<str>| node.labels.get(label).or((**label == *HOSTNAME).then_some(&*node.name));
            if flavor.includes(node) && !node.unschedulable {
                members
                    .extend(flavor.levels.iter().map(value).collect::<Option<_>>().map(|path| (path, index)));
            }
        }
        members.sort_unstable();
        let mut levels: Vec<Vec<Domain>> = flavor.levels.iter().map(|_| Vec::new()).collect();
        let mut leaves = vec![None; cluster.nodes.len()];
        let mut previous: &[&str] = &[];
        for (leaf, (path, node)) in members.iter().enumerate() {
            let shared = path.iter().zip(previous).take_while(|(one, other)| one == other).count();
            for level in shared.min(levels.len() - 1)..levels.len() {
                let first_child = levels.get(level + 1).map_or(0, Vec::len);
                let mut parent = 0;
                if level > 0 {
                    parent = levels[level - 1].len() - 1;
                    levels[level - 1][parent].children.end += 1;
                }
                levels[level].push(Domain { parent, children: first_child..first_child });
            }
            (leaves[*node as usize], previous) = (Some(leaf), path);
        }
        Layout { levels, nodes: members.iter().map(|(_, node)| *node).collect(), leaves }
    }
}

/// What Kueue knows about the nodes.
#[derive(Clone, Debug, Default)]
pub(super) struct Topologies {
    /// By flavor. `None` after a node has changed.
    layouts: Option<Arc<[Layout]>>,
    /// By node, the pods that a topology assigned to it, whether or not they are bound yet.
    pub(super) assigned: Vec<Usage>,
    /// By node, the pods that are bound to it without a topology having assigned them.
    pub(super) unassigned: Vec<Usage>,
}

impl Topologies {
    pub(super) fn node_changed(&mut self, nodes: usize) {
        self.layouts = None;
        self.assigned.resize(nodes, Usage::default());
        self.unassigned.resize(nodes, Usage::default());
    }

    pub(super) fn refresh(&mut self, flavors: &[Flavor], cluster: &Cluster) {
        self.layouts
            .get_or_insert_with(|| flavors.iter().map(|flavor| Layout::new(flavor, cluster)).collect());
    }

    pub(super) fn free(&self, node: u32, cluster: &Cluster) -> Usage {
        let node = node as usize;
        cluster.nodes[node].capacity - self.assigned[node] - self.unassigned[node]
    }

    /// The room for a job now, or with `is_empty` if no job had been assigned nodes. `None` without a topology.
    pub(super) fn rooms(
        &self,
        (id, flavor): (FlavorId, &Flavor),
        demand: &Demand<'_>,
        cluster: &Cluster,
        is_empty: bool,
    ) -> Option<Rooms<'_>> {
        debug_assert!(self.layouts.is_some(), "a cycle refreshes the layouts first");
        let layout = self.layouts.as_ref()?.get(id).filter(|_| flavor.has_topology())?;
        let pod = flavor.tolerant(demand.pod);
        let free = |&node: &u32| {
            let returned = if is_empty { self.assigned[node as usize] } else { Usage::default() };
            pod.accepts(node, &cluster.nodes[node as usize].node).then(|| self.free(node, cluster) + returned)
        };
        let request = demand.job.kueue.topology.as_ref();
        let label = request.and_then(TopologyRequest::level);
        let mut rooms = Rooms {
            layout,
            pod: demand.largest,
            pods: demand.pods.into(),
            level: label.and_then(|label| flavor.levels.iter().position(|level| **level == *label)),
            is_required: matches!(request, Some(TopologyRequest::Required(_))),
            free: layout.nodes.iter().map(free).collect(),
            room: layout.levels.iter().map(|level| vec![0; level.len()]).collect(),
        };
        (0..layout.nodes.len()).for_each(|leaf| rooms.update(leaf));
        Some(rooms)
    }
}

/// How many pods of one job fit in each domain.
pub(super) struct Rooms<'a> {
    layout: &'a Layout,
    pod: Usage,
    pods: i64,
    /// The requested level, or `None` if the job is unconstrained.
    level: Option<usize>,
    is_required: bool,
    /// `None` for a node that the pods don't accept.
    free: Vec<Option<Usage>>,
    room: Vec<Vec<i64>>,
}

impl Rooms<'_> {
    fn update(&mut self, leaf: usize) {
        let room = self.free[leaf].map_or(0, |free| pods_fitting(self.pod, free));
        let change = room - self.room[self.room.len() - 1][leaf];
        let mut index = leaf;
        for (rooms, domains) in self.room.iter_mut().zip(&self.layout.levels).rev() {
            rooms[index] += change;
            index = domains[index].parent;
        }
    }

    /// Counts an admitted job against its nodes, or removes it if the sign is negative.
    pub(super) fn book(&mut self, holder: &Holder, sign: i64) {
        for seat in &holder.seats {
            if let Some(leaf) = seat.node.and_then(|node| self.layout.leaves[node as usize]) {
                self.free[leaf] = self.free[leaf].map(|free| free - seat.request * sign);
                self.update(leaf);
            }
        }
    }

    /// The most pods that could be placed.
    pub(super) fn capacity(&self) -> i64 {
        match self.level.filter(|_| self.is_required) {
            Some(level) => self.room[level].iter().copied().max().unwrap_or(0),
            None => self.room[0].iter().sum(),
        }
    }

    pub(super) fn has_room(&self) -> bool {
        self.capacity() >= self.pods
    }

    /// The node of each pod, or `None` if they don't all fit.
    pub(super) fn place(&self) -> Option<Vec<u32>> {
        if !self.has_room() {
            return None;
        }
        let lowest = self.room.len() - 1;
        let holds_all = |&level: &usize| self.room[level].iter().any(|&room| room >= self.pods);
        let first = self.level.map_or(lowest, |requested| (0..=requested).rev().find(holds_all).unwrap_or(0));
        let mut taken = self.spread(first, (0..self.room[first].len()).collect());
        for level in first..lowest {
            let children =
                taken.iter().flat_map(|&(domain, _)| self.layout.levels[level][domain].children.clone());
            taken = self.spread(level + 1, children.collect());
        }
        let pods =
            |&(leaf, count): &(usize, i64)| std::iter::repeat_n(self.layout.nodes[leaf], count as usize);
        Some(taken.iter().flat_map(pods).collect())
    }

    /// Divides all pods among some domains of a level. Returns each domain with its pods, in the order of the layout.
    fn spread(&self, level: usize, mut domains: Vec<usize>) -> Vec<(usize, i64)> {
        let room = &self.room[level];
        let is_unconstrained = self.level.is_none();
        let tightest = |domains: &[usize], pods: i64| {
            domains
                .iter()
                .copied()
                .filter(|&domain| room[domain] >= pods)
                .min_by_key(|&domain| (room[domain], domain))
        };
        if let Some(domain) = tightest(&domains, self.pods) {
            return vec![(domain, self.pods)];
        }
        domains.retain(|&domain| room[domain] > 0);
        // The next domain to fill is last: the one with the least room if unconstrained, and otherwise with the most.
        domains.sort_unstable_by_key(|&domain| {
            (if is_unconstrained { -room[domain] } else { room[domain] }, Reverse(domain))
        });
        let (mut taken, mut left) = (Vec::new(), self.pods);
        while left > 0
            && let Some(&next) = domains.last()
        {
            let is_last = !is_unconstrained && room[next] >= left;
            let domain = if is_last { tightest(&domains, left).unwrap_or(next) } else { next };
            let pods = left.min(room[domain]);
            taken.insert(taken.partition_point(|&(other, _)| other < domain), (domain, pods));
            left -= pods;
            domains.pop();
        }
        taken
    }
}

/// How many pods with this request fit in the free resources.
pub(super) fn pods_fitting(pod: Usage, free: Usage) -> i64 {
    if free.covers(&pod) { free.holds(&pod) } else { 0 }
}
