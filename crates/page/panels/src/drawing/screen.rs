//! Paints a drawing with egui.

use egui::epaint::{CircleShape, QuadraticBezierShape};
use egui::{Align, Color32, FontFamily, FontId, Mesh, Painter, Pos2, Stroke, StrokeKind, vec2};
use switchyard_drawing::{Anchor, Canvas, Color, Dash, Geometry, Point, Shape, outline};

use crate::html::{Painting, group, picture_text};

/// The font families for labels.
#[derive(Clone, Debug)]
pub(super) struct Fonts {
    pub(super) plain: FontFamily,
    pub(super) bold: FontFamily,
    /// Smaller text is enlarged to this size.
    pub(super) smallest: f32,
}

impl Fonts {
    fn id(&self, size: f64, is_bold: bool) -> FontId {
        FontId::new(self.smallest.max(size as f32), if is_bold { &self.bold } else { &self.plain }.clone())
    }
}

/// A canvas that covers `rect` and measures its labels with the real fonts.
pub(super) fn canvas(painter: &Painter, rect: egui::Rect, fonts: Fonts) -> Canvas {
    let (mut canvas, painter) = (Canvas::new(rect.into(), 1.0), painter.clone());
    canvas.measure = Box::new(move |text, size, is_bold| {
        painter.layout_no_wrap(text.to_owned(), fonts.id(size, is_bold), Color32::PLACEHOLDER).size().x.into()
    });
    canvas
}

/// Paints everything on the canvas. `palette` gives the value of each color.
pub(super) fn paint(painter: &Painter, canvas: Canvas, fonts: &Fonts, palette: &dyn Fn(Color) -> Color32) {
    for shape in canvas.finish() {
        paint_shape(painter, shape, fonts, palette);
    }
}

/// Like `paint`, but the text is HTML, so that the browser can translate it.
pub(super) fn show(
    painting: &mut Painting<'_>,
    canvas: Canvas,
    fonts: &Fonts,
    palette: &dyn Fn(Color) -> Color32,
) {
    for mut shape in canvas.finish() {
        if let Geometry::Text { size, spans, bounds, anchor, .. } = &mut shape.geometry {
            let anchor = match anchor {
                Anchor::Start => Align::Min,
                Anchor::Middle => Align::Center,
                Anchor::End => Align::Max,
            };
            // This leaves only the text's halo to be painted.
            let spans = std::mem::take(spans).into_iter().map(|span| {
                picture_text(&span.text, &fonts.id(*size, span.is_bold), palette(span.color), anchor)
            });
            painting.label((*bounds).into(), group("span.picture-text", spans).aligned(anchor));
        }
        paint_shape(painting.ui.painter(), shape, fonts, palette);
    }
}

fn paint_shape(painter: &Painter, shape: Shape, fonts: &Fonts, palette: &dyn Fn(Color) -> Color32) {
    let faded = |color, opacity: f64| palette(color).gamma_multiply(opacity as f32);
    let fill = shape.fill.map_or(Color32::TRANSPARENT, |(color, opacity)| faded(color, opacity));
    let stroke = shape
        .stroke
        .map_or(Stroke::NONE, |(color, width, opacity)| Stroke::new(width as f32, faded(color, opacity)));
    let positions = |points: &[Point]| points.iter().copied().map(Pos2::from).collect::<Vec<_>>();
    let trace = |points: Vec<Pos2>| match shape.dash {
        _ if points.len() < 2 || stroke.is_empty() => {}
        Dash::Solid => _ = painter.line(points, stroke),
        Dash::Dashed => painter.extend(egui::Shape::dashed_line(
            &points,
            stroke,
            3.0 * stroke.width.max(1.5),
            1.5 * stroke.width.max(2.0),
        )),
        Dash::Dotted => painter.extend(egui::Shape::dashed_line(&points, stroke, stroke.width.max(1.5), 3.0)),
    };
    match shape.geometry {
        Geometry::Rect(rect, radius) | Geometry::Tile(rect, radius) => {
            let rect = egui::Rect::from(rect);
            if shape.dash == Dash::Solid {
                painter.rect(rect, radius as f32, fill, stroke, StrokeKind::Middle);
            } else {
                painter.rect_filled(rect, radius as f32, fill);
                trace(vec![rect.min, rect.right_top(), rect.max, rect.left_bottom(), rect.min]);
            }
        }
        // egui draws a circle's stroke outside its radius, and SVG centers it.
        Geometry::Circle(at, radius) if shape.dash == Dash::Solid => {
            painter.add(CircleShape {
                center: at.into(),
                radius: radius as f32 - stroke.width / 2.0,
                fill,
                stroke,
            });
        }
        Geometry::Circle(at, radius) => {
            painter.circle_filled(at.into(), radius as f32, fill);
            trace(positions(&at.arc(radius, 1.0)));
        }
        Geometry::Lines(lines) => {
            for line in &lines {
                if shape.fill.is_some() {
                    painter.add(egui::Shape::convex_polygon(positions(line), fill, Stroke::NONE));
                }
                trace(positions(line));
            }
        }
        Geometry::Band(pairs) => {
            painter.add(band(&pairs, fill));
            if shape.stroke.is_some() {
                trace(positions(&outline(&pairs)));
            }
        }
        Geometry::Curve([start, _, end]) if start == end => {}
        Geometry::Curve(points) => {
            trace(
                QuadraticBezierShape::from_points_stroke(points.map(Pos2::from), false, fill, stroke)
                    .flatten(Some(0.1)),
            );
        }
        Geometry::Text { size, spans, bounds, .. } => {
            // egui can't outline text, so a halo becomes a box behind it.
            if shape.stroke.is_some() {
                painter.rect_filled(bounds.inset(-3.0, -1.0).into(), 3.0, stroke.color);
            }
            let mut at = egui::Rect::from(bounds).left_center();
            for span in spans {
                let galley =
                    painter.layout_no_wrap(span.text, fonts.id(size, span.is_bold), Color32::PLACEHOLDER);
                let corner = at - vec2(0.0, galley.size().y / 2.0);
                at.x += galley.size().x;
                painter.galley(corner.round(), galley, palette(span.color));
            }
        }
    }
}

fn band(pairs: &[[Point; 2]], color: Color32) -> Mesh {
    let mut mesh = Mesh::default();
    for [left, right] in pairs.array_windows() {
        if left[0].x < right[0].x && (left[0] != left[1] || right[0] != right[1]) {
            let first = mesh.vertices.len() as u32;
            left.iter().chain(right).for_each(|corner| mesh.colored_vertex((*corner).into(), color));
            mesh.add_triangle(first, first + 1, first + 2);
            mesh.add_triangle(first + 1, first + 2, first + 3);
        }
    }
    mesh
}
