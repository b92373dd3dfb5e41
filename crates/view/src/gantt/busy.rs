//! The utilization strip above the Gantt chart.

use switchyard_actions::words::percent;
use switchyard_model::SimTime;
use switchyard_sim::World;

use super::hours;
use crate::charts::{TimeMark, marks};

/// Maximum number of points in the strip, plus one for the current time.
const POINTS: usize = 1_000;

/// Utilization over time, with markers for actions and their effects.
#[derive(Clone, Debug, PartialEq)]
pub struct Busy {
    /// A step curve of time in hours and utilization from 0 to 1.
    pub points: Vec<(f64, f64)>,
    /// The current utilization, formatted.
    pub now: String,
    /// Markers for actions and their effects.
    pub marks: Vec<TimeMark>,
}

impl Busy {
    /// The utilization from `begin` to the present.
    pub(super) fn of(world: &World, begin: SimTime) -> Self {
        let (now, all) = (world.figures(), world.units());
        let samples = world.samples();
        // The last sample before the window gives the value at its left edge.
        let first = samples.binary_search_by_key(&begin, |sample| sample.at);
        let first = first.unwrap_or_else(|next| next.saturating_sub(1));
        let stride = samples.len().saturating_sub(first).div_ceil(POINTS).max(1);
        let shown = samples.iter().skip(first).step_by(stride).chain([&now]);
        let share = |busy: u32| f64::from(busy) / f64::from(all.max(1));
        let mut marks = marks(world);
        marks.retain(|mark| mark.hours >= hours(begin));
        Busy {
            points: shown.map(|sample| (hours(sample.at.max(begin)), share(sample.busy))).collect(),
            now: percent(now.busy.into(), all.into()),
            marks,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_actions::testing::{job, world};

    #[test]
    fn the_strip_spans_from_the_window_start_to_now() {
        let world = world(4, vec![job(1, "a", 1, 600, 3)], 95);
        let whole = Busy::of(&world, SimTime::ZERO);
        assert_eq!((whole.now.as_str(), whole.points.first()), ("75.0%", Some(&(0.0, 0.0))));
        let late = Busy::of(&world, SimTime::from_secs(94));
        let ends = [late.points.first(), late.points.last()].map(Option::<&_>::copied);
        assert_eq!(ends, [Some((94.0 / 3_600.0, 0.75)), Some((95.0 / 3_600.0, 0.75))]);
        assert_eq!((whole.marks.len(), late.marks.len()), (1, 0), "the election was earlier");
    }
}
