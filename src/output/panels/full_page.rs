//! Draws the page that covers the cluster.

use bevy::prelude::*;
use switchyard_cluster3d::camera::FreeRect;
use switchyard_panels::{FullPageView, full_page_ui};

use crate::app::Drawing;
use crate::features::labs::Labs;
use crate::platform::gui::{EguiContexts, EguiPrimaryContextPass};
use crate::state::display::CurrentPage;
use crate::state::page::Page;

pub(super) fn plugin(app: &mut App) {
    app.add_systems(EguiPrimaryContextPass, draw.after(Drawing));
}

fn draw(
    mut contexts: EguiContexts,
    (page, shown, free, labs): (Res<Page>, Res<CurrentPage>, Res<FreeRect>, Res<Labs>),
) -> Result {
    if let (Some(page), Some(behind), Some(_)) = (page.page(), &shown.page, free.0) {
        full_page_ui(contexts.ctx_mut()?, FullPageView { page, behind, learn: labs.learn_view() });
    }
    Ok(())
}
