//! Runs the terminal's commands on the run that is shown.

use bevy::prelude::*;
use switchyard_controls::intent::Tab;
use switchyard_controls::location::{LessonKind, Navigate};
use switchyard_controls::page_command::TerminalCommand;
use switchyard_terminal::Session;
use switchyard_view::embed::Controls;

use super::labs::LabMessage;
use crate::app::AppSystems;
use crate::driver::Simulation;
use crate::state::messages::IntentMessage;
use crate::state::page::{Navigator, Page};

#[derive(Resource, Default)]
pub(crate) struct Terminal(pub(crate) Session);

pub(super) fn plugin(app: &mut App) {
    app.insert_resource(Terminal::default());
    app.add_systems(Update, wait.in_set(AppSystems::Gather));
}

/// Finishes a command that is waiting for the cluster.
fn wait(mut terminal: ResMut<Terminal>, simulation: Res<Simulation>) {
    terminal.0.wait(simulation.world());
}

pub(crate) fn run(world: &mut World, command: &TerminalCommand) {
    let intents = world.resource_scope(|world, mut terminal: Mut<Terminal>| {
        let (session, simulation) = (&mut terminal.0, world.resource::<Simulation>());
        session.set_snapshot(simulation.source.live());
        session.wait(simulation.world());
        match command {
            TerminalCommand::Enter(line) => return session.enter(simulation.world(), line),
            TerminalCommand::Complete(line) => session.complete(simulation.world(), line),
            TerminalCommand::ShowCheck(check) => session.show_check(simulation.world(), *check),
        }
        Vec::new()
    });
    world.write_message_batch(intents.into_iter().map(IntentMessage));
    if let Some(event) = view_for(command, world.resource()) {
        world.navigate(event);
    }
    if let TerminalCommand::Enter(line) = command {
        world.write_message(LabMessage::LineEntered(line.clone()));
    }
}

/// What makes the command's output visible.
fn view_for(command: &TerminalCommand, page: &Page) -> Option<Navigate> {
    match command {
        TerminalCommand::ShowCheck(_) => Some(Navigate::OpenDetails(Tab::Terminal)),
        // In an incident, the output goes on a card, which Details would hide. An embed without controls has no cards.
        TerminalCommand::Enter(line) if page.lesson() == Some(LessonKind::Incident) && &**line != "clear" => {
            if page.options.controls == Controls::None {
                Some(Navigate::OpenDetails(Tab::Terminal))
            } else {
                (page.details() != Some(Tab::Terminal)).then_some(Navigate::CloseDetails)
            }
        }
        TerminalCommand::Enter(_) | TerminalCommand::Complete(_) => None,
    }
}
