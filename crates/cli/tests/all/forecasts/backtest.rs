//! `switchyard now --backtest`.

use switchyard_forecast::Question;
use switchyard_forecast::backtest::Backtest;
use switchyard_inputs::site_files::SiteFiles;
use switchyard_model::SimTime;
use switchyard_test_data::trace_path;
use switchyard_traces::{ReadOptions, read};

use crate::common::{figures, switchyard};
use crate::forecasts::dumps::saved;

const CONF: &str = "NodeName=n1 CPUs=4\nPartitionName=p Nodes=n1 Default=YES\n";

/// Submit, start, end and limit in seconds, for jobs that each need the whole node.
fn history(jobs: &[(u64, u64, u64, Option<u64>)]) -> String {
    let row = |(id, (submit, start, end, limit)): (u32, &(u64, u64, u64, Option<u64>))| {
        format!(
            "{id},{submit},{},{},4,{}\n",
            end - start,
            limit.map(|secs| secs.to_string()).unwrap_or_default(),
            start - submit
        )
    };
    format!("id,submit,runtime,limit,procs,wait\n{}", (1..).zip(jobs).map(row).collect::<String>())
}

#[test]
fn exact_limits_give_exact_forecasts_and_the_naive_guess_lags() {
    // One-hour jobs arrive every half hour, so each waits longer than the one before.
    let jobs: Vec<_> = (0..8).map(|n| (n * 1_800, n * 3_600, (n + 1) * 3_600, Some(3_600))).collect();
    let (path, conf) = (saved(&history(&jobs)), saved(CONF));
    let args = ["now", "--backtest", &path, "--slurm-conf", &conf, "--moments", "1", "--draws", "0"];
    // At 6,300 s jobs 3 and 4 are pending and start at 7,200 s and 10,800 s. The median of the waits so far is 1,800 s.
    let found = figures(&args);
    assert_eq!([&found["pending_jobs"], &found["with_forecast"]], [2, 2]);
    assert_eq!(
        (&found["forecast"]["mean_error_secs"], &found["forecast"]["latest_held"]),
        (&0.into(), &1.0.into())
    );
    assert_eq!(
        (&found["naive"]["mean_error_secs"], &found["naive"]["latest_held"]),
        (&((900 + 3_600) / 2).into(), &0.0.into())
    );
    assert!(found["forecast"]["range_held"].is_null() && found["forecast"]["p90_held"].is_null());
    let table = switchyard(&args).out;
    assert!(table.contains("100.0%") && table.contains("little history"), "{table}");
}

#[test]
fn nothing_after_a_moment_changes_its_forecasts() {
    let at = 30_500;
    let guesses = |future: u64| {
        // Thirty jobs have ended, which is enough to sample runtimes from.
        let mut jobs: Vec<_> =
            (0..30).map(|n| (n * 1_000, n * 1_000 + n, n * 1_000 + 100 + 20 * n, Some(900))).collect();
        let end = at + future;
        jobs.extend([
            (30_000, 30_000, end, Some(5_000)),
            (30_100, end, end + future, None),
            (30_200, end + 2 * future, end + 3 * future, Some(5_000)),
            (30_300, end + 4 * future, end + 5 * future, Some(5_000)),
        ]);
        jobs.extend((1..future / 100).map(|n| (at + n, end + 9 * future, end + 9 * future + n, Some(60))));
        let (workload, _) = read("f", history(&jobs).as_bytes(), &ReadOptions::default()).unwrap();
        let backtest = Backtest::new(workload, SiteFiles::read(&[("slurm.conf", CONF)]).unwrap()).unwrap();
        let moment =
            backtest.at(SimTime::from_secs(at), &Question { draws: Some(3), ..Question::default() }).unwrap();
        moment.samples.iter().map(|sample| (sample.job, sample.forecast, sample.naive)).collect::<Vec<_>>()
    };
    let expected = guesses(1);
    assert_eq!(expected.iter().filter(|(_, forecast, _)| forecast.about.is_some()).count(), 3);
    assert_eq!([guesses(700), guesses(4_000)], [expected.clone(), expected]);
}

#[test]
fn nothing_after_a_moment_changes_its_calibrated_ranges() {
    let at = 100 * 3_600 + 60;
    let ranges = |delay: u64| {
        // One job starts every hour, 30 hours after its submission. Those that start after the moment are delayed.
        let job = |n: u64| {
            let start = (n + 30) * 3_600;
            let start = if start > at { start + delay } else { start };
            (n * 3_600, start, start + 3_600, Some(3_600))
        };
        let jobs: Vec<_> = (0..120).map(job).collect();
        let (workload, _) = read("f", history(&jobs).as_bytes(), &ReadOptions::default()).unwrap();
        let backtest = Backtest::new(workload, SiteFiles::read(&[("slurm.conf", CONF)]).unwrap()).unwrap();
        let moment =
            backtest.at(SimTime::from_secs(at), &Question { draws: Some(0), ..Question::default() }).unwrap();
        moment.samples.iter().map(|sample| sample.forecast.range.unwrap()).collect::<Vec<_>>()
    };
    let expected = ranges(0);
    assert_eq!(expected.len(), 30);
    assert_eq!(ranges(500 * 3_600), expected);
}

/// Checks that the 80% range and the 90% bound hold about as often as they claim to on a real log.
fn assert_calibrated(trace: &str, moments: &str) {
    let found = figures(&["now", "--backtest", &trace_path(trace), "--moments", moments, "--draws", "1"]);
    let held = |key: &str| found["forecast"][key].as_f64().unwrap();
    assert!((0.74..=0.86).contains(&held("range_held")), "{}", found["forecast"]);
    assert!((0.86..=0.95).contains(&held("p90_held")), "{}", found["forecast"]);
}

#[test]
#[ignore = "needs KTH-SP2-1996-2.1-cln.swf"]
fn the_ranges_hold_on_kth() {
    assert_calibrated("KTH-SP2-1996-2.1-cln.swf", "100");
}

#[test]
#[ignore = "needs theta_2022.swf, --release"]
fn the_ranges_hold_on_theta() {
    assert_calibrated("theta_2022.swf", "100");
}

#[test]
#[ignore = "needs CEA-Curie-sample.swf, --release"]
fn the_ranges_hold_on_curie() {
    assert_calibrated("CEA-Curie-sample.swf", "100");
}

#[test]
fn a_history_without_start_times_is_refused() {
    let said = switchyard(&["now", "--backtest", &saved("submit,runtime,procs\n0,10,1\n")]);
    assert!(said.code == 3 && said.err.contains("Submit and Start"), "{}", said.err);
}
