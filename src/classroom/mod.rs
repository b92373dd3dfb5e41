//! Connects the app to the teacher's and the student's dialogs, which are HTML: see `web/shell/classroom/`.
#![expect(unreachable_pub, reason = "wasm-bindgen exports public functions only")]

pub(crate) mod service;

use bevy::prelude::*;
use switchyard_actions::intent::{Intent, TeachIntent};
use switchyard_lessons::lab::Move;
use switchyard_link::write_moves;
use wasm_bindgen::prelude::*;

use crate::app::AppSystems;
use crate::driver::{IntentMessage, Simulation};
use crate::labs::Labs;

#[wasm_bindgen(js_namespace = ["switchyardShell", "classroom"])]
extern "C" {
    fn assign();
    fn record();
    #[wasm_bindgen(js_name = isAssigned)]
    pub(crate) fn is_assigned(file: &str) -> bool;
    /// The student has made these moves in the lab with this file.
    fn played(file: &str, moves: Vec<String>, is_finished: bool);
}

/// Starts the worker that the dialogs send their requests to, and returns its id.
#[wasm_bindgen]
pub fn switchyard_start_classroom() -> u32 {
    crate::worker::start_without_run(service::NAME)
}

pub(crate) fn plugin(app: &mut App) {
    app.add_systems(Update, tell_shell.in_set(AppSystems::Publish));
}

fn tell_shell(
    mut intents: MessageReader<IntentMessage>,
    (labs, simulation): (Res<Labs>, Res<Simulation>),
    mut told: Local<Vec<Move>>,
) {
    for IntentMessage(intent) in intents.read() {
        match intent {
            Intent::Teach(TeachIntent::Assign) => assign(),
            Intent::Teach(TeachIntent::Record) => record(),
            _ => {}
        }
    }
    let Some(session) =
        labs.session(simulation.run).filter(|session| session.is_ready() && *told != session.path())
    else {
        return;
    };
    *told = session.path().to_vec();
    let lab = session.lab();
    // A link can open a lab with another seed or policy, and a submission couldn't replay that.
    if simulation.source.scenario == lab.source().scenario {
        played(&lab.text, write_moves(&told), labs.view().is_some_and(|view| view.is_last));
    }
}
