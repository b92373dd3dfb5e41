//! Capacity over time on each node, for jobs that can't be planned by totals.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

use switchyard_model::{DomainSpan, Fleet, GpuSet, NodeId, Resources, SimTime};

use super::search::Search;
use super::{Slot, SlotRequest, planned_length};
use crate::cluster::{ReservedWindows, without};
use crate::profile::Profile;
use crate::{Cluster, Pending};

/// The free capacity of each node over time.
#[derive(Clone, Debug)]
pub(crate) struct ByNode {
    /// Each node's free capacity over time, or `None` for a node that is out of service.
    nodes: Vec<Option<Profile>>,
    fleet: Arc<Fleet>,
    kept: Arc<ReservedWindows>,
    broken: Arc<BTreeMap<NodeId, GpuSet>>,
}

impl ByNode {
    /// Starts with the currently free capacity, extended indefinitely.
    pub(super) fn new(cluster: &Cluster, now: SimTime) -> ByNode {
        let states = cluster.nodes().iter();
        let nodes = states.map(|state| state.available.then(|| Profile::new(now, state.free))).collect();
        ByNode {
            nodes,
            fleet: Arc::clone(cluster.fleet()),
            kept: Arc::clone(cluster.kept()),
            broken: Arc::clone(cluster.all_broken()),
        }
    }

    pub(super) fn reserve(&mut self, from: SimTime, until: SimTime, on: &[(NodeId, Resources)]) {
        for (node, amount) in on {
            if let Some(Some(node)) = self.nodes.get_mut(node.index()) {
                node.reserve(from, until, amount);
            }
        }
    }

    pub(super) fn release(&mut self, from: SimTime, until: SimTime, on: &[(NodeId, Resources)]) {
        for (node, amount) in on {
            if let Some(Some(node)) = self.nodes.get_mut(node.index()) {
                node.release(from, until, amount);
            }
        }
    }

    pub(super) fn forget_before(&mut self, now: SimTime) {
        self.nodes.iter_mut().flatten().for_each(|node| node.forget_before(now));
    }

    /// The most that `job` may use of each node from `from` on without a conflict. An exclusive job gets
    /// nothing on nodes that it would share.
    pub(crate) fn cap(&self, job: &Pending, from: SimTime) -> Vec<Resources> {
        let until = from + planned_length(job.spec.limit);
        let least = |(node, profile): (NodeId, &Option<Profile>)| {
            let least = profile.as_ref()?.least(from, until);
            (!job.is_exclusive() || least.covers(&self.capacity(node))).then_some(least)
        };
        (0..).map(NodeId).zip(&self.nodes).map(|node| least(node).unwrap_or_default()).collect()
    }

    /// Per-node resource limits that confine a job to the allocation `on`.
    pub(crate) fn just(&self, on: &[(NodeId, Resources)]) -> Vec<Resources> {
        let mut cap = vec![Resources::default(); self.nodes.len()];
        for (node, amount) in on {
            if let Some(cap) = cap.get_mut(node.index()) {
                *cap = *amount;
            }
        }
        cap
    }

    /// A node's free capacity over time, or `None` if it is out of service.
    pub(crate) fn node(&self, node: NodeId) -> Option<&Profile> {
        self.nodes.get(node.index())?.as_ref()
    }

    /// How many nodes there are.
    pub(crate) const fn len(&self) -> usize {
        self.nodes.len()
    }

    /// The node's total resources, excluding its failed GPUs.
    pub(super) fn capacity(&self, node: NodeId) -> Resources {
        let capacity = self.fleet.node(node).map(|node| node.capacity).unwrap_or_default();
        without(capacity, self.broken.get(&node).copied().unwrap_or_default())
    }

    /// The earliest start in `starts` at which `node` has `need` free for the job, and no advance reservation closes it.
    /// `own` is as in [`Profile::earliest`].
    pub(crate) fn earliest_on(
        &self,
        node: NodeId,
        (job, need): (&Pending, &Resources),
        starts: Range<SimTime>,
        own: SimTime,
    ) -> Option<SimTime> {
        let (profile, length) = (self.node(node)?, planned_length(job.spec.limit));
        let mut from = starts.start;
        loop {
            let at = profile.earliest(need, length, from, starts.end, own)?;
            (from, _) = self.kept.gap(node, job.reservation(), at, length);
            if from == at {
                return Some(at);
            }
        }
    }

    /// The lowest-numbered nodes that are free over the whole slot, at the earliest moment at which there are enough.
    pub(super) fn earliest(&self, sums: &Profile, slot_request: &SlotRequest<'_>) -> Option<Slot> {
        let slot_request = self.within_its_reservation(slot_request)?;
        if !slot_request.job.wants_one_domain() {
            return self.earliest_in(None, sums, &slot_request);
        }
        let mut best: Option<Slot> = None;
        for domain in self.fleet.domains() {
            let before = best.as_ref().map_or(slot_request.before, |best| best.at);
            let slot = self.earliest_in(Some(domain), sums, &SlotRequest { before, ..slot_request });
            best = slot.or(best);
        }
        best
    }

    fn earliest_in(
        &self,
        domain: Option<DomainSpan>,
        sums: &Profile,
        slot_request: &SlotRequest<'_>,
    ) -> Option<Slot> {
        let SlotRequest { job, from, before } = *slot_request;
        let length = planned_length(job.spec.limit);
        let total = &job.request.total;
        let mut at = sums.earliest(total, length, from, before, SimTime::MAX)?;
        let mut search = Search::new(self, job, domain);
        if job.request.parts() == 1 {
            return search.earliest_of_one(at, before);
        }
        loop {
            if let Some(on) = search.fit(at) {
                return Some(Slot { at, on });
            }
            let next = search.next_chance(at)?;
            at = sums.earliest(total, length, next, before, SimTime::MAX)?;
        }
    }

    /// Narrows the request so that the job starts and ends within its advance reservation.
    fn within_its_reservation<'a>(&self, slot_request: &SlotRequest<'a>) -> Option<SlotRequest<'a>> {
        let Some(own) = slot_request.job.reservation() else { return Some(*slot_request) };
        let own = self.kept.get(own)?;
        let last = own.deadline.as_micros().checked_sub(slot_request.job.spec.limit.as_micros())?;
        let before = SimTime::from_micros(last.saturating_add(1));
        Some(SlotRequest {
            from: slot_request.from.max(own.start),
            before: slot_request.before.min(before),
            ..*slot_request
        })
    }
}
