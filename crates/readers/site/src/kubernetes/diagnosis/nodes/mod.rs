//! Why no node would take a pod, even after all jobs have ended.

mod reported;
mod rollout;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_format::shown;
use switchyard_kube::{
    CLAIM_PREFIX, Effect, HOST_PORT_PREFIX, NODE_NAME, Node, Operator, Requirement, Selector,
};
use switchyard_model::{CollectTree, NamedResources, SharedSort};

use super::{Diagnosis, autoscaling};
use crate::kubernetes::events::EventLog;
use crate::kubernetes::quotas::shown_amount;
use crate::kubernetes::resources::is_accelerator;
use crate::kubernetes::{Caveat, ListedNode, ListedPod};
use crate::parse::first_of;

/// How many problems, nodes or values are named.
const NAMED: usize = 3;

/// What requires a label of a node.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Subject {
    Affinity,
    NodeSelector,
    /// The volume of the claim with this name.
    Volume(String),
}

/// What rules out a node for a pod.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Problem {
    NotReady,
    Cordoned,
    /// The taint, and whether it is named after a resource that the pod requests.
    Taint(String, bool),
    /// What requires a label, the requirement, and the label's key.
    Label(Subject, String, Arc<str>),
    /// A resource that the node would have enough of if all its devices were healthy.
    Unhealthy(String),
    /// A resource and the pod's request.
    TooSmall(String, u64),
    /// A resource that services leave too little of.
    Held(String),
}

/// A node with what its services, which never end, hold.
struct Candidate<'a> {
    listed: &'a ListedNode,
    allocatable: NamedResources,
    services: Vec<(&'a ListedPod, NamedResources)>,
    /// Its pods about which the cluster reports a problem.
    troubled: Vec<&'a ListedPod>,
    /// What no pod holds right now.
    free: NamedResources,
}

/// Gives each pending pod that no node would take the reasons for that.
pub(in crate::kubernetes) fn find_misfits(
    nodes: &BTreeMap<Arc<str>, ListedNode>,
    pods: &mut [ListedPod],
    events: &EventLog,
) {
    let candidate = |listed| Candidate {
        listed,
        allocatable: allocatable(listed),
        services: Vec::new(),
        troubled: Vec::new(),
        free: allocatable(listed),
    };
    let mut candidates: BTreeMap<&str, Candidate<'_>> =
        nodes.iter().map(|(name, listed)| (&**name, candidate(listed))).collect_tree();
    let (pending, bound): (Vec<_>, Vec<_>) =
        pods.iter_mut().filter(|pod| pod.is_live()).partition(|pod| pod.is_pending());
    for pod in &bound {
        let Some(node) = candidates.get_mut(&*pod.node) else { continue };
        let held = requests(pod);
        node.free.remove_all(&held);
        if pod.diagnosis.startup_problem.is_some() || pod.diagnosis.warning.is_some() {
            node.troubled.push(pod);
        }
        if pod.is_service && pod.deadline_secs.is_none() && !pod.is_terminating {
            node.services.push((pod, held));
        }
    }
    let candidates: Vec<Candidate<'_>> = candidates.into_values().collect();
    let mut known: BTreeMap<String, Diagnosis> = BTreeMap::new();
    for pod in pending.into_iter().filter(|_| !candidates.is_empty()) {
        let (spec, own) = (&pod.spec, &pod.diagnosis);
        let rules = (&spec.node_selector, &spec.required_nodes, &spec.tolerations, &pod.volume_affinity);
        let key = format!(
            "{:?}",
            (rules, spec.requests, &pod.named, pod.is_uncreated(), own.may_get_node, own.warning.is_some())
        );
        let found = known.entry(key).or_insert_with(|| diagnose(pod, &candidates, events)).clone();
        let Diagnosis { misfit, is_misfit_by_rules, idle_nodes, node_warning, may_get_node, .. } = found;
        if misfit.is_some() && may_get_node == Some(true) {
            let sentence = if own.may_get_node.is_some() {
                "The dump doesn't say when the new node will be ready."
            } else {
                "If a node pool has scaled to zero, the autoscaler may add a node. Otherwise, add one, or check the device plugin."
            };
            pod.caveats.push(Caveat::obstacle(sentence.to_owned(), None));
        }
        let stuck_rollout = rollout::stuck_rollout(pod, &candidates).map(Arc::from);
        pod.diagnosis = Diagnosis {
            misfit,
            is_misfit_by_rules,
            idle_nodes,
            node_warning,
            may_get_node,
            stuck_rollout,
            ..std::mem::take(&mut pod.diagnosis)
        };
    }
}

/// The findings that all pods with the same requests and rules share.
fn diagnose(pod: &ListedPod, all: &[Candidate<'_>], events: &EventLog) -> Diagnosis {
    let mut found = Diagnosis {
        may_get_node: pod.diagnosis.may_get_node,
        node_warning: reported::node_warning(pod, all, events).map(Arc::from),
        ..Diagnosis::default()
    };
    if let Some((resource, _)) =
        pod.named.iter().find(|(name, _)| all.iter().all(|node| node.allocatable.get(name) == 0))
    {
        let nodes = || all.iter().map(|node| &node.listed.node);
        let has_hardware = all.iter().any(|node| node.should_offer(resource));
        let can_grow =
            nodes().any(|node| autoscaling::manages(node) || autoscaling::is_in_managed_cluster(node));
        if can_grow && !has_hardware && is_accelerator(resource) && found.node_warning.is_none() {
            found.may_get_node.get_or_insert(true);
        }
        let is_explained = found.node_warning.is_some()
            || !has_hardware && (found.may_get_node.is_some() || pod.diagnosis.warning.is_some());
        found.misfit = Some(not_offered(resource, all, is_explained).into());
    } else if let Some((misfit, is_by_rules)) = misfit(pod, all) {
        (found.misfit, found.is_misfit_by_rules) = (Some(misfit.into()), is_by_rules);
    } else {
        found.idle_nodes = idle_nodes(pod, all).map(Arc::from);
    }
    found
}

impl Candidate<'_> {
    /// Whether it has or once had this resource, or seems to have some accelerator if that is one.
    fn should_offer(&self, resource: &str) -> bool {
        let ListedNode { node, exhausted, .. } = self.listed;
        self.allocatable.get(resource) > 0
            || exhausted.iter().any(|name| name == resource)
            || is_accelerator(resource)
                && (node.allocatable.gpus > 0 || autoscaling::seems_to_have_gpus(node))
    }

    /// What would be free if all its devices were healthy.
    fn free_if_healthy(&self) -> NamedResources {
        let mut free = self.free.clone();
        free.add_all(&self.listed.unhealthy);
        free
    }
}

fn allocatable(listed: &ListedNode) -> NamedResources {
    let mut all = listed.named.clone();
    all.add("cpu", listed.node.allocatable.cpu_milli);
    all.add("memory", listed.node.allocatable.memory_bytes);
    all.add("pods", listed.node.max_pods.into());
    all
}

fn requests(pod: &ListedPod) -> NamedResources {
    let mut all = pod.named.clone();
    all.add("cpu", pod.spec.requests.cpu_milli);
    all.add("memory", pod.spec.requests.memory_bytes);
    all.add("pods", 1);
    all
}

/// Explains why no node would take the pod. Also returns whether the explanation names a taint or a selector.
fn misfit(pod: &ListedPod, all: &[Candidate<'_>]) -> Option<(String, bool)> {
    let (mut nodes, mut sentences): (Vec<&Candidate<'_>>, _) = (all.iter().collect(), Vec::new());

    // The nodes without its accelerator aren't worth explaining.
    if let Some((resource, _)) = pod.named.iter().find(|(name, _)| is_accelerator(name)) {
        nodes.retain(|node| node.allocatable.get(resource) > 0 || node.listed.unhealthy.get(resource) > 0);
        if nodes.len() < all.len() {
            let verb = if nodes.len() == 1 { "has" } else { "have" };
            sentences.push(format!("Only {} {verb} {}.", names(&nodes), resource_name(resource)));
        }
    }
    // Each problem has its nodes, and the fewest problems that any of them has.
    let mut problems: BTreeMap<Problem, (usize, Vec<&Candidate<'_>>)> = BTreeMap::new();
    let wanted = requests(pod);
    for node in nodes {
        let own = problems_of(pod, &wanted, node);
        if own.is_empty() {
            return None;
        }
        for problem in &own {
            let (fewest, nodes) = problems.entry(problem.clone()).or_insert((usize::MAX, Vec::new()));
            *fewest = own.len().min(*fewest);
            nodes.push(node);
        }
    }
    let mut problems: Vec<_> = problems.into_iter().collect();
    problems.shared_sort_by_key(|(_, (fewest, _))| *fewest);
    sentences.extend(problems.iter().take(NAMED).map(|(problem, (_, nodes))| problem.sentence(pod, nodes)));
    let is_rule = |problem: &Problem| match problem {
        Problem::Label(subject, ..) => !matches!(subject, Subject::Volume(_)),
        problem => matches!(problem, Problem::Taint(..)),
    };
    Some((sentences.join(" "), problems.iter().take(NAMED).any(|(problem, _)| is_rule(problem))))
}

/// Names the first thing that keeps a pod off nodes with free accelerators, unless the pod asked for other nodes itself.
fn idle_nodes(pod: &ListedPod, all: &[Candidate<'_>]) -> Option<String> {
    let (device, _) = pod.named.iter().find(|(name, _)| is_accelerator(name))?;
    let wanted = requests(pod);
    let is_selected = |node: &&Candidate<'_>| {
        mismatch(Subject::NodeSelector, std::slice::from_ref(&pod.spec.node_selector), &node.listed.node)
            .is_none()
    };
    let mut problems = all
        .iter()
        .filter(|node| node.free_if_healthy().covers(&wanted))
        .filter(is_selected)
        .filter_map(|node| {
            let mut own = problems_of(pod, &wanted, node);
            own.extend(
                (node.free.get(device) < wanted.get(device)).then(|| Problem::Unhealthy(device.to_string())),
            );
            let is_own_choice = |problem: &Problem| matches!(problem, Problem::Label(Subject::Affinity, ..));
            Some((own.first().filter(|_| !own.iter().any(is_own_choice))?.clone(), node))
        });
    let (first, node) = problems.next()?;
    let others = problems.filter(|(problem, _)| *problem == first).map(|(_, node)| node);
    let nodes: Vec<&Candidate<'_>> = std::iter::once(node).chain(others).collect();
    let lead = match first {
        Problem::Unhealthy(_) => "It would fit if all devices were healthy.",
        _ => "There is room on nodes that it can't use.",
    };
    Some(format!("{lead} {}", first.sentence(pod, &nodes)))
}

/// Explains that no node offers a resource. With `is_explained`, the cluster has said why, so our guess is left out.
fn not_offered(resource: &str, nodes: &[Candidate<'_>], is_explained: bool) -> String {
    let lead = format!("No node offers {}.", resource_name(resource));
    let unhealthy: Vec<&Candidate<'_>> =
        nodes.iter().filter(|node| node.listed.exhausted.iter().any(|name| name == resource)).collect();
    let offered = nodes.iter().flat_map(|node| node.allocatable.iter()).map(|(name, _)| name);
    let others: BTreeSet<String> =
        offered.filter(|name| is_accelerator(name)).map(|name| resource_name(name)).collect_tree();
    let others: Vec<String> = others.into_iter().collect();
    let hint = if resource.starts_with(CLAIM_PREFIX) {
        " No ResourceSlice in the dump has a device of that class, so check that its DRA driver is running and has found the devices.".to_owned()
    } else if !resource.contains('/') || is_explained && others.is_empty() && unhealthy.is_empty() {
        String::new()
    } else if !others.is_empty()
        && unhealthy.iter().all(|node| node.listed.unhealthy.get(resource) == 0)
        && (is_accelerator(resource) || resource.to_lowercase().contains("gpu"))
    {
        format!(" The nodes have {} instead, so check the resource's name.", first_of(&others, 2 * NAMED))
    } else if unhealthy.is_empty() {
        " Its device plugin may be missing or broken.".to_owned()
    } else {
        format!(
            " It is listed with 0 allocatable on {}, so its device plugin is down or the devices are unhealthy.",
            names(&unhealthy)
        )
    };
    lead + &hint
}

fn problems_of(pod: &ListedPod, wanted: &NamedResources, candidate: &Candidate<'_>) -> Vec<Problem> {
    let (ListedNode { node, is_ready, is_cordoned, .. }, spec) = (candidate.listed, &pod.spec);
    let mut found = Vec::new();
    found.extend((!is_ready).then_some(Problem::NotReady));
    found.extend(is_cordoned.then_some(Problem::Cordoned));
    for taint in
        node.taints.iter().filter(|taint| taint.effect != Effect::PreferNoSchedule && !spec.tolerates(taint))
    {
        let value = if taint.value.is_empty() { String::new() } else { format!("={}", shown(&taint.value)) };
        let name = format!("{}{value}:{:?}", shown(&taint.key), taint.effect);
        found.push(Problem::Taint(name, wanted.get(&taint.key) > 0));
    }
    found.extend(mismatch(Subject::NodeSelector, std::slice::from_ref(&spec.node_selector), node));
    let of_volume = pod
        .volume_affinity
        .iter()
        .find_map(|(claim, terms)| mismatch(Subject::Volume(shown(claim)), terms, node));
    found.extend(of_volume.or_else(|| mismatch(Subject::Affinity, &spec.required_nodes, node)));
    for (resource, amount) in wanted.iter() {
        let held = candidate.services.iter().map(|(_, own)| own.get(resource)).fold(0, u64::saturating_add);
        let healthy = candidate.allocatable.get(resource);
        let capacity = healthy.saturating_add(candidate.listed.unhealthy.get(resource));
        if amount > capacity {
            found.push(Problem::TooSmall(resource.to_string(), amount));
            continue;
        }
        let is_held = amount > capacity.saturating_sub(held);
        if amount > healthy || !is_held && amount > healthy.saturating_sub(held) {
            found.push(Problem::Unhealthy(resource.to_string()));
        }
        found.extend(is_held.then(|| Problem::Held(resource.to_string())));
    }
    found
}

fn label<'a>(node: &'a Node, key: &str) -> Option<&'a str> {
    if key == NODE_NAME { Some(&node.name) } else { node.labels.get(key) }
}

/// Why the node matches none of the terms. `None` if it matches one, or there are none.
fn mismatch(subject: Subject, terms: &[Selector], node: &Node) -> Option<Problem> {
    let failed = terms.iter().map(|term| term.0.iter().find(|rule| !rule.holds(label(node, &rule.key))));
    let failed: Vec<&Requirement> = failed.collect::<Option<_>>()?;
    let rules: Vec<String> = failed.iter().take(NAMED).map(|rule| requirement(rule)).collect();
    Some(Problem::Label(subject, rules.join(" or "), Arc::clone(&failed.first()?.key)))
}

/// A requirement in the syntax of `kubectl --selector`.
fn requirement(rule: &Requirement) -> String {
    let (key, values) = (shown(&rule.key), shown(&rule.values.join(",")));
    match rule.operator {
        Operator::In if rule.values.len() == 1 => format!("{key}={values}"),
        Operator::In => format!("{key} in ({values})"),
        Operator::NotIn => format!("{key} notin ({values})"),
        Operator::Exists => format!("the label {key}"),
        Operator::DoesNotExist => format!("!{key}"),
        Operator::Gt => format!("{key}>{values}"),
        Operator::Lt => format!("{key}<{values}"),
    }
}

fn resource_name(resource: &str) -> String {
    let port = resource.strip_prefix(HOST_PORT_PREFIX).and_then(|port| port.split_once('-'));
    match (resource.strip_prefix(CLAIM_PREFIX), port) {
        (Some(class), _) => format!("{} devices", shown(class)),
        (_, Some((protocol, number))) => format!("hostPort {number}/{}", protocol.to_ascii_uppercase()),
        _ => shown(resource),
    }
}

/// `node a`, or `nodes a, b, c and 2 more`.
fn names(nodes: &[&Candidate<'_>]) -> String {
    let names: Vec<String> = nodes.iter().map(|node| shown(&node.listed.node.name)).collect();
    match &names[..] {
        [only] => format!("node {only}"),
        [others @ .., last] if others.len() < NAMED => format!("nodes {} and {last}", others.join(", ")),
        _ => format!("nodes {}", first_of(&names, NAMED)),
    }
}

impl Problem {
    fn sentence(&self, pod: &ListedPod, nodes: &[&Candidate<'_>]) -> String {
        let names = names(nodes);
        let (is, has) = if nodes.len() == 1 { ("is", "has") } else { ("are", "have") };
        match self {
            Problem::NotReady => format!("N{} {is} NotReady.", &names[1..]),
            Problem::Cordoned => format!("N{} {is} cordoned.", &names[1..]),
            Problem::Taint(taint, is_for_resource) => {
                let mut text = format!("It doesn't tolerate the taint {taint} on {names}.");
                if *is_for_resource && pod.is_uncreated() {
                    text += " Clusters with the ExtendedResourceToleration admission controller, such as GKE, add that \
                             toleration when they create the pod.";
                }
                text
            }
            Problem::Label(Subject::NodeSelector, _, key) if **key == *NODE_NAME => {
                format!("Its nodeName rules out {names}.")
            }
            Problem::Label(subject, rule, key) => {
                let values: BTreeSet<String> =
                    nodes.iter().filter_map(|node| label(&node.listed.node, key)).map(shown).collect_tree();
                let found = match &values.into_iter().collect::<Vec<_>>()[..] {
                    [] => "no such label".to_owned(),
                    [value] => format!("the label {}={value}", shown(key)),
                    values => format!("other values for that label ({})", first_of(values, NAMED)),
                };
                let subject = match subject {
                    Subject::Affinity => "Its node affinity",
                    Subject::NodeSelector => "Its nodeSelector",
                    Subject::Volume(claim) => &format!("The volume of its PersistentVolumeClaim {claim}"),
                };
                // A value that only repeats the node's name explains nothing.
                if **key == *NODE_NAME
                    || nodes.iter().all(|node| label(&node.listed.node, key) == Some(&*node.listed.node.name))
                {
                    format!("{subject} requires {rule}, which rules out {names}.")
                } else {
                    format!("{subject} requires {rule}, but {names} {has} {found}.")
                }
            }
            Problem::Unhealthy(resource) => {
                let sum = |of: fn(&ListedNode) -> &NamedResources| {
                    nodes.iter().map(|node| of(node.listed).get(resource)).fold(0, u64::saturating_add)
                };
                let (healthy, unhealthy) = (sum(|node| &node.named), sum(|node| &node.unhealthy));
                format!(
                    "N{} {has} a capacity of {} {} but only {healthy} allocatable, so {unhealthy} {} unhealthy. Check the device plugin's log.",
                    &names[1..],
                    healthy.saturating_add(unhealthy),
                    resource_name(resource),
                    if unhealthy == 1 { "is" } else { "are" }
                )
            }
            Problem::TooSmall(resource, wanted) => {
                let most = nodes.iter().map(|node| node.allocatable.get(resource)).max().unwrap_or(0);
                let [wanted, most] = [*wanted, most].map(|amount| shown_amount(resource, amount));
                format!(
                    "It requests {wanted} {}, but {names} {has} at most {most} allocatable.",
                    resource_name(resource)
                )
            }
            Problem::Held(resource) => {
                let services = nodes.iter().flat_map(|node| &node.services);
                let largest = services
                    .max_by_key(|(_, own)| own.get(resource))
                    .map(|(pod, _)| shown(&pod.label()))
                    .unwrap_or_default();
                format!(
                    "Pods that run indefinitely, such as {largest}, hold the {} that it needs on {names}.",
                    resource_name(resource)
                )
            }
        }
    }
}
