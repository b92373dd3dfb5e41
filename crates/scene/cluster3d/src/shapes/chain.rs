//! Draws a chain of services with the pipes between them, and what its failure does to the nodes.

use std::f32::consts::FRAC_PI_2;

use bevy::math::{vec2, vec3};
use bevy::prelude::*;
use switchyard_actions::operations::chain::{Chain, Service, ServiceId, Status};

use super::CurrentScene;
use super::draw_list::{CachedZone, DrawList, Frame, Opacity, Pen};
use crate::layout::chain::{barrier, bounds, pipe, refusal};
use crate::layout::face::RELIEF;
use crate::layout::pick::Bounds;
use crate::layout::racks::{FloorPlan, full_racks, node_face};
use crate::palette::MaterialId;
use crate::scene_state::SceneState;

/// A taller pile would hide the racks. Its label has the exact number.
const MOST_SHEETS: usize = 22;

/// A hero never shows a chain, so an app that does has to add this system itself.
pub fn draw_chain(scene: Res<CurrentScene>, mut zone: CachedZone<(Chain, Bounds, FloorPlan)>) {
    let scene = &scene.0;
    zone.show(
        (scene.chain.clone(), bounds(scene, ServiceId::Storage), FloorPlan::of(scene)),
        |list, (chain, ..)| {
            chain.services.iter().for_each(|service| draw_service(list, scene, service));
            chain.pipes().for_each(|[from, to]| draw_pipe(list, scene, from, to));
            if chain.nodes_have_old_key {
                draw_keys(list, scene);
            }
            draw_cancellations(list, scene);
        },
    );
}

const fn color(status: Status) -> MaterialId {
    match status {
        Status::Normal | Status::Unaffected => MaterialId::Good,
        Status::Waiting | Status::Warning => MaterialId::Warn,
        Status::Failed => MaterialId::Bad,
    }
}

fn draw_service(list: &mut DrawList, scene: &SceneState, service: &Service) {
    let (Bounds { pose, size }, light) = (bounds(scene, service.id), color(service.status));
    let foot = Frame::from(pose);
    let front = foot.moved(vec3(0.0, size.y / 2.0, size.z / 2.0 + 0.004));
    list.shadow(&foot, size * if service.id == ServiceId::Database { 0.75 } else { 1.0 });
    if service.status != Status::Normal {
        list.reflections.push(foot.moved(Vec3::Z * 0.4).glow(size.xz(), 0.25, light, Opacity(0.2, 0.3)));
    }
    match service.id {
        ServiceId::Records => draw_records(list, &foot, scene.chain.queued_records),
        ServiceId::Database => {
            let (radius, seam) =
                (size.x / 2.0, if service.status == Status::Normal { MaterialId::Vent } else { light });
            list.prism(&foot, 40, (radius - 0.012, radius - 0.012), size.y - 0.02, seam);
            for y in [0.0, 0.27, 0.54] {
                list.prism(&foot.moved(Vec3::Y * y), 40, (radius, radius), 0.22, MaterialId::ServiceCase);
            }
            draw_sign(list, &front.moved(Vec3::Z * 0.06), service.status);
        }
        _ => {
            list.block(&foot, size, 0.02, MaterialId::ServiceCase);
            list.rectangle(&front, size.xy() - 0.08, MaterialId::Recess);
            draw_sign(list, &front.moved(vec3(0.22 - size.x / 2.0, 0.0, 0.004)), service.status);
            for inset in [0.1, 0.16, 0.22, 0.28] {
                for x in [inset - size.x / 2.0, size.x / 2.0 - inset] {
                    list.block(
                        &foot.moved(vec3(x, size.y, 0.0)),
                        vec3(0.022, 0.003, 0.4),
                        0.0,
                        MaterialId::Vent,
                    );
                }
            }
        }
    }
    let (columns, rows) = match service.id {
        ServiceId::Storage => (5_u8, 2),
        ServiceId::StateDirectory => (3, 1),
        _ => return,
    };
    for disk in 0..columns * rows {
        let (x, y) = (0.48 + 0.16 * f32::from(disk % columns), 0.08 + 0.32 * f32::from(disk / columns));
        let bay = foot.moved(vec3(x - size.x / 2.0, y, size.z / 2.0));
        list.block(&bay, vec3(0.125, 0.28, 0.06), 0.01, MaterialId::ServiceCase);
        list.rectangle(&bay.moved(vec3(0.0, 0.18, 0.034)), vec2(0.026, 0.13), MaterialId::Recess);
        list.rectangle(&bay.moved(vec3(0.0, 0.055, 0.034)), vec2(0.075, 0.04), light);
    }
}

/// A tray with one sheet for each record.
fn draw_records(list: &mut DrawList, foot: &Frame, count: usize) {
    list.block(foot, vec3(0.8, 0.06, 0.64), 0.015, MaterialId::ServiceCase);
    for side in [-0.38, 0.38] {
        list.block(&foot.moved(Vec3::X * side), vec3(0.04, 0.28, 0.3), 0.01, MaterialId::ServiceCase);
    }
    for sheet in 0..count.min(MOST_SHEETS) {
        let (level, paper) = (sheet as f32, [MaterialId::YourJob, MaterialId::NvSwitch][sheet % 2]);
        let frame = foot.moved(vec3(0.03 * (2.4 * level).sin(), 0.08 + 0.04 * level, 0.0));
        list.block(
            &frame.turned(Quat::from_rotation_y(0.09 * (1.7 * level).sin())),
            vec3(0.6, 0.02, 0.44),
            0.003,
            paper,
        );
    }
}

/// A disk with a check mark, a pause sign, an exclamation mark or a cross.
fn draw_sign(list: &mut DrawList, center: &Frame, status: Status) {
    list.dial(center, (0.135, 0.16), 1.0, MaterialId::Recess);
    list.dial(center, (0.0, 0.135), 1.0, color(status));
    // Each stroke has a position, a length and an angle.
    let strokes = match status {
        Status::Normal | Status::Unaffected => [(-0.042, -0.02, 0.085, -0.8), (0.025, 0.0, 0.15, 0.87)],
        Status::Waiting => [(-0.04, 0.0, 0.13, FRAC_PI_2), (0.04, 0.0, 0.13, FRAC_PI_2)],
        Status::Warning => [(0.0, 0.028, 0.11, FRAC_PI_2), (0.0, -0.067, 0.036, 0.0)],
        Status::Failed => [(0.0, 0.0, 0.17, 0.8), (0.0, 0.0, 0.17, -0.8)],
    };
    for (x, y, length, angle) in strokes {
        let frame = center.moved(vec3(x, y, 0.006)).turned(Quat::from_rotation_z(angle));
        list.rectangle(&frame, vec2(length, 0.035), MaterialId::Recess);
    }
}

fn draw_pipe(list: &mut DrawList, scene: &SceneState, from: &Service, to: &Service) {
    let ([start, end], status, wall) = (pipe(scene, from, to), from.output.0, barrier(scene));
    let (scale, plain) = (wall.pose.scale, MaterialId::ServiceCase);
    let width = 0.055 * scale;
    match from.id {
        _ if status == Status::Normal => list.bar(start, end, width, plain),
        ServiceId::Collector => {
            for dash in 0..7_u8 {
                let [a, b] = [0.25, 0.75].map(|part| start.lerp(end, (f32::from(dash) + part) / 7.0));
                list.bar(a, b, width, plain);
            }
        }
        ServiceId::Accounting => {
            list.bar(start, end.with_x(wall.pose.at.x), width, color(status));
            list.block(&wall.pose.into(), wall.size, 0.015, color(status));
            list.bar(end.with_x(wall.pose.at.x), end, width, plain);
        }
        _ => {
            list.bar(start, end, width, color(status));
            // The state directory is on the controller's right, so its failure travels the other way.
            let turn = if from.id == ServiceId::Controller { FRAC_PI_2 } else { -FRAC_PI_2 };
            let head = Frame::at(start.midpoint(end)).scaled(scale).turned(Quat::from_rotation_z(turn));
            list.prism(&head.moved(Vec3::Y * -0.1), 16, (0.11, 0.0), 0.24, color(status));
        }
    }
}

/// The new key on the controller, and the old one, which has different teeth, on every node.
fn draw_keys(list: &mut DrawList, scene: &SceneState) {
    let Bounds { pose, size } = bounds(scene, ServiceId::Controller);
    draw_key(list, &pose.child(Vec3::Y * (size.y + 0.24)).into(), &[0.17, 0.28, 0.39], MaterialId::Good);
    if let Some(end) = refusal(scene) {
        let start = pose.world(size * vec3(0.42, 1.0, 0.0));
        list.path(&[start, end.at], Pen::new(MaterialId::CutWall, 1.8));
        draw_sign(list, &end.child(Vec3::Y * 0.1).into(), Status::Failed);
    }
    for placed in full_racks(scene) {
        for place in 0..placed.rack.nodes.len() {
            let face = placed.shape.face(place).0;
            let corner = face.part(vec2(0.2, -0.24), Vec2::ZERO).point(RELIEF + 0.02);
            let tag = Frame::from(placed.place.pose.child(corner)).scaled(face.size.y.min(0.42));
            list.rectangle(&tag, vec2(1.16, 0.52), MaterialId::DeadPanel);
            let above = tag.moved(Vec3::Z * 0.02);
            list.hollow_rectangle(&above, vec2(1.16, 0.52), 0.03, MaterialId::Bad);
            draw_key(list, &above, &[0.23, 0.39], MaterialId::Bad);
        }
    }
}

fn draw_key(list: &mut DrawList, center: &Frame, teeth: &[f32], material: MaterialId) {
    list.dial(&center.moved(Vec3::X * -0.26), (0.09, 0.19), 1.0, material);
    list.rectangle(&center.moved(Vec3::X * 0.15), vec2(0.56, 0.085), material);
    for (&x, length) in teeth.iter().zip([0.14, 0.2, 0.14]) {
        list.rectangle(&center.moved(vec3(x, -length / 2.0, 0.0)), vec2(0.08, length), material);
    }
}

/// Outlines the nodes of each canceled job, with an arrow to them from the controller.
fn draw_cancellations(list: &mut DrawList, scene: &SceneState) {
    let (controller, pen) = (bounds(scene, ServiceId::Controller), Pen::new(MaterialId::CutWall, 1.8));
    for (_, nodes) in scene.chain.canceled.iter().filter(|(_, nodes)| !nodes.is_empty()) {
        let mut middle = Vec3::ZERO;
        for (_, face, pose) in nodes.iter().filter_map(|node| node_face(scene, *node)) {
            list.border(&pose.into(), &face.0, RELIEF, pen);
            middle += pose.world(face.0.point(0.9)) / nodes.len() as f32;
        }
        let (start, end) = (controller.pose.world(Vec3::Y * controller.size.y), middle.with_y(0.02));
        let point = |step: u8| {
            let share = f32::from(step) / 24.0;
            let depth = 0.5 + 4.0 * (share - 0.5).powi(3);
            start.lerp(end, depth).with_x(start.x.lerp(end.x, share * share * (3.0 - 2.0 * share)))
        };
        list.path(&Vec::from_iter((0..=24).map(point)), pen);
        list.prism(&Frame::at(end), 12, (0.08, 0.0), 0.17, MaterialId::CutWall);
    }
}
