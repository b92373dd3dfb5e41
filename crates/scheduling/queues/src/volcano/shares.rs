//! What each queue deserves and may use, under the proportion or the capacity plugin.

use super::config::Config;
use super::queue_specs::QueueSpec;
use super::resources::Resources;
use crate::tree::{QueueId, QueueTree};

/// With very unequal weights, proportion's rounds hand out almost nothing. They are cut off here.
const MAX_ROUNDS: usize = 10_000;

/// A queue's entitlement for one cycle.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Entitlement {
    /// Its capability, less what is guaranteed to other queues.
    pub(super) limit: Resources,
    pub(super) deserved: Resources,
}

/// `requests` has the queues with jobs, and what their running and pending pods request. Its order affects the rounding.
pub(super) fn entitlements(
    config: &Config,
    tree: &QueueTree,
    specs: &[QueueSpec],
    total: Resources,
    requests: Vec<(QueueId, Resources)>,
) -> Vec<Entitlement> {
    let mut queues = vec![Entitlement::default(); specs.len()];
    let roots: Vec<QueueId> = tree.roots().collect();
    let mut families = vec![(&roots, if config.has_hierarchy { Resources::UNLIMITED } else { total })];
    while let Some((siblings, room)) = families.pop() {
        let guaranteed: Resources = siblings.iter().map(|&queue| specs[queue].guarantee).sum();
        for &queue in siblings {
            let spec = &specs[queue];
            let limit = (room.above(guaranteed) + spec.guarantee).min(spec.capability);
            queues[queue].limit = limit;
            if config.uses_capacity() {
                let deserved = if config.has_hierarchy { spec.deserved } else { spec.deserved.min(limit) };
                queues[queue].deserved = deserved.max(spec.guarantee);
            }
            if !tree[queue].children.is_empty() {
                families.push((&tree[queue].children, limit));
            }
        }
    }
    if !config.uses_capacity() {
        divide_by_weight(&mut queues, specs, total, requests);
    }
    queues
}

/// Hands out the cluster in rounds, so that what one queue doesn't need goes to the others.
fn divide_by_weight(
    queues: &mut [Entitlement],
    specs: &[QueueSpec],
    total: Resources,
    mut unfinished: Vec<(QueueId, Resources)>,
) {
    let mut remaining = total;
    for _ in 0..MAX_ROUNDS {
        let weights: f64 = unfinished.iter().map(|&(queue, _)| specs[queue].weight).sum();
        let mut handed_out = Resources::ZERO;
        unfinished.retain(|&(queue, request)| {
            let Entitlement { limit, deserved: before } = queues[queue];
            let offered = before + remaining * (specs[queue].weight / weights);
            let deserved = offered.min(limit).min(request).max(specs[queue].guarantee);
            queues[queue].deserved = deserved;
            handed_out += deserved - before;
            !request.fits_in(deserved) && deserved != before
        });
        let before = remaining;
        remaining = remaining.above(handed_out);
        if unfinished.is_empty() || remaining.is_empty() || remaining == before {
            break;
        }
    }
}
