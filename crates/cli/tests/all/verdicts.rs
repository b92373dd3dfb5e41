//! No winner, size or advice comes from a replay that can't support it, and a summary shows what got much worse.
#![allow(clippy::unwrap_used)]

use std::collections::BTreeMap;

use serde_json::Value;

use crate::common::{figures, file, switchyard};

const NODES: [&str; 6] = ["--nodes", "4", "--cpus", "16", "--gpus", "4"];

fn ask(trace: &str, more: &[&str]) -> Value {
    figures(&[&["compare", trace], &NODES[..], more].concat())
}

/// Three jobs at a time on four nodes never wait in a replay, but these waited for eight hours.
fn poor_fit() -> String {
    let row = |job: u32| format!("{},1h,8h,1,4\n", job / 3 * 7_200);
    file("poor-fit.csv", &format!("submit,runtime,wait,nodes,gpus\n{}", (0..30).map(row).collect::<String>()))
}

#[test]
fn a_poor_fit_gets_no_verdict_with_or_without_calibration() {
    let trace = poor_fit();
    for calibrate in ["--calibrate=off", "--calibrate=on"] {
        let what_if = |question| {
            ask(&trace, &["--policy", "easy", calibrate, "--checkpoint-write", "1min", "--what-if", question])
        };
        let fewer = what_if("nodes=-2");
        if fewer["recorded"]["fit"] != "poor" {
            assert_eq!(calibrate, "--calibrate=on", "only inferred holds can explain these waits");
            continue;
        }
        assert_eq!((&fewer["mismatch"], &fewer["bars"][0]["is_clear"]), (&"poor_fit".into(), &false.into()));
        assert!(fewer["bars"][0]["values"][1].as_f64() > Some(0.0), "the numbers are still there");
        for search in ["p95-wait=20min", "checkpoint=best"] {
            let answer = what_if(search);
            assert_eq!(answer["mismatch"], "poor_fit", "{search}");
            assert!(answer["change"].is_null() && answer["curve"]["chosen"].is_null(), "{search}");
            assert!(answer["curve"]["points"].as_array().unwrap().len() > 1, "{search}");
        }
        let policies = ask(&trace, &["--policies", "easy,easy+order=shortest", calibrate]);
        assert_eq!(policies["figures"][0]["policies"][1]["mismatch"], "poor_fit");
    }
}

/// In each chain, the third job waits two hours for the other two, on any number of nodes.
#[test]
fn a_target_that_dependencies_rule_out_gets_no_size() {
    let row = |id: u32| {
        let after = if id % 3 == 1 { String::new() } else { format!("afterok:{}", id - 1) };
        let (start, end) = ((id - 1) % 3, (id - 1) % 3 + 1);
        format!("{id}|2026-03-01T00:00:00|2026-03-01T0{start}:00:00|2026-03-01T0{end}:00:00|02:00:00|1|4|COMPLETED|sbatch --dependency={after} a.sh\n")
            .replace("--dependency= ", "")
    };
    let header = "JobID|Submit|Start|End|Timelimit|NNodes|NCPUS|State|SubmitLine";
    let trace = file("chains.txt", &format!("{header}\n{}", (1..=6).map(row).collect::<String>()));
    let answer = ask(&trace, &["--policy", "easy", "--what-if", "p95-wait=20min"]);
    insta::assert_snapshot!(answer["headline"], @r#""No cluster size keeps the 95th percentile wait under 20 min.""#);
    assert!(answer["curve"]["chosen"].is_null());
    let points = answer["curve"]["points"].as_array().unwrap();
    assert!(
        points.iter().all(|point| (point["value"].as_f64().unwrap() - 7_200.0).abs() < 120.0),
        "{points:?}"
    );
}

/// Team y's jobs evict x's ten-hour job every nine hours, so it keeps starting over.
#[test]
fn an_eviction_that_shortens_the_waits_shows_the_completion_time() {
    let short: String = (1..=8).map(|job| format!("{},10min,y,4\n", job * 9 * 3_600)).collect();
    let trace = file("evictions.csv", &format!("submit,runtime,account,gpus\n0,10h,x,4\n{short}"));
    let cluster = ["--nodes", "1", "--cpus", "16", "--gpus", "4", "--policy", "kueue", "--team", "x=0,y=4"];
    let answer = figures(&[&["compare", &trace, "--what-if", "reclaim=on"], &cluster[..]].concat());
    let worse = answer["worse"].as_array().unwrap();
    let completion = &worse.iter().find(|bar| bar["metric_id"] == "mean_completion_s").unwrap()["values"];
    assert!(completion[1].as_f64().unwrap() > 5.0 * completion[0].as_f64().unwrap(), "{completion}");
    assert!(answer["headline"].as_str().unwrap().contains("the mean completion time rises"));
}

/// The node of 4 GPUs refuses the large job. On that of 8, the second job waits an hour.
#[test]
fn a_sweep_gives_no_waits_for_a_run_that_refuses_jobs() {
    let trace = file("refused.csv", "submit,runtime,nodes,gpus\n0,1h,1,8\n0,1h,1,4\n");
    let options = ["--nodes", "1", "--cpus", "16", "--vary", "gpus=4,8", "--policy", "easy", "--metrics"];
    let table = switchyard(&[&["sweep", &trace], &options[..]].concat()).out;
    let mut reader = csv::Reader::from_reader(table.as_bytes());
    let rows: Vec<BTreeMap<String, String>> = reader.deserialize().map(Result::unwrap).collect();
    assert_eq!([&rows[0]["never_started"], &rows[1]["mean_wait_s"]], ["1", "1800"]);
    for column in ["mean_wait_s", "max_wait_s", "mean_completion_s", "metric_queue_time_mean"] {
        assert_eq!((&*rows[0][column], rows[1][column].is_empty()), ("", false), "{column}");
    }
}
