//! A limit on KAI's search for victims, which takes far longer than anything else on a large cluster.

/// The work that one search may always do.
const BASE_WORK: u64 = 2_000;
/// The additional work that a search may do for each pod that it has to place.
const WORK_PER_POD: u64 = 500;

/// How much searching is left. A unit of work is about one pod placed tentatively. The default is unlimited.
#[derive(Clone, Copy, Debug, Default)]
pub struct SearchBudget {
    limit: Option<u64>,
    /// The work so far.
    pub spent: u64,
    /// Whether a search was given up or skipped, so that decisions may differ from the real scheduler's.
    pub was_cut: bool,
}

impl SearchBudget {
    /// A budget for all searches together. It also limits each single search, since those that fail take the longest.
    pub const fn of(work: u64) -> SearchBudget {
        SearchBudget { limit: Some(work), spent: 0, was_cut: false }
    }

    pub(crate) const fn is_unlimited(self) -> bool {
        self.limit.is_none()
    }

    /// The value of `spent` at which a search for this many pods gives up, if it begins now.
    pub(crate) fn deadline(self, pods: usize) -> u64 {
        self.limit.map_or(u64::MAX, |limit| limit.min(self.spent + BASE_WORK + WORK_PER_POD * pods as u64))
    }

    /// Whether a search has to give up.
    pub(crate) const fn is_past(&mut self, deadline: u64) -> bool {
        self.was_cut |= self.spent >= deadline;
        self.spent >= deadline
    }
}
