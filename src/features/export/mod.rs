//! The export dialog, which pauses playback while open and saves files through the browser.

mod capture;

use bevy::prelude::*;
use bevy_window::Window;
use switchyard_cluster3d::camera::FreeRect;
use switchyard_controls::intent::{ExportIntent, File};
use switchyard_model::SimTime;
use switchyard_panels::Theme;
use switchyard_panels::export::export_ui;
use switchyard_view::export::Export;

use crate::app::{AppSystems, Drawing, Painting};
use crate::driver::capture::Capture;
use crate::driver::{Purpose, Simulation};
use crate::features::Routed;
use crate::features::baseline::Baseline;
use crate::features::split::Split;
use crate::platform::browser::{Browser, Command};
use crate::platform::gui::{EguiContexts, EguiPrimaryContextPass};
use crate::state::display::{Look, Observed};
use crate::state::messages::Notice;
use crate::state::page::Page;
use crate::state::redraw::is_awake;

#[derive(Resource, Default)]
struct Dialog {
    /// `Some` while the dialog is open.
    export: Option<Export>,
    /// The run, branch, time and intervention count that `export` was built from.
    made_of: (u64, usize, SimTime, usize),
    was_playing: bool,
    /// The name under which this frame's scene is saved.
    picture: Option<String>,
}

pub(crate) fn plugin(app: &mut App) {
    app.add_message::<Routed<ExportIntent>>();
    app.insert_resource(Dialog::default()).add_plugins(capture::plugin);
    app.add_systems(
        Update,
        handle_intents.in_set(AppSystems::Gather).run_if(not(resource_exists::<Capture>)),
    );
    app.add_systems(EguiPrimaryContextPass, draw.after(Drawing).run_if(not(resource_exists::<Capture>)));
    app.add_systems(Last, save_scene.after(Painting).run_if(is_awake));
}

fn handle_intents(
    dialog: ResMut<Dialog>,
    mut simulation: ResMut<Simulation>,
    (baseline, browser, page): (Res<Baseline>, Res<Browser>, Res<Page>),
    (observed, look): (Res<Observed>, Res<Look>),
    mut intents: MessageReader<Routed<ExportIntent>>,
    mut notices: MessageWriter<Notice>,
) {
    let (dialog, world) = (dialog.into_inner(), simulation.world());
    let shown = (simulation.run_id, simulation.timeline().branch(), world.now(), world.interventions().len());
    let export = |simulation: &Simulation| {
        Export::of(&simulation.source, simulation.world()).with_slide(&observed.scene, look.0 == Theme::Dark)
    };
    // Keys and the host page can change the run behind the dialog.
    if dialog.export.is_some() && dialog.made_of != shown && !simulation.playback.is_playing() {
        (dialog.export, dialog.made_of) = (Some(export(&simulation)), shown);
    }
    for Routed(intent) in intents.read() {
        match (intent, &dialog.export) {
            (ExportIntent::Open, None) => {
                (dialog.export, dialog.made_of) = (Some(export(&simulation)), shown);
                dialog.was_playing = simulation.playback.pause();
            }
            (ExportIntent::Clip, Some(_)) if !has_clip(&simulation, &page) => {}
            (ExportIntent::Picture | ExportIntent::Clip, Some(export)) => {
                let name = export.name(File::Scenario);
                browser.run(Command::OpenStudio {
                    name: name.trim_end_matches(".json"),
                    is_clip: *intent == ExportIntent::Clip,
                });
            }
            (ExportIntent::CopyCommand, Some(export)) => {
                browser.run(Command::Copy(&export.command()));
            }
            (ExportIntent::Save(File::Jobs), Some(export)) if simulation.source.needs_readers() => {
                let source = simulation.source.clone();
                simulation.imports.request(source, Purpose::Export(export.name(File::Jobs)));
            }
            (&ExportIntent::Save(file), Some(export)) => {
                let name = export.name(file);
                match (file, export.bytes(file, baseline.view())) {
                    (_, Err(why)) => drop(notices.write(Notice(format!("Can't export {name}: {why}.")))),
                    (File::Scene, _) => dialog.picture = Some(name),
                    (File::ChartsPng | File::SlidePng, Ok(svg)) => {
                        browser
                            .run(Command::SaveSvgAsPng { name: &name, svg: &String::from_utf8_lossy(&svg) });
                    }
                    (_, Ok(bytes)) => {
                        browser.run(Command::Save { name: &name, mime: file.format().1, bytes: &bytes });
                    }
                }
            }
            _ => {}
        }
    }
    if dialog.export.take_if(|_| !page.layers().export).is_some() && dialog.was_playing {
        simulation.playback.set_playing(true);
    }
}

/// A lab controls its own time, so it can't be rewound for a clip.
fn has_clip(simulation: &Simulation, page: &Page) -> bool {
    !page.is_in_lesson() && !simulation.world().interventions().is_empty()
}

fn draw(
    mut contexts: EguiContexts,
    (simulation, page): (Res<Simulation>, Res<Page>),
    (dialog, baseline, free): (Res<Dialog>, Res<Baseline>, Res<FreeRect>),
) -> Result {
    if let (Some(export), Some(_)) = (&dialog.export, free.0) {
        export_ui(contexts.ctx_mut()?, export, baseline.view().is_some(), has_clip(&simulation, &page));
    }
    Ok(())
}

/// Everything down to the bottom of the scene, so that the picture has its caption and its metrics.
fn save_scene(
    mut dialog: ResMut<Dialog>,
    (free, split): (Res<FreeRect>, Res<Split>),
    window: Single<&Window>,
    browser: Res<Browser>,
) {
    if let (Some(name), Some(free)) = (dialog.picture.take(), free.0) {
        let bottom = split.bottom.unwrap_or(free.max.y);
        browser.run(Command::SaveCanvas { name: &name, part: [0.0, 0.0, 1.0, bottom / window.height()] });
    }
}
