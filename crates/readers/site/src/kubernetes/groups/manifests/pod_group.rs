//! The PodGroups that KAI's pod grouper, Volcano's controller or a job's operator would create.

use serde_json::{Value, json};
use switchyard_model::NamedResources;
use switchyard_queues::Kind;

use super::super::count;
use super::super::pod_sets::requests_of;
use super::kinds::{number, ray_submitter};
use super::{
    KAI_QUEUE, Manifest, Operator, PodSet, RAY_VOLCANO_QUEUE, VOLCANO_QUEUE, annotation, given, metadata,
    only_label, set, template_pod,
};
use crate::kubernetes::spec::namespace;
use crate::kubernetes::{Caveat, KubernetesError};
use crate::parse::json::{at, plain};

const KAI_MIN_MEMBER: &str = "kai.scheduler/batch-min-member";
const VOLCANO_MIN_MEMBER: &str = "scheduling.volcano.sh/group-min-member";
const RAY_PRIORITY: &str = "ray.io/priority-class-name";
const MIN_AVAILABLE: &str = "spec.runPolicy.schedulingPolicy.minAvailable";

/// A PodGroup without a name, and its pods. The `least` of each set counts toward `minMember`.
pub(super) struct Gang {
    pub(super) object: Value,
    pub(super) sets: Vec<PodSet>,
    /// How many PodGroups there are like this one.
    pub(super) copies: u64,
    /// The name suffix that distinguishes it from the job's other gangs; may be empty.
    pub(super) suffix: String,
}

/// The PodGroup of a pod that has no owner. It keeps the pod's kind, for error messages.
pub(in crate::kubernetes::groups) fn of_pod(
    kind: Kind,
    pod: &Value,
    name: &str,
    default_class: Option<&str>,
) -> Value {
    let mut template = pod.clone();
    if given(at(pod, "spec.priorityClassName")).is_none() {
        set(&mut template, &["spec", "priorityClassName"], json!(default_class));
    }
    let mut group = pod_group(kind, pod, &template, 1);
    group["metadata"]["name"] = json!(name);
    group
}

fn pod_group(kind: Kind, owner: &Value, pod: &Value, least: u64) -> Value {
    let mut metadata = metadata(owner);
    metadata["namespace"] = json!(namespace(owner));
    metadata["creationTimestamp"] = at(owner, "metadata.creationTimestamp").clone();
    // Volcano's controller only copies the annotations that have its prefix.
    if let Some(annotations) = metadata["annotations"].as_object_mut() {
        annotations.remove("sla-waiting-time");
    }
    let mut spec = if kind == Kind::Kai { kai_spec(owner, pod) } else { volcano_spec(pod) };
    spec["minMember"] = json!(least);
    json!({"kind": owner["kind"], "metadata": metadata, "spec": spec})
}

/// The spec of a KAI PodGroup. The owner's labels and annotations come before the pod's, and only the owner's can
/// request a topology.
fn kai_spec(owner: &Value, pod: &Value) -> Value {
    let label = |key| only_label(owner, key).or_else(|| only_label(pod, key));
    let annotated = |key| given(annotation(owner, key)).or_else(|| given(annotation(pod, key)));
    let class = only_label(owner, RAY_PRIORITY).or_else(|| label("priorityClassName"));
    let queue = [KAI_QUEUE, "runai/queue", "project"].into_iter().find_map(label);
    let by_kind = if owner["kind"] == "Deployment" { "inference" } else { "train" };
    json!({
        "queue": queue,
        "priorityClassName": class.or(given(at(pod, "spec.priorityClassName"))).unwrap_or(by_kind),
        "preemptibility": label("kai.scheduler/preemptibility"),
        "preemptionDelay": annotated("kai.scheduler/preemption-delay"),
        "stalenessGracePeriod": annotated("kai.scheduler/staleness-grace-period"),
        "topologyConstraint": kai_topology(owner),
    })
}

fn kai_topology(object: &Value) -> Value {
    match given(annotation(object, "kai.scheduler/topology")) {
        Some(topology) => json!({
            "topology": topology,
            "requiredTopologyLevel": annotation(object, "kai.scheduler/topology-required-placement"),
            "preferredTopologyLevel": annotation(object, "kai.scheduler/topology-preferred-placement"),
        }),
        None => Value::Null,
    }
}

fn volcano_spec(pod: &Value) -> Value {
    json!({
        "queue": annotation(pod, VOLCANO_QUEUE),
        "priorityClassName": at(pod, "spec.priorityClassName"),
        "networkTopology": volcano_topology(at(pod, "metadata.annotations"), "highest-tier"),
    })
}

/// Volcano takes any mode other than `soft` as `hard`, and ignores a tier that isn't a number.
fn volcano_topology(keys: &Value, tier_key: &str) -> Value {
    let [mode, tier] = ["mode", tier_key].map(|key| &keys[format!("volcano.sh/network-topology-{key}")]);
    if mode.is_null() && tier.is_null() {
        return Value::Null;
    }
    let mode = if plain(mode).eq_ignore_ascii_case("soft") { "soft" } else { "hard" };
    json!({"mode": mode, "highestTierAllowed": plain(tier).parse::<u32>().ok()})
}

impl Manifest {
    /// Its PodGroups under Volcano or KAI. It must have pods.
    pub(super) fn gangs(&mut self, kind: Kind) -> Result<Vec<Gang>, KubernetesError> {
        let is_gang = at(&self.object, "spec.podGroupPolicy.volcano").is_object();
        match self.operator {
            _ if kind == Kind::Kai => Ok(vec![self.kai_gang()?]),
            // JobSet knows nothing of Volcano, which sees only its Jobs.
            Operator::JobSet | Operator::Trainer if !is_gang => {
                let gang = |set: &PodSet| {
                    let least =
                        count(&self.object, annotation(&set.job, VOLCANO_MIN_MEMBER), VOLCANO_MIN_MEMBER)?;
                    let mut gang =
                        self.gang(kind, vec![PodSet { jobs: 1, ..set.clone() }], least.unwrap_or(1));
                    gang.object["metadata"]["annotations"] = metadata(&set.job)["annotations"].take();
                    let suffix = if self.sets.len() > 1 { format!("-{}", set.name) } else { String::new() };
                    Ok(Gang { copies: set.jobs, suffix, ..gang })
                };
                self.sets.iter().map(gang).collect()
            }
            _ => Ok(vec![self.volcano_gang()?]),
        }
    }

    /// A gang of at least `least` pods. The sets without a minimum of their own make up that number in their order.
    fn gang(&self, kind: Kind, mut sets: Vec<PodSet>, least: u64) -> Gang {
        let mut left = sets.iter().filter_map(|set| set.least).fold(least, u64::saturating_sub);
        for set in sets.iter_mut().filter(|set| set.least.is_none()) {
            set.least = Some(left.min(set.total()));
            left = left.saturating_sub(set.total());
        }
        let pod = sets.first().map_or(&Value::Null, |set| &set.template);
        let object = pod_group(kind, &self.object, pod, least);
        Gang { object, sets, copies: self.groups, suffix: String::new() }
    }

    fn kai_gang(&mut self) -> Result<Gang, KubernetesError> {
        let (object, mut sets) = (&self.object, self.sets.clone());
        let minimum = |holder: &Value| count(object, annotation(holder, KAI_MIN_MEMBER), KAI_MIN_MEMBER);
        let sum = |sets: &[PodSet]| {
            sets.iter().map(|set| set.least.unwrap_or(set.total())).fold(0, u64::saturating_add)
        };
        let least = match self.operator {
            Operator::Job => minimum(object)?.unwrap_or(1),
            Operator::JobSet | Operator::Trainer => {
                // On the JobSet itself, the annotation counts replicated jobs.
                let is_in_order = at(object, "spec.startupPolicy.startupPolicyOrder") == "InOrder";
                let needed = minimum(object)?.unwrap_or(if is_in_order { 1 } else { u64::MAX });
                for (place, set) in (0..).zip(&mut sets) {
                    let each = if place < needed { minimum(&set.job)?.unwrap_or(set.count) } else { 0 };
                    set.least = Some(each.saturating_mul(set.jobs));
                }
                if !is_in_order && needed < sets.len() as u64 {
                    self.caveats.push(Caveat::unmodeled("a minimum number of replicated jobs"));
                }
                sum(&sets)
            }
            Operator::Kubeflow => {
                if at(object, "spec.launcherCreationPolicy") == "WaitForWorkersReady" {
                    sets.iter_mut().filter(|set| set.name == "launcher").for_each(|set| set.least = Some(0));
                }
                let elastic = number(object, object, "spec.elasticPolicy.minReplicas")?;
                number(object, object, MIN_AVAILABLE)?.or(elastic).unwrap_or(sum(&sets))
            }
            Operator::Ray => {
                sets.iter_mut().for_each(|set| set.least = set.least.filter(|least| *least > 0));
                sum(&sets)
            }
            Operator::LeaderWorkerSet => self.total(),
            Operator::Deployment => {
                sets.iter_mut().for_each(|set| set.count = 1);
                1
            }
            Operator::StatefulSet | Operator::Volcano | Operator::AppWrapper => 1,
        };
        let reads_minimum = matches!(self.operator, Operator::Job | Operator::JobSet | Operator::Trainer);
        if !reads_minimum && minimum(object)?.is_some() {
            self.caveats
                .push(Caveat::unmodeled(&format!("the annotation {KAI_MIN_MEMBER} on this kind of job")));
        }
        let mut gang = self.gang(Kind::Kai, sets, least);
        if self.operator == Operator::Deployment {
            gang.copies = self.total();
        }
        // Each Job of a JobSet, and each role of a LeaderWorkerSet or Ray cluster, can have a domain of its own.
        for set in &self.sets {
            let own = match self.operator {
                Operator::Ray | Operator::LeaderWorkerSet => kai_topology(&set.template),
                _ => kai_topology(&set.job),
            };
            let constraint = &mut gang.object["spec"]["topologyConstraint"];
            if constraint.is_null() && !set.job.is_null() && set.count == self.total() {
                *constraint = own;
            } else if !own.is_null() {
                self.caveats.push(Caveat::unmodeled("a topology for each subgroup"));
            }
        }
        Ok(gang)
    }

    fn volcano_gang(&self) -> Result<Gang, KubernetesError> {
        let (object, mut sets) = (&self.object, self.sets.clone());
        let least = match self.operator {
            Operator::Kubeflow => number(object, object, MIN_AVAILABLE)?.unwrap_or(self.total()),
            Operator::Ray if at(object, "spec.enableInTreeAutoscaling") == true => {
                sets.iter().map(|set| set.least.unwrap_or(set.total())).fold(0, u64::saturating_add)
            }
            Operator::Ray | Operator::Trainer | Operator::LeaderWorkerSet => {
                sets.iter_mut().for_each(|set| set.least = None);
                self.total()
            }
            _ => count(object, annotation(object, VOLCANO_MIN_MEMBER), VOLCANO_MIN_MEMBER)?.unwrap_or(1),
        };
        let mut gang = self.gang(Kind::Volcano, sets, least);
        // An operator that creates the PodGroup itself takes these from the job.
        let (policy, labels) = (at(object, "spec.runPolicy.schedulingPolicy"), at(object, "metadata.labels"));
        let annotated = annotation(object, VOLCANO_QUEUE);
        let own = match self.operator {
            Operator::Kubeflow => {
                let of_mpi = given(annotated).filter(|_| object["kind"] == "MPIJob");
                json!({"queue": given(&policy["queue"]).or(of_mpi), "priorityClassName": policy["priorityClass"]})
            }
            Operator::Ray => json!({
                "queue": labels[RAY_VOLCANO_QUEUE],
                "priorityClassName": labels[RAY_PRIORITY],
                "networkTopology": volcano_topology(labels, "highest-tier-allowed"),
            }),
            Operator::Trainer => json!({
                "queue": annotated,
                "networkTopology": at(object, "spec.podGroupPolicy.volcano.networkTopology"),
            }),
            Operator::LeaderWorkerSet => json!({"queue": annotated}),
            _ => Value::Null,
        };
        for (field, value) in own.as_object().into_iter().flatten() {
            // The operator never looks at the queue or topology in a pod's annotations.
            let is_from_pod = field == "priorityClassName" || self.operator == Operator::LeaderWorkerSet;
            if !value.is_null() || !is_from_pod {
                gang.object["spec"][field] = value.clone();
            }
        }
        if policy["minResources"].is_object() {
            gang.object["spec"]["minResources"] = policy["minResources"].clone();
        }
        // KubeRay adds a RayJob's submitter to `minResources`, but not to `minMember`.
        if let Some(submitter) = ray_submitter(object) {
            let mut total = NamedResources::new();
            for set in gang.sets.iter().chain([&submitter]) {
                let (pod, _) = template_pod(object, &set.template)?;
                for (name, amount) in requests_of(&pod).iter() {
                    total.add(name, amount.saturating_mul(set.least.unwrap_or(set.total())));
                }
            }
            gang.object["spec"]["minResources"] = json!({
                "cpu": format!("{}m", total.get("cpu")),
                "memory": total.get("memory"),
                "nvidia.com/gpu": total.get("nvidia.com/gpu"),
            });
        }
        Ok(gang)
    }
}
