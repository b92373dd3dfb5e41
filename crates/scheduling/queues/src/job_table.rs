//! The jobs of a cluster, by ID. A search for victims looks up millions of them, so most lookups take constant time.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::JobId;

use crate::cluster::JobEntry;

/// The size of the lookup cache per job. It is large enough that few jobs collide.
const HINTS_PER_JOB: usize = 8;

/// A map from IDs to jobs that iterates in ascending order.
#[derive(Clone, Debug, Default)]
pub(crate) struct JobTable {
    /// The jobs, in no particular order. Every explanation and forecast works on a copy of the table, so copies share a
    /// job until one of them changes it.
    entries: Vec<Arc<JobEntry>>,
    /// Each job's index in `entries`.
    places: BTreeMap<JobId, usize>,
    /// A cache of `places`, indexed by the low bits of the ID. A hint is checked before use, so it may be out of date.
    hints: Vec<u32>,
}

impl JobTable {
    #[inline]
    pub(crate) fn get(&self, id: &JobId) -> Option<&JobEntry> {
        self.entries.get(self.place(*id)?).map(Arc::as_ref)
    }

    #[inline]
    pub(crate) fn get_mut(&mut self, id: &JobId) -> Option<&mut JobEntry> {
        let place = self.place(*id)?;
        self.entries.get_mut(place).map(Arc::make_mut)
    }

    pub(crate) const fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// All jobs, by ID.
    pub(crate) fn values(&self) -> impl Iterator<Item = &JobEntry> {
        self.places.values().map(|&place| &*self.entries[place])
    }

    /// All jobs, for a caller whose result doesn't depend on their order.
    pub(crate) fn unordered(&self) -> impl Iterator<Item = &JobEntry> {
        self.entries.iter().map(Arc::as_ref)
    }

    /// Adds a job whose ID isn't in the table.
    pub(crate) fn insert(&mut self, entry: JobEntry) {
        debug_assert!(self.get(&entry.job.id).is_none(), "a job is removed before it is replaced");
        self.entries.push(Arc::new(entry));
        self.register(self.entries.len() - 1);
        if self.hints.len() < HINTS_PER_JOB * self.entries.len() {
            self.hints = vec![0; (HINTS_PER_JOB * self.entries.len()).next_power_of_two()];
            (0..self.entries.len()).for_each(|place| self.register(place));
        }
    }

    pub(crate) fn remove(&mut self, id: &JobId) -> Option<Arc<JobEntry>> {
        let place = self.places.remove(id)?;
        let entry = self.entries.swap_remove(place);
        if place < self.entries.len() {
            self.register(place);
        }
        Some(entry)
    }

    fn register(&mut self, place: usize) {
        let id = self.entries[place].job.id;
        self.places.insert(id, place);
        let slot = self.slot(id);
        if let Some(hint) = self.hints.get_mut(slot) {
            *hint = place as u32;
        }
    }

    const fn slot(&self, id: JobId) -> usize {
        id.0 as usize & self.hints.len().wrapping_sub(1)
    }

    #[inline]
    fn place(&self, id: JobId) -> Option<usize> {
        let hint = *self.hints.get(self.slot(id))? as usize;
        let is_right = self.entries.get(hint).is_some_and(|entry| entry.job.id == id);
        if is_right { Some(hint) } else { self.search(id) }
    }

    #[cold]
    fn search(&self, id: JobId) -> Option<usize> {
        self.places.get(&id).copied()
    }
}

impl std::ops::Index<&JobId> for JobTable {
    type Output = JobEntry;

    #[inline]
    fn index(&self, id: &JobId) -> &JobEntry {
        &self.entries[self.place(*id).unwrap_or(usize::MAX)]
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use proptest::prelude::*;
    use switchyard_model::SimTime;

    use super::*;
    use crate::{Job, Usage};

    proptest! {
        /// IDs that are multiples of 1,024 all share a hint.
        #[test]
        fn the_table_behaves_like_a_set(ids in prop::collection::vec((0u64..8, 0u64..4), 0..200)) {
            let (mut table, mut expected) = (JobTable::default(), BTreeSet::new());
            for id in ids.into_iter().map(|(low, high)| JobId(low + 1_024 * high)) {
                let removed = table.remove(&id).map(|entry| entry.job.id);
                prop_assert_eq!(removed, expected.take(&id));
                if removed.is_none() {
                    let job = Job::new(id, "", "", SimTime::ZERO, Vec::new());
                    table.insert(JobEntry { job, queue: 0, held: Usage::default(), pending_pods: 0 });
                    expected.insert(id);
                }
                prop_assert_eq!(table.get(&id).is_some(), removed.is_none());
                prop_assert!(expected.iter().all(|id| table[id].job.id == *id));
                prop_assert!(table.values().map(|entry| &entry.job.id).eq(&expected));
            }
        }
    }
}
