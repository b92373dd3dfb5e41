//! The parts of a rack that are not nodes: its frame, the switch on top, and an NVL72's switch trays and copper spine.

use bevy::prelude::*;
use switchyard_fabric::Part;
use switchyard_view::layout::face::{LID, RELIEF, RackShape};
use switchyard_view::scene_state::Node;

use switchyard_view::scene_hardware::Condition;

use super::{Drawn, chip_material, part_material};
use crate::scene::draw_list::{DrawList, Frame};
use crate::theme::palette::MaterialId;

/// The height of the base that a rack stands on.
const FEET: f32 = 0.06;
const COPPER_RODS: u8 = 9;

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
    if shape.switch_trays > 0 {
        switch_trays(draw_list, frame, rack);
        copper_spine(draw_list, frame, shape);
    }
}

fn switch_trays(draw_list: &mut DrawList, frame: &Frame, rack: &Drawn) {
    for tray in (0..rack.shape.switch_trays).map(|tray| rack.shape.switch_tray(tray)) {
        let foot = frame.moved(Vec3::Y * (tray.middle.y - tray.size.y / 2.0));
        draw_list.block(&foot, tray.size.extend(rack.shape.size.z + 0.03), 0.008, MaterialId::SwitchBox);
    }
    let traffic = rack.nodes.iter().any(Node::has_nvlink_traffic);
    let Some(first) = rack.nodes.first() else { return };
    for index in 0..rack.build.rack_switches {
        let (chip, condition) =
            (rack.shape.rack_switch(index), rack.condition(Part::NvSwitch(first.id, index.into())));
        draw_list.plate(frame, &chip, RELIEF, 0.006, part_material(condition, chip_material(traffic)));
        if condition == Some(Condition::Dead) {
            draw_list.halo(frame.point(chip.point(0.08)), frame.length(0.3), MaterialId::Bad, 0.55);
        }
    }
}

/// In a real rack the cables are at the back. Here they run along the sides, where they can be seen.
fn copper_spine(draw_list: &mut DrawList, frame: &Frame, shape: &RackShape) {
    let (low, high) = (shape.face(0).0.middle.y, shape.top_switch().middle.y - 0.1);
    for side in [-1.0, 1.0] {
        let x = side * (shape.size.x / 2.0 + 0.004);
        for rod in 0..COPPER_RODS {
            let z = 0.24 - 0.066 * f32::from(rod);
            let size = Vec3::new(0.008, high - low, 0.018);
            draw_list.block(&frame.moved(Vec3::new(x, low, z)), size, 0.0, MaterialId::Copper);
            let tray = shape.switch_tray(usize::from(rod) % shape.switch_trays).middle.y;
            let ends = [z, 0.36].map(|z| frame.point(Vec3::new(x + side * 0.008, tray, z)));
            draw_list.bar(ends[0], ends[1], frame.length(0.01), MaterialId::Copper);
        }
    }
}
