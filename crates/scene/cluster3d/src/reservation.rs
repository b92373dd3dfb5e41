//! When nodes will have room for the first pending job, if every running job uses its whole time limit.

use switchyard_model::{JobSpec, NodeId, Resources, Shape, SharedSort, SimTime};
use switchyard_scheduler::{Reason, Reservation};
use switchyard_sim::{JobRecord, JobState, NodeState, World};

pub fn latest_end(job: &JobRecord) -> SimTime {
    job.started_at + job.spec.limit
}

pub(crate) fn is_in_service(world: &World, node: NodeId) -> bool {
    world.agents()[node.index()].is_up()
        && world
            .cluster_state()
            .node(node)
            .is_some_and(|record| record.state == NodeState::Up && !record.drained)
}

/// The jobs on a node with what each holds there, in the order in which they end.
pub fn jobs_on(world: &World, node: NodeId) -> Vec<(&JobRecord, Resources)> {
    let parts = world.agents().get(node.index()).into_iter().flat_map(switchyard_sim::Agent::running);
    let mut jobs: Vec<_> = parts
        .filter_map(|part| Some((world.cluster_state().job(part.job)?, part.share.resources())))
        .collect();
    jobs.shared_sort_by_key(|(job, _)| latest_end(job));
    jobs
}

/// When each part of a job could have a place on `node`, earliest first.
fn places(world: &World, node: NodeId, shape: &Shape) -> Vec<SimTime> {
    let Some(capacity) =
        world.fleet().node(node).filter(|_| is_in_service(world, node)).map(|node| node.capacity)
    else {
        return Vec::new();
    };
    let ((parts, each), jobs) = (shape.parts(), jobs_on(world, node));
    let most = if matches!(shape, Shape::Nodes { .. }) { 1 } else { parts.into() };
    let mut places = Vec::new();
    for ended in 0..=jobs.len() {
        let amounts: [fn(&Resources) -> u64; 3] =
            [|of| of.gpus.into(), |of| of.cpus.into(), |of| of.memory_mib];
        let fitting = amounts.into_iter().filter_map(|amount| {
            amount(&capacity)
                .saturating_sub(jobs[ended..].iter().map(|(_, held)| amount(held)).sum())
                .checked_div(amount(each))
        });
        let at = ended.checked_sub(1).map_or(world.now(), |last| latest_end(jobs[last].0));
        places.resize(fitting.fold(most, u64::min) as usize, at);
    }
    places
}

/// Whether the job could use any node that has room. Only the scheduler knows where the others fit.
pub fn runs_anywhere(world: &World, job: &JobRecord) -> bool {
    let (terms, nodes) = (&job.spec.terms, world.fleet().nodes().len());
    terms.features.is_empty()
        && terms.resources.is_empty()
        && terms.options.is_empty()
        && terms.gpu_models.is_empty()
        && terms.licences.is_empty()
        && !terms.exclusive
        && world
            .site()
            .partitions
            .iter()
            .all(|partition| partition.nodes.as_ref().is_none_or(|own| own.len() == nodes))
}

/// The pending jobs that only wait for room or for their turn.
pub fn pending(world: &World) -> impl Iterator<Item = &JobRecord> {
    let waiting = world.plan().into_iter().flat_map(|plan| &plan.waiting);
    waiting
        .filter(|waiting| {
            matches!(
                waiting.reason,
                Reason::Resources(_)
                    | Reason::FragmentedResources(_)
                    | Reason::WouldDelayReservation { .. }
                    | Reason::BehindHead { .. }
                    | Reason::NotReached { .. }
            )
        })
        .filter_map(|waiting| world.cluster_state().job(waiting.job))
        .filter(|job| job.state == JobState::Pending)
}

/// The scheduler's reservation for the first pending job. If it has named no nodes, these are the first to have room.
pub fn first_reservation(world: &World) -> Option<Reservation> {
    let planned = world.plan()?.head_reservation();
    if let Some(reservation) = planned.filter(|reservation| !reservation.nodes.is_empty()) {
        return Some(reservation.clone());
    }
    let job = &pending(world)
        .find(|job| planned.is_none_or(|reservation| reservation.job == job.spec.id))
        .filter(|job| runs_anywhere(world, job))?
        .spec;
    with_first_nodes(world, job, planned)
}

/// The scheduler's reservation for a pending job. Without one, as when backfill is off, this is the job's earliest start.
pub fn reservation_for(world: &World, job: &JobSpec) -> Option<Reservation> {
    match world.plan().and_then(|plan| plan.reservations.iter().find(|planned| planned.job == job.id)) {
        Some(planned) if !planned.nodes.is_empty() => Some(planned.clone()),
        planned => with_first_nodes(world, job, planned),
    }
}

/// A reservation of the first nodes to have room, at the `planned` time if there is one.
fn with_first_nodes(world: &World, job: &JobSpec, planned: Option<&Reservation>) -> Option<Reservation> {
    let nodes = world.fleet().nodes().iter().map(|node| node.id);
    let mut all: Vec<_> = nodes
        .flat_map(|node| places(world, node, &job.shape).into_iter().map(move |at| (at, node)))
        .collect();
    all.shared_sort();
    let needed = all.get(..job.shape.parts().0 as usize)?;
    let mut nodes: Vec<NodeId> = needed.iter().map(|(_, node)| *node).collect();
    nodes.shared_sort();
    nodes.dedup();
    Some(Reservation {
        job: job.id,
        at: planned.map_or(needed.last()?.0, |reservation| reservation.at),
        nodes,
        waits_for: Vec::new(),
    })
}
