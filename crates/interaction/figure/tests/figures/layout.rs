//! What must hold for every drawing, at every size and moment.

use std::collections::BTreeSet;

use switchyard_drawing::{Rect, Shape};
use switchyard_figure::{Figure, Size};
use switchyard_model::SimTime;

use crate::{attributes, essay};

const EXTREMES: [&str; 5] = [
    r#"figure="nodes" nodes="64" gpus="16" until="1h" jobs="gpus=3 runs=20min count=60 every=30s; nodes=64 runs=1h at=9min""#,
    r#"figure="nodes" nodes="1" gpus="1" jobs="runs=1s name='A name that is much too long for a card' count=3""#,
    r#"figure="gantt" nodes="20" policy="conservative-machine" jobs="nodes=7 runs=9min count=9 every=1min; gpus=1 runs=1h count=9" events="5min kill n3""#,
    r#"figure="chart" plot="progress" until="2d" settings="failure-rate=900 repair=10min checkpoint=1h restart=5min" jobs="nodes=8 runs=20h at=1h yours""#,
    r#"figure="raft" replicas="7" events="3s partition A; 4s partition B,C; 5s kill G; 15s heal""#,
];

#[test]
fn keys_are_unique_and_labels_have_room() {
    for attributes in essay::figures().into_iter().chain(EXTREMES.map(attributes)) {
        let mut figure = Figure::new(&attributes).unwrap();
        let (from, until) = (figure.from().as_micros(), figure.until().as_micros());
        for step in 0..=12 {
            for (width, height) in
                [(0.0, f64::NAN), (290.0, 268.0), (560.0, 254.0), (728.0, 254.0), (3_800.0, 900.0)]
            {
                let at = SimTime::from_micros(from + (until - from) * step / 12);
                let frame = figure.frame(at, Size::new(width, height, 1.1));
                let case = format!("{attributes:?} at {at}, {width} wide");
                let keys: BTreeSet<_> = frame.shapes.iter().map(|shape| &shape.key).collect();
                assert_eq!(keys.len(), frame.shapes.len(), "{case}");
                assert!(
                    !format!("{frame:?}").contains("NaN") && !frame.sentence.headline.is_empty(),
                    "{case}"
                );
                let labels: Vec<(String, Rect)> = frame.shapes.iter().filter_map(Shape::label).collect();
                for (index, (text, bounds)) in labels.iter().enumerate() {
                    assert!(
                        labels[..index].iter().all(|(_, other)| !other.overlaps(bounds)),
                        "{text} in {case}"
                    );
                }
            }
        }
    }
}

#[test]
fn the_essays_targets_are_large_enough_to_tap() {
    for attributes in essay::figures() {
        let mut figure = Figure::new(&attributes).unwrap();
        let frame = figure.frame(figure.pictured(), Size::new(310.0, 268.0, 1.0));
        assert!(frame.targets.iter().all(|target| target.rect.width.min(target.rect.height) >= 44.0));
    }
}
