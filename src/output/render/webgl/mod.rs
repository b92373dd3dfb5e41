//! Paints the [`Picture`] with WebGL2, and then the panels.

mod first_picture;
mod panels;
mod surface;
mod texture_copies;

use bevy::prelude::*;
use bevy_egui::{EguiOutput, EguiRenderOutput};
use switchyard_cluster3d::camera::Projection;
use switchyard_cluster3d::render::{Gl, ScenePainter};
use wasm_bindgen::JsCast as _;
use web_sys::HtmlCanvasElement;

use self::first_picture::{Painted, is_due};
use self::panels::PanelPainter;
use self::texture_copies::TextureCopies;
use super::Picture;
use super::quality::{Governor, Quality};
use crate::app::Painting;
use crate::driver::FrameCost;
use crate::driver::capture::Capture;
use crate::features::split::{Split, on_canvas};
use crate::platform::browser::{Browser, Command};
use crate::state::redraw::{RedrawState, is_awake};

/// The rendering context and the scene and panel renderers.
struct Painters {
    gl: Gl,
    /// The renderers of the scene and the panels. Missing if the context was lost while they were being created.
    renderers: Option<(ScenePainter, PanelPainter)>,
    /// The number of the WebGL context that the renderers belong to.
    context_number: u32,
    textures: TextureCopies,
    governor: Governor,
}

pub(crate) fn plugin(app: &mut App) {
    app.insert_resource(Painted::default());
    match open() {
        Ok(painters) => {
            app.insert_non_send(painters);
            let systems =
                (restore, paint.run_if(is_awake.or_else(is_due)), first_picture::count.run_if(is_due));
            app.add_systems(Last, systems.chain().in_set(Painting));
        }
        Err((kind, why)) => app.world().resource::<Browser>().run(Command::Fail { kind, detail: &why }),
    }
}

/// Creates the renderers. An error holds the name of the failure page and the reason.
fn open() -> Result<Painters, (&'static str, String)> {
    let gl = open_canvas("switchyard-canvas").map_err(|why| ("no-webgl2", why))?;
    let renderers = renderers(&gl).map_err(|why| ("start", why))?;
    let context_number = surface::context_number();
    Ok(Painters { gl, renderers, context_number, textures: default(), governor: default() })
}

/// The level that a test, a benchmark or the device check has asked for.
fn pinned_quality() -> Option<Quality> {
    let level = js_sys::Reflect::get(&js_sys::global(), &"switchyardQuality".into()).ok()?.as_f64()?;
    Quality::ALL.get(level as usize).copied()
}

fn renderers(gl: &Gl) -> Result<Option<(ScenePainter, PanelPainter)>, String> {
    match ScenePainter::new(gl).and_then(|scene| Ok((scene, PanelPainter::new(gl)?))) {
        Ok((scene, panels)) => {
            scene.warm_up(gl);
            Ok(Some((scene, panels)))
        }
        Err(_) if gl.context.is_context_lost() => Ok(None),
        Err(why) => Err(why),
    }
}

/// A restored context is empty, so it needs new renderers. Until then, the browser ignores the old ones.
fn restore(mut painters: NonSendMut<Painters>, mut redraw: ResMut<RedrawState>, browser: Res<Browser>) {
    let number = surface::context_number();
    if std::mem::replace(&mut painters.context_number, number) == number {
        return;
    }
    painters.renderers = renderers(&painters.gl).unwrap_or_else(|why| {
        browser.run(Command::Fail { kind: "context-lost", detail: &why });
        None
    });
    painters.textures.are_needed = true;
    redraw.wake();
}

fn paint(
    painters: NonSendMut<Painters>,
    (mut picture, mut split): (ResMut<Picture>, ResMut<Split>),
    projection: Res<Projection>,
    (painted, capture): (Res<Painted>, Option<Res<Capture>>),
    (redraw, time, cost): (Res<RedrawState>, Res<Time<Real>>, Res<FrameCost>),
    window: Single<&Window>,
    mut panels: Query<(&mut EguiRenderOutput, &EguiOutput)>,
) {
    let Painters { gl, renderers, textures, governor, .. } = painters.into_inner();
    for (mut output, _) in &mut panels {
        textures.update(&mut output.textures_delta);
        if renderers.is_none() {
            output.textures_delta.clear();
        }
    }
    let Some((scene, panel_painter)) = renderers else { return };
    // A still picture has no frame rate to keep up.
    let quality = pinned_quality().unwrap_or_else(|| {
        if redraw.is_moving && capture.is_none() {
            governor.count(time.delta_secs_f64(), cost.elapsed_secs());
            governor.quality
        } else {
            Quality::Full
        }
    });
    let wanted = capture.as_ref().map_or(window.physical_size(), |capture| capture.pixels());
    // The window doesn't know its size at first, and resizing the canvas is slow.
    let size = if painted.is_shown() { gl.fit(wanted) } else { gl.size() };
    if painted.is_shown() && !capture.as_ref().is_some_and(|capture| capture.is_settling()) {
        // Only the scene loses pixels, so that text stays sharp and the canvas keeps its size.
        let density = window.resolution.base_scale_factor() * size.x as f32 / wanted.x.max(1) as f32;
        let render_scale = if capture.is_some() { 1.0 } else { (quality.density() / density).min(1.0) };
        let scene_size = Gl::scene_size((size.as_vec2() * render_scale).ceil().as_uvec2());
        surface::begin_scene(scene_size.x, scene_size.y);
        if let Split { second: Some(second), panes: Some([main, other]), .. } = &mut *split {
            let other_sight = *second.projection();
            let both = [
                (&mut *picture, &*projection, on_canvas(main.half)),
                (second.picture(), &other_sight, on_canvas(other.half)),
            ];
            scene.paint_both(gl, both, scene_size, quality);
        } else {
            scene.paint(gl, &mut picture, &projection, scene_size, quality);
        }
        surface::end_scene(quality as u8);
    }
    // Each frame of an export is laid out anew, and may have no panels at all.
    if capture.is_some() {
        panel_painter.clear();
    }
    for (mut output, settings) in &mut panels {
        panel_painter.paint(gl, &mut output, settings.pixels_per_point, window.physical_size(), size);
    }
}

/// Takes the canvas with this ID, and the context that `web/shell/webgl.mjs` has created for it.
fn open_canvas(id: &str) -> Result<Gl, String> {
    let document = web_sys::window().and_then(|window| window.document());
    let element = document.and_then(|document| document.get_element_by_id(id));
    let canvas = element
        .and_then(|element| element.dyn_into::<HtmlCanvasElement>().ok())
        .ok_or_else(|| format!("the page has no canvas #{id}"))?;
    let context = canvas.get_context("webgl2").ok().flatten().and_then(|context| context.dyn_into().ok());
    Ok(Gl::new(context.ok_or("the browser does not support WebGL2")?))
}
