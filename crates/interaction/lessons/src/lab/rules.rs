//! What is left of a lab without its wording and its presentation: everything that can affect a score.

use serde_json::{Map, Value};
use switchyard_incident::says_yes;

use super::Lab;
use super::file::Step;
use super::sweep::Sweep;

/// The keys that only affect what the student sees. Any other key counts, so a new one can't be used to change a score.
const PRESENTATION: [&str; 30] = [
    "$schema",
    "alerted",
    "baseline",
    "columns",
    "diagram",
    "focused",
    "frame",
    "hide",
    "highlight",
    "hints",
    "language",
    "large_terminal",
    "measured",
    "met",
    "names",
    "pauses",
    "phrases",
    "point",
    "reading",
    "reply",
    "rows",
    "running",
    "scene",
    "script",
    "show_board",
    "shows",
    "sides",
    "sweep",
    "text",
    "title",
];
/// The keys of lists of pairs, each with the index of the label in a pair.
const LABELED: [(&str, usize); 4] = [("goals", 0), ("settings", 0), ("hosts", 0), ("missed", 1)];

impl Lab {
    /// Two labs with the same rules give the same score for the same moves.
    pub fn rules(&self) -> String {
        let mut rules = serde_json::from_str(&self.text).unwrap_or_default();
        strip(&mut rules);
        rules.sort_all_objects();
        // A slider's values are presentation, but not whether it must be tried.
        let sliders = self.steps.iter().filter(|step| self.requires_slider(step));
        sliders.fold(rules.to_string(), |rules, step| format!("{rules} {}", step.id))
    }

    pub(super) fn requires_slider(&self, step: &Step) -> bool {
        step.has_slider() && self.sweep.as_ref().is_some_and(Sweep::has_goal)
    }
}

fn strip(value: &mut Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(strip),
        Value::Object(keys) => strip_keys(keys),
        _ => {}
    }
}

fn strip_keys(keys: &mut Map<String, Value>) {
    // A reply's first word can mark the right answer.
    let is_correct = keys.remove("correct").and_then(|correct| correct.as_bool());
    if is_correct.unwrap_or_else(|| keys.get("reply").and_then(Value::as_str).is_some_and(says_yes)) {
        keys.insert("correct".to_owned(), true.into());
    }
    keys.retain(|key, value| !(PRESENTATION.contains(&key.as_str()) || key == "missed" && value.is_string()));
    for (key, value) in keys {
        match (key.as_str(), value) {
            ("scenario", Value::Object(scenario)) => drop(scenario.remove("name")),
            // Commands have keys of their own, such as `script`.
            ("scenario" | "do", _) => {}
            (key, value) => {
                if let Some(&(_, label)) = LABELED.iter().find(|(own, _)| *own == key) {
                    let pairs = value.as_array_mut().into_iter().flatten();
                    pairs.filter_map(|pair| pair.get_mut(label)).for_each(|text| *text = Value::Null);
                }
                strip(value);
            }
        }
    }
}
