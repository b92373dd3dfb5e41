//! The queue: pallets on a gently curved lane, with the first job next to the scheduler's signal, and a pile of the rest at its end.
//!
//! How long the queue looks depends on the number of jobs, and not on their sizes. Otherwise, a few large jobs would look like a
//! longer queue than many small ones.

use glam::{Vec2, Vec3, vec3};
use switchyard_model::JobId;

use super::dimensions::{RACK_RADIUS, SIGNAL, TERMINAL};
use super::hall::Hall;
use super::pick::Bounds;
use super::pose::Pose;
use super::racks::FloorPlan;
use crate::scene_state::{SceneState, Waiting};
use crate::staging::Pane;

pub const DEPTH: f32 = 0.53;
/// The height of a pallet.
pub const PALLET: f32 = 0.054;
/// The width of the column that stands for one GPU, and the distance between two of them.
const GPU: f32 = 0.078;
const PITCH: f32 = 0.09;
/// The columns on a pallet are four deep, with a small gap after every eight.
const ROWS: u32 = 4;
const NODE_GAP: f32 = 0.02;
const RIM: f32 = 0.034;
/// The usual distance between two pallets, and the smallest.
const GAP: f32 = 0.12;
const TIGHT_GAP: f32 = 0.07;
/// The width of a pallet with a single row of columns.
const NARROWEST: f32 = PITCH + 2.0 * RIM;
/// The maximum number of GPU columns that are drawn for one job.
pub const MOST_GPUS: u32 = 64;
/// The distance between two cubes of the pile, and the size of one.
const CUBE_PITCH: f32 = 0.15;
const CUBE: f32 = 0.135;
/// The pile's first layer is this many cubes wide and high. Each layer in front of it is one narrower and one lower.
/// A higher pile would leave no room for its label in front of the replicas.
const PILE_WIDTH: usize = 8;
const PILE_HEIGHT: usize = 3;
/// The most jobs that have a pallet, and the most that are drawn at all.
pub const MOST_PALLETS: usize = 12;
pub const MOST_JOBS: usize = MOST_PALLETS + 40;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Lane {
    /// The point that is nearest to the viewer.
    apex: Vec3,
    radius: f32,
    /// Enlarges the lane and everything on it.
    scale: f32,
    /// The distance from the front of the queue to the far end of the pile.
    pub length: f32,
    /// The number of jobs that get a pallet.
    pub places: usize,
    /// Makes the jobs taller.
    stretch: f32,
    /// Whether the login host stands at its end.
    has_terminal: bool,
}

impl Lane {
    pub fn of(scene: &SceneState) -> Self {
        let straight = |apex, scale| Lane {
            apex,
            radius: 200.0,
            scale,
            length: if scene.staging.has_queue_beside || scene.staging.pane.is_some() { 5.6 } else { 5.1 },
            places: MOST_PALLETS,
            stretch: 1.0,
            has_terminal: !scene.staging.hides_queue
                && !scene.staging.has_queue_beside
                && scene.staging.pane.is_none(),
        };
        let has_replicas = !scene.replicas.is_empty();
        match Hall::in_scene(scene) {
            None if scene.staging.has_queue_beside => {
                straight(Pose::on_arc(RACK_RADIUS, 0.0).at + vec3(-3.43, 0.0, 0.5), 1.0)
            }
            Some(hall) if hall.is_stacked => straight(hall.floor().pose.at.with_z(2.4), 1.0),
            Some(_) => straight(vec3(3.6, 0.0, -0.15), 1.0),
            // A phone has room for fewer jobs at a size that can be seen.
            None if FloorPlan::of(scene).is_tiered() => Lane {
                length: 3.15,
                places: 7,
                stretch: 1.3,
                ..straight(Vec3::Z * if has_replicas { 6.2 } else { 2.2 }, 1.1)
            },
            None if scene.staging.pane == Some(Pane::BesideControls) => {
                Lane { stretch: 1.4, ..straight(vec3(1.55, 0.0, 1.0), 1.1) }
            }
            None if scene.staging.pane.is_some() => Lane { stretch: 1.4, ..straight(Vec3::Z * 1.4, 0.85) },
            None if scene.staging.is_hero => Lane { radius: 4.4, ..straight(Vec3::Z * 5.0, 1.3) },
            None if scene.staging.has_large_queue => {
                Lane { radius: 40.0, ..straight(Vec3::Z * if has_replicas { 5.0 } else { 2.4 }, 1.2) }
            }
            None => Lane { radius: 15.0, ..straight(Vec3::Z * if has_replicas { 4.0 } else { 1.2 }, 1.0) },
        }
    }

    /// The point `along` meters behind the front of the queue.
    pub fn pose(&self, along: f32) -> Pose {
        // The signal is in front of the queue, and counts toward its middle.
        let yaw = self.scale * (self.end() / 2.0 - 0.32 - along) / self.radius;
        Pose { at: self.apex + self.radius * vec3(yaw.sin(), 0.0, yaw.cos() - 1.0), yaw, scale: self.scale }
    }

    pub fn signal(&self) -> Bounds {
        Bounds { pose: Pose { yaw: 0.0, ..self.pose(-0.3) }, size: SIGNAL }
    }

    pub fn terminal(&self) -> Option<Bounds> {
        self.has_terminal
            .then(|| Bounds { pose: Pose { yaw: 0.0, ..self.pose(self.length + 0.3) }, size: TERMINAL })
    }

    /// The distance from the front of the queue to the far side of the terminal and the jobs that wait at it.
    pub fn end(&self) -> f32 {
        self.length + if self.has_terminal { 0.9 } else { 0.0 }
    }

    /// How far the pallets of this many jobs may reach. The first few get more than their share, so that a large one looks large.
    fn reach(&self, jobs: usize) -> f32 {
        let all = self.length - PILE_WIDTH as f32 * CUBE_PITCH - GAP;
        all * (jobs.min(self.places) as f32 / self.places as f32).powf(0.75)
    }
}

/// A pending job: its pallet, or its cube in the pile.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Block {
    pub job: JobId,
    pub color: u8,
    /// Whether another job has the spotlight.
    pub is_dimmed: bool,
    /// Whether backfill would start it.
    pub is_circled: bool,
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

    /// The distance from the front of the queue to its far end.
    pub fn end(&self) -> f32 {
        self.along + self.size.x / 2.0
    }

    /// Half the width and half the depth of a ring around the pallet.
    pub fn ring_radii(&self) -> Vec2 {
        Vec2::new(self.size.x + TIGHT_GAP, self.size.z + 0.3) / 2.0
    }

    /// The foot of one GPU's column in the block's own frame, and its size. On a crowded lane, the columns are thinner.
    pub fn column(&self, gpu: u32) -> (Vec3, Vec3) {
        let inside = self.size.x - 2.0 * RIM;
        let squeeze = inside / (column_offset(self.gpus - 1) + PITCH);
        let x = (column_offset(gpu) + PITCH / 2.0) * squeeze - inside / 2.0;
        (vec3(x, PALLET, (1.5 - (gpu % ROWS) as f32) * PITCH), vec3(GPU * squeeze, self.size.y - PALLET, GPU))
    }

    /// A job's pallet at its full width, just behind `from`.
    fn new(scene: &SceneState, lane: &Lane, job: &Waiting, from: f32) -> Self {
        let gpus = job.nodes.saturating_mul(job.slots_per_node.into()).clamp(1, MOST_GPUS);
        let height = (0.04 + 0.055 * (1.0 + job.limit_min as f32 / 15.0).log2()).min(0.42);
        let size = vec3(
            column_offset(gpus - 1) + NARROWEST,
            PALLET + lane.stretch * height,
            ROWS as f32 * PITCH + 2.0 * RIM,
        );
        let along = from + size.x / 2.0;
        Block {
            job: job.job,
            color: job.color,
            is_dimmed: scene.staging.spotlight.is_some_and(|lit| lit != job.job)
                && scene.kept.as_ref().is_none_or(|kept| kept.job != job.job)
                || scene.staging.selected_job.is_some_and(|selected| selected != job.job),
            is_circled: scene.circled().contains(&job.job),
            along,
            pose: lane.pose(along),
            size,
            gpus,
        }
    }
}

fn column_offset(gpu: u32) -> f32 {
    (gpu / ROWS) as f32 * PITCH + (gpu / (2 * ROWS)) as f32 * NODE_GAP
}

const fn shown<'a>(scene: &SceneState, jobs: &'a [Waiting]) -> &'a [Waiting] {
    if scene.staging.hides_queue { &[] } else { jobs }
}

/// The jobs that have a pallet, in queue order. They always reach at least as far as one job fewer could.
pub fn lane_blocks(scene: &SceneState) -> Vec<Block> {
    let (lane, jobs) = (Lane::of(scene), shown(scene, &scene.queue));
    let mut blocks: Vec<Block> =
        jobs.iter().take(lane.places).map(|job| Block::new(scene, &lane, job, 0.0)).collect();
    let (count, gaps) = (blocks.len() as f32, blocks.len().saturating_sub(1) as f32);
    let widths: f32 = blocks.iter().map(|block| block.size.x).sum();
    let length =
        (widths + gaps * GAP).clamp(lane.reach(jobs.len().saturating_sub(1)), lane.reach(jobs.len()));
    // The gaps give way first, and then the wide pallets.
    let gap = ((length - widths) / gaps.max(1.0)).max(TIGHT_GAP);
    let squeeze =
        ((length - gaps * gap - count * NARROWEST) / (widths - count * NARROWEST).max(PITCH)).min(1.0);
    let mut from = 0.0;
    for block in &mut blocks {
        block.size.x = NARROWEST + (block.size.x - NARROWEST) * squeeze;
        block.along = from + block.size.x / 2.0;
        block.pose = lane.pose(block.along);
        from = block.end() + gap;
    }
    blocks
}

/// The jobs behind the last pallet, one cube each. The pile grows away from the lane, and then toward the viewer.
pub fn pile_blocks(scene: &SceneState) -> Vec<Block> {
    let lane = Lane::of(scene);
    let places = (0..PILE_HEIGHT).flat_map(|layer| {
        let slope = move |column: usize| {
            (0..PILE_HEIGHT - layer).take(column + 1).map(move |row| (layer, column, row))
        };
        (0..PILE_WIDTH - layer).flat_map(slope)
    });
    let first = lane.reach(lane.places) + GAP + CUBE_PITCH / 2.0;
    let cube = |(job, (layer, column, row)): (&Waiting, (usize, usize, usize))| {
        let along = first + CUBE_PITCH * (column as f32 + (layer as f32 - row as f32) / 2.0);
        let pose = lane.pose(along).child(vec3(0.0, row as f32 * CUBE, layer as f32 * CUBE_PITCH));
        Block { along, pose, size: Vec3::splat(CUBE), ..Block::new(scene, &lane, job, 0.0) }
    };
    shown(scene, &scene.queue).iter().skip(lane.places).zip(places).map(cube).collect()
}

/// Every pending job that is drawn.
pub fn queue_blocks(scene: &SceneState) -> Vec<Block> {
    [lane_blocks(scene), pile_blocks(scene)].concat()
}

/// The jobs that the control plane hasn't accepted, as a stack of cubes beyond the terminal.
pub fn unsubmitted_blocks(scene: &SceneState) -> Vec<Block> {
    const WIDTH: usize = 3;
    let lane = Lane::of(scene);
    let cube = |(index, job): (usize, &Waiting)| {
        let along = lane.end() - CUBE_PITCH * (1.8 - (index % WIDTH) as f32);
        let pose = lane.pose(along).child(Vec3::Y * (index / WIDTH) as f32 * CUBE);
        Block { along, pose, size: Vec3::splat(CUBE), ..Block::new(scene, &lane, job, 0.0) }
    };
    shown(scene, &scene.unsubmitted).iter().enumerate().map(cube).collect()
}
