//! Draws the page that covers the cluster, and opens the scene that is chosen there.

use bevy::prelude::*;
use switchyard_actions::scenes::Scene;
use switchyard_panels::{FullPageView, full_page_ui};

use super::{Drawing, Page};
use crate::app::AppSystems;
use crate::driver::Simulation;
use crate::features::labs::Labs;
use crate::input::intents::Routed;
use crate::navigation::link::Opener;
use crate::output::camera::FreeRect;
use crate::platform::gui::{EguiContexts, EguiPrimaryContextPass};
use crate::views::page::Shown;

pub(super) fn plugin(app: &mut App) {
    app.add_message::<Routed<Scene>>();
    app.add_systems(Update, open_scene.in_set(AppSystems::RunLessons));
    app.add_systems(EguiPrimaryContextPass, draw.after(Drawing));
}

fn open_scene(mut requests: MessageReader<Routed<Scene>>, mut opener: NonSendMut<Opener>) {
    for Routed(scene) in requests.read() {
        let result = opener.open(&scene.link());
        debug_assert!(result.is_ok(), "{result:?}");
    }
}

fn draw(
    mut contexts: EguiContexts,
    (state, shown, free): (Res<Page>, Res<Shown>, Res<FreeRect>),
    (labs, simulation): (Res<Labs>, Res<Simulation>),
) -> Result {
    if let (Some(page), Some(behind), Some(_)) = (state.0.full_page, &shown.page, free.0) {
        let scene = state.0.scene(simulation.scene().map(|scene| scene.id));
        full_page_ui(contexts.ctx_mut()?, FullPageView { page, behind, scene, learn: labs.learn_view() });
    }
    Ok(())
}
