//! An answer names the setting, volume or device that decides, rather than its symptom.

use serde_json::{Value, json};

use super::diagnoses::{event, refuse};
use super::{EARLIER, Job, NOW, SCHEDULERS, Scheduler, about, ask, node, object};
use crate::Answer;

const FULL: &str = "0/1 nodes are unavailable: 1 Insufficient nvidia.com/gpu.";
const PLAIN: &str = "enqueue, allocate";
const PREEMPT: &str = "enqueue, allocate, preempt";
const GANG: &str = "{name: gang}";
const LENIENT_GANG: &str = "{name: gang, enablePreemptable: false}";

/// Volcano's ConfigMap, as a manifest.
fn manifest(actions: &str, plugin: &str) -> Value {
    let text = format!(
        "actions: {actions}\ntiers:\n- plugins: [{{name: priority}}, {plugin}, {{name: predicates}}]\n"
    );
    json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "volcano"}, "data": {"volcano-scheduler.conf": text}})
}

fn dumped(actions: &str, plugin: &str) -> Value {
    let mut map = manifest(actions, plugin);
    map["metadata"]["creationTimestamp"] = EARLIER.into();
    map
}

/// Asks about a job of this priority and size, while one of priority 0 fills the node.
fn behind_sweep(priority: i32, gpus: u32, message: &str, configurations: &[Value]) -> Answer {
    let mut class = object("scheduling.k8s.io/v1", "PriorityClass", "own", Value::Null);
    class["value"] = priority.into();
    let mut job = Scheduler::Volcano.job("train", gpus);
    job.group["spec"]["priorityClassName"] = "own".into();
    refuse(&mut job, message);
    let jobs = [Scheduler::Volcano.job("sweep", 4).on("g1"), job];
    ask(&Scheduler::Volcano.read(&jobs, &[&[node("g1"), class], configurations].concat()), &about("train"))
}

#[test]
fn volcano_names_what_prevents_a_preemption() {
    for (priority, gpus, actions, plugin, expected) in [
        (9, 4, PLAIN, LENIENT_GANG, [true, false]),
        (9, 4, PREEMPT, GANG, [false, true]),
        (9, 4, PLAIN, GANG, [true, true]),
        (0, 4, PLAIN, GANG, [false, false]),
        (9, 8, PLAIN, GANG, [false, false]),
    ] {
        let Answer { headline, summary, .. } = behind_sweep(priority, gpus, FULL, &[dumped(actions, plugin)]);
        let named = ["don't include preempt", "gang plugin protects"].map(|cause| summary[1].contains(cause));
        assert_eq!(named, expected, "{headline}");
        assert_eq!(headline.contains("enablePreemptable"), expected[1], "{headline}");
        assert!(!headline.contains("emptiest"), "{headline}");
    }
}

#[test]
fn volcano_names_the_missing_gang_plugin() {
    let mut others = vec![node("g1"), node("g2"), dumped(PLAIN, "{name: drf}")];
    let jobs = [("left", "g1"), ("right", "g2")].map(|(name, node)| {
        let mut job = Scheduler::Volcano.job(name, 4);
        job.group["spec"]["minMember"] = 2.into();
        let Job { mut pod, .. } = job.clone().on(node);
        pod["metadata"]["name"] = format!("{name}-1").into();
        others.push(pod);
        job
    });
    let Answer { headline, summary, .. } = ask(&Scheduler::Volcano.read(&jobs, &others), &about("left"));
    assert!(summary[1].starts_with("The gang plugin"), "{headline}");
    for part in ["gang plugin isn't enabled", "1 of the 2 pods", "happened to ml/right"] {
        assert!(headline.contains(part), "{headline}");
    }
}

#[test]
fn a_changed_configuration_outdates_the_messages_that_it_can_affect() {
    let [old, live, new] =
        [dumped(PLAIN, LENIENT_GANG), dumped(PREEMPT, LENIENT_GANG), manifest(PREEMPT, LENIENT_GANG)];
    let volume = "0/1 nodes are unavailable: 1 node(s) had volume node affinity conflict.";
    for (files, message, has_time) in [
        (vec![&old, &new], FULL, true),
        (vec![&old, &live], FULL, true),
        (vec![&new], FULL, true),
        (vec![&live], FULL, false),
        (vec![&live, &new], FULL, false),
        (vec![&new, &live], FULL, false),
        (vec![&old, &new], volume, false),
    ] {
        let files: Vec<Value> = files.into_iter().cloned().collect();
        let answer = behind_sweep(9, 4, message, &files);
        assert_eq!(answer.rows[0].start.about.at().is_some(), has_time, "{files:?}: {}", answer.headline);
        assert_eq!(answer.summary[0] == "Job ml/train should preempt other jobs.", has_time);
    }
}

#[test]
fn a_volumes_node_affinity_is_not_blamed_on_the_pod() {
    let message = "0/2 nodes are available: 1 Insufficient nvidia.com/gpu, 1 node(s) didn't match PersistentVolume's node affinity.";
    let answer = |scheduler: Scheduler, host: &str, busy: &[&str]| {
        let rule = json!({"key": "kubernetes.io/hostname", "operator": "In", "values": [host]});
        let affinity =
            json!({"nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [rule]}]}}});
        let claim = object("v1", "PersistentVolumeClaim", "home", json!({"volumeName": "disk"}));
        let others = [node("g1"), node("g2"), claim, object("v1", "PersistentVolume", "disk", affinity)];
        let mut job = scheduler.job("train", 4);
        job.set("volumes", json!([{"name": "home", "persistentVolumeClaim": {"claimName": "home"}}]));
        if !busy.is_empty() {
            refuse(&mut job, message);
        }
        let jobs: Vec<Job> = busy.iter().map(|node| scheduler.job(node, 4).on(node)).chain([job]).collect();
        ask(&scheduler.read(&jobs, &others), &about("train"))
    };
    assert_eq!(answer(Scheduler::Kube, "g1", &["g1"]).rows[0].why, message);
    let full = answer(Scheduler::Kube, "g1", &["g1", "g2"]);
    assert_eq!(full.rows[0].why, "0/2 nodes are available: 2 Insufficient nvidia.com/gpu.");
    let headline = answer(Scheduler::Kube, "gone", &[]).headline;
    assert!(headline.contains("hostname=gone, which rules out "), "{headline}");
    for scheduler in SCHEDULERS {
        let headline = answer(scheduler, "gone", &[]).headline;
        assert!(
            headline.to_lowercase().contains("volume") && !headline.contains("nodeAffinity"),
            "{scheduler:?}: {headline}"
        );
    }
}

#[test]
fn all_of_hamis_latest_causes_are_quoted_instead_of_its_summary() {
    let mut events = [
        ("1 nodes CardInsufficientCore(g1)", EARLIER, false),
        ("1 nodes CardInsufficientMemory(g1)", NOW, true),
        ("1 nodes CardTypeMismatch(g2)", NOW, true),
        ("no available node, 2 nodes do not meet", NOW, false),
    ];
    for _ in 0..events.len() {
        let mut others = vec![node("g1"), node("g2")];
        others.extend(events.map(|(message, time, _)| {
            let mut event = event("FilteringFailed", message);
            event["lastTimestamp"] = time.into();
            event
        }));
        let mut job = Scheduler::Kube.job("train", 1);
        refuse(&mut job, "0/2 nodes are available: 2 NodeUnfitPod.");
        let headline = ask(&Scheduler::Kube.read(&[job], &others), &about("train")).headline;
        for (message, _, is_quoted) in events {
            assert_eq!(headline.contains(message), is_quoted, "{headline}");
        }
        events.rotate_left(1);
    }
}
