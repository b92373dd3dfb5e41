//! `switchyard sweep`: the table, its order, resuming after an interruption, and protecting unrelated files.

use std::path::PathBuf;

use crate::common::{error_in, figures, file, lines_with, scratch, switchyard};

const SWEEP: [&str; 11] = [
    "sweep",
    "--generate",
    "seed-lab:60:0",
    "--seeds",
    "0..2",
    "--policy",
    "seed-lab",
    "--vary",
    "bf_window=60,1440",
    "--vary",
    "order=multifactor,fifo",
];

fn fresh(name: &str) -> PathBuf {
    let path = scratch(name);
    let _ = std::fs::remove_file(&path);
    path
}

/// Runs the sweep with `path` as its output, and returns the file's contents and standard error.
fn into(path: &std::path::Path, more: &[&str]) -> (String, String) {
    let said = switchyard(&[&SWEEP[..], &["-o", path.to_str().unwrap()], more].concat());
    assert_eq!((said.code, &*said.out), (0, ""), "{}", said.err);
    (std::fs::read_to_string(path).unwrap(), said.err)
}

fn rows(table: &str) -> Vec<csv::StringRecord> {
    csv::Reader::from_reader(table.as_bytes()).records().map(Result::unwrap).collect()
}

fn column(table: &str, name: &str) -> Vec<String> {
    let mut reader = csv::Reader::from_reader(table.as_bytes());
    let place = reader.headers().unwrap().iter().position(|column| column == name).unwrap();
    reader.records().map(|row| row.unwrap()[place].to_owned()).collect()
}

#[test]
fn rows_cover_all_combinations_in_order_and_match_replay() {
    let (table, said) = into(&fresh("sweep_order.csv"), &[]);
    assert!(said.ends_with("sweep_order.csv: 12 runs.\n"), "{said}");
    assert_eq!(column(&table, "run"), (0..12).map(|run| run.to_string()).collect::<Vec<_>>());
    assert_eq!(column(&table, "seed").concat(), "012012012012");
    assert_eq!(column(&table, "bf_window")[4..8], ["60", "60", "1440", "1440"]);
    assert_eq!(column(&table, "order")[2..4], ["multifactor", "fifo"]);
    assert_eq!(column(&table, "policy")[3], "seed-lab+order=fifo+bf_window=60");
    assert!(column(&table, "policy_json")[0].contains("\"bf_window\":60,"));
    let args = ["replay", "--generate", "seed-lab:60:1", "--policy", "seed-lab", "--param", "bf_window=60"];
    let alone = figures(&args);
    for figure in ["mean_wait_s", "mean_bounded_slowdown", "cpu_utilization", "makespan_s"] {
        assert_eq!(column(&table, figure)[1].parse().ok(), alone[figure].as_f64(), "{figure}");
    }
}

#[test]
fn output_does_not_depend_on_threads_or_destination() {
    let (one, _) = into(&fresh("sweep_one.csv"), &["-j", "1"]);
    let (five, _) = into(&fresh("sweep_five.csv"), &["-j", "5"]);
    assert_eq!(one, five);
    assert_eq!(switchyard(&SWEEP).out, one);
}

#[test]
fn an_interrupted_sweep_resumes_with_identical_output() {
    let (whole, _) = into(&fresh("sweep_whole.csv"), &[]);
    let lines: Vec<&str> = whole.lines().collect();
    // Unsorted rows, with the last one truncated.
    let torn = &lines[9][..lines[9].len() / 2];
    let left = format!("{}\n{}\n{}\n{}\n{torn}", lines[0], lines[5], lines[2], lines[12]);
    let path = scratch("sweep_torn.csv");
    std::fs::write(&path, left).unwrap();
    let (again, said) = into(&path, &[]);
    assert_eq!(again, whole);
    insta::assert_snapshot!(lines_with(&said, "sweep_torn.csv"), @"
    sweep_torn.csv, line 5: the row is incomplete, so its run will be repeated.
    sweep_torn.csv: 12 runs (3 already complete).
    ");
    // A truncated header, and an empty file.
    for left in [&lines[0][..20], ""] {
        std::fs::write(&path, left).unwrap();
        assert_eq!(into(&path, &[]).0, whole);
    }
}

/// An edited value survives, which shows that its row wasn't recomputed.
#[test]
fn existing_rows_are_not_run_again() {
    let (whole, _) = into(&fresh("sweep_kept.csv"), &[]);
    let marked = whole.replacen(&column(&whole, "makespan_s")[0], "12345.678", 1);
    assert_ne!(marked, whole);
    let path = scratch("sweep_kept.csv");
    std::fs::write(&path, &marked).unwrap();
    assert_eq!(into(&path, &[]).0, marked);
}

#[test]
fn a_file_of_another_sweep_is_refused_and_left_alone() {
    let path = fresh("sweep_foreign.csv");
    let (whole, _) = into(&path, &[]);
    let said = |args: &[&str], code| {
        let said = switchyard(&[args, &["-o", path.to_str().unwrap()]].concat());
        assert_eq!((said.code, &*said.out), (code, ""), "{}", said.err);
        assert_eq!(std::fs::read_to_string(&path).unwrap(), whole);
        error_in(&said.err)
    };
    let mut other = SWEEP.to_vec();
    other[4] = "0..3";
    let foreign = said(&other, 4);
    insta::assert_snapshot!(foreign, @"error: sweep_foreign.csv does not belong to this sweep: its rows come from a sweep with different files, options, values or seeds, or from a different version; choose a different file, or delete it");
    // The same number of runs, but with different jobs, rules or parameters.
    other[4] = "1..3";
    assert_eq!(said(&other, 4), foreign);
    for more in [
        ["--overrun", "extend"],
        ["--param", "bf_interval=60"],
        ["--nodes", "17"],
        ["--slowdown", "classical"],
    ] {
        let more = [&SWEEP[..], &more, if more[0] == "--nodes" { &["--cpus", "8"] } else { &[] }].concat();
        assert_eq!(said(&more, 4), foreign, "{more:?}");
    }
    other = SWEEP.to_vec();
    other[8] = "bf_interval=30,60";
    insta::assert_snapshot!(said(&other, 4), @r#"error: sweep_foreign.csv does not belong to this sweep: it has an unexpected column "bf_window"; choose a different file, or delete it"#);
    other = SWEEP.to_vec();
    other.push("--metrics");
    insta::assert_snapshot!(said(&other, 4), @r#"error: sweep_foreign.csv does not belong to this sweep: it has no column "metric_jobs"; choose a different file, or delete it"#);
    other = SWEEP.to_vec();
    other.extend(["--shard", "1/2"]);
    insta::assert_snapshot!(said(&other, 4), @r#"error: sweep_foreign.csv does not belong to this sweep: it has no column "shard"; choose a different file, or delete it"#);
    let letter = file("sweep_letter.csv", "Dear Sir,\nplease do not overwrite me.\n");
    let refused = switchyard(&[&SWEEP[..], &["-o", &letter]].concat());
    assert_eq!(refused.code, 4);
    assert_eq!(std::fs::read_to_string(&letter).unwrap(), "Dear Sir,\nplease do not overwrite me.\n");
    let broken = whole.replacen("\n", "\n1,2,3\n", 1);
    let path = file("sweep_broken.csv", &broken);
    let refused = switchyard(&[&SWEEP[..], &["-o", &path]].concat());
    insta::assert_snapshot!(error_in(&refused.err), @"error: sweep_broken.csv, line 2: expected 45 columns, found 3; delete this line, or choose a different file");
}

/// The trace keeps its name and job count, but its contents change.
#[test]
fn a_trace_that_has_changed_is_another_sweep() {
    let trace = |runtime: u32| {
        file("sweep_trace.swf", &format!("1 0 -1 {runtime} 1 -1 -1 1 600 -1 1 1 1 -1 -1 -1 -1 -1\n"))
    };
    let table = fresh("sweep_trace.csv");
    let sweep =
        |trace: &str| switchyard(&["sweep", trace, "--policy", "easy", "-o", table.to_str().unwrap()]);
    assert_eq!(sweep(&trace(50)).code, 0);
    let again = sweep(&trace(50));
    insta::assert_snapshot!(again.err.lines().last().unwrap().replace(table.to_str().unwrap(), "TABLE"), @"TABLE: 1 run (1 already complete).");
    let changed = sweep(&trace(51));
    insta::assert_snapshot!(changed.error(4), @"error: sweep_trace.csv does not belong to this sweep: its rows come from a sweep with different files, options, values or seeds, or from a different version; choose a different file, or delete it");
}

#[test]
fn load_and_policies_can_be_varied_too() {
    let said = switchyard(&[
        "sweep",
        "--generate",
        "seed-lab:60:0",
        "--vary",
        "policy=fcfs,easy+placement=best-fit",
        "--vary",
        "load=0.5..1:0.5",
        "--vary",
        "limits=exact,padded:3",
    ]);
    assert_eq!(said.code, 0, "{}", said.err);
    assert_eq!(rows(&said.out).len(), 8);
    assert_eq!(column(&said.out, "load").join(" "), "0.5 0.5 1 1 0.5 0.5 1 1");
    assert_eq!(column(&said.out, "limits")[..2], ["exact", "padded:3"]);
    assert_eq!(column(&said.out, "policy")[7], "easy+placement=best-fit");
    let waits: Vec<f64> = column(&said.out, "mean_wait_s").iter().map(|wait| wait.parse().unwrap()).collect();
    assert!(waits[0] < waits[2], "half the load, shorter waits: {waits:?}");
}

/// Jittering submission times tests whether a result holds for the same jobs and load.
#[test]
fn submissions_can_be_shaken_and_selected() {
    let said = switchyard(&[
        "sweep",
        "--generate",
        "seed-lab:90:0",
        "--slice",
        "10..70",
        "--policy",
        "easy",
        "--vary",
        "shake=0,300:1,300:2",
    ]);
    assert_eq!(said.code, 0, "{}", said.err);
    assert_eq!(column(&said.out, "shake"), ["0:0", "300:1", "300:2"]);
    assert_eq!(
        (column(&said.out, "jobs"), column(&said.out, "selection")),
        (vec!["60".to_owned(); 3], vec!["10..70".to_owned(); 3])
    );
    let waits = column(&said.out, "mean_wait_s");
    assert!(waits[0] != waits[1] && waits[1] != waits[2], "{waits:?}");
    let alone = figures(&[
        "replay",
        "--generate",
        "seed-lab:90:0",
        "--slice",
        "10..70",
        "--policy",
        "easy",
        "--shake",
        "300:2",
    ]);
    assert_eq!(waits[2].parse().ok(), alone["mean_wait_s"].as_f64());
}

#[test]
fn all_metrics_are_columns_on_request() {
    let said = switchyard(&["sweep", "--generate", "seed-lab:60:0", "--policy", "easy", "--metrics"]);
    assert_eq!(said.code, 0, "{}", said.err);
    let alone = figures(&["replay", "--generate", "seed-lab:60:0", "--policy", "easy", "--metrics"]);
    for key in ["wait_mean", "delivered_cpus", "starvation_gpus"] {
        let column = column(&said.out, &format!("metric_{key}"));
        assert_eq!(column[0].parse::<f64>().ok(), alone["metrics"][key]["value"].as_f64(), "{key}");
    }
}

#[test]
fn mistakes_are_reported_before_anything_runs() {
    let said = |more: &[&str]| {
        let said = switchyard(&[&["sweep", "--generate", "seed-lab:60:0"], more].concat());
        assert_eq!((said.code, &*said.out), (2, ""), "{}", said.err);
        error_in(&said.err)
    };
    insta::assert_snapshot!(said(&[]), @"error: no policy specified; add --policy NAME, --vary policy=NAME,... or --slurm-conf FILE");
    let twice = ["--policy", "slurm", "--vary", "bf_window=1,2", "--vary", "BF_WINDOW=3"];
    insta::assert_snapshot!(said(&twice), @"error: BF_WINDOW is varied twice; list all its values in one --vary");
    let both = ["--policy", "slurm", "--vary", "bf_window=1,2", "--param", "bf_window=3"];
    insta::assert_snapshot!(said(&both), @"error: bf_window is set by both --vary and --param; remove one of them");
    insta::assert_snapshot!(said(&["--policy", "easy", "--vary", "policy=fcfs"]), @"error: policy is set by both --vary and --policy; remove one of them");
    insta::assert_snapshot!(said(&["--policy", "easy", "--vary", "bf_window=60"]), @"error: bf_window is a parameter of Slurm's schedulers, which policy easy does not use; choose the slurm discipline");
    insta::assert_snapshot!(said(&["--policy", "slurm", "--vary", "bf_windw=60"]), @r#"error: invalid value 'bf_windw=60' for '--vary <KEY=VALUES>': unknown parameter "bf_windw"; use a name from slurm.conf(5), or one of hardware, profiles, speedup, nodes, cpus, gpus, procs, fleet, site, policy, order, discipline, placement, backfill, preempt, param, weight-age, weight-fairshare, weight-size, mix, load, run-nodes, run-days, limits, shake, failure-rate, fault-trace, checkpoint, checkpoint-write, restart, repair, lemons, spares, failure-seed, stop-after, seed, queues, team, quota, borrow, reclaim, nic-failover, script, price, grace, service"#);
    insta::assert_snapshot!(said(&["--policy", "slurm", "--vary", "load=0"]), @r#"error: invalid value "0" for --vary load: the load must be a factor (1.2 for 20% more) or a percentage of the CPUs (90%) or GPUs (90%gpu), above 0 and at most 1000 or 100000%; found "0""#);
    insta::assert_snapshot!(said(&["--policy", "slurm", "--vary", "seed=0..9"]), @"error: invalid value 'seed=0..9' for '--vary <KEY=VALUES>': seed can't be used in --vary: seeds have their own option, --seeds");
    insta::assert_snapshot!(said(&["--policy", "slurm", "--shard", "0/2"]), @r#"error: invalid value '0/2' for '--shard <I/N>': shards are numbered from 1: expected 1/2 to 2/2, found "0/2""#);
}
