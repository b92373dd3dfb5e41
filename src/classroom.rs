//! Connects the app to the teacher's and the student's dialogs, which are HTML: see `web/shell/classroom/`.

use bevy::prelude::*;
use switchyard_lessons::lab::Move;
use switchyard_link::write_moves;

use crate::app::AppSystems;
use crate::browser::{Browser, Command};
use crate::driver::Simulation;
use crate::labs::Labs;

pub(crate) fn plugin(app: &mut App) {
    app.add_systems(Update, tell_shell.in_set(AppSystems::Publish));
}

fn tell_shell(
    (labs, simulation): (Res<Labs>, Res<Simulation>),
    browser: Res<Browser>,
    mut told: Local<Vec<Move>>,
) {
    let Some(session) =
        labs.session(simulation.run).filter(|session| session.is_ready() && *told != session.path())
    else {
        return;
    };
    *told = session.path().to_vec();
    let lab = session.lab();
    // A link can open a lab with another seed or policy, and a submission couldn't replay that.
    if simulation.source.scenario == lab.source().scenario {
        let is_finished = labs.view().is_some_and(|view| view.is_last);
        browser.run(Command::RecordMoves { lab_file: &lab.text, moves: write_moves(&told), is_finished });
    }
}
