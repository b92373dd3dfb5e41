//! The racks of a data hall that are too small on screen for their hardware: each has a tile for every node, or every GPU.

use bevy::prelude::*;
use switchyard_view::layout::face::{Patch, RELIEF, RackShape};
use switchyard_view::layout::pose::Pose;
use switchyard_view::layout::racks::{PlacedRack, RackDetail, placed_racks};
use switchyard_view::scene_state::{Health, Node, Slot};

use super::CurrentScene;
use super::draw_list::{DrawList, Frame};
use crate::app::AppSystems;
use crate::camera::Sight;
use crate::render::{Picture, Zone};
use crate::theme::palette::MaterialId;

/// Racks that are drawn again together when one of them changes.
const TOGETHER: usize = 16;

pub(super) fn plugin(app: &mut App) {
    let has_changed = resource_changed::<CurrentScene>.or_eager(resource_changed::<Sight>);
    app.add_systems(Update, draw.in_set(AppSystems::Mirror).run_if(has_changed));
}

/// Some neighboring racks as they were last drawn.
#[derive(Default)]
struct Group {
    zone: Zone,
    drawn: Vec<Drawn>,
}

struct Drawn {
    look: (Pose, RackShape, RackDetail),
    nodes: Vec<Node>,
}

fn draw(
    scene: Res<CurrentScene>,
    sight: Res<Sight>,
    mut picture: ResMut<Picture>,
    mut groups: Local<Vec<Group>>,
) {
    let racks = placed_racks(&scene.0);
    let count = racks.len().div_ceil(TOGETHER);
    let kept = groups.len().min(count);
    groups.drain(kept..).for_each(|group| picture.remove(group.zone));
    groups.resize_with(count, Group::default);
    let look = |placed: &PlacedRack<'_>| (placed.place.pose, placed.shape, placed.detail(&sight));
    let is_same = |(drawn, placed): (&Drawn, &PlacedRack<'_>)| {
        let has_tiles = matches!(drawn.look.2, RackDetail::Nodes | RackDetail::Gpus);
        drawn.look == look(placed) && (!has_tiles || !scene.is_changed() || drawn.nodes == placed.rack.nodes)
    };
    for (group, racks) in groups.iter_mut().zip(racks.chunks(TOGETHER)) {
        if group.drawn.len() == racks.len() && group.drawn.iter().zip(racks).all(is_same) {
            continue;
        }
        group.drawn = racks
            .iter()
            .map(|placed| Drawn { look: look(placed), nodes: placed.rack.nodes.clone() })
            .collect();
        let mut draw_list = DrawList::default();
        group.drawn.iter().for_each(|drawn| rack(&mut draw_list, drawn));
        picture.print(&mut group.zone, &draw_list);
    }
}

fn rack(draw_list: &mut DrawList, Drawn { look: (pose, shape, detail), nodes }: &Drawn) {
    if matches!(detail, RackDetail::Hardware | RackDetail::Hidden) {
        return;
    }
    let frame = Frame::from(*pose);
    draw_list.block(&frame, shape.size, 0.0, MaterialId::Cabinet);
    for (place, node) in nodes.iter().enumerate() {
        let face = shape.face(place);
        let mut plate = |patch: &Patch, depth, material| draw_list.plate(&frame, patch, depth, 0.0, material);
        match (health_material(node.health), detail) {
            (Some(material), RackDetail::Nodes) => plate(&node_tile(&face.0), RELIEF, material),
            (None, RackDetail::Nodes) => {
                // GPUs of one color form a stripe, so that a node that is half idle looks half idle.
                let (count, mut from) = (node.slots.len() as u8, 0);
                for stripe in node.slots.chunk_by(|a, b| slot_material(a) == slot_material(b)) {
                    let to = from + stripe.len() as u8;
                    plate(&node_tile(&face.0).columns(from..to, count), RELIEF, slot_material(&stripe[0]));
                    from = to;
                }
            }
            (health, _) => {
                plate(&face.0, RELIEF / 2.0, health.unwrap_or(MaterialId::Tray));
                for (index, slot) in node.slots.iter().enumerate() {
                    let material =
                        if node.health == Health::Down { MaterialId::GpuDead } else { slot_material(slot) };
                    plate(&face.tile(index, node.slots.len()), RELIEF, material);
                }
            }
        }
    }
}

/// A little smaller than the node's face, so that the gaps between nodes are at least a pixel wide.
fn node_tile(face: &Patch) -> Patch {
    face.part(Vec2::ZERO, Vec2::new(0.95, 0.84))
}

const fn health_material(health: Health) -> Option<MaterialId> {
    match health {
        Health::Up | Health::Draining => None,
        Health::Drained => Some(MaterialId::TrayDown),
        Health::Suspect => Some(MaterialId::Warn),
        Health::Fenced => Some(MaterialId::Fence),
        Health::Down => Some(MaterialId::Bad),
    }
}

fn slot_material(slot: &Slot) -> MaterialId {
    match (slot.fault, slot.run, slot.held) {
        (Some(_), ..) => MaterialId::Bad,
        (_, Some(run), _) => MaterialId::Run(run.colour),
        (_, _, Some(held)) => MaterialId::Reserved(held.colour),
        _ => MaterialId::GpuIdle,
    }
}
