//! The command behind Side by side gives the numbers of its strip.

use std::fs;
use std::path::Path;

use serde_json::Value;
use switchyard_controls::findings::{Findings, Question, Survey};
use switchyard_controls::intent::FleetChoice;
use switchyard_controls::scenes::side_by_side::examples::ExampleRun;
use switchyard_runs::cluster_builder::PlanFiles;
use switchyard_runs::run_source::RunSource;
use switchyard_settings::cluster_plan::ClusterPlan;
use switchyard_settings::table;
use switchyard_sim::WorkloadSource;
use switchyard_test_data::trace_path;

use super::shell;
use super::sites::picked;

fn pair(sides: [&str; 2]) -> Question {
    Question::Changes(sides.map(str::to_owned).into())
}

/// The findings, and what their command prints as JSON.
fn both(test: &str, source: &RunSource, question: &Question) -> (Findings, Value) {
    let findings = Survey::new(source, question).unwrap().finish().unwrap();
    let folder = crate::common::scratch(test);
    fs::create_dir_all(&folder).unwrap();
    source.files().for_each(|file| fs::write(folder.join(&*file.name), &file.bytes).unwrap());
    let printed = shell(&folder, &format!("{} --json", findings.command));
    (findings, serde_json::from_str(&printed).unwrap())
}

fn is_close(printed: &Value, shown: f64) -> bool {
    (printed.as_f64().unwrap() - shown).abs() < 1e-6
}

/// Each side of each row is one of the command's policies, with the same wait on every workload.
fn assert_same_waits(test: &str, source: &RunSource, question: &Question) -> Findings {
    let (findings, json) = both(test, source, question);
    for (row, side) in findings.rows.iter().flat_map(|row| [(row, 0), (row, 1)]) {
        let shown = &row.workloads[usize::from(findings.is_sliced)..];
        assert!(shown.len() >= 10 && shown.iter().any(|waits| waits.secs[side] > 0.0));
        let is_same = |runs: &[Value]| {
            runs.iter().zip(shown).all(|(run, waits)| is_close(&run["mean_wait_s"], waits.secs[side]))
        };
        assert!(
            json["runs"].as_array().unwrap().chunks_exact(shown.len()).any(is_same),
            "{} in {}",
            row.sides[side],
            findings.command
        );
    }
    findings
}

fn short_example() -> RunSource {
    let mut source = ExampleRun::named("backfill").unwrap().source();
    source.scenario.workload = WorkloadSource::Generate { name: "yard".into(), jobs: 60, seed: 0 };
    source
}

fn own_cluster() -> RunSource {
    let conf = "ClusterName=t\nSelectType=select/cons_tres\nPriorityType=priority/multifactor\nPriorityWeightAge=500000\n\
        NodeName=n[1-4] CPUs=4\nPartitionName=all Nodes=ALL Default=YES\n";
    let row = |n: u32| {
        format!(
            "{n} {} 5 {} {2} -1 -1 {2} 1800 -1 1 {3} 1 -1 -1 -1 -1 -1\n",
            n * 200,
            60 + n * 331 % 900,
            1 + n * 7 % 16,
            n % 3
        )
    };
    picked(
        &[("slurm.conf", conf), ("jobs.swf", &(1..=120).map(row).collect::<String>())],
        FleetChoice::Described,
    )
}

#[test]
fn a_pair_and_the_levers_of_an_example() {
    let findings =
        assert_same_waits("findings-pair", &short_example(), &pair(["current+backfill=off", "kueue"]));
    assert!(
        findings.command.contains("--load '95%gpu'") && findings.command.contains("--seeds 0..10"),
        "{}",
        findings.command
    );
    assert_same_waits("findings-levers", &short_example(), &Question::Levers("current".to_owned()));
}

#[test]
fn the_levers_of_a_slurm_conf_on_slices_of_its_trace() {
    let findings =
        assert_same_waits("findings-site", &own_cluster(), &Question::Levers("current".to_owned()));
    assert!(findings.is_sliced && findings.rows.len() == 6);
    assert!(findings.fit.contains("poor") && !findings.caution.is_empty(), "{}", findings.fit);
}

#[test]
fn a_side_replaces_a_weight_of_a_planned_cluster() {
    let mut plan = ClusterPlan::default();
    for (setting, value) in [
        (&table::NODES, "2"),
        (&table::LOAD, "40"),
        (&table::POLICY, "multifactor-strict"),
        (&table::WEIGHT_SIZE, "7"),
    ] {
        plan.set(setting, value).unwrap();
    }
    let source = RunSource::planned(&plan, &PlanFiles::default()).unwrap();
    let mut survey = Survey::new(&source, &pair(["current", "current+weight-size=100000"])).unwrap();
    // A mix has thousands of jobs, so this only checks its second seed.
    survey.step().unwrap();
    let findings = survey.step().unwrap();
    let command = findings.command.replace("--seeds 56..66", "--seeds 57") + " --json";
    let json: Value = serde_json::from_str(&shell(Path::new("."), &command)).unwrap();
    let secs = findings.rows[0].workloads[1].secs;
    assert!((0..2).all(|side| is_close(&json["runs"][side]["mean_wait_s"], secs[side])), "{command}");
}

#[test]
fn a_changed_cluster_or_a_script_is_a_what_if() {
    for (source, right) in [
        (short_example(), "current with nodes=+4"),
        (short_example(), "easy-machine with script=fn priority(job) { -job.limit_minutes }"),
        (own_cluster(), "current with nodes=+2"),
    ] {
        let (findings, json) = both("findings-what-if", &source, &pair(["current", right]));
        let bar = json["bars"].as_array().unwrap().iter().find(|bar| bar["metric"] == "mean_wait_s").unwrap();
        let secs = findings.rows[0].total.as_ref().unwrap().secs;
        assert!((0..2).all(|side| is_close(&bar["values"][side], secs[side])), "{secs:?} in {bar}");
    }
}

/// The page says so next to generated workloads, on which they make waits longer.
#[test]
#[ignore = "needs KTH-SP2-1996-2.1-cln.swf"]
fn exact_limits_shorten_the_waits_of_kth() {
    let trace = switchyard_format::quoted(&trace_path("KTH-SP2-1996-2.1-cln.swf"));
    let policies = "multifactor-v01-easy,multifactor-v01-easy+limits=exact";
    let printed = shell(
        Path::new("."),
        &format!("switchyard compare {trace} --procs 100 --overrun extend --policies {policies}"),
    );
    // The trace doesn't record the site's limits, so the numbers come without a winner.
    assert!(printed.contains("No policy can be named the winner"), "{printed}");
    assert!(printed.contains("limits=as-given   117.0") && printed.contains("102.9   −14.0"), "{printed}");
}
