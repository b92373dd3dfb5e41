//! Small inputs whose default answer is checked by hand.
#![allow(clippy::float_cmp, reason = "the values are whole numbers")]

use serde_json::{Value, json};

use crate::common::{Said, figures, file, sentences_with, switchyard, switchyard_with};

const ONE: [&str; 6] = ["--nodes", "1", "--cpus", "8", "--gpus", "8"];
const THREE_HOURS: &str = "submit,runtime,gpus\n0,3600,8\n0,3600,8\n0,3600,8\n";

fn on_one_node(command: &[&str]) -> Said {
    switchyard(&[command, &ONE].concat())
}

fn conf(name: &str, nodes: u32, max_time: &str) -> String {
    let nodes = format!("NodeName=n[1-{nodes}] CPUs=8 RealMemory=65536 Gres=gpu:8");
    file(name, &format!("{nodes}\nPartitionName=batch Nodes=ALL Default=YES MaxTime={max_time}\n"))
}

/// Whole-node jobs, each with its ID, its partition, its submit, start and end hours, and its state.
fn history(name: &str, jobs: &[(u32, &str, [u32; 3], &str)]) -> String {
    let mut text =
        "JobID|User|Partition|Submit|Start|Elapsed|Timelimit|State|NNodes|NCPUS|AllocTRES\n".to_owned();
    for (id, partition, [submit, start, end], state) in jobs {
        let [submit, start, hours] = [
            format!("2026-01-05T{submit:02}:00:00"),
            format!("2026-01-05T{start:02}:00:00"),
            (end - start).to_string(),
        ];
        text += &format!(
            "{id}|ann|{partition}|{submit}|{start}|{hours}:00:00|12:00:00|{state}|1|8|cpu=8,gres/gpu=8,node=1\n"
        );
    }
    file(name, &text)
}

#[test]
fn a_column_in_doubt_is_refused_and_each_suggested_name_settles_it() {
    let cases = [
        (
            "submit,runtime,gpus\n2026-01-05 08:00,1:30,8\n2026-01-05 08:10,2:00,8\n2026-01-05 08:20,0:45,8\n",
            "runtime",
            "runtime (hh:mm)",
            5400.0,
        ),
        (
            "submit,runtime,gpus\n2026-01-05 08:00,1.5,8\n2026-01-05 08:10,2,8\n2026-01-05 08:20,0.75,8\n",
            "runtime",
            "runtime (h)",
            5400.0,
        ),
        (
            "submit,runtime,limit,gpus\n0,3000,60,8\n10,5400,120,8\n20,1500,30,8\n",
            "limit",
            "limit (min)",
            3790.0,
        ),
    ];
    for (table, column, name, wait) in cases {
        let refused = on_one_node(&["replay", &file("doubtful.csv", table)]);
        assert!(refused.code != 0 && refused.err.contains(&format!("\"{name}\"")), "{}", refused.err);
        let settled = file("settled.csv", &table.replace(column, name));
        assert_eq!(figures(&[&["replay", &settled], &ONE[..]].concat())["mean_wait_s"], wait, "{name}");
    }
    let totals = file("totals.csv", "submit,runtime,nodes,gpus\n0,3600,2,16\n10,3600,1,8\n20,3600,4,32\n");
    assert!(on_one_node(&["replay", &totals]).err.contains("\"gpus_per_node\" or \"gpus_total\""));
}

#[test]
fn running_jobs_and_requeued_attempts_hold_their_nodes() {
    let conf = conf("holding.conf", 1, "1-0");
    for state in ["RUNNING", "REQUEUED"] {
        let jobs = history(
            "holding.txt",
            &[(1, "batch", [8, 8, 18], state), (2, "batch", [9, 18, 19], "COMPLETED")],
        );
        let json = figures(&["replay", &jobs, "--slurm-conf", &conf, "--calibrate=off"]);
        assert_eq!(json["max_wait_s"], 32_400.0, "{state}");
    }
}

#[test]
fn a_job_with_only_a_node_count_takes_whole_nodes() {
    let jobs = file("node-counts.csv", "submit,runtime,nodes\n0,30,2\n0,30,2\n");
    assert_eq!(figures(&["replay", &jobs, "--nodes", "2", "--cpus", "36"])["max_wait_s"], 30.0);
}

#[test]
fn converted_jobs_keep_their_gpus() {
    let converted = switchyard(&["convert", &file("piped.csv", THREE_HOURS)]).out;
    let said = switchyard_with(&[&["replay", "-", "--json"], &ONE[..]].concat(), &converted);
    assert_eq!(serde_json::from_str::<Value>(&said.out).unwrap()["mean_wait_s"], 3600.0);
}

#[test]
fn the_ledger_counts_jobs_as_they_ended() {
    let jobs = [(1, "batch", [8, 8, 9], "FAILED"), (2, "batch", [9, 9, 10], "CANCELLED by 5")];
    let said =
        switchyard(&["replay", &history("ended.txt", &jobs), "--slurm-conf", &conf("ended.conf", 1, "1-0")]);
    for part in ["failed", "canceled"] {
        assert!(
            said.out.lines().any(|line| line.contains(part) && line.ends_with("8.0 (50.0%)")),
            "{}",
            said.out
        );
    }
}

#[test]
fn cutting_jobs_off_wins_nothing() {
    let change = format!("slurm-conf={}", conf("ten-minutes.conf", 1, "10"));
    let (jobs, conf) = (file("cut-off.csv", THREE_HOURS), conf("one-day.conf", 1, "1-0"));
    let json =
        figures(&["compare", &jobs, "--slurm-conf", &conf, "--policies", "slurm-conf", "--what-if", &change]);
    assert!(json.to_string().contains(r#""mismatch":"timed_out_jobs""#), "{json}");
}

#[test]
fn a_wait_is_missing_if_nothing_starts_and_counts_up_to_a_stop() {
    let jobs = file("stopped.csv", THREE_HOURS);
    assert_eq!(
        figures(&[&["replay", &jobs, "--stop-after", "30min"], &ONE[..]].concat())["mean_wait_s"],
        1200.0
    );
    let table = switchyard(&[
        "sweep", &jobs, "--nodes", "1", "--cpus", "8", "--vary", "gpus=4,8", "--policy", "easy",
    ])
    .out;
    let column =
        table.lines().next().unwrap().split(',').rev().position(|name| name == "mean_wait_s").unwrap();
    let waits: Vec<_> = table.lines().skip(1).map(|row| row.rsplit(',').nth(column).unwrap()).collect();
    assert_eq!(waits, ["", "3600"]);
}

#[test]
fn checkpoints_and_restarts_take_the_forms_times() {
    let jobs = file("ten-days.csv", "submit,runtime,gpus\n0,864000,1024\n");
    let command = ["replay", &jobs, "--hardware", "dgx-h100", "--failure-rate", "6.5", "--checkpoint", "1h"];
    let makespan = |more: &[&str]| figures(&[&command[..], more].concat())["makespan_s"].as_f64().unwrap();
    assert_eq!(makespan(&[]), makespan(&["--checkpoint-write", "1min", "--restart", "10min"]));
    assert!(makespan(&[]) > makespan(&["--checkpoint-write", "0", "--restart", "0"]));
}

#[test]
fn settings_with_two_readings_or_no_effect_are_refused() {
    let jobs = file("refused.csv", THREE_HOURS);
    for (setting, advice) in [(["--load", "90"], "90%gpu"), (["--team", "a=8"], "kueue")] {
        let said = on_one_node(&[&["replay", &jobs][..], &setting].concat());
        assert!(said.code == 2 && said.err.contains(advice), "{}", said.err);
    }
    let said = switchyard(&[
        "sweep",
        &jobs,
        "--nodes",
        "1",
        "--policy",
        "easy",
        "--vary",
        "hardware=dgx-h100,dgx-b200",
    ]);
    assert!(said.code == 2 && said.err.contains("--speedup"), "{}", said.err);
}

#[test]
fn the_replay_check_names_a_missing_partition() {
    let jobs = [(1, "batch", [8, 8, 9], "COMPLETED"), (2, "debug", [8, 9, 10], "COMPLETED")];
    let said = switchyard(&[
        "replay",
        &history("retired.txt", &jobs),
        "--slurm-conf",
        &conf("retired.conf", 1, "1-0"),
    ]);
    insta::assert_snapshot!(sentences_with(&(said.out + &said.err), "\"debug\""), @r#"
    Jobs ran in the partition "debug", which this cluster doesn't have.
    Jobs ran in the partition "debug", which this cluster doesn't have.
    1 job never started: job 2: Can never run: partition "debug" does not exist.
    "#);
}

#[test]
fn pods_break_ties_by_job_id() {
    for rows in ["2,0,10,8\n1,0,1000,8\n", "1,0,1000,8\n2,0,10,8\n"] {
        let jobs = file("tied.csv", &format!("id,submit,runtime,gpus\n{rows}"));
        let json = figures(&[&["replay", &jobs, "--policy", "kube-scheduler"], &ONE[..]].concat());
        assert_eq!(json["mean_wait_s"].as_f64().unwrap().round(), 500.0);
    }
}

fn queue(time: &str, rows: &str) -> String {
    format!(
        "Tue Mar 10 {time}:00 2026\n$ squeue\nJOBID PARTITION USER STATE TIME TIME_LIMIT NODES CPUS MIN_MEMORY NODELIST(REASON)\n{rows}\
         $ scontrol -o show node\nNodeName=w1 CPUAlloc=2 CPUTot=16 RealMemory=64000 AllocMem=64000 State=MIXED Partitions=main\n"
    )
}

#[test]
fn zero_memory_is_all_of_it_and_a_newer_queue_replaces_an_older_one() {
    let rows = |running: u32, pending: u32| {
        format!(
            "{pending} main pat PENDING 0:00 1:00:00 1 2 0 (Resources)\n{running} main lee RUNNING 1:00:00 4:00:00 1 2 0 w1\n"
        )
    };
    let (noon, later) =
        (file("noon.txt", &queue("12:00", &rows(1, 2))), file("later.txt", &queue("15:00", &rows(3, 4))));
    let answer = |files: &[&str], job| {
        switchyard(&[&["now", "--job", job], files].concat())
            .out
            .split_whitespace()
            .collect::<Vec<_>>()
            .join(" ")
    };
    let first = answer(&[&noon], "2");
    insta::assert_snapshot!(sentences_with(&first, "No memory"), @"No memory is free.");
    insta::assert_snapshot!(sentences_with(&first, "at 15:00"), @"If every job runs to its time limit, it starts at 15:00.");
    assert!(!first.contains("(by "), "{first}");
    for files in [[&*noon, &later], [&later, &noon]] {
        insta::allow_duplicates! {
            insta::assert_snapshot!(sentences_with(&answer(&files, "4"), "15:00:"), @"Tue 10 Mar 2026, 15:00: 1 node, 1 job running, 1 pending Your job 4 should start around 17:06 if no other job is submitted.");
        }
    }
}

/// Pods that ran for an hour on one node, each with its gang, its CPU request and its phase.
fn pod_dump(name: &str, allocatable: &str, pods: &[(&str, &str, &str)]) -> String {
    let (start, end) = ("2026-01-05T08:00:00Z", "2026-01-05T09:00:00Z");
    let pods = pods.iter().enumerate().map(|(index, (job, cpu, phase))| {
        json!({"kind": "Pod", "metadata": {"name": format!("p{index}"), "creationTimestamp": start,
                "labels": {"scheduling.x-k8s.io/pod-group": job}},
            "spec": {"nodeName": "n1", "containers": [{"resources": {"requests": {"cpu": cpu}}}]},
            "status": {"phase": phase, "startTime": start,
                "containerStatuses": [{"state": {"terminated": {"startedAt": start, "finishedAt": end}}}]}})
    });
    let node = json!({"kind": "Node", "metadata": {"name": "n1"}, "status": {"allocatable": {"cpu": allocatable, "memory": "8Gi"}}});
    let items: Vec<Value> = pods.chain([node]).collect();
    file(name, &json!({"apiVersion": "v1", "kind": "List", "items": items}).to_string())
}

#[test]
fn small_pods_share_a_cpu_under_their_own_scheduler() {
    let json = figures(&[
        "replay",
        &pod_dump("small-pods.json", "1", &["a", "b", "c"].map(|job| (job, "100m", "Succeeded"))),
    ]);
    assert!(json["max_wait_s"].as_f64().unwrap() < 1.0, "{json}");
    assert!((json["cpu_utilization"].as_f64().unwrap() - 0.3).abs() < 0.001, "{json}");
}

#[test]
fn gangs_and_nodes_keep_their_fractions_under_kueue_and_failed_pods_count_as_failed() {
    let replay = |dump: String| figures(&["replay", &dump, "--policy", "kueue"]);
    let hours = |json: &Value| (json["makespan_s"].as_f64().unwrap() / 3600.0).round();
    let gangs = [[("a", "250m", "Succeeded"); 4], [("b", "250m", "Failed"); 4]].concat();
    let json = replay(pod_dump("gangs.json", "2", &gangs));
    assert_eq!(
        (hours(&json), &json["jobs"], &json["usage"]["outcomes"]["failed"]),
        (1.0, &json!(2), &json!(1))
    );
    let whole = ["a", "b", "c", "d"].map(|job| (job, "1", "Succeeded"));
    assert_eq!(hours(&replay(pod_dump("reserved-cpu.json", "3920m", &whole))), 2.0);
}

#[test]
fn a_newer_snapshot_replaces_an_older_one() {
    let older = include_str!("../../../../traces/snapshots/example.txt");
    let newer = file("newer-snapshot.txt", &older.replacen("Time=1773146400", "Time=1773146460", 1));
    let json = figures(&["now", &newer, &file("older-snapshot.txt", older), "--draws", "1", "--no-remedies"]);
    assert_eq!(json["at"], "2026-03-10T13:41:00");
}

/// Job 1 is preempted at 120 s, and is still pending at 290 s. Job 2 starts at once.
#[test]
fn a_requeued_job_waits_up_to_a_stop_in_a_replay_and_in_a_run() {
    let scenario = concat!(env!("CARGO_MANIFEST_DIR"), "/../../traces/scenarios/preemption.json");
    for command in [
        &["replay", "--scenario", scenario, "--stop-after", "290s"][..],
        &["run", scenario, "--until", "290s"],
    ] {
        let said = switchyard(&[command, &["--json"]].concat());
        let wait = serde_json::from_str::<Value>(&said.out).unwrap()["mean_wait_s"].as_f64().unwrap();
        assert!((wait - 85.0).abs() < 0.1, "{command:?}: {wait}");
    }
}
