//! What stands in the racks: trays, GPUs about their NVSwitch, and the marks of nodes that are not well.

mod tray;

use bevy::prelude::*;
use switchyard_actions::thing::Thing;
use switchyard_model::JobId;
use switchyard_view::layout::racks::{RackPlace, is_far, rack_places, tray_at, tray_scale};
use switchyard_view::scene_state::{Health, Node, Rack, Run, SceneState, Slot};

use self::tray::Tray;
use super::draw_list::{DrawList, Frame};
use super::flights::{Flights, fly};
use super::{CurrentScene, Hovered, ReducedMotion, ease_out};
use crate::app::AppSystems;
use crate::render::{Picture, Zone};

/// How long a GPU takes to stand up and to lie down, and a tray to drop, in seconds.
const RISE: f32 = 0.26;
const SINK: f32 = 0.32;
const FALL: f32 = 0.5;
/// Part of each second for which the mark of a suspect is bright.
const BRIGHT: f32 = 0.6;
/// How far a tray without power hangs, in degrees.
const HANG_DEG: f32 = 4.3;

pub(super) fn plugin(app: &mut App) {
    // A slot must not show a job while its block is still in the air.
    app.add_systems(Update, draw.in_set(AppSystems::Mirror).after(fly));
}

/// A rack as it was drawn last.
struct RackView {
    zone: Zone,
    place: RackPlace,
    drawn: Option<Drawn>,
    lifted: Option<JobId>,
    nodes: Vec<NodeView>,
}

/// What a rack was drawn from.
#[derive(PartialEq)]
struct Drawn {
    nodes: Vec<Node>,
    /// Whether the marks of suspects are bright.
    bright: bool,
}

/// A node between two states.
#[derive(Clone, Default)]
struct NodeView {
    slots: Vec<SlotView>,
    /// How far its tray has dropped, 0 to 1.
    fall: f32,
}

/// A slot between two states.
#[derive(Clone, Copy, Default)]
struct SlotView {
    /// What stands on it, also while it sinks.
    run: Option<Run>,
    /// How far it has risen, 0 to 1.
    level: f32,
    /// Whether a job is on its way to it.
    awaits: Option<u8>,
}

fn draw(
    scene: Res<CurrentScene>,
    hovered: Res<Hovered>,
    flights: Res<Flights>,
    reduced: Res<ReducedMotion>,
    time: Res<Time<Real>>,
    mut picture: ResMut<Picture>,
    mut views: Local<Vec<RackView>>,
    mut count: Local<usize>,
) {
    let seconds = if reduced.0 { f32::INFINITY } else { time.delta_secs().min(0.1) };
    let racks = &scene.0.racks;
    if *count != racks.len() {
        *count = racks.len();
        for view in views.drain(..) {
            picture.remove(view.zone);
        }
        for place in rack_places(racks.len()).into_iter().filter(|place| !is_far(place, racks.len())) {
            // Far racks are blocks; the first row comes first, so all near ones have their views.
            views.push(RackView {
                zone: Zone::default(),
                place,
                drawn: None,
                lifted: None,
                nodes: Vec::new(),
            });
        }
    }
    let lifted = hovered_job(&scene.0, hovered.0);
    let bright = reduced.0 || time.elapsed_secs().fract() < BRIGHT;
    for (view, rack) in views.iter_mut().zip(racks) {
        let lifted = lifted.filter(|&job| runs_here(rack, job));
        let fresh = view.drawn.is_none();
        let moves = view.step(rack, &flights, if fresh { f32::INFINITY } else { seconds });
        let bright = bright || !rack.nodes.iter().any(|node| node.health == Health::Suspect);
        let same = |drawn: &Drawn| drawn.bright == bright && drawn.nodes == rack.nodes;
        if moves || view.lifted != lifted || !view.drawn.as_ref().is_some_and(same) {
            view.lifted = lifted;
            let draw_list = view.draw_list(rack, bright);
            picture.print(&mut view.zone, &draw_list);
            view.drawn = Some(Drawn { nodes: rack.nodes.clone(), bright });
        }
    }
}

/// The job under the pointer, if it runs.
fn hovered_job(scene: &SceneState, thing: Option<Thing>) -> Option<JobId> {
    let Some(Thing::Slot(node, slot)) = thing else { return None };
    let (rack, place) = scene.find_node(node)?;
    let slot = scene.racks[rack].nodes[place].slots.get(usize::from(slot))?;
    slot.run.map(|run| run.job)
}

fn runs_here(rack: &Rack, job: JobId) -> bool {
    rack.nodes.iter().flat_map(|node| &node.slots).any(|slot| slot.run.is_some_and(|run| run.job == job))
}

impl RackView {
    /// Moves everything towards what the rack is now; says whether anything moved.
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
        moved
    }

    fn draw_list(&self, rack: &Rack, bright: bool) -> DrawList {
        let mut draw_list = DrawList::default();
        let frame = Frame::from(self.place.pose);
        let count = rack.nodes.len();
        for (i, (node, view)) in rack.nodes.iter().zip(&self.nodes).enumerate() {
            let tray = Tray {
                frame: frame.moved(tray_at(i, count)).turned(hang(view.fall)),
                node,
                view,
                scale: tray_scale(count),
                lifted: self.lifted,
                bright,
                parted: node.apart != rack.is_apart(),
            };
            tray.draw(&mut draw_list);
        }
        draw_list
    }
}

/// A tray without power hangs down at the front and to the side.
fn hang(fall: f32) -> Quat {
    let angle = (HANG_DEG * ease_out(fall)).to_radians();
    Quat::from_rotation_x(angle * 0.8) * Quat::from_rotation_z(-angle)
}

/// Moves a value towards a target by a step; says whether it moved.
fn approach(value: &mut f32, target: f32, step: f32) -> bool {
    let before = *value;
    *value = if target > before { (before + step).min(target) } else { (before - step).max(target) };
    (*value - before).abs() > 0.0
}

impl SlotView {
    fn step(&mut self, slot: &Slot, awaits: Option<u8>, seconds: f32) -> bool {
        let before = self.awaits;
        self.awaits = awaits;
        let mut moved = before != awaits;
        let target = if awaits.is_some() { None } else { slot.run };
        match target {
            Some(run) if self.run.is_some_and(|shown| shown.job != run.job) || self.run.is_none() => {
                // Another job at once: it rises from low, so that the change is seen.
                self.level = self.level.min(0.3);
                self.run = Some(run);
                moved = true;
                approach(&mut self.level, 1.0, seconds / RISE);
            }
            Some(run) => {
                moved |= approach(&mut self.level, 1.0, seconds / RISE);
                // The same job, perhaps in another colour.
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
