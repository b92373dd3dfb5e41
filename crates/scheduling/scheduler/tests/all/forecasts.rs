//! Expected start times, on small queues worked out by hand.

use crate::harness::{at, gpu_cluster, gpu_nodes, on, pass, plan, processors, spec, tasks};
use switchyard_model::{ArrayTask, Dependency, DependencyKind, JobConstraints, JobId, NodeId, SimTime};
use switchyard_scheduler::{Cluster, Plan, Policy, Scheduler};

/// Each pending job's ID and expected start in seconds.
fn expected(plan: &Plan) -> Vec<(u64, Option<u64>)> {
    let secs = |time: SimTime| time.as_micros() / 1_000_000;
    plan.waiting.iter().map(|waiting| (waiting.job.0, waiting.expected.map(secs))).collect()
}

fn submit(cluster: &mut Cluster, jobs: &[(u64, u64, u32)]) {
    for &(id, limit, procs) in jobs {
        cluster.submit(spec(id, 0, limit, tasks(procs)), at(0)).unwrap();
    }
}

/// Jobs as (ID, time limit in seconds, CPUs). On 10 CPUs, job 1 starts at once and blocks job 2 until 100 s.
const QUEUE: [(u64, u64, u32); 6] =
    [(1, 100, 6), (2, 50, 8), (3, 200, 4), (4, 1000, 2), (5, 100, 3), (6, 30, 1)];

/// Each job starts only after all jobs ahead of it have started.
#[test]
fn without_backfill() {
    let mut cluster = processors(10);
    submit(&mut cluster, &QUEUE);
    // Jobs 4 and 6 would fit beside job 2, but may not pass job 3.
    let plan = plan("fcfs", &cluster, 0);
    let all = [(2, 100), (3, 150), (4, 150), (5, 150), (6, 150)].map(|(job, at)| (job, Some(at)));
    assert_eq!(expected(&plan), all, "10 = 4 + 2 + 3 + 1");
    let mut fewer = processors(9);
    submit(&mut fewer, &QUEUE);
    let all = [(2, 100), (3, 150), (4, 150), (5, 150), (6, 250)].map(|(job, at)| (job, Some(at)));
    assert_eq!(expected(&pass("fcfs", &mut fewer, 0)), all);
}

/// The first pending job starts at its reserved time. Jobs that would delay it get the first slot that earlier jobs leave.
#[test]
fn with_backfill() {
    for policy in ["easy", "easy-machine"] {
        let mut cluster = processors(10);
        submit(&mut cluster, &QUEUE);
        let plan = pass(policy, &mut cluster, 0);
        // Job 4 is backfilled because it leaves enough CPUs for job 2 at 100 s, and job 6 because it ends before then.
        let started: Vec<u64> = plan.starts.iter().map(|start| start.job.0).collect();
        assert_eq!(started, [1, 4, 6], "{policy}");
        // Jobs 2 and 4 use all CPUs from 100 s, so jobs 3 and 5 start when job 2 ends at 150 s.
        assert_eq!(expected(&plan), [(2, Some(100)), (3, Some(150)), (5, Some(150))], "{policy}");
        assert_eq!(plan.head_reservation().unwrap().at, at(100));
    }
}

/// A scheduler that gives no forecasts is asked for one after it has carried out its plan.
#[test]
fn a_forecast_can_be_requested_after_the_pass() {
    for policy in ["fcfs", "easy", "easy-machine", "conservative-machine"] {
        let mut told = processors(10);
        submit(&mut told, &QUEUE);
        let mut cluster = told.clone();
        let all = expected(&pass(policy, &mut told, 0));
        let mut scheduler = Scheduler::without_forecasts(Policy::named(policy).unwrap());
        let plan = scheduler.plan(&cluster, at(0));
        for start in plan.starts {
            cluster.start(start.job, start.placement, at(0)).unwrap();
        }
        let secs = |time: SimTime| time.as_micros() / 1_000_000;
        let later: Vec<_> = scheduler
            .forecast(&cluster, at(0))
            .iter()
            .map(|(job, time)| (job.0, Some(secs(*time))))
            .collect();
        assert_eq!(later, all, "{policy}");
    }
}

/// A job with a reservation is expected to start at the reserved time.
#[test]
fn with_reservations() {
    for policy in ["conservative", "conservative-replan", "conservative-machine"] {
        let mut cluster = processors(10);
        submit(&mut cluster, &QUEUE);
        let plan = pass(policy, &mut cluster, 0);
        assert_eq!(expected(&plan), [(2, Some(100)), (3, Some(150)), (5, Some(150))], "{policy}");
        let reserved: Vec<_> = plan.reservations.iter().map(|promise| Some(promise.at)).collect();
        let told: Vec<_> = plan.waiting.iter().map(|waiting| waiting.expected).collect();
        assert_eq!(reserved, told);
    }
}

/// Six GPUs are free now in total, but not on a single node until 100.
#[test]
fn forecasts_account_for_per_node_requests() {
    let mut cluster = gpu_cluster(2);
    for (id, limit, gpus) in [(1, 100, 5), (2, 200, 5), (3, 50, 6), (4, 500, 4)] {
        cluster.submit(spec(id, 0, limit, gpu_nodes(1, gpus)), at(0)).unwrap();
    }
    for policy in ["fcfs", "easy-machine", "conservative"] {
        let plan = plan(policy, &cluster, 0);
        assert_eq!(expected(&plan), [(3, Some(100)), (4, Some(150))], "{policy}");
    }
}

#[test]
fn a_job_that_cannot_run_has_no_forecast() {
    let mut cluster = gpu_cluster(2);
    cluster.set_available(NodeId(1), false);
    for (id, nodes, gpus) in [(1, 1, 8), (2, 1, 9), (3, 2, 8), (4, 1, 8)] {
        cluster.submit(spec(id, 0, 60, gpu_nodes(nodes, gpus)), at(0)).unwrap();
    }
    for policy in ["fcfs", "easy", "conservative"] {
        assert_eq!(expected(&plan(policy, &cluster, 0)), [(2, None), (3, None), (4, Some(60))], "{policy}");
    }
}

/// On a node with 8 GPUs, job 1 uses four until 100 s, and array task 2 uses two until 150 s. Jobs that wait for a begin time,
/// a dependency or the array's task limit get an expected start. Job 7 gets none, because it needs job 1 to fail.
#[test]
fn a_job_that_becomes_eligible_at_a_known_time_has_a_forecast() {
    let on_array = |index| Some(ArrayTask { array: JobId(2), index, throttle: 1 });
    let after = |job, kind| vec![Dependency { job: JobId(job), kind }];
    let terms = [
        JobConstraints::default(),
        JobConstraints { array: on_array(0), ..JobConstraints::default() },
        JobConstraints { begin: at(300), ..JobConstraints::default() },
        JobConstraints { after: after(1, DependencyKind::AfterOk), ..JobConstraints::default() },
        JobConstraints { array: on_array(1), ..JobConstraints::default() },
        JobConstraints { array: on_array(2), ..JobConstraints::default() },
        JobConstraints { after: after(1, DependencyKind::AfterNotOk), ..JobConstraints::default() },
    ];
    let asks = [(100, 4), (150, 2), (10, 8), (250, 4), (60, 2), (60, 2), (10, 1)];
    for policy in
        ["fcfs", "easy", "easy-machine", "conservative", "conservative-replan", "conservative-machine"]
    {
        let mut cluster = gpu_cluster(1);
        for ((id, terms), (limit, gpus)) in (1..).zip(terms.clone()).zip(asks) {
            cluster.submit(on(terms, spec(id, 0, limit, gpu_nodes(1, gpus))), at(0)).unwrap();
        }
        pass(policy, &mut cluster, 0);
        let expected = expected(&plan(policy, &cluster, 1));
        // Job 3 is eligible at 300 s but needs the whole node, so it waits for job 4 to end at 350 s.
        let known = [(3, Some(350)), (4, Some(100)), (5, Some(150)), (6, None), (7, None)];
        assert_eq!(expected, known, "{policy}");
    }
}

/// A long queue is not planned to its end.
#[test]
fn jobs_far_back_in_the_queue_have_no_forecast() {
    let mut cluster = processors(8);
    let jobs: Vec<(u64, u64, u32)> = (0..1500).map(|id| (id, 10, 8)).collect();
    submit(&mut cluster, &jobs);
    let plan = plan("easy", &cluster, 0);
    let told = plan.waiting.iter().take_while(|waiting| waiting.expected.is_some()).count();
    assert_eq!((plan.waiting.len(), told), (1499, 1000));
    assert_eq!(plan.waiting[999].expected, Some(at(10_000)));
    assert!(plan.waiting[1000..].iter().all(|waiting| waiting.expected.is_none()));
}
