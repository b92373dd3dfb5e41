//! Less common job options, such as Slurm's `--segment`.
//!
//! # Adding a job option
//!
//! Add a field to [`JobOptions`], and the compiler asks for its key in `crates/base/model/src/constraints/stored.rs`. Read it
//! from traces in `crates/readers/traces/src/` or `crates/readers/site/src/snapshot/options.rs`, and apply it in
//! `crates/scheduling/scheduler/src/cluster/options.rs`. To let scenarios list it too, add it to
//! `crates/simulation/sim/src/scenario/job.rs`. Describe it in `docs/reference/sites.md`.

use std::ops::{Deref, DerefMut};
use std::sync::Arc;

use crate::SimDuration;

/// A job's options.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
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
    /// Whether only its total GPU count matters. It then gets the fewest nodes that hold those GPUs.
    pub fewest_nodes: bool,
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
        fewest_nodes: false,
    };
}

/// [`JobOptions`] that take no memory until one is set, because a trace can have millions of jobs without any.
///
/// ```
/// let mut terms = switchyard_model::JobConstraints::default();
/// assert_eq!(terms.options.segment, None);
/// terms.options.segment = Some(8);
/// assert!(!terms.options.is_empty());
/// ```
#[derive(Clone, Debug, Default, Eq)]
pub struct BoxedOptions(Option<Box<JobOptions>>);

impl BoxedOptions {
    /// Whether no option is set.
    #[inline]
    pub fn is_empty(&self) -> bool {
        self.0.as_deref().is_none_or(|options| *options == JobOptions::NONE)
    }
}

impl From<JobOptions> for BoxedOptions {
    fn from(options: JobOptions) -> Self {
        BoxedOptions((options != JobOptions::NONE).then(|| Box::new(options)))
    }
}

impl Deref for BoxedOptions {
    type Target = JobOptions;

    #[inline]
    fn deref(&self) -> &JobOptions {
        const NONE: &JobOptions = &JobOptions::NONE;
        self.0.as_deref().unwrap_or(NONE)
    }
}

impl DerefMut for BoxedOptions {
    fn deref_mut(&mut self) -> &mut JobOptions {
        self.0.get_or_insert_default()
    }
}

impl PartialEq for BoxedOptions {
    #[inline]
    fn eq(&self, other: &Self) -> bool {
        self.0.is_none() && other.0.is_none() || **self == **other
    }
}
