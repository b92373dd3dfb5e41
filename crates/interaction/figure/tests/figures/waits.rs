//! The mean wait, and the time limits that change it.

use switchyard_model::SimTime;

use crate::{BACKFILL, choose, figure, sentence};

#[test]
fn a_chart_of_pending_jobs_ends_on_both_mean_waits() {
    // The waits are 0, 58, 0, 0 and 75 minutes with backfill, and 0, 58, 85, 80 and 75 without it.
    assert_eq!(
        sentence(&mut figure(&BACKFILL.replace("gantt", "chart")), SimTime::MAX),
        "The mean wait was 26.6 min. Without backfill, it would be 59.6 min."
    );
}

#[test]
fn exact_limits_let_a_padded_job_be_backfilled() {
    let padded =
        BACKFILL.replace("gantt", "chart").replace("backfill", "limits").replace("yours", "limit=2h");
    let mut figure = figure(&format!("plot=wait {padded}"));
    assert!(sentence(&mut figure, SimTime::MAX).starts_with("The mean wait is 42.6 min."));
    choose(&mut figure, "Exact");
    assert_eq!(
        sentence(&mut figure, SimTime::MAX),
        "The mean wait is 26.6 min. Unchanged, it would be 42.6 min."
    );
}
