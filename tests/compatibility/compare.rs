//! Whether an output still holds all that the release wrote. Additions are allowed, and the version may differ.

use serde_json::{Map, Value};

/// The versions in the recorded outputs.
const RELEASES: [&str; 5] = ["0.1.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0"];

/// Whether this is the version of this build, which may end in a commit, as in `0.2.0+1a2b3c4`.
fn is_this_version(version: &Value) -> bool {
    version.as_str().and_then(|text| text.split('+').next()) == Some(env!("CARGO_PKG_VERSION"))
}

/// The first thing of `old` that `new` lacks. JSON and CSV are recognised by the first line of `old`.
pub(crate) fn difference(old: &str, new: &str) -> Option<String> {
    let first = old.lines().next()?;
    if first.starts_with(['{', '[']) {
        match serde_json::from_str(new) {
            Ok(new) => json("", &serde_json::from_str(old).unwrap(), &new),
            Err(error) => Some(format!("not JSON: {error}")),
        }
    } else if first.contains(',') && !first.contains(' ') {
        if !new.starts_with(first) {
            return Some(format!("the header no longer begins with {first}"));
        }
        let (mut old, new) = (rows(old), rows(new));
        // A sweep's ID is a hash that covers the version, so that shards of different builds never merge.
        for (old, new) in old.iter_mut().zip(&new) {
            if new.get("version").is_some_and(is_this_version) {
                old.remove("experiment");
            }
        }
        json("", &old.into(), &new.into())
    } else {
        let mut lines = new.lines();
        let lost = old.lines().find(|old| !lines.any(|new| is_same_line(old, new)));
        lost.map(|line| format!("the line {line:?} is missing in:\n{new}"))
    }
}

/// Whether two lines of text have the same words. A final `<text>` stands for a sentence, whose wording may change.
fn is_same_line(old: &str, new: &str) -> bool {
    let mut words = new.split_whitespace();
    match old.strip_suffix("<text>") {
        Some(start) => {
            start.split_whitespace().all(|word| words.next() == Some(word)) && words.next().is_some()
        }
        None => words.eq(old.split_whitespace()),
    }
}

fn json(path: &str, old: &Value, new: &Value) -> Option<String> {
    match (old, new) {
        (Value::Object(old), Value::Object(new)) => old.iter().find_map(|(key, old)| match new.get(key) {
            Some(new) => json(&format!("{path}.{key}"), old, new),
            None => Some(format!("{path}.{key} is missing")),
        }),
        (Value::Array(old), Value::Array(new)) if old.len() == new.len() => {
            (0..old.len()).find_map(|index| json(&format!("{path}[{index}]"), &old[index], &new[index]))
        }
        // Stands for a measurement of the machine.
        (_, Value::Number(_)) if old == "<number>" => None,
        // Stands for a sentence or a list of sentences, whose wording may change.
        (_, Value::String(_)) if old == "<text>" => None,
        (_, Value::Array(texts)) if old == "<text>" && texts.iter().all(Value::is_string) => None,
        _ if old == new || (RELEASES.iter().any(|release| old == release) && is_this_version(new)) => None,
        _ => Some(format!("{path} was {old} and is {new}")),
    }
}

/// A CSV table as a list of objects.
fn rows(table: &str) -> Vec<Map<String, Value>> {
    let mut reader = csv::Reader::from_reader(table.as_bytes());
    let header = reader.headers().unwrap().clone();
    let object = |row: csv::StringRecord| -> Map<String, Value> {
        header.iter().zip(&row).map(|(name, cell)| (name.into(), cell.into())).collect()
    };
    reader.records().map(|row| object(row.unwrap())).collect()
}

#[test]
fn additions_pass_and_changes_do_not() {
    for (old, added, changed) in [
        (r#"{"a":[null]}"#, r#"{"b":1,"a":[null]}"#, ["{}", r#"{"a":[1]}"#, r#"{"a":[null,1]}"#]),
        (r#"{"a":"<text>"}"#, r#"{"a":["b"]}"#, ["{}", r#"{"a":null}"#, r#"{"a":[1]}"#]),
        ("a,b\n1,2", "a,b,c\n1,2,3", ["b,a\n2,1", "a,b\n1,3", "a,b\n"]),
        ("a 1 <text>", "a  1 (any words)", ["a 1", "a 2 (any words)", "a 12 (any words)"]),
        ("a 1\nb 2", "a   1\nc 3\nb   2", ["b 2\na 1", "a 1\nb 3", ""]),
    ] {
        assert_eq!(difference(old, added), None);
        for new in changed {
            assert!(difference(old, new).is_some(), "{new}");
        }
    }
}

#[test]
fn a_sweep_gets_another_id_only_together_with_the_version() {
    let table =
        |id: &str, version: &str, wait: u32| format!("experiment,version,wait\n{id},{version},{wait}");
    let (old, version) = (table("a", RELEASES[0], 1), concat!(env!("CARGO_PKG_VERSION"), "+1a2b3c4"));
    assert_eq!(difference(&old, &table("b", version, 1)), None);
    for changed in [table("b", RELEASES[0], 1), table("b", version, 2), table("a", "0.0.1", 1)] {
        assert!(difference(&old, &changed).is_some(), "{changed}");
    }
}
