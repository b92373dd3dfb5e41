//! The tables of `docs/reference/metrics.md`, from the schemas of the structs that `--json` serializes.
//!
//! A field's doc comment describes its key. Two `schemars` attributes shape the tables:
//!
//! - `with = "serde_json::Value"` leaves out the keys inside a field.
//! - `!flatten` with a name that starts with `*` gives a flattened field one row, labeled "Other keys".
//!
//! `tests/all/documented.rs` checks the tables against the command's real output.

use std::collections::BTreeSet;

use schemars::JsonSchema;
use schemars::generate::SchemaSettings;
use serde_json::Value;
use switchyard_engine::metric::Metric;

use super::{assert_current, table};
use crate::show::{compare_json, explanation_json, replay_json};

/// The path of the struct that a field holds, directly or in a list or an option.
fn reference(field: &Value) -> Option<&str> {
    field["$ref"].as_str().or_else(|| reference(field.get("items").or_else(|| field["anyOf"].get(0))?))
}

/// A row for each key of `object`, with the optional ones last. A nested struct's keys follow the first field that holds it.
fn rows<'a>(
    root: &'a Value,
    object: &'a Value,
    depth: usize,
    seen: &mut BTreeSet<&'a str>,
) -> Vec<[String; 2]> {
    let mut fields: Vec<_> = object["properties"].as_object().unwrap().iter().collect();
    // Only `required` keeps the order of the struct.
    let required = object["required"].as_array().unwrap();
    fields.sort_by_key(|(key, _)| required.iter().position(|other| other == *key).unwrap_or(usize::MAX));
    let mut all = Vec::new();
    for (key, field) in fields {
        let mut description = field["description"].as_str().unwrap_or_default().replace('\n', " ");
        assert!(!description.is_empty(), "{key} needs a doc comment for the manual");
        if key == "*by_id" {
            description +=
                &format!(" `{}`.", Metric::in_json().map(Metric::id).collect::<Vec<_>>().join("`, `"));
        }
        let label = if key.starts_with('*') { "Other keys".to_owned() } else { format!("`{key}`") };
        all.push(["&emsp;".repeat(depth) + &label, description]);
        if let Some(path) = reference(field).filter(|path| seen.insert(path)) {
            all.extend(rows(root, root.pointer(path.trim_start_matches('#')).unwrap(), depth + 1, seen));
        }
    }
    all
}

fn keys<T: JsonSchema>() -> String {
    let schema = SchemaSettings::draft2020_12().for_serialize().into_generator().into_root_schema_for::<T>();
    table(["key", "value"], rows(schema.as_value(), schema.as_value(), 0, &mut BTreeSet::new()))
}

#[test]
fn json_keys() {
    let parts = [
        ("replay", keys::<replay_json::ReplayJson<'_>>()),
        ("explain", keys::<explanation_json::Told<'_>>()),
        ("compare", keys::<compare_json::Page<'_>>()),
    ];
    assert_current("reference/metrics.md", &parts);
}
