//! Draws the gap as a Gantt chart. Its time axis runs from 0, which is now, through 1, where the reservation starts.

use switchyard_actions::words::counted;
use switchyard_drawing::{Align, Axis, Bar, BarStyle, Canvas, Color, Gantt, Label, Point, Rect, Row, point};

use super::{BackfillGap, BarKind, GapRow};

/// The height of a node's name, and the space around it.
const CHIP_HEIGHT: f64 = 16.0;
const CHIP_GAP: f64 = 3.0;

impl BackfillGap {
    /// While the caption follows a job, only that job's row is in focus.
    pub fn is_in_focus(&self, row: usize) -> bool {
        self.filler_row.is_none_or(|filler| filler == row)
    }

    /// Returns the left end of each row.
    pub fn draw(&self, canvas: &mut Canvas) -> Vec<Point> {
        let (mut area, is_wide) = (canvas.bounds, !canvas.is_narrow());
        let reserved_width = (0.24 * area.width).max(112.0);
        area.take_top(20.0);
        let names = area.take_left(if is_wide { 112.0 } else { 54.0 });
        let end = area.width / (area.width - reserved_width).max(1.0);
        let rows = vec![Row::named(""); self.rows.len()];
        let gantt = Gantt::new(area, Axis::linear(0.0, end, Vec::new()), rows, 13.0);
        gantt.draw(canvas);
        let ticks = [(0, Color::Leader), (3, Color::Ink), (1, Color::Muted), (2, Color::Muted)];
        for (third, color) in ticks.into_iter().take(if is_wide { 4 } else { 2 }) {
            canvas.label("time", gantt.plot.top_label(third as f64 / 3.0).plain(&self.times[third], color));
        }
        self.draw_reservation(canvas, gantt.rect(gantt.span(0..self.reserved_rows), 1.0..end));
        let mut starts = Vec::new();
        for (index, row) in self.rows.iter().enumerate() {
            let until = |time: f64| gantt.rect(gantt.span(index..index + 1), 0.0..time).inset(2.0, 0.5);
            let (lane, is_reserved) = (until(1.0), index < self.reserved_rows);
            let share = row.bar.as_ref().map_or(0.0, |bar| f64::from(bar.share));
            row.draw_names(canvas, Rect { top: lane.top, height: lane.height, ..names });
            row.draw(canvas, lane, until(if is_reserved { share.min(1.0) } else { share }), is_reserved);
            if !self.is_in_focus(index) {
                canvas.rect("dimmed", lane.inset(-1.0, -1.0), 0.0).fill(Color::Surface, 0.35);
            }
            starts.push(point(names.left, lane.center().y));
        }
        gantt.plot.now_line(canvas, 0.0);
        starts
    }

    fn draw_reservation(&self, canvas: &mut Canvas, rect: Rect) {
        Bar::new(rect, Color::Account(self.color), BarStyle::Reserved).draw(canvas, "reservation");
        let (size, inside) = (if canvas.is_narrow() { 12.0 } else { 15.0 }, rect.inset(2.0, 0.0));
        let height = |text: &str, size: f64| {
            1.3 * size * if canvas.text_width(text, size, false) > inside.width { 2.0 } else { 1.0 }
        };
        let title = height(&self.title, size);
        let mut room = inside.limit_height(title + height(&self.detail, canvas.font));
        canvas.paragraph(room.take_top(title), Align::Center, &self.title, size, Color::Ink);
        canvas.paragraph(room, Align::Center, &self.detail, canvas.font, Color::Muted);
    }
}

impl GapRow {
    /// As many names as fit, and then the number of the others.
    fn draw_names(&self, canvas: &mut Canvas, room: Rect) {
        let Some((_, first, _)) = self.nodes.first() else { return };
        let (width, height) = (canvas.text_width(first, 12.0, true) + 8.0 + CHIP_GAP, CHIP_HEIGHT + CHIP_GAP);
        let columns = ((room.width - 20.0) / width) as usize;
        let shown = self.nodes.len().min(columns * ((room.height + CHIP_GAP) / height).max(1.0) as usize);
        let top = room.center().y - (shown.div_ceil(columns.max(1)) as f64 * height - CHIP_GAP) / 2.0;
        for (index, (_, name, job)) in self.nodes[..shown].iter().enumerate() {
            let (x, y) = (width * (index % columns) as f64, height * (index / columns) as f64);
            let chip = Rect::new(room.left + x, top + y, width - CHIP_GAP, CHIP_HEIGHT);
            let (center, color) = (chip.center(), job.map_or(Color::Divider, Color::Account));
            canvas.rect("node", chip, 4.0).fill(color, 1.0);
            canvas.label("node", Label::middle(center.x, center.y).bold(name, color.contrasting()));
        }
        let more = match self.nodes.len() - shown {
            0 => return,
            all if shown == 0 => counted(all as u64, "node"),
            others => format!("+{others}"),
        };
        canvas.label(
            "more",
            Label::end(room.right() - 4.0, room.center().y).nudged().plain(&more, Color::Muted),
        );
    }

    /// `lane` reaches up to the reservation, and `busy` is the place of the row's job.
    fn draw(&self, canvas: &mut Canvas, mut lane: Rect, mut busy: Rect, is_reserved: bool) {
        let size = if lane.height >= 24.0 && lane.width > 220.0 { 14.0 } else { 12.0 };
        let is_filled = self.bar.as_ref().is_some_and(|bar| bar.kind != BarKind::Running);
        let mut gap = lane;
        busy.width = busy.width.max(6.0);
        if is_filled && lane.height >= 22.0 {
            busy = busy.inset((busy.width / 4.0).min(3.0), 3.0);
        } else if self.bar.is_some() {
            gap.take_left(busy.width + 3.0);
        }
        if gap.width > 4.0 && (is_reserved || self.spare.is_some()) {
            Bar::new(gap, Color::Muted, BarStyle::Planned).draw(canvas, "gap");
        }
        if let Some(job) = &self.bar {
            let style = if job.kind == BarKind::WouldFit { BarStyle::Outlined } else { BarStyle::Solid };
            let bar = Bar::new(busy, job.color.map_or(Color::Border, Color::Account), style);
            bar.draw(canvas, "job");
            let label_width = (0.7 * lane.width).min(270.0);
            lane.take_left(busy.right() + 3.0 - lane.left);
            // A short bar has its label next to it.
            let (room, ink) =
                if job.share < 0.3 { (lane.take_left(label_width), Color::Ink) } else { (busy, bar.ink()) };
            let short = format!("{} {}", job.name, job.detail);
            let texts = [&*format!("{short}{}", job.aside), &short, &job.name];
            canvas.fit_text(room.inset(6.0, 0.0), Align::Left, &texts, size, ink);
        }
        if let Some(time) = &self.spare {
            let text = if is_filled { format!("{time} to spare") } else { format!("Gap of {time}") };
            let long = if self.bar.is_none() { &format!("{text}, but no pending job fits") } else { &text };
            canvas.fit_text(lane.inset(4.0, 0.0), Align::Center, &[long, &text, time], size, Color::Muted);
        }
    }
}
