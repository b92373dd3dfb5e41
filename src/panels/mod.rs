//! Bevy systems that draw the egui panels and forward intents.
//!
//! A frame passes through here three times. *Input*: the intents of the last drawing are sent. *Mirror*: views are made
//! of the world, the costly ones only for the open tab and not more often than anybody can read. Then egui draws them,
//! perhaps twice, and what is left to the scene is told to the camera.

mod forecast;
mod mirror;

use std::collections::BTreeSet;

use bevy::camera::RenderTargetInfo;
use bevy::input::touch::{Touch, Touches};
use bevy::prelude::*;
use bevy::window::PrimaryWindow;
use bevy_egui::{EguiContexts, EguiPlugin, EguiPrimaryContextPass, egui};
use switchyard_panels::embed::Figure;
use switchyard_panels::{
    Outbox, PenView, ScreenLabel, SetUp, Toast, UiColours, draw_digits, page_ui, paint_labels, pen_ui, plain,
};
use switchyard_sim::Endpoint;
use switchyard_view::embed::Controls;
use switchyard_view::intent::{Intent, Tab};
use switchyard_view::layout::control::crown;
use switchyard_view::layout::labels::Label;
use switchyard_view::layout::pick::view_of;
use switchyard_view::layout::stroke::hosts;
use switchyard_view::menu::MenuPlace;
use switchyard_view::page::PageState;
use switchyard_view::panel_layout;
use switchyard_view::run_source::JobSource;
use switchyard_view::scene_state::Thing;
use switchyard_view::terminal::Session;
use switchyard_view::words::side_name;

use self::mirror::Shown;
use crate::app::AppSystems;
use crate::camera::{FreeRect, InputCapture, Sight};
use crate::captions::Drawn;
use crate::driver::{IntentMessage, Notice, Simulation};
use crate::scene::{CurrentScene, Labels, Selected};
use crate::theme::Look;
use crate::web::guest::{CurrentSurroundings, enlarge};

/// What of the page is open.
#[derive(Resource, Default)]
pub(crate) struct Page(pub(crate) PageState);

/// The system that draws the page; what lies over it is drawn after.
#[derive(SystemSet, Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Drawing;

/// Intents of the last drawing.
#[derive(Resource, Default)]
pub(crate) struct PanelIntents(pub(crate) Outbox);

/// What just happened.
#[derive(Resource, Default)]
struct News(Toast);

/// The terminal of this run.
#[derive(Resource, Default)]
struct Terminal(Session);

/// The page's size, in logical pixels, as egui last drew it.
#[derive(Resource, Default)]
struct PageRect(panel_layout::Rect);

pub(crate) fn plugin(app: &mut App) {
    app.init_resource::<forecast::ForecastSteps>();
    app.add_plugins(EguiPlugin::default());
    app.init_resource::<Page>()
        .init_resource::<PanelIntents>()
        .init_resource::<News>()
        .init_resource::<Terminal>()
        .init_resource::<Shown>()
        .init_resource::<PageRect>();
    app.add_systems(Update, send_intents.in_set(AppSystems::Input));
    app.add_systems(
        Update,
        (carry_out, forecast::advance, mirror::refresh, mirror::tell_news).chain().in_set(AppSystems::Mirror),
    );
    app.add_systems(Update, capture_input.before(AppSystems::Input));
    app.add_systems(EguiPrimaryContextPass, draw.in_set(Drawing));
    app.add_systems(PreStartup, spawn_camera);
    app.add_systems(First, fit_camera);
}

/// bevy_egui hangs its context on a camera. Nothing looks through this one.
fn spawn_camera(mut commands: Commands) {
    commands.spawn(Camera::default());
}

/// The panels have the whole window.
fn fit_camera(window: Single<&Window, With<PrimaryWindow>>, mut camera: Single<&mut Camera>) {
    let info =
        RenderTargetInfo { physical_size: window.physical_size(), scale_factor: window.scale_factor() };
    camera.computed.target_info = Some(info);
}

fn send_intents(mut intents: ResMut<PanelIntents>, mut out: MessageWriter<IntentMessage>) {
    for intent in intents.0.take() {
        out.write(IntentMessage(intent));
    }
}

/// Carries out what concerns the page alone, and says why an intent was not granted.
fn carry_out(
    mut intents: MessageReader<IntentMessage>,
    mut notices: MessageReader<Notice>,
    simulation: Res<Simulation>,
    selected: Res<Selected>,
    (scene, sight): (Res<CurrentScene>, Res<Sight>),
    rect: Res<PageRect>,
    time: Res<Time<Real>>,
    mut look: ResMut<Look>,
    mut page: ResMut<Page>,
    mut news: ResMut<News>,
    mut terminal: ResMut<Terminal>,
    mut commands: Commands,
    mut run: Local<u64>,
) {
    if std::mem::replace(&mut *run, simulation.run) != simulation.run {
        page.0.forget_run();
        news.0.forget_old(time.elapsed_secs_f64());
    }
    terminal.0.set_snapshot(simulation.live());
    terminal.0.wait(simulation.world());
    for IntentMessage(intent) in intents.read() {
        match intent {
            Intent::ToggleTheme => look.0 = look.0.other(),
            Intent::Enter(line) => {
                // In an incident, buttons all over the page enter lines.
                if matches!(simulation.source.jobs, JobSource::Incident(..)) {
                    page.0.apply(&Intent::OpenTab(Tab::Terminal), rect.0);
                }
                for next in terminal.0.enter(simulation.world(), line) {
                    commands.write_message(IntentMessage(next));
                }
            }
            Intent::Complete(line) => terminal.0.complete(simulation.world(), line),
            Intent::OpenMenu => {
                let on = selected.thing();
                let seen = on.and_then(|thing| sight.point(view_of(&scene.0, thing)?.pose.at));
                let at = seen.map_or((rect.0.width() / 2.0, rect.0.height() / 4.0), |at| (at.x, at.y));
                page.0.apply(&Intent::ShowMenu(Some(MenuPlace { on, at })), rect.0);
            }
            intent if page.0.apply(intent, rect.0) => {}
            Intent::Dismiss => {
                let reported = simulation.intake.dialog().is_some();
                let next = if reported { Intent::CloseImport } else { Intent::Select(None) };
                commands.write_message(IntentMessage(next));
            }
            _ => {}
        }
    }
    // The Now tab tells about a selected job itself.
    let is_told =
        page.0.open_tab(rect.0) == Some(Tab::Now) && matches!(selected.thing(), Some(Thing::Job(_)));
    if selected.is_changed() && !selected.0.is_empty() && !is_told {
        page.0.selected(rect.0);
    }
    for Notice(words) in notices.read() {
        news.0.answer(words.clone(), time.elapsed_secs_f64());
    }
}

/// Tells the camera and the keyboard which part of this frame's input is not theirs. It asks for the places of pointer and
/// fingers as they are now: a finger gives no notice before it touches a panel.
fn capture_input(
    mut contexts: EguiContexts,
    window: Single<&Window, With<PrimaryWindow>>,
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
        || page.0.policies()
        || page.0.menu().is_some()
        || page.0.pen().is_some()
        || ctx.egui_is_using_pointer()
        || egui::Popup::is_any_open(ctx);
    let keyboard = ctx.egui_wants_keyboard_input() || page.0.policies() || page.0.menu().is_some();
    captured.set_if_neq(InputCapture { pointer, keyboard });
    Ok(())
}

fn draw(
    mut contexts: EguiContexts,
    mut set: Local<SetUp>,
    mut warm: Local<bool>,
    mut figure: Local<Figure>,
    (look, around, captions): (Res<Look>, Res<CurrentSurroundings>, Res<Drawn>),
    shown: Res<Shown>,
    news: Res<News>,
    time: Res<Time<Real>>,
    (page, simulation, scene): (Res<Page>, Res<Simulation>, Res<CurrentScene>),
    scene_labels: Res<Labels>,
    sight: Res<Sight>,
    mut intents: ResMut<PanelIntents>,
    mut free_rect: ResMut<FreeRect>,
    mut page_rect: ResMut<PageRect>,
) -> Result {
    let ctx = contexts.ctx_mut()?;
    if !set.follow(ctx, look.0, around.0) {
        return Ok(());
    }
    // A frame may be drawn twice; only the last drawing counts.
    intents.0.clear();
    page_rect.0 = plain(ctx.content_rect());
    if !std::mem::replace(&mut *warm, true) {
        draw_digits(ctx);
    }
    let Some(view) = &shown.page else { return Ok(()) };
    let colours = UiColours::of_context(ctx);
    let painter = ctx.layer_painter(egui::LayerId::background());
    let crown = crown(&scene.0).and_then(|at| seen(at, &sight));
    let now = time.elapsed_secs_f64();
    let free = if around.0.controls == Controls::Full {
        page_ui(ctx, view, (&news.0, crown), now, &mut intents.0)
    } else {
        let toast = news.0.is_shown(now).then_some(&news.0);
        figure.ui(ctx, view, (around.0, page.0.asked_tab()), toast, &mut intents.0)
    };
    if let Some(how) = figure.enlarge.take() {
        enlarge(how);
    }
    let bubbles: Vec<_> = captions.0.bubbles.iter().map(|bubble| bubble.rect).collect();
    paint_labels(&painter, free, &on_screen(&scene_labels, &sight), &bubbles, colours);
    if let Some(direction) = page.0.pen() {
        let hosts: Vec<_> =
            hosts(&scene.0).into_iter().filter_map(|(host, at)| Some((host, seen(at, &sight)?))).collect();
        let name = |side: &BTreeSet<Endpoint>| side_name(simulation.world().fleet(), side);
        pen_ui(ctx, free, &PenView { direction, hosts: &hosts, name: &name }, &mut intents.0);
    }
    let corner = |at: egui::Pos2| Vec2::new(at.x, at.y);
    let free = FreeRect(Some(Rect::from_corners(corner(free.min), corner(free.max))));
    free_rect.set_if_neq(free);
    Ok(())
}

/// The scene's words where the camera sees their places.
fn on_screen(labels: &Labels, sight: &Sight) -> Vec<ScreenLabel> {
    let seen = |label: &Label| {
        let at = seen(label.at, sight)?;
        let room = label
            .until
            .and_then(|until| seen(until, sight))
            .map_or(f32::INFINITY, |until| at.distance(until));
        Some(ScreenLabel { at, words: label.text.clone(), kind: label.kind, room })
    };
    labels.0.iter().filter_map(seen).collect()
}

/// Where a place is seen.
fn seen(at: Vec3, sight: &Sight) -> Option<egui::Pos2> {
    sight.point(at).map(|at| egui::pos2(at.x, at.y))
}
