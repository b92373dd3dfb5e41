//! Reports what the camera has zoomed in on. The camera keeps its own pose, since the visitor can move it by hand.

use bevy::prelude::*;
use switchyard_actions::camera::Camera;
use switchyard_cluster3d::camera::{Aiming, FreeRect, Orbit, Projection, free_rect};
use switchyard_cluster3d::shapes::CurrentScene;
use switchyard_controls::location::{Navigate, Zoom};
use switchyard_view::layout::hall::Hall;
use switchyard_view::layout::home::home;
use switchyard_view::scene_state::SceneState;

use crate::app::AppSystems;
use crate::driver::capture::Capture;
use crate::state::page::{Navigator, Page};

/// The camera is in a close-up below this share of the distance at which the whole cluster fits.
const CLOSE_UP: f32 = 0.75;

pub(super) fn plugin(app: &mut App) {
    app.add_systems(
        Update,
        report.in_set(AppSystems::Draw).after(Aiming).run_if(not(resource_exists::<Capture>)),
    );
}

fn report(
    (scene, orbit, free, projection): (Res<CurrentScene>, Res<Orbit>, Res<FreeRect>, Res<Projection>),
    page: Res<Page>,
    mut commands: Commands,
) {
    let zoom = zoom(&orbit, &scene.0, &free, projection.canvas).filter(|_| !page.is_covered());
    if page.open_node().is_none() && zoom != page.zoom() {
        commands.navigate(Navigate::Zoomed(zoom));
    }
}

fn zoom(orbit: &Orbit, scene: &SceneState, free: &FreeRect, canvas: Vec2) -> Option<Zoom> {
    if let Some(thing) = orbit.framed() {
        return Some(Zoom::Thing(thing));
    }
    if orbit.for_link() == Camera::Home
        || orbit.goal.distance > CLOSE_UP * home(scene, free_rect(free, canvas).size(), canvas.y).distance
    {
        return None;
    }
    Some(nearest_pod(scene, orbit.goal.target).map_or(Zoom::Free, Zoom::Pod))
}

fn nearest_pod(scene: &SceneState, target: Vec3) -> Option<u32> {
    let hall = Hall::in_scene(scene).filter(|hall| hall.pod_count() > 1)?;
    let distances = hall.pods().map(|pod| pod.bounds.pose.at.distance(target));
    distances.zip(0..).min_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, index)| index)
}
