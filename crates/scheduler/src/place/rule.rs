//! The placement rules by name, and how each makes its choice.

use serde::{Deserialize, Serialize};
use switchyard_model::{Fleet, NodeId, NodeShare, Placement, Resources, Topology};

use super::candidate::{Candidate, Level, Taken, order};
use super::consecutive::Offer;
use super::layout::Need;
use super::view::{PlacementView, Usable};
use super::{consecutive, domain, first_fit, greedy, slots, subtree};
use crate::cluster::Pending;
use crate::pass::free_capacity::FreeCapacity;

/// How nodes are chosen.
///
/// A part of a job is one of its nodes or tasks. What is *left* on a node is counted in the scarcest resource that a part asks
/// for: GPUs if it asks for any, else CPUs, else memory; where that is equal, in the others, in the order GPUs, CPUs, memory.
/// All remaining ties go to the lowest node number.
///
/// A job that must have its GPUs in [one NVSwitch domain](switchyard_model::JobConstraints::one_domain) gets them so under every rule. Any other
/// job finds room under one rule if and only if it does under all others, except for [`Block`](Self::Block) and [`Tree`](Self::Tree).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PlacementRule {
    /// The lowest node numbers with room, each filled as far as it goes; on each node the lowest GPUs.
    #[default]
    FirstFit,
    /// Bin packing: each part goes to the node that has the least left then. Within a node, to the NVSwitch domain with the fewest
    /// free GPUs that are enough.
    BestFit,
    /// Spreading: each part goes to the node that has the most left then. Within a node, to the NVSwitch domain with the most free
    /// GPUs.
    WorstFit,
    /// The smallest subtree that holds the job now: one node, else one rack, else one switch above
    /// the racks, else all.
    ///
    /// Among several nodes the one that has the least left; among several racks or switches the one that has room for the
    /// fewest parts of the job, then the one that has the least free; then whichever lies in the smallest rack or switch so measured.
    /// A job that takes several switches or racks gets as few as can be: the largest first, and for the rest the smallest that
    /// is enough. Within a rack, and within a node, as [`BestFit`](Self::BestFit).
    Topology,
    /// One NVSwitch domain if any holds the job: the one with the fewest free GPUs, in the smallest rack and switch where that
    /// is equal. Within it as [`Topology`](Self::Topology).
    ///
    /// A job that no domain holds goes to the smallest rack or switch that does, and there to as few domains as can be (where a
    /// node has several domains, to as few nodes). A job without GPUs goes where `Topology` puts it.
    Domain,
    /// The fragmentation gradient (Weng et al. 2023, FGD), with whole GPUs: each part goes to the node where the expected number of free
    /// GPUs that the next job can't use grows least; where that is equal, to the one that has the least left.
    ///
    /// With shares p(m) of the shapes m of all parts of the jobs that wait and run now, and g free GPUs on node n: F(n) = g x the sum of
    /// p(m) over all m that ask for no GPU, or don't fit on n (too few GPUs or CPUs, or another GPU model; memory is not
    /// looked at). The most frequent shapes count until they make up 95 % of the parts, at most 64 of them. Within a node as
    /// [`BestFit`](Self::BestFit).
    LeastFragmentation,
    /// Neighbours by number (Slurm: `select/cons_tres` where no topology is configured): the tightest run of consecutive nodes
    /// with room that is enough, and in it the lowest numbers; a job of one node goes to the one with the fewest free CPUs
    /// there.
    ///
    /// If no run is enough, the one with the most free CPUs is used up, and so on. Tasks that one node of the run holds go to
    /// that node alone.
    Consecutive,
    /// Slurm's `topology/block`: the job, or each of its [segments](switchyard_model::JobOption::SEGMENT), goes into the smallest of the
    /// fleet's [blocks](Fleet::blocks) that holds it, and waits if none does.
    Block,
    /// Slurm's `topology/tree`: one leaf switch of the fleet's [tree](Fleet::tree) after the other. A job can wait for
    /// [few switches](switchyard_model::JobOption::SWITCHES).
    Tree,
}

impl PlacementRule {
    /// The rules that start a job whenever enough nodes have room. [`all`](Self::all) has the others too.
    pub const ALL: [PlacementRule; 7] = [
        PlacementRule::FirstFit,
        PlacementRule::BestFit,
        PlacementRule::WorstFit,
        PlacementRule::Topology,
        PlacementRule::Domain,
        PlacementRule::LeastFragmentation,
        PlacementRule::Consecutive,
    ];

    /// Their names.
    pub const NAMES: [&str; 7] =
        ["first-fit", "best-fit", "worst-fit", "topology", "domain", "least-fragmentation", "consecutive"];

    /// Every rule.
    pub fn all() -> impl Iterator<Item = PlacementRule> + Clone {
        PlacementRule::ALL.into_iter().chain([PlacementRule::Block, PlacementRule::Tree])
    }

    /// The blocks or switches that it schedules by on this fleet; `None` unless it is one of Slurm's topology plugins.
    pub fn topology(self, fleet: &Fleet) -> Option<Topology> {
        match self {
            PlacementRule::Block => Some(fleet.blocks()),
            PlacementRule::Tree => Some(fleet.tree()),
            _ => None,
        }
    }

    /// The rule with this name.
    pub fn named(name: &str) -> Option<PlacementRule> {
        PlacementRule::all().find(|rule| rule.name() == name)
    }

    /// What people call it.
    pub const fn name(self) -> &'static str {
        match self {
            PlacementRule::FirstFit => "first-fit",
            PlacementRule::BestFit => "best-fit",
            PlacementRule::WorstFit => "worst-fit",
            PlacementRule::Topology => "topology",
            PlacementRule::Domain => "domain",
            PlacementRule::LeastFragmentation => "least-fragmentation",
            PlacementRule::Consecutive => "consecutive",
            PlacementRule::Block => "block",
            PlacementRule::Tree => "tree",
        }
    }

    /// The rule in a sentence, with the resource that counts.
    pub const fn sentence(self) -> &'static str {
        match self {
            PlacementRule::FirstFit => "The lowest-numbered nodes that have room.",
            PlacementRule::BestFit => {
                "The node that would be left with the fewest free GPUs (or CPUs, for jobs without GPUs)."
            }
            PlacementRule::WorstFit => {
                "The node that would be left with the most free GPUs (or CPUs, for jobs without GPUs)."
            }
            PlacementRule::Topology => {
                "The smallest part of the topology that has room: a node, a rack, or a switch."
            }
            PlacementRule::Domain => {
                "The fullest NVSwitch domain that has room, or else as few domains as possible."
            }
            PlacementRule::LeastFragmentation => {
                "The node that strands the fewest GPUs, given the jobs in the queue."
            }
            PlacementRule::Consecutive => "The smallest range of consecutive nodes that has room.",
            PlacementRule::Block => {
                "Slurm's topology/block: a job waits until one block has room for it, or for each of its segments."
            }
            PlacementRule::Tree => {
                "Slurm's topology/tree: tries to place a job on a small number of nearby leaf switches."
            }
        }
    }

    /// Chooses from what is free; from no more than `cap` on each node, if that is given.
    pub(crate) fn place(
        self,
        job: &Pending,
        room: &FreeCapacity,
        cap: Option<&[Resources]>,
    ) -> Option<Placement> {
        if !room.free().covers(&job.request.total) {
            return None;
        }
        // A cap of nothing closes a node, but a job that needs only named resources would fit under it.
        let closing = cap.filter(|_| room.bookings.is_some());
        let placement = if self == PlacementRule::FirstFit && !job.wants_one_domain() && closing.is_none() {
            first_fit::first_fit_in(job, room, cap)?
        } else {
            let is_closed =
                |node: NodeId| closing.and_then(|cap| cap.get(node.index())) == Some(&Resources::default());
            let usable = |node| if is_closed(node) { None } else { room.usable_by(job, node) };
            self.place_on(&PlacementView::now(job, room, &usable, cap)?)?
        };
        room.topology.accepts(job, &placement, room.now()).then(|| room.whole(job, placement))
    }

    /// Chooses from the nodes as a job may use them at some other time.
    pub(crate) fn place_then(
        self,
        job: &Pending,
        room: &FreeCapacity,
        usable: &Usable<'_>,
    ) -> Option<Placement> {
        self.place_on(&PlacementView::then(job, room, usable)?)
    }

    fn place_on(self, view: &PlacementView<'_>) -> Option<Placement> {
        let (parts, each) = view.job.request.shape.parts();
        if parts == 0 {
            return Some(Placement::default());
        }
        let mut taken = self.choose(view)?;
        taken.sort_unstable_by_key(|(candidate, _)| candidate.node);
        let share = |(candidate, parts): (Candidate, u32)| {
            let give = each.scaled(parts);
            let gpus = slots::pick(self, view.fleet, &candidate, give.gpus)?;
            Some(NodeShare { node: candidate.node, cpus: give.cpus, memory_mib: give.memory_mib, gpus })
        };
        taken.into_iter().map(share).collect::<Option<_>>().map(Placement)
    }

    fn choose(self, view: &PlacementView<'_>) -> Option<Taken> {
        if self == PlacementRule::FirstFit && !view.job.wants_one_domain() {
            return self.choose_among(view, &view.first_candidates());
        }
        let candidates = view.candidates();
        if view.job.wants_one_domain() {
            return domain::in_one(self, view, &candidates);
        }
        if self == PlacementRule::Domain
            && view.job.request.shape.parts().1.gpus > 0
            && let Some(taken) = domain::in_one(self, view, &candidates)
        {
            return Some(taken);
        }
        self.choose_among(view, &candidates)
    }

    /// Chooses among candidates of distinct nodes.
    pub(super) fn choose_among(self, view: &PlacementView<'_>, candidates: &[Candidate]) -> Option<Taken> {
        let (parts, each) = view.job.request.shape.parts();
        if candidates.iter().map(|candidate| u64::from(candidate.parts)).sum::<u64>() < u64::from(parts) {
            return None;
        }
        Some(match self {
            PlacementRule::FirstFit => greedy::in_order(parts, candidates.iter()),
            PlacementRule::BestFit => greedy::least_left(parts, each, candidates),
            PlacementRule::WorstFit => greedy::most_left(parts, each, candidates),
            PlacementRule::Domain if each.gpus > 0 => {
                subtree::smallest(view, each, &Level::DOMAINS, candidates, parts)
            }
            PlacementRule::Topology | PlacementRule::Domain => {
                subtree::smallest(view, each, &Level::TREE, candidates, parts)
            }
            PlacementRule::LeastFragmentation => {
                let order = order(each);
                greedy::by(parts, candidates, |candidate, taken| {
                    let growth = view.growth(candidate, taken, taken + 1);
                    (growth, candidate.left(each, taken + 1, &order))
                })
            }
            PlacementRule::Consecutive => {
                by_offers(candidates, |offers| consecutive::choose(&view.job.request.shape, offers))?
            }
            // The candidates of such a job already lie in one domain.
            PlacementRule::Block | PlacementRule::Tree if view.job.wants_one_domain() => {
                greedy::in_order(parts, candidates.iter())
            }
            PlacementRule::Block | PlacementRule::Tree => {
                by_offers(candidates, |offers| view.layout?.choose(&Need::of(view.job), offers))?
            }
        })
    }
}

/// Lets a rule that knows only offers choose among candidates.
fn by_offers(
    candidates: &[Candidate],
    choose: impl FnOnce(&[Offer]) -> Option<Vec<(usize, u32)>>,
) -> Option<Taken> {
    let offer = |&Candidate { node, parts, free, .. }: &Candidate| Offer { node, parts, free };
    let offers: Vec<Offer> = candidates.iter().map(offer).collect();
    let take = |(place, parts): (usize, u32)| Some((*candidates.get(place)?, parts));
    choose(&offers)?.into_iter().map(take).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_rule_has_its_name() {
        assert_eq!(PlacementRule::ALL.map(PlacementRule::name), PlacementRule::NAMES);
        assert_eq!(PlacementRule::NAMES.map(PlacementRule::named), PlacementRule::ALL.map(Some));
        assert_eq!(PlacementRule::named("tightest"), None);
    }
}
