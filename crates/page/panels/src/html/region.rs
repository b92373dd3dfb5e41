//! The regions of the page. `web/layout.css` places each one, and egui paints behind it.

use egui::{Area, Color32, Context, Id, LayerId, Order, Rect, Ui, UiBuilder};

use super::{PageHtml, cover_scene, room};
use crate::ui_colors::UiColors;
use crate::widgets::paint_card;

/// The containers in `index.html`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Slot {
    Top,
    /// Before the scene.
    Start,
    /// On top of the scene.
    Scene,
    /// Next to the scene, above whatever is `Below` it.
    Stage,
    Below,
    /// The column at the page's end, which goes below everything else on a narrow page.
    Side,
    Bottom,
}

#[derive(Clone, Copy)]
pub(crate) enum Region {
    /// It has no background, but the scene's labels avoid it.
    Clear,
    /// The scene keeps the pointer and its labels wherever the HTML lets it.
    SeeThrough,
    Filled(Color32),
    Backdrop,
    /// It has a line along its top and its left edge.
    Panel,
    Card,
}

impl Region {
    /// `name` is also that of its room. `add` has to show a block, or the browser won't know of the region.
    pub(crate) fn show(self, ctx: &Context, name: &'static str, slot: Slot, add: impl FnOnce(&mut Ui)) {
        let colors = UiColors::of_context(ctx);
        let rect = room(ctx, name).filter(|_| !matches!(self, Region::SeeThrough)).unwrap_or(Rect::ZERO);
        ctx.data_mut(|data| data.insert_temp(layer(name).id, (name, slot)));
        let fill = match self {
            Region::Clear | Region::SeeThrough | Region::Card => Color32::TRANSPARENT,
            Region::Filled(fill) => fill,
            Region::Backdrop => colors.backdrop,
            Region::Panel => colors.panel,
        };
        painted_area(ctx, layer(name), rect, fill, |ui| {
            match self {
                Region::Card => paint_card(ui, rect),
                Region::Panel => {
                    ui.painter().hline(rect.x_range(), rect.top() + 0.5, (1.0, colors.line));
                    if rect.left() > 0.0 {
                        ui.painter().vline(rect.left() + 0.5, rect.y_range(), (1.0, colors.line));
                    }
                }
                _ => {}
            }
            add(ui);
        });
    }
}

/// The attributes that put the region of `ui` in its slot. A dialog has none.
pub(super) fn place_of(ui: &Ui) -> Option<[(&'static str, String); 2]> {
    let (name, slot): (&str, Slot) =
        ui.data(|data| data.get_temp::<(&'static str, Slot)>(ui.layer_id().id))?;
    Some([("data-room", name.to_owned()), ("data-slot", format!("{slot:?}"))])
}

/// Sets an attribute of the element that holds all regions, for this frame.
pub(crate) fn arrange(ctx: &Context, name: &'static str, value: impl std::fmt::Display) {
    ctx.data_mut(|data| {
        let arrangement = &mut data.get_temp_mut_or_default::<PageHtml>(Id::NULL).arrangement;
        arrangement.retain(|(other, _)| *other != name);
        arrangement.push((name, value.to_string()));
    });
}

pub(crate) fn layer(name: &str) -> LayerId {
    LayerId::new(Order::Middle, Id::new(name))
}

/// An area that fills its rectangle and owns the pointer there. It takes no more room, whatever is put into it.
pub(crate) fn painted_area(
    ctx: &Context,
    layer: LayerId,
    rect: Rect,
    fill: Color32,
    add: impl FnOnce(&mut Ui),
) {
    let area = Area::new(layer.id).order(layer.order).fixed_pos(rect.min).movable(false).constrain(false);
    area.fade_in(false).show(ctx, |ui| {
        ui.set_clip_rect(rect);
        if rect.is_positive() {
            ui.set_min_size(rect.size());
        }
        ui.painter().rect_filled(rect, 0.0, fill);
        if fill.is_opaque() {
            cover_scene(ctx, rect);
        }
        add(&mut ui.new_child(UiBuilder::new().max_rect(rect)));
    });
}
