//! Draws the egui panels, and forwards the intents that they return.
//!
//! egui may draw a frame twice. The camera gets the area that is left for the scene.

mod full_page;

use std::collections::BTreeSet;

use bevy::input::touch::{Touch, Touches};
use bevy::prelude::*;
use bevy_window::Window;
use switchyard_actions::resolve::is_partitioned;
use switchyard_actions::words::side_name;
use switchyard_cluster3d::camera::{FreeRect, Orbit, Projection};
use switchyard_cluster3d::shapes::CurrentScene;
use switchyard_panels::{PageUi, PenView, SetUp, Stage, blank_ui, draw_digits, pen_ui};
use switchyard_sim::Endpoint;
use switchyard_view::clues::CluePlaces;
use switchyard_view::embed::Controls;
use switchyard_view::layout::stroke::Targets;

use crate::app::{AppSystems, Drawing, InputSource};
use crate::driver::Simulation;
use crate::driver::capture::Capture;
use crate::features::script::Scripting;
use crate::features::split::{Split, on_canvas};
use crate::features::terminal::Terminal;
use crate::output::labels::Drawn;
use crate::platform::browser::{Browser, Command};
use crate::platform::gui::{EguiContexts, EguiPrimaryContextPass};
use crate::state::display::{CurrentPage, CurrentSurroundings, InputCapture, Look, PanelIntents};
use crate::state::messages::IntentMessage;
use crate::state::page::Page;
use crate::views::captions::Captions;

pub(crate) fn plugin(app: &mut App) {
    app.insert_resource(PanelIntents::default()).add_plugins(full_page::plugin);
    app.add_systems(Update, send_intents.in_set(InputSource::Panels));
    app.add_systems(Update, capture_input.before(AppSystems::Input));
    app.add_systems(EguiPrimaryContextPass, (draw.in_set(Drawing), forward_copies.after(Drawing)));
}

pub(crate) fn send_intents(mut intents: ResMut<PanelIntents>, mut out: MessageWriter<IntentMessage>) {
    out.write_batch(intents.0.drain(..).map(IntentMessage));
}

/// The shell writes to the clipboard instead of bevy_egui, because it has begun that within the click.
fn forward_copies(mut contexts: EguiContexts, browser: Res<Browser>) -> Result {
    contexts.ctx_mut()?.output_mut(|output| {
        output.commands.retain(|command| {
            let egui::OutputCommand::CopyText(text) = command else { return true };
            browser.run(Command::CopyQuietly(text));
            false
        });
    });
    Ok(())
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
        || page.layers().menu.is_some()
        || page.layers().pen.is_some()
        || ctx.egui_is_using_pointer()
        || egui::Popup::is_any_open(ctx);
    let keyboard =
        ctx.egui_wants_keyboard_input() || page.workspace().is_some() || page.layers().menu.is_some();
    captured.set_if_neq(InputCapture { pointer, keyboard });
    Ok(())
}

fn draw(
    mut contexts: EguiContexts,
    mut set: Local<SetUp>,
    (mut warm, mut split): (Local<bool>, ResMut<Split>),
    (mut page_ui, terminal): (Local<PageUi>, Res<Terminal>),
    (look, around, orbit, projection): (Res<Look>, Res<CurrentSurroundings>, Res<Orbit>, Res<Projection>),
    (shown, page, simulation, scene): (Res<CurrentPage>, Res<Page>, Res<Simulation>, Res<CurrentScene>),
    (captions, mut drawn_caption): (Res<Captions>, ResMut<Drawn>),
    (mut intents, capture): (ResMut<PanelIntents>, Option<Res<Capture>>),
    (mut free_rect, mut redraw): (ResMut<FreeRect>, ResMut<crate::state::redraw::RedrawState>),
    mut scripting: ResMut<Scripting>,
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
    let mut stage = Stage { around: around.0, is_zoomed: orbit.is_zoomed(), is_moved: orbit.is_moved() };
    if capture.is_some() {
        stage.around.controls = Controls::None;
    }
    let cluster = (&*simulation, &scene.0, &*projection);
    if capture.as_ref().is_some_and(|capture| !capture.has_captions()) {
        let free = split.lay_out((ctx, view, ctx.content_rect()), cluster, stage);
        free_rect.set_if_neq(FreeRect(Some(on_canvas(free))));
        return Ok(());
    }
    if page.is_blank() {
        scripting.room = None;
        blank_ui(ctx, &mut intents.0);
        return Ok(());
    }
    if let Some(investigation) = view.lab.as_ref().and_then(|lab| lab.investigation.as_ref()) {
        page_ui.incident.follow(CluePlaces::of(investigation, &scene.0, &projection), &terminal.0);
    }
    let drawn = page_ui.ui(ctx, view, captions.shown(), stage, &mut intents.0);
    if drawn.is_animated {
        redraw.wake();
    }
    drawn_caption.band = drawn.caption;
    scripting.room = drawn.editor;
    let Some(free) = drawn.free else { return Ok(()) };
    let free = split.lay_out((ctx, view, free), cluster, stage);
    if let Some(direction) = page.layers().pen {
        let targets = Targets::of(&scene.0, &projection);
        let name = |side: &BTreeSet<Endpoint>| side_name(simulation.world().fleet(), side);
        let replaces = page.details().is_none() && is_partitioned(simulation.world());
        pen_ui(ctx, free, &PenView { direction, replaces, targets, name: &name }, &mut intents.0);
    }
    free_rect.set_if_neq(FreeRect(Some(on_canvas(free))));
    Ok(())
}
