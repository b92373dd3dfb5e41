//! The limits of a real Slurm database that [`Limits`](super::Limits) can't express, and Slurm's rules for combining limits.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::Qos;

/// A site's QOS and quotas, in the form that the scheduler reads. [`Site::qos_table`](super::Site::qos_table) returns it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct QosTable {
    /// Each QOS that jobs can request, in the site's order.
    pub levels: Vec<Qos>,
    /// The site's quotas, if it has any.
    pub quotas: Option<Quotas>,
}

impl QosTable {
    /// The QOS with this name.
    pub fn get(&self, name: &str) -> Option<&Qos> {
        self.levels.iter().find(|qos| *qos.name == *name)
    }
}

/// A site's limits beyond those in [`Limits`](super::Limits). A site that has quotas, even empty ones, also follows two of
/// Slurm's rules:
///
/// - A limit of the partition's QOS overrides the same limit of the job's QOS, which overrides that of its associations.
/// - A node that several jobs share counts once toward a limit on nodes.
///
/// Names must not contain tabs or line breaks.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Quotas {
    /// The limits. Their holders must be listed in the site's `qos` or `associations`.
    pub limits: Vec<Quota>,
    /// The QOS of each partition that has one.
    pub partition_qos: BTreeMap<Arc<str>, Arc<str>>,
    /// The QOS whose limits override those of a partition's QOS instead (`Flags=OverPartQOS`).
    pub over_partition: BTreeSet<Arc<str>>,
}

/// A limit on one trackable resource.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Quota {
    /// The QOS, account or user that the limit applies to.
    pub holder: QuotaHolder,
    /// Which jobs count together.
    pub scope: QuotaScope,
    /// Slurm's name for the resource, such as `cpu`, `mem` (in MiB), `gres/gpu:a100` or `license/matlab`. It can also be
    /// [`Quota::JOBS`] or [`Quota::WALL`].
    pub resource: Arc<str>,
    /// Whether each job's amount is multiplied by the minutes left of its time limit (`GrpTRESRunMins`, `MaxTRESMins`).
    pub in_minutes: bool,
    /// The limit.
    pub most: u64,
}

/// The QOS, account or user that a [`Quota`] applies to.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
#[allow(missing_docs, reason = "the fields need no more than their names")]
pub enum QuotaHolder {
    /// A QOS.
    Qos(Arc<str>),
    /// An account, with all accounts below it.
    Account(Arc<str>),
    /// A user in an account. With a partition, it replaces the user's other limits for jobs in that partition.
    User { account: Arc<str>, user: Arc<str>, partition: Option<Arc<str>> },
}

/// Which jobs count together toward a [`Quota`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum QuotaScope {
    /// What one job has on one node (`MaxTRESPerNode`).
    Node,
    /// One job (`MaxTRESPerJob`).
    Job,
    /// The running jobs of one user (`MaxTRESPerUser`).
    User,
    /// The running jobs of one account (`MaxTRESPerAccount`).
    Account,
    /// All running jobs (`GrpTRES`).
    Group,
}

impl Quota {
    /// The resource name for the number of running jobs.
    pub const JOBS: &str = "jobs";
    /// The resource name for a job's time limit, in seconds.
    pub const WALL: &str = "wall";

    /// A limit on an amount that isn't multiplied by time.
    pub fn new(holder: QuotaHolder, scope: QuotaScope, resource: &str, most: u64) -> Quota {
        Quota { holder, scope, resource: resource.into(), in_minutes: false, most }
    }
}
