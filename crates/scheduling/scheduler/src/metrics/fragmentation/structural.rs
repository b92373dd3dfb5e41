//! Definition C: the free capacity of partly used nodes, racks and switches.

use switchyard_model::{Fleet, NodeShare, SimDuration};

use super::super::amounts::ResourceTime;
use super::{Counted, Structural};

/// Free and used capacity at one topology level. A domain is one node, rack or switch, depending on the level.
struct Level {
    /// For each node, the index of its group (node, rack or switch) at this level.
    of_node: Vec<u32>,
    /// The free amount in each node, rack or switch at this level.
    free: Vec<u64>,
    /// The usage of each node, rack or switch at this level. Zero means idle.
    used: Vec<u64>,
    /// The total free amount in the nodes, racks or switches that are partly in use.
    carved: u64,
    integral: ResourceTime,
}

impl Level {
    fn new(of_node: Vec<u32>, free_on_nodes: &[u64]) -> Level {
        let domains = of_node.iter().max().map_or(0, |&last| last as usize + 1);
        let mut free = vec![0u64; domains];
        for (&domain, amount) in of_node.iter().zip(free_on_nodes) {
            if let Some(free) = free.get_mut(domain as usize) {
                *free += amount;
            }
        }
        Level { of_node, free, used: vec![0; domains], carved: 0, integral: ResourceTime::default() }
    }

    /// Records a start or end on a node. `measured` changes the free amount, and `in_use` the used amount.
    fn change(&mut self, node: usize, starts: bool, measured: u64, in_use: u64) {
        let Some(&domain) = self.of_node.get(node) else { return };
        let domain = domain as usize;
        let (Some(free), Some(used)) = (self.free.get_mut(domain), self.used.get_mut(domain)) else { return };
        if *used > 0 {
            self.carved = self.carved.saturating_sub(*free);
        }
        if starts {
            (*free, *used) = (free.saturating_sub(measured), *used + in_use);
        } else {
            (*free, *used) = (*free + measured, used.saturating_sub(in_use));
        }
        if *used > 0 {
            self.carved += *free;
        }
    }
}

/// Accumulates one resource's free time in partly used nodes, racks and switches.
pub(super) struct Carved {
    counted: Counted,
    /// The state at the node, rack and switch levels, in that order.
    levels: [Level; 3],
    free: u64,
    integral: ResourceTime,
}

impl Carved {
    pub(super) fn new(fleet: &Fleet, counted: Counted) -> Carved {
        let nodes = fleet.nodes();
        let amount = |node: &switchyard_model::Node| counted.measured().amount(&node.capacity);
        let free: Vec<u64> = nodes.iter().map(amount).collect();
        let by_node = nodes.iter().map(|node| node.id.0).collect();
        let by_rack = nodes.iter().map(|node| node.rack.0).collect();
        let by_switch = nodes.iter().map(|node| fleet.switch_of(node.rack)).collect();
        Carved {
            counted,
            levels: [by_node, by_rack, by_switch].map(|of_node| Level::new(of_node, &free)),
            free: free.iter().sum(),
            integral: ResourceTime::default(),
        }
    }

    pub(super) fn change(&mut self, share: &NodeShare, starts: bool) {
        let measured = self.counted.measured().given(share);
        let in_use = match self.counted {
            Counted::Cpus | Counted::Gpus => measured,
            Counted::Any => 1,
        };
        if starts {
            self.free = self.free.saturating_sub(measured);
        } else {
            self.free += measured;
        }
        for level in &mut self.levels {
            level.change(share.node.index(), starts, measured, in_use);
        }
    }

    pub(super) fn hold(&mut self, length: SimDuration) {
        self.integral += ResourceTime::of(self.free, length);
        for level in &mut self.levels {
            level.integral += ResourceTime::of(level.carved, length);
        }
    }

    pub(super) fn result(&self) -> Structural {
        let [node, rack, switch] = self.levels.each_ref().map(|level| level.integral);
        Structural { node, rack, switch, free: self.integral }
    }
}
