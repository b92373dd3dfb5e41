//! Quotes the reasons why nodes are out of service.

use std::collections::BTreeMap;

use switchyard_model::{JobSpec, Node, SharedSort};
use switchyard_site::slurm_conf::expand_hosts;
use switchyard_site::snapshot::NodeOutage;

use super::requested_partitions;
use crate::LiveCluster;
use crate::words::{counted, grouped};

/// How many different reasons are quoted.
const REASONS: usize = 5;
/// How many nodes are named for each reason.
const NAMES: usize = 3;
/// A reason is truncated to this many characters.
const SHOWN_CHARS: usize = 200;

impl LiveCluster {
    /// The nodes of a Slurm cluster that are out of service.
    pub fn outages(&self) -> impl Iterator<Item = (&Node, &NodeOutage)> {
        let all = self.slurm.iter().flat_map(|files| &files.background.outages);
        all.filter_map(|outage| Some((self.fleet.node(outage.node)?, outage)))
    }
}

/// Describes all the outages that have a reason.
pub(crate) fn with_reasons(live: &LiveCluster) -> Option<String> {
    describe(live.outages().filter(|(_, outage)| outage.reason.is_some()))
}

/// Describes the outages of the nodes in a host list.
pub(super) fn of_hosts(live: &LiveCluster, list: &str) -> Option<String> {
    let names = expand_hosts(list)?;
    describe(live.outages().filter(|(node, _)| names.iter().any(|name| **name == *node.name)))
}

/// Describes the outages of the nodes that a pending job could use.
pub(super) fn of_job(live: &LiveCluster, spec: &JobSpec) -> Option<String> {
    let named = live.reported_reason(spec.id).split_once("UnavailableNodes:");
    let named = || of_hosts(live, named?.1.trim());
    if live.evidence.lacks_nodes {
        return named().or_else(|| with_reasons(live));
    }
    let names = requested_partitions(live, spec);
    let partitions: Vec<_> = live.site.partitions.iter().filter(|one| names.contains(&&*one.name)).collect();
    let is_usable = |node: &Node| {
        let has = |name: &str| node.features.iter().any(|own| **own == *name);
        let is_member = partitions.is_empty()
            || partitions
                .iter()
                .any(|one| one.nodes.as_ref().is_none_or(|all| all.binary_search(&node.id).is_ok()));
        is_member && spec.terms.features.iter().all(|choice| choice.split('|').any(has))
    };
    describe(live.outages().filter(|(node, _)| is_usable(node))).or_else(named)
}

fn describe<'a>(outages: impl Iterator<Item = (&'a Node, &'a NodeOutage)>) -> Option<String> {
    let mut groups = BTreeMap::<_, Vec<&str>>::new();
    for (node, outage) in outages {
        groups.entry((outage.reason.as_deref(), outage.state)).or_default().push(&node.name);
    }
    let mut groups: Vec<_> = groups.into_iter().collect();
    groups.shared_sort_by_key(|((reason, _), names)| (reason.is_none(), usize::MAX - names.len(), names[0]));
    let mut sentences = Vec::new();
    for ((reason, state), names) in groups.iter().take(REASONS) {
        let subject = match names.len() {
            1 => format!("Node {} is", names[0]),
            count @ ..=NAMES => {
                format!("Nodes {} and {} are", names[..count - 1].join(", "), names[count - 1])
            }
            count => format!("Nodes {} and {} more are", names[..NAMES].join(", "), grouped(count - NAMES)),
        };
        let quote =
            reason.map(|reason| format!(", with the reason \"{reason:.SHOWN_CHARS$}\"")).unwrap_or_default();
        sentences.push(format!("{subject} {state}{quote}."));
    }
    if let others @ 1.. = groups.iter().skip(REASONS).map(|(_, names)| names.len()).sum::<usize>() {
        sentences.push(format!("Other reasons apply to {}.", counted(others, "more node")));
    }
    (!sentences.is_empty()).then(|| sentences.join(" "))
}
