//! Runs a copy of a world ahead, a slice at a time, to find the exact moment at which a step ends.

use switchyard_model::SimTime;
use switchyard_sim::{Progress, World};

/// The event budget of any step: about three simulated hours of the default cluster.
const MOST_EVENTS: u64 = 600_000;
/// A step may exceed `MOST_EVENTS` if it is on course to reach its time limit within this many events. A recorded lab can start
/// days into a run.
pub(super) const MOST_EVENTS_ON_COURSE: u64 = 20_000_000;
/// A long way is covered in larger slices, up to this size, so that it doesn't take thousands of frames.
const LARGEST_SLICE: u64 = 40_000;
/// The number of events per slice, which takes a few milliseconds.
pub(super) const SLICE: u64 = 3_000;
const TOO_LONG: &str = "this step needs too many simulation events; shorten it, or use longer intervals in the scenario's \"timing\"";

#[derive(Clone, Debug)]
pub(super) struct Lookahead {
    pub world: World,
    pub is_done: bool,
    /// The events of one slice.
    pub slice: u64,
    limit: SimTime,
    first_event: u64,
    start: SimTime,
}

impl Lookahead {
    pub(super) fn new(world: World, limit: SimTime) -> Self {
        Lookahead {
            first_event: world.steps(),
            start: world.now(),
            world,
            is_done: false,
            slice: SLICE,
            limit,
        }
    }

    /// Runs one slice. `ends` is only called between instants, where the page's clock can also stop.
    pub(super) fn advance(&mut self, ends: &mut dyn FnMut(&World) -> bool) -> Result<(), String> {
        let pause = self.world.steps() + self.slice.max((self.events() / 16).min(LARGEST_SLICE));
        while !self.is_done && self.world.steps() < pause {
            let next = self.world.next_at().map_or(self.limit, |next| next.min(self.limit));
            let reached = self.world.run_until(next, self.slice) == Progress::Reached;
            self.is_done = reached && (next == self.limit || ends(&self.world));
        }
        let [covered, whole] =
            [self.world.now(), self.limit].map(|at| u128::from(at.since(self.start).as_micros()));
        let is_on_course = u128::from(self.events()) * whole < u128::from(MOST_EVENTS_ON_COURSE) * covered;
        if self.events() <= MOST_EVENTS || is_on_course { Ok(()) } else { Err(TOO_LONG.to_owned()) }
    }

    fn events(&self) -> u64 {
        self.world.steps() - self.first_event
    }
}

/// Runs a world to `at` without yielding.
pub(super) fn run_to(world: &mut World, at: SimTime) -> Result<(), String> {
    match world.run_until(at, MOST_EVENTS) {
        Progress::Reached => Ok(()),
        Progress::OutOfBudget => Err(TOO_LONG.to_owned()),
    }
}
