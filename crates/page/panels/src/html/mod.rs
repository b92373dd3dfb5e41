//! The page as HTML, which the browser lays out, and whose text can be selected, searched and translated.
//!
//! A panel describes a [`Block`] of elements in every pass, and `web/shell/text/` shows it in its `Region`. The browser owns
//! the clicks and the focus of these elements. It reports the rooms that it has left for whatever is painted.

mod chart;
mod controls;
mod element;
mod ids;
mod menu;
mod overlay;
mod painting;
mod region;
mod rooms;
mod scene;
mod values;
mod workspace;

use egui::{Context, Id, LayerId, Ui};

pub(crate) use self::chart::{chart, hotspot, svg};
pub(crate) use self::controls::copies;
pub use self::element::Element;
pub(crate) use self::element::{group, icon, path, picture, text, unseen};
pub(crate) use self::ids::{ControlId, MenuId};
pub(crate) use self::menu::{Menu, close_menu, dropdown, is_menu_open, menu_choice, menu_item};
pub(crate) use self::overlay::{Dialog, Modality, show_overlay};
pub(crate) use self::painting::{Painting, painting, picture_text};
pub(crate) use self::region::{Region, Slot, arrange, layer, painted_area};
pub(crate) use self::rooms::room;
pub use self::rooms::set_rooms;
pub(crate) use self::scene::{cover_scene, label_scene, place_over_scene};
pub use self::values::receive_value;
pub(crate) use self::values::{Drag, edited, field, input, number, set_value, slider, value, was_set};
pub(crate) use self::workspace::{Workspace, pane, progress, table, table_row};
use crate::access::Item;

/// Everything that a frame tells the browser to show.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct PageHtml {
    /// The attributes by which `web/layout.css` arranges the regions.
    pub arrangement: Vec<(&'static str, String)>,
    pub blocks: Vec<Block>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Block {
    pub name: &'static str,
    /// When this changes, the block scrolls back to its start.
    pub key: u64,
    pub content: Element,
    /// The region or dialog that contains it.
    pub region: Item,
    layer: LayerId,
}

impl Block {
    fn new(ui: &Ui, name: &'static str, key: Id, content: Element) -> Self {
        let layer = ui.layer_id();
        let mut region = Item::region(ui.ctx(), layer, None);
        region.attributes.extend(region::place_of(ui).into_iter().flatten());
        Block { name, key: key.value(), content, region, layer }
    }

    fn add(self, ctx: &Context) {
        ctx.data_mut(|data| {
            let blocks = &mut data.get_temp_mut_or_default::<PageHtml>(Id::NULL).blocks;
            // egui may draw a frame twice.
            blocks.retain(|other| other.name != self.name);
            blocks.push(self);
        });
    }
}

/// Adds a block to the region that `ui` belongs to.
pub(crate) fn show(ui: &Ui, name: &'static str, content: Element) {
    show_keyed(ui, name, Id::new(name), content);
}

/// See [`Block::key`].
pub(crate) fn show_keyed(ui: &Ui, name: &'static str, key: Id, content: Element) {
    Block::new(ui, name, key, content).add(ui.ctx());
}

/// Ends the frame, and returns its HTML.
pub fn take_html(ctx: &Context) -> PageHtml {
    let mut page: PageHtml = ctx.data_mut(|data| data.remove_temp(Id::NULL)).unwrap_or_default();
    // A menu is described along with its button, but belongs on top of the dialog that has that button.
    if let Some(index) = page.blocks.iter().position(|block| block.name == menu::BLOCK) {
        page.blocks[index..].rotate_left(1);
    }
    page.blocks.extend(scene::take_block(ctx));
    for block in &mut page.blocks {
        block.region.set_modality(ctx, block.layer);
    }
    values::end_frame(ctx);
    page
}
