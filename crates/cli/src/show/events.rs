//! Prints a run's events, one per line, worded as in the page's Events tab.

use serde::Serialize;
use switchyard_actions::events::sentence;
use switchyard_actions::words::clock_millis;
use switchyard_engine::scenario::event_kind;
use switchyard_sim::{Record, World};

use crate::failure::Failure;

/// Prints events while the run goes on: the world keeps only the newest.
pub(crate) struct EventPrinter {
    json: bool,
    printed: u64,
}

#[derive(Serialize)]
struct JsonLine<'a> {
    at_s: f64,
    kind: &'static str,
    text: &'a str,
}

impl EventPrinter {
    pub(crate) const fn new(json: bool) -> Self {
        EventPrinter { json, printed: 0 }
    }

    /// Prints what happened since the last call.
    pub(crate) fn print_new(&mut self, world: &World) -> Result<(), Failure> {
        let dropped = world.events_dropped();
        if dropped > self.printed {
            super::say(&format!(
                "Skipped {} events because too many happened at once.",
                dropped - self.printed
            ));
            self.printed = dropped;
        }
        while let Some(Record { at, event }) = world.events().get((self.printed - dropped) as usize) {
            let text = sentence(world, event);
            let line = if self.json {
                let line = JsonLine { at_s: at.as_secs_f64(), kind: event_kind(event), text: &text };
                serde_json::to_string(&line).map_err(std::io::Error::from)?
            } else {
                format!("{}  {text}", clock_millis(*at))
            };
            super::result(&line)?;
            self.printed += 1;
        }
        Ok(())
    }
}
