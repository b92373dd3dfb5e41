//! The replicas with their logs, and the leases that they count down.

use glam::Vec3;
use switchyard_actions::quorum::{Quorum, electable, reaches};
use switchyard_model::NodeId;
use switchyard_raft::Role as RaftRole;
use switchyard_sim::{Agent, Endpoint, NodeState, Replica as SimReplica, World};

use crate::layout::pose::Pose;
use crate::log_conflict::LogConflict;
use crate::scene_state::{LOG_CELLS, Lease, LogEntry, Replica, Role};
use crate::staging::Staging;

fn last_index(replica: &SimReplica) -> u64 {
    replica.raft().map_or(replica.disk().durable_index(), |raft| raft.log().last_index())
}

/// The log index of the first visible cell. The cells follow the end of the longest log, but may hold still around an entry that
/// the replicas disagree on.
pub(super) fn first_index(world: &World, staging: Staging) -> u64 {
    let conflict = || LogConflict::stranded(world).or_else(|| LogConflict::just_replaced(world));
    let last = match staging.holds_conflict.then(conflict).flatten() {
        Some(conflict) => conflict.index + 1,
        None => world.replicas().iter().map(last_index).max().unwrap_or(0),
    };
    last.saturating_sub(LOG_CELLS as u64) + 1
}

/// The replicas as the scene shows them. The layout fills in their poses afterward.
pub(super) fn replicas(
    world: &World,
    staging: Staging,
    first_index: u64,
    apart: &impl Fn(Endpoint) -> bool,
) -> Vec<Replica> {
    let (quorum, replaced) = (Quorum::of(world), LogConflict::just_replaced(world));
    let stranded = LogConflict::stranded(world);
    // Once a replica asks for real votes, a flag on those that only asked before would look like a tie.
    let has_candidate =
        world.voters().filter_map(SimReplica::raft).any(|raft| raft.status().role == RaftRole::Candidate);
    let replica = |replica: &SimReplica| {
        let (id, status) = (replica.id(), replica.raft().map(switchyard_raft::RawNode::status));
        let entry = |index| {
            let (term, committed) = match replica.raft().zip(status.as_ref()) {
                Some((raft, status)) => (raft.log().term_at(index)?, index <= status.commit),
                None => on_disk(world, replica, index)?,
            };
            let is_replacement =
                replaced.as_ref().is_some_and(|old| old.index == index && old.holders.contains(&id));
            Some(LogEntry { term, committed, is_replacement })
        };
        let mut shown = Replica {
            id,
            role: if replica.is_spare() { Role::Spare } else { Role::Down },
            term: replica.disk().entries().last().map_or(0, |entry| entry.term),
            log: std::array::from_fn(|cell| entry(first_index + cell as u64)),
            last_index: last_index(replica),
            pose: Pose::upright(Vec3::ZERO),
            timer: 0.0,
            paused: replica.is_up() && world.is_paused(Endpoint::Replica(id)),
            apart: apart(Endpoint::Replica(id)),
            is_in_minority: apart(Endpoint::Replica(id))
                || stranded.iter().chain(&replaced).any(|conflict| conflict.holders.contains(&id)),
        };
        if let Some(status) = status {
            shown.term = status.term;
            shown.timer = 1.0 - status.election_elapsed as f32 / status.election_timeout.max(1) as f32;
            shown.role = match status.role {
                RaftRole::Follower if status.membership.learners.contains(&status.id) => Role::Learner,
                RaftRole::PreCandidate if staging.shows_pre_votes && !has_candidate => Role::Candidate,
                RaftRole::Follower | RaftRole::PreCandidate => Role::Follower,
                RaftRole::Candidate => Role::Candidate,
                RaftRole::Leader if quorum == Quorum::Led(id) => Role::Leader,
                RaftRole::Leader => Role::StaleLeader,
            };
        }
        shown
    };
    world.replicas().iter().filter(|_| !staging.hides_replicas).map(replica).collect()
}

/// The term of an entry on a dead replica's disk, and whether that entry is committed.
fn on_disk(world: &World, replica: &SimReplica, index: u64) -> Option<(u64, bool)> {
    let term = replica
        .disk()
        .entries()
        .iter()
        .rev()
        .take_while(|entry| entry.index >= index)
        .find(|entry| entry.index == index)?
        .term;
    let mut terms = world
        .replicas()
        .iter()
        .filter(|other| other.applied() >= index)
        .filter_map(|other| other.raft()?.log().term_at(index));
    Some((term, index <= world.highest_applied() && terms.all(|other| other == term)))
}

/// The leases that are running out. A node that is cut off counts its own lease down. For a dead one, the leader does.
pub(super) fn leases(world: &World) -> Vec<Lease> {
    let (deciders, whole) = (electable(world), world.timing().lease().as_secs_f64());
    let is_connected = !deciders.is_empty() && !world.network().is_cut_anywhere();
    let lease = |(node, agent): (NodeId, &Agent)| {
        let until = match agent.is_up() {
            true if is_connected || reaches(world, Endpoint::Node(node), &deciders) => return None,
            true => world.lease_until(node)?,
            false if world.node_state(node) == Some(NodeState::Down) => return None,
            false => world.leader()?.0.controller()?.lease_bound(node)?,
        };
        let left = until.since(world.now()).as_secs_f64();
        (left > 0.0).then(|| Lease { node, secs: left.ceil() as u32, share: (left / whole).min(1.0) as f32 })
    };
    (0..).map(NodeId).zip(world.agents()).filter_map(lease).collect()
}
