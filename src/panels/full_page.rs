//! Draws the page that covers the cluster, and opens the scene that is chosen there.

use bevy::prelude::*;
use switchyard_actions::scenes::Scene;
use switchyard_panels::{FullPageView, full_page_ui};

use super::{Drawing, Page, Shown};
use crate::app::AppSystems;
use crate::camera::FreeRect;
use crate::driver::Simulation;
use crate::gui::{EguiContexts, EguiPrimaryContextPass};
use crate::intents::Routed;
use crate::labs::Labs;
use crate::link::Opener;

pub(super) fn plugin(app: &mut App) {
    app.add_message::<Routed<Scene>>();
    app.add_systems(Update, open_scene.in_set(AppSystems::Direct));
    app.add_systems(Update, make_way_for_files.in_set(AppSystems::Narrate));
    app.add_systems(EguiPrimaryContextPass, draw.after(Drawing));
}

fn open_scene(mut requests: MessageReader<Routed<Scene>>, mut opener: NonSendMut<Opener>) {
    for Routed(scene) in requests.read() {
        let result = opener.open(&scene.link());
        debug_assert!(result.is_ok(), "{result:?}");
    }
}

/// A file can be dropped on any page, and what it leads to is behind that page.
fn make_way_for_files(shown: Res<Shown>, mut page: ResMut<Page>, mut had_dialog: Local<bool>) {
    let has_dialog = shown.page.as_ref().is_some_and(|view| view.import.is_some());
    if !std::mem::replace(&mut *had_dialog, has_dialog) && has_dialog {
        page.0.full_page = None;
    }
}

fn draw(
    mut contexts: EguiContexts,
    (state, shown, free): (Res<Page>, Res<Shown>, Res<FreeRect>),
    (labs, simulation): (Res<Labs>, Res<Simulation>),
) -> Result {
    if let (Some(page), Some(behind), Some(_)) = (state.0.full_page, &shown.page, free.0) {
        let scene = simulation.scene().map(|scene| scene.id.with_tab(state.0.open_tab()));
        full_page_ui(contexts.ctx_mut()?, FullPageView { page, behind, scene, learn: labs.learn_view() });
    }
    Ok(())
}
