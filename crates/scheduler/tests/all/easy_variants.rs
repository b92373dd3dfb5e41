//! What each variant of EASY backfill reserves for the head, worked out by hand.

use std::sync::Arc;

use switchyard_model::{JobConstraints, JobSpec, LicenceAsk, NodeId, Site};
use switchyard_scheduler::{Cluster, Plan, Policy, Scheduler};

use crate::harness::{at, gpu_nodes, on, site_cluster, spec, started};

/// Submits `jobs` at time 0, runs a pass, and starts the jobs that it chose.
fn run_pass(scheduler: &mut Scheduler, cluster: &mut Cluster, jobs: &[Arc<JobSpec>]) -> Plan {
    for job in jobs {
        cluster.submit(Arc::clone(job), at(0)).unwrap();
    }
    let plan = scheduler.plan(cluster, at(0));
    for start in &plan.starts {
        cluster.start(start.job, start.placement.clone(), at(0)).unwrap();
    }
    plan
}

/// Each node has 2 free GPUs now. Job 1 frees 6 more on one node at 100 s, and job 2 on the other at 200 s.
fn shadow_time(policy: &str, head: Arc<JobSpec>) -> u64 {
    let site = Site { licences: [("matlab".into(), 1)].into(), ..Site::default() };
    let jobs = [spec(1, 0, 100, gpu_nodes(1, 6)), spec(2, 0, 200, gpu_nodes(1, 6)), head];
    let mut scheduler = Scheduler::new(Policy::named(policy).unwrap());
    let plan = run_pass(&mut scheduler, &mut site_cluster(2, site), &jobs);
    plan.reservations[0].at.as_micros() / 1_000_000
}

#[test]
fn counting_variants_add_up_the_nodes_for_a_head_with_a_license() {
    let licences = vec![LicenceAsk { name: "matlab".into(), count: 1 }];
    let head = on(JobConstraints { licences, ..JobConstraints::default() }, spec(3, 0, 50, gpu_nodes(2, 5)));
    // Ten GPUs are free at 100 s, but only two of them are on the second node.
    for (policy, expected) in [("easy", 100), ("easy-aggregate", 100), ("easy-machine", 200)] {
        assert_eq!(shadow_time(policy, Arc::clone(&head)), expected, "{policy}");
    }
}

#[test]
fn every_variant_waits_for_whole_nodes_for_an_exclusive_head() {
    let exclusive = JobConstraints { exclusive: true, ..JobConstraints::default() };
    let head = on(exclusive, spec(3, 0, 50, gpu_nodes(2, 1)));
    for policy in ["easy", "easy-aggregate", "easy-machine"] {
        assert_eq!(shadow_time(policy, Arc::clone(&head)), 200, "{policy}");
    }
}

#[test]
fn best_fit_reserves_another_node_after_a_backfilled_job_has_made_it_the_tightest() {
    let policy = Policy::named("easy-machine").unwrap().with_placement("best-fit").unwrap();
    let (mut scheduler, mut cluster) = (Scheduler::new(policy), site_cluster(2, Site::default()));
    let jobs = [
        spec(1, 0, 100, gpu_nodes(1, 7)),
        spec(2, 0, 100, gpu_nodes(1, 6)),
        spec(3, 0, 50, gpu_nodes(1, 4)),
        spec(4, 0, 500, gpu_nodes(1, 2)),
    ];
    let first = run_pass(&mut scheduler, &mut cluster, &jobs);
    assert_eq!((started(&first), &first.reservations[0].nodes[..]), (vec![1, 2, 4], &[NodeId(0)][..]));
    // At 100 s, node 0 will have 8 free GPUs, and node 1 will have 6.
    let second = run_pass(&mut scheduler, &mut cluster, &[spec(5, 0, 50, gpu_nodes(2, 8))]);
    assert_eq!(second.reservations[0].nodes, [NodeId(1)]);
}
