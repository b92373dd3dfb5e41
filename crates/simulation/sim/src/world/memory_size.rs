//! Estimates the memory that a copy of the world takes.
//!
//! A clone shares most of its data with the original, but keeps that data alive as the original replaces it. A copy
//! therefore costs more the further it is from the next one. The sizes are rough figures for WebAssembly, where memory
//! is scarce, and `cargo xtask bench memory` checks the result.

use std::sync::Arc;

use switchyard_model::{Job, JobSpec, Truth};
use switchyard_raft::{Entry, RawNode};

use super::World;
use crate::command::Intervention;
use crate::control::Replica;
use crate::event::Record;
use crate::net::InFlightMessage;

const BASE: usize = 100_000;
/// A node's agent, its links, and its records in each replica's state and in the checker.
const PER_NODE: usize = 2_100;
/// A pending or running job in the leader's scheduler.
const PER_ACTIVE_JOB: usize = 700;
/// An event replaces a few tree nodes in each replica's state. After [`DISTINCT_EVENTS`], it is mostly the same ones.
const PER_EVENT: usize = 3_000;
const DISTINCT_EVENTS: u64 = 64;
/// A decision of Kueue, Volcano or KAI, with its explanation.
const PER_DECISION: usize = 800;
/// A job in one replica's state, with that replica's share of its record.
const PER_JOB_RECORD: usize = 250;
/// A log entry, with one replica's share of its payload.
const PER_ENTRY: usize = 64;

impl World {
    /// The approximate size of one more copy of this world, in bytes. Copies share unchanged data, so this is far less
    /// than the world's own size. [`History::weight`](crate::History::weight) adds what they no longer share.
    pub fn weight(&self) -> usize {
        let (counts, net) = (self.counts(), self.network());
        let stored_entries: usize = self.replicas.iter().map(|replica| replica.disk().entries().len()).sum();
        BASE + PER_NODE * self.agents.len()
            + self.context.queue.bytes()
            + PER_ACTIVE_JOB * (counts.pending + counts.running) as usize
            + size_of::<InFlightMessage>() * (net.under_way() + net.held())
            + size_of::<Intervention>() * (self.interventions.len() + self.planned.len())
            + size_of::<Entry>() * stored_entries
    }

    /// The approximate bytes that dropping this world would free, while `other` from the same run stays.
    pub(crate) fn weight_beside(&self, other: &World) -> usize {
        let replicas = self.replicas.iter().zip(&other.replicas);
        self.weight()
            + self.unshared_records(other)
            + self.unshared_jobs(other)
            + self.unshared_snapshot(other)
            + replicas.map(|(own, other)| unshared_state(own, other)).sum::<usize>()
    }

    /// The replicas usually share one snapshot.
    fn unshared_snapshot(&self, other: &World) -> usize {
        let (own, other) = (&self.context.last_snapshot, &other.context.last_snapshot);
        if Arc::ptr_eq(own, other) { 0 } else { own.len() }
    }

    fn unshared_records(&self, other: &World) -> usize {
        let (own, other) = (&self.context.recorder, &other.context.recorder);
        let [count, other_count] = [own, other].map(|it| it.dropped + it.events.len() as u64);
        let events = count.saturating_sub(other_count) + other.dropped.saturating_sub(own.dropped);
        PER_EVENT * count.abs_diff(other_count).min(DISTINCT_EVENTS) as usize
            + size_of::<Record>() * events.min(own.events.len() as u64) as usize
            + PER_DECISION * own.queue_log.decisions.len()
    }

    /// Adding a job copies both lists of jobs. Changing the load or the time limits copies the jobs too.
    fn unshared_jobs(&self, other: &World) -> usize {
        if Arc::ptr_eq(&self.jobs, &other.jobs) {
            return 0;
        }
        let last = self.jobs.last().zip(other.jobs.last());
        let shares_specs = last.is_some_and(|(own, other)| Arc::ptr_eq(&own.spec, &other.spec));
        let spec = if shares_specs { 0 } else { size_of::<JobSpec>() };
        2 * (self.jobs.capacity() * size_of::<Job>() + self.jobs.len() * (size_of::<Truth>() + spec))
    }
}

fn unshared_state(own: &Replica, other: &Replica) -> usize {
    let disk = own.disk().bytes_not_in(other.disk());
    let Some((log, state)) = own.raft().map(RawNode::log).zip(own.cluster_state()) else { return disk };
    let (mut jobs, mut entries) =
        (state.jobs().len(), (log.last_index() + 1).saturating_sub(log.first_index()));
    // A restarted replica has read everything from its disk again, so assume that it shares none of this.
    if let Some((other_log, other_state)) = other.raft().map(RawNode::log).zip(other.cluster_state())
        && own.epoch() == other.epoch()
    {
        jobs = jobs.saturating_sub(other_state.jobs().len());
        let compacted = other_log.first_index().saturating_sub(log.first_index());
        entries = entries.min(compacted + log.last_index().saturating_sub(other_log.last_index()));
    }
    disk + PER_JOB_RECORD * jobs + PER_ENTRY * entries as usize
}
