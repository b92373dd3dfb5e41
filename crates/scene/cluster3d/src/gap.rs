//! The gap that backfill fills: the GPUs that sit idle until the first pending job can start, and the jobs that fit there.
//!
//! The strip, the marks in the scene and the caption all read one [`Gap`], so they can't disagree. Like the scheduler, it assumes
//! that every running job uses its whole time limit.

use switchyard_actions::words::units_of;
use switchyard_actions::your_job::REACTION;
use switchyard_model::{JobId, NodeId, SimDuration, SimTime};
use switchyard_scheduler::Reservation;
use switchyard_sim::{JobState, World};

use crate::reservation::{first_reservation, is_in_service};

/// More circles than this would run into each other.
const MOST_SHOWN: usize = 3;
/// For this long after backfill is turned on, single jobs are followed. Then its overall effect matters more.
const FOLLOWED: SimDuration = SimDuration::from_secs(600);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gap {
    pub reservation: Reservation,
    /// Whether backfill is on. The jobs then run in the gap. Otherwise they are pending, and would start if it were on.
    pub is_filled: bool,
    /// The first few jobs that fit, and the number of the others.
    pub jobs: Vec<JobId>,
    pub more: usize,
    /// The nodes that have idle GPUs, in the order of their IDs, with each node's idle count.
    pub idle: Vec<(NodeId, u32)>,
}

impl Gap {
    /// `None` unless the first pending job is waiting for running jobs to end. `since` is when backfill was last switched.
    pub fn of(world: &World, since: SimTime) -> Option<Self> {
        let is_pending =
            |job| world.cluster_state().job(job).is_some_and(|job| job.state == JobState::Pending);
        let is_filled = world.setting().backfill;
        let plan = if is_filled { None } else { Some(world.plan_with_backfill()?) };
        let planned =
            plan.as_ref().and_then(|plan| plan.head_reservation()).filter(|first| !first.nodes.is_empty());
        let reservation = planned.cloned().or_else(|| first_reservation(world));
        let reservation = reservation.filter(|first| first.at > world.now() && is_pending(first.job))?;
        let mut jobs = match plan {
            Some(plan) => {
                plan.starts.iter().filter(|start| start.backfilled).map(|start| start.job).collect()
            }
            None => first_to_skip(world, since, reservation.job),
        };
        let more = jobs.len().saturating_sub(MOST_SHOWN);
        jobs.truncate(MOST_SHOWN);
        Some(Gap { reservation, is_filled, jobs, more, idle: idle_nodes(world) })
    }

    pub fn idle_units(&self) -> u32 {
        self.idle.iter().map(|(_, units)| units).sum()
    }

    /// The pending jobs that backfill would start.
    pub fn circled(&self) -> &[JobId] {
        if self.is_filled { &[] } else { &self.jobs }
    }

    /// The jobs that backfill has started.
    pub fn started(&self) -> &[JobId] {
        if self.is_filled { &self.jobs } else { &[] }
    }
}

/// The nodes in service that have GPUs which work and are allocated to no job.
pub fn idle_nodes(world: &World) -> Vec<(NodeId, u32)> {
    let nodes = world.fleet().nodes().iter().zip(world.cluster_state().nodes()).zip(world.agents());
    let idle = nodes.filter(|((node, _), _)| is_in_service(world, node.id)).map(|((node, record), agent)| {
        let (taken, gpus) = record.taken();
        let broken = agent.gpus().iter().filter(|(gpu, _)| !gpus.contains(*gpu)).count() as u32;
        let used = if world.fleet().has_gpus() { gpus.len() + broken } else { taken.cpus };
        (node.id, units_of(world.fleet(), &node.capacity).saturating_sub(used))
    });
    idle.filter(|(_, units)| *units > 0).collect()
}

/// The jobs of the first pass to skip `first` since backfill was turned on. Following one pass is enough to show the idea, so
/// there are none once one of them has ended.
fn first_to_skip(world: &World, since: SimTime, first: JobId) -> Vec<JobId> {
    let attempts = world.attempts();
    let recent = if world.now().since(since) < FOLLOWED { attempts.since(since) } else { Vec::new() };
    let started = recent.into_iter().filter_map(|place| attempts.get(place));
    let mut pass: Vec<_> =
        started.filter(|one| one.from >= since && world.passed(one.job, one.number).is_some()).collect();
    let Some(began) = pass.first().map(|one| one.from) else { return Vec::new() };
    pass.retain(|one| one.from < began + REACTION);
    let skips_first = |job, number| world.passed(job, number).is_some_and(|overtaken| overtaken.job == first);
    let is_intact = pass.iter().all(|one| one.until.is_none() && skips_first(one.job, one.number));
    pass.into_iter().filter(|_| is_intact).map(|one| one.job).collect()
}
