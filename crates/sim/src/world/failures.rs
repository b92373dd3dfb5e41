//! Random and recorded node failures, their repairs, and the hot spares that take over.
//!
//! A failed node loses power, as after `crash_node`, so the control plane learns of it only from its silence. Hot spares are
//! drained nodes, which the login host resumes and drains through the log as an operator would.

use std::collections::BTreeSet;
use std::sync::Arc;

use imbl::OrdMap;
use switchyard_fabric::Fabric;
use switchyard_model::{
    CollectTree, FailureCause, FailureSource, NodeEvent, NodeId, Reliability, SimTime, SparePool,
};
use switchyard_scheduler::metrics::Goodput;

use super::World;
use crate::agent::Agent;
use crate::cluster_state::{NodeReason, Op, Order};
use crate::context::ScheduledEvent;
use crate::endpoint::Endpoint;
use crate::event::Event;

const SPARE_REASON: &str = "hot spare";

/// The failure that keeps a node down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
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
                    drop(self.boot(Endpoint::Node(node)));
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
        let spare = failures.pool.fail(node);
        self.resume_heartbeats(node);
        for (part, _) in self.agents.get(node.index()).into_iter().flat_map(Agent::limits) {
            self.context.progress.blame(part, failure.cause);
        }
        // It may have been killed already.
        drop(self.crash(Endpoint::Node(node)));
        self.context.tell(Event::NodeFailed { node, cause: failure.cause });
        if let Some(spare) = spare {
            self.put_into_service(spare);
        }
    }

    /// Ends a node's failure, if it has one. Restarting the node manually ends it early.
    pub(super) fn end_failure(&mut self, node: NodeId) {
        let Some(failures) = &mut self.failures else { return };
        if failures.down.remove(&node).is_none() {
            return;
        }
        self.context.tell(Event::NodeRepaired(node));
        if failures.pool.repair(node) {
            self.put_into_service(node);
        } else if failures.set_aside.insert(node) {
            self.login.ask(Op::Drain { node, reason: spare_reason(self.context.now) }, &mut self.context);
        }
    }

    fn put_into_service(&mut self, node: NodeId) {
        if self.failures.as_mut().is_some_and(|failures| failures.set_aside.remove(&node)) {
            self.login.ask(Op::Order { order: Order::Resume(node), at: self.context.now }, &mut self.context);
        }
    }
}
