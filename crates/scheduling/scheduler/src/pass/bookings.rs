//! Tracks which job holds which resources on each node over time. It is used for clusters with named resources, a block
//! topology, or jobs with `--exclusive=user` or `--exclusive=topo`.
//!
//! The other planners count in [`Resources`], which is fast but can't tell one GPU from another. A booking names its GPUs and
//! carries its job's named resources. [`FreeCapacity`] has bookings only once they are needed.

use std::sync::Arc;

use switchyard_model::{
    GpuSet, JobId, JobSpec, NamedResources, NodeId, NodeShare, Placement, Resources, SharedSort, SimTime,
};

use super::free_capacity::FreeCapacity;
use crate::Cluster;
use crate::cluster::{Exclusivity, NamedNeeds, Pending, Rules};
use crate::consumables::Consumables;
use crate::place::{Layout, Need, densest_placement};
use crate::request::parts_on;
use crate::timetable::{planned_end, planned_length};

/// The resources that a job holds or reserves on one node during `from..until`.
#[derive(Clone, Debug)]
struct Booking {
    job: JobId,
    from: SimTime,
    until: SimTime,
    share: NodeShare,
    rules: Option<Arc<Rules>>,
    /// The job's user and `--exclusive` mode. `None` unless some job uses `--exclusive=user` or `--exclusive=topo`.
    owner: Option<Owner>,
    /// Whether this is a reservation for a pending job.
    is_reservation: bool,
}

type Owner = (Arc<str>, Exclusivity);

impl Booking {
    fn holds_at(&self, moment: SimTime) -> bool {
        self.from <= moment && moment < self.until
    }
}

/// The bookings of running jobs, of the jobs that the pass starts, and of its reservations.
#[derive(Clone, Debug)]
pub(crate) struct Bookings {
    by_node: Vec<Vec<Booking>>,
    /// One booking for each job with licenses.
    licensed: Vec<Booking>,
    /// All licenses of the site.
    licenses: Consumables,
    /// Whether any job uses `--exclusive=user` or `--exclusive=topo`, so that bookings must record an `owner`.
    has_owners: bool,
    /// The topology, if any job wants its blocks or leaf switches to itself.
    exclusive_layout: Option<Arc<Layout>>,
}

impl Bookings {
    pub(super) fn of_running(cluster: &Cluster, layout: Option<&Arc<Layout>>, now: SimTime) -> Bookings {
        let licenses = Consumables::new(cluster.site().licences.values().copied());
        let by_node = vec![Vec::new(); cluster.nodes().len()];
        let seen = cluster.options_seen().exclusivity;
        let (has_owners, exclusive_layout) =
            (seen.user || seen.topology, layout.filter(|_| seen.topology).cloned());
        let mut bookings = Bookings { by_node, licensed: Vec::new(), licenses, has_owners, exclusive_layout };
        for job in cluster.running() {
            let until = planned_end(job.expected_end, now);
            bookings.add(&job.spec, &job.rules, &job.working_pods(cluster), (now, until), false);
        }
        bookings
    }

    fn add(
        &mut self,
        spec: &JobSpec,
        rules: &Option<Arc<Rules>>,
        shares: &[NodeShare],
        (from, until): (SimTime, SimTime),
        is_reservation: bool,
    ) {
        let owner = self.has_owners.then(|| (Arc::clone(&spec.user), Exclusivity::of(&spec.terms.options)));
        let booking = |&share| {
            let (rules, owner) = (rules.clone(), owner.clone());
            Booking { job: spec.id, from, until, share, rules, owner, is_reservation }
        };
        if rules.as_ref().is_some_and(|rules| !rules.licenses.is_empty()) {
            self.licensed.extend(shares.first().map(booking));
        }
        for share in shares {
            if let Some(bookings) = self.by_node.get_mut(share.node.index()) {
                bookings.push(booking(share));
            }
        }
    }

    pub(super) fn remove(&mut self, job: JobId, placement: &Placement) {
        self.licensed.retain(|booking| booking.job != job);
        for node in placement.nodes() {
            if let Some(bookings) = self.by_node.get_mut(node.index()) {
                bookings.retain(|booking| booking.job != job);
            }
        }
    }

    /// Whether a job that starts `at` has its licenses until it ends.
    pub(super) fn has_licenses(&self, job: &Pending, at: SimTime) -> bool {
        let has_enough = |moment| {
            let mut free = self.licenses.clone();
            let holders = self.licensed.iter().filter(|booking| booking.holds_at(moment));
            holders.flat_map(|booking| &booking.rules).for_each(|rules| free.take(&rules.licenses));
            free.covers(job.licenses())
        };
        job.licenses().is_empty() || peaks(self.licensed.iter(), job, at).all(has_enough)
    }

    /// What a job that starts `at` can use of a node until it ends, given its `needs`, if the `evicted` jobs were gone.
    pub(super) fn usable(
        &self,
        room: &FreeCapacity,
        (job, needs): (&Pending, &NamedNeeds),
        node: NodeId,
        at: SimTime,
        evicted: &[JobId],
    ) -> Option<(Resources, GpuSet)> {
        let until = at + planned_length(job.time_left());
        let overlaps =
            |other: &&Booking| other.from < until && at < other.until && !evicted.contains(&other.job);
        let others = self
            .by_node
            .get(node.index())
            .filter(|_| room.is_open_at(job, node, at))?
            .iter()
            .filter(overlaps);
        if self.has_owners && self.is_kept_away(job, node, overlaps) {
            return None;
        }
        let (capacity, mut gpus) = (room.capacity(node), room.working_gpus(node));
        for other in others.clone() {
            if job.is_exclusive() || other.rules.as_ref().is_some_and(|rules| rules.exclusive) {
                return None;
            }
            gpus = gpus.minus(other.share.gpus);
        }
        let mut least = capacity;
        for moment in peaks(others.clone(), job, at) {
            let (mut free, mut held) = (capacity, NamedResources::new());
            for other in others.clone().filter(|other| other.holds_at(moment)) {
                free = free.minus(&other.share.resources());
                held.add_all(&Rules::named(&other.rules).resources);
            }
            if held.get(NamedResources::SHARD) > 0 {
                let holders = others.clone().filter(|other| other.holds_at(moment));
                let per_gpu = room.fleet()?.shards_per_gpu(node);
                held.add(NamedResources::SHARD, stranded_shards(holders, needs, per_gpu, free.gpus));
            }
            (free, gpus) = needs.usable(room.fleet()?, node, (free, gpus), held)?;
            least = least.min(&free);
        }
        Some((least, gpus))
    }

    /// Whether `--exclusive=user` or `--exclusive=topo` keeps a job off a node: its own option, or that of a booking that `overlaps` it.
    fn is_kept_away(&self, job: &Pending, node: NodeId, overlaps: impl Fn(&&Booking) -> bool) -> bool {
        let own = job.options().exclusivity;
        let owners = |node: &NodeId| {
            let bookings = self.by_node.get(node.index()).into_iter().flatten();
            bookings.filter(&overlaps).filter_map(|booking| booking.owner.as_ref())
        };
        let neighbors = self.exclusive_layout.iter().flat_map(|layout| layout.neighbors(node));
        owners(&node).any(|(user, other)| (own.user || other.user) && *user != job.spec.user)
            || neighbors.flat_map(owners).any(|(_, other)| own.topology || other.topology)
    }
}

/// The number of unused shards on partly used GPUs, given that each job's shards must be on one GPU. It packs the
/// `holders` by best fit in job ID order, and then the new job's `needs`. The holders alone never count as using more
/// than `gpus` GPUs.
fn stranded_shards<'a>(
    holders: impl Iterator<Item = &'a Booking>,
    needs: &NamedNeeds,
    per_gpu: u64,
    gpus: u32,
) -> u64 {
    let shards = |needs: &NamedNeeds| needs.resources.get(NamedResources::SHARD);
    let mut jobs: Vec<_> = holders.map(|holder| (holder.job, shards(Rules::named(&holder.rules)))).collect();
    jobs.shared_sort();
    let mut left: Vec<u64> = Vec::new();
    for count in jobs.iter().map(|(_, count)| *count).chain([shards(needs)]).filter(|count| *count > 0) {
        match left.iter_mut().filter(|left| **left >= count).min() {
            Some(left) => *left -= count,
            None => left.push(per_gpu.saturating_sub(count)),
        }
    }
    let excess = if shards(needs) == 0 { left.len().saturating_sub(gpus as usize) } else { 0 };
    left.iter().sum::<u64>().saturating_sub(excess as u64 * per_gpu)
}

/// The moments at which usage can peak while a job that starts `at` runs: its own start, and the start of each booking.
fn peaks<'a>(
    bookings: impl Iterator<Item = &'a Booking>,
    job: &Pending,
    at: SimTime,
) -> impl Iterator<Item = SimTime> {
    let until = at + planned_length(job.time_left());
    bookings.map(|booking| booking.from).filter(move |from| at < *from && *from < until).chain([at])
}

impl FreeCapacity {
    /// Books a job that starts at `from`, or has a reservation for then.
    pub(crate) fn book(&mut self, job: &Pending, placement: &Placement, from: SimTime, is_reservation: bool) {
        if let Some(bookings) = &mut self.bookings {
            let until = from + planned_length(job.time_left());
            bookings.add(&job.spec, &job.rules, &placement.0, (from, until), is_reservation);
        }
    }

    /// Reserves whole nodes, as Slurm's backfill does.
    pub(crate) fn reserve_nodes(&mut self, job: &Pending, nodes: &[NodeId], span: (SimTime, SimTime)) {
        if let Some(bookings) = &mut self.bookings {
            let rules = Some(Arc::new(Rules { exclusive: true, ..Rules::default() }));
            let share = |&node| NodeShare { node, cpus: 0, memory_mib: 0, gpus: GpuSet::default() };
            bookings.add(&job.spec, &rules, &nodes.iter().map(share).collect::<Vec<_>>(), span, true);
        }
    }

    /// Drops the reservation of one job, or all reservations.
    pub(crate) fn cancel_reservations(&mut self, job: Option<JobId>) {
        let Some(bookings) = &mut self.bookings else { return };
        for bookings in bookings.by_node.iter_mut().chain([&mut bookings.licensed]) {
            bookings.retain(|booking| !booking.is_reservation || job.is_some_and(|job| job != booking.job));
        }
    }

    /// The resources and GPUs on `node` that no other job holds or reserves during a run from `at`, ignoring the `evicted` jobs.
    pub(crate) fn usable_at(
        &self,
        job: &Pending,
        node: NodeId,
        at: SimTime,
        evicted: &[JobId],
    ) -> Option<(Resources, GpuSet)> {
        self.bookings.as_ref()?.usable(self, (job, job.named()), node, at, evicted)
    }

    /// Where the placement rule puts a job that starts `at`, if each node offers what `usable` returns.
    pub(crate) fn place_within(
        &self,
        job: &Pending,
        at: SimTime,
        usable: &dyn Fn(NodeId) -> Option<(Resources, GpuSet)>,
    ) -> Option<Placement> {
        let is_few =
            |placement: &Placement| job.max_nodes().is_none_or(|most| placement.0.len() <= most as usize);
        match self.rule().place_then(job, self, usable)? {
            placement if !self.topology.accepts(job, &placement, at) => None,
            placement if is_few(&placement) => Some(placement),
            _ => densest_placement(job, self.nodes().len(), usable),
        }
    }

    /// The earliest start of a job given all running jobs and reservations, no earlier than `from`, and where it would run.
    pub(crate) fn earliest_booking(&self, job: &Pending, from: SimTime) -> Option<(SimTime, Placement)> {
        let bookings = self.bookings.as_ref()?;
        // Room on a node grows only when one of its bookings ends. `None` stands for all nodes.
        let on_nodes = bookings.by_node.iter().flatten().flat_map(|Booking { until, share, .. }| {
            // Under `--exclusive=topo`, the end of one job can make the node's whole block available.
            let layout = bookings.exclusive_layout.as_ref();
            let nodes =
                layout.map_or(std::slice::from_ref(&share.node), |layout| layout.neighbors(share.node));
            nodes.iter().map(|node| (*until, Some(*node)))
        });
        let anywhere =
            bookings.licensed.iter().map(|booking| booking.until).chain(self.returns()).chain([from]);
        let anywhere = anywhere.chain(self.topology.switch_limit(job).map(|(_, until)| until));
        let mut ends: Vec<_> =
            on_nodes.chain(anywhere.map(|at| (at, None))).filter(|(at, _)| *at >= from).collect();
        ends.shared_sort();
        ends.dedup();
        // An upper bound on the job's requested nodes or tasks that each node can take.
        let (mut parts, mut total) = (vec![0; self.nodes().len()], 0);
        // An upper bound on the job's requested nodes or tasks that each base block or leaf switch can take.
        let mut units =
            self.topology.restricting(job).map(|layout| (layout, Need::of(job), layout.no_rooms()));
        for group in ends.chunk_by(|one, next| one.0 == next.0) {
            let &(at, _) = group.first()?;
            let usable = |node| self.usable_at(job, node, at, &[]);
            for (_, node) in group {
                for index in node.map_or(0..parts.len(), |node| node.index()..node.index() + 1) {
                    let here = usable(NodeId(index as u32))
                        .map_or(0, |(free, _)| parts_on(&job.request.shape, &free));
                    let before = std::mem::replace(parts.get_mut(index)?, here);
                    total = total + u64::from(here) - u64::from(before);
                    if let Some((layout, _, rooms)) = &mut units {
                        let room = rooms.get_mut(layout.unit_of(NodeId(index as u32)))?;
                        *room = *room + u64::from(here) - u64::from(before);
                    }
                }
            }
            if total >= u64::from(job.request.parts())
                && units.as_ref().is_none_or(|(layout, need, rooms)| layout.may_hold(need, rooms))
                && self.in_its_reservation(at, job)
                && bookings.has_licenses(job, at)
                && let Some(placement) = self.place_within(job, at, &usable)
            {
                return Some((at, placement));
            }
        }
        None
    }
}
