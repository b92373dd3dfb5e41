//! The day's loss against the checkpoint interval, with a dot for the slider.

use switchyard_actions::words::span;
use switchyard_drawing::{Area, Axis, Canvas, Color, Label, Line, LineChart, Plot, Rect};
use switchyard_model::SimDuration;

use super::words::range;
use crate::scenes::{StripChart, StripPlaces};

const TEXT: f64 = 14.0;

/// A checkpoint interval, and the fewest and the most minutes that the run would lose with it.
pub(super) type Loss = (SimDuration, [u64; 2]);

#[derive(Debug)]
pub(super) struct TradeOff {
    /// In ascending order of the interval.
    pub losses: Vec<Loss>,
    pub current: Option<SimDuration>,
    pub advised: Option<SimDuration>,
}

fn middle(&(interval, [least, most]): &Loss) -> (f64, f64) {
    (interval.as_secs_f64(), (least + most) as f64 / 120.0)
}

impl StripChart for TradeOff {
    fn draw(&self, canvas: &mut Canvas) -> StripPlaces {
        let (Some(first), Some(last)) = (self.losses.first(), self.losses.last()) else {
            return StripPlaces::default();
        };
        let [least, most]: [Vec<_>; 2] = [0, 1].map(|end| {
            self.losses
                .iter()
                .map(|(interval, loss)| (interval.as_secs_f64(), loss[end] as f64 / 60.0))
                .collect()
        });
        let (bounds, top) = (canvas.bounds, most.iter().map(|point| point.1).fold(1.0, f64::max).ceil());
        let titles = ["Expected loss today, by interval", "Expected loss today"];
        let title = Label::start(bounds.left, bounds.top + 9.0).size(TEXT).nudged();
        let fitting = titles.into_iter().find(|text| canvas.text_width(text, TEXT, false) <= bounds.width);
        canvas.label("title", title.plain(fitting.unwrap_or("Loss"), Color::Muted));

        let area = Rect::between(
            bounds.left + 32.0,
            bounds.top + 28.0,
            bounds.right() - 6.0,
            bounds.bottom() - 22.0,
        );
        let intervals = Axis::logarithmic(first.0.as_secs_f64(), last.0.as_secs_f64(), Vec::new());
        let plot = Plot::new(area, intervals, Axis::linear(0.0, top, Vec::new()));
        let line = Line::new("", Color::Failed, self.losses.iter().map(middle).collect());
        LineChart { lines: vec![line], areas: vec![Area::between(&most, &least, Color::Failed, 0.25)] }
            .draw(canvas, &plot);
        let tick = |canvas: &mut Canvas, interval: SimDuration, color| {
            let label = Label::middle(plot.x(interval.as_secs_f64()), area.bottom() + 12.0);
            canvas.label("interval", label.size(TEXT).nudged().plain(&span(interval), color));
        };
        for (interval, radius, fill, ink) in [
            (self.current, 6.0, Color::Now, Color::Ink),
            (self.advised, 4.0, Color::Baseline, Color::Baseline),
        ] {
            let Some(loss) = self.losses.iter().find(|loss| Some(loss.0) == interval) else { continue };
            let (x, hours) = middle(loss);
            canvas.line("stem", &[plot.point((x, hours)), plot.point((x, 0.0))]).stroke(fill, 1.0, 0.6);
            canvas.circle("dot", plot.point((x, hours)), radius).fill(fill, 1.0);
            canvas.label(
                "loss",
                Label::middle(plot.x(x), plot.y(hours) - 16.0)
                    .size(TEXT)
                    .nudged()
                    .halo()
                    .bold(&format!("{hours:.1} h"), ink),
            );
            tick(canvas, loss.0, ink);
        }
        tick(canvas, first.0, Color::Muted);
        tick(canvas, last.0, Color::Muted);
        for (y, text) in [(area.top + 2.0, format!("{top:.0} h")), (area.bottom() - 7.0, "0".to_owned())] {
            canvas.label("hours", Label::start(bounds.left, y).size(TEXT).plain(&text, Color::Muted));
        }
        StripPlaces { plot: area, ..StripPlaces::default() }
    }

    fn description(&self) -> String {
        let losses = self
            .losses
            .iter()
            .map(|(interval, loss)| format!(" Every {}: {}.", span(*interval), range(*loss)));
        format!("The day's estimated loss by checkpoint interval.{}", losses.collect::<Vec<_>>().concat())
    }
}
