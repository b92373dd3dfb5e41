//! What never moves: platforms, the gantry with its spine switches, the tracks, the signal's mast.

use bevy::prelude::*;
use switchyard_view::layout::control::replica_angle;
use switchyard_view::layout::hall::Hall;
use switchyard_view::layout::lane::lane_pose;
use switchyard_view::layout::measures::{
    CONTROL_RADIUS, LANE_DEPTH, LANE_LENGTH, PLATFORM_DEPTH, PLATFORM_HEIGHT, RACK, RACK_RADIUS,
    RACK_SPACING, SIGNAL, SIGNAL_HEIGHT, SPINE, SPINE_BEHIND, SPINE_HEIGHT, TRACK_GAUGE,
};
use switchyard_view::layout::paths::{arc, opening, track};
use switchyard_view::layout::pick::Bounds;
use switchyard_view::layout::pose::Pose;
use switchyard_view::layout::racks::{rack_places, spine_poses};
use switchyard_view::scene_state::{SceneState, Signal};

use super::CurrentScene;
use super::draw_list::{CachedZone, DrawList, Frame, Pen};
use crate::app::AppSystems;
use crate::theme::palette::MaterialId;

pub(super) fn plugin(app: &mut App) {
    app.add_systems(
        Update,
        (build, light_signal).in_set(AppSystems::Mirror).run_if(resource_changed::<CurrentScene>),
    );
}

/// How many there are of each thing; the yard is built anew when this changes.
#[derive(PartialEq, Clone, Copy)]
struct Counts {
    racks: usize,
    replicas: usize,
    spines: usize,
    has_gantry: bool,
}

fn build(scene: Res<CurrentScene>, mut zone: CachedZone<Counts>) {
    let SceneState { racks, replicas, spines, .. } = &scene.0;
    let counts = Counts {
        racks: racks.len(),
        replicas: replicas.len(),
        spines: spines.len(),
        has_gantry: scene.0.shows_gantry(),
    };
    zone.show(counts, |draw_list, &counts| {
        if let Some(hall) = Hall::of(counts.racks) {
            hall_floor(draw_list, &hall);
        } else if counts.racks > 0 {
            apron(draw_list, counts.racks);
            if counts.has_gantry {
                gantry(draw_list, counts);
            }
            tracks(draw_list, counts.racks);
        }
        if counts.replicas > 0 {
            control_platform(draw_list, counts.replicas);
        }
        lane(draw_list);
        mast(draw_list);
    });
}

/// The strip of platform on which the arc of racks stands.
fn apron(draw_list: &mut DrawList, racks: usize) {
    let widest = opening(racks) + 0.6 * RACK_SPACING / RACK_RADIUS;
    let (inner, outer) = (RACK_RADIUS - RACK.z / 2.0 - 0.16, RACK_RADIUS + RACK.z / 2.0 + 0.12);
    platform(draw_list, (inner, outer), (-widest, widest), 0.02);
}

/// The floor of a hall, with a line around it and around each of its pods.
fn hall_floor(draw_list: &mut DrawList, hall: &Hall) {
    let floor = hall.floor();
    draw_list.block(&Frame::from(floor.pose), floor.size.with_y(0.02), 0.0, MaterialId::Platform);
    let pods = hall.pods().map(|pod| pod.bounds).filter(|_| hall.pod_count() > 1);
    for Bounds { pose, size } in pods.chain([floor]) {
        let corners = [(-0.5, -0.5), (0.5, -0.5), (0.5, 0.5), (-0.5, 0.5), (-0.5, -0.5)];
        let edge = corners.map(|(x, z)| pose.world(Vec3::new(x * size.x, 0.03, z * size.z)));
        draw_list.path(&edge, Pen::new(MaterialId::PlatformEdge, 1.3));
    }
}

/// A ring-shaped platform with an edge.
pub(super) fn platform(draw_list: &mut DrawList, radii: (f32, f32), angles: (f32, f32), top: f32) {
    let inner = arc(radii.0, angles.0, angles.1, 0.0);
    let mut outer = arc(radii.1, angles.0, angles.1, 0.0);
    // Both arcs have as many points: their number depends on the angles alone.
    draw_list.slab(&inner, &outer, top, MaterialId::Platform);
    let mut edge: Vec<Vec3> = inner;
    outer.reverse();
    edge.extend(outer);
    edge.push(edge[0]);
    let edge: Vec<Vec3> = edge.into_iter().map(|point| point.with_y(top + 0.002)).collect();
    draw_list.path(&edge, Pen::new(MaterialId::PlatformEdge, 1.3));
}

fn control_platform(draw_list: &mut DrawList, replicas: usize) {
    let widest = replica_angle(replicas - 1, replicas) + 0.21;
    let half = PLATFORM_DEPTH / 2.0;
    platform(draw_list, (CONTROL_RADIUS - half, CONTROL_RADIUS + half), (-widest, widest), PLATFORM_HEIGHT);
}

/// Two posts outside the first row, a beam between them, and the spine switches that hang from it.
fn gantry(draw_list: &mut DrawList, counts: Counts) {
    let radius = RACK_RADIUS + SPINE_BEHIND;
    let widest = opening(counts.racks).min(0.62) + 0.115;
    let top = SPINE_HEIGHT + SPINE.y + 0.08;
    let thick = 0.06;
    for side in [-1.0, 1.0] {
        let foot = Pose::on_arc(radius - 0.25, side * widest);
        draw_list.block(&Frame::from(foot), Vec3::new(0.26, 0.05, 0.26), 0.012, MaterialId::Mast);
        let head = Pose::on_arc(radius, side * widest).at.with_y(top);
        draw_list.bar(foot.at, head, thick * 1.25, MaterialId::Mast);
    }
    let beam = arc(radius, -widest, widest, top);
    for pair in beam.chunks(3).zip(beam.chunks(3).skip(1)) {
        draw_list.bar(pair.0[0], pair.1[0], thick, MaterialId::Mast);
    }
    if let (Some(a), Some(b)) = (beam.chunks(3).next_back(), beam.last()) {
        draw_list.bar(a[0], *b, thick, MaterialId::Mast);
    }
    for pose in spine_poses(counts.spines) {
        let frame = Frame::from(pose);
        draw_list.block(&frame, SPINE, 0.014, MaterialId::SwitchBox);
        for x in [-0.45, 0.45] {
            let above = frame.moved(Vec3::new(x * SPINE.x, SPINE.y, 0.0));
            draw_list.block(&above, Vec3::new(0.03, 0.1, 0.03), 0.0, MaterialId::Mast);
        }
    }
}

/// Rails from the signal to each rack.
fn tracks(draw_list: &mut DrawList, racks: usize) {
    for angle in rack_places(racks).iter().filter_map(|place| place.angle) {
        let (a, b) = track(angle);
        let across = Pose::on_arc(1.0, angle).world(Vec3::X) - Pose::on_arc(1.0, angle).at;
        for side in [-0.5, 0.5] {
            let by = across * side * TRACK_GAUGE + Vec3::Y * 0.004;
            draw_list.segment(a + by, b + by, Pen::new(MaterialId::Track, 1.2).alpha(0.8));
        }
    }
}

/// The lane of the queue: a platform that ends at the gate, with two rails and a rail that goes on to the left.
fn lane(draw_list: &mut DrawList) {
    let side = |offset: f32, from: f32, to: f32, y: f32| -> Vec<Vec3> {
        let steps = 36;
        (0..=steps)
            .map(|i| {
                let along = from + (to - from) * i as f32 / steps as f32;
                lane_pose(along).world(Vec3::new(0.0, 0.0, offset)).with_y(y)
            })
            .collect()
    };
    let (from, to, half) = (-0.75, LANE_LENGTH, LANE_DEPTH / 2.0);
    draw_list.slab(
        &side(-half, from, to, 0.0),
        &side(half, from, to, 0.0),
        PLATFORM_HEIGHT,
        MaterialId::Platform,
    );
    let y = PLATFORM_HEIGHT + 0.002;
    let mut edge = side(-half, from, to, y);
    edge.extend(side(half, from, to, y).into_iter().rev());
    edge.push(edge[0]);
    draw_list.path(&edge, Pen::new(MaterialId::PlatformEdge, 1.3));
    for offset in [-0.26, 0.0, 0.26] {
        draw_list.path(&side(offset, from, to, y), Pen::new(MaterialId::Track, 1.1).alpha(0.5));
    }
    for offset in [-0.26, 0.26] {
        let beyond = side(offset, to, to + 1.6, 0.004);
        draw_list.fading(&beyond, Pen::new(MaterialId::Track, 1.2), (0.8, 0.0));
    }
}

/// Base and pole of the signal, and its lantern box; the lamps are lit apart.
fn mast(draw_list: &mut DrawList) {
    let frame = Frame::at(SIGNAL);
    draw_list.block(&frame, Vec3::new(0.2, 0.045, 0.2), 0.014, MaterialId::Mast);
    draw_list.block(
        &frame.moved(Vec3::Y * 0.04),
        Vec3::new(0.045, SIGNAL_HEIGHT - 0.36, 0.045),
        0.01,
        MaterialId::Mast,
    );
    let lantern = frame.moved(Vec3::Y * (SIGNAL_HEIGHT - 0.34));
    draw_list.block(&lantern, Vec3::new(0.17, 0.34, 0.12), 0.025, MaterialId::Lantern);
}

/// The signal's two lamps: the upper says go, the lower says wait.
fn light_signal(scene: Res<CurrentScene>, mut zone: CachedZone<Signal>) {
    zone.show(scene.0.signal, |draw_list, &signal| {
        for (height, material, lit) in [
            (SIGNAL_HEIGHT - 0.1, MaterialId::SignalGo, signal == Signal::Go),
            (SIGNAL_HEIGHT - 0.24, MaterialId::SignalWait, signal == Signal::Wait),
        ] {
            let at = SIGNAL + Vec3::new(0.0, height, 0.058);
            let frame = Frame::at(at).turned(Quat::from_rotation_x(std::f32::consts::FRAC_PI_2));
            let glass = if lit { material } else { MaterialId::HeadDown };
            draw_list.prism(&frame, 14, (0.052, 0.046), 0.018, glass);
            if lit {
                draw_list.halo(at + Vec3::Z * 0.05, 0.36, material, 0.4);
            }
        }
    });
}
