//! Two durations for each workload, joined by a line whose color says which one is shorter.

use crate::change_list::change_color;
use crate::{Axis, Canvas, Color, Label, Plot, Point, Rect, point};

const TEXT: f64 = 14.0;

/// One column for each workload. A ring marks the first side, and a dot marks the second.
#[derive(Clone, Debug)]
pub struct PairedChart {
    /// The finding.
    pub title: String,
    /// What the durations measure, such as "Mean wait".
    pub metric: String,
    /// Each workload's name, and its durations in seconds once they are known.
    pub pairs: Vec<(String, Option<[f64; 2]>)>,
    /// The color of a pair whose second side is shorter. A figure needs one of [`Color::IN_FIGURES`].
    /// It is `None` if the sides can't be compared, and all pairs are then gray.
    pub better: Option<Color>,
}

/// Draws a ring for side 0, or a dot for side 1.
pub fn side_marker(canvas: &mut Canvas, key: &str, at: Point, radius: f64, side: usize) {
    let circle =
        canvas.circle(&format!("{key}.{side}"), at, if side == 0 { radius - 0.3 } else { radius + 0.5 });
    if side == 0 {
        circle.fill(Color::Surface, 1.0).stroke(Color::Muted, 2.0, 1.0);
    } else {
        circle.fill(Color::Ink, 1.0);
    }
}

impl PairedChart {
    /// Fills `room`.
    pub fn draw(&self, canvas: &mut Canvas, mut room: Rect) {
        let longest = self.pairs.iter().filter_map(|(_, secs)| *secs).flatten().fold(0.0, f64::max);
        let (unit, symbol) = match longest {
            180_000.0.. => (3_600.0, "h"),
            120.0.. => (60.0, "min"),
            _ => (1.0, "s"),
        };
        let is_roomy = room.height >= 120.0;
        self.draw_title(canvas, room.take_top(if is_roomy { 26.0 } else { 20.0 }), symbol);
        room.take_top(if is_roomy { 6.0 } else { 2.0 });

        let middle = round_up(longest / unit / 2.0);
        let margin = canvas.text_width(&format!("{:.0}", 2.0 * middle), TEXT, false).max(24.0);
        room.take_left(margin + 8.0);
        let has_names = room.height >= 80.0;
        let bottom = room.bottom() - if has_names { 26.0 } else { 9.0 };
        let area = Rect::between(room.left, room.top + 9.0, room.right(), bottom);
        let [x, y] = [1.0, 2.0 * middle * unit].map(|end| Axis::linear(0.0, end, Vec::new()));
        let plot = Plot::new(area, x, y);
        for (index, value) in [2.0 * middle, 0.0, middle].into_iter().enumerate() {
            let (key, y) = (format!("tick{index}"), plot.y(value * unit));
            canvas.line(&key, &[point(area.left, y), point(area.right(), y)]).stroke(Color::Muted, 1.0, 0.22);
            if longest > 0.0 {
                canvas.label(
                    &key,
                    Label::end(area.left - 8.0, y).size(TEXT).plain(&format!("{value:.0}"), Color::Muted),
                );
            }
        }

        let mut rest = room.inset(if has_names { 10.0 } else { 0.0 }, 0.0);
        let pitch = rest.width / self.pairs.len().max(1) as f64;
        let columns: Vec<Rect> = self.pairs.iter().map(|_| rest.take_left(pitch)).collect();
        let name_at =
            |column: &Rect| Label::middle(column.center().x, room.bottom() - 12.0).size(TEXT).nudged();
        for (index, ((name, secs), column)) in self.pairs.iter().zip(&columns).enumerate() {
            let key = format!("pair{index}");
            if has_names {
                canvas.label(&key, name_at(column).plain(name, Color::Muted));
            }
            let Some(secs) = secs else { continue };
            let ends = secs.map(|secs| point(column.center().x, plot.y(secs)));
            let color = self.better.map_or(Color::Muted, |better| change_color(secs[1] - secs[0], better));
            canvas.line(&key, &ends).stroke(color, 2.5, 1.0);
            for (side, at) in ends.into_iter().enumerate() {
                side_marker(canvas, &key, at, if is_roomy && pitch >= 32.0 { 4.5 } else { 3.5 }, side);
            }
        }
    }

    fn draw_title(&self, canvas: &mut Canvas, row: Rect, unit: &str) {
        let (y, width) = (row.center().y, row.width - 32.0);
        let fits =
            |size: &f64| *size + 5.0 <= row.height && canvas.text_width(&self.title, *size, true) <= width;
        let size = [17.0, 15.0].into_iter().find(fits).unwrap_or(TEXT);
        let title = canvas.shortened(&self.title, size, true, width);
        canvas.label("title", Label::start(row.left, y).size(size).bold(&title, Color::Ink));
        let label = |text: &str| Label::end(row.right(), y).size(TEXT).plain(text, Color::Muted);
        canvas.first_label("unit", vec![label(&format!("{}, {unit}", self.metric)), label(unit)]);
    }
}

/// A round whole number that is at least `value`, and not much more.
fn round_up(value: f64) -> f64 {
    let magnitude = libm::pow(10.0, libm::floor(libm::log10(value.max(1.0))));
    let steps =
        [1.0, 1.2, 1.5, 2.0, 2.5, 3.0, 4.0, 5.0, 6.0, 8.0, 10.0].map(|step| libm::round(step * magnitude));
    steps.into_iter().find(|step| *step >= value).unwrap_or(1.0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::svg;

    #[test]
    fn a_worse_pair_has_the_color_of_a_failure_and_an_unknown_one_keeps_its_column() {
        let pairs = [Some([14_000.0, 600.0]), Some([600.0, 900.0]), None].map(|secs| (String::new(), secs));
        let chart = PairedChart {
            title: String::new(),
            metric: "Mean wait".to_owned(),
            pairs: pairs.into(),
            better: Some(Color::Good),
        };
        let mut canvas = svg::canvas(500.0, 150.0);
        let room = canvas.bounds;
        chart.draw(&mut canvas, room);
        let shapes = canvas.finish();
        let color = |key| Some(shapes.iter().find(|shape| shape.key == key)?.stroke?.0);
        assert_eq!(["pair0", "pair1", "pair2"].map(color), [Some(Color::Good), Some(Color::Failed), None]);
        let labels: Vec<_> = shapes.iter().filter_map(|shape| Some(shape.label()?.0)).collect();
        assert_eq!(labels, ["Mean wait, min", "240", "0", "120"]);
    }
}
