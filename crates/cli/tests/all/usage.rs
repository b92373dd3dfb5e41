//! The numbers that are easy to misread: GPU-hours, time limits, offered load, resized clusters and the policy in force.

use crate::common::{figures, file, lines_with, switchyard};
use serde_json::{Value, json};

/// Sixteen nodes with eight GPUs each, in one partition with a `MaxTime` of one day.
const CONF: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../traces/sample/slurm.conf");
const JOBS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../traces/sample/jobs.txt");
/// Job 1 needs three days on four GPUs, and job 2 needs ten minutes.
const LONG: &str = "id,submit,runtime,gpus\n1,0,259200,4\n2,10,600,4\n";

fn has_row(table: &str, row: &str) -> bool {
    table.lines().any(|line| line.split_whitespace().eq(row.split_whitespace()))
}

fn assert_adds_up(usage: &Value) {
    let sum: f64 = usage["parts"].as_object().unwrap().values().map(|part| part.as_f64().unwrap()).sum();
    assert!(sum > 0.0 && (sum - usage["capacity"].as_f64().unwrap()).abs() < 1e-6, "{usage}");
}

#[test]
fn a_replay_reports_the_work_that_time_limits_cut_off() {
    let args = ["replay", &file("usage-long.csv", LONG), "--slurm-conf", CONF];
    let said = switchyard(&args);
    // Two of the three days are lost: 192 of the 288.7 GPU-hours in the trace.
    for row in ["GPU-hours 3072.0 available", "timed out 96.0 (3.1%)"] {
        assert!(has_row(&said.out, row), "{row}\n{}", said.out);
    }
    insta::assert_snapshot!(lines_with(&said.out, "192.0"), @"timed out             1 (192.0 GPU-hours cut off, 66.5% of the workload)");
    insta::assert_snapshot!(lines_with(&said.err, "66.5%"), @"usage-long.csv: time limits cut off 1 job and 66.5% of the GPU-hours. The results exclude that work; use --overrun=extend to let every job finish.");
    assert!(!said.err.contains("stands in"), "{}", said.err);
    let usage = figures(&args)["usage"].take();
    assert_adds_up(&usage);
    assert_eq!([&usage["outcomes"]["timed_out"], &usage["cut_off"]["hours"]], [&json!(1), &json!(192.0)]);

    let extended = switchyard(&[&args[..], &["--overrun", "extend"]].concat());
    assert!(has_row(&extended.out, "timed out 0") && !extended.err.contains("cut off"), "{}", extended.err);
}

#[test]
fn experiments_warn_about_time_limits_too() {
    let long = file("usage-long-experiment.csv", LONG);
    for [command, option, value] in
        [["compare", "--policies", "fcfs,easy"], ["sweep", "--vary", "policy=fcfs,easy"]]
    {
        let said = switchyard(&[command, &long, "--slurm-conf", CONF, option, value]);
        insta::allow_duplicates! {
            insta::assert_snapshot!(lines_with(&said.err, "66.5%"), @"usage-long-experiment.csv: time limits cut off 1 job and 66.5% of the GPU-hours. The results exclude that work; use --overrun=extend to let every job finish.");
        }
    }
}

#[test]
fn a_load_by_cpus_warns_on_a_gpu_cluster_and_a_load_by_gpus_is_met() {
    // The jobs request 4 GPU-hours and 4 CPU-hours from a node with 8 GPUs and 100 CPUs.
    let jobs = file("usage-load.csv", "id,submit,runtime,cpus,gpus\n1,0,1800,1,4\n2,1000,1800,1,4\n");
    let replay = |load: &str| {
        let starts = file("usage-load-starts.csv", "");
        let cluster = ["--nodes", "1", "--cpus", "100", "--gpus", "8", "--policy", "easy"];
        let said =
            switchyard(&[&["replay", &jobs, "--load", load, "--starts", &starts][..], &cluster].concat());
        assert_eq!(said.code, 0, "{}", said.err);
        let starts = std::fs::read_to_string(starts).unwrap();
        (starts.lines().last().unwrap().split(',').nth(1).unwrap().parse::<f64>().unwrap(), said.err)
    };
    let (last_submit, notes) = replay("50%");
    assert!((last_submit - 288.0).abs() < 1e-9, "{last_submit}");
    assert!(notes.contains("625%") && notes.contains("--load 50%gpu"), "{notes}");
    let (last_submit, notes) = replay("50%gpu");
    assert!((last_submit - 3_600.0).abs() < 1e-9, "{last_submit}");
    assert!(!notes.contains("--load"), "{notes}");
}

#[test]
fn a_generated_file_can_be_scaled_by_gpus_too() {
    let generated = switchyard(&["generate", "yard:50:1", "--load", "90%gpu", "--to", "json"]);
    assert_eq!(generated.code, 0, "{}", generated.err);
    let page = figures(&["inspect", &file("usage-scaled.json", &generated.out)]);
    let number = |value: &Value| value.as_f64().unwrap();
    let (gpu_hours, span) = (
        number(&page["profile"]["gpu_hours"]),
        number(&page["first_submit_s"]) + number(&page["profile"]["span_s"]),
    );
    assert!((gpu_hours * 3_600.0 / (256.0 * span) - 0.9).abs() < 0.001, "{page}");
}

#[test]
fn a_partition_of_all_nodes_grows_with_the_cluster() {
    let said = switchyard(&[
        "sweep",
        JOBS,
        "--slurm-conf",
        CONF,
        "--vary",
        "nodes=16,32",
        "--cpus",
        "64",
        "--gpus",
        "8",
    ]);
    assert_eq!(said.code, 0, "{}", said.err);
    let mut table = csv::Reader::from_reader(said.out.as_bytes());
    let rows: Vec<std::collections::BTreeMap<String, String>> =
        table.deserialize().map(Result::unwrap).collect();
    assert_eq!([&rows[0]["jobs"], &rows[1]["jobs"]], ["691", "691"]);
    let [same, larger] = [0, 1].map(|row| rows[row]["mean_wait_s"].parse::<f64>().unwrap());
    assert_eq!(figures(&["replay", JOBS, "--slurm-conf", CONF])["mean_wait_s"], same);
    assert!(larger < same / 2.0, "{larger} {same}");
}

#[test]
fn replacing_the_nodes_of_several_partitions_is_a_usage_error() {
    let text = "NodeName=gpu[1-8] CPUs=8\nPartitionName=batch Nodes=gpu[1-6] Default=YES\nPartitionName=debug Nodes=gpu[7-8]\n";
    let conf = file("usage-two-partitions.conf", text);
    let said = switchyard(&["sweep", JOBS, "--slurm-conf", &conf, "--vary", "nodes=8,16", "--cpus", "8"]);
    insta::assert_snapshot!(said.error(2), @"error: --nodes and --procs replace the nodes in usage-two-partitions.conf, which leaves all its partitions empty; change the NodeName and PartitionName lines in a copy of the file instead, or set Nodes=ALL");
}

#[test]
fn a_run_names_the_policy_in_force_and_accounts_for_lost_work() {
    let scenario = json!({
        "version": 1, "name": "switch", "policy": "kubernetes",
        "fleet": { "name": "small", "classes": [{ "name": "n", "count": 2, "node": { "cpus": 8, "gpus": 8 }, "nodes_per_rack": 2 }] },
        "workload": { "jobs": [{ "at": "10 s", "nodes": 2, "runs": "1 h", "limit": "2 h" }] },
        "interventions": [
            { "at": "1 min", "do": { "set_policy": "conservative" } },
            { "at": "30 min", "do": { "order": { "requeue": 1 } } },
        ],
    });
    let path = file("usage-switch.json", &scenario.to_string());
    let table = switchyard(&["run", &path]).out;
    assert!(
        has_row(&table, "policy kubernetes") && has_row(&table, "policy in force conservative"),
        "{table}"
    );
    let page = figures(&["run", &path]);
    assert_eq!([&page["policy"], &page["policy_in_force"]], ["kubernetes", "conservative"]);
    assert_adds_up(&page["usage"]);
    // The job holds 16 GPUs for half an hour, and then for a whole one.
    for (part, hours) in [("interrupted", 8.0), ("completed", 16.0)] {
        assert!((page["usage"]["parts"][part].as_f64().unwrap() - hours).abs() < 0.1, "{page}");
        assert!(table.contains(&format!("\n  {part} ")), "{table}");
    }
    assert!(!switchyard(&["run", &path, "--until", "30"]).out.contains("in force"));
}
