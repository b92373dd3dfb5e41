//! Replays a run with the scheduler alone, which is fast enough to show the rest of the day before it happens.

use std::sync::Arc;

use switchyard_engine::resolve::conditions_of;
use switchyard_model::{SimDuration, SimTime};
use switchyard_scheduler::StepwiseReplay;
use switchyard_scheduler::metrics::{Serving, Window};
use switchyard_scheduler::queues::Queues;
use switchyard_sim::{Scenario, Setting, World};

use super::day_of;

/// An eviction is only counted once its grace period is over, so the replay runs at least this far past midnight.
const OVERRUN: SimDuration = SimDuration::from_secs(3_600);

/// It uses the scheduler and the queues that are in force, but knows nothing of the visitor's faults.
#[derive(Debug)]
pub struct Outlook {
    /// `None` if the run can't be replayed.
    replay: Option<StepwiseReplay<'static>>,
    /// Everything before this moment is known.
    reached: SimTime,
    made_for: (Setting, Arc<Queues>, usize),
}

impl Outlook {
    pub fn new(scenario: &Scenario, world: &World) -> Self {
        let (mut conditions, environment) = (conditions_of(scenario), world.environment());
        conditions.queues = Arc::clone(world.queues());
        // A job that was submitted by hand must not extend the services.
        for (service, planned) in
            conditions.services.iter_mut().zip(world.services().map_or(&[][..], |plan| plan.services()))
        {
            service.until = Some(planned.end.since(SimTime::ZERO));
        }
        let (fleet, policy) = (Arc::new(world.fleet().clone()), world.policy().without_foresight());
        let replay =
            StepwiseReplay::under(fleet, world.jobs(), &policy, environment.replay_options(), &conditions);
        Outlook {
            replay: replay.ok().filter(|_| environment.initial.is_none()),
            reached: SimTime::ZERO,
            made_for: (world.setting().clone(), conditions.queues, world.jobs().len()),
        }
    }

    /// Whether the world still has the scheduler, the queues and the jobs that this was made for.
    pub fn fits(&self, world: &World) -> bool {
        let (setting, queues, jobs) = &self.made_for;
        setting == world.setting() && queues == world.queues() && *jobs == world.jobs().len()
    }

    /// Replays one more instant of the day that `shown` is in. Returns `false` if there was nothing left to do.
    pub fn advance(&mut self, shown: &World) -> bool {
        let until = day_of(shown).to + self.made_for.1.grace().max(OVERRUN);
        let Some(replay) = self.replay.as_mut().filter(|_| self.reached < until) else { return false };
        match replay.advance(until) {
            Ok(true) => {
                self.reached = self.reached.max(replay.now().min(until - SimDuration::from_micros(1)));
            }
            Ok(false) => self.reached = until,
            Err(_) => self.replay = None,
        }
        true
    }

    pub(super) const fn is_available(&self) -> bool {
        self.replay.is_some()
    }

    /// As much of the period as has been replayed.
    pub(super) fn serving_in(&self, period: Window) -> Option<Serving> {
        let to = period.to.min(self.reached);
        self.replay.as_ref().filter(|_| period.from < to)?.serving_in(Window { to, ..period })
    }
}
