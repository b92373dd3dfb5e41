//! Icons drawn as vector shapes, because the fonts have none and they must look the same everywhere.

use egui::{Color32, Painter, Pos2, Rect, Response, Sense, Shape, Stroke, Ui, Vec2, pos2};
use switchyard_actions::accounts::TRAINING;
use switchyard_actions::mark::Mark;

use crate::html::{Element, icon, path, text};
use crate::ui_colors::UiColors;
use crate::widgets::paint_dashed_rect;

/// A button icon.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Icon {
    /// Starts playback.
    Play,
    /// Pauses playback.
    Pause,
    Step,
    /// Closes or dismisses something.
    Close,
    /// Points down, for something that unfolds.
    Down,
    Crown,
    Partition,
    /// Restarts from the beginning.
    Again,
    /// Full screen.
    Expand,
    NewTab,
    Copy,
    Check,
    Plus,
    Minus,
    /// The left side of a comparison.
    Ring,
    /// The right side.
    Dot,
    Lock,
    Key,
    /// A chart line that breaks off.
    NoData,
    Info,
}

/// Draws a 14 px icon inline with text.
pub(crate) fn mark_ui(ui: &mut Ui, mark: Mark) -> Response {
    let (rect, response) = ui.allocate_exact_size(Vec2::splat(14.0), Sense::hover());
    paint_mark(ui.painter(), rect, mark, UiColors::of(ui));
    response
}

pub(crate) fn mark_color(mark: Mark, colors: &UiColors) -> Color32 {
    match mark {
        Mark::Crown | Mark::Election => colors.accent,
        Mark::Cross | Mark::Fence | Mark::Cut | Mark::Broken | Mark::MemoryError | Mark::OffBus => colors.bad,
        Mark::Suspect
        | Mark::Draining
        | Mark::Drained
        | Mark::Requeued
        | Mark::HalfStarted
        | Mark::Evicting => colors.warn,
        Mark::Check | Mark::Mended => colors.ok,
        Mark::Serving | Mark::Loading => colors.text,
        Mark::Switch | Mark::Job | Mark::Backfilled => colors.muted,
    }
}

/// A part of a mark or an icon, in a square from (0, 0) to (1, 1).
#[derive(Clone, Copy)]
enum Part {
    Line(&'static [(f32, f32)]),
    Closed(&'static [(f32, f32)]),
    Fill(&'static [(f32, f32)]),
    /// A dot, given by its y coordinate and radius. It is centered horizontally.
    Dot(f32, f32),
    /// A circle, given by its x coordinate and radius. It is centered vertically.
    Ring(f32, f32),
    /// A dashed frame around a faded job.
    DashedFrame,
}

const fn mark_parts(mark: Mark) -> &'static [Part] {
    use Part::{Closed, DashedFrame, Dot, Fill, Line, Ring};
    match mark {
        Mark::Crown => &[Fill(&[
            (0.05, 0.25),
            (0.28, 0.5),
            (0.5, 0.12),
            (0.72, 0.5),
            (0.95, 0.25),
            (0.85, 0.85),
            (0.15, 0.85),
        ])],
        Mark::Cross => &[Line(&[(0.18, 0.18), (0.82, 0.82)]), Line(&[(0.82, 0.18), (0.18, 0.82)])],
        Mark::Suspect => &[
            Closed(&[(0.5, 0.02), (0.98, 0.5), (0.5, 0.98), (0.02, 0.5)]),
            Line(&[(0.38, 0.38), (0.42, 0.29), (0.58, 0.29), (0.62, 0.38), (0.5, 0.52), (0.5, 0.58)]),
            Dot(0.72, 0.065),
        ],
        Mark::Fence => &[
            Closed(&[(0.16, 0.45), (0.84, 0.45), (0.84, 0.92), (0.16, 0.92)]),
            Line(&[(0.3, 0.45), (0.3, 0.22), (0.41, 0.08), (0.59, 0.08), (0.7, 0.22), (0.7, 0.45)]),
            Dot(0.68, 0.065),
        ],
        Mark::Draining => &[
            Closed(&[(0.4, 0.08), (0.6, 0.08), (0.8, 0.8), (0.2, 0.8)]),
            Line(&[(0.04, 0.92), (0.96, 0.92)]),
        ],
        Mark::Drained => &[
            Fill(&[(0.4, 0.04), (0.6, 0.04), (0.69, 0.36), (0.31, 0.36)]),
            Fill(&[(0.27, 0.52), (0.73, 0.52), (0.82, 0.82), (0.18, 0.82)]),
            Line(&[(0.04, 0.92), (0.96, 0.92)]),
        ],
        Mark::Cut => &[
            Line(&[(0.0, 0.5), (0.3, 0.5)]),
            Line(&[(0.7, 0.5), (1.0, 0.5)]),
            Line(&[(0.5, 0.05), (0.5, 0.95)]),
        ],
        Mark::Mended => &[Line(&[(0.5, 0.12), (0.5, 0.88)]), Line(&[(0.12, 0.5), (0.88, 0.5)])],
        Mark::Switch => &[Fill(&[(0.5, 0.04), (0.96, 0.5), (0.5, 0.96), (0.04, 0.5)])],
        Mark::Election => {
            &[Line(&[(0.2, 0.05), (0.2, 1.0)]), Fill(&[(0.2, 0.1), (0.92, 0.1), (0.92, 0.54), (0.2, 0.54)])]
        }
        Mark::Check => &[Line(&[(0.12, 0.54), (0.4, 0.82), (0.9, 0.2)])],
        Mark::Job => &[Fill(&[(0.12, 0.32), (0.88, 0.32), (0.88, 0.7), (0.12, 0.7)])],
        Mark::Backfilled => {
            &[Fill(&[(0.05, 0.2), (0.5, 0.5), (0.05, 0.8)]), Fill(&[(0.5, 0.2), (0.95, 0.5), (0.5, 0.8)])]
        }
        Mark::Broken => &[
            Closed(&[(0.25, 0.05), (0.75, 0.05), (1.0, 0.5), (0.75, 0.95), (0.25, 0.95), (0.0, 0.5)]),
            Line(&[(0.5, 0.22), (0.5, 0.56)]),
            Dot(0.74, 0.065),
        ],
        Mark::MemoryError => {
            &[Closed(&[(0.5, 0.04), (0.98, 0.92), (0.02, 0.92)]), Line(&[(0.5, 0.34), (0.5, 0.76)])]
        }
        Mark::HalfStarted => &[
            Closed(&[(0.18, 0.1), (0.4, 0.1), (0.4, 0.9), (0.18, 0.9)]),
            Closed(&[(0.6, 0.1), (0.82, 0.1), (0.82, 0.9), (0.6, 0.9)]),
        ],
        Mark::Serving => &[Dot(0.5, 0.44)],
        Mark::Loading => {
            &[Ring(0.5, 0.4), Fill(&[(0.53, 0.1), (0.78, 0.22), (0.9, 0.5), (0.78, 0.78), (0.53, 0.9)])]
        }
        Mark::Evicting => &[DashedFrame],
        Mark::OffBus => &[
            Line(&[(0.08, 0.3), (0.08, 0.08), (0.3, 0.08)]),
            Line(&[(0.08, 0.7), (0.08, 0.92), (0.3, 0.92)]),
            Line(&[(0.92, 0.3), (0.92, 0.08), (0.7, 0.08)]),
            Line(&[(0.92, 0.7), (0.92, 0.92), (0.7, 0.92)]),
        ],
        Mark::Requeued => {
            &[Line(&[(0.9, 0.8), (0.9, 0.35), (0.15, 0.35)]), Line(&[(0.4, 0.1), (0.12, 0.35), (0.4, 0.6)])]
        }
    }
}

const fn icon_parts(icon: Icon) -> &'static [Part] {
    use Part::{Closed, Dot, Fill, Line, Ring};
    match icon {
        Icon::Play => &[Fill(&[(0.2, 0.08), (0.9, 0.5), (0.2, 0.92)])],
        Icon::Pause => &[
            Fill(&[(0.2, 0.1), (0.38, 0.1), (0.38, 0.9), (0.2, 0.9)]),
            Fill(&[(0.62, 0.1), (0.8, 0.1), (0.8, 0.9), (0.62, 0.9)]),
        ],
        Icon::Step => &[
            Fill(&[(0.1, 0.12), (0.66, 0.5), (0.1, 0.88)]),
            Fill(&[(0.72, 0.12), (0.88, 0.12), (0.88, 0.88), (0.72, 0.88)]),
        ],
        Icon::Close => &[Line(&[(0.15, 0.15), (0.85, 0.85)]), Line(&[(0.85, 0.15), (0.15, 0.85)])],
        Icon::Ring => &[Ring(0.5, 0.35)],
        Icon::Info => &[Ring(0.5, 0.5), Dot(0.28, 0.07), Line(&[(0.5, 0.48), (0.5, 0.74)])],
        Icon::Dot => &[Dot(0.5, 0.39)],
        Icon::Lock => &[
            Closed(&[(0.14, 0.44), (0.86, 0.44), (0.86, 0.94), (0.14, 0.94)]),
            Line(&[(0.29, 0.44), (0.29, 0.2), (0.4, 0.07), (0.6, 0.07), (0.71, 0.2), (0.71, 0.44)]),
        ],
        Icon::Key => &[
            Ring(0.2, 0.2),
            Line(&[(0.42, 0.5), (1.0, 0.5), (1.0, 0.76)]),
            Line(&[(0.76, 0.5), (0.76, 0.7)]),
        ],
        Icon::NoData => &[
            Line(&[(0.0, 0.56), (0.15, 0.56), (0.3, 0.2), (0.5, 0.8), (0.6, 0.56)]),
            Line(&[(0.8, 0.56), (1.0, 0.56)]),
        ],
        Icon::Minus => &[Line(&[(0.1, 0.5), (0.9, 0.5)])],
        Icon::Plus => &[Line(&[(0.1, 0.5), (0.9, 0.5)]), Line(&[(0.5, 0.1), (0.5, 0.9)])],
        Icon::Down => &[Line(&[(0.15, 0.35), (0.5, 0.7), (0.85, 0.35)])],
        Icon::Crown => &[Closed(&[
            (0.04, 0.22),
            (0.3, 0.46),
            (0.5, 0.14),
            (0.7, 0.46),
            (0.96, 0.22),
            (0.85, 0.82),
            (0.15, 0.82),
        ])],
        Icon::Partition => &[
            Line(&[(-0.05, 0.5), (0.24, 0.5)]),
            Line(&[(0.76, 0.5), (1.05, 0.5)]),
            Line(&[(0.62, 0.05), (0.38, 0.95)]),
        ],
        Icon::Copy => &[
            Closed(&[(0.32, 0.32), (0.94, 0.32), (0.94, 0.94), (0.32, 0.94)]),
            Line(&[(0.06, 0.68), (0.06, 0.06), (0.68, 0.06)]),
        ],
        Icon::Check => &[Line(&[(0.08, 0.52), (0.38, 0.82), (0.92, 0.2)])],
        Icon::Again => &[
            Line(&[
                (0.11, 0.32),
                (0.23, 0.17),
                (0.4, 0.08),
                (0.59, 0.08),
                (0.76, 0.16),
                (0.88, 0.31),
                (0.93, 0.49),
                (0.89, 0.68),
                (0.78, 0.83),
                (0.61, 0.92),
                (0.42, 0.92),
                (0.24, 0.84),
                (0.12, 0.7),
            ]),
            Line(&[(0.07, 0.03), (0.07, 0.36), (0.4, 0.36)]),
        ],
        Icon::Expand => &[
            Line(&[(0.07, 0.36), (0.07, 0.07), (0.36, 0.07)]),
            Line(&[(0.07, 0.64), (0.07, 0.93), (0.36, 0.93)]),
            Line(&[(0.93, 0.36), (0.93, 0.07), (0.64, 0.07)]),
            Line(&[(0.93, 0.64), (0.93, 0.93), (0.64, 0.93)]),
        ],
        Icon::NewTab => &[
            Line(&[(0.38, 0.14), (0.07, 0.14), (0.07, 0.93), (0.86, 0.93), (0.86, 0.62)]),
            Line(&[(0.58, 0.05), (0.95, 0.05), (0.95, 0.42)]),
            Line(&[(0.95, 0.05), (0.45, 0.55)]),
        ],
    }
}

/// Paints a mark into a square.
pub(crate) fn paint_mark(painter: &Painter, rect: Rect, mark: Mark, colors: &UiColors) {
    Pen { painter, rect, stroke: Stroke::new(1.7, mark_color(mark, colors)) }.draw(mark_parts(mark));
}

/// Paints an icon into a square.
pub(crate) fn paint_icon(painter: &Painter, rect: Rect, icon: Icon, color: Color32) {
    Pen { painter, rect, stroke: Stroke::new(1.6, color) }.draw(icon_parts(icon));
}

/// A mark as inline SVG.
pub(crate) fn mark_icon(mark: Mark, colors: &UiColors) -> Element {
    svg(mark_parts(mark)).set("color", mark_color(mark, colors).to_hex())
}

impl Icon {
    /// The icon as inline SVG, in the color of the text.
    pub(crate) fn html(self) -> Element {
        svg(icon_parts(self))
    }
}

/// Every shape is a path, because exported pictures only draw those.
fn svg(parts: &[Part]) -> Element {
    let through = |points: &[(f32, f32)], end: &str| {
        let points = Vec::from_iter(points.iter().map(|(x, y)| format!("{:.1} {:.1}", 14.0 * x, 14.0 * y)));
        format!("M{}{end}", points.join(" "))
    };
    let circle = |x: f32, y: f32, radius: f32| {
        let r = 14.0 * radius;
        format!("M{} {}a{r} {r} 0 1 0 .01 0z", 14.0 * x, 14.0 * y - r)
    };
    icon(parts.iter().map(|part| match *part {
        Part::Line(points) => path(&through(points, "")),
        Part::Closed(points) => path(&through(points, "z")),
        Part::Fill(points) => text("path.solid", "").set("d", through(points, "z")),
        Part::Dot(y, radius) => text("path.solid", "").set("d", circle(0.5, y, radius)),
        Part::Ring(x, radius) => path(&circle(x, 0.5, radius)),
        Part::DashedFrame => path("M1 1h12v12H1z").set("stroke-dasharray", "3 2"),
    }))
}

/// Draws in a square from (0, 0) to (1, 1).
#[derive(Clone, Copy)]
struct Pen<'a> {
    painter: &'a Painter,
    rect: Rect,
    stroke: Stroke,
}

impl Pen<'_> {
    fn draw(&self, parts: &[Part]) {
        let &Pen { painter, rect, stroke: Stroke { color, .. } } = self;
        let thin = Stroke::new(1.2, color);
        for part in parts {
            match *part {
                Part::Line(points) => _ = painter.add(Shape::line(self.points(points), self.stroke)),
                Part::Closed(points) => _ = painter.add(Shape::closed_line(self.points(points), self.stroke)),
                Part::Fill(points) => self.fill(points),
                Part::Dot(y, radius) => {
                    _ = painter.circle_filled(self.at(0.5, y), radius * rect.width(), color);
                }
                Part::Ring(x, radius) => {
                    _ = painter.circle_stroke(self.at(x, 0.5), radius * rect.width(), thin);
                }
                Part::DashedFrame => {
                    let job = UiColors::of_context(painter.ctx()).account(TRAINING);
                    painter.rect_filled(rect.shrink(3.0), 0.0, job.gamma_multiply(0.5));
                    paint_dashed_rect(painter, rect.shrink(1.0), thin, 3.0, 2.0);
                }
            }
        }
    }

    fn at(&self, x: f32, y: f32) -> Pos2 {
        pos2(self.rect.left() + x * self.rect.width(), self.rect.top() + y * self.rect.height())
    }

    fn points(&self, points: &[(f32, f32)]) -> Vec<Pos2> {
        points.iter().map(|&(x, y)| self.at(x, y)).collect()
    }

    /// Fills a polygon as a triangle fan. Every vertex must be visible from the center.
    fn fill(&self, points: &[(f32, f32)]) {
        let points = self.points(points);
        let sum = points.iter().fold(Vec2::ZERO, |sum, point| sum + point.to_vec2());
        let middle = (sum / points.len().max(1) as f32).to_pos2();
        let mut mesh = egui::Mesh::default();
        mesh.colored_vertex(middle, self.stroke.color);
        for point in &points {
            mesh.colored_vertex(*point, self.stroke.color);
        }
        let count = points.len() as u32;
        for corner in 0..count {
            mesh.add_triangle(0, 1 + corner, 1 + (corner + 1) % count);
        }
        self.painter.add(mesh);
        // Meshes aren't antialiased, so draw a line over the edge.
        self.painter.add(Shape::closed_line(points, Stroke::new(1.0, self.stroke.color)));
    }
}
