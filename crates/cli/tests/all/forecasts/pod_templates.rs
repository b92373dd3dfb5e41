//! What the API server and the webhooks do with a manifest, on the cluster of the `manifests` tests.

use serde_json::{Value, json};

use crate::common::{sentences_with, switchyard};
use crate::forecasts::dumps::{gpus, pending, with};
use crate::forecasts::manifests::{
    assert_starts, file, headline, in_kai, in_kueue, job, kai, kueue, labeled, object, template, volcano,
    volcano_job,
};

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
    let cluster = [selective.clone()];
    insta::assert_snapshot!(headlines(&spec, &cluster).join("\n"), @"
    Your job ml/new-0 will not start unless something changes. Its nodeSelector requires kata=true, but nodes n0, n1, n2 and 1 more have no such label.
    Job ml/new is waiting for room on the nodes. It would get quota, but no node can run it. No node has the labels in its nodeSelector (kata=true). It will not start unless something changes, even after the other jobs have ended. Later on, in at least one of the forecast's runs, job ml/new keeps losing its quota because its pods don't all start in time.
    Job ml/new is waiting for room on the nodes. No node matches ml/new. No node has the labels in its nodeSelector (kata=true). It will not start unless something changes, even after the other jobs have ended.
    Job ml/new is waiting for room on the nodes. It doesn't fit on any node. No node has the labels in its nodeSelector (kata=true). It will not start unless something changes, even after the other jobs have ended.
    ");
    insta::assert_snapshot!(headlines(&spec, &[selective, tainted.clone()]).join("\n"), @"
    Your job ml/new-0 will not start unless something changes. It doesn't tolerate the taint kata:NoSchedule on node k0. Its nodeSelector requires kata=true, but nodes n0, n1, n2 and 1 more have no such label.
    Job ml/new is waiting for room on the nodes. It would get quota, but no node can run it. Every node that could run it has a taint that isn't in its tolerations, such as kata on k0. It will not start unless something changes, even after the other jobs have ended. Later on, in at least one of the forecast's runs, job ml/new keeps losing its quota because its pods don't all start in time.
    Job ml/new is waiting for room on the nodes. No node matches ml/new. Every node that could run it has a taint that isn't in its tolerations, such as kata on k0. It will not start unless something changes, even after the other jobs have ended.
    Job ml/new is waiting for room on the nodes. It doesn't fit on any node. Every node that could run it has a taint that isn't in its tolerations, such as kata on k0. It will not start unless something changes, even after the other jobs have ended.
    ");
    for said in headlines(&spec, &[tolerant, tainted]) {
        assert_starts(&said);
    }
    let bare = with(pending("new", gpus(8)), json!({"spec": spec}));
    let mut manifest = bare.clone();
    manifest["metadata"]["creationTimestamp"] = Value::Null;
    insta::assert_snapshot!(headline("new", &cluster, &[manifest]), @"Your job ml/new will not start unless something changes. Its nodeSelector requires kata=true, but nodes n0, n1, n2 and 1 more have no such label.");

    // An existing pod isn't changed.
    assert_starts(&headline("new", &cluster, &[bare]));

    let in_topology = in_kueue(job(1, &with(template(8), json!({"spec": spec}))));
    let said = headline("new", &kueue(8, "main"), &[in_topology, runtime_class(&json!({}))]);
    assert!(said.contains("RuntimeClass kata"), "{said}");
}

#[test]
fn a_node_name_is_named_and_restricts_the_pods() {
    insta::assert_snapshot!(headlines(&json!({"nodeName": "g9"}), &[]).join("\n"), @"
    Your job ml/new-0 will not start unless something changes, but this is uncertain. Its nodeName rules out nodes n0, n1, n2 and 1 more. The pod uses nodeName: g9 to bypass the scheduler, which the forecast doesn't model.
    Job ml/new is waiting for room on the nodes. It would get quota, but no node can run it. Its nodeName is g9, but there is no such node. It will not start unless something changes, even after the other jobs have ended. The job uses nodeName: g9 to bypass the scheduler, which the forecast doesn't model. Later on, in at least one of the forecast's runs, job ml/new keeps losing its quota because its pods don't all start in time.
    Job ml/new is waiting for room on the nodes. No node matches ml/new. Its nodeName is g9, but there is no such node. It will not start unless something changes, even after the other jobs have ended. The job uses nodeName: g9 to bypass the scheduler, which the forecast doesn't model.
    Job ml/new is waiting for room on the nodes. It doesn't fit on any node. Its nodeName is g9, but there is no such node. It will not start unless something changes, even after the other jobs have ended. The job uses nodeName: g9 to bypass the scheduler, which the forecast doesn't model.
    ");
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
    let in_queue = |queue: &str| {
        let job = with(volcano_job(1, json!({})), json!({"spec": {"queue": queue}}));
        headline("new", &cluster, &[job])
    };
    insta::assert_snapshot!(in_queue("small"), @"Job ml/new can't start. Volcano only accepts jobs in leaf queues, and small is a parent queue. Change the job's spec.queue.");
    assert_starts(&in_queue("kid"));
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
    insta::assert_snapshot!(sentences_with(&said, "ResourceQuota"), @"Autoscaling is not modeled, and ResourceQuotas are only checked if they are in the files.");
}
