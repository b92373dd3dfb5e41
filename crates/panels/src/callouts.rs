//! Labels at the end of a leader line, which explain the parts of an open node or point at a bottleneck.

use egui::{Align2, Color32, FontId, Painter, Pos2, Rect, Stroke, StrokeKind, Vec2, vec2};
use switchyard_view::layout::hardware_labels::Callout;

use crate::ui_colours::UiColours;
use crate::widgets::strong_font;

const PADDING: Vec2 = vec2(8.0, 5.0);
const LENGTHS: [f32; 7] = [34.0, 60.0, 90.0, 120.0, 155.0, 195.0, 240.0];

/// Puts each callout at the nearest place within `free` that is clear of `obstacles` and of `labels`, and adds it to the labels.
/// Without such a place, only faults and the first callout are shown, where they cover the least.
pub fn paint_callouts(
    painter: &Painter,
    (free, obstacles): (Rect, &[Rect]),
    callouts: &[(Pos2, Callout)],
    labels: &mut Vec<(String, Rect)>,
) {
    let colors = UiColours::of_context(painter.ctx());
    let (is_small, within) = (free.width() < 600.0 || free.height() < 320.0, free.shrink(6.0));
    for (index, (at, callout)) in callouts.iter().enumerate().filter(|(_, (at, _))| free.contains(*at)) {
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
        let is_free = |rect: &Rect| labels.iter().all(|(_, label)| !label.expand(4.0).intersects(*rect));
        let is_clear = |rect: &Rect| obstacles.iter().all(|obstacle| !obstacle.intersects(*rect));
        let best = least_covering(*at, size, (within, obstacles), &is_free);
        let Some(rect) = best.filter(|rect| index == 0 || callout.is_fault || is_clear(rect)) else {
            continue;
        };
        let line = if callout.is_fault { colors.bad } else { colors.muted };
        painter.line_segment([*at, rect.clamp(*at)], Stroke::new(1.2, line));
        painter.circle(*at, 3.0, colors.backdrop, Stroke::new(1.2, line));
        let edge = Stroke::new(
            1.0,
            match callout.is_fault {
                true => colors.bad,
                false if is_clear(&rect) => Color32::TRANSPARENT,
                false => colors.line_strong,
            },
        );
        painter.rect(rect, 6.0, colors.backdrop.gamma_multiply(0.88), edge, StrokeKind::Inside);
        let corner = (rect.min + PADDING).round();
        if let Some(detail) = detail {
            painter.galley(corner + vec2(0.0, title.size().y + 1.0), detail, colors.muted);
        }
        painter.galley(corner, title, ink);
        labels.push((callout.title.clone(), rect));
    }
}

/// Of the allowed places around a point, the nearest that covers as little of the obstacles as possible.
pub(crate) fn least_covering(
    at: Pos2,
    size: Vec2,
    (within, obstacles): (Rect, &[Rect]),
    is_allowed: &dyn Fn(&Rect) -> bool,
) -> Option<Rect> {
    let covered = |rect: &Rect| -> f32 {
        obstacles
            .iter()
            .map(|obstacle| obstacle.intersect(*rect))
            .filter(Rect::is_positive)
            .map(|both| both.area())
            .sum()
    };
    // Near an edge, moving a place back inside often saves it.
    let nudged = |rect: Rect| {
        rect.translate((within.min - rect.min).max(Vec2::ZERO) + (within.max - rect.max).min(Vec2::ZERO))
    };
    let fits = |rect: &Rect| within.expand(0.5).contains_rect(*rect) && !rect.expand(8.0).contains(at);
    candidates(at, size).map(nudged).filter(fits).filter(is_allowed).min_by_key(|rect| covered(rect) as u32)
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_label_leaves_the_board_if_it_can_and_otherwise_covers_only_its_edge() {
        let board = Rect::from_center_size(Pos2::ZERO, vec2(240.0, 400.0));
        let covered_width = |room: f32| {
            let within = board.expand2(vec2(room, 0.0));
            least_covering(Pos2::ZERO, vec2(100.0, 20.0), (within, &[board]), &|_| true)
                .map(|rect| rect.intersect(board).width().max(0.0))
        };
        assert_eq!([covered_width(200.0), covered_width(70.0)], [Some(0.0), Some(30.0)]);
    }
}
