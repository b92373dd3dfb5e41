//! `switchyard now` on the example snapshot.

use crate::common::{figures, file, sentences_with, switchyard, switchyard_with};
use serde_json::Value;

const EXAMPLE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../traces/snapshots/example.txt");

fn now(args: &[&str]) -> Value {
    figures(&[&["now", EXAMPLE, "--draws=1", "--no-remedies"], args].concat())
}

#[test]
fn a_piped_snapshot_gives_the_times_of_the_file() {
    let text = std::fs::read_to_string(EXAMPLE).unwrap();
    let said = switchyard_with(&["now", "--job=4711", "--draws=1", "--no-remedies"], &text);
    let page = now(&["--user=user11"]);
    let job = &page["jobs"][1];
    assert_eq!((&page["at"], &job["id"]), (&"2026-03-10T13:40:00".into(), &"4711".into()));
    let about = &job["start"]["about"].as_str().unwrap()[11..16];
    insta::assert_snapshot!(sentences_with(&said.out, "4711 should").replace(about, "TIME"), @"Your job 4711 should start around TIME if no other job is submitted.");
}

#[test]
fn the_answer_to_a_what_if_comes_first() {
    let said =
        switchyard(&["now", EXAMPLE, "--job=4661", "--drain=gpu[09-16]", "--draws=1", "--no-remedies"]).out;
    let paragraphs: Vec<&str> = said.split("\n\n").collect();
    insta::assert_snapshot!(paragraphs[1].lines().next().unwrap(), @"What if, for job 4661");
    insta::assert_snapshot!(sentences_with(paragraphs[1], "gpu[09-16]"), @"With gpu[09-16] drained, it should start around 15:45 if no other job is submitted: 19 min later.");
    insta::assert_snapshot!(paragraphs[2].split("\n- ").take(2).collect::<Vec<_>>().join("\n"), @"
    If nothing changes
    Your job 4661 should start around 15:25 if no other job is submitted.
    ");
}

#[test]
fn a_given_slurm_conf_counts_instead_of_the_snapshots_own() {
    let text =
        "SchedulerType=sched/builtin\nSelectType=select/cons_tres\nSelectTypeParameters=CR_Core_Memory\n";
    let given = now(&["--job=4718", "--slurm-conf", &file("now-builtin.conf", text)]);
    let own = now(&["--job=4718", "--policy=backfill=off,slurm-conf"]);
    let (start, job) = (&given["jobs"][0]["start"], &own["jobs"][0]);
    assert_ne!(*start, job["start"]);
    assert_eq!((start, &job["start"]), (&job["what_ifs"][0]["start"], &job["what_ifs"][1]["start"]));
}

#[test]
fn wrong_questions_are_usage_errors_and_wrong_files_input_errors() {
    let refused = |option: &str| switchyard(&["now", EXAMPLE, option]).error(2);
    insta::assert_snapshot!(refused("--job=1"), @"error: job 1 not found in example.txt; use the ID that squeue shows");
    insta::assert_snapshot!(refused("--user=user"), @"error: no jobs found for user user in example.txt; use --all to list every pending job");
    insta::assert_snapshot!(refused("--drain=gpu99"), @r#"error: --drain: unknown node "gpu99"; the nodes are gpu01 to gpu32"#);
    insta::assert_snapshot!(refused("--policy=backfill"), @r#"error: --policy: unknown policy "backfill"; use easy for backfill and fcfs for none, or choose one of fcfs, easy, slurm, kueue, volcano, kai. Less common policies: sjf, easy-machine, easy-aggregate, conservative, conservative-replan, conservative-machine, multifactor-v01-strict, multifactor-v01-easy, multifactor-strict, multifactor-easy, multifactor-slurm, kubernetes, kubernetes-pack, kube-scheduler, kube-scheduler-pack, first-fit-fifo, first-fit-random, first-fit-largest, first-fit-preempt, slurm-block, slurm-tree, volcano-binpack, srtf, rr, priority"#);
    let said = switchyard_with(&["now"], "hello\n");
    insta::assert_snapshot!(said.error(3), @"error: no snapshot found in standard input; provide the output of the snapshot script, or of `squeue --json` and `scontrol show node`, and keep the header of any table");
    assert!(switchyard(&["now", "--script"]).out.starts_with("#!/bin/sh"));
}
