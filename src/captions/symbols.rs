//! Paints the name of a symbol that is new to the visitor.

use switchyard_panels::paint_callouts;
use switchyard_view::captions::scenery_bounds;
use switchyard_view::layout::symbols::SymbolNames;
use switchyard_view::scene_state::SceneState;

use super::draw::on_screen;
use crate::camera::{OnPage, Sight};

/// A longer gap between two passes means that the names weren't on the screen, in seconds.
const LONGEST_PASS: f32 = 0.5;
/// Farther above or below its symbol, a name would seem to belong to something else. In logical pixels.
const REACH: f32 = 66.0;

#[derive(Default)]
pub(super) struct SymbolOverlay {
    names: SymbolNames,
    painted_at: f32,
    was_shown: bool,
}

impl SymbolOverlay {
    /// A name stays for as long as the run is paused.
    pub(super) fn advance(&mut self, now: f32, is_playing: bool) {
        let secs = (now - std::mem::replace(&mut self.painted_at, now)).min(LONGEST_PASS);
        if is_playing {
            self.names.advance(secs, self.was_shown);
        }
    }

    /// Paints the name clear of the labels that are `taken`, and returns its text and place.
    pub(super) fn paint(
        &mut self,
        (painter, free): (&egui::Painter, egui::Rect),
        (scene, sight): (&SceneState, &Sight),
        taken: &[egui::Rect],
        is_busy: bool,
    ) -> Option<(String, egui::Rect)> {
        self.was_shown = false;
        let is_visible = |at| sight.on_page(at).is_some_and(|at| free.shrink(8.0).contains(at));
        let callout = self.names.callout(scene, is_busy, &is_visible)?;
        let scenery: Vec<_> =
            scenery_bounds(scene).iter().filter_map(|bounds| on_screen(bounds, sight)).collect();
        let mut labels = taken.iter().map(|rect| (String::new(), *rect)).collect();
        let at = sight.on_page(callout.at)?;
        let nearby = free.intersect(egui::Rect::from_x_y_ranges(free.x_range(), at.y - REACH..=at.y + REACH));
        paint_callouts(painter, (nearby, &scenery), &[(at, callout)], &mut labels);
        self.was_shown = labels.len() > taken.len();
        labels.pop().filter(|_| self.was_shown)
    }
}
