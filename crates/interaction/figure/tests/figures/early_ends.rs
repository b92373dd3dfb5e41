//! A Gantt chart's sentence agrees with its drawing, even though jobs end before their time limits.

use proptest::prelude::*;
use switchyard_drawing::{Rect, svg};
use switchyard_figure::Frame;

use crate::{figure, frame, labels, minute, sentence};

#[test]
fn a_reservation_that_will_move_is_explained() {
    let mut figure = figure(
        r#"figure="gantt" nodes="6" controls="backfill" jobs="
        nodes=4 runs=6h limit=8h; nodes=6 runs=3h at=10min; runs=90min limit=2h at=30min yours""#,
    );
    assert_eq!(
        sentence(&mut figure, minute(270)),
        "Your job started at 00:30 instead of 09:00. Job 2 is planned for 08:00 but starts at 06:00, after job 1 ends early."
    );
    assert!(labels(&mut figure, minute(270)).contains(&"starts at 06:00".to_owned()));
    assert!(sentence(&mut figure, minute(370)).ends_with("Job 2 started at 06:00 either way."));
}

/// The rectangles whose keys start with `prefix`.
fn rects(frame: &Frame, prefix: &str) -> Vec<Rect> {
    let elements = frame.shapes.iter().filter(|shape| shape.key.starts_with(prefix)).map(svg::element);
    let rect = |(_, attributes): (_, Vec<(_, String)>)| {
        let [x, y, width, height] = [0, 1, 2, 3].map(|index| attributes[index].1.parse().unwrap());
        Rect::new(x, y, width, height)
    };
    elements.filter(|(name, _)| *name == "rect").map(rect).collect()
}

/// The x coordinate of the time that follows these words in the sentence.
fn said(frame: &Frame, words: &str) -> Option<f64> {
    let sentence = frame.sentence.to_string();
    let (hours, minutes) = sentence.split_once(words)?.1[..5].split_once(':')?;
    Some(frame.plot.as_ref()?.x(hours.parse::<f64>().ok()? * 3_600.0 + minutes.parse::<f64>().ok()? * 60.0))
}

/// Checks what the sentence says about one job against this frame, and against the last one for what really happens.
fn assert_agrees(frame: &Frame, last: &Frame, id: usize) {
    let sentence = frame.sentence.to_string();
    let assert_at = |frame: &Frame, kind: &str, x: f64| {
        for rect in rects(frame, &format!("{kind}{id}.")) {
            assert!((rect.left - x).abs() < 1.0, "{kind} {id} is at {}, not at {x}: {sentence}", rect.left);
        }
    };
    let after = |words: &str| said(frame, &format!("J{id} {words} "));
    if let Some(x) = after("is planned for") {
        assert_at(frame, "reservation", x);
        assert_at(last, "job", said(frame, "but starts at ").unwrap());
        assert!(frame.shapes.iter().any(|shape| shape.key == format!("start{id}")), "{sentence}");
    }
    for x in
        ["starts at", "won’t start until", "started at", "was backfilled at"].into_iter().filter_map(after)
    {
        assert_at(frame, "reservation", x);
        assert_at(frame, "expected", x);
        assert_at(last, "job", x);
        let is_on_a_job = overlap(frame, &format!("expected{id}."), "job");
        assert!(!is_on_a_job || sentence.contains("ends early"), "{sentence}");
    }
}

fn overlap(frame: &Frame, one: &str, other: &str) -> bool {
    rects(frame, one).iter().any(|one| rects(frame, other).iter().any(|other| one.overlaps(other)))
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(32))]

    #[test]
    fn each_time_in_the_sentence_is_where_the_drawing_has_it(
        jobs in prop::collection::vec((1..=4, prop::sample::select(&[4, 8, 8][..]), 0..30, 5..60, -20..60), 3..8),
        yours in 1..9_usize,
        policy in prop::sample::select(&["easy-machine", "conservative-machine", "easy"][..]),
        backfill in prop::sample::select(&["on", "on", "off"][..]),
    ) {
        let mut lines = String::new();
        for (id, (nodes, gpus, at, runs, spare)) in (1..).zip(&jobs) {
            let (limit, mark) = (runs + i32::max(*spare, 0), if id == yours { "yours" } else { "" });
            lines += &format!("name=J{id} nodes={nodes} gpus={gpus} at={at}min runs={runs}min limit={limit}min {mark};");
        }
        let mut figure = figure(&format!(
            r#"figure=gantt nodes=4 until=8h policy={policy} settings="backfill={backfill}" controls=backfill jobs="{lines}""#
        ));
        let frames: Vec<_> = (1..150).step_by(7).map(|at| frame(&mut figure, minute(at))).collect();
        let last = frame(&mut figure, minute(480));
        for frame in frames {
            prop_assert!(!overlap(&frame, "baseline", "reservation"), "{}", frame.sentence);
            for (id, (.., spare)) in (1..).zip(&jobs) {
                assert_agrees(&frame, &last, id);
                let ends_early = frame.sentence.to_string().contains(&format!("J{id} ends early"));
                prop_assert!(!ends_early || *spare > 0, "{}", frame.sentence);
            }
        }
    }
}
