//! The log of refused votes, rejected appends and step-downs. It is separate because [`Event`](crate::Event) can't gain variants.

use std::collections::VecDeque;
use std::sync::Arc;

use switchyard_model::{SimTime, Stream};
use switchyard_raft::{Decision, DecisionReason, RawNode};

const DECISIONS_KEPT: usize = 1_000;
/// How many of the latest decisions a new one is compared with.
const DECISIONS_COMPARED: usize = 32;

/// A replica's decision, and its place among the run's events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DecisionRecord {
    /// Its number in the run, from 0.
    pub number: u64,
    /// When the replica decided.
    pub at: SimTime,
    /// How many events came before it, including dropped ones.
    pub events_before: u64,
    /// What it decided, and why.
    pub decision: Decision,
}

/// Whether a follower only found a gap among its leader's own entries. Pipelined appends overtake each other in every
/// healthy run, so those rejections would bury the other events.
pub(crate) fn is_routine(decision: &Decision, node: &RawNode<Stream>) -> bool {
    matches!(decision.reason, DecisionReason::MissingEntry(_)) && node.log().last_term() == node.term()
}

#[derive(Clone, Debug, Default)]
pub(crate) struct DecisionLog {
    pub(crate) records: Arc<VecDeque<DecisionRecord>>,
    pub(crate) since_intervention: usize,
}

impl DecisionLog {
    /// A stuck candidate gets the same answer every second, so repeats are left out until the next intervention.
    pub(crate) fn push(&mut self, at: SimTime, events_before: u64, decision: Decision) {
        let mut recent = self.records.iter().rev().take(self.since_intervention.min(DECISIONS_COMPARED));
        if recent.any(|record| record.decision == decision) {
            return;
        }
        let number = self.records.back().map_or(0, |last| last.number + 1);
        let records = Arc::make_mut(&mut self.records);
        if records.len() == DECISIONS_KEPT {
            records.pop_front();
        }
        records.push_back(DecisionRecord { number, at, events_before, decision });
        self.since_intervention += 1;
    }
}
