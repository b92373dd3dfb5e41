//! The findings on the examples, whose numbers were published or measured with the command.
#![allow(clippy::unwrap_used)]

use switchyard_runs::run_source::RunSource;
use switchyard_runs::terms::Mismatch;

use super::*;
use crate::scenes::side_by_side::examples::ExampleRun;

fn example(name: &str) -> RunSource {
    ExampleRun::named(name).unwrap().source()
}

fn survey(source: &RunSource, sides: [&str; 2]) -> Survey {
    Survey::new(source, &Question::Changes(sides.map(str::to_owned).into())).unwrap()
}

fn minutes(waits: &Waits) -> [String; 2] {
    waits.secs.map(|secs| format!("{:.1}", secs / 60.0))
}

#[test]
fn the_published_example_has_the_published_numbers() {
    let mut survey = survey(&example("slurm-lab"), ["current+backfill=off", "current"]);
    let row = &survey.step().unwrap().rows[0];
    assert_eq!(minutes(&row.workloads[0]), ["1913.0", "373.7"]);
    assert_eq!(row.workloads[0].utilization_sentence(), "CPU utilization goes from 72.2% to 83.6%.");
    assert_eq!(row.verdict, None);
}

#[test]
fn levers_are_ranked_by_their_effect() {
    let question = Question::Levers("current".to_owned());
    let mut findings = Survey::new(&example("backfill"), &question).unwrap().finish().unwrap();
    assert_eq!(findings.headline, "Of these changes, backfill had the largest effect.");
    for (name, waits, verdict) in [
        ("Turn backfill on", ["125.2", "29.8"], Verdict::Better),
        ("Favor small jobs", ["29.8", "19.2"], Verdict::Better),
        ("Favor older jobs", ["29.8", "30.4"], Verdict::NoClearDifference),
        ("Make limits exact", ["29.8", "35.5"], Verdict::Worse),
    ] {
        let row = findings.rows.iter().find(|row| row.name == name).unwrap();
        assert_eq!(minutes(row.total.as_ref().unwrap()), waits, "{name}");
        assert_eq!(row.verdict, Some(verdict), "{name}");
    }
    let sizes = &findings.rows[0].workloads[0].sizes;
    assert_eq!([0, 1].map(|size| (sizes[size].longer, sizes[size].jobs)), [(13, 236), (19, 64)]);

    findings.rows[0].verdict = Some(Verdict::Uneven);
    assert_eq!(levers::rank(&mut findings.rows), "Of these changes, backfill may have the largest effect.");
    findings.rows[0].total.as_mut().unwrap().secs = [100.0, 99.0];
    assert_eq!(
        levers::rank(&mut findings.rows),
        "Of these changes, priority weights had the largest effect."
    );
    assert_eq!(findings.rows.last().unwrap().group, Some(Group::Backfill));
    findings
        .rows
        .iter_mut()
        .for_each(|row| row.verdict = Some(Verdict::NotComparable(Mismatch::StartedJobs)));
    assert_eq!(levers::rank(&mut findings.rows), "Not all of these settings can be compared.");
}

#[test]
fn two_spellings_of_one_policy_tie() {
    let findings = survey(&example("backfill"), ["easy", "easy+backfill=on"]).finish().unwrap();
    assert_eq!((findings.rows[0].verdict, findings.rows[0].effect()), (Some(Verdict::Identical), Some(0.0)));
}

#[test]
fn a_side_that_leaves_out_jobs_does_not_win() {
    let findings = survey(&example("backfill"), ["fcfs", "fcfs with nodes=4"]).finish().unwrap();
    assert_eq!(
        (findings.rows[0].verdict, findings.rows[0].effect()),
        (Some(Verdict::NotComparable(Mismatch::StartedJobs)), None)
    );
}

#[test]
fn a_policy_with_a_lighter_load_does_not_win() {
    for lighter in ["fcfs+load=0.5", "fcfs with load=0.5"] {
        let findings = survey(&example("backfill"), ["easy", lighter]).finish().unwrap();
        assert_eq!(findings.rows[0].verdict, Some(Verdict::NotComparable(Mismatch::Arrivals)), "{lighter}");
    }
}

#[test]
fn the_fact_names_the_jobs_that_gain_and_pay() {
    let fact = |small: (f64, u64, u64), large| {
        let size = |(name, (secs, moved, longer)): (&str, _)| SizeWaits {
            name: name.to_owned(),
            jobs: 20,
            moved,
            longer,
            secs: [600.0, secs],
        };
        waits::who_pays(&[("Small jobs", small), ("Large jobs", large)].map(size))
    };
    assert_eq!(fact((60.0, 9, 1), (500.0, 9, 5)), "Small jobs gain most. 5 of 20 large jobs wait longer.");
    assert_eq!(fact((700.0, 9, 9), (900.0, 9, 3)), "9 of 20 small jobs wait longer.");
    assert_eq!(fact((900.0, 9, 4), (500.0, 9, 8)), "4 of 20 small jobs wait longer.");
    assert_eq!(fact((600.0, 0, 0), (60.0, 9, 0)), "Large jobs gain most. No job waits over a minute longer.");
    assert_eq!(fact((600.0, 0, 0), (600.0, 0, 0)), "No job starts at a different time.");
}

#[test]
fn changes_share_their_baseline_and_know_when_the_queues_differ_most() {
    let sides = [
        "current+backfill=off",
        "current",
        "current+backfill=off with nodes=+4",
        "current+backfill=off+limits=exact",
    ];
    let mut survey =
        Survey::new(&example("backfill"), &Question::Changes(sides.map(str::to_owned).into())).unwrap();
    let [backfill, nodes, limits] = [0, 1, 2];
    let rows = &survey.step().unwrap().rows;
    assert!(rows.iter().all(|row| minutes(&row.workloads[0])[0] == "100.2"));
    assert_eq!(rows[backfill].workloads[0].fact, "Small jobs gain most. 19 of 64 large jobs wait longer.");
    assert!(rows[nodes].workloads[0].peak.is_some());
    assert_eq!(
        (&*rows[limits].workloads[0].fact, rows[limits].workloads[0].peak),
        ("No job starts at a different time.", None)
    );
}

#[test]
fn jobs_of_different_sizes_are_never_all_small() {
    assert_eq!(waits::largest_small_size(vec![64, 1, 2]), 8);
    assert_eq!(waits::largest_small_size(vec![16, 32, 64, 128]), 32);
    assert_eq!(waits::largest_small_size(vec![8, 1, 8, 2, 8]), 2);
    assert_eq!(waits::largest_small_size(vec![4, 4]), 4);
}
