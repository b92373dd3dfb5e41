//! Read-only queries of the cluster.

use std::ops::Bound::{Excluded, Unbounded};
use std::sync::Arc;

use switchyard_model::{Fleet, JobId, NodeId, Outcome, Resources, Shape, SimTime, Site};

use super::{
    Bookmark, Change, Cluster, Handle, Holdings, NodeState, Pending, Place, ReservedWindows, Running,
};
use crate::Request;
use crate::consumables::Consumables;
use crate::limits::RUN_MINUTES_PERIOD;

impl Cluster {
    /// The cluster's node inventory.
    pub fn fleet(&self) -> &Arc<Fleet> {
        &self.fleet
    }

    /// The pending jobs, in order of arrival.
    pub fn pending(&self) -> impl Iterator<Item = &Pending> {
        self.queue.values().filter_map(|handle| self.pending_by(*handle))
    }

    /// The number of pending jobs.
    pub fn waiting(&self) -> usize {
        self.queue.len()
    }

    /// The running jobs, in order of expected end.
    pub fn running(&self) -> impl ExactSizeIterator<Item = &Running> {
        self.running.values()
    }

    /// The pending job with this ID.
    pub fn pending_job(&self, job: JobId) -> Option<&Pending> {
        match self.places.get(&job)? {
            &Place::Pending(handle) => self.pending_by(handle),
            Place::Running { .. } => None,
        }
    }

    /// The pending job with this submit time and ID.
    pub(crate) fn pending_at(&self, submitted: SimTime, job: JobId) -> Option<&Pending> {
        self.pending_by(*self.queue.get(&(submitted, job))?)
    }

    /// The pending job with this handle.
    pub(crate) fn pending_by(&self, Handle(place): Handle) -> Option<&Pending> {
        self.pending.get(place)
    }

    /// The running job with this ID.
    pub fn running_job(&self, job: JobId) -> Option<&Running> {
        match self.places.get(&job)? {
            &Place::Running { expected_end } => self.running.get(&(expected_end, job)),
            Place::Pending(_) => None,
        }
    }

    /// The free resources and availability of a node.
    pub fn node(&self, node: NodeId) -> Option<&NodeState> {
        self.nodes.get(node.index())
    }

    /// Whether new jobs may start on a node.
    pub(crate) fn is_available(&self, node: NodeId) -> bool {
        self.node(node).is_some_and(|state| state.available)
    }

    /// The state of every node, in node order.
    pub fn nodes(&self) -> &[NodeState] {
        &self.nodes
    }

    /// The total free resources of the nodes that are in service.
    pub const fn free(&self) -> Resources {
        self.free
    }

    /// The total resources of all nodes, whether or not they are in service.
    pub fn capacity(&self) -> Resources {
        self.fleet.capacity()
    }

    /// How many nodes are out of service.
    pub const fn unavailable(&self) -> u32 {
        self.unavailable
    }

    /// The site's configuration, such as its partitions and limits.
    pub fn site(&self) -> &Arc<Site> {
        &self.site
    }

    /// The job's outcome, if it has ended.
    pub fn outcome(&self, job: JobId) -> Option<Outcome> {
        self.past.outcome(job)
    }

    /// The number of free licenses of each kind, in the order of the site's license list.
    pub(crate) fn licenses(&self) -> Consumables {
        self.licenses_beside(&Holdings::default())
    }

    /// The free licenses, minus those of the jobs that are about to start.
    pub(crate) fn licenses_beside(&self, taken: &Holdings) -> Consumables {
        let held = |kind| self.held.licenses(kind).saturating_add(taken.licenses(kind));
        let counts = (0..).zip(self.site.licences.values());
        Consumables::new(counts.map(|(kind, count)| count.saturating_sub(held(kind))))
    }

    /// Whether the whole cluster could run a job of this shape if it were empty.
    pub(crate) fn fits_whole_fleet(&self, shape: &Shape) -> bool {
        Request::new(*shape, self.machines.all()).fits_fleet()
    }

    /// The running jobs' usage of licenses, limits, job array throttles and generic resources (GRES).
    pub(crate) const fn held(&self) -> &Holdings {
        &self.held
    }

    /// The nodes and time windows of the advance reservations, in the order that the site lists them.
    pub(crate) const fn kept(&self) -> &Arc<ReservedWindows> {
        &self.kept
    }

    /// Whether all jobs so far compete for the same nodes.
    pub(crate) fn is_uniform(&self) -> bool {
        self.machines.is_uniform()
    }

    /// The first time after `now` at which a pending job may become eligible, or gain or lose access to nodes.
    pub(crate) fn next_opening(&self, now: SimTime) -> Option<SimTime> {
        let after = (Excluded((now, JobId(u64::MAX))), Unbounded);
        let later = (!self.later.is_empty()).then(|| self.later.range(after).next());
        let begins = later.flatten().map(|&(begin, _)| begin);
        [begins, self.kept.next_turn(now), self.outages.next_change(now), self.next_usage_update(now)]
            .into_iter()
            .flatten()
            .min()
    }

    /// The next time that running jobs' remaining TRES-minutes are recalculated. `None` unless the site limits them and
    /// jobs are both running and pending.
    pub(crate) fn next_usage_update(&self, now: SimTime) -> Option<SimTime> {
        let matters = self.caps.has_run_minutes() && !self.running.is_empty() && !self.queue.is_empty();
        let periods = now.as_micros() / RUN_MINUTES_PERIOD.as_micros() + 1;
        matters.then(|| SimTime::ZERO + RUN_MINUTES_PERIOD.saturating_mul(periods))
    }

    pub(crate) fn bookmark(&self) -> Bookmark {
        self.journal.bookmark()
    }

    /// The changes since `bookmark`, or `None` if they aren't known.
    pub(crate) fn read_changes(
        &self,
        bookmark: &mut Bookmark,
    ) -> Option<impl Iterator<Item = Change> + use<'_>> {
        self.journal.read(bookmark)
    }
}
