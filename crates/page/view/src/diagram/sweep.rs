//! A lab's sweep as a chart: its axes and curves, and the run for the slider's value.

use switchyard_actions::accounts::Accounts;
use switchyard_drawing::Axis;
use switchyard_lessons::lab::{SweepPoint, SweepView, Unit};

use super::DiagramView;

#[derive(Clone, Debug)]
pub struct SweepChart {
    pub sweep: SweepView,
    /// For each series, the color of the team that it is about, if any.
    pub colors: Vec<Option<u8>>,
    /// The run for the slider's value, once it has finished.
    pub picture: Option<Box<DiagramView>>,
}

impl SweepChart {
    pub(super) fn of(sweep: &SweepView, accounts: &Accounts) -> Self {
        let world = sweep.points[sweep.chosen].result.as_ref().and_then(|result| result.world.as_ref());
        let picture = sweep.diagram.as_ref().zip(world);
        let color =
            |(_, argument): &(String, String)| accounts.place(argument).map(|_| accounts.number(argument));
        SweepChart {
            colors: sweep.series.iter().map(color).collect(),
            picture: picture
                .and_then(|(diagram, world)| DiagramView::of_world(diagram, world, accounts))
                .map(Box::new),
            sweep: sweep.clone(),
        }
    }

    /// A result on the scale of the y axis, which has durations in seconds.
    pub fn height(&self, point: &SweepPoint, series: usize) -> Option<f64> {
        let value = point.result.as_ref()?.values[series]? as f64;
        Some(if matches!(self.sweep.unit, Unit::Count | Unit::Replica) { value } else { value / 1e6 })
    }

    pub fn highest(&self) -> f64 {
        let of_point = |point| (0..self.colors.len()).filter_map(move |series| self.height(point, series));
        self.sweep.points.iter().flat_map(of_point).fold(0.0, f64::max)
    }

    /// The x axis and the y axis.
    pub fn axes(&self) -> (Axis, Axis) {
        let (sweep, points) = (&self.sweep, &self.sweep.points);
        let ticks = points.iter().map(|point| (point.x, point.label.clone())).collect();
        let axis = if sweep.is_logarithmic { Axis::logarithmic } else { Axis::linear };
        let y = match sweep.unit {
            Unit::Duration | Unit::Moment => Axis::duration(0.0, (1.08 * self.highest()).max(60.0)),
            Unit::Step => {
                Axis::from_zero(self.highest(), 0.001, &|secs| sweep.words(Some((secs * 1e6) as u64)))
            }
            // Round ticks would otherwise take a percentage up to 120.
            Unit::Count if (80.0..=100.0).contains(&self.highest()) => Axis::linear(
                0.0,
                100.0,
                [0u32, 25, 50, 75, 100].map(|at| (at.into(), sweep.words(Some(at.into())))).into(),
            ),
            Unit::Count | Unit::Replica => {
                Axis::from_zero(self.highest(), 1.0, &|value| sweep.words(Some(value as u64)))
            }
        };
        (axis(points[0].x, points[points.len() - 1].x, ticks), y)
    }

    /// What the run for one value showed, or that it isn't known yet.
    pub fn sentence(&self, index: usize) -> String {
        self.sweep.points[index]
            .result
            .as_ref()
            .map_or_else(|| "Simulating\u{2026}".to_owned(), |result| result.text.clone())
    }

    /// One value with its results, for screen readers.
    pub fn spoken(&self, index: usize) -> String {
        let (sweep, point) = (&self.sweep, &self.sweep.points[index]);
        let best = if sweep.best == Some(index) { " (best)" } else { "" };
        let results = point.result.as_ref().map(|result| format!(": {}", sweep.summary(result)));
        format!("{}{best}{}. {}", point.label, results.unwrap_or_default(), self.sentence(index))
    }

    /// A text description for screen readers.
    pub fn description(&self) -> String {
        let results = self.sweep.points.iter().filter_map(|point| {
            Some(format!(" {}: {}.", point.label, self.sweep.summary(point.result.as_ref()?)))
        });
        format!("{}. {}:{}", self.sweep.axis, self.sweep.label, results.collect::<String>())
    }
}
