//! Runs the app in a real browser.

mod console;
mod fetch;
pub(crate) mod shell;
mod worker;

use std::sync::Arc;

use bevy::a11y::AccessibilityPlugin;
use bevy::app::{MainSchedulePlugin, PanicHandlerPlugin};
use bevy::prelude::*;
use bevy::reflect::{TypeRegistry, TypeRegistryArc};
use bevy::window::{ExitCondition, WindowResolution};
use bevy::winit::{WinitPlugin, WinitSettings};
use switchyard_panels::system_text::TextImage;
use switchyard_runs::run_source::RunSource;
use switchyard_view::embed::Surroundings;
use switchyard_worker::Module;

use super::{Browser, Command, Download, Platform, Saved, Timeout, WorkerPort};

/// Builds the app and runs it.
pub(crate) fn run() {
    console::print_warnings();
    for (weight, file) in switchyard_panels::fonts::shared_with_html() {
        shell::add_font(weight, file);
    }
    // `App::new` would link reflection for every primitive type.
    let mut app = App::empty();
    app.world_mut().insert_resource(AppTypeRegistry(TypeRegistryArc {
        internal: Arc::new(TypeRegistry::empty().into()),
    }));
    app.add_message::<AppExit>();
    // Only the plugins that the page needs: Bevy's renderer and assets are most of its size.
    app.add_plugins((
        MainSchedulePlugin,
        PanicHandlerPlugin,
        WindowPlugin {
            primary_window: Some(window()),
            exit_condition: ExitCondition::DontExit,
            close_when_requested: false,
            ..default()
        },
        AccessibilityPlugin,
        WinitPlugin::default(),
    ));
    if Shell.surroundings().framed {
        // Without the focus, Bevy would update on a timer, which doesn't stop when the frame is out of view.
        app.insert_resource(WinitSettings::continuous());
    }
    app.insert_resource(Browser(Arc::new(Shell)));
    app.add_plugins(crate::app::plugin);
    app.run();
}

fn window() -> Window {
    Window {
        title: "Switchyard".into(),
        canvas: Some("#switchyard-canvas".into()),
        fit_canvas_to_parent: true,
        // A canvas that takes the focus would scroll the page that embeds it.
        focused: false,
        // The parent sets the size; a big start size can exceed a phone's largest texture.
        resolution: WindowResolution::new(640, 360),
        ..default()
    }
}

fn document() -> Option<web_sys::Document> {
    web_sys::window()?.document()
}

/// The JavaScript around the canvas.
struct Shell;

const fn storage_name(kind: Saved) -> &'static str {
    match kind {
        Saved::Lab => "lab",
        Saved::Incident => "incident",
        Saved::Tab => "tab",
    }
}

impl Platform for Shell {
    fn run(&self, command: Command<'_>) {
        match command {
            Command::Fail { kind, detail } => shell::fail(kind, detail),
            Command::Announce(text) => {
                if let Some(region) = document().and_then(|document| document.get_element_by_id("live")) {
                    region.set_text_content(Some(text));
                }
            }
            Command::ShowControls(json) => shell::show_controls(json),
            Command::ShowText(json) => shell::show_text(json),
            Command::SetTheme { is_light } => shell::set_theme(is_light),
            Command::ShowScript(json) => shell::show_script(json),
            Command::PlaceScript(json) => shell::place_script(json),
            Command::PickFile => shell::pick_file(),
            Command::PickFolder => shell::pick_folder(),
            Command::ReleaseFile(id) => shell::release(id),
            Command::Save { name, mime, bytes } => shell::save(name, mime, bytes),
            Command::SaveSvgAsPng { name, svg } => shell::save_as_png(name, svg),
            Command::SaveCanvas { name, part } => shell::save_canvas(name, &part),
            Command::OpenStudio { name, is_clip } => shell::open_studio(name, is_clip),
            Command::FrameDrawn => shell::frame_drawn(),
            Command::PlacePins(json) => shell::place_pins(json),
            Command::Copy(text) => shell::copy(text, true),
            Command::CopyQuietly(text) => shell::copy(text, false),
            Command::SetAddress(fragment) => shell::set_address(fragment),
            Command::PushAddress(fragment) => shell::push_address(fragment),
            Command::SetEntry(index) => shell::set_entry(index),
            Command::SkipEntry { is_back } => shell::skip_entry(is_back),
            Command::SetTitle(title) => shell::set_title(title),
            Command::SetSlide(index) => shell::set_slide(index),
            Command::HideOpening => shell::hide_opening(),
            Command::ShowLinkError(message) => shell::notify(message),
            Command::Share { fragment, about, report, options } => {
                shell::share(fragment, about, report, options);
            }
            Command::OpenManual => shell::open_manual(),
            Command::OpenInNewTab(url) => shell::open(url, "_blank", "noopener,noreferrer"),
            Command::SavePlace { kind, name, text } => shell::save_place(storage_name(kind), name, text),
            Command::MarkLab { name, stage } => shell::mark_lab(name, stage),
            Command::ResetProgress => shell::reset_progress(),
            Command::OpenAssignDialog => shell::assign(),
            Command::OpenRecorder => shell::record(),
            Command::OpenLabEditor(file) => shell::edit_lab(file),
            Command::OpenHandOutDialog => shell::hand_out(),
            Command::LeftLab => shell::left_lab(),
            Command::RecordMoves { lab_file, moves, step, is_finished } => {
                shell::played(lab_file, moves, step, is_finished);
            }
            Command::ClaimInput { lists, has_pen } => shell::claim(lists, has_pen),
            Command::ReleaseKeyboard => shell::leave(),
            Command::ReportToHost { state, events, is_answer } => shell::report(state, events, is_answer),
            Command::RefuseHostRequest(refusal) => {
                let (at, reason) =
                    refusal.action.clone().map(|(at, reason)| (at.as_secs_f64(), reason)).unzip();
                shell::refuse(refusal.code, &refusal.message, at, reason.flatten());
            }
        }
    }

    fn surroundings(&self) -> Surroundings {
        Surroundings::from_bits(shell::surroundings())
    }

    fn has_touch(&self) -> bool {
        web_sys::window()
            .and_then(|window| window.match_media("(pointer: coarse)").ok()?)
            .is_some_and(|query| query.matches())
    }

    fn font_size(&self) -> Option<f32> {
        let root = document()?.document_element()?;
        let size =
            web_sys::window()?.get_computed_style(&root).ok()??.get_property_value("font-size").ok()?;
        size.strip_suffix("px")?.parse().ok()
    }

    fn clock(&self) -> (u64, i32) {
        let now = js_sys::Date::new_0();
        ((now.get_time() / 1e3) as u64, now.get_timezone_offset() as i32 * -60)
    }

    fn has_essay(&self) -> bool {
        shell::has_essay()
    }

    fn has_manual(&self) -> bool {
        shell::has_manual()
    }

    fn has_controls(&self) -> bool {
        shell::has_controls()
    }

    fn random(&self) -> u64 {
        getrandom::u64().unwrap_or_default()
    }

    fn saved_history(&self) -> String {
        shell::saved_history()
    }

    fn open_dialogs(&self) -> usize {
        shell::open_dialogs()
    }

    fn first_link(&self) -> String {
        shell::first()
    }

    fn link_in_address(&self) -> String {
        shell::in_address()
    }

    fn figure_start(&self) -> Option<String> {
        shell::figure_start()
    }

    fn show_opening(&self, kind: &str, text: &str, progress: f64, covers: bool) -> String {
        shell::show_opening(kind, text, progress, covers)
    }

    fn saved_place(&self, kind: Saved, name: &str) -> String {
        shell::saved_place(storage_name(kind), name)
    }

    fn labs(&self, stage: &str) -> String {
        shell::labs(stage)
    }

    fn is_caption_selected(&self) -> bool {
        shell::is_caption_selected()
    }

    fn rasterize(&self, image: &TextImage<'_>) -> Vec<u8> {
        shell::rasterize(&serde_json::json!(image).to_string())
    }

    fn script_draft(&self) -> Option<String> {
        shell::script_draft()
    }

    fn assigned_script(&self, lab_file: &str, step: &str) -> Option<String> {
        shell::assigned_script(lab_file, step)
    }

    fn is_assigned(&self, lab_file: &str) -> bool {
        shell::is_assigned(lab_file)
    }

    fn take_host_request(&self) -> Option<String> {
        shell::take_request()
    }

    fn is_host_report_due(&self) -> bool {
        shell::is_report_due()
    }

    fn set_timeout(&self, millis: u32, callback: Box<dyn FnOnce() + Send>) -> Timeout {
        Box::new(gloo_timers::callback::Timeout::new(millis, callback))
    }

    fn cores(&self) -> usize {
        shell::cores()
    }

    fn start_worker(&self, module: Module, service: &str, source: &RunSource) -> Box<dyn WorkerPort> {
        Box::new(worker::Port::start(module, service, source))
    }

    fn fetch(&self, path: &str, done: Box<dyn FnOnce(Download)>) {
        fetch::request(path.to_owned(), done);
    }
}
