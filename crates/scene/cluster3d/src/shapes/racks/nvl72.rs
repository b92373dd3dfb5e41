//! An NVL72's cabinet, which is open on one side: its frame, its trays, and the copper spine behind them.

use bevy::prelude::*;
use switchyard_fabric::Part;

use super::{Drawn, part_material};
use crate::layout::face::{LID, Patch, RELIEF, RackShape};
use crate::layout::nvl72::{COPPER_RODS, on_rod};
use crate::palette::MaterialId;
use crate::scene_hardware::Condition;
use crate::scene_state::Node;
use crate::shapes::draw_list::{DrawList, Frame, Pen};

const BASE: f32 = 0.1;
const POST: f32 = 0.045;
/// The trays are shortened to leave the spine in sight.
const TRAY_DEPTH: f32 = 0.34;

pub(super) fn draw(draw_list: &mut DrawList, frame: &Frame, rack: &Drawn) {
    let shape = &rack.shape;
    cabinet(draw_list, frame, shape.size);
    let mut tray = |front: Patch, out: f32, material| {
        let foot = frame.moved(front.point(out - TRAY_DEPTH / 2.0) - Vec3::Y * 0.42 * front.size.y);
        draw_list.block(
            &foot,
            Vec3::new(front.size.x + POST, 0.84 * front.size.y, TRAY_DEPTH),
            0.008,
            material,
        );
    };
    tray(shape.top_switch(), 0.0, MaterialId::Bezel);
    (0..rack.nodes.len()).for_each(|place| tray(shape.face(place).0, -0.02, MaterialId::Chassis));
    (0..shape.switch_trays).for_each(|index| tray(shape.switch_tray(index), 0.015, MaterialId::Handle));
    switches(draw_list, frame, rack);
    copper_spine(draw_list, frame, shape);
}

fn cabinet(draw_list: &mut DrawList, frame: &Frame, size: Vec3) {
    draw_list.shadow(frame, size);
    draw_list.block(frame, (size + 0.04).with_y(BASE), 0.016, MaterialId::Chassis);
    draw_list.block(
        &frame.moved(Vec3::Y * (size.y - LID)),
        (size + 0.04).with_y(LID),
        0.016,
        MaterialId::Chassis,
    );
    let (corner, height) = ((size - POST) / 2.0, size.y - BASE - LID);
    let foot = |x: f32, z: f32| frame.moved(Vec3::new(x * corner.x, BASE, z * corner.z));
    for (x, z) in [(-1.0, -1.0), (1.0, -1.0), (-1.0, 1.02), (1.0, 1.02)] {
        draw_list.block(&foot(x, z), Vec3::new(POST, height, POST), 0.01, MaterialId::Chassis);
    }
    draw_list.block(&foot(0.0, -1.0), Vec3::new(size.x - POST, height, 0.01), 0.0, MaterialId::Board);
    draw_list.block(&foot(-1.0, 0.0), Vec3::new(0.01, height, size.z - POST), 0.0, MaterialId::Bezel);
}

fn switches(draw_list: &mut DrawList, frame: &Frame, rack: &Drawn) {
    let traffic = rack.nodes.iter().any(Node::has_nvlink_traffic);
    let Some(first) = rack.nodes.first() else { return };
    for index in 0..rack.build.rack_switches {
        let (chip, condition) =
            (rack.shape.rack_switch(index), rack.condition(Part::NvSwitch(first.id, index.into())));
        draw_list.plate(
            frame,
            &chip,
            RELIEF,
            0.006,
            part_material(condition, if traffic { MaterialId::Lamp } else { MaterialId::NvSwitch }),
        );
        if condition == Some(Condition::Dead) {
            draw_list.halo(frame.point(chip.point(0.08)), frame.length(0.3), MaterialId::Bad, 0.55);
        }
    }
}

/// Each switch tray has a rod that passes all of the nodes. They are lines, because boxes this thin would shimmer.
fn copper_spine(draw_list: &mut DrawList, frame: &Frame, shape: &RackShape) {
    let pen = Pen::new(MaterialId::Copper, 1.3);
    for rod in 0..COPPER_RODS {
        let [low, high] = [0, shape.nodes.saturating_sub(1)]
            .map(|place| frame.point(on_rod(shape, rod, shape.face(place).0.middle.y)));
        draw_list.segment(low, high, pen.alpha(0.85));
        let tray = shape.switch_tray(usize::from(COPPER_RODS - 1 - rod) % shape.switch_trays);
        let joint = on_rod(shape, rod, tray.middle.y);
        draw_list.segment(frame.point(joint), frame.point(joint.with_z(tray.point(-TRAY_DEPTH).z)), pen);
        draw_list.block(&frame.moved(joint - Vec3::Y * 0.015), Vec3::splat(0.03), 0.006, MaterialId::Copper);
    }
}
