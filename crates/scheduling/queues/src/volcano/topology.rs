//! The network-topology-aware plugin, which keeps a job's pods in one HyperNode and packs HyperNodes.

use std::collections::VecDeque;
use std::sync::Arc;

use switchyard_model::JobId;

use super::NetworkTopology;
use super::config::TopologyScoring;
use super::hypernodes::{HyperNodeId, HyperNodes};
use super::nodes::{Choice, Vacancies};
use super::resources::fits;
use super::session::Session;
use crate::cluster::NodeState;
use crate::{PodKey, StepKind, Subject, Usage};

/// The HyperNodes during one cycle.
pub(super) struct Network<'a> {
    tree: &'a HyperNodes,
    scoring: TopologyScoring,
    loads: Vec<Load>,
}

/// The totals of a HyperNode. Only `used` changes during the cycle.
#[derive(Clone, Copy, Default)]
struct Load {
    size: Usage,
    idle: Usage,
    future_idle: Usage,
    used: Usage,
}

/// A placement that worked in one HyperNode.
struct Trial {
    hypernode: HyperNodeId,
    fullness: f64,
    choices: Vec<Choice>,
    untried: VecDeque<PodKey>,
}

impl<'a> Network<'a> {
    pub(super) fn new(tree: &'a HyperNodes, scoring: TopologyScoring, nodes: &[NodeState]) -> Network<'a> {
        let mut loads = vec![Load::default(); tree.all.len()];
        for (node, &leaf) in nodes.iter().zip(&tree.leaves) {
            for id in tree.path(leaf) {
                let load = &mut loads[id];
                load.size += node.capacity;
                load.idle += node.idle();
                load.future_idle += node.future_idle();
                load.used += node.occupied.requests;
            }
        }
        Network { tree, scoring, loads }
    }

    pub(super) fn add(&mut self, node: u32, change: Usage) {
        self.tree.path(self.tree.leaves[node as usize]).for_each(|id| self.loads[id].used += change);
    }

    fn fullness(&self, id: HyperNodeId, request: Usage) -> f64 {
        let load = &self.loads[id];
        self.scoring.packing.fullness(request.into(), (load.used + request).into(), load.size.into())
    }

    /// The weighted mean fullness of a node's HyperNodes. A tier in which it has none counts as full.
    fn mean_fullness(&self, node: u32, request: Usage, fading: f64) -> f64 {
        let tree = self.tree;
        let (mut sum, mut weights, mut weight) = (0.0, 0.0, 1.0);
        for tier in tree.all[0].tier..=tree.all[tree.top()].tier {
            let own = tree.path(tree.leaves[node as usize]).find(|&id| tree.all[id].tier == tier);
            sum += weight * own.map_or(1.0, |id| self.fullness(id, request));
            weights += weight;
            weight *= fading.min(1.0);
        }
        sum / weights
    }
}

impl Session<'_> {
    /// The HyperNode that holds a job's pods, if any have started.
    pub(super) fn hypernode_of(&self, id: JobId) -> Option<HyperNodeId> {
        let (tree, job) = (self.network.as_ref()?.tree, self.job(id));
        if let Some(&chosen) = self.hypernodes.get(&id) {
            return Some(chosen);
        }
        let running = job.pods.iter().filter(|pod| pod.is_running()).filter_map(|pod| pod.bound.as_ref());
        let smallest =
            running.fold(None, |near, binding| Some(tree.join(near, tree.leaves[binding.node as usize])))?;
        let recorded =
            tree.all.iter().position(|hypernode| Some(&hypernode.name) == job.volcano.hypernode.as_ref());
        Some(recorded.unwrap_or(smallest))
    }

    /// The name of the HyperNode that a job was placed in during this cycle.
    pub(super) fn hypernode_name(&self, job: JobId) -> Option<Arc<str>> {
        Some(Arc::clone(&self.network.as_ref()?.tree.all[*self.hypernodes.get(&job)?].name))
    }

    /// The plugin's score for each node, or an empty list if it has no preference.
    pub(super) fn topology_scores(&self, pod: PodKey, nodes: &[u32], near: Option<HyperNodeId>) -> Vec<f64> {
        let Some(network) = &self.network else { return Vec::new() };
        let (tree, job) = (network.tree, self.job(pod.job));
        let scale = 100.0 * network.scoring.packing.weight;
        if job.volcano.network_topology.is_none() {
            let Some(fading) = network.scoring.fading else { return Vec::new() };
            let request = self.request(pod);
            return nodes.iter().map(|&node| scale * network.mean_fullness(node, request, fading)).collect();
        }
        let (lowest, top) = (tree.all[0].tier, tree.all[tree.top()].tier);
        if near.is_none() || lowest == top {
            return Vec::new();
        }
        let closeness = |&node: &u32| {
            let shared = tree.join(near, tree.leaves[node as usize]);
            f64::from(top - tree.all[shared].tier) / f64::from(top - lowest)
        };
        let mut scores: Vec<f64> = nodes.iter().map(closeness).collect();
        let best = scores.iter().copied().fold(0.0, f64::max);
        if scores.iter().filter(|&&score| score >= best).count() > 1 {
            let mut pods_in = vec![0_u32; tree.all.len()];
            for binding in job.pods.iter().filter_map(|pod| pod.bound.as_ref().or(pod.pipelined.as_ref())) {
                tree.path(tree.leaves[binding.node as usize]).for_each(|id| pods_in[id] += 1);
            }
            for (score, &node) in scores.iter_mut().zip(nodes).filter(|(score, _)| **score >= best) {
                *score += f64::from(pods_in[tree.leaves[node as usize]]) / job.pods.len() as f64;
            }
        }
        scores.into_iter().map(|score| scale * score).collect()
    }

    /// Like [`place`](Self::place), in the fullest HyperNode of the lowest tier in which that works.
    pub(super) fn place_in_best_hypernode(
        &mut self,
        job: JobId,
        pods: &mut VecDeque<PodKey>,
        vacancies: &Vacancies,
    ) -> Vec<Choice> {
        let Some(tree) = self.engine.hypernodes.as_ref() else { return Vec::new() };
        let highest = match self.job(job).volcano.network_topology {
            Some(NetworkTopology::Hard(tier)) => tier,
            _ => u32::MAX,
        };
        let mut trials = self.try_hypernodes(job, pods, highest, vacancies);
        let (successes, best) = (trials.len(), trials.iter().map(|trial| trial.fullness).fold(0.0, f64::max));
        trials.retain(|trial| trial.fullness >= best);
        if trials.is_empty() {
            self.block_by_topology(job, highest);
            return Vec::new();
        }
        let names: Vec<&str> = trials.iter().map(|trial| &*tree.all[trial.hypernode].name).collect();
        let trial = trials.swap_remove(self.draws.pick(Subject::Domain(job, &names), names.len()));
        self.hypernodes.insert(job, tree.join(self.hypernode_of(job), trial.hypernode));
        trial.choices.iter().for_each(|choice| self.assign(choice.pod, choice.node, choice.operation));
        *pods = trial.untried;
        self.note(job, StepKind::Check, job, &|_, _| {
            let chosen = &tree.all[trial.hypernode];
            if trial.hypernode == tree.top() {
                return (
                    "Use the whole cluster.".to_owned(),
                    "No HyperNode has room for the job.".to_owned(),
                );
            }
            let rank = if successes == 1 { "only one".to_owned() } else { format!("fullest of {successes}") };
            let detail = format!(
                "It is the {rank} with room in tier {}, the lowest tier where the job fits.",
                chosen.tier
            );
            (format!("Use HyperNode {}.", chosen.name), detail)
        });
        trial.choices
    }

    /// The placements that work in the lowest tier that has any. All of them have been undone.
    fn try_hypernodes(
        &mut self,
        id: JobId,
        pods: &VecDeque<PodKey>,
        highest: u32,
        vacancies: &Vacancies,
    ) -> Vec<Trial> {
        let mut trials: Vec<Trial> = Vec::new();
        let Some(tree) = self.engine.hypernodes.as_ref() else { return trials };
        let current = self.hypernode_of(id);
        let root = match current {
            Some(current) => tree.path(current).take_while(|&above| tree.all[above].tier <= highest).last(),
            None => Some(tree.top()),
        };
        let (mut all_pods, mut pending_pods) = (Usage::default(), Usage::default());
        for pod in &self.job(id).pods {
            all_pods += Usage::of_pod(pod.spec.requests);
            pending_pods += Usage::of_pod(pod.spec.requests) * pod.is_pending().into();
        }
        for (hypernode, tier) in tree.all.iter().map(|hypernode| hypernode.tier).enumerate() {
            let Some(network) = &self.network else { break };
            if tier > highest || trials.first().is_some_and(|trial| tree.all[trial.hypernode].tier < tier) {
                break;
            }
            let load = &network.loads[hypernode];
            let had_room = fits(&pending_pods, &load.idle) || fits(&pending_pods, &load.future_idle);
            if !tree.path(hypernode).any(|above| Some(above) == root) || (current.is_none() && !had_room) {
                continue;
            }
            let fullness = network.fullness(hypernode, all_pods);
            let (checkpoint, mut untried) = (self.cluster.checkpoint(), pods.clone());
            let choices = self.place(id, &mut untried, Some(hypernode), vacancies);
            self.undo(checkpoint);
            if !choices.is_empty() {
                trials.push(Trial { hypernode, fullness, choices, untried });
            }
        }
        trials
    }
}
