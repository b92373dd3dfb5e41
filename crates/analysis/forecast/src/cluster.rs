//! A snapshot of a real cluster, ready to simulate.

use std::fmt::Display;
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::{
    Destination, Fleet, FleetSpec, InitialState, Job, JobId, JobSpec, LocalClock, Partition, SimDuration,
    SimTime, Site,
};
use switchyard_queues::{Kind, Queues};
use switchyard_scheduler::{Charge, Order, Policy, ReplayOptions, StepwiseReplay};
use thiserror::Error;

use super::backtest::JobLog;
use super::evidence::Evidence;
use super::kubernetes::{DumpedQueues, Pods, QueuedCluster};
use super::runtimes::{LimitUse, UNLIMITED};
use super::slurm::ids::Selector;
use super::slurm::{SlurmFiles, diagnosis};
use super::words::{counted, grouped};

/// Why the files can't be used or a question can't be answered, and how to fix it.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{0}")]
pub struct ForecastError(pub String);

impl ForecastError {
    pub(super) fn of(error: impl Display) -> Self {
        ForecastError(error.to_string())
    }
}

/// The details that a snapshot reports about a job, beyond what scheduling needs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reported {
    pub job: JobId,
    /// The job ID in Slurm's format, such as `4711_3`.
    pub id: Arc<str>,
    pub name: Arc<str>,
    pub priority: Option<u32>,
    /// The reported pending reason, or empty if there is none.
    pub reason: Arc<str>,
    /// The nice value that the user set. The one in the job's terms encodes the reported priority instead.
    pub nice: i32,
    /// What `squeue --start` showed.
    pub expected_start: Option<SimTime>,
    /// The start time, if the job is running.
    pub started: Option<SimTime>,
}

#[derive(Clone, Debug)]
pub struct LiveCluster {
    /// The snapshot's file name.
    pub name: Arc<str>,
    /// The names of all files that were read.
    pub files: Vec<String>,
    pub fleet_spec: FleetSpec,
    pub fleet: Arc<Fleet>,
    pub site: Arc<Site>,
    /// The site's policy, adjusted to preserve the reported queue order.
    pub policy: Policy,
    /// The running and pending jobs, with the runtimes of a forecast's first sampled run.
    pub jobs: Vec<Job>,
    pub initial: Arc<InitialState>,
    pub clock: LocalClock,
    /// The assumptions made where the files lack information, one sentence each.
    pub assumptions: Vec<String>,
    /// What the snapshot reports about each job, sorted by job ID.
    pub(super) reported: Vec<Reported>,
    pub(super) limit_use: LimitUse,
    pub(super) evidence: Evidence,
    /// The pods and nodes, for a Kubernetes dump with nodes.
    pub(super) pods: Option<Arc<Pods>>,
    /// The past jobs, for a Slurm snapshot with a history. It is left out of the JSON, because the worker that
    /// forecasts reads the files itself.
    pub(super) log: Option<Arc<JobLog>>,
    /// The files of a Slurm cluster. They are left out of the JSON for the same reason.
    pub(super) slurm: Option<Arc<SlurmFiles>>,
}

/// The partition that a job goes to, if the site has it.
pub(super) fn partition_of<'a>(site: &'a Site, spec: &JobSpec) -> Option<&'a Partition> {
    let Destination::Partition(index) = site.destination(&spec.terms) else { return None };
    site.partitions.get(index)
}

impl LiveCluster {
    pub fn reported(&self, job: JobId) -> Option<&Reported> {
        self.reported.get(self.reported.binary_search_by_key(&job, |one| one.job).ok()?)
    }

    /// The names of a Kubernetes cluster's jobs. Slurm's jobs are known by their numbers.
    pub fn job_names(&self) -> impl Iterator<Item = &str> {
        self.reported.iter().filter(|_| self.evidence.is_kubernetes).map(|one| &*one.id)
    }

    /// What the cluster's users call a job: `4711_3` or `training/j09`.
    pub fn label(&self, job: JobId) -> String {
        self.initial.names.job(job)
    }

    /// The job with this id, or all tasks of the array or parts of the heterogeneous job.
    pub fn find(&self, id: &str) -> Vec<JobId> {
        if !self.evidence.is_kubernetes {
            let selector = Selector::new(self, id);
            return self.reported.iter().filter(|one| selector.matches(&one.id)).map(|one| one.job).collect();
        }
        let is_meant = |one: &&Reported| {
            one.id.strip_prefix(id).is_some_and(|rest| rest.is_empty() || rest.starts_with(['_', '+']))
        };
        let is_pod_name = |one: &&Reported| *one.name == *id;
        let mut found: Vec<JobId> =
            self.reported.iter().filter(|one| is_meant(one) || is_pod_name(one)).map(|one| one.job).collect();
        if found.is_empty() {
            found.extend(QueuedCluster::of(self).and_then(|cluster| cluster.job_of_pod(id)));
        }
        if found.is_empty() {
            found = crate::kubernetes::jobs_of_manifest(self, id);
        }
        if found.is_empty() {
            found = self.evidence.names.jobs(id);
        }
        found
    }

    /// Sentences about the jobs in the files that couldn't be read.
    pub fn unread_jobs(&self) -> &[String] {
        &self.evidence.unread_jobs
    }

    /// Whether a job has its nodes, but one of its pods hasn't started.
    pub fn is_starting(&self, job: JobId) -> bool {
        self.evidence.stuck_pods.is_starting(job)
    }

    /// Kueue, Volcano or KAI, if the files have its queues and jobs.
    pub fn queue_manager(&self) -> Option<Kind> {
        QueuedCluster::of(self).map(QueuedCluster::kind)
    }

    /// The queues and configuration of the [queue manager](Self::queue_manager).
    pub fn queues(&self) -> Option<&Queues> {
        QueuedCluster::of(self).map(QueuedCluster::queues)
    }

    /// The state of the [queue manager's](Self::queue_manager) queues and jobs in the dump.
    pub fn dumped_queues(&self) -> Option<DumpedQueues> {
        QueuedCluster::of(self)?.dumped()
    }

    /// The name of the policy that the cluster runs.
    pub fn policy_name(&self) -> &str {
        self.queue_manager().map_or(&self.policy.name, |kind| kind.policy_name())
    }

    /// The command that lists this cluster's job IDs.
    pub fn list_command(&self) -> &'static str {
        match self.queue_manager() {
            Some(Kind::Kueue) => "kubectl get jobs,pods -A",
            Some(Kind::Volcano) => "kubectl get vcjob,podgroups,pods -A",
            Some(_) => "kubectl get podgroups,pods -A",
            None if self.evidence.is_kubernetes => "kubectl get pods -A",
            None => "squeue",
        }
    }

    /// A one-line summary with the snapshot's time and its numbers of nodes, running jobs and pending jobs.
    pub fn summary(&self) -> String {
        let out = match self.initial.unavailable.len() {
            _ if self.evidence.has_no_nodes => String::new(),
            0 => String::new(),
            out => format!(" ({} out of service)", grouped(out)),
        };
        let nodes = match self.fleet.nodes().len() {
            _ if self.evidence.lacks_nodes => "no list of nodes".to_owned(),
            nodes => counted(if self.evidence.has_no_nodes { 0 } else { nodes }, "node") + &out,
        };
        let starting = self.evidence.stuck_pods.count_starting();
        let not_started =
            if starting > 0 { format!(", {} not yet started", grouped(starting)) } else { String::new() };
        format!(
            "{}: {nodes}, {} running{not_started}, {} pending",
            self.clock.long(self.initial.at),
            counted(self.initial.running.len().saturating_sub(self.evidence.placeholders + starting), "job"),
            grouped(self.jobs.len().saturating_sub(self.initial.running.len()))
        )
    }

    /// Formats a time briefly, relative to the snapshot's date.
    pub fn time(&self, at: SimTime) -> String {
        self.clock.short(at, self.initial.at)
    }

    /// Serializes everything except the jobs, for transfer between a web worker and the page.
    pub fn to_json(&self) -> String {
        let clock = (self.clock.unix_start, self.clock.utc_offset);
        let parts = (
            &self.name,
            &self.files,
            &self.fleet_spec,
            &self.site,
            &self.policy,
            &self.initial,
            clock,
            &self.assumptions,
            &self.reported,
            &self.limit_use,
            &self.evidence,
            &self.pods,
        );
        serde_json::to_string(&parts).unwrap_or_default()
    }

    pub fn from_json(text: &str, jobs: Vec<Job>) -> Result<Self, ForecastError> {
        let (
            name,
            files,
            fleet_spec,
            site,
            policy,
            initial,
            (unix_start, utc_offset),
            assumptions,
            reported,
            limit_use,
            evidence,
            pods,
        ) = serde_json::from_str(text).map_err(ForecastError::of)?;
        // Naming the type here lets the compiler infer that of the whole tuple.
        let fleet = Arc::new(FleetSpec::build(&fleet_spec).map_err(ForecastError::of)?);
        let clock = LocalClock::new(unix_start, utc_offset);
        Ok(LiveCluster {
            name,
            files,
            fleet_spec,
            fleet,
            site,
            policy,
            jobs,
            initial,
            clock,
            assumptions,
            reported,
            limit_use,
            evidence,
            pods,
            log: None,
            slurm: None,
        })
    }

    pub(super) fn started(&self, job: JobId) -> Option<SimTime> {
        self.reported(job)?.started
    }

    pub(super) fn reported_reason(&self, job: JobId) -> &str {
        self.reported(job).map_or("", |one| &one.reason)
    }

    /// Whether a job that counts as held has a hold that `scontrol release` lifts.
    pub(super) fn is_releasable(&self, job: JobId) -> bool {
        if !self.evidence.is_kubernetes {
            return diagnosis::has_hold(self, job);
        }
        let reason = self.reported_reason(job).to_ascii_lowercase();
        self.evidence.refusal(job).is_none()
            && (reason.is_empty() || reason.contains("held") || reason.contains("hold"))
    }

    /// Whether a pending job is free of holds, dependencies and a future begin time.
    pub(super) fn is_eligible(&self, spec: &JobSpec) -> bool {
        spec.terms.begin <= self.initial.at
            && spec.terms.after.is_empty()
            && !self.initial.held.contains(&spec.id)
    }

    pub(super) fn waiting(&self) -> impl Iterator<Item = &Arc<JobSpec>> {
        self.jobs.iter().map(|job| &job.spec).filter(|spec| self.started(spec.id).is_none())
    }

    pub(super) fn pending_array_tasks(&self) -> usize {
        self.waiting().filter(|spec| spec.terms.array.is_some()).count()
    }

    /// A job's runtime in one run of a forecast. Run 0 uses the time limit. A job without a limit never ends.
    pub(super) fn runtime(&self, spec: &JobSpec, seed: u64, run: usize) -> SimDuration {
        let elapsed = self.started(spec.id).map_or(SimDuration::ZERO, |start| self.initial.at.since(start));
        if run == 0 || spec.limit >= UNLIMITED {
            spec.limit
        } else {
            self.limit_use.draw(spec, elapsed, seed, run)
        }
    }

    pub(super) fn assume(&mut self, sentence: &str) {
        self.assumptions.push(sentence.to_owned());
    }

    pub(super) fn resume(
        &self,
        jobs: &[Job],
        policy: &Policy,
        initial: &InitialState,
    ) -> Result<StepwiseReplay<'static>, ForecastError> {
        let unix_start = Some(self.clock.unix_start);
        let options = ReplayOptions { site: Arc::clone(&self.site), unix_start, ..ReplayOptions::default() };
        let mut policy = policy.clone();
        if let Order::Multifactor(rules) = &mut policy.order
            && rules.weights.fairshare == 0
        {
            // Without a fair-share weight, usage has no effect, so it needn't be charged at every tick.
            rules.charge = Charge::AtEnd;
        }
        StepwiseReplay::resume(Arc::clone(&self.fleet), jobs, &policy, options, initial)
            .map_err(ForecastError::of)
    }
}

impl From<ForecastError> for switchyard_inputs::Error {
    fn from(error: ForecastError) -> Self {
        Self::Snapshot(error.0)
    }
}
