//! `switchyard now` on clusters whose queues or jobs are misconfigured. It is 12:00, and there are two nodes with 8 GPUs.

mod causes;

use serde_json::{Value, json};

use crate::common::{figures, file, sentences_with};
use crate::forecasts::dumps::{dump, gpus, node, pending, running, saved, with};
use crate::forecasts::manifests::assert_starts;

const KUEUE: &str = "kueue.x-k8s.io/v1beta2";
const VOLCANO: &str = "scheduling.volcano.sh/v1beta1";
const NO_QUOTA: &str = "couldn't assign flavors to pod set main: insufficient unused quota";
const VOLCANO_CONFIGURATION: &str = "actions: enqueue, allocate\ntiers:\n- plugins:\n  - name: gang\n- plugins:\n  \
    - name: overcommit\n  - name: predicates\n  - name: proportion\n";

fn at(time: &str) -> String {
    format!("2026-03-10T{time}:00Z")
}

/// An object that was created at 10:00.
fn object(version: &str, kind: &str, name: &str, spec: Value) -> Value {
    let metadata = json!({"name": name, "namespace": "ml", "uid": format!("uid-{name}"), "creationTimestamp": at("10:00")});
    self::spec(json!({"apiVersion": version, "kind": kind, "metadata": metadata}), spec)
}

fn spec(object: Value, more: Value) -> Value {
    with(object, Value::from_iter([("spec", more)]))
}

fn condition(kind: &str, status: &str, reason: &str, message: &str) -> Value {
    json!({"type": kind, "status": status, "reason": reason, "message": message, "lastTransitionTime": at("10:00")})
}

fn group(flavor: &str, quotas: &Value) -> Value {
    let quotas = quotas.as_object().unwrap();
    let resources: Vec<Value> =
        quotas.iter().map(|(name, quota)| json!({"name": name, "nominalQuota": quota})).collect();
    json!({"coveredResources": quotas.keys().collect::<Vec<_>>(), "flavors": [{"name": flavor, "resources": resources}]})
}

/// The ClusterQueue `team`, which has the flavor `any`.
fn team(quotas: &Value) -> Value {
    object(
        KUEUE,
        "ClusterQueue",
        "team",
        json!({"namespaceSelector": {}, "resourceGroups": [group("any", quotas)]}),
    )
}

fn pod_set(name: &str, requests: Value) -> Value {
    let container = super::dumps::container(requests);
    json!({"name": name, "count": 1, "template": {"spec": {"containers": [container]}}})
}

/// A Workload that was created just now.
fn workload(name: &str, requests: Value) -> Value {
    let workload =
        object(KUEUE, "Workload", name, json!({"queueName": "main", "podSets": [pod_set("main", requests)]}));
    with(workload, json!({"metadata": {"creationTimestamp": at("12:00")}}))
}

/// A Workload that has been pending since 10:00.
fn refused(name: &str, requests: Value, reason: &str, message: &str) -> Value {
    let status = json!({"conditions": [condition("QuotaReserved", "False", reason, message)]});
    with(workload(name, requests), json!({"metadata": {"creationTimestamp": at("10:00")}, "status": status}))
}

/// The Workload `name`, which got its quota at 10:00.
fn reserved(name: &str, requests: Value, conditions: &[&str]) -> Value {
    let flavors: Value = requests.as_object().unwrap().keys().map(|name| (name.clone(), "any")).collect();
    let admission = json!({"clusterQueue": "team", "podSetAssignments": [{"name": "main", "count": 1, "flavors": flavors}]});
    let conditions: Vec<Value> = conditions.iter().map(|kind| condition(kind, "True", kind, "")).collect();
    with(
        refused(name, requests, "", ""),
        json!({"status": {"admission": admission, "conditions": conditions}}),
    )
}

/// The Workload `first` and its pod, which runs until 18:00.
fn first(requests: Value) -> [Value; 2] {
    let label = json!({"metadata": {"annotations": {"kueue.x-k8s.io/workload": "first"}}});
    [
        reserved("first", requests.clone(), &["QuotaReserved", "Admitted"]),
        with(running("first-0", "n1", 18, requests), label),
    ]
}

/// A Job that hasn't been applied.
fn manifest(requests: Value) -> Value {
    json!({
        "apiVersion": "batch/v1", "kind": "Job",
        "metadata": {"name": "train", "namespace": "ml", "labels": {"kueue.x-k8s.io/queue-name": "main"}},
        "spec": {"template": pod_set("main", requests)["template"]},
    })
}

/// The headline for the job `train`. An item replaces a usual object of the same name.
fn headline(items: &[Value], more_files: &[&str]) -> String {
    let others = json!({"google.com/tpu": 8, "rdma/hca": 8, "ephemeral-storage": "1Ti"});
    let nodes = ["n1", "n2"].map(|name| {
        with(node(name, with(gpus(8), others.clone())), json!({"metadata": {"labels": {"pool": name}}}))
    });
    let dump = dump(&[items, &nodes].concat());
    let args = ["now", "--draws", "1", "--no-remedies", "--job", "train", &dump];
    figures(&[&args, more_files].concat())["sentence"].as_str().unwrap().to_owned()
}

/// The headline under Kueue, with a quota of 8 GPUs.
fn kueue(items: &[Value]) -> String {
    let local = object(KUEUE, "LocalQueue", "main", json!({"clusterQueue": "team"}));
    headline(
        &[&[object(KUEUE, "ResourceFlavor", "any", json!({})), local, team(&gpus(8))], items].concat(),
        &[],
    )
}

#[track_caller]
fn assert_has(headline: &str, phrases: &[&str]) {
    assert!(phrases.iter().all(|phrase| headline.contains(phrase)), "{headline}");
}

fn kueue_configuration(resources: Value) -> Value {
    with(
        json!({"apiVersion": "config.kueue.x-k8s.io/v1beta2", "kind": "Configuration"}),
        Value::from_iter([("resources", resources)]),
    )
}

#[test]
fn a_resource_that_the_queue_does_not_cover_blocks_only_its_own_job() {
    for name in ["ephemeral-storage", "rdma/hca"] {
        let requests = with(gpus(8), json!({name: 1}));
        insta::allow_duplicates! {
            insta::assert_snapshot!(kueue(&[manifest(requests.clone())]).replace(name, "RESOURCE"), @"Job ml/train is waiting for quota. It can never be admitted. It requests RESOURCE, which isn't in the coveredResources of ClusterQueue team. Add it there, or to resources.excludeResourcePrefixes in Kueue's configuration. It will not start unless something changes, even after the other jobs have ended.");
        }
        insta::allow_duplicates! {
            insta::assert_snapshot!(kueue(&[workload("train", requests.clone())]).replace(name, "RESOURCE"), @"Job ml/train is waiting for quota. It can never be admitted. It requests RESOURCE, which isn't in the coveredResources of ClusterQueue team. Add it there, or to resources.excludeResourcePrefixes in Kueue's configuration. It will not start unless something changes, even after the other jobs have ended.");
        }
        assert_starts(&kueue(&[refused("stuck", requests.clone(), "Pending", ""), manifest(gpus(8))]));
        for resources in
            [json!({"quotaCheckStrategy": "IgnoreUndeclared"}), json!({"excludeResourcePrefixes": [name]})]
        {
            assert_starts(&kueue(&[manifest(requests.clone()), kueue_configuration(resources)]));
        }
    }
}

#[test]
fn a_resource_that_was_admitted_without_a_flavor_needs_no_quota() {
    let requests = with(gpus(4), json!({"rdma/hca": 1}));
    let [mut admitted, pod] = first(requests.clone());
    admitted["status"]["admission"]["podSetAssignments"][0]["flavors"] = json!({"nvidia.com/gpu": "any"});
    assert_starts(&kueue(&[admitted, pod, manifest(requests)]));
}

#[test]
fn other_accelerators_have_quota() {
    let tpus = json!({"google.com/tpu": 8});
    let items = [&first(tpus.clone())[..], &[team(&tpus), manifest(tpus.clone())]].concat();
    insta::assert_snapshot!(kueue(&items), @"Job ml/train is waiting for quota. It is 8 google.com/tpu over the available quota. Jobs in team don't preempt one another. It can start as soon as ml/first ends. It should start around 13:54 if no other job is submitted.");
}

#[test]
fn each_pod_set_gets_its_own_flavor() {
    let flavor =
        |name: &str, pool: &str| object(KUEUE, "ResourceFlavor", name, json!({"nodeLabels": {"pool": pool}}));
    let mut both = group("small", &json!({"cpu": 4, "nvidia.com/gpu": 0}));
    both["flavors"] =
        json!([both["flavors"][0], group("any", &json!({"cpu": 4, "nvidia.com/gpu": 8}))["flavors"][0]]);
    let queue = spec(team(&gpus(8)), json!({"resourceGroups": [both]}));
    // Neither flavor has enough CPUs for both pod sets.
    let sets = [pod_set("head", json!({"cpu": 4})), pod_set("workers", with(gpus(8), json!({"cpu": 4})))];
    let train = spec(workload("train", gpus(8)), json!({"podSets": sets}));
    let items = [flavor("small", "n2"), flavor("any", "n1"), queue, train];
    assert_starts(&kueue(&items));
    insta::assert_snapshot!(kueue(&[&items[..], &first(gpus(8))].concat()), @"Job ml/train is waiting for quota. It is 8 GPUs over the available quota. Jobs in team don't preempt one another. It can start as soon as ml/first ends. It should start around 13:54 if no other job is submitted.");
}

#[test]
fn requests_come_from_kueue_or_else_from_limit_ranges() {
    let queue = team(&json!({"cpu": 10, "nvidia.com/gpu": 8}));
    let status =
        json!({"resourceRequests": [{"name": "main", "resources": {"cpu": "16", "nvidia.com/gpu": 1}}]});
    insta::assert_snapshot!(kueue(&[queue.clone(), with(workload("train", gpus(1)), json!({"status": status}))]), @"Job ml/train is waiting for quota. It can never be admitted. The most that team can ever get is 10 CPUs. To admit 16 CPUs, raise the nominalQuota of flavor any in the ClusterQueue. It will not start unless something changes, even after the other jobs have ended.");
    let range = |limit: Value| {
        object("v1", "LimitRange", "usual", json!({"limits": [with(limit, json!({"type": "Container"}))]}))
    };
    insta::assert_snapshot!(kueue(&[queue.clone(), range(json!({"defaultRequest": {"cpu": 16}})), manifest(gpus(1))]), @"Job ml/train is waiting for quota. It can never be admitted. The most that team can ever get is 10 CPUs. To admit 16 CPUs, raise the nominalQuota of flavor any in the ClusterQueue. It will not start unless something changes, even after the other jobs have ended.");
    let capped = |cpus: u32| {
        kueue(&[queue.clone(), range(json!({"max": {"cpu": 4}})), manifest(json!({"cpu": cpus}))])
    };
    insta::assert_snapshot!(capped(5), @"Job ml/train can't start. Its container main asks for more cpu than the max of 4 in LimitRange usual. Change the container's resources, or the LimitRange's spec.limits.");
    assert_starts(&capped(4));
}

#[test]
fn a_resource_quota_limits_pods_that_do_not_exist_yet() {
    let quota = object("v1", "ResourceQuota", "cap", json!({"hard": {"requests.nvidia.com/gpu": "4"}}));
    insta::assert_snapshot!(kueue(&[quota.clone(), manifest(gpus(5))]), @"Job ml/train can't start. It needs 5 of requests.nvidia.com/gpu, which exceeds the spec.hard of ResourceQuota cap (4). Raise that, or request less.");
    assert_starts(&kueue(&[quota.clone(), manifest(gpus(4))]));
    let used = with(quota, json!({"status": {"used": {"requests.nvidia.com/gpu": "1"}}}));
    insta::assert_snapshot!(kueue(&[used, manifest(gpus(4))]), @"Job ml/train has no reliable start time. It needs more requests.nvidia.com/gpu than is left in ResourceQuota cap (requested: 4, used: 1, limit: 4).");
}

#[test]
fn the_schedulers_message_counts_despite_an_unrelated_terminating_pod() {
    let leaving = |requests| {
        with(running("web", "n2", 18, requests), json!({"metadata": {"deletionTimestamp": at("12:01")}}))
    };
    let train = |message| refused("train", gpus(8), "Pending", message);
    let limit_range =
        train("resources didn't satisfy LimitRange constraints: requests must not be above the max");
    insta::assert_snapshot!(kueue(&[leaving(json!({"cpu": 1})), limit_range]), @r#"Job ml/train can't start. Kueue refuses it: "resources didn't satisfy LimitRange constraints: requests must not be above the max". Change its containers' resources, or the spec.limits of the LimitRange in its namespace."#);
    insta::assert_snapshot!(kueue(&[leaving(json!({"cpu": 1})), train(NO_QUOTA)]), @r#"Job ml/train has no reliable start time. Kueue reports "couldn't assign flavors to pod set main: insufficient unused quota". The simulation doesn't reproduce this problem, so it can't predict when the job will start. Add the output of `kubectl get configmap -n kueue-system kueue-manager-config -o yaml`."#);
    // This pod does explain the wait, because the other node is full.
    let full =
        [running("other", "n1", 18, gpus(8)), leaving(gpus(8)), train("topology doesn't allow to fit")];
    insta::assert_snapshot!(kueue(&full), @"Job ml/train is pending. It goes next. Kueue will admit it in the next cycle. It doesn't have to wait for any job to end. It should start immediately.");
    // The model also keeps this job pending, but not for this reason.
    let items = [&first(gpus(8))[..], &[train("DeviceClass gpu.example.com is not mapped")]].concat();
    insta::assert_snapshot!(kueue(&items), @r#"Job ml/train has no reliable start time. Kueue reports "DeviceClass gpu.example.com is not mapped". The simulation doesn't reproduce this problem, so it can't predict when the job will start. Add the output of `kubectl get configmap -n kueue-system kueue-manager-config -o yaml`."#);
}

#[test]
fn a_preempted_job_names_its_preemptor() {
    let message = "Preempted to accommodate a workload (UID: uid-first, JobUID: x) due to prioritization";
    let evicted =
        with(condition("Evicted", "True", "Preempted", message), json!({"lastTransitionTime": at("11:29")}));
    let train = with(refused("train", gpus(8), "", ""), json!({"status": {"conditions": [evicted]}}));
    let items = [&first(gpus(8))[..], &[train]].concat();
    insta::assert_snapshot!(kueue(&items), @"Job ml/train is waiting for quota. It is 8 GPUs over the available quota. Jobs in team don't preempt one another. It can start as soon as ml/first ends. It should start around 13:54 if no other job is submitted. Kueue preempted it at 11:29 to make room for ml/first.");
}

#[test]
fn a_namespace_must_match_the_selector() {
    let selecting = |selector| {
        let mut queue = team(&gpus(8));
        queue["spec"]["namespaceSelector"] = selector;
        queue
    };
    let (by_label, train) = (selecting(json!({"matchLabels": {"team": "a"}})), workload("train", gpus(8)));
    let namespace = |team| json!({"kind": "Namespace", "metadata": {"name": "ml", "labels": {"team": team}}});
    insta::assert_snapshot!(kueue(&[selecting(Value::Null), train.clone()]), @"Job ml/train can't start. ClusterQueue team has no spec.namespaceSelector, so it accepts no namespace. Set that field to {} to accept all of them.");
    insta::assert_snapshot!(kueue(&[by_label.clone(), namespace("b"), train.clone()]), @"Job ml/train can't start. Its namespace ml doesn't match the spec.namespaceSelector of ClusterQueue team, because of the label team. Change the label or the selector.");
    assert_starts(&kueue(&[by_label.clone(), namespace("a"), train.clone()]));
    assert_has(&kueue(&[by_label, train]), &["kubectl get namespaces"]);
}

#[test]
fn admission_checks_hold_quota_without_a_start_time() {
    let queue =
        spec(team(&gpus(8)), json!({"admissionChecksStrategy": {"admissionChecks": [{"name": "budget"}]}}));
    let checks = json!({"status": {"admissionChecks": [{"name": "budget", "state": "Pending", "message": "Ask Pat"}]}});
    let waiting = |name| with(reserved(name, gpus(8), &["QuotaReserved"]), checks.clone());
    insta::assert_snapshot!(kueue(&[queue.clone(), waiting("train")]), @r#"Job ml/train can't start. It has quota, but its admission check budget is Pending ("Ask Pat"). It is admitted once that check's controller sets it to Ready."#);
    insta::assert_snapshot!(kueue(&[queue.clone(), waiting("early"), manifest(gpus(8))]), @r#"Job ml/train is waiting for quota. It is 8 GPUs over the available quota. Jobs in team don't preempt one another. It will not start unless something changes, even after the other jobs have ended. That only gives it quota. It also has to pass the admission check budget, and the dump doesn't say how long that takes. It is held up by ml/early, which holds resources without running. It has quota, but its admission check budget is Pending ("Ask Pat"). It is admitted once that check's controller sets it to Ready."#);
    insta::assert_snapshot!(kueue(&[queue, manifest(gpus(8))]), @"Job ml/train is pending. It goes next. Kueue will admit it in the next cycle. It doesn't have to wait for any job to end. It should start immediately. That only gives it quota. It also has to pass the admission check budget, and the dump doesn't say how long that takes.");
}

#[test]
fn held_and_gated_workloads_take_no_quota() {
    let gate =
        json!({"metadata": {"annotations": {"kueue.x-k8s.io/admission-gated-by": "example.com/budget"}}});
    let hold = |reason: &str, more: &Value| {
        let held = |name| with(refused(name, gpus(8), reason, "scaled to zero"), more.clone());
        assert_starts(&kueue(&[held("parked"), manifest(gpus(8))]));
        kueue(&[held("train")])
    };
    insta::assert_snapshot!(hold("OnHold", &json!({})), @r#"Job ml/train can't start. Its Workload is on hold, and Kueue reports "scaled to zero"."#);
    insta::assert_snapshot!(hold("Pending", &gate), @"Job ml/train can't start. It is gated by example.com/budget. Kueue considers it once the annotation kueue.x-k8s.io/admission-gated-by is removed from the job.");
    insta::assert_snapshot!(kueue(&[with(manifest(gpus(8)), gate)]), @"Job ml/train can't start. It is gated by example.com/budget. Kueue considers it once the annotation kueue.x-k8s.io/admission-gated-by is removed from the job.");
    let gates = json!({"template": {"spec": {"schedulingGates": [{"name": "example.com/data"}]}}});
    insta::assert_snapshot!(kueue(&[spec(manifest(gpus(8)), gates)]), @"Job ml/train can't start. Its pods have the scheduling gate example.com/data. They aren't scheduled until its controller removes it from their spec.schedulingGates.");
}

#[test]
fn an_admitted_job_without_pods_gets_no_start_time() {
    let train = reserved("train", gpus(8), &["QuotaReserved", "Admitted"]);
    insta::assert_snapshot!(kueue(std::slice::from_ref(&train)), @"Job ml/train is pending for an unknown reason. Kueue has admitted the job, but the dump has none of its pods. Its controller may be failing to create them. Add the output of `kubectl get events -A -o json`.");
    let event = json!({
        "kind": "Event", "reason": "FailedCreate", "message": "serviceaccount not found", "lastTimestamp": at("11:59"),
        "involvedObject": {"kind": "Job", "namespace": "ml", "name": "train"},
    });
    insta::assert_snapshot!(kueue(&[train, event]), @r#"Job ml/train can't start. Its controller can't create its pods: "serviceaccount not found"."#);
}

#[test]
fn time_from_earlier_admissions_counts_toward_the_limit() {
    let [admitted, pod] = first(gpus(8));
    let limit = json!({"spec": {"maximumExecutionTimeSeconds": 36_000}, "status": {"accumulatedPastExecutionTimeSeconds": 25_200}});
    assert_has(&kueue(&[with(admitted, limit), pod, manifest(gpus(8))]), &["around 12:19"]);
}

#[test]
fn a_broken_kueue_object_affects_only_its_own_jobs() {
    let old = |more| spec(with(team(&gpus(8)), json!({"metadata": {"name": "old"}})), more);
    let cohort = |name, parent| object(KUEUE, "Cohort", name, json!({"parentName": parent}));
    let on_flavor = old(json!({"resourceGroups": [group("retired", &gpus(8))]}));
    let inactive = json!({"status": {"conditions": [condition("Active", "False", "AdmissionCheckNotFound", "no check")]}});
    let racks = object(KUEUE, "ResourceFlavor", "retired", json!({"topologyName": "racks"}));
    let with_broken = |broken: &[Value]| {
        let local = object(KUEUE, "LocalQueue", "other", json!({"clusterQueue": "old"}));
        let in_old = |name| spec(workload(name, gpus(8)), json!({"queueName": "other"}));
        let other = kueue(&[broken, &[local.clone(), in_old("stuck"), manifest(gpus(8))]].concat());
        assert_starts(&sentences_with(&other, "start"));
        kueue(&[broken, &[local, in_old("train")]].concat())
    };
    insta::assert_snapshot!(with_broken(&[]), @"Job ml/train can't start. There is no ClusterQueue named old. Create it, or change the spec.clusterQueue of LocalQueue other.");
    insta::assert_snapshot!(with_broken(std::slice::from_ref(&on_flavor)), @"Job ml/train can't start. ClusterQueue old is inactive, because there is no ResourceFlavor named retired. Create it, or remove it from the queue's spec.resourceGroups.");
    insta::assert_snapshot!(with_broken(&[on_flavor, racks]), @"Job ml/train can't start. ClusterQueue old is inactive, because the spec.topologyName of its ResourceFlavor retired is racks, and there is no such Topology. Create it, or remove that field.");
    insta::assert_snapshot!(with_broken(&[old(json!({"stopPolicy": "Hold"}))]), @"Job ml/train can't start. Its ClusterQueue old is stopped. Change its spec.stopPolicy from Hold to None.");
    insta::assert_snapshot!(with_broken(&[with(old(json!({})), inactive)]), @r#"Job ml/train can't start. ClusterQueue old is inactive. Its status says "no check"."#);
    insta::assert_snapshot!(with_broken(&[old(json!({"cohortName": "a"})), cohort("a", "b"), cohort("b", "a")]), @"Job ml/train can't start. Kueue ignores ClusterQueue old, because the spec.parentName of Cohort b is part of a cycle.");
    insta::assert_snapshot!(with_broken(&[old(json!({"queueingStrategy": "Lottery"}))]), @r#"Job ml/train can't start. The forecast can't read ClusterQueue "old", spec.queueingStrategy: expected one of BestEffortFIFO, StrictFIFO, found "Lottery". The job uses a cluster with the unreadable ClusterQueue old, which the forecast doesn't model."#);
    let labels = json!({"kueue.x-k8s.io/priority-class": "urgent"});
    let applied =
        json!({"metadata": {"creationTimestamp": at("11:00"), "labels": labels}, "spec": {"suspend": true}});
    insta::assert_snapshot!(kueue(&[with(manifest(gpus(8)), applied)]), @"Job ml/train can't start. The files have no WorkloadPriorityClass named urgent, and Kueue creates no Workload without it. Create it, or change the job's label kueue.x-k8s.io/priority-class.");
    let unreadable =
        |name| spec(workload(name, gpus(8)), json!({"podSets": [{"name": "main", "template": {}}]}));
    insta::assert_snapshot!(kueue(&[unreadable("train")]), @r#"Job ml/train can't start. The forecast can't read Workload "ml/train", template.spec.containers: expected a list of containers."#);
    assert_starts(&kueue(&[unreadable("odd"), manifest(gpus(8))]));
}

#[test]
fn a_running_job_keeps_its_nodes_after_its_queue_is_deleted() {
    let [admitted, pod] = first(gpus(8));
    let admitted = with(admitted, json!({"status": {"admission": {"clusterQueue": "gone"}}}));
    let items = [admitted, pod, running("other", "n2", 20, gpus(8)), manifest(gpus(8))];
    assert_has(&kueue(&items), &["ml/first-0"]);
}

/// A PodGroup of Volcano or KAI with one pod, which runs until 18:00 if it is `first`.
fn pod_group(version: &str, name: &str, queue: &str, requests: Value) -> [Value; 2] {
    let (scheduler, key) = if version == VOLCANO {
        ("volcano", "scheduling.k8s.io/group-name")
    } else {
        ("kai-scheduler", "pod-group-name")
    };
    let pod_name = format!("{name}-0");
    let pod =
        if name == "first" { running(&pod_name, "n1", 18, requests) } else { pending(&pod_name, requests) };
    let group = object(version, "PodGroup", name, json!({"queue": queue, "minMember": 1}));
    [
        if name == "first" {
            group
        } else {
            with(group, json!({"metadata": {"creationTimestamp": at("12:00")}}))
        },
        with(pod, json!({"metadata": {"annotations": {key: name}}, "spec": {"schedulerName": scheduler}})),
    ]
}

fn volcano(items: &[Value]) -> String {
    let queue = object(VOLCANO, "Queue", "default", json!({}));
    headline(&[&[queue], items].concat(), &[&saved(VOLCANO_CONFIGURATION)])
}

fn volcano_job(more: Value) -> Value {
    let template = spec(pod_set("", gpus(8))["template"].clone(), more);
    json!({
        "apiVersion": "batch.volcano.sh/v1alpha1", "kind": "Job", "metadata": {"name": "train", "namespace": "ml"},
        "spec": {"tasks": [{"name": "worker", "replicas": 1, "template": template}]},
    })
}

#[test]
fn a_volcano_job_needs_no_queue_object_and_names_its_selector() {
    insta::assert_snapshot!(headline(&[volcano_job(json!({}))], &[]), @"Job ml/train should start immediately. The files don't include Volcano's configuration, which determines how queues share the cluster. Add the output of `kubectl get configmap -n volcano-system volcano-scheduler-configmap -o yaml`.");
    insta::assert_snapshot!(volcano(&[volcano_job(json!({"nodeSelector": {"pool": "a100"}}))]), @"Job ml/train is waiting for room on the nodes. No node matches ml/train. No node has the labels in its nodeSelector (pool=a100). It will not start unless something changes, even after the other jobs have ended.");
}

#[test]
fn an_enqueued_pod_group_without_pods_counts_against_the_overcommit_limit() {
    let least = json!({"minResources": gpus(8)});
    let [group, pod] = pod_group(VOLCANO, "first", "default", gpus(8));
    let empty = |name| {
        with(
            spec(object(VOLCANO, "PodGroup", name, json!({})), least.clone()),
            json!({"status": {"phase": "Inqueue"}}),
        )
    };
    let items =
        [with(group, json!({"status": {"phase": "Running"}})), pod, empty("idle"), volcano_job(json!({}))];
    insta::assert_snapshot!(volcano(&items), @"Job ml/train is waiting for room on the nodes. It isn't enqueued: running and enqueued jobs already claim the cluster. It needs 8 GPUs. With running and enqueued jobs counted, the overcommit plugin allows only another 3.2 GPUs. It can start as soon as ml/first ends. It should start around 13:54 if no other job is submitted. It is held up by ml/idle, which holds resources without running. Its PodGroup is Inqueue but has no pods, and its spec.minResources still count against other jobs. Check the events of the object that owns it, or delete it if it is left over.");
    insta::assert_snapshot!(volcano(&[empty("train")]), @"Job ml/train can't start. Its PodGroup is Inqueue but has no pods, and its spec.minResources still count against other jobs. Check the events of the object that owns it, or delete it if it is left over.");
    insta::assert_snapshot!(volcano(&[object(VOLCANO, "PodGroup", "train", json!({}))]), @"Job ml/train can't start. Its PodGroup has no pods. Check the events of the object that owns it, or delete it if it is left over.");
}

#[test]
fn volcano_caps_any_resource_and_outlives_a_deleted_queue() {
    let tpus = json!({"google.com/tpu": 4});
    let queue = object(VOLCANO, "Queue", "team", json!({"capability": tpus, "parent": "gone"}));
    let jobs = ["first", "train"].map(|name| pod_group(VOLCANO, name, "team", tpus.clone())).concat();
    insta::assert_snapshot!(volcano(&[&jobs[..], &[queue]].concat()), @"Job ml/train is waiting for quota. Queue team would exceed its limit. The job needs 4 google.com/tpu on top of the 4 google.com/tpu already counted, and the queue's limit is 4 google.com/tpu. It can start as soon as ml/first ends. It should start around 13:54 if no other job is submitted.");
    insta::assert_snapshot!(volcano(&jobs), @"Job ml/train can't start. There is no Queue named team. Create it, or change the spec.queue of PodGroup train.");
}

fn kai(items: &[Value]) -> String {
    let queue = |name, parent: Value| {
        let any = json!({"quota": -1, "limit": -1, "overQuotaWeight": 1});
        let resources =
            json!({"cpu": any, "memory": any, "gpu": {"quota": 8, "limit": 8, "overQuotaWeight": 1}});
        object("scheduling.run.ai/v2", "Queue", name, json!({"parentQueue": parent, "resources": resources}))
    };
    let queues = [
        queue("all", Value::Null),
        queue("team", json!("all")),
        queue("old", json!("gone")),
        queue("older", json!("old")),
    ];
    headline(&[&queues, items].concat(), &[])
}

#[test]
fn kai_ignores_orphans_counts_amd_gpus_and_tells_of_preemption() {
    let job = |name, queue, requests: &Value| {
        pod_group("scheduling.run.ai/v2alpha2", name, queue, requests.clone())
    };
    for requests in [gpus(8), json!({"amd.com/gpu": 8})] {
        let nodes = ["n1", "n2"].map(|name| node(name, requests.clone()));
        let items = [nodes, job("first", "team", &requests), job("train", "team", &requests)].concat();
        insta::allow_duplicates! {
            insta::assert_snapshot!(kai(&items), @"Job ml/train is waiting for quota. It would exceed team's limit. It asks for 8 GPUs. The queue uses 8 GPUs, and its limit is 8 GPUs. It can start as soon as ml/first ends. It should start around 13:54 if no other job is submitted.");
        }
    }
    insta::assert_snapshot!(kai(&job("train", "older", &gpus(1))), @"Job ml/train can't start. KAI ignores Queue older, because the spec.parentQueue of Queue old is gone, and there is no such queue.");
    let event = json!({
        "kind": "Event", "reason": "Evict", "lastTimestamp": at("12:00"),
        "message": "Pod ml/train-0 was preempted by higher priority workload ml/first",
        "involvedObject": {"kind": "PodGroup", "namespace": "ml", "name": "train"},
    });
    let items = [&job("first", "team", &gpus(8))[..], &job("train", "team", &gpus(8)), &[event]].concat();
    insta::assert_snapshot!(kai(&items), @"Job ml/train is waiting for quota. It would exceed team's limit. It asks for 8 GPUs. The queue uses 8 GPUs, and its limit is 8 GPUs. It can start as soon as ml/first ends. It should start around 13:54 if no other job is submitted. KAI preempted it at 12:00 to make room for ml/first.");
}

#[test]
fn kais_default_search_budgets_are_not_a_warning() {
    let with_budget = |duration: &str| {
        let budgets = json!({"maxJobSearchDuration": duration});
        let configuration = json!({"apiVersion": "config.run.ai/v1", "kind": "SchedulerConfiguration", "scenarioSearchBudgets": budgets});
        kai(&[&pod_group("scheduling.run.ai/v2alpha2", "train", "team", gpus(1))[..], &[configuration]]
            .concat())
    };
    assert_starts(&with_budget("4m"));
    assert_has(&with_budget("1s"), &["scenarioSearchBudgets"]);
}

#[test]
fn a_flavor_matches_a_preset_by_the_full_name_of_its_gpu() {
    let flavor = |name: &str| {
        object(KUEUE, "ResourceFlavor", name, json!({"nodeLabels": {"nvidia.com/gpu.product": name}}))
    };
    let (name, quotas) = ("NVIDIA-H100-80GB-HBM3", json!({"cpu": 999, "memory": "9Ti", "nvidia.com/gpu": 8}));
    let queue = spec(team(&quotas), json!({"resourceGroups": [group(name, &quotas)]}));
    let queues = dump(&[flavor(name), flavor("NVIDIA-A100-SXM4-80GB"), queue]);
    let jobs = file("product-jobs.csv", "id,submit,runtime,gpus,account\n1,0,60,8,team\n");
    let args =
        ["replay", &jobs, "--hardware", "dgx-h100", "--nodes", "2", "--policy", "kueue", "--queues", &queues];
    let said = crate::common::switchyard(&args);
    assert!(said.code == 0 && !said.out.contains("didn't match"), "{}{}", said.out, said.err);
}
