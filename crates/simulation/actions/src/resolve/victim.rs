//! Which victim a fault's button picks.

use std::cmp::Reverse;

use switchyard_model::{JobId, NodeId};
use switchyard_sim::World;
use switchyard_sim::faults::{Fault, FaultKind, Scope, Target};

use super::power::leader;
use super::{IntentContext, has_power};
use crate::intent_error::IntentError;
use crate::thing::{RACKS_IN_FIRST_ROW, Thing};
use crate::words::units_of;

/// A node of the largest job that is running normally, since that shows the most.
/// If the cluster is idle, the first node that is up.
pub fn node_to_kill(world: &World) -> Option<NodeId> {
    victim(world, false)
}

/// A fault in the selected node or else the usual victim, or in its first job or its rack. A replica's fault hits the leader.
pub(super) fn fault(
    now: &IntentContext<'_>,
    kind: FaultKind,
    prefers_serving: bool,
) -> Result<Fault, IntentError> {
    let world = now.world;
    let selected = now.selection.last().and_then(|thing| thing.node());
    let selected = selected.filter(|node| has_power(world, Thing::Node(*node)));
    let node = selected.or_else(|| victim(world, prefers_serving)).and_then(|node| world.fleet().node(node));
    let node = node.ok_or(IntentError::NoNodeIsUp);
    let target = match kind.scope() {
        Scope::Cluster => Target::Cluster,
        Scope::Replica => Target::Replica(leader(world)?),
        Scope::Rack => Target::Rack(node?.rack),
        Scope::Feed => Target::Feed(world.network().hosts().feed_of(node?.rack)),
        _ => {
            let node = node?.id;
            let part = world.agents().get(node.index()).and_then(|agent| agent.running().next());
            let gpu =
                part.and_then(|part| part.share.gpus.slots().next()).filter(|_| kind.scope() == Scope::Gpu);
            let needs_job = matches!(kind.scope(), Scope::Job | Scope::Account);
            let job = part.map(|part| part.job).or((!needs_job).then_some(JobId(0)));
            let job = job.ok_or(IntentError::NoSuchThing { kind: "running job" })?;
            let account = world.job(job).map_or("", |job| &job.spec.account);
            return Ok(Fault::on(kind, node, gpu.unwrap_or(0), job, account));
        }
    };
    Ok(Fault { kind, target })
}

/// With `prefers_serving`, a node that serves a model comes before those of larger jobs.
fn victim(world: &World, prefers_serving: bool) -> Option<NodeId> {
    let is_up = |node: &NodeId| has_power(world, Thing::Node(*node));
    // Among equals, the one nearest to the middle of the front row is the easiest to see.
    let front_row = world.fleet().racks().len().min(RACKS_IN_FIRST_ROW) as u32;
    let off_center =
        |node: NodeId| world.fleet().node(node).map(|node| (2 * node.rack.0 + 1).abs_diff(front_row));
    let attempts = world.attempts();
    let running = attempts.since(world.now()).into_iter().filter_map(|place| attempts.get(place));
    let records = running
        .filter(|attempt| attempt.until.is_none())
        .filter_map(|attempt| world.cluster_state().job(attempt.job));
    // A job that reaches its time limit while the leader waits for the lease would never be requeued.
    let requeue = world.now() + world.timing().lease();
    let largest =
        records.filter(|record| record.placement.nodes().all(|node| is_up(&node))).max_by_key(|record| {
            let units = units_of(world.fleet(), &record.placement.total());
            let has_work_to_lose = world.now().since(record.started_at) >= world.timing().lease();
            let view = record.placement.nodes().map(off_center).min();
            (
                prefers_serving
                    && world.is_model_replica(record.spec.id)
                    && world.replica_ready_at(record.spec.id).is_some_and(|at| at <= world.now()),
                record.started_at + record.spec.limit > requeue,
                units,
                has_work_to_lose,
                Reverse(view),
                Reverse(record.spec.id),
            )
        });
    let of_job = largest.and_then(|record| record.placement.nodes().min_by_key(|node| off_center(*node)));
    of_job.or_else(|| world.fleet().nodes().iter().map(|node| node.id).find(is_up))
}
