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
/// The capacity *left* on a node is measured in the scarcest resource that the job asks for: GPUs if it asks for any,
/// else CPUs, else memory; ties are broken by the other resources, in the order GPUs, CPUs, memory. All remaining ties
/// go to the lowest node number.
///
/// A job that must have its GPUs in [one NVSwitch domain](switchyard_model::JobConstraints::one_domain) gets that under
/// every rule. Any other job fits either under all rules or under none, except for [`Block`](Self::Block) and
/// [`Tree`](Self::Tree).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
pub enum PlacementRule {
    /// Fills the lowest-numbered nodes that have room, and takes the lowest-numbered free GPUs on each.
    #[default]
    FirstFit,
    /// Bin packing: each requested node or task goes to the node with the least capacity left. Within a node, it goes
    /// to the NVSwitch domain with the fewest free GPUs that still fits it.
    BestFit,
    /// Spreading: each requested node or task goes to the node with the most capacity left. Within a node, it goes to
    /// the NVSwitch domain with the most free GPUs.
    WorstFit,
    /// The smallest subtree that has room for the job: one node, or else one rack, one switch above the racks, or the
    /// whole cluster.
    ///
    /// Among nodes, it picks the one with the least capacity left. Among racks or switches, it picks the one with room
    /// for the fewest of the job's nodes or tasks, and then the one with the least free capacity. Remaining ties go to
    /// the smallest enclosing rack or switch by the same measure. A job that spans several racks or switches gets as
    /// few as possible: the largest first, and then the smallest that fits the remainder. Within a rack or node, it
    /// works like [`BestFit`](Self::BestFit).
    Topology,
    /// The NVSwitch domain with the fewest free GPUs that fits the job, with ties going to the smallest rack and
    /// switch. Within the domain, it works like [`Topology`](Self::Topology).
    ///
    /// A job that fits in no domain goes to the smallest rack or switch that fits it, and uses as few domains as
    /// possible (or as few nodes, if nodes have several domains). A job without GPUs is placed as under `Topology`.
    Domain,
    /// Fragmentation gradient descent (FGD, Weng et al. 2023) with whole GPUs. Each requested node or task goes to the
    /// node where the expected number of free GPUs that the next job can't use grows least. Ties go to the node with
    /// the least capacity left.
    ///
    /// Let p(m) be the frequency of shape m among the requested nodes and tasks of all pending and running jobs, and
    /// let node n have g free GPUs. Then F(n) is g times the sum of p(m) over the shapes that request no GPU or don't
    /// fit on n (too few GPUs or CPUs, or the wrong GPU model; memory is ignored). Only the most frequent shapes count,
    /// until they cover 95% of those nodes and tasks, up to 64 shapes. Within a node, it works like
    /// [`BestFit`](Self::BestFit).
    LeastFragmentation,
    /// Consecutively numbered nodes, as Slurm's `select/cons_tres` chooses them when no topology is configured. It
    /// takes the lowest-numbered nodes of the tightest run that fits the job. A one-node job goes to the node with the
    /// fewest free CPUs in that run.
    ///
    /// If no run is large enough, it uses up the run with the most free CPUs and repeats. Tasks that fit on one node of
    /// the run all go to that node.
    Consecutive,
    /// Slurm's `topology/block`: the job, or each of its [segments](switchyard_model::JobOptions::segment), goes into the smallest of the
    /// fleet's [blocks](Fleet::blocks) that holds it, and waits if none does.
    Block,
    /// Slurm's `topology/tree`: fills the leaf switches of the cluster's [tree](Fleet::tree) one at a time. A job can
    /// wait for a placement within its [`--switches` count](switchyard_model::JobOptions::switches).
    Tree,
    /// The nodes with the highest [`node_score`](crate::CustomScheduler::node_score), each filled before the next.
    Custom,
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

    /// The names of the rules in `ALL`.
    pub const NAMES: [&str; 7] =
        ["first-fit", "best-fit", "worst-fit", "topology", "domain", "least-fragmentation", "consecutive"];

    /// Every built-in rule.
    pub fn all() -> impl Iterator<Item = PlacementRule> + Clone {
        PlacementRule::ALL.into_iter().chain([PlacementRule::Block, PlacementRule::Tree])
    }

    /// The blocks or switches that this rule uses on this cluster; `None` unless it is one of Slurm's topology plugins.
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

    /// The rule's name.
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
            PlacementRule::Custom => "custom",
        }
    }

    /// A one-sentence description of the rule, including the resource that it compares.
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
            PlacementRule::Custom => "The nodes with the highest score from your scheduler.",
        }
    }

    /// Places a job on the free capacity, using at most `cap` of each node if that is given.
    pub(crate) fn place(
        self,
        job: &Pending,
        room: &FreeCapacity,
        cap: Option<&[Resources]>,
    ) -> Option<Placement> {
        if !room.free().covers(&job.request.total) {
            return None;
        }
        // A zero cap is meant to exclude a node, but a job that requests only named resources would still fit under it.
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

    /// Places a job on the capacity that `usable` gives for another point in time.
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
        if self == PlacementRule::FirstFit && !view.job.wants_one_domain() {
            return first_fit::first_fit_in_view(view);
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

    /// Chooses the job's nodes by this rule. Each node may appear only once in `candidates`.
    pub(super) fn choose_among(self, view: &PlacementView<'_>, candidates: &[Candidate]) -> Option<Taken> {
        let (parts, each) = view.job.request.shape.parts();
        if candidates.iter().map(|candidate| u64::from(candidate.parts)).sum::<u64>() < u64::from(parts) {
            return None;
        }
        Some(match self {
            PlacementRule::FirstFit => greedy::in_order(parts, candidates.iter()),
            PlacementRule::BestFit => greedy::least_left(parts, each, candidates),
            PlacementRule::WorstFit => greedy::most_left(parts, each, candidates),
            PlacementRule::Custom => greedy::fill(parts, candidates, view.custom_rank()),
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
            // The candidates have already been narrowed to one NVSwitch domain.
            PlacementRule::Block | PlacementRule::Tree if view.job.wants_one_domain() => {
                greedy::in_order(parts, candidates.iter())
            }
            PlacementRule::Block | PlacementRule::Tree => {
                by_offers(candidates, |offers| view.layout?.choose(&Need::of(view.job), offers))?
            }
        })
    }
}

/// Converts the candidates to `Offer`s, calls `choose` on them, and maps the chosen indexes back to candidates.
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
