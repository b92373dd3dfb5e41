//! Why the topology keeps a job from starting: for now, until nodes return to service, or permanently.

use std::cmp::Reverse;

use switchyard_model::{GpuSet, NodeId, Resources, SharedSort};

use super::{Layout, Need, Offer, PlacementRule};
use crate::cluster::{Pending, Segments};
use crate::request::parts_on;
use crate::{Cluster, TopologyProblem};
use switchyard_format::counted;

/// The maximum number of blocks whose free node counts a pending reason lists.
const BLOCKS_SHOWN: usize = 6;

/// The nodes with room for at least one of the job's requested nodes or tasks, given the resources that are `usable` on each.
pub(crate) fn offers(
    job: &Pending,
    nodes: usize,
    usable: impl Fn(NodeId) -> Option<Resources>,
) -> Vec<Offer> {
    let offer = |node| {
        let free = usable(node)?;
        let parts = parts_on(&job.request.shape, &free);
        (parts > 0).then_some(Offer { node, parts, free })
    };
    (0..).map(NodeId).take(nodes).filter_map(offer).collect()
}

/// The nodes that could run some of the job if the cluster were idle. With `in_service`, unavailable nodes and broken
/// GPUs are excluded.
pub(crate) fn idle_offers(cluster: &Cluster, job: &Pending, in_service: bool) -> Vec<Offer> {
    offers(job, cluster.nodes().len(), |node| {
        let is_open = job.machines.contains(node) && (!in_service || cluster.is_available(node));
        let broken = if in_service { cluster.broken(node) } else { GpuSet::default() };
        is_open.then(|| job.named().usable_if_idle(cluster.fleet(), node, broken))?.map(|(free, _)| free)
    })
}

impl PlacementRule {
    /// Why Slurm would reject a pending job at submission, if that is because of the topology.
    pub fn refusal(self, cluster: &Cluster, job: &Pending) -> Option<TopologyProblem> {
        Layout::new(&self.topology(cluster.fleet())?, cluster).of(job).refusal(cluster, job)
    }
}

impl Layout {
    /// Why the topology would reject the job even on an idle cluster with enough nodes.
    pub(crate) fn refusal(&self, cluster: &Cluster, job: &Pending) -> Option<TopologyProblem> {
        let need = Need::of(job);
        if job.wants_one_domain() || !self.restricts() {
            return None;
        }
        if !need.is_even() && self.blocks().is_some() {
            return Some(TopologyProblem::UnevenSegments { nodes: need.nodes, segment: need.segments.size });
        }
        let offers = idle_offers(cluster, job, false);
        self.is_in_the_way(&need, &offers).then(|| TopologyProblem::NeverFits {
            needs: self.describe(&need),
            largest: self.largest(&offers),
            segment: self.fitting_segment(&need, &offers),
        })
    }

    /// Why the topology can't place the job on the nodes in `offers`, although they have enough capacity. `is_outage`
    /// means that `offers` lists the in-service nodes as if they were idle.
    pub(crate) fn fragmentation(
        &self,
        job: &Pending,
        offers: &[Offer],
        is_outage: bool,
    ) -> Option<TopologyProblem> {
        let need = Need::of(job);
        self.is_in_the_way(&need, offers).then(|| TopologyProblem::Fragmented {
            needs: self.describe(&need),
            free: offers.len() as u32,
            largest: self.largest(offers),
            has_segments: need.segments.size > 0,
            is_outage,
            segment: self.fitting_segment(&need, offers),
        })
    }

    /// Whether the nodes in `offers` have enough capacity for the job, but the topology allows no placement on them.
    pub(crate) fn is_in_the_way(&self, need: &Need, offers: &[Offer]) -> bool {
        let room: u64 = offers.iter().map(|offer| u64::from(offer.parts)).sum();
        need.parts > 1 && room >= u64::from(need.parts) && self.choose(need, offers).is_none()
    }

    /// The free node counts of the base blocks with the most free nodes, largest first. Empty under `topology/tree`.
    fn largest(&self, offers: &[Offer]) -> Vec<u32> {
        let mut units: Vec<usize> = offers.iter().map(|offer| self.unit_of(offer.node)).collect();
        units.shared_sort();
        let mut counts: Vec<u32> = units.chunk_by(PartialEq::eq).map(|same| same.len() as u32).collect();
        counts.shared_sort_by_key(|count| Reverse(*count));
        counts.truncate(if self.blocks().is_some() { BLOCKS_SHOWN } else { 0 });
        counts
    }

    /// The largest segment size with which the job would fit, without spreading or consolidating segments.
    fn fitting_segment(&self, need: &Need, offers: &[Offer]) -> Option<u32> {
        self.blocks()?;
        (1..need.nodes).rev().filter(|size| need.nodes.is_multiple_of(*size)).find(|&size| {
            let mut need = *need;
            need.segments = Segments { size, ..Segments::default() };
            self.choose(&need, offers).is_some()
        })
    }

    /// What the job needs, such as "16 nodes in one block".
    fn describe(&self, need: &Need) -> String {
        let nodes = counted(need.nodes, "node");
        let Some(blocks) = self.blocks() else { return format!("{nodes} in one switch tree") };
        let Segments { size, spread, consolidate } = need.segments;
        if let Some(segments) = need.nodes.checked_div(size) {
            let options = match (spread, consolidate) {
                (false, false) => "",
                (true, false) => " in separate blocks",
                (false, true) => " in the same block",
                (true, true) => " in separate base blocks of one larger block",
            };
            return format!("{} of {}{options}", counted(segments, "segment"), counted(size, "node"));
        }
        let bounds = blocks.bounds(need.nodes);
        let inner = format!("at most {} blocks of {}", bounds.most_inner, bounds.inner_width * blocks.base);
        match bounds.width {
            Some(1) if need.parts > need.nodes => format!("{} in one block", counted(need.parts, "task")),
            Some(1) => format!("{nodes} in one block"),
            Some(width) if width == bounds.inner_width * bounds.most_inner => {
                format!("{nodes} in one block of {}", width * blocks.base)
            }
            Some(width) => format!("{nodes} in {inner}, all within one block of {}", width * blocks.base),
            None => format!("{nodes} in {inner}"),
        }
    }
}
