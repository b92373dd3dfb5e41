//! A Node or a Pod of the API, in JSON, as the scheduler reads it.

use std::sync::Arc;

use serde_json::Value;
use switchyard_kube::{
    AffinityTerm, Amounts, Effect, Labels, NAMESPACE, Node, Operator, PodSpec, Requirement, Selector,
    SpreadConstraint, Taint, Toleration,
};

use super::KubernetesError;
use crate::parse::json::{at, list, plain, text};
use crate::parse::shown;

pub(crate) const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";
const PREFERRED: &str = "preferredDuringSchedulingIgnoredDuringExecution";

/// A node as it is while in service: not cordoned, and without the taints that only say that it isn't.
///
/// # Errors
/// When a quantity is none.
pub fn node(node: &Value) -> Result<Node, KubernetesError> {
    let (allocatable, capacity) = (at(node, "status.allocatable"), at(node, "status.capacity"));
    let plain_node = Node::new(&text(node, "metadata.name"), amounts(allocatable, capacity)?);
    let taint = |taint: &Value| {
        let key = text(taint, "key");
        let of_state = matches!(
            key.strip_prefix("node.kubernetes.io/"),
            Some("unschedulable" | "not-ready" | "unreachable")
        );
        let effect = effect(taint).unwrap_or(Effect::NoSchedule);
        (!of_state).then(|| Taint { key: key.into(), value: text(taint, "value").into(), effect })
    };
    Ok(Node {
        max_pods: text(allocatable, "pods").parse().unwrap_or(plain_node.max_pods),
        labels: labels(at(node, "metadata.labels")),
        taints: list(node, "spec.taints").iter().filter_map(taint).collect(),
        ..plain_node
    })
}

/// Of a pod's `spec`, or of a profile.
pub fn scheduler_name(holder: &Value) -> String {
    Some(text(holder, "schedulerName"))
        .filter(|name| !name.is_empty())
        .unwrap_or_else(|| super::DEFAULT_SCHEDULER.to_owned())
}

/// The model of a node's GPUs, where a label names it.
pub fn gpu_model(node: &Node) -> Option<&str> {
    let keys = ["nvidia.com/gpu.product", "cloud.google.com/gke-accelerator", "amd.com/gpu.product-name"];
    keys.iter().find_map(|key| node.labels.get(key))
}

/// What the scheduler reads of a pod. Accelerators of all makers count as GPUs.
///
/// # Errors
/// When a quantity is none.
pub fn pod_spec(pod: &Value) -> Result<PodSpec, KubernetesError> {
    let (spec, namespace) = (&pod["spec"], namespace(pod));
    let of_nodes = at(spec, "affinity.nodeAffinity");
    let weight = |term: &Value| term["weight"].as_u64().map(|weight| weight.min(100) as u32);
    let preferred = |term: &Value| (weight(term).unwrap_or(0), selector(&term["preference"]));
    let mut affinity = Vec::new();
    for (kind, anti) in [("affinity.podAffinity", false), ("affinity.podAntiAffinity", true)] {
        for entry in list(at(spec, kind), REQUIRED).iter().chain(list(at(spec, kind), PREFERRED)) {
            let term = entry.get("podAffinityTerm").unwrap_or(entry);
            let (selector, topology_key) = (other_pods(term, &namespace), text(term, "topologyKey").into());
            affinity.push(AffinityTerm { selector, topology_key, anti, weight: weight(entry) });
        }
    }
    let spread = |rule: &Value| SpreadConstraint {
        selector: other_pods(rule, &namespace),
        topology_key: text(rule, "topologyKey").into(),
        max_skew: text(rule, "maxSkew").parse().unwrap_or(1).max(1),
        required: rule["whenUnsatisfiable"] != "ScheduleAnyway",
    };
    let mut own = labels(at(pod, "metadata.labels"));
    own.0.push((NAMESPACE.into(), namespace.as_str().into()));
    Ok(PodSpec {
        requests: requests(spec, |given| given)?,
        scored_requests: requests(spec, PodSpec::assumed)?,
        priority: spec["priority"]
            .as_i64()
            .map_or(0, |value| value.clamp(i32::MIN.into(), i32::MAX.into()) as i32),
        preempts: spec["preemptionPolicy"] != "Never",
        labels: own,
        node_selector: equal_to(&spec["nodeSelector"]),
        required_nodes: list(&of_nodes[REQUIRED], "nodeSelectorTerms").iter().map(selector).collect(),
        preferred_nodes: list(of_nodes, PREFERRED).iter().map(preferred).collect(),
        tolerations: list(spec, "tolerations").iter().map(toleration).collect(),
        affinity,
        spread: list(spec, "topologySpreadConstraints").iter().map(spread).collect(),
        ..PodSpec::default()
    })
}

/// Whether a pod is meant to run for ever.
pub fn is_service(pod: &Value) -> bool {
    let owner = text(&at(pod, "metadata.ownerReferences")[0], "kind");
    at(pod, "spec.restartPolicy") == "Always"
        || matches!(owner.as_str(), "DaemonSet" | "ReplicaSet" | "StatefulSet" | "Node")
}

/// The namespace of an object.
pub fn namespace(object: &Value) -> String {
    Some(text(object, "metadata.namespace"))
        .filter(|name| !name.is_empty())
        .unwrap_or_else(|| "default".to_owned())
}

fn labels(map: &Value) -> Labels {
    Labels(
        map.as_object()
            .into_iter()
            .flatten()
            .map(|(key, value)| (key.as_str().into(), plain(value).into()))
            .collect(),
    )
}

/// These labels have just these values.
pub fn equal_to(map: &Value) -> Selector {
    Selector(labels(map).0.iter().map(|(key, value)| Requirement::equal(key, value)).collect())
}

/// A label selector, or a term of node affinity.
pub fn selector(term: &Value) -> Selector {
    let requirement = |rule: &Value| Requirement {
        key: text(rule, "key").into(),
        operator: match text(rule, "operator").as_str() {
            "NotIn" => Operator::NotIn,
            "Exists" => Operator::Exists,
            "DoesNotExist" => Operator::DoesNotExist,
            "Gt" => Operator::Gt,
            "Lt" => Operator::Lt,
            _ => Operator::In,
        },
        values: texts(rule, "values"),
    };
    let mut all = equal_to(&term["matchLabels"]);
    all.0.extend(list(term, "matchExpressions").iter().chain(list(term, "matchFields")).map(requirement));
    all
}

/// The pods that a term means: those of its namespaces, or of the pod's own. A selector of namespaces is taken for all of them.
fn other_pods(term: &Value, own: &str) -> Selector {
    let mut selector = selector(&term["labelSelector"]);
    let listed = Some(texts(term, "namespaces")).filter(|names| !names.is_empty());
    let values = match &term["labelSelector"] {
        Value::Null => Vec::new(),
        _ if term["namespaceSelector"].is_object() => return selector,
        _ => listed.unwrap_or_else(|| vec![own.into()]),
    };
    selector.0.push(Requirement { key: NAMESPACE.into(), operator: Operator::In, values });
    selector
}

fn texts(holder: &Value, name: &str) -> Vec<Arc<str>> {
    list(holder, name).iter().map(|value| plain(value).into()).collect()
}

fn effect(holder: &Value) -> Option<Effect> {
    match holder["effect"].as_str()? {
        "" => None,
        "PreferNoSchedule" => Some(Effect::PreferNoSchedule),
        "NoExecute" => Some(Effect::NoExecute),
        _ => Some(Effect::NoSchedule),
    }
}

fn toleration(rule: &Value) -> Toleration {
    Toleration {
        key: Some(text(rule, "key")).filter(|key| !key.is_empty()).map(Arc::from),
        value: (rule["operator"] != "Exists").then(|| text(rule, "value").into()),
        effect: effect(rule),
    }
}

/// What the scheduler counts: all containers and sidecars, or an init container if that needs more, and the overhead.
fn requests(spec: &Value, of_container: fn(Amounts) -> Amounts) -> Result<Amounts, KubernetesError> {
    let of = |holder: &Value| {
        amounts(at(holder, "resources.requests"), at(holder, "resources.limits")).map(of_container)
    };
    let mut lasting = Amounts::default();
    let mut peak = amounts(at(spec, "resources.requests"), &Value::Null)?;
    for container in list(spec, "initContainers") {
        let with_it = lasting.plus(of(container)?);
        peak = peak.max(with_it);
        if container["restartPolicy"] == "Always" {
            lasting = with_it;
        }
    }
    for container in list(spec, "containers") {
        lasting = lasting.plus(of(container)?);
    }
    Ok(lasting.max(peak).plus(amounts(&spec["overhead"], &Value::Null)?))
}

/// The resources of `first`, and those that only `second` has.
fn amounts(first: &Value, second: &Value) -> Result<Amounts, KubernetesError> {
    let mut all = Amounts::default();
    let others = second.as_object().into_iter().flatten().filter(|(name, _)| first[name.as_str()].is_null());
    for (name, value) in first.as_object().into_iter().flatten().chain(others) {
        let (sum, scale) = match name.rsplit('/').next().unwrap_or_default() {
            "cpu" => (&mut all.cpu_milli, 1000.0),
            "memory" => (&mut all.memory_bytes, 1.0),
            kind if is_accelerator(kind) => (&mut all.gpus, 1.0),
            _ => continue,
        };
        let value = value.as_u64().map_or_else(|| plain(value), |number| number.to_string());
        let amount = quantity(&value).ok_or_else(|| {
            KubernetesError(format!(
                "expected a quantity like 500m or 16Gi, found \"{}\"",
                shown(&format!("{name}: {value}"))
            ))
        })?;
        *sum = sum.saturating_add((amount * scale + 0.5) as u64);
    }
    Ok(all)
}

/// By the last part of a resource's name.
pub(super) fn is_accelerator(kind: &str) -> bool {
    matches!(kind, "gpu" | "gpu.shared" | "i915" | "xe" | "gaudi" | "tpu" | "neuron")
        || kind.starts_with("mig-")
}

fn quantity(text: &str) -> Option<f64> {
    let digits = text.trim_end_matches(|letter: char| letter.is_ascii_alphabetic());
    let factor = match &text.as_bytes()[digits.len()..] {
        b"" => 1.0,
        b"m" => 1e-3,
        [unit] => 1000u64.pow(1 + "kMGTPE".find(char::from(*unit))? as u32) as f64,
        [unit, b'i'] => 1024u64.pow(1 + "KMGTPE".find(char::from(*unit))? as u32) as f64,
        _ => return None,
    };
    digits.parse::<f64>().ok().filter(|number| *number >= 0.0).map(|number| number * factor)
}
