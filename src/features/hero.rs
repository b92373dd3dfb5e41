//! The page as a hero, for the browsers, links and requests that the small app in `crates/scene/hero` can't serve.

use std::cell::RefCell;

use bevy::prelude::*;
use bevy_window::Window;
use switchyard_cluster3d::camera::{FreeRect, Projection};
pub(crate) use switchyard_cluster3d::hero::Hero;
use switchyard_cluster3d::hero::{Message, victim_at, within_margins};
use switchyard_cluster3d::shapes::{CurrentScene, Flights, Style};
use switchyard_controls::intent::Intent;

use crate::app::{AppSystems, PageVisible};
use crate::driver::Simulation;
use crate::platform::browser::{Browser, Command};
use crate::state::display::CurrentSurroundings;
use crate::state::link::Opener;
use crate::state::messages::IntentMessage;
use crate::state::redraw::RedrawState;

thread_local! {
    static INBOX: RefCell<Vec<Message>> = const { RefCell::new(Vec::new()) };
}

/// Takes a [`enum@Message`] as JSON; for `web/shell/hero/page.mjs`.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen::prelude::wasm_bindgen)]
#[allow(unreachable_pub, reason = "exported to JavaScript")]
pub fn switchyard_hero(json: &str) {
    INBOX.with_borrow_mut(|inbox| inbox.extend(serde_json::from_str(json)));
}

pub(crate) fn plugin(app: &mut App) {
    if app.world().resource::<Browser>().surroundings().is_hero {
        app.insert_resource(Hero::default());
        app.add_systems(Update, (leave_margins, receive, keep_going).chain().in_set(AppSystems::Input));
        app.add_systems(Update, place_pins.in_set(AppSystems::Publish));
    }
}

fn leave_margins(window: Single<&Window>, mut free: ResMut<FreeRect>) {
    free.set_if_neq(within_margins(window.size()));
}

fn receive(
    (mut hero, mut style): (ResMut<Hero>, ResMut<Style>),
    (scene, projection, flights): (Res<CurrentScene>, Res<Projection>, Res<Flights>),
    mut intents: MessageWriter<IntentMessage>,
    mut redraw: ResMut<RedrawState>,
) {
    // A hero's flights take longer than a paused page keeps drawing.
    if flights.are_in_air() {
        redraw.wake();
    }
    for message in INBOX.take() {
        redraw.wake();
        match message {
            Message::Colors(colors) => style.host = Some(colors),
            Message::Pins(pins) => hero.set_pins(pins),
            Message::Start => hero.has_started = true,
            Message::Click(None) => drop(intents.write(IntentMessage(Intent::KillNode))),
            Message::Click(Some(at)) => {
                let victim = victim_at(&scene.0, &projection, at);
                intents.write_batch(victim.map(|thing| IntentMessage(Intent::Kill(thing))));
            }
        }
    }
}

fn keep_going(
    mut hero: ResMut<Hero>,
    (simulation, around, time): (Res<Simulation>, Res<CurrentSurroundings>, Res<Time<Real>>),
    (mut in_sight, mut opener): (ResMut<PageVisible>, NonSendMut<Opener>),
    mut intents: MessageWriter<IntentMessage>,
) {
    let world = simulation.world();
    in_sight.0 = around.0.in_sight && hero.has_started;
    if hero.follow_run(simulation.run_id, world) {
        // A hero is never rewound, so it keeps as little of its past as it can.
        intents.write(IntentMessage(Intent::BoundHistory { mb: 0 }));
    }
    if !in_sight.0 || !(simulation.playback.is_playing() || simulation.playback.has_ended()) {
        return;
    }
    for thing in hero.play(world, time.delta_secs()) {
        intents.write(IntentMessage(Intent::Restart(thing)));
    }
    if hero.take_restart(world) {
        opener.restart_figure();
    }
}

fn place_pins(
    mut hero: ResMut<Hero>,
    (scene, projection, browser): (Res<CurrentScene>, Res<Projection>, Res<Browser>),
) {
    if let Some(places) = hero.moved_pins(&scene.0, &projection) {
        browser.run(Command::PlacePins(&serde_json::json!(places).to_string()));
    }
}
