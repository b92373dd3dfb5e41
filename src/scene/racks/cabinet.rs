//! The parts of a rack that are not nodes: its frame, the switch on top, and an NVL72's switch trays and copper spine.

use bevy::prelude::*;
use switchyard_fabric::Part;
use switchyard_view::layout::face::{LID, RELIEF, RackShape};
use switchyard_view::layout::measures::{RACK_PLINTH, RACK_POST};
use switchyard_view::scene_hardware::Condition;

use super::{Drawn, part_material};
use crate::scene::draw_list::{DrawList, Frame};
use crate::theme::palette::MaterialId;

const COPPER_RODS: u8 = 9;

pub(super) fn draw(draw_list: &mut DrawList, frame: &Frame, rack: &Drawn) {
    let (shape, size) = (&rack.shape, rack.shape.size);
    draw_list.block(
        frame,
        Vec3::new(size.x + 0.02, RACK_PLINTH, size.z + 0.05),
        0.012,
        MaterialId::RackPlinth,
    );
    let post = Vec3::new(RACK_POST, size.y - LID - RACK_PLINTH, RACK_POST);
    let (x, z) = ((size.x - RACK_POST) / 2.0, (size.z - RACK_POST) / 2.0);
    for (right, front) in [(-1.0, -1.0), (1.0, -1.0), (1.0, 1.0), (-1.0, 1.0)] {
        let foot = frame.moved(Vec3::new(right * x, RACK_PLINTH, front * z));
        draw_list.block(&foot, post, 0.006, MaterialId::Chassis);
    }
    let back = Vec3::new(size.x - 2.0 * RACK_POST, post.y, RACK_POST * 0.7);
    draw_list.block(&frame.moved(Vec3::new(0.0, RACK_PLINTH, -z)), back, 0.0, MaterialId::RackBack);
    let lid = frame.moved(Vec3::Y * (size.y - LID));
    draw_list.block(&lid, Vec3::new(size.x + 0.02, LID, size.z + 0.03), 0.012, MaterialId::Chassis);
    for vent in -3..=3_i8 {
        let at = lid.moved(Vec3::new(0.0, LID, 0.07 * f32::from(vent)));
        draw_list.block(&at, Vec3::new(0.62 * size.x, 0.002, 0.026), 0.0, MaterialId::RackBack);
    }
    let switch = shape.top_switch();
    let body = frame.moved(Vec3::Y * (switch.middle.y - switch.size.y / 2.0));
    draw_list.block(&body, switch.size.extend(size.z + 0.02), 0.008, MaterialId::SwitchBox);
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
    let Some(first) = rack.nodes.first() else { return };
    for index in 0..rack.build.rack_switches {
        let (chip, condition) =
            (rack.shape.rack_switch(index), rack.condition(Part::NvSwitch(first.id, index.into())));
        draw_list.plate(frame, &chip, RELIEF, 0.006, part_material(condition, MaterialId::NvSwitch));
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
