//! The reasons for which the run plays at another speed than the requested one. Only an election applies to a chosen speed.

use std::ops::Range;

use bevy::prelude::*;
use switchyard_cluster3d::slow_motion::SlowMotion;
use switchyard_model::{SimDuration, SimTime};
use switchyard_view::captions::Lifetime;

use crate::driver::Simulation;

const DECIDING_SECS: f64 = 20.0;

#[derive(Clone, Debug)]
pub(super) enum SpeedLimit {
    /// It follows the wall clock, and overrides the others.
    Election(SlowMotion),
    /// A period with its own speed, such as the wait for a lease to expire. It stands in for the requested speed.
    Wait { period: Range<SimTime>, speed: f64 },
    /// A new caption is being read, for this many more seconds.
    Reading { speed: f64, secs: f64 },
    /// Text in the caption is selected. The run plays in real time, so that the text stays true and in place.
    Selection,
}

/// There is at most one of each kind.
#[derive(Clone, Debug, Default)]
pub(super) struct SpeedLimits(Vec<SpeedLimit>);

impl SpeedLimits {
    pub(super) fn lift(&mut self, is_lifted: fn(&SpeedLimit) -> bool) {
        self.0.retain(|limit| !is_lifted(limit));
    }

    pub(super) fn replace(&mut self, is_kind: fn(&SpeedLimit) -> bool, limit: Option<SpeedLimit>) {
        self.lift(is_kind);
        self.0.extend(limit);
    }

    pub(super) fn slow_motion(&self) -> Option<&SlowMotion> {
        self.0.iter().find_map(|limit| if let SpeedLimit::Election(slow) = limit { Some(slow) } else { None })
    }

    fn wait(&self) -> Option<(&Range<SimTime>, f64)> {
        self.0.iter().find_map(|limit| match limit {
            SpeedLimit::Wait { period, speed } => Some((period, *speed)),
            _ => None,
        })
    }

    /// The speed for a frame of `wall_secs` outside slow motion: the lowest that any limit allows. Lifts those that are over.
    pub(super) fn apply(&mut self, requested: f64, now: SimTime, wall_secs: f64) -> f64 {
        let mut pace =
            self.wait().filter(|(period, _)| period.contains(&now)).map_or(requested, |(_, speed)| speed);
        self.0.retain_mut(|limit| match limit {
            SpeedLimit::Election(_) => false,
            SpeedLimit::Wait { period, .. } => period.contains(&now),
            SpeedLimit::Reading { speed, secs } => {
                (pace, *secs) = (pace.min(*speed), *secs - wall_secs);
                *secs > 0.0
            }
            SpeedLimit::Selection => {
                pace = pace.min(1.0);
                true
            }
        });
        pace
    }
}

/// What the caption asks of the clock.
#[derive(Message)]
pub(crate) enum SpeedRequest {
    /// Slow down just enough for a caption with this `lifetime` to stay for `secs` on the wall clock.
    Read { lifetime: Option<Lifetime>, secs: f64 },
    /// Play in real time for a while, so that a gap doesn't close while the visitor thinks about it.
    Decide,
    /// Whether text in the caption is selected.
    Select(bool),
}

pub(crate) fn apply_speed_requests(
    mut requests: MessageReader<SpeedRequest>,
    mut simulation: ResMut<Simulation>,
) {
    for request in requests.read() {
        let reading = match *request {
            SpeedRequest::Select(is_selected) => {
                let limit = is_selected.then_some(SpeedLimit::Selection);
                simulation.playback.limits.replace(|limit| matches!(limit, SpeedLimit::Selection), limit);
                continue;
            }
            _ if simulation.playback.is_chosen => None,
            SpeedRequest::Read { lifetime, secs } => {
                lifetime.and_then(|lifetime| time_to_read(&simulation, lifetime, secs))
            }
            SpeedRequest::Decide => Some(SpeedLimit::Reading { speed: 1.0, secs: DECIDING_SECS }),
        };
        simulation.playback.limits.replace(|limit| matches!(limit, SpeedLimit::Reading { .. }), reading);
    }
}

fn time_to_read(simulation: &Simulation, lifetime: Lifetime, secs: f64) -> Option<SpeedLimit> {
    let (world, requested, wait) =
        (simulation.world(), simulation.playback.speed, simulation.playback.limits.wait());
    let fastest = wait.map_or(requested, |(_, speed)| speed.max(requested));
    let horizon = SimDuration::from_micros((fastest * secs * 1e6) as u64);
    let lasts = lifetime.measure(world, &simulation.source.scenario, horizon)?.as_secs_f64();
    // The wait for a lease is already timed for its caption, apart from the second that it takes to notice one.
    let is_timed = wait.is_some_and(|(period, speed)| {
        let left = period.end.since(world.now()).as_secs_f64();
        lasts >= 0.75 * left && left / speed >= secs - 1.0
    });
    (!is_timed).then_some(SpeedLimit::Reading { speed: lasts / secs, secs })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_lowest_limit_applies_until_it_is_over() {
        let at = SimTime::from_secs;
        let mut limits = SpeedLimits(vec![
            SpeedLimit::Reading { speed: 10.0, secs: 1.5 },
            SpeedLimit::Wait { period: at(0)..at(100), speed: 40.0 },
        ]);
        assert_eq!([0, 10, 20, 100].map(|secs| limits.apply(60.0, at(secs), 1.0) as u32), [10, 10, 40, 60]);
        assert!(limits.0.is_empty());
    }
}
