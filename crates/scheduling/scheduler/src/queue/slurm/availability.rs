//! When each node becomes available to jobs of one shape.

use std::sync::Arc;

use switchyard_model::{NodeId, Resources, Shape, SimDuration, SimTime};

use super::bits;
use super::holdings::Holdings;
use crate::cluster::{Machines, Pending};

/// A capacity increase: from time `at`, `node` fits `parts` more of a job's requested nodes or tasks.
#[derive(Clone, Copy, Debug)]
struct Gain {
    at: SimTime,
    node: NodeId,
    parts: u32,
}

/// How many of a job's requested nodes or tasks each node fits over time, if no other job starts.
///
/// A cursor marks the time being examined, and moves incrementally.
#[derive(Clone, Debug)]
pub(super) struct NodeAvailability {
    need: Resources,
    machines: Arc<Machines>,
    are_tasks: bool,
    /// Whether the jobs need idle nodes.
    exclusive: bool,
    /// The index of the advance reservation that the jobs may use.
    reservation: Option<usize>,
    /// The capacity increases, sorted by time and then by node. For a job that requests nodes, each node appears at most once.
    gains: Vec<Gain>,
    /// For each entry of `gains`, how many of the job's requested nodes or tasks fit in the cluster up to and including
    /// that entry.
    sums: Vec<u64>,
    /// The cursor: how many capacity increases have happened by the time being examined.
    behind: usize,
    /// The bit set of nodes that fit at least one requested node or task at the time of the last `seek`.
    open: Vec<u64>,
    parts: Vec<u32>,
    /// The most tasks that any one node ever fits. At most 1 for jobs that request nodes.
    most: u32,
    /// The jobs tested in this cycle, latest start first.
    tested: Vec<Tested>,
}

/// The earliest start found for a job of this size and time limit, or [`SimTime::MAX`] if it is beyond the backfill window.
#[derive(Clone, Copy, Debug)]
struct Tested {
    parts: u32,
    limit: SimDuration,
    at: SimTime,
}

impl NodeAvailability {
    pub(super) fn new(job: &Pending, holdings: &Holdings) -> NodeAvailability {
        let need = *job.request.shape.parts().1;
        let are_tasks = matches!(job.request.shape, Shape::Tasks { .. });
        let exclusive = job.is_exclusive();
        let takes = |free: &Resources, node: NodeId| match (exclusive, are_tasks) {
            (true, _) if *free != holdings.capacity(node) => 0,
            (_, true) => free.times(&need),
            (_, false) => u32::from(free.covers(&need)),
        };
        let nodes = holdings.nodes();
        let (mut free, mut parts) = (vec![Resources::default(); nodes], vec![0; nodes]);
        let mut gains = Vec::new();
        // In the order of time, so that the gains are in order, too.
        let all = (0..).map(NodeId).take(nodes);
        let now = all.filter_map(|node| Some((holdings.now(), node, holdings.free(node)?)));
        let later = holdings.returns().iter().map(|back| (back.at, back.node, back.amount));
        for (at, node, amount) in now.chain(later).filter(|(_, node, _)| job.machines.contains(*node)) {
            let place = node.index();
            let (Some(free), Some(parts)) = (free.get_mut(place), parts.get_mut(place)) else { continue };
            if holdings.free(node).is_none() || *parts > 0 && !are_tasks {
                continue;
            }
            *free = free.plus(&amount);
            let more = takes(free, node) - *parts;
            if more > 0 {
                *parts += more;
                gains.push(Gain { at, node, parts: more });
            }
        }
        let most = parts.iter().copied().max().unwrap_or(0);
        let mut sum = 0;
        let sums = gains.iter().map(|gain| {
            sum += u64::from(gain.parts);
            sum
        });
        let sums = sums.collect();
        let open = vec![0; nodes.div_ceil(64)];
        parts.fill(0);
        let machines = Arc::clone(&job.machines);
        NodeAvailability {
            need,
            machines,
            are_tasks,
            exclusive,
            reservation: job.reservation(),
            gains,
            sums,
            behind: 0,
            open,
            parts,
            most,
            tested: Vec::new(),
        }
    }

    /// Whether this availability applies to `job`.
    pub(super) fn are_for(&self, job: &Pending) -> bool {
        let are_tasks = matches!(job.request.shape, Shape::Tasks { .. });
        self.need == *job.request.shape.parts().1
            && self.are_tasks == are_tasks
            && self.exclusive == job.is_exclusive()
            && self.reservation == job.reservation()
            && Arc::ptr_eq(&self.machines, &job.machines)
    }

    /// Whether no node ever takes more than one requested node or task.
    pub(super) const fn one_each(&self) -> bool {
        self.most <= 1
    }

    /// The minimum number of nodes that can hold a request for `parts` nodes or tasks.
    pub(super) fn nodes_for(&self, parts: u32) -> u32 {
        parts.div_ceil(self.most.max(1)).max(1)
    }

    /// When the cluster first fits a request for `parts` nodes or tasks, if ever.
    pub(super) fn room_for(&self, parts: u32) -> Option<SimTime> {
        self.after(0, 0, u64::from(parts.max(1)))
    }

    /// The earliest time at which the cluster fits `more` additional requested nodes or tasks, compared with the last `seek`.
    pub(super) fn next(&self, more: u64) -> Option<SimTime> {
        let here = self.behind.checked_sub(1).and_then(|last| self.sums.get(last)).copied().unwrap_or(0);
        self.after(self.behind, here, more.max(1))
    }

    /// When the cluster fits `here + more` requested nodes or tasks, given that `here` fit after the first `behind`
    /// entries of `gains`.
    fn after(&self, behind: usize, here: u64, more: u64) -> Option<SimTime> {
        // Each gain makes room for at least one requested node or task.
        let last = behind.saturating_add(usize::try_from(more).unwrap_or(usize::MAX) - 1);
        if self.one_each() {
            return Some(self.gains.get(last)?.at);
        }
        let last = last.min(self.gains.len());
        let among = self.sums.get(behind..last).unwrap_or_default();
        let place = behind + among.partition_point(|sum| *sum < here + more);
        Some(self.gains.get(place)?.at)
    }

    /// Updates each node's capacity to what it will be at time `at`.
    pub(super) fn seek(&mut self, at: SimTime) {
        while let Some(gain) = self.gains.get(self.behind).filter(|gain| gain.at <= at) {
            bits::insert(&mut self.open, gain.node.index());
            if let Some(parts) = self.parts.get_mut(gain.node.index()) {
                *parts += gain.parts;
            }
            self.behind += 1;
        }
        while let Some(gain) = self.behind.checked_sub(1).and_then(|last| self.gains.get(last))
            && gain.at > at
        {
            if let Some(parts) = self.parts.get_mut(gain.node.index()) {
                *parts -= gain.parts;
                if *parts == 0 {
                    bits::remove(&mut self.open, gain.node.index());
                }
            }
            self.behind -= 1;
        }
    }

    /// The bit set of nodes that fit at least one requested node or task at the time of the last `seek`.
    pub(super) fn open(&self) -> &[u64] {
        &self.open
    }

    /// How many of the job's requested nodes or tasks fit on `node` at the time of the last `seek`.
    pub(super) fn parts(&self, node: usize) -> u32 {
        self.parts.get(node).copied().unwrap_or(0)
    }

    /// Narrows the bit set `stays` to the nodes that become free first: as many as the job requests, plus any tied with the last.
    pub(super) fn keep_first(&self, job: &Pending, stays: &mut [u64]) {
        let Shape::Nodes { nodes, .. } = job.request.shape else { return };
        let mut last = None;
        let mut kept = 0;
        for gain in &self.gains {
            if !bits::contains(stays, gain.node.index()) {
                continue;
            }
            if last.is_some_and(|last| gain.at > last) {
                bits::remove(stays, gain.node.index());
            }
            kept += 1;
            if kept == nodes.max(1) {
                last = Some(gain.at);
            }
        }
    }

    /// A lower bound on the job's start, from a tested job that is no larger and no longer.
    pub(super) fn not_before(&self, job: &Pending) -> Option<SimTime> {
        let parts = job.request.parts();
        let smaller = |tested: &&Tested| tested.parts <= parts && tested.limit <= job.spec.limit;
        self.tested.iter().find(smaller).map(|tested| tested.at)
    }

    /// Records a job's earliest start, and drops the bounds that this one implies.
    pub(super) fn remember(&mut self, job: &Pending, at: SimTime) {
        let (parts, limit) = (job.request.parts(), job.spec.limit);
        let place = self.tested.partition_point(|old| old.at > at);
        let mut behind = self.tested.split_off(place);
        behind.retain(|old| parts > old.parts || limit > old.limit);
        self.tested.push(Tested { parts, limit, at });
        self.tested.append(&mut behind);
    }
}
