//! The strip of the training run's day, with a numbered pin on each failure.

use switchyard_actions::words::{listed, minute};
use switchyard_drawing::{Axis, Canvas, Color, Label, Plot, Rect, Swatch, point};
use switchyard_model::SimTime;
use switchyard_sim::StretchKind;

use super::record::DayRecord;
use crate::cards::{draw_stretch, stretch_style};
use crate::day;
use crate::scenes::{StripChart, StripPlaces};

const PIN_RADIUS: f64 = 10.0;

#[derive(Debug)]
pub(super) struct RunChart {
    pub record: DayRecord,
    /// The world's time. The record is an estimate if it goes further.
    pub now: SimTime,
    pub color: Color,
}

impl RunChart {
    pub(super) const fn key(&self, kind: StretchKind) -> (Swatch, &'static str) {
        let (color, style) = stretch_style(kind, self.color);
        let name = match kind {
            StretchKind::Saved => "Saved",
            StretchKind::Lost => "Lost work",
            StretchKind::Restart => "Restarting",
            StretchKind::Checkpoint => "Checkpoints",
            _ => "Not saved yet",
        };
        (Swatch::Bar(color, style), name)
    }

    pub(super) fn is_estimate(&self) -> bool {
        self.record.period.to > self.now
    }

    fn title(&self) -> String {
        let estimated = if self.is_estimate() { " (estimated)" } else { "" };
        format!("The training run {}{estimated}", day::name(self.record.period.from))
    }

    /// Pins that would overlap lean apart. If there are too many for that, the earliest are left out.
    fn draw_pins(&self, canvas: &mut Canvas, plot: &Plot) {
        let (area, pitch, failures) = (plot.area, 2.0 * PIN_RADIUS + 2.0, &self.record.failures);
        let mut least = area.left + PIN_RADIUS;
        for (index, at) in failures.iter().enumerate() {
            let (x, later) = (plot.x(at.as_secs_f64()), failures.len() - index - 1);
            let head = point(
                x.max(least).min(area.right() - PIN_RADIUS - pitch * later as f64),
                area.top - PIN_RADIUS - 5.0,
            );
            if head.x < area.left {
                continue;
            }
            least = head.x + pitch;
            let (fill, ink) =
                if later == 0 { (Color::Failed, Color::Surface) } else { (Color::Surface, Color::Failed) };
            canvas.line("stem", &[head, point(x, area.top), point(x, area.bottom())]).stroke(
                Color::Failed,
                1.5,
                1.0,
            );
            canvas.circle("pin", head, PIN_RADIUS).fill(fill, 1.0).stroke(Color::Failed, 1.5, 1.0);
            canvas.label("pin", Label::middle(head.x, head.y).bold(&(index + 1).to_string(), ink));
        }
    }
}

impl StripChart for RunChart {
    fn draw(&self, canvas: &mut Canvas) -> StripPlaces {
        use StretchKind::{Checkpoint, Lost, Restart, Saved, Unsaved};
        let key = [Saved, Lost, Restart, Checkpoint, Unsaved].map(|kind| self.key(kind));
        let (room, today) =
            (day::draw_heading(canvas, &self.title(), &key), day::around(self.record.period.from));
        let area =
            Rect::between(room.left, room.top + 2.0 * PIN_RADIUS + 3.0, room.right(), room.bottom() - 21.0);
        let plot = Plot::new(area, day::axis(today), Axis::linear(0.0, 1.0, Vec::new()));
        canvas.rect("day", area, 0.0).fill(Color::Muted, 0.1);
        // A checkpoint is thinner than a pixel. It is drawn last, and wider unless that would hide the work.
        let thinnest = (0.4 * (plot.x(self.record.period.to.as_secs_f64()) - area.left)
            / self.record.stretches.len() as f64)
            .min(1.25);
        for checkpoints in [false, true] {
            for (kind, during) in
                self.record.stretches.iter().filter(|one| (one.0 == Checkpoint) == checkpoints)
            {
                let [left, right] = [during.from, during.to].map(|at| plot.x(at.as_secs_f64()));
                if checkpoints {
                    let x = left.midpoint(right);
                    let width = (right - left).max(thinnest);
                    canvas.line("checkpoint", &[point(x, area.top - 3.0), point(x, area.bottom())]).stroke(
                        Color::Ink,
                        width,
                        1.0,
                    );
                } else {
                    draw_stretch(canvas, Rect { left, width: right - left, ..area }, *kind, self.color);
                }
            }
        }
        if self.now >= today.from {
            day::label_now(canvas, &plot, self.now);
            plot.now_line(canvas, self.now.as_secs_f64());
        }
        plot.draw_axes(canvas);
        self.draw_pins(canvas, &plot);
        StripPlaces { plot: area, ..StripPlaces::default() }
    }

    fn description(&self) -> String {
        let times: Vec<String> = self.record.failures.iter().map(|at| minute(*at, *at)).collect();
        match times[..] {
            [] => format!("{}: no failures.", self.title()),
            _ => format!("{}: failures at {}.", self.title(), listed(&times)),
        }
    }
}
