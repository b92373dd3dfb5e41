//! `switchyard now` on the example snapshot.

use crate::common::{figures, file, switchyard, switchyard_with};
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
    assert!(
        said.out.contains(&format!("Your job 4711 should start around {about} if no other job")),
        "{}",
        said.out
    );
}

#[test]
fn the_answer_to_a_what_if_comes_first() {
    let said =
        switchyard(&["now", EXAMPLE, "--job=4661", "--drain=gpu[09-16]", "--draws=1", "--no-remedies"]).out;
    let paragraphs: Vec<&str> = said.split("\n\n").collect();
    assert!(
        paragraphs[1].starts_with("What if, for job 4661\n- With gpu[09-16] drained, it should"),
        "{said}"
    );
    assert!(paragraphs[2].starts_with("If nothing changes\n- Your job 4661 should start"), "{said}");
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
    for (option, words) in [
        ("--job=1", "job 1 not found"),
        ("--user=user", "no jobs found for user"),
        ("--drain=gpu99", "--drain: "),
        ("--policy=backfill", "use easy for backfill"),
    ] {
        let said = switchyard(&["now", EXAMPLE, option]);
        assert!(said.code == 2 && said.err.contains(words), "{}", said.err);
    }
    let said = switchyard_with(&["now"], "hello\n");
    assert!(said.code == 3 && said.err.contains("no snapshot found in standard input"), "{}", said.err);
    assert!(switchyard(&["now", "--script"]).out.starts_with("#!/bin/sh"));
}
