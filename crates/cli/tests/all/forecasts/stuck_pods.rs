//! `switchyard now` on the everyday reasons for which a pod doesn't start. It is 12:00, and the pod is `ml/train`.
#![allow(clippy::needless_pass_by_value, reason = "the builders take `json!` literals")]

use serde_json::{Value, json};

use crate::common::{figures, sentences_with, switchyard};
use crate::forecasts::dumps::{dump, gpus, node, pending, running, saved, service, unschedulable, with};
use crate::forecasts::manifests::{self, assert_starts, in_kueue, labeled};

const HOUR_AGO: &str = "2026-03-10T11:00:00Z";

pub(super) fn answer(items: &[Value]) -> Value {
    figures(&["now", "--job", "train", "--draws", "1", "--no-remedies", &dump(items)])
}

/// The pod's headline, after asserting its forecast start: `now`, `HH:MM` by the deadlines, `never`, or `unknown`.
#[track_caller]
pub(super) fn headline_at(items: &[Value], start: &str) -> String {
    let answer = answer(items);
    let (headline, range) = (answer["sentence"].as_str().unwrap(), &answer["jobs"][0]["start"]);
    let found = match range["by_limits"].as_str() {
        _ if range["never"] == true => "never",
        time if time == answer["at"].as_str() => "now",
        time => time.map_or("unknown", |time| &time[11..16]),
    };
    assert_eq!(found, start, "{headline}");
    assert!(start == "now" || !answer.to_string().contains("fits now"), "{answer}");
    headline.to_owned()
}

/// Asserts the pod's forecast start, and the names that its headline mentions.
#[track_caller]
pub(super) fn assert_says(items: &[Value], start: &str, names: &[&str]) {
    let headline = headline_at(items, start);
    assert!(names.iter().all(|name| headline.contains(name)), "{headline}");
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
    insta::assert_snapshot!(headline_at(&[node("g1", json!({})), train()], "never"), @"Your job ml/train will not start unless something changes. No node offers nvidia.com/gpu. Its device plugin may be missing or broken.");
    insta::assert_snapshot!(headline_at(&[node("g1", gpus(0)), train()], "never"), @"Your job ml/train will not start unless something changes. No node offers nvidia.com/gpu. It is listed with 0 allocatable on node g1, so its device plugin is down or the devices are unhealthy.");
    let sliced = node("g1", json!({"nvidia.com/mig-1g.10gb": 7}));
    let other = pending("train", json!({"nvidia.com/mig-1g.5gb": 1}));
    insta::assert_snapshot!(headline_at(&[sliced, other], "never"), @"Your job ml/train will not start unless something changes. No node offers nvidia.com/mig-1g.5gb. The nodes have nvidia.com/mig-1g.10gb instead, so check the resource's name.");
}

#[test]
fn what_rules_out_each_node_is_named() {
    let not_ready = json!({"status": {"conditions": [{"type": "Ready", "status": "Unknown"}]}});
    let ruled_out = |node: Value, pod: Value| headline_at(&[self::node("c1", json!({})), node, pod], "never");
    insta::assert_snapshot!(ruled_out(tainted(g1(), "dedicated", "vision"), train()), @"Your job ml/train will not start unless something changes. Only node g1 has nvidia.com/gpu. It doesn't tolerate the taint dedicated=vision:NoSchedule on node g1.");
    insta::assert_snapshot!(ruled_out(spec(g1(), json!({"unschedulable": true})), train()), @"Your job ml/train will not start unless something changes. Only node g1 has nvidia.com/gpu. Node g1 is cordoned.");
    insta::assert_snapshot!(ruled_out(with(g1(), not_ready), train()), @"Your job ml/train will not start unless something changes. For Node g1, Kubernetes reports Ready=Unknown. Only node g1 has nvidia.com/gpu. Node g1 is NotReady.");
    insta::assert_snapshot!(ruled_out(g1(), pending("train", gpus(8))), @"Your job ml/train will not start unless something changes. Only node g1 has nvidia.com/gpu. It requests 8 nvidia.com/gpu, but node g1 has at most 4 allocatable.");
    insta::assert_snapshot!(ruled_out(labeled(g1(), json!({"gpu": "l4"})), spec(train(), json!({"nodeSelector": {"gpu": "a100"}}))), @"Your job ml/train will not start unless something changes. Only node g1 has nvidia.com/gpu. Its nodeSelector requires gpu=a100, but node g1 has the label gpu=l4.");
    insta::assert_snapshot!(headline_at(&[g1(), service("web", "g1", gpus(4)), train()], "never"), @"Your job ml/train will not start unless something changes. Pods that run indefinitely, such as ml/web, hold the nvidia.com/gpu that it needs on node g1.");
}

#[test]
fn a_taint_that_keeps_a_pending_pod_off_free_gpus_is_named() {
    let items = [
        tainted(g1(), "dedicated", "vision"),
        node("g2", gpus(1)),
        running("old", "g2", 18, gpus(1)),
        train(),
    ];
    insta::assert_snapshot!(headline_at(&items, "18:00"), @"Your job ml/train should start around 13:54 if no other job is submitted. There is room on nodes that it can't use. It doesn't tolerate the taint dedicated=vision:NoSchedule on node g1.");
}

#[test]
fn a_manifest_with_a_node_name_is_not_running() {
    let path = dump(&[g1(), manifest(spec(train(), json!({"nodeName": "g1"})))]);
    insta::assert_snapshot!(figures(&["now", &path, "--job", "train"])["sentence"].as_str().unwrap(), @"Job ml/train hasn't been created. Its nodeName bypasses the scheduler, so it starts right away if node g1 has room for it, and fails otherwise. Run `kubectl describe pod -n ml train` for details.");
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
    insta::assert_snapshot!(headline_at(&items, "never"), @"Your job ml/train will not start unless something changes. Only node g1 has nvidia.com/gpu. The volume of its PersistentVolumeClaim home requires zone=a, but node g1 has the label zone=b.");
}

#[test]
fn a_missing_or_unbound_claim_blocks_a_pod_unless_it_waits_for_that_pod() {
    let pod = || mounting(train());
    insta::assert_snapshot!(headline_at(&[g1(), claim(json!({})), pod()], "never"), @"Your job ml/train will not start unless something changes. It can't be scheduled until its PersistentVolumeClaim home is bound. The claim is Pending and has no storage class.");
    let class =
        |mode| object("storage.k8s.io/v1", "StorageClass", "fast", json!({"volumeBindingMode": mode}));
    let of_class = |name| claim(json!({"storageClassName": name}));
    insta::assert_snapshot!(headline_at(&[g1(), class("Immediate"), of_class("fsat"), pod()], "never"), @"Your job ml/train will not start unless something changes. It can't be scheduled until its PersistentVolumeClaim home is bound. There is no StorageClass named fsat.");
    let waiting = [g1(), class("WaitForFirstConsumer"), of_class("fast"), pod()];
    assert_starts(&headline_at(&waiting, "now"));
    let failed = with(
        event("PersistentVolumeClaim", "home", "ProvisioningFailed", "no space"),
        json!({"type": "Warning"}),
    );
    assert_says(&[&waiting[..], &[failed]].concat(), "never", &["ProvisioningFailed: \"no space\""]);
    let elsewhere = with(of_class("fast"), json!({"metadata": {"namespace": "default"}}));
    insta::assert_snapshot!(headline_at(&[g1(), elsewhere, pod()], "never"), @"Your job ml/train will not start unless something changes. There is no PersistentVolumeClaim named home in the namespace ml. There is one in default, but a pod can only use claims in its own namespace.");
    // A blocked pod takes no room from the next one.
    let blocked = mounting(pending("first", gpus(4)));
    assert_says(&[g1(), claim(json!({})), blocked, train()], "now", &[]);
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
    assert_says(&items, "now", &[]);
}

#[test]
fn a_gpu_request_without_a_limit_gets_a_warning() {
    let pod = spec(
        manifest(train()),
        json!({"containers": [{"name": "main", "resources": {"requests": gpus(1)}}]}),
    );
    insta::assert_snapshot!(headline_at(&[g1(), pod], "now"), @"Your job ml/train should start immediately, but this is uncertain. The pod has a request for nvidia.com/gpu without a limit, which the API server rejects unless a webhook adds one.");
}

#[test]
fn a_running_pod_without_a_deadline_gets_no_end_time() {
    let pod = spec(running("train", "g1", 18, gpus(1)), json!({"activeDeadlineSeconds": null}));
    let answer = answer(&[g1(), pod]);
    insta::assert_snapshot!(answer["sentence"].as_str().unwrap(), @"Job ml/train has been running since 10:00 and has no time limit.");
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
    let cause = |pod: Value| {
        let (is_pending, path) = (pod["status"]["phase"] == "Pending", dump(&[g1(), pod, warning.clone()]));
        assert_eq!(figures(&["explain", "train", &path])["state"] == "pending", is_pending);
        let questions = [&["now", &path, "--job", "train"][..], &["now", &path]];
        questions.map(|args| figures(args)["sentence"].as_str().unwrap().to_owned()).join("\n")
    };
    insta::assert_snapshot!(cause(stuck("Pending", "containerStatuses", waiting("ContainerCreating"))), @r#"
    Job ml/train hasn't started, although it is assigned to node g1. It is in ContainerCreating. Kubernetes reports FailedPrepareDynamicResources: "the driver rejected the claim". It has had its node for 2 h. Run `kubectl describe pod -n ml train` for details.
    No jobs are waiting for a node. Job ml/train hasn't started, although it is assigned to node g1. It is in ContainerCreating. Kubernetes reports FailedPrepareDynamicResources: "the driver rejected the claim". It has had its node for 2 h. Run `kubectl describe pod -n ml train` for details.
    "#);
    insta::assert_snapshot!(cause(stuck("Pending", "containerStatuses", waiting("ImagePullBackOff"))), @r#"
    Job ml/train hasn't started, although it is assigned to node g1. Its container main is waiting with reason ImagePullBackOff. Kubernetes reports FailedPrepareDynamicResources: "the driver rejected the claim". It has had its node for 2 h. Run `kubectl describe pod -n ml train` for details.
    No jobs are waiting for a node. Job ml/train hasn't started, although it is assigned to node g1. Its container main is waiting with reason ImagePullBackOff. Kubernetes reports FailedPrepareDynamicResources: "the driver rejected the claim". It has had its node for 2 h. Run `kubectl describe pod -n ml train` for details.
    "#);
    insta::assert_snapshot!(cause(stuck("Pending", "initContainerStatuses", json!({"running": {}}))), @r#"
    Job ml/train hasn't started, although it is assigned to node g1. Its init container main is still running. Kubernetes reports FailedPrepareDynamicResources: "the driver rejected the claim". It has had its node for 2 h. Run `kubectl describe pod -n ml train` for details.
    No jobs are waiting for a node. Job ml/train hasn't started, although it is assigned to node g1. Its init container main is still running. Kubernetes reports FailedPrepareDynamicResources: "the driver rejected the claim". It has had its node for 2 h. Run `kubectl describe pod -n ml train` for details.
    "#);
    insta::assert_snapshot!(cause(stuck("Running", "containerStatuses", waiting("CrashLoopBackOff"))), @r#"
    Job ml/train isn't running, although it is assigned to node g1. Its container main is waiting with reason CrashLoopBackOff. Kubernetes reports FailedPrepareDynamicResources: "the driver rejected the claim". Run `kubectl describe pod -n ml train` for details.
    No jobs are pending. Job ml/train isn't running, although it is assigned to node g1. Its container main is waiting with reason CrashLoopBackOff. Kubernetes reports FailedPrepareDynamicResources: "the driver rejected the claim". Run `kubectl describe pod -n ml train` for details.
    "#);
    let rejected =
        json!({"status": {"phase": "Failed", "reason": "UnexpectedAdmissionError", "message": "no devices"}});
    let said = switchyard(&[
        "now",
        "--job",
        "train",
        &dump(&[g1(), with(running("train", "g1", 18, gpus(1)), rejected)]),
    ]);
    insta::assert_snapshot!(sentences_with(&said.out, "UnexpectedAdmissionError"), @r#"Pod ml/train has failed with reason UnexpectedAdmissionError: "no devices"."#);
}

#[test]
fn a_managed_cluster_adds_the_toleration_for_a_new_pods_gpus() {
    let own = tainted(g1(), "nvidia.com/gpu", "present");
    let gke = labeled(own.clone(), json!({"cloud.google.com/gke-nodepool": "gpu"}));
    assert_says(&[gke.clone(), manifest(train())], "now", &[]);
    insta::assert_snapshot!(headline_at(&[gke, train()], "never"), @"Your job ml/train will not start unless something changes. It doesn't tolerate the taint nvidia.com/gpu=present:NoSchedule on node g1.");
    assert_says(&[own, manifest(train())], "never", &["ExtendedResourceToleration"]);
}

#[test]
fn a_new_pod_waits_for_room_in_its_resource_quota() {
    let with_quota = |quota, pod| [g1(), running("old", "g1", 18, gpus(1)), quota, pod];
    insta::assert_snapshot!(headline_at(&with_quota(gpu_quota(1, 1), manifest(train())), "18:00"), @"Your job ml/train should start around 13:54 if no other job is submitted. It needs more requests.nvidia.com/gpu than is left in ResourceQuota cap (requested: 1, used: 1, limit: 1). The quota is used by ml/old. Until there is room, the API server rejects the pod, and you have to create it again.");
    assert_says(&with_quota(gpu_quota(2, 1), manifest(train())), "now", &[]);
    // A pod that exists has been charged already.
    assert_says(&with_quota(gpu_quota(2, 2), train()), "now", &[]);
    insta::assert_snapshot!(headline_at(&with_quota(gpu_quota(0, 1), manifest(train())), "never"), @"Your job ml/train will not start unless something changes. It needs 1 of requests.nvidia.com/gpu, which exceeds the spec.hard of ResourceQuota cap (0). Raise that, or request less.");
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
    insta::assert_snapshot!(headline_at(&with_quota(quota(jobs.clone(), jobs), job), "never"), @"Your job ml/train-0 will not start unless something changes. ResourceQuota cap is used up (count/jobs.batch: 5). Finished jobs count too, so delete some, or raise the quota.");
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
    insta::assert_snapshot!(headline_at(&items, "never"), @"Your job ml/train will not start unless something changes. ResourceQuota cap limits limits.memory, so every container must set resources.limits.memory. Set it, or add a LimitRange with a default.");
    assert_says(&[&items[..], &[range(json!({"default": {"memory": "1Gi"}}))]].concat(), "now", &[]);
    let large = manifest(pending("train", gpus(2)));
    insta::assert_snapshot!(headline_at(&[g1(), range(json!({"max": gpus(1)})), large], "never"), @"Your job ml/train will not start unless something changes. Its container main asks for more nvidia.com/gpu than the max of 1 in LimitRange range. Change the container's resources, or the LimitRange's spec.limits.");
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
        insta::allow_duplicates! {
            insta::assert_snapshot!(headline_at(&items[..3], "unknown").replace("train-0", "train"), @"Your job ml/train has no reliable start time. Its controller hasn't created the pod, and the dump doesn't say why. Add the output of `kubectl get events -A -o json`.");
        }
    }
    let job = controller("batch/v1", "Job");
    assert_says(&[g1(), spec(job.clone(), json!({"suspend": true}))], "never", &["is suspended"]);
    let done = with(job, json!({"status": {"succeeded": 1}}));
    insta::assert_snapshot!(figures(&["now", &dump(&[g1(), done])])["sentence"].as_str().unwrap(), @"No jobs are pending.");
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
    insta::assert_snapshot!(headline, @"Job ml/new can't start. It can't be scheduled until its PersistentVolumeClaim home is bound. The claim is Pending and has no storage class.");
    let headline = says(&[job(manifests::template(1)), gpu_quota(1, 1)]);
    insta::assert_snapshot!(headline, @"Job ml/new has no reliable start time. It needs more requests.nvidia.com/gpu than is left in ResourceQuota cap (requested: 1, used: 1, limit: 1).");
}

#[test]
fn a_scheduler_that_has_never_been_seen_gives_no_start_time() {
    insta::assert_snapshot!(headline_at(&[g1(), spec(train(), json!({"schedulerName": "typo"}))], "unknown"), @r#"Your job ml/train has no reliable start time. Its schedulerName is typo, and nothing in the dump shows that such a scheduler is running. This cluster uses the scheduler "typo", whose queues, quotas and gangs are not modeled."#);
}

#[test]
fn a_dump_without_nodes_gives_no_start_time() {
    let pod = unschedulable(train(), "0/3 nodes are available: 3 Insufficient nvidia.com/gpu.");
    insta::assert_snapshot!(headline_at(std::slice::from_ref(&pod), "unknown"), @r#"Your job ml/train has no reliable start time. The dump has no nodes, so the forecast can't tell where the pod would fit. Add the output of `kubectl get nodes -o json`. The scheduler reports "0/3 nodes are available: 3 Insufficient nvidia.com/gpu"."#);
    insta::assert_snapshot!(headline_at(&[running("old", "g1", 18, gpus(1)), pod], "unknown"), @r#"Your job ml/train has no reliable start time. The dump has no nodes, so the forecast can't tell where the pod would fit. Add the output of `kubectl get nodes -o json`. The scheduler reports "0/3 nodes are available: 3 Insufficient nvidia.com/gpu"."#);
    insta::assert_snapshot!(headline_at(&[manifest(train())], "unknown"), @"Your job ml/train has no reliable start time. The dump has no nodes, so the forecast can't tell where the pod would fit. Add the output of `kubectl get nodes -o json`.");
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
