//! Draws the gap as a few rows of nodes, from now until the reservation starts.

use switchyard_actions::words::counted;
use switchyard_drawing::{Align, Bar, BarStyle, Canvas, Color, Label, Rect, point};

use super::{BackfillGap, BarKind, GapRow};

const TEXT: f64 = 14.0;

impl BackfillGap {
    pub fn draw(&self, canvas: &mut Canvas) {
        let (mut area, is_wide) = (canvas.bounds, canvas.bounds.width >= 520.0);
        let times = area.take_top(21.0).center().y - 2.0;
        let names = area.take_left(if is_wide { 104.0 } else { 56.0 });
        let (end, pitch) =
            (area.right() - (0.25 * area.width).max(84.0), area.height / self.rows.len() as f64);
        canvas.label("now", Label::start(area.left, times).size(TEXT).bold(&self.times[0], Color::Leader));
        canvas.label(
            "start",
            Label::start(end + 2.0, times).size(TEXT).nudged().plain(&self.times[1], Color::Muted),
        );
        self.draw_reservation(
            canvas,
            Rect::between(
                end + 2.0,
                area.top + 2.0,
                area.right() - 2.0,
                area.top + pitch * self.reserved_rows as f64 - 2.0,
            ),
        );
        for (index, row) in self.rows.iter().enumerate() {
            let lane =
                Rect::new(area.left, area.top + pitch * index as f64, end - area.left, pitch).inset(2.0, 1.5);
            let state = if row.bar.as_ref().is_none_or(|bar| bar.kind == BarKind::WouldFit) {
                "idle"
            } else {
                "busy"
            };
            let texts = [
                &*counted(row.nodes as u64, &format!("{state} node")),
                &format!("{} {state}", row.nodes),
                state,
            ];
            canvas.fit_text(
                Rect::new(names.left, lane.top, names.width - 4.0, lane.height),
                Align::Left,
                &texts,
                TEXT,
                Color::Muted,
            );
            row.draw(canvas, lane, if index < self.reserved_rows { lane.width } else { area.width - 4.0 });
        }
        canvas.line("now", &[point(area.left, area.top), point(area.left, area.bottom())]).stroke(
            Color::Now,
            2.0,
            1.0,
        );
    }

    fn draw_reservation(&self, canvas: &mut Canvas, rect: Rect) {
        let color = Color::Account(self.color);
        canvas.rect("reservation", rect, 4.0).fill(color, 0.16).stroke(color, 1.5, 1.0);
        let texts = [&*self.title, &format!("{} starts", self.job), &self.job];
        canvas.fit_text(rect.inset(4.0, 0.0), Align::Center, &texts, TEXT, Color::Ink);
    }
}

impl GapRow {
    /// `lane` reaches up to the reservation. The row's job may be up to `longest` wide.
    fn draw(&self, canvas: &mut Canvas, mut lane: Rect, longest: f64) {
        if let Some(job) = &self.bar {
            let busy = Rect { width: (f64::from(job.share) * lane.width).min(longest).max(6.0), ..lane };
            let (color, style, ink) = match job.kind {
                BarKind::Running => (Color::Border, BarStyle::Solid, Color::Ink),
                BarKind::Backfilled => {
                    (Color::Account(job.color), BarStyle::Solid, Color::OnAccount(job.color))
                }
                BarKind::WouldFit => (Color::Baseline, BarStyle::Planned, Color::Baseline),
            };
            Bar::new(busy, color, style).draw(canvas, "job");
            lane.take_left(busy.width.min(lane.width));
            let short = format!("{} {}", job.name, job.detail);
            let texts = [&*format!("{short}{}", job.aside), &short, &job.name];
            // A short bar has its label next to it.
            let (room, ink) =
                match canvas.text_width(&short, TEXT, false) + 20.0 > busy.width && lane.width > busy.width {
                    true => (lane.take_left(lane.width.min(260.0)), Color::Ink),
                    false => (busy, ink),
                };
            canvas.fit_text(room.inset(8.0, 0.0), Align::Left, &texts, TEXT, ink);
        } else {
            Bar::new(lane, Color::Muted, BarStyle::Planned).draw(canvas, "gap");
        }
        if let Some(time) = &self.spare {
            let texts = match self.bar {
                Some(_) => [format!("{time} to spare"), String::new()],
                None => [format!("Gap of {time}, but no pending job fits"), format!("Gap of {time}")],
            };
            if let Some(text) =
                texts.iter().find(|text| canvas.text_width(text, TEXT, false) + 16.0 <= lane.width)
            {
                canvas.label(
                    "spare",
                    Label::start(lane.left + 8.0, lane.center().y).size(TEXT).plain(text, Color::Muted),
                );
            }
        }
    }
}
