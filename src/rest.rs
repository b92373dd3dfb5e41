//! Spares the work of drawing what would look the same: a page at rest costs next to nothing.

use bevy::prelude::*;
use bevy::window::WindowEvent;
use bevy_egui::egui::Event;
use bevy_egui::{EguiInput, EguiPostUpdateSet};

use crate::app::AppSystems;
use crate::camera::{Owned, Sight};
use crate::driver::{Notice, Simulation, Wish};
use crate::scene::StageNow;

/// After the last change everything is drawn for so long, in seconds: what fades or glides has come to an end then.
const SETTLES: f64 = 2.0;
/// After the last touch the panels are drawn with every frame for so long, in seconds.
const FOLLOWS: f64 = 0.8;
/// Then with every third one while the simulation runs, which is more often than figures can be read.
const PANELS_EVERY: u32 = 3;
/// But with every frame on a machine that takes this long for one, in seconds: figures must fit the scene beside them.
const SLOW: f32 = 0.5;

/// What this frame draws.
#[derive(Resource)]
pub(crate) struct Rest {
    /// The whole picture, scene and panels.
    picture: bool,
    /// The panels are laid out anew.
    panels: bool,
    /// Frames since they were.
    stale: u32,
    /// When something last changed, in seconds since the start of the page.
    changed: f64,
    /// When a hand last touched the page.
    touched: f64,
}

impl Rest {
    /// Something on the page has changed `now`, in seconds since the start of the page.
    pub(crate) fn wake(&mut self, now: f64) {
        self.changed = self.changed.max(now);
    }
}

pub(crate) fn plugin(app: &mut App) {
    app.insert_resource(Rest { picture: true, panels: true, stale: 0, changed: 0.0, touched: 0.0 });
    app.add_systems(Update, look_around.after(AppSystems::Present));
    let panels = |rest: Res<Rest>| rest.panels;
    app.configure_sets(
        PostUpdate,
        (
            EguiPostUpdateSet::EndPass.run_if(panels),
            EguiPostUpdateSet::ProcessOutput.run_if(panels),
            EguiPostUpdateSet::PostProcessOutput.run_if(panels),
        ),
    );
}

/// Whether there is anything new to draw.
pub(crate) fn is_awake(rest: Res<Rest>) -> bool {
    rest.picture
}

fn look_around(
    time: Res<Time<Real>>,
    mut window: MessageReader<WindowEvent>,
    mut wishes: MessageReader<Wish>,
    mut notices: MessageReader<Notice>,
    mut input: Query<&mut EguiInput>,
    (sight, owned): (Res<Sight>, Res<Owned>),
    stage: Res<StageNow>,
    simulation: Res<Simulation>,
    mut rest: ResMut<Rest>,
) {
    let now = time.elapsed_secs_f64();
    let touched = window.read().count() + wishes.read().count() + notices.read().count();
    // bevy_egui tells the keys that are held with every frame.
    let is_new = |event: &Event| !matches!(event, Event::ModifiersChanged(_));
    if touched > 0 || input.iter().flat_map(|input| &input.events).any(is_new) {
        rest.touched = now;
    }
    let playing = simulation.playback.playing;
    // A text field has a cursor that blinks.
    let moves = sight.is_changed() || owned.keyboard;
    if playing || moves || stage.is_changed() || rest.touched >= now {
        rest.wake(now);
    }
    rest.picture = now - rest.changed < SETTLES;
    rest.stale += 1;
    rest.panels = rest.picture
        && (!playing
            || now - rest.touched < FOLLOWS
            || rest.stale >= PANELS_EVERY
            || time.delta_secs() > SLOW);
    if rest.panels {
        rest.stale = 0;
    } else {
        // Nobody takes them, and there is nothing new among them.
        input.iter_mut().for_each(|mut input| input.events.clear());
    }
}
