//! Licenses: counted resources that belong to the cluster rather than to a node.

use serde::{Deserialize, Serialize};

/// A request for licenses of one kind. `kind` is an index into the site's list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct LicenseNeed {
    pub(crate) kind: usize,
    pub(crate) count: u32,
}

/// A license count for each kind.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Consumables(Vec<u32>);

impl Consumables {
    pub(crate) fn new(counts: impl Iterator<Item = u32>) -> Consumables {
        Consumables(counts.collect())
    }

    /// Exactly enough licenses to cover `needs`.
    pub(crate) fn enough_for(needs: &[LicenseNeed]) -> Consumables {
        let kinds = needs.iter().map(|need| need.kind + 1).max().unwrap_or(0);
        let mut all = Consumables(vec![0; kinds]);
        all.give(needs);
        all
    }

    pub(crate) fn of(&self, kind: usize) -> u32 {
        self.0.get(kind).copied().unwrap_or(0)
    }

    /// Whether there are enough licenses for every request in `needs`.
    pub(crate) fn covers(&self, needs: &[LicenseNeed]) -> bool {
        self.short(needs).is_none()
    }

    /// The first request that can't be met.
    pub(crate) fn short(&self, needs: &[LicenseNeed]) -> Option<LicenseNeed> {
        needs.iter().copied().find(|need| self.of(need.kind) < need.count)
    }

    pub(crate) fn take(&mut self, needs: &[LicenseNeed]) {
        self.change(needs, u32::saturating_sub);
    }

    pub(crate) fn give(&mut self, needs: &[LicenseNeed]) {
        self.change(needs, u32::saturating_add);
    }

    fn change(&mut self, needs: &[LicenseNeed], how: impl Fn(u32, u32) -> u32) {
        for need in needs {
            if let Some(count) = self.0.get_mut(need.kind) {
                *count = how(*count, need.count);
            }
        }
    }
}
