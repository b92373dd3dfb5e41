//! The parts of the page that the browser lays out, so that their text can be selected, searched and translated.
//!
//! A panel describes a [`Block`] of elements in every pass, and `web/shell/text/` shows it over the canvas. The browser owns
//! the clicks and the focus of these elements, so egui has no widgets for them.

mod cells;
mod chart;
mod controls;
mod element;
mod menu;
mod overlay;
mod scene;
mod values;
mod workspace;

use egui::{Context, Id, LayerId, Order, Rect, Ui};

pub(crate) use self::cells::{Cells, picture_text};
pub(crate) use self::chart::{chart, hotspot, svg};
pub use self::element::Element;
pub(crate) use self::element::{group, icon, path, picture, text, unseen};
pub(crate) use self::menu::{Menu, close_menu, is_menu_open, menu_choice, menu_item};
pub(crate) use self::overlay::{Dialog, popup, show_overlay};
pub(crate) use self::scene::{cover_scene, label_scene, place_over_scene};
pub use self::values::set_value;
pub(crate) use self::values::{Drag, edited, field, input, number, slider, value, was_set};
pub(crate) use self::workspace::{Workspace, dropdown, pane, progress, table, table_row};
use crate::access::Item;

#[derive(Clone, Debug, PartialEq)]
pub struct Block {
    pub name: &'static str,
    /// When this changes, the block scrolls back to its start and is measured again.
    pub key: u64,
    pub rect: Rect,
    /// The painted menus, dialogs and tooltips that must show through it.
    pub holes: Vec<Rect>,
    pub content: Element,
    /// The region or dialog that contains it.
    pub region: Item,
    layer: LayerId,
}

impl Block {
    fn new(ui: &Ui, name: &'static str, key: Id, rect: Rect, content: Element) -> Self {
        let layer = ui.layer_id();
        let region = Item::region(ui.ctx(), layer, None);
        Block { name, key: key.value(), rect, holes: Vec::new(), content, region, layer }
    }

    fn add(self, ctx: &Context) {
        ctx.data_mut(|data| {
            let blocks = data.get_temp_mut_or_default::<Vec<Block>>(Id::NULL);
            // egui may draw a frame twice.
            blocks.retain(|other| other.name != self.name);
            blocks.push(self);
        });
    }
}

pub(crate) fn show(ui: &Ui, name: &'static str, rect: Rect, content: Element) {
    show_keyed(ui, name, Id::new(name), rect, content);
}

/// See [`Block::key`].
pub(crate) fn show_keyed(ui: &Ui, name: &'static str, key: Id, rect: Rect, content: Element) {
    Block::new(ui, name, key, rect, content).add(ui.ctx());
}

/// Ends the frame, and returns its blocks.
pub fn take_blocks(ctx: &Context) -> Vec<Block> {
    let mut blocks: Vec<Block> = ctx.data_mut(|data| data.remove_temp(Id::NULL)).unwrap_or_default();
    blocks.extend(scene::take_block(ctx));
    for block in &mut blocks {
        block.holes = holes(ctx, block.layer, block.rect);
        block.region.set_modality(ctx, block.layer);
    }
    values::end_frame(ctx);
    blocks
}

/// The bounds of what is painted above `layer` within `room`. They don't overlap each other.
pub(crate) fn holes(ctx: &Context, layer: LayerId, room: Rect) -> Vec<Rect> {
    let mut holes: Vec<Rect> = Vec::new();
    ctx.memory(|memory| {
        let above = memory.layer_ids().skip_while(|other| *other != layer).skip(1);
        let rects = above
            .filter(|layer| layer.order >= Order::Foreground && memory.areas().is_visible(layer))
            .filter_map(|layer| memory.area_rect(layer.id));
        // The timeline's layer touches its neighbors without covering anything.
        for mut rect in rects.filter(|rect| rect.intersects(room.shrink(4.0))) {
            while let Some(index) = holes.iter().position(|other| other.intersects(rect)) {
                rect = rect.union(holes.swap_remove(index));
            }
            holes.push(rect);
        }
    });
    holes
}

/// Stores the height that the browser has measured for the content with this key.
pub fn set_height(ctx: &Context, key: u64, height: f32) {
    ctx.data_mut(|data| data.insert_temp(Id::new(key), height));
}

pub(crate) fn measured_height(ctx: &Context, key: Id) -> Option<f32> {
    ctx.data(|data| data.get_temp(Id::new(key.value())))
}
