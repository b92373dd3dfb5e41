//! When and where a job could start, as running jobs end at their limits: the answer of Slurm's `select/cons_tres`.
//!
//! The rule is that of `_will_run_test` in `src/plugins/select/cons_tres/job_test.c` (Slurm 22.05). It ignores the
//! backfill reservations of other pending jobs, so the caller passes only unreserved nodes.

use std::sync::Arc;

use switchyard_model::{NodeId, Placement, Resources, SimDuration, SimTime};

use super::bits;
use super::completing::Held;
use super::ends::{End, Ends};
use super::fit_cache::Gains;
use crate::cluster::Pending;
use crate::pass::Pass;
use crate::pass::queue_tracker::Changes;
use crate::place::{Layout, Need, Offer, choose_consecutive};
use crate::request::parts_for;

/// Job ends that are close together are batched. The first window extends this far past the next multiple of
/// this duration on Slurm's clock. The extension doubles each time that the job doesn't fit.
pub(super) const WINDOW: SimDuration = SimDuration::from_secs(30);

/// A batch with more job ends than this is cut off, and the next begins without a test for a fit.
pub(super) const BUNCH: usize = if cfg!(test) { 3 } else { 200 };

/// An overdue job is expected to end after this much more time.
pub(super) const OVERDUE: SimDuration = SimDuration::from_secs(1);

/// When and on which nodes a job starts.
pub(super) type Answer = Option<(SimTime, Vec<NodeId>)>;

/// The current state of the nodes, and when their jobs end.
#[derive(Clone, Debug, Default)]
pub(super) struct ConsTresSelector {
    now: SimTime,
    unix_start: Option<u64>,
    /// Each node's currently free resources, or `None` for a node that is out of service.
    free: Vec<Option<Resources>>,
    /// Each node's idle capacity. Empty if it has to be reread.
    capacity: Vec<Resources>,
    /// Completing jobs, which the plan still treats as running.
    completing: Vec<Held>,
    ends: Ends,
    gains: Gains,
    offers: Vec<Offer>,
    /// The topology that selects nodes, if a topology plugin is configured.
    layout: Option<Arc<Layout>>,
}

impl ConsTresSelector {
    /// Records what has changed in the cluster. Call it in every pass.
    pub(super) fn note_changes(&mut self, changes: &Changes) {
        self.ends.note_changes(changes);
        if changes.service {
            self.capacity.clear();
        }
    }

    /// Treats these completing jobs as running in the next cycle.
    pub(super) fn expect(&mut self, held: &[Held]) {
        self.completing = held.to_vec();
    }

    pub(super) fn begin(&mut self, pass: &Pass<'_>) {
        let cluster = pass.cluster;
        self.now = pass.now;
        self.unix_start = cluster.unix_start;
        self.layout = pass.room.topology.layout().cloned();
        self.free.clear();
        self.free.extend(pass.room.nodes().iter().map(|state| state.available.then_some(state.free)));
        if self.capacity.is_empty() {
            self.capacity.extend(cluster.fleet().nodes().iter().map(|node| cluster.capacity_of(node.id)));
        }
        self.ends.begin(pass, &self.completing);
    }

    /// Records a job that starts now and runs until `until`.
    pub(super) fn hold(&mut self, placement: &Placement, until: SimTime) {
        for share in &placement.0 {
            if let Some(Some(free)) = self.free.get_mut(share.node.index()) {
                *free = free.minus(&share.resources());
            }
        }
        self.ends.start(placement, until);
    }

    /// What is free on a node now; `None` if it is out of service.
    pub(super) fn free(&self, node: NodeId) -> Option<Resources> {
        self.free.get(node.index()).copied().flatten()
    }

    /// How many of the job's requested nodes or tasks a node could take now.
    pub(super) fn parts(&self, job: &Pending, node: NodeId) -> u32 {
        let free = self.free(node).filter(|_| job.machines.contains(node));
        let free =
            free.filter(|free| free.covers(job.request.shape.parts().1)).zip(self.capacity.get(node.index()));
        free.map_or(0, |(free, capacity)| parts_for(job, &free, capacity))
    }

    pub(super) const fn nodes(&self) -> usize {
        self.free.len()
    }

    /// Selects the job for the following queries.
    pub(super) fn turn_to(&mut self, job: &Pending) {
        self.gains.turn_to(job, &self.ends, &self.free, &self.capacity);
    }

    /// The earliest time at which the selected job fits on the nodes in `among`, or `None` if that is after `latest`.
    pub(super) fn first_room(&mut self, among: &[u64], latest: SimTime) -> Option<SimTime> {
        // Most attempts fail and each looks only slightly further ahead, so try the incremental check first.
        let may = latest == SimTime::MAX || self.gains.have_room(among, latest);
        may.then(|| self.gains.first_room(among, latest)).flatten()
    }

    /// When and where the job could start on these nodes, considering only running jobs. `None` if not by
    /// `latest`.
    ///
    /// The job is tested now, and then after each batch of job ends. It starts at the batch's last end, even if it
    /// would fit earlier. A batch is over when the next end on any node is outside the window.
    pub(super) fn start(
        &mut self,
        job: &Pending,
        among: &[u64],
        first_room: SimTime,
        latest: SimTime,
    ) -> Answer {
        if first_room <= self.now
            && let Some(nodes) = self.fit(job, among, None)
        {
            return Some((self.now, nodes));
        }
        let mut from = self.ends.next_among(among, 0)?;
        let base = grain_end(self.ends.get(from)?.at, self.unix_start);
        let mut reach = WINDOW;
        loop {
            while self.ends.get(from)?.at > base + reach {
                reach = reach.saturating_mul(2);
            }
            let last_in_reach = self.ends.count_until(base + reach).saturating_sub(1);
            let place =
                self.ends.next_among(among, last_in_reach).or_else(|| self.last_bunch(among, from))?;
            let last = self.ends.get(place).filter(|last| last.at <= latest)?;
            if last.at >= first_room
                && let Some(nodes) = self.fit(job, among, Some(last))
            {
                return Some((if last.at <= self.now { self.now + OVERDUE } else { last.at }, nodes));
            }
            from = place + 1;
        }
    }

    /// The index of the last job end on the nodes in `among`, at or after index `from`. `None` if there is none, or if
    /// that end overflows a batch of [`BUNCH`] ends, in which case Slurm skips the test for a fit.
    fn last_bunch(&self, among: &[u64], from: usize) -> Option<usize> {
        let last = self.ends.last_among(among).filter(|last| *last >= from)?;
        let next = |from| self.ends.next_among(among, from);
        let count = || std::iter::successors(next(from), |place| next(place + 1)).count();
        let at_most = || bits::iter(among).map(|node| self.ends.on(node).len()).sum::<usize>();
        (last - from < BUNCH || at_most() <= BUNCH || count() % (BUNCH + 1) != 0).then_some(last)
    }

    /// The nodes in `among` that the job would get once all jobs up to `after` have ended, or now if `after` is `None`.
    fn fit(&mut self, job: &Pending, among: &[u64], after: Option<End>) -> Option<Vec<NodeId>> {
        self.offers.clear();
        let mut room: u64 = 0;
        for index in bits::iter(self.gains.open_at(among, after.map_or(SimTime::ZERO, |last| last.at))) {
            let node = NodeId(index as u32);
            let ended =
                self.ends.on(index).iter().take_while(|(end, _)| after.is_some_and(|last| *end <= last));
            let free = ended.fold((*self.free.get(index)?)?, |free, (_, amount)| free.plus(amount));
            let parts = parts_for(job, &free, self.capacity.get(index)?);
            if parts > 0 {
                room += u64::from(parts);
                self.offers.push(Offer { node, parts, free });
            }
        }
        if room < u64::from(job.request.parts()) {
            return None;
        }
        let taken = match &self.layout {
            Some(layout) => layout.of(job).choose(&Need::of(job), &self.offers)?,
            None => choose_consecutive(&job.request.shape, &self.offers)?,
        };
        let mut nodes = Vec::with_capacity(taken.len());
        nodes.extend(taken.into_iter().filter_map(|(place, _)| Some(self.offers.get(place)?.node)));
        nodes.sort_unstable();
        Some(nodes)
    }
}

/// The next multiple of `WINDOW` after `at`, on a clock that began at `unix_start`. If that is unknown, it uses the
/// average of half a window.
pub(super) fn grain_end(at: SimTime, unix_start: Option<u64>) -> SimTime {
    let grain = WINDOW.as_micros();
    let behind = unix_start.map_or(grain / 2, |start| {
        let start = SimDuration::from_secs(start).as_micros();
        (at.as_micros() % grain + start % grain) % grain
    });
    at + SimDuration::from_micros(grain - behind)
}
