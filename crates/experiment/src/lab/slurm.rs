//! A trace under Slurm's model: configuration S0, where a job gets all its nodes at once.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_scheduler::{Policy, ReplayError, ReplayOptions, replay};
use switchyard_workload::kubernetes::PodTrace;
use switchyard_workload::{LimitModel, Workload};

use super::schedule::{Ending, PodKey, Schedule, Stay};

pub(super) fn run(trace: &PodTrace, policy: &Policy, limits: LimitModel) -> Result<Schedule, ReplayError> {
    let mut workload = Workload::new(&trace.name, trace.jobs.iter().map(|job| job.job.clone()).collect());
    limits.apply(&mut workload);
    let run = replay(Arc::clone(&trace.fleet), &workload.jobs, policy, ReplayOptions::default())?;
    let mut places: BTreeMap<_, usize> = workload.jobs.iter().map(|job| job.spec.id).zip(0..).collect();
    let mut stays = Vec::new();
    for span in &run.spans {
        let Some(job) = places.remove(&span.job) else { continue };
        let mut room: Vec<(u32, u64)> =
            span.placement.shares().map(|share| (share.node.0, share.gpus.len().into())).collect();
        for pod in PodKey::of_job(trace, job) {
            // Figures count GPUs, so each pod goes where the job has most of them left.
            let Some((node, left)) = room.iter_mut().max_by_key(|(_, left)| *left) else { continue };
            *left = left.saturating_sub(pod.spec(trace).requests.gpus);
            let (created, bound, end) = (span.submit, span.start, span.end);
            stays.push(Stay {
                pod,
                node: *node,
                created,
                bound,
                end,
                released: end,
                ending: Ending::Finished,
            });
        }
    }
    let left = places
        .into_values()
        .flat_map(|job| PodKey::of_job(trace, job))
        .map(|pod| (pod, trace.jobs[pod.job].job.spec.submit));
    Ok(Schedule::until_last_release(stays, left.collect()))
}
