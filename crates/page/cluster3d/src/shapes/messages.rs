//! Draws in-flight messages, with one shape per kind, and bursts where messages are lost.

use std::f32::consts::{FRAC_PI_2, TAU};

use bevy::prelude::*;
use switchyard_sim::Endpoint;

use crate::layout::cut::{crossing, walls};
use crate::layout::hall::rack_scale;
use crate::layout::paths::Way;
use crate::scene_state::{Animation, Kind, Message, SceneState, Tint};

use super::draw_list::{DrawList, Frame, Pen};
use super::{Animating, CurrentScene, ReducedMotion, ease_out};
use crate::palette::MaterialId;
use crate::render::{Picture, Zone};

/// The duration of a burst, in seconds.
const BURST: f32 = 0.38;
/// The reach of a burst's rays.
const BURST_RADIUS: f32 = 0.17;
/// Minimum distance between bursts, so that they don't merge.
const BURSTS_APART: f32 = 0.8;
const MOST_BURSTS: usize = 4;
/// Maximum number of messages drawn with shapes and paths. The rest are drawn as dots.
const SHAPED: usize = 240;
/// Beside racks at a smaller scale than this, a message's shape would hide a whole node, so it is a speck.
const SMALLEST_SHAPED: f32 = 0.5;

pub(super) fn plugin(app: &mut App) {
    app.add_systems(Update, draw.in_set(Animating));
}

/// The animation of a message lost in transit.
struct Burst {
    way: Way,
    progress: f32,
    begin: f32,
    scale: f32,
}

#[derive(Default)]
struct View {
    zone: Zone,
    bursts: Vec<Burst>,
    empty: bool,
}

fn draw(
    scene: Res<CurrentScene>,
    reduced: Res<ReducedMotion>,
    time: Res<Time<Real>>,
    mut picture: ResMut<Picture>,
    mut view: Local<View>,
) {
    let now = time.elapsed_secs();

    if scene.is_changed() {
        for burst in lost(&scene.0, now) {
            let is_apart = |other: &Burst| other.at().distance(burst.at()) > BURSTS_APART;
            if view.bursts.len() < MOST_BURSTS && view.bursts.iter().all(is_apart) {
                view.bursts.push(burst);
            }
        }
    }
    view.bursts.retain(|burst| now - burst.begin < BURST);
    let bursting = !view.bursts.is_empty();
    if view.empty && !bursting && (!scene.is_changed() || scene.0.messages.is_empty()) {
        return;
    }
    let mut draw_list = DrawList::default();
    for (place, message) in scene.0.messages.iter().enumerate() {
        match Way::of_message(&scene.0, message.from, message.to) {
            Some(way) if place < SHAPED && scale_of(&scene.0, message) >= SMALLEST_SHAPED => {
                draw_message(&mut draw_list, message, &way);
            }
            Some(way) => draw_speck(&mut draw_list, message, &way),
            None => {}
        }
    }
    for burst in &view.bursts {
        // With reduced motion, the burst is static.
        burst.draw(&mut draw_list, if reduced.0 { 0.4 } else { (now - burst.begin) / BURST });
    }
    picture.print(&mut view.zone, &draw_list);
    view.empty = scene.0.messages.is_empty() && !bursting;
}

/// Bursts for newly lost messages, placed on the partition's curtain if it crosses their path.
fn lost(scene: &SceneState, begin: f32) -> Vec<Burst> {
    let is_lost = |animation: &Animation| matches!(animation, Animation::Lost(_));
    if !scene.animations.iter().any(is_lost) {
        return Vec::new();
    }
    let curtain = walls(scene);
    let burst = |animation: &Animation| {
        let Animation::Lost(message) = animation else { return None };
        let way = Way::of_message(scene, message.from, message.to)?;
        let progress = crossing(&curtain, way.at(0.0), way.at(1.0)).unwrap_or(message.progress);
        Some(Burst { way, progress: progress.clamp(0.05, 0.95), begin, scale: scale_of(scene, message) })
    };
    scene.animations.iter().filter_map(burst).collect()
}

/// A message to or from a node has the scale of the racks.
fn scale_of(scene: &SceneState, message: &Message) -> f32 {
    let has_node = [message.from, message.to].iter().any(|end| matches!(end, Endpoint::Node(_)));
    if has_node { rack_scale(scene.racks.len()) } else { 1.0 }
}

fn material(message: &Message) -> MaterialId {
    match message.tint {
        Tint::Job(color) => MaterialId::Block(color),
        Tint::Plain => MaterialId::Message,
    }
}

fn draw_message(draw_list: &mut DrawList, message: &Message, way: &Way) {
    let t = message.progress.clamp(0.0, 1.0);
    let (at, heading, material) = (way.at(t), way.heading(t), material(message));
    let trail: Vec<Vec3> = (0..10).map(|k| way.at((t - 0.022 * k as f32).max(0.0))).collect();
    draw_list.fading(&trail, Pen::new(material, 2.2).alpha(0.8), (1.0, 0.04));

    let ahead = Frame::towards(at, heading).scaled(0.7);
    // Point the frame's y axis forward, so that prisms and rings face the direction of travel.
    let forward = ahead.turned(Quat::from_rotation_x(-FRAC_PI_2));
    match message.kind {
        Kind::Append(entries) => {
            let flat = Frame::towards(at, heading.with_y(0.0).normalize_or(Vec3::NEG_Z));
            for i in 0..entries.clamp(1, 4) {
                let slab = flat.moved(Vec3::Y * 0.046 * f32::from(i));
                draw_list.block(&slab, Vec3::new(0.16, 0.034, 0.16), 0.006, material);
            }
        }
        Kind::Heartbeat => draw_list.ball(at, 0.03, material),
        Kind::Answer => draw_list.prism(&forward, 3, (0.06, 0.0), 0.1, material),
        Kind::Vote => draw_list.ring(&forward, 4, 0.085, 0.02, material),
        Kind::Snapshot => {
            draw_list.prism(&ahead.moved(Vec3::Y * -0.06), 16, (0.085, 0.085), 0.12, material);
        }
        Kind::Lease => draw_list.ring(&forward, 16, 0.075, 0.018, material),
        Kind::Start => draw_list.prism(&forward, 4, (0.07, 0.0), 0.18, material),
    }
}

fn draw_speck(draw_list: &mut DrawList, message: &Message, way: &Way) {
    let t = message.progress.clamp(0.0, 1.0);
    draw_list.segment(way.at((t - 0.02).max(0.0)), way.at(t), Pen::new(material(message), 3.0));
}

impl Burst {
    fn at(&self) -> Vec3 {
        self.way.at(self.progress)
    }

    /// Draws short rays that spread and fade, and a dashed line for the rest of the message's path.
    fn draw(&self, draw_list: &mut DrawList, t: f32) {
        let (at, out) = (self.at(), ease_out(t));
        let pen = Pen::new(MaterialId::CutWall, 2.2).alpha(1.0 - t * t);
        for i in 0..8 {
            let angle = i as f32 / 8.0 * TAU;
            let tilt = if i % 2 == 0 { 0.35 } else { -0.2 };
            let ray = Vec3::new(angle.cos(), angle.sin(), tilt).normalize() * self.scale;
            let (from, to) = (BURST_RADIUS * (0.2 + 0.55 * out), BURST_RADIUS * (0.4 + 0.8 * out));
            draw_list.segment(at + ray * from, at + ray * to, pen);
        }
        let left = 1.0 - self.progress;
        let rest: Vec<Vec3> = (0..=16).map(|k| self.way.at(self.progress + left * k as f32 / 16.0)).collect();
        draw_list.path(&rest, Pen::new(MaterialId::Bad, 1.2).dashed(0.14).alpha(0.8 * (1.0 - t)));
        draw_list.halo(at, 0.4 * self.scale, MaterialId::Bad, 0.4 * (1.0 - t));
    }
}
