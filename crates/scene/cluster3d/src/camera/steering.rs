//! Sends the camera to what the caption, a link or an intent is about.

use bevy::prelude::*;
use switchyard_actions::camera::{Camera, DISTANCE, View};
use switchyard_actions::thing::Thing;
use switchyard_model::NodeId;

use super::orbit::{Orbit, advance};
use super::{Aiming, FreeRect, LookAt, Projection};
use crate::cues::Cues;
use crate::hero::Hero;
use crate::layout::hall::{camera_reach, rack_scale};
use crate::layout::pick::view_of;
use crate::layout::racks::FloorPlan;
use crate::layout::{home, legacy_camera, projection};
use crate::render::Picture;
use crate::scene_state::SceneState;
use crate::shapes::CurrentScene;
use crate::staging::Shot;
use crate::staging::Staging;

/// A link's camera distance assumes at least this aspect ratio.
const LINK_ASPECT: f32 = 4.0 / 3.0;
/// The open node closes when the visitor zooms out to this many times the distance of its own view.
const CLOSING_DISTANCE: f32 = 2.5;

pub fn plugin(app: &mut App) {
    let orbit = Orbit::default();
    app.insert_resource(Projection(projection::Projection::new(&orbit.now, Vec2::ONE, Vec2::ZERO)));
    app.insert_resource(orbit).insert_resource(FreeRect::default()).add_message::<LookAt>();
    app.add_systems(Update, (steer, advance, aim).chain().in_set(Aiming));
}

/// What the automatic view was computed for.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) struct Fitted {
    free: Vec2,
    canvas: Vec2,
    plan: FloorPlan,
    /// The numbers of replicas, replicas in the minority, and services.
    counts: [usize; 3],
    staging: Staging,
    pub(super) shot: Shot,
}

impl Fitted {
    fn new(scene: &SceneState, caption: Shot, free: Vec2, canvas: Vec2) -> Self {
        let shot = match (scene.hardware.open_node(), &scene.hardware.network) {
            (Some(node), _) => Shot::Node(node),
            (None, Some(network)) => Shot::Network(network.job),
            (None, None) => caption,
        };
        let minority = scene.replicas.iter().filter(|replica| replica.is_in_minority).count();
        Fitted {
            free,
            canvas,
            plan: FloorPlan::of(scene),
            counts: [scene.replicas.len(), minority, scene.services.len()],
            staging: scene.staging,
            shot,
        }
    }

    fn view(&self, scene: &SceneState, framed: Option<Thing>) -> View {
        let view = home::of_shot(scene, self.shot, self.free, self.canvas.y);
        framed
            .and_then(|thing| view_of(scene, thing))
            .map_or(view, |bounds| home::frame(&bounds, &view, self.free, self.canvas.y))
    }
}

/// The part of the canvas that no panel covers.
pub fn free_rect(free: &FreeRect, canvas: Vec2) -> Rect {
    let whole = Rect::from_corners(Vec2::ZERO, canvas);
    // Use the whole canvas if panels cover nearly all of it.
    free.0
        .map(|rect| rect.intersect(whole))
        .filter(|rect| rect.width() >= 40.0 && rect.height() >= 40.0)
        .unwrap_or(whole)
}

fn steer(
    orbit: ResMut<Orbit>,
    mut requests: MessageReader<LookAt>,
    (scene, cues, free): (Res<CurrentScene>, Res<Cues>, Res<FreeRect>),
    (mut was_open, mut is_zooming_out): (Local<Option<NodeId>>, Local<bool>),
) {
    let (orbit, scene, canvas) = (orbit.into_inner(), &scene.0, cues.canvas);
    let fitted = Fitted::new(scene, cues.shot, free_rect(&free, canvas).size(), canvas);
    orbit.nearest = DISTANCE.0 * rack_scale(scene.floor_size());
    // The initial link may open before the canvas is sized.
    let link_scale = (LINK_ASPECT * canvas.y / canvas.x.max(1.0)).clamp(1.0, 4.0);
    let change = link_scale / std::mem::replace(&mut orbit.link_scale, link_scale);
    if !orbit.is_automatic && (change - 1.0).abs() > f32::EPSILON {
        orbit.goal.distance = (orbit.goal.distance * change).clamp(orbit.nearest, DISTANCE.1);
    }

    // Opening or closing a node takes the camera along, unless it was the visitor's zoom that closed it.
    let open = scene.hardware.open_node();
    orbit.has_left_node = false;
    if std::mem::replace(&mut *was_open, open) != open && !std::mem::take(&mut *is_zooming_out) {
        (orbit.is_automatic, orbit.linked) = (true, None);
        orbit.framed = orbit.framed.filter(|_| open.is_none());
    } else if open.is_some()
        && !orbit.is_automatic
        && orbit.linked.is_none()
        && orbit.goal.distance > CLOSING_DISTANCE * fitted.view(scene, None).distance
    {
        orbit.has_left_node = true;
        *is_zooming_out = true;
    }

    orbit.follow_plan(FloorPlan::of(scene));
    for request in requests.read() {
        handle_request(orbit, *request, scene, &fitted);
    }
    // Until the panels are there, it isn't known how much room they leave.
    if orbit.fitted == Some(fitted) || free.0.is_none() || scene.racks.is_empty() {
        return;
    }
    let old = orbit.fitted.replace(fitted);
    orbit.whole = home::home(scene, fitted.free, canvas.y);
    if orbit.is_automatic {
        let view = fitted.view(scene, orbit.framed);
        match old.filter(|old| old.canvas == canvas) {
            Some(old) if old.shot != fitted.shot => orbit.send(view),
            Some(_) => {}
            // Don't animate the first view or a canvas resize.
            None => (orbit.now, orbit.glide) = (view, None),
        }
        orbit.goal = view;
    }
}

fn handle_request(orbit: &mut Orbit, request: LookAt, scene: &SceneState, fitted: &Fitted) {
    match request {
        LookAt::Linked(camera) => take_link(orbit, camera, scene),
        LookAt::Home => {
            (orbit.is_automatic, orbit.framed, orbit.linked) = (true, None, None);
            orbit.send(fitted.view(scene, None));
        }
        LookAt::Pod(pod) => {
            if let Some(view) = home::pod(scene, pod as usize, fitted.free, fitted.canvas.y) {
                orbit.take();
                orbit.send(view);
            }
        }
        LookAt::Thing(thing) => {
            if let Some(bounds) = view_of(scene, thing) {
                orbit.send(home::frame(&bounds, &orbit.goal, fitted.free, fitted.canvas.y));
                // An automatic camera keeps the thing in view when the panels move. Jobs move by themselves.
                orbit.is_automatic &= !matches!(thing, Thing::Job(_));
                (orbit.framed, orbit.linked) = (Some(thing), None);
            }
        }
    }
}

fn take_link(orbit: &mut Orbit, camera: Camera, scene: &SceneState) {
    let (view, framed) = match camera {
        Camera::Home => (None, None),
        Camera::On(thing) => (None, Some(thing)),
        Camera::At(view) => (Some(view), None),
        Camera::Legacy(view) => {
            let (view, subject) = legacy_camera::convert(scene, view);
            (Some(view), subject)
        }
    };
    (orbit.is_automatic, orbit.framed, orbit.linked) = (view.is_none(), framed, view.map(|_| camera));
    (orbit.fitted, orbit.glide) = (None, None);
    if let Some(view) = view {
        orbit.goal =
            View { distance: (view.distance * orbit.link_scale).clamp(orbit.nearest, DISTANCE.1), ..view };
        orbit.keep_within();
        orbit.now = orbit.goal;
        orbit.plan = FloorPlan::of(scene).unstacked();
        orbit.follow_plan(FloorPlan::of(scene));
    }
}

fn aim(
    (orbit, scene, free): (Res<Orbit>, Res<CurrentScene>, Res<FreeRect>),
    cues: Res<Cues>,
    hero: Option<Res<Hero>>,
    mut projection: ResMut<Projection>,
    mut picture: ResMut<Picture>,
) {
    let size = cues.canvas.max(Vec2::ONE);
    let view = View { yaw_deg: orbit.now.yaw_deg + hero.map_or(0.0, |hero| hero.sway_deg()), ..orbit.now };
    projection.set_if_neq(Projection(projection::Projection::within(
        camera_reach(&scene.0),
        &view,
        size,
        free_rect(&free, size).center(),
    )));
    picture.rack_scale = rack_scale(scene.0.floor_size());
}
