//! Labels at the end of a leader line, which explain the parts of an open node or point at a bottleneck.

use egui::{Align2, Color32, FontId, Painter, Pos2, Rect, Stroke, StrokeKind, Vec2, vec2};
use switchyard_view::layout::hardware_labels::Callout;

use crate::ui_colours::UiColours;
use crate::widgets::strong_font;

const PADDING: Vec2 = vec2(8.0, 5.0);
const LENGTHS: [f32; 7] = [34.0, 60.0, 90.0, 120.0, 155.0, 195.0, 240.0];

/// Puts each callout at the nearest place within `free` that is clear of `obstacles` and of `labels`, and adds it to the labels.
/// Without such a place, only a fault is shown, and may then cover an obstacle.
pub fn paint_callouts(
    painter: &Painter,
    (free, obstacles): (Rect, &[Rect]),
    callouts: &[(Pos2, Callout)],
    labels: &mut Vec<(String, Rect)>,
) {
    let colors = UiColours::of_context(painter.ctx());
    let (is_small, within) = (free.width() < 600.0 || free.height() < 320.0, free.shrink(6.0));
    for (at, callout) in callouts.iter().filter(|(at, _)| free.contains(*at)) {
        let (ink, width) =
            (if callout.is_fault { colors.bad } else { colors.text }, (0.45 * free.width()).min(300.0));
        let title = painter.layout(
            callout.title.clone(),
            strong_font(if is_small { 12.0 } else { 15.0 }),
            ink,
            width,
        );
        let detail = (!is_small && !callout.detail.is_empty())
            .then(|| painter.layout(callout.detail.clone(), FontId::proportional(13.0), colors.muted, width));
        let below = detail.as_ref().map_or(Vec2::ZERO, |detail| detail.size() + vec2(0.0, 1.0));
        let size = vec2(title.size().x.max(below.x), title.size().y + below.y) + 2.0 * PADDING;
        let is_free = |rect: &Rect| {
            within.contains_rect(*rect)
                && labels.iter().all(|(_, label)| !label.expand(4.0).intersects(*rect))
        };
        let is_clear = |rect: &Rect| obstacles.iter().all(|obstacle| !obstacle.intersects(*rect));
        let clear = candidates(*at, size).filter(is_free).find(is_clear);
        let Some(rect) = clear.or_else(|| candidates(*at, size).find(is_free).filter(|_| callout.is_fault))
        else {
            continue;
        };
        let line = if callout.is_fault { colors.bad } else { colors.muted };
        painter.line_segment([*at, rect.clamp(*at)], Stroke::new(1.2, line));
        painter.circle(*at, 3.0, colors.backdrop, Stroke::new(1.2, line));
        let edge = Stroke::new(1.0, if callout.is_fault { colors.bad } else { Color32::TRANSPARENT });
        painter.rect(rect, 6.0, colors.backdrop.gamma_multiply(0.88), edge, StrokeKind::Inside);
        let corner = (rect.min + PADDING).round();
        if let Some(detail) = detail {
            painter.galley(corner + vec2(0.0, title.size().y + 1.0), detail, colors.muted);
        }
        painter.galley(corner, title, ink);
        labels.push((callout.title.clone(), rect));
    }
}

/// Places around a point, the nearest first.
fn candidates(at: Pos2, size: Vec2) -> impl Iterator<Item = Rect> {
    let ways = [
        (vec2(-0.45, -0.9), Align2::RIGHT_BOTTOM),
        (vec2(0.45, 0.9), Align2::LEFT_TOP),
        (vec2(0.45, -0.9), Align2::LEFT_BOTTOM),
        (vec2(-0.45, 0.9), Align2::RIGHT_TOP),
        (vec2(0.0, -1.0), Align2::CENTER_BOTTOM),
        (vec2(0.0, 1.0), Align2::CENTER_TOP),
        (vec2(-1.0, 0.0), Align2::RIGHT_CENTER),
        (vec2(1.0, 0.0), Align2::LEFT_CENTER),
    ];
    LENGTHS
        .into_iter()
        .flat_map(move |length| ways.map(|(way, corner)| corner.anchor_size(at + way * length, size)))
}
