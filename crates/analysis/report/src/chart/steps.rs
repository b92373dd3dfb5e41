//! A series as the corners of a line.

use switchyard_model::{SimDuration, SimTime};
use switchyard_scheduler::metrics::{Series, Step, Window};

/// The corners from 0 to `until`, as seconds and values.
pub(crate) fn corners(steps: &[Step], until: SimTime) -> Vec<(f64, f64)> {
    let past = &steps[..steps.partition_point(|step| step.at <= until)];
    let end = (until.as_secs_f64(), past.last().map_or(0.0, |step| step.value as f64));
    let points = past.iter().map(|step| (step.at.as_secs_f64(), step.value as f64));
    let mut line = switchyard_drawing::steps([(0.0, 0.0)].into_iter().chain(points));
    line.push(end);
    line
}

/// The points of a step line from 0 to `until`, averaged over intervals of length `stretch`.
pub(super) fn means(series: &Series, until: SimTime, stretch: SimDuration) -> Vec<(f64, f64)> {
    let micros = stretch.as_micros().max(1);
    let count = until.as_micros().div_ceil(micros);
    let mut line = Vec::new();
    for index in 0..count {
        let from = SimTime::from_micros(index * micros);
        let to = (from + stretch).min(until);
        let mean = series.mean(Window { from, to });
        line.extend([from, to].map(|at| (at.as_secs_f64(), mean)));
    }
    line
}

#[cfg(test)]
mod tests {
    use super::*;

    fn step(secs: u64, value: u64) -> Step {
        Step { at: SimTime::from_secs(secs), value }
    }

    #[test]
    fn steps_have_right_angles() {
        let line = corners(&[step(1, 2), step(3, 1)], SimTime::from_secs(4));
        assert_eq!(line, [(0.0, 0.0), (1.0, 0.0), (1.0, 2.0), (3.0, 2.0), (3.0, 1.0), (4.0, 1.0)]);
    }

    #[test]
    fn means_are_computed_per_interval() {
        let series = Series::of_changes(vec![(SimTime::from_secs(5), 4), (SimTime::from_secs(15), -4)]);
        let line = means(&series, SimTime::from_secs(25), SimDuration::from_secs(10));
        assert_eq!(line, [(0.0, 2.0), (10.0, 2.0), (10.0, 2.0), (20.0, 2.0), (20.0, 0.0), (25.0, 0.0)]);
    }
}
