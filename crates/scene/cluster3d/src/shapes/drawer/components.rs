//! What is on the board of an open node: GPUs under their heat sinks, NVSwitches, CPUs with their memory, and NICs.

use std::f32::consts::FRAC_PI_2;

use bevy::prelude::*;
use switchyard_fabric::Part;
use switchyard_model::GpuFault;

use super::Inside;
use crate::layout::drawer::{CPUS, Component};
use crate::palette::MaterialId;
use crate::scene_hardware::{Condition, Instance, MIG_SLOTS};
use crate::scene_state::{Run, Slot};
use crate::shapes::draw_list::{DrawList, Frame, Pen};
use crate::shapes::racks::part_material;

const FINS: u8 = 13;
/// The height of an idle GPU's heat sink, as a share of a busy one's.
const IDLE: f32 = 0.25;

pub(super) fn draw(draw_list: &mut DrawList, inside: &Inside) {
    let (drawer, id) = (&inside.drawer, inside.node.id);
    for (index, slot) in inside.node.slots.iter().enumerate() {
        let gpu = drawer.gpu(index);
        if !inside.shows(gpu.at) {
            continue;
        }
        socket(draw_list, inside, &gpu);
        let instances: Vec<&Instance> =
            inside.instances.iter().filter(|instance| usize::from(instance.slot) == index).collect();
        if instances.is_empty() {
            whole_gpu(draw_list, inside, index, slot);
        } else {
            split_gpu(draw_list, inside, &gpu, &instances);
        }
    }
    let silver = if inside.is_down() { MaterialId::GpuIdle } else { MaterialId::NvSwitch };
    for index in (0..drawer.build.links.len()).filter(|index| inside.shows(drawer.switch(*index).at)) {
        let (switch, condition) = (drawer.switch(index), inside.condition(Part::NvSwitch(id, index as u32)));
        let at = inside.frame().moved(switch.at);
        draw_list.block(&at, (switch.size * 1.16).with_y(0.007), 0.002, MaterialId::Chassis);
        draw_list.block(&at, switch.size, 0.007, part_material(condition, silver));
        mark(draw_list, inside, &switch, condition);
    }
    for index in (0..usize::from(drawer.build.nics)).filter(|index| inside.shows(drawer.nic(*index).at)) {
        nic(draw_list, inside, index, silver);
    }
    for cpu in (0..CPUS).map(|index| drawer.cpu(index)).filter(|cpu| inside.shows(cpu.at)) {
        let at = inside.frame().moved(cpu.at);
        draw_list.block(&at, (cpu.size * 1.2).with_y(0.007), 0.002, MaterialId::Bezel);
        draw_list.block(&at, cpu.size, 0.006, MaterialId::Handle);
        for x in [-0.175, -0.15, -0.125, -0.1, 0.1, 0.125, 0.15, 0.175] {
            draw_list.fin(&at.moved(Vec3::X * x), Vec3::new(0.009, 0.034, 0.17), 0.002, MaterialId::Chassis);
        }
    }
}

const fn sink_material(run: Run) -> MaterialId {
    if run.is_lit() { MaterialId::Block(run.color) } else { MaterialId::GpuIdle }
}

fn socket(draw_list: &mut DrawList, inside: &Inside, gpu: &Component) {
    let (at, size) = (inside.frame().moved(gpu.at), gpu.size + 0.03);
    draw_list.block(&at, size.with_y(0.008), 0.003, MaterialId::Chassis);
    for (x, z) in [(-1.0, -1.0), (1.0, -1.0), (1.0, 1.0), (-1.0, 1.0)] {
        let screw = at.moved(Vec3::new(x * (size.x / 2.0 - 0.006), 0.0, z * (size.z / 2.0 - 0.006)));
        draw_list.block(&screw, Vec3::new(0.008, 0.016, 0.008), 0.002, MaterialId::NvSwitch);
    }
}

fn whole_gpu(draw_list: &mut DrawList, inside: &Inside, index: usize, slot: &Slot) {
    let (gpu, condition) =
        (inside.drawer.gpu(index), inside.condition(Part::Gpu(inside.node.id, index as u32)));
    // A GPU that is out of use because another part failed is not broken itself.
    let is_broken =
        condition == Some(Condition::Dead) || slot.fault.is_some_and(|fault| fault != GpuFault::Unavailable);
    let (material, height) = match slot.run {
        _ if is_broken => (MaterialId::Bad, IDLE),
        Some(run) => (sink_material(run), 1.0),
        None if inside.is_down() => (MaterialId::GpuDead, IDLE),
        None => (MaterialId::GpuIdle, IDLE),
    };
    let (at, size) = (inside.frame().moved(gpu.at), gpu.size.with_y(gpu.size.y * height));
    let pitch = size.z / f32::from(FINS);
    for fin in 0..FINS {
        let fin = at.moved(Vec3::Z * (f32::from(fin) - f32::from(FINS - 1) / 2.0) * pitch);
        draw_list.fin(&fin, size.with_z(0.6 * pitch), 0.002, material);
    }
    draw_list.fin(&at, size * Vec3::new(0.9, 0.7, 0.98), 0.0, material);
    // The plate that the label is on.
    draw_list.block(
        &at.moved(Vec3::Y * (size.y - 0.004)),
        Vec3::new(0.56 * size.x, 0.007, 0.66 * size.z),
        0.003,
        material,
    );
    if let Some(color) = slot
        .run
        .filter(|run| !run.is_lit())
        .or(slot.held)
        .map(|held| held.color)
        .or(slot.reserved)
        .or(inside.node.reserved)
    {
        draw_list.outline(&at, gpu.size + 0.012, Pen::new(MaterialId::Mark(color), 1.6).alpha(0.8));
    }
    let condition = if is_broken { Some(Condition::Dead) } else { condition };
    if condition == Some(Condition::Slow) {
        draw_list.block(&at, (gpu.size + 0.034).with_y(0.02), 0.004, MaterialId::Warn);
    }
    mark(draw_list, inside, &Component { size, ..gpu }, condition);
}

fn split_gpu(draw_list: &mut DrawList, inside: &Inside, gpu: &Component, instances: &[&Instance]) {
    let frame = inside.frame();
    // The memory slots, which show where they are unused.
    let pitch = gpu.size.z / f32::from(MIG_SLOTS);
    for slot in 0..MIG_SLOTS {
        let at = frame.moved(gpu.at + Vec3::Z * (f32::from(slot) - f32::from(MIG_SLOTS - 1) / 2.0) * pitch);
        draw_list.block(&at, Vec3::new(gpu.size.x - 0.01, 0.01, pitch - 0.007), 0.0, MaterialId::GpuDead);
    }
    for instance in instances {
        let Component { at, size } = inside.drawer.instance(instance);
        let (material, height) = match instance.run {
            _ if instance.is_broken => (MaterialId::Bad, 0.4),
            Some(run) => (sink_material(run), 1.0),
            None => (MaterialId::Handle, 0.4),
        };
        draw_list.fin(&frame.moved(at), size.with_y(size.y * height), 0.004, material);
    }
}

fn nic(draw_list: &mut DrawList, inside: &Inside, index: usize, silver: MaterialId) {
    let (nic, condition) =
        (inside.drawer.nic(index), inside.condition(Part::Nic(inside.node.id, index as u32)));
    let (at, size) = (inside.frame().moved(nic.at), nic.size);
    draw_list.block(&at, (size + 0.01).with_y(0.008), 0.002, MaterialId::Chassis);
    let cage = Vec3::new(0.86 * size.x, size.y, 0.46 * size.z);
    draw_list.block(&at.moved(Vec3::Z * -size.z / 4.0), cage, 0.004, part_material(condition, silver));
    for fin in 0..5_u8 {
        let fin = at.moved(Vec3::new((f32::from(fin) - 2.0) * size.x / 5.5, 0.0, size.z / 4.0));
        draw_list.fin(&fin, Vec3::new(size.x / 10.0, 0.026, 0.4 * size.z), 0.001, MaterialId::Handle);
    }
    mark(draw_list, inside, &Component { at: nic.at - Vec3::Z * size.z / 4.0, size: cage }, condition);
}

/// A faulty part glows, and a dead one also has a cross on it.
fn mark(draw_list: &mut DrawList, inside: &Inside, component: &Component, condition: Option<Condition>) {
    let Some(known) = condition else { return };
    let top = inside.frame().moved(component.top());
    draw_list.halo(
        top.point(Vec3::Y * 0.05),
        top.length(0.26),
        part_material(condition, MaterialId::Bad),
        0.4,
    );
    if known == Condition::Dead {
        let length = 0.9 * component.size.x.min(component.size.z);
        for turn in [0.5 * FRAC_PI_2, -0.5 * FRAC_PI_2] {
            let bar: Frame = top.turned(Quat::from_rotation_y(turn));
            draw_list.block(&bar, Vec3::new(length, 0.007, 0.14 * length), 0.0, MaterialId::Recess);
        }
    }
}
