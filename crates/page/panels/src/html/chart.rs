//! Drawings as SVG elements. The style sheet decides their size.

use egui::{Context, Theme};
use switchyard_drawing::{Canvas, Color, Geometry, Rect, Shape, svg};

use super::{Element, group, room, text};
use crate::drawing::themed_color;

/// How wide the page's condensed font is at most, compared with Helvetica.
const STRETCH: f64 = 0.95;

/// A box whose contents depend on its size. It is empty until the browser has measured it.
pub(crate) fn chart(ctx: &Context, name: &str, draw: &dyn Fn(Canvas) -> Vec<Element>) -> Element {
    let bounds = room(ctx, name).map(|room| Rect::new(0.0, 0.0, room.width().into(), room.height().into()));
    let contents = bounds.map_or_else(Vec::new, |bounds| {
        let mut canvas = Canvas::new(bounds, STRETCH);
        canvas.tick_font = crate::control::SMALLEST_TEXT.into();
        draw(canvas)
    });
    group("div.drawing", contents).set("data-key", name).reported_as(name)
}

pub(crate) fn svg(ctx: &Context, canvas: Canvas) -> Element {
    let theme = ctx.theme();
    group("svg", canvas.finish().iter().map(|shape| element(shape, theme))).set("aria-hidden", true)
}

/// An invisible area of a chart that has a tooltip.
pub(crate) fn hotspot(rect: Rect, tooltip: &str) -> Element {
    text("span.hotspot", "").set("title", tooltip).set("aria-hidden", true).placed(rect)
}

impl Element {
    /// Gives a hotspot its place in a chart.
    pub(crate) fn placed(self, rect: Rect) -> Self {
        let edges =
            [("--left", rect.left), ("--top", rect.top), ("--width", rect.width), ("--height", rect.height)];
        edges.into_iter().fold(self, |area, (name, length)| area.set(name, format!("{length:.1}px")))
    }
}

fn element(shape: &Shape, theme: Theme) -> Element {
    let paint = |color: Color| themed_color(theme, color).to_hex();
    let (tag, mut attributes) = svg::element(shape);
    attributes.retain(|(name, _)| *name != "class");
    let spans = if let Geometry::Text { spans, .. } = &shape.geometry { &spans[..] } else { &[] };
    Element { attributes, ..text(tag, "") }
        .set_some("fill", shape.fill.map(|(color, _)| paint(color)))
        .set_some("stroke", shape.stroke.map(|(color, ..)| paint(color)))
        .with(spans.iter().map(|span| {
            text(if span.is_bold { "tspan.bold" } else { "tspan" }, &span.text).set("fill", paint(span.color))
        }))
}
