//! Takes nodes out of service during the site's unplanned outages.
//!
//! A site lists outages among its advance reservations, but the scheduler must not know about them in advance. The
//! cluster therefore hides them from scheduling passes.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{AdvanceReservation, NodeId, Resources, SharedSort, SimTime, Site};

use super::Cluster;

#[derive(Clone, Debug, Default)]
pub(super) struct Outages {
    /// The starts and ends of outages, sorted by time. The flag is true for an end.
    changes: Arc<[(SimTime, bool, NodeId)]>,
    /// How many of the changes have been applied.
    applied: usize,
    pub(super) active: BTreeMap<NodeId, Active>,
}

/// A node that is in at least one outage.
#[derive(Clone, Copy, Debug)]
pub(super) struct Active {
    outages: u32,
    /// Whether the node would be available without its outages.
    pub(super) in_service: bool,
}

impl Outages {
    /// The outages of a site, and the site without them.
    pub(super) fn split(site: &Arc<Site>) -> (Outages, Arc<Site>) {
        let mut rest = Arc::clone(site);
        if !site.reservations.iter().any(AdvanceReservation::is_outage) {
            return (Outages::default(), rest);
        }
        let mut changes = Vec::new();
        for outage in site.reservations.iter().filter(|one| one.is_outage() && one.start < one.end) {
            for &node in &outage.nodes {
                changes.extend([(outage.start, false, node), (outage.end, true, node)]);
            }
        }
        changes.shared_sort();
        Arc::make_mut(&mut rest).reservations.retain(|one| !one.is_outage());
        (Outages { changes: changes.into(), ..Outages::default() }, rest)
    }

    pub(super) fn next_change(&self, now: SimTime) -> Option<SimTime> {
        self.changes.get(self.changes.partition_point(|change| change.0 <= now)).map(|change| change.0)
    }
}

impl Cluster {
    /// Begins and ends the site's [outages](AdvanceReservation::outage) up to `now`. Call it before each pass.
    pub fn follow_outages(&mut self, now: SimTime) {
        while let Some(&(at, ends, node)) = self.outages.changes.get(self.outages.applied)
            && at <= now
        {
            self.outages.applied += 1;
            let first = Active { outages: 0, in_service: self.is_in_service(node) };
            let mut active = self.outages.active.remove(&node).unwrap_or(first);
            active.outages = if ends { active.outages - 1 } else { active.outages + 1 };
            self.set_available(node, active.outages == 0 && active.in_service);
            if active.outages > 0 {
                self.outages.active.insert(node, active);
            }
        }
    }

    /// The site as it was given, including the outages that [`site`](Self::site) leaves out.
    pub const fn site_with_outages(&self) -> &Arc<Site> {
        &self.site_with_outages
    }

    /// Whether a node is available, or would be without its outages.
    pub(crate) fn is_in_service(&self, node: NodeId) -> bool {
        match self.outages.active.get(&node) {
            Some(active) => active.in_service,
            None => self.node(node).is_some_and(|state| state.available),
        }
    }

    /// The unallocated resources of the nodes that are unavailable only because of an outage.
    pub(crate) fn idle_in_outages(&self) -> Resources {
        let nodes = self.outages.active.iter().filter(|(_, active)| active.in_service);
        let states = nodes.filter_map(|(node, _)| self.node(*node));
        states.fold(Resources::default(), |sum, state| sum.plus(&state.free))
    }
}
