//! The queues of Kueue, Volcano and KAI in a running world: what they decided, and which changes are valid.

use std::collections::BTreeMap;
use std::sync::Arc;

use imbl::Vector;
use switchyard_model::{JobId, SimTime, stream};
use switchyard_queues::{Cause, Decision, Kind, QueueError, QueueScheduler, Queues, Step};
use switchyard_scheduler::Policy;

use super::World;
use crate::cluster_state::OrderError;
use crate::command::Command;
use crate::command_error::CommandError;
use crate::scenario::ListedJob;

impl World {
    /// The committed queues. Only Kueue, Volcano and KAI use them.
    pub const fn queues(&self) -> &Arc<Queues> {
        self.cluster_state().queues()
    }

    /// The queues as they will be once all requests so far are committed.
    pub fn asked_queues(&self) -> Arc<Queues> {
        let mut queues = Arc::clone(self.queues());
        self.login.asked().for_each(|op| op.change_queues(&mut queues));
        queues
    }

    /// The leader's Kueue, Volcano or KAI as of its last pass. `None` under other policies, and while there is no leader.
    pub fn queue_scheduler(&self) -> Option<&QueueScheduler> {
        self.acting_leader()?.scheduler().queue_scheduler()
    }

    /// The last 200 decisions of Kueue, Volcano or KAI with their steps, oldest first. They survive a change of leader.
    pub fn queue_decisions(&self) -> &Vector<(SimTime, Decision)> {
        &self.context.recorder.queue_log.decisions
    }

    /// Why each pending job is waiting under Kueue, Volcano or KAI. This runs a scheduling cycle on a copy.
    pub fn pending_steps(&self) -> BTreeMap<JobId, Vec<Step>> {
        let mut draws = stream(self.seed(), "pending steps");
        let steps = |scheduler: &QueueScheduler| scheduler.explain_pending(self.now(), &mut draws);
        self.queue_scheduler().map(steps).unwrap_or_default()
    }

    /// The jobs that keep evicting each other, if there are any.
    pub fn eviction_loop(&self) -> Option<&[JobId]> {
        self.acting_leader()?.scheduler().eviction_loop()
    }

    /// Why Kueue, Volcano or KAI evicted this attempt of a job. [`ClusterState::preemption`](crate::ClusterState::preemption) says
    /// when, and for which job.
    pub fn eviction_cause(&self, job: JobId, attempt: u32) -> Option<Cause> {
        self.context.recorder.queue_log.causes.get(&(job, attempt)).copied()
    }

    pub(super) fn asked_policy(&self) -> Policy {
        self.policies().in_force(&self.asked_setting())
    }

    /// A scheduler without jobs. Under a policy without queues, it is the one that the queues were written for.
    fn empty_scheduler(&self, policy: &Policy, queues: &Arc<Queues>) -> Result<QueueScheduler, QueueError> {
        let kind = policy.discipline.queue_kind().or_else(|| queues.scheduler()).unwrap_or(Kind::Kueue);
        switchyard_scheduler::check_queues(kind, &self.context.with_dump(queues), self.fleet())
    }

    /// Checks that the queues are valid under this policy, and that every job of the workload has one.
    pub(super) fn check_queues(&self, policy: &Policy, queues: &Arc<Queues>) -> Result<(), String> {
        if **queues == Queues::default() {
            return Ok(());
        }
        let queues = &self.context.with_dump(queues);
        let scheduler = self.empty_scheduler(policy, queues).map_err(|error| error.to_string())?;
        let model_replicas = self.services().into_iter().flat_map(|plan| plan.replicas());
        let mut jobs = self.jobs.iter().chain(model_replicas.map(|replica| &replica.job));
        match jobs.find(|job| !queues.is_dumped(job.spec.id) && !scheduler.has_queue(&job.spec.account)) {
            Some(job) => {
                Err(no_queue(&format!("job {}", self.job_name(job.spec.id)), &job.spec.account, &scheduler))
            }
            None => Ok(()),
        }
    }

    /// Checks a command that changes the queues or the policy that uses them.
    pub(super) fn check_queue_change(&self, command: &Command) -> Result<(), CommandError> {
        let (mut policy, mut queues) = (self.asked_policy(), self.asked_queues());
        match command {
            Command::SetPolicy(name) => policy = self.policies().get(name).map_err(CommandError::Policy)?,
            Command::SetQueues(new) => queues = Arc::clone(new),
            _ => {}
        }
        let refuse = |problem: String| CommandError::Queues(problem.trim_end_matches('.').to_owned());
        self.check_queues(&policy, &queues).map_err(refuse)
    }

    pub(super) fn check_reclaim(&self, on: bool) -> Result<(), CommandError> {
        if self.asked_policy().discipline.queue_kind().is_none() {
            return Err(CommandError::NoReclaim);
        }
        if self.asked_queues().reclaim == Some(on) { Err(OrderError::IsSo.into()) } else { Ok(()) }
    }

    /// Checks that a new job's account has a queue. A job without an account goes to the first queue.
    pub(super) fn assign_queue(&self, job: &mut ListedJob) -> Result<(), CommandError> {
        let queues = self.asked_queues();
        if *queues == Queues::default() {
            return Ok(());
        }
        let scheduler = self.empty_scheduler(&self.asked_policy(), &queues);
        let scheduler = scheduler.map_err(|error| CommandError::Queues(error.to_string()))?;
        if job.account.is_empty() && !scheduler.has_queue("") {
            job.account = queue_names(&scheduler).into_iter().next().unwrap_or_default();
        }
        if scheduler.has_queue(&job.account) {
            return Ok(());
        }
        Err(CommandError::Queues(no_queue("the job", &job.account, &scheduler)))
    }
}

fn queue_names(scheduler: &QueueScheduler) -> Vec<Arc<str>> {
    let leaves = scheduler.status().into_iter().filter(|queue| queue.is_leaf);
    leaves.map(|queue| queue.name).filter(|name| scheduler.has_queue(name)).collect()
}

fn no_queue(job: &str, account: &str, scheduler: &QueueScheduler) -> String {
    const NAMED: usize = 10;
    let names = queue_names(scheduler);
    let mut choices = names[..names.len().min(NAMED)].join(", ");
    if names.len() > NAMED {
        choices += &format!(" and {} more", names.len() - NAMED);
    }
    match account {
        "" => format!("{job} has no account, so it has no queue; the queues are {choices}"),
        _ => format!(
            "{job} has the account \"{account}\", but no queue has that name; the queues are {choices}"
        ),
    }
}
