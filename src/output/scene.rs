//! Adds the scene's plugins to the page, tells them about playback, and outlines what the caption is about.

use bevy::prelude::*;
use switchyard_actions::thing::Thing;
use switchyard_cluster3d::cues::Cues;
use switchyard_cluster3d::layout::face::RELIEF;
use switchyard_cluster3d::layout::pick::Bounds;
use switchyard_cluster3d::palette::MaterialId;
use switchyard_cluster3d::shapes;
use switchyard_cluster3d::shapes::{
    Animating, CachedZone, CurrentScene, Drawing, Outline, StallWave, outlines, show_outlines,
};
use switchyard_view::captions::{Caption, Topic, subject_bounds};

use crate::app::AppSystems;
use crate::driver::Simulation;
use crate::driver::capture::Capture;
use crate::state::redraw::RedrawState;
use crate::views::captions::{Captions, Jumping};

pub(crate) fn plugin(app: &mut App) {
    app.add_plugins(shapes::plugin).insert_resource(Subjects::default());
    app.configure_sets(Update, Drawing.in_set(AppSystems::UpdateViews));
    app.configure_sets(Update, Animating.run_if(may_move));
    app.add_systems(Update, shapes::draw_chain.in_set(Drawing).run_if(resource_changed::<CurrentScene>));
    app.add_systems(Update, follow_playback.in_set(AppSystems::UpdateViews).before(Drawing));
    app.add_systems(Update, (outline_subjects, outline_borrowed).in_set(AppSystems::Draw));
}

fn may_move(scene: Res<CurrentScene>, redraw: Res<RedrawState>, capture: Option<Res<Capture>>) -> bool {
    scene.is_changed() || !redraw.is_settled || capture.is_some()
}

fn follow_playback(
    (simulation, jumping, wave): (Res<Simulation>, Res<Jumping>, Res<StallWave>),
    (mut cues, mut redraw): (ResMut<Cues>, ResMut<RedrawState>),
) {
    let pace = simulation.playback.is_playing().then_some(simulation.playback.pace());
    *cues = Cues { run: simulation.run_id, pace, is_jumping: jumping.0, ..*cues };
    if wave.is_changed() {
        redraw.wake();
    }
}

/// The boxes around what the caption is about.
#[derive(Resource, Default)]
pub(crate) struct Subjects(pub(crate) Vec<Bounds>);

/// Frames the nodes that a lab, a slide or a tour points at. In other captions, the nodes' own states do that.
fn outline_subjects(
    (scene, captions): (Res<CurrentScene>, Res<Captions>),
    mut things: Local<Vec<Thing>>,
    mut subjects: ResMut<Subjects>,
    mut zone: CachedZone<Vec<Outline>>,
) {
    let Caption { topic, focus, .. } = captions.shown();
    if *things == focus.subjects && !scene.is_changed() {
        return;
    }
    things.clone_from(&focus.subjects);
    subjects.0 = subject_bounds(&scene.0, &things);
    let is_framed =
        (topic.is_requested() || *topic == Topic::Restarted) && !focus.shows_gap && scene.0.stalls.is_empty();
    let faces = subjects.0.iter().filter(|bounds| is_framed && bounds.size.z <= RELIEF);
    show_outlines(&mut zone, faces.map(|bounds| (bounds.pose, bounds.size)).collect(), MaterialId::Lamp);
}

fn outline_borrowed(
    (scene, captions): (Res<CurrentScene>, Res<Captions>),
    mut gpus: Local<Vec<Thing>>,
    mut zone: CachedZone<Vec<Outline>>,
) {
    let wanted = &captions.shown().focus.outlined;
    if *gpus != *wanted || scene.is_changed() {
        gpus.clone_from(wanted);
        show_outlines(
            &mut zone,
            gpus.iter().flat_map(|gpu| outlines(&scene.0, *gpu)).collect(),
            MaterialId::Warn,
        );
    }
}
