//! The payload of the `state` message sent to the host page.

use std::sync::Arc;

use serde::Serialize;
use switchyard_model::{JobId, Outcome, SimTime};
use switchyard_sim::{JobState, World};

use crate::policy::policy_wanted;
use crate::queue::{Waiter, Waiters};
use crate::switch::backfill_wanted;
use crate::thing::Thing;

const QUEUE_TOLD: usize = 20;

/// Page state that isn't part of the simulation.
#[derive(Clone, Copy, Debug, Default)]
pub struct PageState<'a> {
    pub playing: bool,
    pub speed: f64,
    pub seeking: bool,
    pub link: &'a str,
    pub selected: Option<Thing>,
}

/// The state that a host page receives. A private run reveals only how it is being played.
#[derive(Clone, Debug, Serialize)]
pub struct State<'a> {
    private: bool,
    t: f64,
    link: &'a str,
    playing: bool,
    speed: f64,
    #[serde(flatten)]
    cluster: Option<Cluster>,
}

#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
struct Cluster {
    seeking: bool,
    policy: Arc<str>,
    backfill: bool,
    policy_in_force: Arc<str>,
    leader: Option<char>,
    pending: u64,
    running: u64,
    finished: u64,
    backfilled: u64,
    nodes: usize,
    idle_nodes: usize,
    utilisation: f64,
    queue: Vec<Job>,
    selected_job: Option<Job>,
}

#[derive(Clone, Debug, Serialize)]
struct Job {
    id: JobId,
    account: Arc<str>,
    limit: f64,
    submitted: f64,
    state: &'static str,
    started: Option<f64>,
    reason: Option<&'static str>,
    why: Option<String>,
    expected: Option<f64>,
}

impl<'a> State<'a> {
    /// `world` is none if the run is private.
    pub fn of(world: Option<&World>, shown: &PageState<'a>) -> Self {
        State {
            private: world.is_none(),
            t: world.map_or(0.0, |world| world.now().as_secs_f64()),
            link: world.map_or("", |_| shown.link),
            playing: shown.playing,
            speed: shown.speed,
            cluster: world.map(|world| cluster(world, shown)),
        }
    }
}

fn cluster(world: &World, shown: &PageState<'_>) -> Cluster {
    let (counts, waiters) = (world.counts(), Waiters::of(world));
    let idle = world.agents().iter().filter(|node| node.is_up() && node.running().next().is_none());
    Cluster {
        seeking: shown.seeking,
        policy: policy_wanted(world),
        backfill: backfill_wanted(world),
        policy_in_force: Arc::clone(&world.policy().name),
        leader: world.leader().map(|(replica, _)| replica.id().letter()),
        pending: counts.pending.into(),
        running: counts.running.into(),
        finished: counts.finished.into(),
        backfilled: counts.backfilled.into(),
        nodes: world.agents().len(),
        idle_nodes: idle.count(),
        utilisation: f64::from(world.busy_units().saturating_sub(world.stuck_at(world.now()).busy))
            / f64::from(world.units().max(1)),
        queue: waiters
            .all()
            .take(QUEUE_TOLD)
            .filter_map(|waiter| job(world, waiter.job, Some(&waiter)))
            .collect(),
        selected_job: match shown.selected {
            Some(Thing::Job(id)) => {
                job(world, id, waiters.place_of(id).and_then(|at| waiters.get(at)).as_ref())
            }
            _ => None,
        },
    }
}

fn job(world: &World, id: JobId, waiter: Option<&Waiter>) -> Option<Job> {
    let record = world.cluster_state().job(id)?;
    let is_pending = record.state == JobState::Pending;
    let waiter = waiter.filter(|_| is_pending);
    Some(Job {
        id,
        account: Arc::clone(&record.spec.account),
        limit: record.spec.limit.as_secs_f64(),
        submitted: record.spec.submit.as_secs_f64(),
        state: match record.state {
            JobState::Pending => "pending",
            JobState::Running => "running",
            JobState::Finished(Outcome::Completed) => "completed",
            JobState::Finished(Outcome::TimeLimit) => "timeout",
            JobState::Finished(Outcome::Cancelled) => "cancelled",
            JobState::Finished(_) => "failed",
        },
        started: (record.attempt > 0 && !is_pending).then(|| record.started_at.as_secs_f64()),
        reason: waiter.map(|waiter| waiter.why.slurm()),
        why: waiter.map(Waiter::reason),
        expected: waiter.and_then(|waiter| waiter.planned).map(SimTime::as_secs_f64),
    })
}
