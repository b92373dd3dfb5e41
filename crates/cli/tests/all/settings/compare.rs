//! The command, the library and the page's report give equal results, for every setting.
#![cfg(unix)]

use switchyard::Simulation;
use switchyard_controls::intent::{CompareIntent, FleetChoice};
use switchyard_inputs::input_file::InputFile;

use super::*;
use crate::common::sentences_with;
use crate::compare_page::Saved;

const TRACE: &str = "trace.csv";
const MIX_KEYS: [&str; 4] = ["mix", "load", "run-nodes", "run-days"];

/// Enough work for two teams to keep four nodes busy for most of a day.
fn trace() -> String {
    let row = |job: usize| {
        // A few jobs are short enough for the partition in site.json.
        let (runtime, (nodes, gpus)) = (
            if job.is_multiple_of(7) { 100 } else { 900 + job * 977 % 6_000 },
            [(1, 1), (2, 8), (1, 4), (1, 2), (1, 8)][job % 5],
        );
        format!(
            "{},{runtime},{},{nodes},1,{gpus},{}\n",
            job * 150,
            runtime * (2 + job % 3),
            ["a", "b"][job % 2]
        )
    };
    "submit,runtime,limit,nodes,cpus,gpus,account\n".to_owned() + &(0..60).map(row).collect::<String>()
}

fn opened(files: &[(&str, &str)]) -> Import {
    let mut import = Import::default();
    import
        .add(files.iter().map(|(name, text)| InputFile::unexamined(name, text.as_bytes().into())).collect());
    import.read_at_once();
    import
}

/// The results of the run that the form describes, unless the form has no place for the setting.
fn on_page(setting: &Setting, given: &Assignments, has_trace: bool) -> Option<Saved> {
    // In the form, a trace keeps its own load, and its own kind of node unless there is hardware.
    if !setting.supports(FrontEnd::Page) || has_trace && ["load", "cpus", "gpus"].contains(&setting.key) {
        return None;
    }
    let import = if has_trace { opened(&[(TRACE, &trace())]) } else { Import::default() };
    let mut builder = ClusterBuilder::new(&RunSource::small_cluster(), 32, &import);
    for (key, value) in given {
        builder.set(key, if *key == "script" { setting.example } else { value }).unwrap();
    }
    Some(Saved::of(
        &format!("compare-{setting}-{has_trace}"),
        &builder.source().unwrap(),
        &[CompareIntent::Run],
    ))
}

/// Says which front ends differ from the command.
fn differences(folder: &Folder, setting: &Setting, has_trace: bool, mut given: Assignments) -> Vec<String> {
    given.retain(|(key, _)| !has_trace || !MIX_KEYS.contains(key) || *key == setting.key && *key != "mix");
    // Only a live cluster has NICs that can fail.
    let mut shared: Vec<_> = given.iter().copied().filter(|(key, _)| *key != "nic-failover").collect();
    let (_, policy) = shared.remove(shared.iter().position(|(key, _)| *key == "policy").unwrap());
    let policies = format!("{policy},{policy}+limits=padded:3");
    // The copies with the script come after the plain policies.
    let row = if setting.key == "script" { 2 } else { 0 };
    let jobs = if has_trace { TRACE } else { "" };
    let expected =
        folder.json(&format!("compare {jobs} {} --policies {policies}", flags(&shared)))["runs"][row].take();
    let is_expected = |key: &str, value: Option<f64>| match value.zip(expected[key].as_f64()) {
        // Reading a number from JSON may change its last digit.
        Some((value, expected)) => (value - expected).abs() <= 1e-12 * expected.abs(),
        None => value == expected[key].as_f64(),
    };

    let mut library = Simulation::new().set("policies", policies).set("trace", has_trace.then_some(TRACE));
    library = FILES.iter().fold(library.file(TRACE, trace().into_bytes()), |library, (name, text)| {
        library.file(name, text.as_bytes())
    });
    let runs =
        shared.iter().fold(library, |library, (key, value)| library.set(key, *value)).compare().unwrap().runs;
    let runs = serde_json::to_value(runs).unwrap();
    let columns = [("mean_wait_s", "mean_pending_s"), ("jobs", "jobs"), ("backfilled", "backfilled")];
    let mut agree = vec![(
        "the library",
        columns.iter().all(|(key, column)| is_expected(key, runs[column][row].as_f64())),
    )];

    if let Some(saved) = on_page(setting, &given, has_trace) {
        let csv = saved.read("switchyard-metrics.csv");
        let mut cells = csv.lines().next().unwrap().split(',').zip(csv.lines().last().unwrap().split(','));
        agree.push((
            "the page",
            cells.all(|(key, cell)| expected.get(key).is_none() || is_expected(key, cell.parse().ok())),
        ));
        let line = format!("{} --json || echo null", saved.finished.command);
        let copied: Value = serde_json::from_str(&crate::compare_page::shell(&saved.folder, &line)).unwrap();
        let wait = copied["runs"].as_array().and_then(|runs| runs.last()?["mean_wait_s"].as_f64());
        agree.push(("the page's command", is_expected("mean_wait_s", wait)));
    }
    let jobs = if has_trace { "a trace" } else { "generated jobs" };
    agree
        .into_iter()
        .filter(|(_, agrees)| !agrees)
        .map(|(front_end, _)| format!("{setting} on {jobs} in {front_end}"))
        .collect()
}

/// The sample's replay is exact, however many parts it is compared in.
fn assert_sample_fits() {
    let read = |name| {
        fs::read_to_string(format!("{}/../../traces/sample/{name}", env!("CARGO_MANIFEST_DIR"))).unwrap()
    };
    let import = opened(&[("jobs.txt", &read("jobs.txt")), ("slurm.conf", &read("slurm.conf"))]);
    let source = import.source(FleetChoice::Described, 0).unwrap();
    let saved = Saved::of("compare-fit", &source, &[CompareIntent::Workloads(30), CompareIntent::Run]);
    insta::assert_snapshot!(sentences_with(&saved.shell(""), "waits match"), @"Recorded and replayed waits under slurm-conf The waits match because Switchyard generated this sample.");
    insta::assert_snapshot!(sentences_with(&saved.finished.results.headline, "sample"), @"Switchyard generated this sample, so it can't show how accurate a replay is.");
}

#[test]
fn every_setting_compares_equally_in_the_command_the_library_and_the_page() {
    let folder = Folder::new("compare");
    fs::write(folder.0.join(TRACE), trace()).unwrap();
    assert_sample_fits();
    let mut found = Vec::new();
    for setting in Setting::all() {
        let mut given = with_example(setting);
        if setting.key == "team" {
            // Every account in a trace needs a queue.
            *given.last_mut().unwrap() = ("team", "a=16+0,b=16");
        }
        found.extend(differences(&folder, setting, false, given.clone()));
        // The trace needs GPUs, which `procs` doesn't provide.
        if setting.key != "procs" {
            given.retain(|(key, _)| *key != "stop-after" || setting.key == "stop-after");
            found.extend(differences(&folder, setting, true, given));
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}
