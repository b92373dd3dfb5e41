//! With a marker in every name of every kind of file, no link has the marker, and each opens as it was sent.
#![allow(clippy::unwrap_used)]

use std::assert_matches;

use serde_json::json;
use switchyard_actions::fragment::{SPEED, pairs};
use switchyard_actions::timeline::Timeline;
use switchyard_controls::intent::FleetChoice;
use switchyard_forecast::{Change, ChangeKind};
use switchyard_inputs::input_file::InputFile;
use switchyard_runs::import::Import;
use switchyard_runs::run_source::RunSource;
use switchyard_sim::Command;
use switchyard_test_data::{MARKER, marked};
use switchyard_view::cluster_builder::ClusterBuilder;

use crate::packing::inflate;
use crate::{Files, Link, Opening, Origin, Writer, report};

const SNAPSHOT: &str = "# switchyard-snapshot 1 Time=1773146400 Zone=+0000
[partitions]
PartitionName=@long Default=YES MaxTime=1-00:00:00 Nodes=@host[1-2] State=UP
[nodes]
NodeName=@host1 CPUAlloc=0 CPUTot=8 RealMemory=1000 State=IDLE
NodeName=@host2 CPUAlloc=0 CPUTot=8 RealMemory=1000 State=IDLE+DRAIN Reason=@ticket
[jobs]
JobId=2 JobName=@job UserId=@ann Account=@lab JobState=PENDING Reason=Resources TimeLimit=01:00:00 \
SubmitTime=1773141000 Partition=@long NumNodes=1 NumCPUs=8
[end]
";

/// Replaces each `@` with the marker.
fn mark(text: &str) -> String {
    text.replace('@', MARKER)
}

fn import(files: &[(&str, String)]) -> Import {
    let mut import = Import::default();
    import.add(
        files.iter().map(|(name, text)| InputFile::unexamined(&mark(name), text.as_bytes().into())).collect(),
    );
    import.read_at_once().unwrap();
    import
}

fn trace_and_conf() -> Import {
    import(&[("@jobs.txt", marked("sample/jobs.txt")), ("slurm.conf", marked("sample/slurm.conf"))])
}

/// Writes the link, searches it for the marker, and opens it with the same files.
fn send(link: &Link, import: &Import) -> Opening {
    let text = Writer::default().write(link).unwrap();
    for (key, value) in pairs(&text) {
        let value = if key == "z" { inflate(&value).unwrap() } else { value };
        assert!(!value.contains(MARKER), "{key}={value}");
    }
    let (link, files) = (Link::read(&text).unwrap(), Files::of(import, None));
    let source = link.origin.source(files).unwrap();
    let source = if source.is_loaded() { source } else { source.prepared().unwrap() };
    let mut opening = Opening::new(link, source, files).unwrap();
    while !opening.advance().unwrap() {}
    opening
}

fn link_to(source: &RunSource, import: &Import) -> Link {
    Link { origin: Origin::of(source, Files::of(import, None)).unwrap(), ..Link::default() }
}

#[test]
fn actions_on_a_trace_have_positions() {
    let import = trace_and_conf();
    let source = import.source(FleetChoice::Described, 16).unwrap().prepared().unwrap();
    let actions = json!([
        {"submit_job": {"nodes": 1, "runs": "1 h", "limit": "1 h", "gpus": 1, "gpu_model": "@h100", "user": "@user01",
            "account": "@vision", "partition": "@batch", "features": ["@ocean"]}},
        {"create_reservation": {"name": "demo", "start": "30 d", "end": "31 d", "nodes": ["n0"], "users": ["@user02"],
            "accounts": ["@climate"]}},
        {"drain": {"node": "n1", "reason": "ask @ann"}},
        {"set_script": "/* for @user02 */ fn priority(job) { #{ @vision: 2 }[job.team] ?? 0 }"},
    ]);
    let commands: Vec<Command> = serde_json::from_str(&mark(&actions.to_string())).unwrap();
    let mut time = Timeline::new(source.loaded_world().unwrap());
    commands.iter().for_each(|command| time.apply(command.clone(), "").unwrap());
    let mut link = link_to(&source, &import);
    link.set_course(&time, &source.scenario, None);
    link.finish(&time, None, SPEED, false);
    link.draft = Some(mark("fn priority(job) {\n  // 100% + more & \"@climate\""));

    let received = send(&link, &import).link;
    assert!(received.omits_script && received.draft.is_none());
    let received = received.acts.unwrap();
    let received: Vec<&Command> = received.iter().map(|act| &act.command).collect();
    assert_eq!(received[..2], Vec::from_iter(&commands[..2]));
    assert_matches!(received[2..], [Command::Drain { reason, .. }] if &**reason == "not shared");

    let scripts = link.without_scripts().1.concat();
    assert_eq!(link.origin.positions.names_in(&scripts), ["@climate", "@user02", "@vision"].map(mark));
    let whole = Link::read(&Writer::default().write_with_scripts(&link).unwrap()).unwrap();
    assert_eq!(whole.without_scripts().1.concat(), scripts);
    // A link that hasn't been opened yet is written as it was read.
    assert!(!Writer::default().write(&whole).unwrap().contains("z="));
    let summary = report(Some(&link.origin), time.world());
    assert!(summary.contains("Interventions: 4") && !summary.contains(MARKER), "{summary}");
}

#[test]
fn the_teams_of_a_form_have_positions() {
    let import = trace_and_conf();
    let mut builder = ClusterBuilder::new(&RunSource::small_cluster(), 16, &import);
    builder.set("teams", &mark("@vision:64,@climate:32:8,@language:16,@robotics:16")).unwrap();
    let source = builder.source().unwrap();
    let origin = Origin::of_plan(&source, Files::of(&import, None)).unwrap();
    let what_if = Some(mark("quota:@vision=16").parse().unwrap());
    let link = Link { origin, what_if, ..Link::default() };

    let opened = send(&link, &import);
    assert_eq!((opened.source.scenario, opened.link.what_if), (source.scenario, link.what_if));
}

#[test]
fn a_form_says_which_of_its_files_are_still_missing() {
    let both = trace_and_conf();
    let source = ClusterBuilder::new(&RunSource::small_cluster(), 16, &both).source().unwrap();
    let origin = Origin::of_plan(&source, Files::of(&both, None)).unwrap();
    let asked = |import: Import| origin.source(Files::of(&import, None)).err().unwrap();
    assert!(asked(Import::default()).starts_with("Drop the trace and the slurm.conf"));
    assert!(asked(import(&[("@jobs.txt", marked("sample/jobs.txt"))])).starts_with("The trace matches."));
}

#[test]
fn the_changes_of_a_forecast_have_positions() {
    let slurm =
        [(ChangeKind::Drain, "@host[1-2]"), (ChangeKind::Resume, "@host2"), (ChangeKind::Move, "2=@long")];
    let kubernetes = [(ChangeKind::Drain, "@gpu-1"), (ChangeKind::Cancel, "@climate/@ocean")];
    for (file, changes) in [
        (("@now.txt", mark(SNAPSHOT)), &slurm[..]),
        (("@dump.yaml", marked("snapshots/kueue.yaml")), &kubernetes),
    ] {
        let import = import(&[file]);
        let source = import.source(FleetChoice::Now, 2).unwrap();
        let mut link = link_to(&source, &import);
        link.forecast.changes = changes.iter().map(|&(kind, names)| Change(kind, mark(names))).collect();

        let received = send(&link, &import).link.forecast.changes;
        assert_eq!(received, link.forecast.changes);
        received.iter().for_each(|change| change.check(source.live().unwrap()).unwrap());
    }
}
