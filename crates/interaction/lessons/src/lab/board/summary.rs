//! A student's board as a try at a goal, with the line by which the class page groups wrong answers.

use switchyard_model::SharedSort;

use super::{Board, Kind, Sheet, place_of};
use crate::lab::goals::{Try, TryKind};

impl Board {
    pub(in crate::lab) fn as_try(&self, is_won: bool) -> Try {
        let parts = self.summary();
        let words = if parts.is_empty() { "no moves".to_owned() } else { parts.join(", ") };
        Try { step: self.step, is_won, kind: TryKind::Board(words) }
    }

    /// A board of faults is judged by the steps that follow it.
    pub(in crate::lab) fn meets_own_goal(&self) -> bool {
        match &self.kind {
            Kind::Schedule(puzzle) => {
                (puzzle.reserves() || self.is_touched()) && puzzle.meets_goal(&puzzle.outcome(&self.choices))
            }
            Kind::Raft(raft) => raft.is_met(),
            Kind::Sheet(_) | Kind::Slots(_) => self.verdict() == Some(true),
            Kind::Packing(packing) => packing.view(&self.choices).next.is_none(),
            Kind::Faults(_) => false,
        }
    }

    /// Whether the next job of a packing board fits nowhere, which the board itself reports as a miss.
    pub(in crate::lab) fn is_stuck(&self) -> bool {
        matches!(&self.kind, Kind::Packing(packing) if packing.view(&self.choices).is_stuck)
    }

    pub(in crate::lab) const fn is_touched(&self) -> bool {
        !self.choices.is_empty()
    }

    /// Nodes are interchangeable, so it doesn't name them.
    fn summary(&self) -> Vec<String> {
        match &self.kind {
            Kind::Schedule(puzzle) => {
                let placed = (0..puzzle.jobs.len()).filter_map(|job| {
                    let slot = puzzle.slot_at((job, place_of(&self.choices, job)))?;
                    Some(format!(
                        "job {} at {} min",
                        puzzle.names.or_number(job),
                        slot.start * puzzle.minutes_per_column
                    ))
                });
                placed.collect()
            }
            Kind::Packing(packing) => {
                let mut nodes = packing.view(&self.choices).nodes;
                nodes.retain(|(_, pods, _)| !pods.is_empty());
                nodes.shared_sort_by_key(|(_, pods, _)| pods[0].index);
                let sums = nodes.iter().map(|(_, pods, _)| {
                    pods.iter().map(|pod| pod.gpus.to_string()).collect::<Vec<_>>().join("+") + " GPUs"
                });
                sums.collect()
            }
            Kind::Sheet(question) => Sheet::new(question, &self.choices).summary(),
            Kind::Slots(slots) => slots.summary(&self.choices),
            Kind::Faults(faults) => faults.summary(&self.choices),
            Kind::Raft(_) => super::raft::summary(&self.choices),
        }
    }
}
