//! Animates starting jobs from the queue to their GPUs, unless they start too often to follow.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use bevy::prelude::*;
use switchyard_actions::operations::Failure;
use switchyard_actions::operations::chain::ServiceId;
use switchyard_model::{JobId, NodeId};

use super::draw_list::{DrawList, Frame, Pen};
use super::queue::LanePlaces;
use super::{Animating, CurrentScene, ReducedMotion};
use crate::layout::chain;
use crate::layout::hardware_labels::Callout;
use crate::layout::labels::tag;
use crate::layout::lane::Lane;
use crate::layout::paths::{Way, slot_pose};
use crate::layout::pose::Pose;
use crate::palette::MaterialId;
use crate::render::{Picture, Zone};
use crate::scene_state::{Animation, SceneState};

/// In seconds: the flight of one cube, the time between two of them, and the time within which all of a job's leave.
const FLIGHT: f32 = 0.62;
const APART: f32 = 0.045;
const ALL_LEAVE: f32 = 0.28;
/// The job in the spotlight takes this many times as long.
const SLOWER: f32 = 3.5;
/// A hero flies few jobs at a time, so slowly that one is usually in the air, and over the racks at this height in meters.
const HERO_JOBS: usize = 3;
const HERO_SLOWER: f32 = 8.0;
const HERO_HEIGHT: f32 = 3.7;
/// How long the label of a starting job is shown, in seconds.
const TOLD: f32 = 1.8;
/// Above this many starts per second, the animation is skipped.
const MOST_PER_SECOND: usize = 40;
/// Maximum number of blocks in flight.
const MOST_BLOCKS: usize = 160;

pub(super) fn plugin(app: &mut App) {
    app.insert_resource(Flights::default());
    app.add_systems(Update, (take_off, fly).chain().in_set(Animating));
}

/// The job blocks in flight, and their destination slots.
#[derive(Resource, Default)]
pub struct Flights {
    blocks: Vec<Block>,
    awaited: BTreeMap<(NodeId, u8), u8>,
    recent: VecDeque<f32>,
    /// The label of a starting job, and when it expires.
    tag: Option<(Callout, f32)>,
}

impl Flights {
    /// The color of the job that is flying to a slot.
    pub(super) fn awaited(&self, node: NodeId, slot: u8) -> Option<u8> {
        self.awaited.get(&(node, slot)).copied()
    }

    pub const fn are_in_air(&self) -> bool {
        !self.blocks.is_empty()
    }

    /// The label that says which job is starting where.
    pub fn tag(&self) -> Option<&Callout> {
        self.tag.as_ref().map(|tag| &tag.0)
    }
}

struct Block {
    way: Way,
    /// The scale of the lane that it leaves.
    scale: f32,
    to: Pose,
    goal: (NodeId, u8),
    color: u8,
    begin: f32,
    secs: f32,
    /// Whether this is its job's first cube, which leaves a trail.
    leads: bool,
}

fn take_off(
    scene: Res<CurrentScene>,
    places: Res<LanePlaces>,
    reduced: Res<ReducedMotion>,
    time: Res<Time<Real>>,
    mut flights: ResMut<Flights>,
) {
    if !scene.is_changed() {
        return;
    }
    // Next to an open node, the cubes would be huge. Those in the air land at once.
    if scene.0.hardware.open.is_some() {
        return flights.blocks.iter_mut().for_each(|block| block.begin = f32::MIN);
    }
    let now = time.elapsed_secs();
    while flights.recent.front().is_some_and(|&at| now - at > 1.0) {
        flights.recent.pop_front();
    }
    // Beside the accounting services, jobs leave from the controller, to show that it is still scheduling.
    let controller = (matches!(scene.0.staging.chain, Some(Failure::Storage | Failure::StateDirectory))
        && !scene.0.chain.nodes_have_old_key)
        .then(|| chain::bounds(&scene.0, ServiceId::Controller).pose.with_y(0.4));
    for animation in &scene.0.animations {
        let Animation::Started { job, color, slots } = animation else { continue };
        let is_spotlit = scene.0.staging.spotlight == Some(*job);
        if is_spotlit {
            *flights = Flights::default();
        }
        let is_hero = scene.0.staging.is_hero;
        let slower = if is_spotlit || scene.0.backfilled().contains(job) {
            SLOWER
        } else if is_hero {
            HERO_SLOWER
        } else {
            1.0
        };
        flights.recent.push_back(now);
        if reduced.0
            || is_hero && flights.blocks.iter().filter(|block| block.leads).count() >= HERO_JOBS
            || scene.0.staging.hides_queue && controller.is_none()
            || flights.recent.len() > MOST_PER_SECOND
            || flights.blocks.len() + slots.len() > MOST_BLOCKS
        {
            continue;
        }
        let label = slots.first().and_then(|&(node, _)| tag(&scene.0, node, words(&scene.0, *job, slots)));
        flights.tag = label.map(|label| (label, now + TOLD));
        let from =
            controller.unwrap_or_else(|| Lane::of(&scene.0).pose(places.last_of(*job).unwrap_or(-0.3)));
        for (i, &(node, slot)) in slots.iter().enumerate() {
            let Some(to) = slot_pose(&scene.0, node, slot) else { continue };
            let start = from.world(Vec3::Y * 0.15);
            flights.blocks.push(Block {
                way: if is_hero {
                    Way::of_lob(start, to.at, HERO_HEIGHT)
                } else {
                    Way::of_flight(start, to.at)
                },
                scale: from.scale,
                to,
                goal: (node, slot),
                color: *color,
                secs: slower * FLIGHT,
                begin: now + slower * i as f32 * APART.min(ALL_LEAVE / slots.len() as f32),
                leads: i == 0,
            });
            flights.awaited.insert((node, slot), *color);
        }
    }
}

/// Text such as `Job 11 starts on n17`, with a count of any further nodes.
fn words(scene: &SceneState, job: JobId, slots: &[(NodeId, u8)]) -> String {
    let nodes: BTreeSet<NodeId> = slots.iter().map(|slot| slot.0).collect();
    let first = nodes.first().map_or_else(String::new, |node| scene.node_name(*node));
    let job = scene.names.job_title(job);
    match nodes.len() {
        0 | 1 => format!("{job} started on {first}"),
        several => format!("{job} started on {first} and {} more", several - 1),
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
        let lands = now - block.begin >= block.secs;
        if lands {
            awaited.remove(&block.goal);
        }
        !lands
    });
    let mut draw_list = DrawList::default();
    for block in flights.blocks.iter().filter(|block| now >= block.begin) {
        let t = ((now - block.begin) / block.secs).clamp(0.0, 1.0);
        let t = t * t * (3.0 - 2.0 * t);
        let at = block.way.at(t);
        let frame =
            Frame::from(Pose { at, scale: (0.75 * block.scale).lerp(1.1 * block.to.scale, t), ..block.to });
        let tumbling = frame.turned(Quat::from_scaled_axis(Vec3::new(0.6, 1.2, 1.5) * (1.0 - t)));
        draw_list.block(&tumbling, Vec3::splat(0.11), 0.013, MaterialId::Block(block.color));
        if block.leads {
            let trail: Vec<Vec3> = (0..=20_u8).map(|step| block.way.at(t * f32::from(step) / 20.0)).collect();
            draw_list.fading(&trail, Pen::new(MaterialId::Mark(block.color), 2.6), (0.05, 1.0));
            draw_list.halo(at, frame.length(0.4), MaterialId::Run(block.color), 0.4);
        }
    }
    picture.print(&mut zone, &draw_list);
}
