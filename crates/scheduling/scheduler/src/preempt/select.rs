//! Selects the jobs to preempt so that a pending job fits.

use std::collections::BTreeSet;

use switchyard_model::{JobId, NodeId, Placement, Resources, Shape, SharedSort};

use super::Preempt;
use crate::PlacementRule;
use crate::place::{Offer, choose_consecutive, densest, first_fit};
use crate::request::parts_on;

/// A running job that may be preempted.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Candidate<'a> {
    pub(crate) job: JobId,
    pub(crate) placement: &'a Placement,
}

/// The preemptor's request.
#[derive(Clone, Copy)]
pub(crate) struct Need<'a> {
    pub(crate) shape: &'a Shape,
    /// The maximum number of nodes that the job may use.
    pub(crate) max_nodes: Option<u32>,
    /// The placement test that replaces comparing free amounts, on a cluster with named resources.
    pub(crate) place_without: Option<&'a PlaceWithout<'a>>,
}

/// A function that finds the preemptor's placement, assuming that the given jobs are preempted.
pub(crate) type PlaceWithout<'a> = dyn Fn(&[JobId]) -> Option<Placement> + 'a;

/// The result of removing candidates in order until the job fits.
struct Search {
    /// The number of candidates removed.
    freed: usize,
    nodes: BTreeSet<NodeId>,
}

/// Selects victims from the ordered `candidates`. Returns `None` if preempting all of them isn't enough.
///
/// `free` is what the job may use of each node now, or `None` for nodes it can never use. For an exclusive
/// job, `alone` is each node's idle capacity. Candidates are removed one by one until the job fits, then
/// reordered and tried again to need fewer. The victims are the removed candidates that hold a chosen node.
///
/// With [`PlacementRule::Consecutive`], this exactly follows `_run_now` in Slurm's
/// `src/plugins/select/cons_common/job_test.c`. With any other rule, it chooses the lowest-numbered nodes.
pub(crate) fn select(
    need: Need<'_>,
    free: &[Option<Resources>],
    alone: Option<&[Resources]>,
    candidates: &[Candidate<'_>],
    rules: &Preempt,
    placement: PlacementRule,
) -> Option<Vec<JobId>> {
    let mut order = candidates.to_vec();
    let mut searches: usize = 0;
    loop {
        let Search { freed, nodes } = search(need, free, alone, &order, placement)?;
        let before = searches;
        searches += 1;
        if before > rules.reorder_count as usize || order.len() <= searches {
            let given_up = order.iter().take(freed);
            let holds =
                |candidate: &&Candidate<'_>| candidate.placement.nodes().any(|node| nodes.contains(&node));
            return Some(given_up.filter(holds).map(|candidate| candidate.job).collect());
        }
        let last = freed.saturating_sub(1).min(order.len());
        let mut rest = order.split_off(last);
        if !rules.strict_order {
            let overlap = |candidate: &Candidate<'_>| {
                candidate.placement.nodes().filter(|node| nodes.contains(node)).count()
            };
            order.shared_sort_by_key(|candidate| std::cmp::Reverse(overlap(candidate)));
        }
        let later = rest.split_off(1.min(rest.len()));
        rest.extend(order);
        rest.extend(later);
        order = rest;
    }
}

fn search(
    need: Need<'_>,
    free: &[Option<Resources>],
    alone: Option<&[Resources]>,
    order: &[Candidate<'_>],
    placement: PlacementRule,
) -> Option<Search> {
    if let Some(place_without) = need.place_without {
        let jobs: Vec<JobId> = order.iter().map(|candidate| candidate.job).collect();
        let fit = |freed| Some(Search { freed, nodes: place_without(&jobs[..freed])?.nodes().collect() });
        return (1..=jobs.len()).find_map(fit);
    }
    let mut free = free.to_vec();
    for (place, candidate) in order.iter().enumerate() {
        for share in &candidate.placement.0 {
            if let Some(Some(free)) = free.get_mut(share.node.index()) {
                *free = free.plus(&share.resources());
            }
        }
        let is_closed = |node, free| alone.is_some_and(|all| all.get(node) != Some(free));
        let usable: Vec<Resources> = { free.iter() }
            .enumerate()
            .map(|(node, free)| match free {
                Some(free) if !is_closed(node, free) => *free,
                _ => Resources::default(),
            })
            .collect();
        let is_few =
            |nodes: &BTreeSet<NodeId>| need.max_nodes.is_none_or(|most| nodes.len() <= most as usize);
        let Some(chosen) = choose(need.shape, &usable, placement) else { continue };
        let dense =
            || Some(densest(need.shape, usable.into_iter())?.into_iter().map(|(node, _)| node).collect());
        if let Some(nodes) = Some(chosen).filter(is_few).or_else(dense).filter(is_few) {
            return Some(Search { freed: place + 1, nodes });
        }
    }
    None
}

/// The nodes that a job of this shape would get.
fn choose(shape: &Shape, free: &[Resources], placement: PlacementRule) -> Option<BTreeSet<NodeId>> {
    if placement != PlacementRule::Consecutive {
        return Some(first_fit(shape, free.iter().copied())?.into_iter().map(|(node, _)| node).collect());
    }
    let offer = |(node, free): (NodeId, &Resources)| {
        let parts = parts_on(shape, free);
        (parts > 0).then_some(Offer { node, parts, free: *free })
    };
    let offers: Vec<Offer> = (0..).map(NodeId).zip(free).filter_map(offer).collect();
    let taken = choose_consecutive(shape, &offers)?;
    Some(taken.into_iter().filter_map(|(place, _)| Some(offers.get(place)?.node)).collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_model::{GpuSet, NodeShare};

    fn on(nodes: &[u32]) -> Placement {
        let share = |&node| NodeShare { node: NodeId(node), cpus: 1, memory_mib: 0, gpus: GpuSet(0) };
        Placement(nodes.iter().map(share).collect())
    }

    fn victims(need: u32, nodes: usize, placements: &[&[u32]], rules: &Preempt) -> Option<Vec<u64>> {
        let placements: Vec<Placement> = placements.iter().map(|nodes| on(nodes)).collect();
        let busy = |node: u32| placements.iter().any(|placement| placement.share_of(NodeId(node)).is_some());
        let free = |node| Some(if busy(node) { Resources::default() } else { Resources::cpus(1) });
        let free: Vec<_> = (0..).take(nodes).map(free).collect();
        let candidate = |(job, placement)| Candidate { job: JobId(job), placement };
        let candidates: Vec<_> = (0..).zip(&placements).map(candidate).collect();
        let shape = Shape::Nodes { nodes: need, per_node: Resources::cpus(1) };
        let chosen = select(
            Need { shape: &shape, max_nodes: None, place_without: None },
            &free,
            None,
            &candidates,
            rules,
            PlacementRule::FirstFit,
        )?;
        Some(chosen.into_iter().map(|job| job.0).collect())
    }

    /// One node has two jobs and the other has one. An exclusive job preempts every job on the node that it
    /// gets.
    #[test]
    fn an_exclusive_job_frees_whole_nodes() {
        let capacity = [Resources::cpus(2), Resources::cpus(2)];
        let free = [Some(Resources::cpus(0)), Some(Resources::cpus(1))];
        let shape = Shape::Nodes { nodes: 1, per_node: Resources::cpus(1) };
        let placements = [on(&[1]), on(&[0]), on(&[0])];
        let candidate = |(job, placement)| Candidate { job: JobId(job), placement };
        let candidates: Vec<_> = (0..).zip(&placements).map(candidate).collect();
        let rules = Preempt { reorder_count: 0, ..Preempt::default() };
        let victims = |alone, candidates| {
            select(
                Need { shape: &shape, max_nodes: None, place_without: None },
                &free,
                alone,
                candidates,
                &rules,
                PlacementRule::FirstFit,
            )
        };
        assert_eq!(victims(Some(&capacity[..]), &candidates), Some(vec![JobId(0)]));
        assert_eq!(victims(Some(&capacity), &candidates[1..]), Some(vec![JobId(2), JobId(1)]));
        assert_eq!(victims(Some(&capacity), &candidates[1..2]), None);
    }

    /// The job needs two nodes. The first search preempts jobs 0 and 1, and the second finds that job 1 alone is enough.
    #[test]
    fn a_second_search_spares_unneeded_victims() {
        let rules = Preempt::default();
        let strict = Preempt { strict_order: true, ..Preempt::default() };
        let placements: [&[u32]; 2] = [&[0], &[1, 2]];
        assert_eq!(victims(2, 3, &placements, &rules), Some(vec![1]));
        assert_eq!(victims(2, 3, &placements, &strict), Some(vec![1]));
        // The second search starts with the last victim of the first search.
        assert_eq!(
            victims(2, 3, &[&[0], &[1], &[2]], &Preempt { reorder_count: 0, ..rules }),
            Some(vec![1, 0])
        );
    }

    #[test]
    fn a_single_candidate_is_selected_and_too_few_give_no_victims() {
        let rules = Preempt::default();
        assert_eq!(victims(1, 2, &[&[0, 1]], &rules), Some(vec![0]));
        assert_eq!(victims(3, 2, &[&[0, 1]], &rules), None);
        assert_eq!(victims(1, 2, &[], &rules), None);
    }

    /// The job needs two nodes and node 4 is idle, so preempting job 0 is enough.
    #[test]
    fn free_nodes_count() {
        assert_eq!(victims(2, 5, &[&[0], &[1], &[2, 3]], &Preempt::default()), Some(vec![0]));
    }

    /// The job needs three nodes. The first search removes all three candidates. Later searches try job 2 (nodes 2 and
    /// 3) and job 0 first, which spares job 1.
    #[test]
    fn reordering_tries_the_last_victim_first_then_jobs_on_the_chosen_nodes() {
        assert_eq!(victims(3, 4, &[&[0], &[1], &[2, 3]], &Preempt::default()), Some(vec![0, 2]));
        let once = Preempt { reorder_count: 0, ..Preempt::default() };
        assert_eq!(victims(3, 4, &[&[0], &[1], &[2, 3]], &once), Some(vec![2, 0]));
    }
}
