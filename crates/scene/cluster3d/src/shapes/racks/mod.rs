//! The racks that are near enough to show their hardware.

mod cabinet;
mod face;
mod marks;
mod nvl72;

use std::collections::BTreeMap;

use bevy::prelude::*;
use switchyard_actions::thing::Thing;
use switchyard_fabric::Part;
use switchyard_model::{JobId, NodeId, RackId};

use self::face::NodeFace;
use super::draw_list::{DrawList, Frame};
use super::drawer::{Sliding, slide};
use super::flights::{Flights, fly};
use super::stall_wave::{StallWave, before_stall, spread};
use super::{Animating, CurrentScene, Hovered, ReducedMotion, approach, ease_out};
use crate::camera::Projection;
use crate::cues::{Cues, is_hectic};
use crate::layout::face::RackShape;
use crate::layout::pose::Pose;
use crate::layout::racks::{EJECTED, PlacedRack, RackDetail, placed_racks};
use crate::palette::MaterialId;
use crate::render::{Picture, Zone};
use crate::scene_hardware::{Build, Condition, Instance};
use crate::scene_state::{Health, Node, Rack, Run, SceneState, Slot};

/// How long a GPU takes to fill and to drain, and a dead node to slide out, in seconds.
const RISE: f32 = 0.26;
const SINK: f32 = 0.32;
const FALL: f32 = 0.5;
/// The fraction of each second for which a suspect node's icon is lit.
const BRIGHT: f32 = 0.6;
/// A rack gets its fine details at the first of these widths, in pixels, and loses them at the second. The gap prevents flicker.
const CLOSE: (f32, f32) = (260.0, 230.0);

pub(super) fn plugin(app: &mut App) {
    // A slot must not show a job until the job's start animation has finished.
    app.add_systems(Update, draw.in_set(Animating).after(fly).after(slide).after(spread));
}

/// A rack as it was drawn last.
#[derive(Default)]
struct RackView {
    zone: Zone,
    drawn: Option<Drawn>,
    nodes: Vec<NodeView>,
    /// Whether every animation has ended, and no job is on its way here.
    is_at_rest: bool,
}

/// What a rack is drawn from.
#[derive(PartialEq)]
struct Drawn {
    pose: Pose,
    shape: RackShape,
    build: Build,
    nodes: Vec<Node>,
    faults: Vec<(Part, Condition)>,
    instances: Vec<Instance>,
    is_apart: bool,
    /// Whether reservations are the subject, and so get wider frames.
    shows_gap: bool,
    /// The jobs in the spotlight, if any. The others are dimmed.
    spotlight: Vec<JobId>,
    fades_work: bool,
    lights_reserved_nodes: bool,
    /// Whether the traffic cones are drawn smaller. In a close-up, a cone of the usual size would hide the GPUs.
    has_small_cones: bool,
    /// The node whose bay is empty, because its drawer is out.
    open: Option<NodeId>,
    /// The job under the pointer.
    lifted: Option<JobId>,
    /// Whether the blinking icons of suspect nodes are lit.
    bright: bool,
    is_close: bool,
}

/// What all racks are drawn with in this frame.
#[derive(Clone, Copy, PartialEq)]
struct Surroundings {
    open: Option<NodeId>,
    lifted: Option<JobId>,
    bright: bool,
}

impl Drawn {
    fn of(scene: &SceneState, placed: &PlacedRack<'_>, around: Surroundings, is_close: bool) -> Self {
        let (rack, hardware) = (placed.rack, &scene.hardware);
        let is_here = |id: &NodeId| rack.nodes.iter().any(|node| node.id == *id);
        let faults = hardware
            .faults
            .iter()
            .filter(|(part, _)| Thing::Part(*part).node().as_ref().is_some_and(is_here));
        Drawn {
            pose: placed.place.pose,
            shape: placed.shape,
            build: hardware.build.clone(),
            nodes: rack.nodes.clone(),
            faults: faults.copied().collect(),
            instances: rack.nodes.iter().flat_map(|node| hardware.instances_on(node.id)).cloned().collect(),
            is_apart: rack.is_apart(),
            shows_gap: scene.staging.shows_gap || scene.staging.spotlight.is_some(),
            spotlight: [
                scene.staging.spotlight.or(scene.staging.selected_job).as_slice(),
                scene.backfilled(),
            ]
            .concat(),
            fades_work: scene.fades_work(),
            lights_reserved_nodes: scene.staging.lights_reserved_nodes,
            has_small_cones: scene.staging.is_close_up,
            open: around.open.filter(is_here),
            lifted: around.lifted.filter(|job| runs_here(rack, *job)),
            bright: around.bright || !rack.nodes.iter().any(|node| node.health == Health::Suspect),
            is_close,
        }
    }

    fn condition(&self, part: Part) -> Option<Condition> {
        self.faults.iter().find(|(broken, _)| *broken == part).map(|(_, condition)| *condition)
    }
}

/// The color of a part in this condition.
pub(super) const fn part_material(condition: Option<Condition>, healthy: MaterialId) -> MaterialId {
    match condition {
        None => healthy,
        Some(Condition::Slow) => MaterialId::Warn,
        Some(Condition::Dead) => MaterialId::Bad,
    }
}

/// An NVSwitch lights up while a job communicates through it.
const fn chip_material(has_traffic: bool) -> MaterialId {
    if has_traffic { MaterialId::Lamp } else { MaterialId::IdleOutline }
}

/// A node's animation state.
#[derive(Clone, Default)]
struct NodeView {
    slots: Vec<SlotView>,
    /// How far a dead node has slid out, 0 to 1.
    fall: f32,
}

/// A slot's animation state.
#[derive(Clone, Copy, Default)]
struct SlotView {
    /// The job on it, also while it drains.
    run: Option<Run>,
    /// How far it has filled, 0 to 1.
    level: f32,
    /// The color of the job flying to this slot, if any.
    awaits: Option<u8>,
}

fn draw(
    (scene, projection, sliding): (Res<CurrentScene>, Res<Projection>, Res<Sliding>),
    (hovered, flights, reduced): (Res<Hovered>, Res<Flights>, Res<ReducedMotion>),
    (time, cues, wave): (Res<Time<Real>>, Res<Cues>, Res<StallWave>),
    mut picture: ResMut<Picture>,
    mut views: Local<BTreeMap<RackId, RackView>>,
    mut before: Local<Option<Surroundings>>,
) {
    // A rack is redrawn in every frame of an animation.
    let is_instant = reduced.0 || cues.pace.is_some_and(|pace| is_hectic(scene.0.racks.len(), pace));
    let seconds = if is_instant { f32::INFINITY } else { time.delta_secs() };
    let around = Surroundings {
        open: sliding.node(),
        lifted: hovered_job(&scene.0, hovered.0),
        bright: reduced.0 || time.elapsed_secs().fract() < BRIGHT,
    };
    let may_differ = before.replace(around) != Some(around) || scene.is_changed() || wave.is_changed();
    if !may_differ && !projection.is_changed() && views.values().all(|view| view.is_at_rest) {
        return;
    }
    let mut gone = std::mem::take(&mut *views);
    for placed in
        placed_racks(&scene.0).into_iter().filter(|placed| placed.detail(&projection) == RackDetail::Hardware)
    {
        let earlier = wave
            .ahead_at(placed.place.pose)
            .map(|job| Rack { nodes: before_stall(&placed.rack.nodes, Some(job)), ..placed.rack.clone() });
        let placed = PlacedRack { rack: earlier.as_ref().unwrap_or(placed.rack), ..placed };
        let mut view = gone.remove(&placed.rack.id).unwrap_or_default();
        let was_close = view.drawn.as_ref().map(|drawn| drawn.is_close);
        let moves = (may_differ || !view.is_at_rest)
            && view.step(placed.rack, &flights, if was_close.is_none() { f32::INFINITY } else { seconds });
        let is_close = projection.pixels_per_meter(placed.place.pose.at) * placed.place.pose.scale
            > if was_close == Some(true) { CLOSE.1 } else { CLOSE.0 };
        if moves || may_differ || was_close != Some(is_close) {
            let drawn = Drawn::of(&scene.0, &placed, around, is_close);
            if moves || view.drawn.as_ref() != Some(&drawn) {
                let draw_list = view.draw_list(&drawn);
                picture.print(&mut view.zone, &draw_list);
                view.drawn = Some(drawn);
            }
        }
        views.insert(placed.rack.id, view);
    }
    gone.into_values().for_each(|view| picture.remove(view.zone));
}

/// The job under the pointer, if it runs.
fn hovered_job(scene: &SceneState, thing: Option<Thing>) -> Option<JobId> {
    let Some(Thing::Slot(node, slot)) = thing else { return None };
    Some(scene.node(node)?.slots.get(usize::from(slot))?.run?.job)
}

fn runs_here(rack: &Rack, job: JobId) -> bool {
    rack.nodes.iter().flat_map(|node| &node.slots).any(|slot| slot.run.is_some_and(|run| run.job == job))
}

impl RackView {
    /// Advances animations toward the rack's current state, and returns whether anything moved.
    fn step(&mut self, rack: &Rack, flights: &Flights, seconds: f32) -> bool {
        let mut moved = false;
        self.nodes.resize_with(rack.nodes.len(), NodeView::default);
        for (view, node) in self.nodes.iter_mut().zip(&rack.nodes) {
            let fall = f32::from(u8::from(node.health == Health::Down));
            moved |= approach(&mut view.fall, fall, seconds / FALL);
            view.slots.resize_with(node.slots.len(), SlotView::default);
            for (i, (view, slot)) in view.slots.iter_mut().zip(&node.slots).enumerate() {
                moved |= view.step(slot, flights.awaited(node.id, i as u8), seconds);
            }
        }
        let is_awaiting = self.nodes.iter().flat_map(|node| &node.slots).any(|slot| slot.awaits.is_some());
        self.is_at_rest = !moved && !is_awaiting && seconds > 0.0;
        moved
    }

    fn draw_list(&self, rack: &Drawn) -> DrawList {
        let (mut draw_list, frame) = (DrawList::default(), Frame::from(rack.pose));
        if rack.shape.switch_trays > 0 {
            nvl72::draw(&mut draw_list, &frame, rack);
        } else {
            cabinet::draw(&mut draw_list, &frame, rack);
        }
        for (place, (node, view)) in rack.nodes.iter().zip(&self.nodes).enumerate() {
            if rack.open != Some(node.id) {
                let frame = frame.moved(Vec3::Z * EJECTED * ease_out(view.fall));
                NodeFace { frame, rack, face: rack.shape.face(place), node, view }.draw(&mut draw_list);
            }
        }
        // The upper row doesn't stand on the floor.
        if rack.pose.at.y > 0.0 {
            draw_list.shadows.clear();
            draw_list.reflections.clear();
        }
        draw_list
    }
}

impl SlotView {
    fn step(&mut self, slot: &Slot, awaits: Option<u8>, seconds: f32) -> bool {
        let mut moved = std::mem::replace(&mut self.awaits, awaits) != awaits;
        let target = if awaits.is_some() { None } else { slot.run.filter(Run::is_lit) };
        match target {
            Some(run) if self.run.is_none_or(|shown| shown.job != run.job) => {
                // A different job took the slot, so restart from a low level to make the change visible.
                self.level = self.level.min(0.3);
                self.run = Some(run);
                moved = true;
                approach(&mut self.level, 1.0, seconds / RISE);
            }
            Some(run) => {
                moved |= approach(&mut self.level, 1.0, seconds / RISE);
                // The same job, possibly in a different color.
                self.run = Some(run);
            }
            None => {
                moved |= approach(&mut self.level, 0.0, seconds / SINK);
                if self.level <= 0.0 && self.run.take().is_some() {
                    moved = true;
                }
            }
        }
        moved
    }
}
