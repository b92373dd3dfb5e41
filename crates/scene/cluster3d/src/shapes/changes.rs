//! With reduced motion, briefly outlines changed objects instead of animating them.

use bevy::prelude::*;
use switchyard_actions::thing::Thing;
use switchyard_model::{NodeId, ReplicaId};

use super::draw_list::CachedZone;
use super::selection::{Outline, outlines, show_outlines};
use super::{Animating, CurrentScene, ReducedMotion};
use crate::palette::MaterialId;
use crate::scene_state::{Animation, Health, Role, SceneState};

/// How long an outline is shown, in seconds.
const WORN: f32 = 1.2;
/// Maximum number of outlines, to avoid flicker.
const MOST: usize = 24;

pub(super) fn plugin(app: &mut App) {
    app.add_systems(Update, draw.in_set(Animating).run_if(|reduced: Res<ReducedMotion>| reduced.0));
}

#[derive(Default)]
struct View {
    before: Option<States>,
    /// Recently changed objects, and when each outline expires.
    fresh: Vec<(Thing, f32)>,
}

fn draw(
    scene: Res<CurrentScene>,
    time: Res<Time<Real>>,
    mut zone: CachedZone<Vec<Outline>>,
    mut view: Local<View>,
) {
    let now = time.elapsed_secs();
    let View { before, fresh } = &mut *view;
    fresh.retain(|(_, until)| now < *until);
    if scene.is_changed() {
        let states = states(&scene.0);
        let changed = before.iter().flat_map(|before| changed(before, &states));
        for thing in changed.chain(started(&scene.0)) {
            fresh.retain(|(other, _)| *other != thing);
            if fresh.len() < MOST {
                fresh.push((thing, now + WORN));
            }
        }
        *before = Some(states);
    }
    let worn: Vec<Outline> = fresh.iter().flat_map(|(thing, _)| outlines(&scene.0, *thing)).collect();
    show_outlines(&mut zone, worn, MaterialId::Traffic);
}

/// Each replica's role and each node's health.
type States = (Vec<(ReplicaId, Role)>, Vec<(NodeId, Health)>);

fn states(scene: &SceneState) -> States {
    let nodes = scene.racks.iter().flat_map(|rack| &rack.nodes);
    (
        scene.replicas.iter().map(|replica| (replica.id, replica.role)).collect(),
        nodes.map(|node| (node.id, node.health)).collect(),
    )
}

/// The replicas and nodes whose state changed.
fn changed<'a>(before: &'a States, now: &'a States) -> impl Iterator<Item = Thing> + 'a {
    let replicas = before.0.iter().zip(&now.0).filter(|(old, new)| old != new);
    let nodes = before.1.iter().zip(&now.1).filter(|(old, new)| old != new);
    replicas.map(|(_, new)| Thing::Replica(new.0)).chain(nodes.map(|(_, new)| Thing::Node(new.0)))
}

/// Jobs that have started since the last scene state.
fn started(scene: &SceneState) -> impl Iterator<Item = Thing> + '_ {
    scene.animations.iter().filter_map(|animation| match animation {
        Animation::Started { job, .. } => Some(Thing::Job(*job)),
        Animation::Lost(_) | Animation::Sent(_) => None,
    })
}
