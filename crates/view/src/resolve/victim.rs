//! Which node "Kill a node" picks.

use std::cmp::Reverse;

use switchyard_model::NodeId;
use switchyard_sim::World;

use super::has_power;
use crate::scene_state::Thing;
use crate::words::units_of;

/// A node of the largest job that is running normally, since that shows the most. If the cluster is idle, the first node that is up.
pub(super) fn node_to_kill(world: &World) -> Option<NodeId> {
    let is_up = |node: &NodeId| has_power(world, Thing::Node(*node));
    let attempts = world.attempts();
    let running = attempts.since(world.now()).into_iter().filter_map(|place| attempts.get(place));
    let records = running.filter(|attempt| attempt.until.is_none()).filter_map(|attempt| world.cluster_state().job(attempt.job));
    // A job that reaches its time limit while the leader waits for the lease would never be requeued.
    let requeue = world.now() + world.timing().lease();
    let largest = records.filter(|record| record.placement.nodes().all(|node| is_up(&node))).max_by_key(|record| {
        let units = units_of(world.fleet(), &record.placement.total());
        (record.started_at + record.spec.limit > requeue, units, Reverse(record.started_at), Reverse(record.spec.id))
    });
    // Its first node is the nearest to the camera.
    let of_job = largest.and_then(|record| record.placement.nodes().min());
    of_job.or_else(|| world.fleet().nodes().iter().map(|node| node.id).find(is_up))
}
