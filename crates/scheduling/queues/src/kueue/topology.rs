//! Topology-aware scheduling: the domains of a flavor, the room in them, and which nodes a job gets.

use std::borrow::Cow;
use std::cmp::Reverse;
use std::ops::Range;
use std::sync::Arc;

use switchyard_kube::{HOSTNAME, PodSpec};
use switchyard_model::{NamedResources, SharedSort};

use super::TopologyRequest;
use super::admitted::Seat;
use super::claim::{Assignment, FlavorId};
use super::config::{Flavor, Rules};
use super::demand::{Demand, SetDemand, live_pods};
use crate::Usage;
use crate::cluster::{Cluster, count_extended};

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
        members.shared_sort();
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

/// What some pods take of a node.
#[derive(Clone, Debug, Default)]
pub(super) struct Taken {
    usage: Usage,
    extended: NamedResources,
}

impl Taken {
    /// Adds a pod, or subtracts it if the sign is negative.
    pub(super) fn count(&mut self, request: Usage, pod: &PodSpec, sign: i64) {
        self.usage += request * sign;
        count_extended(&mut self.extended, pod, sign);
    }
}

/// What Kueue knows about the nodes.
#[derive(Clone, Debug, Default)]
pub(super) struct Topologies {
    /// The domains of each flavor, or `None` after a node has changed.
    layouts: Option<Arc<[Layout]>>,
    /// By node, the pods that a topology assigned to it, whether or not they are bound yet.
    assigned: Vec<Taken>,
    /// By node, the pods that are bound to it without a topology having assigned them.
    pub(super) unassigned: Vec<Taken>,
}

impl Topologies {
    pub(super) fn node_changed(&mut self, nodes: usize) {
        self.layouts = None;
        self.assigned.resize(nodes, Taken::default());
        self.unassigned.resize(nodes, Taken::default());
    }

    pub(super) fn refresh(&mut self, flavors: &[Flavor], cluster: &Cluster) {
        self.layouts
            .get_or_insert_with(|| flavors.iter().map(|flavor| Layout::new(flavor, cluster)).collect());
    }

    /// Counts the pods that have been assigned nodes, or removes them if the sign is negative.
    pub(super) fn assign(&mut self, seats: &[Seat], sign: i64) {
        for (seat, node) in seats.iter().filter_map(|seat| Some((seat, seat.node?))) {
            self.assigned[node as usize].count(seat.request, &seat.spec, sign);
        }
    }

    /// What is left on a node now, or with `is_empty` if no job had been assigned nodes.
    fn free(&self, node: u32, cluster: &Cluster, is_empty: bool) -> Usage {
        let node = node as usize;
        let assigned = if is_empty { Usage::default() } else { self.assigned[node].usage };
        cluster.nodes[node].capacity - assigned - self.unassigned[node].usage
    }

    /// Like `free`, for the extended resource with this name.
    fn free_extended(&self, name: &str, node: u32, cluster: &Cluster, is_empty: bool) -> i128 {
        let node = node as usize;
        let assigned = if is_empty { 0 } else { self.assigned[node].extended.get(name) };
        let taken = i128::from(assigned) + i128::from(self.unassigned[node].extended.get(name));
        i128::from(cluster.nodes[node].node.extended.get(name)) - taken
    }

    /// Whether these pods still fit on the nodes that they were assigned.
    pub(super) fn has_room_for(&mut self, seats: &[Seat], cluster: &Cluster) -> bool {
        self.assign(seats, 1);
        let fits = |seat: &Seat| {
            seat.node.is_none_or(|node| {
                let mut extended = seat.spec.extended.iter();
                self.free(node, cluster, false).covers(&Usage::default())
                    && extended.all(|(name, _)| self.free_extended(name, node, cluster, false) >= 0)
            })
        };
        let has_room = seats.iter().all(fits);
        self.assign(seats, -1);
        has_room
    }

    /// The room for a job now, or with `is_empty` if no job had been assigned nodes. `None` without a topology.
    pub(super) fn rooms<'a>(
        &'a self,
        (rules, flavors): (&Rules, &Assignment),
        demand: &'a Demand<'a>,
        cluster: &Cluster,
        is_empty: bool,
    ) -> Option<JobRooms<'a>> {
        let of_set = |set: &'a SetDemand<'a>| {
            let id = rules.topology_flavor(flavors, set.index)?;
            self.set_rooms((id, &rules.flavors[id]), set, cluster, is_empty)
        };
        let sets: Vec<Rooms<'a>> = demand.sets.iter().filter_map(of_set).collect();
        (!sets.is_empty()).then_some(JobRooms(sets))
    }

    fn set_rooms<'a>(
        &'a self,
        (id, flavor): (FlavorId, &Flavor),
        set: &'a SetDemand<'a>,
        cluster: &Cluster,
        is_empty: bool,
    ) -> Option<Rooms<'a>> {
        debug_assert!(self.layouts.is_some(), "a cycle refreshes the layouts first");
        let layout = self.layouts.as_ref()?.get(id)?;
        let pod = flavor.tolerant(set.pod);
        let free = |&node: &u32| {
            pod.accepts(node, &cluster.nodes[node as usize].node).then(|| self.free(node, cluster, is_empty))
        };
        let free_extended = |(name, _): (&Arc<str>, u64)| {
            layout.nodes.iter().map(|&node| self.free_extended(name, node, cluster, is_empty)).collect()
        };
        let label = set.topology().and_then(TopologyRequest::level);
        let mut rooms = Rooms {
            layout,
            set,
            flavor: id,
            pod: Usage::of_pod(set.largest),
            pods: set.pods.into(),
            level: label.and_then(|label| flavor.levels.iter().position(|level| **level == *label)),
            is_required: matches!(set.topology(), Some(TopologyRequest::Required(_))),
            free: layout.nodes.iter().map(free).collect(),
            free_extended: set.pod.extended.iter().map(free_extended).collect(),
            room: layout.levels.iter().map(|level| vec![0; level.len()]).collect(),
        };
        (0..layout.nodes.len()).for_each(|leaf| rooms.update(leaf));
        Some(rooms)
    }
}

/// The room for each of a job's pod sets that has a topology. There is at least one.
pub(super) struct JobRooms<'a>(Vec<Rooms<'a>>);

impl<'a> JobRooms<'a> {
    /// Counts pods against their nodes, or removes them if the sign is negative.
    pub(super) fn book(&mut self, seats: &[Seat], sign: i64) {
        self.0.iter_mut().for_each(|rooms| rooms.book(seats, sign));
    }

    pub(super) fn has_room(&self) -> bool {
        self.0.iter().all(Rooms::has_room) && (self.0.len() == 1 || self.place().is_ok())
    }

    /// Assigns nodes to one pod set after the other, or returns the room that is left for the first that doesn't fit.
    pub(super) fn place(&self) -> Result<Vec<Seat>, Box<Cow<'_, Rooms<'a>>>> {
        let mut seats = Vec::new();
        for rooms in &self.0 {
            let mut rooms = Cow::Borrowed(rooms);
            if !seats.is_empty() {
                rooms.to_mut().book(&seats, 1);
            }
            let Some(nodes) = rooms.place() else { return Err(Box::new(rooms)) };
            let pods = live_pods(rooms.set.job).skip_while(|(key, _)| key.index < rooms.set.first);
            seats.extend(
                pods.zip(nodes)
                    .map(|((key, pod), node)| Seat { request: rooms.pod, ..Seat::new(key, pod, Some(node)) }),
            );
        }
        Ok(seats)
    }
}

/// How many pods of one pod set fit in each domain.
#[derive(Clone)]
pub(super) struct Rooms<'a> {
    layout: &'a Layout,
    pub(super) set: &'a SetDemand<'a>,
    pub(super) flavor: FlavorId,
    pod: Usage,
    pods: i64,
    /// The requested level, or `None` if the job is unconstrained.
    level: Option<usize>,
    is_required: bool,
    /// The free resources of each node, or `None` for a node that the pods don't accept.
    free: Vec<Option<Usage>>,
    /// For each extended resource that the pods request, what is free on each node.
    free_extended: Vec<Vec<i128>>,
    room: Vec<Vec<i64>>,
}

impl Rooms<'_> {
    fn update(&mut self, leaf: usize) {
        let mut room = self.free[leaf].map_or(0, |free| pods_fitting(self.pod, free));
        for ((_, count), free) in self.set.pod.extended.iter().zip(&self.free_extended) {
            room = (free[leaf] / i128::from(count.max(1))).clamp(0, room.into()) as i64;
        }
        let change = room - self.room[self.room.len() - 1][leaf];
        let mut index = leaf;
        for (rooms, domains) in self.room.iter_mut().zip(&self.layout.levels).rev() {
            rooms[index] += change;
            index = domains[index].parent;
        }
    }

    fn book(&mut self, seats: &[Seat], sign: i64) {
        for seat in seats {
            if let Some(leaf) = seat.node.and_then(|node| self.layout.leaves[node as usize]) {
                self.free[leaf] = self.free[leaf].map(|free| free - seat.request * sign);
                for ((name, _), free) in self.set.pod.extended.iter().zip(&mut self.free_extended) {
                    free[leaf] -= i128::from(seat.spec.extended.get(name)) * i128::from(sign);
                }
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

    fn has_room(&self) -> bool {
        self.capacity() >= self.pods
    }

    /// The node of each pod, or `None` if they don't all fit.
    fn place(&self) -> Option<Vec<u32>> {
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
        domains.shared_sort_by_key(|&domain| {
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
fn pods_fitting(pod: Usage, free: Usage) -> i64 {
    if free.covers(&pod) { free.holds(&pod) } else { 0 }
}
