//! How full a rack is, and of what: all that is shown of a far one.

use std::collections::BTreeMap;

use crate::scene_state::{Health, Node, Rack};

/// Parts of a rack's slots; what is missing to 1 is free.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Shares {
    /// By colour, in the order of their numbers.
    pub colours: Vec<(u8, f32)>,
    /// On nodes that are down.
    pub down: f32,
    /// The worst that is wrong with any of its nodes.
    pub worst: Health,
    pub has_broken_gpu: bool,
    /// The colour of the job for which a part of it is kept free.
    pub reserved: Option<u8>,
}

/// The shares of a rack.
pub fn shares(rack: &Rack) -> Shares {
    let slots: usize = rack.nodes.iter().map(|node| node.slots.len()).sum();
    let share = |count: usize| count as f32 / slots.max(1) as f32;
    let (down, up): (Vec<_>, Vec<_>) = rack.nodes.iter().partition(|node| node.health == Health::Down);
    let mut colours = BTreeMap::new();
    for run in up.iter().flat_map(|node| &node.slots).filter_map(|slot| slot.run) {
        *colours.entry(run.colour).or_insert(0) += 1;
    }
    Shares {
        colours: colours.into_iter().map(|(colour, count)| (colour, share(count))).collect(),
        down: share(down.iter().map(|node| node.slots.len()).sum()),
        worst: rack.nodes.iter().map(|node| node.health).max().unwrap_or_default(),
        has_broken_gpu: rack.nodes.iter().flat_map(|node| &node.slots).any(|slot| slot.fault.is_some()),
        reserved: rack.nodes.iter().find_map(Node::kept_for),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scene_state::{Run, Slot};
    use switchyard_model::{JobId, NodeId, RackId};

    #[test]
    fn shares_are_parts_of_all_slots_and_the_dead_run_nothing() {
        let node = |id, health, colours: [Option<u8>; 4]| {
            let run = |colour| Run { job: JobId(1), colour };
            let slots = colours.map(|colour| Slot { run: colour.map(run), ..Slot::default() }).to_vec();
            Node { id: NodeId(id), health, slots, reserved: None, apart: false }
        };
        let nodes = vec![
            node(0, Health::Up, [Some(3), Some(3), Some(1), None]),
            node(1, Health::Down, [Some(3), None, None, None]),
        ];
        let rack = Rack { id: RackId(0), name: "R1".into(), nodes, traffic: 0.0 };
        let colours = vec![(1, 0.125), (3, 0.25)];
        let expected = Shares { colours, down: 0.5, worst: Health::Down, ..Shares::default() };
        assert_eq!(shares(&rack), expected);
    }
}
