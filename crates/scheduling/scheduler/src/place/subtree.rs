//! Finds the smallest node, rack or switch that fits a job, using as few racks as possible.

use switchyard_model::{Resources, SharedSort};

use super::candidate::{Candidate, Level, Taken, order};
use super::greedy;
use super::view::PlacementView;
use crate::amount::Kind;

/// The sort key of a node, NVSwitch domain, rack or switch: how many of the job's nodes or tasks fit there, and its
/// free resources.
type Size = [u64; 4];

/// The sizes of a node or NVSwitch domain, its rack and its switch, innermost first.
type Nested = [Size; Level::TREE.len()];

/// Places `parts` requested nodes or tasks in the smallest subtree that fits them, trying `levels` innermost first. The
/// candidates together must fit the job.
pub(super) fn smallest(
    view: &PlacementView<'_>,
    each: &Resources,
    levels: &[Level],
    candidates: &[Candidate],
    parts: u32,
) -> Taken {
    let look = Look { view, each, order: order(each) };
    for (at, _) in levels.iter().enumerate() {
        if let Some(group) = look.smallest_at(levels.get(at..).unwrap_or_default(), candidates, parts) {
            let mut taken = Vec::new();
            look.fill(levels.get(..at).unwrap_or_default(), group, parts, &mut taken);
            return taken;
        }
    }
    let mut taken = Vec::new();
    look.fill(levels, candidates, parts, &mut taken);
    taken
}

/// The candidates in the smallest subtree at `levels[0]` that fits `parts` requested nodes or tasks. The enclosing
/// levels break ties.
pub(super) fn smallest_group<'c>(
    view: &PlacementView<'_>,
    each: &Resources,
    levels: &[Level],
    candidates: &'c [Candidate],
    parts: u32,
) -> Option<&'c [Candidate]> {
    Look { view, each, order: order(each) }.smallest_at(levels, candidates, parts)
}

struct Look<'a> {
    view: &'a PlacementView<'a>,
    each: &'a Resources,
    order: [Kind; 3],
}

impl Look<'_> {
    fn groups<'c>(&self, level: Level, candidates: &'c [Candidate]) -> impl Iterator<Item = &'c [Candidate]> {
        let fleet = self.view.fleet;
        candidates.chunk_by(move |a, b| level.group(fleet, a) == level.group(fleet, b))
    }

    fn size(&self, level: Level, group: &[Candidate]) -> Size {
        let parts = room(group);
        let mut free = [0u64; 3];
        for candidate in group {
            for (sum, kind) in free.iter_mut().zip(&self.order) {
                *sum += kind.of(&candidate.free);
            }
        }
        let [first, second, third] = free;
        if level.counts_parts() { [parts, first, second, third] } else { [first, second, third, parts] }
    }

    fn smallest_at<'c>(
        &self,
        levels: &[Level],
        candidates: &'c [Candidate],
        parts: u32,
    ) -> Option<&'c [Candidate]> {
        let mut best = None;
        self.search(levels, candidates, parts, Nested::default(), &mut best);
        best.map(|(_, group)| group)
    }

    /// Descends through `levels`, updating `best` with any smaller subtree that fits the job at `levels[0]`. The first
    /// wins a tie.
    fn search<'c>(
        &self,
        levels: &[Level],
        candidates: &'c [Candidate],
        parts: u32,
        around: Nested,
        best: &mut Option<(Nested, &'c [Candidate])>,
    ) {
        let Some((level, below)) = levels.split_last() else { return };
        for group in self.groups(*level, candidates) {
            if room(group) < u64::from(parts) {
                continue;
            }
            let mut nested = around;
            if let Some(size) = nested.get_mut(below.len()) {
                *size = self.size(*level, group);
            }
            if !below.is_empty() {
                self.search(below, group, parts, nested, best);
            } else if best.as_ref().is_none_or(|(smallest, _)| nested < *smallest) {
                *best = Some((nested, group));
            }
        }
    }

    /// Uses as few switches, racks or NVSwitch domains as possible: the largest first, then recursively the smallest
    /// that fits the remainder.
    fn fill(&self, levels: &[Level], candidates: &[Candidate], mut parts: u32, taken: &mut Taken) {
        let Some((level, below)) = levels.split_last() else {
            return self.fill_bottom(candidates, parts, taken);
        };
        if *level == Level::Node {
            return self.fill_bottom(candidates, parts, taken);
        }
        let mut groups: Vec<(u64, Size, &[Candidate])> = Vec::new();
        for group in self.groups(*level, candidates) {
            groups.push((room(group), self.size(*level, group), group));
        }
        // The sort is stable, so among equal subtrees, the one with the lowest node numbers comes first.
        groups.shared_sort_by(|(a, size_a, _), (b, size_b, _)| b.cmp(a).then_with(|| size_a.cmp(size_b)));
        let mut rest = groups.into_iter().peekable();
        while let Some((_, _, group)) = rest.next_if(|(room, ..)| *room < u64::from(parts)) {
            for candidate in group {
                taken.push((*candidate, candidate.parts));
                parts -= candidate.parts;
            }
        }
        let enough = rest.take_while(|(room, ..)| *room >= u64::from(parts));
        if let Some((.., group)) =
            enough.min_by(|(a, size_a, _), (b, size_b, _)| (a, size_a).cmp(&(b, size_b)))
        {
            self.fill(below, group, parts, taken);
        }
    }

    /// Places all `parts` tasks on the tightest single node that fits them, or else on several nodes by best fit.
    fn fill_bottom(&self, candidates: &[Candidate], parts: u32, taken: &mut Taken) {
        let enough = candidates.iter().filter(|candidate| candidate.parts >= parts);
        match enough.min_by_key(|candidate| candidate.left(self.each, parts, &self.order)) {
            Some(candidate) => taken.push((*candidate, parts)),
            None => taken.extend(greedy::least_left(parts, self.each, candidates)),
        }
    }
}

/// How many of the job's requested nodes or tasks fit on the nodes in `group`.
fn room(group: &[Candidate]) -> u64 {
    group.iter().map(|candidate| u64::from(candidate.parts)).sum()
}
