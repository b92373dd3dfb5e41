//! The cluster at a past moment, from only what was known then.

use std::cmp::Reverse;
use std::sync::Arc;

use switchyard_model::{
    GpuSet, InitialState, Job, JobSpec, NodeId, NodeShare, Oracle, Placement, Resources, Shape, SimDuration,
    SimTime, StartedJob, Truth,
};

use super::{Backtest, RECENT_STARTS};
use crate::cluster::partition_of;
use crate::evidence::Evidence;
use crate::runtimes::{LimitUse, is_telling};
use crate::{LiveCluster, Reported};

const DAY: SimDuration = SimDuration::from_secs(86_400);
/// As in a snapshot, a job that is past its limit gets this much longer.
const OVERDUE: SimDuration = SimDuration::from_secs(60);
/// Runtimes are sampled from the jobs that ended in this period, which is what a site would export.
const LOOKBACK: SimDuration = SimDuration::from_secs(30 * 86_400);

pub(super) struct Past {
    pub(super) live: LiveCluster,
    /// Of the jobs that started last.
    pub(super) recent_waits: Vec<SimDuration>,
    pub(super) unplaced: usize,
}

pub(super) fn rebuild(backtest: &Backtest, at: SimTime) -> Past {
    let history = &backtest.history;
    let (mut ended, mut waits, mut present) = (Vec::new(), Vec::new(), Vec::new());
    for (index, job) in history.jobs.iter().enumerate().take_while(|(_, job)| job.spec.submit <= at) {
        let recorded = history.recorded(index);
        let Some(wait) = recorded.wait else { continue };
        let started = Some(job.spec.submit + wait).filter(|start| *start <= at);
        let runtime = Oracle::new().runtime(&job.truth);
        waits.extend(started.map(|start| (start, wait)));
        if let Some(end) = started.map(|start| start + runtime).filter(|end| *end <= at) {
            let counts = is_telling(&job.spec, recorded) && end + LOOKBACK > at;
            ended.extend(counts.then(|| (Arc::clone(&job.spec), runtime)));
        } else if started.is_some() || job.spec.terms.begin <= at {
            // A later `Eligible` time says when a hold or dependency was lifted, which nobody knew yet.
            let elapsed = started.map_or(SimDuration::ZERO, |start| at.since(start));
            present.push((as_known(backtest, &job.spec, recorded.limit_assumed, elapsed), started));
        }
    }
    waits.sort();
    let recent_waits = waits.iter().rev().take(RECENT_STARTS).map(|(_, wait)| *wait).collect();

    let mut initial = InitialState::default();
    initial.at = at;
    let mut running: Vec<_> = present.iter().filter_map(|(spec, start)| Some((spec, (*start)?))).collect();
    let count = running.len();
    // The largest parts go first, since small ones fit almost anywhere.
    running.sort_by_key(|(spec, _)| Reverse((spec.shape.parts().1.gpus, spec.shape.parts().1.cpus)));
    let mut free: Vec<(Resources, GpuSet)> = backtest
        .fleet
        .nodes()
        .iter()
        .map(|node| (node.capacity, GpuSet::first(node.capacity.gpus)))
        .collect();
    for (spec, start) in running {
        initial.running.extend(place(backtest, spec, &mut free).map(|placement| StartedJob {
            job: spec.id,
            start,
            placement,
        }));
    }
    initial.running.sort_by_key(|one| one.job);
    present.retain(|(spec, start)| {
        start.is_none() || initial.running.binary_search_by_key(&spec.id, |one| one.job).is_ok()
    });

    let mut reported: Vec<Reported> =
        present.iter().map(|(spec, started)| reported(spec, *started)).collect();
    reported.sort_by_key(|one| one.job);
    let unplaced = count - initial.running.len();
    let live = LiveCluster {
        name: Arc::clone(&history.name),
        files: Vec::new(),
        fleet_spec: backtest.fleet_spec.clone(),
        fleet: Arc::clone(&backtest.fleet),
        site: Arc::clone(&backtest.site),
        policy: backtest.policy.clone(),
        jobs: present
            .into_iter()
            .map(|(spec, _)| Job { truth: Truth::new(spec.limit), spec: Arc::new(spec) })
            .collect(),
        initial: Arc::new(initial),
        clock: backtest.clock(),
        assumptions: Vec::new(),
        reported,
        limit_use: LimitUse::of(&ended),
        evidence: Evidence::default(),
        pods: None,
    };
    Past { live, recent_waits, unplaced }
}

/// A job as a snapshot would show it.
fn as_known(backtest: &Backtest, spec: &JobSpec, is_limit_assumed: bool, elapsed: SimDuration) -> JobSpec {
    let mut spec = spec.clone();
    // The readers put the real runtime in place of a missing limit.
    if is_limit_assumed {
        let of_partition =
            partition_of(&backtest.site, &spec).and_then(|one| one.default_time.or(one.max_time));
        spec.limit = of_partition.unwrap_or(DAY.max(elapsed.saturating_mul(2)));
    }
    if spec.limit <= elapsed {
        spec.limit = elapsed + OVERDUE;
    }
    spec.terms.after.clear();
    spec
}

fn reported(spec: &JobSpec, started: Option<SimTime>) -> Reported {
    Reported {
        job: spec.id,
        id: spec.id.to_string().into(),
        name: "".into(),
        priority: None,
        reason: "".into(),
        nice: spec.terms.nice,
        expected_start: None,
        started,
    }
}

/// Puts a running job on the first nodes of its partition that have room.
fn place(backtest: &Backtest, spec: &JobSpec, free: &mut [(Resources, GpuSet)]) -> Option<Placement> {
    let members = partition_of(&backtest.site, spec).and_then(|one| one.nodes.as_ref());
    let (mut left, each) = spec.shape.parts();
    let most = if matches!(spec.shape, Shape::Nodes { .. }) { 1 } else { u32::MAX };
    let mut shares = Vec::new();
    for (node, (room, gpus)) in (0..).map(NodeId).zip(free.iter()) {
        let parts = room.times(each).min(most).min(left);
        if parts == 0 || members.is_some_and(|members| members.binary_search(&node).is_err()) {
            continue;
        }
        let of_model = gpus.intersection(backtest.fleet.gpus_of_models(node, &spec.terms.gpu_models));
        if let Some(gpus) = of_model.lowest(each.gpus * parts) {
            shares.push(NodeShare {
                node,
                cpus: each.cpus * parts,
                memory_mib: each.memory_mib * u64::from(parts),
                gpus,
            });
            left -= parts;
        }
    }
    if left > 0 {
        return None;
    }
    for share in &shares {
        let (room, gpus) = &mut free[share.node.index()];
        (*room, *gpus) = (room.minus(&share.resources()), gpus.minus(share.gpus));
    }
    Some(Placement(shares))
}
