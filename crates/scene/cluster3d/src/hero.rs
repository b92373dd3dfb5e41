//! The scene as a decoration for a host page. It sways, recovers from clicks by itself, and never ends.
//!
//! `crates/scene/hero` and the page's `src/features/hero.rs` both carry out what this decides, so a hero behaves the same in either app.

use std::f32::consts::TAU;

use bevy::prelude::*;
use serde::Deserialize;
use switchyard_actions::resolve::has_power;
use switchyard_actions::thing::Thing;
use switchyard_actions::wires::{Taps, Wire};
use switchyard_sim::faults::Phase;
use switchyard_sim::{Endpoint, World};

use crate::camera::{FreeRect, Projection};
use crate::layout::pick::{bounds_of, pick_at};
use crate::palette::HostColors;
use crate::scene_state::SceneState;

/// The camera swings this many degrees to each side, once in this many seconds.
const SWAY: (f32, f32) = (14.0, 40.0);
/// How many seconds a killed node stays down. A replica or a wire waits until the election has played.
const NODE_DOWN_SECS: f32 = 5.0;
const REPLICA_DOWN_SECS: f32 = 11.0;
/// A run starts over when it runs out of jobs, but stays on screen for at least the first of these times, in seconds. The second
/// bounds its memory.
const RUN_SECS: (f32, f32) = (20.0, 1_200.0);

/// Moving a pin takes time on the host's main thread, so it waits until it is this many pixels off.
const PIN_STEP: f32 = 1.0;

/// A hero's frame gets no input. `web/embed/hero.js` sends these instead.
#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Message {
    Colors(HostColors),
    Pins(Vec<Thing>),
    /// The still picture has faded, so the scene may start to move.
    Start,
    /// A position as fractions of the canvas's width and height, or none to kill any busy node.
    Click(Option<[f32; 2]>),
}

/// This resource exists only in a hero.
#[derive(Resource, Default)]
pub struct Hero {
    pub has_started: bool,
    pins: Vec<Thing>,
    /// The pin positions that were last sent to the host page.
    places: Option<Vec<Option<[f32; 2]>>>,
    /// The phase of the camera's sway, from 0 to 1.
    sway_phase: f32,
    run: Run,
}

#[derive(Default)]
struct Run {
    number: Option<u64>,
    played_secs: f32,
    seen_actions: usize,
    /// What is down, and when it comes back.
    repairs: Vec<(Thing, f32)>,
}

impl Hero {
    /// The camera's current sway angle. It starts at one end of its swing, so that the motion eases in.
    pub(crate) fn sway_deg(&self) -> f32 {
        -SWAY.0 * (TAU * self.sway_phase).cos()
    }

    /// Returns whether this run is a new one.
    pub fn follow_run(&mut self, number: u64, world: &World) -> bool {
        let is_new = self.run.number != Some(number);
        if is_new {
            self.run = Run { number: Some(number), seen_actions: world.interventions().len(), ..default() };
        }
        is_new
    }

    /// Lets a frame of `secs` pass, and returns what is due to be restarted.
    pub fn play(&mut self, world: &World, secs: f32) -> Vec<Thing> {
        let (run, secs) = (&mut self.run, secs.min(0.25));
        self.sway_phase = (self.sway_phase + secs / SWAY.1).fract();
        run.played_secs += secs;
        let seen = std::mem::replace(&mut run.seen_actions, world.interventions().len());
        for action in world.interventions().iter().skip(seen) {
            let (thing, secs) = match action.command.switched_host() {
                Some((Endpoint::Node(node), Phase::Begin)) => (Thing::Node(node), NODE_DOWN_SECS),
                Some((Endpoint::Replica(id), Phase::Begin)) => (Thing::Replica(id), REPLICA_DOWN_SECS),
                _ if action.command.cuts_network() => (
                    Thing::Wire(Wire::Main(Taps::within(world, &action.command.silenced(world)))),
                    REPLICA_DOWN_SECS,
                ),
                _ => continue,
            };
            run.repairs.push((thing, run.played_secs + secs));
        }
        let due = run.repairs.extract_if(.., |(_, at)| *at <= run.played_secs);
        due.map(|(thing, _)| thing).filter(|thing| !has_power(world, *thing)).collect()
    }

    /// Returns true once when it is time for the run to start over.
    pub fn take_restart(&mut self, world: &World) -> bool {
        let is_drained = world.submitted() as usize >= world.jobs().len() && world.counts().pending == 0;
        let limit = if is_drained { RUN_SECS.0 } else { RUN_SECS.1 };
        let is_due = self.run.played_secs > limit && self.run.repairs.is_empty();
        if is_due {
            self.run.played_secs = 0.0;
        }
        is_due
    }

    pub fn set_pins(&mut self, pins: Vec<Thing>) {
        (self.pins, self.places) = (pins, None);
    }

    /// Where each pin is, as fractions of the canvas's width and height, if any has moved. A missing object has no position.
    pub fn moved_pins(&mut self, scene: &SceneState, projection: &Projection) -> Option<&[Option<[f32; 2]>]> {
        let place = |thing: &Thing| {
            let bounds = bounds_of(scene, *thing)?;
            // The top of a node is hidden inside its rack.
            let anchor = if thing.node().is_some() { Vec3::new(0.0, 0.5, 0.5) } else { Vec3::Y };
            let at = projection.point(bounds.pose.world(bounds.size * anchor)).unwrap_or(-projection.canvas);
            Some((at / projection.canvas).to_array())
        };
        let places: Vec<_> = self.pins.iter().map(place).collect();
        let pixels =
            |place: &Option<[f32; 2]>| place.map_or(Vec2::splat(-2.0), Vec2::from) * projection.canvas;
        let is_near = |(new, old)| pixels(new).distance(pixels(old)) < PIN_STEP;
        if self.places.as_ref().is_some_and(|old| places.iter().zip(old).all(is_near)) {
            return None;
        }
        Some(self.places.insert(places))
    }
}

/// The margins hold the sway, the flights above the racks, and the hint.
pub fn within_margins(canvas: Vec2) -> FreeRect {
    FreeRect(Some(Rect::from_corners(Vec2::new(0.05, 0.08) * canvas, Vec2::new(0.95, 0.92) * canvas)))
}

/// The node, replica or wire at a position as fractions of the canvas's width and height.
pub fn victim_at(scene: &SceneState, projection: &Projection, at: [f32; 2]) -> Option<Thing> {
    match pick_at(scene, projection, Vec2::from(at) * projection.canvas)? {
        thing @ (Thing::Replica(_) | Thing::Wire(_)) => Some(thing),
        thing => thing.node().map(Thing::Node),
    }
}
