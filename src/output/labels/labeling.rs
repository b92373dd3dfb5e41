//! Finds the subjects of the labels on the page, hands them to the overlay, and records what it drew.

use bevy::math::Vec3;
use switchyard_actions::thing::Thing;
use switchyard_actions::wires::Wire;
use switchyard_cluster3d::camera::Projection;
use switchyard_panels::{Overlay, ScreenLabel};
use switchyard_view::captions::{Anchor, Tone, anchor_bounds, scenery_bounds};
use switchyard_view::layout::labels::{Label, pile_label};
use switchyard_view::layout::links;
use switchyard_view::layout::pick::Bounds;
use switchyard_view::layout::wires::is_on_floor;
use switchyard_view::scene_notes::SceneNote;
use switchyard_view::scene_state::SceneState;

use super::steady::Steady;
use crate::state::display::OnPage;

/// Texts with their places on the page.
pub(super) type Placed = Vec<(String, egui::Rect)>;

pub(super) struct Labeling<'a> {
    pub(super) overlay: Overlay,
    pub(super) scene: &'a SceneState,
    pub(super) projection: &'a Projection,
    pub(super) steady: &'a mut Steady,
}

impl Labeling<'_> {
    pub(super) fn find(&self, anchor: Anchor) -> Option<egui::Rect> {
        on_screen(&anchor_bounds(self.scene, anchor)?, self.projection)
    }

    pub(super) fn shows(&self, at: Vec3) -> bool {
        self.projection.on_page(at).is_some_and(|at| self.overlay.shows(at))
    }

    pub(super) fn arrow(&mut self, from: Thing, to: Thing, tone: Tone) -> Option<()> {
        let (Thing::Replica(from), Thing::Replica(to)) = (from, to) else {
            self.overlay.arrow(self.find(Anchor::Thing(from))?, self.find(Anchor::Thing(to))?, tone);
            return Some(());
        };
        // Only the close-up has room for the arrows between replicas.
        if is_on_floor(self.scene) || self.scene.network.is_cut(Wire::Link(from, to)) {
            return None;
        }
        let [a, b, c, d] = links::curve(self.scene, self.scene.replica(from)?, self.scene.replica(to)?)
            .map(|point| self.projection.on_page(point));
        self.overlay.arrow_along([a?, b?, c?, d?], tone);
        Some(())
    }

    pub(super) fn project(&self, boxes: &[Bounds]) -> Vec<egui::Rect> {
        boxes.iter().filter_map(|bounds| on_screen(bounds, self.projection)).collect()
    }

    /// Keeps all later labels off these boxes.
    pub(super) fn protect(&mut self, boxes: &[Bounds]) {
        let rects = self.project(boxes);
        self.overlay.subjects.extend(rects);
    }

    pub(super) fn notes(&mut self, notes: &[SceneNote]) -> Placed {
        let find = |note: &SceneNote| {
            let mut note = note.clone();
            note.note.anchor = self.steady.anchor(&note.note);
            let subject = self.find(note.note.anchor)?;
            // A tally has to follow the candidate that is ahead.
            let is_allowed = note.note.votes.is_some()
                || self.steady.allows(&note.note.text, Some(note.note.anchor), subject.center());
            is_allowed.then_some((note, subject))
        };
        let found: Vec<_> = notes.iter().filter_map(find).collect();
        if !found.is_empty() && self.overlay.scenery.is_empty() {
            self.overlay.scenery = self.project(&scenery_bounds(self.scene));
        }
        self.overlay.subjects.extend(found.iter().map(|(_, subject)| subject.expand(2.0)));
        let place = |(note, subject): (SceneNote, egui::Rect)| {
            let rect = self.overlay.note(&note, subject)?;
            self.steady.record(&note.note.text, Some(note.note.anchor), subject.center());
            Some((note.note.text, rect))
        };
        found.into_iter().filter_map(place).collect()
    }

    fn on_screen(&self, label: &Label) -> Option<ScreenLabel> {
        let at = self.projection.on_page(label.at)?;
        let target = label.until.and_then(|until| self.projection.on_page(until));
        let room = target.map_or(f32::INFINITY, |until| at.distance(until));
        Some(ScreenLabel { at, words: label.text.clone(), kind: label.kind, room, target })
    }

    /// Says how many jobs are in the pile.
    pub(super) fn pile(&mut self) -> Placed {
        self.marks(Vec::from_iter(pile_label(self.scene)))
    }

    /// Shows labels that are part of the picture, so that they come and go with what they name.
    pub(super) fn marks(&mut self, labels: Vec<Label>) -> Placed {
        let labels = labels.into_iter().filter(|label| self.shows(label.at));
        let labels: Vec<_> = labels.filter_map(|label| self.on_screen(&label)).collect();
        self.overlay.names(&labels, self.scene.palette)
    }

    pub(super) fn names(&mut self, labels: &[Label]) -> Placed {
        let mut labels: Vec<_> = labels.iter().filter_map(|label| self.on_screen(label)).collect();
        labels.retain(|label| self.steady.allows(&label.words, None, label.at));
        let placed = self.overlay.names(&labels, self.scene.palette);
        for (text, rect) in &placed {
            self.steady.record(text, None, rect.center());
        }
        placed
    }
}

/// The rectangle around a box, as the camera sees it.
pub(super) fn on_screen(bounds: &Bounds, projection: &Projection) -> Option<egui::Rect> {
    let points: Option<Vec<egui::Pos2>> =
        bounds.corners().into_iter().map(|corner| projection.on_page(corner)).collect();
    Some(egui::Rect::from_points(&points?))
}
