//! Verdicts on small samples, worked out by hand.

use switchyard_model::JobId;
use switchyard_runs::terms::IgnoredLimit;

use super::*;

fn verdict(differences: &[f64], terms: &Terms) -> Verdict {
    let plain = Terms::default();
    let baseline = Side { values: vec![Some(0.0); differences.len()], terms: vec![&plain] };
    let other = Side { values: differences.iter().copied().map(Some).collect(), terms: vec![terms] };
    judge(&baseline, &other, Some(Better::Lower)).1
}

#[test]
fn a_winner_needs_five_runs_and_an_interval_that_excludes_zero() {
    for (differences, expected) in [
        (&[-9.0; 5][..], Verdict::Better),
        (&[9.0, 8.0, 9.0, 8.0, 9.0], Verdict::Worse),
        (&[-9.0; 4], Verdict::TooFewRuns),
        (&[0.0; 5], Verdict::Identical),
        (&[9.0, -9.0, 9.0, -9.0, 9.0], Verdict::NoClearDifference),
        (&[1.0, 1.0, 1.0, 1.0, 1.0, 900.0], Verdict::Uneven),
    ] {
        assert_eq!(verdict(differences, &Terms::default()), expected, "{differences:?}");
    }
}

#[test]
fn a_winner_needs_equal_terms() {
    let other = || Terms { policy: "other".into(), ..Terms::default() };
    for (terms, mismatch) in [
        (Terms { arrivals: 1, unstarted: vec![JobId(1)], ..other() }, Mismatch::Arrivals),
        (Terms { ignored: vec![IgnoredLimit::Quotas], ..other() }, Mismatch::Limits),
        (Terms { unstarted: vec![JobId(1)], ..other() }, Mismatch::StartedJobs),
        (Terms { unfinished: vec![JobId(1)], ..other() }, Mismatch::FinishedJobs),
    ] {
        assert_eq!(verdict(&[-9.0; 5], &terms), Verdict::NotComparable(mismatch));
    }
}

#[test]
fn one_policy_can_be_compared_at_two_loads() {
    assert_eq!(verdict(&[-9.0; 5], &Terms { arrivals: 1, ..Terms::default() }), Verdict::Better);
}
