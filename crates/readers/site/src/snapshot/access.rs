//! Who may submit to which partition.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::{JobSpec, Site};

use super::ClusterSnapshot;
use super::record::Record;
use super::values::UNLIMITED;

/// The access controls of a partition.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PartitionAccess {
    partition: Arc<str>,
    /// The accounts that may use the partition. Empty means all.
    allowed_accounts: Vec<Arc<str>>,
    denied_accounts: Vec<Arc<str>>,
    /// The QOS that may use the partition. Empty means all.
    allowed_qos: Vec<Arc<str>>,
    denied_qos: Vec<Arc<str>>,
    /// Whether the partition takes no new jobs, or only those of some Unix groups or reservations. No file says who is
    /// in a group.
    is_closed: bool,
    min_nodes: u64,
    max_memory_mib: Option<u64>,
}

impl PartitionAccess {
    pub(super) fn of(record: &Record) -> Self {
        let allowed = |key| if record.says(key, "ALL") { Vec::new() } else { record.names(key) };
        PartitionAccess {
            partition: record.get("PartitionName").into(),
            allowed_accounts: allowed("AllowAccounts"),
            denied_accounts: record.names("DenyAccounts"),
            allowed_qos: allowed("AllowQos"),
            denied_qos: record.names("DenyQos"),
            is_closed: !allowed("AllowGroups").is_empty()
                || ["RootOnly", "ReqResv"].iter().any(|key| record.says(key, "YES"))
                || ["DRAIN", "INACTIVE"].iter().any(|state| record.says("State", state)),
            min_nodes: record.count("MinNodes").ok().flatten().unwrap_or(0),
            max_memory_mib: record
                .count("MaxMemPerNode")
                .ok()
                .flatten()
                .filter(|mib| (1..UNLIMITED).contains(mib)),
        }
    }

    /// Whether these controls are known or likely to keep the job out of the partition with this name.
    pub fn refuses(&self, partition: &str, spec: &JobSpec, site: &Site) -> bool {
        let (parts, each) = spec.shape.parts();
        let is_wrong_size = u64::from(parts) < self.min_nodes
            || self.max_memory_mib.is_some_and(|most| each.memory_mib > most);
        *self.partition == *partition && (self.is_closed || is_wrong_size || self.denies(spec, site))
    }

    /// Whether the job's account or QOS isn't allowed, which Slurm checks whenever it schedules.
    pub(super) fn denies(&self, spec: &JobSpec, site: &Site) -> bool {
        self.denies_account(spec, site) || self.denies_qos(spec)
    }

    pub(super) fn denies_account(&self, spec: &JobSpec, site: &Site) -> bool {
        let parent = |account: &&Arc<str>| {
            site.associations
                .iter()
                .find(|one| one.user.is_none() && one.account == **account)?
                .parent
                .as_ref()
        };
        // Listing an account covers the accounts below it.
        let lists_account = |list: &[Arc<str>]| {
            let accounts = std::iter::successors(Some(&spec.account), parent);
            accounts.take(site.associations.len() + 1).any(|account| list.contains(account))
        };
        !admits(&self.allowed_accounts, &self.denied_accounts, &lists_account)
    }

    pub(super) fn denies_qos(&self, spec: &JobSpec) -> bool {
        let lists_qos = |list: &[Arc<str>]| spec.terms.qos.as_ref().is_some_and(|qos| list.contains(qos));
        !admits(&self.allowed_qos, &self.denied_qos, &lists_qos)
    }
}

/// Slurm ignores a deny list where there is an allow list.
fn admits(allowed: &[Arc<str>], denied: &[Arc<str>], lists: &dyn Fn(&[Arc<str>]) -> bool) -> bool {
    if allowed.is_empty() { !lists(denied) } else { lists(allowed) }
}

impl ClusterSnapshot {
    /// The access controls of the partitions that were seen.
    pub fn partition_access(&self) -> Vec<PartitionAccess> {
        self.partitions.iter().map(|partition| PartitionAccess::of(&partition.record)).collect()
    }
}
