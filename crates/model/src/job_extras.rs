//! A job's node features, named resources and options, in the form that the scheduler reads.

use std::sync::Arc;

use crate::{NamedResources, SimDuration};

/// The node features, named resources and options that a job requests.
///
/// [`JobConstraints::extras`](crate::JobConstraints::extras) returns them. The scheduler calls it once, when a job enters the queue.
///
/// ```
/// use switchyard_model::{JobConstraints, JobOption};
///
/// let mut terms = JobConstraints { features: vec!["infiniband".into()], ..JobConstraints::default() };
/// terms.set_option(JobOption::SEGMENT, 8);
///
/// let extras = terms.extras();
/// assert_eq!(extras.features, ["infiniband".into()]);
/// assert_eq!(extras.options.segment, Some(8));
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct JobExtras {
    /// The features that each of its nodes must have (Slurm: `--constraint`). An entry such as `ib|opa` accepts either one.
    pub features: Vec<Arc<str>>,
    /// The named resources that it holds on each of its nodes (Slurm: `--gres`).
    pub resources: NamedResources,
    /// The job's options, such as `--segment` and `--time-min`.
    pub options: JobOptions,
}

impl JobExtras {
    /// No features, named resources or options.
    pub const NONE: &JobExtras =
        &JobExtras { features: Vec::new(), resources: NamedResources::new(), options: JobOptions::NONE };
}

/// The value of each [`JobOption`](crate::JobOption) for one job.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct JobOptions {
    /// The number of nodes in each segment. A segment must fit in one block (Slurm: `--segment`).
    pub segment: Option<u32>,
    /// Whether each segment needs a different base block (Slurm: `--spread-segments`).
    pub spread_segments: bool,
    /// Whether all segments must be in one larger block (Slurm: `--consolidate-segments`).
    pub consolidate_segments: bool,
    /// The job prefers to wait rather than span more leaf switches than this (Slurm: `--switches=COUNT`).
    pub switches: Option<u32>,
    /// How long the job waits for its `switches` (Slurm: `--switches=COUNT@TIME`).
    pub switch_wait: Option<SimDuration>,
    /// Whether other jobs are kept out of its base blocks or leaf switches (Slurm: `--exclusive=topo`).
    pub exclusive_topology: bool,
    /// Whether other users' jobs are kept off its nodes (Slurm: `--exclusive=user`).
    pub exclusive_user: bool,
    /// The shortest time limit that backfill may give the job to start it earlier (Slurm: `--time-min`).
    pub time_min: Option<SimDuration>,
    /// The name of the heterogeneous job that this job is a component of.
    pub heterogeneous_job: Option<Arc<str>>,
    /// A reservation that the job tries before the rest of the cluster (Slurm: `Flags=MAGNETIC`).
    pub magnetic_reservation: Option<Arc<str>>,
    /// The partitions that the job may run in besides its own (Slurm: `--partition=a,b`).
    pub more_partitions: Vec<Arc<str>>,
    /// How much the job counts toward a limit on Slurm's `billing` resource. The default is its number of CPUs.
    pub billing: Option<u32>,
}

impl JobOptions {
    /// No option is set.
    pub const NONE: JobOptions = JobOptions {
        segment: None,
        spread_segments: false,
        consolidate_segments: false,
        switches: None,
        switch_wait: None,
        exclusive_topology: false,
        exclusive_user: false,
        time_min: None,
        heterogeneous_job: None,
        magnetic_reservation: None,
        more_partitions: Vec::new(),
        billing: None,
    };
}
