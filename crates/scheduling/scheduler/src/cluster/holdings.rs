//! Tracks what running jobs use besides CPUs, GPUs and memory: generic resources (GRES), licenses, usage under QOS and
//! association limits, and the running tasks of each job array.

use std::collections::BTreeMap;
use std::sync::OnceLock;

use switchyard_model::{JobId, NamedResources, NodeId, Placement, Shape, SimTime};

use super::pods::pod_shares;
use super::{Cluster, Rules};
use crate::limits::{Cap, Excess, Measure, Used, whole_secs};

/// The usage of a set of jobs that counts toward limits, licenses, job array throttles and generic resources (GRES).
#[derive(Clone, Debug, Default)]
pub(crate) struct Holdings {
    /// The usage counted against each group limit, keyed by the ID in `Cap::sum`.
    sums: BTreeMap<u32, u64>,
    /// For the group limits that count a shared node once, how many jobs are on each node.
    nodes: BTreeMap<u32, BTreeMap<NodeId, u32>>,
    /// For each limit on resource-minutes, the resource-seconds that running jobs have left. It is computed on demand,
    /// at most once per scheduling pass.
    time_left: OnceLock<BTreeMap<u32, u64>>,
    /// The licenses in use, by kind.
    licenses: BTreeMap<usize, u32>,
    /// Running tasks, by array.
    tasks: BTreeMap<JobId, u32>,
    named: BTreeMap<NodeId, NamedResources>,
}

impl Holdings {
    /// Adds the usage of a job that starts.
    pub(crate) fn take(&mut self, rules: &Rules, shape: Shape, placement: &Placement) {
        self.change_named(rules, shape, placement, NamedResources::add_all);
        if !rules.caps.is_empty() {
            let used = used(placement);
            for (cap, number) in rules.caps.iter().filter_map(|cap| Some((cap, cap.sum?))) {
                if cap.measure == Measure::DistinctNodes {
                    let nodes = self.nodes.entry(number).or_default();
                    placement.nodes().for_each(|node| *nodes.entry(node).or_default() += 1);
                } else {
                    let sum = self.sums.entry(number).or_default();
                    *sum = sum.saturating_add(cap.charge(&used));
                }
            }
        }
        for need in &rules.licenses {
            *self.licenses.entry(need.kind).or_default() += need.count;
        }
        if let Some(array) = rules.array {
            *self.tasks.entry(array.array).or_default() += 1;
        }
    }

    /// Removes the usage of a job that ends.
    pub(crate) fn give_back(&mut self, rules: &Rules, shape: Shape, placement: &Placement) {
        self.change_named(rules, shape, placement, NamedResources::remove_all);
        if !rules.caps.is_empty() {
            let used = used(placement);
            for (cap, number) in rules.caps.iter().filter_map(|cap| Some((cap, cap.sum?))) {
                if let Some(nodes) = self.nodes.get_mut(&number) {
                    for node in placement.nodes() {
                        if let Some(jobs @ 2..) = nodes.remove(&node) {
                            nodes.insert(node, jobs - 1);
                        }
                    }
                } else {
                    let sum = self.sums.entry(number).or_default();
                    *sum = sum.saturating_sub(cap.charge(&used));
                }
            }
        }
        for need in &rules.licenses {
            let held = self.licenses.entry(need.kind).or_default();
            *held = held.saturating_sub(need.count);
        }
        if let Some(array) = rules.array {
            let running = self.tasks.entry(array.array).or_default();
            *running = running.saturating_sub(1);
            if *running == 0 {
                self.tasks.remove(&array.array);
            }
        }
    }

    fn change_named(
        &mut self,
        rules: &Rules,
        shape: Shape,
        placement: &Placement,
        change: fn(&mut NamedResources, &NamedResources),
    ) {
        if let Some(needs) = &rules.named {
            for pod in pod_shares(shape, placement).iter() {
                change(self.named.entry(pod.node).or_default(), &needs.resources);
            }
        }
    }

    pub(crate) fn named(&self, node: NodeId) -> NamedResources {
        self.named.get(&node).cloned().unwrap_or_default()
    }

    fn sum(&self, sum: u32) -> u64 {
        self.sums.get(&sum).copied().unwrap_or(0)
    }

    /// Whether the node has a job that counts toward the group limit `sum`.
    pub(crate) fn counts(&self, sum: u32, node: NodeId) -> bool {
        self.nodes.get(&sum).is_some_and(|nodes| nodes.contains_key(&node))
    }

    /// Checks a job's request against the limit `cap`, and returns the excess, if any. Usage includes the cluster's
    /// running jobs and the jobs in `self`, which the current scheduling pass has started.
    pub(crate) fn exceeded(
        &self,
        cluster: &Cluster,
        now: SimTime,
        cap: &Cap,
        asked: &Used<'_>,
    ) -> Option<Excess> {
        let (held, charge) = (cluster.held(), cap.charge(asked));
        let Some(sum) = cap.sum else { return cap.exceeded(0, charge) };
        if cap.measure == Measure::DistinctNodes {
            let added =
                self.nodes.get(&sum).into_iter().flatten().filter(|(node, _)| !held.counts(sum, **node));
            let used = (held.nodes.get(&sum).map_or(0, BTreeMap::len) + added.count()) as u64;
            let is_new = |node: &NodeId| !held.counts(sum, *node) && !self.counts(sum, *node);
            // Before the job is placed, assume the best case: it reuses the nodes that already count toward the limit.
            let new = (asked.node_ids().filter(is_new).count() as u64).max(charge.saturating_sub(used));
            return cap.exceeded(used, new);
        }
        let running = match cap.length {
            Some(_) => self.time_left.get_or_init(|| time_left(cluster, now)).get(&sum).copied().unwrap_or(0),
            None => held.sum(sum),
        };
        cap.exceeded(running.saturating_add(self.sum(sum)), charge)
    }

    pub(crate) fn licenses(&self, kind: usize) -> u32 {
        self.licenses.get(&kind).copied().unwrap_or(0)
    }

    pub(crate) fn tasks(&self, array: JobId) -> u32 {
        self.tasks.get(&array).copied().unwrap_or(0)
    }
}

/// The total resources and node count of `placement`, for checking limits.
pub(crate) fn used(placement: &Placement) -> Used<'_> {
    let nodes = u32::try_from(placement.0.len()).unwrap_or(u32::MAX);
    Used { amount: placement.total(), nodes, placement: Some(placement) }
}

/// For each limit on resource-minutes, the amounts of the running jobs times the seconds that they have left.
fn time_left(cluster: &Cluster, now: SimTime) -> BTreeMap<u32, u64> {
    let mut sums = BTreeMap::<u32, u64>::new();
    for job in cluster.running() {
        let caps = job.rules.iter().flat_map(|rules| &rules.caps).filter(|cap| cap.length.is_some());
        for (cap, number) in caps.filter_map(|cap| Some((cap, cap.sum?))) {
            let left =
                cap.amount(&used(&job.placement)).saturating_mul(whole_secs(job.expected_end.since(now)));
            let sum = sums.entry(number).or_default();
            *sum = sum.saturating_add(left);
        }
    }
    sums
}
