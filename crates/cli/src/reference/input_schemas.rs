//! Generates the JSON schemas of scenarios and labs from the types that parse them.
//!
//! The first paragraph of a doc comment is the description. A type with `schemars(rename)` becomes a definition, and the
//! others are `inline`. `schemars` ignores Serde's aliases, so repeat one as `extend("alias" = "name")`.

use schemars::generate::SchemaSettings;
use schemars::transform::{ReplacePrefixItems, transform_subschemas};
use schemars::{JsonSchema, Schema};
use serde_json::{Map, Value, json};
use switchyard_lessons::lab::Lab;
use switchyard_sim::Scenario;

use super::assert_file;

const SCENARIO_FILE: &str = "scenario.schema.json";

pub(super) fn scenario() -> Value {
    generate::<Scenario>("Switchyard scenario", "A run of the simulated cluster; see reference/scenario.md.")
        .into()
}

pub(super) fn lab() -> Value {
    let about = "An interactive lesson made of a scenario and a list of steps. See reference/labs.md.";
    let (mut lab, shared) = (generate::<Lab>("Switchyard lab", about), &scenario()["definitions"]);
    let definitions = lab.get_mut("definitions").unwrap().as_object_mut().unwrap();
    definitions.retain(|name, _| name != "scenario" && shared.get(name).is_none());
    refer_to_scenario(&mut lab, shared);
    lab.into()
}

fn refer_to_scenario(schema: &mut Schema, shared: &Value) {
    transform_subschemas(&mut |part: &mut Schema| refer_to_scenario(part, shared), schema);
    if let Some(Value::String(target)) = schema.get_mut("$ref") {
        match target.trim_start_matches("#/definitions/") {
            "scenario" => *target = SCENARIO_FILE.to_owned(),
            name if shared.get(name).is_some() => target.insert_str(0, SCENARIO_FILE),
            _ => {}
        }
    }
}

fn generate<T: JsonSchema>(title: &str, description: &str) -> Schema {
    let mut settings = SchemaSettings::draft07();
    settings.transforms = vec![Box::new(ReplacePrefixItems::default()), Box::new(simplify)];
    let mut schema = settings.into_generator().into_root_schema_for::<T>();
    schema.insert("title".into(), title.into());
    schema.insert("description".into(), description.into());
    schema
}

/// Removes what only concerns Rust.
fn simplify(schema: &mut Schema) {
    if let Some(Value::Array(variants)) = schema.remove("oneOf") {
        schema.ensure_object().append(merge_variants(variants).as_object_mut().unwrap());
    }
    if let Some(Value::Object(properties)) = schema.get_mut("properties") {
        let aliases: Vec<_> = properties
            .values_mut()
            .filter_map(|value| {
                let alias = value.as_object_mut()?.remove("alias")?;
                Some((alias.as_str()?.to_owned(), value.clone()))
            })
            .collect();
        properties.extend(aliases);
    }
    if let Some(Value::String(description)) = schema.get_mut("description") {
        *description = summary(description);
    }
    // The width of an integer isn't part of the file format, and a set may repeat an item.
    let widest = match schema.remove("format").as_ref().and_then(Value::as_str) {
        Some("uint8") => json!(u8::MAX),
        Some("uint16") => json!(u16::MAX),
        _ => Value::Null,
    };
    schema.ensure_object().retain(|key, value| match key.as_str() {
        "maximum" => *value != widest,
        "default" => value.is_boolean() || value.is_number(),
        key => key != "uniqueItems",
    });
    transform_subschemas(
        &mut |part: &mut Schema| {
            if part.as_object().is_some() {
                simplify(part);
            }
        },
        schema,
    );
}

/// Turns an enum's variants into a list of words and an object with one key. Otherwise, a validator would report an error
/// for every variant.
fn merge_variants(variants: Vec<Value>) -> Value {
    let (mut words, mut properties) = (Vec::new(), Map::new());
    for variant in variants {
        words.extend(variant["enum"].as_array().into_iter().flatten().cloned());
        words.extend(["const", "alias"].iter().filter_map(|key| variant.get(key)).cloned());
        for (key, mut value) in variant["properties"].as_object().cloned().unwrap_or_default() {
            if let Some(description) = variant.get("description") {
                value["description"] = description.clone();
            }
            properties.insert(key, value);
        }
    }
    let object = json!({
        "type": "object", "additionalProperties": false, "minProperties": 1, "maxProperties": 1, "properties": properties,
    });
    match (words.is_empty(), properties.is_empty()) {
        (true, _) => object,
        (_, true) => json!({"enum": words}),
        _ => json!({"anyOf": [{"enum": words}, object]}),
    }
}

/// The first paragraph of a doc comment on one line, without its links to Rust items.
fn summary(comment: &str) -> String {
    let paragraph = comment.split("\n\n").next().unwrap().replace('\n', " ").replace("`None`", "`null`");
    let mut parts = paragraph.split('[');
    let start = parts.next().unwrap().to_owned();
    parts.fold(start, |text, part| {
        let (label, rest) = part.split_once(']').unwrap_or_default();
        match rest.strip_prefix('(').and_then(|rest| rest.split_once(')')) {
            Some((target, rest)) if !target.contains('.') => format!("{text}{label}{rest}"),
            None if label.starts_with('`') => format!("{text}{label}{rest}"),
            _ => format!("{text}[{part}"),
        }
    })
}

#[test]
fn the_files_are_current() {
    for (file, schema) in [(SCENARIO_FILE, scenario()), ("lab.schema.json", lab())] {
        // Unlike a `Value`, a `Schema` writes its keys in the customary order.
        let schema = Schema::try_from(schema).unwrap();
        assert_file(file, |_| serde_json::to_string_pretty(&schema).unwrap() + "\n");
    }
}
