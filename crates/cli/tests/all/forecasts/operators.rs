//! `switchyard now` on the manifests of Kubeflow Trainer, KubeRay and AppWrapper, with four idle nodes of 8 GPUs.
//!
//! The expected values follow Trainer 2.3, KubeRay 1.7, AppWrapper 1.2 and Kueue 0.19.
#![allow(clippy::needless_pass_by_value, reason = "the builders take `json!` literals")]

use serde_json::{Value, json};

use crate::forecasts::dumps::{gpus, with};
use crate::forecasts::manifests::{
    annotated, assert_starts, in_kueue, kueue, labeled, new, object, says, template, volcano,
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
    let with_limits = |limits: Value| {
        let job = in_kueue(train_job(json!({"trainer": {"resourcesPerNode": {"limits": limits}}})));
        says(&kueue(8, "main"), &[job, runtime.clone()])
    };
    insta::assert_snapshot!(with_limits(json!({"memory": "1Gi"})), @"Job ml/new is waiting for quota. It can never be admitted. The most that team can ever get is 8 GPUs. To admit 24 GPUs, raise the nominalQuota of flavor gpu in the ClusterQueue. It will not start unless something changes, even after the other jobs have ended.");
    insta::assert_snapshot!(with_limits(gpus(4)), @"Job ml/new is waiting for quota. It can never be admitted. The most that team can ever get is 8 GPUs. To admit 12 GPUs, raise the nominalQuota of flavor gpu in the ClusterQueue. It will not start unless something changes, even after the other jobs have ended.");
}

#[test]
fn mpi_workers_only_get_resources_per_node_if_the_launcher_is_a_node() {
    let jobs = [replicated("launcher", true, 0), replicated("node", false, 0)];
    let job = in_kueue(train_job(json!({"trainer": {"resourcesPerNode": {"limits": gpus(8)}}})));
    let with_launcher = |is_node: bool| {
        let runtime = runtime(&jobs, json!({"mlPolicy": {"mpi": {"runLauncherAsNode": is_node}}}));
        says(&kueue(8, "main"), &[job.clone(), runtime])
    };
    assert_starts(&with_launcher(false));
    insta::assert_snapshot!(with_launcher(true), @"Job ml/new is waiting for quota. It can never be admitted. The most that team can ever get is 8 GPUs. To admit 24 GPUs, raise the nominalQuota of flavor gpu in the ClusterQueue. It will not start unless something changes, even after the other jobs have ended.");
}

#[test]
fn runtime_patches_set_the_volcano_queue_and_the_pods_of_a_train_job() {
    let runtime = runtime(&[replicated("node", true, 8)], json!({"podGroupPolicy": {"volcano": {}}}));
    let patched = |template| {
        let patches = json!([{"manager": "me", "trainingRuntimeSpec": {"template": template}}]);
        [train_job(json!({"runtimePatches": patches})), runtime.clone()]
    };
    let small = json!({"scheduling.volcano.sh/queue-name": "small"});
    insta::assert_snapshot!(says(&volcano(), &patched(annotated(json!({}), small.clone()))), @"Job ml/new is waiting for quota. Queue small would exceed its limit. ml/new isn't enqueued. The job needs 24 GPUs on top of the 0 GPUs already counted, and the queue's limit is 16 GPUs. It will not start unless something changes, even after the other jobs have ended.");
    let misplaced = [annotated(train_job(json!({})), small), runtime.clone()];
    insta::assert_snapshot!(says(&volcano(), &misplaced), @"Job ml/new should start immediately. The job has scheduling.volcano.sh/queue-name as its own annotation, but Trainer only reads it from the runtime's template and from spec.runtimePatches.");
    let pod = json!({"spec": {"nodeSelector": {"rack": "r0"}}});
    let jobs = json!([{"name": "node", "template": {"spec": {"template": pod}}}]);
    insta::assert_snapshot!(says(&volcano(), &patched(json!({"spec": {"replicatedJobs": jobs}}))), @"Job ml/new is waiting for room on the nodes. There is room for only 2 pods. It needs 3 pods at once, with 8 GPUs each. Nothing is reserved for it. It will not start unless something changes, even after the other jobs have ended.");
}

#[test]
fn kueue_rejects_a_ray_job_that_keeps_its_cluster_and_an_autoscaler_that_is_not_elastic() {
    let (queues, cluster) = (kueue(8, "main"), ray_cluster(&[json!({})]));
    let job = in_kueue(new("ray.io/v1", "RayJob", json!({"rayClusterSpec": cluster})));
    insta::assert_snapshot!(says(&queues, &[job]), @"Job ml/new can't start. Kueue rejects a RayJob that keeps its cluster. Set spec.shutdownAfterJobFinishes to true.");
    let scaled =
        in_kueue(new("ray.io/v1", "RayCluster", with(cluster, json!({"enableInTreeAutoscaling": true}))));
    insta::assert_snapshot!(says(&queues, std::slice::from_ref(&scaled)), @r#"Job ml/new can't start. Kueue rejects Ray's autoscaler unless the job is elastic. Turn off enableInTreeAutoscaling, or add the annotation kueue.x-k8s.io/elastic-job: "true". The job uses Ray's autoscaler, which the forecast doesn't model."#);
    let elastic = annotated(scaled, json!({"kueue.x-k8s.io/elastic-job": "true"}));
    insta::assert_snapshot!(says(&queues, &[elastic]), @"Job ml/new is pending. It goes next. Kueue will admit it in the next cycle. It doesn't have to wait for any job to end. It should start immediately. The job uses Ray's autoscaler, which the forecast doesn't model. The job uses the annotation kueue.x-k8s.io/elastic-job, which the forecast doesn't model.");
}

#[test]
fn kueue_charges_quota_for_a_suspended_worker_group() {
    let cluster = new("ray.io/v1", "RayCluster", ray_cluster(&[json!({}), json!({"suspend": true})]));
    insta::assert_snapshot!(says(&kueue(8, "main"), &[in_kueue(cluster)]), @"Job ml/new is waiting for quota. It can never be admitted. The most that team can ever get is 8 GPUs. To admit 16 GPUs, raise the nominalQuota of flavor gpu in the ClusterQueue. It will not start unless something changes, even after the other jobs have ended. The job has the suspended worker group g1, which Kueue still counts against quota. The forecast also looks for room for its pods.");
}

#[test]
fn volcano_counts_the_submitter_of_a_ray_job() {
    let spec = json!({"rayClusterSpec": ray_cluster(&[json!({"replicas": 2})]), "submitterPodTemplate": template(1)});
    let job = labeled(new("ray.io/v1", "RayJob", spec), json!({"volcano.sh/queue-name": "small"}));
    insta::assert_snapshot!(says(&volcano(), &[job]), @"Job ml/new is waiting for quota. Queue small would exceed its limit. ml/new isn't enqueued. The job needs 17 GPUs on top of the 0 GPUs already counted, and the queue's limit is 16 GPUs. It will not start unless something changes, even after the other jobs have ended.");
}

#[test]
fn an_app_wrapper_is_charged_for_its_own_pod_sets() {
    let wrapped = |component| {
        [in_kueue(new("workload.codeflare.dev/v1beta2", "AppWrapper", json!({"components": [component]})))]
    };
    let notebook = object("example.org/v1", "Notebook", "x", json!({"parts": [{"template": template(8)}]}));
    let sets = json!([{"path": "template.spec.parts[0].template", "replicas": 2}]);
    insta::assert_snapshot!(says(&kueue(8, "main"), &wrapped(json!({"podSets": sets, "template": notebook}))), @"Job ml/new is waiting for quota. It can never be admitted. The most that team can ever get is 8 GPUs. To admit 16 GPUs, raise the nominalQuota of flavor gpu in the ClusterQueue. It will not start unless something changes, even after the other jobs have ended.");
    let ray = object("ray.io/v1", "RayCluster", "x", ray_cluster(&[json!({"numOfHosts": 2})]));
    insta::assert_snapshot!(says(&kueue(8, "main"), &wrapped(json!({"template": ray}))), @"Job ml/new is pending. It goes next. Kueue will admit it in the next cycle. It doesn't have to wait for any job to end. It should start immediately. The job has a Ray worker group with numOfHosts, which an AppWrapper leaves out of its quota. The additional pods still need room on the nodes, and the forecast doesn't check that.");
}
