//! Names the pod and the labels behind a required affinity, anti-affinity or spread rule.

use switchyard_kube::{AffinityTerm, NAMESPACE, Node, Operator, PodSpec, Requirement, Selector};
use switchyard_site::kubernetes::{ClusterState, PodState};

use super::messages::quoted;

fn required(spec: &PodSpec, anti: bool) -> impl Iterator<Item = &AffinityTerm> {
    spec.affinity.iter().filter(move |term| term.anti == anti && term.weight.is_none())
}

/// A sentence about the first rule that keeps a pending pod off nodes that could otherwise run it.
pub(super) fn rule(state: &ClusterState, pod: &PodState) -> Option<String> {
    let spec = &*state.specs[pod.spec];
    let is_suitable =
        |&(index, node): &(u32, &Node)| spec.accepts(index, node) && node.allocatable.covers(&spec.requests);
    let suitable =
        || (0..).zip(state.nodes.iter().map(|one| &one.node)).filter(is_suitable).map(|(_, node)| node);
    suitable().next()?;
    let bound = || {
        let all = state.pods.iter();
        all.filter_map(|other| {
            Some((&other.label, &*state.specs[other.spec], &state.nodes[other.node? as usize].node))
        })
    };
    for (name, other, node) in bound() {
        let domain = |term: &AffinityTerm, target: &PodSpec| {
            let key = &term.topology_key;
            let value = node.labels.get(key).filter(|_| term.selector.matches(&target.labels))?;
            let is_needed = suitable().any(|node| node.labels.get(key) == Some(value));
            is_needed.then(|| (selected(&term.selector), quoted(&format!("{key}={value}"))))
        };
        if let Some((pods, domain)) = required(other, true).find_map(|term| domain(term, spec)) {
            return Some(format!(
                "The required anti-affinity of the pod {name} matches {pods}, which keeps it off nodes with {domain}."
            ));
        }
        if let Some((pods, domain)) = required(spec, true).find_map(|term| domain(term, other)) {
            return Some(format!(
                "Its required anti-affinity matches {pods}, so the pod {name} keeps it off nodes with {domain}."
            ));
        }
    }
    let spreads = || spec.spread.iter().filter(|rule| rule.required);
    let mut keys =
        required(spec, false).map(|term| &term.topology_key).chain(spreads().map(|rule| &rule.topology_key));
    if let Some(key) = keys.find(|key| suitable().all(|node| node.labels.get(key).is_none())) {
        return Some(format!(
            "Its topologyKey is {}, but no node that could run it has that label.",
            quoted(key)
        ));
    }
    let matching = |selector: &Selector| bound().find(|(_, other, _)| selector.matches(&other.labels));
    let of_affinity = required(spec, false).find_map(|term| {
        let (pods, key) = (selected(&term.selector), quoted(&term.topology_key));
        match matching(&term.selector) {
            Some((name, ..)) => {
                Some(format!("Its required affinity limits it to the same {key} as {pods}, such as {name}."))
            }
            // The first pod of a group that wants to be together may go anywhere.
            None if term.selector.matches(&spec.labels) => None,
            None => Some(format!(
                "Its required affinity needs {pods}, but none is running in the namespaces that it covers."
            )),
        }
    });
    of_affinity.or_else(|| {
        let (rule, (name, ..)) = spreads().find_map(|rule| Some((rule, matching(&rule.selector)?)))?;
        Some(format!(
            "It has to be spread across {} with a maxSkew of {}, counting {}, such as {name}.",
            quoted(&rule.topology_key),
            rule.max_skew,
            selected(&rule.selector)
        ))
    })
}

/// Describes the pods that a selector matches, as in `pods with the label app=web`.
fn selected(selector: &Selector) -> String {
    let written = |Requirement { key, operator, values }: &Requirement| match (operator, &values[..]) {
        (Operator::In, [value]) => format!("{key}={value}"),
        (Operator::In, _) => format!("{key} in ({})", values.join(",")),
        (Operator::NotIn, _) => format!("{key} notin ({})", values.join(",")),
        (Operator::DoesNotExist, _) => format!("!{key}"),
        _ => key.to_string(),
    };
    // A selector also has the model's own requirements, whose keys aren't valid labels.
    let labels = selector.0.iter().filter(|rule| *rule.key != *NAMESPACE && !rule.key.contains(' '));
    match &labels.map(written).collect::<Vec<_>>()[..] {
        [] => "pods with any labels".to_owned(),
        [only] => format!("pods with the label {}", quoted(only)),
        all => format!("pods with the labels {}", quoted(&all.join(","))),
    }
}
