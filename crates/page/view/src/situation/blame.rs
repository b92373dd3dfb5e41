//! Which of the visitor's actions interrupted a job, when several faults overlap.

use std::collections::BTreeSet;

use switchyard_model::{CollectTree, NodeId, SimDuration, SimTime};
use switchyard_sim::{Command, Endpoint, Interruption, Intervention, World};

use super::{ControlPlane, majority};

/// The control plane learns of a lost job within this time after a repair or an abort.
const REPORTED_WITHIN: SimDuration = SimDuration::from_secs(60);

/// A period in which an action keeps jobs from running on some nodes.
#[derive(Clone, Debug)]
pub(crate) struct Disruption {
    /// The index of the action's command, and its time.
    pub action: usize,
    pub at: SimTime,
    /// Without a leader, it affects all nodes, and this is `None`.
    pub nodes: Option<BTreeSet<NodeId>>,
    /// When jobs begin to stop. A node that is only cut off keeps running until its lease ends.
    stops_jobs_at: SimTime,
    pub ended: Option<SimTime>,
}

impl Disruption {
    pub(super) fn all(world: &World, control: &ControlPlane, actions: &[Intervention]) -> Vec<Self> {
        // A lease was last renewed up to one heartbeat before the fault.
        let lease = SimDuration::from_micros(world.timing().lease_micros / 10 * 9);
        let mut all: Vec<Disruption> = Vec::new();
        for (action, one @ &Intervention { at, ref command }) in actions.iter().enumerate() {
            for open in all.iter_mut().filter(|open| open.ended.is_none() && open.nodes.is_some()) {
                open.ended = repairs(command, &actions[open.action].command).then_some(at);
            }
            let on_nodes = match command {
                Command::CrashNode(node) => Some(([*node].into(), at, None)),
                Command::Partition(side) | Command::Mute(side) => {
                    Some((cut_off(world, side), at + lease, None))
                }
                // A broken part aborts its jobs at once, or never.
                Command::Inject(fault) => (world.fabric().zip(fault.part()))
                    .map(|(fabric, part)| (fabric.nodes_of(part).into_iter().collect_tree(), at, Some(at))),
                _ => None,
            };
            if let Some((nodes, stops_jobs_at, ended)) = on_nodes.filter(|(nodes, ..)| !nodes.is_empty()) {
                all.push(Disruption { action, at, nodes: Some(nodes), stops_jobs_at, ended });
            }
            if let Some(outage) = control.outage_after(world, one) {
                all.push(Disruption {
                    action,
                    at,
                    nodes: None,
                    stops_jobs_at: at + lease,
                    ended: outage.until,
                });
            }
        }
        all
    }

    /// The disruption that stopped the job first. One that had already ended comes after all that hadn't.
    pub(super) fn behind<'a>(
        all: &'a [Self],
        interruption: &Interruption<'_>,
        now: SimTime,
    ) -> Option<&'a Self> {
        let at = interruption.ended.unwrap_or(now);
        let suspects = all.iter().filter(|one| {
            one.stops_jobs_at <= at.min(one.ended.unwrap_or(at))
                && one.ended.is_none_or(|ended| interruption.ended.is_none() || at <= ended + REPORTED_WITHIN)
                && interruption.placement.nodes().any(|node| one.affects(node))
        });
        suspects.min_by_key(|one| match one.ended.filter(|ended| *ended < at) {
            Some(ended) => (Some(at.since(ended)), one.stops_jobs_at),
            None => (None, one.stops_jobs_at),
        })
    }

    fn affects(&self, node: NodeId) -> bool {
        self.nodes.as_ref().is_none_or(|nodes| nodes.contains(&node))
    }
}

fn repairs(command: &Command, fault: &Command) -> bool {
    match (command, fault) {
        (Command::RestartNode(repaired), Command::CrashNode(killed)) => repaired == killed,
        (Command::Heal, Command::Partition(_) | Command::Mute(_)) => true,
        (Command::HealSide(healed), Command::Partition(side) | Command::Mute(side)) => healed == side,
        _ => false,
    }
}

/// The nodes that a partition separates from the majority of the replicas.
pub(crate) fn cut_off(world: &World, side: &BTreeSet<Endpoint>) -> BTreeSet<NodeId> {
    let voters = world.voters().filter(|replica| side.contains(&Endpoint::Replica(replica.id())));
    let has_majority = voters.count() >= majority(world).0;
    let nodes = world.fleet().nodes().iter().map(|node| node.id);
    nodes.filter(|node| side.contains(&Endpoint::Node(*node)) != has_majority).collect_tree()
}
