//! Finds the longest time limit that a job's partitions, QOS and associations allow.

use std::sync::Arc;

use switchyard_model::{InitialState, Job, JobSpec, SimDuration, SimTime, Truth};
use switchyard_scheduler::{Limited, Reason};

use super::requested_partitions;
use crate::LiveCluster;

/// The scheduler names one limit at a time, and a job is rarely over more than this many.
const ROUNDS: usize = 6;

/// The longest limit in minutes for each of the job's partitions in which its own limit is too long.
pub(crate) fn allowed(live: &LiveCluster, spec: &JobSpec) -> Vec<u64> {
    let mut partitions: Vec<_> =
        requested_partitions(live, spec).into_iter().map(|name| Some(name.into())).collect();
    partitions.extend(partitions.is_empty().then_some(None));
    let longest = |partition: Option<Arc<str>>| {
        let (mut alone, mut minutes) = (spec.clone(), None);
        (alone.terms.partition, alone.terms.begin) = (partition, SimTime::ZERO);
        alone.terms.after.clear();
        alone.terms.options.more_partitions.clear();
        for _ in 0..ROUNDS {
            let Some(secs @ 60..) = exceeded_limit(live, &alone) else { break };
            alone.limit = SimDuration::from_secs(*minutes.insert(secs / 60) * 60);
        }
        minutes
    };
    partitions.into_iter().filter_map(longest).collect()
}

/// The seconds that a limit allows the job, if it is over one even on an empty cluster.
fn exceeded_limit(live: &LiveCluster, spec: &JobSpec) -> Option<u64> {
    let empty = InitialState { at: live.initial.at, ..InitialState::default() };
    let job = Job { spec: Arc::new(spec.clone()), truth: Truth::new(spec.limit) };
    let secs = |time: SimDuration| time.as_micros() / 1_000_000;
    match live.resume(&[job], &live.policy.backfill_off(), &empty).ok()?.explain().waiting.pop()?.reason {
        Reason::PartitionTimeLimit { most, .. } => Some(secs(most)),
        Reason::Limit { excess, .. } if grows_with_time(excess.limited) => {
            secs(spec.limit).checked_mul(excess.most)?.checked_div(excess.asked)
        }
        _ => None,
    }
}

const fn grows_with_time(limited: Limited) -> bool {
    matches!(
        limited,
        Limited::Wall
            | Limited::CpuMinutes
            | Limited::GpuMinutes
            | Limited::MemoryMinutes
            | Limited::NodeMinutes
            | Limited::BillingMinutes
            | Limited::LicenseMinutes
    )
}
