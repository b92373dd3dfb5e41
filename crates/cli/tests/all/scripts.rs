//! `--script` in each command, and scripts in scenario files.

use std::assert_matches;

use serde_json::json;
use switchyard_engine::compare::Subject;
use switchyard_engine::compare::scoreboard::{Entry, Scorer};
use switchyard_inputs::input_file::InputFile;
use switchyard_model::{InputTable, SimTime};
use switchyard_runs::import::{Answer, FleetChoice, Reader, Request};
use switchyard_runs::run_source::RunSource;
use switchyard_sim::Command;

use crate::common::{error_in, figures, file, lines_with, scratch, switchyard};

const SHORTEST: &str = "fn priority(job) { -job.limit_minutes }\n";
const JOBS: [&str; 2] = ["--generate", "yard:150:1"];

fn scenario(name: &str, more: &serde_json::Value) -> String {
    let mut scenario = json!({"version": 1, "name": "s", "seed": 7, "policy": "easy", "workload": {"generate": {"name": "yard", "jobs": 80, "seed": 5}}});
    scenario.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
    file(name, &scenario.to_string())
}

#[test]
fn replay_compare_and_sweep_agree_with_the_built_in_order() {
    let script = file("agree.rhai", SHORTEST);
    let replay = |more: &[&str]| {
        figures(&[&["replay", "--policy", "easy"], &JOBS[..], more].concat())["mean_wait_s"].clone()
    };
    let expected = replay(&["--order", "shortest"]);
    assert!(expected.is_number() && expected != replay(&[]));
    assert_eq!(replay(&["--script", &script]), expected);

    let compared =
        figures(&[&["compare", "--policies", "easy,kubernetes", "--script", &script], &JOBS[..]].concat());
    let names: Vec<_> = compared["policies"]
        .as_array()
        .unwrap()
        .iter()
        .map(|policy| policy["name"].as_str().unwrap())
        .collect();
    assert_matches!(names[..], ["easy", "kubernetes", own] if own.starts_with("easy+script="), "{names:?}");

    let (table, other) = (scratch("scripts.csv"), file("agree-big.rhai", "fn priority(job) { job.gpus }"));
    drop(std::fs::remove_file(&table));
    let vary = format!("script={script},{other}");
    let said = switchyard(
        &[&["sweep", "--policy", "easy", "--vary", &vary, "--output", table.to_str().unwrap()], &JOBS[..]]
            .concat(),
    );
    assert_eq!(said.code, 0, "{}", said.err);
    assert_eq!(std::fs::read_to_string(&table).unwrap().matches(",easy+script=").count(), 2);
}

#[test]
fn a_scenario_can_hold_a_script() {
    let plain = scenario("script-plain.json", &json!({}));
    let by_flag = figures(&["run", &plain, "--script", &file("flag.rhai", SHORTEST)]);
    let windows = file("flag-windows.rhai", &format!("\u{feff}{}", SHORTEST.replace('\n', "\r\n")));
    assert_eq!(figures(&["run", &plain, "--script", &windows])["digest"], by_flag["digest"]);
    assert_ne!(figures(&["run", &plain])["mean_wait_s"], by_flag["mean_wait_s"]);

    let own = json!({"policy": "mine", "policies": [{"name": "mine", "order": {"script": SHORTEST}, "discipline": "easy_count"}]});
    assert_eq!(figures(&["run", &scenario("script-own.json", &own)])["mean_wait_s"], by_flag["mean_wait_s"]);

    let later = json!({"interventions": [{"at": "1 min", "do": {"set_script": "fn priority(job) {\n job.runtime }"}}]});
    let said = switchyard(&["run", &scenario("script-later.json", &later)]);
    insta::assert_snapshot!(said.error(2), @r#"error: your scheduler failed: line 2: a job has no field "runtime"; a scheduler can't know a job's real runtime, only its limit_minutes (for job 25)"#);
}

#[test]
fn errors_give_the_line() {
    let replay = |policy: &str, script: &str| {
        switchyard(&[&["replay", "--policy", policy, "--script", script], &JOBS[..]].concat())
    };
    let said = replay("easy", &file("syntax.rhai", "\n\nfn priority(job) { 1 + }"));
    assert!(said.code != 0 && said.err.contains("syntax.rhai: line 3"), "{}", said.err);
    let said = replay("easy", &file("endless.rhai", "fn priority(job) {\n  loop {}\n}"));
    assert!(
        said.code == 2 && said.err.contains("line 2") && said.err.contains("endless loop"),
        "{}",
        said.err
    );
    let said = replay("kueue", &file("kueue.rhai", SHORTEST));
    insta::assert_snapshot!(said.error(2), @"error: policy kueue+script=58498141 does its own ordering and placement, so it can't run your scheduler; use fcfs, easy, conservative or slurm");
}

#[test]
fn what_a_script_prints_goes_to_standard_error() {
    let script = file("prints.rhai", "fn priority(job) { if job.id == 3 { print(`hello ${job.id}`); } 0 }");
    let jobs = ["--generate", "yard:5:1", "--script", &script];
    let stored = scenario("script-prints.json", &json!({}));
    for command in [
        &[&["replay", "--policy", "easy"], &jobs[..]].concat()[..],
        &[&["compare", "--policies", "fcfs,easy", "--seeds", "0..3"], &jobs[..]].concat(),
        &["run", &stored, "--script", &script],
    ] {
        let said = switchyard(command);
        assert_eq!(said.err.matches(":\nhello 3\n").count(), 1, "{}", said.err);
        assert!(said.code == 0 && !said.out.contains("hello"), "{}", said.out);
    }
    let script = file("prints-and-fails.rhai", "fn priority(job) { print(7); throw job }");
    let said = switchyard(&["replay", "--policy", "easy", "--generate", "yard:5:1", "--script", &script]);
    assert!(said.err.contains(" (gpus: ") && said.err.ends_with("it printed:\n7\n"), "{}", said.err);
}

#[test]
fn a_mistake_is_an_error_in_a_script_file_and_a_note_in_a_scenario() {
    let text = "fn priority(job) { 0 } fn nodescore(job, node) { 0 }";
    let said = switchyard(
        &[&["replay", "--policy", "easy", "--script", &file("typo.rhai", text)], &JOBS[..]].concat(),
    );
    assert_ne!(said.code, 0);
    insta::assert_snapshot!(error_in(&said.err), @"error: typo.rhai: line 1: nothing calls fn nodescore; did you mean node_score?");
    let stored = json!({"interventions": [{"at": "1 min", "do": {"set_script": text}}]});
    let said = switchyard(&["run", &scenario("script-typo.json", &stored)]);
    assert_eq!(said.code, 0, "{}", said.err);
    insta::assert_snapshot!(lines_with(&said.err, "node_score"), @"Your script, line 1: nothing calls fn nodescore; did you mean node_score?");
}

/// On one CPU, the first job runs while the others arrive. The last one is predicted to be shorter, so the waits are 0, 150 and 80 s.
const PREDICTED: &str = "submit,runtime,cpus,guess\n0,100,1,1\n10,600,1,500\n20,60,1,90\n";
const BY_GUESS: &str = "fn priority(job) { -job.guess }";

#[test]
fn a_scenario_and_a_sweep_pass_extra_columns_to_a_script() {
    let (table, script) = (file("guessed.csv", PREDICTED), file("guessed.rhai", BY_GUESS));
    let own = scenario("guessed.json", &json!({"workload": {"trace": {"file": "guessed.csv"}}}));
    let wait = figures(&["run", &own, "--script", &script, "--from", "30"])["mean_wait_s"].as_f64();
    assert!(wait.is_some_and(|wait| wait < 100.0), "{wait:?}");
    let said = switchyard(&["sweep", &table, "--policy", "fcfs", "--vary", &format!("script={script}")]);
    assert_eq!(said.code, 0, "{}", said.err);
}

#[test]
fn a_dropped_table_passes_extra_columns_to_the_editors_script() {
    let file = InputFile::new("guessed.csv", PREDICTED.as_bytes());
    let request = Request::Prepare(RunSource::imported(file, FleetChoice::Derived, None, 0));
    let Answer::Prepared(source) = Reader::default().answer(&request).unwrap() else { unreachable!() };
    let mut world = source.loaded_world().unwrap();
    world.run_until(SimTime::from_secs(5), u64::MAX);
    world.apply(Command::SetScript(BY_GUESS.into())).unwrap();
    world.run_until(SimTime::from_secs(1_000), u64::MAX);
    assert_eq!(world.mean_wait_per_start().map(|wait| wait.as_micros() / 1_000_000), Some(76));

    let entry = Entry {
        policy: Some(world.policy().with_input_table(InputTable::NONE)),
        limits: "as-given".to_owned(),
    };
    let scores = Scorer::new(Subject::of(&source)).score(&entry).unwrap();
    assert_eq!(scores.own.map(|own| own[1] as u64), Some(150));
}

/// Job 2 preempts job 1 at second 600, and waits for its grace period. Job 1 then starts over.
#[test]
fn a_script_preempts_with_the_grace_period_of_the_command() {
    let jobs =
        file("urgent.csv", "submit,runtime,gpus,qos,partition\n0,3600,8,low,batch\n600,600,8,high,debug\n");
    let script = file(
        "urgent.rhai",
        r#"fn schedule(cluster) {
            let job = cluster.pending[0];
            if job.qos == "high" && job.partition == "debug" { cluster.preempt(cluster.running[0]); }
            if cluster.fits(job) { cluster.start(job); }
        }"#,
    );
    let run = [&jobs, "--nodes", "1", "--cpus", "8", "--gpus", "8", "--policy", "fcfs", "--script", &script];
    let makespan = |more: &[&str]| figures(&[&["replay"], &run[..], more].concat())["makespan_s"].clone();
    assert_eq!([makespan(&[]), makespan(&["--grace", "2min"])], [json!(4800.0), json!(4920.0)]);
    let what_if = switchyard(&[&["compare"], &run[..], &["--what-if", "grace=2min"]].concat());
    assert_eq!(what_if.code, 0, "{}", what_if.err);
}

/// Job 2 suspends job 1 from second 100 to second 160.
#[test]
fn the_scoreboard_counts_only_the_time_that_a_preempted_job_is_pending() {
    let file = InputFile::new("turns.csv", &b"submit,runtime,cpus\n0,600,1\n100,60,1\n"[..]);
    let request = Request::Prepare(RunSource::imported(file, FleetChoice::Derived, None, 0));
    let Answer::Prepared(source) = Reader::default().answer(&request).unwrap() else { unreachable!() };
    let shortest_remaining = switchyard_scheduler::Script::PREEMPTIVE_EXAMPLES[1].text;
    let policy = source.loaded_world().unwrap().policies().for_script(shortest_remaining, false).unwrap();
    let entry = Entry { policy: Some(policy), limits: "as-given".to_owned() };
    let scores = Scorer::new(Subject::of(&source)).score(&entry).unwrap();
    assert_eq!(scores.own.map(|[mean, max, _]| [mean as u64, max as u64]), Some([30, 60]));
}

/// Replays two jobs on one node, with this script.
fn two_jobs(name: &str, script: &str) -> serde_json::Value {
    let jobs = file(&format!("{name}.csv"), "id,submit,runtime,gpus\nbert,0,6000,8\ngpt,0,3000,8\n");
    let script = file(&format!("{name}.rhai"), script);
    figures(&["replay", &jobs, "--nodes=1", "--cpus=8", "--gpus=8", "--policy=fcfs", "--script", &script])
}

#[test]
fn suspended_turns_are_effective_work() {
    let results =
        two_jobs("turns-kept", include_str!("../../../scheduling/scheduler/scripts/round-robin.rhai"));
    assert!(results["preemptions"].as_u64() > Some(0));
    assert_eq!(results["gpu_effective_share"], 1.0);
}

#[test]
fn a_script_sees_the_id_in_the_table() {
    let script = r#"fn priority(job) { if job.input_id == "gpt" { 1 } else { 0 } }"#;
    assert_eq!(two_jobs("own-id", script)["max_wait_s"], 3000.0);
}

#[test]
fn the_policy_flag_takes_the_name_of_a_scenarios_own_policy() {
    let own = json!({"name": "mine", "order": "shortest", "discipline": "strict"});
    let path = scenario("own-policy.json", &json!({"policies": [own]}));
    assert_eq!(figures(&["replay", "--scenario", &path, "--policy", "mine"])["policy"], "mine");
    assert_eq!(figures(&["run", &path, "--policy", "mine"])["policy"], "mine");
    assert_eq!(switchyard(&["replay", "--scenario", &path, "--policy", "yours"]).code, 2);
}

#[test]
fn textbook_policies_need_no_script() {
    let arrivals = file("textbook-arrivals.csv", "Process,Arrival Time,Burst Time\nP1,0,9\nP2,1,2\nP3,2,3\n");
    let ranked = file("textbook-ranked.csv", "Process,Burst Time,Priority\nP1,6,3\nP2,4.5,1\nP3,3,2\n");
    for (table, flags, wait) in [
        (&arrivals, &["--policy=srtf"][..], 2.0),
        (&arrivals, &["--policy=rr", "--param=quantum=2s"], 10.0 / 3.0),
        (&ranked, &["--policy=priority"], 4.0),
        (&ranked, &["--policy=priority", "--param=first=highest"], 5.0),
    ] {
        let found = figures(&[&["replay", table], flags].concat())["mean_wait_s"].as_f64().unwrap();
        assert!((found - wait).abs() < 0.005, "{flags:?}: {found}");
    }
    // The column is read even if the first policy has no use for it.
    let compared = switchyard(&["compare", &ranked, "--policies=fcfs,priority"]).out;
    insta::assert_snapshot!(compared.lines().next().unwrap(), @"Waits are shortest under priority: 4 s on average, compared with 5.5 s under fcfs. No size of job waits much longer than under fcfs.");
}

/// The jobs first start at 0, 2 and 4 s.
#[test]
fn response_time_ends_at_the_first_start() {
    let table = file("textbook-response.csv", "Process,Burst Time\nP1,7\nP2,5\nP3,6\n");
    assert_eq!(figures(&["replay", &table, "--policy=rr+quantum=2s"])["mean_response_s"], 2.0);
}

#[test]
fn the_advised_quantum_makes_jobs_take_turns_in_any_unit() {
    for unit in ["ms", "s", "min"] {
        let table = file("textbook-unit.csv", &format!("Process,Burst Time ({unit})\nP1,6\nP2,3\n"));
        let advice = format!("quantum=2{unit}");
        let notes = switchyard(&["replay", &table, "--policy=rr"]).err;
        assert!(notes.contains(&advice), "{notes}");
        assert_eq!(figures(&["replay", &table, "--policy=rr", "--param", &advice])["preemptions"], 3);
        let notes = switchyard(&["replay", &table, "--policy=rr+quantum=2"]).err;
        assert_eq!(notes.contains(&advice), unit != "s", "{notes}");
    }
}

#[test]
fn a_quantum_with_too_many_turns_is_refused() {
    let table = file("textbook-days.csv", "Process,Burst Time\nP1,86400\nP2,86400\n");
    let said = switchyard(&["replay", &table, "--policy=rr+quantum=1ms"]);
    assert!(
        said.code == 2 && said.err.contains("quantum=0.2s") && !said.err.contains("your scheduler"),
        "{}",
        said.err
    );
}
