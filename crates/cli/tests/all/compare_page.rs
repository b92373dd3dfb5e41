//! Running the command shown in the report reproduces the tab's results.
#![cfg(unix)]

mod findings;
mod sites;
mod what_if;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;
use switchyard_controls::intent::CompareIntent;
use switchyard_engine::compare::Subject;
use switchyard_inputs::input_file::InputFile;
use switchyard_model::FleetSpec;
use switchyard_runs::run_source::{JobSource, RunSource};
use switchyard_sim::{Scenario, WorkloadSource};
use switchyard_view::compare::{CompareState, Effect, Finished, Request, Stage};
use switchyard_worker::Runner;
use switchyard_workload::LimitModel::AsGiven;

/// What a command line prints in this folder.
pub(crate) fn shell(folder: &Path, line: &str) -> String {
    let script = format!("switchyard() {{ \"$0\" \"$@\"; }}; {line}");
    let output = Command::new("sh")
        .args(["-c", &script, env!("CARGO_BIN_EXE_switchyard")])
        .current_dir(folder)
        .output()
        .unwrap();
    assert!(output.status.success(), "{script}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

/// The tab's results, and a folder with all files that it offers.
pub(crate) struct Saved {
    pub(crate) finished: Finished,
    pub(crate) folder: PathBuf,
}

impl Saved {
    /// Runs the comparison behind the report. The last of the intents starts the runs.
    pub(crate) fn of(test: &str, source: &RunSource, intents: &[CompareIntent]) -> Saved {
        let mut state = CompareState::default();
        state.follow(source, None);
        let policy = if source.site.is_none() { "slurm" } else { &source.scenario.policy };
        let mut effects: Vec<_> =
            intents.iter().filter_map(|intent| state.apply(intent, policy, AsGiven).unwrap()).collect();
        let Some(Effect::Start(source, plan)) = effects.pop() else { panic!() };
        let in_worker: RunSource = serde_json::from_str(&serde_json::to_string(&source).unwrap()).unwrap();
        assert_eq!(format!("{:?}", in_worker.request), format!("{:?}", source.request));
        let mut runner = Runner::new(Subject::of(&source));
        state.receive(Ok(runner.handle(&Request::Run(plan), &mut drop).unwrap()));
        let Some(Stage::Done(finished)) = state.view().stage else { panic!() };
        let folder = crate::common::scratch(test);
        drop(fs::remove_dir_all(&folder));
        fs::create_dir(&folder).unwrap();
        for file in source.files() {
            fs::write(folder.join(&*file.name), &file.bytes).unwrap();
        }
        for item in &finished.save.items {
            let Ok(Some(Effect::Fetch(download))) = state.apply(&item.intent, "", AsGiven) else { panic!() };
            let Some(Effect::Save { name, text, .. }) = state.receive(
                runner.handle(&Request::Save(download), &mut drop).map_err(|error| error.to_string()),
            ) else {
                panic!()
            };
            fs::write(folder.join(name), text).unwrap();
        }
        Saved { finished, folder }
    }

    pub(crate) fn shell(&self, more: &str) -> String {
        shell(&self.folder, &format!("{} {more}", self.finished.command))
    }

    pub(crate) fn read(&self, name: &str) -> String {
        fs::read_to_string(self.folder.join(name)).unwrap()
    }

    fn assert_same_figures(&self) {
        let json: Value = serde_json::from_str(&self.shell("--json")).unwrap();
        let (runs, csv) = (json["runs"].as_array().unwrap(), self.read("switchyard-metrics.csv"));
        let lines: Vec<&str> = csv.lines().collect();
        assert_eq!(lines.len(), runs.len() + 1);
        for (line, run) in lines[1..].iter().zip(runs) {
            for (key, cell) in lines[0].split(',').zip(line.split(',')) {
                assert_eq!(serde_json::from_str(cell).ok(), run[key].as_f64(), "{key}");
            }
        }
    }

    fn assert_same_report(&self) {
        self.assert_same_figures();
        self.shell("--html cli.html");
        assert!(self.finished.results.report == self.read("switchyard-report.html"));
        assert!(self.read("switchyard-report.html") == self.read("cli.html").replace(" --html cli.html", ""));
    }
}

fn dropped(fleet: Option<FleetSpec>) -> RunSource {
    let row = |n: u32| {
        format!(
            "{n} {} -1 {} {2} -1 -1 {2} 900 -1 1 {3} 1 -1 -1 -1 -1 -1\n",
            500 + n * 70,
            60 + n * 331 % 900,
            1 + n * 7 % 16,
            n % 3
        )
    };
    let text = format!("; MaxProcs: 16\n{}damaged\n", (1..=90).map(row).collect::<String>());
    let file = InputFile::new("-Ada's $jobs.swf", text.as_bytes());
    let workload = WorkloadSource::Trace { file: file.name.clone(), as_is: false };
    RunSource::new(Scenario { fleet, workload, ..Scenario::yard(1) }, JobSource::File(file))
}

#[test]
fn seeds_and_several_limit_models() {
    let workload = WorkloadSource::Generate { name: "yard".into(), jobs: 80, seed: 7 };
    let source = RunSource::new(Scenario { workload, ..Scenario::yard(7) }, JobSource::Scenario);
    let intents =
        [CompareIntent::ToggleLimits("exact".into()), CompareIntent::Workloads(5), CompareIntent::Run];
    Saved::of("page-seeds", &source, &intents).assert_same_report();
}

#[test]
fn slices_of_a_trace_scaled_to_the_default_cluster() {
    let [padded, given] = ["padded:3", "as-given"].map(|name| CompareIntent::ToggleLimits(name.into()));
    let intents = [padded, given, CompareIntent::Workloads(5), CompareIntent::Run];
    Saved::of("page-parts", &dropped(Some(FleetSpec::yard())), &intents).assert_same_report();
}

#[test]
fn jobs_and_clusters_that_only_the_page_has() {
    let job = |n: u32| {
        format!(
            r#"{{"at": "{} s", "nodes": {}, "runs": "{} s", "limit": "9 min"}}"#,
            7 + n * 20,
            1 + n % 4,
            40 + n * 97 % 400
        )
    };
    let jobs = (0..20).map(job).collect::<Vec<_>>().join(",");
    let scenario = Scenario::from_json(&format!(
        r#"{{"version": 1, "name": "listed", "workload": {{"jobs": [{jobs}]}}}}"#
    ))
    .unwrap();
    let intents = [CompareIntent::TogglePolicy("slurm".into()), CompareIntent::Run];
    Saved::of("page-listed", &RunSource::new(scenario, JobSource::Scenario), &intents).assert_same_figures();
}

#[test]
fn running_to_the_end_matches_replay() {
    let saved = Saved::of("page-end", &dropped(None), &[CompareIntent::ToEnd]);
    saved.shell("--starts cli.csv");
    assert_eq!(saved.read("switchyard-starts-slurm.csv"), saved.read("cli.csv"));
}

#[test]
fn a_scenario_with_hardware_and_failures_is_passed_as_a_file() {
    let json = r#"{"version": 1, "name": "failing", "seed": 3, "hardware": "dgx-h100", "nodes": 10,
        "reliability": {"failure_rate": 300}, "workload": {"generate": {"name": "yard", "jobs": 60, "seed": 2}}}"#;
    let source = RunSource::new(Scenario::from_json(json).unwrap(), JobSource::Scenario);
    let saved = Saved::of("page-scenario", &source, &[CompareIntent::Workloads(5), CompareIntent::Run]);
    assert!(saved.finished.command.contains(" --scenario "), "{}", saved.finished.command);
    saved.assert_same_report();
}
