//! The boxed labels and the arrows that point into the scene.

use egui::epaint::CubicBezierShape;
use egui::{Color32, FontId, Id, Painter, Pos2, Rect, Shape, Stroke, Vec2, pos2, vec2};
use switchyard_view::captions::{Anchor, Tone};
use switchyard_view::scene_notes::{Priority, SceneNote};

use super::Overlay;
use super::placement::{Slot, Surroundings, covered, leader_line};
use crate::control::text_size;
use crate::html::{group, label_scene, text};
use crate::ui_colors::UiColors;
use crate::widgets::strong_font;

const PADDING: Vec2 = vec2(9.0, 4.0);
/// The step from one vote's box to the next.
const BALLOT: f32 = 16.0;
/// A smaller scene has no room for a note's second line.
const ROOMY: Vec2 = vec2(600.0, 320.0);
const LOW: f32 = 400.0;

impl Overlay {
    /// An arrow down to the queue. It swings out to the left, around the replicas.
    pub fn arrow(&mut self, from: Rect, to: Rect, tone: Tone) {
        let (start, end) =
            (from.center_bottom() + vec2(0.0, 3.0), to.left_top() + vec2(-4.0, 0.25 * to.height()));
        let drop = end.y - start.y;
        let left = start.x.min(end.x - 1.5 * drop).max(0.0);
        self.arrow_along(
            [start, pos2(left, start.y + 0.3 * drop), pos2(left, end.y + 0.1 * drop), end],
            tone,
        );
    }

    /// An arrow along a cubic Bézier curve.
    pub fn arrow_along(&mut self, points: [Pos2; 4], tone: Tone) {
        let curve = paint_curve(&self.painter, points, UiColors::of_context(self.painter.ctx()).tone(tone));
        let around = |share| Rect::from_center_size(curve.sample(share), Vec2::splat(12.0));
        self.subjects.extend((0..=24_u8).map(|step| around(f32::from(step) / 24.0)));
    }

    /// Shows a note about `subject` if there is room for it, and returns its place.
    pub fn note(&mut self, SceneNote { note, detail, priority }: &SceneNote, subject: Rect) -> Option<Rect> {
        if self.remaining == 0 && *priority != Priority::Required || !self.free.intersects(subject) {
            return None;
        }
        let (painter, colors) = (self.painter.clone(), UiColors::of_context(self.painter.ctx()));
        let width = (self.free.width() - 32.0).min(300.0);
        // A wide, low scene has room for only one line above the racks.
        let is_flat = self.free.width() >= ROOMY.x && self.free.height() < LOW;
        let heading = if is_flat { note.text.replace('\n', " ") } else { note.text.clone() };
        let title = text_size(painter.ctx(), &heading, strong_font(14.0), width);
        let detail =
            Some(detail).filter(|detail| !detail.is_empty() && (self.free.size() - ROOMY).min_elem() >= 0.0);
        let below = detail
            .map_or(Vec2::ZERO, |detail| text_size(painter.ctx(), detail, FontId::proportional(14.0), width));
        let (votes, needed) = note.votes.unwrap_or_default();
        let ballots = if needed > 0 { needed as f32 * BALLOT + 3.0 } else { 0.0 };
        let size = vec2(ballots + title.x.max(below.x), title.y + below.y) + 2.0 * PADDING;
        let rect = self.place_note(size, subject, note.anchor, *priority)?;

        let ink = if note.tone == Tone::Plain { colors.muted } else { colors.tone(note.tone) };
        let line = leader_line(rect, subject);
        // The line has to show against both the racks and the background.
        painter.line_segment(line, Stroke::new(3.0, colors.backdrop.gamma_multiply(0.7)));
        painter.line_segment(line, Stroke::new(1.2, ink));
        if !subject.is_positive() {
            painter.circle(line[1], 2.5, colors.backdrop, Stroke::new(1.2, ink));
        }
        let ballots = (0..needed).map(|vote| text(if vote < votes { "i.cast" } else { "i" }, ""));
        let words = group("div", [text("b", heading)]).with(detail.map(|detail| text("p", detail)));
        label_scene(
            painter.ctx(),
            rect,
            group("div.scene-note", ballots).with([words]).set("--tone", ink.to_hex()),
        );
        Some(rect)
    }

    fn place_note(&mut self, size: Vec2, subject: Rect, anchor: Anchor, priority: Priority) -> Option<Rect> {
        let labels: Vec<Rect> = self.taken().map(|rect| rect.expand(2.0)).collect();
        let around = Surroundings {
            within: self.free.shrink(4.0).with_max_y(self.free.bottom() - 9.0),
            subjects: &self.subjects,
            scenery: &self.scenery,
            labels: &labels,
        };
        let previous = self.previous.iter().find(|(other, _)| *other == anchor).map(|(_, slot)| *slot);
        let (slot, rect) = match previous.filter(|_| self.holds_places && priority != Priority::Required) {
            Some(slot) => around.keep(size, subject, slot)?,
            None => around.place(size, subject, previous)?,
        };
        let hides_subject = covered(rect, &self.subjects) + covered(rect, &[subject]) > 0.0;
        let is_acceptable = match priority {
            Priority::Required => true,
            Priority::Normal => !hides_subject,
            Priority::Optional => !hides_subject && covered(rect, &self.scenery) < 0.25 * rect.area(),
        };
        is_acceptable.then(|| {
            self.remaining = self.remaining.saturating_sub(1);
            self.labels.push(rect);
            let remember = |slots: &mut Vec<(Anchor, Slot)>| slots.push((anchor, slot));
            self.painter.ctx().data_mut(|data| remember(data.get_temp_mut_or_default(Id::NULL)));
            rect
        })
    }
}

fn paint_curve(painter: &Painter, points: [Pos2; 4], color: Color32) -> CubicBezierShape {
    let (tip, way) = (points[3], (points[3] - points[2]).normalized());
    let shaft = [points[0], points[1], points[2], tip - 8.0 * way];
    let curve =
        CubicBezierShape::from_points_stroke(shaft, false, Color32::TRANSPARENT, Stroke::new(2.4, color));
    painter.add(curve.clone());
    let head = vec![tip, tip - 12.0 * way + 6.0 * way.rot90(), tip - 12.0 * way - 6.0 * way.rot90()];
    painter.add(Shape::convex_polygon(head, color, Stroke::NONE));
    curve
}

#[cfg(test)]
mod tests {
    use switchyard_actions::thing::Thing;
    use switchyard_view::captions::Note;

    use super::*;

    /// Whether each note finds a place, in a scene that `prepare` has filled.
    fn placed(priorities: &[Priority], prepare: fn(&mut Overlay)) -> Vec<bool> {
        let (ctx, mut placed) = (egui::Context::default(), Vec::new());
        ctx.set_fonts(crate::fonts::definitions());
        let output = ctx.run_ui(egui::RawInput::default(), |ui| {
            let mut overlay = Overlay::new(ui.ctx(), Rect::from_x_y_ranges(0.0..=800.0, 0.0..=600.0));
            prepare(&mut overlay);
            let note = Note::new(Anchor::Thing(Thing::Signal), Tone::Plain, "Here");
            let subject = Rect::from_center_size(pos2(400.0, 300.0), Vec2::splat(40.0));
            let notes = priorities.iter().map(|priority| SceneNote::new(note.clone(), *priority));
            placed = notes.map(|note| overlay.note(&note, subject).is_some()).collect();
        });
        output.drop_without_applying_deltas();
        placed
    }

    #[test]
    fn a_fourth_note_is_left_out() {
        assert_eq!(placed(&[Priority::Normal; 4], |_| {}), [true, true, true, false]);
    }

    #[test]
    fn its_priority_decides_what_a_note_may_cover() {
        let all = [Priority::Optional, Priority::Normal, Priority::Required];
        assert_eq!(placed(&all, |overlay| overlay.scenery.push(overlay.free)), [false, true, true]);
        assert_eq!(placed(&all, |overlay| overlay.subjects.push(overlay.free)), [false, false, true]);
        assert_eq!(placed(&all, |overlay| overlay.controls.push(overlay.free)), [false; 3]);
    }
}
