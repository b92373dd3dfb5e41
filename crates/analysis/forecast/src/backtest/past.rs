//! The cluster at a past moment, from only what was known then.
//!
//! A past forecast gets these inputs:
//!
//! - **Running jobs:** Those that had started and not ended, with their time limits. They are placed by first fit,
//!   since their real nodes aren't read. The output counts any that don't fit.
//! - **Pending jobs:** Those that were submitted and eligible, but hadn't started. Jobs that were later canceled
//!   without running are missing.
//! - **Runtimes:** Sampled from the jobs that had ended in the 30 days before.
//! - **Missing time limits:** The partition's, or else one day or twice the runtime so far.
//! - **The cluster:** `slurm.conf` and a site file. Without them, Slurm's default settings on a cluster whose size
//!   comes from the whole history.

use std::sync::Arc;

use switchyard_model::{
    GpuSet, InitialState, Job, JobSpec, NodeId, NodeShare, Placement, Resources, Shape, SimDuration, SimTime,
    StartedJob, Truth,
};

use super::job_log::{JobLog, LoggedJob, ascending};
use crate::cluster::partition_of;
use crate::evidence::Evidence;
use crate::runtimes::LimitUse;
use crate::{LiveCluster, Reported};

const DAY: SimDuration = SimDuration::from_secs(86_400);
/// The remaining time assumed for a running job that is past its time limit. Snapshots use the same value.
const OVERDUE: SimDuration = SimDuration::from_secs(60);
/// Runtimes are sampled from the jobs that ended in this period, which is what a site would export.
pub(super) const LOOKBACK: SimDuration = SimDuration::from_secs(30 * 86_400);

pub(super) struct Past<'a> {
    pub(super) live: LiveCluster,
    /// The log's entries for the pending jobs of `live`, in the same order.
    pub(super) pending: Vec<&'a LoggedJob>,
    pub(super) unplaced: usize,
}

pub(super) fn rebuild(log: &JobLog, at: SimTime) -> Past<'_> {
    let (mut ended, mut present) = (Vec::new(), Vec::new());
    for job in log.submitted_by(at) {
        if job.end <= at {
            let counts = job.needs_row && job.end + LOOKBACK > at;
            ended.extend(counts.then(|| (Arc::clone(&job.spec), job.end.since(job.start))));
        } else if job.start <= at || job.begin <= at {
            // Jobs with a later `Eligible` time are left out, because the end of their hold or dependency wasn't known yet.
            present.push((job, Arc::new(as_known(log, job, at.since(job.start)))));
        }
    }

    let mut free: Vec<(Resources, GpuSet)> =
        log.fleet.nodes().iter().map(|node| (node.capacity, GpuSet::first(node.capacity.gpus))).collect();
    let mut placements = vec![None; present.len()];
    // Place the jobs with the largest requests per node or task first, since small requests fit almost anywhere.
    let parts = present.iter().map(|(_, spec)| spec.shape.parts().1);
    for index in ascending(parts.map(|part| !(u64::from(part.gpus) << 32 | u64::from(part.cpus)))) {
        let (job, spec) = &present[index];
        if job.start <= at {
            placements[index] = place(log, spec, &mut free);
        }
    }

    let (mut jobs, mut pending) = (Vec::new(), Vec::new());
    for ((job, spec), placement) in present.iter().zip(&placements) {
        if job.start > at {
            pending.push(*job);
        } else if placement.is_none() {
            continue;
        }
        jobs.push(Job { truth: Truth::new(spec.limit), spec: Arc::clone(spec) });
    }
    let (mut initial, mut all_reported) = (InitialState::default(), Vec::new());
    initial.at = at;
    for index in ascending(present.iter().map(|(job, _)| job.id.0)) {
        let (job, spec) = &present[index];
        if let Some(placement) = placements[index].take() {
            initial.running.push(StartedJob { job: job.id, start: job.start, placement });
            all_reported.push(reported(spec, Some(job.start)));
        } else if job.start > at {
            all_reported.push(reported(spec, None));
        }
    }
    let unplaced = present.len() - jobs.len();
    let live = LiveCluster {
        name: Arc::clone(&log.name),
        files: Vec::new(),
        fleet_spec: log.fleet_spec.clone(),
        fleet: Arc::clone(&log.fleet),
        site: Arc::clone(&log.site),
        policy: log.policy.clone(),
        jobs,
        initial: Arc::new(initial),
        clock: log.clock,
        assumptions: Vec::new(),
        reported: all_reported,
        limit_use: LimitUse::of(&ended),
        evidence: Evidence::default(),
        pods: None,
        log: None,
        slurm: None,
    };
    Past { live, pending, unplaced }
}

/// A job as a snapshot would show it.
fn as_known(log: &JobLog, job: &LoggedJob, elapsed: SimDuration) -> JobSpec {
    let mut spec = JobSpec { id: job.id, submit: job.submit, ..JobSpec::clone(&job.spec) };
    spec.terms.begin = job.begin;
    // The history parsers replace a missing time limit with the real runtime, which a forecast must not know.
    if job.is_limit_assumed {
        let of_partition = partition_of(&log.site, &spec).and_then(|one| one.default_time.or(one.max_time));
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
fn place(log: &JobLog, spec: &JobSpec, free: &mut [(Resources, GpuSet)]) -> Option<Placement> {
    let members = partition_of(&log.site, spec).and_then(|one| one.nodes.as_ref());
    let (mut left, each) = spec.shape.parts();
    let most = if matches!(spec.shape, Shape::Nodes { .. }) { 1 } else { u32::MAX };
    let mut shares = Vec::new();
    for (node, (room, gpus)) in (0..).map(NodeId).zip(free.iter()) {
        if left == 0 {
            break;
        }
        let parts = room.times(each).min(most).min(left);
        if parts == 0 || members.is_some_and(|members| members.binary_search(&node).is_err()) {
            continue;
        }
        let of_model = gpus.intersection(log.fleet.gpus_of_models(node, &spec.terms.gpu_models));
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
