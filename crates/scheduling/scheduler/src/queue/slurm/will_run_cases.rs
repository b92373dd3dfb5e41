//! Small backfill cases with known results under Slurm's will-run test. Times are in seconds.
#![allow(clippy::unwrap_used, clippy::float_cmp)]

use std::sync::Arc;

use switchyard_model::{FleetSpec, Job, JobId, JobSpec, Resources, Shape, SimDuration, SimTime, Truth};

use super::{PlanOn, SlurmParams};
use crate::{Discipline, Policy, ReplayOptions, replay};

const COARSE: &str = "bf_interval=10,bf_resolution=1";

/// Replays jobs given as `(submit, runtime, limit, nodes, cpus)` on two-CPU nodes. Returns each job's start time and nodes.
fn run(fleet: u32, rows: &[(u64, u64, u64, u32, u32)], text: &str) -> Vec<(f64, Vec<u32>)> {
    let row = |(id, &(submit, runtime, limit, nodes, cpus)): (u64, &(u64, u64, u64, u32, u32))| {
        let shape = Shape::Nodes { nodes, per_node: Resources::cpus(cpus) };
        let spec = JobSpec::new(JobId(id), SimTime::from_secs(submit), SimDuration::from_secs(limit), shape);
        Job { spec: Arc::new(spec), truth: Truth::new(SimDuration::from_secs(runtime)) }
    };
    let jobs: Vec<Job> = (1..).zip(rows).map(row).collect();
    let (params, problems) = SlurmParams::parse(text);
    assert_eq!(problems, []);
    let params = SlurmParams { plan_on: PlanOn::WillRun, ..params };
    let policy = Policy { discipline: Discipline::Slurm(params), ..Policy::named("slurm").unwrap() };
    let fleet = FleetSpec::uniform("case", fleet, Resources::cpus(2)).build().unwrap();
    let run = replay(Arc::new(fleet), &jobs, &policy, ReplayOptions::default()).unwrap();
    let mut spans: Vec<_> = run.spans.iter().collect();
    spans.sort_by_key(|span| span.job);
    let on = |span: &&crate::Span| span.placement.nodes().map(|node| node.0).collect();
    spans.iter().map(|span| (span.start.as_secs_f64(), on(span))).collect()
}

/// Job 1 has one of n0's two CPUs until 100, and job 2 reserves both nodes from then. Job 3 would end at 10 +
/// 90 = 100, just as that reservation begins, which is too late. Jobs 4 and 5 end at 99, so they may use n1
/// and n0's other CPU.
#[test]
fn a_reservation_closes_whole_nodes_from_the_moment_it_begins() {
    let rows =
        [(0, 100, 100, 1, 1), (1, 50, 50, 2, 2), (2, 90, 90, 1, 2), (3, 89, 89, 1, 2), (4, 89, 89, 1, 1)];
    let ran = run(2, &rows, COARSE);
    assert_eq!(ran[0], (0.0, vec![0]));
    assert_eq!(ran[1], (100.0, vec![0, 1]));
    assert_eq!(ran[2].0, 150.0);
    assert_eq!(ran[3], (10.0, vec![1]));
    assert_eq!(ran[4], (10.0, vec![0]));
}

/// Job 1 has n0 until 100, job 2 has n1 until 115, and n2 is free. Job 3 needs two nodes, and could have n0
/// and n2 at 100. But both ends are in the window up to 120 + 30, so it reserves n0 and n1 at 115, and job 4
/// may use n2. If job 2 ends at 151 instead, job 3 reserves n0 and n2 at 100, and job 4 has to wait.
#[test]
fn close_end_times_are_merged() {
    let rows =
        |second| [(0, 100, 100, 1, 2), (0, second, second, 1, 2), (1, 60, 60, 2, 2), (2, 500, 500, 1, 2)];
    let close = run(3, &rows(115), COARSE);
    assert_eq!(close[3], (10.0, vec![2]));
    assert_eq!(close[2], (115.0, vec![0, 1]));
    let far = run(3, &rows(151), COARSE);
    assert_eq!(far[2], (100.0, vec![0, 2]));
    assert!(far[3].0 >= 151.0);
}

/// The first job soon frees n0, while the second keeps n1. The third gets n0, the smaller gap, and the fourth
/// gets n2 and n3. The fifth takes n0's remaining CPU.
#[test]
fn jobs_get_the_tightest_range_of_consecutive_nodes() {
    let rows = [
        (0, 5, 5, 1, 2),
        (0, 1000, 1000, 1, 2),
        (6, 1000, 1000, 1, 1),
        (7, 1000, 1000, 2, 2),
        (8, 10, 10, 1, 1),
    ];
    let ran = run(4, &rows, COARSE);
    let on: Vec<_> = ran.into_iter().map(|(_, on)| on).collect();
    assert_eq!(on, [vec![0], vec![1], vec![0], vec![2, 3], vec![0]]);
}

/// With timers of a second, jobs start when a scheduling loop next polls: the backfill thread 0.8 s after the first
/// submission and every 1.006 s from then on, and the main loop 0.1 s later and every second. With longer timers a pass
/// follows at once.
#[test]
fn with_short_timers_jobs_start_on_their_ticks() {
    let rows = [(0, 10, 60, 1, 2), (1, 5, 60, 1, 2), (11, 5, 60, 1, 2)];
    let starts = |text| run(1, &rows, text).into_iter().map(|(at, _)| at).collect::<Vec<_>>();
    assert_eq!(starts("bf_interval=1,sched_interval=1"), [0.8, 10.9, 16.896]);
    assert_eq!(starts("bf_interval=10,sched_interval=1"), [0.0, 10.0, 15.0]);
    assert_eq!(starts(""), [0.0, 10.0, 15.0]);
}
