//! Messages for systems that react to an intent but don't carry it out. They are sent even if the intent is refused.

use bevy::prelude::*;
use switchyard_actions::intent::{ImportIntent, Intent, JobIntent};
use switchyard_actions::keymap::key_for;
use switchyard_actions::thing::Thing;

use super::send;
use crate::driver::Simulation;
use crate::features::baseline::BaselineMessage;
use crate::features::labs::{LabMessage, Labs};
use crate::output::panels::PageMessage;
use crate::views::captions::{Captions, TourMessage};

/// The visitor did something, whatever it was.
#[derive(Message)]
pub(crate) struct Interacted;

/// The visitor asked for time to pass.
#[derive(Message)]
pub(crate) struct PlayRequested;

/// The visitor moved on, so the reply to their previous request is out of date.
#[derive(Message)]
pub(crate) struct MovedOn;

/// The visitor wants to see the whole cluster, whatever the caption is about.
#[derive(Message)]
pub(crate) struct LookedAway;

/// The visitor left the moment that was shown.
#[derive(Message, Clone, Copy, PartialEq, Eq)]
pub(crate) enum TimeJump {
    Seek,
    RunTo,
    SwitchBranch,
    SwapBaseline,
    Undo,
}

/// The visitor picked something, which may be what was selected already.
#[derive(Message, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Picked {
    Only,
    Also,
    OpenNode,
}

/// An effect that is only visible, so screen readers need it confirmed in words.
#[derive(Message, Clone, Copy)]
pub(crate) enum Confirmation {
    PlayPause,
    Speed,
    Restart,
    Undo,
    Captions,
    Presenting,
    Selection(Thing),
}

pub(super) fn plugin(app: &mut App) {
    app.add_message::<Interacted>()
        .add_message::<PlayRequested>()
        .add_message::<MovedOn>()
        .add_message::<LookedAway>()
        .add_message::<TimeJump>()
        .add_message::<Picked>()
        .add_message::<Confirmation>();
}

pub(super) fn notify(world: &mut World, intent: &Intent) {
    send(world, Interacted);
    if requests_play(intent, world.resource()) {
        send(world, PlayRequested);
    }
    if moves_on(intent) || world.resource::<Simulation>().is_covered() {
        send(world, MovedOn);
    }
    if matches!(intent, Intent::Home | Intent::TakePen(Some(_))) {
        send(world, LookedAway);
    }
    if ends_tour(intent) {
        send(world, TourMessage::End);
    }
    if let Some(confirmation) = confirmation(intent) {
        send(world, confirmation);
    }
    match intent {
        Intent::Seek { .. } | Intent::GoTo { .. } | Intent::GoLive => send(world, TimeJump::Seek),
        Intent::RunTo(_) => send(world, TimeJump::RunTo),
        Intent::SwitchBranch(_) => send(world, TimeJump::SwitchBranch),
        Intent::Undo => send(world, TimeJump::Undo),
        Intent::SwapBaseline => {
            send(world, TimeJump::SwapBaseline);
            send(world, BaselineMessage::Swapped);
        }
        Intent::Select(thing) => {
            send(world, Picked::Only);
            send(world, PageMessage::Apply(Intent::SelectEntry(None)));
            if let Some(thing) = thing {
                send(world, PageMessage::Selected(*thing));
            }
        }
        Intent::SelectAlso(_) | Intent::SelectEntry(_) => send(world, Picked::Also),
        Intent::OpenNode(node) => {
            send(world, Picked::OpenNode);
            send(world, PageMessage::NodeOpened(*node));
        }
        Intent::Home => send(world, PageMessage::NodeOpened(None)),
        Intent::YourJob(JobIntent::Follow) => world.resource_mut::<Captions>().has_looked_away = false,
        Intent::Enter(line) => send(world, LabMessage::LineEntered(line.clone())),
        _ => {}
    }
}

fn requests_play(intent: &Intent, labs: &Labs) -> bool {
    // A key may stand in for the button that starts a lab's step.
    matches!(intent, Intent::Play | Intent::PlayPause | Intent::Lab(_))
        || labs.view().is_some_and(|lab| {
            lab.buttons.iter().any(|button| button.key.is_some() && button.key == key_for(intent))
        })
}

const fn moves_on(intent: &Intent) -> bool {
    matches!(
        intent,
        Intent::Dismiss
            | Intent::Escape
            | Intent::Lab(_)
            | Intent::Script(_)
            | Intent::JobTable(_)
            | Intent::EditSetting { .. }
            | Intent::SideBySide(..)
            | Intent::Undo
            | Intent::ExplainNext
            | Intent::ToggleCaptions
            | Intent::Import(ImportIntent::Run(_) | ImportIntent::ToEnd(_))
    )
}

/// Whether an intent ends the "What is this?" tour. Those that belong to the tour, or help to look at its subject, don't.
const fn ends_tour(intent: &Intent) -> bool {
    !matches!(
        intent,
        Intent::ExplainNext
            | Intent::Select(_)
            | Intent::ShowMenu(_)
            | Intent::OpenMenu
            | Intent::PlayPause
            | Intent::Pause
    )
}

const fn confirmation(intent: &Intent) -> Option<Confirmation> {
    Some(match intent {
        Intent::PlayPause => Confirmation::PlayPause,
        Intent::Faster | Intent::Slower => Confirmation::Speed,
        Intent::SameStartAgain => Confirmation::Restart,
        Intent::Undo => Confirmation::Undo,
        Intent::ToggleCaptions => Confirmation::Captions,
        Intent::ToggleProjector => Confirmation::Presenting,
        Intent::Select(Some(thing)) => Confirmation::Selection(*thing),
        _ => return None,
    })
}
