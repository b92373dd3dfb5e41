//! Tests that the CLI rejects or reports unusable input instead of silently dropping it.

use crate::common::{error_in, figures, file, lines_with, switchyard};

const QUEUE: &str = "id,submit,runtime,limit,nodes,cpus,memory_mib\n\
    1,0,100,100,1,8,10\n\
    2,0,600,600,2,8,10\n\
    3,0,50,50,9,8,10\n\
    4,0,50,50,8,8,0\n";

const MACHINE: [&str; 4] = ["--nodes", "2", "--cpus", "8"];

fn refused(args: &[&str]) -> String {
    let said = switchyard(args);
    assert_eq!((said.code, said.out.as_str()), (2, ""), "{args:?}: {}", said.err);
    error_in(&said.err)
}

#[test]
fn invalid_numbers_are_refused() {
    let trace = file("refusals-numbers.csv", QUEUE);
    let run = |param: &str| {
        refused(&[&["replay", &trace, "--policy", "slurm", "--param", param], &MACHINE[..]].concat())
    };
    insta::assert_snapshot!(["1e30", "8x", "", "1.5"].map(|value| run(&format!("bf_max_job_test={value}"))).join("\n"), @r#"
    error: bf_max_job_test must be an integer from 1 to 1000000; found "1e30"
    error: bf_max_job_test must be an integer from 1 to 1000000; found "8x"
    error: bf_max_job_test must be an integer from 1 to 1000000; found ""
    error: bf_max_job_test must be an integer from 1 to 1000000; found "1.5"
    "#);
    insta::assert_snapshot!(["-5", "0", "NaN", "43201"].map(|value| run(&format!("bf_window={value}"))).join("\n"), @r#"
    error: bf_window must be an integer from 1 to 43200; found "-5"
    error: bf_window must be an integer from 1 to 43200; found "0"
    error: bf_window must be an integer from 1 to 43200; found "NaN"
    error: bf_window must be an integer from 1 to 43200; found "43201"
    "#);
    insta::assert_snapshot!(run("bf_interval=0"), @r#"error: bf_interval must be an integer from 1 to 10800, or -1 to disable it; found "0""#);
    let preempt = ["replay", &trace, "--policy", "slurm", "--preempt", "qos", "--param", "requeue_delay=3x"];
    let err = refused(&[&preempt, &MACHINE[..]].concat());
    insta::assert_snapshot!(err, @r#"error: requeue_delay must be an integer from 0 to 2147483647; found "3x""#);
}

#[test]
fn a_repeated_parameter_is_refused() {
    let trace = file("refusals-twice.csv", QUEUE);
    for command in [&["replay", "--policy", "slurm"][..], &["compare", "--policies", "slurm"]] {
        let twice = ["--param", "bf_window=60", "--param", "BF_WINDOW=60"];
        let err = refused(&[command, &[&trace], &twice, &MACHINE].concat());
        insta::allow_duplicates! {
            insta::assert_snapshot!(err, @"error: the parameter bf_window is set more than once");
        }
    }
    for policies in ["slurm+bf_window=60", "slurm+bf_interval=9+bf_window=60"] {
        let args = ["compare", &trace, "--policies", policies, "--param", "bf_window=61"];
        insta::allow_duplicates! {
            insta::assert_snapshot!(refused(&[&args, &MACHINE[..]].concat()), @"error: the parameter bf_window is set more than once");
        }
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
        refused(&[command, &[&trace], &MACHINE, &[option, &dotted]].concat())
    };
    insta::assert_snapshot!(over(&["replay", "--policy", "easy"], "--starts"), @"error: --starts would overwrite ./refusals-over.csv, which is not a table of start times from Switchyard; choose a different name, or move that file");
    insta::assert_snapshot!(over(&["compare", "--policies", "easy"], "--html"), @"error: can't write ./refusals-over.csv: --html only writes .html or .htm files");
    insta::assert_snapshot!(over(&["sweep", "--policy", "easy"], "--output"), @"error: --output would overwrite the input file ./refusals-over.csv; choose a different file");
    let err = refused(&["convert", &trace, "--output", &dotted]);
    insta::assert_snapshot!(err, @"error: --output would overwrite ./refusals-over.csv, which is not a converted or generated trace from Switchyard; choose a different name, or move that file");
    let twice = ["replay", &trace, "--policy", "easy", "--curves", &svg, "--gantt", &svg];
    let err = refused(&[&twice, &MACHINE[..]].concat());
    insta::assert_snapshot!(err, @"error: --gantt and --curves would both write to refusals.svg; choose a different file for one of them");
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
        insta::allow_duplicates! {
            insta::assert_snapshot!(err.replace(option, "OPTION"), @"error: OPTION needs a file name, because standard output is used for the results");
        }
    }
    let err = refused(&["pods", &trace, "--nodes", &trace, "--policy", "fgd", "--placements", &trace]);
    insta::assert_snapshot!(err, @"error: --placements would overwrite refusals-beside.csv, which is not a table of placements from Switchyard; choose a different name, or move that file");
}

#[test]
fn jobs_that_never_started_are_listed() {
    let trace = file("refusals-never.csv", QUEUE);
    let args = [&["replay", &trace, "--policy", "easy"], &MACHINE[..]].concat();
    let said = switchyard(&args);
    insta::assert_snapshot!(lines_with(&said.out, "jobs 3, 4"), @"never started         2: jobs 3, 4");
    insta::assert_snapshot!(lines_with(&said.err, "job 3"), @"2 jobs never started, including job 3: Can never run on this cluster: needs 9 nodes. Even an idle cluster has room for only 2 of the job's nodes or tasks. Use --scale to shrink jobs to fit a smaller cluster.");
    insta::assert_snapshot!(lines_with(&said.err, "RealMemory"), @"3 jobs request memory, but no memory size is set for the nodes, so memory is not a constraint; give the nodes a RealMemory in slurm.conf, or describe them in a JSON file (--fleet in a replay).");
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
    insta::assert_snapshot!(lines_with(&said.err, "--partitions old=NAME"), @r#"1 job never started: job 1: Can never run: partition "old" does not exist. The cluster has no partition with that name. Use --partitions old=NAME to move its jobs to another partition, or --partitions '*=NAME' to move all jobs."#);
    assert_eq!(figures(&args)["jobs"], 1);
    assert_eq!(figures(&[&args[..], &["--partitions", "old=new"]].concat())["jobs"], 2);
    insta::assert_snapshot!(refused(&[&args[..], &["--partitions", "odl=new"]].concat()), @r#"error: no job is in partition "odl"; the jobs use these partitions: new, old"#);
}

#[test]
fn a_file_of_the_wrong_kind_gets_a_usage_hint() {
    let conf =
        file("refusals-jobs.conf", "ClusterName=c\nNodeName=n[1-2] CPUs=8\nPartitionName=p Nodes=ALL\n");
    let said = switchyard(&["replay", &conf, "--policy", "easy"]);
    assert_eq!((said.code, &*said.out), (3, ""));
    insta::assert_snapshot!(error_in(&said.err), @"error: refusals-jobs.conf is a slurm.conf file; use it as in `switchyard replay TRACE --slurm-conf FILE`");
}

#[test]
fn explain_wants_the_job_first() {
    let trace = file("refusals-order.csv", QUEUE);
    let err = refused(&[&["explain", &trace, "2", "--at", "3", "--policy", "easy"], &MACHINE[..]].concat());
    insta::assert_snapshot!(err, @"error: expected the job ID first, then the trace: switchyard explain JOB FILE --at TIME --policy NAME");
}

#[test]
fn repeated_policy_parts_are_refused() {
    let trace = file("refusals-parts.csv", QUEUE);
    let compare = |policies| [&["compare", &trace, "--policies", policies], &MACHINE[..]].concat();
    let err = refused(&compare("easy+order=shortest+order=largest"));
    insta::assert_snapshot!(err, @"error: the parameter order is set more than once");
    insta::assert_snapshot!(refused(&[&compare("easy+order=shortest")[..], &["--order", "largest"]].concat()), @"error: the parameter order is set more than once");
    let err =
        refused(&[&["replay", &trace, "--policy", "easy+order=shortest+bf_window=9"], &MACHINE[..]].concat());
    insta::assert_snapshot!(err, @"error: bf_window is a parameter of Slurm's schedulers, which policy easy+order=shortest does not use; choose the slurm discipline");
}

#[test]
fn unsupported_output_extensions_are_refused() {
    let trace = file("refusals-endings.csv", QUEUE);
    let path = |name: &str| crate::common::scratch(name).to_str().unwrap().to_owned();
    let err = refused(&["convert", &trace, "--output", &path("jobs.swf.gz")]);
    insta::assert_snapshot!(err, @"error: can't write jobs.swf.gz: --output only writes .json, .csv or .swf files");
    let replay = ["replay", &trace, "--policy", "easy", "--gantt", &path("g.pdf")];
    let err = refused(&[&replay, &MACHINE[..]].concat());
    insta::assert_snapshot!(err, @"error: can't write g.pdf: --gantt only writes .svg or .png files");
    let err = refused(&["merge", &trace, "--output", &trace]);
    insta::assert_snapshot!(err, @"error: --output would overwrite refusals-endings.csv, which is not a sweep's complete table from Switchyard; choose a different name, or move that file");
}

/// Tries an endless device and files that aren't configurations.
#[cfg(target_os = "linux")]
#[test]
fn oversized_and_empty_configurations_are_refused() {
    let trace = file("refusals-configs.csv", QUEUE);
    let empty = file("refusals-empty.conf", "");
    let list = file("refusals-list.json", "[]");
    let include = file("refusals-include.conf", "Include /dev/zero\n");
    let refused =
        |option: &str, path: &str| switchyard(&["replay", &trace, option, path, "--policy", "easy"]).error(3);
    insta::assert_snapshot!(refused("--slurm-conf", "/dev/zero"), @"error: zero, line 1: found a null byte, so the file is binary, or UTF-16 without a byte order mark; save it as UTF-8");
    insta::assert_snapshot!(refused("--fleet", "/dev/zero"), @"error: zero, line 1: found a null byte, so the file is binary, or UTF-16 without a byte order mark; save it as UTF-8");
    insta::assert_snapshot!(refused("--slurm-conf", &include), @"error: refusals-include.conf, line 1: can't include /dev/zero: zero, line 1: found a null byte, so the file is binary, or UTF-16 without a byte order mark; save it as UTF-8");
    insta::assert_snapshot!(refused("--fleet", &file("refusals-large.json", &" ".repeat(65 << 20))), @"error: refusals-large.json is larger than 64 MiB, the limit for this kind of file");
    insta::assert_snapshot!(refused("--fleet", &list), @r#"error: refusals-list.json: expected a JSON object starting with {, found "[]""#);
    let said = switchyard(&["replay", &trace, "--slurm-conf", &empty]);
    assert_eq!(said.code, 0, "{}", said.err);
    insta::assert_snapshot!(lines_with(&said.err, "NodeName"), @"refusals-empty.conf has no NodeName lines, so the cluster is sized to fit the jobs and every partition includes all nodes.");
}
