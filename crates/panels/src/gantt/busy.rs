//! The utilization strip above the Gantt chart, with markers for actions.

use egui::{Align2, CornerRadius, Mesh, Rect, Shape, Stroke, Ui, pos2, vec2};
use switchyard_view::gantt::Busy;

use super::Scale;
use crate::charts::time_marks;
use crate::ui_colours::UiColours;
use crate::widgets::{medium_font, paint_label};

pub(super) fn busy_ui(ui: &Ui, view: &Busy, scale: &Scale, strip: Rect) {
    let colours = UiColours::of(ui);
    let name = pos2(strip.left() - 6.0, strip.center().y);
    paint_label(ui, name, Align2::RIGHT_CENTER, "In use");
    let painter = ui.painter_at(strip);
    painter.rect_filled(strip, CornerRadius::ZERO, colours.panel_alt);
    // Leave room at the top for the line at 100% utilization.
    let y = |share: f64| strip.bottom() - (strip.height() - 2.0) * share as f32;
    let mut ground = Mesh::default();
    let mut line = Vec::with_capacity(view.points.len() * 2);
    for pair in view.points.windows(2) {
        let &[(from, share), (to, _)] = pair else { continue };
        let (left, right, top) = (scale.x(from), scale.x(to), y(share));
        let bar = Rect::from_min_max(pos2(left, top), pos2(right, strip.bottom()));
        ground.add_colored_rect(bar, colours.info.gamma_multiply(0.22));
        line.extend([pos2(left, top), pos2(right, top)]);
    }
    painter.add(Shape::mesh(ground));
    painter.add(Shape::line(line, Stroke::new(1.5, colours.info)));
    time_marks(ui, &view.marks, strip, 1, |hours| scale.x(hours));
    if let Some(&(now, _)) = view.points.last() {
        let words = ui.painter().layout_no_wrap(view.now.clone(), medium_font(12.0), colours.text);
        // Early in a run, the label doesn't fit to the left of the line.
        let before = scale.x(now) - words.size().x - 6.0;
        let x = if before > strip.left() { before } else { scale.x(now) + 6.0 };
        let at = pos2(x, strip.center().y - words.size().y / 2.0);
        let behind = Rect::from_min_size(at, words.size()).expand2(vec2(3.0, 0.0));
        painter.rect_filled(behind, CornerRadius::same(2), colours.panel);
        painter.galley(at, words, colours.text);
    }
}
