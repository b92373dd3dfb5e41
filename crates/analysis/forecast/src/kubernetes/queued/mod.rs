//! Forecasts for a dump of Kueue, Volcano or KAI, where a job is a Workload or a PodGroup.
//!
//! Such a dump rarely says when its jobs end. So besides the runs with sampled runtimes, there are runs in which no job
//! ends by itself. They tell what happens right away, and which jobs have to end before another can start.
//!
//! # Names, and jobs that are stuck on a setting
//!
//! A job has the name of the object that owns it, such as `ml/train`, in every view. `now --job` and `explain` also
//! take that name without its namespace. Except with `explain --at`, the name of one of its pods works too. Its
//! queue takes the place of the user, so `--queue climate` lists one team's jobs.
//!
//! The forecast recognizes missing, stopped and closed queues, gates and admission checks, and rules that exclude
//! every node. Kueue can also give quota to a job whose pods don't all fit, and the answer then gives
//! kube-scheduler's reason. Under Volcano and KAI, host ports are modeled, but pod affinity and topology spread
//! aren't, so the headline names a job's required rules.
//!
//! Some stuck jobs hold resources without running, such as a Workload that waits for an admission check, or an
//! `Inqueue` PodGroup without pods. The forecast assumes that they stay that way, and names them in the answer for
//! a job that they hold up. The scene doesn't release them either.

mod evidence;
mod placement;
mod prerequisites;
mod report;
mod run;
mod scene;
mod sentences;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::{CollectTree, Job, JobId, Resources, SharedSort};
use switchyard_queues::{Kind, Queues, SearchBudget, Step, StepKind, kueue};
use switchyard_scheduler::Reason;
use switchyard_site::kubernetes::{QueueState, QueuedJob};

use super::Pods;
use super::play::drive;
use crate::change::Case;
use crate::forecaster::Queued;
use crate::play::Played;
use crate::{ForecastError, LiveCluster};
use run::{Run, SEARCH_WORK};

pub use report::{DumpedJob, DumpedQueues, Eviction, QueueChart, QueueReport, TeamCost, TeamCosts};
pub(crate) use run::JobRecord;

/// The result of running the queue scheduler on the unchanged dump, without any job ending.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(super) struct Assessment {
    /// Why each job with pending pods is waiting.
    steps: BTreeMap<JobId, Vec<Step>>,
    /// Settings that could change decisions but aren't modeled.
    unmodeled: Vec<String>,
    /// The jobs that evict each other even if none ends.
    eviction_loop: BTreeSet<JobId>,
}

/// A dump with queues.
#[derive(Clone, Copy)]
pub(crate) struct QueuedCluster<'a> {
    live: &'a LiveCluster,
    pods: &'a Pods,
    state: &'a QueueState,
}

impl<'a> QueuedCluster<'a> {
    /// `None` unless the files have the queues of Kueue, Volcano or KAI.
    pub(crate) fn of(live: &'a LiveCluster) -> Option<Self> {
        Self::with(live, live.pods.as_deref()?)
    }

    pub(super) fn with(live: &'a LiveCluster, pods: &'a Pods) -> Option<Self> {
        Some(QueuedCluster { live, pods, state: pods.state.queued.as_ref()? })
    }

    pub(crate) const fn kind(self) -> Kind {
        self.state.kind
    }

    pub(crate) const fn queues(self) -> &'a Queues {
        &self.state.queues
    }

    /// The scheduler in a case, or `None` if the case tries a policy without queues.
    pub(crate) fn kind_in(self, case: &Case) -> Option<Kind> {
        if case.policy == self.live.policy { Some(self.kind()) } else { case.policy.discipline.queue_kind() }
    }

    fn job(self, id: JobId) -> Option<&'a QueuedJob> {
        self.state.jobs.get(*self.pods.queued_jobs.get(&id)?)
    }

    /// The job that has a pod of this name, with or without its namespace.
    pub(crate) fn job_of_pod(self, name: &str) -> Option<JobId> {
        let is_named =
            |label: &str| label == name || label.split_once('/').is_some_and(|(_, own)| own == name);
        let pod = self.pods.state.pods.iter().find(|pod| pod.job.is_some() && is_named(&pod.label))?;
        Some(self.state.jobs[pod.job?].job.id)
    }

    fn steps(self, job: JobId) -> &'a [Step] {
        self.pods.assessment.steps.get(&job).map_or(&[], Vec::as_slice)
    }

    /// The cluster once the scheduler has done all it can without any job ending.
    fn settled(self, case: (&Case, Kind)) -> Result<Run<'a>, ForecastError> {
        let mut run = Run::new(self, case, None, None)?;
        drive(&mut run, self.live, 1);
        Ok(run)
    }

    /// Like `settled`, with the reasoning behind each eviction.
    fn explained(self, case: (&Case, Kind)) -> Result<Run<'a>, ForecastError> {
        let mut run = Run::new(self, case, None, None)?;
        run.scheduler.set_explains(true);
        drive(&mut run, self.live, 1);
        run.scheduler.set_explains(false);
        Ok(run)
    }

    /// Simulates until `target` has started, or until every job that can start has.
    pub(super) fn play(
        self,
        case: (&Case, Kind),
        drawn: &[Job],
        effort: u64,
        target: Option<JobId>,
    ) -> Result<Played, ForecastError> {
        let mut run = Run::new(self, case, Some(drawn), target)?;
        run.scheduler.set_search_budget(SearchBudget::of(SEARCH_WORK.saturating_mul(effort)));
        run.outcome.stopped = drive(&mut run, self.live, effort);
        Ok(run.outcome)
    }

    /// Runs the scheduler on the dump as it is. Also returns which jobs start without waiting for a job to end, or
    /// for a terminating pod to be gone.
    pub(super) fn assess(self, case: &Case) -> Result<(Assessment, Played), ForecastError> {
        let mut run = Run::new(self, (case, self.kind()), None, None)?;
        let mut steps = run.scheduler.explain_pending(run.now, &mut run.draws.clone());
        let mut unmodeled = run.scheduler.unmodeled().to_vec();
        unmodeled.retain(|setting| !kueue::is_checked_per_job(setting));
        let lingering = self.pods.state.pods.iter().any(|pod| pod.deleted.is_some()).then(|| run.clone());
        drive(&mut run, self.live, 1);
        self.explain_admissions_without_room(&run, &mut steps);
        let eviction_loop = run.outcome.eviction_loop.clone();
        if let Some(mut lingering) = lingering {
            lingering.keep_terminating_pods();
            drive(&mut lingering, self.live, 1);
            run.outcome.starts.retain(|job, _| lingering.outcome.starts.contains_key(job));
        }
        Ok((Assessment { steps, unmodeled, eviction_loop }, run.outcome))
    }

    /// The pending jobs by priority and age, with blocked ones last. Queues take turns, so they may start in another order.
    pub(super) fn queue(self) -> Vec<Queued> {
        let mut pending: Vec<_> =
            self.live.waiting().filter_map(|spec| Some((spec, self.job(spec.id)?))).collect();
        pending.shared_sort_by_key(|(spec, queued)| {
            (queued.blocked.is_some(), Reverse(queued.job.priority), spec.id)
        });
        let queued = |(spec, queued): (&Arc<_>, &QueuedJob)| {
            let message = Some(self.obstacle(queued).into());
            let reason = Reason::PodsPending {
                pods: queued.job.min_pods,
                bound: 0,
                held: Resources::default(),
                message,
            };
            Queued {
                spec: Arc::clone(spec),
                reason: Some(if queued.blocked.is_some() { Reason::Held } else { reason }),
            }
        };
        pending.into_iter().map(queued).collect()
    }

    /// The kind of the last step of the scheduler's reasoning about a pending job.
    fn verdict(self, job: JobId) -> StepKind {
        if self.starts_in_part(job) {
            return StepKind::Start;
        }
        self.steps(job).last().map_or(StepKind::Wait, |step| step.kind)
    }

    /// Whether Volcano or KAI starts a job with its minimum number of pods, but leaves some of its other pods pending.
    fn starts_in_part(self, job: JobId) -> bool {
        let is_start = |step: &Step| step.kind == StepKind::Start;
        self.kind() != Kind::Kueue
            && self.job(job).is_some_and(|queued| (queued.job.min_pods as usize) < queued.job.pods.len())
            && self.steps(job).iter().any(is_start)
            && !self.steps(job).last().is_some_and(is_start)
    }
}

/// Gives the jobs the IDs that they have in the snapshot, and returns the index of each.
pub(super) fn identify(state: &mut QueueState, ids: &BTreeMap<&str, JobId>) -> BTreeMap<JobId, usize> {
    // The snapshot leaves out a running job whose nodes have no CPU left for it.
    let mut unused = ids.values().max().map_or(0, |id| id.0) + 1..;
    let identify = |(index, queued): (usize, &mut QueuedJob)| {
        queued.job.id = ids.get(&*queued.job.name).copied().or_else(|| unused.next().map(JobId))?;
        Some((queued.job.id, index))
    };
    state.jobs.iter_mut().enumerate().filter_map(identify).collect_tree()
}
