//! Hands each command to its owner.

use bevy::prelude::*;
use switchyard_cluster3d::camera::Projection;
use switchyard_cluster3d::shapes::CurrentScene;
use switchyard_controls::intent::{ExportIntent, ForecastIntent, MenuPlace};
use switchyard_controls::location::Navigate;
use switchyard_controls::page_command::{FeatureCommand, PageCommand, PlaybackCommand, admit};
use switchyard_controls::scenes::Response;
use switchyard_panels::Theme;
use switchyard_view::layout::pick::view_of;

use super::link::Share;
use super::{facts, follow_run, navigate};
use crate::app::Lessons;
use crate::driver::{self, Simulation};
use crate::features::labs::LabMessage;
use crate::features::{Routed, compare, files, forecast, terminal};
use crate::platform::browser::{Browser, Command};
use crate::state::display::Look;
use crate::state::messages::{BaselineMessage, Notice};
use crate::state::page::Page;
use crate::views::captions::{Captions, TourMessage};

/// Carries out a command.
pub(crate) fn run(world: &mut World, command: PageCommand) {
    if matches!(
        command,
        PageCommand::Run(_)
            | PageCommand::Feature(_)
            | PageCommand::Playback(PlaybackCommand::RunTo(_) | PlaybackCommand::SwitchBranch(_))
    ) {
        world.resource_mut::<Simulation>().finish_seek();
    }
    let admitted = admit(command, world.resource::<Page>(), &facts(world));
    for command in
        admitted.inspect_err(|error| _ = world.write_message(Notice(error.to_string()))).unwrap_or_default()
    {
        let response = world.resource_mut::<Simulation>().offer_to_scene(&command);
        match (response, command) {
            (Response::Handled(notice), _) => _ = world.write_message_batch(notice.map(Notice)),
            (Response::Ignored, PageCommand::Navigate(event)) => navigate(world, event),
            (Response::Ignored, PageCommand::Playback(command)) => driver::control_playback(world, command),
            (Response::Ignored, PageCommand::Run(command)) => driver::change_run(world, command),
            (Response::Ignored, PageCommand::Feature(command)) => run_feature(world, command),
        }
        follow_run(world);
    }
}

/// Carries out a command, or sends it to a feature's systems.
#[deny(clippy::wildcard_enum_match_arm)]
fn run_feature(world: &mut World, command: FeatureCommand) {
    let browser = world.resource::<Browser>().clone();
    match command {
        FeatureCommand::Lab(intent) => run_lesson(world, LabMessage::Intent(intent)),
        FeatureCommand::RestartLesson => run_lesson(world, LabMessage::Restart),
        FeatureCommand::Present(intent) => run_lesson(world, Routed(intent)),
        FeatureCommand::Script(intent) => run_lesson(world, Routed(intent)),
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
        FeatureCommand::ToggleTheme => toggle_theme(world),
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

/// The lesson acts on the request before the next command is carried out.
fn run_lesson(world: &mut World, request: impl Message) {
    send(world, request);
    take_lessons_turn(world);
}

pub(crate) fn take_lessons_turn(world: &mut World) {
    // This fails only while the lessons are already running.
    if world.try_run_schedule(Lessons).is_ok() {
        driver::start_requested_run(world);
        follow_run(world);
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

fn toggle_theme(world: &mut World) {
    let is_light = world.resource::<Look>().0 == Theme::Dark;
    world.resource_mut::<Look>().0 = if is_light { Theme::Light } else { Theme::Dark };
    world.resource::<Browser>().run(Command::SetTheme { is_light });
}
