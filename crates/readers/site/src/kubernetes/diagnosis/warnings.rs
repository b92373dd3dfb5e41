//! Quotes what the cluster itself reports about a pod, its owner or a node. Any reason counts, even one that we don't know.

use switchyard_format::shown;

use super::autoscaling;
use crate::kubernetes::ListedPod;
use crate::kubernetes::events::{Event, EventLog, Origin, quotation};

/// How many other causes of the same failure are quoted after the first.
const MORE_CAUSES: usize = 4;

/// The best warning to quote. The scheduler's messages are left out, because the forecast compares those with its model.
fn most_informative<'a>(events: impl Iterator<Item = &'a Event>) -> Option<&'a Event> {
    events
        .filter(|event| event.is_warning && event.origin != Origin::Scheduler)
        .max_by_key(|event| event.informativeness())
}

fn about_other(event: &Event) -> String {
    format!("For {} {}, Kubernetes reports {}.", shown(&event.kind), shown(&event.subject.1), event.quoted())
}

/// The pod's own warning, or that of one of its resource claims. Events are history once it is ready.
pub(super) fn of_pod(pod: &ListedPod, events: &EventLog) -> Option<String> {
    let is_current = |event: &&Event| match event.origin {
        Origin::Condition => true,
        Origin::Autoscaler => false,
        _ => !pod.is_ready || pod.is_terminating,
    };
    let all = || events.about("Pod", (&pod.namespace, &pod.name), pod.created).filter(is_current);
    let of_claims = pod
        .claims
        .iter()
        .flat_map(|claim| events.about("ResourceClaim", (&pod.namespace, &claim.name), pod.created));
    let own = most_informative(all()).map(|event| match pod.queue_manager {
        Some(scheduler @ ("KAI" | "Volcano")) if event.is_binding_failure && pod.node.is_empty() => {
            format!("{scheduler} failed to bind the pod to its node, and reports {}.", event.quoted())
        }
        _ => {
            let mut quotes = vec![event.quoted()];
            quotes.extend(
                all()
                    .filter(|other| other.complements(event))
                    .take(MORE_CAUSES)
                    .map(|other| quotation(&other.message)),
            );
            format!("Kubernetes reports {}.", quotes.join(" and "))
        }
    });
    own.or_else(|| most_informative(of_claims.filter(is_current)).map(about_other))
}

pub(super) fn of_autoscaler(pod: &ListedPod, events: &EventLog) -> Option<String> {
    let latest = autoscaling::decision(pod, events)?;
    // After a failure, the autoscaler only repeats that it is backing off.
    let all = events.about("Pod", (&pod.namespace, &pod.name), pod.created);
    let failure =
        most_informative(all.filter(|event| event.origin == Origin::Autoscaler && !latest.announces_node()));
    let verb = if latest.announces_node() { "is" } else { "isn't" };
    Some(format!(
        "The autoscaler {verb} adding a node for it, and reports {}.",
        failure.unwrap_or(latest).quoted()
    ))
}

/// The warning of the pod's controller, or of the Deployment above that.
pub(super) fn of_owner(pod: &ListedPod, events: &EventLog) -> Option<String> {
    // The forecast already compares what a queue manager says about these with its model.
    if matches!(&*pod.owner.0, "Workload" | "PodGroup") {
        let jobs = pod.membership.workload_owners.iter();
        let all = jobs.flat_map(|(kind, name)| events.about(kind, (&pod.namespace, name), pod.created));
        // A queued job's conditions are false until it is admitted, and a failure to create its pods is already its reason.
        let is_new = |event: &&Event| event.origin != Origin::Condition && event.reason != "FailedCreate";
        return most_informative(all.filter(is_new)).map(about_other);
    }
    let deployment = (pod.owner.0 == "ReplicaSet").then(|| ("Deployment", pod.controller_name()));
    let owners = [(&*pod.owner.0, &*pod.owner.1)].into_iter().chain(deployment);
    let all = owners.flat_map(|(kind, name)| events.about(kind, (&pod.namespace, name), pod.created));
    // A failure to create a missing pod is already that pod's reason.
    let is_known = |event: &Event| {
        pod.is_uncreated() && (event.reason == "FailedCreate" || event.reason.starts_with("ReplicaFailure"))
    };
    most_informative(all.filter(|event| !is_known(event))).map(about_other)
}

/// The warning of one of these nodes. Each comes with whether its events count too, and not only its conditions.
pub(super) fn of_nodes<'a>(
    nodes: impl Iterator<Item = (&'a str, bool)>,
    events: &EventLog,
) -> Option<String> {
    let of_node = |(name, with_events): (&str, bool)| {
        events
            .about("Node", ("", name), None)
            .filter(move |event| with_events || event.origin == Origin::Condition)
    };
    most_informative(nodes.flat_map(of_node)).map(about_other)
}

/// What is reported about a pod that has a node, that node, or the pod's owner.
pub(super) fn of_bound_pod(pod: &ListedPod, events: &EventLog) -> Option<String> {
    let of_node = || of_nodes(std::iter::once((&*pod.node, !pod.is_ready)), events);
    of_pod(pod, events).or_else(of_node).or_else(|| of_owner(pod, events))
}
