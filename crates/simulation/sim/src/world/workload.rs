//! The workload in a running world: submissions, added jobs, their rates, and time limits by a model.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{Fleet, Job, JobId, Rate, Resources, SimDuration};
use switchyard_workload::{LimitModel, Workload};

use super::World;
use crate::cluster_state::{JobState, Op, check_limit};
use crate::command_error::CommandError;
use crate::context::ScheduledEvent;
use crate::scenario::ListedJob;
use crate::wire::AttemptId;

/// The user of jobs that a command submits.
const VISITOR: &str = "visitor";

impl World {
    /// The model that sets the time limits of pending and future jobs.
    pub const fn limits(&self) -> LimitModel {
        self.limits
    }

    /// Runs a job at `rate` from now on. Returns `false` if it is not running.
    ///
    /// The rate holds until the attempt ends. The time limit stays as it is, and the scheduler is not told. This is not a
    /// [`Command`](crate::Command), so it is not recorded: a [`History`](crate::History) or a scenario does not repeat it.
    pub fn set_rate(&mut self, job: JobId, rate: Rate) -> bool {
        let context = &mut self.context;
        let state = context.recorder.cluster_state();
        let record = state.job(job).filter(|record| record.state == JobState::Running);
        let (Some(record), Some(truth)) = (record, context.truths.get(&job)) else { return false };
        context.progress.set_rate(record, truth, state, context.now, rate);
        let part = AttemptId::of(record);
        for node in record.placement.nodes().collect::<Vec<_>>() {
            self.with_agent(node, |agent, context| agent.reschedule(part, context));
        }
        true
    }

    pub(super) fn schedule_submission(&mut self) {
        if let Some(job) = self.jobs.get(self.submitted as usize) {
            self.context.queue.push(job.spec.submit, ScheduledEvent::Submit { next: self.submitted });
        }
    }

    pub(super) fn submit_next(&mut self) {
        // A change of the arrival rate leaves the event for the old time in the queue.
        let Some(job) =
            self.jobs.get(self.submitted as usize).filter(|job| job.spec.submit <= self.context.now)
        else {
            return;
        };
        self.submitted += 1;
        self.login.ask(Op::Submit(Arc::clone(&job.spec)), &mut self.context);
        self.schedule_submission();
    }

    /// The number that the job of a [`Command::Submit`](crate::Command::Submit) would get.
    pub fn next_job_id(&self) -> JobId {
        JobId(self.context.truths.last_key_value().map_or(1, |(last, _)| last.0.saturating_add(1)))
    }

    pub(super) fn check_job(&self, nodes: u32, limit: SimDuration) -> Result<(), CommandError> {
        let most = self.agents.len();
        if !(1..=most).contains(&(nodes as usize)) {
            return Err(CommandError::Request(format!(
                "a job must request 1 to {most} nodes on this cluster, not {nodes}"
            )));
        }
        if self.context.truths.contains_key(&self.next_job_id()) {
            return Err(CommandError::Request(
                "no job IDs are left; use lower IDs in the workload".to_owned(),
            ));
        }
        Ok(check_limit(limit)?)
    }

    /// The job that a command would submit now.
    pub(super) fn job_for(&self, request: &ListedJob) -> Result<Job, CommandError> {
        self.check_job(request.nodes.max(1), request.limit)?;
        let mut request = request.clone();
        request.at = self.now();
        if request.user.is_empty() {
            request.user = VISITOR.into();
        }
        let job = request.into_job(self.next_job_id(), smallest_node(self.fleet()));
        job.map_err(|error| CommandError::Request(error.problem))
    }

    /// The job that a command would submit now, assigned to one of the current queues.
    pub(super) fn queued_job_for(&self, request: &ListedJob) -> Result<Job, CommandError> {
        let mut request = request.clone();
        self.assign_queue(&mut request)?;
        self.job_for(&request)
    }

    /// The latest job that a command has submitted as [`yours`](ListedJob::yours).
    pub const fn your_job(&self) -> Option<JobId> {
        self.your_job
    }

    pub(super) fn name_added_job(&mut self, job: JobId, request: &ListedJob) {
        let names = self.context.services.as_mut().map_or(&mut self.labels, |services| &mut services.names);
        if let Some(label) = &request.label {
            names.set_label(job, Arc::clone(label));
        }
        if request.yours {
            (self.your_job, names.yours) = (Some(job), Some(job));
        }
    }

    pub(super) fn add_job(&mut self, job: Job) {
        let id = job.spec.id;
        Arc::make_mut(&mut self.context.truths).insert(id, job.truth);
        for jobs in [&mut self.jobs, &mut self.original_jobs] {
            Arc::make_mut(jobs).insert(self.submitted as usize, job.clone());
        }
        self.submitted += 1;
        self.login.ask(Op::Submit(job.spec), &mut self.context);
    }

    /// Applies a time limit model to future jobs, and updates the pending jobs with one log entry.
    pub(super) fn set_limits(&mut self, model: LimitModel) {
        let mut workload = Workload::new("", self.original_jobs.to_vec());
        model.apply(&mut workload);
        self.context.environment.fill_limits(&mut workload.jobs);
        let originals: Vec<_> = self.original_jobs.iter().map(|job| job.spec.limit).collect();
        switchyard_scheduler::cap_limits(&mut workload.jobs, &originals, self.fleet(), self.site());
        (self.limits, self.jobs) = (model, Arc::new(workload.jobs));
        let mut places = BTreeMap::new();
        for (place, job) in self.jobs.iter().take(self.submitted as usize).enumerate() {
            places.insert(job.spec.id, place);
        }
        let spec_of = |job| Some(&self.jobs.get(*places.get(&job)?)?.spec);
        let mut waiting: Vec<JobId> = self.pending_queue().iter().collect();
        for spec in self.login.submissions_mut() {
            // An earlier try may be on its way with the old limit.
            waiting.push(spec.id);
            *spec = Arc::clone(spec_of(spec.id).unwrap_or(spec));
        }
        let limits: Vec<_> = waiting.into_iter().filter_map(|job| Some((job, spec_of(job)?.limit))).collect();
        if !limits.is_empty() {
            self.login.ask(Op::SetLimits(limits), &mut self.context);
        }
    }
}

pub(super) fn limit_model(name: &str) -> Result<LimitModel, CommandError> {
    name.parse::<LimitModel>().map_err(|error| CommandError::LimitModel(error.to_string()))
}

/// The capacity of the smallest node, which a whole-node job requests per node.
pub(super) fn smallest_node(fleet: &Fleet) -> Resources {
    let capacities = fleet.nodes().iter().map(|node| node.capacity);
    capacities.min_by_key(|node| (node.gpus, node.cpus)).unwrap_or(ListedJob::NODE)
}
