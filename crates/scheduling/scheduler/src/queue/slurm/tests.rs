//! Small scheduling cases with known start times, including those from slurm-scheduler-lab's tests.
#![allow(clippy::unwrap_used, clippy::panic, clippy::float_cmp)]

use std::assert_matches;
use std::sync::Arc;

use switchyard_model::{
    ArrayTask, FleetSpec, Job, JobId, JobSpec, Resources, Shape, SimDuration, SimTime, Truth,
};

use super::{PlanOn, SlurmParams};
use crate::{Discipline, Order, Policy, ReplayOptions, Run, SlurmSettings, replay};

/// Builds jobs, numbered from 1, from `(submit, runtime, limit, nodes)` rows. Times are in seconds, and jobs use one
/// CPU per node.
fn jobs(rows: &[(u64, u64, u64, u32)]) -> Vec<Job> {
    let row = |(id, &(submit, runtime, limit, nodes)): (u64, &(u64, u64, u64, u32))| {
        job(id, submit, runtime, limit, Shape::Nodes { nodes, per_node: Resources::cpus(1) })
    };
    (1..).zip(rows).map(row).collect()
}

fn job(id: u64, submit: u64, runtime: u64, limit: u64, shape: Shape) -> Job {
    let spec = JobSpec::new(JobId(id), SimTime::from_secs(submit), SimDuration::from_secs(limit), shape);
    Job { spec: Arc::new(spec), truth: Truth::new(SimDuration::from_secs(runtime)) }
}

fn run(nodes: u32, cpus: u32, jobs: &[Job], policy: &Policy) -> Run {
    let fleet = FleetSpec::uniform("case", nodes, Resources::cpus(cpus)).build().unwrap();
    replay(Arc::new(fleet), jobs, policy, ReplayOptions::default()).unwrap()
}

/// The jobs' start times in seconds, in job ID order.
fn starts(run: &Run) -> Vec<f64> {
    let mut starts: Vec<_> = run.spans.iter().map(|span| (span.job, span.start.as_secs_f64())).collect();
    starts.sort_by_key(|(job, _)| *job);
    starts.into_iter().map(|(_, start)| start).collect()
}

fn slurm(order: Order, text: &str) -> Policy {
    let (params, problems) = SlurmParams::parse(text);
    assert_eq!(problems, []);
    // These cases come from slurm-scheduler-lab, which doesn't model Slurm's will-run test.
    let params = SlurmParams { plan_on: PlanOn::FirstFree, ..params };
    Policy { order, discipline: Discipline::Slurm(params), ..Policy::named("slurm").unwrap() }
}

fn of(nodes: u32, rows: &[(u64, u64, u64, u32)], order: Order, text: &str) -> Vec<f64> {
    starts(&run(nodes, 1, &jobs(rows), &slurm(order, text)))
}

fn easy(nodes: u32, rows: &[(u64, u64, u64, u32)], order: Order) -> Vec<f64> {
    let easy = Policy { order, discipline: Discipline::EasyAggregate, ..Policy::named("easy").unwrap() };
    starts(&run(nodes, 1, &jobs(rows), &easy))
}

const HOLE: [(u64, u64, u64, u32); 3] = [(0, 100, 1000, 3), (1, 100, 100, 4), (2, 10, 10, 1)];

#[test]
fn the_next_cycle_fills_the_hole() {
    assert_eq!(of(4, &HOLE, Order::Fifo, ""), [0.0, 100.0, 30.0]);
    let long = [(0, 1000, 1000, 3), HOLE[1], HOLE[2]];
    assert_eq!(of(4, &long, Order::Fifo, "bf_interval=120"), [0.0, 1000.0, 120.0]);
    assert_eq!(easy(4, &HOLE, Order::Fifo), [0.0, 100.0, 2.0]);
    {
        let off = "bf_interval=-1";
        assert_eq!(of(4, &HOLE, Order::Fifo, off), [0.0, 100.0, 200.0]);
    }
    // Without main passes only cycles start jobs; the first one is at the first submission.
    assert_eq!(of(4, &HOLE, Order::Fifo, "sched_interval=-1"), [0.0, 120.0, 30.0]);
}

/// With one-second timers, a node stays completing briefly after its job ends. The two-node job must still start next.
#[test]
fn a_completing_node_is_included_in_the_plan() {
    let rows = [(0, 10, 10, 1), (1, 10, 10, 2), (2, 1000, 1000, 1)];
    let starts = of(2, &rows, Order::Fifo, "bf_interval=1,sched_interval=1");
    assert!(starts[1] < 12.0 && starts[1] < starts[2], "{starts:?}");
}

#[test]
fn a_backfill_candidate_that_is_too_long_stays_pending() {
    let long = [HOLE[0], HOLE[1], (2, 500, 500, 1)];
    // The wide job is planned for 1000 s but could start at 100. The 500 s job seems to fit, and delays it.
    assert_eq!(of(4, &long, Order::Fifo, ""), [0.0, 530.0, 30.0]);
    let honest = [(0, 100, 100, 3), HOLE[1], (2, 500, 500, 1)];
    assert_eq!(of(4, &honest, Order::Fifo, ""), [0.0, 100.0, 200.0]);
    assert_eq!(easy(4, &honest, Order::Fifo), [0.0, 100.0, 200.0]);
    let padded = |limit| [(0, 1000, 1000, 3), HOLE[1], (2, 50, limit, 1)];
    assert_eq!(of(4, &padded(50), Order::Fifo, "")[2], 30.0);
    assert_eq!(of(4, &padded(5000), Order::Fifo, "")[2], 1100.0);
    assert_eq!(easy(4, &padded(50), Order::Fifo)[2], 2.0);
    assert!(easy(4, &padded(5000), Order::Fifo)[2] > 1000.0);
}

#[test]
fn the_shadow_time_accounts_for_ending_jobs() {
    let rows = [(0, 100, 100, 2), (0, 50, 50, 2), (1, 10, 10, 3)];
    assert_eq!(of(4, &rows, Order::Fifo, ""), [0.0, 0.0, 100.0]);
    assert_eq!(easy(4, &rows, Order::Fifo), [0.0, 0.0, 100.0]);
}

#[test]
fn the_second_blocked_job_is_protected_too() {
    let rows = [(0, 120, 120, 2), (0, 60, 60, 1), (1, 120, 120, 3), (1, 60, 60, 2), (1, 100, 100, 1)];
    assert_eq!(easy(4, &rows, Order::Largest)[2..], [120.0, 240.0, 1.0]);
    assert_eq!(of(4, &rows, Order::Largest, "")[2..], [120.0, 60.0, 120.0]);
}

#[test]
fn scattered_cpus_mislead_aggregate_backfill_but_not_the_node_plan() {
    let rows = [(0, 100, 2), (0, 300, 2), (0, 100, 2), (0, 300, 2), (1, 100, 4), (2, 150, 2)];
    let row = |(id, (submit, time, cpus))| {
        job(id, submit, time, time, Shape::Nodes { nodes: 1, per_node: Resources::cpus(cpus) })
    };
    let jobs: Vec<Job> = (1..).zip(rows).map(row).collect();
    let easy = Policy {
        order: Order::Largest,
        discipline: Discipline::EasyAggregate,
        ..Policy::named("easy").unwrap()
    };
    assert_eq!(starts(&run(2, 4, &jobs, &easy))[4..], [300.0, 300.0]);
    assert_eq!(starts(&run(2, 4, &jobs, &slurm(Order::Largest, "")))[4..], [300.0, 120.0]);
}

#[test]
fn a_cycle_respects_bf_max_job_test() {
    let rows = [
        (0, 1000, 1000, 3),
        (1, 100, 100, 4),
        (2, 100, 100, 2),
        (3, 100, 100, 2),
        (4, 100, 100, 2),
        (5, 50, 50, 1),
    ];
    assert_eq!(of(4, &rows, Order::Largest, "")[5], 30.0);
    assert!(of(4, &rows, Order::Largest, "bf_max_job_test=3")[5] >= 1000.0);
}

#[test]
fn jobs_beyond_the_window_get_no_reservation() {
    let rows = [(0, 1000, 1000, 1), (1, 100, 100, 2), (2, 5000, 5000, 1)];
    assert_eq!(of(2, &rows, Order::Largest, ""), [0.0, 1000.0, 1100.0]);
    assert_eq!(of(2, &rows, Order::Largest, "bf_window=5"), [0.0, 5030.0, 30.0]);
}

#[test]
fn a_coarse_resolution_widens_reservations() {
    let rows = [(0, 100, 100, 1), (1, 100, 100, 2), (2, 40, 40, 1)];
    assert_eq!(of(2, &rows, Order::Largest, "bf_resolution=60"), [0.0, 100.0, 200.0]);
    assert_eq!(of(2, &rows, Order::Largest, "bf_resolution=1"), [0.0, 100.0, 30.0]);
}

#[test]
fn a_cycle_respects_bf_max_job_start() {
    let rows = [(0, 1000, 1000, 2), (1, 100, 100, 4), (2, 20, 20, 1), (3, 20, 20, 1), (4, 20, 20, 1)];
    assert_eq!(of(4, &rows, Order::Largest, "")[2..], [30.0, 30.0, 60.0]);
    assert_eq!(of(4, &rows, Order::Largest, "bf_max_job_start=1")[2..], [30.0, 60.0, 90.0]);
}

#[test]
fn an_event_triggered_pass_has_a_depth_limit() {
    let rows = [
        (0, 1000, 1000, 1),
        (10, 1000, 1000, 1),
        (10, 1000, 1000, 1),
        (10, 1000, 1000, 1),
        (10, 1000, 1000, 1),
        (10, 1000, 1000, 1),
    ];
    let with = |text: &str| of(8, &rows, Order::Fifo, &format!("bf_interval=-1,{text}"))[1..].to_vec();
    assert_eq!(with("default_queue_depth=2"), [10.0, 10.0, 10.0, 60.0, 60.0]);
    assert_eq!(with("default_queue_depth=0"), [10.0, 60.0, 60.0, 60.0, 60.0]);
    assert_eq!(with("default_queue_depth=0,sched_interval=0"), [10.0; 5]);
    assert_eq!(with(""), [10.0; 5]);
}

/// The start time of a one-node job queued behind an array of 60 four-node tasks, while two of the four nodes are busy
/// for ten hours.
fn behind_an_array(limit: u64, policy: &Policy) -> f64 {
    let mut rows = vec![(0, 36_000, 36_000, 2)];
    rows.extend([(10, 600, 600, 4); 60]);
    rows.push((20, limit, limit, 1));
    let mut jobs = jobs(&rows);
    for (index, job) in (0..).zip(&mut jobs[1..=60]) {
        Arc::make_mut(&mut job.spec).terms.array = Some(ArrayTask { array: JobId(2), index, throttle: 0 });
    }
    starts(&run(4, 1, &jobs, policy))[61]
}

#[test]
fn an_array_has_twenty_reservations_and_leaves_the_cycle_to_others() {
    let start = |limit, text: &str| {
        let mut settings = SlurmSettings::default();
        assert_eq!(settings.set("SchedulerParameters", text), Ok(vec![]));
        let mut policy = settings.policy().unwrap();
        policy.set("plan_on", "first_free").unwrap();
        behind_an_array(limit, &policy)
    };
    assert_eq!(start(1800, "bf_max_job_test=21"), 30.0);
    assert!(start(1800, "bf_max_job_test=20") > 36_000.0);
    assert_eq!(start(1800, "bf_max_job_test=4,bf_max_job_array_resv=3"), 30.0);
    assert!(start(1800, "bf_max_job_test=50,bf_max_job_array_resv=50") > 36_000.0);
    // The first array task can't start within `bf_window`, so the other tasks aren't tested.
    assert_eq!(start(1800, "bf_max_job_test=2,bf_window=60"), 30.0);
    assert!(start(40_000, "bf_max_job_array_resv=1") > 36_000.0);
    assert_eq!(start(40_000, "bf_max_job_array_resv=0"), 30.0);
}

#[test]
fn options_stay_with_a_policy() {
    let mut policy = Policy::named("slurm").unwrap();
    assert!(policy.set("bf_max_job_array_resv", "1001").is_err());
    for (key, value) in [("bf_max_job_array_resv", "3"), ("bf_max_job_test", "4"), ("plan_on", "lowest")] {
        assert_eq!(policy.set(key, value), Ok(vec![]));
    }
    let stored = serde_json::to_string(&policy.backfill_off().backfill_on()).unwrap();
    assert_eq!(behind_an_array(1800, &serde_json::from_str(&stored).unwrap()), 30.0);
    policy.set("bf_max_job_array_resv", "20").unwrap();
    assert_matches!(policy.discipline, Discipline::Slurm(_));
}

/// A 10 s job frees its node just after a round of the main scheduling loop, and a 50 s job just before one.
#[test]
fn without_backfill_jobs_start_on_the_rounds_of_one_loop() {
    let rows = [(0, 10, 60, 1), (0, 50, 60, 1), (0, 5, 60, 1)];
    assert_eq!(of(1, &rows, Order::Fifo, "bf_interval=-1,sched_interval=1"), [0.9, 11.911, 61.961]);
}

/// Job 4's reservation keeps job 5 off the idle node, until `bf_window` reaches job 3's start and job 3 displaces job 4.
#[test]
fn a_cycle_is_made_when_only_the_window_has_moved() {
    let rows = [(0, 1000, 1000, 1), (0, 400, 400, 2), (0, 60, 60, 4), (0, 2000, 2000, 3), (0, 500, 500, 1)];
    for (plan_on, _) in PlanOn::ALL {
        let mut policy = slurm(Order::Fifo, "bf_window=14");
        policy.set("plan_on", plan_on).unwrap();
        assert_eq!(starts(&run(4, 1, &jobs(&rows), &policy))[4], 180.0, "{plan_on}");
    }
}
