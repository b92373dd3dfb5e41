//! Bevy systems that draw the egui panels and forward intents.
//!
//! Each frame has three phases. *Input* sends the intents from the previous draw. *Mirror* rebuilds the
//! views, with expensive ones throttled and limited to the open tab. Then egui draws them, possibly twice,
//! and the camera gets the area left for the scene.

mod full_page;

use std::collections::BTreeSet;
use std::sync::Arc;

use bevy::input::touch::{Touch, Touches};
use bevy::prelude::*;
use bevy_window::Window;
use switchyard_actions::intent::{Intent, InvestigateIntent, LabIntent, MenuPlace, Tab};
use switchyard_actions::operations::Check;
use switchyard_actions::resolve::is_partitioned;
use switchyard_actions::thing::Thing;
use switchyard_actions::words::side_name;
use switchyard_model::NodeId;
use switchyard_panels::{Outbox, PageUi, PenView, SetUp, Stage, Theme, blank_ui, draw_digits, pen_ui};
use switchyard_sim::Endpoint;
use switchyard_terminal::Session;
use switchyard_view::clues::CluePlaces;
use switchyard_view::embed::Controls;
use switchyard_view::layout::hall::Hall;
use switchyard_view::layout::pick::view_of;
use switchyard_view::layout::stroke::hosts;
use switchyard_view::page::PageState;

use crate::app::{AppSystems, InputSource};
use crate::driver::Simulation;
use crate::features::export::Capture;
use crate::features::present::Presenter;
use crate::features::script::Scripting;
use crate::input::intents::IntentMessage;
use crate::navigation::location::Location;
use crate::navigation::modes::Lesson;
use crate::output::camera::{FreeRect, InputCapture, OnPage, Orbit, Projection};
use crate::output::labels::Drawn;
use crate::output::scene::{CurrentScene, Selected};
use crate::output::split::{Split, on_canvas};
use crate::output::theme::Look;
use crate::platform::browser::{Browser, Command};
use crate::platform::gui::{EguiContexts, EguiPrimaryContextPass};
use crate::platform::web::embed::{CurrentSurroundings, enlarge};
use crate::views::captions::Captions;
use crate::views::page::Shown;

/// Which parts of the page are open, and the number of the run that it was opened in.
#[derive(Resource, Default)]
pub(crate) struct Page(pub(crate) PageState, u64);

impl Page {
    /// Closes what belonged to an earlier run.
    pub(crate) const fn follow_run(&mut self, run: u64) {
        if self.1 != run {
            self.0.forget_run();
            self.1 = run;
        }
    }
}

/// Changes the page. Requests and reactions share one queue, because the last one to open a tab wins.
#[derive(Message)]
pub(crate) enum PageMessage {
    /// An intent that [`PageState::apply`] handles.
    Apply(Intent),
    ToggleTheme,
    /// Runs a line in the terminal.
    Enter(Arc<str>),
    /// Completes a line in the terminal.
    Complete(Arc<str>),
    ShowCheck(Check),
    OpenMenu,
    Dismiss,
    Escape,
    /// The visitor selected this.
    Selected(Thing),
    /// The visitor opened a node, or closed the open one.
    NodeOpened(Option<NodeId>),
}

/// The system set that draws the page. Overlays are drawn after it.
#[derive(SystemSet, Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Drawing;

/// The intents from the most recent draw.
#[derive(Resource, Default)]
pub(crate) struct PanelIntents(pub(crate) Outbox);

/// The terminal of this run.
#[derive(Resource, Default)]
pub(crate) struct Terminal(pub(crate) Session);

pub(crate) fn plugin(app: &mut App) {
    app.add_message::<PageMessage>().add_plugins(full_page::plugin);
    app.insert_resource(Page::default())
        .insert_resource(PanelIntents::default())
        .insert_resource(Terminal::default());
    app.add_systems(Update, send_intents.in_set(InputSource::Panels));
    app.add_systems(Update, capture_input.before(AppSystems::Input));
    app.add_systems(EguiPrimaryContextPass, draw.in_set(Drawing));
}

pub(crate) fn send_intents(mut intents: ResMut<PanelIntents>, mut out: MessageWriter<IntentMessage>) {
    out.write_batch(intents.0.drain(..).map(IntentMessage));
}

/// Carries out what concerns the page alone.
pub(crate) fn carry_out(
    mut messages: MessageReader<PageMessage>,
    simulation: Res<Simulation>,
    selected: Res<Selected>,
    (scene, projection, location, captions): (
        Res<CurrentScene>,
        Res<Projection>,
        Res<Location>,
        Res<Captions>,
    ),
    (lesson, browser): (Res<State<Lesson>>, Res<Browser>),
    mut look: ResMut<Look>,
    mut page: ResMut<Page>,
    mut terminal: ResMut<Terminal>,
    mut intents: MessageWriter<IntentMessage>,
    mut had_selection: Local<bool>,
) {
    page.follow_run(simulation.run_id);
    terminal.0.set_snapshot(simulation.source.live());
    terminal.0.wait(simulation.world());
    for message in messages.read() {
        match message {
            PageMessage::Apply(intent) => {
                let is_handled = page.0.apply(intent);
                debug_assert!(is_handled, "{intent:?} was routed to the page, which doesn't handle it");
            }
            PageMessage::ToggleTheme => {
                look.0 = if look.0 == Theme::Dark { Theme::Light } else { Theme::Dark };
                browser.run(Command::SetTheme { is_light: look.0 == Theme::Light });
            }
            PageMessage::Enter(line) => {
                // In an incident, the output goes on a card, which Details would hide. An embed without controls has no cards.
                if *lesson.get() == Lesson::Incident && &**line != "clear" {
                    if page.0.controls == Controls::None {
                        page.0.apply(&Intent::OpenTab(Tab::Terminal));
                    } else if page.0.open_tab() != Some(Tab::Terminal) {
                        page.0.apply(&Intent::CloseDetails);
                    }
                }
                for next in terminal.0.enter(simulation.world(), line) {
                    intents.write(IntentMessage(next));
                }
            }
            PageMessage::NodeOpened(Some(node)) if simulation.world().fleet().node(*node).is_none() => {}
            PageMessage::NodeOpened(node) => page.0.open_node = *node,
            PageMessage::Selected(thing)
                if *lesson.get() == Lesson::Incident
                    && page.0.open_tab().is_none()
                    && page.0.controls != Controls::None =>
            {
                let look = LabIntent::Investigate(InvestigateIntent::LookAt(Some(*thing)));
                intents.write(IntentMessage(Intent::Lab(look)));
            }
            // The cards beside the scene explain the selected job, and need the room.
            PageMessage::Selected(Thing::Job(_)) if has_cards(simulation.world()) => {}
            // A lab has the caption, so its selection is explained in Details.
            PageMessage::Selected(_) => {
                if lesson.is_active() {
                    page.0.apply(&Intent::OpenTab(Tab::Selected));
                }
            }
            PageMessage::ShowCheck(check) => terminal.0.show_check(simulation.world(), *check),
            PageMessage::Complete(line) => terminal.0.complete(simulation.world(), line),
            PageMessage::OpenMenu => {
                let on = selected.thing();
                let seen = on.and_then(|thing| projection.point(view_of(&scene.0, thing)?.pose.at));
                let at =
                    seen.map_or((projection.canvas.x / 2.0, projection.canvas.y / 4.0), |at| (at.x, at.y));
                page.0.apply(&Intent::ShowMenu(Some(MenuPlace { on, at })));
            }
            PageMessage::Dismiss | PageMessage::Escape if page.0.apply(&Intent::Dismiss) => {}
            PageMessage::Dismiss => {
                let is_in_hall = location.0.is_close_up && Hall::of(scene.0.racks.len()).is_some();
                intents.write(IntentMessage(match page.0.open_node {
                    _ if simulation.imports.is_shown() => Intent::CloseImport,
                    Some(_) if selected.0.is_empty() => Intent::OpenNode(None),
                    None if selected.0.is_empty() && (captions.holds_view() || is_in_hall) => Intent::Home,
                    _ => Intent::Select(None),
                }));
            }
            PageMessage::Escape => {
                let reported = simulation.imports.is_shown();
                // A lab's step may depend on its view.
                let closes_details = page.0.open_tab().is_some() && *lesson.get() != Lesson::Lab;
                let steps = match location.0.parent() {
                    _ if reported => vec![Intent::CloseImport],
                    _ if !selected.0.is_empty() => vec![Intent::Select(None)],
                    Some(parent) => parent.intents.clone(),
                    None if closes_details => vec![Intent::ToggleDock],
                    None if captions.shown().focus.has_strip() => vec![Intent::ShowStrip(false)],
                    None if captions.holds_view() => vec![Intent::Home],
                    None => vec![Intent::Select(None)],
                };
                intents.write_batch(steps.into_iter().map(IntentMessage));
            }
        }
    }
    if std::mem::replace(&mut *had_selection, !selected.0.is_empty()) && selected.0.is_empty() {
        page.0.stop_inspecting();
    }
}

fn has_cards(world: &switchyard_sim::World) -> bool {
    world.fabric().is_some() || world.reliability().is_some()
}

/// Determines which of this frame's input the panels capture. It uses current pointer and touch positions,
/// because a touch isn't preceded by a hover.
fn capture_input(
    mut contexts: EguiContexts,
    window: Single<&Window>,
    touches: Res<Touches>,
    page: Res<Page>,
    mut captured: ResMut<InputCapture>,
) -> Result {
    let ctx = contexts.ctx_mut()?;
    let fingers = touches.iter().chain(touches.iter_just_released()).map(Touch::position);
    let on_panel = |at: Vec2| {
        let layer = ctx.layer_id_at(egui::pos2(at.x, at.y));
        layer.is_some_and(|layer| layer.order != egui::Order::Background)
    };
    let pointer = window.cursor_position().into_iter().chain(fingers).any(on_panel)
        || page.0.menu.is_some()
        || page.0.pen.is_some()
        || ctx.egui_is_using_pointer()
        || egui::Popup::is_any_open(ctx);
    let keyboard =
        ctx.egui_wants_keyboard_input() || page.0.new_cluster || page.0.replay_check || page.0.menu.is_some();
    captured.set_if_neq(InputCapture { pointer, keyboard });
    Ok(())
}

fn draw(
    mut contexts: EguiContexts,
    mut set: Local<SetUp>,
    (mut warm, mut split): (Local<bool>, ResMut<Split>),
    (mut page_ui, terminal): (Local<PageUi>, Res<Terminal>),
    (look, around, orbit, projection): (Res<Look>, Res<CurrentSurroundings>, Res<Orbit>, Res<Projection>),
    (shown, page, simulation, scene): (Res<Shown>, Res<Page>, Res<Simulation>, Res<CurrentScene>),
    (captions, mut drawn_caption): (Res<Captions>, ResMut<Drawn>),
    (mut intents, capture): (ResMut<PanelIntents>, Option<Res<Capture>>),
    (mut free_rect, mut redraw): (ResMut<FreeRect>, ResMut<crate::platform::redraw::RedrawState>),
    (presenter, browser, mut scripting): (Res<Presenter>, Res<Browser>, ResMut<Scripting>),
) -> Result {
    let ctx = contexts.ctx_mut()?;
    if !set.follow(ctx, look.0, around.0) {
        return Ok(());
    }
    // A frame may be drawn twice; only the last drawing counts.
    intents.0.clear();
    if !std::mem::replace(&mut *warm, true) {
        draw_digits(ctx);
    }
    let Some(view) = &shown.page else { return Ok(()) };
    let mut stage = Stage { around: around.0, is_zoomed: orbit.is_zoomed() };
    if capture.is_some() {
        stage.around.controls = Controls::None;
    }
    let cluster = (&*simulation, &scene.0, &*projection);
    if capture.as_ref().is_some_and(|capture| !capture.has_captions()) {
        let free = split.lay_out((ctx, view, ctx.content_rect()), cluster, stage, &mut intents.0);
        free_rect.set_if_neq(FreeRect(Some(on_canvas(free))));
        return Ok(());
    }
    if page.0.is_blank {
        scripting.room = None;
        blank_ui(ctx, &mut intents.0);
        return Ok(());
    }
    if let Some(investigation) = view.lab.as_ref().and_then(|lab| lab.investigation.as_ref()) {
        page_ui.incident.follow(CluePlaces::of(investigation, &scene.0, &projection), &terminal.0);
    }
    // Labs and Details need the usual panels, which Present only enlarges.
    let drawn = if page.0.projector
        && view.lab.is_none()
        && view.tab.is_none()
        && view.scene.panel.is_none()
        && !page.0.is_following
    {
        page_ui.present_ui(ctx, view, captions.shown(), &presenter.view(), &mut intents.0)
    } else {
        page_ui.ui(ctx, view, captions.shown(), stage, &mut intents.0)
    };
    if drawn.is_animated {
        redraw.wake();
    }
    let free = split.lay_out((ctx, view, drawn.free), cluster, stage, &mut intents.0);
    drawn_caption.band = drawn.caption;
    scripting.room = drawn.editor;
    if let Some(how) = drawn.enlarge {
        enlarge(&browser, how);
    }
    if let Some(direction) = page.0.pen {
        let hosts: Vec<_> = hosts(&scene.0)
            .into_iter()
            .filter_map(|(host, at)| Some((host, projection.on_page(at)?)))
            .collect();
        let name = |side: &BTreeSet<Endpoint>| side_name(simulation.world().fleet(), side);
        let replaces = page.0.open_tab().is_none() && is_partitioned(simulation.world());
        pen_ui(ctx, free, &PenView { direction, replaces, hosts: &hosts, name: &name }, &mut intents.0);
    }
    free_rect.set_if_neq(FreeRect(Some(on_canvas(free))));
    Ok(())
}
