//! Pending jobs: coloured blocks on their lane, in priority order.

use std::collections::BTreeMap;

use bevy::prelude::*;
use switchyard_actions::thing::Thing;
use switchyard_model::JobId;
use switchyard_view::layout::lane::{Block, lane_blocks, lane_pose, unsubmitted_blocks};
use switchyard_view::layout::measures::SLICE;
use switchyard_view::scene_state::Waiting;

use super::draw_list::{DrawList, Frame, Pen};
use super::flights::fly;
use super::{CurrentScene, Hovered, ReducedMotion, Ringed};
use crate::app::AppSystems;
use crate::render::{Picture, Zone};
use crate::theme::palette::MaterialId;

/// Seconds in which the lane closes up.
const CLOSE_UP: f32 = 0.42;
/// How far the block under the pointer is lifted.
const LIFT: f32 = 0.05;

pub(super) fn plugin(app: &mut App) {
    app.init_resource::<LanePlaces>();
    // A job that starts leaves from where it stood, so flights read the places before they are renewed.
    app.add_systems(Update, draw.in_set(AppSystems::Mirror).after(fly));
}

/// Where each job stood on the lane when it was drawn last, as metres before the gate.
#[derive(Resource, Default)]
pub(super) struct LanePlaces(BTreeMap<JobId, f32>);

impl LanePlaces {
    /// Where a job stood, if it was drawn.
    pub(super) fn of(&self, job: JobId) -> Option<f32> {
        self.0.get(&job).copied()
    }
}

#[derive(Default)]
struct View {
    zone: Zone,
    drawn: Option<(Vec<Waiting>, Option<JobId>)>,
    unsubmitted: Vec<Block>,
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
    let queue = &scene.0.queue;
    let lifted = match hovered.0 {
        Some(Thing::Job(job)) => Some(job),
        _ => None,
    };
    let same = view.drawn.as_ref().is_some_and(|drawn| drawn.0 == *queue && drawn.1 == lifted);
    let blocks = lane_blocks(queue);
    let settled =
        blocks.iter().all(|block| places.of(block.job).is_some_and(|at| (at - block.along).abs() < 1e-4));
    let unsubmitted = unsubmitted_blocks(&scene.0);
    if same && settled && unsubmitted == view.unsubmitted && !ringed.is_changed() {
        return;
    }
    let seconds = if reduced.0 || view.drawn.is_none() { f32::INFINITY } else { time.delta_secs().min(0.1) };
    let share = 1.0 - (-seconds * 3.5 / CLOSE_UP).exp();
    let mut now = BTreeMap::new();
    let mut draw_list = DrawList::default();
    for (i, block) in blocks.iter().enumerate() {
        // A new job comes in from the left.
        let before = places.of(block.job).unwrap_or(block.along + 0.8);
        let missing = block.along - before;
        let along = if missing.abs() < 0.003 { block.along } else { before + missing * share };
        now.insert(block.job, along);
        let lift = if lifted == Some(block.job) { LIFT } else { 0.0 };
        let frame = Frame::from(lane_pose(along)).moved(Vec3::Y * lift);
        draw_block(&mut draw_list, &frame, block);
        if ringed.0.contains(&block.job) {
            draw_ring(&mut draw_list, &Frame::from(lane_pose(along)), block);
        }
        if i == 0 {
            let margin = Vec3::new(0.05, 0.04, 0.05);
            draw_list.outline(&frame, block.size + margin, Pen::new(MaterialId::Reserved(block.colour), 2.0));
        }
    }
    for block in &unsubmitted {
        let (frame, material) = (Frame::from(block.pose()), MaterialId::Block(block.colour));
        draw_list.ghost(&frame, block.size, material, 0.45);
        draw_list.outline(&frame, block.size, Pen::new(MaterialId::Reserved(block.colour), 2.0).dashed(0.08));
        draw_ring(&mut draw_list, &frame, block);
    }
    view.unsubmitted = unsubmitted;
    places.0 = now;
    picture.print(&mut view.zone, &draw_list);
    view.drawn = Some((queue.clone(), lifted));
}

/// A dashed ring about the foot of a block: rounder than its corners, squarer than an ellipse, which those would pierce.
fn draw_ring(draw_list: &mut DrawList, foot: &Frame, block: &Block) {
    let point = |step: u8| {
        let round = Vec2::from_angle(f32::from(step) / 32.0 * std::f32::consts::TAU);
        let at = round.signum() * round.abs().powf(0.6) * block.ring_radii();
        foot.point(Vec3::new(at.x, 0.01, at.y))
    };
    draw_list
        .path(&(0..=32).map(point).collect::<Vec<_>>(), Pen::new(MaterialId::CableBusy, 2.8).dashed(0.14));
}

/// A block of slices, one per node, with a groove for each GPU.
pub(super) fn draw_block(draw_list: &mut DrawList, frame: &Frame, block: &Block) {
    let material = MaterialId::Block(block.colour);
    let slice = Vec3::new(SLICE - 0.02, block.size.y, block.size.z);
    for i in 0..block.slices {
        let x = (i as f32 - (block.slices - 1) as f32 / 2.0) * SLICE;
        let at = frame.moved(Vec3::new(x, 0.0, 0.0));
        draw_list.block(&at, slice, 0.014, material);
        for k in 1..block.slots {
            let z = block.size.z * (f32::from(k) / f32::from(block.slots) - 0.5);
            let y = block.size.y + 0.001;
            let edge = slice.x / 2.0 - 0.008;
            let groove = (at.point(Vec3::new(-edge, y, z)), at.point(Vec3::new(edge, y, z)));
            draw_list.segment(groove.0, groove.1, Pen::new(MaterialId::Pip, 1.5).alpha(0.55));
        }
    }
}
