//! Places a job's next pods one by one, each on the best node that has room.

use std::cmp::Reverse;

use switchyard_model::JobId;

use super::amount::Amount;
use super::config::Packing;
use super::request::Request;
use super::roster::is_preemptible;
use super::session::{Exceeded, Session};
use super::trial::Victim;
use crate::cluster::{NodeFilter, NodeState};
use crate::tree::QueueId;
use crate::{Binding, Usage};

/// Why a job's next pods weren't placed.
pub(super) enum Refusal {
    Queue(Exceeded),
    /// Its topology constraint can't be used, for this reason.
    InvalidTopology(String),
    NoDomain,
    /// This many pods were placed, and then no node had room for the next one.
    NoNode(usize),
}

/// What pods are being placed for.
#[derive(Clone, Copy)]
pub(super) enum Purpose<'a> {
    /// The pods start if they fit in idle resources.
    Allocate,
    /// The pods are only pipelined, or spared if they are among these victims, in ascending order, and land where they were.
    Trial(&'a [&'a Victim]),
}

/// A node's score. Each of KAI's terms outweighs all later ones, so they can be compared in order instead of added.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Score {
    topology: u8,
    has_shared_gpu: bool,
    fits_idle: bool,
    saves_gpu_nodes: bool,
    packing: i64,
    name: Reverse<u32>,
}

/// The job whose pods are being placed.
struct Gang<'a> {
    queue: QueueId,
    is_preemptible: bool,
    purpose: Purpose<'a>,
    topology_scores: &'a [u8],
}

impl Session<'_> {
    /// Places all these pods of a job on the `usable` nodes, or none of them.
    pub(super) fn place(
        &mut self,
        job: JobId,
        pods: &[Request],
        usable: &[u32],
        purpose: Purpose<'_>,
    ) -> Result<(), Refusal> {
        let entry = self.entry(job);
        let is_preemptible = is_preemptible(&entry.job);
        let gang = Gang { queue: entry.queue, is_preemptible, purpose, topology_scores: &[] };
        let cost = pods.iter().map(|pod| pod.cost(self.nodes.largest_gpu_mib)).sum();
        if let Some(exceeded) = self.exceeded(gang.queue, is_preemptible, cost) {
            return Err(Refusal::Queue(exceeded));
        }
        let Some(constraint) = &entry.job.kai.topology else { return self.place_on(&gang, pods, usable) };
        let levels = self.levels(constraint).map_err(Refusal::InvalidTopology)?;
        let domains = self.domains(&entry.job, levels, pods, usable);
        let gang = Gang { topology_scores: &domains.scores, ..gang };
        let mut result = Err(Refusal::NoDomain);
        for nodes in &domains.node_sets {
            result = self.place_on(&gang, pods, nodes);
            if result.is_ok() {
                break;
            }
        }
        result
    }

    /// Whether a pod could run on a node if the node were empty and large enough.
    pub(super) fn suits(&self, pod: &Request, filter: &NodeFilter<'_>, node: u32) -> bool {
        self.nodes[node].is_schedulable
            && pod.can_use_gpus_of(&self.nodes[node])
            && filter.passes(node, &self.transaction.nodes[node as usize], None)
    }

    fn place_on(&mut self, gang: &Gang<'_>, pods: &[Request], nodes: &[u32]) -> Result<(), Refusal> {
        let start = self.checkpoint();
        let mut placed = Amount::default();
        for (count, pod) in pods.iter().enumerate() {
            match self.best_node(gang, pod, nodes, placed) {
                Ok((node, fits_idle)) => {
                    self.assign(pod, node, fits_idle, gang.purpose);
                    placed += pod.cost_on(&self.nodes[node]);
                }
                Err(exceeded) => {
                    self.roll_back(start);
                    return Err(exceeded.map_or(Refusal::NoNode(count), Refusal::Queue));
                }
            }
        }
        Ok(())
    }

    /// The best node for a pod, and whether it can start there now. `placed` is the rest of its gang so far.
    fn best_node(
        &self,
        gang: &Gang<'_>,
        pod: &Request,
        nodes: &[u32],
        placed: Amount,
    ) -> Result<(u32, bool), Option<Exceeded>> {
        let filter = NodeFilter::new(&pod.spec);
        let mut best: Option<(Score, u32)> = None;
        let mut exceeded = None;
        let packs_whole_gpus = pod.whole.gpu_milli > 0 && self.rules.config.gpu_pods == Packing::Binpack;
        for &node in nodes {
            let (state, facts) = (&self.transaction.nodes[node as usize], &self.nodes[node]);
            let left = state.capacity.gpu_milli - state.held.requests.gpu_milli;
            if left < pod.whole.gpu_milli {
                continue;
            }
            let topology = gang.topology_scores.get(node as usize).copied().unwrap_or(0);
            // This bounds the score from above: CPU and memory can only rule a node out, and the other terms are the same for
            // all nodes when a pod needs whole GPUs.
            if packs_whole_gpus && let Some((best, _)) = best {
                let at_most = Score {
                    topology,
                    fits_idle: state.capacity.gpu_milli - state.occupied.requests.gpu_milli
                        >= pod.whole.gpu_milli,
                    packing: 1000 * state.held.shared_gpus.len() as i64 - left,
                    name: Reverse(facts.rank),
                    ..best
                };
                if at_most <= best {
                    continue;
                }
            }
            let Some(score) = self.score(pod, node, state) else { continue };
            let score = Score { topology, ..score };
            let is_best = best.is_none_or(|(best, _)| score > best)
                && facts.is_schedulable
                && pod.can_use_gpus_of(facts)
                && filter.passes(node, state, Some(&state.held));
            if !is_best {
                continue;
            }
            // What a share of a GPU costs depends on the node, so the queue is checked again.
            if pod.shared.is_some() {
                let cost = pod.cost_on(facts);
                let quota =
                    || self.exceeded_quota(gang.queue, placed + cost).filter(|_| !gang.is_preemptible);
                if let Some(bound) = self.exceeded_limit(gang.queue, cost).or_else(quota) {
                    exceeded = Some(bound);
                    continue;
                }
            }
            best = Some((score, node));
        }
        let (score, node) = best.ok_or(exceeded)?;
        let state = &self.transaction.nodes[node as usize];
        Ok((
            node,
            score.fits_idle
                && matches!(gang.purpose, Purpose::Allocate)
                && filter.passes(node, state, Some(&state.occupied)),
        ))
    }

    /// The node's score for a pod, or `None` if the pod doesn't fit in the node's free resources.
    fn score(&self, pod: &Request, node: u32, state: &NodeState) -> Option<Score> {
        let config = &self.rules.config;
        let gpu_mib = self.nodes[node].gpu_mib();
        let mib = pod.shared.map_or(0, |shared| shared.mib(gpu_mib));
        // A pod without GPUs needs 0 MiB, so it too is drawn to nodes with shared GPUs.
        let shared_gpus = match pod.whole.gpu_milli {
            0 => self.shared_gpus_with_room(node, mib).count() as i64,
            _ => 0,
        };
        let fits = |room: Usage| {
            let has_gpus =
                |devices: u32| mib <= gpu_mib && room.gpu_milli / 1000 + shared_gpus >= devices.into();
            room.covers(&pod.whole) && pod.shared.is_none_or(|shared| has_gpus(shared.devices))
        };
        let free = state.future_idle();
        if !fits(free) {
            return None;
        }
        let (packing, left, capacity) = if pod.needs_gpu() {
            (config.gpu_pods, free.gpu_milli, state.capacity.gpu_milli)
        } else {
            (config.cpu_pods, free.cpu_milli, state.capacity.cpu_milli)
        };
        Some(Score {
            topology: 0,
            has_shared_gpu: config.prefers_shared_gpus && shared_gpus > 0,
            fits_idle: fits(self.idle(node)),
            saves_gpu_nodes: !pod.needs_gpu() && state.capacity.gpu_milli == 0,
            packing: match packing {
                Packing::Binpack => -left,
                Packing::Spread => (left as f64 / capacity.max(1) as f64).to_bits() as i64,
            },
            name: Reverse(self.nodes[node].rank),
        })
    }

    fn assign(&mut self, pod: &Request, node: u32, fits_idle: bool, purpose: Purpose<'_>) {
        let (binding, is_idle) = match pod.shared {
            Some(shared) => self.choose_shared_gpus(pod.key, shared, node),
            None => (Binding::new(node, self.now), true),
        };
        match purpose {
            Purpose::Allocate if fits_idle && is_idle => self.transaction.place(pod.key, binding),
            Purpose::Allocate => self.transaction.pipeline(pod.key, binding),
            Purpose::Trial(victims) => match victims.binary_search_by_key(&pod.key, |victim| victim.key) {
                Ok(place) if victims[place].was_at(&binding) => self.spare(victims[place]),
                _ => self.transaction.pipeline(pod.key, binding),
            },
        }
    }
}
