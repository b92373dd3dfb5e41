//! Which of the two looks the page wears, and the scene's colours in each.

pub(crate) mod palette;

use bevy::prelude::*;
use switchyard_panels::Theme;

/// The look of the page now.
#[derive(Resource, Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Look(pub(crate) Theme);

pub(crate) fn plugin(app: &mut App) {
    app.insert_resource(Look(Theme::Dark));
}
