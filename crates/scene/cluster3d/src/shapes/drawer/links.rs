//! The NVLinks and network cables of an open node. They light up in the color of the job whose traffic they carry.

use bevy::prelude::*;
use switchyard_fabric::Part;

use super::Inside;
use crate::layout::drawer::Bundle;
use crate::palette::MaterialId;
use crate::scene_hardware::Condition;
use crate::shapes::draw_list::{DrawList, Pen};
use crate::shapes::racks::part_material;

const STEPS: u8 = 14;

fn curve(point: impl Fn(f32) -> Vec3) -> Vec<Vec3> {
    (0..=STEPS).map(|step| point(f32::from(step) / f32::from(STEPS))).collect()
}

/// A link is down if either of its ends is.
fn condition(inside: &Inside, slot: usize, bundle: &Bundle) -> Option<Condition> {
    let id = inside.node.id;
    let switch = bundle.switch.and_then(|switch| inside.condition(Part::NvSwitch(id, switch.into())));
    switch.or_else(|| inside.condition(Part::NvLink(id, slot as u32)))
}

pub(super) fn draw(draw_list: &mut DrawList, inside: &Inside) {
    let frame = inside.frame();
    for slot in
        (0..inside.drawer.gpus).filter(|slot| inside.shows(inside.drawer.gpu(*slot).at - Vec3::Z * 0.5))
    {
        let traffic = inside.open.link_traffic.get(slot).copied().flatten();
        for bundle in inside.drawer.bundles(slot) {
            let (pen, lift) = match (condition(inside, slot, &bundle), traffic) {
                (Some(Condition::Dead), _) => (Pen::new(MaterialId::Bad, 1.6).dashed(0.03), 0.004),
                (Some(Condition::Slow), _) => (Pen::new(MaterialId::Warn, 1.5), 0.004),
                (None, Some(color)) => (Pen::new(MaterialId::Mark(color), 1.3).alpha(0.85), 0.002),
                (None, None) => (Pen::new(MaterialId::Cable, 1.1).alpha(0.6), 0.0),
            };
            for link in 0..bundle.links {
                draw_list.path(
                    &curve(|share| frame.point(bundle.point(link.into(), share) + Vec3::Y * lift)),
                    pen,
                );
            }
        }
    }
    for index in (0..usize::from(inside.drawer.build.nics)).filter(|_| inside.out > 0.6) {
        cable(draw_list, inside, index);
    }
}

/// Draws a cable from the NIC back into the rack, where the cables are bundled.
fn cable(draw_list: &mut DrawList, inside: &Inside, index: usize) {
    let (frame, nic) = (inside.frame(), inside.drawer.nic(index));
    let from = nic.at + Vec3::new(0.0, 0.02, -nic.size.z / 2.0);
    let traffic = inside.open.nic_traffic.get(index).copied().flatten();
    let healthy = traffic.map_or(MaterialId::Handle, MaterialId::Block);
    let material = part_material(inside.condition(Part::Nic(inside.node.id, index as u32)), healthy);
    let plug = Vec3::new(0.4 * nic.size.x, 0.022, 0.05);
    draw_list.block(&frame.moved(from - Vec3::new(0.0, 0.011, 0.02)), plug, 0.003, material);
    // An NVL72 tray's cables run along its walls, past the GPUs.
    let is_at_front = from.z > 1.0;
    let to = if is_at_front {
        Vec3::new(from.x.signum() * 0.405 + 0.04 * from.x, 0.02, from.z - 0.14)
    } else {
        Vec3::new(0.42 * from.x, 0.03, -0.3)
    };
    let mut points = curve(|share| {
        from.lerp(to, share).with_x(from.x + (to.x - from.x) * share * share * (3.0 - 2.0 * share))
    });
    if is_at_front {
        points.push(to.with_z(-0.3));
    }
    for piece in points.windows(2) {
        draw_list.bar(frame.point(piece[0]), frame.point(piece[1]), frame.length(0.011), material);
    }
}

/// One bead for each bundle that carries traffic, at `phase` of a round trip.
pub(super) fn beads(inside: &Inside, phase: f32) -> Vec<Vec3> {
    let (frame, mut beads) = (inside.frame(), Vec::new());
    for (slot, _) in inside.open.link_traffic.iter().enumerate().filter(|(_, traffic)| traffic.is_some()) {
        for (index, bundle) in inside.drawer.bundles(slot).iter().enumerate() {
            if condition(inside, slot, bundle) != Some(Condition::Dead) {
                let share = (phase + 0.37 * index as f32 + 0.23 * slot as f32).fract();
                let share = if (slot + index) % 2 == 0 { share } else { 1.0 - share };
                beads.push(frame.point(bundle.point(f32::from(bundle.links - 1) / 2.0, share)));
            }
        }
    }
    beads
}
