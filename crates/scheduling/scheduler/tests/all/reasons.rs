//! Tests each capacity-related pending reason and its wording, with the smallest state that causes it.

use std::assert_matches;

use switchyard_model::{GpuSet, JobId, NodeId, Outcome, Resources, Shape};
use switchyard_scheduler::{Family, Policy, Reason, Scheduler};

use crate::harness::{at, gpu_cluster, gpu_nodes, pass, plan, processors, reason, spec, tasks, told};

/// Each of four nodes has 3 of its 8 GPUs in use, so 20 GPUs are free. Job 2 needs all 32.
#[test]
fn resources_for_empty_nodes() {
    let mut cluster = gpu_cluster(4);
    cluster.submit(spec(1, 0, 100, gpu_nodes(4, 3)), at(0)).unwrap();
    pass("easy", &mut cluster, 0);
    cluster.submit(spec(2, 1, 100, gpu_nodes(4, 8)), at(1)).unwrap();
    let plan = plan("easy", &cluster, 1);
    assert_matches!(reason(&plan, 2), Reason::Resources(_));
    let expected = ["Needs 4 nodes; none are free.", "20 GPUs are free, on 4 busy nodes.", "Resources"];
    assert_eq!(told(&plan, 2), expected);
}

#[test]
fn resources_for_processors() {
    let mut cluster = processors(20);
    cluster.submit(spec(1, 0, 100, tasks(12)), at(0)).unwrap();
    cluster.submit(spec(2, 0, 100, tasks(15)), at(0)).unwrap();
    let plan = pass("easy", &mut cluster, 0);
    let expected = ["Needs 15 CPUs; 8 are free.", "8 CPUs are free, on 2 nodes.", "Resources"];
    assert_eq!(told(&plan, 2), expected);
    cluster.submit(spec(3, 0, 10, tasks(8)), at(0)).unwrap();
    let full = pass("easy", &mut cluster, 0);
    assert_eq!(told(&full, 2)[..2], ["Needs 15 CPUs; none are free.", "No CPU is free."]);
}

/// Job 1 takes 5 GPUs on each of three nodes. That leaves 9 free, but not 8 on one node.
#[test]
fn fragmented_resources() {
    let mut cluster = gpu_cluster(3);
    cluster.submit(spec(1, 0, 100, gpu_nodes(3, 5)), at(0)).unwrap();
    pass("easy", &mut cluster, 0);
    cluster.submit(spec(2, 1, 100, gpu_nodes(1, 8)), at(1)).unwrap();
    cluster.submit(spec(3, 1, 100, gpu_nodes(2, 4)), at(1)).unwrap();
    let plan = plan("easy", &cluster, 1);
    assert_matches!(reason(&plan, 2), Reason::FragmentedResources(_));
    let scattered = "9 GPUs are free on 3 busy nodes. That is enough in total, but too fragmented.";
    assert_eq!(told(&plan, 2), ["Needs 1 node; none are free.", scattered, "Resources"]);
    insta::assert_snapshot!(told(&plan, 3)[0], @"Needs 2 nodes with 4 GPUs and 4 CPUs each, but no node has that much free.");
}

/// Job 1 takes half the processors until 140, job 2 waits for all of them, job 3 would fit but asks for 500 s.
#[test]
fn would_delay_the_reservation() {
    let mut cluster = processors(8);
    cluster.submit(spec(1, 0, 100, tasks(4)), at(0)).unwrap();
    cluster.submit(spec(2, 0, 100, tasks(8)), at(0)).unwrap();
    cluster.submit(spec(3, 0, 500, tasks(1)), at(0)).unwrap();
    for policy in ["easy", "easy-machine"] {
        let plan = plan(policy, &cluster, 40);
        assert_matches!(reason(&plan, 3), Reason::WouldDelayReservation { head: JobId(2), .. }, "{policy}");
        let sentence = "Fits, but could delay job 2.";
        let evidence = "Its time limit is 8 min 20 s, but job 2 is due to start in 1 min 40 s, at 00:02:20.";
        assert_eq!(told(&plan, 3), [sentence, evidence, "Priority"], "{policy}");
    }
}

/// With backfill off even a job that fits waits behind the first in line.
#[test]
fn behind_the_first_job() {
    let mut cluster = processors(8);
    cluster.submit(spec(1, 0, 100, tasks(4)), at(0)).unwrap();
    cluster.submit(spec(2, 0, 100, tasks(8)), at(0)).unwrap();
    cluster.submit(spec(3, 0, 10, tasks(1)), at(0)).unwrap();
    let off = plan("fcfs", &cluster, 0);
    assert_matches!(reason(&off, 2), Reason::Resources(_));
    let expected = [
        "Queued behind job 2.",
        "It fits now, but backfill is off, so jobs start strictly in order.",
        "Priority",
    ];
    assert_eq!(told(&off, 3), expected);
    let on = plan("easy", &cluster, 0);
    assert!(on.starts.iter().any(|start| start.job == JobId(3) && start.backfilled));
}

/// Job 1 needs all nodes while one is down. It blocks no other job, and starts when the node returns to service.
#[test]
fn nodes_unavailable() {
    let mut cluster = gpu_cluster(4);
    cluster.set_available(NodeId(2), false);
    cluster.submit(spec(1, 0, 100, gpu_nodes(4, 8)), at(0)).unwrap();
    cluster.submit(spec(2, 0, 900, gpu_nodes(1, 1)), at(0)).unwrap();
    for policy in ["fcfs", "easy", "easy-machine", "seed-lab-v01"] {
        let plan = plan(policy, &cluster, 0);
        assert_eq!(plan.starts.len(), 1, "{policy}");
        assert!(!plan.starts[0].backfilled && plan.reservations.is_empty(), "{policy}");
        let sentence = "Needs 4 nodes; 1 node is out of service.";
        let evidence = "Even with no other jobs running, there is room for only 3 of its nodes or tasks.";
        assert_eq!(told(&plan, 1), [sentence, evidence, "ReqNodeNotAvail"], "{policy}");
    }
    cluster.set_available(NodeId(2), true);
    assert_eq!(plan("easy", &cluster, 0).starts[0].job, JobId(1));
}

/// A job larger than the cluster stays pending with this reason and blocks no other, even in strict order.
#[test]
fn never_fits() {
    let mut cluster = gpu_cluster(4);
    let memory = Resources { cpus: 1, gpus: 0, memory_mib: 65_536 };
    cluster.submit(spec(1, 0, 100, gpu_nodes(5, 4)), at(0)).unwrap();
    cluster.submit(spec(2, 0, 100, Shape::Tasks { tasks: 1, per_task: memory }), at(0)).unwrap();
    cluster.submit(spec(3, 0, 100, gpu_nodes(1, 1)), at(0)).unwrap();
    let plan = plan("fcfs", &cluster, 0);
    assert_eq!(plan.starts.len(), 1);
    let sentence = "Can never run on this cluster: needs 5 nodes with 4 GPUs and 4 CPUs each.";
    let evidence = "Even an idle cluster has room for only 4 of the job's nodes or tasks.";
    assert_eq!(told(&plan, 1), [sentence, evidence, "BadConstraints"]);
    let sentence = "Can never run on this cluster: needs 1 task of 1 CPU and 64 GiB of memory.";
    assert_eq!(told(&plan, 2)[0], sentence);
}

/// The reservation says where and when the first job will run, and which jobs must end first.
#[test]
fn a_reservation_names_its_nodes_and_the_jobs_it_waits_for() {
    let mut cluster = gpu_cluster(4);
    cluster.submit(spec(1, 0, 300, gpu_nodes(1, 8)), at(0)).unwrap();
    cluster.submit(spec(2, 0, 100, gpu_nodes(1, 8)), at(0)).unwrap();
    cluster.submit(spec(3, 0, 200, gpu_nodes(1, 8)), at(0)).unwrap();
    pass("easy", &mut cluster, 0);
    cluster.submit(spec(4, 1, 100, gpu_nodes(3, 8)), at(1)).unwrap();
    for policy in ["easy", "easy-machine"] {
        let plan = plan(policy, &cluster, 1);
        let reservation = plan.head_reservation().unwrap();
        assert_eq!((reservation.job, reservation.at), (JobId(4), at(200)), "{policy}");
        assert_eq!(reservation.nodes, [1, 2, 3].map(NodeId), "{policy}");
        assert_eq!(reservation.waits_for, [2, 3].map(JobId), "{policy}");
    }
}

/// Job 1 runs on nodes 0 and 1 until 100 s, job 2 needs three nodes, and the long job 3 needs one. `easy` backfills job 3 on
/// node 2 and reserves the other nodes for job 2. `easy-machine` reserves nodes 0 to 2 first, so job 3 gets node 3.
#[test]
fn a_reservation_names_no_node_that_has_just_been_given_away() {
    for (policy, given, kept) in [("easy", 2, [0, 1, 3]), ("easy-machine", 3, [0, 1, 2])] {
        let mut cluster = gpu_cluster(4);
        cluster.submit(spec(1, 0, 100, gpu_nodes(2, 8)), at(0)).unwrap();
        pass(policy, &mut cluster, 0);
        cluster.submit(spec(2, 0, 100, gpu_nodes(3, 8)), at(0)).unwrap();
        cluster.submit(spec(3, 0, 500, gpu_nodes(1, 8)), at(0)).unwrap();
        let plan = plan(policy, &cluster, 0);
        assert_eq!(plan.starts[0].placement.nodes().collect::<Vec<_>>(), [NodeId(given)], "{policy}");
        let promise = plan.head_reservation().unwrap();
        assert_eq!((promise.at, &promise.nodes[..]), (at(100), &kept.map(NodeId)[..]), "{policy}");
        assert_eq!(promise.waits_for, [JobId(1)], "{policy}");
    }
}

/// Under Slurm only a backfill cycle lets job 3 pass job 2, and none has run since they arrived.
#[test]
fn behind_the_first_job_until_a_backfill_cycle() {
    let on = Policy::named("slurm").unwrap();
    let on_evidence =
        "It fits now, but the main scheduler starts jobs in order, and no backfill cycle has started it yet.";
    let off_evidence = "It fits now, but backfill is off, so jobs start strictly in order.";
    for (policy, evidence) in [(on.clone(), on_evidence), (on.backfill_off(), off_evidence)] {
        let mut cluster = gpu_cluster(2);
        let mut scheduler = Scheduler::new(policy);
        cluster.submit(spec(1, 0, 600, gpu_nodes(1, 8)), at(0)).unwrap();
        let first = scheduler.plan(&cluster, at(0)).starts.remove(0);
        cluster.start(first.job, first.placement, at(0)).unwrap();
        cluster.submit(spec(2, 1, 600, gpu_nodes(2, 8)), at(1)).unwrap();
        cluster.submit(spec(3, 1, 60, gpu_nodes(1, 8)), at(1)).unwrap();
        let plan = scheduler.plan(&cluster, at(1));
        assert_eq!(told(&plan, 3), ["Queued behind job 2.", evidence, "Priority"]);
    }
}

/// Totals overstate capacity on shared nodes: at 100, 8 GPUs are free, but only 4 on each of two nodes.
#[test]
fn an_aggregate_reservation_may_not_fit_on_nodes() {
    let mut cluster = gpu_cluster(2);
    cluster.submit(spec(1, 0, 100, gpu_nodes(2, 4)), at(0)).unwrap();
    cluster.submit(spec(2, 0, 900, gpu_nodes(2, 4)), at(0)).unwrap();
    pass("easy", &mut cluster, 0);
    cluster.submit(spec(3, 1, 100, gpu_nodes(1, 8)), at(1)).unwrap();
    let counted = plan("easy", &cluster, 1).reservations.remove(0);
    assert_eq!((counted.at, counted.waits_for), (at(100), vec![JobId(1)]));
    let on_nodes = plan("easy-machine", &cluster, 1).reservations.remove(0);
    assert_eq!((on_nodes.at, on_nodes.nodes), (at(900), vec![NodeId(0)]));
}

/// A job that is past its limit and still runs is expected to end any moment, not in the past.
#[test]
fn a_reservation_is_never_in_the_past() {
    let mut cluster = processors(8);
    cluster.submit(spec(1, 0, 100, tasks(8)), at(0)).unwrap();
    pass("easy", &mut cluster, 0);
    cluster.submit(spec(2, 1, 100, tasks(8)), at(1)).unwrap();
    for policy in ["easy", "easy-machine", "seed-lab-v01"] {
        assert_eq!(plan(policy, &cluster, 150).reservations.remove(0).at, at(150), "{policy}");
    }
}

/// One of two nodes has a broken GPU. Job 1 needs all 8 GPUs on both nodes and stays pending, while job 2 needs 7 and starts.
#[test]
fn broken_gpus() {
    let mut cluster = gpu_cluster(2);
    cluster.set_broken(NodeId(1), GpuSet(0b100));
    cluster.submit(spec(1, 0, 100, gpu_nodes(2, 8)), at(0)).unwrap();
    cluster.submit(spec(2, 0, 100, gpu_nodes(2, 7)), at(0)).unwrap();
    let first = plan("easy", &cluster, 0);
    let evidence = "Even with no other jobs running, there is room for only 1 of its nodes or tasks.";
    assert_eq!(told(&first, 1), ["Needs 2 nodes; 1 GPU is broken.", evidence, "ReqNodeNotAvail"]);
    assert_eq!(first.starts.len(), 1);
    cluster.submit(spec(3, 0, 100, gpu_nodes(3, 7)), at(0)).unwrap();
    cluster.set_available(NodeId(0), false);
    let said = &told(&plan("easy", &cluster, 0), 2)[0];
    insta::assert_snapshot!(said, @"Needs 2 nodes with 7 GPUs and 7 CPUs each; 1 node is out of service, and 1 GPU is broken.");
}

/// Plans stay valid when GPUs break or recover, and no job gets a broken GPU.
#[test]
fn gpus_break_and_come_back_under_every_policy() {
    for name in Family::WholeJobs.names() {
        let mut cluster = gpu_cluster(4);
        let mut scheduler = Scheduler::new(Policy::named(name).unwrap());
        for round in 0..24u64 {
            let (node, gpus) = (NodeId(round as u32 % 4), GpuSet(round * 37 % 256));
            cluster
                .submit(spec(3 * round, round, 40, gpu_nodes(1 + round as u32 % 3, 5)), at(10 * round))
                .unwrap();
            cluster.submit(spec(3 * round + 1, round, 15, gpu_nodes(1, 8)), at(10 * round)).unwrap();
            cluster.submit(spec(3 * round + 2, round, 25, gpu_nodes(4, 1)), at(10 * round)).unwrap();
            cluster.set_broken(node, if round % 3 == 2 { GpuSet(0) } else { gpus });
            let over: Vec<JobId> = cluster
                .running()
                .filter(|job| job.expected_end <= at(10 * round))
                .map(|job| job.spec.id)
                .collect();
            for job in over {
                cluster.finish(job, Outcome::Completed).unwrap();
            }
            for start in scheduler.plan(&cluster, at(10 * round)).starts {
                let whole =
                    start.placement.0.iter().all(|share| !cluster.broken(share.node).overlaps(share.gpus));
                assert!(whole, "{name} in round {round}");
                cluster.start(start.job, start.placement, at(10 * round)).unwrap();
            }
        }
        assert!(cluster.waiting() < 72, "{name}");
    }
}
