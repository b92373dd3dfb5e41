//! The parts of a rack that are not nodes: its frame, and the switch on top.

use bevy::prelude::*;

use super::Drawn;
use crate::layout::face::LID;
use crate::palette::MaterialId;
use crate::shapes::draw_list::{DrawList, Frame};

/// The height of the base that a rack stands on.
const FEET: f32 = 0.06;

pub(super) fn draw(draw_list: &mut DrawList, frame: &Frame, rack: &Drawn) {
    let (shape, size) = (&rack.shape, rack.shape.size);
    let (front, height) = (size.z / 2.0, size.y - FEET - LID);
    draw_list.shadow(frame, size);
    let mut part = |at: (f32, f32, f32), size: (f32, f32, f32), chamfer, material| {
        draw_list.block(&frame.moved(at.into()), size.into(), chamfer, material);
    };
    part((0.0, 0.0, 0.0), (size.x - 0.08, FEET, size.z - 0.11), 0.0, MaterialId::GpuDead);
    part((0.0, FEET, -0.035), (size.x, height + 0.02, size.z - 0.09), 0.022, MaterialId::Rack);
    part((0.0, size.y - LID, 0.01), (size.x, LID, size.z), 0.016, MaterialId::Rack);
    part((0.0, FEET, front - 0.03), (size.x - 0.07, 0.05, 0.07), 0.008, MaterialId::Rack);
    for side in [-0.5, 0.5] {
        part(
            (side * (size.x - 0.04), FEET, front - 0.03),
            (0.04, height + 0.01, 0.1),
            0.012,
            MaterialId::Rack,
        );
        for panel in [0.02, 0.51] {
            part(
                (side * (size.x - 0.004), FEET + panel * height, -0.03),
                (0.012, 0.47 * height, 0.68),
                0.005,
                MaterialId::Rack,
            );
        }
    }
    let switch = shape.top_switch();
    part(
        (0.0, switch.middle.y - switch.size.y / 2.0, front - 0.04),
        (switch.size.x, switch.size.y, 0.08),
        0.008,
        MaterialId::Bezel,
    );
    // The dark backing is wider than the rack, so that no light shows between it and its neighbors.
    draw_list.rectangle(
        &frame.moved(Vec3::new(0.0, FEET + height / 2.0, front - 0.07)),
        Vec2::new(size.x + 0.05, height),
        MaterialId::Recess,
    );
    for vent in 1..=5_u8 {
        let slit = frame
            .moved(Vec3::new(0.0, size.y + 0.002, -0.065 * f32::from(vent)))
            .turned(Quat::from_rotation_x(-std::f32::consts::FRAC_PI_2));
        draw_list.rectangle(&slit, Vec2::new(0.68 * size.x, 0.026), MaterialId::Bezel);
    }
}
