//! Picks a few of the messages that the network has carried since the previous scene, to be shown as pulses on the wires.

use switchyard_actions::wires::racks_per_tap;
use switchyard_model::NodeId;
use switchyard_sim::{Endpoint, World};

use crate::scene_state::{Kind, Message, Tint};

/// The world's counters as of the previous scene.
#[derive(Clone, Debug, Default)]
pub(super) struct Sampler {
    nodes: Vec<u64>,
    replicas: Vec<u64>,
    last_index: u64,
    submitted: u64,
    /// Makes the hosts take turns.
    turn: usize,
}

/// The first of `counts` that has grown, beginning at `start` and wrapping around.
fn grown(counts: &[u64], before: &[u64], start: usize) -> Option<usize> {
    let count = before.len().min(counts.len());
    (start..start + count).map(|place| place % count).find(|place| counts[*place] > before[*place])
}

impl Sampler {
    /// At most one submission, one heartbeat of a node, and one message from the leader to a follower.
    pub(super) fn sample(&mut self, world: &World) -> Vec<Message> {
        let leader = world.leader().map(|(leader, _)| leader);
        let last_index = leader.and_then(|leader| Some(leader.raft()?.log().last_index())).unwrap_or(0);
        let now = Sampler {
            nodes: world.traffic().to_vec(),
            replicas: world.replica_traffic().to_vec(),
            last_index,
            submitted: world.submitted().into(),
            turn: self.turn,
        };
        let before = std::mem::replace(self, now);
        let Some(leader) = leader.filter(|_| !before.nodes.is_empty()) else { return Vec::new() };
        let (racks, host) = (world.fleet().racks(), Endpoint::Replica(leader.id()));
        let nodes_per_tap = racks.first().map_or(1, |rack| rack.nodes.len()) * racks_per_tap(racks.len());
        let node = grown(&self.nodes, &before.nodes, self.turn * nodes_per_tap)
            .map(|node| Endpoint::Node(NodeId(node as u32)));
        let follower =
            grown(&self.replicas, &before.replicas, self.turn).and_then(|index| world.replicas().get(index));
        let to_follower = if last_index > before.last_index { Kind::Append(1) } else { Kind::Heartbeat };
        let sent = [
            (self.submitted > before.submitted).then_some((Kind::Start, Endpoint::Login, host)),
            node.map(|node| (Kind::Heartbeat, node, host)),
            follower
                .filter(|follower| follower.is_up())
                .map(|follower| (to_follower, host, Endpoint::Replica(follower.id()))),
        ];
        self.turn = (self.turn + usize::from(sent.iter().any(Option::is_some))) % 1_000;
        let arrived = sent
            .into_iter()
            .flatten()
            .filter(|(_, from, to)| from != to && !world.network().is_cut(*from, *to));
        arrived
            .map(|(kind, from, to)| Message {
                kind,
                tint: Tint::Plain,
                from,
                to,
                progress: 0.0,
                is_blocked: false,
            })
            .collect()
    }
}
