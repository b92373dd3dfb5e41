//! Pending jobs: pallets on their lane, in priority order.

use std::collections::BTreeMap;

use bevy::prelude::*;
use switchyard_actions::thing::Thing;
use switchyard_model::JobId;

use super::draw_list::{DrawList, Frame, Opacity, Pen};
use super::flights::fly;
use super::{Animating, CurrentScene, Hovered, ReducedMotion, Ringed};
use crate::layout::lane::{Block, GPU, Lane, PALLET, lane_blocks, unsubmitted_blocks};
use crate::palette::MaterialId;
use crate::render::{Picture, Zone};

/// How long the queue takes to close a gap, in seconds.
const CLOSE_UP: f32 = 0.42;
/// How far the block under the pointer is lifted.
const LIFT: f32 = 0.05;

pub(super) fn plugin(app: &mut App) {
    app.insert_resource(LanePlaces::default());
    // Run after `fly`, which needs each starting job's previous position in the queue.
    app.add_systems(Update, draw.in_set(Animating).after(fly));
}

/// Each job's last drawn position in the queue lane, in meters from the gate.
#[derive(Resource, Default)]
pub(super) struct LanePlaces {
    now: BTreeMap<JobId, f32>,
    /// The places just before a job last left the lane.
    earlier: BTreeMap<JobId, f32>,
}

impl LanePlaces {
    /// A job's last drawn position, if any.
    fn of(&self, job: JobId) -> Option<f32> {
        self.now.get(&job).copied()
    }

    /// A job's last drawn position, even if it has just left the queue.
    pub(super) fn last_of(&self, job: JobId) -> Option<f32> {
        self.of(job).or(self.earlier.get(&job).copied())
    }
}

#[derive(Default)]
struct View {
    zone: Zone,
    drawn: Option<(Vec<Block>, Option<JobId>)>,
    unsubmitted: Vec<Block>,
    is_at_rest: bool,
}

fn draw(
    scene: Res<CurrentScene>,
    (hovered, ringed): (Res<Hovered>, Res<Ringed>),
    reduced: Res<ReducedMotion>,
    time: Res<Time<Real>>,
    mut places: ResMut<LanePlaces>,
    mut picture: ResMut<Picture>,
    mut view: Local<View>,
) {
    if view.is_at_rest && !scene.is_changed() && !hovered.is_changed() && !ringed.is_changed() {
        return;
    }
    let (lane, blocks) = (Lane::of(&scene.0), lane_blocks(&scene.0));
    let lifted = match hovered.0 {
        Some(Thing::Job(job)) => Some(job),
        _ => None,
    };
    let same = view.drawn.as_ref().is_some_and(|drawn| drawn.0 == blocks && drawn.1 == lifted);

    let settled =
        blocks.iter().all(|block| places.of(block.job).is_some_and(|at| (at - block.along).abs() < 1e-4));
    let unsubmitted = unsubmitted_blocks(&scene.0);
    view.is_at_rest = same && settled && unsubmitted == view.unsubmitted && !ringed.is_changed();
    if view.is_at_rest {
        return;
    }
    let seconds = if reduced.0 || view.drawn.is_none() { f32::INFINITY } else { time.delta_secs() };
    let share = 1.0 - (-seconds * 3.5 / CLOSE_UP).exp();
    let mut now = BTreeMap::new();
    let mut draw_list = DrawList::default();
    for block in &blocks {
        // A new job comes in from the left.
        let before = places.of(block.job).unwrap_or(block.along + 0.8);
        let missing = block.along - before;
        let along = if missing.abs() < 0.003 { block.along } else { before + missing * share };
        now.insert(block.job, along);
        let lift = if lifted == Some(block.job) { LIFT } else { 0.0 };
        let frame = Frame::from(lane.pose(along)).moved(Vec3::Y * lift);
        draw_block(&mut draw_list, &frame, block);
        if ringed.0.contains(&block.job) {
            draw_ring(&mut draw_list, &Frame::from(lane.pose(along)), block);
        }
    }
    for block in &unsubmitted {
        let frame = Frame::from(block.pose);
        draw_list.outline(&frame, block.size, Pen::new(MaterialId::Mark(block.color), 2.0).dashed(0.08));
    }
    view.unsubmitted = unsubmitted;
    let before = std::mem::replace(&mut places.now, now);
    if before.keys().any(|job| places.of(*job).is_none()) {
        places.earlier = before;
    }
    picture.print(&mut view.zone, &draw_list);
    view.drawn = Some((blocks, lifted));
}

/// Draws a dashed superellipse around a block's base. An ellipse would intersect the block's corners.
fn draw_ring(draw_list: &mut DrawList, foot: &Frame, block: &Block) {
    let point = |step: u8| {
        let round = Vec2::from_angle(f32::from(step) / 32.0 * std::f32::consts::TAU);
        let at = round.signum() * round.abs().powf(0.6) * block.ring_radii();
        foot.point(Vec3::new(at.x, 0.01, at.y))
    };
    draw_list.path(&(0..=32).map(point).collect::<Vec<_>>(), Pen::new(MaterialId::Traffic, 2.8).dashed(0.14));
}

/// A pallet with one column for each GPU.
fn draw_block(draw_list: &mut DrawList, frame: &Frame, block: &Block) {
    draw_list.shadow(frame, block.size - 0.03);
    draw_list.block(&frame.moved(Vec3::Y * 0.01), block.size.with_y(PALLET - 0.01), 0.011, MaterialId::Rack);
    for gpu in 0..block.gpus {
        draw_list.block(
            &frame.moved(block.column(gpu)),
            Vec3::new(GPU, block.size.y - PALLET, GPU),
            0.009,
            if block.is_dimmed {
                MaterialId::DimmedBlock(block.color)
            } else {
                MaterialId::Block(block.color)
            },
        );
    }
    draw_list.reflections.push(frame.moved(Vec3::Z * 0.3).glow(
        block.size.xz(),
        0.14,
        MaterialId::Run(block.color),
        Opacity(0.0, 0.16),
    ));
}
