//! EASY backfill by resource totals. A job may run past the shadow time if it needs no more than the head leaves
//! free then. The simulators behind published results use this rule.

use switchyard_model::{NodeShare, Placement, Resources, SimTime};

use super::earliest_start::EarliestStart;
use crate::Request;
use crate::pass::free_capacity::FreeCapacity;
use crate::releases::Releases;

/// The total capacity that a job running past the shadow time may use without delaying the first job in the queue.
#[derive(Clone, Debug)]
pub(crate) struct EasyCount {
    pub(crate) shadow: SimTime,
    /// The capacity left at the shadow time after the blocked job starts.
    pub(super) extra: Resources,
    /// The nodes that the blocked job could use at the shadow time, by index; `None` means all.
    eligible_nodes: Option<Vec<bool>>,
}

impl EasyCount {
    pub(crate) fn for_head(
        head: &Request,
        room: &FreeCapacity,
        releases: &Releases<'_>,
        now: SimTime,
    ) -> Option<Self> {
        let (shadow, free) = shadow(&head.total, room, releases, now)?;
        Some(EasyCount { shadow, extra: free.minus(&head.total), eligible_nodes: None })
    }

    /// Creates the constraint for the blocked job `head`, counting only the nodes that it may use.
    pub(crate) fn for_head_at(head: &Request, earliest_start: &EarliestStart<'_>) -> Self {
        let free = earliest_start.sum();
        let eligible_nodes = earliest_start.all_usable().map(|free| free != Resources::default()).collect();
        EasyCount {
            shadow: earliest_start.at,
            extra: free.minus(&head.total),
            eligible_nodes: Some(eligible_nodes),
        }
    }

    /// Whether a job that runs beyond the shadow time may have this placement.
    pub(super) fn allows(&self, placement: &Placement) -> bool {
        self.extra.covers(&self.counted(placement))
    }

    pub(super) fn take(&mut self, placement: &Placement) {
        self.extra = self.extra.minus(&self.counted(placement));
    }

    /// The resources that `placement` takes on nodes that the blocked job could use.
    fn counted(&self, placement: &Placement) -> Resources {
        let Some(eligible_nodes) = &self.eligible_nodes else { return placement.total() };
        let usable = |share: &&NodeShare| eligible_nodes.get(share.node.index()).copied().unwrap_or(false);
        placement
            .0
            .iter()
            .filter(usable)
            .fold(Resources::default(), |sum, share| sum.plus(&share.resources()))
    }

    /// The resources that a job running past the shadow time may use. `None` if the blocked job is limited to some nodes.
    pub(super) fn spare(&self) -> Option<Resources> {
        self.eligible_nodes.is_none().then_some(self.extra)
    }
}

/// The earliest time at which the cluster's total free resources cover `need`, and that total. It includes the
/// resources of every job that ends at that time.
pub(super) fn shadow(
    need: &Resources,
    room: &FreeCapacity,
    releases: &Releases<'_>,
    now: SimTime,
) -> Option<(SimTime, Resources)> {
    let mut free = room.free();
    let mut shadow = free.covers(need).then_some(now);
    for release in releases.iter() {
        if shadow.is_some_and(|shadow| release.at > shadow) {
            break;
        }
        free = free.plus(&release.total);
        if shadow.is_none() && free.covers(need) {
            shadow = Some(release.at);
        }
    }
    Some((shadow?, free))
}
