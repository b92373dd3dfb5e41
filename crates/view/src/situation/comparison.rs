//! The other runs that this one is compared with. A worker simulates them, so they may be a moment behind.

use switchyard_actions::baseline::{BaselineView, Course, Load, Point};
use switchyard_model::SimDuration;
use switchyard_sim::{Command, Intervention, World};

use super::Context;
use crate::metrics::whole_percent;

/// A smaller difference in total wait time is the jitter of messages, not another schedule.
pub(crate) const LEAST_HOURS: f64 = 0.05;
/// At first, a change moves the queue either way, so its explanation stays for this long before the comparison replaces it.
pub(super) const SETTLING: SimDuration = SimDuration::from_secs(300);

#[derive(Clone, Debug)]
pub(crate) struct Comparison {
    /// The run without the last action.
    pub baseline: BaselineView,
    /// The run that the live charts compare with, and its recent samples.
    pub reference: Reference,
    pub history: Vec<Load>,
    /// Whether the worker is so far behind that its numbers have to name their time.
    pub is_behind: bool,
    pub reversal: Option<Reversal>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Reference {
    Untouched,
    Baseline,
    /// The scene shows the baseline.
    VisitorsRun,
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
        let reference = match view.swapped {
            true => Reference::VisitorsRun,
            false if context.is_lab || view.difference.untouched.is_empty() => Reference::Baseline,
            false => Reference::Untouched,
        };
        let load = |&Point { at, pending, working, stuck, .. }: &Point| Load { at, pending, working, stuck };
        // The reasons come from the baseline, which is the untouched cluster only after a single action.
        let reversal =
            match actions.first().filter(|first| first.at == view.since).map(|first| &first.command) {
                Some(Command::SetBackfill(true)) => reversal(other, shown, world.units()),
                Some(
                    Command::SetBackfill(false)
                    | Command::CrashNode(_)
                    | Command::CrashReplica(_)
                    | Command::Partition(_),
                ) => reversal(shown, other, world.units()),
                _ => None,
            };
        Some(Comparison {
            baseline: view.clone(),
            reference,
            history: match reference {
                Reference::Untouched => view.difference.untouched.clone(),
                _ => other.curve.iter().map(load).collect(),
            },
            is_behind: world.now().since(view.difference.at).as_secs_f64() > context.speed.max(60.0),
            reversal,
        })
    }

    /// The hours that jobs have spent pending since the last action, minus those in the baseline.
    pub(crate) fn extra_wait(&self) -> f64 {
        let waited = |course: &Course| course.curve.last().map_or(0.0, |now| now.waited.as_secs_f64());
        let [shown, other] = self.baseline.courses().map(waited);
        (shown - other) / 3_600.0
    }

    pub(super) fn shows_a_difference(&self) -> bool {
        let [shown, other] = self.baseline.courses();
        let has_settled = self.baseline.difference.at.since(self.baseline.since) >= SETTLING;
        shown.failed != other.failed || has_settled && self.extra_wait().abs() >= LEAST_HOURS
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
