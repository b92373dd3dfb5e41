//! docs/output.schema.json lists the fields of each JSON object: one may be added there and here, none may go.

use crate::common::figures;
use serde_json::Value;

const LAB: [&str; 4] = ["--generate", "seed-lab:300:5", "--policy", "seed-lab"];

/// The keys of an object and of all objects in it.
fn keys(value: &Value, all: &mut Vec<String>) {
    match value {
        Value::Object(fields) => {
            for (key, value) in fields {
                all.push(key.clone());
                // The keys in these two are the names of metrics, which docs/reference/metrics.md lists.
                if key != "metrics" && key != "definitions" {
                    keys(value, all);
                }
            }
        }
        Value::Array(items) => items.iter().for_each(|item| keys(item, all)),
        _ => {}
    }
}

fn documented(title: &str, page: &Value, least: usize) {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/output.schema.json");
    let schema: Value = serde_json::from_str(&std::fs::read_to_string(path).unwrap()).unwrap();
    let mut part = schema["definitions"][title].to_string();
    if title == "compare" {
        // Each of its runs has the metrics of a replay.
        part += &schema["definitions"]["replay"].to_string();
    }
    let mut all = Vec::new();
    keys(page, &mut all);
    for key in &all {
        assert!(part.split(['`', '"']).any(|quoted| quoted == key), "{title}: {key}");
    }
    all.sort_unstable();
    all.dedup();
    assert!(all.len() >= least, "{title}: {all:?}");
}

#[test]
fn replay_json_is_documented() {
    let args = [&["replay"], &LAB[..], &["--nodes", "12", "--cpus", "8", "--metrics"]].concat();
    let page = figures(&args);
    assert!(page["never_started"].as_u64() > Some(0), "or their fields are not looked at");
    documented("replay", &page, 32);
    let Some(figure) = page["metrics"]["wait_mean"].as_object() else { panic!("{page}") };
    assert_eq!(figure.keys().collect::<Vec<_>>(), ["formula", "source", "unit", "value"]);
}

#[test]
fn explain_json_is_documented() {
    let waiting = figures(&[&["explain", "100"], &LAB[..], &["--at", "9000"]].concat());
    assert_eq!(waiting["state"], "waiting");
    documented("explain", &waiting, 28);
}

#[test]
fn compare_json_is_documented() {
    let page = figures(&[&["compare"], &LAB[..2], &["--policies", "seed-lab-off,seed-lab-easy"]].concat());
    documented("compare", &page, 38);
}
