//! The links that jobs can share, NICs and the uplinks of leaves, and the flows on each.

use switchyard_model::{JobId, NodeId};

use crate::Part;
use crate::layout::Layout;
use crate::part::Faults;

/// The load of one GPU that sends at its full rate. Loads are integers, so their sum doesn't depend on the order of jobs.
/// This is divisible by every number up to 16.
pub(crate) const FLOW: u64 = 720_720;

/// A link with limited capacity.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Link {
    Nic(NodeId, u32),
    /// All uplinks of a leaf together. Adaptive routing is assumed to spread traffic evenly over the spines.
    Uplinks(u32),
}

/// Which kinds of link to keep track of.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Tracking {
    pub(crate) nics: bool,
    pub(crate) uplinks: bool,
}

impl Tracking {
    pub(crate) const ALL: Tracking = Tracking { nics: true, uplinks: true };
}

/// A cluster's wiring with the faults in it.
#[derive(Clone, Copy)]
pub(crate) struct Network<'a> {
    pub(crate) layout: &'a Layout,
    pub(crate) faults: &'a Faults,
}

impl Network<'_> {
    /// The links that can be a bottleneck. A healthy NIC with one GPU can't, and neither can a non-blocking spine.
    pub(crate) fn bottlenecks(&self) -> Tracking {
        let hardware = &self.layout.hardware;
        Tracking {
            nics: hardware.gpus_per_nic() > 1 || self.faults.affect_nics(),
            uplinks: hardware.network.oversubscription > 1.0 || self.faults.spines().next().is_some(),
        }
    }

    /// The working spines, where a degraded one counts in part.
    pub(crate) fn working_spines(&self) -> f64 {
        let lost: f64 = self.faults.spines().map(|(_, health)| 1.0 - health.speed()).sum();
        (f64::from(self.layout.hardware.network.spines) - lost).max(0.0)
    }

    /// The capacity of a link, as a multiple of a NIC's line rate.
    pub(crate) fn capacity(&self, link: Link) -> f64 {
        match link {
            Link::Nic(node, nic) => {
                let leaf = Part::Leaf(self.layout.leaf(node, nic));
                self.faults.speed(Part::Nic(node, nic)).min(self.faults.speed(leaf))
            }
            Link::Uplinks(_) => {
                let network = &self.layout.hardware.network;
                let ports = f64::from(network.nodes_per_leaf * network.nics / network.rails);
                ports / network.oversubscription * self.working_spines() / f64::from(network.spines)
            }
        }
    }
}

/// The fraction of a NIC's line rate that each flow on a link gets.
pub(crate) fn fair_share(capacity: f64, load: u64) -> f64 {
    (capacity * FLOW as f64 / load.max(1) as f64).min(1.0)
}

/// The jobs on one link.
#[derive(Clone, Debug, Default)]
pub(crate) struct Users {
    pub(crate) load: u64,
    pub(crate) jobs: Vec<JobId>,
}

/// The users of every tracked link. The tables grow on demand, so untracked links cost nothing.
#[derive(Clone, Debug, Default)]
pub(crate) struct Loads {
    nics_per_node: usize,
    nics: Vec<Users>,
    uplinks: Vec<Users>,
}

impl Loads {
    pub(crate) fn new(layout: &Layout) -> Loads {
        Loads { nics_per_node: layout.hardware.network.nics as usize, ..Loads::default() }
    }

    pub(crate) fn load(&self, link: Link) -> u64 {
        let users = match link {
            Link::Nic(node, nic) => self.nics.get(node.index() * self.nics_per_node + nic as usize),
            Link::Uplinks(leaf) => self.uplinks.get(leaf as usize),
        };
        users.map_or(0, |users| users.load)
    }

    pub(crate) fn users_mut(&mut self, link: Link) -> &mut Users {
        let (table, index) = match link {
            Link::Nic(node, nic) => (&mut self.nics, node.index() * self.nics_per_node + nic as usize),
            Link::Uplinks(leaf) => (&mut self.uplinks, leaf as usize),
        };
        if table.len() <= index {
            table.resize_with(index + 1, Users::default);
        }
        &mut table[index]
    }
}
