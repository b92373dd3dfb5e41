//! The order in which the rows of the queue are shown.

use std::cmp::Ordering;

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
    let compare = |one: &Entry<'_>, other: &Entry<'_>| match sort.by {
        Column::Place => one.place.cmp(&other.place),
        Column::Wait => other.queued_at.cmp(&one.queued_at),
        Column::Start => one.start.cmp(&other.start),
        by => compare_requests(by, one.spec, other.spec),
    };
    all.sort_by(|one, other| {
        let order = if sort.falls { compare(other, one) } else { compare(one, other) };
        order.then_with(|| one.place.cmp(&other.place))
    });
    all.into_iter().map(|entry| entry.place).collect()
}

/// Compares by a column that doesn't depend on the queue.
pub(crate) fn compare_requests(by: Column, one: &JobSpec, other: &JobSpec) -> Ordering {
    let size = |spec: &JobSpec| {
        let total = spec.shape.total();
        (total.gpus, total.cpus)
    };
    match by {
        Column::Job => one.id.cmp(&other.id),
        Column::Account => (&one.account, &one.user).cmp(&(&other.account, &other.user)),
        Column::Size => size(one).cmp(&size(other)),
        Column::Limit => one.limit.cmp(&other.limit),
        Column::Place | Column::Wait | Column::Start => Ordering::Equal,
    }
}
