//! What the scene draws beside the things that can be selected: crown, rings, cables, walls. These can be pointed at, too.

use std::f32::consts::TAU;

use glam::Vec3;
use switchyard_actions::thing::Thing;

use super::control::{CROWN, LogLevels, replica_angle, replica_pose};
use super::cut::cut_lines;
use super::lane::lane_pose;
use super::measures::{
    COLUMN, CONTROL_RADIUS, HEAD_HEIGHT, LANE_DEPTH, LANE_LENGTH, PLATFORM_HEIGHT, RACK, TIMER_RADIUS,
    WALL_HEIGHT,
};
use super::paths::{Way, arc, cable, replica_links, spine_plug, track};
use super::pick::{Ray, pick};
use super::racks::{PlacedRack, full_racks, spine_poses};
use super::services::service_pipe;
use crate::scene_state::{Health, Kind, Node, Role, SceneState};

/// How far a ray may miss a thin line, in metres.
const THIN: f32 = 0.07;
/// Of more messages than these, none could be pointed at.
const MESSAGES: usize = 64;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Detail {
    Crown,
    Flag,
    Timer,
    CommittedLine,
    Message(Kind),
    ReplicaLink,
    Reservation,
    /// What a node wears that is not up.
    NodeMark(Health),
    Wall,
    Cable,
    Feed,
    Pipe,
    Track,
    Lane,
}

/// A detail as a line through the scene.
#[derive(Clone, Debug, PartialEq)]
pub struct Outline {
    pub detail: Detail,
    pub points: Vec<Vec3>,
    /// Half its thickness.
    reach: f32,
}

impl Outline {
    /// Its point that is nearest to the ray, if the ray touches it.
    fn touched(&self, ray: &Ray) -> Option<Vec3> {
        let across = |point: Vec3| (point - ray.origin).reject_from_normalized(ray.direction);
        let nearest = self.points.windows(2).map(|pair| {
            let (from, way) = (across(pair[0]), across(pair[1]) - across(pair[0]));
            let share = (-from.dot(way) / way.length_squared().max(1e-9)).clamp(0.0, 1.0);
            (pair[0].lerp(pair[1], share), (from + way * share).length())
        });
        nearest.filter(|(_, miss)| *miss <= self.reach).min_by(|a, b| a.1.total_cmp(&b.1)).map(|(at, _)| at)
    }
}

/// All details, the fine ones before those that they lie on.
pub fn outlines(scene: &SceneState) -> Vec<Outline> {
    let mut all = Vec::new();
    let mut add = |detail, points, reach| all.push(Outline { detail, points, reach });
    of_control_plane(scene, &mut add);
    for line in cut_lines(scene) {
        add(
            Detail::Wall,
            line.iter().map(|point| point.with_y(WALL_HEIGHT * 0.4)).collect(),
            WALL_HEIGHT * 0.45,
        );
    }
    for service in &scene.services {
        add(Detail::Pipe, service_pipe(scene, service.kind), THIN);
    }
    of_racks(scene, &mut add);
    let lane = (0..=8u8).map(|step| lane_pose(LANE_LENGTH * f32::from(step) / 8.0).at);
    add(Detail::Lane, lane.collect(), LANE_DEPTH / 4.0);
    all
}

fn of_control_plane(scene: &SceneState, add: &mut dyn FnMut(Detail, Vec<Vec3>, f32)) {
    let (levels, count) = (LogLevels::of(scene), scene.replicas.len());
    for message in scene.messages.iter().take(MESSAGES) {
        if let Some(way) = Way::of_message(scene, &levels, message.from, message.to) {
            add(Detail::Message(message.kind), vec![way.at(message.progress); 2], 1.5 * THIN);
        }
    }
    let committed = levels.top(scene.committed);
    for (place, replica) in scene.replicas.iter().enumerate() {
        let pose = replica_pose(place, count);
        let worn = vec![pose.at + Vec3::Y * (levels.head(replica) + HEAD_HEIGHT + CROWN * 0.6); 2];
        let ring = (0..=16u8).map(|step| {
            let angle = TAU * f32::from(step) / 16.0;
            pose.at - TIMER_RADIUS * Vec3::new(angle.sin(), 0.0, angle.cos())
        });
        match replica.role {
            Role::Leader => add(Detail::Crown, worn, CROWN * 0.7),
            Role::Candidate => add(Detail::Flag, worn, CROWN * 0.7),
            _ => {}
        }
        match replica.role {
            Role::Leader => add(Detail::Crown, ring.collect(), THIN),
            Role::Follower | Role::Candidate => add(Detail::Timer, ring.collect(), THIN),
            _ => {}
        }
        if scene.committed > 0 {
            let half = COLUMN / 2.0 + 0.05;
            let corners = [(-half, -half), (half, -half), (half, half), (-half, half), (-half, -half)];
            add(
                Detail::CommittedLine,
                corners.map(|(x, z)| pose.world(Vec3::new(x, committed, z))).into(),
                THIN * 0.7,
            );
            let (from, to) = (replica_angle(place, count), replica_angle(place + 1, count));
            add(Detail::CommittedLine, arc(CONTROL_RADIUS, from, to, PLATFORM_HEIGHT + committed), THIN);
        }
    }
    for (way, _) in replica_links(scene).iter().filter(|(_, light)| *light > 0.0) {
        add(Detail::ReplicaLink, (0..=8u8).map(|step| way.at(f32::from(step) / 8.0)).collect(), THIN / 2.0);
    }
}

fn of_racks(scene: &SceneState, add: &mut dyn FnMut(Detail, Vec<Vec3>, f32)) {
    let spines = spine_poses(scene.spines.len());
    for placed @ PlacedRack { rack, place, shape, .. } in full_racks(scene) {
        for (i, node) in rack.nodes.iter().enumerate() {
            if let Some(detail) = worn_by(node) {
                add(detail, vec![placed.node_front(i); 2], THIN);
            }
        }
        let socket = place.pose.world(Vec3::Y * shape.size.y);
        for spine in spines.iter().filter(|_| scene.shows_gantry()) {
            add(Detail::Cable, cable(spine_plug(spine, place.angle.unwrap_or(0.0)), socket, 6), THIN);
        }
        add(
            Detail::Feed,
            [-0.6, 0.6].map(|x| place.pose.world(Vec3::new(x, 0.05, RACK.z / 2.0 + 0.07))).into(),
            THIN,
        );
        if let Some(angle) = place.angle {
            let (from, to) = track(angle);
            let is_kept = rack.nodes.iter().any(|node| node.kept_for().is_some());
            add(
                if is_kept { Detail::Reservation } else { Detail::Track },
                vec![from, from.lerp(to, 0.15), to],
                THIN,
            );
        }
    }
}

fn worn_by(node: &Node) -> Option<Detail> {
    match node.health {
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
        return Some((worn_by(scene.node(node)?)?, ray.origin + ray.direction * distance));
    }
    outlines(scene).iter().find_map(|outline| {
        let at = outline.touched(ray)?;
        // One looks through a wall at what is behind it.
        let is_before = |distance| {
            outline.detail != Detail::Wall && at.distance(ray.origin) < distance + 1.5 * outline.reach
        };
        hit.is_none_or(|(_, distance)| is_before(distance)).then_some((outline.detail, at))
    })
}
