//! Conservative backfill on small queues that were worked out by hand.

use std::sync::Arc;

use crate::harness::{at, gpu_cluster, gpu_nodes, job, pass, processors, spec, tasks};
use switchyard_model::{Fleet, FleetSpec, Job, JobId, NodeId, Outcome, Placement, Resources, SimTime};
use switchyard_scheduler::{Cluster, Discipline, Order, Plan, Policy, ReplayOptions, Run, Scheduler, replay};

/// A cluster with a scheduler that keeps its reservations from pass to pass.
struct Site {
    cluster: Cluster,
    scheduler: Scheduler,
}

impl Site {
    fn new(cluster: Cluster, policy: Policy) -> Site {
        Site { cluster, scheduler: Scheduler::new(policy) }
    }

    fn named(cluster: Cluster, policy: &str) -> Site {
        Site::new(cluster, Policy::named(policy).unwrap())
    }

    fn submit(&mut self, id: u64, now: u64, limit: u64, shape: switchyard_model::Shape) {
        self.cluster.submit(spec(id, now, limit, shape), at(now)).unwrap();
    }

    fn end(&mut self, id: u64) {
        self.cluster.finish(JobId(id), Outcome::Completed).unwrap();
    }

    fn plan(&mut self, now: u64) -> Plan {
        self.scheduler.plan(&self.cluster, at(now))
    }

    fn pass(&mut self, now: u64) -> Plan {
        let plan = self.plan(now);
        for start in &plan.starts {
            self.cluster.start(start.job, start.placement.clone(), at(now)).unwrap();
        }
        plan
    }
}

fn starts(plan: &Plan) -> Vec<(u64, String)> {
    plan.starts.iter().map(|start| (start.job.0, start.placement.to_string())).collect()
}

fn on(nodes: &[(u64, &str)]) -> Vec<(u64, String)> {
    nodes.iter().map(|(job, nodes)| (*job, (*nodes).to_owned())).collect()
}

/// Each reservation's job ID, start in seconds, and nodes.
fn reserved(plan: &Plan) -> Vec<(u64, u64, Vec<u32>)> {
    let secs = |time: SimTime| time.as_micros() / 1_000_000;
    let nodes = |nodes: &[NodeId]| nodes.iter().map(|node| node.0).collect();
    plan.reservations.iter().map(|r| (r.job.0, secs(r.at), nodes(&r.nodes))).collect()
}

fn times(plan: &Plan) -> Vec<(u64, u64)> {
    reserved(plan).into_iter().map(|(job, at, _)| (job, at)).collect()
}

fn conservative(order: Order) -> Policy {
    Policy { order, ..Policy::named("conservative").unwrap() }
}

/// On two nodes with 8 GPUs each, job 1 uses 5 GPUs until 100 s and job 2 uses 5 until 200 s. Job 3 needs 6 GPUs on one node,
/// so it waits until 100 s, although 6 are free in total.
#[test]
fn reservations_on_shared_nodes_can_be_honored() {
    for policy in ["conservative", "conservative-replan", "conservative-machine"] {
        let mut site = Site::named(gpu_cluster(2), policy);
        site.submit(1, 0, 100, gpu_nodes(1, 5));
        site.submit(2, 0, 200, gpu_nodes(1, 5));
        site.submit(3, 0, 50, gpu_nodes(1, 6));
        let plan = site.pass(0);
        assert_eq!(starts(&plan), on(&[(1, "0"), (2, "1")]));
        assert_eq!(reserved(&plan), [(3, 100, vec![0])]);
        assert_eq!(plan.reservations[0].waits_for, [JobId(1)]);
        // Job 4 runs until 110 s and would delay job 3 on node 0, so it goes to node 1. Job 5 ends by 100 s and may use node
        // 0.
        site.submit(4, 10, 100, gpu_nodes(1, 3));
        site.submit(5, 10, 90, gpu_nodes(1, 3));
        site.submit(6, 10, 10, gpu_nodes(1, 1));
        let plan = site.pass(10);
        assert_eq!(starts(&plan), on(&[(4, "1"), (5, "0")]), "{policy}");
        assert!(plan.starts.iter().all(|start| start.backfilled));
        // Both nodes are now full. Job 6 is planned on node 0 at 100 s, where job 3 leaves 2 GPUs free.
        assert_eq!(reserved(&plan), [(3, 100, vec![0]), (6, 100, vec![0])]);
        assert_eq!(site.scheduler.wake_at(&site.cluster, at(10)), Some(at(100)));
    }
}

/// Job 3 needs 8 of 10 CPUs, so it is planned for job 1's time limit at 100 s, and job 4 after it. Both move earlier when job
/// 1 ends at 20 s.
#[test]
fn jobs_move_up_in_queue_order() {
    let mut site = Site::named(processors(10), "conservative");
    site.submit(1, 0, 100, tasks(6));
    site.submit(2, 0, 10, tasks(2));
    site.submit(3, 0, 50, tasks(8));
    site.submit(4, 0, 200, tasks(3));
    site.submit(5, 0, 50, tasks(2));
    let plan = site.pass(0);
    assert_eq!(plan.starts.len(), 3, "job 5 is over when job 3 begins: {:?}", starts(&plan));
    assert_eq!(times(&plan), [(3, 100), (4, 150)]);
    let expected: Vec<_> = plan.waiting.iter().map(|waiting| waiting.expected).collect();
    assert_eq!(expected, [Some(at(100)), Some(at(150))]);
    site.end(2);
    assert_eq!(times(&site.pass(10)), [(3, 100), (4, 150)], "job 4 would be in the way of job 3");
    site.end(1);
    let plan = site.pass(20);
    assert_eq!(starts(&plan), on(&[(3, "0")]));
    assert_eq!(times(&plan), [(4, 70)]);
}

/// When job 1 ends early at 20 s, job 3 starts 20 s ahead of its reservation, so job 4's reservation moves 20 s earlier too.
#[test]
fn a_job_that_moves_up_makes_room_for_later_jobs() {
    for policy in ["conservative", "conservative-replan", "conservative-machine"] {
        let mut site = Site::named(processors(4), policy);
        site.submit(1, 0, 100, tasks(2));
        site.submit(2, 0, 40, tasks(2));
        site.submit(3, 0, 100, tasks(2));
        site.submit(4, 0, 30, tasks(4));
        assert_eq!(times(&site.pass(0)), [(3, 40), (4, 140)]);
        site.end(1);
        let plan = site.pass(20);
        assert_eq!(starts(&plan), on(&[(3, "0")]));
        assert_eq!(times(&plan), [(4, 120)]);
    }
}

/// When job 1 ends early, `conservative` only moves reservations earlier, but `conservative-replan` delays job 4.
#[test]
fn replanning_may_delay_a_reservation() {
    let of = |policy| {
        let mut site = Site::named(processors(10), policy);
        site.submit(1, 2, 37, tasks(4));
        site.pass(2);
        site.submit(2, 6, 45, tasks(7));
        assert_eq!(times(&site.pass(6)), [(2, 39)]);
        site.submit(3, 11, 17, tasks(6));
        site.pass(11);
        site.submit(4, 16, 5, tasks(4));
        assert_eq!(times(&site.pass(16)), [(2, 39), (4, 28)]);
        site.end(1);
        times(&site.pass(25))
    };
    // Job 2 is moved first, but only to the end of job 4's reservation at 33 s. Job 4 is moved next, and starts at once.
    assert_eq!(of("conservative"), [(2, 33)]);
    assert_eq!(of("conservative-replan"), [(2, 28), (4, 73)]);
}

/// When job 1 ends early, job 2 moves up first in FIFO order, and job 3 in shortest-first order. In both orders, job 2 keeps
/// its reservation when job 3 is submitted.
#[test]
fn the_queue_order_decides_which_job_moves_up_first() {
    let of = |order| {
        let mut site = Site::new(processors(4), conservative(order));
        site.submit(1, 0, 100, tasks(4));
        site.pass(0);
        site.submit(2, 1, 60, tasks(3));
        assert_eq!(times(&site.pass(1)), [(2, 100)]);
        site.submit(3, 2, 30, tasks(3));
        let mut both = times(&site.pass(2));
        both.sort_unstable();
        assert_eq!(both, [(2, 100), (3, 160)], "arrivals move nobody");
        site.end(1);
        let plan = site.pass(10);
        (starts(&plan), times(&plan))
    };
    assert_eq!(of(Order::Fifo), (on(&[(2, "0")]), vec![(3, 70)]));
    // Job 3 is shorter, so it moves up first and starts.
    assert_eq!(of(Order::Shortest), (on(&[(3, "0")]), vec![(2, 40)]));
}

/// flux-sched issue 572: jobs with equal runtimes request 28 nodes in total, so backfill can run them on 4 nodes in 7 waves.
#[test]
fn seven_waves() {
    let mut jobs: Vec<Job> = Vec::new();
    let mut add = |limit: u64, nodes: u32| {
        jobs.push(job(jobs.len() as u64, 0, limit, 10, gpu_nodes(nodes, 8)));
    };
    [4, 3, 3, 2, 2, 2, 2].into_iter().for_each(|nodes| add(80, nodes));
    (0..10).for_each(|i| add(70 - 5 * i, 1));
    let waves = |policy: &str| {
        let run = replay_on(gpu_cluster(4).fleet(), &jobs, policy);
        run.spans.iter().map(|span| span.end.as_micros() / 10_000_000).max().unwrap()
    };
    assert_eq!(waves("fcfs"), 8);
    for policy in ["easy", "easy-machine", "conservative", "conservative-replan", "conservative-machine"] {
        assert_eq!(waves(policy), 7, "{policy}");
    }
}

fn replay_on(fleet: &Arc<Fleet>, jobs: &[Job], policy: &str) -> Run {
    replay(Arc::clone(fleet), jobs, &Policy::named(policy).unwrap(), ReplayOptions::default()).unwrap()
}

/// kai-scheduler issue 1969: a job that needs all nodes starts when the earlier small jobs end, however many
/// more arrive.
#[test]
fn a_wide_job_does_not_starve() {
    let mut jobs = vec![job(1000, 55, 30, 30, gpu_nodes(2, 8))];
    jobs.extend((0..100).map(|i| job(i, 10 * i, 40, 40, gpu_nodes(1, 4))));
    for policy in ["easy", "easy-machine", "conservative", "conservative-replan", "conservative-machine"] {
        let run = replay_on(gpu_cluster(2).fleet(), &jobs, policy);
        let wide = run.spans.iter().find(|span| span.job == JobId(1000)).unwrap();
        assert_eq!(wide.start, at(90), "{policy}: the last of those before it came at 50");
        assert!(run.never_started.is_empty());
    }
}

/// flux-sched issues 670 and 1210: a job is skipped while too few nodes are in service. Once they return, it
/// gets a reservation.
#[test]
fn a_job_that_needs_down_nodes_blocks_no_other() {
    for policy in ["conservative", "conservative-replan", "conservative-machine"] {
        let mut site = Site::named(gpu_cluster(3), policy);
        site.cluster.set_available(NodeId(2), false);
        site.submit(1, 0, 100, gpu_nodes(3, 8));
        site.submit(2, 0, 50, gpu_nodes(2, 8));
        site.submit(3, 0, 50, gpu_nodes(1, 8));
        let plan = site.pass(0);
        assert_eq!(starts(&plan), on(&[(2, "0-1")]), "{policy}");
        assert!(!plan.starts[0].backfilled, "nobody is in the race before it");
        assert_eq!(reserved(&plan), [(3, 50, vec![0])]);
        assert_eq!(plan.waiting[0].reason.slurm_code(), "ReqNodeNotAvail");
        assert_eq!(plan.waiting[0].expected, None);
        site.cluster.set_available(NodeId(2), true);
        let plan = site.pass(10);
        let (job_3, others) = match policy {
            // Replanning in queue order reserves all nodes for job 1 at 50 s, so job 3 can't start now without delaying it.
            "conservative-replan" => (vec![], vec![(1, 50), (3, 150)]),
            // Job 3 already has a reservation, so it moves onto the resumed node before job 1 is planned.
            _ => (on(&[(3, "2")]), vec![(1, 60)]),
        };
        assert_eq!((starts(&plan), times(&plan)), (job_3, others), "{policy}");
    }
}

/// A reserved node goes out of service. The affected job gets a new slot, and the others keep theirs.
#[test]
fn a_reservation_that_loses_its_node_is_replanned() {
    let mut site = Site::named(gpu_cluster(3), "conservative");
    site.submit(1, 0, 100, gpu_nodes(1, 8));
    site.submit(2, 0, 200, gpu_nodes(1, 8));
    site.submit(3, 0, 300, gpu_nodes(1, 8));
    site.submit(4, 0, 50, gpu_nodes(1, 8));
    site.submit(5, 0, 50, gpu_nodes(1, 8));
    assert_eq!(reserved(&site.pass(0)), [(4, 100, vec![0]), (5, 150, vec![0])]);
    site.cluster.set_available(NodeId(0), false);
    assert_eq!(reserved(&site.pass(10)), [(4, 200, vec![1]), (5, 250, vec![1])]);
    site.cluster.set_available(NodeId(0), true);
    assert_eq!(reserved(&site.pass(20)), [(4, 100, vec![0]), (5, 150, vec![0])]);
}

/// If a plan isn't carried out, the next pass makes the same plan at the later time.
#[test]
fn a_plan_that_is_not_carried_out_is_made_again() {
    let mut site = Site::named(gpu_cluster(1), "conservative");
    site.submit(1, 0, 100, gpu_nodes(1, 8));
    site.submit(2, 0, 50, gpu_nodes(1, 8));
    let first = site.plan(0);
    assert_eq!((starts(&first), times(&first)), (on(&[(1, "0")]), vec![(2, 100)]));
    let second = site.pass(30);
    assert_eq!((starts(&second), times(&second)), (on(&[(1, "0")]), vec![(2, 130)]));
    // Job 1 runs past its time limit, so each pass expects it to end one second later.
    assert_eq!(times(&site.pass(130)), [(2, 131)]);
    assert_eq!(times(&site.pass(131)), [(2, 132)]);
    site.end(1);
    assert_eq!(starts(&site.pass(133)), on(&[(2, "0")]));
}

/// Single CPUs are planned by totals until a job needs two on one node. Then all reservations get nodes and
/// keep their times.
#[test]
fn aggregate_reservations_keep_their_times_when_assigned_to_nodes() {
    let fleet = FleetSpec::uniform("two", 2, Resources::cpus(4)).build().unwrap();
    let mut site = Site::named(Cluster::new(Arc::new(fleet)), "conservative");
    site.submit(1, 0, 100, tasks(6));
    site.submit(2, 0, 50, tasks(3));
    site.submit(3, 0, 50, tasks(5));
    let plan = site.pass(0);
    assert_eq!(starts(&plan), on(&[(1, "0-1")]));
    assert_eq!(times(&plan), [(2, 100), (3, 100)]);
    let pair = switchyard_model::Shape::Nodes { nodes: 1, per_node: Resources::cpus(2) };
    site.submit(4, 10, 100, pair);
    let plan = site.pass(10);
    // Node 1 has 2 free CPUs, but job 4 would run past 100 s, when the whole node is reserved for job 3.
    assert_eq!(starts(&plan), []);
    assert_eq!(reserved(&plan), [(2, 100, vec![0]), (3, 100, vec![0, 1]), (4, 150, vec![0])]);
    site.submit(5, 20, 80, pair);
    assert_eq!(starts(&site.pass(20)), on(&[(5, "1")]));
}

/// Per-node planning keeps a job on the same nodes throughout, while totals don't require that.
#[test]
fn per_node_planning_is_stricter_than_aggregate_planning() {
    let of = |policy| {
        let fleet = FleetSpec::uniform("machines", 3, Resources::cpus(1)).build().unwrap();
        let mut site = Site::named(Cluster::new(Arc::new(fleet)), policy);
        site.submit(1, 0, 10, tasks(1));
        site.submit(2, 0, 20, tasks(2));
        site.submit(3, 0, 20, tasks(2));
        site.submit(4, 0, 20, tasks(1));
        reserved(&site.pass(0))
    };
    // One node is always free from 10 on, but it is node 0 until 20, and node 2 after that.
    assert_eq!(of("conservative-machine"), [(3, 20, vec![0, 1]), (4, 20, vec![2])]);
    let times: Vec<_> = of("conservative").into_iter().map(|(job, at, _)| (job, at)).collect();
    assert_eq!(times, [(3, 20), (4, 10)]);
}

#[test]
fn a_job_that_would_delay_another_names_it_in_its_reason() {
    let mut site = Site::named(processors(10), "conservative");
    site.submit(1, 0, 100, tasks(6));
    site.submit(2, 0, 50, tasks(8));
    site.submit(3, 0, 101, tasks(3));
    site.submit(4, 0, 9, tasks(5));
    let plan = site.pass(0);
    let said: Vec<String> = plan.waiting.iter().map(|waiting| waiting.reason.to_string()).collect();
    insta::assert_snapshot!(said[0], @"Needs 8 CPUs; 4 are free.");
    insta::assert_snapshot!(said[1], @"Fits, but could delay job 2.");
    insta::assert_snapshot!(said[2], @"Needs 5 CPUs; 4 are free.");
    assert_eq!(times(&plan), [(2, 100), (3, 150), (4, 150)]);
}

/// A new scheduler has no earlier reservations to keep, so it plans the whole queue in order.
#[test]
fn a_new_scheduler_plans_in_queue_order() {
    let mut cluster = processors(10);
    cluster.submit(spec(1, 0, 100, tasks(6)), at(0)).unwrap();
    pass("conservative", &mut cluster, 0);
    cluster.submit(spec(2, 0, 50, tasks(8)), at(5)).unwrap();
    cluster.submit(spec(3, 0, 50, tasks(4)), at(6)).unwrap();
    let policy = Policy { discipline: Discipline::ConservativeMachine, ..conservative(Order::Fifo) };
    let plan = Scheduler::new(policy).plan(&cluster, at(10));
    assert_eq!(starts(&plan), on(&[(3, "0-1")]));
    let placement: &Placement = &plan.starts[0].placement;
    assert_eq!(placement.total().cpus, 4);
    assert_eq!(times(&plan), [(2, 100)]);
}
