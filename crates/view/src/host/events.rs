//! The payloads of `event`.

use serde_json::Value;
use switchyard_model::{JobId, SimTime};
use switchyard_operator::events::sentence;
use switchyard_sim::{Event, World};

use super::object;

const MOST_AT_ONCE: usize = 20;

/// How many of a run's events the host has been told, or has passed over.
#[derive(Clone, Copy, Debug, Default)]
pub struct EventCursor(u64);

impl EventCursor {
    /// Passes over all that has happened so far.
    pub fn skip(&mut self, world: &World) {
        self.0 = world.events_dropped() + world.events().len() as u64;
    }

    /// What has happened since the last call, oldest first.
    pub fn take(&mut self, world: &World) -> Vec<Value> {
        let before = self.0;
        self.skip(world);
        let new = usize::try_from(self.0.saturating_sub(before)).unwrap_or(usize::MAX);
        let (mut told, mut skipped, mut oldest) = (Vec::new(), 0, world.now());
        for record in world.events().iter().rev().take(new) {
            let Some((kind, job)) = kind_of(&record.event) else { continue };
            if told.len() == MOST_AT_ONCE {
                skipped += 1;
                continue;
            }
            oldest = record.at;
            told.push(event(kind, record.at, sentence(world, &record.event), job.map(|job| ("job", job.0))));
        }
        if skipped > 0 {
            told.push(event(
                "skipped",
                oldest,
                format!("Events omitted: {skipped}."),
                Some(("count", skipped)),
            ));
        }
        told.reverse();
        told
    }
}

fn event(kind: &str, at: SimTime, text: String, number: Option<(&str, u64)>) -> Value {
    let mut entries = vec![("kind", kind.into()), ("t", at.as_secs_f64().into()), ("text", text.into())];
    if let Some((key, number)) = number {
        entries.push((key, number.into()));
    }
    object(entries)
}

const fn kind_of(event: &Event) -> Option<(&'static str, Option<JobId>)> {
    Some(match event {
        Event::JobAccepted(job) => ("jobSubmitted", Some(*job)),
        Event::JobPlaced { job, .. } => ("jobStarted", Some(*job)),
        Event::JobFinished { job, .. } => ("jobEnded", Some(*job)),
        Event::JobRequeued { job, .. } => ("jobRequeued", Some(*job)),
        Event::LeaderElected { .. } => ("leaderElected", None),
        Event::LeaderStoodDown { .. } => ("leaderStoodDown", None),
        Event::NodeSuspect(_) => ("nodeSuspect", None),
        Event::NodeDown(_) => ("nodeDown", None),
        Event::NodeUp(_) => ("nodeUp", None),
        Event::BackfillSet(_) | Event::PolicySet(_) => ("policyChanged", None),
        Event::Intervened(_) => ("intervention", None),
        _ => return None,
    })
}
