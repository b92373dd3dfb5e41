//! The Forecast view fits a narrow side panel.
#![allow(clippy::unwrap_used)]

use std::sync::Arc;

use switchyard_actions::intent::NowIntent;
use switchyard_view::now::{Change, ChangeKind, Forecaster, LiveCluster, NowState, NowView};

use super::{SECTIONS, Section, now_ui};
use crate::compare::tests::{TALL, WIDTHS, panel, press, text_within};
use egui_kittest::kittest::Queryable;

/// The example snapshot with a what-if whose label is wider than a phone.
fn forecast() -> NowView {
    let example = include_bytes!("../../../../traces/snapshots/example.txt");
    let live = Arc::new(LiveCluster::read(&[("example.txt", example)]).unwrap());
    let nodes: Vec<&str> = live.fleet.nodes().iter().take(12).map(|node| &*node.name).collect();
    let (mut state, mut worker) =
        (NowState::new(Some(Arc::clone(&live))), Forecaster::new(Arc::clone(&live)).unwrap());
    assert_eq!(state.apply(&NowIntent::Try(Change(ChangeKind::Drain, nodes.join(",")))), None);
    while let Some(question) = state.request() {
        let reply = worker.step(question).map_err(|error| error.0);
        state.receive(reply);
    }
    state.view()
}

#[test]
fn every_section_stays_within_a_narrow_panel() {
    let view = forecast();
    for widths in WIDTHS {
        let intro = panel(widths, TALL, |ui, out| now_ui(ui, &NowView::default(), out));
        assert!(text_within(&intro, widths.0).contains(&"Open the example".to_owned()));

        let mut harness = panel(widths, TALL, |ui, out| now_ui(ui, &view, out));
        let text = text_within(&harness, widths.0);
        assert!(["job", "expected", "what if"].iter().all(|heading| text.contains(&(*heading).to_owned())));
        for (_, name, short) in SECTIONS.into_iter().filter(|(section, ..)| *section != Section::Queues) {
            let label = if harness.query_by_label(name).is_some() { name } else { short };
            press(&mut harness, label);
            text_within(&harness, widths.0);
        }
        harness.get_by_label("Take a snapshot");
    }
}
