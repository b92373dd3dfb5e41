//! The Gantt chart of Jobs by hand, with a row for each node.

use std::ops::Range;

use switchyard_drawing::{Axis, Bar, BarStyle, Canvas, Color, Gantt, Label, Rect, Row, point};
use switchyard_exercises::job_table::{Minutes, Turn, color};

use super::{Solved, TableView};
use crate::scenes::{StripChart, StripPlaces};

/// The place of a bar on adjacent `nodes`. As in the rack, the first node is at the bottom.
fn cell(gantt: &Gantt, rows: usize, during: Range<Minutes>, nodes: &[u32]) -> Rect {
    let end = rows - nodes[0] as usize;
    gantt.rect(gantt.span(end - nodes.len()..end), during.start.0.into()..during.end.0.into())
}

impl TableView {
    /// The time between ticks, and the end of the axis.
    pub(super) fn axis(&self) -> (Minutes, Minutes) {
        let end = self.solved.schedule.end().0;
        let mut steps = (0..7).flat_map(|power| [1, 2, 5].map(|digit| digit * 10_u32.pow(power)));
        let step = steps.find(|step| end < 16 * step).unwrap_or(end);
        (Minutes(step), Minutes((end / step + 1) * step))
    }

    fn visible_turns(&self) -> impl Iterator<Item = &Turn> {
        self.solved.schedule.turns.iter().filter(|turn| self.reveals(turn.start))
    }

    /// Without `has_clock`, there is no line for the present, and the future isn't paler than the past.
    pub(super) fn draw_gantt(&self, canvas: &mut Canvas, room: Rect, has_clock: bool) -> Rect {
        let (size, names) = (canvas.font, &self.solved.node_names);
        let left = room.left + size * if canvas.is_narrow() { 2.4 } else { 4.2 };
        let plot =
            Rect::between(left, room.top + size + 13.0, room.right() - size, room.bottom() - size - 9.0);
        let end = self.axis().1;
        let rows = names.iter().rev().map(|name| Row::named(name)).collect();
        let gantt = Gantt::new(plot, Axis::linear(0.0, end.0.into(), Vec::new()), rows, size);
        gantt.draw(canvas);
        self.draw_times(canvas, &gantt);
        self.draw_arrivals(canvas, &gantt);
        let above = room.top + size / 2.0 + 1.0;
        canvas.label(
            "arrival",
            Label::start(room.left, above)
                .size(size)
                .plain("Arrival", Color::Muted)
                .within(Rect { width: left - room.left, ..room }),
        );
        for turn in self.visible_turns() {
            for nodes in turn.nodes.chunk_by(|node, next| node + 1 == *next) {
                self.draw_limit(canvas, &gantt, turn, nodes);
                self.draw_turn(canvas, &gantt, turn, nodes, has_clock && turn.start > self.now);
            }
        }
        if has_clock && self.now <= end {
            let (x, text) = (gantt.plot.x(self.now.0.into()), format!("Now, {}", self.now));
            gantt.plot.now_line(canvas, self.now.0.into());
            let places =
                [Label::middle(x, above), Label::start(x - 8.0, above), Label::start(x + 10.0, above)];
            canvas.first_label(
                "now",
                places.map(|label| label.size(size).nudged().bold(&text, Color::Leader)).into(),
            );
        }
        plot
    }

    fn draw_times(&self, canvas: &mut Canvas, gantt: &Gantt) {
        let (step, end) = self.axis();
        let mut times: Vec<Minutes> = (0..=end.0).step_by(step.0 as usize).map(Minutes).collect();
        for at in &times {
            gantt.plot.rule(canvas, "tick", at.0.into()).stroke(Color::Muted, 1.0, 0.14);
        }
        // A textbook labels the times at which its one CPU switches jobs.
        let is_textbook = self.solved.table.nodes == 1;
        if is_textbook {
            times = self
                .visible_turns()
                .flat_map(|turn| [turn.start, turn.end])
                .filter(|at| self.reveals(*at))
                .collect();
        }
        for at in times {
            let text = if at == end && !canvas.is_narrow() { format!("{at} min") } else { at.to_string() };
            let label = gantt.plot.x_label(at.0.into());
            canvas.label("time", label.plain(&text, if is_textbook { Color::Ink } else { Color::Muted }));
        }
    }

    fn draw_arrivals(&self, canvas: &mut Canvas, gantt: &Gantt) {
        let (rows, size, tip) = (&self.solved.table.rows, canvas.font, gantt.plot.area.top - 4.0);
        for (job, row) in rows.iter().enumerate() {
            let together: Vec<usize> =
                (0..rows.len()).filter(|other| rows[*other].arrival == row.arrival).collect();
            if together[0] != job {
                continue;
            }
            let (x, fill) = (
                gantt.plot.x(row.arrival.0.into()),
                if together.len() > 1 { Color::Muted } else { Color::Account(color(job)) },
            );
            canvas
                .line("arrival", &[point(x, tip), point(x - 5.0, tip - 7.0), point(x + 5.0, tip - 7.0)])
                .fill(fill, 1.0);
            let text: String = together.iter().map(|job| self.solved.table.names.short(*job) + " ").collect();
            let label = Label::start(x - 0.3 * size, tip - 8.0 - size / 2.0).size(size).nudged();
            canvas.label("arrival", label.bold(text.trim_end(), Color::Ink));
        }
    }

    fn shown_end(&self, turn: &Turn) -> Minutes {
        if self.reveals(turn.end) { turn.end } else { self.now }
    }

    /// Outlines the rest of a running job's time limit, which is what backfill plans with.
    fn draw_limit(&self, canvas: &mut Canvas, gantt: &Gantt, turn: &Turn, nodes: &[u32]) {
        let Solved { table, .. } = &*self.solved;
        let row = &table.rows[turn.job];
        if table.limit(row) == row.runtime || !(turn.start..turn.end).contains(&self.now) {
            return;
        }
        let end = Minutes(turn.start.0 + row.limit.0);
        let rect = cell(gantt, self.solved.node_names.len(), self.shown_end(turn)..end, nodes);
        Bar::new(rect, Color::Account(color(turn.job)), BarStyle::Planned).draw(canvas, "limit");
        let covers = |other: &Turn| {
            (turn.end..end).contains(&other.start) && other.nodes.iter().any(|node| nodes.contains(node))
        };
        if !self.visible_turns().any(covers) {
            let label = Label::end(rect.right() - 9.0, rect.center().y).size(canvas.font).within(rect);
            canvas.label("limit", label.plain("limit", Color::Muted));
        }
    }

    fn draw_turn(&self, canvas: &mut Canvas, gantt: &Gantt, turn: &Turn, nodes: &[u32], is_future: bool) {
        let mut rect = cell(gantt, self.solved.node_names.len(), turn.start..self.shown_end(turn), nodes);
        let fill = Color::Account(color(turn.job));
        let (name, size, y) = (
            self.solved.table.names.short(turn.job),
            (rect.height - 1.0).max(12.0).min(canvas.font + 3.0),
            rect.center().y,
        );
        let name_width = canvas.text_width(&name, size, true).max(size);
        let is_open = !self.reveals(turn.end);
        if is_open {
            // A job that has only just started still needs room for its name.
            rect.width = rect.width.max(name_width + 4.0);
        }
        let bar = Bar::new(rect, fill, if is_future { BarStyle::Outlined } else { BarStyle::Solid });
        bar.draw(canvas, "turn");
        let ink = bar.ink();
        let named = |label: Label| label.size(size).within(rect.inset(0.0, -2.0)).bold(&name, ink);
        let times = format!("{} to {}", turn.start, turn.end);
        let has_times = !is_open
            && rect.height >= canvas.font + 2.0
            && self.solved.table.nodes > 1
            && canvas.text_width(&times, canvas.font, false) + name_width + 16.0 < rect.width;
        if !has_times {
            canvas.label("job", named(Label::middle(rect.center().x, y)).shrinking());
        } else if let Some(name) = canvas.label("job", named(Label::start(rect.left + 9.0, y)).shrinking()) {
            canvas.label("times", Label::start(name.right() + 6.0, y).size(canvas.font).plain(&times, ink));
        }
    }
}

impl StripChart for TableView {
    fn draw(&self, canvas: &mut Canvas) -> StripPlaces {
        StripPlaces { plot: self.draw_gantt(canvas, canvas.bounds, true), ..StripPlaces::default() }
    }

    fn description(&self) -> String {
        let mut text = "The schedule, in minutes.".to_owned();
        for turn in self.visible_turns() {
            let end = if self.reveals(turn.end) { format!(" to {}", turn.end) } else { String::new() };
            text += &format!(" {} runs from {}{end}.", self.solved.table.names.get(turn.job), turn.start);
        }
        text
    }
}
