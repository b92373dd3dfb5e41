//! The shadow time of EASY: the earliest start of a waiting job if all others run to their time limits, given the nodes
//! and licenses that it may use then. `count.rs` has the fast path for jobs without constraints.

use switchyard_model::{GpuSet, NodeId, NodeShare, Resources, SimTime};

use crate::consumables::{Consumables, LicenseNeed};
use crate::pass::Pass;
use crate::pass::free_capacity::FreeCapacity;
use crate::place::densest;
use crate::releases::Releases;
use crate::request::parts_on;
use crate::{Pending, domains};

/// What a node has free at some moment.
#[derive(Clone, Copy, Debug, Default)]
struct FreeNode {
    amount: Resources,
    gpus: GpuSet,
}

/// Whole nodes that are reserved for another pending job.
#[derive(Clone, Debug)]
pub(crate) struct ReservedNodes {
    pub(crate) nodes: Vec<NodeId>,
    pub(crate) from: SimTime,
    pub(crate) to: SimTime,
}

/// Licenses that are reserved for another pending job until it ends.
#[derive(Clone, Debug)]
pub(crate) struct ReservedLicenses {
    pub(crate) needs: Vec<LicenseNeed>,
    pub(crate) until: SimTime,
}

/// The capacity available to a job at a future time.
#[derive(Clone, Debug)]
pub(crate) struct EarliestStart<'a> {
    job: &'a Pending,
    room: &'a FreeCapacity,
    pub(crate) at: SimTime,
    /// The free resources of each node. Zero for nodes that the job may not use.
    free: Vec<FreeNode>,
    pub(crate) licenses: Consumables,
    /// For each node, the next gap between its advance reservations that can hold the job. Empty until one is in the way.
    gaps: Vec<(SimTime, SimTime)>,
    /// The first time after `at` at which one of those gaps begins.
    next_gap: Option<SimTime>,
    /// The earliest end of those gaps.
    first_closing: SimTime,
    /// The nodes reserved for other pending jobs.
    promises: &'a [ReservedNodes],
    promised: Vec<bool>,
    /// For each node, how many of the other pending jobs' reservations overlap the job.
    reservation_counts: Vec<u32>,
    /// The licenses reserved for other pending jobs.
    license_reservations: &'a [ReservedLicenses],
    /// How many of the job's requested nodes or tasks fit at time `at`, outside the reserved nodes.
    parts: u64,
    sum: Resources,
    /// The job's total request, if only totals are compared.
    by_sum: Option<Resources>,
}

impl<'a> EarliestStart<'a> {
    /// Finds the earliest time at which `job` fits node by node or, if `by_sum` is given, at which its eligible nodes
    /// have that much free in total. `None` if the job won't fit even after all running jobs and reservations end.
    pub(crate) fn find(
        pass: &'a Pass<'_>,
        job: &'a Pending,
        by_sum: Option<Resources>,
        license_reservations: &'a [ReservedLicenses],
    ) -> Option<EarliestStart<'a>> {
        let now = EarliestStart::new(job, pass.room, pass.licenses(), pass.now);
        EarliestStart { by_sum, license_reservations, ..now }.until_it_fits(&Releases::of(pass))
    }

    /// The earliest time at which the job fits node by node, given the reservations of other pending jobs.
    pub(crate) fn beside(
        promises: &'a [ReservedNodes],
        job: &'a Pending,
        room: &'a FreeCapacity,
        releases: &Releases<'_>,
        now: SimTime,
    ) -> Option<EarliestStart<'a>> {
        let earliest_start = EarliestStart {
            promises,
            promised: vec![false; promises.len()],
            reservation_counts: vec![0; room.nodes().len()],
            ..EarliestStart::new(job, room, Consumables::enough_for(job.licenses()), now)
        };
        earliest_start.until_it_fits(releases)
    }

    fn until_it_fits(mut self, releases: &Releases<'_>) -> Option<EarliestStart<'a>> {
        let kept = self.promises.iter().map(|promise| promise.to);
        let license_ends = self.license_reservations.iter().map(|reserved_licenses| reserved_licenses.until);
        let mut returns: Vec<SimTime> = kept.chain(license_ends).collect();
        returns.sort_unstable_by_key(|&at| std::cmp::Reverse(at));
        let mut ends = releases.iter().peekable();
        loop {
            self.look_at_gaps();
            while let Some(end) = ends.next_if(|end| end.at <= self.at) {
                end.placement.0.iter().for_each(|share| self.release(share));
                self.licenses.give(end.licenses);
            }
            self.look_at_reservations();
            if self.fits() {
                return Some(self);
            }
            while returns.last().is_some_and(|&at| at <= self.at) {
                returns.pop();
            }
            let next = [ends.peek().map(|end| end.at), returns.last().copied(), self.next_gap];
            self.at = next.into_iter().flatten().min()?;
        }
    }

    /// The capacity available to `job` at `at`, whether or not it fits.
    pub(crate) fn at(
        job: &'a Pending,
        room: &'a FreeCapacity,
        releases: &Releases<'_>,
        at: SimTime,
    ) -> EarliestStart<'a> {
        let mut earliest_start = EarliestStart::new(job, room, Consumables::default(), at);
        for end in releases.iter().take_while(|end| end.at <= at) {
            end.placement.0.iter().for_each(|share| earliest_start.release(share));
        }
        earliest_start
    }

    fn new(
        job: &'a Pending,
        room: &'a FreeCapacity,
        licenses: Consumables,
        at: SimTime,
    ) -> EarliestStart<'a> {
        let free = (0..).map(NodeId).zip(room.nodes()).map(|(node, state)| {
            match state.available && job.machines.contains(node) {
                true => FreeNode { amount: state.free, gpus: state.free_gpus },
                false => FreeNode::default(),
            }
        });
        let free = free.collect();
        let (parts, sum) = (0, Resources::default());
        let (promises, promised) = (&[][..], Vec::new());
        let (license_reservations, by_sum) = (&[][..], None);
        let mut earliest_start = EarliestStart {
            job,
            room,
            at,
            free,
            licenses,
            gaps: Vec::new(),
            next_gap: None,
            first_closing: SimTime::MAX,
            promises,
            promised,
            reservation_counts: Vec::new(),
            license_reservations,
            parts,
            sum,
            by_sum,
        };
        earliest_start.count();
        earliest_start.look_at_gaps();
        earliest_start
    }

    /// Adds the share that an ending job releases.
    fn release(&mut self, share: &NodeShare) {
        let usable = self.room.nodes().get(share.node.index()).is_some_and(|state| state.available)
            && self.job.machines.contains(share.node);
        if !usable {
            return;
        }
        self.change(share.node, |this| {
            if let Some(free) = this.free.get_mut(share.node.index()) {
                free.amount = free.amount.plus(&share.resources());
                free.gpus = free.gpus.union(share.gpus);
            }
        });
    }

    /// Applies a change to one node and updates the totals.
    fn change(&mut self, node: NodeId, change: impl FnOnce(&mut Self)) {
        let before = self.usable(node);
        change(self);
        let after = self.usable(node);
        let parts = |free| u64::from(parts_on(&self.job.request.shape, free));
        self.parts = self.parts - parts(&before) + parts(&after);
        self.sum = self.sum.minus(&before).plus(&after);
    }

    /// Updates which reservations of pending jobs overlap the job if it starts at `self.at`.
    fn look_at_reservations(&mut self) {
        let to = self.at + self.job.spec.limit;
        for (place, promise) in self.promises.iter().enumerate() {
            let counts = promise.from < to && promise.to > self.at;
            if self.promised.get_mut(place).is_none_or(|counted| std::mem::replace(counted, counts) == counts)
            {
                continue;
            }
            for &node in &promise.nodes {
                self.change(node, |this| {
                    if let Some(reservation_counts) = this.reservation_counts.get_mut(node.index()) {
                        *reservation_counts =
                            if counts { *reservation_counts + 1 } else { *reservation_counts - 1 };
                    }
                });
            }
        }
    }

    /// Updates which nodes are clear of advance reservations if the job starts at `self.at`.
    fn look_at_gaps(&mut self) {
        let (job, at, length) = (self.job, self.at, self.job.time_left());
        let is_current = match self.gaps.is_empty() {
            true => self.room.shutting(at, job).next().is_none(),
            false => self.next_gap.is_none_or(|next| at < next) && at + length <= self.first_closing,
        };
        if is_current {
            return;
        }
        let is_new = self.gaps.is_empty();
        self.gaps.resize(self.free.len(), Default::default());
        for (node, gap) in
            (0..).map(NodeId).zip(&mut self.gaps).filter(|(_, gap)| is_new || gap.1 < at + length)
        {
            *gap = self.room.kept().gap(node, job.reservation(), at, length);
        }
        self.next_gap = self.gaps.iter().map(|gap| gap.0).filter(|begin| *begin > at).min();
        self.first_closing = self.gaps.iter().map(|gap| gap.1).min().unwrap_or(SimTime::MAX);
        self.count();
    }

    fn count(&mut self) {
        (self.parts, self.sum) = self.all_usable().fold((0, Resources::default()), |(parts, sum), free| {
            (parts + u64::from(parts_on(&self.job.request.shape, &free)), sum.plus(&free))
        });
    }

    fn fits(&self) -> bool {
        let room = match &self.by_sum {
            Some(need) => self.sum.covers(need),
            None => self.fits_on_nodes(),
        };
        room && self.has_licenses() && self.room.in_its_reservation(self.at, self.job)
    }

    fn has_licenses(&self) -> bool {
        let owed = |kind| -> u32 {
            let due = self
                .license_reservations
                .iter()
                .filter(|reserved_licenses| reserved_licenses.until > self.at)
                .flat_map(|reserved_licenses| &reserved_licenses.needs);
            due.filter(|need| need.kind == kind).fold(0, |sum, need| sum.saturating_add(need.count))
        };
        let mut needs = self.job.licenses().iter();
        needs.all(|need| self.licenses.of(need.kind) >= need.count.saturating_add(owed(need.kind)))
    }

    fn fits_on_nodes(&self) -> bool {
        let parts = u64::from(self.job.request.parts());
        self.parts >= parts
            && (!self.job.wants_one_domain() || self.best_domain() >= parts)
            && self.is_on_few_nodes()
    }

    /// Whether the job fits without exceeding its maximum node count.
    fn is_on_few_nodes(&self) -> bool {
        let most = self.job.max_nodes();
        most.is_none_or(|most| self.densest().is_some_and(|chosen| chosen.len() <= most as usize))
    }

    fn densest(&self) -> Option<Vec<(NodeId, Resources)>> {
        densest(&self.job.request.shape, self.all_usable())
    }

    fn best_domain(&self) -> u64 {
        let Some(fleet) = self.room.fleet() else { return 0 };
        let free = |node| Some((self.usable(node), self.free.get(node.index())?.gpus));
        domains::count(fleet, &self.job.request.shape, free).parts
    }

    /// What the job may use of a node.
    fn usable(&self, node: NodeId) -> Resources {
        let Some(free) = self.free.get(node.index()) else { return Resources::default() };
        let closed = (self.job.is_exclusive() && free.amount != self.room.capacity(node))
            || self.gaps.get(node.index()).is_some_and(|gap| gap.0 > self.at)
            || self.is_promised(node);
        if closed { Resources::default() } else { free.amount }
    }

    fn is_promised(&self, node: NodeId) -> bool {
        self.reservation_counts.get(node.index()).is_some_and(|promises| *promises > 0)
    }

    /// The total resources that the job may use across all nodes.
    pub(crate) const fn sum(&self) -> Resources {
        self.sum
    }

    /// What the job may use of each node, in node order.
    pub(crate) fn all_usable(&self) -> impl Iterator<Item = Resources> + '_ {
        (0..).map(NodeId).take(self.free.len()).map(|node| self.usable(node))
    }

    /// The resources that the placement rule would give the job on each node. An exclusive job gets whole
    /// nodes. A job that needs one NVSwitch domain gets all GPUs of a node that has several.
    ///
    /// Any nodes that fit would honor the reservation, but these are the ones that the job will actually get.
    pub(crate) fn choose(&self) -> Option<Vec<(NodeId, Resources)>> {
        let usable = |node: NodeId| {
            let free = self.usable(node);
            let gpus = self.free.get(node.index())?.gpus;
            (free != Resources::default()).then_some((free, gpus))
        };
        let placed = self.room.rule().place_then(self.job, self.room, &usable)?;
        let chosen = match self.job.max_nodes().is_some_and(|most| placed.0.len() > most as usize) {
            true => self.densest()?,
            false => placed.0.iter().map(|share| (share.node, share.resources())).collect(),
        };
        let given = |(node, need): (NodeId, Resources)| {
            if self.job.is_exclusive() {
                (node, self.room.capacity(node))
            } else if self.job.wants_one_domain() && self.has_several_domains(node) {
                (node, Resources { gpus: self.usable(node).gpus, ..need })
            } else {
                (node, need)
            }
        };
        Some(chosen.into_iter().map(given).collect())
    }

    /// Whether the node's free GPUs are in more than one NVSwitch domain.
    fn has_several_domains(&self, node: NodeId) -> bool {
        let (Some(fleet), Some(free)) = (self.room.fleet(), self.free.get(node.index())) else {
            return false;
        };
        let mut domains = free.gpus.slots().map(|slot| fleet.domain_of(node, slot));
        let first = domains.next();
        domains.any(|domain| Some(domain) != first)
    }
}
