//! Captions about quotas and evictions under Kueue, Volcano and KAI.

use switchyard_actions::events::evictions::{who_evicted, why_evicted};
use switchyard_actions::thing::Thing;
use switchyard_model::SimTime;
use switchyard_queues::Action;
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

/// The most recent eviction, if it was decided after `since`.
pub(super) fn last_eviction(world: &World, since: SimTime) -> Option<Caption> {
    let mut decisions = world.queue_decisions().iter().rev().take_while(|(at, _)| *at >= since);
    let (victim, by, cause) = decisions.find_map(|(_, decision)| match &decision.action {
        Action::Evict(pods, cause) => Some((pods.first()?.job, decision.job, *cause)),
        _ => None,
    })?;
    let title = format!("{}.", who_evicted(world, victim, by));
    Some(Caption::new(Topic::Setting, title, why_evicted(world, victim, by, cause)))
}

pub(super) fn looping(world: &World) -> Option<Caption> {
    let jobs = world.eviction_loop()?;
    let body =
        "A real scheduler would keep going. The simulation pauses the loop until a job arrives or finishes.";
    let things = jobs.iter().copied().map(Thing::Job).collect();
    Some(
        Caption::new(Topic::Change, EvictionLoop::sentence_with(jobs, world.names()), body)
            .pointing(Focus::briefly(things, Vec::new())),
    )
}
