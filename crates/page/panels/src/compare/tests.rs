//! The full comparison fits a narrow side panel.
#![allow(clippy::unwrap_used)]

use egui::{Shape, Ui, UiBuilder, vec2};
use egui_kittest::Harness;
use egui_kittest::kittest::Queryable;
use switchyard_controls::intent::CompareIntent;
use switchyard_engine::compare::Subject;
use switchyard_engine::run_source::RunSource;
use switchyard_sim::WorkloadSource;
use switchyard_view::compare::{CompareState, Effect, Request};
use switchyard_view::embed::Surroundings;
use switchyard_worker::Runner;

use crate::{Outbox, SetUp, Theme};

/// The side panel's contents on a desktop and on a phone, each with the width of its window.
pub(crate) const WIDTHS: [(f32, f32); 2] = [(556.0, 1_280.0), (336.0, 360.0)];
/// Tall enough that everything is painted without scrolling.
pub(crate) const TALL: f32 = 3_000.0;

pub(crate) fn panel<'a>(
    (width, window): (f32, f32),
    height: f32,
    show: impl Fn(&mut Ui, &mut Outbox) + 'a,
) -> Harness<'a> {
    let mut set = SetUp::default();
    let mut harness = Harness::builder().with_size((window, height + 100.0)).build_ui(move |ui| {
        if set.follow(&ui.ctx().clone(), Theme::Dark, Surroundings::default()) {
            let rect = egui::Rect::from_min_size(egui::Pos2::ZERO, vec2(width, height));
            show(&mut ui.new_child(UiBuilder::new().max_rect(rect)), &mut Outbox::default());
        }
    });
    harness.run_steps(4);
    harness
}

/// All painted text, after checking that none of it extends past either side of the panel.
pub(crate) fn text_within(harness: &Harness<'_>, width: f32) -> Vec<String> {
    let texts = harness.output().shapes.iter().filter_map(|clipped| {
        let Shape::Text(text) = &clipped.shape else { return None };
        let (rect, words) = (text.visual_bounding_rect(), text.galley.text());
        if words.trim().is_empty() {
            return None;
        }
        assert!(
            rect.left() >= -1.0 && rect.right() <= width + 1.0,
            "{words:?} is at {rect:?}, not within {width}"
        );
        Some(words.to_owned())
    });
    texts.collect()
}

pub(crate) fn press(harness: &mut Harness<'_>, label: &str) {
    harness.get_by_label(label).click_accesskit();
    harness.run_steps(4);
}

/// Six variants with long names on five seeds, which makes the widest tables.
fn compared() -> CompareState {
    let (mut source, mut state) = (RunSource::yard(None, 1), CompareState::default());
    source.scenario.workload = WorkloadSource::Generate { name: "yard".into(), jobs: 150, seed: 1 };
    state.follow(&source, None);
    for intent in
        [CompareIntent::ToggleLimits("padded:3".into()), CompareIntent::Workloads(5), CompareIntent::Run]
    {
        if let Some(Effect::Start(source, plan)) = state.apply(&intent, "easy", Default::default()).unwrap() {
            let mut runner = Runner::new(Subject::of(&source));
            state.receive(runner.handle(&Request::Run(plan), &mut drop).map_err(|error| error.to_string()));
        }
    }
    state
}

#[test]
fn every_column_of_the_results_is_shown_within_a_narrow_panel() {
    let mut view = compared().view();
    view.menus[0].label = format!("Jobs: {}", "W".repeat(44));
    for widths in WIDTHS {
        let mut harness = panel(widths, TALL, |ui, out| super::compare_ui(ui, &view, out));
        let text = text_within(&harness, widths.0);
        for heading in ["mean", "SD", "change", "95% interval", "better / worse / equal", "p"] {
            assert_eq!(text.iter().filter(|words| *words == heading).count(), 1, "{heading} in {text:?}");
        }
        press(&mut harness, "Table: Mean wait");
        press(&mut harness, "Wait by job size");
        assert!(text_within(&harness, widths.0).contains(&"1 GPU".to_owned()));
    }
}

#[test]
fn the_end_of_the_results_can_be_scrolled_into_a_low_panel() {
    let view = compared().view();
    for widths in WIDTHS {
        let mut harness = panel(widths, 400.0, |ui, out| super::compare_ui(ui, &view, out));
        assert!(harness.get_by_label("Copy command").rect().top() > 400.0);
        harness.get_by_label("Copy command").scroll_to_me();
        harness.run_steps(10);
        assert!(harness.get_by_label("Copy command").rect().bottom() <= 400.0);
    }
}
