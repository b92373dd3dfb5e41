//! Everything that is called a wait is time pending.
#![allow(clippy::unwrap_used)]

use crate::common::{figures, file, switchyard};

const NODE: [&str; 6] = ["--nodes", "1", "--cpus", "16", "--gpus", "4"];

/// Team y evicts x's job after an hour, for ten minutes. That job's last start is over an hour after its submission.
#[test]
fn the_detailed_wait_leaves_out_the_time_that_an_evicted_job_ran() {
    let trace = file("evicted.csv", "submit,runtime,account,gpus\n0,2h,x,4\n1h,10min,y,4\n");
    let json = figures(
        &[&["replay", &trace, "--policy", "kai", "--team", "x=0,y=4", "--metrics"], &NODE[..]].concat(),
    );
    assert_eq!(json["metrics"]["wait_mean"]["value"], json["mean_wait_s"]);
    assert!(
        json["mean_wait_s"].as_f64() < Some(400.0) && json["mean_to_last_start_s"].as_f64() > Some(2_000.0)
    );
}

/// One job runs, and two are pending for the whole hour: 40 minutes on average.
#[test]
fn jobs_that_are_pending_at_the_stop_count_in_every_wait() {
    let trace = file("stopped.csv", &format!("submit,runtime,account,gpus\n{}", "0,2h,x,4\n".repeat(3)));
    let command =
        [&["replay", &trace, "--policy", "kueue", "--team", "x=4", "--stop-after", "1h"], &NODE[..]].concat();
    let json = figures(&[&command[..], &["--metrics"]].concat());
    for wait in
        [&json["mean_wait_s"], &json["teams"][0]["mean_wait_s"], &json["metrics"]["wait_mean"]["value"]]
    {
        assert!((wait.as_f64().unwrap() - 2_400.0).abs() < 5.0, "{json}");
    }
    let brief = switchyard(&[&command[..], &["--brief"]].concat()).out;
    let by_size = brief.lines().find(|line| line.contains("with 2 to 8 GPUs")).unwrap();
    assert!(by_size.ends_with("40 min"), "{brief}");
}
