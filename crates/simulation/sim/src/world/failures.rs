//! Random and recorded node failures, their repairs, and the hot spares that take over.
//!
//! A failed node loses power, as after `crash_node`, so the control plane learns of it only from its silence. Hot spares are
//! drained nodes, which the login host resumes and drains through the log as an operator would.

use std::collections::BTreeSet;
use std::sync::Arc;

use imbl::OrdMap;
use switchyard_fabric::Fabric;
use switchyard_model::{
    CollectTree, FailureCause, FailureSource, NodeEvent, NodeId, Reliability, ReplicaId, SimTime, SparePool,
};
use switchyard_scheduler::metrics::Goodput;

use super::World;
use crate::agent::Agent;
use crate::cluster_state::{NodeReason, Op, Order};
use crate::context::ScheduledEvent;
use crate::control::Replica;
use crate::endpoint::Endpoint;
use crate::event::Event;

const SPARE_REASON: &str = "hot spare";

/// The failure that keeps a node down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NodeFailure {
    /// Why the node failed.
    pub cause: FailureCause,
    /// When it failed.
    pub since: SimTime,
    /// When it will be repaired.
    pub until: SimTime,
}

#[derive(Clone, Debug)]
pub(super) struct Failures {
    settings: Arc<Reliability>,
    source: FailureSource,
    pool: SparePool,
    /// The nodes that were drained as spares. Unlike the pool, this includes those that have failed since.
    set_aside: BTreeSet<NodeId>,
    down: OrdMap<NodeId, NodeFailure>,
}

impl Failures {
    pub(super) fn new(settings: &Reliability, seed: u64, nodes: u32) -> Self {
        let pool = SparePool::new(nodes, settings.spares);
        Failures {
            settings: Arc::new(settings.clone()),
            source: FailureSource::new(settings, seed, nodes),
            set_aside: pool.standby().collect_tree(),
            pool,
            down: OrdMap::new(),
        }
    }
}

fn spare_reason(since: SimTime) -> NodeReason {
    NodeReason { text: SPARE_REASON.into(), since, down: false }
}

impl World {
    /// The scenario's failure, checkpoint and spare settings, if it has any.
    pub fn reliability(&self) -> Option<&Reliability> {
        self.failures.as_ref().map(|failures| &*failures.settings)
    }

    /// The healthy nodes that are set aside as hot spares now.
    pub fn spares(&self) -> impl Iterator<Item = NodeId> {
        self.failures.iter().flat_map(|failures| failures.pool.standby())
    }

    /// The random or recorded failure that keeps a node down.
    pub fn node_failure(&self, node: NodeId) -> Option<NodeFailure> {
        self.failures.as_ref()?.down.get(&node).copied()
    }

    /// The nodes that are waiting for their repair.
    pub fn failed_nodes(&self) -> impl Iterator<Item = (NodeId, NodeFailure)> {
        self.failures.iter().flat_map(|failures| &failures.down).map(|(node, failure)| (*node, *failure))
    }

    /// How many random or recorded node failures there have been.
    pub const fn node_failures(&self) -> u64 {
        self.context.goodput.node_failures
    }

    /// Goodput, ETTR and energy from time 0 until now, if the scenario has hardware or reliability settings.
    ///
    /// These are the metrics of a replay, except that a job's time counts as lost until the leader has noticed its failure.
    pub fn goodput(&self) -> Option<Goodput> {
        self.context.progress.follows_all_jobs().then(|| {
            let (period, hardware) = (self.now().since(SimTime::ZERO), self.fabric().map(Fabric::hardware));
            self.context.goodput_so_far().report(&self.ledger(), period, self.agents.len() as u32, hardware)
        })
    }

    /// Whether a node is a lemon, which fails more often than the others.
    pub fn is_lemon(&self, node: NodeId) -> bool {
        self.failures.as_ref().is_some_and(|failures| failures.source.is_lemon(node))
    }

    /// Drains the spares before the log begins, so that no job starts on them first.
    pub(super) fn set_spares_aside(&mut self) {
        let (spares, context) = (self.spares().collect::<Vec<_>>(), &mut self.context);
        if !spares.is_empty() {
            spares
                .into_iter()
                .for_each(|node| context.recorder.set_aside(node, &spare_reason(context.began)));
            context.initial_state = Arc::new(context.recorder.cluster_state().clone());
        }
    }

    pub(super) fn schedule_failures(&mut self) {
        if let Some(at) = self.failures.as_ref().and_then(|failures| failures.source.next_at()) {
            self.context.queue.push(at.max(self.now()), ScheduledEvent::NodeFailures);
        }
    }

    pub(super) fn fail_and_repair_nodes(&mut self) {
        let now = self.now();
        while let Some(event) = self.failures.as_mut().and_then(|failures| failures.source.pop(now)) {
            match event {
                // A run that starts from an initial state skips the outages that were over by then.
                NodeEvent::Failed { until, .. } if until < now => {}
                NodeEvent::Failed { node, cause, until } => {
                    self.fail_node(node, NodeFailure { cause, since: now, until });
                }
                NodeEvent::Repaired { node } if self.node_failure(node).is_some() => {
                    self.end_failure(node);
                    // If its power feed is out, it boots with the feed.
                    self.boot_if_able(Endpoint::Node(node));
                }
                _ => {}
            }
        }
        self.schedule_failures();
    }

    fn fail_node(&mut self, node: NodeId, failure: NodeFailure) {
        let Some(failures) = &mut self.failures else { return };
        failures.down.insert(node, failure);
        self.context.goodput.node_failures += 1;
        self.resume_heartbeats(node);
        for (part, _) in self.agents.get(node.index()).into_iter().flat_map(Agent::limits) {
            self.context.progress.blame(part, failure.cause);
        }
        self.crash_if_up(Endpoint::Node(node));
        self.context.emit(Event::NodeFailed { node, cause: failure.cause });
        self.update_spares(node, false);
    }

    /// Ends a node's failure, if it has one. Restarting the node manually ends it early.
    pub(super) fn end_failure(&mut self, node: NodeId) {
        let Some(failures) = &mut self.failures else { return };
        if failures.down.remove(&node).is_none() {
            return;
        }
        self.context.emit(Event::NodeRepaired(node));
        let feed = self.context.net.hosts().feed(Endpoint::Node(node));
        self.update_spares(node, feed.is_none_or(|feed| !self.context.dark_feeds.contains(&feed)));
    }

    /// Gives the nodes that a command has killed, broken or repaired the same spares as a random failure would.
    pub(super) fn update_all_spares(&mut self) {
        if self.reliability().is_some_and(|settings| settings.spares > 0) {
            for index in 0..self.agents.len() {
                self.update_spares(NodeId(index as u32), self.agents[index].is_up());
            }
        }
    }

    /// Replaces a node that is down or has lost a GPU. After its repair, the node becomes a spare unless it is still needed.
    fn update_spares(&mut self, node: NodeId, is_up: bool) {
        let (Some(agent), Some(failures)) = (self.agents.get(node.index()), &mut self.failures) else {
            return;
        };
        let (pool, is_healthy) = (&mut failures.pool, is_up && agent.gpus().all().is_empty());
        if !is_healthy && !pool.has_failed(node) {
            if let Some(spare) = pool.fail(node) {
                self.put_into_service(spare);
            }
        } else if is_healthy && pool.has_failed(node) {
            // A node that lost only some of its GPUs may be running jobs on the others.
            if !pool.repair(node) && agent.running().next().is_some() {
                pool.activate(node);
            }
            if !pool.is_standby(node) {
                self.put_into_service(node);
            } else if failures.set_aside.insert(node) {
                self.login.ask(Op::Drain { node, reason: spare_reason(self.context.now) }, &mut self.context);
            }
        }
    }

    /// Activates any extra spares that the pending jobs need after this replica's scheduling pass.
    pub(super) fn activate_spares(&mut self, leader: ReplicaId) {
        let Some(failures) = self.failures.as_deref_mut().filter(|own| own.settings.spares > 0) else {
            return;
        };
        let Some(controller) = self.replicas.get(leader.index()).and_then(Replica::controller) else {
            return;
        };
        let Some(cluster) = controller.cluster() else { return };
        // The leader's view lags behind the spares that were just resumed, so it only decides for a node that is cut off.
        let is_in_service = |node: NodeId| {
            let agent = &self.agents[node.index()];
            let is_silent = agent.is_fenced() || self.context.paused.contains_key(&Endpoint::Node(node));
            let is_cut_off = is_silent && cluster.node(node).is_some_and(|state| !state.available);
            let reason = self.context.recorder.cluster_state().node_reason(node);
            let is_drained = reason.is_some_and(|reason| *reason != spare_reason(reason.since));
            agent.is_up() && !is_cut_off && !is_drained && !failures.set_aside.contains(&node)
        };
        let needed = controller.scheduler().activate_spares(
            cluster,
            &mut cluster.pending(),
            &mut failures.pool,
            &is_in_service,
        );
        needed.into_iter().for_each(|spare| self.put_into_service(spare));
    }

    fn put_into_service(&mut self, node: NodeId) {
        if self.failures.as_mut().is_some_and(|failures| failures.set_aside.remove(&node)) {
            self.login.ask(Op::Order { order: Order::Resume(node), at: self.context.now }, &mut self.context);
        }
    }
}
