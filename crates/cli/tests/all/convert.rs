//! `switchyard convert` and `switchyard generate`: files in, files out.

use crate::common::{error_in, file, lines_with, scratch, switchyard, switchyard_with};
use switchyard_test_data::trace_path;

const TINY: &str = "; MaxProcs: 4\n\
    1 100 -1 50 4 -1 -1 4 60 -1 1 7 3 -1 -1 -1 -1 -1\n\
    2 110 -1 30.5 1 -1 -1 1 40 -1 1 7 3 -1 -1 -1 -1 -1\n";

#[test]
fn swf_goes_to_stdout_unchanged() {
    let said = switchyard_with(&["convert", "-", "--to", "swf"], TINY);
    assert_eq!(said.code, 0, "{}", said.err);
    assert!(said.out.ends_with(TINY.split_once('\n').unwrap().1), "{}", said.out);
    assert!(said.err.ends_with("Wrote 2 jobs.\n"), "{}", said.err);
}

#[test]
fn the_file_name_selects_the_format() {
    let tiny = file("convert_tiny.swf", TINY);
    for (name, begins) in
        [("convert_a.csv", "job_id,submit,"), ("convert_a.json", "{\"format\":\"switchyard-jobs\"")]
    {
        let out = scratch(name);
        let said = switchyard(&["convert", &tiny, "-o", out.to_str().unwrap()]);
        assert_eq!((said.code, said.out.as_str()), (0, ""), "{}", said.err);
        assert!(std::fs::read_to_string(&out).unwrap().starts_with(begins), "{name}");
        // Convert the output back to SWF.
        let back = switchyard(&["convert", out.to_str().unwrap(), "--to", "swf"]);
        assert!(back.out.contains("\n2 110 -1 30.5 1 -1 -1 1 40 -1 1 7 3 -1"), "{}", back.out);
    }
}

#[test]
#[ignore = "needs KTH-SP2-1996-head1000.swf"]
fn a_converted_trace_replays_like_the_original() {
    let kth = trace_path("KTH-SP2-1996-head1000.swf");
    let starts = |trace: &str, name: &str| {
        let out = scratch(name);
        let args = ["replay", trace, "--procs", "100", "--policy", "easy", "--starts", out.to_str().unwrap()];
        assert_eq!(switchyard(&args).code, 0);
        std::fs::read_to_string(out).unwrap()
    };
    let expected = starts(&kth, "convert_0.csv");
    for to in ["swf", "csv", "json"] {
        let out = scratch(&format!("convert_kth.{to}"));
        assert_eq!(switchyard(&["convert", &kth, "-o", out.to_str().unwrap()]).code, 0);
        assert!(starts(out.to_str().unwrap(), &format!("convert_{to}.csv")) == expected, "{to}");
    }
}

#[test]
fn generated_jobs_are_those_that_are_replayed() {
    let out = scratch("generated.json");
    let said = switchyard(&["generate", "seed-lab:100:5", "-o", out.to_str().unwrap(), "--limits", "exact"]);
    assert_eq!(said.code, 0, "{}", said.err);
    let replayed = |input: &[&str]| {
        let said = switchyard(
            &[&["replay"], input, &["--policy", "easy", "--slowdown", "classical", "--json"]].concat(),
        );
        assert_eq!(said.code, 0, "{}", said.err);
        let mut figures: serde_json::Value = serde_json::from_str(&said.out).unwrap();
        figures["limits"].take();
        figures
    };
    let direct = replayed(&["--generate", "seed-lab:100:5", "--limits", "exact"]);
    assert_eq!(replayed(&[out.to_str().unwrap()]), direct);
}

#[test]
fn table_columns_can_be_named() {
    let table = "when,how long,who,size\n2020-01-01 00:00:10,600,ann,4\n2020-01-01 00:00:00,300.5,bob,2\n";
    let refused = switchyard_with(&["convert", "-"], table);
    insta::assert_snapshot!(refused.error(3), @r#"error: standard input, line 1: the columns of this table are not recognized; rename them in the header to submit, runtime, and procs or gpus; found "when,how long,who,size". You can also map them with --columns submit=COLUMN,runtime=COLUMN,procs=COLUMN"#);
    let columns = "submit=when,runtime=how long,user=who,procs=size";
    let said = switchyard_with(&["convert", "-", "--columns", columns, "--to", "swf"], table);
    assert_eq!(said.code, 0, "{}", said.err);
    assert!(said.out.contains("; UnixStartTime: 1577836800"), "{}", said.out);
    assert!(said.out.contains("\n2 0 -1 300.5 2 -1 -1 2 -1 -1 -1 1 -1 "), "{}", said.out);
    let wrong =
        switchyard_with(&["convert", "-", "--columns", "submit=When,runtime=how long,procs=size"], table);
    insta::assert_snapshot!(error_in(&wrong.err), @r#"error: standard input: invalid column setting "submit=When": the columns are when, how long, who, size"#);
    let wrong = switchyard_with(&["convert", "-", "--columns", "begin=when"], table);
    insta::assert_snapshot!(error_in(&wrong.err), @r#"error: standard input: invalid column setting "begin=when": the field must be one of id, submit, runtime, start, end, limit_minutes, limit, nodes, tasks, cpus, procs, gpus, memory_mib, tres, gang, priority, user, account, partition, qos, qos_factor, status, wait, profile, segment, switches, fewest_nodes"#);
}

#[test]
fn errors_suggest_a_fix() {
    let tiny = file("convert_mistakes.swf", TINY);
    let said = switchyard(&["convert", &tiny, "--to", "xml"]);
    insta::assert_snapshot!(said.error(2), @r#"error: invalid value 'xml' for '--to <FORMAT>': unknown output format "xml"; choose one of swf, csv, json"#);
    let said = switchyard(&["convert", &tiny, "--from", "slurm"]);
    insta::assert_snapshot!(error_in(&said.err), @r#"error: invalid value 'slurm' for '--from <FORMAT>': unknown format "slurm"; choose one of swf, sacct, batsim, csv, json"#);
    let said = switchyard(&["convert", &tiny, "-o", "no-such-folder/out.swf"]);
    assert_eq!(said.code, 4);
    assert!(said.err.contains("can't write no-such-folder/out.swf"), "{}", said.err);
    let said = switchyard(&["convert", "."]);
    assert_eq!(said.code, 3);
}

#[test]
fn workloads_can_be_cut_loaded_and_shaken() {
    let args = ["generate", "poisson:2000:1", "--procs", "64", "--to", "swf"];
    let rows = |more: &[&str]| {
        let said = switchyard(&[&args[..], more].concat());
        assert_eq!(said.code, 0, "{}", said.err);
        // Compare only the fields up to the time limit, since user IDs depend on which users are included.
        let row = |line: &str| line.split(' ').take(9).collect::<Vec<_>>().join(" ");
        said.out.lines().filter(|line| !line.starts_with(';')).map(row).collect::<Vec<_>>()
    };
    let all = rows(&[]);
    assert_eq!(rows(&["--slice", "100..200"])[..], all[100..200]);
    let week = rows(&["--slice", "..12h"]);
    assert!(!week.is_empty() && week.len() < all.len() && week[..] == all[..week.len()]);
    assert_ne!(rows(&["--shake", "300"]), all);
    assert_eq!(rows(&["--shake", "0"]), all);
    let waits = |more: &[&str]| {
        let base = ["replay", "--generate", "poisson:2000:1", "--procs", "64", "--policy", "easy", "--json"];
        let said = switchyard(&[&base[..], more].concat());
        assert_eq!(said.code, 0, "{}", said.err);
        serde_json::from_str::<serde_json::Value>(&said.out).unwrap()["mean_wait_s"].as_f64().unwrap()
    };
    assert!(waits(&["--load", "1.5"]) > 1.5 * waits(&[]));
    assert!(waits(&["--load", "30%"]) < 0.5 * waits(&[]));
    let said = switchyard(&["generate", "yard:10:1", "--slice", "10d..20d"]);
    insta::assert_snapshot!(said.error(2), @"error: yard:10:1 has no jobs in the slice 864000s..1728000s: its 10 jobs were submitted within 40.9 s");
    let said = switchyard(&["generate", "yard:10:1", "--load", "-1"]);
    insta::assert_snapshot!(error_in(&said.err), @r#"error: invalid value "-1" for --load: the load must be a factor (1.2 for 20% more) or a percentage of the CPUs (90%) or GPUs (90%gpu), above 0 and at most 1000 or 100000%; found "-1""#);
}

/// Given an sacct dump and a slurm.conf, unknown time limits default to the partition's.
#[test]
fn a_dump_gets_the_limits_of_its_partitions() {
    let dump = file(
        "convert_dump.txt",
        "JobID|Submit|Start|Elapsed|Timelimit|State|NNodes|NCPUS|Partition\n\
         1|2024-01-01T00:00:00|2024-01-01T00:00:00|00:10:00|Partition_Limit|COMPLETED|1|4|p\n\
         2|2024-01-01T00:00:00|2024-01-01T00:00:00|00:10:00|00:20:00|RUNNING|1|4|p\n\
         3|2024-01-01T00:00:00|yesterday|00:10:00|00:20:00|COMPLETED|1|4|p\n",
    );
    let conf = file(
        "convert_slurm.conf",
        "NodeName=n1 CPUs=4\nPartitionName=p Nodes=n1 Default=YES MaxTime=02:00:00\n",
    );
    let replay = ["replay", &dump, "--slurm-conf", &conf, "--json"];
    let refused = switchyard(&replay);
    insta::assert_snapshot!(refused.error(3), @r#"error: convert_dump.txt, line 4, field 3 (Start): expected a time like 2016-12-22T07:15:12, found "yesterday"; fix the row, or use --skip-damaged to skip malformed rows"#);
    let said = switchyard(&[&replay[..], &["--skip-damaged", "--keep-running"]].concat());
    assert_eq!(said.code, 0, "{}", said.err);
    insta::assert_snapshot!(lines_with(&said.err, "line 4"), @r#"Skipped 1 row: damaged (line 4, "convert_dump.txt, line 4, field 3 (Start): expected a time like 2016-12-22T07:15:12, found "yesterday"")."#);
    insta::assert_snapshot!(lines_with(&said.err, "1 job"), @"
    1 job: no time limit in the trace; the runtime (at least 1 s) is used unless the partition sets a limit (line 2).
    1 job: still running when the trace was exported; the runtime so far is used (censored) (line 3).
    1 job has no time limit, so it gets its partition's limit.
    ");
    let figures: serde_json::Value = serde_json::from_str(&said.out).unwrap();
    assert_eq!(figures["jobs"], 2);
}
