//! Hand-checked histories on one node with 64 processors.
#![allow(clippy::unwrap_used)]

use switchyard_model::{FleetSpec, JobId, Resources, SimDuration, SimTime, Site};
use switchyard_scheduler::Policy;
use switchyard_traces::{ReadOptions, read};

use super::*;

const HOUR: u64 = 3_600;

/// Each job has its submit time, wait, runtime and processors. Its time limit is its runtime.
fn history(jobs: &[[u64; 4]]) -> History {
    let row = |(number, [submit, wait, runtime, cpus]): (u64, &[u64; 4])| {
        format!("{number} {submit} {wait} {runtime} {cpus} -1 -1 {cpus} {runtime} -1 1 1 1 -1 -1 -1 -1 -1\n")
    };
    let text = "; MaxProcs: 64\n".to_owned() + &(1..).zip(jobs).map(row).collect::<String>();
    let trace = read("log.swf", text.as_bytes(), &ReadOptions::default()).unwrap().0;
    let node = Resources { cpus: 64, gpus: 0, memory_mib: 1 << 20 };
    History::of(&trace, &FleetSpec::uniform("test", 1, node).build().unwrap(), &Site::default(), false)
        .unwrap()
}

fn waits(secs: &[u64]) -> Vec<Waits> {
    let jobs = (1..).map(JobId).zip(secs.iter().map(|secs| SimDuration::from_secs(*secs))).collect();
    vec![Waits { policy: "easy".into(), jobs }]
}

/// The second job waits for an hour behind the first, and then for ten more on an idle node.
fn with_outage() -> History {
    history(&[[0, 0, HOUR, 64], [0, 11 * HOUR, HOUR, 64]])
}

#[test]
fn an_idle_hour_with_a_pending_job_is_a_stop() {
    let (from, until) = (SimTime::from_secs(HOUR), SimTime::from_secs(11 * HOUR));
    let history = with_outage();
    assert_eq!(history.calibration().stops, [Stop { from, until, share_in_use: 0.0, pending_jobs: 1 }]);
    assert!(history.calibration().holds.is_empty(), "the stop already explains the wait");
}

#[test]
fn a_shorter_pause_or_an_empty_queue_is_no_stop() {
    assert!(history(&[[0, 0, HOUR, 64], [0, 2 * HOUR - 1, HOUR, 64]]).calibration().is_empty());
    assert!(history(&[[0, 0, HOUR, 64], [11 * HOUR, 0, HOUR, 64]]).calibration().is_empty());
}

/// Job 1 shows the node's size, and job 2 keeps half of it busy. Jobs 3 to 5 could have started at once, but waited 3, 4 and 5 hours.
#[test]
fn a_held_job_never_gets_its_own_hold() {
    let held = [3, 4, 5].map(|hours| [60, hours * HOUR, 60, 1]);
    let history = history(&[&[[0, 0, 60, 64], [60, 0, 20 * HOUR, 32]], &held[..]].concat());
    let hours: Vec<u64> =
        (3..=5).map(|job| history.calibration().holds[&JobId(job)].as_secs_f64() as u64 / HOUR).collect();
    assert!(hours == [4, 5, 3] || hours == [5, 3, 4], "{hours:?}");
}

#[test]
fn the_fit_follows_the_ratio_of_the_means() {
    let history = history(&[[0, 0, 1_000, 64], [0, 1_000, 1_000, 64]]);
    let fits =
        [499, 500, 799, 801, 1_199, 1_201, 2_000, 2_001].map(|wait| history.check(&waits(&[0, wait])).fit);
    let (poor, partial, good) = (Fit::Poor, Fit::Partial, Fit::Good);
    assert_eq!(fits, [poor, partial, partial, good, good, partial, partial, poor]);
}

#[test]
fn the_right_mean_in_the_wrong_week_is_not_a_good_fit() {
    let later = 8 * 24 * HOUR;
    let history = history(&[[0, 0, 1_000, 64], [0, 1_000, 1_000, 64], [later, 0, 1_000, 64]]);
    let check = history.check(&waits(&[0, 0, 1_000]));
    assert_eq!((check.overall.error(), check.weekly_error(), check.fit), (Some(0.0), 2.0, Fit::Partial));
}

#[test]
fn a_job_that_never_starts_in_the_replay_spoils_the_fit() {
    let check = history(&[[0, 0, 60, 1], [0, 0, 60, 1]]).check(&waits(&[0]));
    assert_eq!((check.not_started, check.fit, check.missing), (1, Fit::Poor, Some(Missing::ClusterSize)));
}

/// What `verify` keeps if the second job waits `plain` hours without calibration and `calibrated` hours with it.
fn verified(policy: &str, plain: u64, calibrated: u64) -> (u64, Calibrated) {
    let (history, policy) = (with_outage(), Policy::named(policy).unwrap());
    let verified = history.verify(Some(history.calibration()), &[&policy], &mut |calibration| {
        let hours = if calibration.is_empty() { plain } else { calibrated };
        Ok::<_, ()>((hours, waits(&[0, hours * HOUR])))
    });
    let Verified { results, calibration, check } = verified.unwrap();
    assert_eq!(calibration.is_empty(), results == plain);
    (results, check.calibrated)
}

#[test]
fn calibration_is_used_only_where_it_helps() {
    let used = Calibrated::Used { held_jobs: 0, held_share: 0.0, uncalibrated_s: 1_800.0 };
    assert_eq!(verified("easy", 1, 10), (10, used));
    assert_eq!(verified("easy", 8, 40), (8, Calibrated::Worse { mean_wait_s: 72_000.0 }));
    assert_eq!(verified("easy", 11, 12), (11, Calibrated::NotNeeded));
    assert_eq!(verified("kueue", 1, 10), (1, Calibrated::Unsupported));
}
