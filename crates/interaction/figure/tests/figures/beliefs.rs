//! The essay in `web/essay/beliefs` and its figures, used the way that its text tells the reader to.

use std::collections::BTreeSet;

use switchyard_actions::operations::{Failure, started_since};
use switchyard_controls::scenes::side_by_side::Pair;
use switchyard_drawing::{Color, Geometry};
use switchyard_figure::{Figure, Interactive, Size, figures_in, findings};
use switchyard_link::{Files, Link, Opening};
use switchyard_model::{JobId, SimTime};

use crate::essay::assert_still_is_current;
use crate::{attributes, choose, click, frame, labels, minute, sentence};

const ESSAY: &str = include_str!("../../../../../web/essay/beliefs/index.html");
const IDS: [&str; 4] = ["levers", "stall", "blind", "rotation"];

fn open(id: &str) -> Box<dyn Interactive> {
    let attributes = figures_in(ESSAY).into_iter().find(|figure| figure["id"] == id).unwrap();
    let mut figure = findings::open(&attributes).unwrap().unwrap();
    while figure.work().unwrap() {}
    figure
}

/// Selects a row or an answer, and checks that the figure and the essay give the same result in their own words.
#[track_caller]
fn assert_agree(figure: &mut dyn Interactive, choice: &str, [shown, written]: [&str; 2], result: &str) {
    click(figure, SimTime::ZERO, choice);
    let sentence = sentence(figure, SimTime::ZERO);
    assert!(sentence.contains(&format!("{shown} {result}")), "{sentence}");
    assert!(ESSAY.contains(&format!("{written} {result}")), "the essay lacks {result}");
}

#[test]
fn more_workloads_change_what_the_published_run_suggests() {
    let figure = &mut *open("levers");
    assert_agree(figure, "Turn backfill on", ["from"; 2], "1,913.0 to 373.7 minutes");
    choose(figure, "All 11");
    assert_eq!(sentence(figure, SimTime::ZERO), "Replaying workload 2…");
    while figure.work().unwrap() {}
    assert_agree(figure, "Turn backfill on", ["falls by", "cuts the wait by"], "74%");
    assert_agree(figure, "Favor large jobs", ["rises by", "adds"], "127%");
    assert_agree(figure, "Make limits exact", ["Longer in", "longer</span> in"], "10 of 11");
    click(figure, SimTime::ZERO, "Favor small jobs");
    let unclear = sentence(figure, SimTime::ZERO);
    assert!(
        unclear.contains("no clear change. It is shorter in ") && !unclear.contains("minutes"),
        "{unclear}"
    );
    choose(figure, "Original");
    for utilization in ["72.2% to 83.6%", "83.6% to 93.4%", "83.6% to 92.6%"] {
        assert!(labels(figure, SimTime::ZERO).contains(&utilization.to_owned()), "{utilization}");
        assert!(ESSAY.contains(utilization), "the essay lacks {utilization}");
    }
    assert_agree(figure, "Make limits exact", ["rises by", "grows by"], "47%");
    assert_agree(figure, "Favor large jobs", ["rises by", "adds"], "33%");

    let link = Link::read(&figure.link(SimTime::ZERO).unwrap()).unwrap();
    let scene = link.origin.scene.unwrap().open().unwrap();
    let pair: &Pair = scene.session_as().unwrap();
    assert_eq!(pair.sides[1].to_string(), "current+weight-size=100000");
    assert_eq!((pair.example.unwrap().example.name, pair.lists_all), ("slurm-lab", true));
}

#[test]
fn exact_limits_close_the_gap_that_the_small_jobs_used() {
    let attributes = figures_in(ESSAY).into_iter().find(|figure| figure["id"] == "padding").unwrap();
    let mut figure = Figure::new(&attributes).unwrap();
    assert_still_is_current("padding", &mut figure);
    let [padded, exact] = [0, 1].map(|option| {
        figure.choose(0, option).unwrap();
        let state = figure.seek(SimTime::MAX).cluster_state();
        [2, 3, 4]
            .map(|id| state.job(JobId(id)).unwrap())
            .map(|job| job.started_at.since(job.spec.submit).as_micros() / 60_000_000)
    });
    assert_eq!(padded[1..], [0, 0]);
    for phrase in
        [format!("starts {} minutes sooner", padded[0] - exact[0]), format!("waits {} minutes", exact[2])]
    {
        assert!(ESSAY.contains(&phrase), "the essay lacks {phrase}");
    }
}

#[test]
fn the_load_slider_replays_the_jobs() {
    let mut figure =
        findings::open(&attributes("figure=levers controls='load; workloads'")).unwrap().unwrap();
    let [light, heavy] = [0, 5].map(|option| {
        figure.choose(1, option).unwrap();
        while figure.work().unwrap() {}
        assert_eq!(figure.chosen(1), option);
        sentence(&mut *figure, SimTime::ZERO)
    });
    assert_ne!(light, heavy);
    assert!(figure.choose(1, 9).is_err());
}

#[test]
fn a_blind_answer_stops_working_as_the_set_grows() {
    let figure = &mut *open("blind");
    assert_agree(figure, "Database", ["scores"; 2], "0.400");
    let shown = frame(figure, SimTime::ZERO).alt;
    assert!(
        shown.contains(
            "Database, 1 point; Database, 1 point; Controller, 0 points; GPU, 0 points; Unknown, 0 points."
        ),
        "{shown}"
    );
    // A phone has room for every card.
    let shapes = figure.frame(SimTime::ZERO, Size::new(310.0, 369.0, 1.1)).shapes;
    assert_eq!(shapes.iter().filter(|shape| shape.key.ends_with(".points.label")).count(), 5);
    choose(figure, "12");
    assert_agree(figure, "Database", ["scores", "falls to"], "0.204");
    assert_agree(figure, "Unknown", ["scores", "know, at"], "0.208");
    assert!(sentence(figure, SimTime::ZERO).ends_with("no blind answer beats the limit."));
}

#[test]
fn jobs_start_during_a_stall_as_they_do_in_the_scene() {
    let figure = &mut *open("stall");
    let link = Link::read(&figure.link(minute(7)).unwrap()).unwrap();
    let source = link.origin.source(Files::default()).unwrap();
    let mut opening = Opening::new(link, source, Files::default()).unwrap();
    while !opening.advance().unwrap() {}
    let started = started_since(opening.time.world(), minute(3));
    assert!(started > 1 && Failure::Storage.is_active(opening.time.world()));
    assert!(sentence(figure, minute(7)).contains(&format!(" {started} jobs started")));
    assert_eq!(frame(figure, minute(7)).clock, "7 min");
    assert!(frame(figure, minute(7)).alt.contains("sacct: Hangs"));

    // Acting after going back replaces the results that were already recorded.
    click(figure, minute(5), "Repair the storage");
    assert!(labels(figure, minute(6)).contains(&"0 records".to_owned()));
    click(figure, minute(6), "Make state read-only");
    let shown = frame(figure, minute(6)).alt;
    assert!(shown.contains("sbatch: Fails at once") && shown.contains("sacct: Answers"), "{shown}");
    figure.reset();
    assert!(sentence(figure, minute(6)).starts_with("Accounting is stuck"));
}

#[test]
fn only_the_test_job_notices_the_old_key_for_two_minutes() {
    let figure = &mut *open("rotation");
    assert!(frame(figure, minute(3)).alt.contains("Test job: Can't start"));
    for (at, start) in
        [(5, "The nodes look healthy"), (6, "Now the nodes look dead"), (9, "The controller gave up")]
    {
        assert!(sentence(figure, minute(at)).starts_with(start), "{start}");
    }
    click(figure, minute(4), Failure::Key.labels(true)[0]);
    assert!(frame(figure, minute(5)).alt.contains("Test job: Starts"));
}

#[test]
fn the_drawings_have_unique_keys_and_the_elements_colors() {
    for id in IDS {
        let mut figure = open(id);
        for (width, height) in [(0.0, f64::NAN), (310.0, 369.0), (590.0, 352.0), (3_800.0, 900.0)] {
            let shapes = figure.frame(minute(5), Size::new(width, height, 1.1)).shapes;
            assert_eq!(
                BTreeSet::from_iter(shapes.iter().map(|shape| &shape.key)).len(),
                shapes.len(),
                "{id}"
            );
            assert!(!format!("{shapes:?}").contains("NaN"), "{id} at {width}");
            for shape in shapes {
                let mut colors = Vec::from_iter(shape.fill.map(|fill| fill.0));
                colors.extend(shape.stroke.map(|stroke| stroke.0));
                if let Geometry::Text { spans, .. } = &shape.geometry {
                    colors.extend(spans.iter().map(|span| span.color));
                }
                assert!(colors.iter().all(|color| Color::IN_FIGURES.contains(color)), "{shape:?}");
            }
        }
    }
}

#[test]
fn the_still_pictures_are_current() {
    for id in IDS {
        assert_still_is_current(id, &mut *open(id));
    }
}

#[test]
fn a_mistake_names_its_field() {
    for (text, field) in [
        ("figure=levers settings=example=mine", "settings, example"),
        ("figure=levers settings=example=slurm-lab controls=load", "controls, load"),
        ("figure=levers controls=backfill", "controls, backfill"),
        ("figure=operations settings=failure=metrics", "settings, failure"),
        ("figure=operations t=1h", "t"),
        ("figure=guesses settings=incidents=99", "settings, incidents"),
        ("figure=guesses settings='answer=unknown answer=unknown'", "settings, answer"),
        ("figure=guesses jobs=runs=1h", "jobs"),
    ] {
        assert_eq!(findings::open(&attributes(text)).err().unwrap().field, field);
    }
}
