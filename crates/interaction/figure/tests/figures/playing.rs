//! Sentences, controls and actions on cases that are small enough to check by hand.

use switchyard_figure::Changes;
use switchyard_model::SimTime;

use crate::{BACKFILL, choose, click, figure, frame, labels, minute, sentence};

#[test]
fn backfill_is_compared_with_the_run_without_it() {
    let mut figure = figure(BACKFILL);
    assert_eq!(
        sentence(&mut figure, minute(6)),
        "Job 3 was backfilled ahead of job 2. Job 2 starts at 01:00 either way."
    );
    assert_eq!(
        sentence(&mut figure, minute(20)),
        "Your job started at 00:10 instead of 01:30. Job 2 starts at 01:00 either way."
    );
    assert!(labels(&mut figure, minute(20)).contains(&"80 minutes sooner".to_owned()));
    let until = figure.until();
    assert!(until > minute(140), "job 5 runs from 01:30 to 02:20");
    choose(&mut figure, "Off");
    assert_eq!(
        sentence(&mut figure, minute(20)),
        "Your job won’t start until 01:30. With backfill, it would have started at 00:10."
    );
    assert_eq!(figure.until(), until);
}

#[test]
fn the_reader_takes_over_from_the_script() {
    let mut figure =
        figure(r#"figure="nodes" nodes="2" until="30min" jobs="nodes=2 runs=1h" events="20min kill n1""#);
    click(&mut figure, minute(5), "Kill n2");
    assert_eq!(
        sentence(&mut figure, minute(5)),
        "n2 has stopped responding. It might still be running, so the scheduler waits before it requeues job 1."
    );
    let settled = minute(5) + figure.settling_time();
    assert_eq!(
        sentence(&mut figure, settled),
        "n2 is down, so job 1 is pending again. 1 healthy node sits idle too."
    );
    click(&mut figure, minute(29), "Restart n2");
    assert!(figure.until() > minute(40), "there is time to see the effect");
    assert_eq!(sentence(&mut figure, minute(35)), "16 of 16 GPUs are busy. No jobs are pending.");
    figure.reset();
    assert!(sentence(&mut figure, minute(25)).starts_with("n1 is down"));
    assert_eq!(figure.until(), minute(30));
}

#[test]
fn replicas_can_be_killed_and_partitioned() {
    let (mut figure, second) = (figure(r#"figure="raft" replicas="3" until="60s""#), SimTime::from_secs);
    assert_eq!(
        sentence(&mut figure, second(5)),
        "A is the leader in term 1. Its side has 3 of 3 replicas, and a quorum is 2."
    );
    click(&mut figure, second(5), "Partition the network");
    assert_eq!(
        sentence(&mut figure, second(5)),
        "A is the leader in term 1. Its side has 1 of 3 replicas, but a quorum is 2."
    );
    click(&mut figure, second(5), "Kill B");
    assert_eq!(
        sentence(&mut figure, second(20)),
        "There is no leader. No side of the partition has a majority of the replicas."
    );
    click(&mut figure, second(20), "Heal the network");
    assert!(sentence(&mut figure, second(45)).ends_with("Its side has 2 of 3 replicas, and a quorum is 2."));
}

#[test]
fn a_chart_has_the_other_side_of_its_switch_as_a_baseline() {
    let mut figure = figure(&BACKFILL.replace("gantt", "chart"));
    assert_eq!(sentence(&mut figure, minute(20)), "2 jobs are pending. Without backfill, it would be 4.");
}

#[test]
fn seeking_back_gives_the_same_frame_and_only_changes_are_sent() {
    let (mut figure, mut changes) = (figure(BACKFILL), Changes::default());
    let first = frame(&mut figure, minute(20));
    changes.update(first.clone());
    frame(&mut figure, minute(100));
    assert_eq!(frame(&mut figure, minute(20)), first);
    let update: serde_json::Value = serde_json::from_str(&changes.update(first)).unwrap();
    assert_eq!((update["shapes"].as_array().map(Vec::len), update["order"].is_null()), (Some(0), true));
}
