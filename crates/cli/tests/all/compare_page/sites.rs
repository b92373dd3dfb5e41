//! Tests that imported files run as they do in `replay`: in the scene, after a late start, in the report
//! and when exported.

use std::fs;

use serde_json::json;
use switchyard_controls::intent::{CompareIntent, File, FleetChoice};
use switchyard_inputs::input_file::InputFile;
use switchyard_model::{FleetSpec, NodeId, Resources, SimDuration, SimTime};
use switchyard_runs::import::Import;
use switchyard_runs::run_source::RunSource;
use switchyard_sim::{Command, World};
use switchyard_view::export::Export;

use super::Saved;

const CONF: &str = "ClusterName=t\nSelectType=select/cons_tres\nGresTypes=gpu\nLicenses=cad:99\nNodeName=n[1-4] CPUs=4 Gres=gpu\n\
    PartitionName=low Nodes=ALL Default=YES\nPartitionName=high Nodes=ALL\n";

fn jobs() -> String {
    let job = |n: usize| {
        let class = ["low", "low", "high"][n % 3];
        json!({
            "id": n + 1, "submit_s": 500 + n * 7, "runtime_s": 20 + n * 37 % 60, "limit_s": 120, "nodes": 1 + n % 4 / 2,
            "each": {"cpus": 1 + n % 2, "gpus": 1, "memory_mib": 0}, "user": format!("u{}", n % 2), "account": "lab",
            "terms": {"partition": class, "qos": class, "licences": [{"name": "cad", "count": 1}]},
        })
    };
    format!(r#"{{"format": "switchyard-jobs", "jobs": {}}}"#, json!((0..12).map(job).collect::<Vec<_>>()))
}

pub(super) fn picked(files: &[(&str, &str)], choice: FleetChoice) -> RunSource {
    let mut import = Import::default();
    import.add(files.iter().map(|(name, text)| InputFile::new(name, text.as_bytes())).collect());
    import.read_at_once();
    import.source(choice, 1).unwrap_or_else(|| panic!("{:?}", import.entries()))
}

fn described(conf: &str, beside: &[(&str, &str)]) -> RunSource {
    picked(&[&[("slurm.conf", conf), ("jobs.json", &jobs())], beside].concat(), FleetChoice::Described)
}

fn sorted(table: &str) -> Vec<String> {
    let mut rows: Vec<_> = table.lines().map(str::to_owned).collect();
    rows.sort();
    rows
}

fn starts(source: &RunSource) -> Vec<String> {
    let mut world = source.world().unwrap();
    while !world.is_done() {
        assert!(world.now() < SimTime::from_secs(3_000));
        world.run_until(world.now() + SimDuration::from_secs(20), u64::MAX);
    }
    assert!(world.violations().is_empty());
    sorted(
        &String::from_utf8(
            Export::of(&source.clone().prepared().unwrap(), &world).bytes(File::Starts, None).unwrap(),
        )
        .unwrap(),
    )
}

fn assert_export_repeats(mut saved: Saved, source: &RunSource) {
    let pass = |world: &mut World| world.run_until(world.now() + SimDuration::from_secs(40), u64::MAX);
    let mut world = source.world().unwrap();
    pass(&mut world);
    world.apply(Command::CrashNode(NodeId(0))).unwrap();
    pass(&mut world);
    let export = Export::of(&source.clone().prepared().unwrap(), &world);
    for file in [File::Scenario, File::Jobs] {
        fs::write(saved.folder.join(export.name(file)), export.bytes(file, None).unwrap()).unwrap();
    }
    saved.finished.command = export.command();
    assert!(saved.shell("--json").contains(&export.digest));
}

fn assert_as_replay(test: &str, conf: &str, beside: &[(&str, &str)]) {
    let source = described(conf, beside);
    let saved = Saved::of(&format!("page-site-{test}"), &source, &[CompareIntent::ToEnd]);
    saved.shell("--starts cli.csv");
    let wanted = sorted(&saved.read("cli.csv"));
    assert_ne!(starts(&described(CONF, &[])), wanted, "the feature has to matter");
    assert_eq!(starts(&source), wanted);
    assert_eq!(sorted(&saved.read("switchyard-starts-slurm-conf.csv")), wanted);
    let mut late = source.clone();
    late.from = Some(SimTime::from_secs(65));
    assert_eq!(starts(&late), wanted);
    assert_export_repeats(saved, &late);
}

#[test]
fn partitions() {
    assert_as_replay("partitions", &CONF.replace("low Nodes=ALL", "low Nodes=n[3-4]"), &[]);
}

#[test]
fn licenses() {
    assert_as_replay("licences", &CONF.replace("cad:99", "cad:2"), &[]);
}

#[test]
fn preemption() {
    let conf = format!(
        "{} PriorityTier=2\nPreemptType=preempt/partition_prio\nPreemptMode=REQUEUE\n",
        CONF.trim_end()
    );
    assert_as_replay("preemption", &conf, &[]);
}

#[test]
fn qos_levels() {
    let site = r#"{"qos": [{"name": "low"}, {"name": "high", "priority": 9}]}"#;
    assert_as_replay(
        "qos",
        &format!("{CONF}PriorityType=priority/multifactor\nPriorityWeightQOS=1000\n"),
        &[("site.json", site)],
    );
}

#[test]
fn limits() {
    assert_as_replay(
        "limits",
        CONF,
        &[("site.json", r#"{"associations": [{"account": "lab", "limits": {"jobs": 2}}]}"#)],
    );
}

#[test]
fn reservations() {
    let site = json!({"reservations": [{"name": "repair", "start": SimTime::from_secs(50), "end": SimTime::from_secs(200), "nodes": [0, 1]}]});
    assert_as_replay("reservations", CONF, &[("site.json", &site.to_string())]);
}

#[test]
fn gres_conf() {
    assert_as_replay("gres", CONF, &[("gres.conf", "NodeName=n[1-4] Name=gpu File=/dev/nvidia[0-3]\n")]);
}

#[test]
fn includes() {
    assert_as_replay(
        "include",
        &format!("Include more.conf\n{CONF}"),
        &[("more.conf", "NodeName=m1 CPUs=4 Gres=gpu:2\n")],
    );
}

#[test]
fn topology() {
    let switches = "SwitchName=a Nodes=n[1,3]\nSwitchName=b Nodes=n[2,4]\nSwitchName=top Switches=a,b\n";
    assert_as_replay(
        "topology",
        &format!("{CONF}TopologyPlugin=topology/tree\n"),
        &[("topology.conf", switches)],
    );
}

#[test]
fn a_fleet_file() {
    let fleet = json!(FleetSpec::uniform("f", 3, Resources { cpus: 4, gpus: 2, memory_mib: 64 }));
    assert_as_replay("fleet", CONF, &[("fleet.json", &fleet.to_string())]);
}

#[test]
fn other_policies_keep_the_site() {
    let source = described(&CONF.replace("cad:99", "cad:2"), &[]);
    Saved::of("page-site-policies", &source, &[CompareIntent::Run]).assert_same_figures();
}

#[test]
fn a_snapshot_and_a_scaled_trace_are_exported_whole() {
    let snapshot =
        fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../../traces/snapshots/example.txt"))
            .unwrap();
    for (text, choice) in [(snapshot, FleetChoice::Now), (jobs(), FleetChoice::Yard)] {
        let source = picked(&[("a.txt", &text)], choice);
        assert_export_repeats(Saved::of("page-site-exported", &source, &[CompareIntent::ToEnd]), &source);
    }
}
