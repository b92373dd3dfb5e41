//! `switchyard now` on the everyday reasons for which a pod doesn't start. It is 12:00, and the pod is `ml/train`.
#![allow(clippy::needless_pass_by_value, reason = "the builders take `json!` literals")]

use serde_json::{Value, json};

use crate::common::{figures, switchyard};
use crate::forecasts::dumps::{dump, gpus, node, pending, running, saved, service, unschedulable, with};
use crate::forecasts::manifests::{self, AT_ONCE, NEVER, in_kueue, labeled};

const HOUR_AGO: &str = "2026-03-10T11:00:00Z";

pub(super) fn answer(items: &[Value]) -> Value {
    figures(&["now", "--job", "train", "--draws", "1", "--no-remedies", &dump(items)])
}

/// Asserts the pod's forecast start and headline. `start` is `now`, `HH:MM` by the deadlines, `never`, or `unknown`.
#[track_caller]
pub(super) fn assert_says(items: &[Value], start: &str, phrases: &[&str]) {
    let answer = answer(items);
    let (headline, range) = (answer["sentence"].as_str().unwrap(), &answer["jobs"][0]["start"]);
    let found = match range["by_limits"].as_str() {
        _ if range["never"] == true => "never",
        time if time == answer["at"].as_str() => "now",
        time => time.map_or("unknown", |time| &time[11..16]),
    };
    assert_eq!(found, start, "{headline}");
    assert!(phrases.iter().all(|phrase| headline.contains(phrase)), "{headline}");
    assert!(start == "now" || !answer.to_string().contains("fits now"), "{answer}");
}

pub(super) fn spec(object: Value, more: Value) -> Value {
    with(object, json!({"spec": more}))
}

pub(super) fn g1() -> Value {
    node("g1", gpus(4))
}

pub(super) fn train() -> Value {
    pending("train", gpus(1))
}

/// The same object before it is applied.
pub(super) fn manifest(object: Value) -> Value {
    with(object, json!({"metadata": {"creationTimestamp": null}, "status": null}))
}

pub(super) fn object(api_version: &str, kind: &str, name: &str, more: Value) -> Value {
    let metadata = json!({"name": name, "namespace": "ml", "creationTimestamp": HOUR_AGO});
    with(json!({"apiVersion": api_version, "kind": kind, "metadata": metadata}), more)
}

pub(super) fn event(kind: &str, name: &str, reason: &str, message: &str) -> Value {
    let subject = json!({"kind": kind, "name": name, "namespace": "ml"});
    object("v1", "Event", "event", json!({"involvedObject": subject, "reason": reason, "message": message}))
}

fn tainted(node: Value, key: &str, value: &str) -> Value {
    spec(node, json!({"taints": [{"key": key, "value": value, "effect": "NoSchedule"}]}))
}

pub(super) fn mounting(pod: Value) -> Value {
    spec(pod, json!({"volumes": [{"name": "home", "persistentVolumeClaim": {"claimName": "home"}}]}))
}

pub(super) fn claim(spec: Value) -> Value {
    let phase = if spec["volumeName"].is_string() { "Bound" } else { "Pending" };
    object("v1", "PersistentVolumeClaim", "home", json!({"spec": spec, "status": {"phase": phase}}))
}

pub(super) fn quota(hard: Value, used: Value) -> Value {
    object("v1", "ResourceQuota", "cap", json!({"spec": {"hard": hard}, "status": {"used": used}}))
}

fn gpu_quota(hard: u32, used: u32) -> Value {
    quota(json!({"requests.nvidia.com/gpu": hard}), json!({"requests.nvidia.com/gpu": used}))
}

pub(super) fn controller(api_version: &str, kind: &str) -> Value {
    object(api_version, kind, "train", json!({"spec": {"template": manifests::template(1)}, "status": {}}))
}

#[test]
fn a_device_that_no_node_offers_is_named() {
    assert_says(
        &[node("g1", json!({})), train()],
        "never",
        &[NEVER, "No node offers nvidia.com/gpu", "device plugin"],
    );
    assert_says(&[node("g1", gpus(0)), train()], "never", &["0 allocatable on node g1"]);
    let sliced = node("g1", json!({"nvidia.com/mig-1g.10gb": 7}));
    let other = pending("train", json!({"nvidia.com/mig-1g.5gb": 1}));
    assert_says(
        &[sliced, other],
        "never",
        &["No node offers nvidia.com/mig-1g.5gb", "have nvidia.com/mig-1g.10gb"],
    );
}

#[test]
fn what_rules_out_each_node_is_named() {
    let not_ready = json!({"status": {"conditions": [{"type": "Ready", "status": "Unknown"}]}});
    for (node, pod, words) in [
        (tainted(g1(), "dedicated", "vision"), train(), "the taint dedicated=vision:NoSchedule on node g1"),
        (spec(g1(), json!({"unschedulable": true})), train(), "Node g1 is cordoned"),
        (with(g1(), not_ready), train(), "Node g1 is NotReady"),
        (g1(), pending("train", gpus(8)), "8 nvidia.com/gpu, but node g1 has at most 4"),
        (
            labeled(g1(), json!({"gpu": "l4"})),
            spec(train(), json!({"nodeSelector": {"gpu": "a100"}})),
            "requires gpu=a100, but node g1 has the label gpu=l4",
        ),
    ] {
        assert_says(
            &[self::node("c1", json!({})), node, pod],
            "never",
            &["Only node g1 has nvidia.com/gpu", words],
        );
    }
    assert_says(
        &[g1(), service("web", "g1", gpus(4)), train()],
        "never",
        &["such as ml/web, hold the nvidia.com/gpu"],
    );
}

#[test]
fn a_taint_that_keeps_a_pending_pod_off_free_gpus_is_named() {
    let items = [
        tainted(g1(), "dedicated", "vision"),
        node("g2", gpus(1)),
        running("old", "g2", 18, gpus(1)),
        train(),
    ];
    assert_says(&items, "18:00", &["the taint dedicated=vision:NoSchedule on node g1"]);
}

#[test]
fn a_manifest_with_a_node_name_is_not_running() {
    let path = dump(&[g1(), manifest(spec(train(), json!({"nodeName": "g1"})))]);
    assert!(
        figures(&["now", &path, "--job", "train"])["sentence"].to_string().contains("hasn't been created")
    );
}

#[test]
fn a_volume_in_another_zone_is_named() {
    let term = json!({"matchExpressions": [{"key": "zone", "operator": "In", "values": ["a"]}]});
    let affinity = json!({"spec": {"nodeAffinity": {"required": {"nodeSelectorTerms": [term]}}}});
    let items = [
        labeled(node("c1", json!({})), json!({"zone": "a"})),
        labeled(g1(), json!({"zone": "b"})),
        claim(json!({"volumeName": "v"})),
        object("v1", "PersistentVolume", "v", affinity),
        mounting(train()),
    ];
    assert_says(
        &items,
        "never",
        &["PersistentVolumeClaim home requires zone=a, but node g1 has the label zone=b"],
    );
}

#[test]
fn a_missing_or_unbound_claim_blocks_a_pod_unless_it_waits_for_that_pod() {
    let pod = || mounting(train());
    assert_says(&[g1(), claim(json!({})), pod()], "never", &["home is bound", "has no storage class"]);
    let class =
        |mode| object("storage.k8s.io/v1", "StorageClass", "fast", json!({"volumeBindingMode": mode}));
    let of_class = |name| claim(json!({"storageClassName": name}));
    assert_says(
        &[g1(), class("Immediate"), of_class("fsat"), pod()],
        "never",
        &["no StorageClass named fsat"],
    );
    let waiting = [g1(), class("WaitForFirstConsumer"), of_class("fast"), pod()];
    assert_eq!(answer(&waiting)["sentence"], format!("Your job ml/train {AT_ONCE}."));
    let failed = with(
        event("PersistentVolumeClaim", "home", "ProvisioningFailed", "no space"),
        json!({"type": "Warning"}),
    );
    assert_says(&[&waiting[..], &[failed]].concat(), "never", &["ProvisioningFailed: \"no space\""]);
    let elsewhere = with(of_class("fast"), json!({"metadata": {"namespace": "default"}}));
    assert_says(
        &[g1(), elsewhere, pod()],
        "never",
        &["no PersistentVolumeClaim named home", "one in default"],
    );
    // A blocked pod takes no room from the next one.
    let blocked = mounting(pending("first", gpus(4)));
    assert_says(&[g1(), claim(json!({})), blocked, train()], "now", &[AT_ONCE]);
}

#[test]
fn a_claim_needs_no_storage_class_to_bind_to_an_existing_volume() {
    let named = json!({"storageClassName": "manual"});
    let items = [
        g1(),
        object("storage.k8s.io/v1", "StorageClass", "fast", json!({})),
        object("v1", "PersistentVolume", "v", json!({"spec": named})),
        manifest(claim(named)),
        manifest(mounting(train())),
    ];
    assert_says(&items, "now", &[AT_ONCE]);
}

#[test]
fn a_gpu_request_without_a_limit_gets_a_warning() {
    let pod = spec(
        manifest(train()),
        json!({"containers": [{"name": "main", "resources": {"requests": gpus(1)}}]}),
    );
    assert_says(&[g1(), pod], "now", &["nvidia.com/gpu without a limit"]);
}

#[test]
fn a_running_pod_without_a_deadline_gets_no_end_time() {
    let pod = spec(running("train", "g1", 18, gpus(1)), json!({"activeDeadlineSeconds": null}));
    let answer = answer(&[g1(), pod]);
    assert!(answer["sentence"].as_str().unwrap().ends_with("has no time limit."), "{answer}");
}

#[test]
fn a_claim_that_another_pod_has_mounted_is_named() {
    for (mode, start) in [("ReadWriteOnce", "now"), ("ReadWriteOncePod", "unknown")] {
        let claim = claim(json!({"volumeName": "v", "accessModes": [mode]}));
        let items = [g1(), claim, mounting(running("old", "g1", 18, json!({}))), mounting(train())];
        assert_says(&items, start, &[&format!("{mode} claim home"), "ml/old"]);
    }
}

#[test]
fn a_pod_that_has_a_node_but_has_not_started_is_not_running() {
    let stuck = |phase: &str, list: &str, state: Value| {
        let status = json!({"phase": phase, list: [{"name": "main", "state": state}]});
        with(running("train", "g1", 18, gpus(1)), json!({"status": status}))
    };
    let waiting = |reason: &str| json!({"waiting": {"reason": reason}});
    let warning = event("Pod", "train", "FailedPrepareDynamicResources", "the driver rejected the claim");
    for (pod, words) in [
        (stuck("Pending", "containerStatuses", waiting("ContainerCreating")), "It is in ContainerCreating"),
        (stuck("Pending", "containerStatuses", waiting("ImagePullBackOff")), "with reason ImagePullBackOff"),
        (
            stuck("Pending", "initContainerStatuses", json!({"running": {}})),
            "init container main is still running",
        ),
        (stuck("Running", "containerStatuses", waiting("CrashLoopBackOff")), "isn't running"),
    ] {
        let (is_pending, path) = (pod["status"]["phase"] == "Pending", dump(&[g1(), pod, warning.clone()]));
        for args in [&["now", &path, "--job", "train"][..], &["now", &path]] {
            let headline = figures(args)["sentence"].to_string();
            assert!(
                headline.contains(words) && headline.contains("the driver rejected the claim"),
                "{headline}"
            );
        }
        assert_eq!(figures(&["explain", "train", &path])["state"] == "pending", is_pending);
    }
    let rejected =
        json!({"status": {"phase": "Failed", "reason": "UnexpectedAdmissionError", "message": "no devices"}});
    let said = switchyard(&[
        "now",
        "--job",
        "train",
        &dump(&[g1(), with(running("train", "g1", 18, gpus(1)), rejected)]),
    ]);
    assert!(
        said.out
            .replace('\n', " ")
            .contains("has failed with reason UnexpectedAdmissionError: \"no devices\""),
        "{}",
        said.err
    );
}

#[test]
fn a_managed_cluster_adds_the_toleration_for_a_new_pods_gpus() {
    let own = tainted(g1(), "nvidia.com/gpu", "present");
    let gke = labeled(own.clone(), json!({"cloud.google.com/gke-nodepool": "gpu"}));
    assert_says(&[gke.clone(), manifest(train())], "now", &[AT_ONCE]);
    assert_says(&[gke, train()], "never", &["the taint nvidia.com/gpu=present"]);
    assert_says(&[own, manifest(train())], "never", &["ExtendedResourceToleration"]);
}

#[test]
fn a_new_pod_waits_for_room_in_its_resource_quota() {
    let with_quota = |quota, pod| [g1(), running("old", "g1", 18, gpus(1)), quota, pod];
    assert_says(
        &with_quota(gpu_quota(1, 1), manifest(train())),
        "18:00",
        &["ResourceQuota cap", "used by ml/old"],
    );
    assert_says(&with_quota(gpu_quota(2, 1), manifest(train())), "now", &[AT_ONCE]);
    // A pod that exists has been charged already.
    assert_says(&with_quota(gpu_quota(2, 2), train()), "now", &[AT_ONCE]);
    assert_says(
        &with_quota(gpu_quota(0, 1), manifest(train())),
        "never",
        &["spec.hard of ResourceQuota cap"],
    );
    assert_says(
        &with_quota(quota(json!({"pods": "1"}), json!({})), manifest(train())),
        "18:00",
        &["more pods"],
    );
    for (scope, start) in [("Terminating", "18:00"), ("NotTerminating", "now")] {
        assert_says(
            &with_quota(spec(gpu_quota(1, 1), json!({"scopes": [scope]})), manifest(train())),
            start,
            &[],
        );
    }
    let jobs = json!({"count/jobs.batch": "5"});
    let job = manifest(controller("batch/v1", "Job"));
    assert_says(&with_quota(quota(jobs.clone(), jobs), job), "never", &["is used up (count/jobs.batch: 5)"]);
}

#[test]
fn a_limit_range_completes_or_rejects_a_new_pod() {
    let range = |limit| {
        object(
            "v1",
            "LimitRange",
            "range",
            json!({"spec": {"limits": [with(json!({"type": "Container"}), limit)]}}),
        )
    };
    let items = [g1(), quota(json!({"limits.memory": "8Gi"}), json!({})), manifest(train())];
    assert_says(&items, "never", &["must set resources.limits.memory"]);
    assert_says(&[&items[..], &[range(json!({"default": {"memory": "1Gi"}}))]].concat(), "now", &[AT_ONCE]);
    let large = manifest(pending("train", gpus(2)));
    assert_says(
        &[g1(), range(json!({"max": gpus(1)})), large],
        "never",
        &["the max of 1 in LimitRange range"],
    );
}

#[test]
fn a_controller_without_pods_is_pending() {
    let message = "pods \"train-x\" is forbidden: exceeded quota: cap, requested: requests.nvidia.com/gpu=1";
    for (version, kind, subject) in [
        ("batch/v1", "Job", ("Job", "train")),
        ("apps/v1", "StatefulSet", ("StatefulSet", "train")),
        ("apps/v1", "Deployment", ("ReplicaSet", "train-5d4f")),
    ] {
        let failure = event(subject.0, subject.1, "FailedCreate", message);
        let items =
            [g1(), running("old", "g1", 18, gpus(2)), controller(version, kind), failure, gpu_quota(2, 2)];
        assert_says(&items, "18:00", &["ResourceQuota cap"]);
        assert_says(&items[..4], "unknown", &["exceeded quota: cap", "kubectl get resourcequotas"]);
        assert_says(&items[..3], "unknown", &["hasn't created the pod"]);
    }
    let job = controller("batch/v1", "Job");
    assert_says(&[g1(), spec(job.clone(), json!({"suspend": true}))], "never", &["is suspended"]);
    let done = with(job, json!({"status": {"succeeded": 1}}));
    assert_eq!(figures(&["now", &dump(&[g1(), done])])["sentence"], "No jobs are pending.");
}

#[test]
fn a_pod_is_found_by_the_name_of_its_job() {
    let owned = json!({"metadata": {"ownerReferences": [{"kind": "Job", "name": "train"}]}});
    assert_says(&[g1(), with(pending("train-x7k2p", gpus(1)), owned)], "now", &["ml/train-x7k2p"]);
}

#[test]
fn a_job_that_stays_suspended_after_its_admission_is_named() {
    let job = in_kueue(spec(controller("batch/v1", "Job"), json!({"suspend": true})));
    let owned = json!({"metadata": {"ownerReferences": [{"kind": "Job", "name": "train"}]}});
    let [workload, _] = manifests::admitted();
    let headline = manifests::headline("train", &manifests::kueue(8, "main"), &[with(workload, owned), job]);
    assert!(headline.contains("can't start") && headline.contains("spec.suspend"), "{headline}");
}

#[test]
fn a_job_in_a_queue_is_held_back_by_the_same_causes() {
    let job = |template| in_kueue(manifests::job(1, &template));
    let says = |items: &[Value]| manifests::headline("new", &manifests::kueue(8, "main"), items);
    let headline = says(&[job(mounting(manifests::template(1))), claim(json!({}))]);
    assert!(headline.contains("can't start") && headline.contains("home is bound"), "{headline}");
    let headline = says(&[job(manifests::template(1)), gpu_quota(1, 1)]);
    assert!(
        headline.contains("no reliable start time") && headline.contains("ResourceQuota cap"),
        "{headline}"
    );
}

#[test]
fn a_scheduler_that_has_never_been_seen_gives_no_start_time() {
    assert_says(
        &[g1(), spec(train(), json!({"schedulerName": "typo"}))],
        "unknown",
        &["schedulerName is typo"],
    );
}

#[test]
fn a_dump_without_nodes_gives_no_start_time() {
    let pod = unschedulable(train(), "0/3 nodes are available: 3 Insufficient nvidia.com/gpu.");
    let words = ["no reliable start time", "kubectl get nodes", "3 Insufficient nvidia.com/gpu"];
    assert_says(std::slice::from_ref(&pod), "unknown", &words);
    assert_says(&[running("old", "g1", 18, gpus(1)), pod], "unknown", &words);
    assert_says(&[manifest(train())], "unknown", &words[..2]);
}

#[test]
fn human_readable_output_is_refused_with_the_command_for_a_dump() {
    for (text, words) in [
        (
            "Name:  train\nNamespace:  ml\nEvents:\n  Warning  FailedScheduling  0/1 nodes are available: 1 Too many pods.\n",
            "1 Too many pods",
        ),
        ("Name:  g1\nRoles:  <none>\nAllocatable:\n  cpu:  16\n", "kubectl describe"),
        (
            "$ kubectl get pods\nNAME   READY   STATUS    RESTARTS   AGE\ntrain  0/1     Pending   0          1h\n",
            "kubectl get",
        ),
        (
            "LAST SEEN   TYPE      REASON    OBJECT      MESSAGE\n2m  Warning  BackOff  pod/train  Back-off\n",
            "a table",
        ),
    ] {
        let said = switchyard(&["now", &saved(text)]);
        assert!(
            said.code == 3 && said.err.contains(words) && said.err.contains("-A -o json"),
            "{}",
            said.err
        );
    }
}
