//! The queue table's rows and their order, cached until the queue changes.

use std::sync::Arc;

use switchyard_actions::accounts::Accounts;
use switchyard_actions::queue::{Line, QueueFilter, Waiters};
use switchyard_sim::World;

use super::filter::{self, Group, Tally};
use super::sort::{self, Sort};

/// The rows of the table.
#[derive(Clone, Debug, Default)]
pub(super) struct Listing {
    /// Each row's queue position, or `None` if all jobs are shown in queue order.
    pub(super) order: Option<Arc<[u32]>>,
    /// Rows for groups of jobs, if the filter asks for them.
    pub(super) groups: Arc<[Group]>,
    /// Totals for the filtered rows, or `None` without a filter.
    pub(super) tally: Option<Tally>,
    /// Priorities by queue position, if the policy uses them.
    pub(super) priorities: Option<Arc<[f64]>>,
    /// Whether the priorities come from a script.
    pub(super) is_scripted: bool,
    /// The cache key of the queue that this listing was built from.
    line: Option<Line>,
    asked: (Sort, QueueFilter),
}

impl Listing {
    /// Builds the rows, reusing `before` if nothing has changed.
    pub(super) fn of(
        world: &World,
        waiters: &Waiters,
        accounts: &Accounts,
        (sort, filter): (Sort, QueueFilter),
        before: Option<&Listing>,
    ) -> Self {
        let line = waiters.line();
        if let Some(before) =
            before.filter(|before| before.asked == (sort, filter) && before.line.as_ref() == Some(&line))
        {
            return before.clone();
        }
        let mut listing = Listing { line: Some(line), asked: (sort, filter), ..Listing::default() };
        if filter.groups() {
            listing.groups = filter::groups(waiters, accounts, filter).into();
            return listing;
        }
        listing.priorities = priorities(world, waiters);
        listing.is_scripted = listing.priorities.is_some() && world.policy().script().is_some();
        if !matches!(filter, QueueFilter::All | QueueFilter::Pending) {
            let (places, tally) = filter::chosen(waiters, accounts, filter);
            listing.tally = Some(tally);
            listing.order = Some(sort::sorted(waiters, places, sort).into());
        } else if sort != Sort::default() {
            let all = 0..u32::try_from(waiters.len()).unwrap_or(u32::MAX);
            listing.order = Some(sort::sorted(waiters, all, sort).into());
        }
        listing
    }
}

/// Each job's priority by queue position, or `None` if the policy has no priorities.
fn priorities(world: &World, waiters: &Waiters) -> Option<Arc<[f64]>> {
    let controller = world.leader()?.0.controller()?;
    let of = |job| {
        controller
            .score_of(job, controller.planned_at())
            .or_else(|| Some(controller.priority_of(job, world.now())?.priority))
    };
    // Return early if no job has a priority.
    waiters.jobs().find_map(of)?;
    Some(waiters.jobs().map(|job| of(job).unwrap_or(f64::NAN)).collect())
}
