//! Payloads of the `event` messages sent to the host page.

use serde::Serialize;
use switchyard_model::JobId;
use switchyard_sim::{Event, World};

use crate::events::sentence;

const MOST_AT_ONCE: usize = 20;

/// One event, as a host page receives it.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct HostEvent {
    kind: &'static str,
    t: f64,
    text: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    job: Option<JobId>,
    /// How many events were skipped.
    #[serde(skip_serializing_if = "Option::is_none")]
    count: Option<u64>,
}

/// How many of a run's events have been sent to the host page or skipped.
#[derive(Clone, Copy, Debug, Default)]
pub struct EventCursor(u64);

impl EventCursor {
    /// Skips all events so far.
    pub fn skip(&mut self, world: &World) {
        self.0 = world.events_dropped() + world.events().len() as u64;
    }

    /// What has happened since the last call, oldest first.
    pub fn take(&mut self, world: &World) -> Vec<HostEvent> {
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
            let text = sentence(world, &record.event);
            told.push(HostEvent { kind, t: record.at.as_secs_f64(), text, job, count: None });
        }
        if skipped > 0 {
            let text = format!("Events omitted: {skipped}.");
            told.push(HostEvent {
                kind: "skipped",
                t: oldest.as_secs_f64(),
                text,
                job: None,
                count: Some(skipped),
            });
        }
        told.reverse();
        told
    }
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
        Event::BackfillSet(_) | Event::PolicySet(_) | Event::QueuesSet | Event::ReclaimSet(_) => {
            ("policyChanged", None)
        }
        Event::Intervened(_) => ("intervention", None),
        _ => return None,
    })
}
