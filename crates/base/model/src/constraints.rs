//! A job's constraints other than its size: partition, features, dependencies, licenses and priority.

mod stored;

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::{BoxedOptions, JobId, NamedResources, SimTime};

/// Everything that a job requests other than its size and time limit. The default requests nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct JobConstraints {
    /// The partition to run in, or `None` for the site's default partition (Slurm: `--partition`).
    pub partition: Option<Arc<str>>,
    /// The name of the job's QOS (Slurm: `--qos`).
    pub qos: Option<Arc<str>>,
    /// Subtracted from the job's priority, so a negative value raises it (Slurm: `--nice`).
    pub nice: i32,
    /// The earliest time at which the job may start (Slurm: `--begin`).
    pub begin: SimTime,
    /// Dependencies that must all be satisfied before the job can start (Slurm: `--dependency`, joined by commas).
    pub after: Vec<Dependency>,
    /// The job array that this job is a task of (Slurm: `--array`).
    pub array: Option<ArrayTask>,
    /// The licenses that the job holds while it runs (Slurm: `--licenses`).
    pub licences: Vec<LicenceAsk>,
    /// Whether the job gets whole nodes, with all their CPUs, and shares them with no other job (Slurm: `--exclusive`).
    pub exclusive: bool,
    /// The features that each of the job's nodes must have (Slurm: `--constraint`, joined by `&`). An entry such as `ib|opa`
    /// accepts either feature.
    pub features: Vec<Arc<str>>,
    /// The named resources that the job holds on each of its nodes (Slurm: `--gres`). Its GPU model is in `gpu_models`.
    pub resources: NamedResources,
    /// The GPU models that the job accepts. If this is empty, it accepts any model (Slurm: `--gres=gpu:MODEL:N`).
    pub gpu_models: Vec<Arc<str>>,
    /// Whether all of the job's GPUs must be in one NVSwitch domain.
    pub one_domain: bool,
    /// The advance reservation that the job runs in (Slurm: `--reservation`).
    pub reservation: Option<Arc<str>>,
    /// Whether the job is canceled instead of requeued when it is preempted (Slurm: `--no-requeue`).
    pub no_requeue: bool,
    /// Its other options, such as `--segment` and `--time-min`.
    pub options: BoxedOptions,
}

/// A dependency on another job.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields)]
pub struct Dependency {
    /// The job to wait for.
    pub job: JobId,
    /// The state that the other job must reach.
    pub kind: DependencyKind,
}

/// The state that a [`Dependency`] waits for. The names are Slurm's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "lowercase")]
pub enum DependencyKind {
    /// The other job has started.
    After,
    /// The other job has ended, with any outcome.
    AfterAny,
    /// The other job has completed successfully.
    AfterOk,
    /// The other job has ended without completing successfully.
    AfterNotOk,
}

/// A task of a job array.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ArrayTask {
    /// The ID of the array, which is the ID of its first task.
    pub array: JobId,
    /// The task's index.
    pub index: u32,
    /// The maximum number of the array's tasks that run at once, or 0 for no limit (Slurm: `%N`).
    pub throttle: u32,
}

/// A request for licenses of one kind.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LicenceAsk {
    /// The name of the license.
    pub name: Arc<str>,
    /// The number of licenses.
    pub count: u32,
}
