//! A frame, from a click to the picture.
//!
//! 1. [`input`] turns keys, clicks and calls from scripts into intents. Each intent becomes one command, with one owner.
//! 2. [`navigation`] owns where the visitor is, and [`driver`] owns the run and advances it.
//! 3. [`views`] derives plain data from the world, and chooses the caption.
//! 4. [`output`] draws that data. A panel never changes anything: it returns intents for the next frame.
//!
//! [`features`] such as labs take part in several of these stages, and [`platform`] connects all of them to the browser.

use bevy::prelude::*;

use crate::features::export;
use crate::{driver, features, input, navigation, output, platform, views};

/// The stages of a frame, in order.
#[derive(SystemSet, Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum AppSystems {
    /// Devices, panels and scripts send intents.
    Input,
    /// Those intents are carried out, in their order.
    ApplyInput,
    /// Labs, slides and scheduler scripts take their turn, and send intents of their own.
    RunLessons,
    /// The remaining intents are carried out.
    ApplyIntents,
    /// The world advances within its budget.
    Simulate,
    /// Features catch up with the world, and with their workers.
    Gather,
    /// The situation, the page's views and the scene's shapes are derived from all that.
    UpdateViews,
    /// The caption is chosen.
    Narrate,
    /// The camera moves. The panels and the scene are painted after `Update`.
    Draw,
    /// The link, the history, the host page and screen readers are told what has changed.
    Publish,
}

/// The senders of intents in [`AppSystems::Input`], in their order. A key that follows a click within one slow frame must
/// apply to what was clicked.
#[derive(SystemSet, Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum InputSource {
    Pointer,
    Files,
    Clicks,
    Compare,
    Clicker,
    Panels,
    Keys,
    Scripts,
}

/// The steps between [`AppSystems::ApplyIntents`] and [`AppSystems::Simulate`], in their order. Each depends on playback.
#[derive(SystemSet, Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum BeforeSimulate {
    HoldAutoplay,
    FollowSlides,
    NoteGoal,
    OpenLink,
}

/// Whether the page has been visible since the last frame, meaning neither in a hidden tab nor scrolled out of view.
#[derive(Resource, PartialEq)]
pub(crate) struct PageVisible(pub(crate) bool);

/// The whole app. It needs a [`Browser`](crate::platform::browser::Browser) and a window.
pub(crate) fn plugin(app: &mut App) {
    app.insert_resource(PageVisible(true));
    app.configure_sets(
        Update,
        (
            AppSystems::Input,
            AppSystems::ApplyInput,
            AppSystems::RunLessons,
            AppSystems::ApplyIntents,
            AppSystems::Simulate,
            AppSystems::Gather,
            AppSystems::UpdateViews,
            AppSystems::Narrate,
            AppSystems::Draw,
            AppSystems::Publish,
        )
            .chain()
            .run_if(not(export::is_waiting)),
    );
    app.configure_sets(
        Update,
        (
            BeforeSimulate::HoldAutoplay,
            BeforeSimulate::FollowSlides,
            BeforeSimulate::NoteGoal,
            BeforeSimulate::OpenLink,
        )
            .chain()
            .after(AppSystems::ApplyIntents)
            .before(AppSystems::Simulate),
    );
    app.configure_sets(
        Update,
        (
            InputSource::Pointer,
            InputSource::Files,
            InputSource::Clicks,
            InputSource::Compare,
            InputSource::Clicker,
            InputSource::Panels,
            InputSource::Keys,
            InputSource::Scripts,
        )
            .chain()
            .in_set(AppSystems::Input),
    );
    app.add_plugins((
        platform::plugin,
        input::plugin,
        navigation::plugin,
        driver::plugin,
        views::plugin,
        output::plugin,
        features::plugin,
    ));
}
