//! The limits of a real Slurm database that [`Limits`](super::Limits) can't express, and Slurm's rules for combining limits.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::{Deserialize, Serialize};

/// A site's limits beyond the `limits` of its QOS and associations. A site that has quotas, even empty ones, also follows two of
/// Slurm's rules:
///
/// - A limit of the partition's QOS overrides the same limit of the job's QOS, which overrides that of its associations.
/// - A node that several jobs share counts once toward a limit on nodes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(default, deny_unknown_fields)]
pub struct Quotas {
    /// The limits. Their holders must be listed in the site's `qos` or `associations`.
    pub limits: Vec<Quota>,
    /// The QOS of each partition that has one.
    pub partition_qos: BTreeMap<Arc<str>, Arc<str>>,
    /// The QOS whose limits override those of a partition's QOS instead (`Flags=OverPartQOS`).
    pub over_partition: BTreeSet<Arc<str>>,
}

/// A limit on one trackable resource.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields)]
pub struct Quota {
    /// The QOS, account or user that the limit applies to.
    pub holder: QuotaHolder,
    /// Which jobs count together.
    pub scope: QuotaScope,
    /// Slurm's name for the resource, such as `cpu`, `mem` (in MiB), `gres/gpu:a100` or `license/matlab`. It can also be
    /// `jobs`, or `wall` in seconds.
    pub resource: Arc<str>,
    /// Whether each job's amount is multiplied by the minutes left of its time limit (`GrpTRESRunMins`, `MaxTRESMins`).
    #[serde(default)]
    pub in_minutes: bool,
    /// The limit.
    pub most: u64,
}

/// The QOS, account or user that a quota applies to.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[allow(missing_docs, reason = "the fields need no more than their names")]
pub enum QuotaHolder {
    /// A QOS.
    Qos(Arc<str>),
    /// An account, with all accounts below it.
    Account(Arc<str>),
    /// A user in an account. With a partition, it replaces the user's other limits for jobs in that partition.
    User { account: Arc<str>, user: Arc<str>, partition: Option<Arc<str>> },
}

/// Which jobs count together toward a quota.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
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
