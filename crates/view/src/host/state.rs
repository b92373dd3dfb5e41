//! The payload of `state`.

use serde_json::Value;
use switchyard_model::{JobId, Outcome, SimTime};
use switchyard_operator::policy::policy_wanted;
use switchyard_operator::queue::{Waiter, Waiters};
use switchyard_operator::switch::backfill_wanted;
use switchyard_operator::thing::Thing;
use switchyard_sim::{JobState, World};

use super::object;

const QUEUE_TOLD: usize = 20;

/// What the page knows beside the world.
#[derive(Clone, Copy, Debug, Default)]
pub struct Shown<'a> {
    pub playing: bool,
    pub speed: f64,
    pub seeking: bool,
    pub link: &'a str,
    pub selected: Option<Thing>,
}

/// `world` is none if the run is private.
pub fn state(world: Option<&World>, shown: &Shown<'_>) -> Value {
    let mut entries = vec![
        ("private", world.is_none().into()),
        ("t", world.map_or(0.0, |world| world.now().as_secs_f64()).into()),
        ("link", world.map_or("", |_| shown.link).into()),
        ("playing", shown.playing.into()),
        ("speed", shown.speed.into()),
    ];
    let Some(world) = world else { return object(entries) };
    let (counts, waiters) = (world.counts(), Waiters::of(world));
    let idle = world.agents().iter().filter(|node| node.is_up() && node.running().next().is_none());
    let queue = waiters.all().take(QUEUE_TOLD).map(|waiter| job(world, waiter.job, Some(&waiter)));
    let selected = match shown.selected {
        Some(Thing::Job(id)) => job(world, id, waiters.place_of(id).and_then(|at| waiters.get(at)).as_ref()),
        _ => Value::Null,
    };
    entries.extend([
        ("seeking", shown.seeking.into()),
        ("policy", (*policy_wanted(world)).into()),
        ("backfill", backfill_wanted(world).into()),
        ("policyInForce", (*world.policy().name).into()),
        ("leader", world.leader().map(|(replica, _)| replica.id().letter().to_string()).into()),
        ("pending", counts.pending.into()),
        ("running", counts.running.into()),
        ("finished", counts.finished.into()),
        ("backfilled", counts.backfilled.into()),
        ("nodes", world.agents().len().into()),
        ("idleNodes", idle.count().into()),
        ("utilisation", (f64::from(world.busy_units()) / f64::from(world.units().max(1))).into()),
        ("queue", Value::Array(queue.collect())),
        ("selectedJob", selected),
    ]);
    object(entries)
}

fn job(world: &World, id: JobId, waiter: Option<&Waiter>) -> Value {
    let Some(record) = world.cluster_state().job(id) else { return Value::Null };
    let waits = record.state == JobState::Pending;
    let waiter = waiter.filter(|_| waits);
    let state = match record.state {
        JobState::Pending => "pending",
        JobState::Running => "running",
        JobState::Finished(Outcome::Completed) => "completed",
        JobState::Finished(Outcome::TimeLimit) => "timeout",
        JobState::Finished(Outcome::Cancelled) => "cancelled",
        JobState::Finished(_) => "failed",
    };
    object(vec![
        ("id", id.0.into()),
        ("account", (*record.spec.account).into()),
        ("limit", record.spec.limit.as_secs_f64().into()),
        ("submitted", record.spec.submit.as_secs_f64().into()),
        ("state", state.into()),
        ("started", (record.attempt > 0 && !waits).then(|| record.started_at.as_secs_f64()).into()),
        ("reason", waiter.map(|waiter| waiter.why.slurm()).into()),
        ("why", waiter.map(|waiter| waiter.why.sentence()).into()),
        ("expected", waiter.and_then(|waiter| waiter.planned).map(SimTime::as_secs_f64).into()),
    ])
}
