//! The shapes of messages in the scene, flat, for the page that explains them.

use egui::{CornerRadius, Rect, Sense, Shape, Stroke, StrokeKind, Ui, Vec2, pos2, vec2};
use switchyard_view::scene_state::Kind;

use crate::ui_colours::UiColours;

/// The shape of a kind of message, in a row of words.
pub(crate) fn message_shape_ui(ui: &mut Ui, kind: Kind) {
    let (rect, _) = ui.allocate_exact_size(Vec2::splat(14.0), Sense::hover());
    let (painter, colour, middle) = (ui.painter(), UiColours::of(ui).info, rect.center());
    let pen = Stroke::new(2.0, colour);
    let wedge = |back: f32, half: f32| {
        let points = vec![
            pos2(rect.left() + back, middle.y - half),
            pos2(rect.right() - 1.0, middle.y),
            pos2(rect.left() + back, middle.y + half),
        ];
        Shape::convex_polygon(points, colour, Stroke::NONE)
    };
    match kind {
        Kind::Append(_) => {
            for row in [-4.0, 0.0, 4.0] {
                let slab = Rect::from_center_size(middle + vec2(0.0, row), vec2(12.0, 3.0));
                painter.rect_filled(slab, CornerRadius::ZERO, colour);
            }
        }
        Kind::Heartbeat => drop(painter.circle_filled(middle, 3.0, colour)),
        Kind::Answer => drop(painter.add(wedge(4.0, 3.5))),
        Kind::Vote => {
            let ring = Rect::from_center_size(middle, Vec2::splat(10.0));
            painter.rect_stroke(ring, CornerRadius::ZERO, pen, StrokeKind::Inside);
        }
        Kind::Snapshot => {
            painter.rect_filled(
                Rect::from_center_size(middle, vec2(9.0, 12.0)),
                CornerRadius::same(3),
                colour,
            );
        }
        Kind::Lease => drop(painter.circle_stroke(middle, 4.5, pen)),
        Kind::Start => drop(painter.add(wedge(0.0, 5.5))),
    }
}
