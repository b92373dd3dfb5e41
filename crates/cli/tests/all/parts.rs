//! Tests overriding a policy's parts and parameters, and the errors for invalid combinations.

use crate::common::{error_in, figures, file, switchyard};

/// Four jobs on three CPUs that distinguish orders and disciplines. Job 1 holds two CPUs until 100. Job 2
/// needs all three, job 3 needs one for 150 s, and job 4 needs one for 90 s.
const QUEUE: &str = "; MaxProcs: 3\n\
    1 0 -1 100 2 -1 -1 2 100 -1 1 7 3 -1 -1 -1 -1 -1\n\
    2 1 -1 50 3 -1 -1 3 50 -1 1 7 3 -1 -1 -1 -1 -1\n\
    3 2 -1 150 1 -1 -1 1 150 -1 1 7 3 -1 -1 -1 -1 -1\n\
    4 3 -1 90 1 -1 -1 1 90 -1 1 7 3 -1 -1 -1 -1 -1\n";

/// Start times in job ID order.
fn starts(name: &str, args: &[&str]) -> Vec<f64> {
    let (trace, out) = (file(&format!("{name}.swf"), QUEUE), crate::common::scratch(&format!("{name}.csv")));
    let to = out.to_str().unwrap().to_owned();
    let said = switchyard(&[&["replay", &trace, "--procs", "3", "--starts", &to], args].concat());
    assert_eq!(said.code, 0, "{args:?}: {}", said.err);
    let written = std::fs::read_to_string(out).unwrap();
    let start = |row: &str| row.split(',').nth(2).unwrap().parse().unwrap();
    written.lines().skip(1).map(start).collect()
}

/// Job 4 is backfilled at 3 and ends at 93, while job 3 wouldn't finish by 100. With smallest first, job 3
/// takes the third CPU at 2, job 4 takes the next free one, and job 2 runs last.
#[test]
fn each_part_changes_the_schedule_in_its_way() {
    for (name, args, expected) in [
        ("fcfs", vec!["--policy", "fcfs"], [0.0, 100.0, 150.0, 150.0]),
        ("easy", vec!["--policy", "easy"], [0.0, 100.0, 150.0, 3.0]),
        ("smallest", vec!["--policy", "fcfs", "--order", "smallest"], [0.0, 190.0, 2.0, 100.0]),
        ("shortest", vec!["--policy", "fcfs", "--order", "shortest"], [0.0, 100.0, 150.0, 150.0]),
        ("sjf", vec!["--policy", "sjf"], [0.0, 100.0, 150.0, 150.0]),
        ("strict", vec!["--policy", "easy", "--discipline", "strict"], [0.0, 100.0, 150.0, 150.0]),
        ("counted", vec!["--policy", "fcfs", "--discipline", "easy_count"], [0.0, 100.0, 150.0, 3.0]),
    ] {
        assert_eq!(starts(name, &args), expected, "{args:?}");
    }
}

#[test]
fn a_changed_policy_says_so() {
    let with = |args: &[&str]| {
        let all = ["replay", "--generate", "yard:30:1", "--policy"];
        figures(&[&all[..], args].concat())
    };
    let changed = with(&["easy", "--order", "wfp3", "--placement", "best-fit"]);
    assert_eq!(changed["policy"], "easy+order=wfp3+placement=best-fit");
    assert_eq!((&changed["order"], &changed["discipline"]), (&"wfp3".into(), &"easy-count".into()));
    assert_eq!((&changed["placement"], &changed["limits"]), (&"best-fit".into(), &"as-given".into()));
    let param = with(&["seed-lab-easy", "--param", "PriorityWeightAge=7"]);
    assert_eq!(param["policy"], "seed-lab-easy+PriorityWeightAge=7");
    assert_eq!(with(&["easy", "--order", "fifo"])["policy"], "easy");
}

/// Reproduces the lab's published results for padded and exact limits, with and without EASY backfill.
#[test]
fn the_labs_limit_models() {
    let run = |policy: &str, limits: &str| {
        let args = ["replay", "--generate", "seed-lab:300:5", "--policy", policy, "--limits", limits];
        let figures = figures(&args);
        let minutes = figures["mean_wait_s"].as_f64().unwrap() / 60.0;
        format!("{:.1} %, {minutes:.1} min", figures["cpu_utilization"].as_f64().unwrap() * 100.0)
    };
    assert_eq!(run("seed-lab-easy", "padded:3"), "90.7 %, 343.8 min");
    assert_ne!(run("seed-lab-easy", "exact"), run("seed-lab-easy", "padded:3"));
    assert_ne!(run("seed-lab-easy", "f:3:1"), run("seed-lab-easy", "as-given"));
    // Without backfill, the scheduler ignores time limits.
    assert_eq!(run("seed-lab-off", "exact"), run("seed-lab-off", "padded:3"));
}

#[test]
fn the_threshold_of_slowdown_can_be_set() {
    let run = |args: &[&str]| {
        let all = ["replay", "--generate", "seed-lab-v01:300:5", "--policy", "seed-lab-v01"];
        figures(&[&all[..], args].concat())
    };
    let (usual, one) = (run(&[]), run(&["--bsld-threshold", "1"]));
    assert_eq!(
        (&usual["bounded_slowdown_threshold_s"], &one["bounded_slowdown_threshold_s"]),
        (&60.0.into(), &1.0.into())
    );
    assert!(one["mean_bounded_slowdown"].as_f64() > usual["mean_bounded_slowdown"].as_f64());
    let classical = run(&["--slowdown", "classical", "--bsld-threshold", "20"]);
    insta::assert_snapshot!(classical["bounded_slowdown_rule"].as_str().unwrap(), @"mean of max(1, (end - submit) / max(runtime, 20 s))");
}

#[test]
fn all_metrics_have_a_unit_and_definition() {
    let args = ["replay", "--generate", "seed-lab-v01:300:5", "--policy", "seed-lab-v01", "--metrics"];
    let figures = figures(&args);
    let metrics = &figures["metrics"];
    assert_eq!(metrics["wait_mean"]["value"], figures["mean_wait_s"]);
    assert_eq!(metrics["wait_p95"]["value"], figures["p95_wait_s"]);
    assert!(metrics["wait_p95_nearest"]["value"].is_number());
    assert_eq!(metrics["utilisation_gpus"]["value"], figures["gpu_utilization"]);
    assert_eq!(
        (&metrics["wait_mean"]["unit"], &metrics["utilisation_cpus"]["unit"]),
        (&"s".into(), &"share".into())
    );
    insta::assert_snapshot!(metrics["makespan"]["formula"].as_str().unwrap(), @"last end - first submit, over jobs that started");
    insta::assert_snapshot!(figures["metrics_horizon"].as_str().unwrap(), @"last end - first submit");
    assert!(metrics.get("utilisation_memory").is_none(), "these jobs ask for no memory");
    let table = switchyard(&args).out;
    let horizon = format!("horizon: {}", figures["metrics_horizon"].as_str().unwrap());
    for line in ["GPU utilization ", &horizon, "  wait_p95_nearest ", "  utilisation_gpus "] {
        assert!(table.contains(line), "{line}");
    }
    let other = crate::common::figures(&[&args[..], &["--horizon", "submissions"]].concat());
    insta::assert_snapshot!(other["metrics_horizon"].as_str().unwrap(), @"last submit - first submit");
    assert_ne!(other["metrics"]["utilisation_cpus"], metrics["utilisation_cpus"]);
}

#[test]
fn a_cluster_by_name_or_from_a_file() {
    let args =
        |fleet: &str| figures(&["replay", "--generate", "yard:30:1", "--policy", "easy", "--fleet", fleet]);
    let yard = args("yard");
    assert_eq!((&yard["nodes"], &yard["gpus"]), (&32.into(), &256.into()));
    assert_eq!(args("k8s-lab")["gpus"], 140);
    let own = r#"{"name": "own", "classes": [{"name": "big", "count": 3, "node": {"cpus": 64, "gpus": 8, "memory_mib": 1000000}, "nodes_per_rack": 3}]}"#;
    assert_eq!(args(&file("own-fleet.json", own))["gpus"], 24);
    let said = switchyard(&[
        "replay",
        "--generate",
        "yard:9:1",
        "--policy",
        "easy",
        "--fleet",
        &file("bad-fleet.json", "{\"name\": 3}"),
    ]);
    assert_eq!(said.code, 3);
    insta::assert_snapshot!(said.err.trim_end(), @"error: bad-fleet.json: line 1, column 10: name: expected a string, found 3");
}

#[test]
fn policies_are_listed_with_their_parts() {
    let said = switchyard(&["policies"]);
    assert_eq!((said.code, said.err.as_str()), (0, ""));
    for entry in switchyard_scheduler::NamedPolicy::all() {
        assert!(said.out.contains(&format!("\n  {} ", entry.name)), "{}", entry.name);
        assert!(entry.aliases.iter().all(|alias| said.out.contains(alias)), "{}", entry.name);
    }
    assert!(said.out.contains("shortest / strict / first-fit"));
    assert!(said.out.contains("dotprod, clustering"));
    for option in ["--policy", "--order", "--discipline", "--placement"] {
        let title = format!("({option})");
        assert!(said.out.contains(&title) || said.out.contains(&format!("({option}):")), "{option}");
    }
    let help = switchyard(&["replay", "--help"]).out;
    assert!(help.contains("easy-aggregate") && help.contains("Run `switchyard policies`"), "{help}");
}

/// The examples in `--help` work unchanged, apart from missing files.
#[test]
fn the_examples_of_the_help_work() {
    for command in ["replay", "explain"] {
        let help = switchyard(&[command, "--help"]).out.replace("\\\n", " ");
        let examples: Vec<&str> =
            help.lines().filter_map(|line| line.trim().strip_prefix("switchyard ")).collect();
        assert!(!examples.is_empty());
        for example in examples.into_iter().filter(|example| example.contains("--generate")) {
            let words: Vec<&str> = example.split_whitespace().collect();
            let said = switchyard(&words);
            assert_eq!(said.code, 0, "{example}: {}", said.err);
        }
    }
}

#[test]
fn invalid_options_get_an_error_message() {
    let said = |args: &[&str]| {
        let said = switchyard(&[&["replay", "--generate", "yard:9:1"], args].concat());
        assert_eq!((said.code, said.out.as_str()), (2, ""), "{args:?}: {}", said.err);
        error_in(&said.err)
    };
    insta::assert_snapshot!(said(&["--policy", "fgd"]), @r#"error: invalid value "fgd" for --policy: fgd is a policy for pods, not jobs; use `switchyard pods --policy fgd`"#);
    insta::assert_snapshot!(said(&["--policy", "easy", "--order", "longest"]), @r#"error: invalid value "longest" for --order: unknown order "longest"; choose one of fifo, shortest, largest, smallest, wfp3, unicep, f1, f2, f3, f4, multifactor"#);
    insta::assert_snapshot!(said(&["--policy", "easy", "--discipline", "easy"]), @r#"error: invalid value "easy" for --discipline: unknown discipline "easy"; choose one of strict, easy-count, easy-machine, easy-aggregate, conservative, conservative-replan, conservative-machine, slurm"#);
    insta::assert_snapshot!(said(&["--policy", "easy", "--placement", "fgd"]), @r#"error: invalid value "fgd" for --placement: unknown placement "fgd"; choose one of first-fit, best-fit, worst-fit, topology, domain, least-fragmentation, consecutive, block, tree"#);
    insta::assert_snapshot!(said(&["--policy", "easy", "--param", "bf_wndow=1"]), @r#"error: unknown parameter "bf_wndow"; check its spelling in slurm.conf(5)"#);
    insta::assert_snapshot!(said(&["--policy", "easy", "--param", "=1"]), @r#"error: invalid value "=1" for --param: expected KEY=VALUE, such as bf_window=2880"#);
    insta::assert_snapshot!(said(&["--policy", "easy", "--param", "PriorityWeightAge=1"]), @"error: PriorityWeightAge is a parameter of multifactor priority, which policy easy does not use; choose the multifactor order");
    insta::assert_snapshot!(said(&["--policy", "seed-lab-easy", "--param", "PriorityMaxAge=soon"]), @r#"error: PriorityMaxAge must be a duration such as 7-0 (days) or 300 (minutes); found "soon""#);
    insta::assert_snapshot!(said(&["--policy", "seed-lab-easy", "--param", "PriorityDecayHalfLife=0"]), @"error: usage never decays (half_life is 0) and is never reset (usage_reset is NONE); set one of the two, for example a half_life of 7 days");
    insta::assert_snapshot!(said(&["--policy", "easy", "--limits", "padded:0.5"]), @r#"error: invalid value "padded:0.5" for --limits: padded:F multiplies runtimes by F, which must be at least 1, as in padded:3; found "padded:0.5""#);
    insta::assert_snapshot!(said(&["--policy", "easy", "--bsld-threshold", "-1"]), @"error: invalid value '-1' for '--bsld-threshold <DURATION>': expected a duration such as 90s, 15min, 1.5h, 2d or 1:30:00");
    insta::assert_snapshot!(said(&["--policy", "easy", "--procs", "99999999"]), @r#"error: cluster "99999999 processors" has 99999999 nodes; up to 1048576 are supported"#);
    insta::assert_snapshot!(said(&["--policy", "easy", "--fleet", "yrd"]), @r#"error: unknown cluster "yrd"; use one of yard, seed-lab, k8s-lab, k8s-lab-homogeneous, or the path of a cluster description file"#);
    insta::assert_snapshot!(said(&["--policy", "easy", "--fleet", "yard", "--procs", "3"]), @"error: --fleet, --procs and --nodes each describe the whole cluster; use only one of them");
    insta::assert_snapshot!(said(&["--policy", "easy", "--horizon", "makespan"]), @"
    error: the following required arguments were not provided:
      --metrics
    ");
}

#[test]
fn a_replay_defaults_to_easy_machine() {
    assert_eq!(starts("default", &[]), starts("default-named", &["--policy", "easy-machine"]));
    assert!(switchyard(&["replay", "--generate", "yard:9:1"]).out.starts_with("Under easy-machine,"));
}

/// A trace that needs an impossibly large cluster is an input error.
#[test]
fn absurd_traces_are_input_errors() {
    let refused = |processors: &str| {
        let jobs =
            QUEUE.replace("; MaxProcs: 3\n", "").replace("-1 -1 2 100", &format!("-1 -1 {processors} 100"));
        let said = switchyard(&["replay", &file("absurd.swf", &jobs), "--policy", "easy"]);
        assert_eq!(said.out, "");
        said.error(3)
    };
    insta::assert_snapshot!(refused("99999999999"), @r#"error: absurd.swf, line 1, field 8 (requested processors): expected a number of processors, found "99999999999"; fix the row, or use --skip-damaged to skip malformed rows"#);
    insta::assert_snapshot!(refused("99999999"), @r#"error: absurd.swf: can't size a cluster for these jobs: cluster "99999999 processors" has 12500000 nodes; up to 1048576 are supported; fix the trace, or specify a cluster, for example with --procs"#);
}

#[test]
fn a_list_without_commas_gets_a_tip() {
    let said = switchyard(&["compare", "--generate", "yard:9:1", "--policies", "fcfs", "easy"]);
    assert_eq!(said.code, 2);
    assert!(said.err.contains("--policies fcfs,easy"), "{}", said.err);
}
