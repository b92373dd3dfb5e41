//! Makes a cluster's queue objects usable although some of them are broken, as the schedulers themselves do.
//!
//! A real cluster keeps running with a leftover or inactive queue. Such a queue gets a sentence in `status.fault`, which
//! becomes the reason for its own jobs. A mistake in a manifest that hasn't been applied is still an error.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};
use switchyard_format::shown;
use switchyard_model::{CollectTree, SimTime};
use switchyard_queues::{Kind, QueueScheduler, Queues};

use crate::parse::json::{at, list, text};

/// Each unreadable object takes another pass over all of them, so at most this many are tolerated.
const UNREADABLE_MAX: usize = 100;
/// Only a cycle makes a path to the root longer than this.
const DEPTH_MAX: usize = 64;

/// Whether an object was read from a cluster, as opposed to being a manifest.
pub(super) fn is_from_cluster(object: &Value) -> bool {
    !at(object, "metadata.creationTimestamp").is_null() || at(object, "metadata.uid").is_string()
}

/// Why a queue takes no jobs, as a sentence or two.
pub(super) fn fault(queue: &Value) -> Option<&str> {
    at(queue, "status.fault").as_str()
}

/// Whether an object only stands in for one that is missing or unreadable.
pub(super) fn is_placeholder(object: &Value) -> bool {
    at(object, "status.isPlaceholder") == true
}

pub(super) fn repair(kind: Kind, queues: &mut Queues) {
    if kind == Kind::Kueue {
        add_missing_flavors(&mut queues.objects);
    }
    cut_broken_parents(kind, &mut queues.objects);
    for _ in 0..UNREADABLE_MAX {
        let Err(error) = QueueScheduler::new(kind, queues, Vec::new(), SimTime::ZERO) else { return };
        let is_at_fault = |object: &&mut Value| {
            error.object() == Some((&text(object, "kind"), &text(object, "metadata.name")))
                && is_from_cluster(object)
                && !is_placeholder(object)
        };
        let Some(object) = queues.objects.iter_mut().find(is_at_fault) else { return };
        let levels = json!({"levels": [{"nodeLabel": switchyard_kube::HOSTNAME}]});
        object["spec"] = if object["kind"] == "Topology" { levels } else { json!({}) };
        object["status"] =
            json!({"fault": format!("The forecast can't read {error}"), "isPlaceholder": true});
    }
}

fn set_fault(queue: &mut Value, sentence: &str) {
    queue["status"]["fault"] = json!(sentence);
}

fn names_of(objects: &[Value], kind: &str) -> BTreeSet<String> {
    objects
        .iter()
        .filter(|object| object["kind"] == kind)
        .map(|one| text(one, "metadata.name"))
        .collect_tree()
}

/// The names of the flavors in a ClusterQueue or Cohort.
pub(super) fn flavors_of(queue: &Value) -> impl Iterator<Item = &str> {
    let groups = list(queue, "spec.resourceGroups").iter();
    groups.flat_map(|group| list(group, "flavors")).filter_map(|flavor| flavor["name"].as_str())
}

/// Kueue marks a ClusterQueue inactive if a flavor or its Topology is missing. If the queue is active, the object exists
/// and only the dump lacks it.
fn add_missing_flavors(objects: &mut Vec<Value>) {
    let (flavors, topologies) = (names_of(objects, "ResourceFlavor"), names_of(objects, "Topology"));
    let mut missing_topologies = BTreeMap::new();
    for flavor in objects.iter_mut().filter(|one| one["kind"] == "ResourceFlavor" && is_from_cluster(one)) {
        let topology = text(flavor, "spec.topologyName");
        if !topology.is_empty() && !topologies.contains(&topology) {
            flavor["spec"]["topologyName"] = Value::Null;
            flavor["status"] = json!({"isPlaceholder": true});
            missing_topologies.insert(text(flavor, "metadata.name"), topology);
        }
    }
    let mut missing = BTreeMap::new();
    for queue in objects.iter_mut().filter(|object| is_from_cluster(object)) {
        let mut problem = None;
        for flavor in flavors_of(queue) {
            let name = shown(flavor);
            if let Some(topology) = missing_topologies.get(flavor) {
                problem = Some(format!(
                    "the spec.topologyName of its ResourceFlavor {name} is {}, and there is no such Topology. Create \
                     it, or remove that field",
                    shown(topology)
                ));
            } else if !flavors.contains(flavor) {
                missing.insert(flavor.to_owned(), queue["apiVersion"].clone());
                problem = Some(format!(
                    "there is no ResourceFlavor named {name}. Create it, or remove it from the queue's spec.resourceGroups"
                ));
            }
        }
        let is_active =
            at(queue, "status.active.status") == "True" || at(queue, "status.active.status") == true;
        if let Some(problem) = problem.filter(|_| queue["kind"] == "ClusterQueue" && !is_active) {
            let name = shown(&text(queue, "metadata.name"));
            set_fault(queue, &format!("ClusterQueue {name} is inactive, because {problem}."));
        }
    }
    objects.extend(missing.into_iter().map(|(name, version)| {
        json!({"apiVersion": version, "kind": "ResourceFlavor", "metadata": {"name": name}, "status": {"isPlaceholder": true}})
    }));
}

/// The field of `spec` that names an object's parent, and that name.
pub(super) fn parent_of(object: &Value) -> Option<(&'static str, &str)> {
    let fields: &[&'static str] = match object["kind"].as_str()? {
        "ClusterQueue" => &["cohortName", "cohort"],
        "Cohort" => &["parentName", "parent"],
        "Queue" => &["parentQueue", "parent"],
        _ => return None,
    };
    fields
        .iter()
        .find_map(|&field| Some((field, object["spec"][field].as_str().filter(|name| !name.is_empty())?)))
}

/// Whether Volcano's configuration makes it read the parents of queues.
pub(super) fn has_hierarchy(objects: &[Value]) -> bool {
    let mut plugins =
        objects.iter().flat_map(|object| list(object, "tiers")).flat_map(|tier| list(tier, "plugins"));
    plugins.any(|plugin| plugin["name"] == "capacity" && plugin["enableHierarchy"] == true)
}

/// Detaches the queues whose path to the root ends at a missing queue or runs in a circle.
fn cut_broken_parents(kind: Kind, objects: &mut [Value]) {
    let parent_kind = if kind == Kind::Kueue { "Cohort" } else { "Queue" };
    let parents = objects.iter().filter(|object| object["kind"] == parent_kind);
    let parents: BTreeMap<String, &Value> =
        parents.map(|one| (text(one, "metadata.name"), one)).collect_tree();
    let problem = |start: &Value| {
        let (mut object, mut has_manifest) = (start, false);
        for depth in 0..=DEPTH_MAX {
            has_manifest |= !is_from_cluster(object);
            let (field, name) = parent_of(object)?;
            let place =
                || format!("the spec.{field} of {parent_kind} {}", shown(&text(object, "metadata.name")));
            let problem = match parents.get(name) {
                // A cohort exists as soon as something names it, and Volcano always has its root.
                None if kind == Kind::Kueue || (kind != Kind::Kai && name == "root") => return None,
                None => format!("{} is {}, and there is no such queue", place(), shown(name)),
                Some(_) if depth == DEPTH_MAX => format!("{} is part of a cycle", place()),
                Some(parent) => {
                    object = parent;
                    continue;
                }
            };
            return (!has_manifest).then_some(problem);
        }
        None
    };
    let problems: Vec<Option<String>> = objects.iter().map(problem).collect();
    let reads_parents = kind.project() != Kind::Volcano.project() || has_hierarchy(objects);
    for (object, problem) in objects.iter_mut().zip(problems) {
        let Some(((field, _), problem)) = parent_of(object).zip(problem) else { continue };
        object["spec"][field] = Value::Null;
        let (noun, name) = (text(object, "kind"), shown(&text(object, "metadata.name")));
        if reads_parents {
            set_fault(object, &format!("{} ignores {noun} {name}, because {problem}.", kind.project()));
        }
        // KAI drops such a queue, so it has no share of the cluster.
        if kind == Kind::Kai {
            let nothing = json!({"quota": 0, "limit": 0, "overQuotaWeight": 0});
            object["spec"]["resources"] = json!({"gpu": nothing, "cpu": nothing, "memory": nothing});
        }
    }
}
