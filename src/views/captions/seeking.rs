//! The caption of a seek that takes a while.

use switchyard_actions::words::moment;
use switchyard_model::SimTime;
use switchyard_view::captions::Caption;

use crate::driver::Simulation;

/// A seek that ends within this many seconds needs no caption.
const QUIET_SECS: f64 = 0.3;

#[derive(Default)]
pub(crate) struct Seeking(Option<Seek>);

struct Seek {
    goal: SimTime,
    /// The earliest time that the run has shown since. A seek into the past starts from a copy before its goal.
    from: SimTime,
    /// When it began, in seconds since the page loaded.
    began: f64,
}

impl Seeking {
    pub(crate) fn caption(&mut self, simulation: &Simulation, wall_secs: f64) -> Option<Caption> {
        let now = simulation.world().now();
        let goal = simulation.playback.goal().filter(|goal| simulation.timeline().is_slow_to_seek(*goal));
        self.0.take_if(|seek| Some(seek.goal) != goal);
        let seek = self.0.get_or_insert(Seek { goal: goal?, from: now, began: wall_secs });
        seek.from = seek.from.min(now);
        let share = now.since(seek.from).as_secs_f64() / seek.goal.since(seek.from).as_secs_f64().max(1.0);
        let title = format!("Going to {}…", moment(seek.goal, SimTime::ZERO));
        let body = format!("{:.0}% done", 100.0 * share);
        (wall_secs - seek.began >= QUIET_SECS).then(|| Caption { body, ..Caption::of_notice(&title) })
    }
}
