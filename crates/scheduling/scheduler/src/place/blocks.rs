//! Slurm's `topology/block`: a job, or each of its segments, goes into the smallest block that holds it, or waits.
//!
//! These rules reproduce recordings of Slurm 26.05. The last section lists the ones that are assumed.
//!
//! # Rules
//!
//! 1. The job needs a block of the smallest size that holds it, or the whole cluster if no size does. Larger blocks are
//!    aligned runs of base blocks: with `BlockSizes=18,36,72`, a job of 19 nodes waits when only the second and third
//!    blocks are free.
//! 2. Within that block, it may use only as many blocks of the next smaller size as its node count requires. With
//!    `BlockSizes=18`, 20 nodes get at most two racks.
//! 3. Of the blocks that fit, it takes the one with the lowest-weight node, and then the one with the fewest free
//!    nodes. Ties go to the last.
//! 4. Inside that block, it takes the tightest base block that holds the rest of the job, or else the one with the most
//!    free nodes, and repeats. Nodes are taken in order of weight, and then by number.
//! 5. With `--segment`, these rules apply to one segment at a time. A segment that is larger than the job is ignored.
//! 6. With `--consolidate-segments`, the first segment chooses a block that is large enough for the whole job. If the
//!    other segments don't fit there, the next block is tried. Together with `--spread-segments`, each segment counts
//!    as whole base blocks.
//!
//! # Rules that no recording confirms
//!
//! - Where block sizes skip a doubling (`18,72,144`), a job first fills the smaller blocks that it already uses.
//! - A job that requests tasks is sized by the fewest nodes that could hold it, and free space is counted in tasks.
//! - If the lowest-weight nodes are too scattered for rule 2, weights are ignored.
//! - `--exclusive=topo` follows Slurm's manual, and so does the default wait for `--switches`. For a node that is
//!   in several topologies, it applies to the node's block, or else to its leaf switch.
//! - A job stays within one tree if the switches are disconnected. A switch with several parents belongs to the
//!   first.
//!
//! Without `BlockSizes`, the first block that has nodes sets the base size, and larger blocks have 2, 4, 8 or 16
//! base blocks. This follows Slurm's source, not a recording.

use std::cmp::Reverse;

use switchyard_model::SharedSort;

use super::layout::{Choice, Chosen, Need, Unit, fit, heaviest_needed};

/// The block sizes.
#[derive(Debug)]
pub(crate) struct Blocks {
    /// The number of nodes in a base block.
    pub(crate) base: u32,
    /// How many base blocks form a block of each size, from 1 up.
    widths: Vec<u32>,
}

/// The block constraints on the nodes of one job or segment.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Bounds {
    /// The nodes must lie in one aligned run of this many base blocks; `None` is the whole cluster.
    pub(crate) width: Option<u32>,
    /// The number of base blocks in a block of the next smaller size.
    pub(crate) inner_width: u32,
    /// How many blocks of the next smaller size the nodes may span.
    pub(crate) most_inner: u32,
}

impl Bounds {
    /// Whether a block holds `parts` nodes or tasks within these bounds, given the `room` in each of its base blocks.
    fn hold<T>(&self, parts: u32, block: &[T], room: impl Fn(&T) -> u64) -> bool {
        let inner = block.chunks(self.inner_width as usize).map(|inner| inner.iter().map(&room).sum::<u64>());
        if inner.len() <= self.most_inner as usize {
            return inner.sum::<u64>() >= u64::from(parts);
        }
        let mut inner: Vec<u64> = inner.collect();
        inner.shared_sort_by_key(|room| Reverse(*room));
        inner.iter().take(self.most_inner as usize).sum::<u64>() >= u64::from(parts)
    }
}

impl Blocks {
    /// Creates the block hierarchy from `BlockSizes`, or returns `None` if `sizes` is empty.
    pub(super) fn new(sizes: &[u32]) -> Option<Blocks> {
        let base = (*sizes.first()?).max(1);
        Some(Blocks { base, widths: sizes.iter().map(|size| (size / base).max(1)).collect() })
    }

    /// The number of base blocks in the smallest block size that holds this many nodes.
    fn width_for(&self, nodes: u32) -> Option<u32> {
        self.widths.iter().copied().find(|width| width * self.base >= nodes)
    }

    pub(crate) fn bounds(&self, nodes: u32) -> Bounds {
        let inner_width = self.widths.iter().copied().rfind(|width| width * self.base < nodes).unwrap_or(1);
        let most_inner = nodes.div_ceil(inner_width * self.base);
        Bounds { width: self.width_for(nodes), inner_width, most_inner }
    }

    /// A quick test that fails only if [`choose`](Self::choose) would, based only on how many of the job's nodes or
    /// tasks fit in each base block.
    pub(super) fn may_hold(&self, need: &Need, rooms: &[u64]) -> bool {
        let (bounds, count) = (self.bounds(need.segment_size()), need.segment_count());
        let parts = (need.parts / count).max(1);
        let width = bounds.width.map_or(rooms.len().max(1), |width| width as usize);
        let blocks = rooms.chunks(width).filter(|block| bounds.hold(parts, block, |room| *room));
        blocks.map(|block| block.iter().sum::<u64>() / u64::from(parts)).sum::<u64>() >= u64::from(count)
    }

    /// Chooses the job's nodes from `units`, the free nodes of each base block. `None` if the block rules can't be met.
    pub(super) fn choose(&self, need: &Need, mut units: Vec<Unit>) -> Option<Chosen> {
        let size = need.segment_size();
        if !need.is_even() || units.is_empty() {
            return None;
        }
        let (bounds, count) = (self.bounds(size), need.segment_count());
        // Tasks that don't divide evenly go to the first segments.
        let parts = |segment: u32| need.parts / count + u32::from(segment < need.parts % count);
        let place_all = |segments: std::ops::Range<u32>, units: &mut [Unit], chosen: &mut Chosen| {
            segments.into_iter().try_for_each(|segment| {
                place(bounds, parts(segment), need.segments.spread, units, chosen).map(drop)
            })
        };
        if !need.segments.consolidate {
            let mut chosen = Chosen::new();
            return place_all(0..count, &mut units, &mut chosen).map(|()| chosen);
        }
        let claimed = if need.segments.spread { size.next_multiple_of(self.base) } else { size };
        let width = self.width_for(claimed.saturating_mul(count)).map_or(units.len(), |width| width as usize);
        for block in units.chunks_mut(width).filter(|block| room(block) < u64::from(need.parts)) {
            block.fill(Unit::default());
        }
        // The first segment chooses the block. If the other segments don't fit there, rule out that block and retry.
        loop {
            let (mut left, mut chosen) = (units.clone(), Chosen::new());
            let block = place(bounds, parts(0), need.segments.spread, &mut left, &mut chosen)? / width;
            if place_all(1..count, left.chunks_mut(width).nth(block)?, &mut chosen).is_some() {
                return Some(chosen);
            }
            units.chunks_mut(width).nth(block)?.fill(Unit::default());
        }
    }
}

fn room(units: &[Unit]) -> u64 {
    units.iter().map(|unit| unit.room).sum()
}

/// Places one segment, takes its nodes out of `units`, and returns the first base block of the block that it went to.
fn place(bounds: Bounds, parts: u32, spread: bool, units: &mut [Unit], chosen: &mut Chosen) -> Option<usize> {
    let width = bounds.width.map_or(units.len(), |width| width as usize);
    let holds = |block: &[Unit]| bounds.hold(parts, block, |unit| unit.room);
    let blocks = units.chunks_mut(width).enumerate().rev().filter(|(_, block)| holds(block));
    // The blocks are iterated in reverse, so ties go to the last block.
    let (index, block) =
        blocks.min_by_key(|(_, block)| (block.iter().filter_map(Unit::lightest).min(), room(block)))?;
    let heaviest = heaviest_needed(block.iter(), parts);
    // Low-weight nodes can be too scattered for the bounds, in which case weights are ignored.
    let (nodes, left) = fill(bounds, parts, block, heaviest).or_else(|| fill(bounds, parts, block, None))?;
    for (unit, left) in block.iter_mut().zip(left) {
        *unit = if spread && left.room < unit.room { Unit::default() } else { left };
    }
    chosen.extend(nodes);
    Some(index * width)
}

/// Chooses nodes within one block, and returns them with the block's remaining free nodes. With `heaviest`, all nodes
/// below that weight are taken first, and none above it.
fn fill(bounds: Bounds, parts: u32, block: &[Unit], heaviest: Option<u32>) -> Option<(Chosen, Vec<Unit>)> {
    let (mut units, mut choice) = (block.to_vec(), Choice::new(parts));
    let (first_below, up_to) = (heaviest.unwrap_or(0), heaviest.unwrap_or(u32::MAX));
    let mut used: Vec<bool> =
        units.iter_mut().map(|unit| choice.take(unit, |weight| weight < first_below)).collect();
    for (unit, _) in units.iter_mut().zip(&used).filter(|(_, used)| **used) {
        choice.take(unit, |weight| weight <= up_to);
    }
    let inner = bounds.inner_width as usize;
    let rooms: Vec<u64> = units.iter().map(|unit| unit.room_up_to(up_to)).collect();
    // Where the job may use all the smaller blocks anyway, only base blocks are compared.
    let is_limited = bounds.width != Some(bounds.inner_width * bounds.most_inner);
    let inner_rooms: Vec<u64> = rooms.chunks(inner).map(|rooms| rooms.iter().sum()).collect();
    while choice.missing > 0 {
        let is_new: Vec<bool> = used.chunks(inner).map(|used| !used.contains(&true)).collect();
        let open = (0..units.len()).rev().filter(|&index| !used[index] && rooms[index] > 0);
        let best = open.min_by_key(|&index| {
            let around = (is_new[index / inner], fit(inner_rooms[index / inner], choice.missing));
            (is_limited.then_some(around), fit(rooms[index], choice.missing))
        })?;
        used[best] = true;
        choice.take(&mut units[best], |weight| weight <= up_to);
    }
    let inner_used = used.chunks(inner).filter(|used| used.contains(&true)).count();
    choice.finish().filter(|_| inner_used <= bounds.most_inner as usize).map(|chosen| (chosen, units))
}
