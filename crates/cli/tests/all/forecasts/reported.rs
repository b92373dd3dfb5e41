//! `switchyard now` quotes what the cluster reports before it guesses. It is 12:00, and the pod is `ml/train`.
#![allow(clippy::needless_pass_by_value, reason = "the builders take `json!` literals")]

use serde_json::{Value, json};

use super::dumps::{claiming, devices, dump, gpus, node, pending, running, service, with};
use super::manifests::{self, in_kueue, labeled};
use super::stuck_pods::{
    answer, assert_says, claim, controller, event, g1, headline_at, manifest, mounting, object, quota, spec,
    train,
};
use crate::common::{figures, switchyard};

fn recent(event: Value, second: u32) -> Value {
    with(event, json!({"lastTimestamp": format!("2026-03-10T12:00:{second:02}Z")}))
}

fn warning(kind: &str, name: &str) -> Value {
    with(recent(event(kind, name, "Unheard", "out of coolant"), 0), json!({"type": "Warning"}))
}

fn with_condition(object: Value, name: &str, status: &str) -> Value {
    with(
        object,
        json!({"status": {"conditions": [{"type": name, "status": status, "message": "out of coolant"}]}}),
    )
}

fn waiting(pod: Value, reason: &str, message: &str) -> Value {
    let state = json!({"waiting": {"reason": reason, "message": message}});
    with(pod, json!({"status": {"containerStatuses": [{"name": "main", "state": state}]}}))
}

fn in_replica_set(pod: Value, name: &str) -> Value {
    with(pod, json!({"metadata": {"ownerReferences": [{"kind": "ReplicaSet", "name": name}]}}))
}

fn headline(items: &[Value]) -> String {
    answer(items)["sentence"].as_str().unwrap().to_owned()
}

#[test]
fn any_warning_about_the_pod_its_owner_its_node_or_the_holder_of_its_gpus_is_quoted() {
    let (web, owned) = (|| service("web", "g1", gpus(4)), || in_replica_set(train(), "chat-1"));
    let deployment = object("apps/v1", "Deployment", "chat", json!({"status": {"replicas": 1}}));
    let driver = waiting(service("nvidia-driver-daemonset-x", "g1", json!({})), "Unheard", "out of coolant");
    for items in [
        vec![g1(), web(), train(), warning("Pod", "train")],
        vec![g1(), web(), with_condition(train(), "example.com/Cooled", "False")],
        vec![g1(), web(), owned(), warning("ReplicaSet", "chat-1")],
        vec![g1(), web(), owned(), with_condition(deployment, "Progressing", "False")],
        vec![with_condition(g1(), "Ready", "False"), train()],
        vec![with_condition(node("g1", gpus(0)), "Overheated", "True"), train()],
        vec![spec(g1(), json!({"unschedulable": true})), train(), warning("Node", "g1")],
        vec![g1(), waiting(web(), "Unheard", "out of coolant"), train()],
        vec![g1(), web(), train(), warning("Pod", "web")],
        vec![node("g1", json!({})), driver, train()],
    ] {
        assert_says(&items, "never", &["\"out of coolant\""]);
        assert!(figures(&["now", &dump(&items)])["sentence"].to_string().contains("out of coolant"));
    }
    assert_says(&[g1(), train(), warning("Pod", "train")], "unknown", &["out of coolant"]);
    let lost = [with_condition(g1(), "Ready", "Unknown"), running("train", "g1", 18, gpus(1))];
    assert!(headline(&lost).contains("out of coolant"));
    let queued = [in_kueue(manifests::job(1, &manifests::template(16))), warning("Job", "new")];
    assert!(manifests::headline("new", &manifests::kueue(8, "main"), &queued).contains("out of coolant"));
}

#[test]
fn warnings_that_cannot_matter_are_left_out() {
    let recovered = with_condition(running("old", "g1", 18, gpus(4)), "Ready", "True");
    let other = with_condition(node("c1", json!({})), "DiskPressure", "True");
    let said = headline(&[g1(), other, recovered, train(), warning("Pod", "old"), warning("Node", "g1")]);
    assert!(!said.contains("coolant"), "{said}");
}

#[test]
fn the_autoscalers_latest_decision_replaces_our_guess() {
    let cloud = || labeled(node("c1", json!({})), json!({"eks.amazonaws.com/nodegroup": "general"}));
    let decided = |reason, second| recent(event("Pod", "train", reason, "about the GPU pool"), second);
    for (earlier, latest, start) in [
        ("TriggeredScaleUp", "NotTriggerScaleUp", "never"),
        ("NotTriggerScaleUp", "TriggeredScaleUp", "unknown"),
    ] {
        let items = [cloud(), train(), decided(latest, 9), decided(earlier, 1)];
        assert_says(&items, start, &[&format!("{latest}: \"about the GPU pool\"")]);
        let page = switchyard(&["now", "--job", "train", &dump(&items)]).out.replace('\n', " ");
        assert!(!page.contains("plugin") && !page.contains("simulated times"), "{page}");
    }
    assert_says(&[cloud(), manifest(train())], "unknown", &["scaled to zero"]);
    let with_gpus = labeled(cloud(), json!({"node.kubernetes.io/instance-type": "g5.xlarge"}));
    insta::assert_snapshot!(headline_at(&[with_gpus, train()], "never"), @"Your job ml/train will not start unless something changes. No node offers nvidia.com/gpu. Its device plugin may be missing or broken.");
}

#[test]
fn a_rolling_update_that_waits_for_its_own_old_pod_is_named() {
    let beside = |owner| {
        [g1(), in_replica_set(service("old", "g1", gpus(4)), owner), in_replica_set(train(), "chat-2")]
    };
    insta::assert_snapshot!(headline_at(&beside("chat-1"), "never"), @"Your job ml/train will not start unless something changes. The rolling update of Deployment chat is stuck. This pod needs the place of the old pod ml/old, which only stops once this one is ready. Set the Deployment's strategy to Recreate, or raise its maxUnavailable to 1 or more.");
    for owner in ["chat-2", "search-1"] {
        assert!(!headline(&beside(owner)).contains("rolling update"));
    }
}

#[test]
fn a_gpu_that_is_not_allocatable_is_unhealthy() {
    let damaged = || with(node("g1", gpus(7)), json!({"status": {"capacity": gpus(8)}}));
    insta::assert_snapshot!(headline_at(&[damaged(), pending("train", gpus(8))], "never"), @"Your job ml/train will not start unless something changes. Node g1 has a capacity of 8 nvidia.com/gpu but only 7 allocatable, so 1 is unhealthy. Check the device plugin's log.");
    insta::assert_snapshot!(headline_at(&[damaged(), running("old", "g1", 18, gpus(7)), train()], "18:00"), @"Your job ml/train should start around 13:54 if no other job is submitted. It would fit if all devices were healthy. Node g1 has a capacity of 8 nvidia.com/gpu but only 7 allocatable, so 1 is unhealthy. Check the device plugin's log.");
    assert_says(&[damaged(), pending("train", gpus(9))], "never", &["It requests 9"]);
}

#[test]
fn the_cause_of_a_failed_pull_is_kept_despite_later_events() {
    let failed = |message: &str, second| recent(event("Pod", "train", "Failed", message), second);
    let cause = format!("Failed to pull image: {}401 Unauthorized", "failed to resolve: ".repeat(30));
    let pod = waiting(running("train", "g1", 18, gpus(1)), "ImagePullBackOff", "");
    let said = headline(&[g1(), pod, failed(&cause, 1), failed("Error: ImagePullBackOff", 9)]);
    assert!(said.contains("401 Unauthorized"), "{said}");
}

#[test]
fn storage_quotas_apply_to_new_claims_and_to_limits() {
    let request = |size| json!({"storageClassName": "fast", "resources": {"requests": {"storage": size}}});
    let limit = |key: &str| quota(json!({key: "100Gi"}), json!({key: "60Gi"}));
    for (key, size, start) in [
        ("requests.storage", "50Gi", "never"),
        ("requests.storage", "40Gi", "now"),
        ("fast.storageclass.storage.k8s.io/requests.storage", "2Ti", "never"),
        ("slow.storageclass.storage.k8s.io/requests.storage", "2Ti", "now"),
    ] {
        assert_says(
            &[g1(), limit(key), manifest(claim(request(size))), manifest(mounting(train()))],
            start,
            &[],
        );
    }
    let templates = json!({"volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": request("2Ti")}]});
    let set = manifest(spec(controller("apps/v1", "StatefulSet"), templates));
    assert_says(&[g1(), limit("requests.storage"), set], "never", &["ResourceQuota cap"]);
    let disk = |size| json!({"ephemeral-storage": size});
    let resources = json!({"requests": disk("10Gi"), "limits": disk("500Gi")});
    let pod = manifest(spec(train(), json!({"containers": [{"name": "main", "resources": resources}]})));
    assert_says(&[node("g1", disk("2Ti")), limit("limits.ephemeral-storage"), pod], "never", &["500Gi"]);
}

#[test]
fn a_quota_that_cannot_be_evaluated_gives_no_start_time() {
    let [slice, template] = devices("g1", 4);
    let limit = quota(json!({"gpu.nvidia.com.deviceclass.resource.k8s.io/devices": "1"}), json!({}));
    let pod = manifest(claiming(pending("train", json!({}))));
    assert_says(&[g1(), slice, template, limit, pod], "unknown", &["ResourceQuota cap"]);
}

#[test]
fn a_new_pod_needs_the_classes_that_it_names() {
    for (version, kind, field) in [
        ("scheduling.k8s.io/v1", "PriorityClass", "priorityClassName"),
        ("node.k8s.io/v1", "RuntimeClass", "runtimeClassName"),
    ] {
        let class = || object(version, kind, "high", json!({"value": 1}));
        let pod = |name| manifest(spec(train(), json!({field: name})));
        assert_says(&[g1(), class(), pod("high")], "now", &[]);
        let misspelled = headline_at(&[g1(), class(), pod("hihg")], "never");
        insta::allow_duplicates! {
            insta::assert_snapshot!(misspelled.replace(kind, "CLASS").replace(field, "FIELD"), @"Your job ml/train will not start unless something changes. There is no CLASS named hihg, so the API server rejects the pod. Create it, or correct the FIELD.");
        }
        assert_says(&[g1(), pod("high")], "unknown", &[&kind.to_lowercase()]);
    }
}

#[test]
fn a_rolling_update_is_not_blamed_if_the_new_pod_would_not_fit_anyway() {
    let old = in_replica_set(service("old", "g1", gpus(1)), "chat-1");
    for (count, is_blamed) in [(1, true), (2, false)] {
        let new = in_replica_set(pending("train", gpus(count)), "chat-2");
        let said = headline(&[g1(), service("web", "g1", gpus(3)), old.clone(), new]);
        assert_eq!(said.contains("rolling update"), is_blamed, "{said}");
    }
}

#[test]
fn a_jobs_warning_is_quoted_once_it_has_a_workload() {
    let pod_set = json!({"name": "main", "count": 1, "template": manifests::template(16)});
    let fields = json!({
        "metadata": {"ownerReferences": [{"kind": "Job", "name": "new"}]},
        "spec": {"queueName": "main", "podSets": [pod_set]},
    });
    let workload = object("kueue.x-k8s.io/v1beta2", "Workload", "job-new-1a2b3", fields);
    for (kind, name, is_quoted) in
        [("Job", "new", true), ("Job", "other", false), ("Workload", "job-new-1a2b3", false)]
    {
        let said = manifests::headline(
            "new",
            &manifests::kueue(8, "main"),
            &[workload.clone(), warning(kind, name)],
        );
        assert_eq!(said.contains("out of coolant"), is_quoted, "{said}");
    }
}
