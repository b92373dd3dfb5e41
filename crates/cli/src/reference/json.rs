//! `docs/reference/json.md`, from the fields of the structs that `--json` serializes and their doc comments.
//!
//! `tests/all/documented.rs` checks the resulting tables against the command's real output.

use std::collections::BTreeSet;
use std::fs;

use super::{assert_current, table};

/// The lines of the fields of the struct `name`, if `source` defines it.
fn fields<'a>(source: &'a str, name: &str) -> Option<impl Iterator<Item = &'a str>> {
    let is_header = |line: &str| {
        let declared = line.split_once("struct ").and_then(|(_, rest)| rest.split(['<', ' ']).next());
        declared == Some(name)
    };
    let mut lines = source.lines();
    lines.find(|line| is_header(line))?;
    Some(lines.take_while(|line| *line != "}").map(str::trim))
}

/// A row for each key of the struct `name`. The keys of a nested struct follow the first field that has it.
fn rows<'a>(source: &'a str, name: &str, depth: usize, seen: &mut BTreeSet<&'a str>) -> Vec<[String; 2]> {
    let mut all = Vec::new();
    let mut comment = Vec::new();
    let mut is_flattened = false;
    for line in fields(source, name).unwrap() {
        if let Some(text) = line.strip_prefix("/// ") {
            comment.push(text);
        } else if line.starts_with("#[") {
            assert!(!line.contains("rename"), "{name}: the manual's generator doesn't support {line}");
            is_flattened |= line.contains("flatten");
        } else if !line.starts_with("//") {
            let (key, kind) = line.split_once(": ").unwrap();
            let mut words = kind.split(|letter: char| !letter.is_alphanumeric());
            let nested = words.find(|word| fields(source, word).is_some() && seen.insert(word));
            if !is_flattened || nested.is_none() {
                assert!(!comment.is_empty(), "{name}::{key} needs a doc comment for the manual");
                let label = if is_flattened { "Other keys".to_owned() } else { format!("`{key}`") };
                all.push([format!("{}{label}", "&emsp;".repeat(depth)), comment.join(" ")]);
            }
            if let Some(nested) = nested {
                all.extend(rows(source, nested, depth + usize::from(!is_flattened), seen));
            }
            comment.clear();
            is_flattened = false;
        }
    }
    all
}

#[test]
fn json_keys() {
    let objects = [
        (
            "replay",
            "ReplayJson",
            &["show/replay_json.rs", "show/teams.rs", "../../experiment/src/trial.rs"][..],
        ),
        ("explain", "Told", &["show/explanation_json.rs"]),
        ("compare", "Page", &["show/compare_json.rs"]),
    ];
    let read =
        |file: &&str| fs::read_to_string(format!("{}/src/{file}", env!("CARGO_MANIFEST_DIR"))).unwrap();
    let parts = objects.map(|(command, name, files)| {
        let source: String = files.iter().map(read).collect();
        (command, table(["key", "value"], rows(&source, name, 0, &mut BTreeSet::new())))
    });
    assert_current("reference/json.md", &parts);
}
