//! Compares the handwritten definitions of `docs/output.schema.json` with what `--json` really prints.

use std::collections::BTreeSet;
use std::process::Command;

use serde_json::Value;

use crate::docs::{root, text_of};

/// Commands, with the schema's definitions that their output contains and the JSON pointer to each.
const OUTPUTS: &[(&str, &[(&str, &str)])] = &[
    ("now snapshot.txt --draws 1 --no-remedies", &[("now", ""), ("now_job", "/jobs/0")]),
    ("now snapshot.txt --draws 1 --no-remedies --job 4423", &[("now", "")]),
    ("now kueue-dump.yaml --draws 1 --no-remedies", &[("now", ""), ("now_job", "/jobs/0")]),
    ("now --backtest history.txt --moments 5 --draws 1", &[("backtest", ""), ("score", "/forecast")]),
    (
        "compare history.txt --slurm-conf history.conf --policy easy --seeds 0 --price 2 --reclaim on --metrics --what-if nodes=+1",
        &[("what_if", ""), ("bar", "/bars/0"), ("recorded", "/recorded")],
    ),
    (
        "compare history.txt --policy kueue --team vision=64,climate=64,language=64,robotics=64 --seeds 0 --price 2 --failure-rate 900 --what-if checkpoint=10min",
        &[("what_if", ""), ("bar", "/bars/0")],
    ),
    ("inspect history.txt", &[("inspect", ""), ("profile", "/profile")]),
    ("inspect kueue-dump.yaml", &[("dump", "")]),
    ("run four-replicas.json --baseline", &[("baseline", "/baseline")]),
    ("replay --scenario reclaim.json --policy kueue", &[("team", "/teams/0")]),
];

/// Keys that only rare inputs produce.
const RARE: [&str; 1] = ["what_if.with_inferred_limits"];

/// Definitions that are generated from the structs, and checked in `documented.rs`.
const GENERATED: [&str; 3] = ["replay", "explain", "compare"];

fn output_of(arguments: &str) -> Value {
    let ran = Command::new(env!("CARGO_BIN_EXE_switchyard"))
        .args(arguments.split(' '))
        .arg("--json")
        .current_dir(root().join("tests/compatibility/files"))
        .output()
        .unwrap();
    assert!(ran.status.success(), "{arguments}: {}", String::from_utf8_lossy(&ran.stderr));
    serde_json::from_slice(&ran.stdout).unwrap()
}

fn keys(definition: &str, object: &Value) -> Vec<String> {
    object.as_object().expect(definition).keys().map(|key| format!("{definition}.{key}")).collect()
}

#[test]
fn the_schema_has_exactly_the_keys_that_are_printed() {
    let mut printed = BTreeSet::from(RARE.map(str::to_owned));
    for (arguments, parts) in OUTPUTS {
        let output = output_of(arguments);
        printed.extend(
            parts.iter().flat_map(|(name, pointer)| keys(name, output.pointer(pointer).expect(name))),
        );
    }
    let schema: Value = serde_json::from_str(&text_of("docs/output.schema.json")).unwrap();
    let definitions = schema["definitions"].as_object().unwrap();
    let written = definitions.iter().filter(|(name, _)| !GENERATED.contains(&name.as_str()));
    let described: BTreeSet<_> = written.flat_map(|(name, one)| keys(name, &one["properties"])).collect();
    let missing: Vec<_> = printed.difference(&described).collect();
    let unseen: Vec<_> = described.difference(&printed).collect();
    assert!(printed == described, "the schema lacks {missing:?}, and no command printed {unseen:?}");
}
