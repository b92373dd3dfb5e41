//! Tests that the CLI rejects or reports unusable input instead of silently dropping it.

use crate::common::{figures, file, switchyard};

const QUEUE: &str = "id,submit,runtime,limit,nodes,cpus,memory_mib\n\
    1,0,100,100,1,8,10\n\
    2,0,600,600,2,8,10\n\
    3,0,50,50,9,8,10\n\
    4,0,50,50,8,8,0\n";

const MACHINE: [&str; 4] = ["--nodes", "2", "--cpus", "8"];

fn refused(args: &[&str]) -> String {
    let said = switchyard(args);
    assert_eq!((said.code, said.out.as_str()), (2, ""), "{args:?}: {}", said.err);
    said.err
}

#[test]
fn invalid_numbers_are_refused() {
    let trace = file("refusals-numbers.csv", QUEUE);
    let run = |param: &str| {
        refused(&[&["replay", &trace, "--policy", "slurm", "--param", param], &MACHINE[..]].concat())
    };
    for param in ["bf_max_job_test=1e30", "bf_max_job_test=8x", "bf_max_job_test=", "bf_max_job_test=1.5"] {
        let err = run(param);
        assert!(err.contains("bf_max_job_test must be an integer from 1 to 1000000; found \""), "{err}");
    }
    for value in ["-5", "0", "NaN", "43201"] {
        let err = run(&format!("bf_window={value}"));
        assert!(
            err.contains(&format!("bf_window must be an integer from 1 to 43200; found \"{value}\"")),
            "{err}"
        );
    }
    let err = run("bf_interval=0");
    assert!(err.contains("bf_interval must be an integer from 1 to 10800, or -1 to disable it"), "{err}");
    let preempt = ["replay", &trace, "--policy", "slurm", "--preempt", "qos", "--param", "requeue_delay=3x"];
    let err = refused(&[&preempt, &MACHINE[..]].concat());
    assert!(err.contains("requeue_delay must be an integer from 0 to 2147483647; found \"3x\""), "{err}");
}

#[test]
fn a_repeated_parameter_is_refused() {
    let trace = file("refusals-twice.csv", QUEUE);
    for command in [&["replay", "--policy", "slurm"][..], &["compare", "--policies", "slurm"]] {
        let twice = ["--param", "bf_window=60", "--param", "BF_WINDOW=60"];
        let err = refused(&[command, &[&trace], &twice, &MACHINE].concat());
        assert!(err.contains("the parameter bf_window is set more than once"), "{err}");
    }
    for policies in ["slurm+bf_window=60", "slurm+bf_interval=9+bf_window=60"] {
        let args = ["compare", &trace, "--policies", policies, "--param", "bf_window=61"];
        assert!(
            refused(&[&args, &MACHINE[..]].concat())
                .contains("the parameter bf_window is set more than once")
        );
    }
    let args = ["sweep", &trace, "--policy", "slurm", "--vary", "bf_window=60,70", "--param", "bf_window=61"];
    assert!(refused(&[&args, &MACHINE[..]].concat()).contains("bf_window"));
}

#[test]
fn outputs_never_overwrite_inputs_or_each_other() {
    let trace = file("refusals-over.csv", QUEUE);
    let dotted = trace.replace("refusals-over.csv", "./refusals-over.csv");
    let svg = crate::common::scratch("refusals.svg").to_str().unwrap().to_owned();
    let over = |command: &[&str], option: &str| {
        let err = refused(&[command, &[&trace], &MACHINE, &[option, &dotted]].concat());
        assert!(err.contains(&format!("{option} would overwrite")) && err.contains(&dotted), "{err}");
    };
    over(&["replay", "--policy", "easy"], "--starts");
    over(&["compare", "--policies", "easy"], "--html");
    over(&["sweep", "--policy", "easy"], "--output");
    let err = refused(&["convert", &trace, "--output", &dotted]);
    assert!(err.contains("--output would overwrite"), "{err}");
    let twice = ["replay", &trace, "--policy", "easy", "--curves", &svg, "--gantt", &svg];
    let err = refused(&[&twice, &MACHINE[..]].concat());
    assert!(err.contains(&format!("--gantt and --curves would both write to {svg}")), "{err}");
    assert_eq!(std::fs::read_to_string(&trace).unwrap(), QUEUE);
}

#[test]
fn secondary_outputs_need_a_file_name() {
    let trace = file("refusals-beside.csv", QUEUE);
    let replay = ["replay", &trace, "--policy", "easy"];
    let compare = ["compare", &trace, "--policies", "easy"];
    for (command, option) in
        [(replay, "--starts"), (replay, "--curves"), (replay, "--gantt"), (compare, "--html")]
    {
        let err = refused(&[&command, &MACHINE[..], &[option, "-"]].concat());
        assert!(err.contains(&format!("{option} needs a file name")), "{err}");
    }
    let err = refused(&["pods", &trace, "--nodes", &trace, "--policy", "fgd", "--placements", &trace]);
    assert!(err.contains("--placements would overwrite"), "{err}");
}

#[test]
fn jobs_that_never_started_are_listed() {
    let trace = file("refusals-never.csv", QUEUE);
    let args = [&["replay", &trace, "--policy", "easy"], &MACHINE[..]].concat();
    let said = switchyard(&args);
    assert!(said.out.contains("never started         2: jobs 3, 4"), "{}", said.out);
    assert!(said.err.contains("2 jobs never started, including job 3: Can never run"), "{}", said.err);
    assert!(
        said.err.contains("3 jobs request memory, but no memory size is set for the nodes"),
        "{}",
        said.err
    );
    let figures = figures(&args);
    assert_eq!(figures["never_started"], 2);
    let jobs: Vec<_> =
        figures["never_started_jobs"].as_array().unwrap().iter().map(|row| &row["job"]).collect();
    assert_eq!(jobs, [3, 4]);
    assert_eq!(figures["never_started_jobs"][0]["slurm_code"], "BadConstraints");
}

/// The dump predates the configuration, and its partition has since been renamed.
#[test]
fn jobs_of_a_missing_partition_are_reported_and_can_be_moved() {
    let trace =
        file("refusals-partition.csv", "submit,runtime,nodes,cpus,partition\n0,60,1,8,old\n0,60,1,8,new\n");
    let conf = file("refusals.conf", "NodeName=n[1-2] CPUs=8\nPartitionName=new Nodes=ALL\n");
    let args = ["replay", &trace, "--slurm-conf", &conf, "--policy", "easy"];
    let said = switchyard(&args);
    assert!(said.err.contains("--partitions old=NAME to move its jobs to another partition"), "{}", said.err);
    assert_eq!(figures(&args)["jobs"], 1);
    assert_eq!(figures(&[&args[..], &["--partitions", "old=new"]].concat())["jobs"], 2);
    assert!(
        refused(&[&args[..], &["--partitions", "odl=new"]].concat())
            .contains("the jobs use these partitions: new, old")
    );
}

#[test]
fn a_file_of_the_wrong_kind_gets_a_usage_hint() {
    let conf =
        file("refusals-jobs.conf", "ClusterName=c\nNodeName=n[1-2] CPUs=8\nPartitionName=p Nodes=ALL\n");
    let said = switchyard(&["replay", &conf, "--policy", "easy"]);
    assert_eq!((said.code, &*said.out), (3, ""));
    assert!(said.err.contains("is a slurm.conf file; use it as in `switchyard replay"), "{}", said.err);
}

#[test]
fn explain_wants_the_job_first() {
    let trace = file("refusals-order.csv", QUEUE);
    let err = refused(&[&["explain", &trace, "2", "--at", "3", "--policy", "easy"], &MACHINE[..]].concat());
    assert!(
        err.contains("expected the job ID first, then the trace: switchyard explain JOB FILE --at TIME"),
        "{err}"
    );
}

#[test]
fn repeated_policy_parts_are_refused() {
    let trace = file("refusals-parts.csv", QUEUE);
    let compare = |policies| [&["compare", &trace, "--policies", policies], &MACHINE[..]].concat();
    let err = refused(&compare("easy+order=shortest+order=largest"));
    assert!(err.contains("the parameter order is set more than once"), "{err}");
    assert!(
        refused(&[&compare("easy+order=shortest")[..], &["--order", "largest"]].concat())
            .contains("more than once")
    );
    let err =
        refused(&[&["replay", &trace, "--policy", "easy+order=shortest+bf_window=9"], &MACHINE[..]].concat());
    assert!(err.contains("bf_window is a parameter of Slurm's schedulers"), "{err}");
}

#[test]
fn unsupported_output_extensions_are_refused() {
    let trace = file("refusals-endings.csv", QUEUE);
    let path = |name: &str| crate::common::scratch(name).to_str().unwrap().to_owned();
    let err = refused(&["convert", &trace, "--output", &path("jobs.swf.gz")]);
    assert!(err.contains("--output only writes uncompressed files"), "{err}");
    let replay = ["replay", &trace, "--policy", "easy", "--gantt", &path("g.pdf")];
    let err = refused(&[&replay, &MACHINE[..]].concat());
    assert!(err.contains("--gantt only writes .svg or .png files"), "{err}");
    let err = refused(&["merge", &trace, "--output", &trace]);
    assert!(err.contains("--output would overwrite"), "{err}");
}

/// Tries an endless device and files that aren't configurations.
#[cfg(target_os = "linux")]
#[test]
fn oversized_and_empty_configurations_are_refused() {
    let trace = file("refusals-configs.csv", QUEUE);
    let empty = file("refusals-empty.conf", "");
    let list = file("refusals-list.json", "[]");
    let include = file("refusals-include.conf", "Include /dev/zero\n");
    for (option, path, expected) in [
        ("--slurm-conf", "/dev/zero", "zero, line 1: found a null byte"),
        ("--fleet", "/dev/zero", "zero, line 1: found a null byte"),
        ("--slurm-conf", &include, "line 1: can't include /dev/zero: zero, line 1: found a null byte"),
        ("--fleet", &file("refusals-large.json", &" ".repeat(65 << 20)), "is larger than 64 MiB"),
        ("--fleet", &list, "expected a JSON object starting with {, found \"[]\""),
    ] {
        let said = switchyard(&["replay", &trace, option, path, "--policy", "easy"]);
        assert!(said.code == 3 && said.err.contains(expected), "{}", said.err);
    }
    let said = switchyard(&["replay", &trace, "--slurm-conf", &empty]);
    assert!(
        said.code == 0 && said.err.contains("no NodeName lines, so the cluster is sized to fit the jobs"),
        "{}",
        said.err
    );
}
