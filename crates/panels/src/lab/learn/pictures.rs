//! A small picture for each chapter, made of a few rectangles in the colors of the scene.

use egui::{Rect, Stroke, StrokeKind, Ui, vec2};

use crate::ui_colours::UiColours;

/// The size of the grid that the pictures are drawn on.
const GRID: egui::Vec2 = vec2(100.0, 36.0);

#[derive(Clone, Copy)]
enum Paint {
    /// The color of the account with this number.
    Job(u8),
    /// The color of this Raft term.
    Term(u8),
    Metal,
    Gold,
    Outline,
    Broken,
}

use Paint::{Broken, Gold, Job, Metal, Outline, Term};

/// Left, top, width and height, how many copies stand in a row with 2 units between them, and their paint.
type Row = (u8, u8, u8, u8, u8, Paint);

#[rustfmt::skip]
const PICTURES: [&[Row]; 5] = [
    // Small jobs in the gap before a large one.
    &[(0, 0, 62, 21, 1, Outline), (2, 2, 22, 5, 1, Job(5)), (2, 8, 36, 5, 1, Job(1)), (2, 14, 16, 5, 1, Job(2)),
      (20, 14, 14, 5, 1, Job(4)), (0, 23, 62, 13, 1, Job(7)), (64, 0, 36, 36, 1, Job(3))],
    // Eight GPUs and four NVSwitches.
    &[(7, 0, 20, 10, 4, Job(0)), (7, 26, 20, 10, 4, Job(0)), (16, 10, 2, 16, 1, Metal), (38, 10, 2, 16, 1, Metal),
      (60, 10, 2, 16, 1, Metal), (82, 10, 2, 16, 1, Metal), (7, 17, 86, 2, 1, Metal), (12, 14, 10, 8, 1, Job(1)),
      (34, 14, 10, 8, 1, Job(1)), (56, 14, 10, 8, 1, Job(1)), (78, 14, 10, 8, 1, Job(1))],
    // Five logs, with the leader's one entry ahead.
    &[(6, 31, 16, 5, 5, Term(1)), (6, 25, 16, 5, 5, Term(1)), (6, 19, 16, 5, 5, Term(2)), (24, 13, 16, 5, 3, Term(2)),
      (42, 7, 16, 5, 1, Term(2)), (45, 0, 2, 4, 3, Gold), (45, 3, 10, 2, 1, Gold)],
    // Pods scattered over nodes.
    &[(3, 0, 10, 10, 8, Outline), (3, 13, 10, 10, 8, Outline), (3, 26, 10, 10, 8, Outline), (3, 0, 10, 10, 2, Job(7)),
      (27, 0, 10, 10, 4, Job(2)), (3, 13, 10, 10, 4, Job(0)), (3, 26, 10, 10, 2, Job(5)), (27, 26, 10, 10, 3, Job(3))],
    // Nodes in two racks, one of them broken.
    &[(3, 0, 10, 10, 4, Job(0)), (3, 13, 46, 10, 1, Broken), (3, 26, 10, 10, 4, Job(2)), (53, 0, 10, 10, 4, Job(0)),
      (53, 13, 10, 10, 4, Job(3)), (53, 26, 10, 10, 4, Job(2))],
];

pub(super) fn paint_picture(ui: &Ui, rect: Rect, chapter: usize) {
    let (painter, colors) = (ui.painter(), UiColours::of(ui));
    painter.rect_filled(rect, 7.0, colors.panel_alt);
    let scale = ((rect.size() - vec2(24.0, 18.0)) / GRID).min_elem();
    let origin = rect.center() - GRID * scale / 2.0;
    for &(left, top, width, height, copies, paint) in PICTURES[chapter] {
        for copy in 0..copies {
            let corner = vec2(f32::from(left + copy * (width + 2)), f32::from(top));
            let rect = Rect::from_min_size(
                origin + corner * scale,
                vec2(f32::from(width), f32::from(height)) * scale,
            );
            let (fill, edge) = match paint {
                Job(account) => (colors.account(account), None),
                Term(term) => (colors.term(term.into()), None),
                Metal => (colors.faint, None),
                Gold => (colors.accent, None),
                Outline => (colors.backdrop, Some(colors.faint)),
                Broken => (colors.bad.gamma_multiply(0.25), Some(colors.bad)),
            };
            painter.rect(
                rect,
                2.0,
                fill,
                edge.map_or(Stroke::NONE, |edge| Stroke::new(1.3, edge)),
                StrokeKind::Inside,
            );
        }
    }
}
