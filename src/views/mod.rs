//! Derives plain data from the world: the situation, the open scene's view, the page's views and the caption.

pub(crate) mod captions;
mod inference;
pub(crate) mod open_scene;
pub(crate) mod page;
mod scene_update;
pub(crate) mod situation;
mod start_times;

use bevy::prelude::*;

use crate::app::{AppSystems, Simulating};
use crate::features::hero::Hero;
use crate::state::display::{CurrentPage, Observed};

pub(crate) fn plugin(app: &mut App) {
    app.insert_resource(Observed::default()).init_non_send::<open_scene::SceneSlot>();
    app.insert_resource(start_times::ForecastSteps::default()).init_non_send::<inference::DayOutlook>();
    app.insert_resource(CurrentPage::default()).add_plugins(captions::plugin);
    app.add_systems(Update, scene_update::update_scene.in_set(Simulating::UpdateScene));
    // A hero shows no text.
    app.add_systems(
        Update,
        (open_scene::advance, situation::observe, start_times::advance, inference::advance, page::refresh)
            .chain()
            .in_set(AppSystems::UpdateViews)
            .run_if(not(resource_exists::<Hero>)),
    );
}
