//! The racks of a data hall that are too small on screen for their hardware: each has a tile for every node, or every GPU.

use bevy::prelude::*;
use switchyard_model::JobId;

use super::draw_list::{DrawList, Frame, Opacity};
use super::stall_wave::{StallWave, before_stall, spread};
use super::{Animating, CurrentScene};
use crate::camera::Projection;
use crate::layout::face::{Patch, RELIEF, RackShape};
use crate::layout::pose::Pose;
use crate::layout::racks::{PlacedRack, RackDetail, placed_racks};
use crate::palette::MaterialId;
use crate::render::{Picture, Zone};
use crate::scene_state::{Health, Node, Run, Slot};

/// The number of racks that are redrawn together when one of them changes.
const TOGETHER: usize = 16;

pub(super) fn plugin(app: &mut App) {
    app.add_systems(Update, draw.in_set(Animating).after(spread));
}

/// Some neighboring racks as they were last drawn.
#[derive(Default)]
struct Group {
    zone: Zone,
    drawn: Vec<Drawn>,
}

struct Drawn {
    /// The rack's pose, shape and level of detail, and the stalled job that is still drawn lit in it.
    look: (Pose, RackShape, RackDetail, Option<JobId>),
    nodes: Vec<Node>,
    fades_work: bool,
}

fn draw(
    scene: Res<CurrentScene>,
    (projection, wave): (Res<Projection>, Res<StallWave>),
    mut picture: ResMut<Picture>,
    mut groups: Local<Vec<Group>>,
) {
    if !scene.is_changed() && !projection.is_changed() && !wave.is_changed() {
        return;
    }
    let racks = placed_racks(&scene.0);
    let count = racks.len().div_ceil(TOGETHER);
    let kept = groups.len().min(count);
    groups.drain(kept..).for_each(|group| picture.remove(group.zone));
    groups.resize_with(count, Group::default);
    let look = |placed: &PlacedRack<'_>| {
        (placed.place.pose, placed.shape, placed.detail(&projection), wave.ahead_at(placed.place.pose))
    };
    let is_same = |(drawn, placed): (&Drawn, &PlacedRack<'_>)| {
        let has_tiles = matches!(drawn.look.2, RackDetail::Nodes | RackDetail::Gpus);
        drawn.look == look(placed)
            && drawn.fades_work == scene.0.fades_work()
            && (!has_tiles || !scene.is_changed() || drawn.nodes == placed.rack.nodes)
    };
    for (group, racks) in groups.iter_mut().zip(racks.chunks(TOGETHER)) {
        if group.drawn.len() == racks.len() && group.drawn.iter().zip(racks).all(is_same) {
            continue;
        }
        group.drawn = racks
            .iter()
            .map(|placed| Drawn {
                look: look(placed),
                nodes: placed.rack.nodes.clone(),
                fades_work: scene.0.fades_work(),
            })
            .collect();
        let mut draw_list = DrawList::default();
        group.drawn.iter().for_each(|drawn| rack(&mut draw_list, drawn));
        picture.print(&mut group.zone, &draw_list);
    }
}

fn rack(
    draw_list: &mut DrawList,
    Drawn { look: (pose, shape, detail, still_lit), nodes, fades_work }: &Drawn,
) {
    if matches!(detail, RackDetail::Hardware | RackDetail::Hidden) {
        return;
    }
    let (frame, size, nodes) = (Frame::from(*pose), shape.size, before_stall(nodes, *still_lit));
    draw_list.block(&frame, size.with_x(size.x + 0.12), 0.05, MaterialId::Rack);
    draw_list.shadows.push(frame.glow(size.xz() + 0.1, 0.16, MaterialId::Shadow, Opacity(0.4, 0.8)));
    let front = Patch { middle: Vec2::Y * (size.y / 2.0 - 0.05), size: size.xy() - Vec2::new(0.06, 0.26) };
    if *detail == RackDetail::Gpus {
        draw_list.decal(&frame, &front, RELIEF / 3.0, MaterialId::Recess);
    }
    for (place, node) in nodes.iter().enumerate() {
        let face = shape.face(place);
        match (health_material(node.health), detail) {
            (Some(material), _) if node.runs().next().is_none() => {
                draw_list.decal(&frame, &node_tile(&face.0), RELIEF, material);
            }
            (_, RackDetail::Nodes) => {
                // GPUs that look alike form a stripe, so that a node that is half idle looks half idle.
                let (count, mut from) = (node.slots.len() as u8, 0);
                for stripe in node.slots.chunk_by(|a, b| slot_material(a) == slot_material(b)) {
                    let to = from + stripe.len() as u8;
                    tile(
                        draw_list,
                        &frame,
                        &node_tile(&face.0).columns(from..to, count),
                        &stripe[0],
                        *fades_work,
                    );
                    from = to;
                }
            }
            _ => {
                for (index, slot) in node.slots.iter().enumerate() {
                    tile(draw_list, &frame, &face.tile(index, node.slots.len()), slot, *fades_work);
                }
            }
        }
        for (run, span) in node.cpu_spans() {
            let band = face.0.part(Vec2::ZERO, Vec2::new(0.86, 0.3)).columns(span, 100);
            draw_list.decal(&frame, &band, 1.5 * RELIEF, MaterialId::Run(run.color));
        }
        let outline = if node.health == Health::Suspect {
            Some(MaterialId::Warn)
        } else {
            node.reserved.map(MaterialId::Mark)
        };
        if let Some(material) = outline {
            draw_list.hollow_rectangle(
                &frame.moved(face.0.point(2.0 * RELIEF)),
                face.0.size,
                0.1 * face.0.size.y,
                material,
            );
        }
    }
    if let Some(run) = nodes.first().and_then(|node| node.runs().find(Run::is_lit)) {
        draw_list.reflections.push(frame.moved(Vec3::Z * 1.4 * size.z).glow(
            Vec2::new(size.x, 0.9),
            0.35,
            MaterialId::Run(run.color),
            Opacity(0.24, 0.36),
        ));
        // From farther away, halos would blur the tiles into stripes.
        if *detail == RackDetail::Gpus {
            draw_list.halos.push(frame.out_of(&front, 3.0 * RELIEF).glow(
                front.size,
                0.2,
                MaterialId::Run(run.color),
                Opacity(0.2, 0.3),
            ));
        }
    }
}

fn tile(draw_list: &mut DrawList, frame: &Frame, patch: &Patch, slot: &Slot, fades_work: bool) {
    match slot_material(slot) {
        MaterialId::IdleStripe => draw_list.idle_mark(frame, patch, RELIEF),
        MaterialId::Run(color) if fades_work => {
            draw_list.decal(frame, patch, RELIEF, MaterialId::Faded(color));
        }
        paused @ MaterialId::Mark(_) => draw_list.pause_mark(frame, patch, RELIEF, paused),
        material => draw_list.decal(frame, patch, RELIEF, material),
    }
}

/// A node's tile. It is a little smaller than the node's face, so that the gaps between nodes are at least a pixel wide.
fn node_tile(face: &Patch) -> Patch {
    face.part(Vec2::ZERO, Vec2::new(0.86, 0.74))
}

const fn health_material(health: Health) -> Option<MaterialId> {
    match health {
        Health::Up | Health::Draining => None,
        Health::Drained => Some(MaterialId::GpuDead),
        Health::Suspect => Some(MaterialId::Warn),
        Health::Fenced => Some(MaterialId::Lamp),
        Health::Down => Some(MaterialId::Bad),
    }
}

fn slot_material(slot: &Slot) -> MaterialId {
    match (slot.fault, slot.run, slot.held) {
        (Some(_), ..) => MaterialId::Bad,
        (_, Some(run), _) if run.is_lit() => MaterialId::Run(run.color),
        (_, Some(held), _) | (_, _, Some(held)) => MaterialId::Mark(held.color),
        _ if slot.is_wasted => MaterialId::IdleStripe,
        _ => MaterialId::GpuIdle,
    }
}
