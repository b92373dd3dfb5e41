//! The report: its choices on top, and below them the document that `switchyard compare --html` writes.

mod controls;

use egui::{ProgressBar, Ui};
use switchyard_view::compare::{CompareView, Stage};

use crate::access::Accessible;
use crate::details::scrolling_html;
use crate::html::{self, text};
use crate::outbox::Outbox;
use crate::ui_colors::UiColors;
use crate::widgets::{muted, small, strong};

/// The width of the text that stands in for the report.
const TEXT_WIDTH: f32 = 640.0;

pub fn compare_ui(ui: &mut Ui, view: &CompareView, out: &mut Outbox) {
    ui.spacing_mut().item_spacing.y = 4.0;
    controls::controls_ui(ui, view, out);
    if let Some(omission) = view.omission {
        ui.label(small(ui, omission).color(UiColors::of(ui).warn));
    }
    let width = ui.available_width().min(TEXT_WIDTH);
    match &view.stage {
        None => {}
        Some(Stage::Idle { headline, about }) => {
            ui.set_max_width(width);
            ui.label(strong(headline, 16.0)).heading();
            ui.label(muted(ui, about));
        }
        Some(Stage::Running { share, words }) => {
            ui.label(strong(words, 16.0));
            let bar = ProgressBar::new(*share).fill(UiColors::of(ui).info).desired_height(6.0);
            ui.add(bar.desired_width(width)).named(|| "Runs completed".to_owned());
        }
        Some(Stage::Done(finished)) => {
            if let Some(remark) = finished.remark {
                ui.label(small(ui, remark));
            }
            // An empty sandbox lets the document run no script.
            let frame = text("iframe.report", "").set("sandbox", "").set("title", "Report");
            let frame = frame.set("srcdoc", &finished.results.report);
            html::show(ui, "report", scrolling_html(ui, ui.available_rect_before_wrap(), "Report", frame));
        }
    }
}
