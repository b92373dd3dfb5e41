//! The subgroups of Volcano and KAI, and Kueue's slices. The model has one minimum and one topology for each job or pod
//! set, which is often all that they say.

use std::borrow::Cow;
use std::collections::BTreeSet;

use serde_json::{Value, json};
use switchyard_format::shown;
use switchyard_model::{CollectTree, SharedSort};
use switchyard_queues::Kind;

use super::manifests::set;
use crate::kubernetes::Caveat;
use crate::parse::json::{at, list, plain};

/// A PodGroup or a Volcano Job without subgroups. `pods` is how many it has.
pub(super) fn flatten<'a>(
    kind: Kind,
    group: &'a Value,
    pods: u64,
    caveats: &mut Vec<Caveat>,
) -> Cow<'a, Value> {
    let mut group = Cow::Borrowed(group);
    let has = |path| !list(&group, path).is_empty();
    if has("spec.subGroups") {
        flatten_kai(group.to_mut(), pods, caveats);
    } else if has("spec.subGroupPolicy") || has("spec.tasks") {
        flatten_volcano(group.to_mut(), pods, caveats);
    }
    let preemptibility = plain(at(&group, "spec.preemptibility"));
    if kind == Kind::Kai && !matches!(&*preemptibility, "" | "preemptible" | "non-preemptible") {
        caveats.push(Caveat::unmodeled(&format!("the preemptibility {}", shown(&preemptibility))));
        set(group.to_mut(), &["spec", "preemptibility"], Value::Null);
    }
    group
}

/// Makes a slice that has all pods of its pod set the topology of that set. Others are left in its `topologyRequest`.
pub(super) fn flatten_slices(workload: &mut Value) {
    let pod_sets = workload.pointer_mut("/spec/podSets").and_then(Value::as_array_mut);
    for pod_set in pod_sets.into_iter().flatten() {
        let read = |field: &str, key: &str| {
            let annotated = &at(pod_set, "template.metadata.annotations")[key];
            plain(pod_set["topologyRequest"].get(field).unwrap_or(annotated))
        };
        let level = read("podSetSliceRequiredTopology", "kueue.x-k8s.io/podset-slice-required-topology");
        let size = read("podSetSliceSize", "kueue.x-k8s.io/podset-slice-size");
        if level.is_empty() {
            continue;
        }
        let is_whole = size == plain(&pod_set["count"]);
        // A slice's level is never above that of its pod set, so it is the stricter one.
        if is_whole {
            set(pod_set, &["topologyRequest", "required"], json!(level));
        }
        set(
            pod_set,
            &["topologyRequest", "podSetSliceRequiredTopology"],
            json!((!is_whole).then_some(level)),
        );
    }
}

/// Gives a KAI PodGroup the minimum and topology of its subgroups as its own.
fn flatten_kai(group: &mut Value, pods: u64, caveats: &mut Vec<Caveat>) {
    let subgroups = list(group, "spec.subGroups").to_vec();
    let parents: BTreeSet<&str> = subgroups.iter().filter_map(|one| one["parent"].as_str()).collect_tree();
    let is_leaf = |one: &&Value| !one["name"].as_str().is_some_and(|name| parents.contains(name));
    let mut leaves: Vec<u64> =
        subgroups.iter().filter(is_leaf).map(|one| one["minMember"].as_u64().unwrap_or(1)).collect();
    let children = |parent: &Value| subgroups.iter().filter(|one| one["parent"] == *parent).count() as u64;
    let needs_all =
        |one: &Value, name: &Value| one["minSubGroup"].as_u64().is_none_or(|least| least >= children(name));
    let has_choice =
        !needs_all(&group["spec"], &Value::Null) || !subgroups.iter().all(|one| needs_all(one, &one["name"]));
    let is_whole = leaves.len() == 1;
    if has_choice {
        leaves.shared_sort();
        leaves.truncate(at(group, "spec.minSubGroup").as_u64().unwrap_or(1) as usize);
    }
    let least = leaves.into_iter().fold(0, u64::saturating_add);
    if has_choice || (!is_whole && least < pods) {
        caveats.push(Caveat::unmodeled("a minimum for each subgroup"));
    }
    let spec = &mut group["spec"];
    spec["minMember"] = json!(least.max(spec["minMember"].as_u64().filter(|_| !has_choice).unwrap_or(0)));
    for constraint in subgroups.iter().map(|one| &one["topologyConstraint"]).filter(|one| has_level(one)) {
        if is_whole && !has_level(&spec["topologyConstraint"]) {
            spec["topologyConstraint"] = constraint.clone();
        } else {
            caveats.push(Caveat::unmodeled("a topology for each subgroup"));
        }
    }
}

fn has_level(constraint: &Value) -> bool {
    ["requiredTopologyLevel", "preferredTopologyLevel"].iter().any(|level| constraint[*level].is_string())
}

/// Gives a Volcano Job or PodGroup the rules of its only partition, if that has all of its `pods`.
fn flatten_volcano(group: &mut Value, pods: u64, caveats: &mut Vec<Caveat>) {
    let of_tasks = list(group, "spec.tasks").iter().map(|task| &task["partitionPolicy"]);
    let policies: Vec<Value> =
        of_tasks.chain(list(group, "spec.subGroupPolicy")).filter(|one| one.is_object()).cloned().collect();
    let Some(spec) = group.get_mut("spec").and_then(Value::as_object_mut) else { return };
    match &policies[..] {
        [] => {}
        [only]
            if only["partitionSize"].as_u64().or(only["subGroupSize"].as_u64()) == Some(pods)
                && spec.get("networkTopology").is_none_or(Value::is_null) =>
        {
            spec.insert("networkTopology".to_owned(), only["networkTopology"].clone());
            spec.insert("minMember".to_owned(), json!(pods));
        }
        _ => caveats.push(Caveat::unmodeled("subgroups (partitionPolicy or subGroupPolicy)")),
    }
    spec.remove("subGroupPolicy");
}
