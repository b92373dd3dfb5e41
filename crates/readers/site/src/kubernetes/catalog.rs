//! What a dump contains: the kinds of its objects, and every pod and job, including those that a forecast doesn't simulate.

use std::collections::BTreeSet;

use serde_json::Value;
use switchyard_format::shown;

use super::events::with_message;
use super::object::{JOB_KEYS, condition, gang_of, label};
use super::repair::is_from_cluster;
use super::spec::namespace;
use crate::parse::json::{at, list, text};

/// The endings of the kinds of objects that are pods or have pods.
const WORKLOAD_KINDS: [&str; 12] = [
    "Pod",
    "Job",
    "Set",
    "Workload",
    "PodGroup",
    "Deployment",
    "RayCluster",
    "RayService",
    "AppWrapper",
    "Notebook",
    "SparkApplication",
    "Workflow",
];

/// The contents of a dump.
#[derive(Clone, Debug, Default)]
pub struct Catalog {
    /// The pods and jobs, in the order of the files.
    pub entries: Vec<CatalogEntry>,
    /// The resource types that were listed from the cluster, each with and without its API group.
    resources: BTreeSet<String>,
}

/// A pod, or an object that has pods.
#[derive(Clone, Debug)]
pub struct CatalogEntry {
    /// Its kind, such as `Pod`.
    pub kind: String,
    /// `namespace/name`.
    pub label: String,
    /// Its UID; may be empty.
    pub uid: String,
    /// The kind and `namespace/name` of each of its owners and groups. The kind is empty if only a label names it.
    pub parents: Vec<(String, String)>,
    /// How far it has gotten.
    pub phase: Phase,
    /// The node of a pod; may be empty.
    pub node: String,
    /// A sentence that says why it failed; may be empty.
    pub failure: String,
}

/// The stage of an object's life.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[allow(missing_docs, reason = "the names say it")]
pub enum Phase {
    Pending,
    Running,
    Terminating,
    Failed,
    Completed,
    Suspended,
    /// The object doesn't say.
    Unknown,
}

impl Catalog {
    /// Whether the files list the cluster's objects of a resource type, such as `pvc` or `jobs.batch.volcano.sh`.
    pub fn lists(&self, resource: &str) -> bool {
        self.resources.contains(match resource {
            "pvc" => "persistentvolumeclaims",
            "pv" => "persistentvolumes",
            other => other,
        })
    }

    pub(super) fn add(&mut self, object: &Value) {
        // The API's own lists name the kind only once.
        let kind =
            object["kind"].as_str().or_else(|| at(object, "spec.containers").is_array().then_some("Pod"));
        let Some(kind) = kind else { return };
        // A manifest says nothing about the cluster's other objects of its kind.
        let is_listed = is_from_cluster(object) || object["status"].is_object();
        if is_listed || matches!(kind, "Event" | "ResourceSlice" | "DeviceClass" | "PersistentVolume") {
            let resource = plural(&kind.to_ascii_lowercase());
            if let Some((group, _)) = text(object, "apiVersion").split_once('/') {
                self.resources.insert(format!("{resource}.{group}"));
            }
            self.resources.insert(resource);
        }
        if is_listed && WORKLOAD_KINDS.iter().any(|ending| kind.ends_with(ending)) {
            self.entries.push(CatalogEntry::of(kind, object));
        }
    }
}

fn plural(kind: &str) -> String {
    match kind.strip_suffix('y') {
        Some(stem) => format!("{stem}ies"),
        None if kind.ends_with('s') => format!("{kind}es"),
        None => format!("{kind}s"),
    }
}

impl CatalogEntry {
    fn of(kind: &str, object: &Value) -> CatalogEntry {
        let in_namespace = namespace(object);
        let qualified = |name: &str| format!("{in_namespace}/{name}");
        let mut parents = Vec::new();
        for owner in list(object, "metadata.ownerReferences").iter().filter(|owner| owner["kind"] != "Node") {
            let name = text(owner, "name");
            parents.push((text(owner, "kind"), qualified(&name)));
            if let Some((deployment, _)) = name.rsplit_once('-').filter(|_| owner["kind"] == "ReplicaSet") {
                parents.push(("Deployment".to_owned(), qualified(deployment)));
            }
        }
        let keys = JOB_KEYS.into_iter().chain([
            "kueue.x-k8s.io/workload",
            "batch.kubernetes.io/job-name",
            "job-name",
        ]);
        let groups = keys.filter_map(|key| label(object, key)).chain(gang_of(object));
        parents.extend(groups.map(|name| (String::new(), qualified(name))));
        let phase = phase(object);
        CatalogEntry {
            kind: shown(kind),
            label: qualified(&text(object, "metadata.name")),
            uid: text(object, "metadata.uid"),
            parents,
            phase,
            node: shown(&text(object, "spec.nodeName")),
            failure: if phase == Phase::Failed { failure(object).unwrap_or_default() } else { String::new() },
        }
    }
}

fn holds<'a>(object: &'a Value, kind: &str) -> Option<&'a Value> {
    condition(object, kind).filter(|condition| condition["status"] == "True" || condition["status"] == true)
}

fn failed_condition(object: &Value) -> Option<&Value> {
    holds(object, "Failed")
        .or_else(|| holds(object, "Finished").filter(|one| text(one, "reason").starts_with("Failed")))
}

fn phase(object: &Value) -> Phase {
    let stated = ["status.phase", "status.state.phase", "status.jobDeploymentStatus"];
    match stated.iter().find_map(|path| at(object, path).as_str()).unwrap_or_default() {
        "Failed" | "Aborted" | "Terminated" => Phase::Failed,
        "Succeeded" | "Completed" | "Complete" => Phase::Completed,
        _ if failed_condition(object).is_some() => Phase::Failed,
        _ if ["Complete", "Completed", "Succeeded", "Finished"]
            .iter()
            .any(|kind| holds(object, kind).is_some()) =>
        {
            Phase::Completed
        }
        _ if at(object, "status.completionTime").is_string() => Phase::Completed,
        _ if at(object, "metadata.deletionTimestamp").is_string() => Phase::Terminating,
        "Aborting" | "Terminating" | "Completing" => Phase::Terminating,
        _ if at(object, "spec.suspend") == true => Phase::Suspended,
        "Pending" | "Inqueue" => Phase::Pending,
        "Running" => Phase::Running,
        _ => Phase::Unknown,
    }
}

fn failure(object: &Value) -> Option<String> {
    let mut reports =
        failed_condition(object).into_iter().chain([&object["status"], at(object, "status.state")]);
    if let Some(report) = reports.find(|report| report["reason"].is_string()) {
        return Some(format!(
            "Kubernetes reports {}.",
            with_message(&text(report, "reason"), &text(report, "message"))
        ));
    }
    let mut containers =
        list(object, "status.initContainerStatuses").iter().chain(list(object, "status.containerStatuses"));
    containers.find_map(|status| {
        let exit = at(status, "state.terminated");
        let code = exit["exitCode"].as_i64().filter(|code| *code != 0)?;
        let reason = with_message(exit["reason"].as_str().unwrap_or("Error"), &text(exit, "message"));
        Some(format!(
            "Its container {} ended with {reason} (exit code {code}).",
            shown(&text(status, "name"))
        ))
    })
}
