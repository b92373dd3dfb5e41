//! Which NICs and uplinks the collectives of a job cross.
//!
//! # Which parts a job uses
//!
//! A ring crosses a spine only where its next domain has no GPU on the same leaf. An all-to-all crosses one for
//! every receiver on a leaf where the sender's domain has no GPU.
//!
//! A job is assumed to use NVLink wherever it has two GPUs in one domain, unless its profile is `none`. It is
//! assumed to use the NICs of all its GPUs if it spans domains, with the same exception.

use switchyard_model::NodeId;

use crate::Collective;
use crate::links::{FLOW, Link, Network};

/// One GPU of a job. Ranks are sorted by domain, node, and GPU.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Rank {
    pub(crate) domain: u32,
    pub(crate) node: NodeId,
    pub(crate) gpu: u32,
}

/// The runs of ranks that share a domain.
pub(crate) fn by_domain(ranks: &[Rank]) -> impl Iterator<Item = &[Rank]> + Clone {
    ranks.chunk_by(|a, b| a.domain == b.domain)
}

/// Adds up the loads of equal links, and sorts the links.
pub(crate) fn combine(loads: &mut Vec<(Link, u64)>) {
    loads.sort_unstable();
    loads.dedup_by(|next, kept| {
        let same = next.0 == kept.0;
        if same {
            kept.1 += next.1;
        }
        same
    });
}

impl Network<'_> {
    fn nic(&self, rank: &Rank) -> Link {
        Link::Nic(rank.node, self.layout.hardware.nic_of(rank.gpu))
    }

    fn leaf(&self, rank: &Rank) -> u32 {
        self.layout.leaf(rank.node, self.layout.hardware.nic_of(rank.gpu))
    }

    pub(crate) fn has_dead_nic(&self, rank: &Rank) -> bool {
        self.capacity(self.nic(rank)) <= 0.0
    }

    /// The NICs that take over from dead ones: the job's others in the domain, or else any on its nodes there.
    fn substitutes(&self, domain: &[Rank]) -> Vec<Link> {
        let works = |link: &Link| self.capacity(*link) > 0.0;
        let mut nics: Vec<Link> = domain.iter().map(|rank| self.nic(rank)).filter(works).collect();
        if nics.is_empty() {
            for node in domain.chunk_by(|a, b| a.node == b.node).map(|ranks| ranks[0].node) {
                nics.extend((0..self.layout.nics(node)).map(|nic| Link::Nic(node, nic)).filter(works));
            }
        }
        nics.dedup();
        nics
    }

    /// Adds one flow on the NIC of each sender. `job` holds all ranks of the senders' job.
    pub(crate) fn route_nics(&self, senders: &[Rank], job: &[Rank], loads: &mut Vec<(Link, u64)>) {
        for sender in senders {
            let substitutes = self.substitutes_for(sender, job);
            if substitutes.is_empty() {
                // If this NIC is dead too, its capacity of zero makes the job hang.
                loads.push((self.nic(sender), FLOW));
            }
            loads.extend(substitutes.iter().map(|&nic| (nic, FLOW / substitutes.len() as u64)));
        }
    }

    /// The NICs that carry a sender's traffic in place of its own, if that is dead.
    fn substitutes_for(&self, sender: &Rank, job: &[Rank]) -> Vec<Link> {
        if !self.has_dead_nic(sender) {
            return Vec::new();
        }
        let start = job.partition_point(|rank| rank.domain < sender.domain);
        self.substitutes(by_domain(&job[start..]).next().unwrap_or_default())
    }

    fn add_uplink(&self, sender: &Rank, load: u64, job: &[Rank], loads: &mut Vec<(Link, u64)>) {
        if load == 0 {
            return;
        }
        let substitutes = self.substitutes_for(sender, job);
        if substitutes.is_empty() {
            loads.push((Link::Uplinks(self.leaf(sender)), load));
        }
        for &link in &substitutes {
            if let Link::Nic(node, nic) = link {
                loads.push((Link::Uplinks(self.layout.leaf(node, nic)), load / substitutes.len() as u64));
            }
        }
    }

    /// Adds the flows of one group that leave their leaf.
    pub(crate) fn route_uplinks(
        &self,
        collective: Collective,
        group: &[Rank],
        job: &[Rank],
        loads: &mut Vec<(Link, u64)>,
    ) {
        if collective == Collective::AllToAll {
            self.route_all_to_all(group, job, loads);
        } else {
            self.route_rings(group, job, loads);
        }
    }

    /// Each domain sends to the next over parallel rings. A ring stays on its leaf if the next domain has a GPU there.
    fn route_rings(&self, group: &[Rank], job: &[Rank], loads: &mut Vec<(Link, u64)>) {
        let rings = by_domain(group).map(<[Rank]>::len).min().unwrap_or(0);
        let mut next_leaves = Vec::new();
        for (domain, next) in by_domain(group).zip(by_domain(group).cycle().skip(1)) {
            next_leaves.clear();
            next_leaves.extend(next.iter().map(|rank| self.leaf(rank)));
            let unmatched = || domain.iter().filter(|rank| !next_leaves.contains(&self.leaf(rank)));
            let senders = unmatched().count();
            let crossing = rings.saturating_sub(domain.len() - senders);
            for sender in unmatched() {
                self.add_uplink(sender, FLOW * crossing as u64 / senders as u64, job, loads);
            }
        }
    }

    /// Data first moves inside the domain to the receiver's rail (NCCL's PXN). It crosses a spine only if the sender's
    /// domain has no GPU on the receiver's leaf.
    fn route_all_to_all(&self, group: &[Rank], job: &[Rank], loads: &mut Vec<(Link, u64)>) {
        let mut all: Vec<u32> = group.iter().map(|rank| self.leaf(rank)).collect();
        all.sort_unstable();
        let gpus_on =
            |&leaf: &u32| all.partition_point(|&own| own <= leaf) - all.partition_point(|&own| own < leaf);
        let mut leaves = Vec::new();
        for domain in by_domain(group) {
            leaves.clear();
            leaves.extend(domain.iter().map(|rank| self.leaf(rank)));
            leaves.sort_unstable();
            leaves.dedup();
            let far = group.len() - leaves.iter().map(gpus_on).sum::<usize>();
            let load = FLOW * far as u64 / (group.len() - domain.len()).max(1) as u64;
            for sender in domain {
                self.add_uplink(sender, load, job, loads);
            }
        }
    }
}
