//! `switchyard now --backtest`.

use switchyard_experiment::site_files::SiteFiles;
use switchyard_forecast::Question;
use switchyard_forecast::backtest::Backtest;
use switchyard_model::SimTime;
use switchyard_workload::{ReadOptions, read};

use crate::common::{figures, switchyard};
use crate::dumps::saved;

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
    assert!(switchyard(&args).out.contains("100.0%"));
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
fn a_history_without_start_times_is_refused() {
    let said = switchyard(&["now", "--backtest", &saved("submit,runtime,procs\n0,10,1\n")]);
    assert!(said.code == 3 && said.err.contains("Submit and Start"), "{}", said.err);
}
