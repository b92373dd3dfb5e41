//! The chart of a service's day: training hangs from the top, and the model replicas stand on the bottom.

use switchyard_actions::accounts::TRAINING;
use switchyard_actions::words::{grouped, minute};
use switchyard_drawing::{
    Area, Axis, BarStyle, Canvas, Color, Dash, Label, Line, LineChart, Plot, Rect, Swatch,
};
use switchyard_model::{PlannedService, SimTime, WHOLE_REPLICA};
use switchyard_scheduler::metrics::{Shortfall, Window};

use super::value_at;
use crate::day;
use crate::scenes::{StripChart, StripPlaces};

/// Lines of seconds and model replicas, which all have their points at the same times.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Supply {
    pub needed: Vec<(f64, f64)>,
    pub ready: Vec<(f64, f64)>,
    /// The GPUs of training jobs, in model replicas.
    pub training: Vec<(f64, f64)>,
}

impl Supply {
    pub const KEY: [(Swatch, &str); 4] = [
        (Swatch::Line(Color::Baseline, Dash::Dashed), "Needed"),
        (Swatch::Line(Color::Ink, Dash::Solid), "Ready"),
        (Swatch::Bar(Color::Failed, BarStyle::Solid), "Unserved"),
        (Swatch::Bar(Color::Warning, BarStyle::Solid), "Idle"),
    ];

    pub(crate) fn of(
        planned: &PlannedService,
        ready: &[(SimTime, u64)],
        training_gpus: &[(SimTime, u64)],
        period: Window,
    ) -> Self {
        let (mut supply, mut from) = (Supply::default(), period.from);
        while from < period.to {
            let [needed, ready, training] =
                [&planned.demand, ready, training_gpus].map(|steps| value_at(steps, from));
            let to = needed.1.min(ready.1).min(training.1).min(period.to);
            let level =
                |value: u64, unit: u64| [from, to].map(|at| (at.as_secs_f64(), value as f64 / unit as f64));
            supply.needed.extend(level(needed.0, WHOLE_REPLICA));
            supply.ready.extend(level(ready.0, 1));
            supply.training.extend(level(training.0, planned.service.gpus.max(1).into()));
            from = to;
        }
        supply
    }

    /// The shortfall and the surplus, below the line of `demand`, which may go on for longer.
    pub fn line_chart(&self, demand: &[(f64, f64)]) -> LineChart {
        let Supply { needed, ready, .. } = self;
        // Training changes far more often than these lines do.
        let corners = |line: &[(f64, f64)]| {
            let levels = line.chunk_by(|one, next| one.1.total_cmp(&next.1).is_eq());
            levels.flat_map(|level| [level[0], level[level.len() - 1]]).collect()
        };
        LineChart {
            areas: vec![
                Area::under(ready, Color::Ink, 0.18),
                Area::between(needed, ready, Color::Failed, 1.0),
                Area::between(ready, needed, Color::Warning, 0.8),
            ],
            lines: vec![
                Line { width: 1.5, ..Line::new("Ready", Color::Ink, corners(ready)) },
                Line { width: 1.5, ..Line::baseline("Needed", corners(demand)) },
            ],
        }
    }
}

/// The day of one service. Heights are in model replicas of that service.
#[derive(Clone, Debug, PartialEq)]
pub struct DayChart {
    pub(super) day: Window,
    pub(super) now: SimTime,
    /// How many model replicas are needed and ready now.
    pub(super) present: [u64; 2],
    /// Where the forecast begins, and what to call it.
    pub(super) forecast: (SimTime, &'static str),
    /// The height of the whole cluster.
    pub(super) capacity: f64,
    /// The top of the axis. It is below `capacity` if the service is small.
    pub(super) top: f64,
    pub(super) supply: Supply,
    pub(super) worst: Option<Shortfall>,
}

impl DayChart {
    /// The period of the day's worst shortfall.
    pub(crate) fn worst(&self) -> Option<Window> {
        self.worst.map(|worst| worst.during)
    }

    /// How short the service is at worst, and when.
    fn worst_words(&self) -> Option<[String; 2]> {
        let Shortfall { during: Window { from, to }, replicas, .. } = self.worst?;
        Some([
            format!("Short by up to {}", grouped(replicas)),
            format!(" from {} to {}", minute(from, from), minute(to, to)),
        ])
    }

    fn mark_present(&self, canvas: &mut Canvas, plot: &Plot) {
        let ([needed, ready], now) = (self.present, self.now.as_secs_f64());
        plot.now_line(canvas, now);
        let [left, right] = self.present.map(|count| plot.point((now, count as f64)));
        for (at, label, count, name, color) in [
            (left, Label::end(left.x - 10.0, left.y - 10.0), needed, "needed", Color::Baseline),
            (
                right,
                Label::start(right.x + 10.0, (right.y + 10.0).min(plot.area.bottom() - 8.0)),
                ready,
                "ready",
                Color::Ink,
            ),
        ] {
            canvas.circle(name, at, 4.5).fill(color, 1.0).stroke(Color::Surface, 1.5, 1.0);
            let text = format!("{} {name}", grouped(count));
            canvas.label(name, label.size(canvas.font + 1.0).bold(&text, color).halo().within(plot.area));
        }
    }
}

impl StripChart for DayChart {
    fn draw(&self, canvas: &mut Canvas) -> StripPlaces {
        let room =
            day::draw_heading(canvas, &format!("Model replicas {}", day::name(self.day.from)), &Supply::KEY);
        let plot = Plot::fit(canvas, room, day::axis(self.day), Axis::numbers(0.0, self.top, ""));
        let (area, supply) = (plot.area, &self.supply);
        let is_today = (self.day.from..self.day.to).contains(&self.now);
        if is_today {
            day::label_now(canvas, &plot, self.now);
        }
        let [top, bottom] = [0.0, 1.0].map(|share| {
            supply.training.iter().map(|(x, held)| (*x, self.capacity - share * held)).collect::<Vec<_>>()
        });
        let mut chart = supply.line_chart(&supply.needed);
        chart.areas.insert(0, Area::between(&top, &bottom, Color::Account(TRAINING), 0.4));
        chart.draw(canvas, &plot);
        let future =
            Rect::between(plot.x(self.forecast.0.as_secs_f64()), area.top, area.right(), area.bottom());
        canvas.rect("future", future, 0.0).fill(Color::Surface, 0.35);
        if is_today {
            self.mark_present(canvas, &plot);
        }
        let y = area.top + 10.0;
        canvas.label(
            "note",
            Label::end(area.right() - 6.0, y).within(future).plain(self.forecast.1, Color::Ink),
        );
        if bottom.iter().take(20).any(|point| point.1 < 0.8 * self.top) {
            canvas.label("training", Label::start(area.left + 6.0, y).plain("Training", Color::Ink));
        }
        if let Some((worst, [how, when])) = self.worst.zip(self.worst_words()) {
            let short = Label::start(plot.x(worst.during.from.as_secs_f64()), y)
                .nudged()
                .halo()
                .bold(&how, Color::Failed);
            canvas.first_label("worst", vec![short.clone().plain(&when, Color::Failed), short]);
        }
        StripPlaces { plot: area, ..StripPlaces::default() }
    }

    fn description(&self) -> String {
        let worst = self.worst_words().map_or("No shortfall".to_owned(), |[how, when]| how + &when);
        format!("Chart of model replicas needed and ready. {worst}.")
    }
}
