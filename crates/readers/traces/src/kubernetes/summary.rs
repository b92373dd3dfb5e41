//! What a dump contains, in numbers.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;
use switchyard_model::NamedResources;
use switchyard_site::kubernetes::{ListedNode, ListedPod};

/// The nodes and pods of a dump.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[allow(missing_docs, reason = "the names say it")]
pub struct DumpSummary {
    pub nodes: usize,
    /// The number of nodes that are cordoned or not ready.
    pub nodes_out_of_service: usize,
    pub running: usize,
    pub pending: usize,
    pub ended: usize,
    /// The running and pending pods that are meant to run indefinitely.
    pub services: usize,
    pub gangs: usize,
    pub namespaces: usize,
    /// The nodes' allocatable resources by name, with `cpu` in millicores and `memory` in bytes.
    pub allocatable: NamedResources,
    /// The total requests of running pods, with `cpu` in millicores and `memory` in bytes.
    pub requested: NamedResources,
    /// The total requests of pending pods, with `cpu` in millicores and `memory` in bytes.
    pub waiting: NamedResources,
    /// How many pods name each scheduler.
    pub schedulers: BTreeMap<String, usize>,
}

impl DumpSummary {
    pub(super) fn of<'a>(
        nodes: impl Iterator<Item = &'a ListedNode>,
        pods: impl Iterator<Item = &'a ListedPod>,
    ) -> Self {
        let add = |sum: &mut NamedResources, amounts: switchyard_kube::Amounts, named: &NamedResources| {
            sum.add("cpu", amounts.cpu_milli);
            sum.add("memory", amounts.memory_bytes);
            sum.add_all(named);
        };
        let mut summary = DumpSummary::default();
        for listed in nodes {
            summary.nodes += 1;
            summary.nodes_out_of_service += usize::from(listed.is_cordoned || !listed.is_ready);
            add(&mut summary.allocatable, listed.node.allocatable, &listed.named);
        }
        let (mut gangs, mut namespaces) = (BTreeSet::new(), BTreeSet::new());
        for pod in pods {
            gangs.extend(&pod.group);
            namespaces.insert(&pod.namespace);
            *summary.schedulers.entry(pod.scheduler.clone()).or_default() += 1;
            if pod.ended.is_some() {
                summary.ended += 1;
                continue;
            }
            let (count, sum) = if pod.node.is_empty() {
                (&mut summary.pending, &mut summary.waiting)
            } else {
                (&mut summary.running, &mut summary.requested)
            };
            *count += 1;
            add(sum, pod.spec.requests, &pod.named);
            summary.services += usize::from(pod.is_service);
        }
        DumpSummary { gangs: gangs.len(), namespaces: namespaces.len(), ..summary }
    }
}
