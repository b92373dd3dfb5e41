//! Under every named policy, a replay accounts for every job, and its metrics follow from its table of jobs.

use std::collections::BTreeMap;

use switchyard::{Replay, Simulation, Table, Value, json};
use switchyard_scheduler::NamedPolicy;

const YARD_GPUS: f64 = 256.0;

fn rows(table: &Table) -> Vec<Value> {
    let row = |index: usize| table.columns().map(|(name, values)| (name, values[index].clone())).collect();
    (0..table.len()).map(row).collect()
}

fn number(row: &Value, column: &str) -> f64 {
    row[column].as_f64().unwrap()
}

fn id(row: &Value) -> u64 {
    row["job_id"].as_u64().unwrap()
}

fn length(row: &Value) -> f64 {
    number(row, "end_s") - number(row, "start_s")
}

fn mean(values: &[f64]) -> f64 {
    values.iter().sum::<f64>() / values.len() as f64
}

fn max(values: &[f64]) -> f64 {
    values.iter().copied().fold(f64::MIN, f64::max)
}

/// The attempts of each job that started.
fn by_job(replay: &Replay) -> Vec<Vec<Value>> {
    rows(&replay.jobs()).chunk_by(|one, other| id(one) == id(other)).map(<[Value]>::to_vec).collect()
}

/// The metrics that the tables determine.
fn metrics_from_tables(replay: &Replay, is_per_pod: bool, stop: Option<f64>) -> Vec<(&'static str, f64)> {
    let jobs = by_job(replay);
    let each = |value: &dyn Fn(&[Value]) -> f64| -> Vec<f64> { jobs.iter().map(|job| value(job)).collect() };
    let of_last = |job: &[Value], column| number(job.last().unwrap(), column);
    let turnaround = |job: &[Value]| of_last(job, "end_s") - of_last(job, "submit_s");
    let waits = each(&|job| of_last(job, "start_s") - of_last(job, "submit_s"));
    let pending = each(&|job| job.iter().map(|row| number(row, "wait_s")).sum());
    let is_interrupted = |row: &Value| row["state"] == "preempted" || row["state"] == "node_failed";
    let finished =
        jobs.iter().filter(|job| job.iter().any(|row| !is_interrupted(row) && row["state"] != "canceled"));
    let makespan = max(&each(&|job| of_last(job, "end_s"))) - number(&jobs[0][0], "submit_s");
    let mut metrics = vec![
        ("jobs", jobs.len() as f64),
        ("never_started", replay.never_started().len() as f64),
        (
            "backfilled",
            jobs.iter().filter(|job| job.iter().any(|row| row["backfilled"] == true)).count() as f64,
        ),
        ("preemptions", jobs.iter().flatten().filter(|row| row["state"] == "preempted").count() as f64),
        ("mean_to_last_start_s", mean(&waits)),
        ("max_to_last_start_s", max(&waits)),
        ("mean_response_s", mean(&each(&|job| number(&job[0], "wait_s")))),
        ("mean_completion_s", mean(&finished.map(|job| turnaround(job)).collect::<Vec<_>>())),
        ("makespan_s", makespan),
    ];
    // A job that is pending at the stop counts with its time so far, which is in no row.
    if stop.is_none() {
        metrics.extend([("mean_pending_s", mean(&pending)), ("max_pending_s", max(&pending))]);
    }
    // Pods that work on their own start and end at different times, which a job's row doesn't show.
    if !is_per_pod {
        let gpu_secs: f64 = jobs.iter().flatten().map(|row| number(row, "gpus") * length(row)).sum();
        metrics.push(("gpu_allocated_share", gpu_secs / (YARD_GPUS * makespan)));
    }
    metrics
}

fn check_every_policy(failure_rate: Option<u32>, stop_after: Option<f64>) {
    let simulation = Simulation::new().set("generate", "yard:60:1");
    let input = rows(&simulation.jobs().unwrap().table);
    let submitted = input.iter().filter(|job| stop_after.is_none_or(|stop| number(job, "submit") <= stop));
    let submitted: BTreeMap<u64, &Value> = submitted.map(|job| (id(job), job)).collect();
    let simulation = simulation.set("failure_rate", failure_rate).set("stop_after", stop_after);
    for policy in NamedPolicy::all() {
        let name = policy.name;
        let replay = simulation.clone().set("policy", name).replay().unwrap();
        let (started, unstarted) = (by_job(&replay), rows(&replay.never_started()));
        let mut listed: Vec<u64> = started.iter().map(|job| &job[0]).chain(&unstarted).map(id).collect();
        listed.sort_unstable();
        assert_eq!(listed, submitted.keys().copied().collect::<Vec<_>>(), "{name}");
        for row in started.iter().flatten() {
            let [nodes, gpus] = ["nodes", "gpus"].map(|column| submitted[&id(row)][column].as_u64().unwrap());
            assert_eq!(row["gpus"], nodes * gpus, "{name}: {row}");
        }
        for (metric, expected) in
            metrics_from_tables(&replay, policy.policy().discipline.is_per_pod(), stop_after)
        {
            let found = replay.metric(metric).unwrap();
            assert!(
                (found - expected).abs() < 1e-6,
                "{name}: {metric} is {found}, but the table gives {expected}"
            );
        }
    }
}

#[test]
fn in_a_whole_run() {
    check_every_policy(None, None);
}

#[test]
fn with_failures() {
    check_every_policy(Some(2_000), None);
}

#[test]
fn in_a_run_that_is_stopped() {
    check_every_policy(None, Some(3_600.0));
    check_every_policy(Some(8_000), Some(3_600.0));
}

/// Job 1 loses the only node at 100 s, and is still pending when the run stops.
#[test]
fn a_job_that_awaits_a_restart_keeps_its_attempt() {
    let simulation = Simulation::new()
        .set("trace", json!([{"submit": 0, "runtime": 1000, "cpus": 1, "gpus": 8}]))
        .set("nodes", 1)
        .set("cpus", 8)
        .set("gpus", 8)
        .file("faults.csv", &b"node,start (s),end (s)\n0,100,900\n"[..])
        .set("fault_trace", "faults.csv")
        .set("repair", "recorded")
        .set("stop_after", 500);
    for policy in ["easy", "kube-scheduler", "first-fit-fifo"] {
        let replay = simulation.clone().set("policy", policy).replay().unwrap();
        let attempts: Value =
            rows(&replay.jobs()).iter().map(|row| json!([row["state"], row["end_s"], row["gpus"]])).collect();
        assert_eq!(attempts, json!([["node_failed", 100.0, 8]]), "{policy}");
        assert!(replay.never_started().is_empty(), "{policy}");
    }
}
