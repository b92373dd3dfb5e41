//! The replay check on a history whose waits can be worked out on paper.
#![allow(clippy::unwrap_used, clippy::panic)]

use std::sync::Arc;

use switchyard_controls::intent::{CheckIntent, FleetChoice};
use switchyard_engine::compare::Subject;
use switchyard_inputs::input_file::InputFile;
use switchyard_model::{SimDuration, SimTime};
use switchyard_runs::import::Import;
use switchyard_sim::JobState;
use switchyard_view::replay_check::{CheckState, Effect, Fit, Period, Remedy, Results};

use super::Checker;

const DAY: u64 = 86_400;

/// Two one-hour jobs arrive on one processor each day for ten weeks from January 1, 2025, so the second waits for an hour.
/// On day 15, the cluster was down for the first 20 hours.
fn state(header: &str) -> CheckState {
    let rows = (0..140).map(|index| {
        let (day, id) = (index / 2, index + 1);
        let wait = index % 2 * 3_600 + if day == 14 { 72_000 } else { 0 };
        format!("{id} {} {wait} 3600 1 -1 -1 1 3600 -1 1 1 1 -1 -1 -1 -1 -1\n", day * DAY)
    });
    let text = format!("{header}; UnixStartTime: 1735689600\n{}", rows.collect::<String>());
    let mut import = Import::default();
    import.add(vec![InputFile::new("t.swf", text.as_bytes())]);
    import.read_at_once();
    let source = import.source(FleetChoice::Derived, 1).unwrap();
    assert!(
        source.has_recorded_waits() && !import.source(FleetChoice::Yard, 1).unwrap().has_recorded_waits()
    );
    CheckState::new(&source, "easy-machine", import.size_question_for(&source))
}

fn declared() -> CheckState {
    state("; MaxProcs: 1\n")
}

fn after(state: &mut CheckState, intents: &[CheckIntent]) -> Arc<Results> {
    intents.iter().for_each(|intent| drop(state.apply(*intent, &|| SimTime::ZERO)));
    let mut worker = Checker::new(Subject::of(state.source()));
    while let Some(choice) = state.request().cloned() {
        state.receive(worker.check(choice.as_ref(), &mut |_| {}).map_err(|error| error.to_string()));
    }
    state.view().results.unwrap()
}

#[test]
fn calibration_replays_the_outage_until_it_is_excluded() {
    let mut state = declared();
    let results = after(&mut state, &[]);
    assert_eq!(
        (results.fit, results.remedy, &*results.chart.matched),
        (Some(Fit::Good), None, "10 of 10 weeks are within 20%")
    );
    insta::assert_snapshot!(results.scope, @"Switchyard replayed 140 jobs from t.swf on 1 CPU, using EASY backfill.");
    let [outage] = &results.chart.outages[..] else { panic!() };
    assert_eq!((&*outage.dates, &*outage.length, outage.is_excluded), ("Jan 15", "20 h", Some(false)));
    assert!((outage.x.start - 0.2).abs() < 1e-6 && results.chart.miss.is_none());

    let results = after(&mut state, &[CheckIntent::ToggleOutage(0)]);
    assert_eq!((results.fit, results.chart.outages[0].is_excluded), (Some(Fit::Partial), Some(true)));
    assert_eq!(results.sizes.last().unwrap().replayed_s, Some(1_800.0));
    assert_eq!(after(&mut state, &[CheckIntent::ToggleOutage(0)]).fit, Some(Fit::Good));
}

#[test]
fn without_calibration_the_chart_points_at_the_missed_week() {
    let results = after(&mut declared(), &[CheckIntent::Calibrate(false)]);
    let (chart, miss) = (&results.chart, results.chart.miss.as_ref().unwrap());
    assert_eq!((miss.periods.clone(), miss.worst, chart.outages[0].is_excluded), (2..3, 2, None));
    let week = &chart.periods[2];
    // Two of 14 jobs waited 20 hours longer.
    insta::assert_snapshot!(format!("{}: {}", week.name, week.reading), @"Week of Jan 15, 2025: 14 jobs. Recorded 3.4 h, replayed 30 min (-85%).");
    assert!(week.bar < -Period::BAND && chart.periods[0].bar == 0.0);
    assert_eq!([0.0, 0.21, 0.29, 1.0].map(|x| chart.period_at(x)), [0, 2, 2, 9]);
    let (left, bottom) = chart.note_place(0.2, 0.1).unwrap();
    assert!(left > week.x && bottom > chart.periods[3].recorded);
    assert_eq!((chart.labeled_outages(0.1, 3), chart.labeled_outages(0.9, 3)), (vec![0], vec![]));
    assert_eq!(results.remedy, Some(Remedy::OUTAGES));
}

#[test]
fn a_guessed_cluster_is_named_and_its_size_is_asked_for() {
    let mut state = state("");
    let results = after(&mut state, &[CheckIntent::Calibrate(false)]);
    assert!(results.scope.contains("on a guessed cluster of 1 CPU") && results.remedy.unwrap().asks_size);
    assert!(state.view().size.is_some() && declared().view().size.is_none());
}

#[test]
fn the_scene_shows_the_replay_that_was_checked() {
    for (calibrates, is_pending) in [(true, true), (false, false)] {
        let mut state = declared();
        after(&mut state, &[CheckIntent::Calibrate(calibrates)]);
        let Some(Effect::Open { source, at, .. }) = state.apply(CheckIntent::Open(2), &|| SimTime::ZERO)
        else {
            panic!()
        };
        assert_eq!(at, SimTime::from_secs(14 * DAY));
        let mut world = source.world().unwrap();
        world.run_until(at + SimDuration::from_secs(600), u64::MAX);
        let job = world.cluster_state().job(switchyard_model::JobId(29)).unwrap();
        assert_eq!(matches!(job.state, JobState::Pending), is_pending);
    }
}

#[test]
fn a_canceled_check_waits_to_be_tried_again() {
    let mut state = declared();
    assert!(state.request().is_some() && state.request().is_none());
    state.apply(CheckIntent::Cancel, &|| SimTime::ZERO);
    assert!(!state.needs_worker() && state.request().is_none() && state.view().progress.is_none());
    assert_eq!(after(&mut state, &[CheckIntent::Retry]).fit, Some(Fit::Good));
}
