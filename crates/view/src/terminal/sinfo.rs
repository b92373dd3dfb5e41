//! `sinfo`: nodes by state.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use switchyard_model::{Node, NodeId, Resources};
use switchyard_sim::{NodeRecord, NodeState, World};

use super::PARTITION;
use super::arguments::{Arguments, Complaint};
use super::hostlist::hostlist;

/// A node's state: its place in `sinfo`'s order, and its words.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct StateWord {
    place: u8,
    pub(super) short: &'static str,
    pub(super) long: &'static str,
}

/// What a node has that the controller doesn't know to be broken.
pub(super) fn sound(world: &World, node: &Node) -> Resources {
    let broken = world.cluster_state().gpu_faults(node.id).all().len();
    Resources { gpus: node.capacity.gpus.saturating_sub(broken), ..node.capacity }
}

/// What Slurm calls the state of a node. A star means that it doesn't answer.
pub(super) fn state(world: &World, node: &Node, record: &NodeRecord) -> StateWord {
    let capacity = sound(world, node);
    let word = |place, short, long| StateWord { place, short, long };
    let used = record.used();
    let full = used.cpus == capacity.cpus || capacity.gpus > 0 && used.gpus == capacity.gpus;
    let load = if record.is_idle() { 0 } else { 1 + u8::from(full) };
    match (record.state, record.drained, load) {
        (NodeState::Down, true, _) => word(6, "down*", "DOWN*+DRAIN"),
        (NodeState::Down, false, _) => word(6, "down*", "DOWN*"),
        (NodeState::Joining, ..) => word(7, "unk*", "UNKNOWN*"),
        (NodeState::Suspect, _, 0) => word(5, "idle*", "IDLE*"),
        (NodeState::Suspect, _, 1) => word(2, "mix*", "MIXED*"),
        (NodeState::Suspect, ..) => word(3, "alloc*", "ALLOCATED*"),
        (NodeState::Up, true, 0) => word(1, "drain", "IDLE+DRAIN"),
        (NodeState::Up, true, 1) => word(0, "drng", "MIXED+DRAIN"),
        (NodeState::Up, true, _) => word(0, "drng", "ALLOCATED+DRAIN"),
        (NodeState::Up, false, 0) => word(4, "idle", "IDLE"),
        (NodeState::Up, false, 1) => word(2, "mix", "MIXED"),
        (NodeState::Up, false, _) => word(3, "alloc", "ALLOCATED"),
    }
}

pub(super) fn sinfo(world: &World, arguments: &Arguments<'_>) -> Result<String, Complaint> {
    let ([], [by_node]) = arguments.parse([], ["-N"])?;
    let states = world.fleet().nodes().iter().filter_map(|node| {
        let record = world.cluster_state().node(node.id)?;
        Some((node, state(world, node, record)))
    });
    let partition = format!("{PARTITION}*");
    let mut out = String::new();
    // Writing to a string never fails.
    if by_node {
        let width = world.fleet().nodes().iter().map(|node| node.name.len()).max().unwrap_or(0).max(8);
        let _ = writeln!(out, "{:width$} {:>6} {:>9} STATE", "NODELIST", "NODES", "PARTITION");
        for (node, state) in states {
            let _ = writeln!(out, "{:width$} {:>6} {partition:>9} {}", node.name, 1, state.short);
        }
        return Ok(out);
    }
    let mut groups: BTreeMap<(u8, &str), Vec<NodeId>> = BTreeMap::new();
    for (node, state) in states {
        groups.entry((state.place, state.short)).or_default().push(node.id);
    }
    let _ = writeln!(out, "PARTITION AVAIL  TIMELIMIT  NODES  STATE NODELIST");
    for ((_, state), nodes) in groups {
        let (count, list) = (nodes.len(), hostlist(world.fleet(), nodes));
        let _ = writeln!(out, "{partition:<9} {:>5} {:>10} {count:>6} {state:>6} {list}", "up", "infinite");
    }
    Ok(out)
}
