//! Which of the visitor's actions interrupted a job, when several faults overlap.

use std::collections::BTreeSet;
use std::ops::Range;

use switchyard_model::{CollectTree, NodeId, Placement, SimDuration, SimTime};
use switchyard_sim::faults::Silence;
use switchyard_sim::{Command, Endpoint, Intervention, World};

use super::{ABORT_REPORTED, ControlPlane, majority};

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
    /// Whether no job on its nodes survives it. A broken part aborts some jobs at once, and never the others.
    stops_all: bool,
    pub ended: Option<SimTime>,
}

impl Disruption {
    pub(super) fn all(world: &World, control: &ControlPlane, actions: &[Intervention]) -> Vec<Self> {
        // A lease was last renewed up to one heartbeat before the fault, and a fast clock ends it early.
        let timing = world.timing();
        let lease =
            SimDuration::from_micros((timing.lease_micros / 10 * 9).saturating_sub(timing.report_micros));
        let mut all: Vec<Disruption> = Vec::new();
        for (action, one @ &Intervention { at, ref command }) in actions.iter().enumerate() {
            for open in all.iter_mut().filter(|open| open.ended.is_none() && open.nodes.is_some()) {
                open.ended = command.repairs(&actions[open.action].command).then_some(at);
            }
            let silenced = || command.silenced(world).iter().filter_map(|host| host.node()).collect_tree();
            let on_nodes = match (command.silence(), command) {
                (_, Command::Partition(side) | Command::Mute(side)) => {
                    Some((cut_off(world, side), at + lease, None))
                }
                (Some(Silence::Killed), _) => Some((silenced(), at, None)),
                (Some(Silence::CutOff), _) => Some((silenced(), at + lease, None)),
                (None, Command::Inject(fault)) => (world.fabric().zip(fault.part()))
                    .map(|(fabric, part)| (fabric.nodes_of(part).into_iter().collect_tree(), at, Some(at))),
                _ => None,
            };
            if let Some((nodes, stops_jobs_at, ended)) = on_nodes.filter(|(nodes, ..)| !nodes.is_empty()) {
                all.push(Disruption {
                    action,
                    at,
                    nodes: Some(nodes),
                    stops_jobs_at,
                    stops_all: ended.is_none(),
                    ended,
                });
            }
            if let Some(outage) = control.outage_after(world, one) {
                all.push(Disruption {
                    action,
                    at,
                    nodes: None,
                    stops_jobs_at: at + lease,
                    stops_all: true,
                    ended: outage.until,
                });
            }
        }
        all
    }

    /// The disruption that first stopped a job on these nodes, whose work was lost during `period`.
    pub(super) fn behind<'a>(
        all: &'a [Self],
        placement: &Placement,
        period: &Range<SimTime>,
    ) -> Option<&'a Self> {
        let suspects = all.iter().filter(|one| {
            let until = one.ended.unwrap_or(period.end);
            one.stops_jobs_at <= until.min(period.end)
                && period.start <= until
                && (one.stops_all || period.end <= until + ABORT_REPORTED)
                && placement.nodes().any(|node| one.affects(node))
        });
        suspects.min_by_key(|one| one.stops_jobs_at)
    }

    fn affects(&self, node: NodeId) -> bool {
        self.nodes.as_ref().is_none_or(|nodes| nodes.contains(&node))
    }
}

/// The nodes that a partition separates from the majority of the replicas.
pub(crate) fn cut_off(world: &World, side: &BTreeSet<Endpoint>) -> BTreeSet<NodeId> {
    let voters = world.voters().filter(|replica| side.contains(&Endpoint::Replica(replica.id())));
    let has_majority = voters.count() >= majority(world).0;
    let nodes = world.fleet().nodes().iter().map(|node| node.id);
    nodes.filter(|node| side.contains(&Endpoint::Node(*node)) != has_majority).collect_tree()
}
