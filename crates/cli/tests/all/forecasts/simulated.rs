//! Snapshots of random simulated clusters, taken with the terminal's own commands. When every job runs to its limit, the
//! forecast has to be what then happens.

use std::sync::Arc;

use switchyard_forecast::{Forecaster, LiveCluster, Question, Step};
use switchyard_model::{
    FleetSpec, Job, JobId, JobSpec, Partition, Resources, Shape, SimDuration, SimTime, Site, Truth,
};
use switchyard_scheduler::{Policy, SlurmSettings};
use switchyard_sim::{Environment, Event, Scenario, Timing, World};
use switchyard_workload::generate::PythonRandom;

const COMMANDS: [&str; 4] =
    ["scontrol -d show job", "scontrol show node", "scontrol show partition", "scontrol show config"];
/// A snapshot doesn't tell when the next backfill cycle is due, and each of them is 30 s from the last.
const TOLERANCE_SECS: u64 = 60;
/// Monday, January 5, 2026.
const UNIX_START: u64 = 1_767_571_200;

/// One of the choices, at random.
fn pick<T: Copy, const N: usize>(chance: &mut PythonRandom, mut choices: [T; N]) -> T {
    chance.shuffle(&mut choices);
    choices[0]
}

fn random_world(seed: u64) -> World {
    let chance = &mut PythonRandom::new(seed);
    let nodes = pick(chance, [2, 3, 4, 6]);
    let fleet = FleetSpec::uniform("test", nodes, Resources { cpus: 16, gpus: 4, memory_mib: 4_096 });
    let job = |id: u64| {
        let per_node = pick(chance, [(16, 4, 4_096), (8, 2, 1_024), (4, 1, 512), (2, 0, 2_048), (4, 4, 256)]);
        let per_node = Resources { cpus: per_node.0, gpus: per_node.1, memory_mib: per_node.2 };
        let shape = Shape::Nodes { nodes: pick(chance, [1, 1, 1, 2, nodes]), per_node };
        // Limits are far enough apart that a backfill cycle sooner or later doesn't change the order of ends.
        let limit = SimDuration::from_secs(pick(chance, [20, 50, 110, 170]) * 60);
        let spec = JobSpec::new(JobId(id), SimTime::from_secs(600 + id * 240), limit, shape);
        let spec = JobSpec { user: pick(chance, ["ann", "bob"]).into(), account: "lab".into(), ..spec };
        Job { spec: Arc::new(spec), truth: Truth::new(limit) }
    };
    let jobs: Vec<Job> = (1..=10).map(job).collect();
    let site = Site {
        partitions: vec![Partition { default: true, ..Partition::new("batch", None) }],
        ..Site::default()
    };
    let environment = Environment {
        site: Arc::new(site),
        unix_start: Some(UNIX_START),
        instant: true,
        ..Environment::default()
    };
    let mut settings = SlurmSettings::default();
    settings
        .set("SchedulerType", pick(chance, ["sched/backfill", "sched/backfill", "sched/builtin"]))
        .unwrap();
    // Rare heartbeats keep the test fast.
    let timing = Timing {
        tick_micros: 5_000_000,
        report_micros: 60_000_000,
        suspect_micros: 200_000_000,
        lease_micros: 600_000_000,
        ..Timing::default()
    };
    let scenario = Scenario {
        policy: "own".into(),
        policies: vec![Policy { name: "own".into(), ..settings.policy().unwrap() }],
        replicas: 3,
        timing,
        ..Scenario::yard(seed)
    };
    World::new(&Scenario { environment, ..scenario }, fleet.build().unwrap(), jobs).unwrap()
}

#[test]
fn with_exact_limits_the_forecast_is_what_happens() {
    let mut compared = 0;
    for seed in 0..12 {
        let mut world = random_world(seed);
        world.run_until(SimTime::from_secs(3_090), u64::MAX);
        let outputs = COMMANDS.map(|command| switchyard_terminal::answer(&world, command).text);
        let files: Vec<(&str, &[u8])> =
            COMMANDS.into_iter().zip(outputs.iter().map(String::as_bytes)).collect();
        let live = Arc::new(LiveCluster::read(&files).unwrap());
        let question = Question { rows: usize::MAX, draws: Some(0), ..Question::default() };
        let mut forecaster = Forecaster::new(Arc::clone(&live)).unwrap();
        let answer = loop {
            if let Step::Done(answer) = forecaster.step(&question).unwrap() {
                break answer;
            }
        };
        while !world.is_done() {
            assert!(world.now() < SimTime::from_secs(2 * 86_400), "seed {seed} never ends");
            world.run_until(world.now() + SimDuration::from_secs(3_600), u64::MAX);
        }
        for row in &answer.rows {
            let placed = world
                .events()
                .iter()
                .find(|record| matches!(record.event, Event::JobPlaced { job, .. } if job == row.job));
            let real = UNIX_START + placed.unwrap().at.as_micros() / 1_000_000;
            let forecast =
                row.start.by_limits.at().map(|at| live.clock.unix_start + at.as_micros() / 1_000_000);
            assert!(
                forecast.is_some_and(|forecast| forecast.abs_diff(real) <= TOLERANCE_SECS),
                "seed {seed}: started at {real}, not {forecast:?}: {row:?}\n{}",
                outputs[0]
            );
            compared += 1;
        }
    }
    assert!(compared >= 40, "only {compared} jobs were pending");
}
