//! Captions about quotas and evictions under Kueue, Volcano and KAI.

use switchyard_actions::events::evictions::{who_evicted, why_evicted};
use switchyard_actions::thing::Thing;
use switchyard_model::JobId;
use switchyard_queues::Cause;
use switchyard_scheduler::EvictionLoop;
use switchyard_sim::World;

use super::caption::{Caption, Focus, Topic};

pub(super) fn reclaim_set(on: bool) -> Caption {
    let (title, body) = if on {
        ("Reclaim is on, so teams can take their quota back.", "Jobs on borrowed GPUs may now be evicted.")
    } else {
        (
            "Reclaim is off, so borrowed GPUs stay borrowed.",
            "A team gets its quota back only when the jobs that borrowed it finish.",
        )
    };
    Caption::new(Topic::Setting, title, body)
}

pub(super) fn evicted(world: &World, victim: JobId, by: JobId, cause: Cause) -> Caption {
    let title = format!("{}.", who_evicted(world, victim, by));
    Caption::new(Topic::Change, title, why_evicted(world, victim, by, cause))
}

pub(super) fn looping(world: &World, jobs: &[JobId]) -> Caption {
    let body =
        "A real scheduler would keep going. The simulation pauses the loop until a job arrives or finishes.";
    let things = jobs.iter().copied().map(Thing::Job).collect();
    Caption::new(Topic::Change, EvictionLoop::sentence_with(jobs, world.names()), body)
        .pointing(Focus::briefly(things, Vec::new()))
}
