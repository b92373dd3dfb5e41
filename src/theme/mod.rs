//! The light and dark themes, and the scene's colors in each.

pub(crate) mod palette;

use bevy::prelude::*;
use switchyard_panels::Theme;

/// The current theme.
#[derive(Resource, Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Look(pub(crate) Theme);

pub(crate) fn plugin(app: &mut App) {
    app.insert_resource(Look(Theme::Dark));
}
