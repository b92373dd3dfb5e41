//! Replays a run with the scheduler alone, which is fast enough to show the rest of the day before it happens.

use std::sync::Arc;

use switchyard_model::{Repair, SimDuration, SimTime};
use switchyard_runs::resolve::conditions_of;
use switchyard_scheduler::StepwiseReplay;
use switchyard_scheduler::metrics::{Serving, Window};
use switchyard_scheduler::queues::Queues;
use switchyard_sim::{Command, Intervention, Scenario, Setting, World};

use super::day_of;
use crate::day;

/// An eviction is only counted once its grace period is over, so the replay runs at least this far past midnight.
const OVERRUN: SimDuration = SimDuration::from_secs(3_600);

/// A scheduler-only replay that forecasts the rest of the day. It repeats kills, restarts and changes of reclaim. After any other
/// action, it only takes over the scheduler, the queues and the jobs that the world has now.
#[derive(Debug)]
pub struct Outlook {
    /// `None` if the run can't be replayed.
    replay: Option<StepwiseReplay<'static>>,
    /// Everything before this moment is known.
    reached: SimTime,
    seed: u64,
    actions: Vec<Intervention>,
    /// How many of the actions the replay has passed.
    passed: usize,
    /// What it took over from the world, if it can't repeat the actions.
    taken_over: Option<(Setting, Arc<Queues>, usize)>,
}

impl Outlook {
    /// `actions` are all interventions of the run, including future ones.
    pub fn new(scenario: &Scenario, world: &World, actions: &[Intervention]) -> Self {
        let (mut conditions, environment) = (conditions_of(scenario), world.environment());
        let reliability = &mut conditions.reliability;
        let takes_kills = !reliability.has_failures() && reliability.spares == 0;
        let repeats = actions.iter().all(|action| {
            matches!(action.command, Command::SetReclaim(_)) || takes_kills && day::is_kill_or_restart(action)
        });
        if !repeats {
            conditions.queues = Arc::clone(world.queues());
        } else if takes_kills {
            (reliability.fault_trace, reliability.repair) = (day::kills(actions), Repair::Typical);
        }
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
            seed: scenario.seed,
            actions: actions.to_vec(),
            passed: if repeats { 0 } else { actions.len() },
            taken_over: (!repeats).then(|| (world.setting().clone(), conditions.queues, world.jobs().len())),
        }
    }

    /// Whether the run is still the one that this was made for.
    pub fn fits(&self, world: &World, actions: &[Intervention]) -> bool {
        self.actions == actions
            && self.taken_over.as_ref().is_none_or(|(setting, queues, jobs)| {
                setting == world.setting() && queues == world.queues() && *jobs == world.jobs().len()
            })
    }

    pub(crate) const fn has_every_action(&self) -> bool {
        self.taken_over.is_none()
    }

    /// Replays one more instant of the day that `shown` is in. Returns `false` if there was nothing left to do.
    pub fn advance(&mut self, shown: &World) -> bool {
        self.advance_through(day_of(shown))
    }

    pub(crate) fn advance_through(&mut self, day: Window) -> bool {
        let Some(replay) = &mut self.replay else { return false };
        let until = day.to + replay.cluster().queues().grace().max(OVERRUN);
        if self.reached >= until {
            return false;
        }
        let next = self.actions.get(self.passed).filter(|next| next.at < until);
        match replay.advance(next.map_or(until, |next| next.at)) {
            Ok(true) => {
                self.reached = self.reached.max(replay.now().min(until - SimDuration::from_micros(1)));
            }
            Ok(false) if let Some(action) = next => {
                self.passed += 1;
                if let Command::SetReclaim(on) = action.command {
                    let mut queues = Arc::clone(replay.cluster().queues());
                    Arc::make_mut(&mut queues).reclaim = Some(on);
                    // The world also ignores a change that its scheduler rejects.
                    drop(replay.set_queues(queues, self.seed));
                }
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
    pub(crate) fn serving_in(&self, period: Window) -> Option<Serving> {
        let to = period.to.min(self.reached);
        self.replay.as_ref().filter(|_| period.from < to)?.serving_in(Window { to, ..period })
    }
}
