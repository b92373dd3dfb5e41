//! What the diagrams draw with: text that fits its room, legends, and a few shapes.

use std::f32::consts::TAU;

use egui::{Align, Align2, Color32, Painter, Pos2, Rangef, Rect, Shape, Stroke, StrokeKind, Ui, Vec2, vec2};
use switchyard_actions::mark::Mark;
use switchyard_drawing::{Canvas, Color, Dash, Line};

use crate::control::{SMALLEST_TEXT, take_left, text_width, wrapped};
use crate::drawing;
use crate::marks::paint_mark;
use crate::ui_colours::UiColours;
use crate::widgets::{medium_font, paint_dashed_rect, paint_hatch};

/// Paints the first of `texts` that fits into `room`, as large as fits up to `size`, and returns where.
pub(super) fn label(
    painter: &Painter,
    room: Rect,
    align: Align2,
    texts: &[&str],
    size: f32,
    color: Color32,
) -> Option<Rect> {
    for text in texts {
        for size in [size, SMALLEST_TEXT] {
            let galley = painter.layout_no_wrap((*text).to_owned(), medium_font(size), color);
            // A line of text is higher than its letters.
            if galley.size().x <= room.width() && size <= room.height() {
                let place = align.align_size_within_rect(galley.size(), room);
                painter.galley(place.min.round(), galley, color);
                return Some(place);
            }
        }
    }
    None
}

/// How an area is drawn, and its sample in a legend.
#[derive(Clone, Copy, Debug)]
pub(super) enum Style {
    Solid(Color32),
    Hatched(Color32),
    Dashed(Color32),
    Mark(Mark),
}

pub(super) struct Pen<'a> {
    pub ui: &'a Ui,
    pub painter: &'a Painter,
    pub colors: &'static UiColours,
    pub is_wide: bool,
    /// The size of ordinary text.
    pub size: f32,
}

/// The color of a chart's line or bar with this index.
pub(super) const fn series(index: usize) -> Color {
    [Color::Baseline, Color::Warning, Color::Failed][index % 3]
}

/// The first line of a chart is solid, the second dashed and the third dotted, so that color isn't the only difference.
pub(super) fn series_line(index: usize, name: &str, points: Vec<(f64, f64)>) -> Line {
    Line {
        dash: [Dash::Solid, Dash::Dashed, Dash::Dotted][index.min(2)],
        width: 2.75,
        ..Line::new(name, series(index), points)
    }
}

/// The middle part of `rect` that is at most this high.
pub(super) fn at_most(rect: Rect, height: f32) -> Rect {
    Rect::from_center_size(rect.center(), vec2(rect.width(), rect.height().min(height)))
}

impl<'a> Pen<'a> {
    pub(super) fn new(ui: &'a Ui, rect: Rect) -> Self {
        let is_wide = rect.width() >= 560.0;
        let size = if is_wide && rect.height() >= 260.0 { 16.0 } else { 13.0 };
        Pen { ui, painter: ui.painter(), colors: UiColours::of(ui), is_wide, size }
    }

    /// The height of a line of ordinary text.
    pub(super) fn line(&self) -> f32 {
        self.size + 6.0
    }

    pub(super) fn text(&self, room: Rect, align: Align2, text: &str, color: Color32) -> Option<Rect> {
        label(self.painter, room, align, &[text], self.size, color)
    }

    /// Smaller, secondary text.
    pub(super) fn note(&self, room: Rect, align: Align2, text: &str) -> Option<Rect> {
        label(self.painter, room, align, &[text], (self.size - 2.0).max(SMALLEST_TEXT), self.colors.muted)
    }

    /// Text that wraps, in a smaller size if necessary.
    pub(super) fn paragraph(&self, room: Rect, align: Align2, text: &str, color: Color32) {
        let lay_out =
            |size| wrapped(self.ui, text, medium_font(size), color, room.size() + vec2(0.0, 2.0), align.x());
        let galley = Some(lay_out(self.size))
            .filter(|galley| !galley.elided && galley.size().y <= room.height() + 2.0);
        let galley = galley.unwrap_or_else(|| lay_out(SMALLEST_TEXT));
        if room.height() >= SMALLEST_TEXT {
            let place = align.align_size_within_rect(galley.size(), room);
            self.painter.galley(Align2([align.x(), Align::Min]).pos_in_rect(&place).round(), galley, color);
        }
    }

    /// A canvas over `rect`, with larger text if there is room for it.
    pub(super) fn canvas(&self, rect: Rect) -> Canvas {
        let mut canvas = drawing::canvas(self.ui, rect);
        canvas.font = f64::from(self.size - 1.0);
        canvas
    }

    pub(super) fn fill(&self, rect: Rect, style: Style) {
        let radius = (rect.size().min_elem() / 5.0).min(4.0);
        match style {
            Style::Solid(color) => _ = self.painter.rect_filled(rect, radius, color),
            Style::Hatched(color) => {
                self.painter.rect_filled(rect, 0.0, self.colors.backdrop.lerp_to_gamma(color, 0.35));
                paint_hatch(self.painter, rect, Stroke::new(1.5, color));
            }
            Style::Dashed(color) => {
                paint_dashed_rect(self.painter, rect.shrink(0.5), Stroke::new(1.2, color), 4.0, 3.0);
            }
            Style::Mark(mark) => {
                let square = Rect::from_center_size(rect.center(), Vec2::splat(rect.size().min_elem()));
                paint_mark(self.painter, square, mark, self.colors);
            }
        }
    }

    /// A box with a tinted inside.
    pub(super) fn frame(&self, rect: Rect, color: Color32, tint: f32) {
        let fill = self.colors.backdrop.lerp_to_gamma(color, tint);
        self.painter.rect(
            rect,
            (rect.size().min_elem() / 5.0).min(7.0),
            fill,
            Stroke::new(1.5, color),
            StrokeKind::Inside,
        );
    }

    pub(super) fn arrow(&self, from: Pos2, to: Pos2, color: Color32) {
        let way = (to - from).normalized();
        self.painter.line_segment([from, to - 5.0 * way], Stroke::new(2.0, color));
        let head = vec![to, to - 8.0 * way + 4.5 * way.rot90(), to - 8.0 * way - 4.5 * way.rot90()];
        self.painter.add(Shape::convex_polygon(head, color, Stroke::NONE));
    }

    /// A ring that runs clockwise from the top, for this fraction of a turn.
    pub(super) fn ring(&self, center: Pos2, radius: f32, fraction: f32, stroke: Stroke) {
        self.painter.circle_stroke(center, radius, Stroke::new(stroke.width, self.colors.line));
        let point =
            |step: u8| center + radius * Vec2::angled(TAU * (fraction * f32::from(step) / 48.0 - 0.25));
        if fraction > 0.002 {
            self.painter.line((0..=48).map(point).collect(), stroke);
        }
    }

    /// The wall of a network partition.
    pub(super) fn wall(&self, x: f32, y: Rangef) {
        self.fill(Rect::from_x_y_ranges(x - 4.0..=x + 4.0, y), Style::Hatched(self.colors.bad));
    }

    /// Samples with their names, from the top left of `room`. Returns the height that they take, in up to three lines.
    pub(super) fn legend(&self, room: Rect, items: &[(Style, String)]) -> f32 {
        let (font, sample) =
            (medium_font((self.size - 1.0).max(SMALLEST_TEXT)), if self.is_wide { 20.0 } else { 14.0 });
        let mut row = room.with_max_y(room.top() + self.line());
        for (style, name) in items {
            let width = sample + 5.0 + text_width(self.ui, name, font.clone());
            if width > row.width() && row.left() > room.left() {
                row = Rect::from_x_y_ranges(room.x_range(), row.bottom()..=row.bottom() + self.line());
            }
            if row.bottom() > room.bottom() + 1.0 {
                return room.height();
            }
            let mut cell = take_left(&mut row, width + if self.is_wide { 22.0 } else { 9.0 });
            self.fill(at_most(take_left(&mut cell, sample), 12.0), *style);
            label(
                self.painter,
                cell.with_min_x(cell.left() + 5.0),
                Align2::LEFT_CENTER,
                &[name],
                font.size,
                self.colors.text,
            );
        }
        row.bottom() - room.top()
    }
}
