//! Questions about a trace with recorded waits.

use switchyard_runs::recorded::{Calibrated, Fit, History};

use super::*;

/// Two one-hour jobs arrive together on each of ten days, and take turns on one node. On the fifth day, the cluster was down for
/// `outage_hours`.
fn study(outage_hours: u64, calibrates: bool) -> Study {
    let row = |job: u64| {
        let wait = 3_600 * (job % 2 + if job / 2 == 4 { outage_hours } else { 0 });
        format!("{} {} {wait} 3600 64 -1 -1 64 3600 -1 1 1 1 -1 -1 -1 -1 -1\n", job + 1, job / 2 * 86_400)
    };
    let text = "; MaxProcs: 64\n".to_owned() + &(0..20).map(row).collect::<String>();
    let (trace, cluster) = (read("log.swf", text.as_bytes(), &ReadOptions::default()).unwrap().0, plain(1));
    let history = History::of(&trace, &cluster.build().unwrap(), &cluster.site, false).unwrap();
    let recorded =
        Recorded { calibration: calibrates.then(|| history.calibration().clone()), history, unsliced: None };
    Study { recorded: Some(Arc::new(recorded)), ..Study::new(cluster, Jobs::Trace(Arc::new(trace)), vec![0]) }
}

#[test]
fn a_poor_fit_is_in_the_headline_with_the_missing_input() {
    let answer = ask(&study(20, false), "nodes=+1");
    insta::assert_snapshot!(answer.headline, @"With 1 more node (+100% GPUs), there is no verdict. The replay fits the trace poorly. Jobs really waited 2.5 h on average, but 30 min in the replay. The likeliest missing input is the cluster's outages and reservations.");
    assert!(answer.to_string().contains("The trace recorded a mean wait of 2.5 h"), "{answer}");

    assert!(ask(&study(20, false), "p95-wait=1min").headline.contains("fits the trace poorly"));
}

/// The outage holds two of the 20 jobs for 20 hours on a cluster of any size, which adds two hours to both means.
#[test]
fn both_sides_get_the_same_outage() {
    let (study, question) = (study(20, true), "nodes=+1");
    let answer = ask(&study, question);
    assert_eq!(answer.bars[0].values, [9_000.0, 7_200.0]);
    assert!(answer.is_calibrated() && answer.caveats.is_empty(), "{answer}");
    assert_eq!(answer.check.as_ref().unwrap().fit, Fit::Good);
    assert!(answer.bottleneck.as_ref().unwrap().starts_with("Outages are the bottleneck"), "{answer}");
    for side in study.sides(&question.parse().unwrap(), &answer).unwrap() {
        assert_eq!(study.inputs(&side, 0).unwrap().0.site.reservations.len(), 1);
    }
}

#[test]
fn a_baseline_that_fits_is_left_alone() {
    let answer = ask(&study(0, true), "nodes=+1");
    assert_eq!(answer.bars[0].values, [1_800.0, 0.0]);
    assert_eq!(answer.check.unwrap().calibrated, Calibrated::NotNeeded);
}
