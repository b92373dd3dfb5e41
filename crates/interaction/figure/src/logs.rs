//! Reads the replicas' Raft logs.

use switchyard_model::JobId;
use switchyard_raft::Payload;
use switchyard_sim::{Entry, Op, Replica, World};

/// A replica's log entry. That of a dead replica is on its disk.
pub(crate) fn entry(replica: &Replica, index: u64) -> Option<&switchyard_raft::Entry> {
    match replica.raft() {
        Some(raft) => raft.log().entry(index),
        None => replica.disk().entries().iter().find(|entry| entry.index == index),
    }
}

pub(crate) fn last_index(replica: &Replica) -> u64 {
    replica.raft().map_or_else(|| replica.disk().durable_index(), |raft| raft.log().last_index())
}

pub(crate) fn decoded(entry: &switchyard_raft::Entry) -> Option<Entry> {
    let Payload::Command(data) = &entry.payload else { return None };
    Entry::decode(data)
}

/// The job that this entry submits.
pub(crate) fn submitted(entry: &switchyard_raft::Entry) -> Option<JobId> {
    let Entry::Request(request) = decoded(entry)? else { return None };
    if let Op::Submit(spec) = request.op { Some(spec.id) } else { None }
}

/// The index and term of the job's submission, for each voter that has it.
pub(crate) fn copies(world: &World, job: JobId) -> Vec<(u64, u64)> {
    let copy = |replica: &Replica| {
        let mut entries = (1..=last_index(replica)).rev().filter_map(|index| entry(replica, index));
        entries.find(|entry| submitted(entry) == Some(job)).map(|entry| (entry.index, entry.term))
    };
    world.voters().filter_map(copy).collect()
}
