//! Paints the [`Picture`] with WebGL2: shadows, opaque surfaces, transparent ones, and then the panels.

mod cube;
mod first_picture;
mod gl;
mod list;
mod panels;
mod scene;

use bevy::prelude::*;
use bevy_egui::{EguiOutput, EguiRenderOutput};

use self::first_picture::{Painted, is_due};
use self::gl::Gl;
use self::panels::PanelPainter;
use self::scene::ScenePainter;
use super::{Painting, Picture};
use crate::browser::{Browser, Command};
use crate::camera::Sight;
use crate::redraw::is_awake;

/// Everything that draws.
struct Painters {
    gl: Gl,
    scene: ScenePainter,
    panels: PanelPainter,
}

pub(super) fn plugin(app: &mut App) {
    app.init_resource::<Painted>();
    match open() {
        Ok(painters) => {
            app.insert_non_send(painters);
            let systems = (paint.run_if(is_awake.or_else(is_due)), first_picture::count.run_if(is_due));
            app.add_systems(Last, systems.chain().in_set(Painting));
        }
        Err((kind, why)) => app.world().resource::<Browser>().run(Command::Fail { kind, detail: &why }),
    }
}

/// If that can't be, which failure page fits, and why.
fn open() -> Result<Painters, (&'static str, String)> {
    let gl = Gl::open("switchyard-canvas").map_err(|why| ("no-webgl2", why))?;
    let painters = || Ok((ScenePainter::new(&gl)?, PanelPainter::new(&gl)?));
    let (scene, panels) = painters().map_err(|why| ("start", why))?;
    Ok(Painters { gl, scene, panels })
}

fn paint(
    painters: NonSendMut<Painters>,
    mut picture: ResMut<Picture>,
    sight: Res<Sight>,
    painted: Res<Painted>,
    window: Single<&Window>,
    mut panels: Query<(&mut EguiRenderOutput, &EguiOutput)>,
) {
    let Painters { gl, scene, panels: panel_painter } = painters.into_inner();
    let size = gl.fit(window.physical_size());
    if painted.is_shown() {
        scene.paint(gl, &mut picture, &sight, size);
    }
    for (mut output, settings) in &mut panels {
        panel_painter.paint(gl, &mut output, settings.pixels_per_point, window.physical_size(), size);
    }
}
