//! Free capacity: a pass draws it down as it starts jobs, and the next pass reads what has changed from the cluster.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{Fleet, GpuSet, JobId, NodeId, NodeShare, Placement, Resources, Shape, SimTime};

use super::bookings::Bookings;
use super::topology::TopologyState;
use crate::cluster::{Pending, ReservedWindow, ReservedWindows, Segments, without};
use crate::custom::{CustomOrder, Runner};
use crate::free_tree::FreeTree;
use crate::place::Mix;
use crate::request::parts_on;
use crate::{Cluster, NodeState, PlacementRule, Policy, domains, shortcuts};

/// The cluster's free capacity, which shrinks as a pass starts jobs. It is kept between passes, so only changed nodes are reread.
#[derive(Clone, Debug, Default)]
pub(crate) struct FreeCapacity {
    nodes: Vec<NodeState>,
    free: Resources,
    tree: FreeTree,
    /// The nodes on which this pass has allocated resources.
    taken: Vec<NodeId>,
    fleet: Option<Arc<Fleet>>,
    /// The nodes of advance reservations.
    kept: Arc<ReservedWindows>,
    /// A run from now that ends after this time overlaps an advance reservation on every node.
    horizon: SimTime,
    /// When the next advance reservation starts or ends. `horizon` is valid until then.
    next_turn: Option<SimTime>,
    /// GPUs that don't work.
    broken: Arc<BTreeMap<NodeId, GpuSet>>,
    now: SimTime,
    rule: PlacementRule,
    /// The mix of job shapes, if the placement rule uses it.
    mix: Option<Mix>,
    /// The scheduler that scores the nodes, under a custom rule.
    custom: Option<Runner>,
    pub(crate) topology: TopologyState,
    /// Each job's allocation or reservation over time. Set only if free resource counts don't determine whether a job
    /// fits, as with named resources.
    pub(crate) bookings: Option<Box<Bookings>>,
}

/// A cache key that is equal for jobs that fit the same capacity during a pass.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Demand {
    shape: Shape,
    machines: u32,
    exclusive: bool,
    one_domain: bool,
    /// The job's segments, maximum node count and topology index. `None` if the topology doesn't restrict the job.
    topology: Option<(Segments, Option<u32>, Option<usize>)>,
    reservation: Option<usize>,
    /// How many advance reservations start before the job ends. A count is enough, since a longer job overlaps a superset.
    meets: usize,
}

impl Demand {
    /// Whether this is the same request as `other`, with at least the same advance reservations in its way.
    pub(super) fn is_no_easier_than(&self, other: &Demand) -> bool {
        self.meets >= other.meets && Demand { meets: other.meets, ..*self } == *other
    }
}

impl FreeCapacity {
    pub(crate) fn demand(&self, job: &Pending) -> Demand {
        Demand {
            shape: job.request.shape,
            machines: job.machines.id,
            exclusive: job.is_exclusive(),
            one_domain: job.wants_one_domain(),
            topology: self
                .topology
                .restricting(job)
                .map(|_| (job.options().segments, job.max_nodes(), self.topology.index_of(job))),
            reservation: job.reservation(),
            meets: self.kept.begun_before(self.now + job.time_left()),
        }
    }

    /// Creates an empty instance that places jobs by `rule`.
    pub(crate) fn ruled_by(rule: PlacementRule) -> Self {
        let mix = (rule == PlacementRule::LeastFragmentation).then(Mix::default);
        FreeCapacity { rule, mix, ..FreeCapacity::default() }
    }

    /// Creates an empty instance that places jobs as this policy specifies.
    pub(crate) fn for_policy(policy: &Policy) -> Self {
        let custom = policy
            .order
            .custom()
            .filter(|_| policy.placement == PlacementRule::Custom)
            .map(CustomOrder::runner);
        FreeCapacity {
            topology: TopologyState::new(policy),
            custom,
            ..FreeCapacity::ruled_by(policy.placement)
        }
    }

    /// Starts over from what is free in `cluster`.
    pub(crate) fn rebuild(&mut self, cluster: &Cluster, now: SimTime) {
        self.fleet = Some(Arc::clone(cluster.fleet()));
        self.kept = Arc::clone(cluster.kept());
        (self.horizon, self.next_turn) = (SimTime::MAX, None);
        self.nodes.clear();
        self.nodes.extend_from_slice(cluster.nodes());
        self.tree.rebuild(self.nodes.iter().map(usable));
        self.taken.clear();
        self.mix = self.mix.take().map(|_| Mix::default());
        self.topology.rebuild(self.rule, cluster);
        self.begin(cluster, now);
    }

    /// Updates the job mix for jobs that arrived, left or changed.
    pub(crate) fn jobs_changed(&mut self, cluster: &Cluster, jobs: impl Iterator<Item = JobId>) {
        let Some(mix) = &mut self.mix else { return };
        for job in jobs {
            let pending = cluster.pending_job(job).map(|pending| &*pending.spec);
            mix.set(job, pending.or_else(|| cluster.running_job(job).map(|running| &*running.spec)));
        }
        mix.refresh();
    }

    /// Rereads a node's state from the cluster.
    #[inline]
    pub(crate) fn refresh(&mut self, cluster: &Cluster, node: NodeId) {
        let (Some(state), Some(now)) = (self.nodes.get_mut(node.index()), cluster.node(node)) else { return };
        if state != now {
            *state = *now;
            self.tree.set(node.index(), usable(now));
        }
    }

    /// Starts a pass. Call it after refreshing the changed nodes.
    pub(crate) fn begin(&mut self, cluster: &Cluster, now: SimTime) {
        // Reread the nodes that the last pass allocated, in case its jobs weren't actually started.
        while let Some(node) = self.taken.pop() {
            self.refresh(cluster, node);
        }
        self.now = now;
        let next_turn = self.kept.next_turn(now);
        if std::mem::replace(&mut self.next_turn, next_turn) != next_turn {
            let next = |node| self.kept.on(node, None, now).next().map(|kept| kept.start);
            let mut nodes = (0..).map(NodeId).take(self.nodes.len());
            self.horizon = nodes
                .try_fold(SimTime::ZERO, |last, node| Some(last.max(next(node)?)))
                .unwrap_or(SimTime::MAX);
        }
        if !Arc::ptr_eq(&self.broken, cluster.all_broken()) {
            self.broken = Arc::clone(cluster.all_broken());
        }
        self.free = cluster.free();
        let needs_bookings = cluster.has_named()
            || cluster.options_seen().exclusivity.user
            || self.topology.needs_bookings(cluster);
        self.bookings =
            needs_bookings.then(|| Box::new(Bookings::of_running(cluster, self.topology.layout(), now)));
    }

    /// The simulated time of the current pass.
    pub(crate) const fn now(&self) -> SimTime {
        self.now
    }

    /// Each node's state, including its remaining free resources.
    pub(crate) fn nodes(&self) -> &[NodeState] {
        &self.nodes
    }

    /// The total free resources of the nodes in service.
    pub(crate) const fn free(&self) -> Resources {
        self.free
    }

    /// The rule by which jobs are placed.
    pub(crate) const fn rule(&self) -> PlacementRule {
        self.rule
    }

    pub(crate) const fn custom(&self) -> Option<&Runner> {
        self.custom.as_ref()
    }

    pub(crate) const fn tree(&self) -> &FreeTree {
        &self.tree
    }

    pub(crate) const fn mix(&self) -> Option<&Mix> {
        self.mix.as_ref()
    }

    /// The resources and GPUs that a job may use on a node now. `None` if the node is out of service,
    /// ineligible, reserved for others, or busy while the job is exclusive.
    pub(crate) fn usable_by(&self, job: &Pending, node: NodeId) -> Option<(Resources, GpuSet)> {
        let state = self.nodes.get(node.index()).filter(|_| self.is_open_to(job, node))?;
        if job.is_exclusive() && !self.is_idle(node) {
            None
        } else if self.bookings.is_some() {
            self.usable_beside_bookings(job, node, state)
        } else {
            Some((state.free, state.free_gpus))
        }
    }

    /// The resources and GPUs that the job may use on `node` now, given other jobs' bookings. The result is capped by
    /// `state`, because completing jobs hold resources without a booking.
    #[cold]
    fn usable_beside_bookings(
        &self,
        job: &Pending,
        node: NodeId,
        state: &NodeState,
    ) -> Option<(Resources, GpuSet)> {
        let (free, gpus) = self.usable_at(job, node, self.now, &[])?;
        let gpus = gpus.intersection(state.free_gpus);
        Some((free.min(&Resources { gpus: gpus.len(), ..state.free }), gpus))
    }

    /// The resources from `usable_by`, or zero if the node can't be used.
    pub(crate) fn free_for(&self, job: &Pending, node: NodeId) -> Resources {
        self.usable_by(job, node).map(|(free, _)| free).unwrap_or_default()
    }

    /// Whether a job may use a node now, regardless of free capacity.
    pub(crate) fn is_open_to(&self, job: &Pending, node: NodeId) -> bool {
        self.is_open_at(job, node, self.now)
    }

    /// Whether a job that starts `at` may use a node, regardless of free capacity.
    pub(super) fn is_open_at(&self, job: &Pending, node: NodeId, at: SimTime) -> bool {
        self.nodes.get(node.index()).is_some_and(|state| state.available)
            && job.machines.contains(node)
            && !self.is_kept_at(job, node, at)
    }

    /// Whether an advance reservation for other jobs holds this node at some time during the job.
    pub(crate) fn is_kept_from(&self, job: &Pending, node: NodeId) -> bool {
        self.is_kept_at(job, node, self.now)
    }

    fn is_kept_at(&self, job: &Pending, node: NodeId, at: SimTime) -> bool {
        !self.kept.is_empty() && self.keeping(job, node, at).is_some()
    }

    /// The first advance reservation that closes a node to a job that starts `at`.
    fn keeping(&self, job: &Pending, node: NodeId, at: SimTime) -> Option<&ReservedWindow> {
        self.kept.on(node, job.reservation(), at).next().filter(|kept| kept.start < at + job.time_left())
    }

    /// Whether the job can't start now because it would overlap an advance reservation on every node.
    pub(crate) fn is_too_long(&self, job: &Pending) -> bool {
        let is_too_long = self.now + job.time_left() > self.horizon
            && job.reservation().is_none()
            && job.request.parts() > 0
            && shortcuts::are_on();
        debug_assert!(
            !is_too_long || (0..).map(NodeId).take(self.nodes.len()).all(|node| self.is_kept_from(job, node))
        );
        is_too_long
    }

    /// The site's advance reservations.
    pub(crate) fn kept(&self) -> &ReservedWindows {
        &self.kept
    }

    /// The indexes of the advance reservations that currently block some of the job's nodes.
    pub(crate) fn reservations_in_the_way(&self, job: &Pending) -> impl Iterator<Item = usize> {
        let is_in_the_way =
            |kept: &ReservedWindow| job.machines.only.as_ref().is_none_or(|only| only.meets(&kept.nodes));
        self.shutting(self.now, job).filter(move |(_, kept)| is_in_the_way(kept)).map(|(place, _)| place)
    }

    /// The advance reservations, with their indexes, whose nodes the job can't use if it starts at `start`.
    pub(crate) fn shutting(
        &self,
        start: SimTime,
        job: &Pending,
    ) -> impl Iterator<Item = (usize, &ReservedWindow)> + use<'_> {
        let own = job.reservation();
        self.kept.during(start, start + job.time_left()).filter(move |(place, _)| own != Some(*place))
    }

    /// Whether any advance reservation overlaps the time from now to `until`.
    pub(crate) fn has_reservation_before(&self, until: SimTime) -> bool {
        self.kept.during(self.now, until).next().is_some()
    }

    /// Whether a run from `start` lies within the job's advance reservation. True if the job requests none.
    pub(crate) fn in_its_reservation(&self, start: SimTime, job: &Pending) -> bool {
        let own = job.reservation().and_then(|place| self.kept.get(place));
        own.is_none_or(|own| own.start <= start && start + job.time_left() <= own.deadline)
    }

    /// The end times of the current and future advance reservations.
    pub(crate) fn returns(&self) -> impl Iterator<Item = SimTime> + '_ {
        self.kept.during(self.now, SimTime::MAX).map(|(_, kept)| kept.end)
    }

    /// A node's capacity, excluding broken GPUs.
    pub(crate) fn capacity(&self, node: NodeId) -> Resources {
        let capacity = self.fleet.as_ref().and_then(|fleet| fleet.node(node)).map(|node| node.capacity);
        without(capacity.unwrap_or_default(), self.broken.get(&node).copied().unwrap_or_default())
    }

    /// The GPUs of a node that are not broken.
    pub(super) fn working_gpus(&self, node: NodeId) -> GpuSet {
        let all = self.fleet.as_ref().map(|fleet| fleet.gpus_of_models(node, &[])).unwrap_or_default();
        all.minus(self.broken.get(&node).copied().unwrap_or_default())
    }

    fn is_idle(&self, node: NodeId) -> bool {
        self.nodes.get(node.index()).is_some_and(|state| state.free == self.capacity(node))
    }

    pub(crate) const fn fleet(&self) -> Option<&Arc<Fleet>> {
        self.fleet.as_ref()
    }

    /// Expands an exclusive job's placement to whole nodes.
    pub(crate) fn whole(&self, job: &Pending, placement: Placement) -> Placement {
        if !job.is_exclusive() {
            return placement;
        }
        let whole = |share: NodeShare| match self.nodes.get(share.node.index()) {
            Some(NodeState { free, free_gpus, .. }) => {
                NodeShare { node: share.node, cpus: free.cpus, memory_mib: free.memory_mib, gpus: *free_gpus }
            }
            None => share,
        };
        Placement(placement.0.into_iter().map(whole).collect())
    }

    /// The first node at or after `from` with room for the job's per-node or per-task request, and the resources and
    /// GPUs usable there.
    #[inline]
    pub(crate) fn next_for(&self, job: &Pending, from: NodeId) -> Option<(NodeId, Resources, GpuSet)> {
        if !job.is_unrestricted() || !self.kept.is_empty() || self.bookings.is_some() {
            return self.next_under_rules(job, from);
        }
        let (_, need) = job.request.shape.parts();
        let mut index = from.index();
        loop {
            let state = self.nodes.get(index)?;
            if state.available && state.free.covers(need) {
                return Some((NodeId(index as u32), state.free, state.free_gpus));
            }
            index = self.tree.next(index + 1, need)?;
        }
    }

    fn next_under_rules(&self, job: &Pending, mut from: NodeId) -> Option<(NodeId, Resources, GpuSet)> {
        let (_, need) = job.request.shape.parts();
        loop {
            // Alternate between the next eligible node and the next node with room, until they agree.
            if let Some(only) = &job.machines.only {
                from = only.next(from)?;
            }
            let found = self.tree.next(from.index(), need).filter(|&index| index < self.nodes.len())?;
            from = NodeId(u32::try_from(found).ok()?);
            if let Some((free, gpus)) = self.usable_by(job, from) {
                return Some((from, free, gpus));
            }
            if let Some(kept) = self.keeping(job, from, self.now) {
                from = kept.nodes.next_outside(from);
            } else if job.machines.contains(from) {
                from = NodeId(from.0 + 1);
            }
        }
    }

    /// Subtracts `placement` from the free capacity. It was chosen from this capacity, so its nodes exist.
    pub(crate) fn take(&mut self, placement: &Placement) {
        for share in &placement.0 {
            let Some(state) = self.nodes.get_mut(share.node.index()) else { continue };
            self.taken.push(share.node);
            state.free = state.free.minus(&share.resources());
            state.free_gpus = state.free_gpus.minus(share.gpus);
            if state.available {
                self.free = self.free.minus(&share.resources());
            }
            self.tree.set(share.node.index(), usable(state));
        }
    }

    /// Releases a job's resources. Call it only on a clone, because a pass assumes that its own free capacity never grows.
    pub(crate) fn give_back(&mut self, job: JobId, placement: &Placement) {
        for share in &placement.0 {
            let Some(state) = self.nodes.get_mut(share.node.index()) else { continue };
            state.free = state.free.plus(&share.resources());
            state.free_gpus = state.free_gpus.union(share.gpus);
            if state.available {
                self.free = self.free.plus(&share.resources());
            }
            self.tree.set(share.node.index(), usable(state));
        }
        if let Some(bookings) = &mut self.bookings {
            bookings.remove(job, placement);
        }
    }

    /// Whether the exact resources of `placement` are free. Nodes needn't accept new jobs, since the job may already be on them.
    pub(crate) fn has_room(&self, job: &Pending, placement: &Placement) -> bool {
        placement.0.iter().all(|share| {
            let Some(state) = self.nodes.get(share.node.index()) else { return false };
            let usable = match self.bookings.is_some() && self.is_open_to(job, share.node) {
                true => self.usable_beside_bookings(job, share.node, state),
                false => Some((state.free, state.free_gpus)),
            };
            usable.is_some_and(|(free, gpus)| {
                free.covers(&share.resources()) && share.gpus.minus(gpus).is_empty()
            })
        })
    }
}

fn usable(state: &NodeState) -> Resources {
    if state.available { state.free } else { Resources::default() }
}

/// How many of a job's requested nodes or tasks would fit on the eligible nodes that are in service and pass `may`, if
/// they were idle. Respects a request for one NVSwitch domain, and stops counting once the whole job fits.
pub(crate) fn parts_if_empty(cluster: &Cluster, job: &Pending, may: impl Fn(NodeId) -> bool) -> u64 {
    let empty = |node: NodeId| {
        let is_open = cluster.node(node)?.available && job.machines.contains(node) && may(node);
        is_open.then(|| job.named().usable_if_idle(cluster.fleet(), node, cluster.broken(node)))?
    };
    let shape = &job.request.shape;
    if job.wants_one_domain() {
        return domains::count(cluster.fleet(), shape, empty).parts;
    }
    let mut parts = 0;
    for (capacity, _) in cluster.fleet().nodes().iter().filter_map(|node| empty(node.id)) {
        parts += u64::from(parts_on(shape, &capacity));
        if parts >= u64::from(job.request.parts()) {
            break;
        }
    }
    parts
}
