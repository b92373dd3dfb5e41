//! `switchyard now` on the manifests of Kubeflow Trainer, KubeRay and AppWrapper, with four idle nodes of 8 GPUs.
//!
//! The expected values follow Trainer 2.3, KubeRay 1.7, AppWrapper 1.2 and Kueue 0.19.
#![allow(clippy::needless_pass_by_value, reason = "the builders take `json!` literals")]

use serde_json::{Value, json};

use crate::forecasts::dumps::{gpus, with};
use crate::forecasts::manifests::{
    AT_ONCE, NEVER, annotated, assert_says, headline, in_kueue, kueue, labeled, new, object, template,
    volcano,
};

const TRAINER: &str = "trainer.kubeflow.org/v1alpha1";

fn replicated(name: &str, is_trainer_step: bool, gpus: u32) -> Value {
    let step = is_trainer_step.then_some("trainer");
    let labels = json!({"trainer.kubeflow.org/trainjob-ancestor-step": step});
    json!({"name": name, "template": {"metadata": {"labels": labels}, "spec": {"template": template(gpus)}}})
}

fn runtime(jobs: &[Value], more: Value) -> Value {
    let spec = with(json!({"template": {"spec": {"replicatedJobs": jobs}}}), more);
    object(TRAINER, "ClusterTrainingRuntime", "runtime", spec)
}

/// A TrainJob on three nodes.
fn train_job(more: Value) -> Value {
    new(
        TRAINER,
        "TrainJob",
        with(json!({"runtimeRef": {"name": "runtime"}, "trainer": {"numNodes": 3}}), more),
    )
}

/// A head without GPUs, and worker groups of one replica with 8 GPUs.
fn ray_cluster(groups: &[Value]) -> Value {
    let group = |(index, more): (usize, &Value)| {
        with(json!({"groupName": format!("g{index}"), "replicas": 1, "template": template(8)}), more.clone())
    };
    let groups: Vec<Value> = groups.iter().enumerate().map(group).collect();
    json!({"headGroupSpec": {"template": template(0)}, "workerGroupSpecs": groups})
}

#[test]
fn resources_per_node_are_merged_into_those_of_the_runtime() {
    let runtime = runtime(&[replicated("node", true, 8)], json!({}));
    for (limits, words) in [(json!({"memory": "1Gi"}), "To admit 24 GPUs"), (gpus(4), "To admit 12 GPUs")] {
        let job = in_kueue(train_job(json!({"trainer": {"resourcesPerNode": {"limits": limits}}})));
        assert_says(&kueue(8, "main"), &[job, runtime.clone()], &[words]);
    }
}

#[test]
fn mpi_workers_only_get_resources_per_node_if_the_launcher_is_a_node() {
    let jobs = [replicated("launcher", true, 0), replicated("node", false, 0)];
    let job = in_kueue(train_job(json!({"trainer": {"resourcesPerNode": {"limits": gpus(8)}}})));
    for (is_node, words) in [(false, AT_ONCE), (true, "To admit 24 GPUs")] {
        let runtime = runtime(&jobs, json!({"mlPolicy": {"mpi": {"runLauncherAsNode": is_node}}}));
        assert_says(&kueue(8, "main"), &[job.clone(), runtime], &[words]);
    }
}

#[test]
fn runtime_patches_set_the_volcano_queue_and_the_pods_of_a_train_job() {
    let runtime = runtime(&[replicated("node", true, 8)], json!({"podGroupPolicy": {"volcano": {}}}));
    let patched = |template| {
        let patches = json!([{"manager": "me", "trainingRuntimeSpec": {"template": template}}]);
        [train_job(json!({"runtimePatches": patches})), runtime.clone()]
    };
    let small = json!({"scheduling.volcano.sh/queue-name": "small"});
    assert_says(&volcano(), &patched(annotated(json!({}), small.clone())), &["needs 24 GPUs", NEVER]);
    let misplaced = [annotated(train_job(json!({})), small), runtime.clone()];
    assert_says(&volcano(), &misplaced, &[AT_ONCE, "Trainer only reads it from"]);
    let pod = json!({"spec": {"nodeSelector": {"rack": "r0"}}});
    let jobs = json!([{"name": "node", "template": {"spec": {"template": pod}}}]);
    assert_says(&volcano(), &patched(json!({"spec": {"replicatedJobs": jobs}})), &[NEVER]);
}

#[test]
fn kueue_rejects_a_ray_job_that_keeps_its_cluster_and_an_autoscaler_that_is_not_elastic() {
    let (queues, cluster) = (kueue(8, "main"), ray_cluster(&[json!({})]));
    let job = in_kueue(new("ray.io/v1", "RayJob", json!({"rayClusterSpec": cluster})));
    assert_says(&queues, &[job], &["can't start", "shutdownAfterJobFinishes"]);
    let scaled =
        in_kueue(new("ray.io/v1", "RayCluster", with(cluster, json!({"enableInTreeAutoscaling": true}))));
    assert!(
        headline("new", &queues, std::slice::from_ref(&scaled)).contains("can't start. Kueue rejects Ray's")
    );
    let elastic = annotated(scaled, json!({"kueue.x-k8s.io/elastic-job": "true"}));
    assert_says(&queues, &[elastic], &[AT_ONCE, "doesn't model"]);
}

#[test]
fn kueue_charges_quota_for_a_suspended_worker_group() {
    let cluster = new("ray.io/v1", "RayCluster", ray_cluster(&[json!({}), json!({"suspend": true})]));
    assert_says(&kueue(8, "main"), &[in_kueue(cluster)], &["To admit 16 GPUs", "suspended worker group g1"]);
}

#[test]
fn volcano_counts_the_submitter_of_a_ray_job() {
    let spec = json!({"rayClusterSpec": ray_cluster(&[json!({"replicas": 2})]), "submitterPodTemplate": template(1)});
    let job = labeled(new("ray.io/v1", "RayJob", spec), json!({"volcano.sh/queue-name": "small"}));
    assert_says(&volcano(), &[job], &["17 GPUs", NEVER]);
}

#[test]
fn an_app_wrapper_is_charged_for_its_own_pod_sets() {
    let wrapped = |component| {
        [in_kueue(new("workload.codeflare.dev/v1beta2", "AppWrapper", json!({"components": [component]})))]
    };
    let notebook = object("example.org/v1", "Notebook", "x", json!({"parts": [{"template": template(8)}]}));
    let sets = json!([{"path": "template.spec.parts[0].template", "replicas": 2}]);
    assert_says(
        &kueue(8, "main"),
        &wrapped(json!({"podSets": sets, "template": notebook})),
        &["To admit 16 GPUs"],
    );
    let ray = object("ray.io/v1", "RayCluster", "x", ray_cluster(&[json!({"numOfHosts": 2})]));
    assert_says(&kueue(8, "main"), &wrapped(json!({"template": ray})), &[AT_ONCE, "numOfHosts"]);
}
