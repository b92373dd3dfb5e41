//! The hero: the scene alone, as a decoration for a host page. It sways, recovers from clicks by itself, and never ends.
//!
//! Its frame gets no input. `web/embed/hero.js` sends the host's colors, pins and clicks as [`Message`]s instead.

use std::cell::RefCell;
use std::f32::consts::TAU;

use bevy::prelude::*;
use bevy_window::Window;
use serde::Deserialize;
use switchyard_actions::intent::Intent;
use switchyard_actions::resolve::has_power;
use switchyard_actions::thing::Thing;
use switchyard_sim::Command as Action;
use switchyard_view::layout::pick::{bounds_of, pick};

use crate::app::{AppSystems, InSight};
use crate::browser::{Browser, Command};
use crate::camera::{FreeRect, Sight};
use crate::driver::Simulation;
use crate::intents::IntentMessage;
use crate::link::Opener;
use crate::redraw::RedrawState;
use crate::scene::CurrentScene;
use crate::theme::palette::HostColors;
use crate::web::guest::CurrentSurroundings;

/// The camera swings this many degrees to each side, once in this many seconds.
const SWAY: (f32, f32) = (14.0, 40.0);
/// How many seconds a killed node stays down. A replica waits until the election has played.
const NODE_DOWN_SECS: f32 = 5.0;
const REPLICA_DOWN_SECS: f32 = 11.0;
/// A run starts over when it runs out of jobs, but stays on screen for at least the first of these times, in seconds. The second
/// bounds its memory.
const RUN_SECS: (f32, f32) = (20.0, 1_200.0);

thread_local! {
    static INBOX: RefCell<Vec<Message>> = const { RefCell::new(Vec::new()) };
}

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum Message {
    Colors(HostColors),
    Pins(Vec<Thing>),
    /// The still picture has faded, so the scene may start to move.
    Start,
    /// A position in shares of the canvas, or none to kill any busy node.
    Click(Option<[f32; 2]>),
}

/// This resource exists only in a hero.
#[derive(Resource, Default)]
pub(crate) struct Hero {
    colors: Option<HostColors>,
    pins: Vec<Thing>,
    has_started: bool,
    /// From 0 to 1.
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
    pub(crate) const fn colors(&self) -> Option<HostColors> {
        self.colors
    }

    /// It starts at one end of its swing, so that the motion eases in.
    pub(crate) fn sway_deg(&self) -> f32 {
        -SWAY.0 * (TAU * self.sway_phase).cos()
    }
}

/// Takes a [`Message`] as JSON; for `web/shell/hero.mjs`.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen::prelude::wasm_bindgen)]
#[allow(unreachable_pub, reason = "exported to JavaScript")]
pub fn switchyard_hero(json: &str) {
    INBOX.with_borrow_mut(|inbox| inbox.extend(serde_json::from_str(json)));
}

pub(crate) fn plugin(app: &mut App) {
    if app.world().resource::<Browser>().surroundings().is_hero {
        app.init_resource::<Hero>();
        app.add_systems(Update, (leave_margins, receive, keep_going).chain().in_set(AppSystems::Input));
        app.add_systems(Update, place_pins.in_set(AppSystems::Publish));
    }
}

/// The margins hold the sway, the flights above the racks, and the hint.
fn leave_margins(window: Single<&Window>, mut free: ResMut<FreeRect>) {
    let [min, max] = [Vec2::new(0.05, 0.08), Vec2::new(0.95, 0.92)].map(|share| share * window.size());
    free.set_if_neq(FreeRect(Some(Rect::from_corners(min, max))));
}

fn receive(
    mut hero: ResMut<Hero>,
    (scene, sight): (Res<CurrentScene>, Res<Sight>),
    mut intents: MessageWriter<IntentMessage>,
    mut redraw: ResMut<RedrawState>,
) {
    for message in INBOX.take() {
        redraw.wake();
        match message {
            Message::Colors(colors) => hero.colors = Some(colors),
            Message::Pins(pins) => hero.pins = pins,
            Message::Start => hero.has_started = true,
            Message::Click(None) => drop(intents.write(IntentMessage(Intent::KillNode))),
            Message::Click(Some(at)) => {
                let victim =
                    pick(&scene.0, &sight.ray(Vec2::from(at) * sight.canvas)).and_then(|(thing, _)| {
                        match thing {
                            Thing::Replica(_) => Some(thing),
                            _ => thing.node().map(Thing::Node),
                        }
                    });
                intents.write_batch(victim.map(|thing| IntentMessage(Intent::Kill(thing))));
            }
        }
    }
}

fn keep_going(
    hero: ResMut<Hero>,
    (simulation, around, time): (Res<Simulation>, Res<CurrentSurroundings>, Res<Time<Real>>),
    (mut in_sight, mut opener): (ResMut<InSight>, NonSendMut<Opener>),
    mut intents: MessageWriter<IntentMessage>,
) {
    let (Hero { run, sway_phase, has_started, .. }, world) = (hero.into_inner(), simulation.world());
    in_sight.0 = around.0.in_sight && *has_started;
    if run.number != Some(simulation.run) {
        *run = Run { number: Some(simulation.run), seen_actions: world.interventions().len(), ..default() };
        // A hero is never rewound, so it keeps as little of its past as it can.
        intents.write(IntentMessage(Intent::BoundHistory { mb: 0 }));
    }
    if !in_sight.0 || !(simulation.playback.playing || simulation.playback.ended) {
        return;
    }
    let secs = time.delta_secs().min(0.25);
    *sway_phase = (*sway_phase + secs / SWAY.1).fract();
    run.played_secs += secs;

    for action in world
        .interventions()
        .iter()
        .skip(std::mem::replace(&mut run.seen_actions, world.interventions().len()))
    {
        match action.command {
            Action::CrashNode(node) => {
                run.repairs.push((Thing::Node(node), run.played_secs + NODE_DOWN_SECS));
            }
            Action::CrashReplica(id) => {
                run.repairs.push((Thing::Replica(id), run.played_secs + REPLICA_DOWN_SECS));
            }
            _ => {}
        }
    }
    let due = run
        .repairs
        .extract_if(.., |(_, at)| *at <= run.played_secs)
        .filter(|(thing, _)| !has_power(world, *thing));
    intents.write_batch(due.map(|(thing, _)| IntentMessage(Intent::Restart(thing))));

    let is_drained = world.submitted() as usize >= world.jobs().len() && world.counts().pending == 0;
    if run.played_secs > if is_drained { RUN_SECS.0 } else { RUN_SECS.1 } && run.repairs.is_empty() {
        run.played_secs = 0.0;
        opener.restart_figure();
    }
}

/// Tells the host where each pin is, in shares of the canvas. A missing object has no position.
fn place_pins(
    (hero, scene, sight, browser): (Res<Hero>, Res<CurrentScene>, Res<Sight>, Res<Browser>),
    mut told: Local<Vec<Option<[f32; 2]>>>,
) {
    let place = |thing: &Thing| {
        let bounds = bounds_of(&scene.0, *thing)?;
        // The top of a node is hidden inside its rack.
        let anchor = if thing.node().is_some() { Vec3::new(0.0, 0.5, 0.5) } else { Vec3::Y };
        let at = sight.point(bounds.pose.world(bounds.size * anchor)).unwrap_or(-sight.canvas);
        Some((at / sight.canvas).to_array())
    };
    let places: Vec<_> = hero.pins.iter().map(place).collect();
    if places != *told {
        browser.run(Command::PlacePins(&serde_json::json!(places).to_string()));
        *told = places;
    }
}
