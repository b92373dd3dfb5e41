//! Snapshots, and Slurm's JSON as a trace.
//!
//! `files/` is what Slurm 22.05.8 printed about one test cluster within two seconds, at UTC+1. Users and paths are renamed, and
//! unused settings and JSON members are left out. The `made_up` files have the shapes of other releases, of a site
//! that uses every feature, and of Kubernetes.
#![allow(clippy::disallowed_methods)]

mod cases;
mod forms;
mod pods;
mod rules;
#[cfg(unix)]
mod script;

use switchyard_model::{JobSpec, Shape};
use switchyard_site::snapshot::ClusterSnapshot;

const FILES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/all/snapshot/files");

fn file(name: &str) -> String {
    std::fs::read_to_string(format!("{FILES}/{name}")).unwrap()
}

fn read(texts: &[&str]) -> ClusterSnapshot {
    let files: Vec<_> = texts.iter().map(|&text| ("f", text)).collect();
    let snapshot = ClusterSnapshot::read(&files, None).unwrap();
    rules::consistent(&snapshot);
    snapshot
}

fn read_files(names: &str) -> ClusterSnapshot {
    let texts: Vec<String> = names.split(' ').map(file).collect();
    read(&texts.iter().map(String::as_str).collect::<Vec<_>>())
}

fn spec<'s>(snapshot: &'s ClusterSnapshot, id: &str) -> &'s JobSpec {
    let id = snapshot.find(id)[0];
    &snapshot.jobs.iter().find(|job| job.spec.id == id).unwrap().spec
}

/// CPUs, GPUs and MiB that a job holds of each node, or asks for.
fn size(snapshot: &ClusterSnapshot, id: &str) -> String {
    let (spec, fleet) = (spec(snapshot, id), snapshot.fleet.build().unwrap());
    let Some(running) = snapshot.initial.running.iter().find(|one| one.job == spec.id) else {
        let (parts, each) = spec.shape.parts();
        let unit = if matches!(spec.shape, Shape::Nodes { .. }) { "nodes" } else { "tasks" };
        return format!("{parts} {unit} {}/{}/{}", each.cpus, each.gpus, each.memory_mib);
    };
    let shares = running.placement.0.iter().map(|share| {
        let slots: Vec<u32> = share.gpus.slots().collect();
        format!("{} {}/{slots:?}/{}", fleet.nodes()[share.node.index()].name, share.cpus, share.memory_mib)
    });
    shares.collect::<Vec<_>>().join(" + ")
}

fn held(snapshot: &ClusterSnapshot) -> Vec<&str> {
    snapshot.initial.held.iter().map(|job| &*snapshot.reported[job].id).collect()
}

fn waits_for<'s>(snapshot: &'s ClusterSnapshot, id: &str) -> Vec<&'s str> {
    spec(snapshot, id).terms.after.iter().map(|one| &*snapshot.reported[&one.job].id).collect()
}

fn out_of_service(snapshot: &ClusterSnapshot) -> Vec<(u32, bool, &str)> {
    snapshot.initial.unavailable.iter().map(|one| (one.node.0, one.down, &*one.reason)).collect()
}

#[track_caller]
fn assumes(snapshot: &ClusterSnapshot, words: &str) {
    assert!(snapshot.assumptions.iter().any(|one| one.contains(words)), "{:#?}", snapshot.assumptions);
}
