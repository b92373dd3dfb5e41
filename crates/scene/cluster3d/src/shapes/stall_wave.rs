//! Lets a stall spread from the node that caused it. In the simulation, all of a job's GPUs stop at once.

use bevy::prelude::*;
use switchyard_model::JobId;
use switchyard_sim::StallCause;

use super::{Animating, CurrentScene, ReducedMotion};
use crate::cues::Cues;
use crate::layout::pose::Pose;
use crate::layout::racks::{node_face, placed_racks};
use crate::scene_state::{Node, Phase, SceneState};

const SECS_PER_RACK: f32 = 0.08;
/// The maximum duration of a wave. Across a large hall, it moves faster to finish in time.
const LONGEST_SECS: f32 = 3.0;
/// While a node is open, the wave waits this many racks away, out of sight, so that the visitor sees the rest on pulling back.
const AROUND_OPEN_NODE: f32 = 9.0;

pub(super) fn plugin(app: &mut App) {
    app.insert_resource(StallWave::default()).add_systems(Update, spread.in_set(Animating));
}

/// The current wave, if any. The resource changes for as long as a wave is moving, even in a paused run.
#[derive(Resource, Default, PartialEq)]
pub struct StallWave(Option<Wave>);

#[derive(Clone, Copy, PartialEq)]
struct Wave {
    job: JobId,
    origin: Pose,
    /// How far the wave has come, and has to go, in rack widths.
    radius: f32,
    reach: f32,
}

impl StallWave {
    /// The stalled job that is still drawn lit in the rack at this pose.
    pub(super) fn ahead_at(&self, rack: Pose) -> Option<JobId> {
        self.0.filter(|wave| wave.origin.at.distance(rack.at) > wave.radius * rack.scale).map(|wave| wave.job)
    }
}

/// The nodes as they looked before the job stalled.
pub(super) fn before_stall(nodes: &[Node], job: Option<JobId>) -> Vec<Node> {
    let mut nodes = nodes.to_vec();
    let runs = nodes.iter_mut().flat_map(|node| &mut node.slots).filter_map(|slot| slot.run.as_mut());
    runs.filter(|run| Some(run.job) == job).for_each(|run| run.phase = Phase::Working);
    nodes
}

pub(super) fn spread(
    (scene, reduced, time): (Res<CurrentScene>, Res<ReducedMotion>, Res<Time<Real>>),
    cues: Res<Cues>,
    mut wave: ResMut<StallWave>,
    (mut known, mut run): (Local<Vec<JobId>>, Local<u64>),
) {
    let mut next = wave.0.map(|wave| {
        let radius = wave.radius + time.delta_secs() / SECS_PER_RACK.min(LONGEST_SECS / wave.reach);
        Wave {
            radius: if scene.0.hardware.open.is_some() {
                radius.min(AROUND_OPEN_NODE.max(wave.radius))
            } else {
                radius
            },
            ..wave
        }
    });
    if scene.is_changed() {
        next = next.or_else(|| begin(&scene.0, &known));
        *known = scene.0.stalls.iter().map(|stall| stall.job).collect();
    }
    let is_cut = std::mem::replace(&mut *run, cues.run) != cues.run || reduced.0 || cues.is_jumping;
    wave.set_if_neq(StallWave(next.filter(|wave| wave.radius < wave.reach && !is_cut)));
}

/// The wave of the largest job that has just stalled.
fn begin(scene: &SceneState, known: &[JobId]) -> Option<Wave> {
    let stall = scene
        .stalls
        .iter()
        .filter(|stall| !known.contains(&stall.job))
        .max_by_key(|stall| stall.units.all)?;
    let node = match stall.cause {
        StallCause::Node(node) => node,
        _ => scene.hardware.open_node()?,
    };
    let (_, _, origin) = node_face(scene, node)?;
    let reach = placed_racks(scene)
        .iter()
        .map(|placed| origin.local(placed.place.pose.at).length())
        .fold(1.0, f32::max);
    Some(Wave { job: stall.job, origin, radius: 0.0, reach })
}
