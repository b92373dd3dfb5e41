//! Finds what restricts a ClusterQueue or cohort besides its total number of GPUs.

use super::claim::{Amount, Resource};
use super::engine::Kueue;
use crate::LimitKind;
use crate::cluster::Cluster;
use crate::tree::QueueId;

impl Kueue {
    pub(super) fn limits_beyond_gpus(&self, queue: QueueId, cluster: &Cluster) -> Vec<LimitKind> {
        let (rules, mut limits) = (&self.rules.queues[queue], Vec::new());
        // A cohort's limits show up in the potential of its members.
        for resource in
            self.rules.names.all().filter(|&resource| resource != Resource::Gpu && !rules.is_cohort)
        {
            if self.restricts(queue, resource, cluster) {
                limits.push(LimitKind::Resource(self.rules.names.name(resource).into()));
            }
        }
        if !rules.is_cohort && self.depends_on_flavors(queue, cluster) {
            limits.push(LimitKind::Flavors);
        }
        let keeps_quota =
            rules.limits.iter().any(|limit| limit.lending < self.ledger.bounds(queue, limit.key).quota);
        // If there is only one other queue, its own limit already leaves out what this one keeps.
        if keeps_quota && self.rules.leaves[self.rules.roots[queue]].len() > 2 {
            limits.push(LimitKind::Lending);
        }
        limits
    }

    /// Whether a ClusterQueue may use less of a resource than the cluster has.
    fn restricts(&self, queue: QueueId, resource: Resource, cluster: &Cluster) -> bool {
        let (name, settings) = (self.rules.names.name(resource), &self.rules.settings);
        let total = match resource {
            Resource::Named(_) => cluster.extended_capacity(name) as Amount,
            basic => basic.of(cluster.capacity()),
        };
        let flavors = self.rules.queues[queue].flavors_for(resource);
        let is_ignored = flavors.is_none() && (settings.ignores_undeclared || resource == Resource::Pods);
        let keys = self.ledger.keys(resource).filter(|key| flavors.unwrap_or_default().contains(&key.flavor));
        !is_ignored
            && !settings.excluded.iter().any(|prefix| name.starts_with(prefix))
            && keys.map(|key| self.ledger.bounds(queue, key).potential).sum::<Amount>() < total
    }

    /// Whether it matters which of the cluster's GPUs a ClusterQueue uses.
    fn depends_on_flavors(&self, queue: QueueId, cluster: &Cluster) -> bool {
        match self.rules.queues[queue].flavors_for(Resource::Gpu) {
            Some(&[only]) => {
                let mut gpu_nodes = cluster.nodes.iter().filter(|state| state.capacity.gpu_milli > 0);
                gpu_nodes.any(|state| !self.rules.flavors[only].includes(&state.node))
            }
            flavors => flavors.is_some(),
        }
    }
}
