//! The small charts of the metrics.

use egui::{Align2, Rect, Stroke, Ui, Vec2, pos2};
use switchyard_drawing::{Axis, Plot};
use switchyard_view::metrics::Sparkline;

use crate::drawing;
use crate::html::{Element, group, painting, text};
use crate::icons::paint_mark;
use crate::ui_colors::UiColors;
use crate::widgets::paint_label;

/// The room around a sparkline for the width of its lines and its last dot.
const MARGIN: f32 = 6.0;
/// A lower chart has no labels.
const LABELED_FROM: f32 = 70.0;
const LABELS: f32 = 42.0;
const MARK: f32 = 9.0;

pub(crate) fn time_axis(begin: &str) -> Element {
    group("div.time-axis", [text("span", begin), text("span", "now")]).set("aria-hidden", true)
}

fn paint_sparkline(ui: &Ui, rect: Rect, line: &Sparkline) {
    let (mut canvas, axis) = (drawing::canvas(ui, rect.expand(MARGIN)), Axis::linear(0.0, 1.0, Vec::new()));
    line.drawing().draw(&mut canvas, &Plot::new(rect.into(), axis.clone(), axis));
    drawing::paint(ui, canvas);
}

/// A sparkline by itself.
pub(crate) fn sparkline(ui: &Ui, room: &str, line: &Sparkline) -> Element {
    painting(ui, room, |_, rect| paint_sparkline(ui, rect, line))
}

/// A sparkline between the two ends of its axis, with the marks of the actions, and with labels if it is high enough.
pub(crate) fn framed_sparkline(ui: &Ui, room: &str, line: &Sparkline) -> Element {
    painting(ui, room, |_, rect| {
        let Some([low, high, _]) = &line.labels else { return };
        let colors = UiColors::of(ui);
        let mut rect = rect;
        if rect.height() >= LABELED_FROM {
            // The labels have a margin of their own, where no line can cross them.
            paint_label(ui, rect.left_top(), Align2::LEFT_TOP, high);
            paint_label(ui, rect.left_bottom(), Align2::LEFT_BOTTOM, low);
            rect.min.x += LABELS;
        }
        for y in [rect.top(), rect.bottom()] {
            ui.painter().hline(rect.x_range(), y, Stroke::new(1.0, colors.line));
        }
        paint_sparkline(ui, rect, line);
        // The marks are newest first, so of two that would overlap, the later one is drawn.
        let mut free_until = f32::MAX;
        for &(share, mark) in &line.marks {
            let center = pos2(egui::lerp(rect.x_range(), share), rect.bottom() - 7.0);
            if center.x <= free_until {
                paint_mark(ui.painter(), Rect::from_center_size(center, Vec2::splat(MARK)), mark, colors);
                free_until = center.x - MARK;
            }
        }
    })
}
