//! An upper bound on how many of the asking pods would fit if some victims were gone. It rules out most trials cheaply.

use super::amount::{Amount, ONE_GPU};
use super::request::{Request, Smallest};
use super::session::Session;
use super::trial::Victim;
use crate::cluster::NodeFilter;

/// What the victims on one node would free.
#[derive(Clone, Copy, Default)]
struct Freed {
    amount: Amount,
    /// The GPUs that the victims count toward their queues.
    charged_gpus: i64,
    /// The victims' GPUs, minus the room for the pending job's pods that the victims will take up wherever they move.
    net_gpus: i64,
    /// Whether the node suits one of the pending job's pods. It is computed on demand.
    is_suitable: Option<bool>,
    /// What the node adds to [`Room::slots`].
    slots: [i64; 2],
}

/// The pods that a search tries to place.
pub(super) struct Demand<'a> {
    /// One pod for each run of equal ones.
    kinds: Vec<(&'a Request, NodeFilter<'a>)>,
    size: Amount,
    /// Whether victims have to be placed again, as in consolidation.
    victims_must_move: bool,
}

impl<'a> Demand<'a> {
    pub(super) fn new(pods: &'a [Request], smallest: Smallest, victims_must_move: bool) -> Demand<'a> {
        let runs = pods.chunk_by(|one, other| one.spec == other.spec);
        let kinds = runs.map(|run| (&run[0], NodeFilter::new(&run[0].spec))).collect();
        Demand { kinds, size: smallest.size, victims_must_move: victims_must_move && smallest.size.gpu() > 0 }
    }

    /// How many pods a node could hold, and how many more than its victims will need elsewhere.
    fn slots(&self, session: &Session<'_>, node: u32, freed: &mut Freed) -> [i64; 2] {
        let gpus = session.free.on(node);
        if gpus.saturating_add(freed.amount.gpu()) < self.size.gpu() {
            return [0, 0];
        }
        let state = &session.transaction.nodes[node as usize];
        let room = Amount::from(state.future_idle()).with_gpu(gpus) + freed.amount;
        let suits = || self.kinds.iter().any(|(pod, filter)| session.suits(pod, filter, node));
        let slots = room.holds(self.size, state.capacity.pods);
        let slots = if slots > 0 && *freed.is_suitable.get_or_insert_with(suits) { slots } else { 0 };
        [
            slots,
            if self.victims_must_move {
                gpus.saturating_add(freed.net_gpus) / self.size.gpu()
            } else {
                slots
            },
        ]
    }
}

/// The room that a set of victims would make.
#[derive(Clone)]
pub(super) struct Room {
    /// What the victims would free on each node, sorted by node.
    freed: Vec<(u32, Freed)>,
    slots: [i64; 2],
    /// The free GPUs of the whole cluster, and those of the victims.
    pub(super) gpus: i64,
}

impl Room {
    /// The room on these nodes without any victims.
    pub(super) fn new(session: &Session<'_>, demand: &Demand<'_>, nodes: &[u32]) -> Room {
        let mut room = Room { freed: Vec::new(), slots: [0, 0], gpus: session.free.total };
        for &node in nodes.iter().filter(|&&node| session.free.on(node) >= demand.size.gpu()) {
            let slots = demand.slots(session, node, &mut Freed::default());
            room.slots = [room.slots[0] + slots[0], room.slots[1] + slots[1]];
        }
        room
    }

    pub(super) fn add(&mut self, session: &Session<'_>, demand: &Demand<'_>, victim: &Victim) {
        let (node, gpus) = (victim.binding.node, victim.cost.gpu());
        let place = self.find(node).unwrap_or_else(|place| {
            let mut freed = Freed::default();
            freed.slots = demand.slots(session, node, &mut freed);
            self.freed.insert(place, (node, freed));
            place
        });
        let freed = &mut self.freed[place].1;
        // The charge for a shared GPU is rounded, so it may be a little less than what the pod takes.
        let slack = victim.binding.shared_gpus.len() as i64 * ONE_GPU / 50;
        let released = gpus.saturating_add(slack);
        let net = if slack == 0 && demand.victims_must_move { gpus % demand.size.gpu() } else { released };
        freed.amount += victim.cost.with_gpu(released);
        freed.charged_gpus = freed.charged_gpus.saturating_add(gpus);
        freed.net_gpus = freed.net_gpus.saturating_add(net);
        let after = demand.slots(session, node, freed);
        let before = std::mem::replace(&mut freed.slots, after);
        self.slots = [0, 1].map(|kind| self.slots[kind].saturating_add(after[kind] - before[kind]));
        self.gpus = self.gpus.saturating_add(gpus);
    }

    pub(super) fn might_hold(&self, pods: i64) -> bool {
        self.slots[0].min(self.slots[1]) >= pods
    }

    /// A node's free GPUs and those of its victims.
    pub(super) fn gpus_on(&self, session: &Session<'_>, node: u32) -> i64 {
        session
            .free
            .on(node)
            .saturating_add(self.find(node).map_or(0, |place| self.freed[place].1.charged_gpus))
    }

    fn find(&self, node: u32) -> Result<usize, usize> {
        self.freed.binary_search_by_key(&node, |(node, _)| *node)
    }
}
