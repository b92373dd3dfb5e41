//! Plans a cycle as Slurm does, with a table of the unreserved nodes over time and queries to the node
//! selector.
//!
//! The rule is that of `_attempt_backfill` in `src/plugins/sched/backfill/backfill.c` (Slurm 22.05):
//!
//! - The table tracks whole nodes. A pending job's reservation blocks its nodes from its start to its end, even if it
//!   needs only part of them. Running jobs are not in the table.
//! - For each candidate start time, the node selector gets the nodes that are unreserved for the job's whole time
//!   limit, and returns when the job could start on them as [running jobs end](ConsTresSelector::start). A reservation
//!   that begins exactly when the job ends counts as a conflict.
//! - The nodes of overlapping advance reservations are excluded, and the job is tried again at the end of such a
//!   reservation.
//! - If reserved nodes are released before the selector's start time, the job is tried again at that release. If the
//!   selected nodes conflict with a reservation, it is tried again at the selector's start time.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{NodeId, Placement, Resources, SimDuration, SimTime};

use super::PlanOn;
use super::bits;
use super::completing::Held;
use super::cons_tres::{Answer, ConsTresSelector};
#[cfg(test)]
use super::plain_cons_tres::PlainSelector;
use super::segments::Segments;
use super::sliding_union::SlidingUnion;
use super::timeline::{Slot, Timeline, are_enough, stay};
use crate::cluster::{Pending, ReservedWindow, ReservedWindows};
use crate::pass::Pass;
use crate::pass::free_capacity::FreeCapacity;
use crate::pass::queue_tracker::Changes;
use crate::request::parts_on;

/// Testing one candidate start time costs about as much as reading this many rows of the reservation table.
const ATTEMPT_ROWS: u64 = 4;

/// The `Timeline` that plans as Slurm's will-run test does.
#[derive(Clone, Debug, Default)]
pub(super) struct WillRun {
    cons_tres: ConsTresSelector,
    now: SimTime,
    resolution: SimDuration,
    kept: Arc<ReservedWindows>,
    table: Segments,
    /// A cache of the in-service nodes of each eligible node set, as bit sets keyed by `Machines::number`.
    usable: BTreeMap<u32, Arc<[u64]>>,
    /// When each node's first reservation in this backfill cycle begins.
    clear: Vec<SimTime>,
    /// The nodes that have a free CPU or GPU now.
    idle: Vec<NodeId>,
    tightened: bool,
    /// The last search's result is valid until this time, unless something changes.
    stands: SimTime,
    /// The bit set of nodes that are available at the start time being tested.
    left: Vec<u64>,
    /// The nodes that are reserved at any point in the job's run, for the start time being tested.
    reserved: SlidingUnion,
    last_row: usize,
    /// The computational cost of the start times tested in this backfill cycle, in `Work` units.
    work: u64,
    /// The reference selector, which replaces the optimized one if it is set.
    #[cfg(test)]
    pub(super) plain: Option<PlainSelector>,
}

/// The result of checking a candidate start time against the reservation table.
struct Window {
    /// Whether enough nodes are unreserved for the job's minimum node count.
    enough: bool,
    /// The next start time to test: when a usable node's reservation first ends, looking up to one table row past the job's end.
    later: Option<SimTime>,
    /// When the first row of the reservation table after the job's end begins.
    behind: Option<SimTime>,
}

impl WillRun {
    pub(super) fn new(resolution: SimDuration) -> Self {
        WillRun { resolution, ..WillRun::default() }
    }

    /// Treats these completing jobs as running in the next cycle.
    pub(super) fn expect(&mut self, held: &[Held]) {
        self.cons_tres.expect(held);
        #[cfg(test)]
        self.plain.iter_mut().for_each(|plain| plain.expect(held));
    }

    /// Records what has changed in the cluster. Call it in every pass.
    pub(super) fn note_changes(&mut self, changes: &Changes) {
        self.cons_tres.note_changes(changes);
        if changes.service {
            self.usable.clear();
        }
    }

    /// Stores in `left` the `usable` nodes that are unreserved from `row` until `to`.
    fn window(&mut self, usable: &[u64], least: u32, row: usize, to: SimTime) -> Window {
        let table = &self.table;
        let last = table.at_or_after(self.last_row.max(row), to);
        self.last_row = last;
        let read = self.reserved.subtract(&mut self.left, usable, table, row..last + 1);
        self.work += (ATTEMPT_ROWS + read as u64) * (2 + self.left.len() as u64 / 2);
        let mut rows = (row + 1..=last + 2).map_while(|row| Some((row, table.begin(row)?)));
        let later = rows.find(|(row, _)| comes_back(usable, table.kept(row - 1), table.kept(*row)));
        Window {
            enough: bits::has_at_least(&self.left, least),
            later: later.map(|(_, begin)| begin),
            behind: table.begin(last + 1),
        }
    }

    /// The bit set of in-service nodes that the job is eligible for, whether or not they are free.
    fn usable(&mut self, job: &Pending) -> Arc<[u64]> {
        let cons_tres = &self.cons_tres;
        Arc::clone(self.usable.entry(job.machines.id).or_insert_with(|| {
            let mut usable = vec![0; cons_tres.nodes().div_ceil(64)];
            let nodes = (0..).map(NodeId).take(cons_tres.nodes());
            for node in nodes.filter(|&node| cons_tres.free(node).is_some() && job.machines.contains(node)) {
                bits::insert(&mut usable, node.index());
            }
            usable.into()
        }))
    }

    /// Asks the node selector when and where the job can start by `latest`, on the unreserved nodes in `self.left`.
    fn select(&mut self, job: &Pending, window: &Window, from: SimTime, latest: SimTime) -> Answer {
        #[cfg(test)]
        if let Some(plain) = &mut self.plain {
            return plain.find(job, &self.left);
        }
        let room = window.enough.then(|| self.cons_tres.first_room(&self.left, latest)).flatten();
        // The result expires once a job starting now would overlap the next table row, unless the job already lacks room.
        if let Some(behind) =
            window.behind.filter(|_| from == self.now && (room.is_some() || window.later.is_none()))
        {
            self.stands = self.stands.min(behind - stay(job));
        }
        self.cons_tres.start(job, &self.left, room?, latest)
    }

    /// Whether `at` is after `until`, the end of the backfill window. If so, the search result expires when the window
    /// reaches `at`.
    fn is_beyond(&mut self, at: SimTime, until: SimTime) -> bool {
        if at > until {
            self.stands = self.stands.min(self.now + at.since(until));
        }
        at > until
    }

    /// The advance reservations whose nodes the job can't use if it starts at `from`.
    fn shut(&self, job: &Pending, from: SimTime) -> impl Iterator<Item = &ReservedWindow> {
        let own = job.reservation();
        self.kept
            .during(from, from + stay(job))
            .filter(move |(place, _)| own != Some(*place))
            .map(|(_, kept)| kept)
    }

    /// The `usable` nodes outside the advance reservations that overlap the job, and when the first of those
    /// ends.
    fn beside_kept<'a>(
        &self,
        job: &Pending,
        usable: &'a [u64],
        from: SimTime,
    ) -> (Cow<'a, [u64]>, Option<SimTime>) {
        let mut open = Cow::Borrowed(usable);
        let mut over = None;
        for kept in self.shut(job, from) {
            kept.nodes.iter().for_each(|node| bits::remove(open.to_mut(), node.index()));
            over = over.into_iter().chain([kept.end]).min();
        }
        (open, over)
    }

    /// Whether nodes are reserved for others at some time from `from` to `to`.
    fn overlaps(&self, nodes: &[NodeId], from: SimTime, to: SimTime) -> bool {
        let table = &self.table;
        let mut rows = (table.at(from)..).take_while(|row| table.begin(*row).is_some_and(|begin| begin < to));
        rows.any(|row| nodes.iter().any(|node| bits::contains(table.kept(row), node.index())))
    }
}

impl Timeline for WillRun {
    fn begin(&mut self, pass: &Pass<'_>) {
        self.cons_tres.begin(pass);
        (self.now, self.work) = (pass.now, 0);
        self.kept = Arc::clone(pass.cluster.kept());
        let nodes = self.cons_tres.nodes();
        #[cfg(test)]
        self.plain.iter_mut().for_each(|plain| plain.begin(pass));
        self.table.clear(nodes);
        self.left.resize(nodes.div_ceil(64), 0);
        self.clear.clear();
        self.clear.resize(nodes, SimTime::MAX);
        let is_idle = |node: &NodeId| self.cons_tres.free(*node).is_some_and(has_some);
        self.idle.clear();
        self.idle.extend((0..).map(NodeId).take(nodes).filter(is_idle));
        self.tightened = true;
    }

    fn earliest(&mut self, job: &Pending, from: SimTime, until: SimTime, _on: PlanOn) -> Option<Slot> {
        self.stands = SimTime::MAX;
        let most = job.machines.kinds.iter().map(|(node, _)| parts_on(&job.request.shape, node)).max();
        let least = job.request.parts().div_ceil(most.unwrap_or(1).max(1)).max(1);
        let usable = self.usable(job);
        self.cons_tres.turn_to(job);
        self.reserved.reset();
        self.last_row = 0;
        let (mut from, mut row) = (from, self.table.at(from));
        // Each iteration tests a later start time than the previous one.
        loop {
            if self.is_beyond(from, until) {
                return None;
            }
            let (open, over) = self.beside_kept(job, &usable, from);
            row = self.table.at_or_after(row, from);
            let window = self.window(&open, least, row, from + stay(job));
            let later = over.map_or(window.later, |over| Some(window.later.unwrap_or(over).min(over)));
            let Some((start, nodes)) = self.select(job, &window, from, later.unwrap_or(SimTime::MAX)) else {
                from = later?;
                continue;
            };
            let at = start.max(from);
            if at <= self.now {
                return Some(Slot { at, nodes });
            }
            if let Some(later) = later.filter(|later| at > *later) {
                from = later;
                continue;
            }
            if self.is_beyond(at, until) {
                return None;
            }
            let (begin, end) = PlanOn::WillRun.stretch(job, at, self.resolution);
            let shut = at > from
                && nodes.iter().any(|node| self.shut(job, at).any(|kept| kept.nodes.contains(*node)));
            if !shut && !self.overlaps(&nodes, begin, end) {
                return Some(Slot { at, nodes });
            }
            if at <= from {
                return None;
            }
            from = at;
        }
    }

    fn is_open(&self, job: &Pending, node: NodeId) -> bool {
        let fits = self.cons_tres.parts(job, node) > 0;
        fits && self.clear.get(node.index()).is_some_and(|clear| self.now + stay(job) < *clear)
    }

    fn reserve(&mut self, nodes: &[NodeId], from: SimTime, to: SimTime) {
        self.table.keep(nodes.iter().copied(), from, to);
        for node in nodes {
            if let Some(clear) = self.clear.get_mut(node.index())
                && from < *clear
            {
                *clear = from;
                self.tightened |= self.cons_tres.free(*node).is_some_and(has_some);
            }
        }
    }

    fn hold(&mut self, placement: &Placement, until: SimTime) {
        self.cons_tres.hold(placement, until);
        #[cfg(test)]
        self.plain.iter_mut().for_each(|plain| plain.hold(placement, until));
        let cons_tres = &self.cons_tres;
        self.idle.retain(|node| cons_tres.free(*node).is_some_and(has_some));
        self.tightened = true;
    }

    fn tightened(&mut self) -> bool {
        std::mem::take(&mut self.tightened)
    }

    fn longest(&self) -> SimDuration {
        let clear = self.idle.iter().filter_map(|node| self.clear.get(node.index()));
        clear.max().map_or(SimDuration::ZERO, |clear| clear.since(self.now))
    }

    fn could_start(&self, job: &Pending, room: &FreeCapacity) -> bool {
        let end = self.now + stay(job);
        let clear =
            self.idle.iter().filter(|node| self.clear.get(node.index()).is_some_and(|clear| end <= *clear));
        let clear = clear.filter(|node| !room.is_kept_from(job, **node));
        are_enough(job, clear.map(|node| self.cons_tres.parts(job, *node)))
    }

    fn stands_until(&self) -> SimTime {
        self.stands
    }

    fn work(&self) -> u64 {
        self.work
    }
}

/// Whether any `usable` node is reserved in the table row `kept`, but no longer in the row `next`.
fn comes_back(usable: &[u64], kept: &[u64], next: &[u64]) -> bool {
    usable.iter().zip(kept).zip(next).fold(0, |back, ((usable, kept), next)| back | usable & kept & !next)
        != 0
}

/// Whether any CPU or GPU is free.
const fn has_some(free: Resources) -> bool {
    free.cpus > 0 || free.gpus > 0
}
