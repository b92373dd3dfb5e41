//! Which jobs Kueue manages, and the Workload that it creates for each.

use serde_json::{Value, json};
use switchyard_format::shown;

use super::super::{Groups, count, in_field, priority};
use super::{KUEUE_QUEUE, Manifest, Operator, PodSet, annotation, given, metadata, only_label};
use crate::kubernetes::object::label;
use crate::kubernetes::repair::is_from_cluster;
use crate::kubernetes::spec::{NAMESPACE_NAME, namespace, selector};
use crate::kubernetes::{Caveat, KubernetesError};
use crate::parse::json::{at, list, text};

const PRIORITY_LABEL: &str = "kueue.x-k8s.io/priority-class";

/// The settings with which Kueue's webhooks decide whether to manage a job.
pub(super) struct Scope<'a> {
    /// The namespaces that have a LocalQueue named `default`.
    defaults: Vec<String>,
    configuration: &'a Value,
}

impl<'a> Scope<'a> {
    pub(super) fn of(objects: &'a [Value]) -> Scope<'a> {
        let is_default =
            |object: &&Value| object["kind"] == "LocalQueue" && at(object, "metadata.name") == "default";
        let configuration = objects.iter().find(|object| object["kind"] == "Configuration");
        Scope {
            defaults: objects.iter().filter(is_default).map(namespace).collect(),
            configuration: configuration.unwrap_or(&Value::Null),
        }
    }

    /// Whether a job or pod without a queue label is given the LocalQueue named `default`.
    pub(super) fn has_default_queue(&self, object: &Value) -> bool {
        self.defaults.contains(&namespace(object)) && self.exclusion(object).is_none()
    }

    /// Whether Kueue suspends a job that has no queue, which then never starts.
    pub(super) fn holds_without_queue(&self, object: &Value) -> bool {
        self.configuration["manageJobsWithoutQueueName"] == true && self.exclusion(object).is_none()
    }

    /// The setting that makes Kueue ignore an object.
    pub(super) fn exclusion(&self, object: &Value) -> Option<&'static str> {
        let version = text(object, "apiVersion");
        let kind = text(object, "kind").to_lowercase().replace("cronjob", "job");
        let framework = match version.split_once('/') {
            Some(("apps", _)) | None => kind,
            Some((group, _)) => format!("{group}/{kind}"),
        };
        let frameworks = list(self.configuration, "integrations.frameworks");
        let own = namespace(object);
        let is_selected = match &self.configuration["managedJobsNamespaceSelector"] {
            Value::Null => own != "kube-system" && own != "kueue-system",
            rules => {
                selector(rules).0.iter().all(|rule| *rule.key != *NAMESPACE_NAME || rule.holds(Some(&own)))
            }
        };
        if !frameworks.is_empty() && !frameworks.iter().any(|name| *name == *framework) {
            Some("integrations.frameworks")
        } else {
            (!is_selected).then_some("managedJobsNamespaceSelector")
        }
    }

    /// A selector that can't be evaluated from the name of a namespace.
    pub(super) fn caveat(&self) -> Option<Caveat> {
        let rules = selector(&self.configuration["managedJobsNamespaceSelector"]).0;
        let reads_labels = rules.iter().any(|rule| *rule.key != *NAMESPACE_NAME);
        reads_labels.then(|| Caveat::unmodeled("namespace labels in Kueue's managedJobsNamespaceSelector"))
    }
}

impl Manifest {
    /// The pod sets of each of its Workloads, and how many of those there are.
    pub(super) fn workload_sets(&self) -> (Vec<PodSet>, u64) {
        let mut sets = self.sets.clone();
        if self.operator == Operator::Deployment {
            sets.iter_mut().for_each(|set| set.count = 1);
            return (sets, self.total());
        }
        sets.extend(self.suspended_sets.iter().cloned());
        sets.extend(super::kinds::ray_submitter(&self.object));
        (sets, self.groups)
    }

    /// Why Kueue's webhook refuses to create it, if it does.
    pub(super) fn webhook_rejection(&self) -> Option<&'static str> {
        let object = &self.object;
        if self.operator != Operator::Ray || is_from_cluster(object) {
            None
        } else if object["kind"] == "RayJob" && at(object, "spec.shutdownAfterJobFinishes") != true {
            Some("Kueue rejects a RayJob that keeps its cluster. Set spec.shutdownAfterJobFinishes to true.")
        } else if at(object, "spec.enableInTreeAutoscaling") == true
            && annotation(object, "kueue.x-k8s.io/elastic-job") != "true"
        {
            Some(
                "Kueue rejects Ray's autoscaler unless the job is elastic. Turn off enableInTreeAutoscaling, or add the \
                 annotation kueue.x-k8s.io/elastic-job: \"true\".",
            )
        } else {
            None
        }
    }
}

/// The Workload of a job or a pod. It keeps the owner's kind, for error messages. `objects` are Kueue's.
pub(in crate::kubernetes::groups) fn workload(
    owner: &Value,
    name: &str,
    sets: &[PodSet],
    objects: &[Value],
    source: &Groups,
) -> Result<Value, KubernetesError> {
    let mut fault = None;
    let value = if let Some(class) = only_label(owner, PRIORITY_LABEL) {
        let is_named = |object: &&Value| {
            object["kind"] == "WorkloadPriorityClass" && at(object, "metadata.name") == class
        };
        let found = objects.iter().find(is_named);
        if found.is_none() && !is_from_cluster(owner) {
            let problem = format!("there is no WorkloadPriorityClass named \"{}\"", shown(class));
            return Err(in_field(owner, &format!("metadata.labels.{PRIORITY_LABEL}"), &problem));
        }
        fault = found.is_none().then(|| {
            format!(
                "The files have no WorkloadPriorityClass named {}, and Kueue creates no Workload without it. Create it, or \
                 change the job's label {PRIORITY_LABEL}.",
                shown(class)
            )
        });
        found.and_then(|found| priority(&found["value"]))
    } else {
        let of_pods = || sets.iter().find_map(|set| given(at(&set.template, "spec.priorityClassName")));
        let class = given(at(owner, "spec.runPolicy.schedulingPolicy.priorityClass")).or_else(of_pods);
        class.or(source.default_class()).and_then(|class| source.priorities.get(class).copied())
    };
    let field = "kueue.x-k8s.io/job-min-parallelism";
    let least =
        count(owner, annotation(owner, field), field)?.filter(|_| text(owner, "kind").ends_with("Job"));
    let pod_set = |set: &PodSet| {
        let mut template = set.template.clone();
        // The slices of a JobSet are its Jobs by default.
        let size = "kueue.x-k8s.io/podset-slice-size";
        let has_slices = !annotation(&template, "kueue.x-k8s.io/podset-slice-required-topology").is_null();
        if has_slices && !set.job.is_null() && annotation(&template, size).is_null() {
            template["metadata"]["annotations"][size] = json!(set.count.to_string());
        }
        let least = least.filter(|_| sets.len() == 1 && set.name == "main");
        json!({"name": set.name, "count": set.total(), "minCount": least, "template": template})
    };
    let deadline =
        only_label(owner, "kueue.x-k8s.io/max-exec-time-seconds").and_then(|secs| secs.parse::<u64>().ok());
    let mut metadata = metadata(owner);
    metadata["name"] = json!(name);
    metadata["namespace"] = json!(namespace(owner));
    metadata["creationTimestamp"] = at(owner, "metadata.creationTimestamp").clone();
    Ok(json!({
        "kind": owner["kind"],
        "metadata": metadata,
        "status": {"fault": fault},
        "spec": {
            "queueName": label(owner, KUEUE_QUEUE).unwrap_or_default(),
            "priority": value,
            "podSets": sets.iter().map(pod_set).collect::<Vec<_>>(),
            "maximumExecutionTimeSeconds": deadline,
        },
    }))
}
