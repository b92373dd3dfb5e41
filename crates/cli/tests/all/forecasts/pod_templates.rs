//! What the API server and the webhooks do with a manifest, on the cluster of the `manifests` tests.

use serde_json::{Value, json};

use crate::common::switchyard;
use crate::forecasts::dumps::{gpus, pending, with};
use crate::forecasts::manifests::{
    file, headline, in_kai, in_kueue, job, kai, kueue, labeled, object, template, volcano, volcano_job,
};

const AT_ONCE: &str = "should start immediately";

/// The headlines of one pod with this `spec` under kube-scheduler, Kueue without a topology, Volcano and KAI.
fn headlines(spec: &Value, more: &[Value]) -> [String; 4] {
    let pod = with(template(8), json!({"spec": spec}));
    let for_kai = with(pod.clone(), json!({"spec": {"schedulerName": "kai-scheduler"}}));
    let mut flat = kueue(8, "main");
    flat[1]["spec"] = json!({});
    [
        ("new-0", Vec::new(), job(1, &pod)),
        ("new", flat, in_kueue(job(1, &pod))),
        ("new", volcano(), volcano_job(1, json!({"template": pod}))),
        ("new", kai(), in_kai(job(1, &for_kai))),
    ]
    .map(|(name, cluster, job)| headline(name, &[&cluster, more].concat(), &[job]))
}

fn runtime_class(scheduling: &Value) -> Value {
    with(object("node.k8s.io/v1", "RuntimeClass", "kata", Value::Null), json!({"scheduling": scheduling}))
}

#[test]
fn a_runtime_class_adds_its_node_selector_and_tolerations() {
    let spec = json!({"runtimeClassName": "kata"});
    let selective = runtime_class(&json!({"nodeSelector": {"kata": "true"}}));
    let tolerant = with(selective.clone(), json!({"scheduling": {"tolerations": [{"operator": "Exists"}]}}));
    let tainted = with(
        labeled(crate::forecasts::dumps::node("k0", gpus(8)), json!({"kata": "true"})),
        json!({"spec": {"taints": [{"key": "kata", "effect": "NoSchedule"}]}}),
    );
    for (more, starts) in [
        (vec![selective.clone()], false),
        (vec![selective.clone(), tainted.clone()], false),
        (vec![tolerant, tainted], true),
    ] {
        for said in headlines(&spec, &more) {
            assert_eq!(said.contains(AT_ONCE), starts, "{said}");
        }
    }
    let bare = with(pending("new", gpus(8)), json!({"spec": spec}));
    let mut manifest = bare.clone();
    manifest["metadata"]["creationTimestamp"] = Value::Null;
    let cluster = [selective];
    assert!(!headline("new", &cluster, &[manifest]).contains(AT_ONCE));
    assert!(headline("new", &cluster, &[bare]).contains(AT_ONCE), "an existing pod isn't changed");

    let in_topology = in_kueue(job(1, &with(template(8), json!({"spec": spec}))));
    let said = headline("new", &kueue(8, "main"), &[in_topology, runtime_class(&json!({}))]);
    assert!(said.contains("RuntimeClass kata"), "{said}");
}

#[test]
fn a_node_name_is_named_and_restricts_the_pods() {
    for said in headlines(&json!({"nodeName": "g9"}), &[]) {
        assert!(said.contains("nodeName: g9") && !said.contains(AT_ONCE), "{said}");
    }
    let pinned = json!({"template": with(template(8), json!({"spec": {"nodeName": "n1"}}))});
    for (pods, fits) in [(1, true), (2, false)] {
        let said = headline("new", &volcano(), &[volcano_job(pods, pinned.clone())]);
        assert_eq!(said.contains("room"), !fits, "{said}");
    }
}

#[test]
fn an_unknown_scheduler_is_named() {
    for said in &headlines(&json!({"schedulerName": "typo"}), &[])[..3] {
        assert!(said.contains("typo"), "{said}");
    }
}

#[test]
fn volcano_only_accepts_jobs_in_leaf_queues() {
    let mut cluster = volcano();
    cluster.push(object("scheduling.volcano.sh/v1beta1", "Queue", "kid", json!({"parent": "small"})));
    for (queue, words) in [("small", "small is a parent queue"), ("kid", AT_ONCE)] {
        let job = with(volcano_job(1, json!({})), json!({"spec": {"queue": queue}}));
        let said = headline("new", &cluster, &[job]);
        assert!(said.contains(words), "{said}");
    }
}

#[test]
fn a_mistyped_queue_label_is_named() {
    for suspend in [true, false] {
        let typo = labeled(job(1, &template(8)), json!({"kueue.x-k8s.io/queue_name": "main"}));
        let said = headline("new-0", &kueue(8, "main"), &[with(typo, json!({"spec": {"suspend": suspend}}))]);
        assert!(said.contains("the label kueue.x-k8s.io/queue_name") && !said.contains("lacks"), "{said}");
    }
    let mut pod = labeled(pending("new", gpus(8)), json!({"kueue.x-k8s.io/queue_name": "main"}));
    pod["metadata"]["creationTimestamp"] = Value::Null;
    let said = headline("new", &kueue(8, "main"), &[pod]);
    assert!(said.contains("the label kueue.x-k8s.io/queue_name"), "{said}");
}

#[test]
fn the_assumptions_say_when_resource_quotas_are_checked() {
    let said = switchyard(&["now", &file(&kueue(8, "main"), &[in_kueue(job(1, &template(8)))])]).out;
    let said = said.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(said.contains("ResourceQuotas are only checked if they are in the files"), "{said}");
}
