//! Finds what is worth announcing in a running world.

use switchyard_actions::commands::attributed;
use switchyard_actions::events::{is_news, sentence};
use switchyard_actions::inference::is_scaled_down;
use switchyard_sim::{Event, Intervention, Order, World};

use super::Topic;
use crate::captions::covers;

/// The world's state at the previous check.
#[derive(Clone, Copy, Debug, Default)]
pub struct Seen {
    events: u64,
    had_leader: bool,
    violations: usize,
}

impl Seen {
    pub fn of(world: &World) -> Self {
        Seen {
            events: world.events_dropped() + world.events().len() as u64,
            had_leader: world.leader().is_some(),
            violations: world.violations().len(),
        }
    }

    /// The newest sentence of each topic since the previous check. With `captions` on, whatever they report is left to them.
    pub fn news(self, world: &World, planned: &[Intervention], captions: bool) -> Vec<(Topic, String)> {
        let now = Seen::of(world);
        let mut news = Vec::new();
        if self.had_leader && !now.had_leader {
            news.push((Topic::Leader, "There is no leader now, so no job can start.".to_owned()));
        }
        if let Some(violation) = world.violations().get(self.violations) {
            news.push((
                Topic::Safety,
                format!("An invariant was violated. {}.", violation.invariant.violation()),
            ));
        }
        let fresh = usize::try_from(now.events.saturating_sub(self.events)).unwrap_or(usize::MAX);
        for record in world.events().iter().rev().take(fresh) {
            if let Some(topic) = topic(&record.event)
                && !matches!(record.event, Event::Ordered(Order::Cancel(job)) if is_scaled_down(world, job))
                && !(captions && covers(&record.event))
                && news.iter().all(|(other, _)| *other != topic)
            {
                let text = match &record.event {
                    Event::Intervened(command) => {
                        attributed(world, planned, record.at.as_secs_f64(), command)
                    }
                    event => sentence(world, event),
                };
                news.push((topic, text));
            }
        }
        // The captions follow every election.
        news.retain(|(topic, _)| !(captions && *topic == Topic::Leader));
        news
    }
}

fn topic(event: &Event) -> Option<Topic> {
    match event {
        Event::Intervened(_)
        | Event::Ordered(_)
        | Event::BackfillSet(_)
        | Event::PolicySet(_)
        | Event::QueuesSet
        | Event::ReclaimSet(_) => Some(Topic::Act),
        Event::Answered { .. } | Event::Regrouped { .. } => Some(Topic::Answer),
        // Every run begins with an election.
        Event::LeaderElected { term, .. } => (*term > 1).then_some(Topic::Leader),
        Event::LeaderStoodDown { .. } => None,
        event => is_news(event).then_some(Topic::Trouble),
    }
}
