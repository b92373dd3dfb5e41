//! Text that is part of an object, and grows with it: a replica's letter and log indexes, a rack's name, and a dead node's countdown.

use glam::{Vec2, Vec3};
use switchyard_actions::thing::Thing;

use super::control::{CELL, TIMER, TIMER_RADIUS, cell_middle};
use super::face::RELIEF;
use super::pick::pick;
use super::pose::Pose;
use super::projection::Projection;
use super::racks::{RackDetail, face_pose, placed_racks};
use crate::scene_state::{Health, Role, SceneState};
use crate::staging::Formation;

/// Each size takes room in the font atlas, so text grows in steps.
const SIZES: [f32; 8] = [10.0, 12.0, 13.0, 15.0, 18.0, 22.0, 28.0, 36.0];
/// Only the newest log index is ever drawn smaller than this.
const SMALLEST_INDEX: f32 = 12.0;
/// The width of a digit, relative to its font size.
const DIGIT: f32 = 0.55;
/// From this width on, in pixels, a log cell also names its term.
const WIDE_CELL: f32 = 37.0;

/// The color of an inscription. It is the same in both themes, as are the surfaces that it is written on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ink {
    Light,
    Muted,
    Dark,
    Gold,
    Fault,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Inscription {
    /// Its middle and its font size, in logical pixels.
    pub at: Vec2,
    pub size: f32,
    pub text: String,
    pub ink: Ink,
}

impl Inscription {
    fn new(at: Vec2, largest: f32, text: String, ink: Ink) -> Option<Self> {
        Some(Inscription { at, size: SIZES.into_iter().rfind(|size| *size <= largest)?, text, ink })
    }
}

/// Where a patch on an object's front is seen, and how wide. The width is negative from behind.
fn seen(projection: &Projection, pose: &Pose, middle: Vec3, width: f32) -> Option<(Vec2, f32)> {
    let [left, right] = [-0.5, 0.5].map(|side| projection.point(pose.world(middle + Vec3::X * side * width)));
    let (at, across) = (left?.midpoint(right?), right?.x - left?.x);
    // From high above, the front is too flat to hold upright text.
    (at.distance(projection.point(pose.world(middle + Vec3::Y * width))?) > 0.65 * across)
        .then_some((at, across))
}

pub fn inscriptions(scene: &SceneState, projection: &Projection) -> Vec<Inscription> {
    let mut all = Vec::new();
    // An open node would hide the inscriptions.
    if scene.hardware.open.is_none() {
        on_replicas(scene, projection, &mut all);
        on_dead_nodes(scene, projection, &mut all);
        on_racks(scene, projection, &mut all);
    }
    all
}

fn on_replicas(scene: &SceneState, projection: &Projection, all: &mut Vec<Inscription>) {
    let longest = scene.replicas.iter().map(|replica| replica.last_index).max().unwrap_or(0);
    for replica in &scene.replicas {
        let ink = match replica.role {
            Role::Leader => Ink::Dark,
            Role::StaleLeader => Ink::Gold,
            Role::Down => Ink::Fault,
            _ => Ink::Light,
        };
        if let Some((at, width)) = seen(projection, &replica.pose, TIMER, 2.0 * TIMER_RADIUS) {
            all.extend(Inscription::new(
                at,
                (0.58 * width).max((1.3 * width).min(10.0)),
                replica.id.letter().into(),
                ink,
            ));
        }
        let log = seen(projection, &replica.pose, cell_middle(1).midpoint(cell_middle(2)), CELL.x);
        if !scene.shows_log(replica) {
            let size = |width: f32| (0.75 * width).max((1.3 * width).min(12.0));
            all.extend(
                log.and_then(|(at, width)| Inscription::new(at, size(width), "Down".to_owned(), Ink::Fault)),
            );
            continue;
        }
        // Four dark cells alone would look like an erased log.
        if (1..scene.first_index).contains(&replica.last_index)
            && let Some((at, width)) = log
        {
            // A dead replica isn't catching up, so its number stands still.
            let text = match replica.role {
                Role::Down => format!("log ends at {}", replica.last_index),
                _ => format!("{} behind", longest - replica.last_index),
            };
            all.extend(Inscription::new(at, (9.6 / text.len() as f32).min(0.72) * width, text, Ink::Light));
        }
        let newest = replica.last_index.min(scene.first_index + replica.log.len() as u64 - 1);
        for (cell, (index, entry)) in (scene.first_index..).zip(replica.log).enumerate() {
            let Some((entry, (at, width))) =
                entry.zip(seen(projection, &replica.pose, cell_middle(cell), CELL.x))
            else {
                continue;
            };
            let ink = if entry.committed && replica.role != Role::Down { Ink::Dark } else { Ink::Light };
            let text = index.to_string();
            let needed = DIGIT * SMALLEST_INDEX * text.len().max(2) as f32;
            if width >= WIDE_CELL.max(needed) {
                all.extend(Inscription::new(
                    at - Vec2::Y * 0.17 * width,
                    (width * (1.5 / text.len() as f32).min(0.53)).max(SMALLEST_INDEX),
                    text,
                    ink,
                ));
                all.extend(Inscription::new(
                    at + Vec2::Y * 0.29 * width,
                    (0.27 * width).max(12.0),
                    format!("term {}", entry.term),
                    ink,
                ));
            } else if width >= needed * if index == newest { 0.78 } else { 1.0 } {
                // In tight cells, only the newest entry is numbered, so that the numbers don't run together.
                let size = if width < 0.9 * needed {
                    SIZES[0]
                } else {
                    (0.8 * width / needed).max(1.0) * SMALLEST_INDEX
                };
                all.extend(Inscription::new(at, size, text, ink));
            }
        }
    }
}

fn on_racks(scene: &SceneState, projection: &Projection, all: &mut Vec<Inscription>) {
    for placed in
        placed_racks(scene).iter().filter(|placed| placed.detail(projection) == RackDetail::Hardware)
    {
        let (rack, plate) = (placed.rack, placed.shape.name_plate());
        let Some((at, width)) = seen(projection, &placed.place.pose, plate.point(0.0), plate.size.x) else {
            continue;
        };
        let fitting = width / (DIGIT * rack.name.len() as f32);
        let ink =
            if rack.nodes.iter().all(|node| node.health >= Health::Fenced) { Ink::Fault } else { Ink::Muted };
        // Text is drawn over the scene, so it would show through another row of racks or a stack of replicas.
        let is_in_sight = |_: &Inscription| {
            placed.place.row == 0 && scene.staging.formation == Formation::Row
                || matches!(pick(scene, &projection.ray(at)), Some((Thing::Rack(id) | Thing::Leaf(id), _)) if id == rack.id)
        };
        let name = Inscription::new(at, (0.5 * width).max(10.0).min(fitting), rack.name.to_string(), ink);
        all.extend(name.filter(is_in_sight));
    }
}

fn on_dead_nodes(scene: &SceneState, projection: &Projection, all: &mut Vec<Inscription>) {
    for placed in placed_racks(scene) {
        for (place, node) in
            placed.rack.nodes.iter().enumerate().filter(|(_, node)| node.health == Health::Down)
        {
            let face = placed.shape.face(place);
            if face.is_slim() || placed.detail(projection) != RackDetail::Hardware {
                continue;
            }
            let [_, patch] = face.countdown();
            let Some((at, width)) =
                seen(projection, &face_pose(node, placed.place.pose), patch.point(RELIEF), patch.size.x)
            else {
                continue;
            };
            all.extend(match scene.lease(node.id) {
                Some(lease) => Inscription::new(
                    at,
                    (0.47 * width).max((0.6 * width).min(10.0)),
                    lease.text(),
                    Ink::Light,
                ),
                None => [scene.node_name(node.id), "Down".to_owned()].into_iter().find_map(|text| {
                    Inscription::new(at, width / (DIGIT * text.len() as f32).max(2.4), text, Ink::Fault)
                }),
            });
        }
    }
}
