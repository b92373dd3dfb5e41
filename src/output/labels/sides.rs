//! The labels over two clusters: the marked job on each, added nodes, and a scheduler without backfill.

use bevy::prelude::*;
use switchyard_cluster3d::camera::Projection;
use switchyard_panels::Overlay;
use switchyard_view::captions::{Anchor, Note, inscribed_bounds, scenery_bounds};
use switchyard_view::layout::inscriptions::inscriptions;
use switchyard_view::scene_notes::{Priority, SceneNote};
use switchyard_view::scene_state::SceneState;
use switchyard_view::scenes::side_by_side::{added_note, job_note, order_note};

use super::labeling::{Labeling, Placed};
use super::steady::Steady;
use crate::driver::Simulation;
use crate::features::split::Split;

/// A smaller cluster has no room for a label that the visitor didn't ask for.
const ROOMY: egui::Vec2 = egui::vec2(400.0, 220.0);

/// Returns the notes, or `None` unless both clusters are shown. `has_reason` adds why the marked job is pending.
pub(super) fn draw(
    ctx: &egui::Context,
    (split, steady): (&Split, &mut Steady),
    (simulation, scene, projection): (&Simulation, &SceneState, &Projection),
    (has_notes, has_reason): (bool, bool),
) -> Option<Placed> {
    let ([main, other], second, twin) = (split.panes?, split.second.as_ref()?, simulation.twin()?);
    let mut labeling =
        Labeling { overlay: Overlay::new(ctx, main.scene.union(other.scene)), scene, projection, steady };
    let mut placed = Vec::new();
    let (own, twins) = (simulation.world(), twin.time().world());
    for (room, [world, beside], scene, projection) in [
        (main.scene, [own, twins], scene, projection),
        (other.scene, [twins, own], second.scene(), second.projection()),
    ] {
        (labeling.scene, labeling.projection) = (scene, projection);
        labeling.overlay.move_to(room);
        labeling.overlay.inscriptions(&inscriptions(scene, projection));
        labeling.pile();
        let note = match scene.staging.pinned_job {
            _ if !has_notes => None,
            Some(job) => Some((job_note(world, job, has_reason), Priority::Required)),
            None if let Some(note) = added_note(world, beside) => Some((note, Priority::Required)),
            None if twin.is_baseline() || (room.size() - ROOMY).min_elem() < 0.0 => None,
            None => order_note(world).map(|note| (note, Priority::Normal)),
        };
        if let Some((note, priority)) = note
            && let Some(subject) = labeling.find(note.anchor)
        {
            labeling.protect(&inscribed_bounds(scene));
            labeling.overlay.subjects.push(subject);
            labeling.overlay.scenery = labeling.project(&scenery_bounds(scene));
            // The overlay remembers a label's place by its anchor, so the two sides need different ones.
            let anchor = Anchor::Point(Vec3::new(room.left(), room.top(), 0.0));
            let note = SceneNote::new(Note { anchor, ..note }, priority);
            placed.extend(labeling.overlay.note(&note, subject).map(|rect| (note.note.text, rect)));
        }
    }
    Some(placed)
}
