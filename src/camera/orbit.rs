//! Where the camera stands: it follows its goal gently, glides when it is sent somewhere, and turns slowly until
//! the visitor first touches it.

use bevy::prelude::*;
use bevy_window::Window;
use switchyard_actions::camera::{DISTANCE, View};
use switchyard_actions::thing::{RACKS_IN_FIRST_ROW, Thing};
use switchyard_link::Camera;
use switchyard_model::NodeId;
use switchyard_view::captions::Shot;
use switchyard_view::layout::drawer::Drawer;
use switchyard_view::layout::hall::{Hall, rack_scale};
use switchyard_view::layout::pick::view_of;
use switchyard_view::layout::{home, sight};
use switchyard_view::scene_state::SceneState;

use super::{Aiming, FreeRect, LookAt, Sight};
use crate::app::AppSystems;
use crate::captions::Captions;
use crate::intents::reactions::Interacted;
use crate::render::{FrameEnvironment, Picture};
use crate::scene::{CurrentScene, ReducedMotion};
use crate::theme::Look;
use crate::theme::palette::{ambience, linear};

/// Seconds of a glide.
const GLIDE: f32 = 0.6;
/// How fast the camera closes in on its goal, per second.
const FOLLOW: f32 = 13.0;
/// The slow turn: degrees per second at its fastest, and how far it swings.
const TURN_DEG_PER_S: f32 = 0.6;
const SWING_DEG: f32 = 5.0;
/// How far the camera may turn, tilt and wander, in degrees and metres.
const YAW: (f32, f32) = (-75.0, 75.0);
const PITCH: (f32, f32) = (12.0, 80.0);
const WANDER: f32 = 14.0;
/// A link's distance is for a canvas at least this wide for its height.
const LINK_ASPECT: f32 = 4.0 / 3.0;

pub(super) fn plugin(app: &mut App) {
    let orbit = Orbit::default();
    app.insert_resource(Sight(sight::Sight::new(&orbit.now, Vec2::ONE, Vec2::ZERO)));
    app.insert_resource(orbit);
    app.add_systems(Update, (steer, advance, aim).chain().in_set(Aiming).in_set(AppSystems::Present));
}

/// Where the camera is and where it wants to be.
#[derive(Resource, Debug)]
pub(crate) struct Orbit {
    now: View,
    goal: View,
    glide: Option<Glide>,
    /// The visitor has not moved the camera: it keeps the whole yard in view.
    at_home: bool,
    /// The visitor has done nothing at all yet: the camera turns slowly.
    untouched: bool,
    swing: f32,
    fitted: Option<Fitted>,
    /// What a link or an intent has named: it is kept in view as the panels settle, until the camera is moved.
    framed: Option<Thing>,
    /// How much farther than a link says the camera stands, so that a narrow canvas cuts nothing off.
    link_scale: f32,
    /// How close the camera may come. The smaller a hall's racks are drawn, the closer that is.
    nearest: f32,
}

#[derive(Debug)]
struct Glide {
    from: View,
    share: f32,
}

/// What the home view was computed for.
#[derive(Clone, Copy, PartialEq, Debug)]
struct Fitted {
    free: Rect,
    canvas: Vec2,
    racks: usize,
    replicas: usize,
    shot: Shot,
}

impl Default for Orbit {
    fn default() -> Self {
        let view = View {
            target: Vec3::ZERO,
            yaw_deg: home::HOME_YAW_DEG,
            pitch_deg: home::HOME_PITCH_DEG,
            distance: 28.4,
        };
        Self {
            now: view,
            goal: view,
            glide: None,
            at_home: true,
            untouched: true,
            swing: 0.0,
            fitted: None,
            framed: None,
            link_scale: 1.0,
            nearest: DISTANCE.0,
        }
    }
}

impl Orbit {
    /// The camera for a link. One that keeps something in view fits the receiver's screen, too.
    pub(crate) fn for_link(&self) -> Camera {
        let view = View { distance: self.goal.distance / self.link_scale, ..self.goal };
        self.framed.map_or(if self.at_home { Camera::Home } else { Camera::At(view) }, Camera::On)
    }

    /// Whether the camera is anywhere but at the view of the whole cluster.
    pub(crate) fn is_zoomed(&self) -> bool {
        let is_close_up = |fitted: Fitted| match fitted.shot {
            Shot::Cluster => false,
            Shot::ControlPlane | Shot::Racks(..) | Shot::Node(_) | Shot::Network(_) => true,
            Shot::Rack(_) => fitted.racks > RACKS_IN_FIRST_ROW,
        };
        !self.at_home || self.framed.is_some() || self.fitted.is_some_and(is_close_up)
    }

    fn take_link(&mut self, camera: Camera) {
        (self.at_home, self.framed, self.fitted, self.glide) = (true, None, None, None);
        self.untouched &= camera == Camera::Home;
        match camera {
            Camera::Home => {}
            Camera::On(thing) => self.framed = Some(thing),
            Camera::At(view) => {
                let distance = (view.distance * self.link_scale).clamp(self.nearest, DISTANCE.1);
                (self.goal, self.at_home) = (View { distance, ..view }, false);
                self.keep_within();
                self.now = self.goal;
            }
        }
    }

    /// Turns by degrees.
    pub(super) fn turn(&mut self, yaw_deg: f32, pitch_deg: f32) {
        self.take();
        self.goal.yaw_deg += yaw_deg;
        self.goal.pitch_deg += pitch_deg;
        self.keep_within();
    }

    /// Moves the target across the picture, by shares of the distance to the right and up.
    pub(super) fn pan(&mut self, by: Vec2) {
        self.take();
        let across = self.goal.rotation() * by.extend(0.0) * self.goal.distance;
        self.goal.target += across;
        self.keep_within();
    }

    /// Multiplies the distance; the point at `anchor` (shares of the distance from the middle) stays where it is.
    pub(super) fn zoom(&mut self, factor: f32, anchor: Vec2) {
        self.take();
        let before = self.goal.distance;
        self.goal.distance = (before * factor).clamp(self.nearest, DISTANCE.1);
        let across = self.goal.rotation() * anchor.extend(0.0);
        self.goal.target += across * (before - self.goal.distance);
        self.keep_within();
    }

    /// The visitor takes the camera: what it did by itself ends where it is.
    fn take(&mut self) {
        if self.glide.take().is_some() || self.untouched {
            self.goal = self.now;
        }
        (self.at_home, self.framed) = (false, None);
        self.untouched = false;
    }

    fn send(&mut self, goal: View) {
        self.goal = goal;
        self.keep_within();
        self.glide = Some(Glide { from: self.now, share: 0.0 });
        self.untouched = false;
    }

    fn keep_within(&mut self) {
        let goal = &mut self.goal;
        goal.yaw_deg = goal.yaw_deg.clamp(YAW.0, YAW.1);
        goal.pitch_deg = goal.pitch_deg.clamp(PITCH.0, PITCH.1);
        let reach = WANDER.max(goal.distance * 0.5);
        goal.target = goal.target.clamp(Vec3::new(-reach, 0.0, -reach * 2.0), Vec3::new(reach, 4.0, reach));
    }
}

/// The free part of the canvas.
pub(super) fn free_rect(free: &FreeRect, canvas: Vec2) -> Rect {
    let whole = Rect::from_corners(Vec2::ZERO, canvas);
    // A rectangle that panels cover almost wholly is as good as none.
    free.0
        .map(|rect| rect.intersect(whole))
        .filter(|rect| rect.width() >= 40.0 && rect.height() >= 40.0)
        .unwrap_or(whole)
}

/// Keeps the home view fitted, and follows requests.
fn steer(
    mut orbit: ResMut<Orbit>,
    mut requests: MessageReader<LookAt>,
    mut interactions: MessageReader<Interacted>,
    (captions, reduced): (Res<Captions>, Res<ReducedMotion>),
    scene: Res<CurrentScene>,
    free: Res<FreeRect>,
    window: Single<&Window>,
    mut was_open: Local<Option<NodeId>>,
) {
    let canvas = Vec2::new(window.width(), window.height());
    let link_scale = (LINK_ASPECT * canvas.y / canvas.x.max(1.0)).clamp(1.0, 4.0);
    // A first link may be open before the canvas has its size.
    let change = link_scale / std::mem::replace(&mut orbit.bypass_change_detection().link_scale, link_scale);
    if !orbit.at_home && (change - 1.0).abs() > f32::EPSILON {
        orbit.goal.distance = (orbit.goal.distance * change).clamp(orbit.nearest, DISTANCE.1);
    }
    // A camera that the visitor has not moved frames what the caption is about.
    let hardware = &scene.0.hardware;
    let shot = match (hardware.open_node(), &hardware.network) {
        (Some(node), _) => Shot::Node(node),
        (None, Some(network)) => Shot::Network(network.job),
        // A lab that frames racks depends on them being large, so it gets its shot without the glide.
        _ if reduced.0 && !matches!(captions.shown().focus.shot, Shot::Racks(..)) => Shot::Cluster,
        _ => captions.shown().focus.shot,
    };
    // Opening or closing a node takes the camera along, wherever the visitor had put it.
    if std::mem::replace(&mut *was_open, hardware.open_node()) != hardware.open_node() {
        orbit.at_home |= orbit.framed.is_none() || hardware.open.is_some();
        orbit.framed = orbit.framed.filter(|_| hardware.open.is_none());
        orbit.fitted = orbit
            .fitted
            .map(|old| Fitted { shot: if shot == Shot::Cluster { old.shot } else { Shot::Cluster }, ..old });
    }
    orbit.bypass_change_detection().nearest = DISTANCE.0 * rack_scale(scene.0.racks.len());
    let fitted = Fitted {
        free: free_rect(&free, canvas),
        canvas,
        racks: scene.0.racks.len(),
        replicas: scene.0.replicas.len(),
        shot,
    };
    let size = fitted.free.size();
    // Before the panels are there it is not known what they leave, and the first view would be another's.
    let is_known = free.0.is_some() && fitted.racks + fitted.replicas > 0;
    if orbit.at_home && orbit.fitted != Some(fitted) && is_known {
        let whole = match shot {
            Shot::Cluster => home::home(&scene.0, size, canvas.y),
            Shot::ControlPlane => home::control_plane(&scene.0, size, canvas.y),
            Shot::Rack(rack) => home::rack_and_queue(&scene.0, rack, size, canvas.y),
            Shot::Racks(first, last) => home::racks(&scene.0, first, last, size, canvas.y),
            Shot::Node(_) => match Drawer::open(&scene.0) {
                Some(drawer) => home::open_node(&drawer, size, canvas.y),
                None => home::home(&scene.0, size, canvas.y),
            },
            Shot::Network(_) => home::network(&scene.0, size, canvas.y),
        };
        let framed = orbit.framed.and_then(|thing| view_of(&scene.0, thing));
        let view = framed.map_or(whole, |bounds| home::frame(&bounds, &whole, size, canvas.y));
        if orbit.fitted.is_some_and(|old| old.shot != shot) {
            orbit.send(view);
        }
        // The first view is there at once, and so is one for a canvas of another size.
        if orbit.fitted.is_none_or(|old| old.canvas != canvas) {
            orbit.now = view;
        }
        orbit.goal = view;
        orbit.fitted = Some(fitted);
    }
    if interactions.read().count() > 0 && std::mem::take(&mut orbit.untouched) {
        // Only the swing stops: a view that is still on its way arrives.
        orbit.goal.yaw_deg = orbit.now.yaw_deg;
    }
    for request in requests.read() {
        match request {
            LookAt::Linked(camera) => orbit.take_link(*camera),
            LookAt::Home => {
                orbit.send(match shot {
                    Shot::Racks(first, last) => home::racks(&scene.0, first, last, size, canvas.y),
                    _ => home::home(&scene.0, size, canvas.y),
                });
                (orbit.at_home, orbit.framed) = (true, None);
                orbit.fitted = Some(fitted);
            }
            LookAt::Pod(pod) => {
                if let Some(view) = home::pod(&scene.0, *pod as usize, size, canvas.y) {
                    orbit.send(view);
                    (orbit.at_home, orbit.framed) = (false, None);
                }
            }
            LookAt::Thing(thing) => {
                if let Some(bounds) = view_of(&scene.0, *thing) {
                    let now = orbit.goal;
                    orbit.send(home::frame(&bounds, &now, size, canvas.y));
                    // A camera that the visitor has not moved keeps the thing in view when the panels move. Jobs move themselves.
                    orbit.at_home &= !matches!(thing, Thing::Job(_));
                    orbit.framed = orbit.at_home.then_some(*thing);
                }
            }
        }
    }
}

/// Moves the camera towards its goal.
fn advance(mut orbit: ResMut<Orbit>, time: Res<Time<Real>>, reduced: Res<ReducedMotion>) {
    let seconds = time.delta_secs().min(0.1);
    let orbit: &mut Orbit = &mut orbit;
    if reduced.0 {
        orbit.glide = None;
        orbit.untouched = false;
        orbit.now = orbit.goal;
        return;
    }
    if let Some(glide) = &mut orbit.glide {
        glide.share += seconds / GLIDE;
        let share = glide.share.min(1.0);
        let (from, smooth) = (glide.from, share * share * (3.0 - 2.0 * share));
        orbit.now = between(&from, &orbit.goal, smooth);
        if share >= 1.0 {
            orbit.glide = None;
        }
        return;
    }
    let mut goal = orbit.goal;
    if orbit.untouched {
        orbit.swing += seconds;
        goal.yaw_deg += SWING_DEG * (orbit.swing * TURN_DEG_PER_S / SWING_DEG).sin();
    }
    if orbit.now != goal {
        let share = 1.0 - (-FOLLOW * seconds).exp();
        let next = between(&orbit.now, &goal, share);
        orbit.now = if is_close(&next, &goal) { goal } else { next };
    }
}

/// A view between two; distances go by ratio.
fn between(a: &View, b: &View, share: f32) -> View {
    View {
        target: a.target.lerp(b.target, share),
        yaw_deg: a.yaw_deg + (b.yaw_deg - a.yaw_deg) * share,
        pitch_deg: a.pitch_deg + (b.pitch_deg - a.pitch_deg) * share,
        distance: a.distance * (b.distance / a.distance).powf(share),
    }
}

fn is_close(a: &View, b: &View) -> bool {
    a.target.distance(b.target) < 0.001 * b.distance.min(10.0)
        && (a.yaw_deg - b.yaw_deg).abs() < 0.01
        && (a.pitch_deg - b.pitch_deg).abs() < 0.01
        && (a.distance / b.distance - 1.0).abs() < 0.0005
}

/// How far the farthest row stands behind the first.
fn depth(scene: &SceneState) -> f32 {
    Hall::of(scene.racks.len()).map_or(0.0, |hall| hall.floor().size.z * hall.scale)
}

/// Points the eye, and tells the picture what is in view.
fn aim(
    orbit: Res<Orbit>,
    scene: Res<CurrentScene>,
    free: Res<FreeRect>,
    look: Res<Look>,
    window: Single<&Window>,
    mut sight: ResMut<Sight>,
    mut picture: ResMut<Picture>,
) {
    let view = &orbit.now;
    let size = Vec2::new(window.width(), window.height()).max(Vec2::ONE);
    sight.set_if_neq(Sight(sight::Sight::new(view, size, free_rect(&free, size).center())));
    let ambience = ambience(look.0);
    let far = view.distance + depth(&scene.0);
    // The floor in view reaches as far beyond the target as the picture is wide, or farther where one looks flat.
    let half = view.distance * (home::FOV_DEG / 2.0).to_radians().tan();
    let flat = (1.0 / view.pitch_deg.to_radians().sin()).min(3.0);
    picture.environment = FrameEnvironment {
        background: linear(ambience.background),
        fog: (far + ambience.fog.0, far + ambience.fog.1),
        about: view.target,
        reach: half * (size.x / size.y).max(flat) * 1.2,
    };
}
