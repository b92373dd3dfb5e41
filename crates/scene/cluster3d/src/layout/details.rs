//! Hit testing for scene details that can be hovered but not selected, such as the crown, rings, cables and walls.

use glam::Vec3;
use switchyard_actions::thing::Thing;

use super::control::{CELL, TIMER, TIMER_RADIUS, cell_middle};
use super::cut::walls;
use super::dimensions::{CROWN, RACK, REPLICA};
use super::lane::{self, Lane};
use super::paths::{Route, cable, spine_plug};
use super::pick::{Ray, pick};
use super::racks::{PlacedRack, full_racks, spine_poses};
use super::services::service_pipe;
use super::wires::Wiring;
use crate::scene_state::{Health, Kind, LOG_CELLS, Node, Role, SceneState};

/// Hit tolerance for thin lines, in meters.
const THIN: f32 = 0.07;
/// Message limit for hit testing. With more, they are too dense to point at.
const MESSAGES: usize = 64;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Detail {
    Crown,
    Flag,
    Timer,
    Log,
    Message(Kind),
    Reservation,
    /// The status icon of a node that isn't up.
    NodeMark(Health),
    Wall,
    Cable,
    Feed,
    Pipe,
    Stuck,
    Lane,
}

/// A detail's shape as a polyline, for hit testing.
#[derive(Clone, Debug, PartialEq)]
pub struct Outline {
    pub detail: Detail,
    pub points: Vec<Vec3>,
    /// Half its thickness.
    reach: f32,
}

impl Outline {
    /// The point on the outline nearest to the ray, if the ray hits it.
    fn touched(&self, ray: &Ray) -> Option<Vec3> {
        ray.nearest_on(&self.points).filter(|(_, miss)| *miss <= self.reach).map(|(at, _)| at)
    }
}

/// The outlines of all details, with small ones before the larger ones beneath them.
pub fn outlines(scene: &SceneState) -> Vec<Outline> {
    let mut all = Vec::new();
    let mut add = |detail, points, reach| all.push(Outline { detail, points, reach });
    of_control_plane(scene, &mut add);
    for wall in walls(scene) {
        add(
            Detail::Wall,
            wall.points.iter().map(|point| point.with_y(point.y + wall.height * 0.3)).collect(),
            wall.height * 0.3,
        );
    }
    for service in &scene.services {
        add(Detail::Pipe, service_pipe(scene, service.kind), THIN);
    }
    of_racks(scene, &mut add);
    if !scene.staging.hides_queue {
        let track = Lane::of(scene);
        let points = (0..=8u8).map(|step| track.pose(track.length * f32::from(step) / 8.0).at);
        add(Detail::Lane, points.collect(), lane::DEPTH / 4.0);
    }
    all
}

fn of_control_plane(scene: &SceneState, add: &mut dyn FnMut(Detail, Vec<Vec3>, f32)) {
    let wiring = Wiring::of(scene);
    for message in scene.messages.iter().take(MESSAGES) {
        if let Some(way) = Route::of(scene, &wiring, message) {
            add(Detail::Message(message.kind), vec![way.at(message.progress); 2], 1.5 * THIN);
        }
    }
    for replica in &scene.replicas {
        let pose = replica.pose;
        let top = vec![pose.world(Vec3::Y * (REPLICA.y + CROWN / 2.0)); 2];
        match replica.role {
            Role::Leader | Role::StaleLeader => add(Detail::Crown, top, 0.8 * CROWN * pose.scale),
            Role::Candidate => add(Detail::Flag, top, 0.8 * CROWN * pose.scale),
            _ => {}
        }
        if matches!(replica.role, Role::Follower | Role::Candidate) {
            add(Detail::Timer, vec![pose.world(TIMER); 2], TIMER_RADIUS * pose.scale);
        }
        add(
            Detail::Log,
            [0, LOG_CELLS - 1].map(|cell| pose.world(cell_middle(cell))).into(),
            CELL.y / 2.0 * pose.scale,
        );
    }
}

fn of_racks(scene: &SceneState, add: &mut dyn FnMut(Detail, Vec<Vec3>, f32)) {
    let spines = spine_poses(scene.spines.len());
    for placed @ PlacedRack { rack, place, shape, .. } in full_racks(scene) {
        for (i, node) in rack.nodes.iter().enumerate() {
            if let Some(detail) = detail_for_node(node) {
                add(detail, vec![placed.node_front(i); 2], THIN);
            }
        }
        let socket = place.pose.world(Vec3::Y * shape.size.y);
        for spine in &spines {
            add(Detail::Cable, cable(spine_plug(spine, place.angle.unwrap_or(0.0)), socket, 6), THIN);
        }
        if scene.staging.shows_cables {
            add(
                Detail::Feed,
                [-0.6, 0.6].map(|x| place.pose.world(Vec3::new(x, 0.05, RACK.z / 2.0 + 0.07))).into(),
                THIN,
            );
        }
    }
}

fn detail_for_node(node: &Node) -> Option<Detail> {
    match node.health {
        Health::Up if node.runs().any(|run| !run.is_lit()) => Some(Detail::Stuck),
        Health::Up => node.kept_for().map(|_| Detail::Reservation),
        health => Some(Detail::NodeMark(health)),
    }
}

/// The detail that a ray touches, and where.
pub fn pick_detail(scene: &SceneState, ray: &Ray) -> Option<(Detail, Vec3)> {
    let hit = pick(scene, ray);
    // The parts of an open node are explained by themselves.
    if scene.hardware.open.is_some() {
        return None;
    }
    if let Some((Thing::Node(node) | Thing::Slot(node, _), distance)) = hit {
        return Some((detail_for_node(scene.node(node)?)?, ray.origin + ray.direction * distance));
    }
    outlines(scene).iter().find_map(|outline| {
        let at = outline.touched(ray)?;
        // Walls are transparent, so objects behind them take priority.
        let is_before = |distance| {
            outline.detail != Detail::Wall && at.distance(ray.origin) < distance + 1.5 * outline.reach
        };
        hit.is_none_or(|(_, distance)| is_before(distance)).then_some((outline.detail, at))
    })
}
