//! The small Gantt chart: named rows against time, with bars on them.

use std::ops::Range;

use crate::{Axis, Canvas, Color, Dash, Label, Plot, Rect};

/// Rows that are thinner than this on average share one background.
const THINNEST_ROW: f64 = 3.0;

/// One row, which is usually a node.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// Its label, which may be empty.
    pub name: String,
    /// Its height relative to the other rows.
    pub weight: f64,
    /// Whether it is marked as failed.
    pub is_down: bool,
}

impl Row {
    /// A row of ordinary height.
    pub fn named(name: &str) -> Row {
        Row { name: name.to_owned(), weight: 1.0, is_down: false }
    }
}

/// Each row with the y values that it covers, and the axis of those values.
fn stack(rows: Vec<Row>) -> (Vec<(Range<f64>, Row)>, Axis) {
    let mut total = 0.0;
    let place = |row: Row| {
        let top = total;
        total += row.weight;
        (top..total, row)
    };
    let rows: Vec<_> = rows.into_iter().map(place).collect();
    let names = rows.iter().map(|(span, row)| (span.start, row.name.clone())).collect();
    (rows, Axis::linear(total, 0.0, names))
}

/// The rows and the time axis. Draw it first, and then a [`Bar`] for each job.
#[derive(Clone, Debug, PartialEq)]
pub struct Gantt {
    /// The chart's axes and area. Its y values run downward, from zero to the sum of the rows' weights.
    pub plot: Plot,
    rows: Vec<(Range<f64>, Row)>,
}

impl Gantt {
    /// Fits the rows into `bounds` from top to bottom, together with their names and the time axis.
    pub fn fit(canvas: &Canvas, bounds: Rect, time: Axis, rows: Vec<Row>) -> Gantt {
        let (rows, names) = stack(rows);
        Gantt { plot: Plot::fit(canvas, bounds, time, names), rows }
    }

    /// A chart whose rows fill `area`. Their names and the times are outside it, at this font size.
    pub fn new(area: Rect, time: Axis, rows: Vec<Row>, font: f64) -> Gantt {
        let (rows, names) = stack(rows);
        Gantt { plot: Plot::new(area, time, names).with_font(font), rows }
    }

    /// The y values that these rows cover.
    pub fn span(&self, rows: Range<usize>) -> Range<f64> {
        let rows = self.rows.get(rows).unwrap_or_default();
        rows.first().zip(rows.last()).map_or(0.0..0.0, |((first, _), (last, _))| first.start..last.end)
    }

    /// The place for a bar with these y values and times. It leaves a small gap to its neighbors.
    pub fn rect(&self, span: Range<f64>, time: Range<f64>) -> Rect {
        let plot = &self.plot;
        let rect = Rect::between(plot.x(time.start), plot.y(span.start), plot.x(time.end), plot.y(span.end));
        rect.inset((rect.width / 4.0).min(0.75), (rect.height / 8.0).min(1.0))
    }

    /// Draws the empty rows, as many of their names as fit, and the time axis.
    pub fn draw(&self, canvas: &mut Canvas) {
        let is_dense = self.plot.area.height < THINNEST_ROW * self.rows.len() as f64;
        if is_dense {
            canvas.rect("rows", self.plot.area, 2.0).fill(Color::Muted, 0.07).tag("idle");
        }
        for (index, (span, row)) in self.rows.iter().enumerate() {
            let (key, rect) = (format!("row{index}"), self.rect(span.clone(), f64::MIN..f64::MAX));
            if row.is_down {
                canvas.rect(&key, rect, 2.0).fill(Color::Failed, 0.18).tag("failed");
            } else if !is_dense {
                canvas.rect(&key, rect, 2.0).fill(Color::Muted, 0.07).tag("idle");
            }
            canvas
                .label(&key, self.plot.y_label(span.start.midpoint(span.end)).plain(&row.name, Color::Muted));
        }
        self.plot.draw_x_axis(canvas);
    }
}

/// How a bar is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BarStyle {
    /// Time that a job has used.
    Solid,
    /// Time that matters less, such as the rest of a time limit.
    Pale,
    /// Time that a job will or could use: pale, with an outline.
    Outlined,
    /// A reservation: outlined and lightly hatched.
    Reserved,
    /// Where a job would run: a dashed outline.
    Planned,
    /// Time that is lost or in the way.
    Hatched,
}

/// A job or a reservation in a Gantt chart.
#[derive(Clone, Debug, PartialEq)]
#[allow(missing_docs, reason = "the names say it")]
pub struct Bar {
    pub rect: Rect,
    pub color: Color,
    pub style: BarStyle,
    /// See [`Shape::tag`](crate::Shape::tag).
    pub tags: String,
}

impl Bar {
    /// A bar without tags.
    pub const fn new(rect: Rect, color: Color, style: BarStyle) -> Bar {
        Bar { rect, color, style, tags: String::new() }
    }

    /// Draws the bar, unless it has no width.
    pub fn draw(&self, canvas: &mut Canvas, key: &str) {
        let Bar { rect, color, style, ref tags } = *self;
        if rect.width <= 0.0 {
            return;
        }
        let radius = (rect.width.min(rect.height) / 4.0).min(3.0);
        let shape = canvas.rect(key, rect, radius).tag(tags);
        match style {
            BarStyle::Solid => shape.fill(color, 1.0),
            BarStyle::Pale | BarStyle::Hatched => shape.fill(color, 0.18),
            BarStyle::Outlined => shape.fill(color, 0.22).stroke(color, 1.5, 1.0),
            BarStyle::Reserved => shape.fill(Color::Surface, 0.8).stroke(color, 1.5, 1.0),
            BarStyle::Planned => shape.fill(Color::Surface, 0.7).stroke(color, 1.25, 1.0).dash(Dash::Dashed),
        };
        let (pitch, opacity) = match style {
            BarStyle::Reserved => (10.0, 0.22),
            BarStyle::Hatched => (6.0, 0.85),
            _ => return,
        };
        canvas
            .hatch(&format!("{key}.hatch"), rect.inset(0.5, 0.5), pitch)
            .stroke(color, 1.25, opacity)
            .tag(tags);
    }

    /// The color for text on the bar.
    pub fn ink(&self) -> Color {
        if self.style == BarStyle::Solid { self.color.contrasting() } else { self.color.readable() }
    }

    /// Writes the first of `texts` that fits inside the bar, and returns its bounds.
    pub fn label(&self, canvas: &mut Canvas, key: &str, texts: &[&str]) -> Option<Rect> {
        let (rect, center) = (self.rect, self.rect.center());
        let color = self.ink();
        texts.iter().find_map(|text| {
            let label = match self.style {
                BarStyle::Solid | BarStyle::Pale | BarStyle::Outlined => {
                    Label::start(rect.left + (rect.width / 8.0).min(8.0), center.y).bold(text, color)
                }
                _ => Label::middle(center.x, center.y).plain(text, color),
            };
            canvas
                .label(key, label.size(canvas.font).shrinking().within(rect.inset(1.0, -1.0)).tag(&self.tags))
        })
    }

    /// Writes the first title that fits inside the bar, with its second line below it if there is room.
    pub fn caption(&self, canvas: &mut Canvas, key: &str, choices: &[(&str, &str)]) {
        let (rect, size, color) = (self.rect, canvas.font, self.color.readable());
        let pitch = size + 5.0;
        let y = match rect.height / pitch {
            ..2.0 => rect.center().y,
            ..5.0 => rect.center().y - pitch / 2.0,
            _ => rect.top + rect.height * 0.3,
        };
        let line = |y: f64| {
            Label::middle(rect.center().x, y).size(size).shrinking().within(rect).halo().tag(&self.tags)
        };
        if let Some((_, second)) =
            choices.iter().find(|(title, _)| canvas.label(key, line(y).bold(title, color)).is_some())
        {
            canvas.label(&format!("{key}.more"), line(y + pitch).plain(second, color));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rows_are_as_tall_as_their_weights_and_a_bar_gets_the_text_that_fits() {
        let mut canvas = Canvas::new(Rect::new(0.0, 0.0, 410.0, 122.0), 1.0);
        let rows = [3.0, 1.0].map(|weight| Row { name: String::new(), weight, is_down: false });
        let gantt = Gantt::fit(&canvas, canvas.bounds, Axis::duration(0.0, 400.0), rows.into());
        let rect = gantt.rect(gantt.span(1..2), 100.0..150.0);
        assert_eq!(rect, Rect::new(110.0, 75.0, 50.0, 25.0).inset(0.75, 1.0));
        Bar::new(rect, Color::Running, BarStyle::Solid).label(
            &mut canvas,
            "job",
            &["Job 7 has ended", "Job 7", "7"],
        );
        let labels: Vec<_> = canvas.finish().iter().filter_map(|shape| Some(shape.label()?.0)).collect();
        assert_eq!(labels, ["Job 7"]);
    }
}
