//! Writes a scenario as a person would: defaults are left out, and each intervention takes one line.

use serde_json::{Map, Value};
use switchyard_model::Reliability;

use crate::scenario::reliability::TIME_KEYS;
use crate::scenario::{Scenario, node_names};
use crate::timing::Timing;

/// The order of the keys in a written file.
const KEYS: &[&str] = &[
    "version",
    "name",
    "about",
    "seed",
    "replicas",
    "spares",
    "hardware",
    "nodes",
    "fleet",
    "profiles",
    "nic_failover",
    "price",
    "reliability",
    "site",
    "unix_start",
    "instant",
    "workload",
    "services",
    "initial",
    "policy",
    "policies",
    "queues",
    "timing",
    "broken",
    "interventions",
    "expect",
    "without",
    "until",
];

impl Scenario {
    /// The text of a scenario file.
    // Inlined for the same reason as `from_json`.
    #[inline]
    pub fn to_json(&self) -> String {
        node_names::file_with_names(self.to_indexed_json(), self)
    }

    /// The same text before [`node_names::file_with_names`], for a file that contains the scenario.
    #[inline]
    pub fn to_indexed_json(&self) -> String {
        let object = |value| match value {
            Ok(Value::Object(map)) => map,
            // A struct with named fields is always an object.
            _ => Map::new(),
        };
        let mut all = object(serde_json::to_value(self));
        let defaults = [
            ("timing", object(serde_json::to_value(Timing::default()))),
            ("reliability", object(serde_json::to_value(Reliability::default()))),
        ];
        for (name, usual) in defaults {
            if let Some(Value::Object(settings)) = all.get_mut(name) {
                // A time of 0 isn't the default there.
                let is_needed = |key: &str| {
                    TIME_KEYS.contains(&key)
                        && self.reliability.as_ref().is_some_and(Reliability::has_restarts)
                };
                settings.retain(|key, value| usual.get(key) != Some(value) || is_needed(key));
                if settings.is_empty() {
                    all.remove(name);
                }
            }
        }
        debug_assert!(
            all.keys().all(|key| KEYS.contains(&key.as_str())),
            "a key would be left out of the file"
        );
        let lines = KEYS.iter().filter_map(|key| Some(format!("  \"{key}\": {}", text(all.get(*key)?, 1))));
        format!("{{\n{}\n}}\n", lines.collect::<Vec<_>>().join(",\n"))
    }
}

/// Formats JSON with one line per item for lists of objects, and a single line for anything else.
fn text(value: &Value, depth: usize) -> String {
    let indent = "  ".repeat(depth);
    match value {
        Value::Array(items) if items.iter().any(Value::is_object) => {
            let lines: Vec<_> = items.iter().map(|item| format!("{indent}  {item}")).collect();
            format!("[\n{}\n{indent}]", lines.join(",\n"))
        }
        Value::Object(map) if map.len() == 1 => {
            let only = map.iter().map(|(key, value)| format!("\"{key}\": {}", text(value, depth)));
            format!("{{ {} }}", only.collect::<String>())
        }
        other => other.to_string(),
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use switchyard_model::{ReplicaId, SimTime};

    use super::*;
    use crate::command::{Command, Intervention};

    #[test]
    fn a_schema_is_ignored_first_and_last_and_moves_no_error() {
        let read =
            |members: &str| Scenario::from_json(&format!("{{{members}}}")).map_err(|error| error.to_string());
        let (plain, schema) = (r#""version": 1, "name": "a""#, r#""$schema" : "ü.json""#);
        assert_eq!(read(&format!("{schema},\n{plain}")), read(plain));
        assert_eq!(read(&format!("{plain},\n{schema}")), read(plain));
        assert_eq!(read(&format!("{schema},\n\"sed\": 1")), read("\n\"sed\": 1"));
    }

    #[test]
    fn each_command_takes_one_line_and_the_text_round_trips() {
        let mut scenario = Scenario::yard(3);
        scenario.timing.loss_ppm = 7;
        let at = SimTime::from_secs(90);
        scenario.interventions = vec![Intervention { at, command: Command::CrashReplica(ReplicaId(1)) }];
        let text = scenario.to_json();
        assert!(text.contains("\n    {\"at\":\"90 s\",\"do\":{\"crash_replica\":\"B\"}}\n"), "{text}");
        assert!(text.contains("\"timing\": { \"loss_ppm\": 7 }"), "{text}");
        assert_eq!(Scenario::from_json(&text).unwrap(), scenario);
    }
}
