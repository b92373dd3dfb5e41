//! Names what keeps the pods of a dump from starting, other than their turn in the queue.
//!
//! A *blocker* is something outside the scheduler's model that has to be fixed first, such as an unbound claim. A forecast
//! leaves such a pod out. The other findings only put into words what the simulation finds by itself.
//!
//! # What the headline quotes
//!
//! The cluster's own words come first. The headline quotes the most informative warning event or failed condition
//! of the pod or its owner, whatever its reason, and the autoscaler's latest decision. If the pod has to wait, it
//! also quotes one about a node that the pod needs, that node's driver or device plugin, or a pod that holds its
//! GPUs.

mod admission;
pub(super) mod autoscaling;
pub(super) mod cards;
mod claims;
mod nodes;
mod startup;
mod warnings;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_format::shown;
use switchyard_kube::{Effect, Toleration};
use switchyard_model::{CollectTree, SharedSort};

use super::events::Event;
use super::groups::Groups;
use super::quotas::Quota;
use super::{Assembly, Caveat, DEFAULT_SCHEDULER, Inventory, ListedNode, ListedPod};
use crate::parse::first_of;

pub(super) use admission::check_admission;
pub(super) use claims::{Storage, StorageRequest, VolumeClaim};
pub(super) use nodes::find_misfits;
pub(super) use startup::Startup;

/// What keeps a pod from starting. Each text is one or more sentences about "it".
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Diagnosis {
    /// What has to be fixed before the scheduler can consider it.
    pub blocker: Option<Arc<str>>,
    /// Why no node would take it even after all jobs have ended.
    pub misfit: Option<Arc<str>>,
    /// What keeps it off nodes whose accelerators are free, if other nodes can take it later.
    pub idle_nodes: Option<Arc<str>>,
    /// The ResourceQuota that has no room for it yet.
    pub quota_wait: Option<Arc<str>>,
    /// How much it uses of each quota, by its index in [`ClusterState::quotas`](super::ClusterState::quotas).
    pub quota_charges: Vec<(usize, u64)>,
    /// Why it isn't running although it has a node. The text follows the pod's name in a sentence.
    pub startup_problem: Option<Arc<str>>,
    /// Whether it has a node, but its phase is still Pending.
    pub is_starting: bool,
    /// What the cluster reports about it or its owner, or about its node if it has one.
    pub warning: Option<Arc<str>>,
    /// What the cluster reports about a node that it needs, or about a pod that holds its accelerators.
    pub node_warning: Option<Arc<str>>,
    /// An explanation, if the pod needs the resources of the pod that it is meant to replace.
    pub stuck_rollout: Option<Arc<str>>,
    /// Whether an autoscaler may add a node for it. `None` if nothing in the dump says.
    pub may_get_node: Option<bool>,
    /// Whether its [`misfit`](Self::misfit) names a taint or a node's labels.
    #[serde(default)]
    pub is_misfit_by_rules: bool,
    /// Whether it has resource claims whose devices can't be counted.
    #[serde(default)]
    pub has_uncounted_claims: bool,
}

impl ListedPod {
    /// Whether the API server has yet to create it.
    pub(super) const fn is_uncreated(&self) -> bool {
        self.is_from_template || self.is_manifest()
    }

    const fn is_live(&self) -> bool {
        self.ended.is_none() && !self.is_superseded
    }

    const fn is_pending(&self) -> bool {
        self.is_live() && self.node.is_empty()
    }
}

/// Lets new pods tolerate the taints that are named after their extended resources, if the cluster would. Returns whether
/// that affects any pod.
pub(super) fn add_implied_tolerations(
    nodes: &BTreeMap<Arc<str>, ListedNode>,
    pods: &mut [ListedPod],
) -> bool {
    // GKE, EKS and AKS all turn on the admission controller `ExtendedResourceToleration`.
    if !nodes.values().any(|listed| autoscaling::is_in_managed_cluster(&listed.node)) {
        return false;
    }
    let taints = nodes.values().flat_map(|listed| &listed.node.taints);
    let taints: BTreeMap<_, _> = taints
        .filter(|taint| taint.effect == Effect::NoSchedule)
        .map(|taint| (&taint.key, taint))
        .collect_tree();
    let mut is_affected = false;
    // Kueue's pods have the tolerations of their template, even if they exist.
    for pod in pods.iter_mut().filter(|pod| pod.is_uncreated() || pod.queue_manager == Some("Kueue")) {
        for (key, taint) in taints.iter().filter(|(key, _)| pod.named.get(key) > 0) {
            if !pod.spec.tolerates(taint) {
                let key = Some(Arc::clone(key));
                pod.spec.tolerations.push(Toleration { key, value: None, effect: Some(Effect::NoSchedule) });
                is_affected = true;
            }
        }
    }
    is_affected
}

/// Finds the blockers and startup problems. This comes before the inventory turns volumes into node affinity.
pub(super) fn find_blockers(
    nodes: &BTreeMap<Arc<str>, ListedNode>,
    pods: &mut [ListedPod],
    inventory: &Inventory,
    profiles: &dyn Fn(&str) -> bool,
) {
    let users = claims::users(pods);
    let has_worked = |pod: &&ListedPod| !pod.node.is_empty() || !pod.message.is_empty();
    let schedulers: BTreeSet<String> =
        pods.iter().filter(has_worked).map(|pod| pod.scheduler.clone()).collect_tree();
    // In a dump that was written by hand, running pods may have no times either.
    let has_times = pods.len() == 1 || pods.iter().any(|pod| pod.created.is_some());
    for pod in pods.iter_mut().filter(|pod| !pod.is_superseded) {
        if matches!(pod.startup, Startup::Unapplied) && !has_times {
            pod.startup = Startup::Normal;
        }
        pod.diagnosis.startup_problem = startup::problem(pod, &inventory.events).map(Arc::from);
        pod.diagnosis.is_starting = pod.startup.is_pending() && !pod.node.is_empty();
        let events = &inventory.events;
        if !pod.is_pending() {
            pod.diagnosis.warning = warnings::of_bound_pod(pod, events).map(Arc::from);
            continue;
        }
        let own = warnings::of_pod(pod, events).or_else(|| warnings::of_owner(pod, events));
        let all = own.into_iter().chain(warnings::of_autoscaler(pod, events));
        pod.diagnosis.warning = all.reduce(|first, second| format!("{first} {second}")).map(Arc::from);
        pod.diagnosis.may_get_node = autoscaling::decision(pod, events).map(Event::announces_node);
        let blocker = pod
            .rejection
            .clone()
            .or_else(|| inventory.storage.blocker(pod, &inventory.events))
            .or_else(|| inventory.devices.blocker(pod, &inventory.catalog))
            .or_else(|| cards::blocker(pod, nodes).filter(|_| pod.diagnosis.may_get_node != Some(true)));
        pod.diagnosis.blocker = blocker.map(Arc::from);
        pod.caveats.extend(inventory.storage.contention(pod, &users));
        let mut own = events.about("Pod", (&pod.namespace, &pod.name), pod.created);
        if own.any(|event| event.reason == "FailedResourceClaimCreation") {
            pod.caveats.push(Caveat::obstacle(
                "It can't be scheduled until its resource claim is created.".to_owned(),
                None,
            ));
        }
        let is_known = pod.scheduler == DEFAULT_SCHEDULER
            || schedulers.contains(&pod.scheduler)
            || profiles(&pod.scheduler);
        if !is_known && pod.queue_manager.is_none() {
            let sentence = format!(
                "Its schedulerName is {}, and nothing in the dump shows that such a scheduler is running.",
                shown(&pod.scheduler)
            );
            pod.caveats.push(Caveat::obstacle(sentence, None));
        }
    }
}

/// Checks the new pods outside all queues against their ResourceQuotas, and returns the quotas that those pods are charged to.
pub(super) fn apply_quotas(
    pods: &mut [ListedPod],
    groups: &Groups,
    assembly: Option<&Assembly>,
) -> Vec<Quota> {
    let queued: BTreeSet<usize> = assembly
        .iter()
        .flat_map(|assembly| &assembly.groups)
        .flat_map(|group| &group.pods)
        .copied()
        .collect_tree();
    let mut by_namespace: BTreeMap<String, (Vec<usize>, Vec<usize>)> = BTreeMap::new();
    for (index, pod) in pods.iter().enumerate().filter(|(_, pod)| pod.is_live()) {
        let (existing, new) = by_namespace.entry(pod.namespace.clone()).or_default();
        if !pod.is_uncreated() {
            existing.push(index);
        } else if !queued.contains(&index) && pod.gates.iter().all(|gate| gate != super::SUSPENDED) {
            new.push(index);
        }
    }
    let mut quotas = Vec::new();
    for (namespace, (existing, mut new)) in by_namespace {
        for &index in &new {
            let rejection = || groups.quota_rules(&namespace).find_map(|rule| rule.rejection(&pods[index]));
            pods[index].diagnosis.blocker =
                pods[index].diagnosis.blocker.clone().or_else(|| rejection().map(Arc::from));
        }
        new.retain(|&index| pods[index].diagnosis.blocker.is_none());
        new.shared_sort_by_key(|&index| (pods[index].created.is_none(), pods[index].created));
        // Each rule with its index in `quotas`, and the pods that use it.
        let mut rules = Vec::new();
        for rule in groups.quota_rules(&namespace) {
            if new.iter().all(|&index| rule.charge(&pods[index]) == 0) {
                continue;
            }
            let (mut sum, mut users) = (0u64, Vec::new());
            for &index in existing.iter().chain(&new) {
                let (charge, pod) = (rule.charge(&pods[index]), &mut pods[index]);
                pod.diagnosis.quota_charges.extend((charge > 0).then_some((quotas.len(), charge)));
                if charge > 0 && !pod.is_uncreated() {
                    sum = sum.saturating_add(charge);
                    users.push(pod.label());
                }
            }
            let used = rule.used.unwrap_or(sum);
            quotas.push(Quota { hard: rule.hard, used });
            rules.push((rule, used, users));
        }
        for index in new {
            let pod = &mut pods[index];
            let full =
                rules.iter().find(|(rule, used, _)| rule.charge(pod) > rule.hard.saturating_sub(*used));
            let Some((rule, used, users)) = full else {
                for (rule, used, users) in rules.iter_mut().filter(|(rule, ..)| rule.charge(pod) > 0) {
                    *used = used.saturating_add(rule.charge(pod));
                    users.push(pod.label());
                }
                continue;
            };
            let holders = match &users[..] {
                [] => "The dump doesn't have the pods that use it".to_owned(),
                _ => format!("The quota is used by {}", first_of(users, 3)),
            };
            // The quota explains the controller's failure.
            let explained = format!("exceeded quota: {},", rule.name);
            let failure = pod
                .creation_failure
                .take_if(|(message, _)| message.as_ref().is_none_or(|message| message.contains(&explained)));
            let is_reported = failure.as_ref().is_some_and(|(message, _)| message.is_some());
            let effect = if is_reported {
                "Until there is room, its controller can't create the pod, as its FailedCreate event says"
            } else if pod.owner.0.is_empty() {
                "Until there is room, the API server rejects the pod, and you have to create it again"
            } else {
                "Until there is room, its controller can't create the pod"
            };
            let sentence = format!("{} {holders}. {effect}.", rule.shortage(rule.charge(pod), *used));
            pod.caveats.retain(|caveat| failure.as_ref().is_none_or(|(_, explained)| caveat != explained));
            // Only the model of kube-scheduler waits for quotas, and only for pods that it knows.
            if assembly.is_some() || users.is_empty() {
                pod.caveats.push(Caveat::obstacle(sentence, None));
            } else {
                pod.diagnosis.quota_wait = Some(sentence.into());
            }
        }
    }
    quotas
}
