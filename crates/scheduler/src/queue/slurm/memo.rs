//! The starts that the last cycle found. They hold for the next one as far as it tries the same jobs in the same order on the
//! same cluster.

use switchyard_model::{JobId, SimTime};

use super::timeline::Slot;

/// The cached search result for a job.
#[derive(Clone, Debug)]
pub(super) struct Found {
    pub(super) slot: Option<Slot>,
    /// When this result expires.
    pub(super) stands: SimTime,
    /// What the search cost.
    pub(super) work: u64,
}

/// A job, and whether it gets a reservation.
type Tried = (JobId, bool);

#[derive(Clone, Debug, Default)]
pub(super) struct Memo {
    found: Vec<(Tried, Found)>,
    /// How far this cycle has got.
    next: usize,
    /// When all results expire.
    until: SimTime,
    /// What the searches of this cycle have cost.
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

    /// The start of the next job: the known one, or what `search` finds.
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

    /// Ends the cycle. Returns until when another would give the same result, unless something changes.
    pub(super) fn end(&mut self) -> SimTime {
        self.found.truncate(self.next);
        self.found.iter().fold(self.until, |until, (_, found)| until.min(found.stands))
    }
}
