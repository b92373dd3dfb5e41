//! What each variant of EASY backfill reserves for the head, worked out by hand.

use std::sync::Arc;

use switchyard_model::{JobConstraints, JobSpec, LicenceAsk, Partition, Site};
use switchyard_scheduler::{Cluster, Plan, Policy, Scheduler};

use crate::harness::{at, gpu_nodes, on, site_cluster, spec, started, tasks};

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

/// Each of three nodes has 3 free CPUs and GPUs now, and becomes idle at 100, 200 or 300 s.
fn shadow_time(policy: &str, site: &Site, head: &Arc<JobSpec>) -> u64 {
    let mut jobs: Vec<_> = (1..=3).map(|id| spec(id, 0, 100 * id, gpu_nodes(1, 5))).collect();
    jobs.push(Arc::clone(head));
    let mut scheduler = Scheduler::new(Policy::named(policy).unwrap());
    let plan = run_pass(&mut scheduler, &mut site_cluster(3, site.clone()), &jobs);
    plan.reservations[0].at.as_micros() / 1_000_000
}

#[test]
fn counting_variants_add_up_the_nodes_for_a_head_with_a_license() {
    let site = Site { licences: [("matlab".into(), 1)].into(), ..Site::default() };
    let licences = vec![LicenceAsk { name: "matlab".into(), count: 1 }];
    let head = on(JobConstraints { licences, ..JobConstraints::default() }, spec(4, 0, 50, gpu_nodes(2, 5)));
    // At 100 s, 14 GPUs are free, but only one node has five of them.
    for (policy, expected) in [("easy", 100), ("easy-aggregate", 100), ("easy-machine", 200)] {
        assert_eq!(shadow_time(policy, &site, &head), expected, "{policy}");
    }
}

#[test]
fn every_variant_waits_for_one_node_if_the_partition_allows_no_more() {
    let narrow = Partition { max_nodes: Some(1), ..Partition::new("narrow", None) };
    let site = Site { partitions: vec![narrow], ..Site::default() };
    // Nine CPUs are free now, but on three nodes.
    for policy in ["easy", "easy-aggregate", "easy-machine"] {
        assert_eq!(shadow_time(policy, &site, &spec(4, 0, 50, tasks(6))), 100, "{policy}");
    }
}

#[test]
fn best_fit_reserves_another_node_after_a_backfilled_job_has_made_it_the_tightest() {
    let policy = Policy::named("easy-machine").unwrap().with_placement("best-fit").unwrap();
    // Only a scheduler without reasons caches its reservations between passes.
    let (mut scheduler, mut cluster) = (Scheduler::without_reasons(policy), site_cluster(2, Site::default()));
    let jobs = [
        spec(1, 0, 100, gpu_nodes(1, 5)),
        spec(2, 0, 100, gpu_nodes(1, 6)),
        spec(3, 0, 50, gpu_nodes(1, 6)),
        spec(4, 0, 500, gpu_nodes(1, 2)),
    ];
    assert_eq!(started(&run_pass(&mut scheduler, &mut cluster, &jobs)), [1, 2, 4]);
    // Job 4 runs on node 1, which job 3 then fills exactly at 100 s. That leaves all of node 0 to job 5.
    let later = [spec(5, 0, 500, gpu_nodes(1, 3))];
    assert_eq!(started(&run_pass(&mut scheduler, &mut cluster, &later)), [5]);
}
