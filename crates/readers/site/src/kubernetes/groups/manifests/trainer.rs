//! Turns a TrainJob and its runtime into the JobSet that Kubeflow Trainer would create.
//!
//! # Without a runtime
//!
//! A TrainJob that has `resourcesPerNode` is assumed to have no other pods if its runtime is missing, and the
//! headline says so.

use std::collections::BTreeMap;

use serde_json::{Value, json};
use switchyard_format::shown;

use super::super::{Key, in_field};
use super::kinds::number;
use super::{Manifest, VOLCANO_QUEUE, annotation, merge, metadata, only_label, set};
use crate::kubernetes::spec::namespace;
use crate::kubernetes::{Caveat, KubernetesError};
use crate::parse::json::{at, list, text};

const RUNTIMES: &str = "clustertrainingruntimes,trainingruntimes";
/// The name of the job that trains, and of its container.
const NODE: &str = "node";
/// The fields of a pod that a TrainJob can override, and that affect its placement.
const OVERRIDDEN: [&str; 3] = ["tolerations", "affinity", "schedulingGates"];
/// The fields that `runtimePatches` replaced in Trainer 2.2.
const OLD_OVERRIDES: [&str; 2] = ["spec.podTemplateOverrides", "spec.podSpecOverrides"];
/// The lists that a strategic merge patch merges by name. It replaces all others.
const MERGED_BY_NAME: [&str; 5] =
    ["replicatedJobs", "containers", "initContainers", "volumes", "schedulingGates"];

/// Gives the job the `spec` of its JobSet, along with the runtime's `podGroupPolicy`.
pub(super) fn apply_runtime(
    job: &mut Manifest,
    runtimes: &BTreeMap<Key, Value>,
) -> Result<(), KubernetesError> {
    let train = job.object.clone();
    let (name, resources) =
        (text(&train, "spec.runtimeRef.name"), at(&train, "spec.trainer.resourcesPerNode"));
    let is_local = at(&train, "spec.runtimeRef.kind") == "TrainingRuntime";
    let kind = if is_local { "TrainingRuntime" } else { "ClusterTrainingRuntime" };
    let container = json!({"template": {"spec": {"containers": [{"name": NODE}]}}});
    let assumed = json!({"spec": {"template": {"spec": {"replicatedJobs": [{"name": NODE, "template": {"spec": container}}]}}}});
    let runtime =
        match runtimes.get(&(if is_local { namespace(&train) } else { String::new() }, name.clone())) {
            Some(runtime) => runtime,
            None if resources.is_object() => {
                job.caveats.push(Caveat::missing(&format!("a {kind} named {}", shown(&name)), RUNTIMES));
                &assumed
            }
            None => {
                let problem = format!(
                    "there is no {kind} named \"{}\"; add the output of kubectl get {RUNTIMES} -A -o json",
                    shown(&name)
                );
                return Err(in_field(&train, "spec.runtimeRef.name", &problem));
            }
        };

    let nodes = number(&train, &train, "spec.trainer.numNodes")?;
    let nodes = nodes.or(number(runtime, runtime, "spec.mlPolicy.numNodes")?).unwrap_or(1);
    let is_mpi = at(runtime, "spec.mlPolicy.mpi").is_object();
    let is_launcher_a_node = at(runtime, "spec.mlPolicy.mpi.runLauncherAsNode") == true;
    let mut template = at(runtime, "spec.template").clone();
    for patch in list(&train, "spec.runtimePatches") {
        apply_patch(&mut template, at(patch, "trainingRuntimeSpec.template"));
    }
    let mut replicated = list(&template, "spec.replicatedJobs").to_vec();
    let has_step = replicated.iter().any(is_trainer_step);
    for one in &mut replicated {
        let is_step = is_trainer_step(one);
        let is_node = one["name"] == NODE || (is_step && !is_mpi);
        let mut pod = at(one, "template.spec.template").clone();
        if is_node {
            let pods = if is_launcher_a_node { nodes.saturating_sub(1).max(1) } else { nodes };
            for field in ["parallelism", "completions"] {
                set(one, &["template", "spec", field], json!(pods));
            }
        }
        // In an MPI runtime, the trainer step is the launcher, and the workers only follow it with `runLauncherAsNode`.
        if is_step || (is_node && (is_launcher_a_node || !has_step)) {
            let containers = pod.pointer_mut("/spec/containers").and_then(Value::as_array_mut);
            for container in containers.into_iter().flatten().filter(|container| container["name"] == NODE) {
                for map in ["requests", "limits"] {
                    merge(container, ["resources", map], &resources[map]);
                }
            }
        }
        apply_overrides(&train, &one["name"], &mut pod);
        if at(runtime, "spec.podGroupPolicy.volcano").is_object() && at(&pod, "spec.schedulerName").is_null()
        {
            set(&mut pod, &["spec", "schedulerName"], json!("volcano"));
        }
        set(one, &["template", "spec", "template"], pod);
    }

    let object = &mut job.object;
    object["spec"] = json!({
        "replicatedJobs": replicated,
        "startupPolicy": at(runtime, "spec.template.spec.startupPolicy"),
        "podGroupPolicy": at(runtime, "spec.podGroupPolicy"),
        "suspend": at(&train, "spec.suspend"),
        "activeDeadlineSeconds": at(&train, "spec.activeDeadlineSeconds"),
    });
    for map in ["labels", "annotations"] {
        merge(object, ["metadata", map], &metadata(&template)[map]);
        merge(object, ["metadata", map], &train["spec"][map]);
        merge(object, ["metadata", map], &train["metadata"][map]);
    }
    if at(runtime, "spec.podGroupPolicy.volcano").is_object() {
        // `spec.annotations` is from before Trainer 2.2.
        let queue =
            at(&train, "spec.annotations").get(VOLCANO_QUEUE).unwrap_or(annotation(&template, VOLCANO_QUEUE));
        set(object, &["metadata", "annotations", VOLCANO_QUEUE], queue.clone());
        let own = annotation(&train, VOLCANO_QUEUE);
        if !own.is_null() && own != queue {
            job.caveats.push(Caveat::ignored(format!(
                "{VOLCANO_QUEUE} as its own annotation, but Trainer only reads it from the runtime's template and from \
                 spec.runtimePatches"
            )));
        }
    }
    if at(runtime, "spec.podGroupPolicy.coscheduling").is_object() {
        job.caveats.push(Caveat::unmodeled("gang scheduling by the coscheduling plugin"));
    }
    for field in OLD_OVERRIDES.into_iter().filter(|field| !list(&train, field).is_empty()) {
        let what =
            format!("{field}, which only works before Trainer 2.2. Later releases use spec.runtimePatches");
        job.caveats.push(Caveat::ignored(what));
    }
    Ok(())
}

fn is_trainer_step(job: &Value) -> bool {
    only_label(&job["template"], "trainer.kubeflow.org/trainjob-ancestor-step") == Some("trainer")
}

/// Applies a strategic merge patch. Trainer ignores a patch for a replicated job that the runtime doesn't have.
fn apply_patch(target: &mut Value, patch: &Value) {
    for (key, value) in patch.as_object().into_iter().flatten() {
        match (target.get_mut(key), value) {
            (Some(own @ Value::Object(_)), Value::Object(_)) => apply_patch(own, value),
            (Some(Value::Array(own)), Value::Array(items)) if MERGED_BY_NAME.contains(&key.as_str()) => {
                for item in items {
                    match own.iter_mut().find(|one| one["name"] == item["name"]) {
                        Some(one) => apply_patch(one, item),
                        None if key == "replicatedJobs" => {}
                        None => own.push(item.clone()),
                    }
                }
            }
            _ => set(target, &[key], value.clone()),
        }
    }
}

fn apply_overrides(train: &Value, job_name: &Value, pod: &mut Value) {
    let all = OLD_OVERRIDES.into_iter().flat_map(|field| list(train, field));
    for one in all.filter(|one| list(one, "targetJobs").iter().any(|target| target["name"] == *job_name)) {
        // The older `podSpecOverrides` have the pod's fields at the top.
        let spec = one.get("spec").unwrap_or(one);
        merge(pod, ["metadata", "labels"], at(one, "metadata.labels"));
        merge(pod, ["metadata", "annotations"], at(one, "metadata.annotations"));
        merge(pod, ["spec", "nodeSelector"], &spec["nodeSelector"]);
        for field in OVERRIDDEN.into_iter().filter(|field| !spec[*field].is_null()) {
            set(pod, &["spec", field], spec[field].clone());
        }
    }
}
