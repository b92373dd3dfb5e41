//! The table and its Gantt chart as one picture for a slide. Hidden answers stay hidden, so it can also be the question.

use std::ops::Range;

use switchyard_actions::words::counted;
use switchyard_drawing::{Canvas, Color, Label, Rect, point};
use switchyard_exercises::job_table::color;

use super::TableView;
use crate::scenes::{StripChart, StripPlaces};

/// A longer table is split into two halves, side by side.
const MOST_ROWS: usize = 10;

#[derive(Debug)]
pub(super) struct Slide(pub TableView);

impl Slide {
    /// `line` is the place of the headings, below which the rows follow.
    fn draw_rows(&self, canvas: &mut Canvas, jobs: Range<usize>, line: Rect) {
        let table = &self.0.solved.table;
        let columns = table.columns();
        let pitch = (line.width - 60.0) / (columns.len() + 3) as f64;
        let x = |column: usize| line.left + 40.0 + pitch * (column + 1) as f64;
        let size = (0.65 * line.height).min(24.0);
        for (index, title) in
            columns.iter().map(|column| column.title()).chain(["Wait", "Turnaround", "Response"]).enumerate()
        {
            canvas.label(
                "heading",
                Label::end(x(index), line.center().y).size(size.min(pitch / 6.5)).plain(title, Color::Muted),
            );
        }
        for (job, place) in jobs.zip(1..) {
            let (y, fill) = (line.center().y + line.height * f64::from(place), Color::Account(color(job)));
            let (name, chip) =
                (table.names.short(job), Rect::around(point(line.left + 20.0, y), 0.42 * line.height));
            let spare = chip.width - canvas.text_width(&name, size, true) - 4.0;
            canvas.rect("job", chip.inset(spare.min(0.0) / 2.0, 0.0), 4.0).fill(fill, 1.0);
            canvas
                .label("job", Label::middle(line.left + 20.0, y).size(size).bold(&name, fill.contrasting()));
            for (index, column) in columns.iter().enumerate() {
                canvas.label(
                    "cell",
                    Label::end(x(index), y).size(size).plain(&table.rows[job].get(*column), Color::Ink),
                );
            }
            for (answer, index) in self.0.answers(Some(job)).iter().zip(columns.len()..) {
                canvas.label("answer", Label::end(x(index), y).size(size).bold(answer, Color::Ink));
            }
        }
    }
}

impl StripChart for Slide {
    fn draw(&self, canvas: &mut Canvas) -> StripPlaces {
        let (room, table, [wait, turnaround, _]) =
            (canvas.bounds, &self.0.solved.table, self.0.answers(None));
        let title = format!("{} on {}", table.rule.title(), counted(table.nodes.into(), "node"));
        canvas.title(point(room.left, room.top + 18.0), 30.0, &title);
        let means = format!("Mean wait: {wait} min. Mean turnaround: {turnaround} min.");
        canvas.label("means", Label::end(room.right(), room.top + 20.0).size(22.0).bold(&means, Color::Ink));
        canvas.label(
            "rule",
            Label::start(room.left, room.top + 56.0)
                .size(20.0)
                .shrinking()
                .plain(&table.explanation(), Color::Muted),
        );
        let (count, height) = (table.rows.len(), (90.0 + 44.0 * f64::from(table.nodes)).clamp(170.0, 290.0));
        let (rows, width) = if count > MOST_ROWS {
            (count.div_ceil(2), room.width / 2.0)
        } else {
            (count, room.width * 0.75)
        };
        let pitch = ((room.height - height - 104.0) / (rows + 1) as f64).min(50.0);
        for first in (0..count).step_by(rows) {
            let left = room.center().x + width * ((first / rows) as f64 - count.div_ceil(rows) as f64 / 2.0);
            self.draw_rows(
                canvas,
                first..count.min(first + rows),
                Rect::new(left, room.top + 84.0, width, pitch),
            );
        }
        let chart = Rect { top: room.bottom() - height, height, ..room };
        StripPlaces { plot: self.0.draw_gantt(canvas, chart, false), ..StripPlaces::default() }
    }

    fn description(&self) -> String {
        self.0.description()
    }
}
