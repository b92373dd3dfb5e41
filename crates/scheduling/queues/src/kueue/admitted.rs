//! The jobs that hold quota, kept in the order in which they would be preempted.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_kube::PodSpec;
use switchyard_model::{JobId, SimTime};

use super::claim::{Assignment, Claim};
use super::quota::Ledger;
use super::topology::Topologies;
use crate::tree::QueueId;
use crate::{Job, Pod, PodKey, Usage};

/// Jobs that are already being evicted come first, then the lowest priority, then the most recently admitted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct VictimOrder {
    pub(super) is_staying: bool,
    pub(super) priority: i32,
    pub(super) admitted: Reverse<(SimTime, u64, JobId)>,
}

/// An admitted pod that hasn't ended.
#[derive(Clone, Debug)]
pub(super) struct Seat {
    pub(super) index: u32,
    pub(super) spec: Arc<PodSpec>,
    pub(super) request: Usage,
    /// The node that a topology assigned to it.
    pub(super) node: Option<u32>,
}

impl Seat {
    pub(super) fn new(key: PodKey, pod: &Pod, node: Option<u32>) -> Seat {
        Seat { index: key.index, spec: pod.spec.clone(), request: Usage::of_pod(pod.spec.requests), node }
    }
}

/// An admitted job.
#[derive(Clone, Debug)]
pub(super) struct Holder {
    pub(super) id: JobId,
    pub(super) queue: QueueId,
    pub(super) order: VictimOrder,
    pub(super) created: SimTime,
    pub(super) flavors: Assignment,
    pub(super) is_protected: bool,
    pub(super) claim: Claim,
    /// The job's admitted pods that haven't ended, sorted by index.
    pub(super) seats: Vec<Seat>,
}

impl Holder {
    pub(super) const fn is_evicted(&self) -> bool {
        !self.order.is_staying
    }

    /// Counts it against its quota and assigned nodes, or removes it if the sign is negative.
    pub(super) fn book(&self, ledger: &mut Ledger, topologies: &mut Topologies, sign: i64) {
        ledger.book(self.queue, &self.claim, sign);
        topologies.assign(&self.seats, sign);
    }

    /// Its admitted pods that have no node.
    pub(super) fn unbound(&self, job: &Job) -> impl Iterator<Item = &Seat> {
        self.seats.iter().filter(|seat| job.pods[seat.index as usize].bound.is_none())
    }

    /// A pod counts as ready as soon as it is bound.
    pub(super) fn is_ready(&self, job: &Job) -> bool {
        self.unbound(job).next().is_none()
    }

    pub(super) fn seat(&self, index: u32) -> Option<&Seat> {
        self.seats.binary_search_by_key(&index, |seat| seat.index).ok().map(|position| &self.seats[position])
    }
}

#[derive(Clone, Debug)]
pub(super) struct Admitted {
    by_queue: Vec<BTreeMap<VictimOrder, Holder>>,
    positions: BTreeMap<JobId, (QueueId, VictimOrder)>,
}

impl Admitted {
    pub(super) fn new(queues: usize) -> Admitted {
        Admitted { by_queue: vec![BTreeMap::new(); queues], positions: BTreeMap::new() }
    }

    pub(super) fn insert(&mut self, holder: Holder) {
        self.positions.insert(holder.id, (holder.queue, holder.order));
        self.by_queue[holder.queue].insert(holder.order, holder);
    }

    pub(super) fn remove(&mut self, id: JobId) -> Option<Holder> {
        let (queue, order) = self.positions.remove(&id)?;
        self.by_queue[queue].remove(&order)
    }

    pub(super) fn get(&self, id: JobId) -> Option<&Holder> {
        let (queue, order) = self.positions.get(&id)?;
        self.by_queue[*queue].get(order)
    }

    pub(super) fn in_queue(&self, queue: QueueId) -> impl Iterator<Item = &Holder> {
        self.by_queue[queue].values()
    }
}
