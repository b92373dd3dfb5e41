//! Draws in-flight messages, with one shape per kind, and bursts where messages are lost. At higher speeds, pulses on the wires
//! stand for a few of them.

use std::f32::consts::{FRAC_PI_2, TAU};

use bevy::prelude::*;
use switchyard_actions::wires::Network;
use switchyard_sim::Endpoint;

use crate::layout::hall::rack_scale;
use crate::layout::paths::Route;
use crate::layout::wires::{Wiring, is_on_floor, thickness};
use crate::scene_state::{Animation, Kind, Message, SceneState, Tint};

use super::draw_list::{DrawList, Frame, Pen};
use super::{Animating, CurrentScene, ReducedMotion, ease_out};
use crate::cues::Cues;
use crate::palette::MaterialId;
use crate::render::{Picture, Zone};
use crate::scene_builder::MESSAGES_UP_TO;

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

/// How fast a pulse travels, in meters per second, and the least time between two, in seconds.
const PULSE_SPEED: f32 = 3.6;
const PULSES_APART: f32 = 0.3;

pub(super) fn plugin(app: &mut App) {
    app.add_systems(Update, draw.in_set(Animating));
}

/// The animation of a message lost in transit.
struct Burst {
    way: Route,
    progress: f32,
    begin: f32,
    scale: f32,
}

/// A message that is shown on its way along the wires after the fact.
struct Pulse {
    way: Route,
    kind: Kind,
    /// How far it has come, and where it ends, as shares of its way.
    progress: f32,
    end: f32,
}

#[derive(Default)]
struct View {
    zone: Zone,
    bursts: Vec<Burst>,
    pulses: Vec<Pulse>,
    /// When the next pulse may start, and how many have.
    next_pulse: f32,
    turn: usize,
    /// The sides that the pulses were routed for.
    network: Network,
    empty: bool,
}

impl View {
    fn add_burst(&mut self, burst: Burst) {
        let is_apart = |other: &Burst| other.at().distance(burst.at()) > BURSTS_APART;
        if self.bursts.len() < MOST_BURSTS && self.bursts.iter().all(is_apart) {
            self.bursts.push(burst);
        }
    }

    /// Starts a pulse for one of the scene's messages. A submission is rare, so it never has to wait for its turn.
    fn add_pulse(&mut self, scene: &SceneState, now: f32) -> Option<()> {
        let sent = scene.animations.iter().filter_map(|animation| match animation {
            Animation::Sent(message) => Some((message, false)),
            Animation::Lost(message) => Some((message, true)),
            Animation::Started { .. } => None,
        });
        let is_due = now >= self.next_pulse;
        let submission = sent.clone().find(|(message, is_lost)| message.from == Endpoint::Login && !is_lost);
        let submission = submission.filter(|_| self.pulses.iter().all(|pulse| pulse.kind != Kind::Start));
        let (message, is_lost) =
            submission.or_else(|| sent.cycle().nth(self.turn % 12).filter(|_| is_due))?;
        (self.next_pulse, self.turn) = (now + PULSES_APART, self.turn + 1);
        let way = Route::of(scene, &Wiring::of(scene), message)?;
        let end = if is_lost { way.cut_at? } else { 1.0 };
        self.pulses.push(Pulse { way, kind: message.kind, progress: 0.0, end });
        Some(())
    }
}

fn draw(
    scene: Res<CurrentScene>,
    (reduced, cues): (Res<ReducedMotion>, Res<Cues>),
    time: Res<Time<Real>>,
    mut picture: ResMut<Picture>,
    mut view: Local<View>,
) {
    let now = time.elapsed_secs();
    let has_pulses =
        !reduced.0 && is_on_floor(&scene.0) && cues.pace.is_some_and(|pace| pace > MESSAGES_UP_TO);
    if !has_pulses || scene.is_changed() && view.network != scene.0.network {
        view.pulses.clear();
        view.network.clone_from(&scene.0.network);
    }
    if scene.is_changed() && has_pulses {
        view.add_pulse(&scene.0, now);
    } else if scene.is_changed() {
        lost(&scene.0, now).into_iter().for_each(|burst| view.add_burst(burst));
    }
    for mut pulse in std::mem::take(&mut view.pulses) {
        pulse.progress += PULSE_SPEED * time.delta_secs() / pulse.way.length;
        if pulse.progress < pulse.end {
            view.pulses.push(pulse);
        } else if pulse.end < 1.0 {
            view.add_burst(Burst { way: pulse.way, progress: pulse.end, begin: now, scale: 1.0 });
        }
    }
    view.bursts.retain(|burst| now - burst.begin < BURST);
    let is_moving = !view.bursts.is_empty() || !view.pulses.is_empty();
    if view.empty && !is_moving && (!scene.is_changed() || scene.0.messages.is_empty()) {
        return;
    }
    let mut draw_list = DrawList::default();
    let wiring = if scene.0.messages.is_empty() { Wiring::default() } else { Wiring::of(&scene.0) };
    for (place, message) in scene.0.messages.iter().enumerate() {
        match Route::of(&scene.0, &wiring, message) {
            Some(way) if place < SHAPED && scale_of(&scene.0, message) >= SMALLEST_SHAPED => {
                draw_message(&mut draw_list, message, &way);
            }
            Some(way) => draw_speck(&mut draw_list, message, &way),
            None => {}
        }
    }
    for Pulse { way, kind, progress, .. } in &view.pulses {
        let material = match kind {
            Kind::Append(_) => MaterialId::Leader,
            Kind::Start => MaterialId::Traffic,
            _ => MaterialId::Pulse,
        };
        let lift = Vec3::Y * thickness(&scene.0);
        let [tail, head] = [progress - 0.1 / way.length, *progress].map(|t| way.at(t) + lift);
        draw_list.segment(tail, head, Pen::new(material, 5.0));
    }
    for burst in &view.bursts {
        // With reduced motion, the burst is static.
        burst.draw(&mut draw_list, if reduced.0 { 0.4 } else { (now - burst.begin) / BURST });
    }
    picture.print(&mut view.zone, &draw_list);
    view.empty = scene.0.messages.is_empty() && !is_moving;
}

/// Bursts for newly lost messages, placed where their wire is cut or where they meet a partition's wall.
fn lost(scene: &SceneState, begin: f32) -> Vec<Burst> {
    let is_lost = |animation: &Animation| matches!(animation, Animation::Lost(_));
    if !scene.animations.iter().any(is_lost) {
        return Vec::new();
    }
    let wiring = Wiring::of(scene);
    let burst = |animation: &Animation| {
        let Animation::Lost(message) = animation else { return None };
        let way = Route::of(scene, &wiring, message)?;
        let progress = way.cut_at.unwrap_or(message.progress);
        Some(Burst { way, progress: progress.clamp(0.05, 0.95), begin, scale: scale_of(scene, message) })
    };
    scene.animations.iter().filter_map(burst).collect()
}

/// A message to or from a node has the scale of the racks.
fn scale_of(scene: &SceneState, message: &Message) -> f32 {
    let has_node = [message.from, message.to].iter().any(|end| matches!(end, Endpoint::Node(_)));
    if has_node { rack_scale(scene.floor_size()) } else { 1.0 }
}

fn material(message: &Message) -> MaterialId {
    match message.tint {
        Tint::Job(color) => MaterialId::Block(color),
        Tint::Plain => MaterialId::Message,
    }
}

fn draw_message(draw_list: &mut DrawList, message: &Message, way: &Route) {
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

fn draw_speck(draw_list: &mut DrawList, message: &Message, way: &Route) {
    let t = message.progress.clamp(0.0, 1.0);
    draw_list.segment(way.at((t - 0.02).max(0.0)), way.at(t), Pen::new(material(message), 3.0));
}

impl Burst {
    fn at(&self) -> Vec3 {
        self.way.at(self.progress)
    }

    /// Draws short rays that spread and fade.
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
        draw_list.halo(at, 0.4 * self.scale, MaterialId::Bad, 0.4 * (1.0 - t));
    }
}
