//! Explains why a pod is unschedulable, in the words of the `FailedScheduling` event.

use switchyard_model::NamedResources;

use crate::cluster::Cluster;
use crate::filter::{Filter, Rejections};
use crate::preempt::{NoRoom, Preemptor};
use crate::{CLAIM_PREFIX, HOST_PORT_PREFIX, PodSpec};

const WORDS: [(Rejections, &str); 13] = [
    (Rejections::CORDONED, "node(s) were unschedulable"),
    (Rejections::TAINT, "node(s) had untolerated taint(s)"),
    (Rejections::NODE_AFFINITY, "node(s) didn't match Pod's node affinity/selector"),
    (Rejections::VOLUME, "node(s) didn't match PersistentVolume's node affinity"),
    (Rejections::PODS, "Too many pods"),
    (Rejections::CPU, "Insufficient cpu"),
    (Rejections::MEMORY, "Insufficient memory"),
    (Rejections::GPU, "Insufficient nvidia.com/gpu"),
    (
        Rejections::SPREAD_LABEL,
        "node(s) didn't match pod topology spread constraints (missing required label)",
    ),
    (Rejections::SPREAD, "node(s) didn't match pod topology spread constraints"),
    (Rejections::AFFINITY, "node(s) didn't match pod affinity rules"),
    (Rejections::ANTI_AFFINITY, "node(s) didn't match pod anti-affinity rules"),
    (Rejections::OTHERS_ANTI_AFFINITY, "node(s) didn't satisfy existing pods anti-affinity rules"),
];

/// The scheduler's message for an unschedulable pod, or `None` if it fits somewhere.
pub(crate) fn why_not(cluster: &Cluster, preemptor: Preemptor<'_>, preemption: bool) -> Option<String> {
    let filter = Filter::new(cluster, preemptor.id, preemptor.pod);
    let without_volumes = (!preemptor.pod.volume_nodes.is_empty())
        .then(|| PodSpec { volume_nodes: Vec::new(), ..preemptor.pod.clone() });
    let without_volumes = without_volumes.as_ref().map(|pod| Filter::new(cluster, preemptor.id, pod));
    let rejected = |(place, info)| {
        let mut by = filter.reject(place, info);
        if let Some(filter) = without_volumes.as_ref().filter(|_| by == Rejections::NODE_AFFINITY) {
            // The scheduler checks volumes after the pod's own node affinity and its requests.
            let own = filter.reject(place, info);
            by = if own.meets(Rejections::NODE_AFFINITY.with(Rejections::FIT)) {
                own
            } else {
                Rejections::VOLUME
            };
        }
        (!by.is_empty()).then_some(NoRoom::Still(by))
    };
    let extended = &preemptor.pod.extended;
    let mut text = summary(&cluster.all().map(rejected).collect::<Option<Vec<_>>>()?, extended);
    if !preemption {
        return Some(text);
    }
    text.push_str(" no new claims to deallocate, preemption: ");
    if !preemptor.pod.preempts {
        return Some(text + "not eligible due to preemptionPolicy=Never.");
    }
    let mut copy = cluster.clone();
    let failures: Option<Vec<NoRoom>> =
        cluster.all().map(|(place, _)| preemptor.victims_on(&mut copy, place).err()).collect();
    Some(
        text + &failures
            .map_or_else(|| "found a potential placement for pod.".to_owned(), |all| summary(&all, extended)),
    )
}

/// Each reason with the number of nodes that give it, sorted as text.
fn summary(nodes: &[NoRoom], extended: &NamedResources) -> String {
    let mut reasons: Vec<String> = Vec::new();
    let mut add = |words: &str, gives: &dyn Fn(&NoRoom) -> bool| {
        let count = nodes.iter().filter(|node| gives(node)).count();
        if count > 0 {
            let reason = format!("{count} {words}");
            reasons.insert(reasons.partition_point(|other| *other < reason), reason);
        }
    };
    for (rejection, words) in WORDS {
        add(words, &|node| matches!(node, NoRoom::Still(by) if by.meets(rejection)));
    }
    let (mut ports, mut claims) = (Rejections::NONE, Rejections::NONE);
    let mut add_short = |words: &str, short: Rejections| {
        add(words, &|node| matches!(node, NoRoom::Still(by) if by.meets(short)));
    };
    for (index, (name, _)) in extended.iter().enumerate() {
        let short = Rejections::extended(index);
        if name.starts_with(HOST_PORT_PREFIX) {
            ports = ports.with(short);
        } else if name.starts_with(CLAIM_PREFIX) {
            claims = claims.with(short);
        } else {
            add_short(&format!("Insufficient {name}"), short);
        }
    }
    add_short("node(s) didn't have free ports for the requested pod ports", ports);
    add_short("cannot allocate all claims", claims);
    add("No preemption victims found for incoming pod", &|node| *node == NoRoom::NoVictims);
    add("Preemption is not helpful for scheduling", &|node| *node == NoRoom::NotHelpful);
    format!("0/{} nodes are available: {}.", nodes.len(), reasons.join(", "))
}
