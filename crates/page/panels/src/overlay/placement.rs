//! Finds a place for a label: near its subject, and on empty floor or background where there is any.

use egui::{Pos2, Rect, Vec2, vec2};

/// The gap between a label and what it names.
const GAP: f32 = 7.0;
/// The extra distances from its subject at which a label is tried.
const DISTANCES: [f32; 12] = [0.0, 12.0, 24.0, 40.0, 56.0, 76.0, 96.0, 120.0, 145.0, 170.0, 200.0, 240.0];
const DIRECTIONS: [Vec2; 8] = [
    vec2(0.0, -1.0),
    vec2(-1.0, 0.0),
    vec2(1.0, 0.0),
    vec2(0.0, 1.0),
    vec2(-1.0, -1.0),
    vec2(1.0, -1.0),
    vec2(-1.0, 1.0),
    vec2(1.0, 1.0),
];

// The cost of covering one square pixel of a subject. Costs are in square pixels of hidden scenery.
const PER_SUBJECT_PIXEL: f32 = 40.0;
/// Any place that leaves the subjects visible is better than one that doesn't.
const FOR_HIDING_SUBJECT: f32 = 100_000.0;
const PER_LINE_PIXEL: f32 = 12.0;
/// In a scene lower than this, a line of the same length crosses more, so it costs more.
const HIGH: f32 = 560.0;
/// The cost of a leader line that crosses another subject, and so could be read as pointing at it.
const PER_CROSSING: f32 = 1_500.0;
/// The cost of a diagonal position. A label that lines up with its subject is easier to match with it.
const FOR_DIAGONAL: f32 = 350.0;
/// The cost of moving a label. A label stays where it is unless another place is clearly better, so it doesn't flicker while the
/// scene moves.
const FOR_MOVING: f32 = 300.0;

/// One of the places around a subject. It follows the subject when that moves.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Slot {
    direction: Vec2,
    distance: f32,
}

impl Slot {
    fn rect(self, size: Vec2, subject: Rect, within: Rect) -> Rect {
        let away = (GAP + self.distance) * self.direction.normalized();
        let center = subject.center() + self.direction * (subject.size() + size) / 2.0 + away;
        let rect = Rect::from_center_size(center, size);
        rect.translate((within.min - rect.min).max(Vec2::ZERO) + (within.max - rect.max).min(Vec2::ZERO))
    }
}

/// What a label has to keep clear of.
pub(crate) struct Surroundings<'a> {
    pub within: Rect,
    /// What the caption points at, and its arrows.
    pub subjects: &'a [Rect],
    /// Racks, replicas and jobs, which a label may cover if there is no empty place nearby.
    pub scenery: &'a [Rect],
    /// The labels that are already placed. They are never covered.
    pub labels: &'a [Rect],
}

impl Surroundings<'_> {
    /// The label's place in this `slot`, unless another label has taken it.
    pub(super) fn keep(&self, size: Vec2, subject: Rect, slot: Slot) -> Option<(Slot, Rect)> {
        let rect = slot.rect(size, subject, self.within);
        self.labels.iter().all(|label| !label.intersects(rect)).then_some((slot, rect))
    }

    /// `previous` is where the label was in the last frame.
    pub(crate) fn place(&self, size: Vec2, subject: Rect, previous: Option<Slot>) -> Option<(Slot, Rect)> {
        let reach = subject.expand2(size + Vec2::splat(GAP + DISTANCES[DISTANCES.len() - 1]));
        let scenery: Vec<Rect> = self.scenery.iter().copied().filter(|rect| rect.intersects(reach)).collect();
        let per_line_pixel = PER_LINE_PIXEL * (HIGH / self.within.height()).clamp(1.0, 2.0);
        let mut best: Option<(f32, Slot, Rect)> = None;
        for slot in DISTANCES
            .into_iter()
            .flat_map(|distance| DIRECTIONS.map(|direction| Slot { direction, distance }))
        {
            let rect = slot.rect(size, subject, self.within);
            let [from, to] = leader_line(rect, subject);
            let moving = if previous == Some(slot) { 0.0 } else { FOR_MOVING };
            let diagonal = if slot.direction.abs().min_elem() > 0.0 { FOR_DIAGONAL } else { 0.0 };
            let least = per_line_pixel * from.distance(to) + moving + diagonal;
            if best.is_some_and(|(cost, ..)| cost <= least)
                || self.labels.iter().any(|label| label.intersects(rect))
            {
                continue;
            }
            let others =
                self.subjects.iter().chain(self.labels).filter(|other| !other.contains(subject.center()));
            let crossings = others.filter(|other| crosses([from, to], **other)).count();
            let hidden = covered(rect, self.subjects) + covered(rect, &[subject]);
            let cost = least
                + if hidden > 0.0 { FOR_HIDING_SUBJECT + PER_SUBJECT_PIXEL * hidden } else { 0.0 }
                + PER_CROSSING * crossings as f32
                + covered(rect, &scenery).min(rect.area());
            if best.is_none_or(|(lowest, ..)| cost < lowest) {
                best = Some((cost, slot, rect));
            }
        }
        best.map(|(_, slot, rect)| (slot, rect))
    }
}

/// The line from a label to its subject.
pub(crate) fn leader_line(label: Rect, subject: Rect) -> [Pos2; 2] {
    let from = label.clamp(subject.center());
    [from, subject.clamp(from)]
}

/// The area of `things` that a label hides.
pub(super) fn covered(label: Rect, things: &[Rect]) -> f32 {
    things
        .iter()
        .map(|thing| thing.intersect(label))
        .filter(Rect::is_positive)
        .map(|overlap| overlap.area())
        .sum()
}

fn crosses([from, to]: [Pos2; 2], rect: Rect) -> bool {
    Rect::from_two_pos(from, to).intersects(rect)
        && (1..16_u8).any(|step| rect.contains(from.lerp(to, f32::from(step) / 16.0)))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    const LABEL: Vec2 = vec2(140.0, 24.0);
    const WINDOW: Rect = Rect::from_min_max(Pos2::ZERO, Pos2::new(1_000.0, 600.0));
    const RACKS: Rect = Rect::from_min_max(Pos2::new(200.0, 200.0), Pos2::new(800.0, 380.0));
    /// The second node from the top of a rack in the middle.
    const NODE: Rect = Rect::from_min_max(Pos2::new(470.0, 250.0), Pos2::new(530.0, 280.0));

    fn place(scenery: &[Rect], labels: &[Rect], previous: Option<Slot>) -> (Slot, Rect) {
        Surroundings { within: WINDOW, subjects: &[], scenery, labels }.place(LABEL, NODE, previous).unwrap()
    }

    #[test]
    fn a_label_moves_above_the_racks_instead_of_covering_them() {
        let (_, label) = place(&[RACKS], &[], None);
        assert!(label.bottom() <= RACKS.top() && label.bottom() > RACKS.top() - 24.0, "{label:?}");
        assert_eq!(leader_line(label, NODE)[1], NODE.center_top());
    }

    #[test]
    fn a_label_stays_next_to_its_subject_if_there_is_no_empty_place() {
        let (_, label) = place(&[WINDOW, WINDOW], &[], None);
        assert_eq!(label.center_bottom(), NODE.center_top() - vec2(0.0, GAP));
    }

    #[test]
    fn a_label_keeps_its_place_when_an_equally_good_one_becomes_free() {
        let (_, above) = place(&[], &[], None);
        let (slot, beside) = place(&[], &[above], None);
        assert!(!beside.intersects(above));
        assert_eq!(place(&[], &[], Some(slot)).1, beside);
    }
}
