//! The order in which the rows of the queue are shown.

use switchyard_actions::queue::{Column, Waiters};
use switchyard_model::{JobSpec, SimTime};

/// A sort column and direction.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Sort {
    /// The column to sort by.
    pub by: Column,
    /// Whether the order is descending.
    pub falls: bool,
}

impl Sort {
    /// The sort order after a click on a column header. A second click reverses it.
    #[must_use]
    pub fn after(self, by: Column) -> Self {
        match self.by == by {
            true => Sort { by, falls: !self.falls },
            // People usually look for the largest jobs and the longest waits.
            false => Sort { by, falls: matches!(by, Column::Size | Column::Limit | Column::Wait) },
        }
    }
}

/// Sorts queue positions. Ties stay in queue order.
pub(super) fn sorted(waiters: &Waiters, places: impl IntoIterator<Item = u32>, sort: Sort) -> Vec<u32> {
    struct Entry<'a> {
        spec: &'a JobSpec,
        queued_at: SimTime,
        start: SimTime,
        place: u32,
    }
    let entry = |place: u32| {
        let start = match sort.by {
            Column::Start => waiters.get(place as usize)?.planned.unwrap_or(SimTime::MAX),
            _ => SimTime::ZERO,
        };
        let record = waiters.record(waiters.job(place as usize)?)?;
        Some(Entry { spec: &record.spec, queued_at: record.queued_at(), start, place })
    };
    let mut all: Vec<Entry<'_>> = places.into_iter().filter_map(entry).collect();
    let size = |one: &Entry<'_>| {
        let total = one.spec.shape.total();
        (total.gpus, total.cpus)
    };
    let compare = |one: &Entry<'_>, other: &Entry<'_>| match sort.by {
        Column::Place => one.place.cmp(&other.place),
        Column::Job => one.spec.id.cmp(&other.spec.id),
        Column::Account => {
            one.spec.account.cmp(&other.spec.account).then_with(|| one.spec.user.cmp(&other.spec.user))
        }
        Column::Size => size(one).cmp(&size(other)),
        Column::Limit => one.spec.limit.cmp(&other.spec.limit),
        Column::Wait => other.queued_at.cmp(&one.queued_at),
        Column::Start => one.start.cmp(&other.start),
    };
    all.sort_by(|one, other| {
        let order = if sort.falls { compare(other, one) } else { compare(one, other) };
        order.then_with(|| one.place.cmp(&other.place))
    });
    all.into_iter().map(|entry| entry.place).collect()
}
