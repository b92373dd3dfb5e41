//! The messages that cross from one layer to another.

use std::sync::Arc;

use bevy::prelude::*;
use switchyard_actions::baseline::Reference;
use switchyard_actions::thing::Thing;
use switchyard_controls::intent::Intent;
use switchyard_view::announce::Topic;

/// A user's intent, from a key, a panel, the scene or the host page.
#[derive(Message, Clone, Debug, PartialEq)]
pub(crate) struct IntentMessage(pub(crate) Intent);

/// A message for the user about a rejected intent or a result.
#[derive(Message, Clone, Debug, PartialEq)]
pub(crate) struct Notice(pub(crate) String);

/// A sentence for the live region.
#[derive(Message, Clone, Debug)]
pub(crate) struct Announce(pub(crate) Topic, pub(crate) String);

/// A click in the scene.
#[derive(Message, Clone, Copy, Debug, PartialEq)]
pub(crate) struct Clicked {
    /// What was hit; `None` for the empty floor.
    pub thing: Option<Thing>,
    /// The button; a tap counts as the left one, a long press as the right one.
    pub button: MouseButton,
    /// Where on the canvas, in logical pixels.
    pub at: Vec2,
    /// Whether Shift was held, which adds to the selection.
    pub adds: bool,
}

/// A dropped file that is meant as a lab or an incident.
#[derive(Message)]
pub(crate) enum DroppedLab {
    Lab(Arc<str>, String),
    Incident(Arc<str>, String),
}

#[derive(Message)]
pub(crate) enum BaselineMessage {
    Close,
    Choose(Reference),
    /// The scene and the baseline changed places, which reopens a closed comparison.
    Swapped,
}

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
#[derive(Message)]
pub(crate) struct Picked {
    pub(crate) replaces_selection: bool,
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
    app.add_message::<IntentMessage>()
        .add_message::<Notice>()
        .add_message::<Announce>()
        .add_message::<Clicked>()
        .add_message::<DroppedLab>()
        .add_message::<BaselineMessage>()
        .add_message::<Interacted>()
        .add_message::<PlayRequested>()
        .add_message::<MovedOn>()
        .add_message::<LookedAway>()
        .add_message::<TimeJump>()
        .add_message::<Picked>()
        .add_message::<Confirmation>();
}
