//! The lines of the Events view: the run's events, with the replicas' decisions among them.

use switchyard_sim::{DecisionRecord, Event, Record, World, replica_of};

use super::{EventFilter, about, decisions, mark, sentence};
use crate::mark::Mark;
use crate::thing::Thing;
use crate::words::{clock_millis, counted};

#[derive(Clone, Debug, PartialEq)]
pub struct EventLine {
    /// The formatted time, with milliseconds.
    pub at: String,
    /// The time in seconds since the start.
    pub secs: f64,
    pub mark: Mark,
    /// What happened.
    pub words: String,
    /// `None` for a replica's decision.
    pub event: Option<Event>,
    pub thing: Option<Thing>,
}

/// The last events, newest first.
#[derive(Clone, Debug, PartialEq)]
pub struct EventsView {
    /// What is shown.
    pub filter: EventFilter,
    pub lines: Vec<EventLine>,
    /// The run so far, in a sentence.
    pub summary: String,
    /// Text that says how many earlier events are omitted. Empty if none are.
    pub earlier: String,
}

/// Maximum number of lines shown.
const SHOWN: usize = 400;

impl EventsView {
    pub fn of(world: &World, filter: EventFilter) -> Self {
        let numbers = (0..world.events_dropped() + world.events().len() as u64).rev();
        let mut events = world
            .events()
            .iter()
            .rev()
            .zip(numbers)
            .filter(|(record, _)| filter.shows(world, record.at, &record.event))
            .peekable();
        let mut decided = decisions::listed(world)
            .rev()
            .filter(|_| matches!(filter, EventFilter::All | EventFilter::Raft))
            .peekable();
        let newest = || match decided
            .next_if(|record| events.peek().is_none_or(|(_, number)| *number < record.events_before))
        {
            Some(record) => Some(decision_line(record)),
            None => Some(line(world, events.next()?.0)),
        };
        let lines = std::iter::from_fn(newest).take(SHOWN).collect();
        let earlier = (events.count() + decided.count()) as u64 + world.events_dropped();
        EventsView {
            filter,
            lines,
            summary: summary(world),
            earlier: if earlier > 0 {
                format!("{} not shown", counted(earlier, "earlier event"))
            } else {
                String::new()
            },
        }
    }
}

fn summary(world: &World) -> String {
    let elections =
        world.landmarks().iter().filter(|record| matches!(record.event, Event::LeaderElected { .. }));
    format!(
        "The cluster has had {}, {} and {}.",
        counted(world.attempts().len() as u64, "job start"),
        counted(world.counts().requeued.into(), "requeue"),
        counted(elections.count() as u64, "election")
    )
}

fn line(world: &World, record: &Record) -> EventLine {
    EventLine {
        at: clock_millis(record.at),
        secs: record.at.as_secs_f64(),
        mark: mark(world, &record.event),
        words: sentence(world, &record.event),
        event: Some(record.event.clone()),
        thing: about(world, &record.event),
    }
}

fn decision_line(record: &DecisionRecord) -> EventLine {
    EventLine {
        at: clock_millis(record.at),
        secs: record.at.as_secs_f64(),
        mark: Mark::Election,
        words: format!("Replica {}", decisions::sentence(&record.decision)),
        event: None,
        thing: Some(Thing::Replica(replica_of(record.decision.by))),
    }
}
