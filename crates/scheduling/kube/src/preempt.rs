//! The plugin `DefaultPreemption`: the victims on each node, and the choice among nodes (`pickOneNodeForPreemption`).

use std::cmp::Reverse;

use rand::RngExt as _;
use serde::{Deserialize, Serialize};
use switchyard_model::{SimTime, Stream};

use crate::cluster::{Cluster, Resident};
use crate::filter::{Filter, Rejections};
use crate::{PodId, PodSpec, Selector};

/// The search stops once a tenth of the nodes are candidates, but not before it has this many.
const CANDIDATES_MIN: usize = 100;

/// A `PodDisruptionBudget`. Preemption avoids violating it when possible.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DisruptionBudget {
    /// The pods that it protects.
    pub selector: Selector,
    /// The number of protected pods that may be evicted (`status.disruptionsAllowed`).
    pub allowed: u32,
}

/// Why preemption makes no room on a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NoRoom {
    NotHelpful,
    NoVictims,
    /// The filters reject the node for these reasons even without its lower-priority pods.
    Still(Rejections),
}

/// A node and its victims, most important first.
#[derive(Clone, Debug)]
pub(crate) struct Candidate {
    pub(crate) node: u32,
    pub(crate) victims: Vec<Resident>,
    violations: usize,
}

impl Candidate {
    /// The sort key for choosing a node. The lowest wins.
    fn rank(&self) -> (usize, Option<i32>, u64, usize, Reverse<Option<SimTime>>) {
        let first = self.victims.first();
        // Shifted, so that one more victim never makes a sum smaller.
        let sum = self.victims.iter().map(|pod| u64::from(pod.spec.priority.abs_diff(i32::MIN))).sum();
        (
            self.violations,
            first.map(|pod| pod.spec.priority),
            sum,
            self.victims.len(),
            Reverse(first.map(|pod| pod.since)),
        )
    }
}

/// An unschedulable pod that is looking for victims.
#[derive(Clone, Copy)]
pub(crate) struct Preemptor<'a> {
    pub(crate) id: Option<PodId>,
    pub(crate) pod: &'a PodSpec,
    pub(crate) budgets: &'a [DisruptionBudget],
}

impl Preemptor<'_> {
    /// The best candidate among these nodes.
    pub(crate) fn choose(
        self,
        cluster: &mut Cluster,
        nodes: &[u32],
        chance: &mut Stream,
    ) -> Option<Candidate> {
        let has_victims = |place: &u32| self.has_victims(cluster, *place);
        let nodes: Vec<u32> = nodes.iter().copied().filter(has_victims).collect();
        let enough = (cluster.nodes.len() / 10).max(CANDIDATES_MIN);
        let offset = if nodes.len() > enough { chance.random_range(0..nodes.len() as u32) } else { 0 };
        let mut candidates: Vec<Candidate> = Vec::new();
        for &node in nodes.iter().cycle().skip(offset as usize).take(nodes.len()) {
            candidates.extend(self.victims_on(cluster, node).ok());
            if candidates.len() >= enough && candidates.iter().any(|candidate| candidate.violations == 0) {
                break;
            }
        }
        let best = candidates.iter().map(Candidate::rank).min()?;
        candidates.retain(|candidate| candidate.rank() == best);
        Some(candidates.swap_remove(chance.random_range(0..candidates.len() as u32) as usize))
    }

    fn has_victims(self, cluster: &Cluster, place: u32) -> bool {
        cluster
            .node(place)
            .is_some_and(|info| info.pods.iter().any(|other| other.spec.priority < self.pod.priority))
    }

    fn rejections(self, cluster: &Cluster, place: u32) -> Rejections {
        cluster
            .node(place)
            .map(|info| Filter::new(cluster, self.id, self.pod).reject(place, info))
            .unwrap_or_default()
    }

    /// Takes all pods of lower priority off the node, then puts back those with which the pod still fits: protected ones first, then by
    /// priority and age. The cluster is as it was afterwards.
    pub(crate) fn victims_on(self, cluster: &mut Cluster, node: u32) -> Result<Candidate, NoRoom> {
        if self.rejections(cluster, node).meets(Rejections::UNRESOLVABLE) {
            return Err(NoRoom::NotHelpful);
        }
        let residents = cluster.node(node).into_iter().flat_map(|info| &info.pods);
        let mut lower: Vec<Resident> = Vec::new();
        for pod in residents.filter(|other| other.spec.priority < self.pod.priority) {
            lower.insert(lower.partition_point(|other| importance(other) < importance(pod)), pod.clone());
        }
        if lower.is_empty() {
            return Err(NoRoom::NoVictims);
        }
        lower.iter().for_each(|pod| drop(cluster.unbind(node, pod.id)));
        let still = self.rejections(cluster, node);
        let protected = self.protected(&lower);
        let mut goes = vec![true; lower.len()];
        for turn in [true, false].into_iter().filter(|_| still.is_empty()) {
            for ((pod, goes), _) in lower.iter().zip(&mut goes).zip(&protected).filter(|(_, is)| **is == turn)
            {
                cluster.bind(node, pod.clone());
                *goes = !self.rejections(cluster, node).is_empty() && cluster.unbind(node, pod.id).is_some();
            }
        }
        let violations =
            goes.iter().zip(&protected).filter(|(goes, protected)| **goes && **protected).count();
        let victims: Vec<Resident> =
            lower.into_iter().zip(goes).filter_map(|(pod, goes)| goes.then_some(pod)).collect();
        victims.iter().for_each(|pod| cluster.bind(node, pod.clone()));
        if still.is_empty() { Ok(Candidate { node, victims, violations }) } else { Err(NoRoom::Still(still)) }
    }

    /// For each pod, whether evicting it along with all earlier ones would violate a disruption budget.
    fn protected(self, pods: &[Resident]) -> Vec<bool> {
        let mut left: Vec<i64> = self.budgets.iter().map(|budget| budget.allowed.into()).collect();
        let breaks = |pod: &Resident| {
            let mut broken = false;
            for (budget, left) in self.budgets.iter().zip(&mut left) {
                if budget.selector.matches(&pod.spec.labels) {
                    *left -= 1;
                    broken |= *left < 0;
                }
            }
            broken
        };
        pods.iter().map(breaks).collect()
    }
}

fn importance(pod: &Resident) -> (Reverse<i32>, SimTime, PodId) {
    (Reverse(pod.spec.priority), pod.since, pod.id)
}
