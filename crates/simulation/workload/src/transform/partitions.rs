//! The same jobs in other partitions: a trace is often older than the configuration that it is replayed on.

use std::collections::BTreeSet;
use std::fmt;
use std::str::FromStr;
use std::sync::Arc;

use switchyard_model::CollectTree;

use super::TransformError;
use crate::workload::Workload;

/// Matches all partitions that no other move names.
const REST: &str = "*";

/// Puts the jobs of one partition into another. Written and read as `OLD=NEW`; `*=NEW` takes all the rest.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartitionMove {
    from: Arc<str>,
    to: Arc<str>,
}

impl PartitionMove {
    /// Applies all `moves` simultaneously, so that two partitions can be swapped. A source partition without jobs is an
    /// error, because its name is probably wrong.
    pub fn apply(moves: &[PartitionMove], workload: &mut Workload) -> Result<(), TransformError> {
        let partition = |name: &Option<Arc<str>>| name.clone().unwrap_or_default();
        let known: BTreeSet<Arc<str>> =
            workload.jobs.iter().map(|job| partition(&job.spec.terms.partition)).collect_tree();
        if let Some(wrong) = moves.iter().find(|one| &*one.from != REST && !known.contains(&one.from)) {
            let named: Vec<&str> = known.iter().map(|name| &**name).filter(|name| !name.is_empty()).collect();
            return Err(TransformError::NoPartition {
                found: wrong.from.to_string(),
                known: if named.is_empty() { "none".to_owned() } else { named.join(", ") },
            });
        }
        for job in &mut workload.jobs {
            let own = partition(&job.spec.terms.partition);
            let by_name = |name: &str| moves.iter().find(|one| &*one.from == name);
            if let Some(to) =
                by_name(&own).or_else(|| by_name(REST)).map(|one| &one.to).filter(|to| **to != own)
            {
                Arc::make_mut(&mut job.spec).terms.partition = Some(Arc::clone(to));
            }
        }
        Ok(())
    }
}

impl FromStr for PartitionMove {
    type Err = TransformError;

    fn from_str(text: &str) -> Result<Self, TransformError> {
        let parts = text.split_once('=').map(|(from, to)| (from.trim(), to.trim()));
        match parts {
            Some((from, to)) if !from.is_empty() && !to.is_empty() => {
                Ok(PartitionMove { from: from.into(), to: to.into() })
            }
            _ => Err(TransformError::Partitions { found: text.to_owned() }),
        }
    }
}

impl fmt::Display for PartitionMove {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}={}", self.from, self.to)
    }
}
