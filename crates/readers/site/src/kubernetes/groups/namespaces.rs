//! The objects that limit or complete the pods of a namespace: LimitRanges, ResourceQuotas and RuntimeClasses.

use std::collections::BTreeMap;

use serde_json::{Value, json};
use switchyard_format::shown;
use switchyard_kube::{NODE_NAME, Requirement, quantity};

use super::manifests::template_pod;
use crate::kubernetes::quotas::{QuotaRule, amount};
use crate::kubernetes::repair::is_from_cluster;
use crate::kubernetes::spec::{equal_to, namespace, toleration};
use crate::kubernetes::{Caveat, KubernetesError, ListedPod};
use crate::parse::json::{at, list, plain, text};

const CONTAINER_LISTS: [&str; 2] = ["initContainers", "containers"];

#[derive(Clone, Debug, Default)]
pub(super) struct Namespaces {
    labels: BTreeMap<String, Value>,
    /// The LimitRanges, by namespace and then by name.
    limit_ranges: BTreeMap<String, BTreeMap<String, Value>>,
    quotas: BTreeMap<String, BTreeMap<String, Vec<QuotaRule>>>,
    pub(super) runtime_classes: BTreeMap<String, Value>,
}

fn entries(map: &Value) -> impl Iterator<Item = (&String, &Value)> {
    map.as_object().into_iter().flatten()
}

impl Namespaces {
    /// Stores an object if it is of a kind that this type collects, and returns whether it was.
    pub(super) fn add(&mut self, object: &Value) -> bool {
        let name = || text(object, "metadata.name");
        match object["kind"].as_str() {
            Some("Namespace") => self.labels.insert(name(), at(object, "metadata.labels").clone()),
            Some("LimitRange") => self
                .limit_ranges
                .entry(namespace(object))
                .or_default()
                .insert(name(), json!({"spec": object["spec"]})),
            Some("ResourceQuota") => {
                self.quotas.entry(namespace(object)).or_default().insert(name(), QuotaRule::read_all(object));
                return true;
            }
            Some("RuntimeClass") => self.runtime_classes.insert(name(), object.clone()),
            _ => return false,
        };
        true
    }

    /// The labels of a namespace, or `None` if the files don't have it.
    pub(super) fn labels(&self, name: &str) -> Option<&Value> {
        self.labels.get(name)
    }

    /// The entries of a namespace's LimitRanges that have this type, each with the name of its LimitRange.
    fn limits<'a>(
        &'a self,
        in_namespace: &str,
        kind: &'a str,
    ) -> impl Iterator<Item = (&'a String, &'a Value)> {
        let ranges = self.limit_ranges.get(in_namespace).into_iter().flatten();
        let all =
            ranges.flat_map(|(name, range)| list(range, "spec.limits").iter().map(move |one| (name, one)));
        all.filter(move |(_, limit)| limit["type"] == kind)
    }

    /// A pod from a template of `owner` as the API server would create it, and the object that it was read from.
    pub(super) fn create_pod(
        &self,
        owner: &Value,
        template: &Value,
    ) -> Result<(ListedPod, Value), KubernetesError> {
        let in_namespace = namespace(owner);
        let spec = self.completed(&in_namespace, &template["spec"]);
        let (mut pod, object) =
            template_pod(owner, &json!({"metadata": template["metadata"], "spec": spec}))?;
        (pod.is_from_template, pod.rejection) = (true, self.violation(&in_namespace, &spec));
        pod.caveats.extend(missing_limit(&spec).filter(|_| !is_from_cluster(owner)));
        self.apply_runtime_class(&mut pod);
        let node = std::mem::take(&mut pod.node);
        if !node.is_empty() {
            // The kubelet ignores most taints, and fails a pod that doesn't fit instead of letting it wait.
            pod.caveats
                .push(Caveat::unmodeled(&format!("nodeName: {} to bypass the scheduler", shown(&node))));
            pod.spec.node_selector.0.push(Requirement::equal(NODE_NAME, &node));
        }
        Ok((pod, object))
    }

    /// The `scheduling` field of a pod's RuntimeClass, if the files have one.
    pub(super) fn scheduling(&self, pod: &ListedPod) -> Option<&Value> {
        self.runtime_classes.get(&pod.runtime_class)?.get("scheduling").filter(|rules| rules.is_object())
    }

    /// Gives a new pod the node selector and tolerations of its RuntimeClass, as the API server does.
    pub(super) fn apply_runtime_class(&self, pod: &mut ListedPod) {
        if let Some(rules) = self.scheduling(pod) {
            pod.spec.node_selector.0.extend(equal_to(&rules["nodeSelector"]).0);
            pod.spec.tolerations.extend(list(rules, "tolerations").iter().map(toleration));
        }
    }

    /// A pod's spec with the defaults and overhead that the API server adds.
    fn completed(&self, in_namespace: &str, spec: &Value) -> Value {
        let mut spec = spec.clone();
        let class = spec["runtimeClassName"].as_str().and_then(|class| self.runtime_classes.get(class));
        let overhead = class.map(|class| at(class, "overhead.podFixed"));
        if let Some(overhead) = overhead.filter(|_| spec["overhead"].is_null()) {
            spec["overhead"] = overhead.clone();
        }
        for (_, limit) in self.limits(in_namespace, "Container") {
            for key in CONTAINER_LISTS {
                let containers = spec.get_mut(key).and_then(Value::as_array_mut).into_iter().flatten();
                containers.filter(|container| container.is_object()).for_each(|one| add_defaults(one, limit));
            }
        }
        spec
    }

    /// Why the API server or Kueue rejects a pod with this completed spec, if it does.
    fn violation(&self, in_namespace: &str, spec: &Value) -> Option<String> {
        let containers = || CONTAINER_LISTS.into_iter().flat_map(|key| list(spec, key));
        for container in containers() {
            let name = shown(&text(container, "name"));
            for (resource, request) in entries(at(container, "resources.requests")) {
                let limit = &at(container, "resources.limits")[resource];
                if amount(resource, limit).is_some_and(|limit| amount(resource, request) > Some(limit)) {
                    return Some(format!(
                        "Its container {name} requests more {} ({}) than its limit ({}). Change the container's \
                         resources.requests or resources.limits.",
                        shown(resource),
                        shown(&plain(request)),
                        shown(&plain(limit))
                    ));
                }
            }
            if let Some(sentence) = invalid_extended_resource(container) {
                return Some(sentence);
            }
            let mut limits = self.limits(in_namespace, "Container");
            let subject = format!("Its container {name}");
            if let Some(sentence) =
                limits.find_map(|limit| outside(limit, &subject, std::slice::from_ref(container)))
            {
                return Some(sentence);
            }
        }
        self.limits(in_namespace, "Pod").find_map(|limit| outside(limit, "Its pod", list(spec, "containers")))
    }

    pub(super) fn quota_rules(&self, in_namespace: &str) -> impl Iterator<Item = &QuotaRule> + use<'_> {
        self.quotas.get(in_namespace).into_iter().flat_map(BTreeMap::values).flatten()
    }

    /// Gives a pod from a manifest the defaults that the API server would add, or the reason for which it is rejected.
    pub(super) fn admit(&self, pod: &mut ListedPod, object: &Value) -> Result<(), KubernetesError> {
        let (created, _) = self.create_pod(object, object)?;
        (pod.spec.requests, pod.spec.scored_requests) = (created.spec.requests, created.spec.scored_requests);
        (pod.named, pod.quota_traits, pod.rejection) =
            (created.named, created.quota_traits, created.rejection);
        pod.caveats.extend(missing_limit(&self.completed(&pod.namespace, &object["spec"])));
        Ok(())
    }
}

/// The API server requires a limit for each extended resource. A webhook may add it, so this is only a warning.
fn missing_limit(spec: &Value) -> Option<Caveat> {
    let resource = CONTAINER_LISTS.into_iter().flat_map(|key| list(spec, key)).find_map(|container| {
        let mut requested = entries(at(container, "resources.requests")).map(|(resource, _)| resource);
        requested
            .find(|resource| resource.contains('/') && at(container, "resources.limits")[resource].is_null())
    })?;
    Some(Caveat::ignored(format!(
        "a request for {} without a limit, which the API server rejects unless a webhook adds one",
        shown(resource)
    )))
}

/// Why a container's extended resources are invalid, if they are. They must be whole numbers, and can't be overcommitted.
fn invalid_extended_resource(container: &Value) -> Option<String> {
    let name = shown(&text(container, "name"));
    entries(at(container, "resources.limits")).filter(|(resource, _)| resource.contains('/')).find_map(
        |(resource, limit)| {
            let request = amount(resource, &at(container, "resources.requests")[resource]);
            let problem = if quantity(&plain(limit))?.fract() > 0.0 {
                "it must be a whole number"
            } else if request.is_some() && request != amount(resource, limit) {
                "its request must be the same"
            } else {
                return None;
            };
            Some(format!(
                "Its container {name} has a limit of {} for {}, and {problem}.",
                shown(&plain(limit)),
                shown(resource)
            ))
        },
    )
}

/// Applies a LimitRange's defaults. For a missing request, the container's own limit takes precedence over them.
fn add_defaults(container: &mut Value, limit: &Value) {
    let own = |key: &str| container["resources"][key].as_object().cloned().unwrap_or_default();
    let (mut requests, mut limits) = (own("requests"), own("limits"));
    for (resource, value) in limits.iter().chain(entries(&limit["defaultRequest"])) {
        requests.entry(resource).or_insert_with(|| value.clone());
    }
    for (resource, value) in entries(&limit["default"]) {
        limits.entry(resource).or_insert_with(|| value.clone());
    }
    container["resources"] = json!({"requests": requests, "limits": limits});
}

/// An error message if the containers together are outside the bounds of one entry of a LimitRange.
fn outside((name, limit): (&String, &Value), subject: &str, containers: &[Value]) -> Option<String> {
    for (field, words) in [("max", "more"), ("min", "less")] {
        for (resource, bound) in entries(&limit[field]) {
            let own = |container: &Value| {
                let [request, limit] = ["requests", "limits"]
                    .map(|key| amount(resource, &container["resources"][key][resource]));
                if field == "max" { request.max(limit) } else { request.or(limit) }
            };
            let total = containers.iter().filter_map(own).reduce(u64::saturating_add);
            let Some((total, allowed)) = total.zip(amount(resource, bound)) else { continue };
            if if field == "max" { total > allowed } else { total < allowed } {
                return Some(format!(
                    "{subject} asks for {words} {} than the {field} of {} in LimitRange {}. Change the container's \
                     resources, or the LimitRange's spec.limits.",
                    shown(resource),
                    shown(&plain(bound)),
                    shown(name)
                ));
            }
        }
    }
    None
}
