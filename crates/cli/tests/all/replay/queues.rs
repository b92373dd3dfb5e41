//! Kueue, Volcano and KAI in `replay`, `compare` and `sweep`.

use std::collections::BTreeMap;

use serde_json::{Value, json};
use switchyard_test_data::{recording, recording_path};

use crate::common::{figures, file, scratch, sentences_with, switchyard};

const POLICIES: [&str; 4] = ["kueue", "volcano", "volcano-binpack", "kai"];
const TWO_NODES: [&str; 6] = ["--nodes", "2", "--cpus", "64", "--gpus", "4"];

/// A trace of jobs with 4 GPUs on each node. Each is an account, a submit time, a runtime and a number of nodes.
fn trace(name: &str, jobs: &[(&str, u32, u32, u32)]) -> String {
    let mut text = "job_id,account,submit,runtime,limit,nodes,cpus,gpus\n".to_owned();
    for (id, (account, submit, runtime, nodes)) in (1..).zip(jobs) {
        text += &format!("{id},{account},{submit},{runtime},{runtime},{nodes},1,4\n");
    }
    file(name, &text)
}

/// Team a fills both nodes for two hours. After half an hour, team b needs its node for an hour.
fn lending(name: &str) -> String {
    trace(name, &[("a", 0, 7_200, 1), ("a", 0, 7_200, 1), ("b", 1_800, 3_600, 1)])
}

/// Asserts a team's mean wait, preemptions and lost GPU-hours. Kueue reacts a second after quota is freed.
#[track_caller]
fn assert_team(run: &Value, index: usize, (wait_secs, preemptions, lost): (f64, u64, f64)) {
    let team = &run["teams"][index];
    assert!((team["mean_wait_s"].as_f64().unwrap() - wait_secs).abs() <= 2.0, "{run:#}");
    assert_eq!(
        (team["preemptions"].as_u64(), team["lost_gpu_h"].as_f64()),
        (Some(preemptions), Some(lost)),
        "{run:#}"
    );
}

#[test]
fn kai_starts_every_job_of_the_recorded_trace_when_and_where_the_real_one_did() {
    let (config, starts) =
        (recording_path("schedulers/kai/config/allocate_only.yaml"), scratch("kai-starts.csv"));
    let files = ["--queues", config.to_str().unwrap(), "--starts", starts.to_str().unwrap()];
    figures(&[&["replay", "--generate", "k8s-lab:800:0", "--policy", "kai"], &files[..]].concat());

    let case: Value =
        serde_json::from_str(&recording("schedulers/kai/trace/allocate_default_1/case.json")).unwrap();
    let nodes = case["nodes"].as_array().unwrap();
    let mut recorded: BTreeMap<u64, (f64, Vec<usize>)> = BTreeMap::new();
    for step in case["steps"].as_array().unwrap() {
        for pod in step["then"]["started"].as_array().unwrap() {
            let job = recorded.entry(pod["job"].as_str().unwrap()[1..].parse().unwrap()).or_default();
            job.0 = step["time"].as_f64().unwrap();
            job.1.extend(nodes.iter().position(|node| node["name"] == pod["node"]));
            job.1.sort_unstable();
            job.1.dedup();
        }
    }
    let mut rows = csv::Reader::from_path(starts).unwrap();
    for row in rows.records().map(Result::unwrap) {
        let (at, nodes) = recorded.remove(&row[0].parse().unwrap()).unwrap();
        let ranges = row[4].split(' ').map(|range| range.split_once('-').unwrap_or((range, range)));
        let own: Vec<usize> =
            ranges.flat_map(|(first, last)| first.parse().unwrap()..=last.parse().unwrap()).collect();
        assert!(
            (row[2].parse::<f64>().unwrap() - at).abs() < 0.000_5 && own == nodes,
            "{row:?}: {at} on {nodes:?}"
        );
    }
    assert_eq!(recorded.len(), 0);
}

#[test]
fn reclaim_moves_the_wait_from_the_owner_to_the_borrower() {
    let jobs = lending("queues-reclaim.csv");
    for policy in POLICIES {
        let run =
            |more: &[&str]| figures(&[&["replay", &jobs, "--policy", policy], &TWO_NODES[..], more].concat());
        let off = run(&["--team", "a=4,b=4", "--reclaim", "off"]);
        assert_team(&off, 0, (0.0, 0, 0.0));
        assert_team(&off, 1, (5_400.0, 0, 0.0));

        // One of a's two jobs loses half an hour on 4 GPUs, and is pending for the hour that b's job runs.
        let on = run(&["--team", "a=4,b=4", "--reclaim", "on"]);
        assert_team(&on, 0, (1_800.0, 1, 2.0));
        assert_team(&on, 1, (0.0, 0, 0.0));

        // With a checkpoint every 20 minutes, it loses only 10.
        let saved = run(&["--team", "a=4,b=4", "--reclaim", "on", "--checkpoint", "20m"]);
        assert!((saved["teams"][0]["lost_gpu_h"].as_f64().unwrap() - 4.0 / 6.0).abs() < 1e-9, "{saved:#}");

        let unshared = run(&["--team", "a=4+0", "--team", "b=4"]);
        assert_team(&unshared, 0, (3_600.0, 0, 0.0));
        assert_team(&unshared, 1, (0.0, 0, 0.0));
    }
}

#[test]
fn a_job_that_exceeds_its_limit_is_reported_with_the_schedulers_reason() {
    let jobs = trace("queues-too-large.csv", &[("a", 0, 600, 2), ("b", 0, 600, 1)]);
    for policy in POLICIES {
        let run = figures(
            &[&["replay", &jobs, "--policy", policy, "--team", "a=4+0,b=4"], &TWO_NODES[..]].concat(),
        );
        let never = &run["never_started_jobs"];
        assert_eq!(
            [&never[0]["job"], &never[0]["slurm_code"], &never[1]],
            [&json!(1), &json!("AssocGrpGRES"), &Value::Null],
            "{policy}"
        );
        assert_eq!([&run["teams"][0]["never_started"], &run["teams"][1]["jobs"]], [1, 1]);
    }
}

#[test]
fn an_eviction_loop_is_named_and_the_replay_ends() {
    let teams = ["--team", "research=60,trading=48,infra=32", "--reclaim", "on"];
    let args = [&["replay", "--generate", "k8s-lab:200:0", "--policy", "volcano"], &teams[..]].concat();
    let said = switchyard(&args);
    insta::assert_snapshot!(sentences_with(&said.err, "each other"), @"Jobs 46, 101, 145 and 167 evict each other in a loop.");
    let run = figures(&args);
    assert_eq!(run["usage"]["outcomes"]["completed"], 200);
    assert!(run["eviction_loops"][0]["jobs"].as_array().unwrap().len() >= 2, "{run:#}");
}

#[test]
fn mistakes_in_the_queues_are_named() {
    let jobs = lending("queues-mistakes.csv");
    let orphan =
        "apiVersion: scheduling.run.ai/v2\nkind: Queue\nmetadata:\n  name: a\nspec:\n  parentQueue: nobody\n";
    let orphan = file("queues-orphan.yaml", orphan);
    let refused =
        |options: &[&str]| switchyard(&[&["replay", &jobs], &TWO_NODES[..], options].concat()).error(2);
    insta::assert_snapshot!(refused(&["--policy", "kueue", "--team", "a=4,c=4"]), @r#"error: there is no queue for the account "b"; each job goes to the queue named after its account, and the queues are "a" and "c""#);
    insta::assert_snapshot!(refused(&["--policy", "kai", "--queues", &orphan]), @r#"error: Queue "a", spec.parentQueue: there is no queue named "nobody"."#);
    insta::assert_snapshot!(refused(&["--policy", "kai", "--team", "a=4,a=2"]), @r#"error: invalid value "a=4,a=2" for --team: two teams are named "a""#);
    insta::assert_snapshot!(refused(&["--policy", "kai", "--team", "a=many"]), @r#"error: invalid value "a=many" for --team: team 1 needs a name, and its quota and borrowing limit must be whole numbers of GPUs, as in research=64+16"#);
}

#[test]
fn compare_sweep_and_what_if_agree_on_each_team() {
    let jobs = lending("queues-agree.csv");
    let setup = [&[&jobs, "--team", "a=4,b=4"], &TWO_NODES[..]].concat();
    let compared = figures(&[&["compare", "--policies", "easy,kai"], &setup[..]].concat());
    assert_team(&compared["runs"][0], 1, (5_400.0, 0, 0.0));
    assert_team(&compared["runs"][1], 0, (1_800.0, 1, 2.0));

    let swept =
        switchyard(&[&["sweep", "--policy", "kai", "--vary", "borrow:a=0,any"], &setup[..]].concat()).out;
    let rows: Vec<&str> = swept.lines().collect();
    assert!(
        rows[0].contains("team_a_lost_gpu_h,team_b_mean_wait_s,team_b_preemptions,team_b_lost_gpu_h,"),
        "{swept}"
    );
    assert!(rows[1].contains(",0,0,3600,0,0,0,0,0,") && rows[2].contains(",2,0,1800,1,2,0,0,0,"), "{swept}");

    let question = ["compare", "--policies", "kai", "--seeds", "0", "--what-if", "reclaim=off"];
    let answer = figures(&[&question[..], &setup[..]].concat());
    insta::assert_snapshot!(answer["headline"].as_str().unwrap(), @"Without reclaim, a waits 0 s instead of 30 min.");
    insta::assert_snapshot!(answer["detail"].as_str().unwrap(), @"Meanwhile, b waits 1.5 h instead of 0 s. It avoids 1 preemption and saves 2 GPU-hours.");
}

#[test]
fn a_dump_is_replayed_with_its_own_queues_under_every_scheduler() {
    for (dump, jobs, teams) in [
        ("kueue/dumps/teams_and_flavors/cluster.json", 13, &["infra", "research", "trading"][..]),
        ("kueue/dumps/pod_groups_in_racks/cluster.yaml", 11, &["infra", "research", "trading"]),
    ] {
        let path = file(&dump.replace('/', "-"), &recording(&format!("schedulers/{dump}")));
        let compared = figures(&["compare", &path, "--policies", "kueue,volcano,kai"]);
        for run in compared["runs"].as_array().unwrap() {
            let names: Vec<&Value> =
                run["teams"].as_array().unwrap().iter().map(|team| &team["team"]).collect();
            assert_eq!(names, teams);
            assert_eq!(
                run["jobs"].as_u64().unwrap() + run["never_started"].as_u64().unwrap(),
                jobs,
                "{dump}: {run:#}"
            );
        }
    }
}

#[test]
fn jobs_survive_node_failures_under_every_scheduler() {
    for policy in POLICIES {
        let teams = ["--team", "research=60,trading=48,infra=32", "--reclaim", "on"];
        let failures = ["--failure-rate", "1000", "--repair", "30m", "--checkpoint", "10m"];
        let run = figures(
            &[&["replay", "--generate", "k8s-lab:120:3", "--policy", policy], &teams[..], &failures].concat(),
        );
        assert_eq!(run["usage"]["outcomes"]["completed"], 120, "{policy}: {run:#}");
        assert!(run["usage"]["parts"]["interrupted"].as_f64().unwrap() > 0.0);
    }
}
