//! A room is the rectangle that the browser's layout has given to a region or a picture. `web/shell/text/rooms.mjs` reports them.

use std::sync::Arc;

use egui::{Context, Id, Rect};

use super::Element;

#[derive(Clone, Default)]
struct Rooms(Arc<[(String, Rect)]>);

/// Replaces all rooms.
pub fn set_rooms(ctx: &Context, rooms: Vec<(String, Rect)>) {
    ctx.data_mut(|data| data.insert_temp(Id::NULL, Rooms(rooms.into())));
}

/// There is none in the first frame that has the element, or while the style sheet hides it.
pub(crate) fn room(ctx: &Context, name: &str) -> Option<Rect> {
    let Rooms(rooms) = ctx.data(|data| data.get_temp(Id::NULL))?;
    rooms.iter().find(|(other, _)| other == name).map(|(_, rect)| *rect)
}

impl Element {
    /// Has the browser report this element's rectangle as the room with this name.
    pub(crate) fn reported_as(self, name: &str) -> Self {
        self.set("data-room", name)
    }

    /// Keeps this from shrinking until `key` changes, so that the scene doesn't move with each sentence.
    pub(crate) fn keeps_height(self, key: Id) -> Self {
        self.set("data-keeps-height", key.value())
    }
}
