//! The other run that this one is compared with. A worker simulates it, so it may be a moment behind.

use switchyard_actions::baseline::{BaselineView, Course, Point};
use switchyard_model::{SimDuration, SimTime};
use switchyard_sim::{Command, Intervention, World};

use super::Context;
use crate::metrics::whole_percent;

/// A smaller difference in total wait time is the jitter of messages, not another schedule.
pub(crate) const LEAST_HOURS: f64 = 0.05;
/// At first, a change moves the queue either way, so its explanation stays for this long before the comparison replaces it.
pub(super) const SETTLING: SimDuration = SimDuration::from_secs(300);

#[derive(Clone, Debug)]
pub(crate) struct Comparison {
    pub baseline: BaselineView,
    /// When the visitor last acted.
    acted_at: SimTime,
    /// Whether the worker is so far behind that its numbers have to name their time.
    pub is_behind: bool,
    pub reversal: Option<Reversal>,
}

/// Why the run that should be worse is ahead in the live charts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Reversal {
    Unaccepted,
    Failed,
    Reordered,
    LateJobs,
    EarlyJobs,
    Stalled,
}

impl Comparison {
    pub(super) fn of(world: &World, context: Context<'_>, actions: &[Intervention]) -> Option<Self> {
        // After a seek into the past, the last reply is about the future.
        let view = context.baseline.filter(|view| view.swapped || view.difference.at <= world.now())?;
        let [shown, other] = view.courses();
        let omitted = &actions[actions.partition_point(|one| one.at < view.since)..];
        let is_harmful = |one: &Intervention| {
            matches!(
                one.command,
                Command::SetBackfill(false)
                    | Command::CrashNode(_)
                    | Command::CrashReplica(_)
                    | Command::Partition(_)
            )
        };
        // After a mix of good and bad changes, neither run is expected to be ahead.
        let reversal = match omitted {
            [only] if only.command == Command::SetBackfill(true) => reversal(other, shown, world.units()),
            [_, ..] if omitted.iter().all(is_harmful) => reversal(shown, other, world.units()),
            _ => None,
        };
        Some(Comparison {
            baseline: view.clone(),
            acted_at: omitted.last().map_or(view.since, |last| last.at),
            is_behind: world.now().since(view.difference.at).as_secs_f64() > context.speed.max(60.0),
            reversal,
        })
    }

    /// Whether the runs differ by more than the last action.
    pub(crate) fn spans_several_actions(&self) -> bool {
        self.baseline.since < self.acted_at
    }

    /// The hours that jobs have spent pending since the runs diverged, minus those in the other run.
    pub(crate) fn extra_wait(&self) -> f64 {
        let waited = |course: &Course| course.curve.last().map_or(0.0, |now| now.waited.as_secs_f64());
        let [shown, other] = self.baseline.courses().map(waited);
        (shown - other) / 3_600.0
    }

    pub(super) fn shows_a_difference(&self) -> bool {
        let [shown, other] = self.baseline.courses();
        let has_settled = self.baseline.difference.at.since(self.acted_at) >= SETTLING;
        shown.failed != other.failed && (has_settled || !self.spans_several_actions())
            || has_settled && self.extra_wait().abs() >= LEAST_HOURS
    }
}

fn reversal(worse: &Course, better: &Course, units: u32) -> Option<Reversal> {
    let (worse_now, better_now) = (worse.curve.last()?, better.curve.last()?);
    let shown = |now: &Point| whole_percent(100.0 * f64::from(now.working) / f64::from(units.max(1)));
    if worse_now.working > better_now.working && shown(worse_now) != shown(better_now) {
        return match (worse.late_units, worse.early_units) {
            (0, 0) => (better_now.stuck > 0).then_some(Reversal::Stalled),
            (late, early) if late >= early => Some(Reversal::LateJobs),
            _ => Some(Reversal::EarlyJobs),
        };
    }
    (worse_now.pending < better_now.pending).then_some(
        if better.own_jobs > 0 || worse.waiting > worse_now.pending {
            Reversal::Unaccepted
        } else if worse.failed > better.failed {
            Reversal::Failed
        } else {
            Reversal::Reordered
        },
    )
}
