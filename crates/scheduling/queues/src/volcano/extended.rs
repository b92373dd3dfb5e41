//! What queues may use of resources other than CPU, memory and GPUs.
//!
//! Volcano treats all of these like GPUs, so each is divided by the same code, in the place of GPUs.

use std::collections::BTreeSet;
use std::sync::Arc;

use switchyard_kube::{CLAIM_PREFIX, HOST_PORT_PREFIX, PodSpec};

use super::Volcano;
use super::queue_specs::QueueSpec;
use super::resources::{GPUS, Resources, TOLERANCE};
use super::session::{Refusal, Session};
use super::shares::{Entitlement, entitlements};
use crate::cluster::Cluster;
use crate::tree::QueueId;
use crate::words::named;

/// The entitlement of every queue to one resource.
pub(super) struct Extended {
    name: Arc<str>,
    entitlements: Vec<Entitlement>,
}

/// Stores thousandths of an extended resource in the GPU field, so that the code for GPUs can divide it.
fn in_place_of_gpus(amount: f64) -> Resources {
    let mut resources = Resources::ZERO;
    resources.0[GPUS] = amount * 1000.0;
    resources
}

impl Volcano {
    /// The entitlements to the extended resources that pending pods request. `order` has the queues with jobs.
    pub(super) fn extended_entitlements(&self, cluster: &Cluster, order: &[QueueId]) -> Vec<Extended> {
        let mut names = BTreeSet::new();
        for load in &cluster.queues {
            names.extend(load.pending_extended.iter().map(|(name, _)| name));
        }
        names.retain(|name| !name.starts_with(HOST_PORT_PREFIX) && !name.starts_with(CLAIM_PREFIX));
        let divide = |name: &Arc<str>| {
            let total: f64 = cluster.extended_capacity(name);
            let spec = |spec: &QueueSpec| {
                let [capability, guarantee] = spec.extended_bounds(name).map(in_place_of_gpus);
                QueueSpec { capability, guarantee, deserved: Resources::ZERO, extended: Vec::new(), ..*spec }
            };
            let request = |&queue: &QueueId| {
                let load = &cluster.queues[queue];
                let amount = load.held_extended.get(name) as f64 + load.pending_extended.get(name) as f64;
                (queue, in_place_of_gpus(amount))
            };
            let specs: Vec<QueueSpec> = self.specs.iter().map(spec).collect();
            let requests = order.iter().map(request).collect();
            let entitlements =
                entitlements(&self.config, &cluster.tree, &specs, in_place_of_gpus(total), requests);
            // If no node has the resource, that is the better reason to give.
            (total > 0.0).then(|| Extended { name: Arc::clone(name), entitlements })
        };
        names.into_iter().filter_map(divide).collect()
    }
}

impl Session<'_> {
    /// The limit of a queue, and the most that it may use in this cycle.
    fn extended_bounds(&self, resource: &Extended, queue: QueueId) -> [f64; 2] {
        let Entitlement { limit, deserved } = resource.entitlements[queue];
        [limit, if self.config.uses_capacity() { limit } else { deserved }].map(Resources::gpus)
    }

    /// Why a queue doesn't allow the extended resources of this many more such pods, if it doesn't.
    pub(super) fn extended_refusal(&self, queue: QueueId, pod: &PodSpec, pods: u32) -> Option<Refusal> {
        self.extended.iter().enumerate().find_map(|(index, resource)| {
            let request = pod.extended.get(&resource.name) as f64 * f64::from(pods);
            let is_exceeded = |&queue: &QueueId| {
                let held = self.cluster.queues[queue].held_extended.get(&resource.name) as f64;
                request > 0.0
                    && held + request > self.extended_bounds(resource, queue)[1] + TOLERANCE / 1000.0
            };
            Some(Refusal::Extended(self.cluster.tree.path(queue).find(is_exceeded)?, index, request))
        })
    }

    pub(super) fn describe_extended(&self, queue: QueueId, index: usize, request: f64) -> (String, String) {
        let (resource, queue_name) = (&self.extended[index], &self.cluster.tree[queue].name);
        let [limit, cap] = self.extended_bounds(resource, queue);
        let bound = if cap < limit { "share" } else { "limit" };
        let held = self.cluster.queues[queue].held_extended.get(&resource.name) as f64;
        let [request, held, cap] = [request, held, cap].map(|amount| named(&resource.name, amount));
        (
            format!("Queue {queue_name} would exceed its {bound}."),
            format!(
                "The job needs {request} on top of the {held} already counted, and the queue's {bound} is {cap}."
            ),
        )
    }
}
