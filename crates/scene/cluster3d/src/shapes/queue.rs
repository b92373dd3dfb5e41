//! Pending jobs: pallets on their lane in priority order, and the pile behind them.

use std::collections::BTreeMap;

use bevy::prelude::*;
use switchyard_actions::thing::Thing;
use switchyard_model::JobId;

use super::draw_list::{DrawList, Frame, Opacity, Pen};
use super::flights::fly;
use super::{Animating, CurrentScene, Hovered, ReducedMotion};
use crate::layout::lane::{Block, Lane, PALLET, queue_blocks, unsubmitted_blocks};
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

/// Where each job was last drawn: its distance from the front of the queue, and its width.
#[derive(Resource, Default)]
pub(super) struct LanePlaces {
    now: BTreeMap<JobId, Vec2>,
    /// The places just before a job last left the lane.
    earlier: BTreeMap<JobId, Vec2>,
}

impl LanePlaces {
    /// A job's last distance from the front, even if it has just left the queue.
    pub(super) fn last_of(&self, job: JobId) -> Option<f32> {
        self.now.get(&job).or(self.earlier.get(&job)).map(|place| place.x)
    }
}

const fn place_of(block: &Block) -> Vec2 {
    Vec2::new(block.along, block.size.x)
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
    hovered: Res<Hovered>,
    reduced: Res<ReducedMotion>,
    time: Res<Time<Real>>,
    mut places: ResMut<LanePlaces>,
    mut picture: ResMut<Picture>,
    mut view: Local<View>,
) {
    if view.is_at_rest && !scene.is_changed() && !hovered.is_changed() {
        return;
    }
    let (lane, blocks) = (Lane::of(&scene.0), queue_blocks(&scene.0));
    let lifted = match hovered.0 {
        Some(Thing::Job(job)) => Some(job),
        _ => None,
    };
    let same = view.drawn.as_ref().is_some_and(|drawn| drawn.0 == blocks && drawn.1 == lifted);

    let settled = blocks.iter().all(|block| places.now.get(&block.job) == Some(&place_of(block)));
    let unsubmitted = unsubmitted_blocks(&scene.0);
    view.is_at_rest = same && settled && unsubmitted == view.unsubmitted;
    if view.is_at_rest {
        return;
    }
    let seconds = if reduced.0 || view.drawn.is_none() { f32::INFINITY } else { time.delta_secs() };
    let share = 1.0 - (-seconds * 3.5 / CLOSE_UP).exp();
    let mut now = BTreeMap::new();
    let mut draw_list = DrawList::default();
    let (pallets, pile) = blocks.split_at(blocks.len().min(lane.places));
    let lift = |block: &Block| Vec3::Y * if lifted == Some(block.job) { LIFT } else { 0.0 };
    for block in pallets {
        let goal = place_of(block);
        // A new job comes in from the left.
        let before = places.now.get(&block.job).copied().unwrap_or(goal + Vec2::X * 0.8);
        let place = if before.abs_diff_eq(goal, 0.003) { goal } else { before.lerp(goal, share) };
        now.insert(block.job, place);
        let (foot, block) =
            (Frame::from(lane.pose(place.x)), Block { size: block.size.with_x(place.y), ..*block });
        draw_block(&mut draw_list, &foot.moved(lift(&block)), &block);
        if block.is_circled {
            draw_ring(&mut draw_list, &foot, &block);
        }
    }
    now.extend(pile.iter().map(|cube| (cube.job, place_of(cube))));
    for cube in pile.iter().chain(&unsubmitted) {
        let foot = Frame::from(cube.pose);
        draw_list.block(&foot.moved(lift(cube)), cube.size, 0.012, material(cube));
        if cube.pose.at.y <= 0.0 {
            draw_on_floor(&mut draw_list, &foot, cube);
        }
    }
    view.unsubmitted = unsubmitted;
    let before = std::mem::replace(&mut places.now, now);
    if before.keys().any(|job| !places.now.contains_key(job)) {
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
    draw_on_floor(draw_list, frame, block);
    draw_list.block(&frame.moved(Vec3::Y * 0.01), block.size.with_y(PALLET - 0.01), 0.011, MaterialId::Rack);
    for (foot, size) in (0..block.gpus).map(|gpu| block.column(gpu)) {
        draw_list.block(&frame.moved(foot), size, 0.115 * size.x, material(block));
    }
}

/// A block's shadow and reflection.
fn draw_on_floor(draw_list: &mut DrawList, frame: &Frame, block: &Block) {
    draw_list.shadow(frame, block.size - 0.03);
    draw_list.reflections.push(frame.moved(Vec3::Z * 0.3).glow(
        block.size.xz(),
        0.14,
        MaterialId::Run(block.color),
        Opacity(0.0, 0.16),
    ));
}

const fn material(block: &Block) -> MaterialId {
    if block.is_dimmed { MaterialId::DimmedBlock(block.color) } else { MaterialId::Block(block.color) }
}
