//! The event loop, which lets a scheduler make all its decisions up to the next event of a pod, and then delivers that event.

use switchyard_model::SimTime;

use crate::{Event, Lifecycle};

/// A scheduler together with the pods that it places.
pub trait Simulation {
    /// Identifies a pod in the [`Lifecycle`].
    type Key: Copy + Ord;

    /// The events that are planned.
    fn lifecycle(&mut self) -> &mut Lifecycle<Self::Key>;

    /// Whether the run can end although events remain, for example because the jobs of interest have started.
    fn is_done(&self) -> bool;

    /// Lets the scheduler act once, if it does so before `limit`. Returns when it did, and how many attempts that counts as.
    fn schedule_before(&mut self, limit: SimTime) -> Option<(SimTime, u64)>;

    /// Applies an event.
    fn handle(&mut self, now: SimTime, key: Self::Key, event: Event);
}

/// When [`drive`] gives up.
#[derive(Clone, Copy, Debug)]
pub struct Limits {
    /// Later events are not delivered.
    pub until: SimTime,
    /// The number of scheduling attempts, which bounds the CPU time of a run.
    pub attempts: u64,
}

/// Runs a simulation until it is done or nothing more happens. If it reaches a limit first, returns the time at which it stopped.
pub fn drive(simulation: &mut impl Simulation, limits: Limits) -> Option<SimTime> {
    let mut attempts: u64 = 0;
    while !simulation.is_done() {
        let next = simulation.lifecycle().next_at();
        let limit = next.map_or(limits.until, |next| next.min(limits.until));
        if let Some((at, count)) = simulation.schedule_before(limit) {
            attempts = attempts.saturating_add(count);
            if attempts > limits.attempts {
                return Some(at);
            }
        } else if next? > limits.until {
            return Some(limits.until);
        } else {
            let (at, key, event) = simulation.lifecycle().pop()?;
            simulation.handle(at, key, event);
        }
    }
    None
}
