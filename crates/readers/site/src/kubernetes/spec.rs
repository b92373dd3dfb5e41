//! The parts of a Node or a Pod that the scheduler reads.

use std::sync::Arc;

use serde_json::Value;
use switchyard_kube::{
    AffinityTerm, Effect, GPU_PRODUCT, Labels, NAMESPACE, Node, Operator, PodSpec, Requirement, Selector,
    SpreadConstraint, SpreadPolicies, Taint, Toleration, quantity,
};

use super::KubernetesError;
use super::resources::{allocatable, allocated, requests};
use crate::parse::json::{at, list, plain, text};

const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";
const PREFERRED: &str = "preferredDuringSchedulingIgnoredDuringExecution";
/// The label that the API server gives each namespace.
pub(super) const NAMESPACE_NAME: &str = "kubernetes.io/metadata.name";

/// Parses a node as it would be in service: not cordoned, and without the taints that only mark it as out of service.
///
/// # Errors
/// When a quantity is malformed.
pub fn node(node: &Value) -> Result<Node, KubernetesError> {
    let plain_node = Node::new(&text(node, "metadata.name"), allocatable(node)?.amounts);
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
        max_pods: ["status.allocatable.pods", "status.capacity.pods"]
            .iter()
            .find_map(|path| quantity(&text(node, path)))
            .map_or(plain_node.max_pods, |pods| pods as u32),
        labels: labels(at(node, "metadata.labels")),
        taints: list(node, "spec.taints").iter().filter_map(taint).collect(),
        ..plain_node
    })
}

/// The `schedulerName` of a pod's `spec` or of a profile, or the default.
pub(super) fn scheduler_name(holder: &Value) -> String {
    Some(text(holder, "schedulerName"))
        .filter(|name| !name.is_empty())
        .unwrap_or_else(|| super::DEFAULT_SCHEDULER.to_owned())
}

/// The model of a node's GPUs, where a label names it.
pub fn gpu_model(node: &Node) -> Option<&str> {
    let keys = [GPU_PRODUCT, "cloud.google.com/gke-accelerator", "amd.com/gpu.product-name"];
    keys.iter().find_map(|key| node.labels.get(key))
}

/// Parses the fields of a pod that the scheduler uses. Accelerators from all vendors count as GPUs.
///
/// # Errors
/// When a quantity is malformed.
pub fn pod_spec(pod: &Value) -> Result<PodSpec, KubernetesError> {
    let (spec, namespace) = (&pod["spec"], namespace(pod));
    let of_nodes = at(spec, "affinity.nodeAffinity");
    let weight = |term: &Value| term["weight"].as_u64().map(|weight| weight.min(100) as u32);
    let preferred = |term: &Value| (weight(term).unwrap_or(0), selector(&term["preference"]));
    let mut affinity = Vec::new();
    for (kind, anti) in [("affinity.podAffinity", false), ("affinity.podAntiAffinity", true)] {
        for entry in list(at(spec, kind), REQUIRED).iter().chain(list(at(spec, kind), PREFERRED)) {
            let term = entry.get("podAffinityTerm").unwrap_or(entry);
            let (selector, topology_key) = (other_pods(term, pod), text(term, "topologyKey").into());
            affinity.push(AffinityTerm { selector, topology_key, anti, weight: weight(entry) });
        }
    }
    let mut own = labels(at(pod, "metadata.labels"));
    own.0.push((NAMESPACE.into(), namespace.as_str().into()));
    Ok(PodSpec {
        requests: requests(spec, |given| given)?.amounts.max(allocated(pod)?),
        scored_requests: requests(spec, PodSpec::assumed)?.amounts,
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
        spread: list(spec, "topologySpreadConstraints").iter().map(|rule| spread(rule, pod)).collect(),
        ..PodSpec::default()
    })
}

fn spread(rule: &Value, pod: &Value) -> SpreadConstraint {
    SpreadConstraint {
        selector: other_pods(rule, pod),
        topology_key: text(rule, "topologyKey").into(),
        max_skew: text(rule, "maxSkew").parse().unwrap_or(1).max(1),
        required: rule["whenUnsatisfiable"] != "ScheduleAnyway",
        policies: SpreadPolicies {
            honors_taints: rule["nodeTaintsPolicy"] == "Honor",
            ignores_affinity: rule["nodeAffinityPolicy"] == "Ignore",
            min_domains: text(rule, "minDomains").parse().unwrap_or(0),
        },
    }
}

/// Whether a required affinity term picks namespaces by a label other than their name. Such a term applies to all of them here.
pub(super) fn selects_namespaces_by_label(spec: &Value) -> bool {
    ["affinity.podAffinity", "affinity.podAntiAffinity"]
        .iter()
        .flat_map(|kind| list(at(spec, kind), REQUIRED))
        .any(|term| selector(&term["namespaceSelector"]).0.iter().any(|rule| *rule.key != *NAMESPACE_NAME))
}

/// The namespace of an object.
pub(super) fn namespace(object: &Value) -> String {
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

/// A selector that requires each of these labels to have its value.
pub(super) fn equal_to(map: &Value) -> Selector {
    Selector(labels(map).0.iter().map(|(key, value)| Requirement::equal(key, value)).collect())
}

/// A label selector, or a term of node affinity.
pub(super) fn selector(term: &Value) -> Selector {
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

/// The pods that a term means: those of its namespaces, or of the pod's own. A namespace selector counts only as far as it names them.
fn other_pods(term: &Value, pod: &Value) -> Selector {
    let by_name =
        selector(&term["namespaceSelector"]).0.into_iter().filter(|rule| *rule.key == *NAMESPACE_NAME);
    let mut selector = selector(&term["labelSelector"]);
    for (member, operator) in [("matchLabelKeys", Operator::In), ("mismatchLabelKeys", Operator::NotIn)] {
        for key in texts(term, member) {
            let own = at(pod, "metadata.labels").get(&*key);
            selector.0.extend(own.map(|value| Requirement {
                key,
                operator,
                values: vec![plain(value).into()],
            }));
        }
    }
    let listed = Some(texts(term, "namespaces")).filter(|names| !names.is_empty());
    let values = match &term["labelSelector"] {
        Value::Null => Vec::new(),
        _ if term["namespaceSelector"].is_object() => {
            let by_name = by_name.filter(|_| listed.is_none());
            selector.0.extend(by_name.map(|rule| Requirement { key: NAMESPACE.into(), ..rule }));
            return selector;
        }
        _ => listed.unwrap_or_else(|| vec![namespace(pod).into()]),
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

pub(super) fn toleration(rule: &Value) -> Toleration {
    Toleration {
        key: Some(text(rule, "key")).filter(|key| !key.is_empty()).map(Arc::from),
        value: (rule["operator"] != "Exists").then(|| text(rule, "value").into()),
        effect: effect(rule),
    }
}
