//! Translates one scheduler's queues into teams for another, and finds the limits that teams can't express.

use std::fmt;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::tree::QueueId;
use crate::words::list;
use crate::{Kind, QueueScheduler, QueueStatus, Queues, Team};

/// A limit on what the jobs of a queue may use.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Limit {
    /// The queue or cohort that sets it.
    pub queue: Arc<str>,
    /// What it limits.
    pub kind: LimitKind,
}

/// The kinds of limits that a [`Team`] can't express.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum LimitKind {
    /// A limit on the total GPUs of several queues.
    CombinedGpus,
    /// A limit on a resource other than GPUs, by its name in Kubernetes.
    Resource(Arc<str>),
    /// An amount of such a resource that Volcano withholds from the other queues.
    Guarantee(Arc<str>),
    /// GPU quota that is divided among Kueue's flavors, or that is valid on only some nodes.
    Flavors,
    /// Kueue's `lendingLimit`.
    Lending,
    /// A Volcano queue that takes no jobs.
    Closed,
}

impl fmt::Display for LimitKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            LimitKind::CombinedGpus => f.write_str("combined GPU limit"),
            LimitKind::Resource(name) => write!(f, "{name} limit"),
            LimitKind::Guarantee(name) => write!(f, "{name} guarantee"),
            LimitKind::Flavors => f.write_str("per-flavor quota"),
            LimitKind::Lending => f.write_str("lending limit"),
            LimitKind::Closed => f.write_str("closed state"),
        }
    }
}

impl fmt::Display for Limit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "the {} of \"{}\"", self.kind, self.queue)
    }
}

/// Names the limits that `scheduler` drops, with one noun phrase for each kind.
pub(crate) fn describe(dropped: &[Limit], scheduler: Kind) -> Vec<String> {
    let (mut seen, mut phrases) = (Vec::new(), Vec::new());
    for Limit { kind, .. } in dropped {
        if !seen.contains(&kind) {
            seen.push(kind);
            let alike = dropped.iter().filter(|limit| limit.kind == *kind);
            let queues: Vec<String> = alike.map(|limit| format!("\"{}\"", limit.queue)).collect();
            phrases.push(format!("the {kind} of {} (dropped under {})", list(&queues), scheduler.project()));
        }
    }
    phrases
}

impl QueueScheduler {
    /// The queues that take jobs, as teams with the same GPU quotas. Each team gets the lowest GPU limit among its queue
    /// and that queue's ancestors.
    pub fn as_teams(&self) -> Queues {
        let (status, total) = (self.status(), self.cluster.capacity().gpus());
        let leaves = (0..status.len()).filter(|&id| status[id].is_leaf && self.default_queue.is_none());
        let team = |id: QueueId| {
            let limit =
                Some(self.gpu_limit(&status, id)).filter(|&limit| limit < total).map(|limit| limit as u32);
            let quota = (status[id].quota.unwrap_or(total).round() as u32).min(limit.unwrap_or(u32::MAX));
            Team { borrow: limit.map(|limit| limit - quota), ..Team::new(&status[id].name, quota) }
        };
        let reclaim = Some(status.iter().any(|queue| queue.reclaims));
        Queues { teams: leaves.map(team).collect(), reclaim, ..Queues::default() }
    }

    /// The limits that [`as_teams`](Self::as_teams) leaves out, apart from those that the cluster is too small to reach.
    pub(crate) fn limits_beyond_teams(&self) -> Vec<Limit> {
        let (status, total) = (self.status(), self.cluster.capacity().gpus());
        // The most GPUs that the teams below each queue could use together.
        let mut combined = vec![0.0; status.len()];
        for leaf in (0..status.len()).filter(|&id| status[id].is_leaf) {
            let limit = self.gpu_limit(&status, leaf);
            self.cluster.tree.path(leaf).for_each(|id| combined[id] += limit);
        }
        let mut limits = Vec::new();
        for (id, queue) in status.iter().enumerate().filter(|_| self.default_queue.is_none()) {
            let mut kinds = self.engine.other_limits(id, &self.cluster);
            if queue.limit.is_some_and(|limit| limit < total.min(combined[id])) {
                kinds.push(LimitKind::CombinedGpus);
            }
            limits.extend(kinds.into_iter().map(|kind| Limit { queue: Arc::clone(&queue.name), kind }));
        }
        limits
    }

    fn gpu_limit(&self, status: &[QueueStatus], queue: QueueId) -> f64 {
        self.cluster.tree.path(queue).filter_map(|id| status[id].limit).fold(f64::INFINITY, f64::min)
    }
}
