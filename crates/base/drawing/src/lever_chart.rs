//! How much each of several settings changes a duration: a bar for all workloads, and a dot for each one.
//!
//! The axis shows ratios, so halving a duration makes as long a bar as doubling it.

use crate::change_list::{change_color, outline_selection};
use crate::{Axis, Canvas, Color, Label, Plot, Point, Rect, point};

const TEXT: f64 = 14.0;
/// From this width on, the groups have a column of their own.
const WIDE: f64 = 860.0;
/// The height of a row that only just holds its text.
const LOWEST_ROW: f64 = 17.0;
/// The ratios that may get a tick, along with their inverses. The first ones take precedence.
const TICKS: [f64; 7] = [2.0, 4.0, 10.0, 100.0, 1.5, 1.25, 1.1];
/// The least distance between two ticks.
const TICK_GAP: f64 = 56.0;

/// One change to a setting. Its effects are fractions, so -0.5 means half as long.
#[derive(Clone, Debug, Default)]
pub struct LeverRow {
    /// The kind of setting. Rows of one group must be adjacent.
    pub group: String,
    /// The change, worded so that it is clear without its group.
    pub name: String,
    /// The effect on all workloads together, if it is known.
    pub effect: Option<f64>,
    /// The effect on each workload that has one.
    pub workloads: Vec<Option<f64>>,
    /// Whether the effect is larger than chance. Otherwise, the row is gray.
    pub is_clear: bool,
    /// A few words for the last column, such as how many workloads agree. A narrow chart leaves them out.
    pub note: String,
}

/// A ranking of settings by their effect.
#[derive(Clone, Debug)]
pub struct LeverChart {
    /// What the effects are on. It may be empty.
    pub title: String,
    /// The heading of the rows' notes.
    pub notes_title: String,
    /// The rows, from the top.
    pub rows: Vec<LeverRow>,
    /// The row that is outlined.
    pub selected: Option<usize>,
    /// The color of a shorter duration. A figure needs one of [`Color::IN_FIGURES`].
    pub better: Color,
}

/// A fraction as a whole percentage with its sign.
pub fn signed_percent(fraction: f64) -> String {
    match libm::round(100.0 * fraction) as i64 {
        0 => "0%".to_owned(),
        percent @ 1.. => format!("+{percent}%"),
        percent => format!("\u{2212}{}%", percent.unsigned_abs()),
    }
}

/// An effect's place on the axis. One that leaves no duration at all would be infinitely far away.
fn log_ratio(effect: f64) -> f64 {
    libm::log((1.0 + effect).max(0.01))
}

impl LeverChart {
    /// Fills `room`, and returns the bounds of each row. A narrow chart names the groups only if it is high enough.
    pub fn draw(&self, canvas: &mut Canvas, mut room: Rect) -> Vec<Rect> {
        let count = self.rows.len() as f64;
        let spare = room.height - LOWEST_ROW * count;
        let header = room.take_top(if spare >= 80.0 { 28.0 } else { spare.clamp(0.0, 20.0) }).inset(8.0, 0.0);
        let footer = room.take_bottom(if spare >= 40.0 { 20.0 } else { 0.0 });
        let starts_group = |index: usize| index == 0 || self.rows[index - 1].group != self.rows[index].group;
        let groups = (0..self.rows.len()).filter(|index| starts_group(*index)).count() as f64;
        let is_wide = room.width >= WIDE;
        let has_headings = !is_wide && room.height >= 26.0 * (count + groups);
        let pitch = room.height / if has_headings { count + groups } else { count.max(1.0) };
        let size = if room.width >= 520.0 && pitch >= 22.0 { 15.0 } else { TEXT };

        let mut area = room.inset(8.0, 0.0);
        let group_x = area.take_left(if is_wide { 146.0 } else { 0.0 }).left;
        let widest = self.rows.iter().map(|row| canvas.text_width(&row.name, size, true)).fold(0.0, f64::max);
        let name_x = area.take_left(widest + if is_wide { 32.0 } else { 10.0 }).left;
        let has_notes = self.rows.iter().any(|row| !row.note.is_empty());
        let notes = area.take_right(if has_notes && area.width >= 380.0 { 136.0 } else { 0.0 });
        let effect_x = area.take_right(if is_wide { 84.0 } else { 62.0 }).right();
        let (plot, ends) = self.draw_axis(canvas, area, footer);
        self.draw_header(canvas, header, plot.x(0.0), notes);

        let mut bounds = Vec::new();
        for (index, row) in self.rows.iter().enumerate() {
            let key = |part: &str| format!("lever{index}.{part}");
            if starts_group(index) && index > 0 && !has_headings {
                let ends = [group_x, notes.right()].map(|x| point(x, room.top));
                canvas.line(&key("divider"), &ends).stroke(Color::Muted, 1.0, 0.22);
            }
            if starts_group(index) && (is_wide || has_headings) {
                let label = Label::start(group_x, room.top + pitch / 2.0).size(size + 1.0);
                canvas.label(&key("group"), label.bold(&row.group, Color::Ink));
                room.take_top(if has_headings { pitch } else { 0.0 });
            }
            let (rect, is_selected) = (room.take_top(pitch), self.selected == Some(index));
            let y = rect.center().y;
            if is_selected {
                outline_selection(canvas, rect);
            }
            let write = if is_selected { Label::bold } else { Label::plain };
            canvas.label(&key("name"), write(Label::start(name_x, y).size(size), &row.name, Color::Ink));
            if let Some(effect) = row.effect {
                let color = self.color(row, effect);
                let bar = Rect::between(
                    plot.x(log_ratio(effect).min(0.0)),
                    rect.top + 3.0,
                    plot.x(log_ratio(effect).max(0.0)),
                    rect.bottom() - 3.0,
                );
                canvas.rect(&key("bar"), bar.limit_height(22.0), 2.0).fill(color, 0.24);
                let label = Label::end(effect_x, y).size(if is_wide && pitch >= 22.0 { 18.0 } else { size });
                canvas.label(&key("effect"), label.bold(&signed_percent(effect), color));
            }
            let note = Label::end(notes.right(), y).size(size).within(notes);
            canvas.label(&key("note"), note.plain(&row.note, Color::Muted));
            self.draw_dots(canvas, index, rect, &plot, ends);
            bounds.push(rect);
        }
        bounds
    }

    fn color(&self, row: &LeverRow, effect: f64) -> Color {
        if row.is_clear { change_color(effect, self.better) } else { Color::Muted }
    }

    /// Returns the plot and the ends of its axis. One extreme workload isn't allowed to squeeze all the bars.
    fn draw_axis(&self, canvas: &mut Canvas, area: Rect, footer: Rect) -> (Plot, [f64; 2]) {
        let effects = self.rows.iter().filter_map(|row| row.effect);
        let all = self.rows.iter().flat_map(|row| &row.workloads).flatten().copied().chain(effects.clone());
        let (low, high) = all
            .map(log_ratio)
            .fold((-0.1_f64, 0.1_f64), |(low, high), value| (low.min(value), high.max(value)));
        let reach = 1.5 * effects.map(|effect| log_ratio(effect).abs()).fold(0.7, f64::max);
        let (low, high) = (low.max(-reach), high.min(reach));
        // Each direction needs room for its heading.
        let (low, high) = (low.min(-0.4 * high), high.max(-0.4 * low));
        let least = (high - low) * TICK_GAP / area.width.max(TICK_GAP);
        let mut ticks = vec![(0.0, String::new())];
        for ratio in TICKS.into_iter().flat_map(|ratio| [1.0 / ratio, ratio]) {
            let value = libm::log(ratio);
            if (low..=high).contains(&value) && ticks.iter().all(|(other, _)| (other - value).abs() >= least)
            {
                ticks.insert(
                    ticks.partition_point(|(other, _)| *other < value),
                    (value, signed_percent(ratio - 1.0)),
                );
            }
        }
        ticks.retain(|(_, text)| !text.is_empty());
        let axis = Axis::linear(low, high, ticks);
        let plot = Plot::new(area, axis.clone(), Axis::linear(0.0, 1.0, Vec::new()));
        let label = |value, text: &str| {
            Label::middle(plot.x(value), footer.center().y + 2.0)
                .size(TEXT)
                .within(footer)
                .plain(text, Color::Muted)
        };
        plot.rule(canvas, "zero", 0.0).stroke(Color::Muted, 1.0, 0.7);
        canvas.label("zero", label(0.0, if area.width >= 300.0 { "No change" } else { "0%" }));
        for (index, (value, text)) in axis.ticks.iter().enumerate() {
            plot.rule(canvas, &format!("tick{index}"), *value).stroke(Color::Muted, 1.0, 0.13);
            canvas.label(&format!("tick{index}"), label(*value, text));
        }
        (plot, [low, high])
    }

    fn draw_header(&self, canvas: &mut Canvas, header: Rect, zero: f64, notes: Rect) {
        let (y, is_roomy) = (header.center().y - 1.0, header.height > 20.0 && header.width >= 520.0);
        let title = Label::start(header.left, y).size(if is_roomy { 17.0 } else { TEXT }).within(header);
        canvas.label("title", title.bold(&self.title, Color::Ink));
        for (text, direction) in [("Shorter", -1.0), ("Longer", 1.0)] {
            let (x, color) = (zero + 8.0 * direction, change_color(direction, self.better));
            let label = if direction < 0.0 { Label::end(x, y) } else { Label::start(x, y) };
            let Some(bounds) = canvas.label(text, label.size(TEXT).within(header).plain(text, color)) else {
                continue;
            };
            let [from, to] = [5.0, 18.0].map(|gap| point(x + direction * (bounds.width + gap), y));
            let tip = Rect::around(to, 4.0);
            if header.contains(&tip) && canvas.is_free(&tip) {
                canvas.arrow(text, from, to, color);
            }
        }
        if notes.width > 0.0 {
            canvas.label(
                "notes",
                Label::end(notes.right(), y).size(TEXT).within(header).plain(&self.notes_title, Color::Muted),
            );
        }
    }

    /// Dots that would overlap move up or down. One beyond an end of the axis becomes a triangle there.
    fn draw_dots(&self, canvas: &mut Canvas, index: usize, rect: Rect, plot: &Plot, [low, high]: [f64; 2]) {
        let row = &self.rows[index];
        let radius = (rect.height / 7.5).clamp(2.2, if plot.area.width >= 200.0 { 3.5 } else { 2.5 });
        let mut placed: Vec<Point> = Vec::new();
        for (workload, effect) in row.workloads.iter().enumerate() {
            let &Some(effect) = effect else { continue };
            let value = log_ratio(effect);
            let places =
                [0.0, -2.0, 2.0].map(|offset| point(plot.x(value), rect.center().y + offset * radius));
            let is_free = |at: &Point| {
                placed.iter().all(|other| libm::hypot(other.x - at.x, other.y - at.y) >= 1.8 * radius)
            };
            let at = places.into_iter().find(is_free).unwrap_or(places[0]);
            placed.push(at);
            let key = format!("lever{index}.{workload}");
            let shape = if value < low || value > high {
                let corners = [(-1.0, -1.2), (1.5, 0.0), (-1.0, 1.2)];
                canvas.line(
                    &format!("{key}.beyond"),
                    &corners.map(|(x, y)| point(at.x + x * radius * value.signum(), at.y + y * radius)),
                )
            } else {
                canvas.circle(&key, at, radius)
            };
            shape.fill(self.color(row, effect), if row.is_clear { 1.0 } else { 0.65 });
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::svg;

    #[test]
    fn halving_a_duration_is_as_long_a_bar_as_doubling_it() {
        let rows = [-0.75, -0.5, 1.0].map(|effect| LeverRow { effect: Some(effect), ..LeverRow::default() });
        let chart = LeverChart {
            title: String::new(),
            notes_title: String::new(),
            rows: rows.into(),
            selected: None,
            better: Color::Good,
        };
        let mut canvas = svg::canvas(600.0, 300.0);
        let room = canvas.bounds;
        chart.draw(&mut canvas, room);
        let bars = canvas.finish().into_iter().filter(|shape| shape.key.contains(".bar"));
        let widths = Vec::from_iter(bars.map(|shape| match shape.geometry {
            crate::Geometry::Rect(rect, _) => rect.width,
            _ => 0.0,
        }));
        assert!(widths[1] > 100.0 && (widths[1] - widths[2]).abs() < 1.0, "{widths:?}");
        assert!((widths[0] - 2.0 * widths[2]).abs() < 1.0, "{widths:?}");
    }

    #[test]
    fn every_row_keeps_its_name_and_effect_and_only_a_clear_one_is_colored() {
        let row = |(name, effect, is_clear): (&str, f64, bool)| LeverRow {
            name: name.to_owned(),
            effect: Some(effect),
            workloads: vec![Some(effect), None, Some(90.0)],
            is_clear,
            ..LeverRow::default()
        };
        let rows = [
            ("Turn backfill on", -0.76, true),
            ("Favor older jobs", 0.02, false),
            ("Favor large jobs", 0.33, true),
        ];
        let chart = LeverChart {
            title: String::new(),
            notes_title: String::new(),
            rows: rows.map(row).into(),
            selected: Some(0),
            better: Color::Backfilled,
        };
        for (width, height) in [(1_100.0, 140.0), (600.0, 300.0), (290.0, 54.0)] {
            let mut canvas = svg::canvas(width, height);
            let room = canvas.bounds;
            assert!(chart.draw(&mut canvas, room).iter().all(|row| room.contains(row)));
            let shapes = canvas.finish();
            let parts = |part| shapes.iter().filter(move |shape| shape.key.contains(part));
            let effects: Vec<_> = parts(".effect").filter_map(|shape| Some(shape.label()?.0)).collect();
            assert_eq!(effects, ["\u{2212}76%", "+2%", "+33%"]);
            let bars: Vec<_> = parts(".bar").filter_map(|shape| Some(shape.fill?.0)).collect();
            assert_eq!(bars, [Color::Backfilled, Color::Muted, Color::Failed]);
            assert_eq!([".name", ".beyond"].map(|part| parts(part).count()), [3, 3]);
        }
    }
}
