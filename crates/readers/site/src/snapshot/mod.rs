//! A cluster's state at one time, read from the output of Slurm's commands or `kubectl`. `docs/reference/slurm.md` lists the
//! inputs, and `assumptions.rs` what is assumed.
//!
//! `input` converts every form to records with the keys of `scontrol show`, and the other modules only read those.
//!
//! # QOS and association limits
//!
//! - **Limits:** `GrpTRES`, `GrpJobs`, `MaxJobs`, `MaxWall`, `MaxTRESMins`; `MaxTRES` per job, node, user and account;
//!   `GrpTRESRunMins` and `MaxTRESRunMins`.
//! - **Resources:** CPUs, memory, nodes, GPUs, one GPU model, other GRES, licenses and billing.
//! - **Precedence:** A limit of the partition's QOS overrides the same limit of the job's QOS (or the reverse, with
//!   `OverPartQOS`), which overrides that of its associations.
//! - **Associations:** `Grp` limits apply all the way up the tree, and users inherit the others. An association for one
//!   partition replaces the user's general one there.
//! - **Nodes:** A node that several jobs share counts once.
//! - **One GPU model:** A job that accepts any model isn't held back by the limit, but counts toward it once it runs.
//! - **`Flags=Relative`:** Percentages of the cluster, or of the partition whose QOS it is.
//! - **Run-minutes:** They fall as jobs run, and are checked again at least every five minutes.
//! - **`MinTRES`:** It applies if Slurm reports it, or if a job without a reason requests too few CPUs, GPUs or nodes.
//!
//! # When a partition's limits apply
//!
//! - **`MaxNodes`, `MaxTime`, `State=DOWN` or `INACTIVE`, no nodes at all:** Always. A partition that has scaled to
//!   zero is assumed to stay empty.
//! - **`MinNodes`, `AllowQos`, `DenyQos`, `AllowAccounts`, `DenyAccounts`:** If Slurm reports a partition's limit as
//!   the reason, or hasn't checked the job yet. In the second case, the job must have a maximum node count for
//!   `MinNodes`, and the files must list the associations for accounts.
//! - **The partition's total nodes and CPUs, `MaxCPUsPerNode`, `MaxMemPerNode`, `MaxMemPerCPU`, `ReqResv`, a node range
//!   that ends above `MaxNodes`:** If Slurm reports a partition's limit as the reason, such as `PartitionConfig` or
//!   `MaxMemPerLimit`.
//!
//! The QOS flag `PartitionMinNodes` lifts `MinNodes`. With `PartitionTimeLimit`, or if Slurm reports `Priority` or
//! `Resources`, a longer time limit is capped at `MaxTime`. All of these, and `RootOnly`, apply to a job that an edit
//! moves. `AllowGroups` only affects which partitions a remedy may suggest.
//!
//! # Partial pastes
//!
//! A job gets no start time in these cases:
//!
//! | the files | as from |
//! |---|---|
//! | don't list the nodes, or only some nodes of the job's partition | `squeue` alone, `sinfo -R`, `sinfo -o "%P %a %F"` |
//! | account for at most half of the partition's busy nodes, or have only one user's jobs and don't account for all | `squeue --me` or `squeue --start`, with `sinfo` |
//! | have nodes without states, and at most one user's jobs | `squeue --me` with `slurm.conf` |
//! | lack the jobs ahead of one that reports `Priority`, or jobs that `sprio` lists | `scontrol show job 7` |
//! | have no time limit for a running job or for its partition | the default columns of `squeue` |
//! | lack the job's dependency or begin time | the same |
//!
//! `sinfo -s` only counts nodes. Those that run listed jobs count as allocated, and the remaining counts go to the
//! others in order.

mod access;
mod assemble;
mod assumptions;
mod background;
mod blocking_limits;
mod cautions;
mod clock;
mod configuration;
mod coverage;
mod dependencies;
mod edits;
mod exact;
mod fleet;
mod gaps;
mod gres;
mod input;
mod jobs;
mod limit_reasons;
mod limits;
pub(crate) mod listing;
mod node_counts;
mod node_needs;
mod nodes;
mod options;
mod partition_limits;
mod queue;
mod readable;
mod reason_codes;
mod reason_table;
mod record;
mod request;
mod running;
mod sharing;
mod site;
mod topology;
mod values;
mod waiting;

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{FleetSpec, InitialState, Job, JobId, SimDuration, SimTime, Site};
use thiserror::Error;

pub use access::PartitionAccess;
pub use background::{Background, NodeOutage, SkippedJob};
pub use blocking_limits::BlockingLimit;
pub use cautions::is_caution;
pub use dependencies::DependencyNotes;
pub use edits::{Edits, JobEdit, SnapshotSource};
pub use gaps::{Gap, GapKind};
pub use input::part_of;
pub use reason_codes::{ReasonHelp, ReasonKind};

/// The shell script that writes a whole snapshot into one file.
pub const SCRIPT: &str = include_str!("switchyard-snapshot.sh");
/// The name under which [`SCRIPT`] is saved.
pub const SCRIPT_NAME: &str = "switchyard-snapshot.sh";
/// The command line that runs [`SCRIPT`].
pub const ONE_LINE: &str = "sh switchyard-snapshot.sh snapshot.txt";

/// The part of a cluster's state that a file contains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// Everything, as [`SCRIPT`] writes it.
    Bundle,
    /// `squeue` or `scontrol show job`.
    Queue,
    /// `sinfo` or `scontrol show node`.
    Nodes,
    /// `scontrol show partition`.
    Partitions,
    /// `scontrol show reservation`.
    Reservations,
    /// `scontrol show config` or `topology`.
    Configuration,
    /// `sacctmgr show qos` or `assoc`.
    Limits,
    /// `scontrol show licenses`.
    Licences,
    /// `kubectl get nodes,pods -o json`.
    Kubernetes,
}

impl Part {
    /// A description that can follow "this is".
    pub const fn describe(self) -> &'static str {
        match self {
            Part::Bundle => "a cluster snapshot",
            Part::Queue => "a job queue",
            Part::Nodes => "a list of nodes",
            Part::Partitions => "a list of partitions",
            Part::Reservations => "a list of reservations",
            Part::Configuration => "a running cluster's configuration",
            Part::Limits => "a list of limits",
            Part::Licences => "a list of licenses",
            Part::Kubernetes => "a list of Kubernetes nodes or pods",
        }
    }

    /// Whether a snapshot can be read from it alone.
    pub const fn stands_alone(self) -> bool {
        matches!(self, Part::Bundle | Part::Queue | Part::Nodes | Part::Kubernetes)
    }
}

/// An error in a snapshot's files, as one sentence with its location and a remedy.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{0}")]
pub struct SnapshotError(String);

type Result<T> = std::result::Result<T, SnapshotError>;

/// Information that the snapshot's files may lack.
#[derive(Clone, Debug, Default)]
pub struct SnapshotOptions {
    /// The snapshot's Unix time in seconds, which overrides the one in the files.
    pub at: Option<u64>,
    /// When the files were written or opened, in Unix seconds. It is used if no job or header has a date.
    pub written: Option<u64>,
    /// Seconds east of UTC, used if the files don't give the zone.
    pub utc_offset: Option<i32>,
    /// The site of the `slurm.conf`, on the configured fleet.
    pub site: Option<Site>,
    /// The `slurm.conf` itself, for the settings that a site doesn't hold, such as a partition's QOS.
    pub conf: Option<crate::slurm_conf::SlurmConf>,
    /// A `topology.yaml` or `topology.conf` that came without a `slurm.conf`.
    pub topology: Option<crate::slurm_conf::TopologyConf>,
}

/// What the cluster itself says about a job.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ReportedJob {
    /// The ID that users see, such as `4711`, `4711_3`, `12+1` or `namespace/pod`.
    pub id: Arc<str>,
    /// Its name.
    pub name: Arc<str>,
    /// `PENDING`, `RUNNING`, `SUSPENDED` and the like.
    pub state: Arc<str>,
    /// The pending reason, which may be empty.
    pub reason: Arc<str>,
    /// All partitions that it asked for, joined by commas.
    pub partitions: Arc<str>,
    /// Its priority.
    pub priority: Option<u64>,
    /// If only other jobs have a priority, one that keeps this job in its listed place among them.
    pub assumed_priority: Option<u64>,
    /// Its row in the file. `squeue` sorts the pending jobs of a partition by priority.
    pub position: u32,
    /// When Slurm expects it to start.
    pub expected_start: Option<SimTime>,
    /// Whether its time limit is its own; otherwise one is assumed.
    pub limit_given: bool,
    /// Whether this is a placeholder for resources that unlisted jobs are using on a node.
    pub hidden: bool,
    /// Why the rules or the size of its partition keep it from ever starting, if they do.
    pub partition_limit: Option<Arc<str>>,
    /// The limit behind its pending reason, or a minimum that it doesn't meet.
    pub blocking_limit: Option<BlockingLimit>,
    /// Whether the files say how many CPUs or GPUs it requests; otherwise that is assumed.
    pub size_given: bool,
    /// Whether an edit has changed its time limit.
    pub has_new_limit: bool,
}

/// A cluster's state at one time, from which a simulation can start.
#[derive(Clone, Debug)]
pub struct ClusterSnapshot {
    /// The nodes. Those of a configured fleet keep their numbers, and others follow.
    pub fleet: FleetSpec,
    /// The running and pending jobs, in order of submit time and ID. Each is assumed to run to its time limit.
    pub jobs: Vec<Job>,
    /// What the cluster reports about each job.
    pub reported: BTreeMap<JobId, ReportedJob>,
    /// The snapshot's time, its running and held jobs, and its out-of-service nodes. No node is allocated beyond its
    /// capacity.
    pub initial: InitialState,
    /// The Unix time of simulated zero: the local midnight before the earliest submission.
    pub unix_start: u64,
    /// Seconds east of UTC; unknown counts as 0.
    pub utc_offset: Option<i32>,
    /// The partitions, reservations, limits and licenses that were seen.
    pub site: Site,
    /// The name and text of a `slurm.conf` and a `topology.conf` that are equivalent to the output of
    /// `scontrol show config`. It is empty without that output.
    pub configuration: Vec<(String, String)>,
    /// Whether Slurm places jobs by blocks or by switches, if the files have a topology that it uses.
    pub node_choice: Option<crate::slurm_conf::NodeChoice>,
    /// Whether the cluster has no nodes at the moment. A fleet can't be empty, so it has a placeholder that is down.
    pub has_no_nodes: bool,
    /// Name and text of the `sacct` dump in a bundle.
    pub history: Option<(String, String)>,
    /// Whether the jobs are pods.
    pub kubernetes: bool,
    /// The cluster's pods and their nodes as kube-scheduler sees them.
    pub pods: Option<crate::kubernetes::ClusterState>,
    /// The assumptions that were made where the files lack information, each as one sentence.
    pub assumptions: Vec<String>,
    /// Those of the assumptions that are important enough to show next to every result.
    pub cautions: Vec<String>,
    /// What may make the forecast wrong for particular pending jobs.
    pub gaps: Vec<Gap>,
    /// A sentence for each part of the files that has jobs that couldn't be read.
    pub unread_jobs: Vec<String>,
    /// Whether the files include a list of jobs, even an empty one.
    pub lists_jobs: bool,
    /// Whether the files or the configuration list the nodes; otherwise they are made up from the jobs.
    pub lists_nodes: bool,
    /// Whether the files have the submit time of every pending job.
    pub lists_submit_times: bool,
    /// Whether the output of `sacctmgr show qos` was among the files.
    pub lists_qos: bool,
    /// Whether the output of `sacctmgr show assoc` was among the files.
    pub lists_associations: bool,
    /// Whether the output of `scontrol show partition` was among the files.
    pub lists_partitions: bool,
    /// Whether a job was still completing, so that its resources may have become free after the reasons were set.
    pub has_completing_jobs: bool,
    /// `KillWait`, if the files have it.
    pub kill_wait: Option<SimDuration>,
    /// The facts that only matter for explanations and what-ifs.
    pub background: Background,
    /// The parsed files of a Slurm cluster, from which an edited snapshot can be derived.
    pub source: Option<Arc<SnapshotSource>>,
    partitions: Vec<site::SeenPartition>,
}

impl ClusterSnapshot {
    /// Reads files, each a name and a text that has a [`Part`]. `configured` has the nodes of the cluster's `slurm.conf`.
    ///
    /// # Errors
    /// When a file is damaged or too large, or none has jobs or nodes.
    pub fn read(files: &[(&str, &str)], configured: Option<&FleetSpec>) -> Result<ClusterSnapshot> {
        Self::read_with(files, configured, &SnapshotOptions::default())
    }

    /// Like [`read`](Self::read), with `options` that supply what the files may lack.
    ///
    /// # Errors
    /// As [`read`](Self::read).
    pub fn read_with(
        files: &[(&str, &str)],
        configured: Option<&FleetSpec>,
        options: &SnapshotOptions,
    ) -> Result<ClusterSnapshot> {
        assemble::snapshot(files, configured, options)
    }

    /// The configured site, updated with the snapshot's values wherever it has them.
    pub fn site_over(&self, configured: &Site) -> Site {
        site::laid_over(&self.site, &self.partitions, configured)
    }

    /// The jobs that match a user-visible ID. The ID of an array or a heterogeneous job matches all its parts.
    pub fn find(&self, id: &str) -> Vec<JobId> {
        let called = |job: &ReportedJob| {
            job.id.strip_prefix(id).is_some_and(|rest| rest.is_empty() || rest.starts_with(['_', '+']))
                || self.kubernetes && *job.name == *id
        };
        let mut found: Vec<JobId> =
            self.reported.iter().filter(|(_, job)| called(job)).map(|(&job, _)| job).collect();
        if found.is_empty() {
            found.extend(id.parse().ok().map(JobId).filter(|job| self.reported.contains_key(job)));
        }
        found
    }
}
