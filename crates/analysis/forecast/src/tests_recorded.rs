//! Forecasts from snapshots of a real Slurm 26.05.3, against the starts that followed.
#![allow(clippy::unwrap_used)]

use std::sync::Arc;

use switchyard_test_data::{recording, recordings_in};

use super::{Forecaster, LiveCluster, Question, Start, Step};

/// Slurm killed these jobs at their limits, up to 30 s late, and a second recording differed from the first.
const INEXACT: &str = "backfill-default-timers";
const TOLERANCE_SECS: u64 = 15;

#[test]
fn the_run_by_limits_matches_real_starts_and_no_job_starts_after_its_latest() {
    let (mut jobs, mut close) = (0, 0);
    for folder in recordings_in("slurm/snapshots") {
        let names = recordings_in(&folder).into_iter().filter(|name| !name.ends_with(".csv"));
        let texts: Vec<(String, String)> = names.map(|name| (recording(&name), name)).collect();
        let files: Vec<(&str, &[u8])> = texts.iter().map(|(text, name)| (&**name, text.as_bytes())).collect();
        let live = Arc::new(LiveCluster::read(&files).unwrap());
        let mut forecaster = Forecaster::new(Arc::clone(&live)).unwrap();
        let question = Question { rows: usize::MAX, ..Question::default() };
        let answer = loop {
            if let Step::Done(answer) = forecaster.step(&question).unwrap() {
                break answer;
            }
        };
        assert_eq!(answer.unknowns, [], "{folder}");
        let starts = recording(&format!("{folder}/starts.csv"));
        for row in &answer.rows {
            let id = live.label(row.job);
            let line = starts.lines().find(|line| line.split(',').next() == Some(&id)).unwrap();
            let real: u64 = line.split(',').nth(1).unwrap().parse().unwrap();
            let unix = |start: Start| live.clock.unix_start + start.at().unwrap().as_micros() / 1_000_000;
            let error = unix(row.start.by_limits).abs_diff(real);
            assert!(
                error <= TOLERANCE_SECS || folder.ends_with(INEXACT),
                "{folder}, job {id}: off by {error} s"
            );
            assert!(real <= unix(row.start.latest), "{folder}, job {id} started after its latest start");
            (jobs, close) = (jobs + 1, close + usize::from(error <= TOLERANCE_SECS));
        }
    }
    assert_eq!(jobs, 57);
    assert!(close * 10 >= jobs * 9, "only {close} are close");
}
