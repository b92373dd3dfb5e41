//! Tracks where the visitor is, and keeps links, the address bar and the history in step with that.

pub(crate) mod link;
pub(crate) mod location;
pub(crate) mod modes;

use bevy::prelude::*;

pub(crate) fn plugin(app: &mut App) {
    app.add_plugins((modes::plugin, link::plugin, location::plugin));
}
