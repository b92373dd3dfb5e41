//! Jobs that start fly from the lane to their GPUs; above a rate that the eye can follow, nothing flies.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use bevy::prelude::*;
use switchyard_model::{JobId, NodeId};
use switchyard_view::layout::labels::{Label, tag};
use switchyard_view::layout::lane::lane_pose;
use switchyard_view::layout::measures::GPU;
use switchyard_view::layout::paths::{Way, slot_pose};
use switchyard_view::layout::pose::Pose;
use switchyard_view::scene_state::{Animation, SceneState};

use super::draw_list::{DrawList, Frame, Pen};
use super::queue::LanePlaces;
use super::{CurrentScene, ReducedMotion};
use crate::app::AppSystems;
use crate::render::{Picture, Zone};
use crate::theme::palette::MaterialId;

/// Seconds of a flight.
const FLIGHT: f32 = 0.9;
/// Seconds for which it is told who flies where.
const TOLD: f32 = 1.8;
/// Starts per second above which nothing flies.
const MOST_PER_SECOND: usize = 40;
/// Blocks that fly at once at most.
const MOST_BLOCKS: usize = 160;

pub(super) fn plugin(app: &mut App) {
    app.init_resource::<Flights>();
    app.add_systems(
        Update,
        (take_off.run_if(resource_changed::<CurrentScene>), fly).chain().in_set(AppSystems::Mirror),
    );
}

/// Blocks in the air, and the slots that wait for them.
#[derive(Resource, Default)]
pub(crate) struct Flights {
    blocks: Vec<Block>,
    awaited: BTreeMap<(NodeId, u8), u8>,
    recent: VecDeque<f32>,
    /// Who flies where, and until when that is told.
    tag: Option<(Label, f32)>,
}

impl Flights {
    /// The colour of the job that is on its way to a slot.
    pub(super) fn awaited(&self, node: NodeId, slot: u8) -> Option<u8> {
        self.awaited.get(&(node, slot)).copied()
    }

    /// Who flies where, in words.
    pub(crate) fn tag(&self) -> Option<&Label> {
        self.tag.as_ref().map(|tag| &tag.0)
    }
}

struct Block {
    way: Way,
    to: Pose,
    goal: (NodeId, u8),
    colour: u8,
    begin: f32,
    from_yaw: f32,
}

fn take_off(
    scene: Res<CurrentScene>,
    places: Res<LanePlaces>,
    reduced: Res<ReducedMotion>,
    time: Res<Time<Real>>,
    mut flights: ResMut<Flights>,
) {
    let now = time.elapsed_secs();
    while flights.recent.front().is_some_and(|&at| now - at > 1.0) {
        flights.recent.pop_front();
    }
    for animation in &scene.0.animations {
        let Animation::Started { job, colour, slots } = animation else { continue };
        flights.recent.push_back(now);
        if reduced.0
            || flights.recent.len() > MOST_PER_SECOND
            || flights.blocks.len() + slots.len() > MOST_BLOCKS
        {
            continue;
        }
        let label = slots.first().and_then(|&(node, _)| tag(&scene.0, node, words(&scene.0, *job, slots)));
        flights.tag = label.map(|label| (label, now + TOLD));
        let from = lane_pose(places.of(*job).unwrap_or(0.0));
        for (i, &(node, slot)) in slots.iter().enumerate() {
            let Some(to) = slot_pose(&scene.0, node, slot) else { continue };
            // The block unpacks: its parts leave in a 3 x 3 pattern, one sheet for each node.
            let (column, layer) = (i % 8, i / 8);
            let offset = Vec3::new(column as f32 % 3.0 - 1.0, 0.0, (column / 3) as f32 - 1.0) * 0.26;
            let start = from.world(offset + Vec3::Y * (0.3 + 0.18 * layer as f32));
            flights.blocks.push(Block {
                way: Way::of_flight(start, to.at),
                to,
                goal: (node, slot),
                colour: *colour,
                begin: now + 0.025 * layer as f32,
                from_yaw: from.yaw,
            });
            flights.awaited.insert((node, slot), *colour);
        }
    }
}

/// `Job 11 starts on n17`, or how many more nodes it goes to.
fn words(scene: &SceneState, job: JobId, slots: &[(NodeId, u8)]) -> String {
    let nodes: BTreeSet<NodeId> = slots.iter().map(|slot| slot.0).collect();
    let first = nodes.first().map_or_else(String::new, |node| scene.node_name(*node));
    let job = scene.names.job(job);
    match nodes.len() {
        0 | 1 => format!("Job {job} started on {first}"),
        several => format!("Job {job} started on {first} and {} more", several - 1),
    }
}

pub(super) fn fly(
    time: Res<Time<Real>>,
    mut flights: ResMut<Flights>,
    mut picture: ResMut<Picture>,
    mut zone: Local<Zone>,
) {
    let now = time.elapsed_secs();
    if flights.tag.as_ref().is_some_and(|tag| now >= tag.1) {
        flights.tag = None;
    }
    if flights.blocks.is_empty() {
        return;
    }
    let Flights { blocks, awaited, .. } = &mut *flights;
    blocks.retain(|block| {
        let lands = now - block.begin >= FLIGHT;
        if lands {
            awaited.remove(&block.goal);
        }
        !lands
    });
    let mut draw_list = DrawList::default();
    for (i, block) in flights.blocks.iter().enumerate() {
        let t = ((now - block.begin) / FLIGHT).clamp(0.0, 1.0);
        let t = t * t * (3.0 - 2.0 * t);
        let at = block.way.at(t);
        let yaw = block.from_yaw + (block.to.yaw - block.from_yaw) * t;
        let frame = Frame::from(Pose { at, yaw, scale: 1.0 + (block.to.scale - 1.0) * t });
        draw_list.block(&frame, GPU, 0.01, MaterialId::Run(block.colour));
        let tail: Vec<Vec3> = (0..8).map(|k| block.way.at((t - 0.025 * k as f32).max(0.0))).collect();
        draw_list.fading(&tail, Pen::new(MaterialId::Run(block.colour), 2.4).alpha(0.5), (1.0, 0.04));
        if i % 8 == 0 {
            draw_list.halo(at, frame.length(0.7), MaterialId::Run(block.colour), 0.3);
        }
    }
    picture.print(&mut zone, &draw_list);
}
