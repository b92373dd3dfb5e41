//! Questions about the world that the scene and its captions must answer in the same way.

use switchyard_actions::quorum::electable;
use switchyard_actions::slots::Slots;
use switchyard_actions::thing::Thing;
use switchyard_actions::words::shows_gpus;
use switchyard_model::{JobId, NodeId, NodeShare};
use switchyard_sim::{Agent, RunningPart, Stall, World};

/// The job that a thing is, or that runs on it.
pub fn job_of(world: &World, thing: Thing) -> Option<JobId> {
    let (id, units) = match thing {
        Thing::Job(job) => return Some(job),
        Thing::Slot(id, slot) => (id, Slots::of(world, id).units(slot)),
        Thing::Mig(id, unit) => (id, vec![unit.into()]),
        _ => return None,
    };
    let part = part_on(shows_gpus(world.fleet(), id), world.agents().get(id.index())?, &units);
    part.map(|part| part.job).or_else(|| stuck_on(world, id, &units))
}

/// What these stalled jobs hold on a node, whether or not they still have a process there.
pub(crate) fn stalls_on<'a>(
    world: &'a World,
    stalls: &'a [Stall],
    node: NodeId,
) -> impl Iterator<Item = (&'a Stall, &'a NodeShare)> {
    stalls.iter().filter_map(move |stall| {
        Some((stall, world.cluster_state().job(stall.job)?.placement.share_of(node)?))
    })
}

/// The stalled job that holds any of these GPUs of a node that is up.
pub fn stuck_on(world: &World, node: NodeId, gpus: &[u32]) -> Option<JobId> {
    let stalls = Vec::from_iter(world.stalls().filter(|_| world.agents()[node.index()].is_up()));
    let mut here = stalls_on(world, &stalls, node);
    here.find(|(_, share)| gpus.iter().any(|gpu| share.gpus.contains(*gpu))).map(|(stall, _)| stall.job)
}

/// The job part running on these GPUs or CPUs of a node.
pub fn part_on(gpus: bool, agent: &Agent, units: &[u32]) -> Option<RunningPart> {
    // GPUs have explicit indexes, while CPUs are assigned in job order.
    let mut before = 0;
    agent.running().find(|part| {
        let cpus = before..before + part.share.cpus;
        before = cpus.end;
        units.iter().any(|unit| if gpus { part.share.gpus.contains(*unit) } else { cpus.contains(unit) })
    })
}

/// Whether a candidate has begun a term that has no entry yet. A pre-vote begins none.
pub fn has_new_term(world: &World) -> bool {
    let mut cores = electable(world).into_iter().filter_map(|id| world.replicas().get(id.index())?.raft());
    cores.any(|core| core.log().term_at(core.log().last_index()) < Some(core.term()))
}
