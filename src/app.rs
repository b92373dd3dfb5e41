//! A frame, from a click to the picture.
//!
//! 1. [`input`] turns keys, clicks and calls from scripts into intents. Each intent becomes one command.
//! 2. [`navigation`] hands that to its owner, and [`driver`] advances the run.
//! 3. [`views`] derives plain data from the world, and chooses the caption.
//! 4. [`output`] shows that data. A panel never changes anything: it returns intents for the next frame.
//!
//! The folders are layers, and each may only use those before it: [`platform`], [`state`], [`driver`], [`features`],
//! [`views`], [`navigation`], [`output`], [`input`] and [`host`]. `cargo xtask tidy` checks that.

use bevy::ecs::schedule::ScheduleLabel;
use bevy::prelude::*;

use crate::{driver, features, host, input, navigation, output, platform, state, views};

/// The stages of a frame, in order.
#[derive(SystemSet, Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum AppSystems {
    /// Devices, panels and scripts send intents.
    Input,
    /// Those intents are carried out, in their order.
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

/// The steps of [`AppSystems::Simulate`], in their order.
#[derive(SystemSet, Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Simulating {
    Advance,
    ChooseTwin,
    CatchUp,
    FollowRun,
    UpdateScene,
}

/// The turn of labs, slides and scheduler scripts. They get one in each frame, and one for each command that is theirs.
#[derive(ScheduleLabel, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Lessons;

/// The system set that draws the page. Overlays are drawn after it.
#[derive(SystemSet, Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Drawing;

/// The system set that renders the scene and panels at the end of a frame.
#[derive(SystemSet, Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Painting;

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
            AppSystems::ApplyIntents,
            AppSystems::Simulate,
            AppSystems::Gather,
            AppSystems::UpdateViews,
            AppSystems::Narrate,
            AppSystems::Draw,
            AppSystems::Publish,
        )
            .chain()
            .run_if(not(driver::capture::is_waiting)),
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
    app.configure_sets(
        Update,
        (
            Simulating::Advance,
            Simulating::ChooseTwin,
            Simulating::CatchUp,
            Simulating::FollowRun,
            Simulating::UpdateScene,
        )
            .chain()
            .in_set(AppSystems::Simulate),
    );
    app.add_plugins((
        platform::plugin,
        state::plugin,
        host::plugin,
        input::plugin,
        navigation::plugin,
        driver::plugin,
        views::plugin,
        output::plugin,
        features::plugin,
    ));
}
