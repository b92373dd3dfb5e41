//! One run of a case, with a bound on its work that is the same on every machine.

use std::collections::{BTreeMap, BTreeSet};

use switchyard_model::{JobId, SimDuration, SimTime};
use switchyard_scheduler::{Discipline, Policy, Reason, StepwiseReplay};

use super::change::Case;
use super::{LiveCluster, NowError, Start, kubernetes};

/// No run looks further ahead.
pub(super) const HORIZON: SimDuration = SimDuration::from_secs(30 * 86_400);
/// What one run may cost, in the units of [`cost`].
const WORK: u64 = 400_000_000;
/// Beyond this, later submissions decide much, so a run goes on only while it has cost little.
const NEAR: SimDuration = SimDuration::from_secs(86_400);
const WORK_BEYOND: u64 = WORK / 8;

/// When the waiting jobs started.
pub(super) struct Played {
    starts: BTreeMap<JobId, SimTime>,
    never: BTreeSet<JobId>,
    /// Where it was stopped with jobs left that might start.
    pub(super) stopped: Option<SimTime>,
}

impl Played {
    pub(super) fn start(&self, job: JobId) -> Start {
        match (self.starts.get(&job), self.stopped) {
            (Some(at), _) => Start::At(*at),
            (None, Some(at)) if !self.never.contains(&job) => Start::After(at),
            _ => Start::Never,
        }
    }
}

pub(super) fn starts(runs: &[Played], job: JobId) -> Vec<Start> {
    runs.iter().map(|run| run.start(job)).collect()
}

/// The jobs that can't start whatever ends, with those that depend on them.
pub(super) fn never_starting(live: &LiveCluster, case: &Case) -> Result<BTreeSet<JobId>, NowError> {
    if live.pods.as_ref().is_some_and(|pods| kubernetes::profile_for(live, pods, case).is_some()) {
        // kube-scheduler finds the others by running out of pods that could end.
        return Ok(case.cancelled.clone());
    }
    let jobs = case.jobs(live, 0, 0);
    let mut never = case.cancelled.clone();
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
    // A job is submitted after those that it depends on.
    for job in &jobs {
        if live.started(job.spec.id).is_none()
            && job.spec.terms.after.iter().any(|on| never.contains(&on.job))
        {
            never.insert(job.spec.id);
        }
    }
    Ok(never)
}

/// Plays until all jobs have started that can, or the `target` has.
pub(super) fn play(
    live: &LiveCluster,
    (case, never): (&Case, &BTreeSet<JobId>),
    (seed, run): (u64, usize),
    effort: u32,
    target: Option<JobId>,
) -> Result<Played, NowError> {
    if let Some(pods) = &live.pods
        && let Some(profile) = kubernetes::profile_for(live, pods, case)
    {
        let outcome =
            kubernetes::play(live, pods, (case, profile), &case.jobs(live, seed, run), effort, target);
        return Ok(Played { starts: outcome.starts, never: never.clone(), stopped: outcome.stopped });
    }
    let mut replay = live.resume(&case.jobs(live, seed, run), &case.policy, &case.initial)?;
    let is_awaited = |job: &JobId| !never.contains(job) && target.is_none_or(|target| target == *job);
    let mut awaited: BTreeSet<JobId> = live.waiting().map(|spec| spec.id).filter(is_awaited).collect();
    let mut played = Played { starts: BTreeMap::new(), never: never.clone(), stopped: None };
    let (mut seen, mut work) = (replay.spans().len(), 0);
    while !awaited.is_empty() && replay.advance(SimTime::MAX).map_err(NowError::of)? {
        if replay.now() > live.initial.at + HORIZON {
            played.stopped = Some(live.initial.at + HORIZON);
            break;
        }
        for span in replay.spans().iter().skip(seen).filter(|span| awaited.remove(&span.job)) {
            played.starts.insert(span.job, span.start);
        }
        seen = replay.spans().len();
        work += cost(&replay, case);
        let is_near = replay.now() <= live.initial.at + NEAR.saturating_mul(effort.into());
        let allowed = if is_near { WORK } else { WORK_BEYOND };
        if !awaited.is_empty() && work > allowed * u64::from(effort) {
            played.stopped = Some(replay.now());
            break;
        }
    }
    Ok(played)
}

/// An estimate of what a pass costs: it goes through the queue, and plans some of it on the nodes.
fn cost(replay: &StepwiseReplay<'_>, case: &Case) -> u64 {
    let (waiting, nodes) = (replay.cluster().waiting() as u64, replay.cluster().nodes().len() as u64);
    let planned = match case.policy.discipline.slurm_params() {
        Some(params) => params.bf_max_job_test.into(),
        None if plans_all(&case.policy) => waiting,
        None => 200,
    };
    1_000 + waiting + planned.min(waiting) * (100 + nodes / 8)
}

/// Whether every waiting job gets a reservation.
const fn plans_all(policy: &Policy) -> bool {
    matches!(
        policy.discipline,
        Discipline::Conservative | Discipline::ConservativeReplan | Discipline::ConservativeMachine
    )
}
