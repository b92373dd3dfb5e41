//! Carries out the intents that concern world, playback, selection and camera. `panels` applies those for the page.

use bevy::prelude::*;
use switchyard_sim::{Command, Event, World as SimWorld};
use switchyard_view::events::sentence;
use switchyard_view::intent::Intent;
use switchyard_view::intent_error::IntentError;
use switchyard_view::resolve::{Action, Situation, resolve};
use switchyard_view::selection;
use switchyard_view::words::clock;

use super::playback::run_to;
use super::{IntentMessage, Notice, Simulation, new_run};
use crate::camera::LookAt;
use crate::scene::Selected;
use crate::web;

/// Carries out this frame's intents, in their order.
pub(super) fn decide(
    mut intents: MessageReader<IntentMessage>,
    mut simulation: ResMut<Simulation>,
    mut selected: ResMut<Selected>,
    mut look: MessageWriter<LookAt>,
    mut notices: MessageWriter<Notice>,
) {
    for IntentMessage(intent) in intents.read() {
        if let Err(error) = carry_out(intent, &mut simulation, &mut selected, &mut look, &mut notices) {
            notices.write(Notice(error.to_string()));
        }
    }
}

fn carry_out(
    intent: &Intent,
    simulation: &mut Simulation,
    selected: &mut ResMut<Selected>,
    look: &mut MessageWriter<LookAt>,
    notices: &mut MessageWriter<Notice>,
) -> Result<(), IntentError> {
    if let Some(next) = new_run::requested(intent, simulation)? {
        new_run::replace(simulation, next);
        selected.0.clear();
        return Ok(());
    }
    let world = simulation.world();
    match intent {
        Intent::Select(thing) => selected.0 = selection::only(world, *thing)?,
        Intent::SelectAlso(thing) => selected.0 = selection::toggled(world, &selected.0, *thing)?,
        Intent::Frame => {
            look.write(LookAt::Thing(selection::visible(world, selection::last(&selected.0)?)?));
        }
        Intent::Show(thing) => drop(look.write(LookAt::Thing(selection::visible(world, *thing)?))),
        Intent::Home => drop(look.write(LookAt::Home)),
        Intent::ColourBy(by) => simulation.scene_builder.colour_by(*by),
        Intent::OpenFilePicker => web::pick_file(),
        Intent::CloseImport => simulation.import = None,
        _ => {
            let (playing, speed) = (simulation.playback.playing, simulation.playback.speed);
            if let Some(action) =
                resolve(intent, &Situation { world, selection: &selected.0, playing, speed })?
            {
                act(simulation, action, notices);
            }
            if *intent == Intent::KillLeader && simulation.playback.slow_down(simulation.time.world()) {
                notices.write(Notice("Slow motion, until the others have elected a new leader.".to_owned()));
            }
        }
    }
    Ok(())
}

fn act(simulation: &mut Simulation, action: Action, notices: &mut MessageWriter<Notice>) {
    match action {
        Action::Apply(commands) => {
            let past = !simulation.time.is_live();
            for command in commands {
                let name = branch_name(simulation.world(), &command);
                if let Err(refusal) = simulation.time.apply(command, &name) {
                    notices.write(Notice(refusal.to_string()));
                }
            }
            if past && simulation.time.is_live() {
                let words =
                    "Another course of events begins here. The old one is kept: choose it beside the tape.";
                notices.write(Notice(words.to_owned()));
            }
        }
        Action::Seek(at) => {
            simulation.time.seek(at);
            simulation.playback.ended = false;
        }
        Action::GoLive => simulation.time.go_live(),
        Action::SwitchBranch(branch) => simulation.time.switch_to(branch),
        Action::SetPlaying(playing) => simulation.playback.playing = playing,
        Action::SetSpeed(speed) => simulation.playback.set_speed(speed),
        Action::BoundHistory(mb) => simulation.time.set_bound(mb),
        Action::RunTo(moment) => {
            if let Some(why) = run_to(simulation, moment) {
                notices.write(Notice(why));
            }
        }
    }
}

/// What a course of events is called that begins with this intervention.
fn branch_name(world: &SimWorld, command: &Command) -> String {
    let intervention = sentence(world, &Event::Intervened(command.clone()));
    format!("{} {intervention}", clock(world.now()))
}
