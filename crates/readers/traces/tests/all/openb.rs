//! Tables of pods and nodes: the real ones with the counts that are known of them, and what is wrong with others.

use std::collections::BTreeMap;

use switchyard_model::{PodNode, PodRecord, SimTime};
use switchyard_test_data::trace_bytes;
use switchyard_traces::openb::{Remark, TableReport, read_nodes, read_pods};
use switchyard_traces::{InflateError, inflate, shuffled};

fn nodes(name: &str) -> (Vec<PodNode>, TableReport) {
    read_nodes(name, &switchyard_text::text_of(name, &trace_bytes(name)).unwrap()).unwrap()
}

fn pods(name: &str) -> (Vec<PodRecord>, TableReport) {
    read_pods(name, &switchyard_text::text_of(name, &trace_bytes(name)).unwrap()).unwrap()
}

#[test]
#[ignore = "needs openb_node_list_gpu_node.csv"]
fn the_nodes_of_openb() {
    let (nodes, report) = nodes("openb_node_list_gpu_node.csv");
    assert_eq!((nodes.len(), report.rows), (1_213, 1_213));
    insta::assert_snapshot!(report.to_string(), @"Read 1213 nodes from 1213 rows.");
    assert_eq!(nodes.iter().map(|node| node.gpus).sum::<u32>(), 6_212);
    assert_eq!(nodes.iter().map(|node| node.cpu_milli).sum::<u64>(), 107_018_000);
    assert_eq!(nodes.iter().map(|node| node.memory_mib).sum::<u64>(), 503_828_480);
    let mut kinds: BTreeMap<(&str, u32), u32> = BTreeMap::new();
    for node in &nodes {
        *kinds.entry((&node.model, node.gpus)).or_default() += 1;
    }
    assert_eq!((kinds[&("G2", 8)], kinds[&("T4", 2)], kinds[&("A10", 1)]), (549, 387, 2));
    assert_eq!(kinds.len(), 12);
}

#[test]
#[ignore = "needs openb_pod_list_default.csv"]
fn the_pods_of_openb() {
    let (pods, report) = pods("openb_pod_list_default.csv");
    assert_eq!(pods.len(), 8_152);
    let count = |is: &dyn Fn(&&PodRecord) -> bool| pods.iter().filter(is).count();
    assert_eq!(count(&|pod| pod.shares_a_gpu()), 3_078);
    assert_eq!(count(&|pod| pod.gpus == 0), 1_088);
    assert_eq!(count(&|pod| pod.gpus == 8), 44);
    assert_eq!(count(&|pod| pod.scheduled.is_none()), 897);
    assert_eq!(count(&|pod| !pod.models.is_empty()), 0);
    assert_eq!(report.remarks.count(Remark::NeverScheduled), 897);
    assert_eq!(report.remarks.total(), 897);
    assert_eq!(pods.iter().map(PodRecord::total_gpu_milli).sum::<u64>(), 6_086_800);
    assert_eq!(pods.iter().filter_map(|pod| pod.deleted).max(), Some(SimTime::from_secs(12_902_960)));
    let first = PodRecord {
        memory_mib: 16_384,
        created: Some(SimTime::ZERO),
        scheduled: Some(SimTime::ZERO),
        deleted: Some(SimTime::from_secs(12_537_496)),
        ..PodRecord::with_gpus("openb-pod-0000", 12_000, 1, 1000)
    };
    assert_eq!(pods[0], first);
    assert!(report.to_string().ends_with("Not used: qos (8152 rows), pod_phase (8152 rows)."), "{report}");
}

#[test]
#[ignore = "needs openb_pod_list_gpuspec33.csv"]
fn pods_may_ask_for_models() {
    let (pods, _) = pods("openb_pod_list_gpuspec33.csv");
    assert_eq!(pods.iter().filter(|pod| !pod.models.is_empty()).count(), 2_388);
    let several = pods.iter().find(|pod| pod.models.len() > 1).unwrap();
    assert_eq!(several.models.join("|"), "V100M16|V100M32");
}

const NODES: &str = "sn,cpu_milli,memory_mib,gpu,model\na,64000,262144,2,P100\nb,8000,1024,0,\n";
const PODS: &str = "name,cpu_milli,memory_mib,num_gpu,gpu_milli\np,1000,512,1,500\nq,2000,512,0,0\n";

fn said(text: &str, of: &str) -> String {
    match of {
        "nodes" => read_nodes("t.csv", text).unwrap_err().to_string(),
        _ => read_pods("t.csv", text).unwrap_err().to_string(),
    }
}

#[test]
fn columns_are_found_by_name() {
    let (nodes, _) = read_nodes("t.csv", NODES).unwrap();
    assert_eq!((&*nodes[1].name, nodes[1].cpu_milli, nodes[1].gpus, &*nodes[1].model), ("b", 8_000, 0, ""));
    let other = "\u{feff}gpu_milli, note ,num_gpu,memory_mib,cpu_milli,name\r\n500,,1,512,1000,p\r\n\r\n0,x,0,512,2000,\"q\"\r\n";
    let (pods, report) = read_pods("t.csv", other).unwrap();
    assert_eq!(pods, read_pods("t.csv", PODS).unwrap().0);
    assert_eq!(report.to_string(), "Read 2 pods from 2 rows.\nNot used: note (1 row).");
}

#[test]
fn a_table_may_have_been_saved_by_a_spreadsheet() {
    let saved = "Our pods;;;;\n\n\"Name\";CPU milli;Memory MiB;Num GPU;GPU milli\np;1.000,0;512;1,0;5E+02\n;;;;\nq;2 000;512;0;0,0\n";
    assert_eq!(read_pods("t.csv", saved), read_pods("t.csv", PODS));
    assert_eq!(switchyard_traces::kind_of("t.csv", saved.as_bytes()), Ok(switchyard_traces::FileKind::Pods));
    assert!(said(&saved.replace("2 000", "2.000"), "pods").contains("line 6, field 2 (cpu_milli)"));
    let with_totals = format!("{NODES}Total,72000,263168,2,\n");
    assert_eq!(read_nodes("t.csv", &with_totals), read_nodes("t.csv", NODES));
}

#[test]
fn oddities_are_reported() {
    let text = "name,cpu_milli,memory_mib,num_gpu,gpu_milli,gpu_spec,scheduled_time\n\
        a,1,1,2,500,,5\nb,1,1,0,500,T4,6\nc,1,1,0,,,\n";
    let (pods, report) = read_pods("t.csv", text).unwrap();
    assert_eq!((pods[1].gpu_milli, pods[1].models.len(), pods[2].gpu_milli), (0, 0, 0));
    assert_eq!(
        report.to_string(),
        "Read 3 pods from 3 rows.\n\
        1 row: never scheduled in the trace (no scheduled_time); kept (line 4).\n\
        1 row: requests several fractional GPUs; placed on separate GPUs (line 2).\n\
        1 row: gpu_milli without a GPU; ignored (line 3).\n\
        1 row: gpu_spec without a GPU; ignored (line 3)."
    );
    let (_, report) = read_nodes("t.csv", &NODES.replace("P100", "")).unwrap();
    assert_eq!(report.remarks.count(Remark::NoModel), 1);
}

#[test]
fn errors_say_where() {
    for (from, to, expected) in [
        ("q,2000", "p,2000", "line 3, field 1 (name): expected a unique name, found \"p\""),
        ("q,2000", ",2000", "line 3, field 1 (name): expected a name, found \"\""),
        (
            "p,1000",
            "p,1.5",
            "line 2, field 2 (cpu_milli): expected a whole number of millicores, found \"1.5\"",
        ),
        (
            "512,1,500",
            "-1,1,500",
            "line 2, field 3 (memory_mib): expected a whole number of MiB, found \"-1\"",
        ),
        (
            "1,500",
            "65,500",
            "line 2, field 4 (num_gpu): expected a number of GPUs from 0 to 64, found \"65\"",
        ),
        (
            "1,500",
            "1,1001",
            "line 2, field 5 (gpu_milli): expected thousandths of a GPU, from 1 to 1000 (or 0 for a pod without GPUs), found \"1001\"",
        ),
        (
            "1,500",
            "1,0",
            "line 2, field 5 (gpu_milli): expected thousandths of a GPU, from 1 to 1000 (or 0 for a pod without GPUs), found \"0\"",
        ),
        ("1,500", "1", "line 2: expected 5 fields, found 4"),
        (
            "num_gpu",
            "gpus",
            "line 1: missing column num_gpu; expected a header with name,cpu_milli,memory_mib,num_gpu,gpu_milli",
        ),
    ] {
        assert_eq!(said(&PODS.replacen(from, to, 1), "pods"), format!("t.csv, {expected}"));
    }
    let rows = "expected at least one row below a header with sn,cpu_milli,memory_mib,gpu,model";
    for empty in ["", "\n\n", "sn,cpu_milli,memory_mib,gpu,model\n"] {
        assert_eq!(said(empty, "nodes"), format!("t.csv has no nodes; {rows}"));
    }
    let swapped =
        "t.csv, line 1: missing column sn; expected a header with sn,cpu_milli,memory_mib,gpu,model";
    assert_eq!(said(PODS, "nodes"), swapped);
}

fn some_pods() -> Vec<PodRecord> {
    let pod = |at: u32| match at % 3 {
        0 => PodRecord::cpu_only(&format!("p{at:02}"), 1000),
        gpus => PodRecord::with_gpus(&format!("p{at:02}"), 1000, gpus, 1000),
    };
    (0..30).map(pod).collect() // 30 GPUs
}

fn demand(pods: &[PodRecord]) -> u64 {
    pods.iter().map(PodRecord::total_gpu_milli).sum()
}

#[test]
fn pods_are_drawn_until_the_demand_is_reached_and_not_exceeded() {
    let pods = some_pods();
    for seed in 0..50 {
        let order = shuffled(&pods, seed);
        let more = inflate(&order, 40_000, 1.3, seed).unwrap();
        // The next pod has at most two GPUs.
        assert!((50_001..=52_000).contains(&demand(&more)), "{}", demand(&more));
        let (first, clones) = more.split_at(pods.len());
        assert_eq!(first, order);
        for clone in clones {
            let original = pods.iter().find(|pod| clone.name.starts_with(&format!("{}-clone-", pod.name)));
            assert_eq!(clone.total_gpu_milli(), original.unwrap().total_gpu_milli());
        }
        let fewer = inflate(&pods, 40_000, 0.5, seed).unwrap();
        assert!((18_000..=20_000).contains(&demand(&fewer)), "{}", demand(&fewer));
        assert!(fewer.iter().all(|pod| pods.contains(pod)));
    }
    let with = |seed| inflate(&pods, 40_000, 1.3, seed).unwrap();
    assert_eq!(with(7), with(7));
    assert_ne!(with(7), with(8));
    // The order of the file doesn't matter.
    let backwards: Vec<PodRecord> = pods.iter().rev().cloned().collect();
    assert_eq!(shuffled(&backwards, 7), shuffled(&pods, 7));
    assert_eq!(inflate(&backwards, 40_000, 1.3, 7).unwrap()[30..], with(7)[30..]);
}

#[test]
fn unreachable_demands_are_errors() {
    let cpu_only = [PodRecord::cpu_only("p", 1000)];
    let error = inflate(&cpu_only, 1000, 1.3, 1).unwrap_err();
    assert_eq!(error, InflateError::NoGpuPods);
    assert_eq!(inflate(&some_pods(), 0, 1.3, 1), Err(InflateError::NoGpus));
    for demand in [0.0, -1.0, f64::NAN, f64::INFINITY, 101.0] {
        let error = inflate(&some_pods(), 1000, demand, 1).unwrap_err();
        assert!(error.to_string().contains("use a value above 0 and at most 100"), "{error}");
    }
}
