//! The short labels and arrows with which a caption points into the scene.

use egui::epaint::CubicBezierShape;
use egui::{Color32, Id, Painter, Pos2, Rect, Shape, Stroke, StrokeKind, Vec2, pos2, vec2};
use switchyard_view::captions::{Anchor, Note, Tone};

use crate::note_placement::{Slot, Surroundings, leader_line};
use crate::ui_colours::UiColours;
use crate::widgets::strong_font;

const PADDING: Vec2 = vec2(8.0, 4.0);
/// The step from one vote's box to the next.
const BALLOT: f32 = 16.0;

/// What a caption points at, with the places where the camera sees it.
#[derive(Clone, Debug, Default)]
pub struct Annotations<'a> {
    pub notes: Vec<(&'a Note, Rect)>,
    pub arrows: Vec<(Rect, Rect, Tone)>,
    /// The bounds of the caption's subjects, which labels avoid.
    pub subjects: Vec<Rect>,
    /// Racks, replicas and jobs. Labels keep off them where there is room.
    pub scenery: Vec<Rect>,
    /// Other labels, which are never covered.
    pub labels: Vec<Rect>,
}

/// Paints the annotations within `free`, and returns each label's text and place.
pub fn paint_annotations(painter: &Painter, free: Rect, view: &Annotations<'_>) -> Vec<(String, Rect)> {
    let (colors, painter) = (UiColours::of_context(painter.ctx()), painter.with_clip_rect(free));
    let mut obstacles = view.subjects.clone();
    obstacles.extend(view.notes.iter().map(|(_, subject)| subject.expand(2.0)));
    // The label of a node whose job went back to the queue goes beside that arrow, where the floor is empty.
    let mut stand_ins: Vec<(Rect, Rect)> = Vec::new();
    for (from, to, tone) in &view.arrows {
        let curve = paint_arrow(&painter, *from, *to, colors.tone(*tone));
        if leads_down(*from, *to) {
            stand_ins.push((*from, Rect::from_center_size(curve.sample(0.45), Vec2::splat(4.0))));
        }
        obstacles.extend(
            (0..=24_u8)
                .map(|step| Rect::from_center_size(curve.sample(f32::from(step) / 24.0), Vec2::splat(12.0))),
        );
    }
    let memory = Id::new("places of notes");
    let previous: Vec<(Anchor, Slot)> = painter.ctx().data(|data| data.get_temp(memory)).unwrap_or_default();
    let (mut texts, mut labels, mut slots) = (Vec::new(), view.labels.clone(), Vec::new());
    for (note, subject) in view.notes.iter().filter(|(_, subject)| free.intersects(*subject)) {
        let subject = stand_ins.iter().find(|(from, _)| from == subject).map_or(subject, |(_, arrow)| arrow);
        let ink = colors.tone(note.tone);
        let size = if free.width() < 500.0 { 12.0 } else { 14.0 };
        let text = painter.layout(note.text.clone(), strong_font(size), ink, (free.width() / 2.0).min(240.0));
        let ballots = note.votes.map_or(0.0, |(_, needed)| needed as f32 * BALLOT + 3.0);
        let around = Surroundings {
            within: free.shrink(4.0),
            subjects: &obstacles,
            scenery: &view.scenery,
            labels: &labels,
        };
        let was_at = previous.iter().find(|(anchor, _)| *anchor == note.anchor).map(|(_, slot)| *slot);
        let Some((slot, rect)) =
            around.place(text.size() + 2.0 * PADDING + vec2(ballots, 0.0), *subject, was_at)
        else {
            continue;
        };
        // The line has to show against both the racks and the background.
        painter
            .line_segment(leader_line(rect, *subject), Stroke::new(3.0, colors.backdrop.gamma_multiply(0.7)));
        painter.line_segment(leader_line(rect, *subject), Stroke::new(1.2, ink));
        painter.rect(
            rect,
            6.0,
            colors.backdrop.gamma_multiply(0.95),
            Stroke::new(1.0, ink.gamma_multiply(0.6)),
            StrokeKind::Inside,
        );
        if let Some((votes, needed)) = note.votes {
            for vote in 0..needed {
                let middle = rect.left_center() + vec2(PADDING.x + 6.0 + vote as f32 * BALLOT, 0.0);
                let fill = if vote < votes { ink } else { Color32::TRANSPARENT };
                painter.rect(
                    Rect::from_center_size(middle, Vec2::splat(12.0)),
                    2.0,
                    fill,
                    Stroke::new(1.5, ink),
                    StrokeKind::Inside,
                );
            }
        }
        painter.galley((rect.min + PADDING + vec2(ballots, 0.0)).round(), text, ink);
        texts.push(note.text.clone());
        labels.push(rect);
        slots.push((note.anchor, slot));
    }
    painter.ctx().data_mut(|data| data.insert_temp(memory, slots));
    texts.into_iter().zip(labels.split_off(view.labels.len())).collect()
}

fn leads_down(from: Rect, to: Rect) -> bool {
    to.top() > from.bottom()
}

/// An arrow between neighbors arches over them. One that leads down to the queue swings out to the left, around the replicas.
fn paint_arrow(painter: &Painter, from: Rect, to: Rect, color: Color32) -> CubicBezierShape {
    let points: [Pos2; 4] = if leads_down(from, to) {
        let (start, end) =
            (from.center_bottom() + vec2(0.0, 3.0), to.left_top() + vec2(-4.0, 0.25 * to.height()));
        let drop = end.y - start.y;
        let left = start.x.min(end.x - 1.5 * drop);
        [start, pos2(left, start.y + 0.3 * drop), pos2(left, end.y + 0.1 * drop), end]
    } else {
        let side = (from.center().x - to.center().x).signum();
        let (start, end) = (
            from.center_top() + vec2(0.0, 0.2 * from.height()),
            to.center_top() + vec2(0.5 * side * to.width(), 0.25 * to.height()),
        );
        let lift = vec2(0.0, -0.25 * (end.x - start.x).abs());
        [start, start.lerp(end, 0.25) + lift, start.lerp(end, 0.75) + lift, end]
    };
    let (tip, way) = (points[3], (points[3] - points[2]).normalized());
    let shaft = [points[0], points[1], points[2], tip - 8.0 * way];
    let curve =
        CubicBezierShape::from_points_stroke(shaft, false, Color32::TRANSPARENT, Stroke::new(2.4, color));
    painter.add(curve.clone());
    let head = vec![tip, tip - 12.0 * way + 6.0 * way.rot90(), tip - 12.0 * way - 6.0 * way.rot90()];
    painter.add(Shape::convex_polygon(head, color, Stroke::NONE));
    curve
}
