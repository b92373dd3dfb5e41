//! A price adds dollars next to GPU-hours, and changes nothing else.

use serde_json::{Value, json};

use crate::common::{figures, file, sentences_with, switchyard};

/// On two nodes of 8 GPUs, a job holds one node for an hour, and writes one checkpoint of 15 minutes.
fn run_of(command: &str, test: &str, options: &str) -> Vec<String> {
    let trace = file(&format!("price-{test}.csv"), "submit,runtime,limit,nodes,gpus\n0,2700,9000,1,8\n");
    let line = format!("--nodes 2 --cpus 8 --gpus 8 --checkpoint 30min --checkpoint-write 15min {options}");
    [command, &trace].into_iter().chain(line.split(' ')).map(str::to_owned).collect()
}

fn words(line: &[String]) -> Vec<&str> {
    line.iter().map(String::as_str).collect()
}

fn remove_costs(value: &mut Value) {
    match value {
        Value::Object(keys) => {
            keys.retain(|key, _| !key.ends_with("usd"));
            keys.values_mut().for_each(remove_costs);
        }
        Value::Array(items) => items.iter_mut().for_each(remove_costs),
        _ => {}
    }
}

/// The JSON with a price of $2.50, which must differ from that without one only in its costs.
fn priced(line: &[&str]) -> Value {
    let with_price = figures(&[line, &["--price", "$2.50"]].concat());
    let mut rest = with_price.clone();
    remove_costs(&mut rest);
    assert_eq!(rest, figures(line));
    with_price
}

#[test]
fn a_replay_prices_its_ledger_and_its_checkpoints() {
    let line = run_of("replay", "replay", "--policy easy --metrics");
    let page = priced(&words(&line));
    let costs = ["price_usd", "capacity_usd", "checkpoint_write_usd", "wasted_usd"].map(|key| &page[key]);
    assert_eq!(json!(costs), json!([2.5, 40.0, 5.0, 5.0]));
    assert_eq!(
        (&page["usage"]["parts_usd"]["idle"], &page["allocated_usd"]["useful"]),
        (&json!(20.0), &json!(15.0))
    );
    let text = switchyard(&[&words(&line)[..], &["--price", "2.5"]].concat()).out;
    for part in ["16.0 available ($40.00 at $2.50 each)", "8.0 GPU-hours ($20.00)", "2.0 (25.0%, $5.00)"] {
        assert!(text.contains(part), "{part} in {text}");
    }
    assert!(!switchyard(&words(&line)).out.contains('$'));
}

#[test]
fn comparisons_sweeps_and_the_library_have_the_same_costs() {
    let page = figures(&words(&run_of("compare", "compare", "--policies easy,fcfs --price 2.5")));
    let row = page["additional_figures"].as_array().unwrap().iter().find(|row| row["key"] == "capacity_usd");
    assert_eq!(
        (&row.unwrap()["policies"][1]["mean"], &page["runs"][0]["wasted_usd"]),
        (&json!(40.0), &json!(5.0))
    );

    let line = run_of("sweep", "sweep", "--policy easy --vary price=1,3");
    let table = switchyard(&words(&line)).out;
    let mut reader = csv::Reader::from_reader(table.as_bytes());
    let column = reader.headers().unwrap().iter().position(|name| name == "wasted_usd").unwrap();
    assert_eq!(reader.records().map(|row| row.unwrap()[column].to_owned()).collect::<Vec<_>>(), ["2", "6"]);

    let simulation =
        switchyard::Simulation::new().set("trace", &*line[1]).set("nodes", 2).set("cpus", 8).set("gpus", 8);
    assert_eq!(simulation.set("price", 2.5).replay().unwrap().metric("capacity_usd"), Some(30.0));
}

#[test]
fn a_what_if_prices_the_waste_and_the_cluster() {
    let answer =
        figures(&words(&run_of("compare", "what-if", "--policy easy --price 2.5 --what-if checkpoint=off")));
    assert_eq!(answer["bars"][0]["values_usd"], json!([5.0, 0.0]));
    insta::assert_snapshot!(answer["headline"].as_str().unwrap(), @"Without checkpoints, the number of wasted GPU-hours drops from 2 ($5.00) to 0 ($0.00).");
    insta::assert_snapshot!(sentences_with(answer["method"].as_str().unwrap(), "$2.50"), @"At $2.50 per GPU-hour, the cluster costs $960 a day.");
}

#[test]
fn a_scenario_keeps_its_digest() {
    let scenario = |price: &str| {
        let jobs = r#"{"jobs": [{"at": "1 s", "nodes": 1, "runs": "5 s", "limit": "1 min"}]}"#;
        format!(r#"{{"version": 1, "name": "one job", {price} "workload": {jobs}}}"#)
    };
    let with_flag = priced(&["run", &file("price-plain.json", &scenario(""))]);
    assert_eq!(with_flag["price_usd"], 2.5);
    assert_eq!(figures(&["run", &file("price-own.json", &scenario(r#""price": 2.5,"#))]), with_flag);
    let refused = switchyard(&["run", &file("price-invalid.json", &scenario(r#""price": -1,"#))]);
    assert!(refused.code != 0 && refused.err.contains("expected a price"), "{}", refused.err);
}

#[test]
fn a_forecast_prices_the_work_that_reclaim_loses() {
    let dump = concat!(env!("CARGO_MANIFEST_DIR"), "/../../traces/snapshots/kueue.yaml");
    let page = figures(&["now", dump, "--reclaim", "on", "--no-remedies", "--draws", "0", "--price", "2"]);
    let what_if = &page["what_ifs"][0];
    let sum = |key: &str| {
        what_if["teams"].as_array().unwrap().iter().map(|team| team[key][1].as_f64().unwrap()).sum::<f64>()
    };
    assert!(sum("lost_usd") > 0.0 && (sum("lost_usd") - 2.0 * sum("lost_gpu_hours")).abs() < 1e-9);
    assert!(what_if["summary"].as_str().unwrap().contains(" GPU-hours ($"));
}

#[test]
fn a_cluster_without_gpus_has_no_costs() {
    let page = figures(&[
        "replay",
        "--generate",
        "lublin:20:1",
        "--procs",
        "256",
        "--policy",
        "easy",
        "--price",
        "3",
    ]);
    assert_eq!(
        (&page["unused_settings"][0]["setting"], &page["capacity_usd"]),
        (&json!("price"), &Value::Null)
    );
}
