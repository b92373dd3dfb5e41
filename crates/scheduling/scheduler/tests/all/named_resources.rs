//! Named resources in small hand-checked cases. The seeded property test is in `switchyard-sim`, where it also covers the world.

use std::sync::Arc;

use crate::harness::{at, job, pass, told};
use switchyard_model::{
    Fleet, FleetSpec, GpuSet, Job, JobId, NodeClass, NodeId, NodeShare, Placement, Qos, Resources, Shape,
    Site,
};
use switchyard_scheduler::{Cluster, ClusterError, Family, Policy, Preempt, ReplayOptions, Run, replay};

type Named<'a> = &'a [(&'a str, u64)];

const BACKFILL: [&str; 7] = [
    "easy",
    "easy-machine",
    "easy-aggregate",
    "conservative",
    "conservative-replan",
    "conservative-machine",
    "slurm",
];

/// One node with 4 CPUs, 2 A100s (GPUs 0 and 1), 2 T4s, 4 shards for each GPU, and 2 `rdma/ib`.
fn fleet() -> Arc<Fleet> {
    let mut class = NodeClass::new("n", 1, Resources { cpus: 4, gpus: 4, memory_mib: 0 });
    class
        .resources
        .add_all(&[("gpu:a100", 2), ("gpu:t4", 2), ("shard", 16), ("rdma/ib", 2)].into_iter().collect());
    Arc::new(FleetSpec::of("mixed", vec![class]).build().unwrap())
}

/// A job that is submitted at second `id` and runs for its whole time limit.
fn asking(id: u64, secs: u64, (cpus, gpus): (u32, u32), named: Named<'_>) -> Job {
    let mut job =
        job(id, id, secs, secs, Shape::Nodes { nodes: 1, per_node: Resources { cpus, gpus, memory_mib: 0 } });
    Arc::make_mut(&mut job.spec).add_resources(&named.iter().copied().collect()).unwrap();
    job
}

fn run(policy: &str, jobs: &[Job]) -> Run {
    replay(fleet(), jobs, &Policy::named(policy).unwrap(), ReplayOptions::default()).unwrap()
}

/// The second in which each job last started, in order of job ID.
fn starts(run: &Run) -> Vec<u64> {
    let by_job: std::collections::BTreeMap<_, _> =
        run.spans.iter().map(|span| (span.job, span.start.as_micros() / 1_000_000)).collect();
    by_job.into_values().collect()
}

/// The last job has to wait for the end of the first, at second 1001, under every policy.
fn assert_last_waits(jobs: &[Job]) {
    for policy in BACKFILL.into_iter().chain(["fcfs"]).chain(Family::Gangs.names()) {
        let expected: Vec<u64> = (1..jobs.len() as u64).chain([1001]).collect();
        assert_eq!(starts(&run(policy, jobs)), expected, "{policy}");
    }
}

#[test]
fn a_job_for_any_gpus_and_one_for_a_model_compete_for_the_same_devices() {
    let any = asking(1, 1000, (1, 1), &[]);
    assert_last_waits(&[
        any,
        asking(2, 5000, (1, 0), &[("gpu:t4", 2)]),
        asking(3, 10, (1, 0), &[("gpu:a100", 2)]),
    ]);
    let t4 = run("fcfs", &[asking(1, 10, (1, 0), &[("gpu:t4", 1)])]);
    assert_eq!(t4.spans[0].placement.unpack().0[0].gpus, GpuSet(0b100));
}

#[test]
fn shards_occupy_a_gpu() {
    let shards = |id, secs, count| asking(id, secs, (1, 0), &[("shard", count)]);
    assert_last_waits(&[shards(1, 1000, 1), asking(2, 10, (1, 4), &[])]);
    assert_last_waits(&[
        asking(1, 1000, (1, 3), &[]),
        shards(2, 5000, 3),
        shards(3, 5000, 1),
        shards(4, 10, 1),
    ]);
}

/// As recorded on Slurm 26.05.3: two shards wait although one is free on each of two GPUs.
#[test]
fn the_shards_of_a_job_come_from_one_gpu() {
    let shards = |id, secs, count| asking(id, secs, (1, 0), &[("shard", count)]);
    let jobs = [asking(1, 1000, (1, 2), &[]), shards(2, 5000, 3), shards(3, 5000, 3), shards(4, 10, 2)];
    for policy in BACKFILL {
        assert_eq!(starts(&run(policy, &jobs)), [1, 2, 3, 1001], "{policy}");
    }
}

#[test]
fn millicores_occupy_a_cpu() {
    let milli = |id, secs, count| asking(id, secs, (0, 0), &[("millicpu", count)]);
    assert_last_waits(&[milli(1, 1000, 100), asking(2, 10, (4, 0), &[])]);
    assert_last_waits(&[
        asking(1, 1000, (3, 0), &[]),
        milli(2, 5000, 600),
        milli(3, 5000, 400),
        milli(4, 10, 1),
    ]);
}

#[test]
fn backfill_leaves_a_reservation_its_named_resources() {
    for name in ["rdma/ib", "gpu:a100"] {
        let one = |id, secs| asking(id, secs, (1, 0), &[(name, 1)]);
        let jobs = [one(1, 1019), asking(2, 120, (1, 0), &[(name, 2)]), one(3, 5000), one(4, 100)];
        for policy in BACKFILL {
            let starts = starts(&run(policy, &jobs));
            assert_eq!(starts[..3], [1, 1020, 1140], "{name} under {policy}");
            assert!(starts[3] < 100, "{name} under {policy}: {starts:?}");
        }
        assert_eq!(starts(&run("fcfs", &jobs)), [1, 1020, 1140, 1140]);
    }
}

#[test]
fn a_long_job_for_any_gpu_is_backfilled_around_the_reserved_model() {
    let a100 = |id, secs, count| asking(id, secs, (1, 0), &[("gpu:a100", count)]);
    let run = run("easy", &[a100(1, 1000, 1), a100(2, 100, 2), asking(3, 5000, (1, 1), &[])]);
    assert_eq!(starts(&run), [1, 1001, 3]);
    assert_eq!(run.spans[1].placement.unpack().0[0].gpus, GpuSet(0b100));
}

#[test]
fn the_pending_reason_names_the_resource() {
    for (name, count) in [("rdma/ib", 2), ("gpu:a100", 2), ("millicpu", 1500), ("shard", 4)] {
        for policy in ["fcfs", "easy", "conservative", "slurm"] {
            let mut cluster = Cluster::new(fleet());
            let gpus = if name == "shard" { 3 } else { 0 };
            cluster.submit(asking(1, 1000, (1, gpus), &[(name, count)]).spec, at(1)).unwrap();
            cluster.submit(asking(2, 1000, (1, 0), &[(name, count)]).spec, at(2)).unwrap();
            let [sentence, _, code] = told(&pass(policy, &mut cluster, 2), 2);
            assert_eq!(
                (sentence, &*code),
                (format!("Not enough \"{name}\" is free."), "Resources"),
                "{policy}"
            );
        }
    }
}

#[test]
fn a_job_that_can_never_fit_is_reported_and_blocks_nothing() {
    for (name, count) in [("rdma/ib", 3), ("fpga", 1), ("gpu:a100", 3), ("shard", 5), ("millicpu", 3001)] {
        for policy in Policy::all_names() {
            let run = run(policy, &[asking(1, 10, (1, 0), &[(name, count)]), asking(2, 10, (1, 0), &[])]);
            assert_eq!((run.spans.len(), run.never_started.len()), (1, 1), "{name} under {policy}");
            let said = run.never_started[0].1.to_string();
            assert!(
                said.starts_with("Can never run") && said.contains(name.trim_start_matches("gpu:")),
                "{said}"
            );
        }
    }
}

#[test]
fn the_cluster_refuses_to_over_allocate() {
    let mut cluster = Cluster::new(fleet());
    let placement = Placement(vec![NodeShare { node: NodeId(0), cpus: 1, memory_mib: 0, gpus: GpuSet(0) }]);
    let mut start = |id| {
        cluster.submit(asking(id, 10, (1, 0), &[("rdma/ib", 2)]).spec, at(0)).unwrap();
        cluster.start(JobId(id), placement.clone(), at(0))
    };
    assert_eq!(start(1), Ok(()));
    assert_eq!(start(2), Err(ClusterError::NoRoom { job: JobId(2), node: NodeId(0) }));
}

#[test]
fn preemption_frees_a_named_resource() {
    let with_qos = |qos: &str, mut job: Job| {
        Arc::make_mut(&mut job.spec).terms.qos = Some(qos.into());
        job
    };
    let jobs = [
        with_qos("low", asking(1, 1000, (1, 0), &[])),
        with_qos("low", asking(2, 1000, (1, 0), &[("rdma/ib", 2)])),
        with_qos("high", asking(3, 10, (1, 0), &[("rdma/ib", 1)])),
    ];
    let high = Qos { name: "high".into(), priority: 1, preempt: vec!["low".into()], ..Qos::default() };
    let site = Site { qos: vec![Qos { name: "low".into(), ..Qos::default() }, high], ..Site::default() };
    let policy = Policy { preempt: Some(Preempt::default()), ..Policy::named("slurm").unwrap() };
    let options = ReplayOptions { site: Arc::new(site), ..ReplayOptions::default() };
    let run = replay(fleet(), &jobs, &policy, options).unwrap();
    let preempted: Vec<u64> =
        run.spans.iter().filter(|span| span.preempted_at.is_some()).map(|span| span.job.0).collect();
    assert_eq!((preempted, starts(&run)[2]), (vec![2], 3));
}
