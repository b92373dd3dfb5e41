//! Routes each intent to its one handler.
//!
//! Anything may send an [`IntentMessage`], but only [`route`] reads them. Systems that merely react to what the visitor
//! does read the messages in [`reactions`].

pub(crate) mod reactions;

use bevy::prelude::*;
use switchyard_actions::intent::{
    CheckIntent, CompareIntent, ExportIntent, FleetChoice, ImportIntent, Intent, LabIntent, NowIntent,
    PlannerIntent, PresentIntent, ScriptIntent, Tab, TeachIntent,
};
use switchyard_actions::scenes::Scene;
use switchyard_actions::thing::Thing;
use switchyard_lessons::lab::LabView;

use crate::app::AppSystems;
use crate::driver::{DriverMessage, Simulation};
use crate::features::baseline::BaselineMessage;
use crate::features::forecast::ForecastFile;
use crate::features::labs::{LabMessage, Labs};
use crate::navigation::link::Share;
use crate::navigation::modes::{Lesson, Presenting};
use crate::output::panels::PageMessage;
use crate::platform::web::OpenDialog;
use crate::views::captions::{Captions, TourMessage};

/// A user's intent, from a key, a panel, the scene or the host page.
#[derive(Message, Clone, Debug, PartialEq)]
pub(crate) struct IntentMessage(pub(crate) Intent);

/// An intent for the feature that `T` belongs to.
#[derive(Message)]
pub(crate) struct Routed<T>(pub(crate) T);

pub(crate) fn plugin(app: &mut App) {
    app.add_message::<IntentMessage>()
        .add_message::<Routed<CheckIntent>>()
        .add_message::<Routed<CompareIntent>>()
        .add_message::<Routed<ExportIntent>>()
        .add_message::<Routed<NowIntent>>()
        .add_message::<Routed<PlannerIntent>>()
        .add_message::<Routed<PresentIntent>>()
        .add_message::<Routed<TeachIntent>>()
        .add_message::<Routed<ScriptIntent>>();
    app.add_plugins(reactions::plugin);
    // After every set that sends intents, so that a handler later in the frame gets them in the same frame.
    for (senders, next) in [
        (AppSystems::Input, AppSystems::RunLessons),
        (AppSystems::RunLessons, AppSystems::ApplyIntents),
        (AppSystems::Simulate, AppSystems::UpdateViews),
        (AppSystems::UpdateViews, AppSystems::Narrate),
    ] {
        app.add_systems(Update, route_all.after(senders).before(next));
    }
}

fn route_all(world: &mut World) {
    let intents: Vec<_> = world.resource_mut::<Messages<IntentMessage>>().drain().collect();
    for IntentMessage(intent) in intents {
        let intent = crate::features::script_replay::intercept(world, intent);
        if points_at_cluster(&intent) && world.resource::<Simulation>().is_covered() {
            continue;
        }
        reactions::notify(world, &intent);
        route(world, intent);
    }
}

/// These would open something over a cluster that the scene covers.
const fn points_at_cluster(intent: &Intent) -> bool {
    matches!(
        intent,
        Intent::OpenMenu
            | Intent::TakePen(Some(_))
            | Intent::ExplainNext
            | Intent::OpenNode(Some(_))
            | Intent::Present(PresentIntent::Start(_) | PresentIntent::Next)
    )
}

fn send(world: &mut World, message: impl Message) {
    let id = world.write_message(message);
    debug_assert!(id.is_some(), "a message type is not registered");
}

/// Routes the intents that another one is shorthand for.
fn route_steps(world: &mut World, steps: Vec<Intent>) {
    for step in steps {
        reactions::notify(world, &step);
        route(world, step);
    }
}

/// This `match` has no wildcard, so a new intent doesn't compile until it has a handler.
fn route(world: &mut World, intent: Intent) {
    match intent {
        _ if let Some(steps) = crate::features::compare::way_in(world, &intent) => route_steps(world, steps),
        Intent::Lab(intent) => send(world, LabMessage::Intent(intent)),
        Intent::Raft(intent) if world.resource::<Labs>().view().is_some_and(LabView::has_open_board) => {
            send(world, LabMessage::Intent(LabIntent::Raft(intent)));
        }
        Intent::SameStartAgain if world.resource::<State<Lesson>>().is_active() => {
            send(world, LabMessage::Restart);
        }
        Intent::Present(PresentIntent::ToggleBlank) => send(world, PageMessage::Apply(intent)),
        Intent::Present(intent) => {
            if *world.resource::<State<Presenting>>() == Presenting::On {
                send(world, Routed(intent));
            }
        }
        // A snapshot that is open already has its forecast.
        Intent::OpenScene(scene)
            if Scene::of_tab(Tab::Now) == Some(scene)
                && world.resource::<Simulation>().source.is_snapshot() =>
        {
            route(world, Intent::ShowPage(None));
            route(world, Intent::OpenTab(Tab::Now));
        }
        Intent::Import(ImportIntent::Run(FleetChoice::Now)) => {
            send(world, DriverMessage(intent));
            send(world, PageMessage::Apply(Intent::OpenTab(Tab::Now)));
        }
        // A lab keeps its own captions and controls, so it only gets the daemons' metrics.
        Intent::OpenTab(Tab::Automation) if world.resource::<Labs>().title().is_some() => {
            route(world, Intent::OpenTab(Tab::Charts));
        }
        // The cluster behind this scene can't be used, so another one has to start.
        Intent::OpenTab(tab)
            if let Some(scene) = Scene::of_tab(tab)
                && world.resource::<Simulation>().is_covered() =>
        {
            send(world, Routed(scene));
        }
        Intent::OpenSampleFiles => send(world, crate::features::files::OpenSample),
        Intent::OpenScene(scene) => send(world, Routed(scene)),
        Intent::Check(intent) => send(world, Routed(intent)),
        Intent::Compare(intent @ CompareIntent::ToEnd) => {
            send(world, Routed(intent));
            send(world, PageMessage::Apply(Intent::OpenTab(Tab::Compare)));
        }
        Intent::Compare(intent) => send(world, Routed(intent)),
        Intent::Export(intent) => send(world, Routed(intent)),
        Intent::Planner(intent) => send(world, Routed(intent)),
        Intent::Script(intent) => send(world, Routed(intent)),
        Intent::Now(NowIntent::OpenExample) => send(world, ForecastFile::OpenExample),
        Intent::Now(NowIntent::SaveScript) => send(world, ForecastFile::SaveScript),
        Intent::Now(intent) => send(world, Routed(intent)),
        Intent::CloseBaseline => send(world, BaselineMessage::Close),
        Intent::CompareWithout(reference) => send(world, BaselineMessage::Choose(reference)),
        Intent::ShowStrip(is_open) => {
            // Beside Details, the charts have the strip's place.
            if is_open && world.resource::<crate::output::panels::Page>().0.open_tab().is_some() {
                route(world, Intent::ToggleDock);
            }
            world.resource_mut::<Captions>().show_strip(is_open);
        }
        Intent::ExplainNext => send(world, TourMessage::Next),
        Intent::Share => send(world, Share::Link),
        Intent::ShareEmbed => send(world, Share::Embed),
        Intent::GoHome => route_steps(world, crate::navigation::location::way_home(world)),

        Intent::OpenFilePicker => send(world, OpenDialog::FilePicker),
        Intent::OpenEssay => send(world, OpenDialog::Essay),
        Intent::OpenManual => send(world, OpenDialog::Manual),
        Intent::Teach(intent) => send(world, Routed(intent)),

        Intent::ToggleTheme => send(world, PageMessage::ToggleTheme),
        Intent::Enter(line) => send(world, PageMessage::Enter(line)),
        Intent::ShowCheck(check) => {
            send(world, PageMessage::ShowCheck(check));
            route(world, Intent::OpenTab(Tab::Terminal));
        }
        Intent::Complete(line) => send(world, PageMessage::Complete(line)),
        Intent::OpenMenu => send(world, PageMessage::OpenMenu),
        // Both close the export dialog, cancel a lab that is loading, and then close the topmost layer of the page.
        Intent::Dismiss | Intent::Escape => {
            route(world, Intent::Lab(LabIntent::CloseList));
            route(world, Intent::Export(ExportIntent::Close));
            send(world, if intent == Intent::Escape { PageMessage::Escape } else { PageMessage::Dismiss });
        }
        Intent::LookAt(thing) => {
            let inside = thing.filter(|thing| !matches!(thing, Thing::Node(_))).and_then(Thing::node);
            // A part is drawn, or told apart from its neighbors, only while it is selected.
            let part = thing.filter(|thing| inside.is_some() || thing.part().is_some());
            let closer = thing.filter(|_| part.is_none()).map(Intent::Show);
            let steps = [Intent::Home, Intent::OpenNode(inside), Intent::Select(part)];
            route_steps(world, steps.into_iter().chain(closer).collect());
        }
        Intent::InferenceExample => {
            send(world, DriverMessage(intent));
            route(world, Intent::OpenTab(Tab::Inference));
        }
        Intent::OpenTab(_)
        | Intent::ToggleDock
        | Intent::CloseDetails
        | Intent::ShowNewCluster(_)
        | Intent::ShowReplayCheck(_)
        | Intent::ShowSubmitJob(_)
        | Intent::ShowNewReservation(_)
        | Intent::ShowPolicies(_)
        | Intent::ShowPage(_)
        | Intent::ShowMenu(_)
        | Intent::TakePen(_)
        | Intent::ToggleHelp
        | Intent::ShowLegend(_)
        | Intent::ToggleCaptions
        | Intent::ToggleProjector
        | Intent::ReadMessage(_)
        | Intent::FilterEvents(_)
        | Intent::GanttBy(_)
        | Intent::FindJobs(_)
        | Intent::SelectEntry(_)
        | Intent::SortQueue(_)
        | Intent::FilterQueue(_) => send(world, PageMessage::Apply(intent)),

        Intent::PlayPause
        | Intent::Play
        | Intent::Pause
        | Intent::SetSpeed(_)
        | Intent::Faster
        | Intent::Slower
        | Intent::RunTo(_)
        | Intent::Seek { .. }
        | Intent::GoTo { .. }
        | Intent::GoToBusiest
        | Intent::GoLive
        | Intent::SwitchBranch(_)
        | Intent::BoundHistory { .. }
        | Intent::Undo
        | Intent::Raft(_)
        | Intent::SwapBaseline
        | Intent::KillNode
        | Intent::KillServingNode
        | Intent::KillLeader
        | Intent::Kill(_)
        | Intent::Restart(_)
        | Intent::KillOrRestartSelected
        | Intent::PartitionNetwork
        | Intent::PartitionDuringWrite
        | Intent::Partition(_)
        | Intent::CutSelected
        | Intent::Heal
        | Intent::RepairAll
        | Intent::ToggleFailure(_)
        | Intent::ReplayOutage
        | Intent::YourJob(_)
        | Intent::ToggleBackfill
        | Intent::SetPolicy(_)
        | Intent::Order(_)
        | Intent::Do(_)
        | Intent::BreakRule(_)
        | Intent::MendRule(_)
        | Intent::Select(_)
        | Intent::SelectAlso(_)
        | Intent::OpenNode(_)
        | Intent::Home
        | Intent::Frame
        | Intent::ShowPod(_)
        | Intent::ShowNextDown
        | Intent::Llama3Cluster
        | Intent::EditService(_)
        | Intent::EditSetting { .. }
        | Intent::SideBySide(..)
        | Intent::JobTable(_)
        | Intent::Show(_)
        | Intent::ColourBy(_)
        | Intent::SetPrice(_)
        | Intent::NewRun { .. }
        | Intent::SameJobsOn { .. }
        | Intent::RunAgain { .. }
        | Intent::SameStartAgain
        | Intent::TakeUp(_)
        | Intent::Import(_)
        | Intent::RunImported { .. }
        | Intent::CloseImport => send(world, DriverMessage(intent)),
    }
}
