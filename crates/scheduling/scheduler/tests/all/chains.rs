//! Long dependency chains, whose blocked jobs a pass doesn't look at.

use std::sync::Arc;

use switchyard_model::{Dependency, DependencyKind, Job, JobConstraints, JobId};
use switchyard_scheduler::{Family, Policy, ReplayOptions, replay};

use crate::harness::{gpu_cluster, gpu_nodes, job, on};

/// Enough jobs to span several blocks of the sorted queue.
const JOBS: u64 = 300;

#[test]
fn every_job_of_a_chain_starts_after_the_one_before() {
    let families = [Family::WholeJobs, Family::Gangs, Family::Queues, Family::Textbook];
    let forward: Vec<u64> = (1..=JOBS).collect();
    let backward: Vec<u64> = (1..=JOBS).rev().collect();
    for order in [forward, backward] {
        let link = |(place, &id): (usize, &u64)| {
            let before = place.checked_sub(1).map(|place| JobId(order[place]));
            let after =
                before.map(|job| Dependency { job, kind: DependencyKind::AfterOk }).into_iter().collect();
            let Job { spec, truth } = job(id, 0, 2, 1, gpu_nodes(1, 1));
            Job { spec: on(JobConstraints { after, ..JobConstraints::default() }, spec), truth }
        };
        let jobs: Vec<Job> = order.iter().enumerate().map(link).collect();
        for name in families.into_iter().flat_map(Family::names) {
            let (fleet, policy) = (Arc::clone(gpu_cluster(2).fleet()), Policy::named(name).unwrap());
            let spans = replay(fleet, &jobs, &policy, ReplayOptions::default()).unwrap().spans;
            assert_eq!(spans.iter().map(|span| span.job.0).collect::<Vec<_>>(), order, "{name}");
            assert!(spans.array_windows().all(|[one, next]| one.end <= next.start), "{name}");
        }
    }
}
