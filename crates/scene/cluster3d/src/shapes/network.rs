//! Draws switch ports and spine-to-leaf cables. Brightness shows traffic, and disconnected cables hang loose.

use bevy::prelude::*;

use super::draw_list::{DrawList, Frame, Pen, ZoneCache};
use crate::layout::dimensions::SPINE;
use crate::layout::face::RackShape;
use crate::layout::paths::{cable, spine_plug};
use crate::layout::racks::{PlacedRack, RackPlace, full_racks, spine_poses};
use crate::palette::MaterialId;
use crate::render::Picture;
use crate::scene_state::SceneState;

/// Ports on the front of a leaf switch.
const LEAF_PORTS: usize = 12;
/// Ports on the front of a spine switch.
const SPINE_PORTS: usize = 16;

pub(super) type Cache = ZoneCache<DrawnState>;

/// The state that the drawing depends on: each switch's traffic in sixteenths, and which cables are disconnected.
#[derive(PartialEq, Default)]
pub(super) struct DrawnState {
    leaves: Vec<Leaf>,
    spines: Vec<u8>,
}

/// A leaf switch with its cables.
#[derive(PartialEq, Clone, Copy)]
struct Leaf {
    place: RackPlace,
    shape: RackShape,
    traffic: u8,
    /// Whether the rack is isolated by a partition.
    cut: bool,
    /// Whether the switch has failed.
    dead: bool,
}

impl DrawnState {
    fn of(scene: &SceneState) -> Self {
        let step = |traffic: f32| (traffic.clamp(0.0, 1.0) * 16.0).round() as u8;
        let cut = scene.is_cut();
        let leaf = |PlacedRack { rack, place, shape, .. }| {
            let dead = scene.dead_leaves.contains(&rack.id);
            Leaf {
                place,
                shape,
                traffic: if dead { 0 } else { step(rack.traffic) },
                cut: cut && rack.is_apart(),
                dead,
            }
        };
        Self {
            leaves: full_racks(scene).map(leaf).collect(),
            spines: scene.spines.iter().map(|&traffic| step(traffic)).collect(),
        }
    }
}

pub(super) fn draw(scene: &SceneState, picture: &mut Picture, zone: &mut Cache) {
    zone.show(picture, DrawnState::of(scene), switches);
}

fn switches(draw_list: &mut DrawList, now: &DrawnState) {
    let spines = spine_poses(now.spines.len());
    for (pose, &traffic) in spines.iter().zip(&now.spines) {
        draw_list.block(&Frame::from(*pose), SPINE, 0.014, MaterialId::SwitchBox);
        ports(draw_list, &Frame::from(*pose), SPINE, SPINE_PORTS, traffic);
    }
    for &Leaf { place, shape, traffic, cut, dead } in &now.leaves {
        let (rack, switch) = (Frame::from(place.pose), shape.top_switch());
        // The ports leave room for the rack's name.
        let row = switch.part(Vec2::X * 0.13, Vec2::new(0.86, 1.0));
        let leaf = rack.moved((row.middle - Vec2::Y * row.size.y / 2.0).extend(0.0));
        ports(draw_list, &leaf, row.size.extend(shape.size.z), LEAF_PORTS, traffic);
        if dead {
            draw_list.cross(&rack.moved(switch.point(0.04)), (0.16, 0.08), 0.035);
        }
        let socket = rack.point(Vec3::Y * shape.size.y);
        for (pose, &carried) in spines.iter().zip(&now.spines) {
            let plug = spine_plug(pose, place.angle.unwrap_or(0.0));
            strand(draw_list, plug, socket, traffic.min(carried), cut || dead);
        }
    }
}

/// Lit and dark ports on the front of a switch.
fn ports(draw_list: &mut DrawList, frame: &Frame, size: Vec3, count: usize, traffic: u8) {
    let pitch = size.x * 0.74 / count as f32;
    let lit = (usize::from(traffic) * count).div_ceil(16);
    for i in 0..count {
        let x = (i as f32 - (count - 1) as f32 / 2.0) * pitch;
        let at = frame.moved(Vec3::new(x, size.y * 0.4, size.z / 2.0 + 0.003));
        draw_list.rectangle(&at, Vec2::new(pitch * 0.7, size.y * 0.3), MaterialId::Recess);
        if i < lit {
            draw_list.rectangle(
                &at.moved(Vec3::Y * size.y * 0.28),
                Vec2::new(pitch * 0.4, size.y * 0.09),
                MaterialId::StatusLight,
            );
        }
    }
}

/// One cable.
fn strand(draw_list: &mut DrawList, plug: Vec3, socket: Vec3, traffic: u8, cut: bool) {
    let points = cable(plug, socket, 14);
    if cut {
        let loose = Pen::new(MaterialId::Bad, 1.8);
        let half = points.len() / 2;
        draw_list.path(&points[..half - 1], loose);
        draw_list.path(&points[half + 2..], loose);
        return;
    }
    draw_list.path(&points, Pen::new(MaterialId::Cable, 1.3).alpha(0.75));
    if traffic > 0 {
        let share = f32::from(traffic) / 16.0;
        draw_list.path(&points, Pen::new(MaterialId::Traffic, 1.6).alpha(share * 0.9));
    }
}
