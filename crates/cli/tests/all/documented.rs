//! docs/reference/metrics.md lists the fields of each JSON object: one may be added there and here, none may go.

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
    let docs =
        std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/reference/metrics.md"))
            .unwrap();
    let (_, part) = docs.split_once(title).unwrap();
    let part = part.split("\n## ").next().unwrap();
    let mut all = Vec::new();
    keys(page, &mut all);
    for key in &all {
        assert!(part.contains(&format!("`{key}`")), "{title}: {key}");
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
    documented("## `replay`", &page, 32);
    let Some(figure) = page["metrics"]["wait_mean"].as_object() else { panic!("{page}") };
    assert_eq!(figure.keys().collect::<Vec<_>>(), ["formula", "source", "unit", "value"]);
}

#[test]
fn explain_json_is_documented() {
    let waiting = figures(&[&["explain", "100"], &LAB[..], &["--at", "9000"]].concat());
    assert_eq!(waiting["state"], "waiting");
    documented("## `explain`", &waiting, 28);
}
