//! Where the camera is and where it is going. It follows its goal gently, and glides when it is sent somewhere.

use bevy::prelude::*;
use switchyard_actions::camera::{Camera, DISTANCE, View};
use switchyard_actions::thing::Thing;

use super::steering::Fitted;
use crate::layout::home;
use crate::layout::racks::FloorPlan;
use crate::shapes::ReducedMotion;
use crate::staging::Shot;

/// The shortest glide, and what a glide takes for each doubling of the distance beyond [`QUICK_DOUBLINGS`], in seconds.
const GLIDE_SECS: f32 = 0.6;
const SECS_PER_DOUBLING: f32 = 0.6;
const QUICK_DOUBLINGS: f32 = 2.0;
/// How fast the camera closes in on its goal, per second.
const FOLLOW: f32 = 13.0;
/// How far the camera may turn, tilt and wander, in degrees and meters.
const YAW: (f32, f32) = (-75.0, 75.0);
const PITCH: (f32, f32) = (8.0, 80.0);
const WANDER: f32 = 14.0;

#[derive(Resource, Debug)]
pub struct Orbit {
    pub now: View,
    pub goal: View,
    pub(super) glide: Option<Glide>,
    /// Whether the camera follows the caption, because the visitor hasn't moved it.
    pub(super) is_automatic: bool,
    pub(super) fitted: Option<Fitted>,
    /// What a link or an intent has named. It stays in view until the visitor moves the camera.
    pub(super) framed: Option<Thing>,
    /// The camera of the link that was opened, until the camera moves.
    pub(super) linked: Option<Camera>,
    /// The view of the whole cluster, which zooming out leads to.
    pub(crate) whole: View,
    /// A multiplier for a link's camera distance, so that a narrow canvas doesn't crop the scene.
    pub(super) link_scale: f32,
    /// How close the camera may come. The smaller a hall's racks are drawn, the closer that is.
    pub nearest: f32,
    /// The arrangement of racks that the views refer to.
    pub(super) plan: FloorPlan,
    /// Whether the visitor has zoomed so far out of the open node that the app should close it.
    pub has_left_node: bool,
}

#[derive(Debug)]
pub(super) struct Glide {
    from: View,
    share: f32,
}

impl Default for Orbit {
    fn default() -> Self {
        let view = View { target: Vec3::ZERO, yaw_deg: 0.0, pitch_deg: home::HOME_PITCH_DEG, distance: 22.0 };
        Self {
            now: view,
            goal: view,
            glide: None,
            is_automatic: true,
            fitted: None,
            framed: None,
            linked: None,
            whole: view,
            link_scale: 1.0,
            nearest: DISTANCE.0,
            plan: FloorPlan::Arc(0),
            has_left_node: false,
        }
    }
}

impl Orbit {
    /// The camera setting for a link. Automatic framing is stored as such, so that it adapts to the recipient's screen.
    pub fn for_link(&self) -> Camera {
        let distance = self.goal.distance / self.link_scale;
        let target = self.plan.carry(self.goal.target, distance, self.plan.unstacked());
        match self.is_automatic {
            true => self.framed.map_or(Camera::Home, Camera::On),
            false => self.linked.unwrap_or(Camera::At(View { target, distance, ..self.goal })),
        }
    }

    pub const fn is_gliding(&self) -> bool {
        self.glide.is_some()
    }

    pub const fn framed(&self) -> Option<Thing> {
        self.framed
    }

    /// Whether a link or an intent has chosen the view, so that a caption must not rearrange the scene.
    pub fn is_pinned(&self) -> bool {
        self.framed.is_some() || matches!(self.linked, Some(Camera::Legacy(_)))
    }

    /// Whether the visitor or a link has moved the camera.
    pub const fn is_moved(&self) -> bool {
        !self.is_automatic || self.framed.is_some()
    }

    /// Whether the camera is anywhere but at the view of the whole cluster.
    pub fn is_zoomed(&self) -> bool {
        self.is_moved() || self.fitted.is_some_and(|fitted| fitted.shot != Shot::Cluster)
    }

    /// Keeps looking at the same racks when they are rearranged.
    pub(super) fn follow_plan(&mut self, plan: FloorPlan) {
        let (old, distance) = (std::mem::replace(&mut self.plan, plan), self.goal.distance / self.link_scale);
        for view in [&mut self.now, &mut self.goal] {
            view.target = old.carry(view.target, distance, plan);
        }
    }

    /// Rotates the camera around its target.
    pub fn turn(&mut self, yaw_deg: f32, pitch_deg: f32) {
        self.take();
        self.goal.yaw_deg += yaw_deg;
        self.goal.pitch_deg += pitch_deg;
        self.keep_within();
    }

    /// Pans the target right and up, by fractions of the camera distance.
    pub fn pan(&mut self, by: Vec2) {
        self.take();
        self.goal.target += self.goal.rotation() * by.extend(0.0) * self.goal.distance;
        self.keep_within();
    }

    /// Multiplies the distance. Zooming in heads for `toward`, and zooming out for the view of the whole cluster.
    pub fn zoom(&mut self, factor: f32, toward: Vec3) {
        self.take();
        let before = self.goal.distance;
        let distance = (before * factor)
            .clamp(self.nearest.min(before), DISTANCE.1.min(1.25 * self.whole.distance).max(before));
        if factor < 1.0 {
            self.goal.target = toward.lerp(self.goal.target, distance / before);
        } else if before < 0.98 * self.whole.distance {
            self.goal = between(
                &self.goal,
                &self.whole,
                (distance / before).log(self.whole.distance / before).min(1.0),
            );
        }
        self.goal.distance = distance;
        self.keep_within();
    }

    /// The visitor takes the camera, which stops where it is.
    pub(super) fn take(&mut self) {
        if self.glide.take().is_some() {
            self.goal = self.now;
        }
        (self.is_automatic, self.framed, self.linked) = (false, None, None);
    }

    pub(super) fn send(&mut self, goal: View) {
        self.goal = goal;
        self.keep_within();
        self.glide = Some(Glide { from: self.now, share: 0.0 });
    }

    pub(super) fn keep_within(&mut self) {
        let goal = &mut self.goal;
        goal.yaw_deg = goal.yaw_deg.clamp(YAW.0, YAW.1);
        goal.pitch_deg = goal.pitch_deg.clamp(PITCH.0, PITCH.1);
        let reach = WANDER.max(goal.distance * 0.5);
        let height = if self.plan.is_tiered() { 5.0 } else { 4.0 };
        goal.target =
            goal.target.clamp(Vec3::new(-reach, 0.0, -reach * 2.0), Vec3::new(reach, height, reach));
    }
}

/// Moves the camera toward its goal.
pub(super) fn advance(orbit: ResMut<Orbit>, time: Res<Time<Real>>, reduced: Res<ReducedMotion>) {
    let (Orbit { now, goal, glide, .. }, seconds) = (orbit.into_inner(), time.delta_secs().min(0.25));
    if reduced.0 {
        (*now, *glide) = (*goal, None);
    } else if let Some(Glide { from, share }) = glide {
        let doublings = (goal.distance / from.distance).log2().abs();
        *share = (*share
            + seconds / (GLIDE_SECS + SECS_PER_DOUBLING * (doublings - QUICK_DOUBLINGS).max(0.0)))
        .min(1.0);
        *now = between(from, goal, *share * *share * (3.0 - 2.0 * *share));
        glide.take_if(|glide| glide.share >= 1.0);
    } else if now != goal {
        let next = between(now, goal, 1.0 - (-FOLLOW * seconds).exp());
        *now = if is_close(&next, goal) { *goal } else { next };
    }
}

/// A view between two others. The distance changes by a constant ratio and the target keeps pace with it, so the subject of the
/// closer view stays in sight.
fn between(a: &View, b: &View, share: f32) -> View {
    let ratio = b.distance / a.distance;
    let moved = if (ratio - 1.0).abs() < 0.01 { share } else { (ratio.powf(share) - 1.0) / (ratio - 1.0) };
    View {
        target: a.target.lerp(b.target, moved),
        yaw_deg: a.yaw_deg.lerp(b.yaw_deg, share),
        pitch_deg: a.pitch_deg.lerp(b.pitch_deg, share),
        distance: a.distance * ratio.powf(share),
    }
}

fn is_close(a: &View, b: &View) -> bool {
    a.target.distance(b.target) < 0.001 * b.distance.min(10.0)
        && (a.yaw_deg - b.yaw_deg).abs() < 0.01
        && (a.pitch_deg - b.pitch_deg).abs() < 0.01
        && (a.distance / b.distance - 1.0).abs() < 0.0005
}
