//! The state of one cycle, which all actions share.

use switchyard_model::{JobId, SimTime};

use super::Rules;
use super::amount::{Amount, Resource};
use super::dead_ends::DeadEnds;
use super::nodes::{FreeGpus, NodeTable};
use super::roster::Roster;
use super::shares::Share;
use crate::cluster::JobEntry;
use crate::decision::Log;
use crate::transaction::{self, Transaction};
use crate::tree::QueueId;
use crate::{Binding, Draws, PodKey, Step, Usage};

/// A pipelined pod that was evicted again. KAI treats it as terminating on the node that it never reached.
pub(super) struct Ghost {
    pub(super) binding: Binding,
    pub(super) requests: Usage,
    /// -1 cancels an earlier ghost, whose pod was spared.
    pub(super) sign: i64,
}

/// A point to roll back to.
#[derive(Clone, Copy)]
pub(super) struct Checkpoint {
    changes: transaction::Checkpoint,
    ghosts: usize,
}

/// Whether later cycles could decide something even if no event arrives.
#[derive(Default)]
pub(super) struct Outlook {
    /// Whether the next cycle starts from a different state than this cycle's actions saw.
    pub(super) is_unsettled: bool,
    /// Whether a search failed that might have succeeded with other random draws.
    pub(super) was_unlucky: bool,
    /// The first end of a delay, a minimum runtime or a grace period that mattered.
    pub(super) timer: Option<SimTime>,
}

/// A queue's bound that some pods would exceed.
#[derive(Clone, Copy, Debug)]
pub(super) struct Exceeded {
    pub(super) queue: QueueId,
    pub(super) resource: Resource,
    /// Whether the bound is the queue's limit, rather than the quota that caps its non-preemptible jobs.
    pub(super) is_limit: bool,
}

/// The state of one scheduling cycle.
pub(super) struct Session<'a> {
    pub(super) transaction: Transaction<'a>,
    pub(super) rules: &'a Rules,
    pub(super) nodes: &'a NodeTable,
    pub(super) roster: &'a mut Roster,
    pub(super) shares: Vec<Share>,
    pub(super) free: FreeGpus,
    pub(super) ghosts: Vec<Ghost>,
    /// The cache of failed reclaim trials. It is valid until `keep` makes a change final.
    pub(super) dead_ends: DeadEnds,
    pub(super) now: SimTime,
    pub(super) draws: &'a mut dyn Draws,
    pub(super) log: &'a mut Log,
    pub(super) outlook: Outlook,
}

impl Session<'_> {
    pub(super) fn entry(&self, job: JobId) -> &JobEntry {
        &self.transaction.jobs[&job]
    }

    /// What the running and pipelined pods of a queue, and of those below it, use.
    pub(super) fn used(&self, queue: QueueId) -> Amount {
        self.transaction.queues[queue].held.into()
    }

    /// The first limit that `cost` more would exceed in a queue or its ancestors.
    pub(super) fn exceeded_limit(&self, queue: QueueId, cost: Amount) -> Option<Exceeded> {
        self.transaction.tree.path(queue).find_map(|queue| {
            let resource = first_excess(self.used(queue), cost, self.rules.queues[queue].limit)?;
            Some(Exceeded { queue, resource, is_limit: true })
        })
    }

    /// The first quota that `cost` more of non-preemptible work would exceed in a queue or its ancestors.
    pub(super) fn exceeded_quota(&self, queue: QueueId, cost: Amount) -> Option<Exceeded> {
        self.transaction.tree.path(queue).find_map(|queue| {
            let used = self.roster.non_preemptible[queue];
            let resource = first_excess(used, cost, self.rules.queues[queue].quota)?;
            Some(Exceeded { queue, resource, is_limit: false })
        })
    }

    /// The limit or quota that adding `cost` would exceed. No other check of a queue can block a start.
    pub(super) fn exceeded(&self, queue: QueueId, is_preemptible: bool, cost: Amount) -> Option<Exceeded> {
        let quota = || if is_preemptible { None } else { self.exceeded_quota(queue, cost) };
        self.exceeded_limit(queue, cost).or_else(quota)
    }

    pub(super) fn has_changes(&self) -> bool {
        !self.transaction.changes_since(transaction::Checkpoint::default()).is_empty()
    }

    pub(super) fn checkpoint(&self) -> Checkpoint {
        Checkpoint { changes: self.transaction.checkpoint(), ghosts: self.ghosts.len() }
    }

    pub(super) fn roll_back(&mut self, checkpoint: Checkpoint) {
        self.transaction.roll_back(checkpoint.changes);
        self.ghosts.truncate(checkpoint.ghosts);
    }

    /// Makes the changes since a checkpoint final for this cycle. `vacated` has the nodes that pods have left.
    pub(super) fn keep(&mut self, checkpoint: Checkpoint, vacated: &[u32]) {
        self.dead_ends = DeadEnds::default();
        let cluster = &self.transaction;
        let changed = cluster.changes_since(checkpoint.changes).iter().map(|change| change.pod);
        let taken = changed.clone().filter_map(|key| Some(cluster.pod(key)?.held()?.node));
        for node in taken.chain(vacated.iter().copied()) {
            self.free.update(node, cluster, self.nodes);
        }
        let mut previous = None;
        for PodKey { job, .. } in changed {
            if previous.replace(job) != Some(job) {
                self.roster.update(job, cluster, self.nodes, false);
                self.roster.changed.insert(job);
            }
        }
    }

    /// Whether it is still before `end`, in which case a cycle is due then.
    pub(super) fn is_before(&mut self, end: SimTime) -> bool {
        if self.now < end && end < self.outlook.timer.unwrap_or(SimTime::MAX) {
            self.outlook.timer = Some(end);
        }
        self.now < end
    }

    /// Adds a step to the reasoning that leads to a job's next decision.
    pub(super) fn note(&mut self, job: JobId, step: &dyn Fn(&Self) -> Step) {
        if self.log.explains {
            let step = step(self);
            self.log.note(job, || step);
        }
    }

    /// Adds a step about something that failed. Ordinary cycles skip these, since nothing would read them.
    pub(super) fn note_failure(&mut self, job: JobId, step: &dyn Fn(&Self) -> Step) {
        if self.log.explains_failures {
            self.note(job, step);
        }
    }

    /// Says why a job stays pending, replacing any earlier reason.
    pub(super) fn conclude(&mut self, job: JobId, step: &dyn Fn(&Self) -> Step) {
        if self.log.explains_pending {
            let step = step(self);
            self.log.verdicts.insert(job, step);
        }
    }
}

/// The first resource in which `used` plus `cost` exceeds `bound`. Only the resources that the pods request are checked.
pub(super) fn first_excess(used: Amount, cost: Amount, bound: Amount) -> Option<Resource> {
    let total = used + cost;
    Resource::ALL.into_iter().find(|&resource| cost[resource] > 0 && total[resource] > bound[resource])
}
