//! The input of a placement rule: current or projected node capacity.

use switchyard_model::{Fleet, GpuSet, NodeId, Resources, SimTime};

use super::candidate::Candidate;
use super::layout::Layout;
use super::mix::Mix;
use crate::cluster::Pending;
use crate::custom::{JobView, NodeView, Runner};
use crate::free_tree::FreeTree;
use crate::pass::free_capacity::FreeCapacity;
use crate::pass::ranking::Rank;
use crate::request::parts_on;

/// A function that returns the resources and GPUs that a job may use on a node, or `None` if it may not use the node.
pub(crate) type Usable<'a> = dyn Fn(NodeId) -> Option<(Resources, GpuSet)> + 'a;

/// The input of a placement rule: a job, and the resources that it may use on each node.
#[derive(Clone, Copy)]
pub(super) struct PlacementView<'a> {
    pub(super) job: &'a Pending,
    pub(super) fleet: &'a Fleet,
    /// The job's topology, under `topology/block` or `topology/tree`.
    pub(super) layout: Option<&'a Layout>,
    usable: &'a Usable<'a>,
    /// An index for finding nodes with enough free capacity, if available.
    tree: Option<&'a FreeTree>,
    /// The mix of job shapes, if the placement rule uses it.
    mix: Option<&'a Mix>,
    /// An upper limit on the resources that the job may take on each node.
    cap: Option<&'a [Resources]>,
    /// The scheduler that scores the nodes, under a custom rule.
    custom: Option<&'a Runner>,
    now: SimTime,
}

impl<'a> PlacementView<'a> {
    /// Creates a view of the capacity that the job may use now.
    pub(super) fn now(
        job: &'a Pending,
        room: &'a FreeCapacity,
        usable: &'a Usable<'a>,
        cap: Option<&'a [Resources]>,
    ) -> Option<Self> {
        Some(PlacementView { tree: Some(room.tree()), cap, ..PlacementView::then(job, room, usable)? })
    }

    /// Creates a view of the projected capacity that `usable` reports, such as at a future start time.
    pub(super) fn then(job: &'a Pending, room: &'a FreeCapacity, usable: &'a Usable<'a>) -> Option<Self> {
        let fleet = room.fleet()?;
        let layout = room.topology.layout().map(|layout| layout.of(job));
        let (custom, now) = (room.custom(), room.now());
        Some(PlacementView {
            job,
            fleet,
            layout,
            usable,
            tree: None,
            mix: room.mix(),
            cap: None,
            custom,
            now,
        })
    }

    /// A sort key that puts the node with the highest custom score first.
    pub(super) fn custom_rank(&self) -> impl Fn(&Candidate) -> Rank {
        let job = JobView::pending(self.job, self.now);
        move |candidate| {
            let node = self.fleet.node(candidate.node).map(|node| NodeView::new(node, &candidate.free));
            let score = self.custom.zip(node).and_then(|(custom, node)| custom.node_score(&job, &node));
            Rank::new(0, -score.unwrap_or(0.0))
        }
    }

    /// The nodes with room for at least one of the job's requested nodes or tasks, in node order.
    pub(super) fn candidates(&self) -> Vec<Candidate> {
        let mut candidates = Vec::new();
        let visit = |node| candidates.extend(self.candidate(node, GpuSet(u64::MAX)));
        match (&self.job.machines.only, self.tree) {
            (Some(only), _) => only.iter().for_each(visit),
            (None, Some(tree)) => tree.each(self.job.request.shape.parts().1, visit),
            (None, None) => self.fleet.nodes().iter().map(|node| node.id).for_each(visit),
        }
        candidates
    }

    /// The node as a placement candidate, using only the GPUs in `gpus`. `None` if the job's per-node or per-task
    /// request doesn't fit.
    pub(super) fn candidate(&self, node: NodeId, gpus: GpuSet) -> Option<Candidate> {
        let (mut free, free_gpus) = (self.usable)(node)?;
        let slots = free_gpus.intersection(gpus);
        free.gpus = free.gpus.min(slots.len());
        let mut most = free;
        if let Some(cap) = self.cap {
            most = free.min(&cap.get(node.index()).copied().unwrap_or_default());
        }
        let parts = parts_on(&self.job.request.shape, &most);
        (parts > 0).then_some(Candidate { node, parts, free, slots })
    }

    /// How much the node's fragmentation F grows when it takes `to` of the job's tasks instead of `from`.
    pub(super) fn growth(&self, candidate: &Candidate, from: u32, to: u32) -> i64 {
        let Some(mix) = self.mix else { return 0 };
        let Some((free, _)) = (self.usable)(candidate.node) else { return 0 };
        let (_, each) = self.job.request.shape.parts();
        let model = self.fleet.node(candidate.node).and_then(|node| node.gpu_model.as_ref());
        let after = |parts| mix.useless(&free.minus(&each.scaled(parts)), model);
        after(to) - after(from)
    }
}
