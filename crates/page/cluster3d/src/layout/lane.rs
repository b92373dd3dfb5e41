//! The queue: pallets on a gently curved lane, with the first job next to the scheduler's signal.

use glam::{Vec2, Vec3, vec3};
use switchyard_model::JobId;

use super::dimensions::{RACK_RADIUS, SIGNAL};
use super::hall::Hall;
use super::pick::Bounds;
use super::pose::Pose;
use super::racks::FloorPlan;
use crate::scene_state::{SceneState, Waiting};
use crate::staging::Pane;

pub const LENGTH: f32 = 5.6;
pub const DEPTH: f32 = 0.53;
/// The height of a pallet.
pub const PALLET: f32 = 0.054;
/// The width of the column that stands for one GPU, and the distance between two of them.
pub const GPU: f32 = 0.078;
const PITCH: f32 = 0.09;
/// The columns on a pallet are four deep, with a small gap after every eight.
const ROWS: u32 = 4;
const NODE_GAP: f32 = 0.02;
const RIM: f32 = 0.034;
const GAP: f32 = 0.12;
/// The maximum number of GPU columns that are drawn for one job.
pub const MOST_GPUS: u32 = 64;
/// The distance from the front of the queue to the point that is nearest to the viewer.
const APEX: f32 = 2.48;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Lane {
    apex: Vec3,
    radius: f32,
    /// Enlarges the lane and everything on it.
    scale: f32,
}

impl Lane {
    pub fn of(scene: &SceneState) -> Self {
        match Hall::in_scene(scene) {
            None if scene.staging.has_queue_beside => Lane {
                apex: Pose::on_arc(RACK_RADIUS, 0.0).at + vec3(-APEX - 0.95, 0.0, 0.5),
                radius: 200.0,
                scale: 1.0,
            },
            Some(hall) if hall.is_stacked => {
                Lane { apex: hall.floor().pose.at.with_z(1.0), radius: 200.0, scale: 1.0 }
            }
            Some(_) => Lane { apex: vec3(4.0, 0.0, -1.15), radius: 200.0, scale: 1.0 },
            None if FloorPlan::of(scene).is_tiered() => Lane {
                apex: vec3(0.0, 0.0, if scene.replicas.is_empty() { 0.6 } else { 2.9 }),
                radius: 200.0,
                scale: 0.76,
            },
            None if scene.staging.pane == Some(Pane::BesideControls) => {
                Lane { apex: vec3(1.55, 0.0, 1.0), radius: 200.0, scale: 1.1 }
            }
            None if scene.staging.pane.is_some() => {
                Lane { apex: vec3(0.0, 0.0, 1.4), radius: 200.0, scale: 0.85 }
            }
            None if scene.staging.is_hero => Lane { apex: vec3(0.0, 0.0, 4.5), radius: 3.7, scale: 1.4 },
            None => Lane {
                apex: vec3(0.0, 0.0, if scene.replicas.is_empty() { 1.2 } else { 3.7 }),
                radius: 15.0,
                scale: 1.0,
            },
        }
    }

    /// The point `along` meters behind the front of the queue.
    pub fn pose(&self, along: f32) -> Pose {
        let yaw = self.scale * (APEX - along) / self.radius;
        Pose { at: self.apex + self.radius * vec3(yaw.sin(), 0.0, yaw.cos() - 1.0), yaw, scale: self.scale }
    }

    pub fn signal(&self) -> Bounds {
        Bounds { pose: Pose { yaw: 0.0, ..self.pose(-0.3) }, size: SIGNAL }
    }
}

/// A pending job on its pallet.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Block {
    pub job: JobId,
    pub color: u8,
    /// Whether another job has the spotlight.
    pub is_dimmed: bool,
    /// The distance from the front of the queue to its middle.
    pub along: f32,
    pub pose: Pose,
    /// The block's size, including the pallet. The height grows with the logarithm of the time limit.
    pub size: Vec3,
    pub gpus: u32,
}

impl Block {
    pub const fn bounds(&self) -> Bounds {
        Bounds { pose: self.pose, size: self.size }
    }

    /// Half the width and half the depth of a ring around the pallet.
    pub fn ring_radii(&self) -> Vec2 {
        Vec2::new(self.size.x + GAP, self.size.z + 0.3) / 2.0
    }

    /// The foot of one GPU's column, in the block's own frame.
    pub fn column(&self, gpu: u32) -> Vec3 {
        vec3(
            column_offset(gpu) + RIM + (PITCH - self.size.x) / 2.0,
            PALLET,
            (1.5 - (gpu % ROWS) as f32) * PITCH,
        )
    }
}

fn column_offset(gpu: u32) -> f32 {
    (gpu / ROWS) as f32 * PITCH + (gpu / (2 * ROWS)) as f32 * NODE_GAP
}

/// The jobs that fit on the lane, in queue order.
pub fn lane_blocks(scene: &SceneState) -> Vec<Block> {
    blocks(scene, &scene.queue, 0.0)
}

/// The jobs that the control plane hasn't accepted. They wait a little behind the queue.
pub fn unsubmitted_blocks(scene: &SceneState) -> Vec<Block> {
    let end = lane_blocks(scene).last().map_or(0.0, |block| block.along + block.size.x / 2.0);
    blocks(scene, &scene.unsubmitted, end + 0.7)
}

fn blocks(scene: &SceneState, jobs: &[Waiting], mut from: f32) -> Vec<Block> {
    let lane = Lane::of(scene);
    // In half of the page, the jobs stand closer and taller, so that a long queue looks long.
    let (gap, stretch) = if scene.staging.pane.is_some() { (0.035, 1.4) } else { (GAP, 1.0) };
    let block = |job: &Waiting| {
        let gpus = job.nodes.saturating_mul(job.slots_per_node.into()).clamp(1, MOST_GPUS);
        let height = (0.04 + 0.055 * (1.0 + job.limit_min as f32 / 15.0).log2()).min(0.42);
        let size = vec3(
            column_offset(gpus - 1) + PITCH + 2.0 * RIM,
            PALLET + stretch * height,
            ROWS as f32 * PITCH + 2.0 * RIM,
        );
        let along = from + size.x / 2.0;
        from += size.x + gap;
        (from - gap <= LENGTH).then(|| Block {
            job: job.job,
            color: job.color,
            is_dimmed: scene.staging.spotlight.is_some_and(|lit| lit != job.job)
                && scene.kept.as_ref().is_none_or(|kept| kept.job != job.job)
                || scene.staging.selected_job.is_some_and(|selected| selected != job.job),
            along,
            pose: lane.pose(along),
            size,
            gpus,
        })
    };
    jobs.iter().filter(|_| !scene.staging.hides_queue).map_while(block).collect()
}
