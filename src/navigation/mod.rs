//! Hands each command to its owner, changes the visitor's [`Location`], and keeps links, the address bar and the history in step with it.

pub(crate) mod dispatch;
pub(crate) mod history;
pub(crate) mod link;
mod selection;
mod zoom;

use bevy::prelude::*;
use switchyard_cluster3d::camera::LookAt;
use switchyard_cluster3d::shapes::Selected;
use switchyard_controls::intent::FullPage;
use switchyard_controls::location::{Destination, Effect, Facts, Location, Navigate, Zoom, transition};
use switchyard_controls::scenes::Steps;
use switchyard_lessons::lab::LabView;
use switchyard_view::embed::Controls;
use switchyard_view::layout::hall::Hall;

use crate::app::{BeforeSimulate, Simulating};
use crate::driver::{LastRestart, Simulation};
use crate::features::labs::Labs;
use crate::features::script_replay;
use crate::platform::browser::{Browser, Command};
use crate::state::display::CurrentSurroundings;
use crate::state::link::{self as links};
use crate::state::messages::{LookedAway, Notice, Picked};
use crate::state::page::{Navigation, Page};
use crate::views::captions::Captions;

pub(crate) fn plugin(app: &mut App) {
    app.insert_resource(Page { location: Location::home(), options: default(), run_id: 0 });
    app.insert_resource(Navigation(|world, event| {
        follow_run(world);
        navigate(world, event);
    }));
    app.add_systems(Update, (follow_run, selection::end_with_job).chain().in_set(Simulating::FollowRun));
    app.add_plugins((link::plugin, history::plugin, zoom::plugin));
    app.add_systems(Update, pause_behind_workspace.in_set(BeforeSimulate::HoldAutoplay));
}

/// Moves to the next location, and carries out the effects of that.
fn navigate(world: &mut World, event: Navigate) {
    let is_on_scenes = world.resource::<Page>().page() == Some(FullPage::Scenes);
    let (next, effects) = transition(world.resource::<Page>(), event, &facts(world));
    // The `cluster3d` crate draws the selection, and doesn't know the page.
    world.resource_mut::<Selected>().set_if_neq(Selected(next.selection().to_vec()));
    let mut page = world.resource_mut::<Page>();
    // Slides are captions.
    page.options.hides_captions &= page.has_slides() || !next.has_slides();
    page.location = next;
    for effect in effects {
        match effect {
            Effect::Load(Destination::Scene(scene)) => history::open_scene(world, scene, is_on_scenes),
            Effect::Load(Destination::Home) => history::go_home(world),
            Effect::Aim(None) => _ = world.write_message(LookAt::Home),
            Effect::Aim(Some(Zoom::Thing(thing))) => _ = world.write_message(LookAt::Thing(thing)),
            Effect::Aim(Some(Zoom::Pod(pod))) => _ = world.write_message(LookAt::Pod(pod)),
            Effect::Aim(Some(Zoom::Free)) => {}
            Effect::LookAway => _ = world.write_message(LookedAway),
            Effect::Picked { replaces_selection } => _ = world.write_message(Picked { replaces_selection }),
            Effect::EndReplay => script_replay::end(world),
            Effect::ReleaseKeyboard => world.resource::<Browser>().run(Command::ReleaseKeyboard),
            Effect::Refuse(error) => _ = world.write_message(Notice(error.to_string())),
            Effect::Then(command) => dispatch::run(world, command),
        }
    }
}

/// Moves to the driver's run, if that is a new one.
pub(crate) fn follow_run(world: &mut World) {
    let simulation = world.resource::<Simulation>();
    let (run_id, scene) = (simulation.run_id, simulation.scene().map(|scene| scene.id));
    if world.resource::<Page>().run_id == run_id {
        return;
    }
    let mut page = world.resource_mut::<Page>();
    page.run_id = run_id;
    page.options.forget_run();
    navigate(world, Navigate::Loaded(scene));
    if let Some(event) = world.resource_mut::<Simulation>().opens_with.take() {
        navigate(world, event);
    }
}

pub(crate) fn facts(world: &World) -> Facts<'_> {
    let (simulation, page) = (world.resource::<Simulation>(), world.resource::<Page>());
    let captions = world.resource::<Captions>();
    let (shown, newest) = (simulation.world(), simulation.timeline().history().world());
    Facts {
        world: shown,
        source: &simulation.source,
        is_framed: world.resource::<CurrentSurroundings>().0.framed,
        has_header: page.options.controls == Controls::Full,
        has_controls: page.options.controls != Controls::None,
        is_home_run: history::is_at_home() && page.place() == Location::home().place(),
        has_own_files: links::has_own_files(),
        is_importing: simulation.imports.is_shown(),
        is_hall: Hall::of(shown.fleet().racks().len()).is_some(),
        has_strip: captions.shown().focus.has_strip(),
        holds_view: captions.holds_view(),
        has_scene_selection: simulation.steps().is_some_and(Steps::has_selection),
        has_open_board: world.resource::<Labs>().view().is_some_and(LabView::has_open_board),
        has_later_actions: newest.interventions().len() > shown.interventions().len(),
        can_undo_restart: world.resource::<LastRestart>().can_undo(simulation),
    }
}

fn pause_behind_workspace(
    page: Res<Page>,
    mut simulation: ResMut<Simulation>,
    mut paused_run: Local<Option<u64>>,
) {
    if page.workspace().is_none() {
        if paused_run.take() == Some(simulation.run_id) {
            simulation.playback.set_playing(true);
        }
    } else if simulation.playback.pause() {
        *paused_run = Some(simulation.run_id);
    }
}
