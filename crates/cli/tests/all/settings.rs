//! Runs every entry of the settings table through every front end, and requires the same result from each.

mod compare;

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use serde_json::Value;
use switchyard_engine::what_if::Study;
use switchyard_link::{Files, Link, Origin, Writer};
use switchyard_runs::import::Import;
use switchyard_runs::run_source::RunSource;
use switchyard_settings::{FrontEnd, Group, Setting, table};
use switchyard_view::cluster_builder::ClusterBuilder;

use crate::common::{Said, scratch};

/// The files that the table's examples and these tests name.
const FILES: [(&str, &str); 6] = [
    ("short.rhai", table::SCRIPT.example),
    ("site.json", r#"{"partitions": [{"name": "short", "default": true, "max_time": 600000000}]}"#),
    ("faults.csv", "node,start_day,end_day\n0,0.01,0.02\n"),
    ("queues.json", r#"{"teams": [{"name": "a", "quota": 8, "borrow": 0}, {"name": "b", "quota": 16}]}"#),
    ("jobs.csv", "submit,runtime,limit,nodes,gpus,priority\n0,3600,3600,1,8,0\n0,3600,3600,1,8,500\n"),
    (
        "scenario.json",
        r#"{"version": 1, "name": "one job",
            "workload": {"jobs": [{"at": "1 s", "nodes": 1, "runs": "5 s", "limit": "1 min", "account": "a"}]}}"#,
    ),
];

/// A folder of the test's own, with [`FILES`] in it.
struct Folder(PathBuf);

impl Folder {
    fn new(test: &str) -> Folder {
        let path = scratch(&format!("settings-{test}"));
        fs::create_dir_all(&path).unwrap();
        FILES.iter().for_each(|(name, text)| fs::write(path.join(name), text).unwrap());
        Folder(path)
    }

    fn run(&self, line: &str) -> Said {
        let mut command = Command::new(env!("CARGO_BIN_EXE_switchyard"));
        let output = command.args(line.split_whitespace()).current_dir(&self.0).output().unwrap();
        let text = |bytes| String::from_utf8(bytes).unwrap();
        Said { out: text(output.stdout), err: text(output.stderr), code: output.status.code().unwrap() }
    }

    fn succeed(&self, line: &str) -> Said {
        let said = self.run(line);
        assert_eq!(said.code, 0, "{line}\n{}", said.err);
        said
    }

    fn json(&self, line: &str) -> Value {
        serde_json::from_str(&self.succeed(&format!("{line} --json")).out).unwrap()
    }

    /// One column of a sweep's table.
    fn column(&self, line: &str, name: &str) -> Vec<f64> {
        let table = self.succeed(line).out;
        let mut reader = csv::Reader::from_reader(table.as_bytes());
        let index = reader.headers().unwrap().iter().position(|own| own == name).unwrap();
        reader.records().map(|row| row.unwrap()[index].parse().unwrap()).collect()
    }
}

type Assignments = Vec<(&'static str, &'static str)>;

/// A few hours of a busy cluster, on which the example of `setting` makes a difference.
fn baseline(setting: &Setting) -> Assignments {
    let cluster = match setting.key {
        "cpus" | "gpus" => "hardware=none nodes=4 cpus=64 gpus=8",
        "procs" => "procs=32",
        "fleet" => "fleet=seed-lab",
        _ => "hardware=dgx-h100 profiles=mixed nodes=4",
    };
    let policy = match (setting.group, setting.key) {
        (_, "queues") => "policy=volcano",
        (_, "grace") => "policy=kai team=a=28,b=4",
        (Group::Queues, _) => "policy=volcano team=a=16,b=16",
        _ => "policy=seed-lab",
    };
    let jobs = match setting.key {
        "run-nodes" => "mix=training run-days=1 load=150%gpu stop-after=6h",
        "run-days" => "mix=training run-days=1 load=75%gpu stop-after=36h",
        _ => "mix=research load=150%gpu stop-after=6h",
    };
    let failures = if setting.key == "fault-trace" { "" } else { "failure-rate=1000 repair=10min" };
    let rest = "checkpoint=30min checkpoint-write=1min restart=10min seed=1";
    let words = [cluster, policy, jobs, failures, rest].into_iter().flat_map(str::split_whitespace);
    words.map(|word| word.split_once('=').unwrap()).collect()
}

fn example(setting: &Setting) -> &'static str {
    match setting.key {
        // The jobs of a mix have no QOS, so the scene refuses to preempt them.
        "preempt" => "none",
        "script" => "short.rhai",
        _ => setting.example,
    }
}

fn without(setting: &Setting) -> Assignments {
    baseline(setting).into_iter().filter(|(key, _)| *key != setting.key).collect()
}

fn with_example(setting: &Setting) -> Assignments {
    [without(setting), vec![(setting.key, example(setting))]].concat()
}

fn flags(assignments: &[(&str, &str)]) -> String {
    assignments.iter().map(|(key, value)| format!("--{key} {value} ")).collect()
}

fn assert_close(actual: f64, expected: &Value, context: &str) {
    assert!((actual - expected.as_f64().unwrap()).abs() < 1e-6, "{context}: {actual} instead of {expected}");
}

fn assert_refused(said: &Said, setting: &Setting, front_end: FrontEnd) {
    let reason = setting.check_support(front_end).unwrap_err();
    assert!(said.code == 2 && said.err.contains(&reason), "{setting} in {front_end:?}: {}", said.err);
}

fn check_vary(folder: &Folder, setting: &Setting, replay: &Value) {
    let line = format!("sweep {} --vary {setting}={}", flags(&without(setting)), example(setting));
    if !setting.supports(FrontEnd::Vary) {
        return assert_refused(&folder.run(&line), setting, FrontEnd::Vary);
    }
    assert_close(folder.column(&line, "mean_wait_s")[0], &replay["mean_wait_s"], &line);
}

fn check_what_if(folder: &Folder, setting: &Setting, replay: &Value) {
    let before = match setting.key {
        "team" => return check_team_what_if(folder, setting),
        // A mix is generated for the baseline's nodes, so only a what-if that keeps them has the jobs of the replay.
        "nodes" | "cpus" | "gpus" | "hardware" | "fleet" | "site" | "queues" => with_example(setting),
        _ => baseline(setting),
    };
    let line =
        format!("compare {} --seeds 1 --what-if {setting}={} --metrics", flags(&before), example(setting));
    if !setting.supports(FrontEnd::WhatIf) {
        return assert_refused(&folder.run(&line), setting, FrontEnd::WhatIf);
    }
    let answer = folder.json(&line);
    assert_close(
        answer["comparison"]["runs"][1]["mean_wait_s"].as_f64().unwrap(),
        &replay["mean_wait_s"],
        &line,
    );
}

/// A what-if changes one team and keeps the others, while the flag lists them all.
fn check_team_what_if(folder: &Folder, setting: &Setting) {
    let answer = folder.json(&format!(
        "compare {} --seeds 1 --what-if team={}",
        flags(&baseline(setting)),
        example(setting)
    ));
    let replay =
        folder.json(&format!("replay {} --team {},b=16", flags(&without(setting)), example(setting)));
    assert_close(answer["bars"][0]["values"][1].as_f64().unwrap(), &replay["mean_wait_s"], "team");
}

fn check_run(folder: &Folder, setting: &Setting, replay: &Value) {
    let mut given = with_example(setting);
    let is_context = |key: &str| {
        Setting::named(key).unwrap().supports(FrontEnd::Run) && !["seed", "stop-after"].contains(&key)
    };
    given.retain(|(key, _)| *key == setting.key || is_context(key));
    let line = format!("run scenario.json {}", flags(&given));
    if !setting.supports(FrontEnd::Run) {
        return assert_refused(&folder.run(&line), setting, FrontEnd::Run);
    }
    let run = folder.json(&line);
    assert_eq!((&run["policy"], &run["unused_settings"]), (&replay["policy"], &Value::Null), "{line}");
}

/// The mean wait of the first run that the page's what-if makes of `source`.
fn mean_wait_on_page(source: &RunSource) -> f64 {
    let mut study = Study::of_source(source).unwrap();
    study.seeds.truncate(1);
    let answer =
        study.answer(&"nodes=+1".parse().unwrap(), &mut |count, task| (0..count).map(task).collect());
    answer.unwrap().bars[0].values[0]
}

fn check_page(setting: &Setting, replay: &Value) {
    let mut builder = ClusterBuilder::new(&RunSource::small_cluster(), 32, &Import::default());
    // The page takes a script's text, where the command takes its file.
    let given: Assignments = with_example(setting)
        .into_iter()
        .map(|(key, value)| (key, if key == "script" { setting.example } else { value }))
        .collect();
    let encoded = |value: &str| value.replace('%', "%25").replace('+', "%2B");
    let fragment: String = given.iter().map(|(key, value)| format!("&{key}={}", encoded(value))).collect();
    // A link without this key has failover on, as the stored ones did.
    let link = Link::read(&format!("v=1&nic_failover=off{fragment}"));
    if let Err(reason) = setting.check_support(FrontEnd::Page) {
        builder.set("other", &format!("{setting}={}", example(setting))).unwrap();
        assert_eq!(builder.source().unwrap_err().1, reason);
        return assert!(link.unwrap_err().to_string().contains(&reason), "{setting}");
    }
    given.iter().for_each(|(key, value)| builder.set(key, value).unwrap());
    let source = builder.source().unwrap();
    assert_close(mean_wait_on_page(&source), &replay["mean_wait_s"], &format!("{setting} in the form"));
    assert_eq!(*source.world().unwrap().policy().name, *replay["policy"].as_str().unwrap());

    let in_worker: RunSource = serde_json::from_str(&serde_json::to_string(&source).unwrap()).unwrap();
    assert_eq!(format!("{:?}", in_worker.request), format!("{:?}", source.request), "{setting} in a worker");

    let shared = Link { origin: Origin::of(&source, Files::default()).unwrap(), ..Link::default() };
    let reopened = Link::read(&Writer::default().write(&shared).unwrap()).unwrap();
    for link in [link.unwrap(), reopened] {
        let opened = link.origin.source(Files::default()).unwrap();
        assert_eq!(
            (&opened.planned, &opened.scenario),
            (&source.planned, &source.scenario),
            "{setting} in a link"
        );
    }
}

fn check_group(group: Group) {
    let folder = Folder::new(&format!("{group:?}"));
    for setting in Setting::all().filter(|setting| setting.group == group && setting.key != "nic-failover") {
        let replay = folder.json(&format!("replay {}", flags(&with_example(setting))));
        assert_eq!(replay["unused_settings"], Value::Null, "{setting}");
        assert_ne!(
            replay,
            folder.json(&format!("replay {}", flags(&baseline(setting)))),
            "{setting} has no effect"
        );
        for front_end in FrontEnd::ALL {
            match front_end {
                FrontEnd::Replay => assert!(setting.supports(front_end)),
                FrontEnd::Run => check_run(&folder, setting, &replay),
                FrontEnd::Vary => check_vary(&folder, setting, &replay),
                FrontEnd::WhatIf => check_what_if(&folder, setting, &replay),
                FrontEnd::Page => check_page(setting, &replay),
            }
        }
    }
}

#[test]
fn every_setting_works_in_every_front_end() {
    let mut groups: Vec<Group> = Vec::new();
    for setting in Setting::all() {
        if !groups.contains(&setting.group) {
            groups.push(setting.group);
        }
    }
    std::thread::scope(|scope| {
        for group in groups {
            scope.spawn(move || check_group(group));
        }
    });
}

#[test]
fn every_duration_flag_takes_units_and_clock_times() {
    let folder = Folder::new("durations");
    let replay = "replay jobs.csv --nodes 1 --cpus 8 --gpus 8 --policy easy";
    let lines = [
        format!("{replay} --checkpoint-write 1min --checkpoint {{}}"),
        format!("{replay} --shake {{}}"),
        format!("{replay} --bsld-threshold {{}}"),
        format!("{} --at +{{}}", replay.replace("replay", "explain 2")),
        format!("{} --seeds 0 --what-if checkpoint={{}}", replay.replace("replay", "compare")),
        "run scenario.json --until {}".to_owned(),
    ];
    for line in lines {
        let [bare, units, clock] =
            ["120", "2min", "0:02:00"].map(|text| folder.succeed(&line.replace("{}", text)).out);
        let without_wall_time =
            |out: &str| out.lines().filter(|line| !line.contains("wall")).collect::<String>();
        assert_eq!(
            [&units, &clock].map(|out| without_wall_time(out)),
            [&bare; 2].map(|out| without_wall_time(out)),
            "{line}"
        );
    }
}

#[test]
fn settings_without_an_effect_are_reported() {
    let folder = Folder::new("unused");
    let cluster = "jobs.csv --nodes 1 --cpus 8 --gpus 8 --checkpoint-write 1min";
    let unused = |line: &str| {
        let page = folder.json(line);
        let all = page["unused_settings"].as_array().unwrap().iter();
        all.map(|unused| unused["setting"].as_str().unwrap().to_owned()).collect::<Vec<_>>()
    };
    assert_eq!(unused(&format!("replay {cluster} --policy easy")), ["checkpoint-write", "priority"]);
    assert_eq!(unused(&format!("compare {cluster} --policies easy,fcfs --checkpoint 1h")), ["priority"]);
    assert_eq!(unused(&format!("compare {cluster} --policies easy --what-if checkpoint=1h")), ["priority"]);
    assert_eq!(unused("run scenario.json --lemons 2%"), ["lemons"]);
    let swept = |values: &str| {
        folder.succeed(&format!("sweep {cluster} --policy easy --vary checkpoint={values}")).err
    };
    assert!(swept("off").contains("checkpoint-write") && !swept("off,1h").contains("checkpoint-write"));
}

/// Two one-hour jobs share a node, so the mean wait is half the runtime.
#[test]
fn a_sweep_and_a_what_if_agree_on_a_measured_speedup() {
    let folder = Folder::new("speedup");
    let (common, speedup) = ("jobs.csv --nodes 1 --policy easy", "--speedup dgx-b200:1.5");
    let sweep = format!("sweep {common} --vary hardware=dgx-h100,dgx-b200");
    assert_eq!(folder.column(&format!("{sweep} {speedup}"), "mean_wait_s"), [1_800.0, 1_200.0]);
    let answer = folder.json(&format!(
        "compare {common} {speedup} --hardware dgx-h100 --seeds 0 --what-if hardware=dgx-b200"
    ));
    assert_eq!(answer["bars"][0]["values"], serde_json::json!([1_800.0, 1_200.0]));
}

#[test]
fn a_what_if_on_slices_writes_a_report_with_its_headline() {
    let folder = Folder::new("report");
    let answer = folder.json(
        "compare jobs.csv --nodes 1 --cpus 8 --gpus 8 --policy easy --slices 2 --what-if nodes=+1 --metrics --html report.html",
    );
    assert_eq!(answer["comparison"]["replicates"], serde_json::json!(["slice 1/2", "slice 2/2"]));
    let report = fs::read_to_string(folder.0.join("report.html")).unwrap();
    assert!(report.contains(&format!("<h1>{}</h1>", answer["headline"].as_str().unwrap())));
    assert!(report.contains("2 nodes") && report.contains(answer["method"].as_str().unwrap()));
}

/// A replay can't fail a single NIC, so this setting is left out above.
#[test]
fn nic_failover_is_off_for_new_hardware_and_stays_on_in_a_scenario() {
    let folder = Folder::new("nic-failover");
    let scenario = |hardware: &str| {
        format!(
            r#"{{"version": 1, "name": "a NIC fails", {hardware}
            "workload": {{"jobs": [{{"nodes": 2, "runs": "100 s", "limit": "200 s"}}]}},
            "interventions": [{{"at": "50 s", "do": {{"inject": {{"fault": "nic_failed", "node": "n0", "nic": 3}}}}}}]}}"#
        )
    };
    fs::write(folder.0.join("plain.json"), scenario("")).unwrap();
    fs::write(folder.0.join("stored.json"), scenario(r#""hardware": "dgx-h100", "nodes": 3,"#)).unwrap();
    let aborts = |options: &str| folder.succeed(&format!("run --events {options}")).out.contains("aborted");
    assert!(!aborts("stored.json") && !aborts("stored.json --hardware dgx-b200"));
    assert!(aborts("stored.json --nic-failover off") && aborts("plain.json --hardware dgx-h100 --nodes 3"));
    assert!(!aborts("plain.json --hardware dgx-h100 --nodes 3 --nic-failover on"));
    let setting = Setting::named("nic-failover").unwrap();
    assert_refused(&folder.run("replay jobs.csv --policy easy --nic-failover on"), setting, FrontEnd::Replay);
}
