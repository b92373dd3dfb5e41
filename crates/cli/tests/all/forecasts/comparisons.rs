//! Replays of dumps count what forecasts count, and name what they leave out.

use serde_json::{Value, json};

use crate::common::{figures, lines_with, switchyard};
use crate::forecasts::dumps::{claiming, devices, dump, ended, gpus, node, saved, with};

const POLICIES: [&str; 4] = ["kube-scheduler", "first-fit-fifo", "first-fit-preempt", "easy"];

/// The makespan under each policy, to the nearest hour.
fn makespans(args: &[&str]) -> [u64; 4] {
    POLICIES.map(|policy| {
        let makespan = &figures(&[&["replay", "--policy", policy], args].concat())["makespan_s"];
        (makespan.as_f64().unwrap() / 3600.0).round() as u64
    })
}

#[test]
fn every_policy_counts_each_extended_resource() {
    for name in ["nvidia.com/gpu", "nvidia.com/a100", "rdma/ib"] {
        let has = with(json!({"nvidia.com/mig-1g.10gb": 7, "koordinator.sh/gpu": 100}), json!({name: 1}));
        let path = dump(&[node("n1", has), ended("a", json!({name: 1})), ended("b", json!({name: 1}))]);
        assert_eq!(makespans(&[&path]), [2; 4], "{name}");
    }
}

#[test]
fn resource_claims_are_counted_or_named_next_to_the_results() {
    let items = [node("n1", json!({})), claiming(ended("a", json!({}))), claiming(ended("b", json!({})))];
    assert_eq!(makespans(&[&dump(&[&items[..], &devices("n1", 1)].concat())]), [2; 4]);
    let path = dump(&items);
    let compare = ["compare", &path, "--policies", "kube-scheduler,easy"];
    let text = switchyard(&compare).out.split_whitespace().collect::<Vec<_>>().join(" ");
    let json = figures(&compare);
    let omitted = json["not_modeled"][0].as_str().unwrap();
    insta::assert_snapshot!(omitted.split_once(": ").unwrap().1, @"not modeled: resource claims (pods affected: 2). Add the output of `kubectl get resourceslices,deviceclasses,resourceclaims,resourceclaimtemplates -A -o json`.");
    assert!(text.contains(omitted) && json["caution"].as_str().unwrap().contains(omitted), "{text}\n{json}");
}

#[test]
fn pods_get_the_gpu_model_that_their_job_requests() {
    let job = |id: u32| json!({"id": id, "submit_s": 0, "runtime_s": 3600, "nodes": 1, "each": {"cpus": 1, "gpus": 1}, "terms": {"gpu_models": ["a100"]}});
    let class = |name: &str, gpus: u32, more: Value| {
        with(json!({"name": name, "count": 1, "nodes_per_rack": 1, "node": {"cpus": 8, "gpus": gpus}}), more)
    };
    let apart = vec![class("a", 1, json!({"gpu_model": "a100"})), class("t", 4, json!({"gpu_model": "t4"}))];
    let mixed = vec![class("m", 4, json!({"gpu_model": "t4", "resources": {"gpu:a100": 1}}))];
    for classes in [apart, mixed] {
        let trace = json!({"format": "switchyard-jobs", "fleet": {"name": "f", "classes": classes}, "jobs": [job(1), job(2)]});
        assert_eq!(makespans(&[&saved(&trace.to_string())]), [2; 4]);
    }
}

#[test]
fn older_gang_labels_make_one_job() {
    for key in [
        "pod-group.scheduling.sigs.k8s.io/name",
        "pod-group.scheduling.sigs.k8s.io",
        "gang.scheduling.koordinator.sh/name",
    ] {
        let member = |name| with(ended(name, gpus(1)), json!({"metadata": {"labels": {key: "g"}}}));
        let path = dump(&[node("n1", gpus(8)), member("a"), member("b")]);
        assert_eq!(figures(&["replay", &path, "--policy", "K0"])["jobs"], 1, "{key}");
    }
}

#[test]
fn a_scheduler_configuration_can_be_among_documents_and_have_large_weights() {
    let manifest = "apiVersion: v1\nkind: ServiceAccount\n---\napiVersion: v1\nkind: ConfigMap\ndata:\n  config.yaml: |\n    \
        kind: KubeSchedulerConfiguration\n    profiles:\n    - plugins: {score: {enabled: [{name: NodeAffinity, weight: WEIGHT}]}}\n---\n";
    let weights = |weight: &str| {
        let read = switchyard_site::kubernetes::read_scheduler_configuration(
            "f",
            &manifest.replace("WEIGHT", weight),
            "",
        );
        read.map(|(profile, notes)| (profile.weights, notes.len())).unwrap()
    };
    assert_eq!(weights("14631"), ([3, 14_631, 1, 2, 2, 1, 1], 0));
    assert_eq!(weights("161051"), ([1, 53_684, 1, 1, 1, 1, 1], 1));
}

#[test]
fn inspect_describes_a_dump() {
    let path =
        dump(&[node("n1", gpus(8)), ended("a", gpus(1)), crate::forecasts::dumps::pending("b", gpus(2))]);
    let found = figures(&["inspect", &path]);
    assert_eq!(
        [&found["kind"], &found["nodes"], &found["ended"], &found["pending"]],
        [&json!("kubernetes"), &json!(1), &json!(1), &json!(1)]
    );
    assert_eq!([&found["allocatable"]["nvidia.com/gpu"], &found["waiting"]["nvidia.com/gpu"]], [8, 2]);
    insta::assert_snapshot!(lines_with(&switchyard(&["inspect", &path]).out, "pending"), @"
    pods               0 running, 1 pending, 1 ended
    resource        allocatable    running    pending
    ");
}
