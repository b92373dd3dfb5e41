//! Caches the start times that the last backfill cycle planned. The next cycle reuses them as long as it tests the same
//! jobs in the same order on an unchanged cluster.

use switchyard_model::{JobId, SimTime};

use super::timeline::Slot;

/// The cached search result for a job.
#[derive(Clone, Debug)]
pub(super) struct Found {
    pub(super) slot: Option<Slot>,
    /// When this result expires.
    pub(super) stands: SimTime,
    /// The computational cost of the search, in `Work` units.
    pub(super) work: u64,
}

/// A job, and whether it gets a reservation.
type Tried = (JobId, bool);

#[derive(Clone, Debug, Default)]
pub(super) struct Memo {
    found: Vec<(Tried, Found)>,
    /// The index in `found` of the next job that this backfill cycle tests.
    next: usize,
    /// When all results expire.
    until: SimTime,
    /// The computational cost of this backfill cycle's searches, in `Work` units.
    work: u64,
}

impl Memo {
    /// Invalidates all results.
    pub(super) const fn forget(&mut self) {
        self.until = SimTime::ZERO;
    }

    /// Starts a cycle whose results expire at `until` at the latest.
    pub(super) fn begin(&mut self, now: SimTime, until: SimTime) {
        if self.until <= now {
            self.found.clear();
        }
        (self.next, self.until, self.work) = (0, until, 0);
    }

    /// Makes this cycle's results expire by `until`.
    pub(super) fn limit(&mut self, until: SimTime) {
        self.until = self.until.min(until);
    }

    /// The planned slot of the job in `tried`: the cached one if it is still valid, or else the result of `search`.
    pub(super) fn slot(
        &mut self,
        tried: Tried,
        now: SimTime,
        search: impl FnOnce() -> Found,
    ) -> Option<Slot> {
        let place = self.next;
        self.next += 1;
        let known = self.found.get_mut(place).filter(|(job, _)| *job == tried).map(|(_, known)| known);
        if let Some(known) = known.as_ref().filter(|known| now < known.stands) {
            return known.slot.clone();
        }
        let found = search();
        self.work += found.work;
        match known {
            Some(known) if known.slot == found.slot => known.stands = found.stands,
            _ => {
                self.found.truncate(place);
                if now < self.until {
                    self.found.push((tried, found.clone()));
                }
            }
        }
        found.slot
    }

    pub(super) const fn work(&self) -> u64 {
        self.work
    }

    /// Ends the backfill cycle. Returns the time until which another cycle would give the same result on an unchanged cluster.
    pub(super) fn end(&mut self) -> SimTime {
        self.found.truncate(self.next);
        self.found.iter().fold(self.until, |until, (_, found)| until.min(found.stands))
    }
}
