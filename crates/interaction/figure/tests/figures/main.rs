//! Tests of whole figures, through the attributes that an author writes.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, reason = "tests")]

mod beliefs;
mod description;
mod early_ends;
mod essay;
mod layout;
mod links;
mod playing;
mod waits;

use switchyard_figure::{Attributes, Figure, Frame, Interactive, Size, figures_in};
use switchyard_model::SimTime;

/// Five jobs on four nodes. Job 2 needs them all at 01:00, and jobs 3 and 4 end before that, but job 5 would not.
const BACKFILL: &str = r#"figure="gantt" nodes="4" controls="backfill" jobs="
    nodes=2 runs=60min
    nodes=4 runs=30min at=2min
    nodes=1 runs=45min at=5min
    nodes=1 runs=25min at=10min yours
    nodes=1 runs=50min at=15min""#;

fn attributes(text: &str) -> Attributes {
    figures_in(&format!("<switch-yard {text}>")).remove(0)
}

fn figure(text: &str) -> Figure {
    Figure::new(&attributes(text)).unwrap()
}

const fn minute(minutes: u64) -> SimTime {
    SimTime::from_secs(minutes * 60)
}

fn frame(figure: &mut dyn Interactive, at: SimTime) -> Frame {
    figure.frame(at, Size::new(728.0, 254.0, 1.0))
}

fn sentence(figure: &mut dyn Interactive, at: SimTime) -> String {
    frame(figure, at).sentence.to_string()
}

fn labels(figure: &mut dyn Interactive, at: SimTime) -> Vec<String> {
    frame(figure, at).shapes.iter().filter_map(|shape| Some(shape.label()?.0)).collect()
}

/// Clicks the node, replica or button with this label.
fn click(figure: &mut dyn Interactive, at: SimTime, label: &str) {
    let action = frame(figure, at).action(label).unwrap_or_else(|| panic!("no {label}")).clone();
    assert!(figure.perform(at, &action), "{label}");
}

/// Sets the first control to the option with this name.
fn choose(figure: &mut dyn Interactive, name: &str) {
    let options = &figure.controls()[0].options;
    let option = options
        .iter()
        .position(|option| option == name)
        .unwrap_or_else(|| panic!("no {name} in {options:?}"));
    figure.choose(0, option).unwrap();
}
