//! `switchyard inspect`: third-party traces with their known counts, and small files.

use crate::common::{error_in, figures, file, lines_with, switchyard, switchyard_with};
use serde_json::{Value, json};
use switchyard_test_data::trace_path;

/// What `inspect --json` says of a third-party trace.
fn inspected(name: &str) -> Value {
    figures(&["inspect", &trace_path(name)])
}

fn count(page: &Value, tally: &str, kind: &str) -> u64 {
    page[tally][kind]["count"].as_u64().unwrap_or(0)
}

#[test]
#[ignore = "needs KTH-SP2-1996-2.1-cln.swf"]
fn kth() {
    let page = inspected("KTH-SP2-1996-2.1-cln.swf");
    assert_eq!((&page["kind"], &page["format"]), (&json!("jobs"), &json!("swf")));
    assert_eq!((&page["rows"], &page["jobs"]), (&json!(28_476), &json!(28_476)));
    let profile = &page["profile"];
    assert_eq!((&profile["over_limit"], &profile["over_limit_by_a_minute"]), (&json!(475), &json!(64)));
    assert_eq!(profile["zero_runtime"], 8);
    assert_eq!((&profile["processors"], &profile["processors_declared"]), (&json!(100), &json!(true)));
    assert_eq!(page["first_submit_s"], 599_850.0);
    assert_eq!(page["changed"]["processors_unknown"], json!({ "count": 1, "first_line": 27_323 })); // job 27313
    assert_eq!(count(&page, "changed", "allocation_differs"), 219);
    assert_eq!(format!("{:.0}", profile["wait_s"]["mean"].as_f64().unwrap()), "15296");
    assert_eq!(format!("{:.1}", profile["recorded_bounded_slowdown"].as_f64().unwrap()), "193.4");
    assert_eq!(format!("{:.3}", profile["recorded_utilisation"].as_f64().unwrap()), "0.701");
}

#[test]
#[ignore = "needs NASA-iPSC-1993-3.1-cln.swf, CEA-Curie-sample.swf, lublin_256.swf"]
fn other_logs_of_the_archive() {
    let nasa = inspected("NASA-iPSC-1993-3.1-cln.swf");
    assert_eq!((&nasa["rows"], &nasa["rows_promised"]), (&json!(18_239), &json!(42_264)));
    assert_eq!(
        (&nasa["profile"]["zero_runtime"], &nasa["profile"]["without_limit"]),
        (&json!(173), &json!(18_239))
    );
    assert_eq!(nasa["profile"]["limit_s"], Value::Null);
    let curie = inspected("CEA-Curie-sample.swf");
    assert_eq!((&curie["rows"], count(&curie, "changed", "allocation_differs")), (&json!(29_998), 3_751));
    assert_eq!(
        (&curie["profile"]["statuses"]["cancelled"], &curie["profile"]["processors"]),
        (&json!(295), &json!(93_312))
    );
    let lublin = inspected("lublin_256.swf");
    assert_eq!((&lublin["rows"], &lublin["profile"]["processors"]), (&json!(10_000), &json!(256)));
}

#[test]
#[ignore = "needs sacct_xdmod_phillips.txt"]
fn phillips() {
    let page = inspected("sacct_xdmod_phillips.txt");
    assert_eq!(
        (&page["format"], &page["rows"], &page["jobs"]),
        (&json!("sacct"), &json!(4_285), &json!(4_046))
    );
    assert_eq!(count(&page, "quirks", "leaked_memory_flag"), 4_238);
    assert_eq!(count(&page, "quirks", "cancelled_by"), 243);
    assert_eq!(count(&page, "quirks", "no_nodes_assigned"), 239);
    assert_eq!(page["profile"]["gpus"]["count"], 2);
    assert_eq!(page["profile"]["gpus"]["max"], 2.0);
}

#[test]
#[ignore = "needs sacct_small/xdmod_*, sacct_small/sst_*, sacct_small/slurm2sql_*"]
fn small_dumps() {
    let rows = |name: &str| inspected(&format!("sacct_small/{name}"))["rows"].as_u64().unwrap();
    for (name, expected) in [
        ("xdmod_accounting-logs.txt", 4),
        ("xdmod_accounting-logs-with-job-arrays.txt", 6),
        ("xdmod_utf8-multibyte-chars.txt", 1),
        ("sst_sacct_simple.log", 4),
        ("sst_sacct_submitline_multiline.log", 13),
        ("sst_sacct_dump2110.log", 7),
        ("slurm2sql_test-data1.txt", 5),
        ("slurm2sql_test-data2.txt", 5),
        ("sst_jobs500.csv", 500),
    ] {
        assert_eq!(rows(name), expected, "{name}");
    }
}

#[test]
#[ignore = "needs openb_node_list_gpu_node.csv, openb_pod_list_default.csv, openb_pod_list_gpuspec33.csv, \
            philly_sia_head60000.csv, golden/k8s_default_seed0_800.csv, \
            golden/batsim_medium_late_workload.json"]
fn pods_nodes_and_gpu_traces() {
    let nodes = inspected("openb_node_list_gpu_node.csv");
    let expected =
        json!({ "nodes": 1_213, "gpus": 6_212, "cpu_milli": 107_018_000, "memory_mib": 503_828_480 });
    for (key, value) in expected.as_object().unwrap() {
        assert_eq!(&nodes[key], value, "{key}");
    }
    let pods = inspected("openb_pod_list_default.csv");
    assert_eq!((&pods["pods"], &pods["gpu_milli"]), (&json!(8_152), &json!(6_086_800)));
    assert_eq!((&pods["part_of_a_gpu"], &pods["without_gpu"]), (&json!(3_078), &json!(1_088)));
    assert_eq!(count(&pods, "remarks", "never_scheduled"), 897);
    assert_eq!(inspected("openb_pod_list_gpuspec33.csv")["with_gpu_models"], 2_388);
    let philly = trace_path("philly_sia_head60000.csv");
    let columns = "submit=timestamp,runtime=duration,gpus=num_gpus,account=cluster";
    let page = figures(&["inspect", &philly, "--columns", columns]);
    assert_eq!((&page["rows"], &page["profile"]["accounts"]["count"]), (&json!(59_999), &json!(15)));
    let k8s = inspected("golden/k8s_default_seed0_800.csv");
    assert_eq!(format!("{:.4}", k8s["profile"]["gpu_hours"].as_f64().unwrap()), "1404.7366");
    let batsim = inspected("golden/batsim_medium_late_workload.json");
    assert_eq!((&batsim["jobs"], &batsim["profile"]["processors"]), (&json!(801), &json!(32)));
}

/// Each file is either described or rejected with an error message.
#[test]
#[ignore = "needs golden/*, sacct_small/*, workloads_batsim/*"]
fn every_file_of_the_collection_gets_an_answer() {
    for part in ["", "golden", "sacct_small", "workloads_batsim"] {
        for path in switchyard_test_data::files_in(trace_path(part)) {
            if path.is_dir() {
                continue;
            }
            let mut said = switchyard(&["inspect", path.to_str().unwrap(), "--json"]);
            said.err = said.err.lines().filter(|line| !line.contains(": Reading JSON records")).collect();
            let described =
                said.code == 0 && said.err.is_empty() && serde_json::from_str::<Value>(&said.out).is_ok();
            let refused = said.code == 3 && said.out.is_empty() && said.err.starts_with("error: ");
            assert!(described || refused, "{}: {} {}", path.display(), said.code, said.err);
        }
    }
}

#[test]
fn a_configuration_and_clusters() {
    let conf = file(
        "inspect_slurm.conf",
        "ClusterName=tiny\nSchedulerType=sched/backfill\nNodeName=n[1-4] CPUs=8 RealMemory=1000 Gres=gpu:a100:2\n\
         PartitionName=gpu Nodes=n[1-2] Default=YES\nLicenses=matlab:3\nPriorityWeightAge=1000\n",
    );
    let page = figures(&["inspect", &conf]);
    assert_eq!(
        (&page["kind"], &page["fleet"]["nodes"], &page["fleet"]["gpus"]),
        (&json!("slurm_conf"), &json!(4), &json!(8))
    );
    assert_eq!(page["partitions"], json!([{ "name": "gpu", "nodes": 2 }]));
    assert_eq!(
        (&page["licences"]["matlab"], &page["settings"]["PriorityWeightAge"]),
        (&json!(3), &json!("1000"))
    );
    let said = switchyard(&["inspect", &conf]);
    assert!(
        said.out.contains("partition gpu: 2 nodes") && said.out.contains("licence matlab: 3"),
        "{}",
        said.out
    );

    let yaml = "name: two\ntopology: {racksPerSwitch: 2}\nnodeClasses:\n- {name: dgx8, count: 2, gpus: 8, cpus: 96}\n";
    let fleet = figures(&["inspect", &file("inspect_fleet.yaml", yaml)]);
    assert_eq!(
        (&fleet["kind"], &fleet["fleet"]["gpus"], &fleet["fleet"]["cpus"]),
        (&json!("fleet"), &json!(16), &json!(192))
    );
    let replay = ["replay", "--generate", "yard:20:1", "--policy", "easy", "--fleet"];
    let ran = figures(&[&replay[..], &[&file("inspect_fleet.yaml", yaml)]].concat());
    assert_eq!((&ran["nodes"], &ran["gpus"]), (&json!(2), &json!(16)));
    let wrong = switchyard(&["inspect", &file("inspect_wrong.yaml", &yaml.replace("gpus", "gpu"))]);
    assert_eq!(wrong.code, 3);
    assert!(wrong.err.starts_with("error: inspect_wrong.yaml, line 4, column "), "{}", wrong.err);
}

#[test]
fn the_default_output_is_readable_text() {
    let said = switchyard_with(
        &["inspect", "-"],
        "; MaxProcs: 4\n1 100 20 50 4 -1 -1 4 60 -1 1 7 3 -1 -1 -1 -1 -1\n2 200 0 50 1 -1 -1 1 25 -1 0 7 3 -1 -1 -1 -1 -1\n",
    );
    assert_eq!((said.code, said.err.as_str()), (0, ""));
    let rows = [
        "standard input",
        "processors  ",
        "offered load",
        "over their limit",
        "ended  ",
        "users  ",
        "2 rows",
    ];
    insta::assert_snapshot!(rows.map(|label| lines_with(&said.out, label)).join("\n"), @"
    standard input: jobs, Standard Workload Format
    processors            4 (declared by the trace)
    processors        2      1      1       1      4      4      4    2.5
    offered load          62.5 % of the processors while jobs arrive
    over their limit      1, by more than a minute 0
    ended                 completed 1, failed 1
    users                 1: u7 100.0 % (2)
    Read 2 jobs from 2 rows (Standard Workload Format).
    ");
}

#[test]
fn unknown_files_are_refused() {
    let said = switchyard_with(&["inspect", "-"], "Dear reader,\nhello\n");
    assert_eq!((said.code, said.out.as_str()), (3, ""));
    insta::assert_snapshot!(error_in(&said.err), @r#"error: standard input, line 1: unrecognized format; expected the Standard Workload Format (18 numbers separated by spaces), sacct --parsable2 output (columns separated by "|"), a table with a header, or JSON; found "Dear reader,""#);
}

fn busbw(hardware: &str, options: &str) -> String {
    let args: Vec<&str> = ["inspect", hardware].into_iter().chain(options.split(' ')).collect();
    format!("{:.0}", figures(&args)["busbw"].as_f64().unwrap())
}

#[test]
fn collectives_are_timed_on_presets_with_options() {
    let page = figures(&[
        "inspect",
        "dgx-h100",
        "--nodes",
        "2",
        "--collective",
        "all-reduce",
        "--bytes",
        "8589934592",
    ]);
    assert_eq!(format!("{:.0}", page["time_us"].as_f64().unwrap()), "31526");
    assert_eq!((&page["gpus"], &page["limited_by"]), (&json!(16), &json!("nvlink")));
    let cases = [
        ("dgx-h100", "--collective all_reduce", "483"),
        ("dgx-h100", "--collective all-reduce --no-nvls", "364"),
        ("dgx-h100", "--collective all-reduce --bytes 16GiB --nodes 2 --network efa", "504"),
        ("dgx-a100", "--collective all-reduce --bytes 2G --nodes 2 --nic-gbps 50 --network efa", "84"),
        ("dgx-b200", "--collective alltoall --bytes 512MiB --gpus-per-node 2", "559"),
        ("gb200-nvl72", "--collective all-to-all --nodes 32", "91"),
        ("pcie", "--collective all-reduce --bytes 0.5GiB", "26"),
    ];
    for (hardware, options, expected) in cases {
        assert_eq!(busbw(hardware, options), expected, "{hardware} {options}");
    }
}

#[test]
fn the_description_of_a_preset_is_a_hardware_file() {
    let page = figures(&["inspect", "gb200-nvl72"]);
    let copy = file("copied-hardware.json", &format!("\u{feff}// A copy\r\n{}", page["hardware"]));
    assert_eq!(figures(&["inspect", &copy]), page);
}

#[test]
fn invalid_hardware_and_options_are_named() {
    let broken = file("broken-hardware.json", r#"{"base": "pcie", "network": {"spines": 0}}"#);
    let inspect = |args: &[&str]| switchyard(&[&["inspect"], args].concat());
    insta::assert_snapshot!(inspect(&[&broken]).error(3), @r#"error: broken-hardware.json: invalid hardware: "network.spines" must be a whole number from 1 to 1024, but is 0"#);
    insta::assert_snapshot!(inspect(&["dgx-h300", "--nodes", "2"]).error(2), @r#"error: unknown hardware preset "dgx-h300"; expected one of dgx-a100, dgx-h100, dgx-b200, gb200-nvl72, pcie"#);
    insta::assert_snapshot!(inspect(&["pcie", "--gpus-per-node", "9"]).error(2), @"error: --gpus-per-node is 9, but a pcie node has 8");
    insta::assert_snapshot!(inspect(&["pcie", "--collective", "all-reduce", "--gpus-per-node", "1"]).error(2), @"error: a collective needs at least 2 GPUs; increase --nodes or --gpus-per-node");
    insta::assert_snapshot!(inspect(&["pcie", "--bytes", "0"]).error(2), @"error: invalid value '0' for '--bytes <SIZE>': expected a size from 1 byte to 1024TiB, such as 8GiB");
}

#[test]
fn a_clusters_named_resources_are_added_up() {
    let text = r#"{"name": "c", "classes": [{"name": "n", "count": 3, "nodes_per_rack": 1,
        "node": {"cpus": 8, "gpus": 4}, "resources": {"gpu:a100": 2, "rdma/ib": 1}}]}"#;
    let cluster = file("named-resources.json", text);
    assert_eq!(figures(&["inspect", &cluster])["fleet"]["resources"], json!({ "gpu:a100": 6, "rdma/ib": 3 }));
    assert!(switchyard(&["inspect", &cluster]).out.ends_with("resource gpu:a100: 6\nresource rdma/ib: 3\n"));
}
