//! Tentative changes to pods, which Volcano and KAI either keep or roll back. Both call this a statement.

use crate::cluster::{Cluster, Hold};
use crate::{Binding, PodKey};

/// One tentative change.
#[derive(Clone, Debug)]
pub(crate) struct Change {
    pub(crate) pod: PodKey,
    pub(crate) operation: Operation,
    /// The pod's state before the change. Empty for a placed pod, which was pending.
    before: Hold,
}

/// What a [`Change`] did.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Operation {
    Place,
    Pipeline,
    Evict,
    Spare,
}

/// A point to roll back to.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Checkpoint(usize);

/// The changes of one cycle. They take effect on the cluster at once, so later steps see them.
pub(crate) struct Transaction<'a> {
    cluster: &'a mut Cluster,
    changes: Vec<Change>,
}

impl<'a> Transaction<'a> {
    pub(crate) const fn new(cluster: &'a mut Cluster) -> Self {
        Transaction { cluster, changes: Vec::new() }
    }

    /// Binds a pod to idle resources.
    pub(crate) fn place(&mut self, pod: PodKey, binding: Binding) {
        let before = self.cluster.update_pod(pod, |pod| pod.bound = Some(binding));
        debug_assert!(before.is_some_and(|before| before.bound.is_none()), "only an unbound pod is placed");
        self.changes.push(Change { pod, operation: Operation::Place, before: Hold::default() });
    }

    /// Holds resources for a pod until the cycle ends, without starting it.
    pub(crate) fn pipeline(&mut self, pod: PodKey, binding: Binding) {
        let is_terminating = self.cluster.pod(pod).is_some_and(|pod| pod.is_terminating);
        self.apply(pod, Operation::Pipeline, Hold { is_terminating, pipelined: Some(binding) });
    }

    /// Marks a running pod as terminating, or takes away a pipelined pod's place.
    pub(crate) fn evict(&mut self, pod: PodKey) {
        let is_terminating = self.cluster.pod(pod).is_some_and(|pod| pod.bound.is_some());
        self.apply(pod, Operation::Evict, Hold { is_terminating, pipelined: None });
    }

    /// Lets a pod that was marked as terminating keep running.
    pub(crate) fn spare(&mut self, pod: PodKey) {
        let pipelined = self.cluster.pod(pod).and_then(|pod| pod.pipelined.clone());
        self.apply(pod, Operation::Spare, Hold { is_terminating: false, pipelined });
    }

    pub(crate) const fn checkpoint(&self) -> Checkpoint {
        Checkpoint(self.changes.len())
    }

    pub(crate) fn changes_since(&self, checkpoint: Checkpoint) -> &[Change] {
        &self.changes[checkpoint.0..]
    }

    /// Whether pods were only placed, so that a commit leaves the cluster as it is.
    pub(crate) fn has_only_placed(&self) -> bool {
        self.changes.iter().all(|change| change.operation == Operation::Place)
    }

    pub(crate) fn evicted_since(&self, checkpoint: Checkpoint) -> Vec<PodKey> {
        let changes = self.changes_since(checkpoint).iter();
        changes.filter(|change| change.operation == Operation::Evict).map(|change| change.pod).collect()
    }

    pub(crate) fn roll_back(&mut self, checkpoint: Checkpoint) {
        for change in self.changes.drain(checkpoint.0..).rev() {
            if change.operation == Operation::Place {
                self.cluster.update_pod(change.pod, |pod| pod.bound = None);
            } else {
                self.cluster.swap_hold(change.pod, change.before);
            }
        }
    }

    /// Keeps the placements and evictions. Pipelined pods lose their places, as they do at the end of every cycle.
    pub(crate) fn commit(self) {
        for change in self.changes.iter().filter(|change| change.operation == Operation::Pipeline) {
            self.cluster.update_pod(change.pod, |pod| pod.pipelined = None);
        }
    }

    fn apply(&mut self, pod: PodKey, operation: Operation, hold: Hold) {
        let before = self.cluster.swap_hold(pod, hold);
        debug_assert!(before.is_some(), "a transaction changes only pods that exist");
        self.changes.extend(before.map(|before| Change { pod, operation, before }));
    }
}

impl std::ops::Deref for Transaction<'_> {
    type Target = Cluster;
    fn deref(&self) -> &Cluster {
        self.cluster
    }
}
