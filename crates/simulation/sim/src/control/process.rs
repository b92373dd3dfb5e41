//! A replica's running process, which applies committed entries and snapshots to its copy of the cluster state.

use switchyard_model::{ReplicaId, Stream};
use switchyard_raft::{Index, Message, Payload, RawNode, Snapshot, Term};

use super::controller::LeaderController;
use crate::cluster_state::{ClusterState, Entry, replica_of};
use crate::context::SimContext;
use crate::disk::Acknowledgement;
use crate::endpoint::Endpoint;
use crate::wire::Wire;

/// A replica's volatile state, which a crash loses.
#[derive(Clone, Debug)]
pub(super) struct Process {
    pub(super) node: RawNode<Stream>,
    pub(super) cluster_state: ClusterState,
    pub(super) applied: Index,
    pub(super) applied_term: Term,
    pub(super) controller: Option<LeaderController>,
}

impl Process {
    /// Acknowledges a write that the disk reported as durable, and sends the messages that waited for it.
    pub(super) fn acknowledge(&mut self, id: ReplicaId, write: Acknowledgement, context: &mut SimContext) {
        context.checker.acknowledged(id, write.promised);
        self.node.on_persisted(write.mark);
        for message in write.messages {
            send_raft(id, message, context);
        }
    }

    /// Restores the cluster state from a snapshot, either its own after a restart or a leader's.
    pub(super) fn restore_snapshot(&mut self, id: ReplicaId, snapshot: &Snapshot, context: &mut SimContext) {
        context.checker.snapshot(id, snapshot.index, &snapshot.data);
        let result = ClusterState::decode(&snapshot.data).ok_or("a snapshot can't be decoded");
        if let Some(cluster_state) = context.assert_ok(result) {
            self.cluster_state = cluster_state;
            let committed = context.recorder.cluster_state();
            self.cluster_state.share_jobs(committed.jobs().iter().map(|(&job, _)| job), committed);
            self.applied = snapshot.index;
            self.applied_term = snapshot.term;
        }
    }

    pub(super) fn apply(&mut self, id: ReplicaId, entry: &switchyard_raft::Entry, context: &mut SimContext) {
        self.apply_to_state(id, entry, context);
        if entry.index.is_multiple_of(context.timing.snapshot_entries.into())
            && let Some(image) =
                context.assert_ok(self.cluster_state.encode().ok_or("a snapshot can't be encoded"))
        {
            context.checker.snapshot(id, entry.index, &image);
            // The entry was just applied, so it is newer than any snapshot.
            let compacted = self.node.compact(entry.index, context.share_snapshot(image));
            context.assert_ok(compacted);
        }
    }

    fn apply_to_state(&mut self, id: ReplicaId, entry: &switchyard_raft::Entry, context: &mut SimContext) {
        let first = context.checker.applies(id, entry);
        self.applied = entry.index;
        self.applied_term = entry.term;
        if let Payload::Membership(group) = &entry.payload {
            self.cluster_state.regroup(group);
            if first {
                context.recorder.regrouped(context.now, group);
            }
            return;
        }
        // Skip entries without a command, such as a new leader's no-op.
        let command = entry.command();
        if command.is_empty() {
            return;
        }
        let result = Entry::decode_with_change(command).ok_or("an entry can't be decoded");
        let Some((decoded, change)) = context.assert_ok(result) else { return };
        if let Some(change) = change {
            self.cluster_state.change_scheduler_state(&change);
            if first {
                context.recorder.change_scheduler_state(&change);
            }
        }
        let broken = context.broken_since.at(entry.index);
        let applied = self.cluster_state.apply(&decoded, &context.fleet, &context.policies, broken);
        if first {
            context.committed(&decoded, broken);
        }
        if let Entry::Finish { job, .. } = decoded {
            self.cluster_state.share_jobs([job], context.recorder.cluster_state());
        }
        if let Some(controller) = &mut self.controller {
            controller.applied(&decoded, applied, &self.cluster_state, context);
        }
    }
}

pub(super) fn send_raft(from: ReplicaId, message: Message, context: &mut SimContext) {
    context.checker.sends(&message);
    // If the replica on that host was replaced, it will reject the message.
    let to = replica_of(message.to);
    context.send(Endpoint::Replica(from), Endpoint::Replica(to), Wire::Raft(message));
}
