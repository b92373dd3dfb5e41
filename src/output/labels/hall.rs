//! Draws the pins and pod buttons of a data hall over the scene.

use std::collections::BTreeMap;

use bevy::ecs::system::SystemParam;
use bevy::prelude::*;
use switchyard_cluster3d::camera::Projection;
use switchyard_cluster3d::shapes::ReducedMotion;
use switchyard_model::NodeId;
use switchyard_panels::{Overlay, PULSE_SECS};
use switchyard_view::embed::Controls;
use switchyard_view::layout::labels::pod_names;
use switchyard_view::layout::pins::pins;
use switchyard_view::scene_state::SceneState;

use crate::state::display::{CurrentSurroundings, Observed, OnPage};
use crate::state::redraw::RedrawState;

/// A smaller scene has no room for the names of the pods.
const SMALLEST: egui::Vec2 = egui::vec2(560.0, 240.0);

#[derive(SystemParam)]
pub(super) struct HallOverlay<'w, 's> {
    time: Res<'w, Time<Real>>,
    observed: Res<'w, Observed>,
    reduced: Res<'w, ReducedMotion>,
    around: Res<'w, CurrentSurroundings>,
    redraw: ResMut<'w, RedrawState>,
    /// When each failed node got its pin.
    pinned_at: Local<'s, BTreeMap<NodeId, f32>>,
}

impl HallOverlay<'_, '_> {
    /// Returns the text and place of each pin and button. Pins leave room for this many `notes` of the caption.
    pub(super) fn draw(
        &mut self,
        overlay: &mut Overlay,
        free: egui::Rect,
        scene: &SceneState,
        projection: &Projection,
        notes: usize,
    ) -> Vec<(String, egui::Rect)> {
        let (now, before) = (self.time.elapsed_secs(), std::mem::take(&mut *self.pinned_at));
        let (pins, mut painted) = (pins(scene, projection, &self.observed.scene.numbered_nodes), Vec::new());
        overlay
            .subjects
            .extend(pins.iter().map(|pin| egui::Rect::from_pos(egui::pos2(pin.at.x, pin.at.y)).expand(5.0)));
        for pin in pins {
            let times = pin.nodes.iter().map(|node| (*node, before.get(node).copied().unwrap_or(now)));
            let age = if self.reduced.0 {
                PULSE_SECS
            } else {
                times.clone().map(|(_, at)| now - at).fold(f32::MAX, f32::min)
            };
            self.pinned_at.extend(times);
            if age < PULSE_SECS {
                self.redraw.wake();
            }
            painted.extend(overlay.pin(&pin, age, notes.min(2)));
        }
        let is_close_up = scene.hardware.open.is_some() || scene.hardware.network.is_some();
        if free.width() >= SMALLEST.x
            && free.height() >= SMALLEST.y
            && !is_close_up
            && self.around.0.controls != Controls::None
        {
            for (pod, (name, corner)) in (0..).zip(pod_names(scene)) {
                let Some(corner) = projection.on_page(corner) else { continue };
                let place = overlay.pod_button(pod, &name, corner);
                painted.extend(place.map(|rect| (name, rect)));
            }
        }
        painted
    }
}
