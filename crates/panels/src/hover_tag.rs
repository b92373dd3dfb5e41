//! The tooltip for the scene object under the pointer.

use egui::{Context, FontId, Id, LayerId, Order, Rect, Stroke, StrokeKind, Vec2, vec2};

use crate::ui_colours::UiColours;
use crate::widgets::{medium_font, strong_font};

const WIDEST: f32 = 270.0;
const MARGIN: Vec2 = vec2(10.0, 7.0);
const BETWEEN: f32 = 3.0;
/// From the pointer to the tag's corner.
const OFFSET: Vec2 = vec2(16.0, 14.0);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HoverTag {
    pub title: String,
    /// The object's status. May be empty.
    pub state: String,
    /// An explanation of this kind of object.
    pub about: &'static str,
}

pub fn hover_tag_ui(ctx: &Context, tag: &HoverTag) {
    let Some(pointer) = ctx.pointer_hover_pos() else { return };
    let (painter, colours) =
        (ctx.layer_painter(LayerId::new(Order::Tooltip, Id::new("hover tag"))), UiColours::of_context(ctx));
    let lines = [
        (&*tag.title, strong_font(13.0), colours.text),
        (&*tag.state, medium_font(12.0), colours.text),
        (tag.about, FontId::proportional(12.0), colours.muted),
    ];
    let lines = lines.into_iter().filter(|line| !line.0.is_empty());
    let lines: Vec<_> =
        lines.map(|(words, font, colour)| painter.layout(words.to_owned(), font, colour, WIDEST)).collect();
    let text = lines.iter().fold(vec2(0.0, -BETWEEN), |all, line| {
        vec2(all.x.max(line.size().x), all.y + BETWEEN + line.size().y)
    });
    let rect = Rect::from_min_size(pointer + OFFSET, text + 2.0 * MARGIN);
    let rect = rect.translate((ctx.content_rect().max - rect.max).min(Vec2::ZERO));
    painter.rect(rect, 4.0, colours.panel, Stroke::new(1.0, colours.line_strong), StrokeKind::Inside);
    let mut at = rect.min + MARGIN;
    for line in lines {
        let height = line.size().y;
        painter.galley(at, line, colours.text);
        at.y += height + BETWEEN;
    }
}
