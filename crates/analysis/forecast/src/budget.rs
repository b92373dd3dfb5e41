//! How much work a forecast may do. Work is counted, not timed, so every computer gives the same answer.
//!
//! With a long queue, nearly all the work is in Slurm's backfill cycles and priority updates. A simulation runs all of them
//! until its first allowance is spent. After that, it runs one cycle after a job has ended, as often as it can afford, and
//! few in between. Main passes have their own allowance, after which they are spaced out too.
//!
//! Two simulations get the whole budget: the one that uses time limits, and the first sample. The other samples stop early
//! if they are expensive. So the jobs that start soon, whose times depend most on the sample, get all the samples. A job
//! that any of them didn't reach gets its times from the first two simulations.
//!
//! With a policy other than Slurm's, a simulation skips nothing. It stops when its budget is spent, or after a
//! simulated day if it has used an eighth of it.
//!
//! Under KAI, the search for victims has a budget of its own. A simulation gives up on a search that takes too long,
//! and stops searching once that budget is spent. The headline then says that jobs may preempt others sooner than
//! forecast.
//!
//! | pending jobs × nodes | samples (`--draws`) |
//! |---|--:|
//! | under 100,000 | 15 |
//! | under 2 million | 7 |
//! | under 8 million | 3 |
//! | more | 1 |
//!
//! When that product is below 10 million, the budget grows as the snapshot shrinks, up to 10 times, so a smaller
//! snapshot can take a few times as long as a large one. Each what-if and remedy repeats all the simulations.
//!
//! For the budget, each pending array task counts as a job on at least 700 nodes. For the number of samples, the
//! cluster counts as at least one node per 1,000 tasks.
//!
//! # What the answer says when the budget is spent
//!
//! | what a simulation does | what the answer says |
//! |---|---|
//! | Skips backfill cycles and priority updates, and shortens very expensive cycles. It spaces out main passes too if they are expensive. | "Times after 12:10 are approximate", in the headline of the jobs that start later |
//! | Stops, because even that isn't enough, or after 30 days | The job "should start after" that time |
//! | Stops early, because it isn't one of the first two | The times "come from 2 runs" |
//! | Leaves out remedies, dropping the top-priority remedy last | "These changes were not tried" |

use switchyard_model::{SimDuration, SimTime};
use switchyard_scheduler::{Discipline, SlurmParams, StepwiseReplay, Throttle};

use super::{ForecastError, LiveCluster};

/// The furthest that a forecast looks ahead.
pub(super) const HORIZON: SimDuration = SimDuration::from_secs(30 * 86_400);

/// How many runs get the whole budget: the one that uses time limits, and one sample. The others are *extra*.
pub(super) const FULL_RUNS: usize = 2;

/// The allowances below are for this many pending jobs times nodes, or more. Smaller snapshots get up to [`MAX_SCALE`] times
/// as much, except for [`AT_FIRST`] and [`EXTRA`]. All are in the units of [`switchyard_scheduler::Work`].
const LARGE: u64 = 10_000_000;
const MAX_SCALE: u64 = 10;
/// A few arrays can keep a small cluster busy for weeks, so each task counts as a job on at least this many nodes.
const NODES_PER_TASK: u64 = 700;
/// The initial work allowance for timers (backfill cycles and priority updates), within which none is skipped.
const AT_FIRST: u64 = 30_000_000;
/// What is added to [`AT_FIRST`] as the pending jobs start, so that a short queue is simulated exactly.
const EXACT_BY_STARTS: u64 = 12_000_000;
/// How far an extra run may exceed those two before it gives up.
const EXTRA: u64 = 50_000_000;
/// The work allowance for throttled timers, earned as the pending jobs start.
const BY_STARTS: u64 = 35_000_000;
/// The work allowance for throttled timers, earned as time passes, so that backfill goes on while the queue is blocked.
const BY_TIME: u64 = 12_000_000;
/// While no job ends, throttled timers pause for the simulated period so far divided by this.
const LULL: u64 = 16;
/// The work allowance for one backfill cycle.
const CYCLE: u64 = 12_000_000;
/// The work allowance for main passes, before they are spaced out.
const PASSES_AT_FIRST: u64 = 65_000_000;
/// The extra work allowance for throttled main scheduling passes, granted about each time the simulated period triples.
const PASSES_PER_SPAN: u64 = 16_000_000;
/// The work allowance for all passes. The run stops when this is spent.
const PASSES: u64 = 130_000_000;
/// The minimum simulated period used to compute the delay between throttled main scheduling passes.
const SHORTEST_SPAN: SimDuration = SimDuration::from_secs(6 * 3_600);
/// The work allowance for one job's baseline and remedies together, per full run.
const QUESTION: u64 = 230_000_000;
/// The work allowance for a [brief](Budget::brief) run.
const BRIEF: u64 = 15_000_000;
/// What it costs to load one job into a run.
const LOADING: u64 = 4_500;

/// The work allowance for a run under a non-Slurm policy, in the units of [`estimate`].
const ESTIMATED: u64 = 400_000_000;
/// Beyond this horizon, future submissions dominate, so a run under a non-Slurm policy only continues while it has cost little.
const NEAR: SimDuration = SimDuration::from_secs(86_400);

/// The allowances of one run.
#[derive(Clone, Copy, Debug)]
pub(super) struct Budget {
    from: SimTime,
    pub(super) effort: u64,
    scale: u64,
    loading: u64,
    pending: u64,
    /// Whether the run stops after `BRIEF` units of work, instead of skipping backfill cycles and priority updates.
    is_brief: bool,
    is_extra: bool,
    estimated: u64,
    /// What main passes had cost at the last check.
    passes: u64,
    throttle: Throttle,
    /// When the timers last resumed.
    resumed: SimTime,
    /// How many jobs had ended by then.
    ended: usize,
}

/// What a run may do next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Verdict {
    Continue,
    /// The run continues, but the scheduler skips some of its work.
    Approximate,
    Stop,
    /// An extra run stops, and leaves the remaining jobs to the full runs.
    GiveUp,
}

impl Budget {
    pub(super) fn new(live: &LiveCluster, effort: u32) -> Self {
        let pending = live.jobs.len().saturating_sub(live.initial.running.len()).max(1) as u64;
        let tasks = live.pending_array_tasks() as u64;
        let size = (pending * live.fleet.nodes().len().max(1) as u64).max(tasks * NODES_PER_TASK);
        let scale = (LARGE / size).clamp(1, MAX_SCALE) * u64::from(effort);
        let throttle = Throttle { cycle_limit: Some(CYCLE * scale), ..Throttle::default() };
        Budget {
            from: live.initial.at,
            effort: effort.into(),
            scale,
            loading: LOADING * live.jobs.len() as u64,
            pending,
            is_brief: false,
            is_extra: false,
            estimated: 0,
            passes: 0,
            throttle,
            resumed: SimTime::ZERO,
            ended: 0,
        }
    }

    /// This budget, restricted so that a run stops after `BRIEF` units of work.
    pub(super) const fn brief(self) -> Self {
        Budget { is_brief: true, ..self }
    }

    /// This budget, for the run with this index.
    pub(super) const fn for_run(self, run: usize) -> Self {
        Budget { is_extra: run >= FULL_RUNS, ..self }
    }

    /// Advances a run to its next event, skipping what it can't afford. Returns `false` if there is none.
    pub(super) fn advance(
        &mut self,
        replay: &mut StepwiseReplay<'_>,
        discipline: &Discipline,
    ) -> Result<bool, ForecastError> {
        // Timers that resume stay on for one `bf_interval`, or a priority update could use up the allowance before the cycle.
        if let Some(params) = discipline.slurm_params().filter(SlurmParams::has_backfill) {
            let interval = SimDuration::from_micros(params.bf_interval as u64 * 1_000_000 - 1);
            replay.set_throttle(Throttle { timers_resume: SimTime::ZERO, ..self.throttle });
            if replay.advance(self.resumed + interval).map_err(ForecastError::of)? {
                return Ok(true);
            }
        }
        replay.set_throttle(self.throttle);
        let has_advanced = replay.advance(SimTime::MAX).map_err(ForecastError::of)?;
        if replay.now() >= self.throttle.timers_resume {
            (self.resumed, self.ended) = (replay.now(), ended(replay));
        }
        Ok(has_advanced)
    }

    /// What a run has cost so far.
    pub(super) fn spent(&self, replay: &StepwiseReplay<'_>) -> u64 {
        self.loading + replay.work().timers + replay.work().passes
    }

    /// How many remedies can be simulated for a job whose baseline forecast took `spent` units of work per full run.
    pub(super) fn remedies(&self, spent: u64) -> usize {
        let cases = QUESTION.saturating_mul(self.scale) / spent.max(self.loading).max(1);
        usize::try_from(cases.saturating_sub(1)).unwrap_or(usize::MAX)
    }

    /// Whether one remedy can still be simulated with [brief](Self::brief) runs, after a baseline that cost `spent` per full run.
    pub(super) const fn allows_brief(&self, spent: u64) -> bool {
        spent + self.loading <= (QUESTION - BRIEF).saturating_mul(self.scale)
    }

    /// Decides whether the run may continue. To be called after each step, with the number of jobs that have started
    /// since the snapshot.
    pub(super) fn check(
        &mut self,
        replay: &StepwiseReplay<'_>,
        discipline: &Discipline,
        started: usize,
    ) -> Verdict {
        if discipline.slurm_params().is_none() {
            self.estimated += estimate(replay, discipline);
            let is_near = replay.now() <= self.from + NEAR.saturating_mul(self.effort);
            let allowed = if is_near { ESTIMATED } else { ESTIMATED / 8 };
            return if self.estimated > allowed * self.effort { Verdict::Stop } else { Verdict::Continue };
        }
        let (work, started) = (replay.work(), self.pending.min(started as u64));
        let exact = AT_FIRST * self.effort + EXACT_BY_STARTS * started / self.pending * self.scale;
        if self.is_extra && work.timers.max(work.passes) > exact + EXTRA * self.effort {
            return Verdict::GiveUp;
        }
        let (timers, passes) = (work.timers / self.scale, work.passes / self.scale);
        if passes > PASSES || self.is_brief && timers + passes > BRIEF {
            return Verdict::Stop;
        }
        let now = replay.now();
        self.throttle.timers_resume = match work.timers.saturating_sub(exact) / self.scale {
            0 => self.from,
            spent if ended(replay) > self.ended => self.timers_resume(spent, started),
            // A cycle seldom starts a job unless one has ended since the last cycle.
            spent => {
                let lull = SimDuration::from_micros(self.resumed.since(self.from).as_micros() / LULL);
                self.timers_resume(spent, started).max(self.resumed + lull)
            }
        };
        let last = passes - std::mem::replace(&mut self.passes, passes);
        if passes > PASSES_AT_FIRST && now >= self.throttle.passes_resume {
            let span = now.since(self.from).max(SHORTEST_SPAN);
            self.throttle.passes_resume =
                now + SimDuration::from_micros(span.as_micros() / PASSES_PER_SPAN).saturating_mul(last);
        }
        let is_paused = self.throttle.timers_resume.max(self.throttle.passes_resume) > now;
        if is_paused || work.has_cut_a_cycle { Verdict::Approximate } else { Verdict::Continue }
    }

    /// When backfill cycles and priority updates may resume: the time at which their allowance catches up with the work
    /// `spent` on them while throttled, if no more jobs start.
    ///
    /// The allowance grows with the square roots of the jobs started and the time elapsed. That favors the near future, where
    /// an error of the same size matters more.
    fn timers_resume(&self, spent: u64, started: u64) -> SimTime {
        let by_starts = (BY_STARTS.pow(2) / self.pending * started).isqrt();
        let owed = u128::from(spent.saturating_sub(by_starts).min(BY_TIME));
        let wait = u128::from(HORIZON.as_micros()) * owed.pow(2) / u128::from(BY_TIME).pow(2);
        self.from + SimDuration::from_micros(wait as u64)
    }
}

/// How many attempts have ended in a run.
fn ended(replay: &StepwiseReplay<'_>) -> usize {
    replay.spans().len().saturating_sub(replay.cluster().running().len())
}

/// Estimates the cost of a scheduling pass, which scans the queue and plans part of it on the nodes.
fn estimate(replay: &StepwiseReplay<'_>, discipline: &Discipline) -> u64 {
    let (waiting, nodes) = (replay.cluster().waiting() as u64, replay.cluster().nodes().len() as u64);
    let planned = if discipline.is_conservative() { waiting } else { waiting.min(200) };
    1_000 + waiting + planned * (100 + nodes / 8)
}
