//! The last definitions of `docs/output.schema.json`, from the structs that `--json` serializes.
//!
//! A field's doc comment describes its key. Two `schemars` attributes shape the definitions:
//!
//! - `with = "serde_json::Value"` leaves out the keys inside a field.
//! - `!flatten` with a name that starts with `*` describes a flattened field under `additionalProperties`.
//!
//! `tests/all/documented.rs` checks them against the command's real output.

use std::collections::BTreeSet;

use schemars::JsonSchema;
use schemars::generate::SchemaSettings;
use serde_json::{Value, json};
use switchyard_engine::metric::Metric;

use super::assert_file;
use crate::show::{compare_json, explanation_json, replay_json};

/// The path of the struct that a field holds, directly or in a list or an option.
fn reference(field: &Value) -> Option<&str> {
    field["$ref"].as_str().or_else(|| reference(field.get("items").or_else(|| field["anyOf"].get(0))?))
}

/// The schema of `object` without its braces, with a line for each key and the optional keys last.
///
/// A nested struct is described only in the first field that holds it.
fn members<'a>(root: &'a Value, object: &'a Value, indent: &str, seen: &mut BTreeSet<&'a str>) -> String {
    let mut fields: Vec<_> = object["properties"].as_object().unwrap().iter().collect();
    // Only `required` keeps the order of the struct.
    let required = object["required"].as_array().unwrap();
    fields.sort_by_key(|(key, _)| required.iter().position(|other| other == *key).unwrap_or(usize::MAX));
    let (mut lines, mut others) = (Vec::new(), Vec::new());
    for (key, field) in fields {
        let mut description = field["description"].as_str().unwrap_or_default().replace('\n', " ");
        assert!(!description.is_empty(), "{key} needs a doc comment for the output schema");
        if key == "*by_id" {
            description +=
                &format!(" `{}`.", Metric::in_json().map(Metric::id).collect::<Vec<_>>().join("`, `"));
        }
        if key.starts_with('*') {
            others.push(description);
            continue;
        }
        let nested = reference(field).filter(|path| seen.insert(path)).map_or_else(String::new, |path| {
            let object = root.pointer(path.trim_start_matches('#')).unwrap();
            let inner = members(root, object, &format!("{indent}  "), seen);
            if field["items"].is_null() { format!(", {inner}") } else { format!(", \"items\": {{{inner}}}") }
        });
        lines.push(format!("{indent}  \"{key}\": {{\"description\": {}{nested}}}", json!(description)));
    }
    let mut text = format!("\"properties\": {{\n{}\n{indent}}}", lines.join(",\n"));
    if !others.is_empty() {
        text += &format!(", \"additionalProperties\": {{\"description\": {}}}", json!(others.join(" ")));
    }
    text
}

fn definition<T: JsonSchema>(name: &str) -> String {
    let schema = SchemaSettings::draft2020_12().for_serialize().into_generator().into_root_schema_for::<T>();
    let members = members(schema.as_value(), schema.as_value(), "      ", &mut BTreeSet::new());
    format!("    \"{name}\": {{\n      {members}\n    }}")
}

#[test]
fn json_keys() {
    let definitions = [
        definition::<replay_json::ReplayJson<'_>>("replay"),
        definition::<explanation_json::Told<'_>>("explain"),
        definition::<compare_json::Page<'_>>("compare"),
    ];
    assert_file("output.schema.json", |old| {
        let (written, _) = old.split_once("    \"replay\": {\n").unwrap();
        format!("{written}{}\n  }}\n}}\n", definitions.join(",\n"))
    });
}
