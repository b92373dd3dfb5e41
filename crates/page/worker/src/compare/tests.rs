//! End-to-end tests of the full comparison, on jobs whose schedules are easy to verify.
#![allow(clippy::unwrap_used, clippy::panic)]

use std::sync::Arc;

use switchyard_controls::intent::CompareIntent::{self, *};
use switchyard_controls::intent::Download;
use switchyard_engine::cluster_builder::PlanFiles;
use switchyard_engine::compare::{Plan, Subject};
use switchyard_engine::run_source::{JobSource, RunSource};
use switchyard_inputs::input_file::InputFile;
use switchyard_model::{FleetSpec, Resources};
use switchyard_sim::{JobState, Scenario, WorkloadSource};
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
    assert_eq!(results(&state).tables[0].rows, results(&after(&source, &[Run])).tables[0].rows);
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
    let cost = |state: &CompareState| {
        results(state).tables[0]
            .rows
            .iter()
            .find(|row| row[0] == "cost of the cluster")
            .map(|row| row[1].clone())
    };
    assert_eq!(cost(&state), None);
    let Some(Effect::Reprice(price)) = state.set_price("2".parse().ok()) else { panic!() };
    state.receive(runner.handle(&Request::Reprice(price), &mut drop).map_err(|error| error.to_string()));
    // The last job ends after 15 minutes, on 12 GPUs.
    assert_eq!(cost(&state).as_deref(), Some("$6.00"));
    assert!(state.set_price(price).is_none());
}

#[test]
fn one_click_shows_waits_winners_and_the_first_differing_decision() {
    let results = results(&after(&source(&JOBS), &[Run]));
    insta::assert_snapshot!(results.headline, @"Waits are shortest under EASY backfill: 3 min on average, compared with 7.3 min under FCFS. No size of job waits much longer than under FCFS.");
    assert!(results.cautions[0].starts_with("These results cover only 1 workload"));
    insta::assert_snapshot!(results.decisions[0].words, @"At 00:02:00, EASY backfill starts job 3 out of order. With FCFS, it waits 13 min longer.");
    let users = &results.tables.last().unwrap().rows;
    assert_eq!([&users[1][1..], &users[2][1..]], [["2", "270.0", "270.0"], ["1", "780.0", "0.0"]]);
    assert_eq!([0, 1].map(|variant| results.plots[0].reading(variant, 0.5)), ["up to 2", "up to 1"]);
}

/// One processor. Nothing runs from 1 h to 11 h, although job 2 is pending. Job 1 didn't wait.
fn with_an_outage() -> RunSource {
    let text = "; MaxProcs: 1\n\
        1 0 0 3600 1 -1 -1 1 3600 -1 1 1 1 -1 -1 -1 -1 -1\n\
        2 3600 36000 3600 1 -1 -1 1 3600 -1 1 1 1 -1 -1 -1 -1 -1\n";
    let mut import = switchyard_engine::import::Import::default();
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
    let mut calibrated = after(&with_an_outage(), &[Run]);
    let waits: Vec<_> =
        results(&calibrated).tables[0].rows.iter().skip(1).map(|row| row[1].clone()).collect();
    assert_eq!(waits[0], waits[1]);
    assert!(
        headline(&calibrated).ends_with("The recorded mean wait is 5 h, which is a good fit."),
        "{}",
        headline(&calibrated)
    );
    assert!(command(&calibrated).ends_with(" --calibrate"));
    let open = Open { variant: 1, micros: 7_200_000_000, job: None };
    let Ok(Some(Effect::Open { source: opened, .. })) = calibrated.apply(&open, "easy", AsGiven) else {
        panic!()
    };
    assert_eq!(
        opened.clone().prepared().unwrap().full_scenario().unwrap().environment.site.reservations.len(),
        1
    );
    opened.world().unwrap();

    let plain = after(&with_an_outage(), &[Calibrate(false), Run]);
    assert!(headline(&plain).starts_with("The replay fits the trace poorly."), "{}", headline(&plain));
    assert!(!command(&plain).contains("--calibrate") && !results(&plain).is_calibrated);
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

#[test]
fn the_scene_opens_at_the_decision_with_the_variants_policy_and_limits() {
    // Job 3's time limit is too long for backfill, unless limits are exact.
    let jobs = [JOBS[0], JOBS[1], [120, 60, 1, 3_600, 2]];
    let mut state = after(&source(&jobs), &[ToggleLimits("exact".into()), Run]);
    let decisions = &results(&state).decisions;
    assert_eq!(decisions[1].place, None);
    let (micros, job) = decisions[2].place.unwrap();
    for (variant, expected) in [(1, JobState::Pending), (2, JobState::Pending), (3, JobState::Running)] {
        let Ok(Some(Effect::Open { source, .. })) =
            state.apply(&Open { variant, micros, job: None }, "", AsGiven)
        else {
            panic!()
        };
        assert_eq!(source.world().unwrap().cluster_state().job(job).unwrap().state, expected);
        state.follow(&source, None);
    }
    assert!(state.needs_worker(), "the results outlast the jump");
    state.apply(&Jobs(1), "", AsGiven).unwrap();
    assert!(!state.needs_worker(), "but not other jobs");
}

#[test]
fn the_scene_opens_at_the_decision_on_modeled_hardware() {
    let mut state = after(&RunSource::small_cluster(), &[Workloads(1), Run]);
    let (micros, job) = results(&state).decisions[0].place.unwrap();
    for (variant, expected) in [(0, JobState::Pending), (1, JobState::Running)] {
        let Ok(Some(Effect::Open { source, .. })) =
            state.apply(&Open { variant, micros, job: None }, "", AsGiven)
        else {
            panic!()
        };
        assert_eq!(source.world().unwrap().cluster_state().job(job).unwrap().state, expected);
        state.follow(&source, None);
    }
    assert!(state.needs_worker(), "the results outlast the jump");
}

#[test]
fn kube_scheduler_opens_in_the_scene_but_a_first_fit_baseline_does_not() {
    let policies = ["first-fit-fifo", "kube-scheduler"].map(|name| TogglePolicy(name.into()));
    let mut state = after(&source(&JOBS), &[&policies[..], &[Run]].concat());
    let results = results(&state);
    assert!(
        results.cautions.iter().any(|words| words.contains("as soon as it is bound")),
        "{:?}",
        results.cautions
    );
    let variant = |name: &str| results.tables[0].rows[1..].iter().position(|row| row[0] == name).unwrap();
    let (baseline, kube) = (variant("first-fit-fifo"), variant("kube-scheduler"));
    let mut open = |variant| state.apply(&Open { variant, micros: 120_000_000, job: None }, "", AsGiven);
    assert!(open(baseline).is_err());
    let Ok(Some(Effect::Open { source, .. })) = open(kube) else { panic!() };
    let world = source.world().unwrap();
    assert_eq!(&*world.policy().name, "kube-scheduler");
    assert!(world.counts().running > 0);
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
    assert_eq!(results.tables[0].rows.last().unwrap()[..2], ["first-fit-fifo", "1800.0"]);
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
fn a_click_beside_a_short_spike_finds_its_moment_and_its_curve() {
    let results = results(&after(&source(&[JOBS[0], JOBS[1], JOBS[2], [4_000_000, 60, 1, 60, 1]]), &[Run]));
    let pointed = |value| results.plots[0].pointed_peak(1, 0.004, 0.005, value).unwrap();
    let secs = pointed(2.0).1 * results.until_micros as f64 / 1e6;
    assert!((120.0..600.0).contains(&secs), "two jobs wait at {secs}");
    assert_eq!([pointed(2.0).0, pointed(1.0).0], [0, 1]);
    assert_eq!(results.plots[1].peak_near(0, 0.5, 0.0), None, "means have no peaks");
}

#[test]
fn work_that_time_limits_cut_off_is_reported_for_the_variants_that_lose_it() {
    // Job 1 loses 3 × 400 of the 3,000 requested CPU-seconds.
    let source = source(&[[0, 600, 3, 200, 1], JOBS[1]]);
    let cut_off = "1 job hit its time limit; 40% of the CPU-hours never ran.";
    assert_eq!(results(&after(&source, &[ToEnd])).cautions, [cut_off]);
    assert_eq!(results(&after(&source, &[Run])).cautions[0], cut_off);
    let parts = results(&after(&source, &[Workloads(2), Run]));
    assert_eq!(parts.cautions[0], cut_off.replace("job", "job across 2 parts"));
    let mixed = results(&after(&source, &[ToggleLimits("exact".into()), Run]));
    let (first, second) = (&mixed.cautions[0], &mixed.cautions[1]);
    assert!(first.starts_with("With ") && first.ends_with(cut_off) && !first.contains("exact"), "{first}");
    assert!(second.starts_with("These results cover only 1 workload"), "{second}");
}

#[test]
fn utilization_names_its_resource() {
    let mut source = RunSource::yard(None, 1);
    source.scenario.workload = WorkloadSource::Generate { name: "yard".into(), jobs: 20, seed: 1 };
    let single = results(&after(&source, &[ToEnd]));
    let labels: Vec<&str> = single.tables[0].rows.iter().map(|row| &*row[0]).collect();
    assert_eq!(labels[8..10], ["CPU utilization, %", "GPU utilization, %"]);
    let several = results(&after(&source, &[Workloads(1), Run]));
    assert_eq!([&several.tables[7].title, &several.tables[8].title], ["CPU utilization", "GPU utilization"]);
    assert_eq!(several.tables[9].title, "Fragmentation");
    let sizes = &several.tables[10].rows;
    assert!(sizes.iter().any(|row| row[0] == "1 GPU"), "{sizes:?}");
}

#[test]
fn waits_are_broken_down_by_job_size_from_small_to_large() {
    let results = results(&after(&source(&JOBS), &[Run]));
    let sizes = results.tables.iter().find(|table| table.title == "Wait by job size").unwrap();
    assert_eq!(sizes.rows[1..], [["1 CPU", "1", "780.0", "0.0"], ["3–4 CPUs", "2", "270.0", "270.0"]]);
}

#[test]
fn a_links_plan_slices_a_mix_unless_it_asks_for_seeds() {
    let cluster = switchyard_controls::scenes::Scene::Inference.plan().unwrap();
    let subject = Subject::of(&RunSource::planned(&cluster, &PlanFiles::default()).unwrap());
    let plan = Plan::clamped("fcfs,easy", "as-given", 3);
    assert_eq!(subject.request(&plan).replicates.slices, Some(3));
    assert!(subject.request(&Plan { reseeds_mix: true, ..plan }).replicates.seeds.is_some());
}
