//! What `run` does with requests and faults that come close together.

use crate::common::{Said, file, lines_with, switchyard};

/// Runs jobs on nodes of 8 GPUs, and prints the events.
fn run(name: &str, nodes: u32, keys: &str, jobs: &[&str], interventions: &[(&str, &str)]) -> Said {
    let interventions: Vec<_> =
        interventions.iter().map(|(at, what)| format!(r#"{{"at": "{at}", "do": {what}}}"#)).collect();
    let scenario = format!(
        r#"{{"version": 2, "name": "test", {keys}, "workload": {{"jobs": [{}]}}, "interventions": [{}],
        "fleet": {{"name": "x", "classes": [{{"name": "n", "count": {nodes}, "node": {{"cpus": 16, "gpus": 8}}, "nodes_per_rack": 2}}]}}}}"#,
        jobs.iter().map(|job| format!("{{{job}}}")).collect::<Vec<_>>().join(","),
        interventions.join(",")
    );
    switchyard(&["run", &file(&format!("{name}.json"), &scenario), "--events"])
}

const CRASH_A: &str = r#"{"crash_replica": "A"}"#;
const BREAK_GPU: &str = r#"{"break_gpu": {"node": "n0", "gpu": 1, "fault": "memory_error"}}"#;

#[test]
fn a_release_follows_its_hold_through_an_election() {
    let jobs = [
        r#""at": "5 s", "runs": "200 s", "limit": "400 s", "nodes": 1"#,
        r#""at": "10 s", "runs": "50 s", "limit": "100 s", "nodes": 1"#,
    ];
    let orders = [
        ("30 s", CRASH_A),
        ("30.5 s", r#"{"order": {"hold": 2}}"#),
        ("31.5 s", r#"{"order": {"release": 2}}"#),
    ];
    let said = run("undo", 1, r#""instant": true"#, &jobs, &orders);
    insta::assert_snapshot!(lines_with(&said.out, "00:03:25.000"), @"
    00:03:25.000  Job 1 completed.
    00:03:25.000  Job 2 started.
    ");
}

#[test]
fn a_failover_keeps_a_conservative_reservation() {
    let jobs = [
        r#""at": "0 s", "nodes": 1, "runs": "10 min", "limit": "10 min""#,
        r#""at": "1 min", "nodes": 1, "runs": "20 min", "limit": "20 min""#,
        r#""at": "1 min", "nodes": 1, "runs": "2 min", "limit": "2 min""#,
    ];
    run("failover", 1, r#""instant": true"#, &jobs, &[("5 min", CRASH_A)]);
    let path = crate::common::scratch("failover.json");
    let said =
        switchyard(&["run", path.to_str().unwrap(), "--events", "--policy", "conservative+order=wfp3"]);
    insta::assert_snapshot!(lines_with(&said.out, "00:30:00.000"), @"
    00:30:00.000  Job 2 completed.
    00:30:00.000  Job 3 started.
    ");
}

#[test]
fn a_job_needs_quota_again_after_a_gpu_fault() {
    let job = r#""at": "10 s", "runs": "300 s", "limit": "600 s", "nodes": 1, "account": "p""#;
    let keys = r#""policy": "kueue", "queues": {"teams": [{"name": "p", "quota": 16}]}"#;
    let lower = r#"{"set_queues": {"teams": [{"name": "p", "quota": 8, "borrow": 0}]}}"#;
    let said = run("lower-quota", 3, keys, &[job, job], &[("40 s", lower), ("60 s", BREAK_GPU)]);
    let restart = said.out.lines().find(|line| line.contains("(attempt 2)")).unwrap();
    assert!(said.code == 0 && restart.starts_with("00:05:1"), "{}", said.out);
}

#[test]
fn a_resumed_job_sets_off_no_alarm() {
    let jobs = [
        r#""at": "10 s", "runs": "900 s", "limit": "600 s", "nodes": 1"#,
        r#""at": "100 s", "runs": "50 s", "limit": "100 s", "nodes": 1"#,
        r#""at": "200 s", "runs": "100 s", "limit": "200 s", "nodes": 1"#,
        r#""at": "210 s", "runs": "500 s", "limit": "1000 s", "nodes": 1, "gpus": 4"#,
    ];
    let faults = [("5 s", &*BREAK_GPU.replace("n0", "n1")), ("180 s", r#"{"set_policy": "easy-machine"}"#)];
    let said = run("resumed", 2, r#""policy": "srtf""#, &jobs, &faults);
    assert_eq!(said.code, 0, "{}", said.err);
}

#[test]
fn a_distant_reservation_moves_no_job() {
    let jobs = [
        r#""at": "40 s", "runs": "360 s", "limit": "1800 s", "nodes": 3"#,
        r#""at": "80 s", "runs": "360 s", "limit": "1800 s", "nodes": 4"#,
        r#""at": "120 s", "runs": "200 s", "limit": "200 s", "nodes": 4"#,
    ];
    let reserve = r#"{"create_reservation": {"name": "x", "start": "40 d", "end": "41 d", "nodes": ["n0"]}}"#;
    let [with, without] = [&[("333 s", reserve)][..], &[]]
        .map(|asked| run("distant", 5, r#""policy": "kubernetes-pack", "instant": true"#, &jobs, asked).out);
    let ends = |events: &str| {
        Vec::from_iter(events.lines().filter(|line| line.ends_with("completed.")).map(str::to_owned))
    };
    assert_eq!((ends(&with).len(), ends(&with)), (3, ends(&without)));
    insta::assert_snapshot!(lines_with(&with, "day 41"), @r#"00:05:33.000  You reserved n1 from day 41, 00:00:00 to day 42, 00:00:00 as "x"."#);
}

#[test]
fn a_run_in_which_nothing_can_start_says_why() {
    let job = r#""at": "10 s", "runs": "60 s", "limit": "120 s", "nodes": 2, "account": "p""#;
    let said = run(
        "hopeless",
        2,
        r#""policy": "kueue", "queues": {"teams": [{"name": "p", "quota": 8, "borrow": 0}]}"#,
        &[job],
        &[],
    );
    assert_eq!(said.code, 5, "{}", said.err);
    insta::assert_snapshot!(said.err.lines().last().unwrap(), @"Job 1 stays pending. Job 1 can never be admitted. The most that p can ever get is 8 GPUs.");
}

#[test]
fn the_summary_has_a_request_that_lacks_a_quorum() {
    let asked = [("20 s", CRASH_A), ("30 s", r#"{"order": {"remove_replica": "A"}}"#)];
    let said = run("no-quorum", 1, r#""replicas": 2, "until": "1 min""#, &[], &asked);
    insta::assert_snapshot!(lines_with(&said.err, "quorum"), @"
    quorum          lost: 1 of 2 replicas is working, but a quorum needs 2
    waiting         1 request can't commit without a quorum; a membership change
    ");
}

#[test]
fn a_job_with_no_requeue_fails_with_its_node() {
    let job = r#"{"id": 1, "submit_s": 10, "runtime_s": 600, "limit_s": 900, "nodes": 1, "each": {"cpus": 8, "gpus": 8}, "terms": {"no_requeue": true}}"#;
    file("no-requeue-jobs.json", &format!(r#"{{"format": "switchyard-jobs", "jobs": [{job}]}}"#));
    let scenario = r#"{"version": 2, "name": "test", "workload": {"trace": {"file": "no-requeue-jobs.json", "as_is": true}},
        "fleet": {"name": "x", "classes": [{"name": "n", "count": 2, "node": {"cpus": 8, "gpus": 8}, "nodes_per_rack": 2}]},
        "interventions": [{"at": "2 min", "do": {"crash_node": "n0"}}]}"#;
    let said = switchyard(&["run", &file("no-requeue.json", scenario), "--events"]);
    insta::assert_snapshot!(lines_with(&said.out, "Job 1").lines().last().unwrap(), @"00:02:20.134  Job 1 failed because it lost a node.");
}

#[test]
fn a_jobs_own_checkpoints_take_time() {
    let job = r#""at": "0 s", "runs": "1 h", "limit": "2 h", "nodes": 1, "checkpoint": "10 min""#;
    let said = run("own-checkpoints", 1, r#""instant": true"#, &[job], &[]);
    insta::assert_snapshot!(lines_with(&said.out, "01:05:00.000"), @"01:05:00.000  Job 1 completed.");
}
