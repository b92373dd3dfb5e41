//! The replicas: servers with an election timer and the latest log entries on their fronts. The panels add the letters and numbers.

use std::f32::consts::FRAC_PI_2;

use bevy::prelude::*;

use super::draw_list::{CachedZone, DrawList, Frame, ZoneCache};
use super::{Animating, CurrentScene, ReducedMotion, approach, crown, ease_out};
use crate::layout::control::{CELL, TIMER, TIMER_RADIUS, cell_middle};
use crate::layout::dimensions::REPLICA;
use crate::layout::pose::Pose;
use crate::palette::MaterialId;
use crate::render::Picture;
use crate::scene_state::{LOG_CELLS, LogEntry, Replica, Role, SceneState};

/// How long the crown takes to come down on a new leader, in seconds.
const CROWNING_SECS: f32 = 0.5;
const RING: (f32, f32) = (0.093, TIMER_RADIUS);
/// The height of a server's feet.
const FEET: f32 = 0.03;

pub(super) fn plugin(app: &mut App) {
    app.add_systems(Update, draw_crown.in_set(Animating));
}

/// Timers and logs change far more often than the rest, so each has a zone of its own.
#[derive(Default)]
pub(super) struct Cache {
    servers: ZoneCache<Vec<(Pose, Role, bool)>>,
    logs: ZoneCache<Vec<Log>>,
    timers: ZoneCache<Vec<(Pose, f32)>>,
}

pub(super) fn draw(scene: &SceneState, picture: &mut Picture, cache: &mut Cache) {
    draw_servers(scene, picture, &mut cache.servers);
    draw_logs(scene, picture, &mut cache.logs);
    draw_timers(scene, picture, &mut cache.timers);
}

fn draw_servers(scene: &SceneState, picture: &mut Picture, zone: &mut ZoneCache<Vec<(Pose, Role, bool)>>) {
    let replicas = &scene.replicas;
    zone.show(
        picture,
        replicas.iter().map(|replica| (replica.pose, replica.role, replica.paused)).collect(),
        |draw_list, _| {
            for replica in replicas {
                case(draw_list, replica.pose);
                marks(draw_list, replica);
            }
        },
    );
}

fn case(draw_list: &mut DrawList, pose: Pose) {
    let (frame, body) = (Frame::from(pose), Vec3::new(1.2, REPLICA.y - FEET, REPLICA.z - 0.02));
    let front = frame.moved(TIMER.with_x(0.0) - Vec3::Z * 0.008);
    if pose.at.y < 0.1 {
        draw_list.shadow(&Frame::from(pose.with_y(0.0)), body);
    }
    draw_list.block(&frame.moved(Vec3::Y * FEET), body, 0.02, MaterialId::Case);
    draw_list.block(
        &frame.moved(Vec3::new(0.0, FEET, body.z / 2.0)),
        Vec3::new(REPLICA.x, body.y, 0.02),
        0.008,
        MaterialId::Case,
    );
    draw_list.rectangle(&front, Vec2::new(1.165, 0.284), MaterialId::Recess);
    for side in [-1.0, 1.0] {
        draw_list.block(
            &frame.moved(Vec3::X * side * 0.48),
            Vec3::new(0.1, FEET, body.z - 0.1),
            0.0,
            MaterialId::Recess,
        );
        for y in [-0.1, 0.1] {
            draw_list.rectangle(
                &front.moved(Vec3::new(side * 0.614, y, 0.0)),
                Vec2::splat(0.018),
                MaterialId::Vent,
            );
        }
        for slit in 0..6_u8 {
            let middle = Vec3::new(side * (0.29 + 0.045 * f32::from(slit)), REPLICA.y + 0.002, 0.0);
            draw_list.rectangle(
                &frame.moved(middle).turned(Quat::from_rotation_x(-FRAC_PI_2)),
                Vec2::new(0.016, body.z / 2.0),
                MaterialId::CaseVent,
            );
        }
    }
}

/// Every role has its own shape, so that color isn't the only cue.
fn marks(draw_list: &mut DrawList, replica: &Replica) {
    let frame = Frame::from(replica.pose);
    let (top, front) = (frame.moved(Vec3::Y * REPLICA.y), frame.moved(TIMER.with_x(0.0)));
    let (radii, ring) = match replica.role {
        Role::Leader => ((0.0, TIMER_RADIUS), MaterialId::Leader),
        Role::StaleLeader => (RING, MaterialId::Leader),
        _ => (RING, MaterialId::GpuIdle),
    };
    draw_list.dial(&frame.moved(TIMER - Vec3::Z * 0.004), radii, 1.0, ring);
    // The role marks stand at the front edge, and are smaller in a column, where another replica is above them.
    let edge = top.moved(Vec3::Z * REPLICA.z / 2.0).scaled(if replica.pose.scale > 1.0 { 0.6 } else { 1.0 });
    match replica.role {
        Role::StaleLeader => crown::hollow(draw_list, &top),
        Role::Down => {
            draw_list.cross(&edge.moved(Vec3::Y * 0.1), (0.085, 0.085), 0.032);
            draw_list.hollow_rectangle(&front, Vec2::new(1.19, 0.31), 0.016, MaterialId::Bad);
        }
        Role::Candidate => {
            draw_list.block(&edge, Vec3::new(0.014, 0.2, 0.014), 0.0, MaterialId::Message);
            draw_list.block(
                &edge.moved(Vec3::new(0.09, 0.09, 0.01)),
                Vec3::new(0.17, 0.11, 0.014),
                0.0,
                MaterialId::Crown,
            );
            draw_list.hollow_rectangle(&front, Vec2::new(1.19, 0.31), 0.016, MaterialId::Leader);
        }
        Role::Leader | Role::Follower | Role::Learner | Role::Spare => {}
    }
    if replica.paused {
        for x in [-0.47, -0.39] {
            draw_list.block(&edge.moved(Vec3::X * x), Vec3::new(0.04, 0.16, 0.04), 0.008, MaterialId::Cone);
        }
    }
}

fn draw_crown(
    (scene, reduced, time): (Res<CurrentScene>, Res<ReducedMotion>, Res<Time<Real>>),
    mut height: Local<f32>,
    mut zone: CachedZone<Option<Pose>>,
) {
    let leader = scene.0.replicas.iter().find(|replica| replica.role == Role::Leader);
    match leader {
        Some(_) => {
            approach(&mut height, 0.0, if reduced.0 { 1.0 } else { time.delta_secs() / CROWNING_SECS });
        }
        None => *height = 1.0,
    }
    let foot = Vec3::Y * (REPLICA.y + 0.015 + 0.4 * (1.0 - ease_out(1.0 - *height)));
    zone.show(leader.map(|leader| leader.pose.child(foot)), |draw_list, pose| {
        // It grows less than its server does in a column.
        pose.iter()
            .for_each(|pose| crown::solid(draw_list, &Frame::from(*pose).scaled(pose.scale.sqrt().recip())));
    });
}

type Log = (Pose, bool, [Option<LogEntry>; LOG_CELLS]);

fn draw_logs(scene: &SceneState, picture: &mut Picture, zone: &mut ZoneCache<Vec<Log>>) {
    let logs = scene
        .replicas
        .iter()
        .filter(|replica| scene.shows_log(replica))
        .map(|replica| (replica.pose, replica.role == Role::Down, replica.log));
    zone.show(picture, logs.collect(), |draw_list, logs| {
        for &(pose, is_down, log) in logs {
            for (cell, entry) in log.into_iter().enumerate() {
                let middle = Frame::from(pose).moved(cell_middle(cell));
                let Some(entry) = entry else {
                    draw_list.rectangle(&middle, CELL, MaterialId::Vent);
                    continue;
                };
                let material =
                    if is_down { MaterialId::IdleOutline } else { MaterialId::of_term(entry.term) };
                match entry.committed {
                    true => draw_list.rectangle(&middle, CELL, material),
                    false => draw_list.hollow_rectangle(&middle, CELL, 0.011, material),
                }
                if entry.is_replacement {
                    draw_list.hollow_rectangle(
                        &middle.moved(Vec3::Z * 0.004),
                        CELL + Vec2::new(0.04, 0.06),
                        0.014,
                        MaterialId::Leader,
                    );
                }
            }
        }
    });
}

fn draw_timers(scene: &SceneState, picture: &mut Picture, zone: &mut ZoneCache<Vec<(Pose, f32)>>) {
    let waiting =
        scene.replicas.iter().filter(|replica| matches!(replica.role, Role::Follower | Role::Candidate));
    zone.show(
        picture,
        waiting.map(|replica| (replica.pose, replica.timer.clamp(0.0, 1.0))).collect(),
        |draw_list, timers| {
            for &(pose, left) in timers {
                draw_list.dial(&Frame::from(pose).moved(TIMER), RING, left, MaterialId::Lamp);
            }
        },
    );
}
