//! Compares the `slurm` policy with a real slurmctld (22.05.8) on small traces, using the same parameters and the observed
//! runtimes.
//!
//! The traces were recorded by submitting jobs that sleep with `sbatch`, and their times are in seconds from the start of the
//! recording. Some have a `clock` field: how many seconds after a multiple of 30 s on Slurm's clock the recording began.
#![allow(clippy::disallowed_methods)]

use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::{Value, json};
use switchyard_model::{
    FleetSpec, Job, JobId, JobSpec, PerMille, Resources, Shape, SimDuration, SimTime, Site, Truth,
};
use switchyard_scheduler::{
    Discipline, Overrun, PlanOn, Policy, Preempt, PreemptBy, ReplayOptions, SlurmParams, SlurmSettings,
    replay,
};
use switchyard_test_data::recording;

/// Starting or ending a job takes Slurm up to 3 s, and its log counts whole seconds.
const TOLERANCE_SECS: f64 = 5.0;

/// The `SchedulerParameters` with which the backfill traces were recorded.
const PARAMETERS: &str =
    "bf_interval=1,bf_resolution=1,sched_interval=1,bf_window=1440,batch_sched_delay=0,sched_min_interval=1";

/// A job as it was submitted and as it ran.
struct Row {
    id: u64,
    submit: f64,
    limit_min: u64,
    nodes: u32,
    cpus: u32,
    start: f64,
    duration: f64,
}

fn number(value: &Value) -> f64 {
    value.as_f64().unwrap()
}

fn integer(value: &Value) -> u64 {
    value.as_u64().unwrap()
}

/// A recording of `tests/data/slurm` in the root of the repository.
fn recorded_rows(name: &str) -> Vec<Row> {
    let file: Value = serde_json::from_str(&recording(&format!("slurm/{name}.json"))).unwrap();
    let (trace, result) = (&file["trace"], &file["result"]);
    let row = |job: &Value| {
        let id = integer(&job["id"]);
        let ran = &result[id.to_string()];
        Row {
            id,
            submit: number(&job["submit"]),
            limit_min: integer(&job["limit_min"]),
            nodes: integer(&job["nodes"]) as u32,
            cpus: job.get("cpus_per_node").map_or(2, integer) as u32,
            start: number(&ran["start"]),
            duration: number(&ran["end"]) - number(&ran["start"]),
        }
    };
    trace["jobs"].as_array().unwrap().iter().map(row).collect()
}

/// The jobs of a trace in `tests/all/parity`, and the offset of its start on Slurm's clock, in seconds.
fn own_rows(name: &str) -> (Vec<Row>, u64) {
    let path = format!("{}/tests/all/parity/{name}.json", env!("CARGO_MANIFEST_DIR"));
    rows_and_clock(&std::fs::read_to_string(path).unwrap())
}

fn rows_and_clock(json: &str) -> (Vec<Row>, u64) {
    let file: Value = serde_json::from_str(json).unwrap();
    let row = |row: &Value| Row {
        id: integer(&row[0]),
        submit: number(&row[1]),
        limit_min: integer(&row[2]),
        nodes: integer(&row[3]) as u32,
        cpus: integer(&row[4]) as u32,
        start: number(&row[5]),
        duration: number(&row[6]),
    };
    (file["jobs"].as_array().unwrap().iter().map(row).collect(), integer(&file["clock"]))
}

fn jobs(rows: &[Row]) -> Vec<Job> {
    let job = |row: &Row| {
        let secs = |value: f64| SimDuration::from_secs_f64(value).unwrap();
        let shape = Shape::Nodes { nodes: row.nodes, per_node: Resources::cpus(row.cpus) };
        let limit = SimDuration::from_secs(row.limit_min * 60);
        let submit = SimTime::ZERO + secs(row.submit);
        let spec = JobSpec::new(JobId(row.id), submit, limit, shape);
        Job { spec: Arc::new(spec), truth: Truth::new(secs(row.duration.round())) }
    };
    rows.iter().map(job).collect()
}

/// The jobs that start too early or too late, as (job, simulated start, real start).
type Off = Vec<(u64, f64, f64)>;

/// The `slurm` policy, configured like the slurmctld that recorded the traces.
fn policy() -> Policy {
    let (params, _) = SlurmParams::parse(PARAMETERS);
    let params = SlurmParams { plan_on: PlanOn::WillRun, ..params };
    Policy { discipline: Discipline::Slurm(params), ..Policy::named("slurm").unwrap() }
}

/// The jobs that start too early or too late, and the pairs that start in the wrong order.
fn deviations(rows: &[Row], clock: Option<u64>) -> (Off, Vec<(u64, u64)>) {
    deviations_under(&policy(), TOLERANCE_SECS, rows, clock)
}

fn deviations_under(
    policy: &Policy,
    tolerance: f64,
    rows: &[Row],
    clock: Option<u64>,
) -> (Off, Vec<(u64, u64)>) {
    let fleet = FleetSpec::uniform("parity", 4, Resources::cpus(2)).build().unwrap();
    let options = ReplayOptions { overrun: Overrun::Kill, unix_start: clock, ..ReplayOptions::default() };
    let run = replay(Arc::new(fleet), &jobs(rows), policy, options).unwrap();
    let theirs: BTreeMap<u64, f64> = rows.iter().map(|row| (row.id, row.start)).collect();
    let mut ours: Vec<(u64, f64)> =
        run.spans.iter().map(|span| (span.job.0, span.start.as_secs_f64())).collect();
    assert_eq!(ours.len(), theirs.len());
    let off = ours.iter().map(|(id, at)| (*id, *at, theirs[id]));
    let off = off.filter(|(_, ours, theirs)| (ours - theirs).abs() > tolerance).collect();
    ours.sort_by(|a, b| a.1.total_cmp(&b.1));
    // The log can't order starts that are about a second apart or less.
    let swapped = ours.array_windows().filter(|[(a, _), (b, _)]| theirs[a] > theirs[b] + 1.5);
    (off, swapped.map(|[(a, _), (b, _)]| (*a, *b)).collect())
}

/// Replays the trace without the offset of Slurm's clock, which the command line doesn't know either.
#[test]
fn shared_nodes() {
    let rows = recorded_rows("shared_nodes_backfill");
    assert_eq!(deviations(&rows, None), (vec![], vec![]));
}

#[test]
fn whole_nodes() {
    let rows = recorded_rows("whole_nodes_backfill");
    assert_eq!(deviations(&rows, None), (vec![], vec![]));
}

#[test]
fn whole_nodes_without_backfill() {
    let rows = recorded_rows("whole_nodes_builtin");
    assert_eq!(deviations_under(&policy().backfill_off(), 1.0, &rows, None), (vec![], vec![]));
}

/// The figures of docs/evidence/validation.md. These are all the traces of one recording session, without any selection.
#[test]
fn random_traces() {
    let traces: Vec<_> = recording("slurm/random.jsonl").lines().map(rows_and_clock).collect();
    let score = |knows_clock: bool| {
        let (mut whole_traces, mut close_starts) = (0, 0);
        for (rows, clock) in &traces {
            let (off, swapped) = deviations(rows, knows_clock.then_some(*clock));
            whole_traces += usize::from(off.is_empty() && swapped.is_empty());
            close_starts += rows.len() - off.len();
        }
        (whole_traces, close_starts)
    };
    let jobs: usize = traces.iter().map(|(rows, _)| rows.len()).sum();
    assert_eq!([(traces.len(), jobs), score(true), score(false)], [(40, 1120), (26, 987), (23, 954)]);
}

#[test]
fn out_of_sample() {
    for name in [
        "shared-14",
        "shared-17",
        "shared-21",
        "shared-118",
        "whole-13",
        "whole-24",
        "whole-110",
        "whole-116",
    ] {
        let (rows, clock) = own_rows(name);
        assert_eq!(deviations(&rows, Some(clock)), (vec![], vec![]), "{name}");
    }
    for name in ["shared-118", "whole-110", "whole-116"] {
        assert_eq!(deviations(&own_rows(name).0, None), (vec![], vec![]), "{name} without its clock");
    }
}

/// In these traces, jobs end less than a second apart, and the log doesn't show whether a scheduling pass ran in between.
#[test]
fn traces_that_need_subsecond_timing_still_deviate() {
    for name in ["shared-11", "shared-12"] {
        let (rows, clock) = own_rows(name);
        assert!(!deviations(&rows, Some(clock)).0.is_empty(), "{name} is as it was: move it to the others");
    }
}

/// Grace periods end, and backfill cycles run, on Slurm's own timers of 30 s, whose phases a trace doesn't record.
const PREEMPTION_TOLERANCE_SECS: f64 = 60.0;

/// The recorded and the replayed wait of each job that may preempt, in a line of `slurm/preemption/random.jsonl`.
fn waits_of_preemptors(trace: &Value, bf_preempt: &str) -> Vec<(f64, f64)> {
    let site = r#"{"qos": [{"name": "normal"}, {"name": "high", "priority": 100, "preempt": ["normal"]}]}"#;
    let mut settings = SlurmSettings::default();
    for (key, value) in [
        ("PriorityWeightQOS", "1000"),
        ("PreemptType", "preempt/qos"),
        ("PreemptMode", "REQUEUE"),
        ("KillWait", "1"),
        ("GraceTime", &trace["grace"].to_string()),
        ("SchedulerParameters", &format!("bf_preempt={bf_preempt}")),
    ] {
        settings.set(key, value).unwrap();
    }
    let policy = settings.policy().unwrap();
    let rows = trace["jobs"].as_array().unwrap();
    let job = |row: &Value| {
        let per_node = Resources::cpus(integer(&row[6]) as u32);
        let shape = Shape::Nodes { nodes: integer(&row[5]) as u32, per_node };
        let (submit, limit) =
            (SimTime::from_secs(integer(&row[1])), SimDuration::from_secs(60 * integer(&row[4])));
        let mut spec = JobSpec::new(JobId(integer(&row[0])), submit, limit, shape);
        spec.terms.qos = row[2].as_str().map(Arc::from);
        spec.qos = PerMille(if row[2] == "high" { 1000 } else { 0 });
        Job { spec: Arc::new(spec), truth: Truth::new(SimDuration::from_secs(integer(&row[3]))) }
    };
    let fleet = Arc::new(FleetSpec::uniform("preemption", 8, Resources::cpus(2)).build().unwrap());
    let options = ReplayOptions { site: serde_json::from_str(site).unwrap(), ..ReplayOptions::default() };
    let run = replay(fleet, &rows.iter().map(job).collect::<Vec<_>>(), &policy, options).unwrap();
    let waits = |row: &Value| {
        let start = run.spans.iter().find(|span| span.job.0 == integer(&row[0])).unwrap().start;
        (number(&row[7]) - number(&row[1]), start.as_secs_f64() - number(&row[1]))
    };
    rows.iter().filter(|row| row[2] == "high").map(waits).collect()
}

/// Checks the table of preemptors' wait times in tests/data/README.md. Every recorded trace is included.
#[test]
fn random_traces_with_preemption() {
    let text = recording("slurm/preemption/random.jsonl");
    let traces: Vec<Value> = text.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    let is_close = |(theirs, ours): &(f64, f64)| (theirs - ours).abs() <= PREEMPTION_TOLERANCE_SECS;
    let score = |bf_preempt: &str| {
        let traces: Vec<_> = traces.iter().map(|trace| waits_of_preemptors(trace, bf_preempt)).collect();
        let waits = traces.concat();
        let mean = |wait: fn(&(f64, f64)) -> f64| waits.iter().map(wait).sum::<f64>() / waits.len() as f64;
        format!(
            "{} of {} traces, {} of {} starts; mean wait {:.0} s, replayed {:.0} s; mean error {:.0} s",
            traces.iter().filter(|waits| waits.iter().all(is_close)).count(),
            traces.len(),
            waits.iter().filter(|wait| is_close(wait)).count(),
            waits.len(),
            mean(|wait| wait.0),
            mean(|wait| wait.1),
            mean(|wait| (wait.0 - wait.1).abs()),
        )
    };
    assert_eq!(
        score("1"),
        "31 of 40 traces, 249 of 265 starts; mean wait 146 s, replayed 141 s; mean error 15 s"
    );
    assert_eq!(
        score("0"),
        "14 of 40 traces, 166 of 265 starts; mean wait 146 s, replayed 202 s; mean error 67 s"
    );
}

/// Eight jobs fill the nodes, and three preemptors arrive together. Slurm reserves the lowest-numbered nodes but preempts the
/// lowest job IDs, so if those jobs run on the highest-numbered nodes, all three preemptors pick the same victim. When that
/// was set up with `sbatch --nodelist`, Slurm 22.05.8 started the preemptors after 102, 193 and 313 s.
#[test]
fn grace_periods_add_up_only_if_the_victims_are_not_on_the_reserved_nodes() {
    let waits = |id_on: fn(u64) -> u64| {
        let running = (0..8).map(|node| json!([id_on(node), node, "normal", 3000, 60, 1, 2]));
        let burst = (9..12).map(|id| json!([id, 30, "high", 600, 20, 1, 2, 0]));
        let trace = json!({"grace": 90, "jobs": running.chain(burst).collect::<Value>()});
        waits_of_preemptors(&trace, "1").into_iter().map(|(_, ours)| ours).collect::<Vec<_>>()
    };
    assert_eq!(waits(|node| node + 1), [90.0, 90.0, 90.0]);
    assert_eq!(waits(|node| 8 - node), [90.0, 180.0, 270.0]);
}

/// Jobs from two partitions with a lower `PriorityTier` fill six nodes of 2 CPUs, and then a job arrives in the highest tier.
/// The cases were recorded with `preempt/partition_prio` and `PreemptMode=REQUEUE`.
#[test]
fn preemption_victims_match_slurm() {
    let path = format!("{}/tests/all/parity/preemption.json", env!("CARGO_MANIFEST_DIR"));
    let file: Value = serde_json::from_str(&std::fs::read_to_string(path).unwrap()).unwrap();
    let site =
        r#"{"partitions": [{"name": "low"}, {"name": "mid", "tier": 5}, {"name": "high", "tier": 10}]}"#;
    let site: Arc<Site> = Arc::new(serde_json::from_str(site).unwrap());
    let fleet = Arc::new(FleetSpec::uniform("preemption", 6, Resources::cpus(2)).build().unwrap());
    for group in file.as_array().unwrap() {
        let mut rules = Preempt { by: PreemptBy::PartitionPriority, ..Preempt::default() };
        for parameter in group["parameters"].as_str().unwrap().split_terminator(',') {
            let (key, value) = parameter.split_once('=').unwrap_or((parameter, ""));
            rules.set(key, value).unwrap();
        }
        let policy = Policy { preempt: Some(rules), ..policy() };
        for case in group["cases"].as_array().unwrap() {
            let low = case["low"].as_array().unwrap().iter();
            let asked = low.map(|row| (row[0].as_str().unwrap(), &row[1], &row[2]));
            let asked = asked.chain([("high", &case["high"][0], &case["high"][1])]);
            let job = |(id, (partition, nodes, cpus)): (u64, (&str, &Value, &Value))| {
                let per_node = Resources::cpus(integer(cpus) as u32);
                let shape = Shape::Nodes { nodes: integer(nodes) as u32, per_node };
                let (submit, limit) = (SimTime::from_secs(2 * id), SimDuration::from_secs(3600));
                let mut spec = JobSpec::new(JobId(id), submit, limit, shape);
                spec.terms.partition = Some(partition.into());
                Job { spec: Arc::new(spec), truth: Truth::new(SimDuration::from_secs(600)) }
            };
            let jobs: Vec<Job> = (1..).zip(asked).map(job).collect();
            let last = jobs.last().unwrap().spec.submit;
            let options = ReplayOptions { site: Arc::clone(&site), ..ReplayOptions::default() };
            let run = replay(Arc::clone(&fleet), &jobs, &policy, options).unwrap();
            let soon = last..last + SimDuration::from_secs(10);
            let went = run.spans.iter().filter(|span| span.preempted_at.is_some_and(|at| soon.contains(&at)));
            let mut went: Vec<u64> = went.map(|span| span.job.0).collect();
            went.sort_unstable();
            let theirs: Vec<u64> = case["victims"].as_array().unwrap().iter().map(integer).collect();
            assert_eq!(went, theirs, "{case}");
        }
    }
}
