//! End-to-end tests of the report, on jobs whose schedules are easy to verify.
#![allow(clippy::unwrap_used, clippy::panic)]

use std::sync::Arc;

use switchyard_controls::intent::CompareIntent::{self, *};
use switchyard_controls::intent::Download;
use switchyard_engine::compare::{Plan, Subject};
use switchyard_inputs::input_file::InputFile;
use switchyard_model::{FleetSpec, Resources};
use switchyard_runs::cluster_builder::PlanFiles;
use switchyard_runs::run_source::{JobSource, RunSource};
use switchyard_sim::{Scenario, WorkloadSource};
use switchyard_view::compare::*;
use switchyard_workload::LimitModel::AsGiven;

use super::Runner;

/// Submission, runtime, processors, limit and user. On four processors job 2 waits for job 1, and job 3 fits beside job 1.
const JOBS: [[u32; 5]; 3] = [[0, 600, 3, 600, 1], [60, 300, 4, 300, 1], [120, 60, 1, 120, 2]];

fn source(jobs: &[[u32; 5]]) -> RunSource {
    let row = |(id, [at, runs, procs, limit, user]): (u32, &[u32; 5])| {
        format!("{id} {at} -1 {runs} {procs} -1 -1 {procs} {limit} -1 1 {user} 1 -1 -1 -1 -1 -1\n")
    };
    let text: String = (1..).zip(jobs).map(row).collect();
    let file = InputFile::new("t.swf", text.as_bytes());
    let workload = WorkloadSource::Trace { file: "t.swf".into(), as_is: true };
    let fleet = Some(FleetSpec::uniform("four", 4, Resources::cpus(1)));
    RunSource::new(
        Scenario { name: "t.swf".into(), fleet, workload, ..Scenario::yard(1) },
        JobSource::File(file),
    )
}

fn after(source: &RunSource, intents: &[CompareIntent]) -> CompareState {
    let mut state = CompareState::default();
    state.follow(source, None);
    for intent in intents {
        if let Some(Effect::Start(source, plan)) = state.apply(intent, "easy", AsGiven).unwrap() {
            let mut runner = Runner::new(Subject::of(&source));
            state.receive(runner.handle(&Request::Run(plan), &mut drop).map_err(|error| error.to_string()));
        }
    }
    state
}

fn results(state: &CompareState) -> Arc<Results> {
    let Some(Stage::Done(finished)) = state.view().stage else { panic!("{state:?}") };
    finished.results
}

fn headline(state: &CompareState) -> String {
    match state.view().stage.unwrap() {
        Stage::Idle { headline, .. } | Stage::Running { words: headline, .. } => headline,
        Stage::Done(finished) => finished.results.headline.clone(),
    }
}

#[test]
fn one_replay_at_a_time_gives_the_same_results() {
    let mut state = after(&source(&JOBS), &[]);
    let Some(Effect::Start(source, plan)) = state.apply(&Run, "easy", AsGiven).unwrap() else { panic!() };
    let (mut runner, mut progress) = (Runner::new(Subject::of(&source)), Vec::new());
    for step in 1.. {
        let reply = runner.handle(&Request::Step(plan.clone()), &mut |done| progress.push(done)).unwrap();
        assert!(progress.iter().copied().eq(1..=step));
        if state.receive(Ok(reply)).is_some() {
            break;
        }
    }
    assert!(progress.len() > 1);
    assert!(results(&state).report == results(&after(&source, &[Run])).report);
}

#[test]
fn a_new_price_changes_the_results_without_running_again() {
    let mut gpus = source(&JOBS);
    gpus.scenario.fleet = Some(FleetSpec::uniform("four", 4, Resources { cpus: 1, gpus: 3, memory_mib: 0 }));
    let mut state = CompareState::default();
    state.follow(&gpus, None);
    let Some(Effect::Start(source, plan)) = state.apply(&ToEnd, "easy", AsGiven).unwrap() else { panic!() };
    let mut runner = Runner::new(Subject::of(&source));
    state.receive(runner.handle(&Request::Run(plan), &mut drop).map_err(|error| error.to_string()));
    let has_cost = |state: &CompareState| results(state).report.contains("$6.00");
    assert!(!has_cost(&state));
    let Some(Effect::Reprice(price)) = state.set_price("2".parse().ok()) else { panic!() };
    state.receive(runner.handle(&Request::Reprice(price), &mut drop).map_err(|error| error.to_string()));
    // The last job ends after 15 minutes, on 12 GPUs.
    assert!(has_cost(&state));
    assert!(state.set_price(price).is_none());
}

#[test]
fn one_click_gives_the_answer_and_its_report() {
    let results = results(&after(&source(&JOBS), &[Run]));
    insta::assert_snapshot!(results.headline, @"Waits are shortest under EASY backfill: 3 min on average, compared with 7.3 min under FCFS. No size of job waits much longer than under FCFS.");
    assert!(switchyard_report::report::is_report(&results.report));
}

/// One processor. Nothing runs from 1 h to 11 h, although job 2 is pending. Job 1 didn't wait.
fn with_an_outage() -> RunSource {
    let text = "; MaxProcs: 1\n\
        1 0 0 3600 1 -1 -1 1 3600 -1 1 1 1 -1 -1 -1 -1 -1\n\
        2 3600 36000 3600 1 -1 -1 1 3600 -1 1 1 1 -1 -1 -1 -1 -1\n";
    let mut import = switchyard_runs::import::Import::default();
    import.add(vec![InputFile::new("t.swf", text.as_bytes())]);
    import.read_at_once();
    import.source(switchyard_controls::intent::FleetChoice::Derived, 1).unwrap()
}

#[test]
fn recorded_waits_are_shown_and_every_policy_gets_the_same_calibration() {
    let command = |state: &CompareState| match state.view().stage {
        Some(Stage::Done(finished)) => finished.command,
        _ => panic!(),
    };
    let calibrated = after(&with_an_outage(), &[Run]);
    assert!(
        headline(&calibrated).ends_with("The recorded mean wait is 5 h, which is a good fit."),
        "{}",
        headline(&calibrated)
    );
    assert!(command(&calibrated).ends_with(" --calibrate"));

    let plain = after(&with_an_outage(), &[Calibrate(false), Run]);
    assert!(headline(&plain).starts_with("The replay fits the trace poorly."), "{}", headline(&plain));
    assert!(!command(&plain).contains("--calibrate"));
    assert!(after(&source(&JOBS), &[]).view().menus.iter().all(|menu| menu.name != "Calibration"));
}

#[test]
fn the_summary_does_not_overstate_the_result() {
    let said = |jobs: &[[u32; 5]], intents: &[CompareIntent]| headline(&after(&source(jobs), intents));
    let days = |count| {
        (0..count)
            .flat_map(|day| JOBS.map(|[at, a, b, c, d]| [at + day * 86_400, a, b, c, d]))
            .collect::<Vec<_>>()
    };
    assert!(said(&days(5), &[Workloads(5), Run]).contains("They are shorter in 5 of 5 runs."));
    assert!(
        said(&days(2), &[Workloads(2), Against("easy-machine".into()), Run])
            .contains("shorter in 2 of 2 runs, which could be due to chance.")
    );
    assert!(said(&JOBS[..2], &[Run]).contains("on average under both FCFS and EASY backfill."));
    assert!(said(&JOBS[..1], &[Run]).starts_with("No job has to wait"));
    assert!(said(&[[0, 60, 9, 60, 1]], &[Run]).starts_with("No job could start"));
    insta::assert_snapshot!(said(&JOBS, &[ToEnd]), @"Under EASY (aggregate), a job waits 3 min on average, and 9 min at most.");
}

/// Two pods of an hour each come at once, and the only node has room for one.
#[test]
fn a_dump_is_replayed_from_its_first_pod() {
    let node = r#"{"kind": "Node", "metadata": {"name": "x"}, "status": {"allocatable": {"cpu": "8", "memory": "8Gi", "pods": "9"}}}"#;
    let pod = r#"{"kind": "Pod", "spec": {"containers": [{"resources": {"requests": {"cpu": "8"}}}], "restartPolicy": "Never"},
        "metadata": {"name": "NAME", "creationTimestamp": "2026-01-05T08:00:00Z", "ownerReferences": [{"kind": "Job", "name": "NAME"}]},
        "status": {"phase": "Succeeded", "startTime": "2026-01-05T08:00:00Z",
                   "containerStatuses": [{"state": {"terminated": {"finishedAt": "2026-01-05T09:00:00Z"}}}]}}"#;
    let [a, b] = ["a", "b"].map(|name| pod.replace("NAME", name));
    let dump = format!(r#"{{"apiVersion": "v1", "kind": "List", "items": [{node}, {a}, {b}]}}"#);
    let source = RunSource::snapshot(
        vec![InputFile { is_dump: true, ..InputFile::new("c.json", dump.as_bytes()) }],
        0,
    );
    let results = results(&after(&source, &[TogglePolicy("first-fit-fifo".into()), Run]));
    assert!(results.report.contains("first-fit-fifo</td><td>1800.0</td>"));
    let line = command::line(&Subject::of(&source), &Plan::clamped("fcfs,K0", "as-given", 1));
    assert_eq!(line, "switchyard compare c.json --policies fcfs,K0");
}

#[test]
fn requests_beyond_the_limits_are_refused() {
    let mut state = after(&RunSource::yard(None, 1), &[ToggleLimits("exact".into())]);
    for (intent, why) in [
        (ToggleLimits("padded:3".into()), "at most 8"),
        (Workloads(31), "1 to 30"),
        (TogglePolicy("fast".into()), "unknown policy"),
        (Save(Download::Report), "no results"),
    ] {
        assert!(state.apply(&intent, "", AsGiven).unwrap_err().contains(why), "{why}");
    }
    state.apply(&Run, "", AsGiven).unwrap();
    state.progress(1);
    insta::assert_snapshot!(headline(&state), @"Run 2 of 60: FCFS · limits exact");
    state.apply(&Cancel, "", AsGiven).unwrap();
    assert_eq!((&*headline(&state), state.needs_worker()), ("Canceled after 1 of 60 runs.", false));

    assert!(headline(&after(&source(&JOBS), &[Workloads(5), Run])).contains("3 jobs can't be split into 5"));
    let mut large = RunSource::yard(None, 1);
    large.scenario.workload = WorkloadSource::Generate { name: "yard".into(), jobs: 400_000, seed: 1 };
    assert!(headline(&after(&large, &[Run])).contains("the page's limit of 1,000,000"));
}

#[test]
fn a_links_plan_slices_a_mix_unless_it_asks_for_seeds() {
    let cluster = switchyard_controls::scenes::Scene::Inference.plan().unwrap();
    let subject = Subject::of(&RunSource::planned(&cluster, &PlanFiles::default()).unwrap());
    let plan = Plan::clamped("fcfs,easy", "as-given", 3);
    assert_eq!(subject.request(&plan).replicates.slices, Some(3));
    assert!(subject.request(&Plan { reseeds_mix: true, ..plan }).replicates.seeds.is_some());
}
