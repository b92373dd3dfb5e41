//! The app's plugins and the order of systems in a frame.

use bevy::prelude::*;

use crate::features::export;
use crate::{driver, features, input, navigation, output, platform, views};

/// The system sets of a frame, in order.
#[derive(SystemSet, Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum AppSystems {
    /// Turns device input into intents.
    Input,
    /// Labs and slides send intents of their own.
    RunLessons,
    /// Resolves intents into actions.
    ApplyIntents,
    /// Actions are applied, and the world advances within its budget.
    Simulate,
    /// Updates the views and the scene from the world.
    UpdateViews,
    /// The caption is chosen.
    Narrate,
    /// Camera, labels, panels.
    Draw,
    /// Updates the link, the host page and the live region.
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
            AppSystems::RunLessons,
            AppSystems::ApplyIntents,
            AppSystems::Simulate,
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
