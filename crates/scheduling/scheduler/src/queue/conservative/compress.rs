//! Compression: when capacity is freed, each job in queue order is put at its earliest slot, once.

use switchyard_model::{NodeId, SimTime};

use super::freed_capacity::{FreedCapacity, Piece};
use super::reservation_list::Booking;
use super::{Conservative, at_once};
use crate::pass::Pass;
use crate::timetable::{ByNode, Slot, SlotRequest, Timetable};
use crate::{Pending, shortcuts};

/// The number of reservations from which gaps are tracked. With fewer, searching the whole timetable is cheaper.
const LONG_QUEUE: usize = if cfg!(test) { 4 } else { 32 };
/// The largest cluster on which a debug build checks each move.
const CHECKED_NODES: usize = 16;

impl Conservative {
    /// Walks the queue: each job is taken out and put back at its earliest slot, on the lowest-numbered nodes.
    ///
    /// A better slot must use capacity that was freed since the job was last checked, because all other
    /// capacity has only shrunk. So only that capacity is examined.
    pub(super) fn move_up_all(&mut self, pass: &Pass<'_>) {
        if self.replans {
            return;
        }
        if !self.table.is_by_node() {
            return self.move_up_in_sums(pass.now);
        }
        let begin = self.freed_capacity.next();
        for booking in self.reserved.iter_mut() {
            let better = pass
                .job(booking.who.key)
                .and_then(|job| better_on_nodes(booking, job, &mut self.table, &self.freed_capacity, pass));
            if let Some(slot) = better {
                let (at, until) = (booking.slot.at, booking.until());
                self.table.give(at, until, &booking.who.claim(&booking.slot));
                self.freed_capacity.add_all(at, until, &booking.slot.on);
                booking.slot = slot;
                self.table.take(booking.slot.at, booking.until(), &booking.who.claim(&booking.slot));
            }
            debug_assert!(!has_missed_a_slot(booking, &self.table, pass), "{booking:?} could start earlier");
            booking.seen = Some(self.freed_capacity.next());
        }
        self.freed_capacity.forget_before(begin);
    }

    fn move_up_in_sums(&mut self, now: SimTime) {
        let Conservative { table, reserved, freed_capacity, gaps, .. } = self;
        let is_long = reserved.len() >= LONG_QUEUE && shortcuts::are_on();
        if is_long {
            gaps.begin(reserved.iter());
            for piece in freed_capacity.since(0) {
                gaps.opened(table.sums(), piece.from, &table.sums().places(piece.from, piece.until), None);
            }
        }
        freed_capacity.forget_before(freed_capacity.next());
        for booking in reserved.iter_mut() {
            booking.who.steps_before = table.sums().count_before(booking.slot.at, booking.who.steps_before);
            let (old, length, claim) =
                (booking.slot.at, booking.who.length(), booking.who.claim(&booking.slot));
            let search_all = || table.earliest_in_sum(&claim, length, now, old, old).unwrap_or(old);
            let at = match is_long && booking.seen.is_some() && claim.licenses.is_empty() {
                true => gaps.earliest(table.sums(), booking, now),
                false => search_all(),
            };
            #[cfg(test)]
            assert_eq!(at, search_all());
            if at < old {
                let gained = table.move_up((old, at), booking.who.steps_before, length, &claim);
                if is_long {
                    gaps.opened(table.sums(), old.max(at + length), &gained, Some(claim.total));
                }
                booking.slot.at = at;
            }
            booking.seen = is_long.then(|| freed_capacity.next());
        }
    }
}

/// Finds an earlier slot for a reserved job, or lower-numbered nodes at the same start time. `None` if there is neither.
fn better_on_nodes(
    booking: &Booking,
    job: &Pending,
    table: &mut Timetable,
    freed_capacity: &FreedCapacity,
    pass: &Pass<'_>,
) -> Option<Slot> {
    let (now, old, until) = (pass.now, booking.slot.at, booking.until());
    let nodes = table.nodes()?;
    let look = Look { booking, job, nodes, now };
    let seen = booking.seen.filter(|_| shortcuts::are_on());
    let (earlier, elsewhere) = match seen.map(|seen| freed_capacity.since(seen)) {
        Some([]) => return None,
        Some(pieces) if pieces.len() <= nodes.len() && can_be_seen(job) => {
            let earlier = pieces.iter().filter_map(|piece| look.earlier(piece)).min();
            (earlier, pieces.iter().any(|piece| look.elsewhere(piece)))
        }
        // Checking each freed piece isn't practical here, so search everything.
        _ => (Some(now), true),
    };
    let claim = booking.who.claim(&booking.slot);
    let length = booking.who.length();
    let earlier = earlier.and_then(|from| table.earliest_in_sum(&claim, length, from, old, old));
    if earlier.is_none() && !elsewhere {
        return None;
    }
    table.give(old, until, &claim);
    let now_in_domain = || at_once(job, table, pass).filter(|slot| slot.at < old);
    let slot = job.wants_one_domain().then(now_in_domain).flatten();
    let slot =
        slot.or_else(|| earlier.and_then(|from| table.earliest(&SlotRequest { job, from, before: old })));
    let slot = slot.or_else(|| elsewhere.then(|| table.slot_at(job, old)).flatten());
    table.take(old, until, &claim);
    slot.filter(|slot| *slot != booking.slot)
}

/// Checks the shortcut of [`better_on_nodes`] against a full search, on clusters where that is quick.
fn has_missed_a_slot(booking: &Booking, table: &Timetable, pass: &Pass<'_>) -> bool {
    let is_quick = table.nodes().is_some_and(|nodes| nodes.len() <= CHECKED_NODES);
    let Some(job) = pass.job(booking.who.key).filter(|job| is_quick && can_be_seen(job)) else {
        return false;
    };
    let (at, claim) = (booking.slot.at, booking.who.claim(&booking.slot));
    let mut table = table.clone();
    table.give(at, booking.until(), &claim);
    table.earliest(&SlotRequest { job, from: pass.now, before: at }).is_some()
}

/// Whether freed node capacity is enough to tell if a job can move. It isn't for jobs that need licenses or
/// one NVSwitch domain.
fn can_be_seen(job: &Pending) -> bool {
    job.licenses().is_empty() && !job.wants_one_domain()
}

/// Checks whether freed capacity helps one job.
struct Look<'a> {
    booking: &'a Booking,
    job: &'a Pending,
    nodes: &'a ByNode,
    now: SimTime,
}

impl Look<'_> {
    fn own(&self, node: NodeId) -> bool {
        self.booking.slot.on.binary_search_by_key(&node, |(node, _)| *node).is_ok()
    }

    /// The earliest time at which the node freed in `piece` might run one of the job's tasks or its per-node request.
    fn earlier(&self, piece: &Piece) -> Option<SimTime> {
        let old = self.booking.slot.at;
        let before = old.min(piece.until);
        // A slot that ends before the piece begins doesn't use it.
        let from = self.now.max(piece.from - self.booking.who.length());
        if before <= from || !self.job.machines.contains(piece.node) {
            return None;
        }
        let own = if self.own(piece.node) { old } else { SimTime::MAX };
        let (_, each) = self.booking.who.request.shape.parts();
        self.nodes.earliest_on(piece.node, (self.job, each), from..before, own)
    }

    /// Whether the job might use more of the node freed in `piece` at its current start time. Higher-numbered nodes never help.
    fn elsewhere(&self, piece: &Piece) -> bool {
        let (old, until) = (self.booking.slot.at, self.booking.until());
        let below = self.booking.slot.on.last().is_some_and(|(last, _)| piece.node < *last);
        if !below || piece.until <= old || piece.from >= until || !self.job.machines.contains(piece.node) {
            return false;
        }
        let (_, each) = self.booking.who.request.shape.parts();
        let least = self.nodes.node(piece.node).map(|node| node.least(old, until));
        least.is_some_and(|least| least.covers(each))
    }
}
