//! A site's configuration: partitions, QOS, associations, licenses and advance reservations.
//!
//! The names are Slurm's. The default site has one partition of all nodes, and no limits.

mod downtime;
mod old_spellings;
mod quotas;

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::{JobConstraints, JobSpec, NodeId, Resources, SimDuration, SimTime};

pub use quotas::{Quota, QuotaHolder, QuotaScope, Quotas};

/// The rules under which a cluster accepts and runs jobs. Its hardware and its scheduling policy are described separately.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(
    feature = "schemars",
    derive(schemars::JsonSchema),
    schemars(
        rename = "site",
        !remote,
        description = "The contents of a site file; see reference/sites.md. Times are in microseconds, and nodes are numbered from 0."
    )
)]
#[serde(remote = "Self", default, deny_unknown_fields)]
pub struct Site {
    /// The partitions. If this is empty, one partition contains all nodes. A job that names no partition goes to the first
    /// one marked `default`, or else to the first one.
    pub partitions: Vec<Partition>,
    /// The QOS levels. A job whose QOS isn't listed gets no preemption rights or limits from it.
    pub qos: Vec<Qos>,
    /// The limits of a Slurm database that `limits` can't express. Written when a snapshot is exported.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub quotas: Option<Quotas>,
    /// Accounts and users, with their shares and limits. Any that aren't listed have one share and no limits.
    pub associations: Vec<Association>,
    /// The number of licenses of each kind.
    #[serde(alias = "licenses")]
    #[cfg_attr(feature = "schemars", schemars(extend("alias" = "licenses")))]
    pub licences: BTreeMap<Arc<str>, u32>,
    /// The advance reservations.
    pub reservations: Vec<AdvanceReservation>,
}

/// The partition that a job goes to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Destination {
    /// The site has no partitions: the job may use all nodes.
    Anywhere,
    /// The partition with this index in [`Site::partitions`].
    Partition(usize),
    /// The job names a partition that the site doesn't have.
    Unknown,
}

impl Site {
    /// Whether the site is empty: it has no partitions, QOS, quotas, associations, licenses or reservations.
    pub fn is_plain(&self) -> bool {
        self.partitions.is_empty()
            && self.qos.is_empty()
            && self.quotas.is_none()
            && self.associations.is_empty()
            && self.licences.is_empty()
            && self.reservations.is_empty()
    }

    /// The QOS with this name.
    pub fn find_qos(&self, name: &str) -> Option<&Qos> {
        self.qos.iter().find(|qos| *qos.name == *name)
    }

    /// The partition that a job with these constraints goes to. If the site has no partitions, any name is accepted.
    pub fn destination(&self, terms: &JobConstraints) -> Destination {
        if self.partitions.is_empty() {
            return Destination::Anywhere;
        }
        let mut partitions = self.partitions.iter();
        match &terms.partition {
            Some(name) => partitions
                .position(|partition| partition.name == *name)
                .map_or(Destination::Unknown, Destination::Partition),
            None => Destination::Partition(partitions.position(|partition| partition.default).unwrap_or(0)),
        }
    }

    /// Gives a job without a time limit the default limit of its partition, or else the partition's maximum.
    pub fn with_limit(&self, spec: Arc<JobSpec>) -> Arc<JobSpec> {
        let here = match self.destination(&spec.terms) {
            Destination::Partition(place) if spec.limit.is_zero() => self.partitions.get(place),
            _ => None,
        };
        match here.and_then(|partition| partition.default_time.or(partition.max_time)) {
            Some(limit) => Arc::new(JobSpec { limit, ..Arc::unwrap_or_clone(spec) }),
            None => spec,
        }
    }
}

/// A Slurm partition: a set of nodes with its own limits and priority.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields)]
pub struct Partition {
    /// The partition's name.
    pub name: Arc<str>,
    /// Node numbers, from 0. Default: all.
    #[serde(default)]
    pub nodes: Option<Vec<NodeId>>,
    /// `true` makes it the partition of jobs that name none. Otherwise, that is the first one.
    #[serde(default)]
    pub default: bool,
    /// The maximum time limit (`MaxTime`). Default: unlimited.
    #[serde(default)]
    pub max_time: Option<SimDuration>,
    /// The limit of a job that has none (`DefaultTime`). Default: `max_time`.
    #[serde(default)]
    pub default_time: Option<SimDuration>,
    /// Nodes per job (`MaxNodes`). Default: unlimited.
    #[serde(default)]
    pub max_nodes: Option<u32>,
    /// Higher tiers go first and may preempt (`PriorityTier`). Default: 1.
    #[serde(default = "one")]
    pub tier: u16,
    /// Priority, relative to the largest (`PriorityJobFactor`). Default: 1.
    #[serde(default = "one")]
    pub job_factor: u16,
    /// How its jobs are preempted: `OFF`, `CANCEL` or `REQUEUE` (`PreemptMode`). Default: the policy's.
    #[serde(default)]
    pub preempt: Option<PreemptMode>,
    /// How long a preempted job keeps running (`GraceTime`). Default: 0.
    #[serde(default)]
    pub grace: SimDuration,
    /// Its jobs don't share nodes (`OverSubscribe=EXCLUSIVE`). Default: `false`.
    #[serde(default)]
    pub exclusive: bool,
    /// It starts no jobs (`State=DOWN`). Default: `false`.
    #[serde(default)]
    pub down: bool,
}

const fn one() -> u16 {
    1
}

impl Partition {
    /// Creates a partition without limits. With `None`, it contains all nodes.
    pub fn new(name: &str, nodes: Option<Vec<NodeId>>) -> Partition {
        Partition {
            name: name.into(),
            nodes,
            default: false,
            max_time: None,
            default_time: None,
            max_nodes: None,
            tier: 1,
            job_factor: 1,
            preempt: None,
            grace: SimDuration::ZERO,
            exclusive: false,
            down: false,
        }
    }
}

/// A Slurm quality of service (QOS): a priority, preemption rights and limits that jobs request by name.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(default, deny_unknown_fields)]
pub struct Qos {
    /// The name of the QOS.
    pub name: Arc<str>,
    /// Its priority, relative to the highest (`Priority`). Default: 0.
    pub priority: u32,
    /// The QOS levels it may preempt (`Preempt`).
    pub preempt: Vec<Arc<str>>,
    /// How its jobs are preempted: `OFF`, `CANCEL` or `REQUEUE` (`PreemptMode`). Default: the policy's.
    pub preempt_mode: Option<PreemptMode>,
    /// How long a preempted job keeps running (`GraceTime`). Default: 0.
    pub grace: SimDuration,
    /// How long its jobs run before they can be preempted (`PreemptExemptTime`). Default: the policy's.
    pub exempt: Option<SimDuration>,
    /// The limits on its jobs.
    pub limits: Limits,
}

/// What happens to a preempted job.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "UPPERCASE")]
pub enum PreemptMode {
    /// The job can't be preempted.
    Off,
    /// The job is canceled.
    Cancel,
    /// The job is requeued.
    Requeue,
}

/// A Slurm association: an account, or a user within an account.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields)]
pub struct Association {
    /// The account.
    pub account: Arc<str>,
    /// The user; `None` for the account itself.
    #[serde(default)]
    pub user: Option<Arc<str>>,
    /// The parent account, or `None` for the root. This applies only to accounts, not to users.
    #[serde(default)]
    pub parent: Option<Arc<str>>,
    /// Its fair-share weight, relative to its siblings (`Fairshare`).
    #[serde(default = "one_share")]
    pub shares: u32,
    /// Limits on its jobs.
    #[serde(default)]
    pub limits: Limits,
}

const fn one_share() -> u32 {
    1
}

/// The limits of a QOS or association. `None` means unlimited.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "limits"))]
#[serde(default, deny_unknown_fields)]
pub struct Limits {
    /// Running jobs (`GrpJobs`).
    pub jobs: Option<u32>,
    /// Each user's running jobs (`MaxJobsPerUser`).
    pub jobs_per_user: Option<u32>,
    /// The resources of all running jobs (`GrpTRES`).
    pub running: Option<ResourceCap>,
    /// The resources of each user's running jobs (`MaxTRESPerUser`).
    pub running_per_user: Option<ResourceCap>,
    /// One job's resources (`MaxTRESPerJob`).
    pub per_job: Option<ResourceCap>,
    /// The time limit (`MaxWall`).
    pub wall: Option<SimDuration>,
}

/// An upper limit on each resource. `None` means unlimited.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "resource_cap"))]
#[serde(default, deny_unknown_fields)]
pub struct ResourceCap {
    /// CPUs.
    pub cpus: Option<u32>,
    /// GPUs.
    pub gpus: Option<u32>,
    /// Memory in MiB.
    pub memory_mib: Option<u64>,
    /// Nodes.
    pub nodes: Option<u32>,
}

impl ResourceCap {
    /// Whether `amount` on `nodes` nodes is within the cap.
    pub fn allows(&self, amount: &Resources, nodes: u32) -> bool {
        self.cpus.is_none_or(|most| amount.cpus <= most)
            && self.gpus.is_none_or(|most| amount.gpus <= most)
            && self.memory_mib.is_none_or(|most| amount.memory_mib <= most)
            && self.nodes.is_none_or(|most| nodes <= most)
    }
}

/// Nodes that are reserved for certain users or accounts during a time window (Slurm: `scontrol create reservation`).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields)]
pub struct AdvanceReservation {
    /// The name by which jobs request it.
    pub name: Arc<str>,
    /// When it begins.
    pub start: SimTime,
    /// When it ends.
    pub end: SimTime,
    /// Its nodes.
    pub nodes: Vec<NodeId>,
    /// The users who may use it. If this and `accounts` are both empty, no job can use it, as in a maintenance window.
    #[serde(default)]
    pub users: Vec<Arc<str>>,
    /// The accounts that may use it.
    #[serde(default)]
    pub accounts: Vec<Arc<str>>,
}

impl AdvanceReservation {
    /// Whether the job's user or account may use the reservation.
    pub fn admits(&self, spec: &JobSpec) -> bool {
        self.users.contains(&spec.user) || self.accounts.contains(&spec.account)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{JobId, Shape};

    fn spec(partition: Option<&str>, limit: u64) -> Arc<JobSpec> {
        let shape = Shape::Tasks { tasks: 1, per_task: Resources::cpus(1) };
        let mut spec = JobSpec::new(JobId(1), SimTime::ZERO, SimDuration::from_secs(limit), shape);
        spec.terms.partition = partition.map(Into::into);
        Arc::new(spec)
    }

    #[test]
    fn a_job_goes_to_the_partition_that_it_names_or_to_the_default_one() {
        let to = |site: &Site, partition| site.destination(&spec(partition, 1).terms);
        let none = Site::default();
        assert_eq!(to(&none, Some("gpu")), Destination::Anywhere);
        let mut site =
            Site { partitions: vec![Partition::new("cpu", None), Partition::new("gpu", None)], ..none };
        assert_eq!(to(&site, Some("gpu")), Destination::Partition(1));
        assert_eq!(to(&site, None), Destination::Partition(0));
        assert_eq!(to(&site, Some("fpga")), Destination::Unknown);
        site.partitions[1].default = true;
        assert_eq!(to(&site, None), Destination::Partition(1));
    }

    #[test]
    fn a_missing_limit_is_the_default_of_the_partition_else_its_longest() {
        let secs = |secs| Some(SimDuration::from_secs(secs));
        let short =
            Partition { default_time: secs(60), max_time: secs(900), ..Partition::new("short", None) };
        let long = Partition { max_time: secs(7200), ..Partition::new("long", None) };
        let site = Site { partitions: vec![short, long, Partition::new("free", None)], ..Site::default() };
        let limit = |partition, limit| Some(site.with_limit(spec(Some(partition), limit)).limit);
        assert_eq!((limit("short", 0), limit("long", 0), limit("free", 0)), (secs(60), secs(7200), secs(0)));
        assert_eq!((limit("short", 5), limit("nowhere", 0)), (secs(5), secs(0)));
    }
}
