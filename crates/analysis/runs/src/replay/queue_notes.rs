//! What a replay under Kueue, Volcano or KAI has to say about its queues.

use switchyard_queues::Kind;
use switchyard_scheduler::EvictionLoop;

/// Caveats about a run under Kueue, Volcano or KAI.
#[derive(Clone, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct QueueNotes {
    /// Settings that could change decisions but aren't modeled, as noun phrases.
    pub unmodeled: Vec<String>,
    /// The limits that were lost in translating another scheduler's queues. `unmodeled` names them too.
    pub dropped_limits: Vec<switchyard_queues::Limit>,
    /// The scheduler that the queues were written for, if it is another one.
    pub translated_from: Option<Kind>,
    pub eviction_loops: Vec<EvictionLoop>,
}

impl QueueNotes {
    /// What isn't modeled, in a sentence.
    pub fn not_modeled(&self) -> Option<String> {
        (!self.unmodeled.is_empty()).then(|| format!("Not modeled: {}.", self.unmodeled.join("; ")))
    }

    /// What `policy` made of another scheduler's queues, in a sentence.
    pub fn translation(&self, policy: &str) -> Option<String> {
        self.translated_from.map(|original| switchyard_settings::quotas::translation_note(original, policy))
    }

    /// The first eviction loop, and how the replay got past it.
    pub fn loops(&self) -> Option<String> {
        let (first, more) = self.eviction_loops.split_first()?;
        let more = match more.len() {
            0 => String::new(),
            count => format!(", and {} followed", switchyard_format::counted(count, "other loop")),
        };
        Some(format!(
            "{first} It began at {}{more}. The replay pauses a loop until a job arrives or finishes, so a real cluster \
             would lose more work.",
            first.at
        ))
    }
}
