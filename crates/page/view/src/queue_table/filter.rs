//! Filters and groups the queue by account or pending reason.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_actions::accounts::Accounts;
use switchyard_actions::queue::{Cause, QueueFilter, Waiters, Why};
use switchyard_model::SimTime;
use switchyard_sim::JobRecord;

/// Totals for a set of pending jobs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    pub jobs: usize,
    /// Total GPUs requested.
    pub gpus: u64,
    /// Total CPUs requested.
    pub cpus: u64,
    /// When the first of these jobs entered the queue.
    pub oldest: Option<SimTime>,
    /// When the first of these jobs is expected to start.
    pub starts: Option<SimTime>,
}

impl Tally {
    fn count(&mut self, record: &JobRecord, starts: Option<SimTime>) {
        let total = record.spec.shape.total();
        self.jobs += 1;
        self.gpus += u64::from(total.gpus);
        self.cpus += u64::from(total.cpus);
        self.oldest = self.oldest.into_iter().chain([record.queued_at()]).min();
        self.starts = self.starts.into_iter().chain(starts).min();
    }
}

/// Pending jobs with the same account or reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Group {
    /// The filter that selects these jobs.
    pub filter: QueueFilter,
    /// The account or reason.
    pub name: Arc<str>,
    /// The account's color index, when grouping by account.
    pub account: Option<u8>,
    /// The group's totals.
    pub tally: Tally,
}

/// Groups the pending jobs, largest group first.
pub(super) fn groups(waiters: &Waiters, accounts: &Accounts, by: QueueFilter) -> Vec<Group> {
    let mut tallies: BTreeMap<QueueFilter, Tally> = BTreeMap::new();
    for waiter in waiters.all() {
        let Some(record) = waiters.record(waiter.job) else { continue };
        let of = match by {
            QueueFilter::ByReason => Some(QueueFilter::Cause(Cause::of(&waiter.why))),
            _ => accounts.place(&record.spec.account).map(QueueFilter::Account),
        };
        let Some(filter) = of else { continue };
        tallies.entry(filter).or_default().count(record, waiter.planned);
    }
    let group = |(filter, tally)| {
        let (name, account) = match filter {
            QueueFilter::Cause(cause) => (cause.name().into(), None),
            QueueFilter::Account(place) => {
                let name = Arc::clone(accounts.names().get(place)?);
                let account = accounts.number(&name);
                (name, Some(account))
            }
            _ => return None,
        };
        Some(Group { filter, name, account, tally })
    };
    let mut groups: Vec<Group> = tallies.into_iter().filter_map(group).collect();
    groups.sort_by_key(|group| std::cmp::Reverse(group.tally.jobs));
    groups
}

/// The queue positions of the jobs that match a filter, in order, and their totals.
pub(super) fn chosen(waiters: &Waiters, accounts: &Accounts, filter: QueueFilter) -> (Vec<u32>, Tally) {
    let mut tally = Tally::default();
    let mut places = Vec::new();
    for place in 0..waiters.len() {
        let Some(waiter) = waiters.get(place).filter(|waiter| waiter.why != Why::Gone) else { continue };
        let Some(record) = waiters.record(waiter.job) else { continue };
        let shown = match filter {
            QueueFilter::Cause(cause) => Cause::of(&waiter.why) == cause,
            QueueFilter::Account(place) => accounts.place(&record.spec.account) == Some(place),
            _ => true,
        };
        if shown {
            tally.count(record, waiter.planned);
            places.extend(u32::try_from(place));
        }
    }
    (places, tally)
}
