//! How a backfill cycle plans a job that may preempt others.
//!
//! Slurm asks when the job could start if every job that it may preempt were gone (`_will_run_test`). If the answer is now, it
//! preempts as a main pass does, but only on nodes that no earlier job has reserved. Either way it reserves nodes and moves on, so
//! the next job looks for victims elsewhere and their grace periods overlap.
//!
//! The reserved nodes are the first busy ones that could hold the job, which need not be those of the victims.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_model::{JobId, NodeId, Placement, Resources, SimTime};

use super::cycle;
use super::preemptor::{Preemptor, usable};
use super::timeline::{Slot, stay};
use crate::cluster::Pending;
use crate::pass::Pass;
use crate::pass::explain::PassOutcome;
use crate::pass::ranking::{Entry, Key};
use crate::queue::easy::earliest_start::ReservedNodes;
use crate::request::parts_on;

/// A job's QOS, partition and, if preemption depends on it, priority. Jobs of the same class may preempt the same jobs.
type Class = (Option<Arc<str>>, Option<Arc<str>>, Option<u64>);

/// The running jobs that pending jobs of one `Class` may preempt, as of the start of the backfill cycle.
#[derive(Default)]
struct Preemptable {
    jobs: BTreeSet<JobId>,
    /// The resources that the preemptable jobs hold on each node.
    held: BTreeMap<NodeId, Resources>,
    total: Resources,
}

pub(super) struct PreemptivePlan<'p> {
    preemptor: &'p mut Preemptor,
    /// The preemptable jobs for each class of preemptor. Classes that can't preempt any job are left out.
    classes: BTreeMap<Class, Preemptable>,
    /// The queue index just past the last job that might start now by preempting others.
    pub(super) reach: usize,
}

fn class_of(pass: &Pass<'_>, job: &Pending, key: Key) -> Class {
    let by_priority = pass.policy.preempt.as_ref().is_some_and(|rules| rules.within || rules.priority);
    (job.spec.terms.qos.clone(), job.spec.terms.partition.clone(), by_priority.then(|| key.value()))
}

impl<'p> PreemptivePlan<'p> {
    pub(super) fn new(preemptor: &'p mut Preemptor, pass: &Pass<'_>, entries: &[Entry]) -> Self {
        let preempts = pass.policy.preempt.is_some()
            && pass.policy.discipline.slurm_params().unwrap_or_default().bf_preempt > 0;
        let (mut classes, mut reach) = (BTreeMap::new(), 0);
        for (index, entry) in entries.iter().enumerate().take_while(|_| preempts) {
            for job in pass.job_of(entry).into_iter().flat_map(Pending::alternatives) {
                let others = classes.entry(class_of(pass, job, entry.key)).or_insert_with(|| {
                    let mut others = Preemptable::default();
                    for (other, placement) in preemptor.preemptable(pass, job, entry.key) {
                        others.jobs.insert(other);
                        others.total = others.total.plus(&placement.total());
                        for share in &placement.0 {
                            let held = others.held.entry(share.node).or_default();
                            *held = held.plus(&share.resources());
                        }
                    }
                    others
                });
                if !others.jobs.is_empty()
                    && pass.room.free().plus(&others.total).covers(&job.request.shape.total())
                {
                    reach = index + 1;
                }
            }
        }
        classes.retain(|_, others: &mut Preemptable| !others.jobs.is_empty());
        PreemptivePlan { preemptor, classes, reach }
    }

    /// Plans a job that can't start now, and preempts for it if that makes room. `None` if preemption is of no use to it.
    pub(super) fn plan(
        &mut self,
        pass: &mut Pass<'_>,
        (job, key): (&Pending, Key),
        promises: &[ReservedNodes],
    ) -> Option<Slot> {
        if self.classes.is_empty() || job.options().heterogeneous.is_some() {
            return None;
        }
        let others = self.classes.get(&class_of(pass, job, key))?;
        let unlimited = Resources { cpus: u32::MAX, gpus: u32::MAX, memory_mib: u64::MAX };
        let mut cap = vec![unlimited; pass.room.nodes().len()];
        let mut close = |before: SimTime| {
            for node in
                promises.iter().filter(|promise| promise.from <= before).flat_map(|promise| &promise.nodes)
            {
                if let Some(cap) = cap.get_mut(node.index()) {
                    *cap = Resources::default();
                }
            }
            cap.clone()
        };
        let (open_now, never_reserved) = (close(pass.now + stay(job)), close(SimTime::MAX));
        if !pass.licenses().covers(job.licenses())
            || matches!(pass.attempt(job, Some(&open_now)), Ok(_) | Err(PassOutcome::Held(_)))
        {
            return None;
        }
        // If placement depends on more than free resource counts, plan only an immediate start, on the victims' nodes.
        let is_detailed = cycle::is_detailed(pass, job) || pass.room.topology.layout().is_some();
        let Some(nodes) = Room::new(pass, job, &open_now, others).choose(pass, job) else {
            return if is_detailed { None } else { later_slot(pass, job, &never_reserved, others) };
        };
        pass.with_topology(|pass| self.preemptor.make_room(pass, job, key, Some(&open_now)));
        let of_victims = self.preemptor.claimed_nodes(pass, job.spec.id)?;
        Some(Slot { at: pass.now, nodes: if is_detailed { of_victims.to_vec() } else { nodes } })
    }
}

/// The job's earliest future slot, assuming that the jobs in `others` are preempted and the rest run to their time limits.
fn later_slot(pass: &Pass<'_>, job: &Pending, cap: &[Resources], others: &Preemptable) -> Option<Slot> {
    let mut room = Room::new(pass, job, cap, others);
    for running in pass.cluster.running().filter(|running| !others.jobs.contains(&running.spec.id)) {
        room.release(pass, job, &running.placement);
        if let Some(nodes) = room.choose(pass, job) {
            return Some(Slot { at: running.expected_end, nodes }).filter(|slot| slot.at > pass.now);
        }
    }
    None
}

/// The resources that a job could use if all jobs that it may preempt were gone.
struct Room {
    /// The usable resources of each node, or `None` for a node that the job may not use.
    free: Vec<Option<Resources>>,
    /// How many of the job's requested nodes or tasks fit across all nodes.
    parts: u64,
}

impl Room {
    fn new(pass: &Pass<'_>, job: &Pending, cap: &[Resources], others: &Preemptable) -> Room {
        let mut room = Room { free: usable(pass, job, Some(cap)), parts: 0 };
        for (node, held) in &others.held {
            if let Some(Some(free)) = room.free.get_mut(node.index()) {
                *free = free.plus(held);
            }
        }
        room.parts = room.nodes().map(|node| u64::from(room.parts_on(pass, job, node))).sum();
        room
    }

    fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..).map(NodeId).take(self.free.len())
    }

    fn parts_on(&self, pass: &Pass<'_>, job: &Pending, node: NodeId) -> u32 {
        match self.free.get(node.index()) {
            Some(Some(free)) if !job.is_exclusive() || *free == pass.cluster.capacity_of(node) => {
                parts_on(&job.request.shape, free)
            }
            _ => 0,
        }
    }

    fn release(&mut self, pass: &Pass<'_>, job: &Pending, placement: &Placement) {
        for share in &placement.0 {
            self.parts -= u64::from(self.parts_on(pass, job, share.node));
            if let Some(Some(free)) = self.free.get_mut(share.node.index()) {
                *free = free.plus(&share.resources());
            }
            self.parts += u64::from(self.parts_on(pass, job, share.node));
        }
    }

    /// The first nodes that hold the job, with busy ones before idle ones (`_eval_nodes_busy`).
    fn choose(&self, pass: &Pass<'_>, job: &Pending) -> Option<Vec<NodeId>> {
        let mut missing = job.request.parts();
        if self.parts < missing.into() {
            return None;
        }
        let is_idle = |node: &NodeId| {
            pass.room
                .nodes()
                .get(node.index())
                .is_some_and(|state| state.free == pass.cluster.capacity_of(*node))
        };
        let mut nodes = Vec::new();
        for node in self.nodes().filter(|node| !is_idle(node)).chain(self.nodes().filter(is_idle)) {
            let parts = self.parts_on(pass, job, node).min(missing);
            nodes.extend((parts > 0).then_some(node));
            missing -= parts;
        }
        nodes.sort_unstable();
        Some(nodes)
    }
}
