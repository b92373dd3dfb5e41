//! Draws the storage and accounting services as barrels and a box, with pipes that show their backlogs.

use bevy::prelude::*;

use crate::layout::pick::Bounds;
use crate::layout::services::{service_bounds, service_pipe, service_solids};
use crate::scene_state::{SceneState, Service, ServiceKind, ServiceState};

use super::draw_list::{DrawList, Frame, Pen, ZoneCache};
use crate::palette::MaterialId;
use crate::render::Picture;

/// Sides of a barrel.
const SIDES: u32 = 20;
/// Pipe thickness in meters.
const PIPE: f32 = 0.025;

pub(super) type Cache = ZoneCache<(Vec<Service>, Bounds)>;

pub(super) fn draw(scene: &SceneState, picture: &mut Picture, zone: &mut Cache) {
    zone.show(
        picture,
        (scene.services.clone(), service_bounds(scene, ServiceKind::Storage)),
        |draw_list, (services, _)| {
            services.iter().for_each(|service| draw_service(draw_list, scene, service));
        },
    );
}

fn draw_service(draw_list: &mut DrawList, scene: &SceneState, service: &Service) {
    let solids = service_solids(scene, service.kind);
    for (i, solid) in solids.iter().enumerate() {
        let frame = Frame::from(solid.pose);
        draw_list.shadow(&frame, 0.8 * solid.size);
        // The accounting service's first solid is its daemon.
        if service.kind == ServiceKind::Accounting && i == 0 {
            draw_list.block(&frame, solid.size, 0.02, MaterialId::SwitchBox);
        } else {
            barrel(draw_list, &frame, solid.size);
        }
    }
    pipe(draw_list, &service_pipe(scene, service.kind), service.queue);
    // Mark the first solid if the daemon is down, and the last if the database is frozen.
    let ill = if service.state == ServiceState::Down { solids.first() } else { solids.last() };
    ill.into_iter().for_each(|solid| trouble(draw_list, solid, service.state));
}

/// Three rings of a barrel with seams between them.
fn barrel(draw_list: &mut DrawList, frame: &Frame, size: Vec3) {
    let radius = size.x.min(size.z) / 2.0;
    let (rings, seam) = (3, 0.012);
    let height = (size.y - seam * (rings - 1) as f32) / rings as f32;
    draw_list.prism(frame, SIDES, (radius - 0.02, radius - 0.02), size.y - 0.01, MaterialId::Vent);
    for ring in 0..rings {
        let at = frame.moved(Vec3::Y * (height + seam) * ring as f32);
        draw_list.prism(&at, SIDES, (radius, radius), height, MaterialId::SwitchBox);
    }
}

/// Draws a pipe that glows from the far end in proportion to its backlog.
fn pipe(draw_list: &mut DrawList, line: &[Vec3], queue: f32) {
    let length: f32 = line.windows(2).map(|pair| pair[0].distance(pair[1])).sum();
    let mut left = length;
    for pair in line.windows(2) {
        // Segments overlap slightly, so that bends have no gaps.
        let along = (pair[1] - pair[0]).normalize_or_zero() * PIPE * 0.3;
        left -= pair[0].distance(pair[1]);
        let waits = queue > 0.0 && left < length * queue.clamp(0.05, 1.0);
        draw_list.bar(
            pair[0] - along,
            pair[1] + along,
            PIPE,
            if waits { MaterialId::Warn } else { MaterialId::SwitchBox },
        );
    }
}

/// Draws the icon of a faulty service: two bars if frozen, a lid if read-only, or a cross if down.
fn trouble(draw_list: &mut DrawList, solid: &Bounds, state: ServiceState) {
    let above = Frame::at(solid.pose.at + Vec3::Y * (solid.size.y / 2.0) + Vec3::Z * 0.2).scaled(0.8);
    match state {
        ServiceState::Up => {}
        ServiceState::Frozen => {
            for side in [-1.0, 1.0] {
                let bar = above.moved(Vec3::new(side * 0.06, -0.1, 0.0));
                draw_list.block(&bar, Vec3::new(0.05, 0.2, 0.05), 0.008, MaterialId::Warn);
            }
        }
        ServiceState::ReadOnly => {
            // A padlock.
            draw_list.block(
                &above.moved(Vec3::Y * -0.12),
                Vec3::new(0.2, 0.14, 0.07),
                0.012,
                MaterialId::Warn,
            );
            let point = |x: f32, y: f32| above.point(Vec3::new(x, y, 0.0));
            let shackle = [point(-0.06, 0.0), point(-0.06, 0.08), point(0.06, 0.08), point(0.06, 0.0)];
            draw_list.path(&shackle, Pen::new(MaterialId::Warn, 2.6));
        }
        ServiceState::Down => draw_list.cross(&above, (0.13, 0.13), 0.034),
    }
}
