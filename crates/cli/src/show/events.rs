//! Prints a run's events, one per line, worded as in the page's Events tab.

use serde::Serialize;
use switchyard_actions::events::{decisions, sentence};
use switchyard_actions::quorum::Quorum;
use switchyard_actions::words::clock_millis;
use switchyard_model::SimTime;
use switchyard_runs::scenario::event_kind;
use switchyard_sim::{Record, World};

use crate::failure::Failure;

/// Prints events while the run goes on: the world keeps only the newest.
pub(crate) struct EventPrinter {
    json: bool,
    printed: u64,
    next_decision: u64,
    has_quorum: bool,
    /// The world's revision at the last call.
    revision: Option<u64>,
}

#[derive(Serialize)]
struct JsonLine<'a> {
    at_s: f64,
    kind: &'static str,
    text: &'a str,
}

impl EventPrinter {
    pub(crate) const fn new(json: bool) -> Self {
        EventPrinter { json, printed: 0, next_decision: 0, has_quorum: true, revision: None }
    }

    /// Prints what happened since the last call.
    pub(crate) fn print_new(&mut self, world: &World) -> Result<(), Failure> {
        let revision = world.revision();
        if revision.is_some() && revision == self.revision {
            debug_assert_eq!(self.has_quorum, Quorum::of(world).obstacle().is_none(), "at {}", world.now());
            return Ok(());
        }
        self.revision = revision;
        let dropped = world.events_dropped();
        if dropped > self.printed {
            super::say(&format!(
                "Skipped {} events because too many happened at once.",
                dropped - self.printed
            ));
            self.printed = dropped;
        }
        let first = self.next_decision;
        let mut decided = decisions::listed(world).skip_while(|record| record.number < first).peekable();
        loop {
            if let Some(record) = decided.next_if(|record| record.events_before <= self.printed) {
                let text = format!("Replica {}", decisions::sentence(&record.decision));
                self.print(record.at, decisions::kind(&record.decision), &text)?;
                self.next_decision = record.number + 1;
            } else if let Some(Record { at, event }) = world.events().get((self.printed - dropped) as usize) {
                self.print(*at, event_kind(event), &sentence(world, event))?;
                self.printed += 1;
            } else {
                return self.print_quorum(world);
            }
        }
    }

    /// No replica can know that the majority is gone, so the world has no event for it.
    fn print_quorum(&mut self, world: &World) -> Result<(), Failure> {
        let obstacle = Quorum::of(world).obstacle();
        match (std::mem::replace(&mut self.has_quorum, obstacle.is_none()), obstacle) {
            (true, Some(obstacle)) => self.print(
                world.now(),
                "quorum_lost",
                &format!("The control plane lost its quorum: {obstacle}."),
            ),
            (false, None) => {
                self.print(world.now(), "quorum_restored", "The control plane has a quorum again.")
            }
            _ => Ok(()),
        }
    }

    fn print(&self, at: SimTime, kind: &'static str, text: &str) -> Result<(), Failure> {
        let line = if self.json {
            serde_json::to_string(&JsonLine { at_s: at.as_secs_f64(), kind, text })
                .map_err(std::io::Error::from)?
        } else {
            format!("{}  {text}", clock_millis(at))
        };
        super::result(&line)
    }
}
