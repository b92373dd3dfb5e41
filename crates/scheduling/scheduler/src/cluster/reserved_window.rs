//! The nodes and time windows of advance reservations.

use std::ops::Deref;

use switchyard_model::{Fleet, SharedSort, SimTime, Site};

use super::NodeSet;

/// The nodes of an advance reservation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ReservedWindow {
    pub(crate) nodes: NodeSet,
    pub(crate) start: SimTime,
    pub(crate) end: SimTime,
    /// The time by which jobs that run in the reservation must end.
    pub(crate) deadline: SimTime,
}

impl ReservedWindow {
    /// Whether the reservation overlaps this interval, which closes its nodes to other jobs.
    pub(crate) fn shuts(&self, from: SimTime, to: SimTime) -> bool {
        from < self.end && to > self.start
    }
}

/// The windows of a site's reservations, in the site's order, with an index by time. A year's history has hundreds of them, and
/// a pass cares about only the next few.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ReservedWindows {
    windows: Vec<ReservedWindow>,
    /// Indexes into `windows`, sorted by start time. Each is paired with the latest end of that window and all earlier ones.
    by_start: Vec<(usize, SimTime)>,
    /// The start and end times of all reservations, sorted.
    edges: Vec<SimTime>,
}

impl ReservedWindows {
    pub(super) fn of(fleet: &Fleet, site: &Site) -> ReservedWindows {
        let windows = site.reservations.iter().map(|reservation| ReservedWindow {
            nodes: NodeSet::of(fleet, |node| reservation.nodes.contains(&node)),
            start: reservation.start,
            end: reservation.end,
            deadline: reservation.deadline(),
        });
        ReservedWindows::indexed(windows.collect())
    }

    fn indexed(windows: Vec<ReservedWindow>) -> ReservedWindows {
        let mut starts: Vec<(u64, usize)> =
            windows.iter().map(|window| window.start.as_micros()).zip(0..).collect();
        starts.shared_sort();
        let by_start = starts.into_iter().scan(SimTime::ZERO, |latest_end, (_, place)| {
            *latest_end = windows[place].end.max(*latest_end);
            Some((place, *latest_end))
        });
        let by_start = by_start.collect();
        let mut edges: Vec<SimTime> = windows.iter().flat_map(|window| [window.start, window.end]).collect();
        edges.shared_sort();
        ReservedWindows { windows, by_start, edges }
    }

    /// The windows that overlap a period, in order of start, with their positions in the site's list.
    pub(crate) fn during(
        &self,
        from: SimTime,
        to: SimTime,
    ) -> impl Iterator<Item = (usize, &ReservedWindow)> {
        let first = self.by_start.partition_point(|(_, latest_end)| *latest_end <= from);
        let windows = self.by_start[first..].iter().map(|&(place, _)| (place, &self.windows[place]));
        windows.take_while(move |(_, window)| window.start < to).filter(move |(_, window)| window.end > from)
    }

    /// The reservation start and end times at or after `now`, sorted.
    pub(crate) fn edges_from(&self, now: SimTime) -> &[SimTime] {
        &self.edges[self.edges.partition_point(|edge| *edge < now)..]
    }

    /// The first moment after `now` at which a window begins or ends.
    pub(super) fn next_turn(&self, now: SimTime) -> Option<SimTime> {
        self.edges_from(now).iter().copied().find(|edge| *edge > now)
    }
}

impl Deref for ReservedWindows {
    type Target = [ReservedWindow];

    fn deref(&self) -> &[ReservedWindow] {
        &self.windows
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use proptest::prelude::*;
    use switchyard_model::{FleetSpec, NodeId, Resources};

    use super::*;

    #[test]
    fn a_search_leaps_over_reserved_nodes() {
        let fleet =
            FleetSpec::uniform("test", 200, Resources { cpus: 1, gpus: 0, memory_mib: 1 }).build().unwrap();
        let nodes = NodeSet::of(&fleet, |node| (3..130).contains(&node.0) || node.0 >= 190);
        let leaps = [0, 3, 64, 129, 130, 190].map(|from| nodes.next_outside(NodeId(from)).0);
        assert_eq!(leaps, [0, 130, 130, 130, 130, 200]);
    }

    proptest! {
        #[test]
        fn the_index_finds_what_a_scan_finds(
            periods in prop::collection::vec((0u64..50, 0u64..50), 0..12),
            from in 0u64..50,
            length in 0u64..20,
        ) {
            let window = |&(start, end): &(u64, u64)| {
                let (start, end) = (SimTime::from_secs(start), SimTime::from_secs(end));
                ReservedWindow { nodes: NodeSet::default(), start, end, deadline: end }
            };
            let windows = ReservedWindows::indexed(periods.iter().map(window).collect());
            let (from, to) = (SimTime::from_secs(from), SimTime::from_secs(from + length));

            let mut found: Vec<usize> = windows.during(from, to).map(|(place, _)| place).collect();
            found.sort_unstable();
            let scanned: Vec<usize> = (0..windows.len()).filter(|&place| windows[place].shuts(from, to)).collect();
            prop_assert_eq!(found, scanned);
            let edges = windows.iter().flat_map(|window| [window.start, window.end]);
            prop_assert_eq!(windows.next_turn(from), edges.filter(|edge| *edge > from).min());
        }
    }
}
