//! The headline names the cause: rules about other pods, host ports, volumes and inactive queues.

use serde_json::{Value, json};

use super::{
    KUEUE, assert_has, assert_starts, kai, kueue, manifest, object, pod_group, spec, team, volcano,
    volcano_job,
};
use crate::common::{figures, switchyard};
use crate::forecasts::dumps::{dump, gpus, node, running, with};

const KAI: &str = "scheduling.run.ai/v2alpha2";

fn labeled() -> Value {
    json!({"metadata": {"labels": {"app": "train"}}})
}

fn term() -> Value {
    json!({"labelSelector": {"matchLabels": {"app": "train"}}, "topologyKey": "pool"})
}

fn required(field: &str) -> Value {
    json!({"affinity": {field: {"requiredDuringSchedulingIgnoredDuringExecution": [term()]}}})
}

fn host_port() -> Value {
    let ports = json!([{"containerPort": 29500, "hostPort": 29500}]);
    json!({"containers": [{"name": "main", "ports": ports, "resources": {"limits": gpus(1)}}]})
}

#[test]
fn volcano_and_kai_name_required_rules_about_other_pods() {
    let spread = |when: &str| json!({"topologySpreadConstraints": [with(term(), json!({"maxSkew": 1, "whenUnsatisfiable": when}))]});
    let headlines = |rule: Value| {
        let [group, pod] = pod_group(KAI, "train", "team", gpus(1));
        [volcano(&[volcano_job(rule.clone())]), kai(&[group, spec(pod, rule)])]
    };
    for (rule, field) in [
        (required("podAntiAffinity"), "required podAntiAffinity"),
        (required("podAffinity"), "required podAffinity"),
        (spread("DoNotSchedule"), "topologySpreadConstraints"),
    ] {
        for headline in headlines(rule) {
            assert_has(&headline, &[field, "doesn't model"]);
        }
    }
    let terms = json!([{"weight": 1, "podAffinityTerm": term()}]);
    let preferred =
        json!({"affinity": {"podAntiAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": terms}}});
    for headline in [preferred, spread("ScheduleAnyway")].into_iter().flat_map(headlines) {
        assert_starts(&headline);
    }
}

#[test]
fn the_anti_affinity_of_a_running_pod_is_named_for_the_jobs_that_it_selects() {
    let loner = spec(running("loner", "n1", 18, gpus(1)), required("podAntiAffinity"));
    let [group, pod] = pod_group(KAI, "train", "team", gpus(1));
    assert_starts(&kai(&[loner.clone(), group.clone(), pod.clone()]));
    insta::assert_snapshot!(kai(&[loner, group, with(pod, labeled())]), @"Job ml/train should start immediately. Pod ml/loner has a required podAntiAffinity against this job's pods, which the forecast doesn't model.");
}

#[test]
fn kueue_gives_quota_to_a_job_whose_pods_exclude_each_other() {
    let three_pods = |rule: Value| {
        let job = |pods: u32| {
            let template = spec(labeled(), rule.clone());
            spec(manifest(gpus(1)), json!({"parallelism": pods, "completions": pods, "template": template}))
        };
        assert_starts(&kueue(&[job(2)]));
        kueue(&[job(3)])
    };
    insta::assert_snapshot!(three_pods(required("podAntiAffinity")), @"Job ml/train is waiting for room on the nodes. It would get quota, but not all of its pods fit on the nodes. No node has room for 1 of its 3 pods. 0/2 nodes are available: 2 node(s) didn't match pod anti-affinity rules. It will not start unless something changes, even after the other jobs have ended. Later on, in at least one of the forecast's runs, job ml/train keeps losing its quota because its pods don't all start in time.");
    insta::assert_snapshot!(three_pods(host_port()), @"Job ml/train is waiting for room on the nodes. It would get quota, but not all of its pods fit on the nodes. No node has room for 1 of its 3 pods. 0/2 nodes are available: 2 node(s) didn't have free ports for the requested pod ports. It uses hostPort 29500/TCP, and two pods on a node can't share a host port. It will not start unless something changes, even after the other jobs have ended. Later on, in at least one of the forecast's runs, job ml/train keeps losing its quota because its pods don't all start in time.");
}

#[test]
fn volcano_names_a_host_port() {
    let mut job = volcano_job(host_port());
    job["spec"]["tasks"][0]["replicas"] = json!(3);
    insta::assert_snapshot!(volcano(&[job]), @"Job ml/train is waiting for room on the nodes. There is room for only 2 pods. It needs 3 pods at once, with 1 GPU each. Nothing is reserved for it. It uses hostPort 29500/TCP, and two pods on a node can't share a host port. It will not start unless something changes, even after the other jobs have ended.");
}

#[test]
fn a_message_about_a_volume_claim_asks_for_the_volumes() {
    let [group, pod] = pod_group(KAI, "train", "team", gpus(1));
    let refusal = super::condition(
        "PodScheduled",
        "False",
        "Unschedulable",
        "persistentvolumeclaim \"data\" not found",
    );
    let status = json!({"status": {"conditions": [refusal]}});
    let headline = kai(&[group, with(pod, status.clone())]);
    insta::assert_snapshot!(headline, @r#"Job ml/train is waiting for a volume. KAI reports "persistentvolumeclaim "data" not found". The simulation doesn't reproduce this problem, so it can't predict when the job will start. Add the output of `kubectl get pvc,pv,storageclasses -A -o json`."#);
    // Volcano's configuration is missing too, but it wouldn't explain the message.
    let [group, pod] = pod_group(super::VOLCANO, "train", "default", gpus(1));
    let queue = object(super::VOLCANO, "Queue", "default", json!({}));
    insta::assert_snapshot!(super::headline(&[queue, group, with(pod, status)], &[]), @r#"Job ml/train is waiting for a volume. Volcano reports "persistentvolumeclaim "data" not found". The simulation doesn't reproduce this problem, so it can't predict when the job will start. Add the output of `kubectl get pvc,pv,storageclasses -A -o json`. The files don't include Volcano's configuration, which determines how queues share the cluster. Add the output of `kubectl get configmap -n volcano-system volcano-scheduler-configmap -o yaml`."#);
}

#[test]
fn the_answer_for_the_queue_leads_with_an_inactive_cluster_queue() {
    let local = object(KUEUE, "LocalQueue", "main", json!({"clusterQueue": "team"}));
    let other_flavor = object(KUEUE, "ResourceFlavor", "other", json!({}));
    let items = [node("n1", gpus(8)), local, other_flavor, team(&gpus(8)), super::workload("train", gpus(8))];
    let sentence = |dump: &str| {
        figures(&["now", "--draws", "1", "--no-remedies", dump])["sentence"].as_str().unwrap().to_owned()
    };
    let one = dump(&items);
    insta::assert_snapshot!(sentence(&one), @"Job ml/train can't start. ClusterQueue team is inactive, because there is no ResourceFlavor named any. Create it, or remove it from the queue's spec.resourceGroups. This Kueue cluster has no other pending jobs.");
    let two = dump(&[&items[..], &[super::workload("tune", gpus(8))]].concat());
    insta::assert_snapshot!(sentence(&two), @"This Kueue cluster has 2 pending jobs: both are unable to start. Job ml/train can't start. ClusterQueue team is inactive, because there is no ResourceFlavor named any. Create it, or remove it from the queue's spec.resourceGroups. Of the pending jobs, none will start within this forecast.");
    let said = switchyard(&["now", "--draws", "1", "--no-remedies", "--job", "train", &one]).out;
    assert!(said.contains("Assumptions") && !said.contains("Held jobs"), "{said}");
}
