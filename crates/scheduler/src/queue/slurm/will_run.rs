//! Plans a cycle as Slurm does, with a table of the unreserved nodes over time and queries to the node
//! selector.
//!
//! The rule is that of `_attempt_backfill` in `src/plugins/sched/backfill/backfill.c` (Slurm 22.05):
//!
//! - The table knows whole nodes. A waiting job's reservation closes its nodes for all others from its start to its end, also what it
//!   doesn't need of them. Running jobs are not in the table.
//! - To find a job's start, the nodes that the table leaves from the moment of the attempt for as long as the job asks are
//!   given to the selection, which says when it could start there as [running jobs end](ConsTresSelector::start). A
//!   reservation that begins just when the job ends is in its way already.
//! - Advance reservations take their nodes out if they begin before the job would end, and the attempt is made again when one is
//!   over.
//! - That start stands unless nodes come back before it, or it is in the way of a reservation; then the attempt is made again for the
//!   end of that reservation, or for the start that was found.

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
use crate::pass::queue_tracker::Changes;
use crate::request::parts_on;

/// An attempt costs about as much as reading this many rows of the table.
const ATTEMPT_ROWS: u64 = 4;

/// The `Timeline` that plans as Slurm's will-run test does.
#[derive(Clone, Debug, Default)]
pub(super) struct WillRun {
    cons_tres: ConsTresSelector,
    now: SimTime,
    resolution: SimDuration,
    kept: Arc<ReservedWindows>,
    table: Segments,
    /// The nodes in service of each set of machines, by its number.
    usable: BTreeMap<u32, Arc<[u64]>>,
    /// Until when each node is free of reservations from now on.
    clear: Vec<SimTime>,
    /// The nodes that have something free now.
    idle: Vec<NodeId>,
    tightened: bool,
    /// The last search's result is valid until this time, unless something changes.
    stands: SimTime,
    /// The candidate nodes of the current attempt.
    left: Vec<u64>,
    /// What is reserved during an attempt, and the last row that it reaches.
    reserved: SlidingUnion,
    last_row: usize,
    /// What the attempts of this cycle have cost.
    work: u64,
    /// The reference selector, which replaces the optimized one if it is set.
    #[cfg(test)]
    pub(super) plain: Option<PlainSelector>,
}

/// The result of checking a candidate start time against the reservation table.
struct Window {
    /// Whether as many nodes are left as the job needs at least.
    enough: bool,
    /// When to try again: the first time a usable node is released, up to the end of the row after the job.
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

    /// The nodes that the job may use at all.
    fn usable(&mut self, job: &Pending) -> Arc<[u64]> {
        let cons_tres = &self.cons_tres;
        Arc::clone(self.usable.entry(job.machines.number).or_insert_with(|| {
            let mut usable = vec![0; cons_tres.nodes().div_ceil(64)];
            let nodes = (0..).map(NodeId).take(cons_tres.nodes());
            for node in nodes.filter(|&node| cons_tres.free(node).is_some() && job.machines.contains(node)) {
                bits::insert(&mut usable, node.index());
            }
            usable.into()
        }))
    }

    /// Asks the selection for a start by `latest` on the nodes that are left.
    fn select(&mut self, job: &Pending, window: &Window, from: SimTime, latest: SimTime) -> Answer {
        #[cfg(test)]
        if let Some(plain) = &mut self.plain {
            return plain.find(job, &self.left);
        }
        let room = window.enough.then(|| self.cons_tres.first_room(&self.left, latest)).flatten();
        // As time passes, an attempt to start now reaches into the next row. That can't help one that already
        // lacks room.
        if let Some(behind) =
            window.behind.filter(|_| from == self.now && (room.is_some() || window.later.is_none()))
        {
            self.stands = self.stands.min(behind - stay(job));
        }
        self.cons_tres.start(job, &self.left, room?, latest)
    }

    /// Whether `at` is beyond the cycle's window. If so, the result expires when the window reaches it.
    fn is_beyond(&mut self, at: SimTime, until: SimTime) -> bool {
        if at > until {
            self.stands = self.stands.min(self.now + at.since(until));
        }
        at > until
    }

    /// The advance reservations that keep their nodes from a job that starts then.
    fn shut(&self, job: &Pending, from: SimTime) -> impl Iterator<Item = &ReservedWindow> {
        let (own, to) = (job.reservation(), from + stay(job));
        let others = self.kept.iter().enumerate().filter(move |(place, _)| own != Some(*place));
        others.map(|(_, kept)| kept).filter(move |kept| kept.shuts(from, to))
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
        // Each attempt is later than the one before.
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

    fn could_start(&self, job: &Pending) -> bool {
        let end = self.now + stay(job);
        let clear =
            self.idle.iter().filter(|node| self.clear.get(node.index()).is_some_and(|clear| end <= *clear));
        are_enough(job, clear.map(|node| self.cons_tres.parts(job, *node)))
    }

    fn stands_until(&self) -> SimTime {
        self.stands
    }

    fn work(&self) -> u64 {
        self.work
    }
}

/// Whether a usable node that is `kept` in one row is not in the `next`.
fn comes_back(usable: &[u64], kept: &[u64], next: &[u64]) -> bool {
    usable.iter().zip(kept).zip(next).fold(0, |back, ((usable, kept), next)| back | usable & kept & !next)
        != 0
}

/// Whether a processor or a GPU is left.
const fn has_some(free: Resources) -> bool {
    free.cpus > 0 || free.gpus > 0
}
