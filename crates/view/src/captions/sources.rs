//! Which captions a world calls for: those about its state, and those about its latest events.

use switchyard_model::{Outcome, ReplicaId};
use switchyard_sim::{Cause, Command, Endpoint, Event, Record, World};

use super::caption::{Caption, Lifetime, Topic};
use super::election::{self, Phases};
use super::{faults, scheduling};
use crate::events::{mark, sentence};
use crate::quorum::{Quorum, electable};
use crate::scene_state::Thing;

/// Up to these speeds one can follow single votes, the silence before them, and who is first in line.
const VOTES_UP_TO: f64 = 0.35;
const SILENCE_UP_TO: f64 = 2.0;
const QUEUE_UP_TO: f64 = 20.0;
/// Beyond this speed a single job is long gone before its caption is read.
const JOBS_UP_TO: f64 = 600.0;
/// Only so many of the newest events are looked at for routine captions.
const ROUTINE_EVENTS: usize = 24;

/// Whether captions tell of this event, or of the state that it leads to.
pub const fn covers(event: &Event) -> bool {
    matches!(
        event,
        Event::LeaderElected { .. }
            | Event::LeaderStoodDown { .. }
            | Event::JobRequeued { cause: Cause::Lost { .. }, .. }
            | Event::NodeFencedItself { .. }
            | Event::NodeSuspect(_)
            | Event::NodeDown(_)
            | Event::GpusChanged { .. }
            | Event::BackfillSet(_)
            | Event::AccountingSilent
            | Event::AccountingCaughtUp { .. }
            | Event::Intervened(
                Command::CrashReplica(_)
                    | Command::CrashNode(_)
                    | Command::Partition(_)
                    | Command::SetBackfill(_)
                    | Command::FreezeDatabase
                    | Command::CrashAccounting
                    | Command::MakeStorageReadOnly
            )
    )
}

/// Who leads, or could.
fn deciders(world: &World) -> Vec<ReplicaId> {
    match Quorum::of(world) {
        Quorum::Led(leader) => vec![leader],
        _ => electable(world),
    }
}

/// What is so now and can be followed at `speed`, and the phase of an election.
pub(super) fn of_state(world: &World, speed: f64) -> (Vec<Caption>, Option<Phases>) {
    let quorum = Quorum::of(world);
    let follows = quorum == Quorum::Electing && speed <= SILENCE_UP_TO;
    let (election, phases) =
        follows.then(|| election::under_way(world, speed <= VOTES_UP_TO)).flatten().unzip();
    let mut all = vec![election];
    if speed <= QUEUE_UP_TO {
        all.push(scheduling::first_in_line(world));
    }
    if !world.interventions().is_empty() && !world.has_hidden_faults() {
        let deciders = deciders(world);
        all.extend([
            faults::runs_twice(world),
            election::no_majority(world, quorum),
            faults::cut_off_nodes(world, &deciders),
            faults::dead_nodes(world),
            election::cut_off(world, &deciders),
            election::dead(world),
            faults::silent(world),
            faults::storage(world),
            faults::accounting(world),
        ]);
    }
    (all.into_iter().flatten().collect(), phases)
}

/// The newest caption of each topic for the last `count` events.
pub(super) fn of_events(world: &World, count: usize, speed: f64) -> Vec<Caption> {
    let deciders = deciders(world);
    let mut captions: Vec<Caption> = Vec::new();
    for (age, record) in world.events().iter().rev().take(count).enumerate() {
        let tells_jobs = age < ROUTINE_EVENTS && speed <= JOBS_UP_TO;
        let about_job = tells_jobs.then(|| of_job(world, &record.event)).flatten();
        if let Some(caption) = about_job.or_else(|| of_change(world, record, &deciders))
            && captions.iter().all(|newer| newer.topic != caption.topic)
        {
            captions.push(caption.with_lifetime(Lifetime::Event));
        }
    }
    captions
}

fn of_job(world: &World, event: &Event) -> Option<Caption> {
    match *event {
        Event::JobPlaced { job, attempt, backfilled: true } => scheduling::passed(world, job, attempt),
        Event::PodsBound { job, .. } => scheduling::half_started(world, job),
        Event::JobPlaced { job, .. } => scheduling::promise(world, job),
        Event::JobFinished { job, outcome: Outcome::TimeLimit } => scheduling::timed_out(world, job),
        _ => None,
    }
}

fn of_change(world: &World, Record { at, event }: &Record, deciders: &[ReplicaId]) -> Option<Caption> {
    let as_told =
        |topic, thing| Caption::of_text(topic, thing, &sentence(world, event)).marked(mark(world, event));
    match *event {
        Event::LeaderElected { replica, .. } => {
            (deciders == [replica] && *at > world.began()).then(|| election::won(world, replica, *at))
        }
        Event::JobRequeued { job, cause: Cause::Lost { node, evidence }, .. } => {
            Some(faults::requeued(world, job, node, evidence))
        }
        Event::BackfillSet(on) => Some(scheduling::backfill_set(world, on)),
        Event::PolicySet(_) => scheduling::kubernetes_set(world),
        Event::GpusChanged { node, .. } => Some(as_told(Topic::NodeNews, Thing::Node(node))),
        // The first reports of a run are no news.
        Event::NodeUp(_) if at.since(world.began()).as_micros() <= world.timing().suspect_micros => None,
        Event::NodeUp(node)
        | Event::NodeSuspect(node)
        | Event::NodeDown(node)
        | Event::NodeFencedItself { node, .. } => {
            // Nodes that are dead or cut off have a caption as long as they are.
            let is_up = world.agents().get(node.index())?.is_up();
            (is_up && election::reaches(world, Endpoint::Node(node), deciders))
                .then(|| as_told(Topic::NodeNews, Thing::Node(node)))
        }
        Event::AccountingCaughtUp { .. } => Some(as_told(Topic::Accounting, Thing::Accounting)),
        _ => None,
    }
}
