//! The features that have their own state, workers or dialogs. Each takes part in several stages of a frame.

pub(crate) mod baseline;
mod classroom;
pub(crate) mod cluster_builder;
pub(crate) mod compare;
pub(crate) mod export;
pub(crate) mod files;
pub(crate) mod forecast;
pub(crate) mod hero;
pub(crate) mod labs;
pub(crate) mod present;
mod replay_check;
pub(crate) mod script;
pub(crate) mod script_replay;
pub(crate) mod terminal;

use bevy::prelude::*;
use switchyard_controls::intent::{ExportIntent, ForecastIntent, MenuPlace};
use switchyard_controls::location::Navigate;
use switchyard_controls::page_command::FeatureCommand;
use switchyard_view::layout::pick::view_of;

use self::baseline::BaselineMessage;
use self::labs::LabMessage;
use crate::driver::Simulation;
use crate::navigation::link::Share;
use crate::navigation::{Page, navigate};
use crate::output::camera::Projection;
use crate::output::scene::CurrentScene;
use crate::output::theme;
use crate::platform::browser::{Browser, Command};
use crate::views::captions::{Captions, TourMessage};

/// An intent for the feature that `T` belongs to.
#[derive(Message)]
pub(crate) struct Routed<T>(pub(crate) T);

pub(crate) fn plugin(app: &mut App) {
    app.add_plugins((baseline::plugin, compare::plugin, forecast::plugin, labs::plugin, export::plugin));
    app.add_plugins((cluster_builder::plugin, present::plugin, classroom::plugin, replay_check::plugin));
    app.add_plugins((script::plugin, files::plugin, terminal::plugin, hero::plugin));
}

/// Carries out a command, or sends it to a feature's systems.
#[deny(clippy::wildcard_enum_match_arm)]
pub(crate) fn run(world: &mut World, command: FeatureCommand) {
    let browser = world.resource::<Browser>().clone();
    match command {
        FeatureCommand::Lab(intent) => send(world, LabMessage::Intent(intent)),
        FeatureCommand::RestartLesson => send(world, LabMessage::Restart),
        FeatureCommand::Present(intent) => send(world, Routed(intent)),
        FeatureCommand::Script(intent) => send(world, Routed(intent)),
        FeatureCommand::Teach(intent) => send(world, Routed(intent)),
        FeatureCommand::Builder(intent) => send(world, Routed(intent)),
        FeatureCommand::ReplayCheck(intent) => send(world, Routed(intent)),
        FeatureCommand::Compare(intent) => compare::request(world, intent),
        FeatureCommand::Forecast(ForecastIntent::OpenExample) => forecast::open_sample(world),
        FeatureCommand::Forecast(ForecastIntent::SaveScript) => forecast::save_script(&browser),
        FeatureCommand::Forecast(intent) => send(world, Routed(intent)),
        FeatureCommand::Export(intent) => {
            if matches!(intent, ExportIntent::Open | ExportIntent::Close) {
                navigate(world, Navigate::ShowExport(intent == ExportIntent::Open));
            }
            send(world, Routed(intent));
        }
        FeatureCommand::Terminal(command) => terminal::run(world, &command),
        FeatureCommand::View(command) => world.resource_mut::<Page>().options.apply(&command),
        FeatureCommand::ColorBy(by) => world.resource_mut::<Simulation>().scene_builder.color_by(by),
        FeatureCommand::ToggleTheme => theme::toggle(world),
        FeatureCommand::ShowStrip(is_shown) => {
            // Beside Details, the charts have the strip's place.
            if is_shown && world.resource::<Page>().details().is_some() {
                navigate(world, Navigate::ToggleDetails);
            }
            world.resource_mut::<Captions>().show_strip(is_shown);
        }
        FeatureCommand::ExplainNext => send(world, TourMessage::Next),
        FeatureCommand::OpenMenu => navigate(world, Navigate::ShowMenu(Some(menu_place(world)))),
        FeatureCommand::CloseBaseline => send(world, BaselineMessage::Close),
        FeatureCommand::CompareWithout(reference) => send(world, BaselineMessage::Choose(reference)),
        FeatureCommand::OpenFilePicker => browser.run(Command::PickFile),
        FeatureCommand::OpenSampleFiles => files::fetch_sample(&browser),
        FeatureCommand::OpenManual => browser.run(Command::OpenManual),
        FeatureCommand::Share => send(world, Share::Link),
        FeatureCommand::ShareEmbed => send(world, Share::Embed),
    }
}

fn send(world: &mut World, message: impl Message) {
    let id = world.write_message(message);
    debug_assert!(id.is_some(), "a message type is not registered");
}

/// Where the keyboard opens the context menu: at the selection, or near the top of the scene.
fn menu_place(world: &World) -> MenuPlace {
    let (on, projection) = (world.resource::<Page>().selected(), world.resource::<Projection>());
    let seen =
        on.and_then(|thing| projection.point(view_of(&world.resource::<CurrentScene>().0, thing)?.pose.at));
    MenuPlace { on, at: seen.unwrap_or(projection.canvas / Vec2::new(2.0, 4.0)).into() }
}
