//! Picks the tightest sufficient run of consecutive nodes, as Slurm does when it has no topology.
//!
//! The rule is that of `_eval_nodes` in `src/plugins/select/cons_tres/job_test.c` (Slurm 22.05), for nodes of equal
//! weight. It compares runs by their free CPUs.

use std::ops::Range;

use switchyard_model::{NodeId, Resources, Shape};

use super::candidate::order;
use crate::amount::Kind;

/// A node with room for at least one of a job's requested nodes or tasks.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Offer {
    pub(crate) node: NodeId,
    /// How many of the job's requested nodes or tasks fit on this node.
    pub(crate) parts: u32,
    pub(crate) free: Resources,
}

/// The part of the request that is not placed yet.
#[derive(Clone, Copy, Debug)]
struct Missing {
    parts: u32,
    nodes: i64,
    /// The CPUs still needed (GPUs or memory, for a job without CPUs). Each chosen node subtracts all it has free, so
    /// this can go negative.
    size: i64,
}

impl Missing {
    const fn nothing(&self) -> bool {
        self.parts == 0 && self.nodes <= 0 && self.size <= 0
    }
}

/// Chooses nodes from `offers`, which is sorted by node. Returns each chosen offer's index and how many of the job's
/// nodes or tasks go there, or `None` if the job doesn't fit.
///
/// It repeatedly takes the best run of consecutive nodes until the job is placed. The best is the first sufficient run
/// with the fewest free CPUs, or else the run with the most. As in Slurm, a later run with more free CPUs but too few
/// nodes beats a sufficient one. If only one node is needed, it takes the run's node with the fewest free CPUs.
pub(crate) fn choose(shape: &Shape, offers: &[Offer]) -> Option<Vec<(usize, u32)>> {
    let (parts, each) = shape.parts();
    if parts == 0 {
        return Some(Vec::new());
    }
    let kind = if each.cpus > 0 { Kind::Cpus } else { order(each)[0] };
    let size = |offer: &Offer| i64::try_from(kind.of(&offer.free)).unwrap_or(i64::MAX);
    let is_nodes = matches!(shape, Shape::Nodes { .. });
    let mut missing = Missing {
        parts,
        nodes: if is_nodes { parts.into() } else { 1 },
        size: i64::try_from(kind.of(&each.scaled(parts))).unwrap_or(i64::MAX),
    };
    let mut runs = runs(offers, size);
    let mut taken = Vec::with_capacity(offers.len().min(parts as usize));
    while missing.parts > 0 {
        let run = runs.remove(best(&runs, &missing)?).places;
        let single = if missing.nodes <= 1 { single(&run, offers, &missing, size) } else { None };
        let range = single.map_or(run, |place| place..place + 1);
        for (place, offer) in range.clone().zip(offers.get(range).unwrap_or_default()) {
            if missing.nothing() {
                break;
            }
            let here = offer.parts.min(missing.parts);
            missing.parts -= here;
            missing.nodes -= 1;
            missing.size = missing.size.saturating_sub(size(offer));
            if here > 0 {
                taken.push((place, here));
            }
        }
    }
    Some(taken)
}

/// A range of consecutively numbered candidate nodes, with their total free capacity.
struct Run {
    places: Range<usize>,
    has: i64,
    parts: u64,
}

fn runs(offers: &[Offer], size: impl Fn(&Offer) -> i64) -> Vec<Run> {
    let mut runs = Vec::with_capacity(offers.len().min(32));
    let mut from = 0;
    for offers in offers.chunk_by(|a, b| a.node.0 + 1 == b.node.0) {
        let has = offers.iter().fold(0i64, |sum, offer| sum.saturating_add(size(offer)));
        let parts = offers.iter().map(|offer| u64::from(offer.parts)).sum();
        runs.push(Run { places: from..from + offers.len(), has, parts });
        from += offers.len();
    }
    runs
}

/// The index of the run of consecutive nodes to allocate from next, by the rules described at `choose`.
fn best(runs: &[Run], missing: &Missing) -> Option<usize> {
    let mut best: Option<(usize, bool, i64)> = None;
    for (place, &Run { ref places, has, parts }) in runs.iter().enumerate() {
        let nodes = i64::try_from(places.len()).unwrap_or(i64::MAX);
        let enough = has >= missing.size && nodes >= missing.nodes && parts >= u64::from(missing.parts);
        let is_better = best.is_none_or(|(_, best_enough, most)| match enough {
            true => !best_enough || has < most,
            false => has > most,
        });
        if is_better {
            best = Some((place, enough, has));
        }
    }
    best.map(|(place, ..)| place)
}

/// The node in a consecutive range that fits with the least free capacity.
fn single(
    run: &Range<usize>,
    offers: &[Offer],
    missing: &Missing,
    size: impl Fn(&Offer) -> i64,
) -> Option<usize> {
    let places = run.clone().zip(offers.get(run.clone()).unwrap_or_default());
    let enough = places.filter(|(_, offer)| size(offer) >= missing.size && offer.parts >= missing.parts);
    enough.min_by_key(|(place, offer)| (size(offer), *place)).map(|(place, _)| place)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    /// Places `shape` on nodes with these numbers of free CPUs.
    fn on(shape: Shape, free: &[u32]) -> Option<Vec<(u32, u32)>> {
        let offer = |(node, &cpus): (u32, &u32)| {
            let free = Resources::cpus(cpus);
            let parts = crate::request::parts_on(&shape, &free);
            (parts > 0).then_some(Offer { node: NodeId(node), parts, free })
        };
        let offers: Vec<Offer> = (0..).zip(free).filter_map(offer).collect();
        let taken = choose(&shape, &offers)?;
        Some(taken.into_iter().map(|(place, parts)| (offers[place].node.0, parts)).collect())
    }

    fn nodes(nodes: u32, cpus: u32, free: &[u32]) -> Option<Vec<u32>> {
        let mut taken = on(Shape::Nodes { nodes, per_node: Resources::cpus(cpus) }, free)?;
        taken.sort_unstable();
        Some(taken.into_iter().map(|(node, _)| node).collect())
    }

    #[test]
    fn the_tightest_node_range_that_fits_is_chosen() {
        assert_eq!(nodes(1, 1, &[2, 2, 2, 2]), Some(vec![0]));
        // Two ranges of consecutive free nodes, of lengths 1 and 2.
        assert_eq!(nodes(1, 1, &[2, 0, 2, 2]), Some(vec![0]));
        assert_eq!(nodes(1, 1, &[2, 2, 0, 2]), Some(vec![3]));
        assert_eq!(nodes(2, 1, &[2, 0, 2, 2]), Some(vec![2, 3]));
        assert_eq!(nodes(2, 2, &[2, 0, 2, 1]), Some(vec![0, 2]));
        assert_eq!(nodes(3, 2, &[2, 0, 2, 1]), None);
        // Within a run, a one-node job gets the fullest node, and larger jobs get the lowest nodes.
        assert_eq!(nodes(1, 1, &[2, 2, 1, 2]), Some(vec![2]));
        assert_eq!(nodes(2, 1, &[2, 2, 1, 2]), Some(vec![0, 1]));
    }

    #[test]
    fn a_later_larger_run_wins_even_if_it_is_insufficient() {
        // The two nodes with 2 free CPUs beat the three with 1, although they are too few. The first run adds the third node.
        assert_eq!(nodes(3, 1, &[1, 1, 1, 0, 2, 2]), Some(vec![0, 4, 5]));
        assert_eq!(nodes(3, 1, &[2, 2, 0, 1, 1, 1]), Some(vec![3, 4, 5]));
    }

    #[test]
    fn tasks_fill_one_node_if_one_holds_them() {
        let tasks = |tasks, cpus| Shape::Tasks { tasks, per_task: Resources::cpus(cpus) };
        assert_eq!(on(tasks(3, 1), &[2, 4, 3, 8]), Some(vec![(2, 3)]));
        assert_eq!(on(tasks(6, 1), &[2, 4, 3, 3]), Some(vec![(0, 2), (1, 4)]));
        assert_eq!(on(tasks(5, 2), &[3, 3, 0, 8]), Some(vec![(3, 4), (0, 1)]));
        assert_eq!(on(tasks(7, 2), &[3, 3, 0, 8]), None);
        assert_eq!(on(tasks(0, 2), &[3]), Some(vec![]));
    }
}
