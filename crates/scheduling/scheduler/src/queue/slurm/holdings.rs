//! What each node has free now, and when running jobs will release more according to their time limits.

use switchyard_model::{NodeId, NodeShare, Placement, Resources, SimDuration, SimTime};

use super::completing::Held;
use crate::cluster::Pending;
use crate::pass::Pass;

/// The shortest duration. An overdue job is expected to end after this much more time.
const MOMENT: SimDuration = SimDuration::from_micros(1);

/// The resource that every pending job needs. A node without it can be skipped.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum NeededByAll {
    #[default]
    Cpus,
    CpusOrGpus,
    /// Some jobs need neither CPUs nor GPUs, so even a full node may fit them.
    Nothing,
}

impl NeededByAll {
    /// Whether a node with this much free could fit any job.
    pub(super) const fn is_in(self, free: &Resources) -> bool {
        match self {
            NeededByAll::Cpus => free.cpus > 0,
            NeededByAll::CpusOrGpus => free.cpus > 0 || free.gpus > 0,
            NeededByAll::Nothing => true,
        }
    }
}

/// Resources that an ending job releases on a node.
#[derive(Clone, Copy, Debug)]
pub(super) struct Return {
    pub(super) at: SimTime,
    pub(super) node: NodeId,
    pub(super) amount: Resources,
}

/// Each node's free resources and expected releases during a backfill cycle, updated as the cycle starts jobs.
#[derive(Clone, Debug, Default)]
pub(super) struct Holdings {
    /// Each node's currently free resources, or `None` for a node that is out of service.
    free: Vec<Option<Resources>>,
    /// The expected releases, sorted by time and then by node.
    returns: Vec<Return>,
    now: SimTime,
    common: NeededByAll,
    /// Each node's capacity, excluding broken GPUs.
    capacity: Vec<Resources>,
}

impl Holdings {
    /// Sets the resource that all jobs in the next cycle need, and the completing jobs that still hold nodes.
    pub(super) fn expect(&mut self, common: NeededByAll, completing: &[Held]) {
        self.common = common;
        self.returns.clear();
        for held in completing {
            self.note(&held.placement, held.until);
        }
    }

    pub(super) fn begin(&mut self, pass: &Pass<'_>) {
        self.now = pass.now;
        self.free.clear();
        self.free.extend(pass.room.nodes().iter().map(|state| state.available.then_some(state.free)));
        self.capacity.clear();
        self.capacity
            .extend(pass.cluster.fleet().nodes().iter().map(|node| pass.cluster.capacity_of(node.id)));
        for running in pass.cluster.running() {
            let asked_to_go = pass.preemptions.iter().find(|preemption| preemption.victim == running.spec.id);
            let leaves = asked_to_go.map_or(SimTime::MAX, |preemption| pass.now + preemption.grace);
            let end = running.expected_end.min(leaves).max(pass.now + MOMENT);
            self.note(&running.placement, end);
        }
        for (job, start) in &pass.starts {
            self.note(&start.placement, pass.now + job.spec.limit);
        }
        self.returns.sort_unstable_by_key(|back| (back.at, back.node));
    }

    /// Records a job that starts now and runs until `until`.
    pub(super) fn hold(&mut self, placement: &Placement, until: SimTime) {
        for share in &placement.0 {
            if let Some(Some(free)) = self.free.get_mut(share.node.index()) {
                *free = free.minus(&share.resources());
            }
        }
        self.note(placement, until);
        // Only the newly appended entries are out of order, and the stable sort is fast on nearly sorted input.
        self.returns.sort_by_key(|back| (back.at, back.node));
    }

    fn note(&mut self, placement: &Placement, at: SimTime) {
        let back = |share: &NodeShare| Return { at, node: share.node, amount: share.resources() };
        self.returns.extend(placement.0.iter().map(back));
    }

    /// What is free on a node now; `None` if it is out of service.
    pub(super) fn free(&self, node: NodeId) -> Option<Resources> {
        self.free.get(node.index()).copied().flatten()
    }

    /// A node's capacity, excluding broken GPUs.
    pub(super) fn capacity(&self, node: NodeId) -> Resources {
        self.capacity.get(node.index()).copied().unwrap_or_default()
    }

    /// Whether the job may use `node`, and the node now has room for `need`, the job's per-node or per-task request.
    pub(super) fn fits(&self, job: &Pending, node: NodeId, need: &Resources) -> bool {
        self.free(node).is_some_and(|free| {
            free.covers(need)
                && job.machines.contains(node)
                && (!job.is_exclusive() || free == self.capacity(node))
        })
    }

    /// Whether a node is in service and has any of the resource free that all pending jobs need (see `NeededByAll`).
    pub(super) fn is_idle(&self, node: NodeId) -> bool {
        self.free(node).is_some_and(|free| self.common.is_in(&free))
    }

    /// The nodes in `some` that lack the resource that all jobs need, sorted by when they get it back. Nodes
    /// that never do come last.
    pub(super) fn busy(&self, some: impl Iterator<Item = NodeId>) -> Vec<(SimTime, NodeId)> {
        let mut left: Vec<bool> = vec![false; self.nodes()];
        let mut count = 0;
        for node in some.filter(|&node| !self.is_idle(node)) {
            left.get_mut(node.index()).into_iter().for_each(|left| *left = true);
            count += 1;
        }
        let mut busy = Vec::with_capacity(count);
        for back in self.returns.iter().filter(|back| self.common.is_in(&back.amount)) {
            if busy.len() == count {
                return busy;
            }
            if self.free(back.node).is_some() && left.get_mut(back.node.index()).is_some_and(std::mem::take) {
                busy.push((back.at, back.node));
            }
        }
        let never = (0..).map(NodeId).zip(left).filter(|(_, left)| *left);
        busy.extend(never.map(|(node, _)| (SimTime::MAX, node)));
        busy
    }

    pub(super) const fn nodes(&self) -> usize {
        self.free.len()
    }

    /// The expected releases, sorted by time and then by node.
    pub(super) fn returns(&self) -> &[Return] {
        &self.returns
    }

    /// The start time of the cycle.
    pub(super) const fn now(&self) -> SimTime {
        self.now
    }
}
