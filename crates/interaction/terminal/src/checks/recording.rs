//! Repeats the checks on a replay of the run, a little at a time. The results don't depend on how the run was played.

use switchyard_actions::operations::{Check, Failure, Reaping, with_other_rule};
use switchyard_model::{SimDuration, SimTime};
use switchyard_scheduler::metrics::Window;
use switchyard_sim::operations::reaper;
use switchyard_sim::{Intervention, Progress, World};

use super::{Lane, Lanes, Outcome, run};

/// The number of events in one slice of work.
const SLICE: u64 = 512;

/// The period that the lanes show: from shortly before the oldest active failure until after the present. It grows in steps.
pub fn period(world: &World) -> Window {
    let minutes = |at: SimTime| at.as_micros() / 60_000_000;
    let (failure, now) = (Failure::leading(world), minutes(world.now()));
    let starts = Failure::active(world).chain(failure).filter_map(|failure| failure.since(world));
    let start = starts.min().map_or(now / 30 * 30, minutes);
    // In its first minute, a cluster is still electing a leader.
    let from = start.saturating_sub(2).max(minutes(world.began()) + 1);
    let shortest = if failure == Some(Failure::Metrics) { 330 } else { 8 };
    let length = shortest * (now.saturating_sub(from) / shortest + 1).next_power_of_two();
    Window { from: SimTime::from_secs(60 * from), to: SimTime::from_secs(60 * (from + length)) }
}

#[derive(Debug)]
pub struct Recording {
    replay: World,
    /// While the metrics are lost, the same run with the other rule for absent evidence.
    other: Option<OtherRun>,
    lanes: Vec<Lane>,
    /// When the checks last ran, and how many interventions there had been.
    checked: Option<(SimTime, usize)>,
    from: SimTime,
}

#[derive(Debug)]
struct OtherRun {
    world: World,
    /// The number of interventions that it has been given, including any that it refused.
    given: usize,
}

impl Recording {
    /// The checks for the leading failure, along with one that notices each other failure.
    pub fn checks(world: &World) -> &'static [Check] {
        use Check::{HealthyJobs, Metrics, Reaper, Sacct, Sbatch, Sinfo, TestJob};
        match Failure::leading(world) {
            Some(Failure::Metrics) if Failure::Storage.is_active(world) => &[Metrics, Reaper, Sacct],
            Some(Failure::Metrics) => &[Metrics, Reaper, HealthyJobs],
            _ if Failure::Metrics.is_active(world) => &[Sinfo, Sbatch, TestJob, Sacct, Metrics],
            _ => &[Sinfo, Sbatch, TestJob, Sacct],
        }
    }

    /// Records the checks that matter in `world`, starting at `from`. `earlier` is the same run before its leading failure,
    /// and no later than `from`.
    pub fn new(mut earlier: World, from: SimTime, world: &World) -> Self {
        earlier.stop_checking();
        let is_about_metrics = Failure::leading(world) == Some(Failure::Metrics);
        let checks = Self::checks(world);
        let mut lanes =
            Vec::from_iter(checks.iter().map(|&check| Lane { check, other_rule: None, changes: Vec::new() }));
        let other = (is_about_metrics && Failure::Metrics.is_active(world)).then(|| {
            let other_rule = Some(world.operations().acts_on_absent_evidence());
            lanes.push(Lane { check: Check::Reaper, other_rule, changes: Vec::new() });
            OtherRun { given: earlier.interventions().len(), world: earlier.clone() }
        });
        Recording { replay: earlier, other, lanes, checked: None, from }
    }

    /// Does a slice of the work of catching up with `world`. Returns `false` if there was none.
    pub fn advance(&mut self, world: &World) -> bool {
        let Some(at) = self.next_check(world) else { return false };
        let mut given = self.replay.interventions().len();
        if !follow(&mut self.replay, world.interventions(), &mut given, at) {
            return true;
        }
        if let Some((other, (kept, later))) = self.other.as_mut().zip(with_other_rule(world)) {
            let course = [&world.interventions()[..kept], &later].concat();
            if !follow(&mut other.world, &course, &mut other.given, at) {
                return true;
            }
        }
        for lane in &mut self.lanes {
            let other = self.other.as_ref().filter(|_| lane.other_rule.is_some());
            let outcome = run(lane.check, other.map_or(&self.replay, |other| &other.world));
            // While the run is paused, a repair can follow its fault at the same instant.
            lane.changes.pop_if(|last| last.0 == at);
            if lane.changes.last().is_none_or(|last| last.1 != outcome) {
                lane.changes.push((at, outcome));
            }
        }
        self.checked = Some((at, given));
        true
    }

    /// The checks run right after each action, and then less and less often.
    fn next_check(&self, world: &World) -> Option<SimTime> {
        let Some((last, given)) = self.checked else {
            return Some(self.from).filter(|at| *at <= world.now());
        };
        let (done, upcoming) = world.interventions().split_at_checked(given)?;
        let next = if self.lanes[0].check == Check::Metrics {
            // The reaper's orders take effect within a second of each of its cycles.
            let cycle = last.as_micros().next_multiple_of(reaper::INTERVAL.as_micros());
            SimTime::from_micros(cycle) + SimDuration::from_secs(1)
        } else {
            last + SimDuration::from_secs(
                match done.last().map(|action| last.since(action.at).as_secs_f64()) {
                    Some(..180.0) => 5,
                    Some(..600.0) => 15,
                    Some(..3_600.0) | None => 60,
                    Some(_) => 600,
                },
            )
        };
        Some(upcoming.first().map_or(next, |action| action.at.min(next))).filter(|at| *at <= world.now())
    }

    /// The results up to the time of `world`, or as far as they are known.
    pub fn lanes(&self, world: &World, period: Window) -> Lanes {
        let known_until = self.next_check(world).unwrap_or(world.now());
        let mut lanes = self.lanes.clone();
        lanes.iter_mut().for_each(|lane| lane.changes.retain(|change| change.0 <= known_until));
        let actions = world.interventions().iter().rev().take_while(|one| one.at >= period.from);
        let actions = actions.filter_map(|one| Some((one.at, Failure::of(&one.command)?))).collect();
        Lanes { period, now: world.now(), known_until, lanes, actions }
    }

    /// The GPU-hours of healthy jobs that the reaper would have canceled with the other rule, if that is known.
    pub fn other_loss(&self, world: &World) -> Option<f64> {
        let other = &self.other.as_ref().filter(|_| self.next_check(world).is_none())?.world;
        let changes = self.lanes.last()?.changes.iter();
        let mut cancels =
            changes.filter(|change| matches!(change.1, Outcome::Reaped(reaper::Verdict::Cancel, _)));
        // After a seek back, the other run is ahead of the one that is shown.
        if cancels.next().is_none_or(|first| first.0 > world.now()) {
            return Some(0.0);
        }
        cancels.all(|later| later.0 <= world.now()).then(|| Reaping::of(other).lost_hours(other))
    }
}

/// Runs a slice of the way to `until`, with the interventions of `course` from `given` on. Returns whether it has arrived.
fn follow(world: &mut World, course: &[Intervention], given: &mut usize, until: SimTime) -> bool {
    loop {
        let (next, before) =
            (course.get(*given).filter(|next| next.at <= until), world.interventions().len());
        let progress = world.run_until(next.map_or(until, |next| next.at), SLICE);
        // The world applies its scenario's interventions by itself.
        let planned = world.interventions().len() - before;
        *given += planned;
        match next {
            _ if progress == Progress::OutOfBudget => return false,
            None => return true,
            Some(next) if planned == 0 => {
                // In a changed run, the command may no longer apply.
                drop(world.apply(next.command.clone()));
                *given += 1;
            }
            Some(_) => {}
        }
    }
}
