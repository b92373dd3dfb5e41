//! Short explanations of each kind of object in the scene, and a keyboard tour of them.

use std::mem::{Discriminant, discriminant};

use glam::Vec3;
use switchyard_actions::thing::Thing;
use switchyard_actions::wires::{Tap, Wire};

use switchyard_fabric::Part;

use super::caption::{Anchor, Caption};
use crate::layout::details::{Detail, outlines};
use crate::scene_state::{Health, Kind, SceneState};

/// The name and description of an object's kind.
pub const fn about_thing(thing: Thing) -> (&'static str, &'static str) {
    match thing {
        Thing::Job(_) => (
            "Job",
            "In the queue, a job has one column for each GPU. Taller columns mean a longer time limit.",
        ),
        Thing::Slot(..) => (
            "GPU",
            "A working GPU is lit in its job's color, and an idle one is a gray outline. Nodes without GPUs show their CPUs.",
        ),
        Thing::Node(_) => {
            ("Node", "A node is a server that runs jobs. It sends the leader a heartbeat every few seconds.")
        }
        Thing::Rack(_) => ("Rack", "The nodes in a rack share a network switch and a power feed."),
        Thing::Leaf(_) => (
            "Top-of-rack switch",
            "This switch connects one rack to the control plane. More lights mean more messages.",
        ),
        Thing::Spine(_) => {
            ("Management network", "These switches connect the racks to each other and to the control plane.")
        }
        Thing::Part(Part::NvSwitch(..)) => (
            "NVSwitch",
            "NVSwitches let every GPU exchange data with all the others at once, many times faster than PCIe or the network.",
        ),
        Thing::Part(Part::NvLink(..)) => {
            ("NVLink", "NVLinks are the fast connections between a GPU and the NVSwitches.")
        }
        Thing::Part(Part::Nic(..)) => {
            ("NIC", "A network interface card (NIC) connects a GPU to the GPUs in other nodes.")
        }
        Thing::Part(Part::Leaf(_)) => (
            "Leaf switch",
            "A leaf switch connects the same-numbered NIC on many nodes, so it belongs to a rail rather than a rack.",
        ),
        Thing::Part(Part::Spine(_)) => {
            ("Spine switch", "Spines carry the traffic that goes from one leaf to another.")
        }
        Thing::Part(_) => ("Part", "This is a part of the cluster's hardware."),
        Thing::Mig(..) => (
            "MIG instance",
            "Multi-Instance GPU (MIG) splits one GPU into isolated parts, which the scheduler hands out like small GPUs.",
        ),
        Thing::Replica(_) => (
            "Raft replica",
            "This server keeps a copy of the log of decisions. The cells on its front are the latest entries.",
        ),
        Thing::Signal => (
            "Scheduler",
            "The light is at the bottom while jobs are pending, at the top when the queue is empty, and off without a leader.",
        ),
        Thing::Wire(Wire::Drop(Tap::Login)) => (
            "Login host",
            "Users submit their jobs here. While it can't reach a leader, the jobs pile up beside it.",
        ),
        Thing::Wire(_) => (
            "Network wire",
            "Heartbeats, log entries and submissions travel over these wires. Click one to cut or repair it.",
        ),
        Thing::Storage => (
            "Storage",
            "Storage holds every job's script. A new job is accepted only if its script can be saved.",
        ),
        Thing::Accounting => (
            "Accounting",
            "This database records who ran what and when. Reports depend on it, but jobs run without it.",
        ),
    }
}

/// The name and description of a scene detail.
pub const fn about_detail(detail: Detail) -> (&'static str, &'static str) {
    match detail {
        Detail::Crown => (
            "Leader",
            "The crown marks the leader, which schedules jobs. It is hollow if that leader can't reach a majority.",
        ),
        Detail::Flag => (
            "Candidate",
            "The flag marks a replica that is requesting votes. It becomes the leader if it wins a majority.",
        ),
        Detail::Timer => (
            "Election timer",
            "Each message from the leader resets this timer. If it runs out, the replica starts an election.",
        ),
        Detail::Log => (
            "Raft log",
            "A solid entry is committed, an outlined one isn't yet, and a dark one is missing. The shade changes with each term.",
        ),
        Detail::Message(kind) => ("Message", about_message(kind)),
        Detail::Reservation => (
            "Reservation",
            "These nodes are reserved for the first job in the queue, and outlined in its color. Another job can use them if it will finish before the reservation begins.",
        ),
        Detail::NodeMark(health) => about_health(health),
        Detail::Wall => (
            "Network partition",
            "No message crosses this wall. Sparks are lost messages, and arrows show a direction that still works.",
        ),
        Detail::Cable => (
            "Network cable",
            "This cable links a rack to the control plane. It glows with traffic and turns red when it is cut.",
        ),
        Detail::Feed => {
            ("Power feed", "This busway powers the racks behind it. If it fails, they all go down together.")
        }
        Detail::Pipe => (
            "Service connection",
            "This pipe links the control plane to storage or accounting. Records pile up in it when accounting is down.",
        ),
        Detail::Stuck => (
            "Stuck GPUs",
            "Pause marks mean that a job holds these GPUs without making progress. The job is hung, restarting, or waiting for a node.",
        ),
        Detail::Lane => (
            "Queue",
            "Pending jobs wait here, with the first one next to the signal light. Each column is a GPU, and its height shows the time limit.",
        ),
    }
}

const fn about_message(kind: Kind) -> &'static str {
    match kind {
        Kind::Append(_) => "Bricks are new log entries that the leader is sending to a follower.",
        Kind::Heartbeat => "A bead is a heartbeat, which shows that its sender is alive.",
        Kind::Answer => "A wedge is a response or a short notification.",
        Kind::Vote => "A square ring is a vote request or a vote.",
        Kind::Snapshot => {
            "A drum is a snapshot of the cluster state, sent to a replica that has fallen far behind."
        }
        Kind::Lease => "A round ring renews a node's lease, which allows it to keep running jobs.",
        Kind::Start => "An arrowhead is a request to the leader, or the leader's command to start a job.",
    }
}

const fn about_health(health: Health) -> (&'static str, &'static str) {
    match health {
        Health::Up => ("Status light", "A steady light means that this node is up and accepting jobs."),
        Health::Suspect => (
            "Unresponsive node",
            "The question mark means that this node's heartbeats have stopped. It may be dead or just unreachable.",
        ),
        Health::Fenced => {
            ("Fenced node", "The padlock means that this node's lease has expired, so it must not run jobs.")
        }
        Health::Draining => (
            "Draining node",
            "The hollow cone means that this node is finishing its jobs and accepts no new ones.",
        ),
        Health::Drained => ("Drained node", "The cone means that this node was taken out of service."),
        Health::Down => (
            "Dead node",
            "The X means that this node is down. The ring counts down its lease, and then its jobs are requeued.",
        ),
    }
}

/// A caption that explains a detail, anchored at `at`.
pub fn explain(detail: Detail, at: Vec3) -> Caption {
    Caption::explanation(about_detail(detail), Anchor::Point(at))
}

/// A kind of object on the tour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stop {
    Thing(Discriminant<Thing>),
    /// Messages of one kind share a stop, whatever they carry.
    Message(Discriminant<Kind>),
    Detail(Detail),
}

/// One explanation for each kind of object that the scene shows now.
fn tour(scene: &SceneState) -> Vec<(Stop, Caption)> {
    let rack = scene.racks.first();
    let node = rack.and_then(|rack| rack.nodes.last());
    let things = [
        scene.queue.first().map(|first| Thing::Job(first.job)),
        Some(Thing::Signal),
        rack.map(|rack| Thing::Rack(rack.id)),
        node.map(|node| Thing::Node(node.id)),
        node.map(|node| Thing::Slot(node.id, 0)),
        node.filter(|_| scene.hardware.build.has_nvlink())
            .map(|node| Thing::Part(Part::NvSwitch(node.id, 0))),
        rack.map(|rack| Thing::Leaf(rack.id)),
        scene.replicas.first().map(|_| Thing::Wire(Wire::Drop(Tap::Racks(0)))),
        Some(Thing::Spine(0)),
        Some(Thing::Storage),
        Some(Thing::Accounting),
        scene.replicas.first().map(|replica| Thing::Replica(replica.id)),
    ];
    let mut tour: Vec<_> = things
        .into_iter()
        .flatten()
        .map(|thing| {
            (
                Stop::Thing(discriminant(&thing)),
                Caption::explanation(about_thing(thing), Anchor::Thing(thing)),
            )
        })
        .collect();
    for outline in outlines(scene) {
        let stop = match outline.detail {
            Detail::Message(kind) => Stop::Message(discriminant(&kind)),
            detail => Stop::Detail(detail),
        };
        if let Some(at) = outline.points.get(outline.points.len() / 2)
            && tour.iter().all(|(other, _)| *other != stop)
        {
            tour.push((stop, explain(outline.detail, *at)));
        }
    }
    tour
}

/// Steps through the explanations. It tracks which were shown instead of an index, because the scene keeps changing.
#[derive(Clone, Debug, Default)]
pub struct Tour {
    explained: Vec<Stop>,
}

impl Tour {
    /// Moves to the next kind of object, or ends the tour after the last one.
    pub fn advance(&mut self, scene: &SceneState) {
        match tour(scene).into_iter().find(|(stop, _)| !self.explained.contains(stop)) {
            Some((stop, _)) => self.explained.push(stop),
            None => self.explained.clear(),
        }
    }

    /// The current explanation, anchored at its object's current position.
    pub fn current(&self, scene: &SceneState) -> Option<Caption> {
        let current = self.explained.last()?;
        tour(scene).into_iter().find_map(|(stop, caption)| (stop == *current).then_some(caption))
    }
}
