//! The tooltip for the scene object under the pointer.

use egui::{Color32, Context, FontId, Id, LayerId, Order, Rect, Stroke, Theme, Vec2, vec2};
use switchyard_actions::coloring::Palette;

use crate::control::text_size;
use crate::html::{group, place_over_scene, text};
use crate::overlay::Surroundings;
use crate::ui_colors::UiColors;
use crate::widgets::{medium_font, strong_font};

const WIDEST: f32 = 300.0;
const MARGIN: Vec2 = vec2(10.0, 7.0);
const BETWEEN: f32 = 3.0;
/// The offset from the pointer to the tooltip's corner.
const OFFSET: Vec2 = vec2(16.0, 14.0);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HoverTag {
    pub title: String,
    /// The object's status. It names the object, so it replaces the title unless it is empty.
    pub state: String,
    /// An explanation of this kind of object.
    pub about: &'static str,
    /// The team whose job this is, with its color index if colors stand for teams.
    pub team: Option<(String, Option<u8>)>,
}

/// The tooltip keeps off `obstacles` where `free` has room for that.
pub fn hover_tag_ui(ctx: &Context, tag: &HoverTag, (free, obstacles): (Rect, &[Rect])) {
    let Some(pointer) = ctx.pointer_hover_pos() else { return };
    let (painter, colors) =
        (ctx.layer_painter(LayerId::new(Order::Tooltip, Id::new("hover tag"))), UiColors::of_context(ctx));
    let (team, color) =
        tag.team.as_ref().map_or((String::new(), None), |(name, color)| (format!("Team: {name}"), *color));
    let lines = [
        (text("b", if tag.state.is_empty() { &tag.title } else { &tag.state }), strong_font(14.0)),
        (text("p.team", team), medium_font(14.0)),
        (text("p", tag.about), FontId::proportional(14.0)),
    ];
    let lines = Vec::from_iter(lines.into_iter().filter(|(line, _)| !line.text.is_empty()));
    let size = lines.iter().fold(vec2(0.0, -BETWEEN), |all, (line, font)| {
        let size = text_size(ctx, &line.text, font.clone(), WIDEST);
        vec2(all.x.max(size.x), all.y + BETWEEN + size.y)
    });
    let rect = Rect::from_min_size(pointer + OFFSET, size + 2.0 * MARGIN);
    let rect = rect.translate((ctx.content_rect().max - rect.max).min(Vec2::ZERO));
    let around = Surroundings { within: free, subjects: obstacles, scenery: &[], labels: &[] };
    let clear = around.place(rect.size(), Rect::from_center_size(pointer, 2.0 * OFFSET), None);
    let rect = match clear.filter(|_| !obstacles.is_empty()) {
        Some((_, clear)) => {
            painter.line_segment([pointer, clear.clamp(pointer)], Stroke::new(1.0, colors.muted));
            clear
        }
        None => rect,
    };
    let swatch = color
        .map_or(Color32::TRANSPARENT, |color| UiColors::of_theme(Theme::Dark).job(Palette::Kinds, color));
    let tooltip =
        group("div.hover-tag", lines.into_iter().map(|(line, _)| line)).set("--color", swatch.to_hex());
    place_over_scene(ctx, rect, tooltip.set("aria-hidden", true).set("data-key", "hover tag"));
}
