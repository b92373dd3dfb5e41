//! The parts of a forecast that only apply to Slurm.

mod accounting;
pub(crate) mod diagnosis;
mod edited;
pub(crate) mod ended;
pub(crate) mod ids;
pub(crate) mod obstacle;
pub(crate) mod outages;
#[cfg(test)]
mod tests;
pub(crate) mod time_limits;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

pub(crate) use accounting::Accounting;
use switchyard_model::{CollectTree, JobId, JobSpec, Site};
use switchyard_site::snapshot::{Background, ClusterSnapshot, SnapshotSource};

use crate::LiveCluster;

/// What a forecast keeps of a Slurm cluster's files.
#[derive(Debug)]
pub(crate) struct SlurmFiles {
    source: Arc<SnapshotSource>,
    /// The site without the limits that are inferred from pending reasons.
    site: Site,
    pub(crate) background: Background,
    /// The jobs that their own records or their partitions' rules block. Other held jobs are behind a rule that the files lack.
    blocked: BTreeSet<JobId>,
    /// The states other than `PENDING` and `RUNNING`.
    states: BTreeMap<JobId, Arc<str>>,
    /// The partitions of the jobs that request several, joined by commas.
    partitions: BTreeMap<JobId, Arc<str>>,
    accounting: Accounting,
}

impl SlurmFiles {
    /// Returns `None` for a Kubernetes dump.
    pub(crate) fn of(snapshot: &ClusterSnapshot, site: &Site, accounting: Accounting) -> Option<Self> {
        let jobs = || snapshot.reported.iter();
        let refused = jobs().filter(|(_, job)| job.partition_limit.is_some()).map(|(id, _)| *id);
        let unusual = jobs().filter(|(_, job)| !matches!(&*job.state, "PENDING" | "RUNNING"));
        let with_several = jobs().filter(|(_, job)| job.partitions.contains(','));
        Some(SlurmFiles {
            source: snapshot.source.clone()?,
            site: site.clone(),
            background: snapshot.background.clone(),
            blocked: refused.chain(snapshot.initial.held.iter().copied()).collect_tree(),
            states: unusual.map(|(id, job)| (*id, Arc::clone(&job.state))).collect_tree(),
            partitions: with_several.map(|(id, job)| (*id, Arc::clone(&job.partitions))).collect_tree(),
            accounting,
        })
    }
}

/// All the partitions that a job requests, including those that can't run it now.
pub(crate) fn requested_partitions<'a>(live: &'a LiveCluster, spec: &'a JobSpec) -> Vec<&'a str> {
    let several = live.slurm.as_ref().and_then(|files| files.partitions.get(&spec.id));
    several.or(spec.terms.partition.as_ref()).map(|names| names.split(',').collect()).unwrap_or_default()
}
