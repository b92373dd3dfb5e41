//! What a part of the picture is drawn with: volumes, lines and halos.
//!
//! The scene is drawn in zones, such as a rack, the control plane or the queue. Only zones that changed
//! rebuild their draw lists.

mod front;
mod light;
mod line;
mod solid;

use bevy::ecs::system::SystemParam;
use bevy::prelude::*;

pub(super) use self::solid::Frame;
pub(super) use crate::render::{DrawList, Opacity, Pen};
use crate::render::{Picture, Zone};

/// A zone of the picture, and the value that it was last drawn from.
pub(super) struct ZoneCache<T> {
    zone: Zone,
    shown: Option<T>,
}

impl<T> Default for ZoneCache<T> {
    fn default() -> Self {
        ZoneCache { zone: Zone::default(), shown: None }
    }
}

impl<T: PartialEq> ZoneCache<T> {
    /// Draws the zone again, unless it already shows `value`.
    pub(super) fn show(&mut self, picture: &mut Picture, value: T, draw: impl FnOnce(&mut DrawList, &T)) {
        if self.shown.as_ref() != Some(&value) {
            let mut draw_list = DrawList::default();
            draw(&mut draw_list, self.shown.insert(value));
            picture.print(&mut self.zone, &draw_list);
        }
    }
}

/// A system's own `ZoneCache`, with the picture.
#[derive(SystemParam)]
pub struct CachedZone<'w, 's, T: Send + Sync + 'static> {
    picture: ResMut<'w, Picture>,
    cache: Local<'s, ZoneCache<T>>,
}

impl<T: PartialEq + Send + Sync> CachedZone<'_, '_, T> {
    pub(super) fn show(&mut self, value: T, draw: impl FnOnce(&mut DrawList, &T)) {
        self.cache.show(&mut self.picture, value, draw);
    }
}
