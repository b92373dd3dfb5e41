//! Calibrated ranges for a snapshot of one node, which runs one job after another for an hour each.
#![allow(clippy::unwrap_used)]

use std::sync::Arc;

use super::{Answer, Forecaster, LiveCluster, Question};

/// Tuesday, March 10, 2026, 12:00.
const NOW: u64 = 1_773_144_000;
const HOUR: u64 = 3_600;

/// Job 1 has just started, jobs 2 to 5 are next, and job 6 is held. `more` adds to the snapshot.
///
/// The history has one job for each of `hours` hours, and ends `gap` hours before the snapshot. Every job waits 4.5 hours.
fn answer(hours: u64, gap: u64, more: &str, find: &str) -> Answer {
    let mut snapshot = format!("Tue Mar 10 12:00:00 2026\nNodeName=n1 CPUAlloc=4 CPUTot=4\n{more}");
    for id in 1..=6 {
        let state = match id {
            1 => format!("RUNNING StartTime={NOW} NodeList=n1"),
            2 => "PENDING Reason=Resources".to_owned(),
            6 => "PENDING Reason=JobHeldUser".to_owned(),
            _ => "PENDING Reason=Priority".to_owned(),
        };
        let submit = NOW - 11 * HOUR / 2 + id.min(5) * HOUR;
        snapshot += &format!(
            "JobId={id} UserId=ann NumCPUs=4 TimeLimit=1:00:00 SubmitTime={submit} JobState={state}\n"
        );
    }
    let mut history = "JobID|User|Submit|Start|ElapsedRaw|Timelimit|NNodes|NCPUS|State\n".to_owned();
    for id in 1..=hours {
        let start = NOW - (gap + id) * HOUR;
        history += &format!("{id}|ann|{}|{start}|3600|01:00:00|1|4|COMPLETED\n", start - 9 * HOUR / 2);
    }
    let files = [("snapshot.txt", snapshot.as_bytes()), ("sacct.txt", history.as_bytes())];
    let question = Question { find: find.into(), rows: 99, draws: Some(1), ..Question::default() };
    Forecaster::new(Arc::new(LiveCluster::read(&files).unwrap())).unwrap().answer(&question).unwrap()
}

#[test]
fn a_history_gives_a_range_to_each_eligible_job() {
    // Every past job had a predicted total wait of 4.5 h, with between 0 and 4.5 h remaining. Job 3 has the same predicted
    // total, so its range is close to 10% and 90% of 4.5 h from now: 12:27 to 16:03.
    let told = answer(200, 0, "", "3");
    insta::assert_snapshot!(told.headline, @"Your job 3 has a 90% chance of starting by 16:10 (80% range: 12:29 to 16:10). It should start around 14:00 if no other job is submitted.");
    assert!(told.calibration.contains("are calibrated on the errors of"), "{}", told.calibration);
    let ranged: Vec<bool> = answer(200, 0, "", "").rows.iter().map(|row| row.calibrated.is_some()).collect();
    assert_eq!(ranged, [true, true, true, true, false]);
    assert!(answer(200, 0, "", "6").calibration.contains("isn't eligible"));
}

#[test]
fn a_short_or_old_history_gives_no_range_and_says_so() {
    for told in [answer(12, 0, "", "3"), answer(200, 61 * 24, "", "3")] {
        assert!(!told.is_calibrated() && told.scored_forecasts.unwrap() < 100, "{}", told.calibration);
        assert!(told.calibration.starts_with("There is too little history"), "{}", told.calibration);
        assert!(told.headline.ends_with("if no other job is submitted."), "{}", told.headline);
    }
}

#[test]
fn jobs_that_are_still_pending_widen_the_range() {
    // Jobs that have been pending for over a week. They appear in the snapshot, but not in the history of finished jobs.
    let stuck = |id| {
        let submit = NOW - 190 * HOUR;
        format!(
            "JobId={id} UserId=bob NumCPUs=4 TimeLimit=1:00:00 SubmitTime={submit} JobState=PENDING Reason=Priority\n"
        )
    };
    let width = |more: &str| {
        let row = answer(200, 0, more, "3").rows.remove(0);
        row.calibrated.unwrap().p90.since(row.start.about.at().unwrap())
    };
    assert!(width(&(11..14).map(stuck).collect::<String>()) > width("").saturating_mul(3));
}
