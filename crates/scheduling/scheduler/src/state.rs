//! The decisions that a scheduler has to remember, in a form that can be replicated.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::{JobId, Placement, SharedSort, SimTime};
use switchyard_queues::{Binding, kueue};

use crate::queue::SavedSlot;

/// What a scheduler has decided about a job, beyond what the [`Cluster`](crate::Cluster) shows.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Note {
    /// The job's place in the timetable of conservative backfill.
    Slot(SavedSlot),
    /// The job's conservative reservation, on a cluster where a reservation names its GPUs.
    Reserved { at: SimTime, placement: Placement },
    /// The job's place in round robin's order, and when it last began a new turn without being preempted.
    Turn { place: Option<u64>, renewed: Option<SimTime> },
    /// The rank with which the job started, which decides whether Slurm may preempt it.
    StartRank(u64),
    /// The GPUs on which KAI has put the job's fractions.
    SharedGpus(Vec<Binding>),
    /// What Kueue stores in the job's Workload, such as its backoff.
    KueueStatus(kueue::Status),
}

/// The decisions that a [`Scheduler`](crate::Scheduler) remembers between passes: conservative reservations, round
/// robin's turns, the priorities that jobs started with, the GPUs that fractions share, and Kueue's backoffs.
///
/// It is empty under most policies. Clones are cheap.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SchedulerState {
    /// Sorted by job.
    notes: Arc<Vec<(JobId, Arc<Note>)>>,
    /// A hash of the capacity that the [slots](Note::Slot) were planned on.
    pub(crate) capacity: u64,
}

/// The difference between two [states](SchedulerState), which is usually much smaller than either.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StateChange {
    /// The new note of each job that has changed, or `None` if it no longer has one.
    notes: Vec<(JobId, Option<Arc<Note>>)>,
    capacity: u64,
}

impl SchedulerState {
    pub(crate) fn new(mut notes: Vec<(JobId, Note)>, capacity: u64) -> SchedulerState {
        notes.shared_sort_by_key(|(job, _)| *job);
        let notes = notes.into_iter().map(|(job, note)| (job, Arc::new(note))).collect();
        SchedulerState { notes: Arc::new(notes), capacity }
    }

    /// Whether there is nothing to remember.
    pub fn is_empty(&self) -> bool {
        self.notes.is_empty()
    }

    pub(crate) fn notes(&self) -> impl Iterator<Item = (JobId, &Note)> {
        self.notes.iter().map(|(job, note)| (*job, &**note))
    }

    pub(crate) fn note(&self, job: JobId) -> Option<&Note> {
        Some(&self.notes[self.position(job).ok()?].1)
    }

    fn position(&self, job: JobId) -> Result<usize, usize> {
        self.notes.binary_search_by_key(&job, |(job, _)| *job)
    }

    /// The change that turns `earlier` into this state, or `None` if they are equal.
    pub fn change_since(&self, earlier: &SchedulerState) -> Option<StateChange> {
        if self == earlier {
            return None;
        }
        let gone = earlier.notes().filter(|(job, _)| self.note(*job).is_none()).map(|(job, _)| (job, None));
        let new = self.notes.iter().filter(|(job, note)| earlier.note(*job) != Some(note));
        let notes = gone.chain(new.map(|(job, note)| (*job, Some(Arc::clone(note))))).collect();
        Some(StateChange { notes, capacity: self.capacity })
    }

    /// Applies a [change](Self::change_since).
    pub fn apply(&mut self, change: &StateChange) {
        for (job, note) in &change.notes {
            let position = self.position(*job);
            let notes = Arc::make_mut(&mut self.notes);
            match (position, note.clone()) {
                (Ok(index), Some(note)) => notes[index].1 = note,
                (Err(index), Some(note)) => notes.insert(index, (*job, note)),
                (Ok(index), None) => drop(notes.remove(index)),
                (Err(_), None) => {}
            }
        }
        self.capacity = change.capacity;
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    fn ranks(ranks: &[(u64, u64)]) -> SchedulerState {
        SchedulerState::new(ranks.iter().map(|&(job, rank)| (JobId(job), Note::StartRank(rank))).collect(), 0)
    }

    #[test]
    fn a_change_holds_only_the_jobs_that_differ() {
        let (mut state, later) = (ranks(&[(1, 10), (3, 30), (4, 40)]), ranks(&[(4, 41), (2, 20), (3, 30)]));
        let change = later.change_since(&state).unwrap();
        assert_eq!(change.notes.iter().map(|(job, _)| job.0).collect::<Vec<_>>(), [1, 2, 4]);
        state.apply(&change);
        assert_eq!(state, later);
        assert_eq!(later.change_since(&state), None);
    }
}
