//! Simulates one run of a case, within a work budget that is the same on every computer.

use std::collections::{BTreeMap, BTreeSet};

use switchyard_model::{JobId, SimTime};
use switchyard_scheduler::Reason;

use super::blockers::Stay;
use super::budget::{Budget, FULL_RUNS, HORIZON, Verdict};
use super::change::Case;
use super::{ForecastError, LiveCluster, Start, kubernetes};

/// The result of one simulation run, including when each pending job or pod started.
#[derive(Clone, Default)]
pub(super) struct Played {
    pub(super) starts: BTreeMap<JobId, SimTime>,
    /// Empty for a run of pods, or one that has a target.
    pub(super) stays: Vec<Stay>,
    never: BTreeSet<JobId>,
    /// The jobs for which the files don't show whether they can start.
    pub(super) undecided: BTreeSet<JobId>,
    /// The time when the run was cut short, if jobs that might still start were left.
    pub(super) stopped: Option<SimTime>,
    /// Whether the run was cut short because it is an extra one.
    pub(super) gave_up: bool,
    /// The time from which the run skipped scheduling passes to stay within its work budget.
    pub(super) approximate_after: Option<SimTime>,
    /// The work of the whole run, and up to each job's start.
    pub(super) spent: u64,
    spent_until: BTreeMap<JobId, u64>,
    /// The pods that started after preempting others.
    pub(super) preemptors: BTreeSet<JobId>,
    /// The pods whose start followed the assumed end of a pod without a deadline, with that pod's index.
    pub(super) guessed: BTreeMap<JobId, usize>,
    /// The waits and losses of the jobs of Kueue, Volcano or KAI.
    pub(super) records: BTreeMap<JobId, kubernetes::JobRecord>,
    /// The first jobs that were seen to evict each other over and over.
    pub(super) eviction_loop: BTreeSet<JobId>,
}

impl Played {
    /// The work that a run would take if it stopped when this job starts.
    pub(super) fn cost_of(&self, job: JobId) -> u64 {
        let otherwise = if self.never.contains(&job) { 0 } else { self.spent };
        self.spent_until.get(&job).copied().unwrap_or(otherwise)
    }

    pub(super) fn start(&self, job: JobId) -> Start {
        match (self.starts.get(&job), self.stopped) {
            (Some(at), _) => Start::At(*at),
            (None, Some(at)) if !self.never.contains(&job) => Start::After(at),
            _ => Start::Never,
        }
    }
}

/// A job's start in each run that counts for it. If an extra run gave up before the job started, none of them counts, since
/// the others would be the ones with early starts.
pub(super) fn starts(runs: &[Played], job: JobId) -> Vec<Start> {
    let is_missed = runs.iter().any(|run| run.gave_up && matches!(run.start(job), Start::After(_)));
    runs.iter().take(if is_missed { FULL_RUNS } else { runs.len() }).map(|run| run.start(job)).collect()
}

/// The jobs that can't start no matter which others end, and the jobs that depend on them.
pub(super) fn never_starting(live: &LiveCluster, case: &Case) -> Result<BTreeSet<JobId>, ForecastError> {
    if kubernetes::simulates(live, case) {
        // A pod-by-pod run finds the other stuck jobs itself, when no pod is left that could end.
        return Ok(case.cancelled.clone());
    }
    let jobs = case.jobs(live, 0, 0);
    let mut never = case.cancelled.clone();
    never.extend(&case.initial.held);
    for waiting in live.resume(&jobs, &case.policy.backfill_off(), &case.initial)?.explain().waiting {
        let is_final = match &waiting.reason {
            Reason::Limit { excess, .. } => excess.asked > excess.most,
            Reason::Licences { asked, total, .. } => asked > total,
            Reason::Held
            | Reason::NodesUnavailable { .. }
            | Reason::DependencyNeverSatisfied { .. }
            | Reason::PartitionDown { .. }
            | Reason::PartitionTimeLimit { .. }
            | Reason::PartitionNodeLimit { .. } => true,
            reason => reason.slurm_code() == "BadConstraints",
        };
        never.extend(is_final.then_some(waiting.job));
    }
    // One pass is enough, because a job is submitted after its dependencies.
    for job in &jobs {
        if live.started(job.spec.id).is_none()
            && job.spec.terms.after.iter().any(|on| never.contains(&on.job))
        {
            never.insert(job.spec.id);
        }
    }
    Ok(never)
}

/// Simulates until `target` has started, or until every job that can start has.
pub(super) fn play(
    live: &LiveCluster,
    (case, never): (&Case, &BTreeSet<JobId>),
    (seed, run): (u64, usize),
    budget: Budget,
    target: Option<JobId>,
) -> Result<Played, ForecastError> {
    if let Some(pods) = &live.pods
        && kubernetes::simulates(live, case)
    {
        let played =
            kubernetes::play((live, pods), case, &case.jobs(live, seed, run), budget.effort, target)?;
        return Ok(Played { never: never.clone(), ..played });
    }
    let mut replay = live.resume(&case.jobs(live, seed, run), &case.policy, &case.initial)?;
    let mut budget = budget.for_run(run);
    let is_awaited = |job: &JobId| !never.contains(job) && target.is_none_or(|target| target == *job);
    let mut awaited: BTreeSet<JobId> = live.waiting().map(|spec| spec.id).filter(is_awaited).collect();
    let mut played = Played { never: never.clone(), undecided: case.undecided.clone(), ..Played::default() };
    let running = replay.spans().len();
    let mut seen = running;
    while !awaited.is_empty() && budget.advance(&mut replay, &case.policy.discipline)? {
        if replay.now() > live.initial.at + HORIZON {
            played.stopped = Some(live.initial.at + HORIZON);
            break;
        }
        played.spent = budget.spent(&replay);
        for span in replay.spans().iter().skip(seen).filter(|span| awaited.remove(&span.job)) {
            played.starts.insert(span.job, span.start);
            played.spent_until.insert(span.job, played.spent);
        }
        seen = replay.spans().len();
        match budget.check(&replay, &case.policy.discipline, seen - running) {
            _ if awaited.is_empty() => {}
            Verdict::Continue => {}
            Verdict::Approximate => _ = played.approximate_after.get_or_insert(replay.now()),
            verdict @ (Verdict::Stop | Verdict::GiveUp) => {
                (played.stopped, played.gave_up) = (Some(replay.now()), verdict == Verdict::GiveUp);
                break;
            }
        }
    }
    if target.is_none() {
        played.stays.extend(replay.spans().iter().map(|span| Stay {
            job: span.job,
            from: span.start,
            until: span.end,
            placement: span.placement.clone(),
        }));
    }
    Ok(played)
}
