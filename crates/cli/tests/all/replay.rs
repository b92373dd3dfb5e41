//! `switchyard replay`: published results, golden start times and errors.

mod failures;
mod queues;

use std::process::{Command, Stdio};

use crate::common::{error_in, figures, file, lines_with, scratch, switchyard, switchyard_with};
use switchyard_test_data::trace_path;

const TINY: &str = "; MaxProcs: 4\n\
    1 100 -1 50 4 -1 -1 4 60 -1 1 7 3 -1 -1 -1 -1 -1\n\
    2 110 -1 30.5 1 -1 -1 1 40 -1 1 7 3 -1 -1 -1 -1 -1\n\
    3 110 -1 10 2 -1 -1 2 20 -1 1 8 3 -1 -1 -1 -1 -1\n";

fn lab(policy: &str) -> serde_json::Value {
    let machine = ["--nodes", "16", "--cpus", "8", "--gpus", "2"];
    figures(&[&["replay", "--generate", "seed-lab-v01:300:5", "--policy", policy], &machine[..]].concat())
}

fn fixed(figures: &serde_json::Value, name: &str, unit: f64) -> String {
    format!("{:.2}", figures[name].as_f64().unwrap() / unit)
}

/// The results of slurm-scheduler-lab 0.1: utilization in percent, mean wait in minutes and bounded slowdown.
#[test]
fn the_published_experiment() {
    for (policy, utilisation, wait, slowdown, backfilled) in [
        ("seed-lab-v01-off", "72.19", "1912.99", "373.18", 0),
        ("seed-lab-v01", "83.62", "373.68", "55.66", 246),
    ] {
        let figures = lab(policy);
        assert_eq!(fixed(&figures, "cpu_utilization", 0.01), utilisation);
        assert_eq!(fixed(&figures, "mean_wait_s", 60.0), wait);
        assert_eq!(fixed(&figures, "mean_bounded_slowdown", 1.0), slowdown);
        assert_eq!(figures["backfilled"], backfilled);
        assert_eq!((&figures["jobs"], &figures["never_started"]), (&300.into(), &0.into()));
        assert_eq!(figures["bounded_slowdown_threshold_s"], 60.0);
    }
}

#[test]
fn the_cluster_of_a_generator_is_derived() {
    let args = ["replay", "--generate", "seed-lab-v01:300:5", "--policy", "seed-lab-v01", "--json"];
    let said = switchyard(&args);
    insta::assert_snapshot!(said.err, @"No cluster was specified, so one was sized to fit the workload: 16 nodes, 128 CPUs, 32 GPUs.");
    let derived: serde_json::Value = serde_json::from_str(&said.out).unwrap();
    assert_eq!(derived, lab("seed-lab-v01"));
}

/// One generator supplies its own 26-node cluster, and another scales its load to the given cluster.
#[test]
fn generators_use_their_own_cluster_or_the_given_one() {
    let k8s = ["replay", "--generate", "k8s-lab:50:0:60", "--policy", "easy-machine", "--json"];
    let said = switchyard(&k8s);
    insta::assert_snapshot!(said.err, @"No cluster was specified, so one was sized to fit the workload: 26 nodes, 1680 CPUs, 140 GPUs.");
    let makespan = |procs: &str| {
        let poisson = ["replay", "--generate", "poisson:3000:1", "--policy", "easy", "--procs", procs];
        figures(&poisson)["makespan_s"].as_f64().unwrap()
    };
    assert!(makespan("64") > 1.1 * makespan("512"));
}

#[test]
#[ignore = "needs KTH-SP2-1996-head1000.swf, golden/kth_head1000_fcfs_pyss2007.csv"]
fn kth_starts_when_the_golden_file_says() {
    let (trace, golden) =
        (trace_path("KTH-SP2-1996-head1000.swf"), trace_path("golden/kth_head1000_fcfs_pyss2007.csv"));
    let starts = scratch("kth_fcfs.csv");
    let args = ["replay", &trace, "--procs", "100", "--policy", "fcfs", "--overrun", "both"];
    let said = switchyard(&[&args[..], &["--starts", starts.to_str().unwrap()]].concat());
    assert_eq!(said.code, 0, "{}", said.err);
    insta::assert_snapshot!(said.err.lines().next().unwrap(), @"KTH-SP2-1996-head1000.swf: Read 1000 jobs from 1000 rows (Standard Workload Format).");
    let written = std::fs::read_to_string(starts).unwrap();
    let golden = std::fs::read_to_string(golden).unwrap();
    // Skip the last column, which is a CPU count in the golden file and a placement in ours.
    let times = |row: &str| row.rsplit_once(',').unwrap().0.to_owned();
    let rows = |text: &str| text.lines().skip(1).map(times).collect::<Vec<_>>();
    assert_eq!(rows(&written), rows(&golden));
    assert_eq!(written.lines().nth(1), Some("15,599850,599850,603327,0-3"));
}

#[test]
#[ignore = "needs KTH-SP2-1996-head1000.swf"]
fn kth_under_easy_waits_as_long_as_published() {
    let trace = trace_path("KTH-SP2-1996-head1000.swf");
    let figures = figures(&["replay", &trace, "--procs", "100", "--policy", "easy", "--overrun", "both"]);
    assert_eq!(format!("{:.1}", figures["mean_wait_s"].as_f64().unwrap()), "2929.5");
    assert_eq!(fixed(&figures, "mean_bounded_slowdown", 1.0), "48.14");
    assert_eq!(figures["bounded_slowdown_threshold_s"], 10.0);
}

/// Four processors: job 1 takes all of [100, 150); jobs 2 and 3 follow together.
#[test]
fn starts_are_in_the_traces_own_time() {
    let (trace, starts) = (file("tiny.swf", TINY), scratch("tiny.csv"));
    let args = ["replay", &trace, "--procs", "4", "--policy", "fcfs", "--starts", starts.to_str().unwrap()];
    let said = switchyard(&args);
    assert_eq!(said.code, 0, "{}", said.err);
    let expected = "job_id,submit,start,end,nodes\n1,100,100,150,0-3\n2,110,150,180.5,0\n3,110,150,160,1-2\n";
    assert_eq!(std::fs::read_to_string(starts).unwrap(), expected);
    assert!(said.out.contains("policy"), "{}", said.out);
    assert!(said.out.contains("mean wait             26.7 s"), "{}", said.out);
}

#[test]
fn a_trace_may_come_from_standard_input() {
    let said = switchyard_with(&["replay", "-", "--policy", "easy", "--json"], TINY);
    assert_eq!(said.code, 0);
    insta::assert_snapshot!(said.err.lines().next().unwrap(), @"standard input: Read 3 jobs from 3 rows (Standard Workload Format).");
    insta::assert_snapshot!(said.err.lines().last().unwrap(), @"No cluster was specified, so one was sized to fit the workload: 1 node, 4 CPUs, 0 GPUs.");
    let figures: serde_json::Value = serde_json::from_str(&said.out).unwrap();
    assert_eq!((&figures["jobs"], &figures["makespan_s"]), (&3.into(), &80.5.into()));
}

#[test]
fn overrun_rules_differ() {
    let trace = file("over.swf", &TINY.replace("1 100 -1 50 4 -1 -1 4 60", "1 100 -1 90 4 -1 -1 4 60"));
    let makespan =
        |rule| figures(&["replay", &trace, "--policy", "fcfs", "--overrun", rule])["makespan_s"].clone();
    assert_eq!(makespan("kill"), 90.5);
    assert_eq!(makespan("both"), 90.5);
    assert_eq!(makespan("extend"), 120.5);
}

#[test]
fn requests_can_be_fitted_to_a_cluster() {
    let trace = file("scaled.swf", TINY);
    let said = switchyard(&["replay", &trace, "--procs", "2", "--policy", "fcfs", "--scale", "--json"]);
    insta::assert_snapshot!(lines_with(&said.err, "2 CPUs"), @"Scaled to 2 nodes, 2 CPUs, 0 GPUs: 3 jobs in total.");
    let figures: serde_json::Value = serde_json::from_str(&said.out).unwrap();
    assert_eq!((&figures["jobs"], &figures["never_started"]), (&3.into(), &0.into()));
}

#[test]
fn jobs_that_fit_nowhere_are_reported() {
    let trace = file("large.swf", TINY);
    let said = switchyard(&["replay", &trace, "--procs", "2", "--policy", "fcfs", "--json"]);
    assert_eq!(said.code, 0);
    insta::assert_snapshot!(lines_with(&said.err, "job 1:"), @"1 job never started: job 1: Can never run on this cluster: needs 4 tasks of 1 CPU each. Even an idle cluster has room for only 2 of the job's nodes or tasks. Use --scale to shrink jobs to fit a smaller cluster.");
    let nothing = switchyard(&[
        "replay",
        &file("wide.swf", TINY.lines().nth(1).unwrap()),
        "--procs",
        "2",
        "--policy",
        "easy",
    ]);
    assert_eq!(nothing.code, 5);
}

#[test]
fn columns_of_a_headerless_dump_can_be_named() {
    let dump = "7|2020-01-01T00:00:00|00:10:00|COMPLETED|4\n";
    let refused = switchyard_with(&["replay", "-", "--policy", "easy"], dump);
    insta::assert_snapshot!(refused.error(3), @"error: standard input, line 1: there is no header, and the order of the 5 columns is unknown; add a header line (JobID|Submit|...), or export the file with sacct --parsable2 and without --noheader. You can also list the columns in order with --columns JobID,Submit,...");
    let columns = ["--columns", "JobID,Submit,Elapsed,State,NCPUS"];
    let said = switchyard_with(&[&["replay", "-", "--policy", "easy"], &columns[..]].concat(), dump);
    assert_eq!(said.code, 0, "{}", said.err);
}

#[test]
fn a_bad_line_gives_a_message_and_an_exit_code() {
    let said = switchyard(&["replay", &file("bad.swf", &TINY.replace("30.5", "12x")), "--policy", "easy"]);
    assert_eq!((said.code, said.out.as_str()), (3, ""));
    insta::assert_snapshot!(said.err, @r#"error: bad.swf, line 3, field 4 (run time): expected a number of seconds, found "12x"; fix the row, or use --skip-damaged to skip malformed rows"#);
    let missing = switchyard(&["replay", "there-is-no-such.swf", "--policy", "easy"]);
    assert!(missing.error(3).contains("there-is-no-such.swf"), "{}", missing.err);
}

#[test]
fn common_mistakes_get_a_suggested_fix() {
    let trace = file("mistakes.swf", TINY);
    let said = |args: &[&str]| {
        let said = switchyard(&[&["replay"], args].concat());
        assert_eq!((said.code, said.out.as_str()), (2, ""), "{args:?}: {}", said.err);
        error_in(&said.err)
    };
    insta::assert_snapshot!(said(&[&trace, "--policy", "eazy"]), @r#"error: invalid value "eazy" for --policy: unknown policy "eazy"; choose one of fcfs, easy, slurm, kueue, volcano, kai. Less common policies: sjf, easy-machine, easy-aggregate, conservative, conservative-replan, conservative-machine, multifactor-v01-strict, multifactor-v01-easy, multifactor-strict, multifactor-easy, multifactor-slurm, kubernetes, kubernetes-pack, kube-scheduler, kube-scheduler-pack, first-fit-fifo, first-fit-random, first-fit-largest, first-fit-preempt, slurm-block, slurm-tree, volcano-binpack, srtf, rr, priority"#);
    let unknown = said(&["--generate", "lubin:10:1", "--policy", "easy"]);
    insta::assert_snapshot!(unknown, @r#"error: invalid value 'lubin:10:1' for '--generate <SPEC>': unknown generator "lubin"; choose one of seed-lab, seed-lab-v01, k8s-lab, k8s-lab-light, poisson, lublin, lublin-batch, lublin-interactive, lublin-typeless, yard, level"#);
    let shape = said(&["--generate", "seed-lab-v01", "--policy", "easy"]);
    insta::assert_snapshot!(shape, @r#"error: invalid value 'seed-lab-v01' for '--generate <SPEC>': expected NAME:JOBS:SEED (for example, seed-lab-v01:300:5) or NAME:JOBS:SEED:GAP, where GAP is the mean time between submissions in seconds; found "seed-lab-v01""#);
    insta::assert_snapshot!(said(&["--generate", "seed-lab-v01:none:1", "--policy", "easy"]), @r#"error: invalid value 'seed-lab-v01:none:1' for '--generate <SPEC>': JOBS must be a whole number from 1 to 4294967295, as in seed-lab-v01:300:5; found "none""#);
    insta::assert_snapshot!(said(&["--generate", "seed-lab:9:1:-1", "--policy", "easy"]), @r#"error: invalid value 'seed-lab:9:1:-1' for '--generate <SPEC>': GAP must be the mean time between submissions in seconds, as in seed-lab:4000:0:11.25, or for poisson a load in percent, as in poisson:4000:0:95%; found "-1""#);
    assert!(
        said(&["--policy", "easy"]).contains("<TRACE|--generate <SPEC>|--mix <NAME>|--scenario <FILE.json>>")
    );
    insta::assert_snapshot!(said(&[&trace, "--policy", "easy", "--procs", "4", "--nodes", "2", "--cpus", "2"]), @"error: --fleet, --procs and --nodes each describe the whole cluster; use only one of them");
    insta::assert_snapshot!(said(&[&trace, "--policy", "easy", "--nodes", "2"]), @"error: --nodes requires --cpus, the number of CPUs per node, as in --nodes 16 --cpus 8, or a preset such as --hardware dgx-h100");
    insta::assert_snapshot!(said(&[&trace, "--policy", "easy", "--nodes", "2", "--cpus", "8", "--gpus", "65"]), @r#"error: class "n" has 65 GPUs per node; up to 64 are supported"#);
}

#[test]
fn a_failed_write_is_reported() {
    let trace = file("unwritable.swf", TINY);
    let said = switchyard(&["replay", &trace, "--policy", "easy", "--starts", "no-such-folder/starts.csv"]);
    assert!(said.error(4).contains("no-such-folder/starts.csv"), "{}", said.err);
}

#[test]
fn a_closed_pipe_is_not_an_error() {
    let trace = file("pipe.swf", TINY);
    let mut command = Command::new(env!("CARGO_BIN_EXE_switchyard"));
    command.args(["replay", &trace, "--policy", "easy"]).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().unwrap();
    drop(child.stdout.take());
    let output = child.wait_with_output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
}

#[test]
fn help_lists_the_exit_codes() {
    let said = switchyard(&["replay", "--help"]);
    assert_eq!(said.code, 0);
    insta::assert_snapshot!(lines_with(&said.out, "    3  "), @"    3  an input file is unreadable or invalid");
}
