//! Draws the two bands of the gap, from now until a little after the reservation starts.

use switchyard_drawing::{Align, Canvas, Color, Dash, Label, Rect, point};

use super::{BackfillGap, GapBlock};

const TEXT: f64 = 14.0;
/// A narrower strip has the idle band alone.
const WIDE: f64 = 520.0;
/// The idle band has room for this many jobs.
const ROWS: f64 = 3.0;

impl BackfillGap {
    pub fn draw(&self, canvas: &mut Canvas) {
        let (mut area, is_wide) = (canvas.bounds, canvas.bounds.width >= WIDE);
        let times = area.take_top(20.0).center().y - 2.0;
        let names = area.take_left(if is_wide { 108.0 } else { 0.0 });
        // A much longer job runs off the edge, so that the wait stays readable.
        let span = self.blocks.iter().map(|block| 1.02 * block.share).fold(1.25, f64::max).min(2.6);
        let wait = (area.width - 4.0) / span;
        let start = area.left + 2.0 + wait;
        let mut band = area;
        if is_wide {
            let row = band.take_top(30.0).inset(2.0, 2.0);
            canvas.label("now", Label::start(area.left, times).size(TEXT).bold("Now", Color::Leader));
            canvas.label(
                "start",
                Label::start(start, times).size(TEXT).nudged().plain(&self.starts_at, Color::Muted),
            );
            canvas.fit_text(
                Rect { left: names.left, width: names.width - 4.0, ..row },
                Align::Left,
                &[&self.nodes],
                TEXT,
                Color::Muted,
            );
            self.draw_reserved_nodes(canvas, row, wait);
            let middle = band.center().y;
            canvas.label(
                "idle",
                Label::start(names.left, middle - 9.0).size(TEXT).bold(&self.idle[0], Color::Baseline),
            );
            canvas.label(
                "place",
                Label::start(names.left, middle + 9.0).size(TEXT).plain(&self.idle[1], Color::Muted),
            );
        } else {
            canvas.label(
                "idle",
                Label::start(area.left, times).size(TEXT).bold(&self.idle[0], Color::Baseline),
            );
            let text = format!("{} starts by {}", self.job, self.starts_at);
            canvas.label("start", Label::end(area.right(), times).size(TEXT).plain(&text, Color::Muted));
        }
        self.draw_idle_band(canvas, band.inset(2.0, 1.0), start, wait);
        canvas.line("now", &[point(area.left, area.top), point(area.left, area.bottom())]).stroke(
            Color::Now,
            2.0,
            1.0,
        );
    }

    fn draw_reserved_nodes(&self, canvas: &mut Canvas, mut row: Rect, wait: f64) {
        let (busy, color) = (row.take_left(wait - 1.0), Color::Account(self.color));
        canvas.rect("busy", busy, 4.0).fill(Color::Border, 1.0);
        canvas.fit_text(
            busy.inset(8.0, 0.0),
            Align::Left,
            &[&self.obstacle[0], &self.obstacle[1]],
            TEXT,
            Color::Ink,
        );
        canvas.rect("reservation", row.inset(1.0, 0.0), 4.0).fill(color, 0.16).stroke(color, 1.5, 1.0);
        canvas.fit_text(
            row.inset(4.0, 0.0),
            Align::Center,
            &[&format!("{} starts", self.job), &self.job],
            TEXT,
            Color::Ink,
        );
    }

    /// `start` is where the reservation begins, and `wait` is how far that is from the left edge.
    fn draw_idle_band(&self, canvas: &mut Canvas, band: Rect, start: f64, wait: f64) {
        canvas.rect("idle band", band, 4.0).fill(Color::Baseline, 0.14).stroke(Color::Baseline, 1.0, 0.7);
        canvas.hatch("idle stripes", band.inset(1.0, 1.0), 11.0).stroke(Color::Baseline, 2.5, 0.45);
        canvas.line("start", &[point(start, band.top), point(start, band.bottom())]).stroke(
            Color::Account(self.color),
            2.0,
            1.0,
        );
        let mut rows = band.inset(3.0, 2.0);
        let height = rows.height / ROWS;
        let mut last = Rect { top: band.center().y - height / 2.0, height, ..rows };
        for block in &self.blocks {
            last = rows.take_top(height).inset(0.0, 1.5);
            self.draw_block(canvas, block, &mut last, wait);
        }
        if let Some(remark) = &self.remark {
            let short = if self.blocks.is_empty() { "No pending job fits here" } else { remark };
            on_plate(canvas, last, &[remark, short], Color::Muted);
        }
    }

    /// Draws a job at the left of `row`, and takes its room.
    fn draw_block(&self, canvas: &mut Canvas, block: &GapBlock, row: &mut Rect, wait: f64) {
        let (rect, color) =
            (row.take_left((block.share * wait - 3.0).max(8.0).min(row.width)), Color::Account(block.color));
        let (shape, texts) = (canvas.rect("job", rect, 3.0), block.texts.each_ref().map(String::as_str));
        let ink = if self.is_filled {
            shape.fill(color, 1.0);
            Color::OnAccount(block.color)
        } else {
            shape.fill(Color::Surface, 1.0).stroke(Color::Baseline, 1.8, 1.0).dash(Dash::Dashed);
            Color::Ink
        };
        // A short block has its label next to it.
        if canvas.text_width(texts[2], TEXT, false) + 14.0 > rect.width && row.width > rect.width {
            let width = on_plate(canvas, *row, &texts[1..], Color::Ink);
            row.take_left(width);
        } else {
            canvas.fit_text(rect.inset(7.0, 0.0), Align::Left, &texts, TEXT, ink);
        }
    }
}

/// Writes the first text that fits at the left of `room`, on a solid background. Returns the width that it takes.
fn on_plate(canvas: &mut Canvas, room: Rect, texts: &[&str], ink: Color) -> f64 {
    let mut widths = texts.iter().map(|text| (*text, canvas.text_width(text, TEXT, false) + 16.0));
    let Some((text, width)) = widths.find(|(_, width)| width + 4.0 <= room.width) else { return 0.0 };
    let plate = Rect { left: room.left + 4.0, width, ..room };
    canvas.rect("plate", plate, 3.0).fill(Color::Surface, 1.0);
    canvas.fit_text(plate.inset(4.0, 0.0), Align::Center, &[text], TEXT, ink);
    width + 4.0
}
