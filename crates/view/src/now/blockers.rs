//! Finds the running jobs that a pending job has to wait for.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{
    CollectTree, Destination, Job, JobId, NodeId, Resources, Shape, SharedSort, SimDuration, SimTime,
};

use super::{LiveCluster, Row};

/// A job starts at most this long after its nodes are free, because the scheduler runs periodically.
const TOLERANCE: SimDuration = SimDuration::from_secs(120);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Blockers {
    /// The first nodes to have room, if every job runs to its time limit.
    pub nodes: Vec<NodeId>,
    /// The jobs that have to leave those nodes, in the order of their time limits.
    pub jobs: Vec<Blocker>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Blocker {
    pub job: JobId,
    pub team: Arc<str>,
    /// How many of the awaited nodes it is on.
    pub nodes: u32,
    /// Its median end in the forecast's sampled runs.
    pub end: SimTime,
    pub limit: SimTime,
}

impl Blockers {
    /// This only looks at free resources. It returns `None` unless those explain the forecast's limit-based start, because
    /// the job is then waiting for something else too.
    pub(super) fn of(live: &LiveCluster, row: &Row, seed: u64, draws: usize) -> Option<Blockers> {
        let start = row.start.by_limits.at()?;
        let jobs: BTreeMap<JobId, &Job> = live.jobs.iter().map(|job| (job.spec.id, job)).collect_tree();
        let spec = &jobs.get(&row.job)?.spec;
        let mut tenants: Vec<Vec<(SimTime, JobId, Resources)>> = vec![Vec::new(); live.fleet.nodes().len()];
        for running in &live.initial.running {
            let limit = running.start + jobs.get(&running.job)?.spec.limit;
            for share in running.placement.0.iter() {
                tenants.get_mut(share.node.index())?.push((limit, running.job, share.resources()));
            }
        }
        let listed = match live.site.destination(&spec.terms) {
            Destination::Partition(index) => live.site.partitions.get(index)?.nodes.clone(),
            _ => None,
        };
        let mut eligible = listed.unwrap_or_else(|| live.fleet.nodes().iter().map(|node| node.id).collect());
        eligible.retain(|node| live.initial.unavailable.iter().all(|out| out.node != *node));

        let (parts, each) = spec.shape.parts();
        let per_node = if matches!(spec.shape, Shape::Nodes { .. }) { 1 } else { parts };
        // Each entry is a time, a node, and how many more of the job's parts fit there from then on.
        let mut openings = Vec::new();
        for node in eligible {
            let (capacity, tenants) = (live.fleet.node(node)?.capacity, tenants.get_mut(node.index())?);
            tenants.shared_sort_by_key(|tenant| tenant.0);
            let mut placed = 0;
            for ended in 0..=tenants.len() {
                let free = tenants[ended..].iter().fold(capacity, |free, tenant| free.minus(&tenant.2));
                let fitting = free.times(each).min(per_node);
                if fitting > placed {
                    openings.push((
                        tenants[..ended].last().map_or(live.initial.at, |last| last.0),
                        node,
                        fitting - placed,
                    ));
                    placed = fitting;
                }
            }
        }
        openings.shared_sort();
        let mut missing = parts;
        let last = openings.iter().position(|opening| {
            missing = missing.saturating_sub(opening.2);
            missing == 0
        })?;
        let free_at = openings[last].0;
        if start < free_at || start.since(free_at) > TOLERANCE {
            return None;
        }

        let mut awaited = BTreeMap::new();
        awaited.extend(openings[..=last].iter().map(|&(at, node, _)| (node, at)));
        let mut counts = BTreeMap::new();
        for (node, at) in &awaited {
            for &(limit, job, _) in tenants[node.index()].iter().filter(|tenant| tenant.0 <= *at) {
                *counts.entry((limit, job)).or_insert(0) += 1;
            }
        }
        let blocker = |((limit, id), nodes): ((SimTime, JobId), u32)| {
            let job = jobs.get(&id)?;
            let end = live.likely_end(&job.spec, seed, draws)?;
            Some(Blocker { job: id, team: Arc::clone(&job.spec.account), nodes, end, limit })
        };
        let jobs: Vec<_> = counts.into_iter().filter_map(blocker).collect();
        (!jobs.is_empty()).then(|| Blockers { nodes: awaited.into_keys().collect(), jobs })
    }
}
