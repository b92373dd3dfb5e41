//! A backfill cycle's timeline, indexed to find a job's earliest start quickly.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_model::{CollectTree, NodeId, Placement, SimDuration, SimTime};

use super::PlanOn;
use super::availability::NodeAvailability;
use super::bits;
use super::completing::Held;
use super::holdings::{Holdings, NeededByAll};
use super::segments::Segments;
use super::timeline::{Slot, Timeline, are_enough, stay};
use crate::cluster::{Pending, ReservedWindows};
use crate::pass::Pass;
use crate::pass::free_capacity::FreeCapacity;
use crate::request::parts_on;

/// After this many queries in a cycle, it pays to index when the busy nodes become free.
const OFTEN: usize = if cfg!(test) { 2 } else { 16 };

/// If a job overlaps more advance reservations than this, it pays to look for a gap between them before searching the segments.
const MANY_RESERVATIONS: usize = if cfg!(test) { 0 } else { 32 };

/// The optimized `Timeline`.
#[derive(Clone, Debug, Default)]
pub(super) struct IndexedTimeline {
    holdings: Holdings,
    /// The number of calls to `earliest` in this backfill cycle.
    asked: usize,
    now: SimTime,
    views: Vec<View>,
    kept: Arc<ReservedWindows>,
    /// The segments of all advance reservations, from which each cycle starts. `None` until a cycle needs them.
    kept_segments: Option<Segments>,
    /// The first gap between advance reservations for each request of a node count, a length and a reservation of its own.
    gaps: BTreeMap<(u32, SimDuration, Option<usize>), SimTime>,
    availability: Vec<NodeAvailability>,
    /// When each node's first reservation in this cycle begins.
    clear: Vec<SimTime>,
    /// The nodes that have free capacity for pending jobs now.
    idle: Vec<NodeId>,
    /// Whether a start or reservation has reduced the capacity for immediate starts since `tightened()` was last called.
    tightened: bool,
    /// The nodes that stay free for the whole job in the latest attempt.
    stays: Vec<u64>,
    /// The last search's result is valid until this time, unless something changes.
    stands: SimTime,
}

/// When each node is unavailable: because it is full, reserved for a pending job, or in an advance
/// reservation other than `right`.
#[derive(Clone, Debug, Default)]
struct View {
    /// The index of the advance reservation that the jobs planned with this view may use.
    right: Option<usize>,
    segments: Segments,
}

/// Why a job can't start at some time.
#[derive(Clone, Copy, Debug)]
enum Blocked {
    /// The job may fit once the timeline segment at this index ends, or once this many more of its nodes or tasks fit.
    In(usize, u64),
    /// The timeline segment at this index has too few unreserved nodes, so no start that overlaps it can work.
    Through(usize),
}

impl IndexedTimeline {
    /// Sets the resource that all jobs in the next cycle need, and the completing jobs that still hold nodes.
    pub(super) fn expect(&mut self, common: NeededByAll, completing: &[Held]) {
        self.holdings.expect(common, completing);
    }

    /// Marks the full nodes among `nodes` as unavailable until they have free capacity again.
    fn close_busy(&mut self, nodes: impl Iterator<Item = NodeId>) {
        for opening in self.holdings.busy(nodes).chunk_by(|(a, _), (b, _)| a == b) {
            let Some(&(at, _)) = opening.first() else { continue };
            for view in &mut self.views {
                view.segments.keep(opening.iter().map(|(_, node)| *node), self.now, at);
            }
        }
    }

    /// The index of the `NodeAvailability` for this job's request. Creates the entry if there is none yet.
    fn availability_for(&mut self, job: &Pending) -> usize {
        if let Some(known) = self.availability.iter().position(|availability| availability.are_for(job)) {
            return known;
        }
        self.availability.push(NodeAvailability::new(job, &self.holdings));
        self.availability.len() - 1
    }

    /// A lower bound on the start of a job that needs at least `count` nodes, from advance reservations alone.
    fn first_gap(&mut self, job: &Pending, count: u32) -> SimTime {
        let (kept, now, own, length) = (&self.kept, self.now, job.reservation(), stay(job));
        if kept.begun_before(now + length) <= kept.begun_before(now) + MANY_RESERVATIONS {
            return now;
        }
        let find = || kept.common_gap((count, self.holdings.nodes()), own, now, length);
        let gap = self.gaps.entry((count, length, own)).or_default();
        if *gap <= now {
            *gap = find();
        }
        debug_assert_eq!(*gap, find());
        *gap
    }

    fn search(
        &mut self,
        job: &Pending,
        place: usize,
        (from, until): (SimTime, SimTime),
        on: PlanOn,
    ) -> Option<Slot> {
        let parts = job.request.parts().max(1);
        let least = self.availability.get(place)?.nodes_for(parts);
        let from = from.max(self.first_gap(job, least));
        let availability = self.availability.get_mut(place)?;
        let own = self.views.iter().find(|view| view.right == job.reservation());
        let segments = &own.or(self.views.first())?.segments;
        let mut at =
            availability.not_before(job).unwrap_or(from).max(from).max(availability.room_for(parts)?);
        let mut segment = segments.at(at);
        loop {
            let roomy = segments.next_with(segment, least)?;
            if roomy > segment {
                (segment, at) = (roomy, segments.begin(roomy)?);
            }
            if at > until {
                self.stands = self.now + at.since(until);
                return None;
            }
            availability.seek(at);
            let lapse = Lapse { segment, until: at + stay(job) };
            match try_at(segments, availability, &mut self.stays, &lapse, (least, parts)) {
                Ok(()) => {
                    if on == PlanOn::FirstFree {
                        availability.keep_first(job, &mut self.stays);
                    }
                    return Some(Slot { at, nodes: choose(availability, &self.stays, parts) });
                }
                Err(Blocked::Through(through)) => {
                    segment = through + 1;
                    at = segments.begin(segment)?;
                }
                Err(Blocked::In(narrow, missing)) => {
                    let ends = segments.begin(narrow + 1);
                    let opens = availability.next(missing);
                    // Go to whichever comes first: the end of the segment or the time when running jobs have freed enough.
                    match (ends, opens) {
                        (Some(ends), opens) if opens.is_none_or(|opens| ends <= opens) => {
                            (segment, at) = (narrow + 1, ends);
                        }
                        (_, opens) => {
                            at = opens?;
                            segment = segments.at_or_after(segment, at);
                        }
                    }
                }
            }
        }
    }
}

/// The segments of all advance reservations except the one at index `right`.
fn segments_of(kept: &ReservedWindows, right: Option<usize>, nodes: usize) -> Segments {
    let mut segments = Segments::default();
    segments.clear(nodes);
    for (_, kept) in kept.iter().enumerate().filter(|(place, _)| right != Some(*place)) {
        segments.keep(kept.nodes.iter(), kept.start, kept.end);
    }
    segments
}

/// The interval in which a job would run, and the timeline segment in which it begins.
struct Lapse {
    segment: usize,
    until: SimTime,
}

/// Checks that at least `least` nodes with room for `parts` requested nodes or tasks stay free during `lapse`, and
/// stores them in `stays`.
fn try_at(
    segments: &Segments,
    availability: &NodeAvailability,
    stays: &mut [u64],
    lapse: &Lapse,
    (least, parts): (u32, u32),
) -> Result<(), Blocked> {
    let mut staying = bits::difference(stays, availability.open(), segments.kept(lapse.segment));
    let mut here = lapse.segment;
    while staying >= least && segments.begin(here + 1).is_some_and(|begin| begin < lapse.until) {
        here += 1;
        if segments.is_short(here, least) {
            return Err(Blocked::Through(here));
        }
        staying = bits::remove_all(stays, segments.kept(here));
    }
    if staying < least {
        // If this segment alone has too few free nodes, a slightly later start won't help.
        let free = bits::difference_len(availability.open(), segments.kept(here));
        let (narrow, free) = if free < least { (here, free) } else { (lapse.segment, staying) };
        return Err(Blocked::In(narrow, u64::from(least - free)));
    }
    if availability.one_each() {
        return Ok(());
    }
    let room: u64 = bits::iter(stays).map(|node| u64::from(availability.parts(node))).sum();
    match u64::from(parts).saturating_sub(room) {
        0 => Ok(()),
        missing => Err(Blocked::In(lapse.segment, missing)),
    }
}

/// The lowest-numbered nodes in `stays` that together fit `parts` requested nodes or tasks.
fn choose(availability: &NodeAvailability, stays: &[u64], parts: u32) -> Vec<NodeId> {
    let mut missing = parts;
    let mut chosen = Vec::with_capacity(missing.min(64) as usize);
    for (word, base) in stays.iter().zip((0u32..).step_by(64)) {
        let mut rest = *word;
        while rest != 0 && missing > 0 {
            let node = NodeId(base + rest.trailing_zeros());
            rest &= rest - 1;
            missing = missing.saturating_sub(availability.parts(node.index()));
            chosen.push(node);
        }
    }
    chosen
}

impl Timeline for IndexedTimeline {
    fn begin(&mut self, pass: &Pass<'_>) {
        self.holdings.begin(pass);
        self.now = pass.now;
        self.asked = 0;
        let nodes = self.holdings.nodes();
        self.views.truncate(1);
        self.views.resize_with(1, View::default);
        let kept = pass.cluster.kept();
        if kept.is_empty() {
            self.views[0].segments.clear(nodes);
        } else {
            self.kept = Arc::clone(kept);
            let of_all = self.kept_segments.get_or_insert_with(|| segments_of(kept, None, nodes));
            debug_assert_eq!(*of_all, segments_of(kept, None, nodes));
            self.views[0].segments.clone_from(of_all);
            let rights: BTreeSet<usize> =
                pass.cluster.pending().filter_map(Pending::reservation).collect_tree();
            let view = |right| View { right, segments: segments_of(kept, right, nodes) };
            self.views.extend(rights.into_iter().map(Some).map(view));
            // Most entries belong to jobs that have left the queue.
            if self.gaps.len() > 2 * pass.ranking.len() {
                self.gaps.clear();
            }
        }
        self.availability.clear();
        self.stays.clear();
        self.stays.resize(nodes.div_ceil(64), 0);
        self.clear.clear();
        self.clear.resize(nodes, SimTime::MAX);
        let holdings = &self.holdings;
        self.idle.clear();
        self.idle.extend((0..).map(NodeId).take(nodes).filter(|&node| holdings.is_idle(node)));
        self.tightened = true;
    }

    fn earliest(&mut self, job: &Pending, from: SimTime, until: SimTime, on: PlanOn) -> Option<Slot> {
        self.asked += 1;
        self.stands = SimTime::MAX;
        if self.asked == OFTEN {
            self.close_busy((0..).map(NodeId).take(self.holdings.nodes()));
        }
        let place = self.availability_for(job);
        let slot = self.search(job, place, (from, until), on);
        let at = slot.as_ref().map_or(SimTime::MAX, |slot| slot.at);
        if from <= self.now
            && let Some(availability) = self.availability.get_mut(place)
        {
            availability.remember(job, at);
        }
        slot
    }

    fn is_open(&self, job: &Pending, node: NodeId) -> bool {
        let clear = self.clear.get(node.index()).is_some_and(|clear| self.now + stay(job) <= *clear);
        clear && self.holdings.fits(job, node, job.request.shape.parts().1)
    }

    fn reserve(&mut self, nodes: &[NodeId], from: SimTime, to: SimTime) {
        for view in &mut self.views {
            view.segments.keep(nodes.iter().copied(), from, to);
        }
        for node in nodes {
            if let Some(clear) = self.clear.get_mut(node.index())
                && from < *clear
            {
                *clear = from;
                self.tightened |= self.holdings.is_idle(*node);
            }
        }
    }

    fn hold(&mut self, placement: &Placement, until: SimTime) {
        self.holdings.hold(placement, until);
        if self.asked >= OFTEN {
            self.close_busy(placement.0.iter().map(|share| share.node));
        }
        self.availability.clear();
        let holdings = &self.holdings;
        self.idle.retain(|&node| holdings.is_idle(node));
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
        let (end, need) = (self.now + stay(job), job.request.shape.parts().1);
        let is_open = |node: &&NodeId| {
            self.clear.get(node.index()).is_some_and(|clear| end <= *clear)
                && self.holdings.fits(job, **node, need)
                && !room.is_kept_from(job, **node)
        };
        let free = self.idle.iter().filter(is_open).filter_map(|node| self.holdings.free(*node));
        are_enough(job, free.map(|free| parts_on(&job.request.shape, &free)))
    }

    fn stands_until(&self) -> SimTime {
        self.stands
    }
}
