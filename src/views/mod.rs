//! Derives plain data from the world: the situation, the open scene's view, the page's views and the caption.

pub(crate) mod captions;
mod inference;
pub(crate) mod open_scene;
pub(crate) mod page;
pub(crate) mod situation;
mod start_times;

use bevy::prelude::*;

use crate::app::AppSystems;
use crate::features::hero::Hero;
use crate::output::panels::carry_out;

pub(crate) fn plugin(app: &mut App) {
    app.insert_resource(start_times::ForecastSteps::default()).insert_resource(page::Shown::default());
    app.init_non_send::<inference::DayOutlook>();
    app.add_systems(
        Update,
        (
            carry_out,
            start_times::advance,
            inference::advance,
            page::refresh.run_if(not(resource_exists::<Hero>)),
        )
            .chain()
            .in_set(AppSystems::UpdateViews),
    );
    app.add_plugins(captions::plugin);
}
