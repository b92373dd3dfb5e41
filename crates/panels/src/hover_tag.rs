//! The tooltip for the scene object under the pointer.

use egui::{Context, FontId, Id, LayerId, Order, Rect, Stroke, StrokeKind, Vec2, vec2};
use switchyard_actions::intent::Palette;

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
        (if tag.state.is_empty() { &*tag.title } else { &*tag.state }, strong_font(14.0), colors.text),
        (&*team, medium_font(14.0), colors.text),
        (tag.about, FontId::proportional(14.0), colors.muted),
    ];
    let lines = lines.into_iter().filter(|line| !line.0.is_empty());
    let lines: Vec<_> =
        lines.map(|(words, font, color)| painter.layout(words.to_owned(), font, color, WIDEST)).collect();
    let text = lines.iter().fold(vec2(0.0, -BETWEEN), |all, line| {
        vec2(all.x.max(line.size().x), all.y + BETWEEN + line.size().y)
    });
    let rect = Rect::from_min_size(pointer + OFFSET, text + 2.0 * MARGIN);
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
    painter.rect(rect, 4.0, colors.panel, Stroke::new(1.0, colors.line_strong), StrokeKind::Inside);
    let mut at = rect.min + MARGIN;
    for (row, line) in lines.into_iter().enumerate() {
        let height = line.size().y;
        if let (1, Some(color)) = (row, color) {
            let swatch =
                Rect::from_center_size(at + vec2(line.size().x + 11.0, height / 2.0), Vec2::splat(10.0));
            painter.rect_filled(
                swatch,
                2.0,
                UiColors::of_theme(egui::Theme::Dark).job(Palette::Kinds, color),
            );
        }
        painter.galley(at, line, colors.text);
        at.y += height + BETWEEN;
    }
}
