//! Captions about nodes and services that fail: silence, leases, jobs that start again or run twice.

use std::collections::BTreeMap;

use switchyard_model::{JobId, NodeId, ReplicaId};
use switchyard_sim::{Agent, Endpoint, Evidence, Invariant, NodeState, Sabotage, World};

use super::caption::{Caption, Lifetime, Topic};
use super::election::reaches;
use crate::events::{lease_rules_were_kept, lost_because};
use crate::mark::Mark;
use crate::scene_state::Thing;
use crate::words::{counted, moment, node_name, node_names, rack_name, span};

/// Some nodes as the subject of a sentence, with the words that agree with it.
struct Subject {
    name: String,
    thing: Thing,
    is: &'static str,
    it: &'static str,
    its: &'static str,
}

impl Subject {
    fn of(world: &World, nodes: &[NodeId]) -> Option<Self> {
        let (fleet, thing) = (world.fleet(), Thing::Node(*nodes.last()?));
        let (name, is_one) = match fleet.racks().iter().find(|rack| nodes.len() > 1 && *rack.nodes == *nodes)
        {
            Some(rack) => (format!("Rack {}", rack_name(rack.id)), true),
            None if nodes.len() > 3 => (counted(nodes.len() as u64, "node"), false),
            None => (node_names(fleet, nodes), nodes.len() == 1),
        };
        let (is, it, its) = if is_one { ("is", "it", "its") } else { ("are", "they", "their") };
        Some(Subject { name, thing, is, it, its })
    }
}

fn agents(world: &World) -> impl Iterator<Item = (NodeId, &Agent)> {
    world.fleet().nodes().iter().map(|node| node.id).zip(world.agents())
}

fn is_broken(world: &World, rule: Sabotage) -> bool {
    world.broken_rules().any(|broken| broken == rule)
}

/// Nodes without power; the ones whose death is not known yet, if there are such.
pub(super) fn dead_nodes(world: &World) -> Option<Caption> {
    let dead = agents(world).filter(|(_, agent)| !agent.is_up()).map(|(node, _)| node);
    let (known, unknown): (Vec<_>, Vec<_>) =
        dead.partition(|node| world.node_state(*node) == Some(NodeState::Down));
    let Subject { name, thing, is, it, its } =
        Subject::of(world, if unknown.is_empty() { &known } else { &unknown })?;
    let (title, body) = if unknown.is_empty() {
        (format!("{name} {is} down."), format!("No job starts there until {it} {is} switched on."))
    } else if is_broken(world, Sabotage::RequeueWaitsForTheLease) {
        (format!("{name} lost power."), "A leader only notices silence.".to_owned())
    } else {
        let lease = span(world.timing().lease());
        let body =
            format!("A leader only notices silence. It waits {lease} before {its} jobs may start elsewhere.");
        (format!("{name} lost power."), body)
    };
    Some(Caption::new(Topic::DeadNodes, thing, &title, &body).marked(Mark::Cross))
}

/// Nodes that have power and can't renew their leases with any of `deciders`.
pub(super) fn cut_off_nodes(world: &World, deciders: &[ReplicaId]) -> Option<Caption> {
    let apart = agents(world)
        .filter(|(node, agent)| agent.is_up() && !reaches(world, Endpoint::Node(*node), deciders));
    let (nodes, agents): (Vec<NodeId>, Vec<&Agent>) = apart.unzip();
    let Subject { name, thing, is, it, its } = Subject::of(world, &nodes)?;
    let busy = || agents.iter().filter(|agent| agent.running().next().is_some());
    let (state, doubt) =
        if deciders.is_empty() { ("without a leader", "") } else { ("cut off", "Silent is not dead. ") };
    let lease = span(world.timing().lease());
    let (mark, title, body) = if busy().next().is_some() {
        let end = busy().filter_map(|agent| agent.lease_until()).max();
        let body = match end.filter(|_| !is_broken(world, Sabotage::AgentsFenceThemselves)) {
            Some(end) if end >= world.now() => {
                let end = moment(end, world.now());
                format!("{doubt}After {lease} without an answer {it} must stop them: by {end}.")
            }
            Some(_) => format!("After {lease} without an answer {it} must stop them."),
            None => "The rule that would stop them is switched off.".to_owned(),
        };
        (Mark::Cut, format!("{name} {is} {state}, but {its} jobs run on."), body)
    } else if agents.iter().any(|agent| agent.is_fenced()) {
        let body = format!("So {it} stopped {its} own jobs, and can't run any until a leader answers.");
        (Mark::Fence, format!("{name} got no answer for {lease}."), body)
    } else {
        (Mark::Cut, format!("{name} {is} {state}."), "No job can start there.".to_owned())
    };
    Some(Caption::new(Topic::CutOffNodes, thing, &title, &body).marked(mark))
}

/// `job` goes back to the queue because of what is known of `node`.
pub(super) fn requeued(world: &World, job: JobId, node: NodeId, evidence: Evidence) -> Caption {
    let name = node_name(world.fleet(), node);
    let (title, body) = match evidence {
        Evidence::LeaseEnded { at } if lease_rules_were_kept(world) => {
            let at = moment(at, world.now());
            let body = "Any sooner, and it might have run twice.";
            (
                format!("{name} must have stopped by {at}, so job {job} can safely start again."),
                body.to_owned(),
            )
        }
        Evidence::LeaseEnded { .. } => {
            let body = "It can't know whether the job still runs there.";
            (format!("The leader gave up on {name} and lets job {job} start again."), body.to_owned())
        }
        _ => (format!("Job {job} has to start again:"), format!("{}.", lost_because(world, &name, evidence))),
    };
    Caption::new(Topic::Requeue, Thing::Node(node), &title, &body).marked(Mark::Requeued)
}

/// A job of which two attempts run now.
pub(super) fn runs_twice(world: &World) -> Option<Caption> {
    world.violations().iter().find(|violation| violation.invariant == Invariant::RunsOnce)?;
    let mut seen = BTreeMap::new();
    let mut parts = agents(world).flat_map(|(node, agent)| agent.running().map(move |part| (node, part)));
    let (job, old, new) = parts.find_map(|(node, part)| {
        let this = (part.attempt, node);
        let other = *seen.entry(part.job).or_insert(this);
        (other.0 != this.0).then(|| (part.job, this.min(other).1, this.max(other).1))
    })?;
    let name = |node| node_name(world.fleet(), node);
    let body = format!("It never stopped on {}, and started again on {}.", name(old), name(new));
    let caption = Caption::new(Topic::RunsTwice, Thing::Node(new), &format!("Job {job} runs twice."), &body);
    Some(caption.marked(Mark::Broken).with_lifetime(Lifetime::Lasting))
}

pub(super) fn accounting(world: &World) -> Option<Caption> {
    let title = match world.accounting() {
        accounting if accounting.is_down() => "The accounting is off.",
        accounting if accounting.is_frozen() => "The accounting database hangs.",
        _ => return None,
    };
    let body = format!(
        "Jobs don't need it, only reports do. Records that wait for it: {}.",
        world.accounting_queue()
    );
    Some(Caption::new(Topic::Accounting, Thing::Accounting, title, &body).marked(Mark::Cross))
}

/// The newest of them.
pub(super) fn silent(world: &World) -> Option<Caption> {
    let fault = crate::faults::shown(world).next_back()?;
    let title = crate::words::capitalised(&crate::faults::described(world.fleet(), fault)) + ".";
    Some(
        Caption::new(Topic::SilentFault, crate::faults::thing_of(fault), &title, fault.kind.about())
            .marked(Mark::Cross),
    )
}

pub(super) fn storage(world: &World) -> Option<Caption> {
    let body = "New jobs are refused: their scripts can't be saved. Accepted jobs are not affected.";
    let caption = || Caption::new(Topic::Storage, Thing::Storage, "The storage is read-only.", body);
    world.storage_is_read_only().then(|| caption().marked(Mark::Cross))
}
