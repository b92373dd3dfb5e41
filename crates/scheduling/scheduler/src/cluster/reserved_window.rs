//! The nodes and time windows of advance reservations.

use std::ops::Deref;

use switchyard_model::{Fleet, NodeId, SharedSort, SimDuration, SimTime, Site};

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
    #[cfg(test)]
    pub(crate) fn shuts(&self, from: SimTime, to: SimTime) -> bool {
        from < self.end && to > self.start
    }
}

/// The windows of a site's reservations, in the site's order, with an index by time. A year's history has hundreds of them, and
/// a pass cares about only the next few.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ReservedWindows {
    windows: Vec<ReservedWindow>,
    by_start: Index,
    /// The windows of each node, up to the last node that has any.
    by_node: Vec<Index>,
    /// The start and end times of all reservations, sorted.
    edges: Vec<SimTime>,
}

/// Positions of windows, sorted by start time. Each is paired with the latest end of that window and all earlier ones.
type Index = Vec<(usize, SimTime)>;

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
        let (mut by_start, mut by_node) = (Index::new(), Vec::new());
        for (_, place) in starts {
            let ReservedWindow { nodes, end, .. } = &windows[place];
            let add =
                |index: &mut Index| index.push((place, index.last().map_or(*end, |last| last.1.max(*end))));
            add(&mut by_start);
            for node in nodes.iter() {
                by_node.resize_with(by_node.len().max(node.index() + 1), Index::new);
                add(&mut by_node[node.index()]);
            }
        }
        let mut edges: Vec<SimTime> = windows.iter().flat_map(|window| [window.start, window.end]).collect();
        edges.shared_sort();
        ReservedWindows { windows, by_start, by_node, edges }
    }

    /// The windows that overlap a period, in order of start, with their positions in the site's list.
    pub(crate) fn during(
        &self,
        from: SimTime,
        to: SimTime,
    ) -> impl Iterator<Item = (usize, &ReservedWindow)> {
        self.after(&self.by_start, from).take_while(move |(_, window)| window.start < to)
    }

    /// The windows of `index` that end after `from`.
    fn after<'a>(
        &'a self,
        index: &'a [(usize, SimTime)],
        from: SimTime,
    ) -> impl Iterator<Item = (usize, &'a ReservedWindow)> {
        let first = index.partition_point(|(_, latest_end)| *latest_end <= from);
        let windows = index[first..].iter().map(|&(place, _)| (place, &self.windows[place]));
        windows.filter(move |(_, window)| window.end > from)
    }

    /// A node's windows that end after `from`, in order of start, except for the one at position `own`.
    pub(crate) fn on(
        &self,
        node: NodeId,
        own: Option<usize>,
        from: SimTime,
    ) -> impl Iterator<Item = &ReservedWindow> {
        let index = self.by_node.get(node.index()).map_or(&[][..], Vec::as_slice);
        self.after(index, from).filter(move |(place, _)| own != Some(*place)).map(|(_, window)| window)
    }

    /// The first gap of at least `length` between a node's windows, from `from` on. The window at position `own` is ignored.
    pub(crate) fn gap(
        &self,
        node: NodeId,
        own: Option<usize>,
        from: SimTime,
        length: SimDuration,
    ) -> (SimTime, SimTime) {
        let mut begin = from;
        for window in self.on(node, own, from) {
            if begin + length <= window.start {
                return (begin, window.start);
            }
            begin = begin.max(window.end);
        }
        (begin, SimTime::MAX)
    }

    /// The earliest time, from `from` on, at which `count` of the first `nodes` nodes all have such a [gap](Self::gap).
    pub(crate) fn common_gap(
        &self,
        (count, nodes): (u32, usize),
        own: Option<usize>,
        mut from: SimTime,
        length: SimDuration,
    ) -> SimTime {
        loop {
            let nodes = (0..).map(NodeId).take(nodes);
            let mut begins: Vec<SimTime> = nodes.map(|node| self.gap(node, own, from, length).0).collect();
            begins.shared_sort();
            match begins.get(count.saturating_sub(1) as usize) {
                Some(&later) if later > from => from = later,
                _ => return from,
            }
        }
    }

    /// How many windows start before `time`.
    pub(crate) fn begun_before(&self, time: SimTime) -> usize {
        self.by_start.partition_point(|&(place, _)| self.windows[place].start < time)
    }

    /// The reservation start and end times at or after `now`, sorted.
    pub(crate) fn edges_from(&self, now: SimTime) -> &[SimTime] {
        &self.edges[self.edges.partition_point(|edge| *edge < now)..]
    }

    /// The first moment after `now` at which a window begins or ends.
    pub(crate) fn next_turn(&self, now: SimTime) -> Option<SimTime> {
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
    use switchyard_model::{FleetSpec, Resources};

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
            let fleet = FleetSpec::uniform("test", 2, Resources::cpus(1)).build().unwrap();
            let window = |&(start, end): &(u64, u64)| {
                let nodes = NodeSet::of(&fleet, |node| u64::from(node.0) == end % 2);
                let (start, end) = (SimTime::from_secs(start), SimTime::from_secs(end));
                ReservedWindow { nodes, start, end, deadline: end }
            };
            let windows = ReservedWindows::indexed(periods.iter().map(window).collect());
            let (from, to) = (SimTime::from_secs(from), SimTime::from_secs(from + length));

            let mut found: Vec<usize> = windows.during(from, to).map(|(place, _)| place).collect();
            found.sort_unstable();
            let scanned: Vec<usize> = (0..windows.len()).filter(|&place| windows[place].shuts(from, to)).collect();
            prop_assert_eq!(found, scanned);
            let (node, length) = (NodeId(1), SimDuration::from_secs(length));
            let is_open = |at: &SimTime| {
                windows.iter().skip(1).all(|window| !window.nodes.contains(node) || !window.shuts(*at, *at + length))
            };
            let first = (0..=50).map(SimTime::from_secs).filter(|at| *at >= from).find(is_open);
            let (begin, end) = windows.gap(node, Some(0), from, length);
            prop_assert_eq!(Some(begin), first);
            prop_assert!(is_open(&(end - length)));
            let edges = windows.iter().flat_map(|window| [window.start, window.end]);
            prop_assert_eq!(windows.next_turn(from), edges.filter(|edge| *edge > from).min());
        }
    }
}
