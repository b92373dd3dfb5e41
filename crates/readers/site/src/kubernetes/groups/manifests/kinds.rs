//! The pod sets of each kind of job, as its operator creates them.

use serde_json::{Value, json};

use super::super::{count, in_field};
use super::{
    KAI_QUEUE, Manifest, Manifests, Operator, PodSet, RAY_VOLCANO_QUEUE, annotation, given, merge, metadata,
    only_label, set, trainer,
};
use crate::kubernetes::quotas::INHERITS_DEADLINE;
use crate::kubernetes::{Caveat, KubernetesError};
use crate::parse::json::{at, list, text};

/// Annotations for which an operator's webhook gives each group of pods a topology domain of its own.
const EXCLUSIVE: [&str; 3] = [
    "alpha.jobset.sigs.k8s.io/exclusive-topology",
    "leaderworkerset.sigs.k8s.io/exclusive-topology",
    "leaderworkerset.sigs.k8s.io/subgroup-exclusive-topology",
];
/// The default values of `managedBy`. Any other one hands the job to another controller, such as MultiKueue.
const OWN_CONTROLLERS: [&str; 6] = [
    "kubernetes.io/job-controller",
    "jobset.sigs.k8s.io/jobset-controller",
    "trainer.kubeflow.org/trainjob-controller",
    "kubeflow.org/training-operator",
    "kubeflow.org/mpi-operator",
    "ray.io/kuberay-operator",
];
/// The order of Kubeflow's roles in a Workload. The first one with a priority class sets the job's.
const LEADING_ROLES: [&str; 4] = ["Master", "Launcher", "Chief", "PS"];

pub(super) fn operator_of(object: &Value) -> Option<Operator> {
    let group = object["apiVersion"].as_str().and_then(|version| Some(version.split_once('/')?.0));
    Some(match (group.unwrap_or("batch"), object["kind"].as_str()?) {
        ("batch", "Job" | "CronJob") => Operator::Job,
        ("batch.volcano.sh", "Job") => Operator::Volcano,
        ("jobset.x-k8s.io", "JobSet") => Operator::JobSet,
        ("trainer.kubeflow.org", "TrainJob") => Operator::Trainer,
        ("kubeflow.org", kind) if kind.ends_with("Job") => Operator::Kubeflow,
        ("ray.io", "RayJob" | "RayCluster" | "RayService") => Operator::Ray,
        ("leaderworkerset.x-k8s.io", "LeaderWorkerSet") => Operator::LeaderWorkerSet,
        ("apps", "Deployment") => Operator::Deployment,
        ("apps", "StatefulSet") => Operator::StatefulSet,
        ("workload.codeflare.dev", "AppWrapper") => Operator::AppWrapper,
        _ => return None,
    })
}

pub(super) fn read(operator: Operator, object: &Value, all: &Manifests) -> Result<Manifest, KubernetesError> {
    let mut job = Manifest {
        operator,
        object: object.clone(),
        sets: Vec::new(),
        suspended_sets: Vec::new(),
        groups: 1,
        caveats: Vec::new(),
        ordered_by: None,
    };
    match operator {
        Operator::Job => batch_job(&mut job)?,
        Operator::JobSet => job_set(&mut job)?,
        Operator::Trainer => {
            trainer::apply_runtime(&mut job, &all.runtimes)?;
            job_set(&mut job)?;
        }
        Operator::Kubeflow => kubeflow(&mut job)?,
        Operator::Ray => ray(&mut job)?,
        Operator::LeaderWorkerSet => leader_worker_set(&mut job)?,
        Operator::Deployment | Operator::StatefulSet => {
            let replicas = number(object, object, "spec.replicas")?.unwrap_or(1);
            job.sets.push(pod_set(object, "main", replicas, object, "spec.template")?);
        }
        Operator::Volcano => volcano_job(&mut job)?,
        Operator::AppWrapper => app_wrapper(&mut job, all)?,
    }
    job.sets.retain(|set| set.total() > 0);

    let is_service =
        matches!(operator, Operator::Deployment | Operator::StatefulSet | Operator::LeaderWorkerSet)
            || (operator == Operator::Ray && object["kind"] != "RayJob");
    let deadline = ["spec.activeDeadlineSeconds", "spec.runPolicy.activeDeadlineSeconds"]
        .iter()
        .find_map(|path| at(&job.object, path).as_u64());
    for one in &mut job.sets {
        limit(&mut one.template, deadline);
        if is_service {
            set(&mut one.template, &["spec", "restartPolicy"], json!("Always"));
        }
    }
    let manager =
        ["spec.managedBy", "spec.runPolicy.managedBy"].iter().find_map(|path| at(object, path).as_str());
    if manager.is_some_and(|manager| !OWN_CONTROLLERS.contains(&manager)) {
        job.caveats.push(Caveat::unmodeled("the field managedBy"));
    }
    for key in EXCLUSIVE {
        let mut holders = job.sets.iter().map(|set| &set.job).chain([&job.object]);
        if holders.any(|holder| !annotation(holder, key).is_null()) {
            job.caveats.push(Caveat::unmodeled(&format!("the annotation {key}")));
        }
    }
    Ok(job)
}

/// A count in `holder`, which is a part of `owner`.
pub(super) fn number(owner: &Value, holder: &Value, path: &str) -> Result<Option<u64>, KubernetesError> {
    count(owner, at(holder, path), path)
}

fn pod_set(
    owner: &Value,
    name: &str,
    pods: u64,
    holder: &Value,
    path: &str,
) -> Result<PodSet, KubernetesError> {
    let template = at(holder, path);
    if !at(template, "spec.containers").is_array() {
        return Err(in_field(owner, &format!("{path}.spec.containers"), "expected a list of containers"));
    }
    Ok(PodSet::new(name, pods, template))
}

/// Applies a job's deadline to its pods.
fn limit(template: &mut Value, deadline: Option<u64>) {
    let own = at(template, "spec.activeDeadlineSeconds").as_u64();
    if let Some(secs) = own.into_iter().chain(deadline).min() {
        set(template, &["spec", "activeDeadlineSeconds"], json!(secs));
        if own.is_none() {
            set(template, &["spec", INHERITS_DEADLINE], json!(true));
        }
    }
}

/// The pods that a Job, or the template of one, runs at once.
fn pods_of_job(owner: &Value, name: &str, job: &Value) -> Result<PodSet, KubernetesError> {
    let parallelism = number(owner, job, "spec.parallelism")?.unwrap_or(1);
    let pods = parallelism.min(number(owner, job, "spec.completions")?.unwrap_or(u64::MAX));
    let mut pods = pod_set(owner, name, pods, job, "spec.template")?;
    limit(&mut pods.template, at(job, "spec.activeDeadlineSeconds").as_u64());
    Ok(pods)
}

fn batch_job(job: &mut Manifest) -> Result<(), KubernetesError> {
    if job.object["kind"] == "CronJob" {
        let template = at(&job.object, "spec.jobTemplate").clone();
        merge(&mut job.object, ["metadata", "labels"], at(&template, "metadata.labels"));
        merge(&mut job.object, ["metadata", "annotations"], at(&template, "metadata.annotations"));
        job.object["spec"] = template["spec"].clone();
        job.caveats.push(Caveat::unmodeled("a cron schedule"));
    }
    job.sets.push(pods_of_job(&job.object, "main", &job.object)?);
    Ok(())
}

fn job_set(job: &mut Manifest) -> Result<(), KubernetesError> {
    let (object, replicated) = (&job.object, list(&job.object, "spec.replicatedJobs"));
    if replicated.is_empty() {
        return Err(in_field(object, "spec.replicatedJobs", "expected a list of jobs"));
    }
    for one in replicated {
        let mut pods = pods_of_job(object, &text(one, "name"), &one["template"])?;
        pods.jobs = number(object, one, "replicas")?.unwrap_or(1);
        pods.job = json!({"metadata": metadata(&one["template"])});
        job.sets.push(pods);
    }
    if replicated.iter().any(|one| !list(one, "dependsOn").is_empty()) {
        job.ordered_by = Some("dependsOn");
    } else if replicated.len() > 1 && at(object, "spec.startupPolicy.startupPolicyOrder") == "InOrder" {
        job.ordered_by = Some("startupPolicyOrder: InOrder");
    }
    Ok(())
}

/// Reads a Kubeflow job. PyTorchJob, MPIJob, TFJob and the others differ only in the name of the map with their roles.
fn kubeflow(job: &mut Manifest) -> Result<(), KubernetesError> {
    let object = &job.object;
    let mut members = object["spec"].as_object().into_iter().flatten();
    let roles = members.find(|(name, _)| name.ends_with("ReplicaSpecs")).and_then(|(_, map)| map.as_object());
    let Some(roles) = roles.filter(|roles| !roles.is_empty()) else {
        return Err(in_field(object, "spec", "expected replica specs, such as pytorchReplicaSpecs"));
    };
    for is_leading in [true, false] {
        for (role, spec) in
            roles.iter().filter(|(role, _)| LEADING_ROLES.contains(&role.as_str()) == is_leading)
        {
            let default = u64::from(object["kind"] != "MPIJob" || is_leading);
            let replicas = number(object, spec, "replicas")?.unwrap_or(default);
            job.sets.push(pod_set(object, role, replicas, spec, "template")?);
        }
    }
    // The operator sets the scheduler's name itself when it creates PodGroups.
    if given(at(object, "spec.runPolicy.schedulingPolicy.queue")).is_some() {
        default_scheduler(&mut job.sets, "volcano");
    }
    Ok(())
}

fn default_scheduler(sets: &mut [PodSet], name: &str) {
    for one in sets.iter_mut().filter(|one| given(at(&one.template, "spec.schedulerName")).is_none()) {
        set(&mut one.template, &["spec", "schedulerName"], json!(name));
    }
}

fn ray_cluster_path(object: &Value) -> &'static str {
    match object["kind"].as_str() {
        Some("RayJob") => "spec.rayClusterSpec",
        Some("RayService") => "spec.rayClusterConfig",
        _ => "spec",
    }
}

fn ray(job: &mut Manifest) -> Result<(), KubernetesError> {
    let object = &job.object;
    let path = ray_cluster_path(object);
    let cluster = at(object, path);
    if cluster.is_null() {
        return Err(in_field(
            object,
            path,
            "expected a cluster; a job for an existing cluster has no pods to forecast",
        ));
    }
    job.sets.push(pod_set(object, "head", 1, cluster, "headGroupSpec.template")?);
    for group in list(cluster, "workerGroupSpecs") {
        let field = |name| number(object, group, name);
        let (hosts, least) = (field("numOfHosts")?.unwrap_or(1).max(1), field("minReplicas")?.unwrap_or(0));
        let replicas =
            field("replicas")?.unwrap_or(0).max(least).min(field("maxReplicas")?.unwrap_or(u64::MAX));
        let mut pods = pod_set(object, &text(group, "groupName"), replicas * hosts, group, "template")?;
        pods.least = Some(least.min(replicas) * hosts);
        if group["suspend"] != true {
            job.sets.push(pods);
        } else if pods.total() > 0 {
            job.suspended_sets.push(pods);
        }
    }
    if cluster["enableInTreeAutoscaling"] == true {
        set(&mut job.object, &["spec", "enableInTreeAutoscaling"], json!(true));
        job.caveats.push(Caveat::unmodeled("Ray's autoscaler"));
    }
    // KubeRay sets the scheduler's name itself when its batch scheduler is on.
    let by_queue = [(KAI_QUEUE, "kai-scheduler"), (RAY_VOLCANO_QUEUE, "volcano")]
        .into_iter()
        .find_map(|(key, name)| only_label(&job.object, key).and(Some(name)));
    if let Some(name) = only_label(&job.object, "ray.io/scheduler-name").or(by_queue) {
        default_scheduler(&mut job.sets, name);
    }
    Ok(())
}

/// The pod that submits a RayJob once its cluster is up. Kueue and Volcano set room aside for it.
pub(super) fn ray_submitter(object: &Value) -> Option<PodSet> {
    if object["kind"] != "RayJob"
        || given(at(object, "spec.submissionMode")).is_some_and(|mode| mode != "K8sJobMode")
    {
        return None;
    }
    let default =
        json!({"spec": {"containers": [{"resources": {"requests": {"cpu": "500m", "memory": "200Mi"}}}]}});
    let own = Some(at(object, "spec.submitterPodTemplate")).filter(|template| template.is_object());
    Some(PodSet::new("submitter", 1, own.unwrap_or(&default)))
}

fn leader_worker_set(job: &mut Manifest) -> Result<(), KubernetesError> {
    let object = &job.object;
    let mut workers = number(object, object, "spec.leaderWorkerTemplate.size")?.unwrap_or(1);
    if at(object, "spec.leaderWorkerTemplate.leaderTemplate").is_object() {
        job.sets.push(pod_set(object, "leader", 1, object, "spec.leaderWorkerTemplate.leaderTemplate")?);
        workers = workers.saturating_sub(1);
    }
    job.sets.push(pod_set(object, "worker", workers, object, "spec.leaderWorkerTemplate.workerTemplate")?);
    job.groups = number(object, object, "spec.replicas")?.unwrap_or(1);
    job.ordered_by =
        (at(object, "spec.startupPolicy") == "LeaderReady").then_some("startupPolicy: LeaderReady");
    Ok(())
}

fn volcano_job(job: &mut Manifest) -> Result<(), KubernetesError> {
    let object = &job.object;
    for (place, task) in list(object, "spec.tasks").iter().enumerate() {
        let name = task["name"].as_str().map_or_else(|| format!("default{place}"), str::to_owned);
        let replicas = count(object, &task["replicas"], &format!("spec.tasks[{place}].replicas"))?;
        job.sets.push(pod_set(object, &name, replicas.unwrap_or(0), task, "template")?);
    }
    default_scheduler(&mut job.sets, given(at(object, "spec.schedulerName")).unwrap_or("volcano"));
    Ok(())
}

/// The pods of all components, which Kueue admits together.
fn app_wrapper(job: &mut Manifest, all: &Manifests) -> Result<(), KubernetesError> {
    for (place, component) in list(&job.object, "spec.components").iter().enumerate() {
        let template = &component["template"];
        let operator = operator_of(template).filter(|operator| *operator != Operator::AppWrapper);
        let is_declared = !list(component, "podSets").is_empty();
        let sets = match operator {
            None | Some(Operator::Ray) if is_declared => declared_sets(&job.object, component, place)?,
            Some(Operator::Ray) => wrapped_ray_sets(&job.object, template)?,
            Some(operator) => {
                let inner = read(operator, template, all)?;
                job.caveats.extend(inner.caveats);
                let repeated = |set: PodSet| PodSet { jobs: set.jobs.saturating_mul(inner.groups), ..set };
                inner.sets.into_iter().map(repeated).collect()
            }
            None if template["kind"] == "Pod" => vec![PodSet::new("pod", 1, template)],
            None => Vec::new(),
        };
        let groups = list(at(template, ray_cluster_path(template)), "workerGroupSpecs");
        if groups.iter().any(|group| group["numOfHosts"].as_u64() > Some(1)) {
            let what = "a Ray worker group with numOfHosts, which an AppWrapper leaves out of its quota. The additional \
                pods still need room on the nodes, and the forecast doesn't check that";
            job.caveats.push(Caveat::ignored(what.to_owned()));
        }
        job.sets.extend(sets.into_iter().map(|set| PodSet { name: format!("{place}-{}", set.name), ..set }));
    }
    Ok(())
}

/// The `podSets` of an AppWrapper's component, whose paths look like `template.spec.workerGroupSpecs[0].template`.
fn declared_sets(owner: &Value, component: &Value, place: usize) -> Result<Vec<PodSet>, KubernetesError> {
    let declared = |(index, set): (usize, &Value)| {
        let pointer = format!("/{}", text(set, "path").replace(['.', '['], "/").replace(']', ""));
        let Some(template) =
            component.pointer(&pointer).filter(|found| at(found, "spec.containers").is_array())
        else {
            let field = format!("spec.components[{place}].podSets[{index}].path");
            return Err(in_field(
                owner,
                &field,
                "expected the path of a pod template, such as template.spec.template",
            ));
        };
        Ok(PodSet::new(&index.to_string(), number(owner, set, "replicas")?.unwrap_or(1), template))
    };
    list(component, "podSets").iter().enumerate().map(declared).collect()
}

/// The pod sets that an AppWrapper infers for Ray. It only reads each worker group's `replicas`.
fn wrapped_ray_sets(owner: &Value, ray: &Value) -> Result<Vec<PodSet>, KubernetesError> {
    let cluster = at(ray, ray_cluster_path(ray));
    let mut sets = vec![pod_set(owner, "head", 1, cluster, "headGroupSpec.template")?];
    for group in list(cluster, "workerGroupSpecs") {
        let replicas = number(owner, group, "replicas")?.unwrap_or(1);
        sets.push(pod_set(owner, &text(group, "groupName"), replicas, group, "template")?);
    }
    Ok(sets)
}
