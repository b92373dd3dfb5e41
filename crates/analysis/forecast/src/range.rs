//! A job's start in one run, and over all runs.
//!
//! # The latest start
//!
//! The latest start in any run is rounded up to a minute. This can be a sampled run, because early finishes can let
//! other jobs go first. If the files have `KillWait`, it includes that and the 30 s that Slurm may take to notice
//! an expired limit.

use serde::{Deserialize, Serialize};
use switchyard_model::{SharedSort, SimDuration, SimTime};

use super::{LiveCluster, NO_NEW_JOBS};

/// A start within this time counts as immediate, since it comes from the first passes or backfill cycles.
pub(super) const AT_ONCE: SimDuration = SimDuration::from_secs(60);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Start {
    At(SimTime),
    /// The job was still pending when the run stopped at this time.
    After(SimTime),
    /// The job won't start without an intervention.
    Never,
    /// The files don't show enough to tell.
    Unknown,
}

impl Start {
    /// A lower bound on the start time.
    pub const fn bound(self) -> SimTime {
        match self {
            Start::At(at) | Start::After(at) => at,
            Start::Never | Start::Unknown => SimTime::MAX,
        }
    }

    pub const fn at(self) -> Option<SimTime> {
        if let Start::At(at) = self { Some(at) } else { None }
    }

    /// Formats the start, as in `14:35`, `after Tue 09:00` or `never`.
    pub fn words(self, live: &LiveCluster) -> String {
        match self {
            Start::At(at) => live.time(at),
            Start::After(at) => format!("after {}", live.time(at)),
            Start::Never => "never".to_owned(),
            Start::Unknown => "unknown".to_owned(),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Range {
    pub earliest: Start,
    /// The median start across the sampled runs.
    pub about: Start,
    /// The latest start in any run. It can be after `by_limits`, because jobs that end early can delay
    /// another.
    pub latest: Start,
    /// The start if every job runs to its time limit.
    pub by_limits: Start,
}

impl Range {
    pub(super) const UNKNOWN: Range = Range {
        earliest: Start::Unknown,
        about: Start::Unknown,
        latest: Start::Unknown,
        by_limits: Start::Unknown,
    };

    /// Summarizes `starts`. The first is from the run that uses time limits, and the rest are from sampled
    /// runs.
    pub(super) fn of(starts: &[Start]) -> Range {
        let drawn = draws(starts);
        Range {
            earliest: nth(starts, 0),
            about: nth(drawn, drawn.len() / 2),
            latest: nth(starts, starts.len().saturating_sub(1)),
            by_limits: starts.first().copied().unwrap_or(Start::Never),
        }
    }

    /// Turns the start times into lower bounds, for a job whose pending reason the simulation can't reproduce.
    pub(super) const fn or_later(self) -> Range {
        const fn after(start: Start) -> Start {
            if let Start::At(at) = start { Start::After(at) } else { start }
        }
        let earliest = after(self.earliest);
        Range { earliest, about: earliest, latest: after(self.latest), by_limits: after(self.by_limits) }
    }

    /// The rest of a sentence that starts with "Job 4711".
    pub fn sentence(&self, live: &LiveCluster) -> String {
        let about = self.about.words(live);
        match (self.about, self.latest) {
            (Start::Never, _) => "will not start unless something changes".to_owned(),
            (Start::Unknown, _) | (_, Start::Unknown) => "has no reliable start time".to_owned(),
            (Start::After(_), _) => format!("should start {about}, but this forecast can't say exactly when"),
            (_, Start::At(at)) if at <= live.initial.at + AT_ONCE => "should start immediately".to_owned(),
            // The latest start holds only about half of the time on real clusters, so it isn't offered as a bound.
            (_, Start::At(_)) => format!("should start around {about} {NO_NEW_JOBS}"),
            (_, Start::After(_)) => {
                format!("should start around {about}, but could start after the end of this forecast")
            }
            (_, Start::Never) => format!("should start around {about}, but never starts in some runs"),
        }
    }

    /// The latest start, rounded up to a minute.
    pub fn latest_words(&self, live: &LiveCluster) -> String {
        match (self.about, self.latest) {
            (_, Start::At(at)) => live.time(at + SimDuration::from_micros(59_999_999)),
            (Start::Never, _) => String::new(),
            _ => "unknown".to_owned(),
        }
    }
}

/// The runs with sampled runtimes, or the run that uses time limits if there is no other.
pub(super) fn draws<T>(runs: &[T]) -> &[T] {
    &runs[usize::from(runs.len() > 1)..]
}

/// The start at index `place` in ascending order. It is only a lower bound if a run stopped before then.
fn nth(starts: &[Start], place: usize) -> Start {
    let mut bounds: Vec<SimTime> = starts.iter().map(|start| start.bound()).collect();
    bounds.shared_sort();
    let Some(bound) = bounds.get(place).copied().filter(|at| *at < SimTime::MAX) else {
        return Start::Never;
    };
    let started = starts.iter().filter(|start| start.at().is_some_and(|at| at <= bound)).count();
    if started > place { Start::At(bound) } else { Start::After(bound) }
}

/// How many seconds later a job starts in `after` than in `before`, per sampled run. `None` unless it starts in every run.
pub(super) fn shifts(before: &[Start], after: &[Start]) -> Option<Vec<i64>> {
    let secs = |start: &Start| Some((start.at()?.as_micros() / 1_000_000) as i64);
    draws(before).iter().zip(draws(after)).map(|(before, after)| Some(secs(after)? - secs(before)?)).collect()
}

pub(super) fn mean(values: &[i64]) -> i64 {
    values.iter().sum::<i64>() / values.len().max(1) as i64
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_latest_start_covers_every_run_and_is_unknown_when_one_was_stopped() {
        let (at, after) =
            (|secs| Start::At(SimTime::from_secs(secs)), |secs| Start::After(SimTime::from_secs(secs)));
        let told = |starts: [Start; 4]| (Range::of(&starts).about, Range::of(&starts).latest);
        assert_eq!(told([at(9), at(3), at(1), at(2)]), (at(2), at(9)));
        assert_eq!(told([at(5), at(7), at(1), at(2)]), (at(2), at(7)));
        assert_eq!(told([at(9), after(4), at(1), at(2)]), (at(2), after(9)));
        assert_eq!(told([at(9), after(2), at(1), at(3)]), (after(2), after(9)));
        assert_eq!(told([Start::Never, at(3), at(1), at(2)]), (at(2), Start::Never));
    }
}
