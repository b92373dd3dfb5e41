//! What is assumed when a trace doesn't describe its jobs' nodes or its cluster.
#![allow(clippy::unwrap_used)]

use crate::common::{figures, file, sentences_with, switchyard};

const TWO_DGX: [&str; 6] = ["--hardware", "dgx-h100", "--nodes", "2", "--policy", "fcfs"];

fn size(path: &str) -> [u64; 3] {
    let json = figures(&["replay", path, "--policy", "fcfs"]);
    ["nodes", "cpus", "gpus"].map(|key| json[key].as_u64().unwrap())
}

/// Two 5-GPU jobs leave three GPUs on each node, so a 6-GPU job has to wait unless it may be split.
#[test]
fn gpus_go_on_the_fewest_nodes_unless_the_trace_has_tasks() {
    let wait = |path: &str| figures(&[&["replay", path], &TWO_DGX[..]].concat())["max_wait_s"].take();
    let totals = file("fewest.csv", "submit,runtime,gpus\n0,600,5\n0,600,5\n0,600,6\n");
    assert_eq!(wait(&totals), 600.0);
    let notes = switchyard(&[&["replay", &totals], &TWO_DGX[..]].concat()).err;
    insta::assert_snapshot!(sentences_with(&notes, "fewest nodes"), @"The trace has no node counts, so each job's GPUs go on the fewest nodes that hold them.");
    for format in ["csv", "json"] {
        let converted = switchyard(&["convert", &totals, "--to", format]).out;
        assert_eq!(wait(&file(&format!("fewest-converted.{format}"), &converted)), 600.0, "{format}");
    }
    assert_eq!(
        wait(&file("fewest-tasks.csv", "submit,runtime,tasks,gpus\n0,600,5,1\n0,600,5,1\n0,600,6,1\n")),
        0.0
    );
}

/// The partition's nodes have 4 GPUs, although the cluster has a larger one.
#[test]
fn the_fewest_nodes_are_those_of_the_partition() {
    let conf = "NodeName=a[1-2] CPUs=8 Gres=gpu:4\nNodeName=b1 CPUs=8 Gres=gpu:8\nPartitionName=small Nodes=a[1-2] Default=YES\n";
    let (jobs, conf) =
        (file("fewest-partition.csv", "submit,runtime,gpus\n0,60,8\n"), file("fewest-slurm.conf", conf));
    assert_eq!(figures(&["replay", &jobs, "--slurm-conf", &conf])["jobs"], 1);
}

/// The jobs hold 32 GPUs for the whole hour, which is 80% of 40.
#[test]
fn both_layouts_get_the_same_guessed_cluster() {
    let rows = |layout: &str| format!("0,1h,{layout}8\n").repeat(3) + &format!("0,1h,{layout}1\n").repeat(8);
    assert_eq!(size(&file("guess-totals.csv", &format!("submit,runtime,gpus\n{}", rows("")))), [5, 40, 40]);
    assert_eq!(
        size(&file("guess-nodes.csv", &format!("submit,runtime,nodes,gpus\n{}", rows("1,")))),
        [5, 40, 40]
    );

    let recorded = format!("submit,runtime,wait,nodes,gpus\n{}", rows("0,1,"));
    assert_eq!(size(&file("guess-recorded.csv", &recorded)), [4, 32, 32]);
}

#[test]
fn an_swf_trace_gets_the_nodes_of_its_header_except_in_a_scenario() {
    let job = "1 0 0 60 4 -1 -1 4 60 -1 1 1 1 -1 1 -1 -1 -1\n";
    let trace = file("declared.swf", &format!("; MaxNodes: 100\n; MaxProcs: 100\n{job}"));
    assert_eq!(size(&trace), [100, 100, 0]);
    assert_eq!(
        size(&file("declared-uneven.swf", &format!("; MaxNodes: 3\n; MaxProcs: 50\n{job}"))),
        [3, 50, 0]
    );
    assert_eq!(
        size(&file("declared.json", &switchyard(&["convert", &trace, "--to", "json"]).out)),
        [100, 100, 0]
    );

    let scenario = file(
        "declared-scenario.json",
        r#"{"version": 1, "name": "x", "workload": {"trace": {"file": "declared.swf"}}}"#,
    );
    assert_eq!(figures(&["run", &scenario])["nodes"], 13);
}

/// Eight 1-GPU jobs share the node with each other, once the 8-GPU job has ended.
#[test]
fn scaling_gives_no_job_a_whole_node_of_cpus() {
    let rows = "0,1h,1,8\n".to_owned() + &"0,1h,1,1\n".repeat(8) + "10h,1h,1,1\n";
    let jobs = file("scaled-nodes.csv", &format!("submit,runtime,nodes,gpus\n{rows}"));
    let one_node = ["--nodes", "1", "--cpus", "64", "--gpus", "8", "--policy", "fcfs", "--scale"];
    assert_eq!(figures(&[&["replay", &jobs], &one_node[..]].concat())["max_wait_s"], 3_600.0);
}
