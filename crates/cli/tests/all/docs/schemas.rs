//! Compares the JSON schemas with the parsers: keys, enum values, types and required fields.
//!
//! A parser stops at the first error, so any position can be probed with input that is truncated there. The
//! parser either rejects that position or reports an unexpected end. `tests/browser/schemas.test.mjs`
//! validates whole files.

use std::collections::BTreeSet;

use serde_json::{Value, json};
use switchyard_lessons::lab::Lab;
use switchyard_sim::Scenario;

use crate::docs::text_of;

fn schema(file: &str) -> Value {
    serde_json::from_str(&text_of(&format!("docs/{file}"))).unwrap()
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

fn properties(node: &Value) -> impl Iterator<Item = (&String, &Value)> {
    node["properties"].as_object().into_iter().flatten().filter(|(key, _)| *key != "$schema")
}

/// The node with each `$ref` replaced by what it names.
fn inlined(node: &Value, root: &Value) -> Value {
    if let Some(address) = node["$ref"].as_str() {
        let (file, pointer) = address.split_once('#').unwrap_or((address, ""));
        let root = if file.is_empty() { root } else { &schema(file) };
        return inlined(root.pointer(pointer).expect(address), root);
    }
    match node {
        Value::Object(fields) => fields.iter().map(|(key, value)| (key, inlined(value, root))).collect(),
        Value::Array(items) => items.iter().map(|item| inlined(item, root)).collect(),
        _ => node.clone(),
    }
}

/// A minimal value that is valid under this schema.
fn sample(node: &Value) -> Value {
    let given = ["/const", "/enum/0", "/examples/0", "/minimum"].iter().find_map(|at| node.pointer(at));
    let field = |(key, value)| (key, sample(value));
    given.cloned().unwrap_or_else(|| match node["type"].as_str().or(node["type"][0].as_str()) {
        None => sample(node.pointer("/anyOf/0").unwrap()),
        Some("object") if node["minProperties"] == 1 => properties(node).take(1).map(field).collect(),
        Some("object") => properties(node)
            .filter(|(key, _)| items(&node["required"]).any(|one| one == *key))
            .map(field)
            .collect(),
        Some("array") if node["items"].is_object() => {
            (0..node["minItems"].as_u64().unwrap_or(0)).map(|_| sample(&node["items"])).collect()
        }
        Some("array") => items(&node["items"]).map(sample).collect(),
        Some("string") => json!("text"),
        Some("boolean") => json!(true),
        Some("null") => Value::Null,
        Some(_) => json!(-1),
    })
}

/// The keys and enum values that a schema node allows.
fn words(node: &Value) -> BTreeSet<String> {
    let listed = items(&node["enum"]).filter_map(Value::as_str).map(str::to_owned);
    listed
        .chain(properties(node).map(|(key, _)| key.clone()))
        .chain(items(&node["anyOf"]).flat_map(words))
        .collect()
}

/// The alternatives that a parse error suggests for `?`, or `None` if the parser ignores unknown keys.
fn offered(error: &str) -> Option<BTreeSet<String>> {
    let words: Vec<_> = match error.split_once("choose one of ") {
        // Metrics take arguments, so the schema can't list them.
        Some(_) if error.contains("unknown metric") => return None,
        Some((_, list)) => list.split(", ").collect(),
        None => error.split_once("`?`, expected")?.1.split('`').skip(1).step_by(2).collect(),
    };
    Some(words.into_iter().filter(|word| *word != "$schema").map(str::to_owned).collect())
}

/// A function that parses text and returns the error message.
struct Parser(fn(&str) -> String);

impl Parser {
    /// Recursively checks a schema node at the position after the JSON prefix `before`.
    fn check(&self, node: &Value, before: &str) {
        let allowed = words(node);
        let known =
            ["\"?\"", "{\"?\":0"].iter().find_map(|probe| offered(&self.0(&format!("{before}{probe}"))));
        match known {
            Some(mut known) if node["type"] != "null" => {
                if known.contains("kill_leader") {
                    // The parser accepts all intents, and a lab is checked afterward.
                    known.retain(|intent| allowed.contains(intent));
                }
                let differing: Vec<_> = known.symmetric_difference(&allowed).collect();
                assert!(
                    differing.is_empty(),
                    "after {before} only the parser or only the schema has {differing:?}"
                );
            }
            // The variants of `Domains` and the shares of a placement ignore unknown keys.
            _ => assert!(
                allowed.is_empty() || before.contains("domains") || before.ends_with("\"placement\":["),
                "no keys are offered after {before}"
            ),
        }
        self.check_form(node, before);
    }

    fn check_form(&self, node: &Value, before: &str) {
        if let Some(forms) = node["anyOf"].as_array() {
            return forms.iter().for_each(|form| self.check_form(form, before));
        }
        for value in items(&node["enum"]).chain([&sample(node)]).filter(|_| !before.is_empty()) {
            let error = self.0(&format!("{before}{value}"));
            assert!(error.contains("EOF while parsing"), "the schema allows {before}{value}, but: {error}");
        }
        for key in items(&node["required"]).filter_map(Value::as_str) {
            let mut value = sample(node);
            value.as_object_mut().unwrap().remove(key);
            let error = self.0(&format!("{before}{value}"));
            assert!(
                error.contains(&format!("missing field `{key}`")),
                "{before}{value} needs no {key}: {error}"
            );
        }
        for (key, value) in properties(node) {
            self.check(value, &format!("{before}{{\"{key}\":"));
        }
        let mut before = format!("{before}[");
        for item in items(&node["items"]).chain(node.get("items").filter(|item| item.is_object())) {
            self.check(item, &before);
            before += &format!("{},", sample(item));
        }
    }
}

#[test]
fn the_scenario_schema_follows_the_parser() {
    let root = schema("scenario.schema.json");
    Parser(|text| Scenario::from_json(text).expect_err(text).to_string()).check(&inlined(&root, &root), "");
}

#[test]
fn the_lab_schema_follows_the_parser() {
    let root = schema("lab.schema.json");
    Parser(|text| Lab::read(text).expect_err(text)).check(&inlined(&root, &root), "");
}

#[test]
fn the_references_name_every_key_and_word() {
    // Other pages describe these, or only the schema does.
    let elsewhere = [
        "policy",
        "multifactor",
        "slurm",
        "rule",
        "invariant",
        "site",
        "limits",
        "fault_kind",
        "topology_unit",
        "timing",
    ];
    for (file, page) in [
        ("scenario.schema.json", "docs/reference/scenario.md"),
        ("lab.schema.json", "docs/reference/labs.md"),
    ] {
        let (root, text) = (schema(file), text_of(page));
        let parts = root["definitions"].as_object().unwrap().iter();
        let parts = parts.filter(|(name, _)| !elsewhere.contains(&name.as_str())).map(|(_, part)| part);
        let is_missing = |word: &String| !text.split(['`', '"']).any(|quoted| quoted == word);
        let missing: Vec<_> = parts.chain([&root]).flat_map(words).filter(is_missing).collect();
        assert!(missing.is_empty(), "{page} lacks {missing:?}");
    }
}

#[test]
fn a_lab_may_name_its_schema() {
    let text = text_of("traces/labs/backfill.json").replacen('{', r#"{"$schema": "lab.schema.json","#, 1);
    assert_eq!(switchyard_traces::classify("", &text), Ok(switchyard_traces::FileKind::Lab));
    Lab::read(&text).unwrap();
}
