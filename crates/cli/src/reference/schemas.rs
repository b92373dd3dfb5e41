//! The tables of keys for labs, scenarios and sites, from the descriptions in their JSON schemas.
//!
//! A description is Markdown, and its links are relative to `docs/`, where the schemas are.

use serde_json::Value;

use super::{assert_current, input_schemas, table};

/// A row for each key of `object`: the required ones first, and then the others in alphabetical order.
fn keys(object: &Value) -> String {
    let place = |key: &str| object["required"].as_array()?.iter().position(|other| other == key);
    let mut fields: Vec<_> = object["properties"].as_object().unwrap().iter().collect();
    fields.retain(|(key, _)| *key != "$schema");
    fields.sort_by_key(|&(key, _)| (place(key).unwrap_or(usize::MAX), key));
    let rows = fields.into_iter().map(|(key, field)| {
        let description = field["description"].as_str().unwrap_or_default().replace("](", "](../");
        assert!(!description.is_empty(), "{key} needs a description in its schema");
        let prefix = if place(key).is_some() { "Required. " } else { "" };
        [format!("`{key}`"), format!("{prefix}{description}")]
    });
    table(["Key", "Description"], rows)
}

/// `tables` has each table's name on the page, and the JSON pointer to its object in the schema.
fn assert_tables(page: &str, root: &Value, tables: &[(&str, &str)]) {
    let parts: Vec<_> =
        tables.iter().map(|&(name, pointer)| (name, keys(root.pointer(pointer).unwrap()))).collect();
    assert_current(page, &parts);
}

#[test]
fn lab_keys() {
    let tables = [
        ("lab", ""),
        ("step", "/definitions/step"),
        ("button", "/definitions/button"),
        ("run", "/definitions/run"),
        ("box", "/definitions/box"),
        ("sweep", "/definitions/sweep"),
        ("tuning", "/definitions/tuning"),
        ("challenge", "/definitions/challenge"),
    ];
    assert_tables("reference/labs.md", &input_schemas::lab(), &tables);
}

#[test]
fn scenario_keys() {
    let tables = [
        ("scenario", ""),
        ("job", "/definitions/listed_job"),
        ("class", "/definitions/node_class"),
        ("reliability", "/definitions/reliability"),
        ("queues", "/definitions/queues"),
        ("expected", "/definitions/expected/anyOf/1"),
    ];
    assert_tables("reference/scenario.md", &input_schemas::scenario(), &tables);
}

#[test]
fn site_keys() {
    let tables = [
        ("partition", "/definitions/site/properties/partitions/items"),
        ("qos", "/definitions/site/properties/qos/items"),
        ("limits", "/definitions/limits"),
    ];
    assert_tables("reference/sites.md", &input_schemas::scenario(), &tables);
}
