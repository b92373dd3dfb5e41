//! Tells the systems that react to a command but don't carry it out.

use bevy::prelude::*;
use switchyard_actions::resolve::Act;
use switchyard_controls::intent::{ImportIntent, JobIntent};
use switchyard_controls::keymap::key_for_command;
use switchyard_controls::location::Navigate;
use switchyard_controls::page_command::PageCommand::{self, Feature, Navigate as Go, Playback, Run};
use switchyard_controls::page_command::{FeatureCommand, PlaybackCommand, RunCommand, ViewCommand};

use crate::features::labs::Labs;
use crate::state::messages::{Confirmation, Interacted, MovedOn, PlayRequested};
use crate::state::page::Page;
use crate::views::captions::{Captions, TourMessage};

/// Sends the messages that don't depend on the outcome. The command's owner sends the others.
pub(super) fn notify(world: &mut World, command: &PageCommand) {
    world.write_message(Interacted);
    if requests_play(command, world.resource()) {
        world.write_message(PlayRequested);
    }
    if moves_on(command) || world.resource::<Page>().is_covered() {
        world.write_message(MovedOn);
    }
    if ends_tour(command) {
        world.write_message(TourMessage::End);
    }
    if matches!(command, Go(Navigate::Dismiss | Navigate::Escape)) {
        world.resource_mut::<Labs>().cancel_loading();
    }
    world.write_message_batch(confirmation(command));
    if *command == Run(RunCommand::Act(Act::YourJob(JobIntent::Follow))) {
        world.resource_mut::<Captions>().has_looked_away = false;
    }
}

fn requests_play(command: &PageCommand, labs: &Labs) -> bool {
    // A key may stand in for the button that starts a lab's step.
    let mut keys =
        labs.view().into_iter().flat_map(|lab| &lab.buttons).filter_map(|button| button.key.as_ref());
    matches!(
        command,
        Playback(PlaybackCommand::Play | PlaybackCommand::PlayPause) | Feature(FeatureCommand::Lab(_))
    ) || keys.any(|key| Some(key) == key_for_command(command).as_ref())
}

const fn moves_on(command: &PageCommand) -> bool {
    matches!(
        command,
        Go(Navigate::Dismiss | Navigate::Escape)
            | Feature(
                FeatureCommand::Lab(_)
                    | FeatureCommand::Script(_)
                    | FeatureCommand::ExplainNext
                    | FeatureCommand::View(ViewCommand::ToggleCaptions)
            )
            | Run(RunCommand::Scene(_)
                | RunCommand::EditSetting { .. }
                | RunCommand::Undo
                | RunCommand::Import(ImportIntent::Run(_) | ImportIntent::ToEnd(_)))
    )
}

/// Whether a command ends the "What is this?" tour. Those that belong to the tour, or help to look at its subject, don't.
const fn ends_tour(command: &PageCommand) -> bool {
    !matches!(
        command,
        Feature(FeatureCommand::ExplainNext | FeatureCommand::OpenMenu)
            | Go(Navigate::Select(_) | Navigate::ShowMenu(_))
            | Playback(PlaybackCommand::PlayPause | PlaybackCommand::Pause)
    )
}

const fn confirmation(command: &PageCommand) -> Option<Confirmation> {
    Some(match command {
        Playback(PlaybackCommand::PlayPause) => Confirmation::PlayPause,
        Playback(PlaybackCommand::Faster | PlaybackCommand::Slower) => Confirmation::Speed,
        Run(RunCommand::Restart) => Confirmation::Restart,
        Run(RunCommand::Undo) => Confirmation::Undo,
        Feature(FeatureCommand::View(ViewCommand::ToggleCaptions)) => Confirmation::Captions,
        Go(Navigate::ToggleSlides) => Confirmation::Presenting,
        Go(Navigate::Select(Some(thing))) => Confirmation::Selection(*thing),
        _ => return None,
    })
}
