//! What each kind of object in the scene is, in a sentence or two, and a tour of them for the keyboard.

use glam::Vec3;

use super::caption::{Anchor, Caption, Topic};
use crate::layout::details::{Detail, outlines};
use crate::scene_state::{Health, Kind, SceneState, Thing};

/// The name of a thing's kind, and what that is.
pub const fn about_thing(thing: Thing) -> (&'static str, &'static str) {
    match thing {
        Thing::Job(_) => (
            "A waiting job",
            "In the queue a job is one slice wide for each node it needs, and deeper the more it needs on each. The taller, the longer its time limit.",
        ),
        Thing::Slot(..) => (
            "A GPU",
            "A block stands up in a job's colour while that job runs on it, and lies flat while it is idle. Where there are no GPUs, blocks are CPUs.",
        ),
        Thing::Node(_) => {
            ("A node", "A shelf is one computer that runs jobs. It reports to the leader every few seconds.")
        }
        Thing::Rack(_) => {
            ("A rack", "A cabinet of computers that share one network switch and one power feed.")
        }
        Thing::Leaf(_) => (
            "A rack's switch",
            "It connects this rack to the network. The more traffic, the more of its lights are on.",
        ),
        Thing::Spine(_) => ("A main switch", "It connects the racks with each other."),
        Thing::Replica(_) => (
            "A control computer",
            "It stands on its copy of the list of decisions: a brick for each of the latest, hollow until it knows that they are agreed. Each election brings a new colour.",
        ),
        Thing::Signal => (
            "The signal",
            "Yellow, below: the first in line has to wait. Green, above: nobody waits. Dark: no leader decides.",
        ),
        Thing::Storage => (
            "The storage",
            "A shared disk that holds the script of every job. No new job is accepted unless it can be written.",
        ),
        Thing::Accounting => {
            ("The accounting", "A database of who ran what and when. Reports need it; jobs don't.")
        }
    }
}

/// The name of a detail, and what it is.
pub const fn about_detail(detail: Detail) -> (&'static str, &'static str) {
    match detail {
        Detail::Crown => (
            "The crown",
            "Crown and gold ring mark the leader. It decides which job runs where; a decision counts once a majority has written it down.",
        ),
        Detail::Flag => (
            "A candidate's flag",
            "This control computer asks the others for their votes. With a majority it leads.",
        ),
        Detail::Timer => (
            "An election timer",
            "The ring runs down in silence, and every word from the leader fills it again. When its dot gets to the end, this computer asks for votes.",
        ),
        Detail::CommittedLine => (
            "The line of agreement",
            "The squares on the towers mark one height. A majority has written down every decision below it, so those are final.",
        ),
        Detail::Message(kind) => ("A message", about_message(kind)),
        Detail::ReplicaLink => (
            "Messages from the leader",
            "They are too fast to see, so their way glows. Slow down to watch single ones.",
        ),
        Detail::Reservation => (
            "A reservation",
            "What is outlined is kept for the first in line; the dashed line leads there. Others may use it if they end before the promised time.",
        ),
        Detail::NodeMark(health) => about_health(health),
        Detail::Wall => (
            "A cut in the network",
            "What stands on the striped floor is cut off from the rest. A spark is a lost message; arrows show a way that is still open.",
        ),
        Detail::Cable => (
            "A network cable",
            "It links a rack to a main switch, and glows with traffic. A red one with a gap is cut.",
        ),
        Detail::Feed => (
            "A power feed",
            "The rail with the small lamp powers the racks behind it. If it fails, they all go off together.",
        ),
        Detail::Pipe => (
            "A link to a service",
            "It leads from the control computers to the storage or the accounting. Records pile up in it while the accounting doesn't answer.",
        ),
        Detail::Track => {
            ("A track", "The way of a job: from the queue, past the control computers, to a rack.")
        }
        Detail::Lane => (
            "The queue",
            "Jobs wait here, the first in line next to the signal. The numbers are their places in line.",
        ),
    }
}

const fn about_message(kind: Kind) -> &'static str {
    match kind {
        Kind::Append(_) => "Bricks: new decisions from the leader, to be written down.",
        Kind::Heartbeat => "A bead: a sign of life.",
        Kind::Answer => "A wedge: an answer, or a short notice.",
        Kind::Vote => "A square ring: a request for a vote, or the answer to one.",
        Kind::Snapshot => {
            "A drum: the whole state of the cluster, for a control computer that is far behind."
        }
        Kind::Lease => "A round ring: the leader's answer to a node, which lets it run jobs a while longer.",
        Kind::Start => "An arrowhead: a request to the leader, or its order to start a job.",
    }
}

const fn about_health(health: Health) -> (&'static str, &'static str) {
    match health {
        Health::Up => ("A steady light", "The light: this node reports and takes jobs."),
        Health::Suspect => (
            "A silent node",
            "The question mark: the leader hears nothing of this node. It may be dead, or only cut off.",
        ),
        Health::Fenced => {
            ("A fenced node", "The railing: this node was out of touch for too long, and may run no jobs.")
        }
        Health::Draining => {
            ("A draining node", "The hollow cone: this node finishes its jobs and takes no new ones.")
        }
        Health::Drained => ("A drained node", "The cone: this node was taken out of service."),
        Health::Down => ("A dead node", "The cross: this node has no power. What ran on it is lost."),
    }
}

fn explanation((name, what): (&str, &str), anchor: Anchor) -> Caption {
    Caption { anchor, ..Caption::new(Topic::Explanation, Thing::Signal, &format!("{name}."), what) }
}

/// Explains a detail at a point of it.
pub fn explain(detail: Detail, at: Vec3) -> Caption {
    explanation(about_detail(detail), Anchor::Point(at))
}

/// One explanation for each kind of object that the scene shows now.
pub fn tour(scene: &SceneState) -> Vec<Caption> {
    let rack = scene.racks.first();
    let node = rack.and_then(|rack| rack.nodes.last());
    let things = [
        scene.queue.first().map(|first| Thing::Job(first.job)),
        Some(Thing::Signal),
        rack.map(|rack| Thing::Rack(rack.id)),
        node.map(|node| Thing::Node(node.id)),
        node.map(|node| Thing::Slot(node.id, 0)),
        rack.map(|rack| Thing::Leaf(rack.id)),
        Some(Thing::Spine(0)),
        Some(Thing::Storage),
        Some(Thing::Accounting),
        scene.replicas.first().map(|replica| Thing::Replica(replica.id)),
    ];
    let mut tour: Vec<Caption> = things
        .into_iter()
        .flatten()
        .map(|thing| explanation(about_thing(thing), Anchor::Thing(thing)))
        .collect();
    for outline in outlines(scene) {
        if let Some(at) = outline.points.get(outline.points.len() / 2)
            && tour.iter().all(|stop| stop.body != about_detail(outline.detail).1)
        {
            tour.push(explain(outline.detail, *at));
        }
    }
    tour
}

/// Walks through the explanations. The scene changes meanwhile, so it remembers what was explained rather than a place.
#[derive(Clone, Debug, Default)]
pub struct Tour {
    explained: Vec<String>,
}

impl Tour {
    /// Goes on to the next kind of object; after the last, the tour is over.
    pub fn advance(&mut self, scene: &SceneState) {
        match tour(scene).into_iter().find(|stop| !self.explained.contains(&stop.body)) {
            Some(stop) => self.explained.push(stop.body),
            None => self.explained.clear(),
        }
    }

    /// The current explanation, where its object is now.
    pub fn current(&self, scene: &SceneState) -> Option<Caption> {
        let body = self.explained.last()?;
        tour(scene).into_iter().find(|stop| stop.body == *body)
    }
}
