//! Finds the simulated nodes that a recorded event or reservation takes away.

use std::collections::BTreeMap;

use switchyard_format::counted;
use switchyard_model::{Fleet, NodeId, SharedSort, SimTime};
use switchyard_traces::downtime::{Downtime, Period, Table};

use super::Skipped;

pub(super) struct NodeMap<'a> {
    fleet: &'a Fleet,
    by_name: BTreeMap<&'a str, NodeId>,
    /// If the names are matched to stand-ins, how many nodes the real cluster had at least.
    real_nodes: Option<usize>,
    /// Whether the simulated nodes' names are made up.
    is_derived: bool,
    /// The CPUs of the real cluster, or 0 if that is unknown.
    real_cpus: u32,
    /// For each node, when its last reservation ends, among those that didn't name their nodes.
    reserved_until: Vec<SimTime>,
}

impl<'a> NodeMap<'a> {
    pub(super) fn new(files: &[&'a Downtime], fleet: &'a Fleet, is_derived: bool) -> Self {
        let names = || files.iter().flat_map(|file| &file.periods).flat_map(|period| &period.nodes);
        let mut by_name = BTreeMap::new();
        by_name.extend(fleet.nodes().iter().map(|node| (&*node.name, node.id)));
        let is_matched = !is_derived && names().any(|name| by_name.contains_key(name.as_str()));
        // Reservations alone don't show that the real nodes had other names, because they may be another cluster's.
        let is_local = |file: &&Downtime| {
            (file.table == Table::Events || !file.cluster.is_empty()) && !file.periods.is_empty()
        };
        let mut real_nodes = None;
        if !is_matched && names().next().is_some() && (is_derived || files.iter().any(is_local)) {
            by_name.clear();
            by_name.extend(names().map(|name| (name.as_str(), NodeId(0))));
            let registered = files.iter().map(|file| file.cluster_nodes as usize).max().unwrap_or(0);
            let real = registered.max(by_name.len());
            // Each real node gets a stand-in of its own. A smaller cluster loses the same share of its nodes.
            let stand_in = |index: u64| (index * fleet.nodes().len().min(real) as u64).div_ceil(real as u64);
            let mut index = 0;
            by_name.retain(|_, node| {
                *node = NodeId(stand_in(index) as u32);
                index += 1;
                stand_in(index) > u64::from(node.0)
            });
            real_nodes = Some(real);
        }
        let real_cpus = files.iter().map(|file| file.cluster_cpus).max().unwrap_or(0);
        NodeMap {
            fleet,
            by_name,
            real_nodes,
            is_derived,
            real_cpus,
            reserved_until: vec![SimTime::ZERO; fleet.nodes().len()],
        }
    }

    /// The nodes of a period, in order. Call it for the periods of a file in the order of their starts.
    pub(super) fn of(
        &mut self,
        period: &Period,
        window: (SimTime, SimTime),
        skipped: &mut Skipped,
    ) -> Vec<NodeId> {
        if period.nodes.is_empty() {
            skipped.add("no NodeNames column, so nodes with as many CPUs are reserved instead", period);
            return self.with_cpus(period.cpus, window);
        }
        let known = period.nodes.iter().filter_map(|name| self.by_name.get(name.as_str()));
        let mut nodes: Vec<NodeId> = known.copied().collect();
        if nodes.len() < period.nodes.len() {
            skipped.add("names nodes that the simulated cluster doesn't have; those are skipped", period);
        }
        nodes.shared_sort();
        nodes.dedup();
        // The TRES may count cores where slurm.conf counts two threads each, so half is still the whole node.
        let cpus: u64 = nodes.iter().map(|node| self.cpus(*node)).sum();
        if !period.name.is_empty() && period.cpus > 0 && 2 * u64::from(period.cpus) < cpus {
            skipped.add("reserves only some cores; rounded up to whole nodes", period);
            nodes.truncate((nodes.len() as u64 * u64::from(period.cpus)).div_ceil(cpus) as usize);
        }
        nodes
    }

    fn cpus(&self, node: NodeId) -> u64 {
        self.fleet.node(node).map_or(0, |node| node.capacity.cpus.into())
    }

    /// The first nodes that have this many CPUs, or the same share of a smaller cluster, and aren't reserved already.
    fn with_cpus(&mut self, cpus: u32, (start, end): (SimTime, SimTime)) -> Vec<NodeId> {
        let all = self.fleet.capacity().cpus;
        let mut missing = (u64::from(cpus) * u64::from(all)).div_ceil(self.real_cpus.max(all).max(1).into());
        let mut nodes = Vec::new();
        for (node, until) in self.fleet.nodes().iter().zip(&mut self.reserved_until) {
            if missing > 0 && *until <= start {
                missing = missing.saturating_sub(node.capacity.cpus.into());
                *until = end;
                nodes.push(node.id);
            }
        }
        nodes
    }

    /// A note for the user if simulated nodes stand in for real ones with other names.
    pub(super) fn note(&self) -> Option<String> {
        let (real, own) = (self.real_nodes?, self.fleet.nodes().len());
        let amount = if real > own {
            format!("the same share of its {} (the real cluster had at least {real})", counted(own, "node"))
        } else {
            "the same number of nodes".to_owned()
        };
        let remedy = if self.is_derived {
            "For the exact nodes, use the site's slurm.conf."
        } else {
            "Check that the files are from this cluster."
        };
        Some(format!(
            "The node names in the events and reservations don't match the simulated cluster, so it loses {amount}. \
             {remedy}"
        ))
    }
}
