//! Keeps the breadcrumb up to date, and carries out the intents that lead from one place to another.

use bevy::prelude::*;
use switchyard_actions::camera::Camera;
use switchyard_actions::intent::Intent;
use switchyard_actions::scenes::Scene;
use switchyard_scene::camera::free_rect;
use switchyard_view::breadcrumb::{Breadcrumb, Zoom};
use switchyard_view::layout::hall::Hall;
use switchyard_view::layout::home::home;
use switchyard_view::layout::labels::pod_names;
use switchyard_view::scene_state::SceneState;

use crate::app::AppSystems;
use crate::driver::Simulation;
use crate::features::export::Capture;
use crate::features::labs::Labs;
use crate::output::camera::{Aiming, FreeRect, Orbit, Projection};
use crate::output::panels::Page;
use crate::output::scene::{CurrentScene, Selected};
use crate::views::page::Shown;

/// The camera is in a close-up below this share of the distance at which the whole cluster fits.
const CLOSE_UP: f32 = 0.75;

#[derive(Resource, Default)]
pub(crate) struct Location(pub(crate) Breadcrumb);

pub(crate) fn plugin(app: &mut App) {
    app.insert_resource(Location::default());
    app.add_systems(
        Update,
        locate.in_set(AppSystems::Draw).after(Aiming).run_if(not(resource_exists::<Capture>)),
    );
}

fn locate(
    (simulation, page, labs, selected): (Res<Simulation>, Res<Page>, Res<Labs>, Res<Selected>),
    (scene, orbit, free, projection): (Res<CurrentScene>, Res<Orbit>, Res<FreeRect>, Res<Projection>),
    (mut location, mut shown): (ResMut<Location>, ResMut<Shown>),
) {
    let (lab, has_cluster) = (labs.title(), !simulation.is_covered());
    let name = lab
        .as_deref()
        .or(page.0.scene(simulation.scene().map(|scene| scene.id)).map(Scene::title))
        .unwrap_or("Your cluster");
    let zoom = zoom(&orbit, &scene.0, &free, projection.canvas).filter(|_| has_cluster);
    location.0 = Breadcrumb::of(name, simulation.world(), &page.0, selected.thing(), zoom);
    if let Some(view) = &mut shown.page {
        view.breadcrumb.clone_from(&location.0);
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
    Some(nearest_pod(scene, orbit.goal.target).unwrap_or(Zoom::Free))
}

fn nearest_pod(scene: &SceneState, target: Vec3) -> Option<Zoom> {
    let hall = Hall::in_scene(scene).filter(|hall| hall.pod_count() > 1)?;
    let distances = hall.pods().map(|pod| pod.bounds.pose.at.distance(target));
    let (_, (index, (name, _))) =
        distances.zip((0..).zip(pod_names(scene))).min_by(|a, b| a.0.total_cmp(&b.0))?;
    Some(Zoom::Pod { index, name })
}

/// The steps that lead to the first scene from wherever the visitor is.
pub(crate) fn way_home(world: &World) -> Vec<Intent> {
    let page = &world.resource::<Page>().0;
    let is_home = world.resource::<Labs>().title().is_none()
        && world.resource::<Simulation>().scene().is_some_and(|scene| scene.id == Scene::HOME);
    let mut steps = Vec::from_iter(page.workspace().map(|(_, close)| close));
    steps.extend(page.projector.then_some(Intent::ToggleProjector));
    if is_home {
        steps.extend([
            Intent::ShowPage(None),
            Intent::TakePen(None),
            Intent::CloseDetails,
            Intent::Select(None),
            Intent::Home,
        ]);
    } else {
        steps.push(Intent::OpenScene(Scene::HOME));
    }
    steps
}
