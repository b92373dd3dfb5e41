//! Where an incident's pins and the name of its subject are on the canvas.

use glam::{Vec2, Vec3, vec3};
use switchyard_actions::thing::Thing;
use switchyard_lessons::incident::InvestigationView;

use crate::layout::parts::{boxes_of, rack_bounds};
use crate::layout::pick::Bounds;
use crate::layout::projection::Projection;
use crate::layout::racks::placed_racks;
use crate::scene_state::{Health, SceneState};

/// Where an incident's pins and label are on the canvas. Positions are in logical pixels.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct CluePlaces {
    /// The position of each clue's pin, if it is shown.
    pub pins: Vec<Option<Vec2>>,
    /// The subject's name and state, and its top.
    pub label: Option<(String, Vec2)>,
}

impl CluePlaces {
    pub fn of(view: &InvestigationView, scene: &SceneState, projection: &Projection) -> Self {
        // A chain has its own labels and status signs, which pins would cover.
        if scene.staging.chain.is_some() {
            return CluePlaces::default();
        }
        let point = |bounds: &Bounds, share: Vec3| projection.point(bounds.pose.world(bounds.size * share));
        let pin = |thing: Option<Thing>| match (thing, thing.and_then(|thing| boxes_of(scene, thing).pop())) {
            // A node's own pins stay clear of its GPUs.
            (Some(Thing::Node(_)), Some(bounds)) => point(&bounds, vec3(-0.47, 0.1, 0.5)),
            (_, Some(bounds)) => point(&bounds, vec3(0.0, 0.5, 0.5)),
            // A pin on the whole cluster is above the racks, and is left out of close-ups.
            _ if view.subject.as_ref().is_some_and(|subject| Some(subject.0) != thing) => None,
            _ => point(&rack_bounds(placed_racks(scene).get(scene.racks.len() / 2)?), vec3(-0.5, 1.0, 0.5)),
        };
        let label = view.subject.as_ref().and_then(|(thing, name)| {
            let tops: Vec<_> =
                boxes_of(scene, *thing).iter().filter_map(|bounds| point(bounds, Vec3::Y)).collect();
            let y = tops.iter().map(|top| top.y).reduce(f32::min)?;
            let x = tops.iter().map(|top| top.x).sum::<f32>() / tops.len() as f32;
            Some((format!("{name}{}", state(scene, *thing)), Vec2::new(x, y)))
        });
        CluePlaces { pins: view.notebook.clues.iter().map(|clue| pin(clue.thing)).collect(), label }
    }
}

/// The state of `thing` in words. It reveals only what the scene already shows.
fn state(scene: &SceneState, thing: Thing) -> &'static str {
    let place = thing.node().and_then(|node| scene.find_node(node));
    match place.map(|(rack, place)| scene.racks[rack].nodes[place].health) {
        None | Some(Health::Up) => "",
        Some(Health::Draining) => " is draining",
        Some(Health::Drained) => " is drained",
        Some(Health::Suspect | Health::Fenced) => " isn't responding",
        Some(Health::Down) => " is down",
    }
}
