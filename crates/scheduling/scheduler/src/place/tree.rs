//! Slurm's `topology/tree`: picks leaf switches one at a time, each as near as possible to those that the job already has.
//!
//! These rules reproduce recordings of Slurm 26.05. `blocks.rs` lists the ones that are assumed.
//!
//! # Rules
//!
//! Slurm picks one leaf switch at a time, and takes its free nodes. It may therefore cross spines even though one spine
//! could hold the whole job. For each pick, it goes through the leaves in order, and keeps the best so far:
//!
//! 1. A leaf that is farther from those already picked never wins.
//! 2. At equal distance, a leaf that holds the rest of the job beats one that doesn't. If both do, the one with fewer
//!    free nodes wins.
//! 3. If neither does, the one with more free nodes wins. If they are under different spines, the spines are compared
//!    instead, by rules 2 and 3. Ties keep the earlier leaf.
//! 4. A nearer leaf wins only if it holds the rest of the job, or if its spine does in the comparison of rule 3.
//!
//! Weights override the tree: nodes with a lower weight are taken first, however scattered they are.

use std::cmp::Reverse;

use switchyard_model::{NodeId, SharedSort, Topology};

use super::layout::{Choice, Chosen, Unit, fit, heaviest_needed};

/// The switch hierarchy, indexed in topology order, with an extra leaf switch for the nodes that the topology doesn't list.
#[derive(Debug)]
pub(super) struct Tree {
    /// Each switch and the switches above it, from the bottom up.
    paths: Vec<Vec<usize>>,
    /// The leaves below each top switch. A job stays within one of these trees.
    trees: Vec<Vec<usize>>,
}

impl Tree {
    /// Builds the switch hierarchy. `members` lists the nodes attached to each switch.
    pub(super) fn new(topology: &Topology, members: &[Vec<NodeId>]) -> Tree {
        let paths: Vec<Vec<usize>> =
            (0..members.len()).map(|unit| topology.path_up(unit).collect()).collect();
        let mut leaves: Vec<usize> = (0..members.len()).filter(|&unit| !members[unit].is_empty()).collect();
        let top = |leaf: &usize| paths[*leaf].last();
        leaves.shared_sort_by_key(top);
        let trees = leaves.chunk_by(|one, next| top(one) == top(next)).map(<[usize]>::to_vec).collect();
        Tree { paths, trees }
    }

    pub(super) const fn is_disconnected(&self) -> bool {
        self.trees.len() > 1
    }

    /// Chooses nodes for `parts` requested nodes or tasks from `units`, the free nodes under each leaf switch.
    pub(super) fn choose(&self, parts: u32, mut units: Vec<Unit>) -> Option<Chosen> {
        let holds = |leaves: &&Vec<usize>| {
            leaves.iter().map(|&leaf| units[leaf].room).sum::<u64>() >= u64::from(parts)
        };
        let leaves = self.trees.iter().rev().filter(holds).min_by_key(|leaves| {
            let lightest = leaves.iter().filter_map(|&leaf| units[leaf].lightest()).min();
            (lightest, Reverse(leaves.iter().map(|&leaf| self.paths[leaf].len()).max()))
        })?;
        let heaviest = heaviest_needed(leaves.iter().map(|&leaf| &units[leaf]), parts)?;
        let mut rooms = vec![0; units.len()];
        for &leaf in leaves {
            let room = units[leaf].room_up_to(heaviest);
            self.paths[leaf].iter().for_each(|&switch| rooms[switch] += room);
        }
        let mut choice = Choice::new(parts);
        let (started, mut open): (Vec<usize>, Vec<usize>) =
            leaves.iter().partition(|&&leaf| choice.take(&mut units[leaf], |weight| weight < heaviest));
        open.retain(|&leaf| rooms[leaf] > 0);
        // For each leaf switch, the sum of its distances to the leaf switches already chosen for the job.
        let mut distances = vec![0; units.len()];
        let mut take =
            |leaf: usize, open: &[usize], choice: &mut Choice, rooms: &mut [u64], distances: &mut [usize]| {
                let before = choice.missing;
                choice.take(&mut units[leaf], |weight| weight <= heaviest);
                self.paths[leaf]
                    .iter()
                    .for_each(|&switch| rooms[switch] -= u64::from(before - choice.missing));
                open.iter().for_each(|&other| distances[other] += self.distance(leaf, other));
            };
        for leaf in started {
            take(leaf, &open, &mut choice, &mut rooms, &mut distances);
        }
        while choice.missing > 0 {
            let best = open.iter().copied().reduce(|best, leaf| {
                let (own, rival) = self.contenders(leaf, best, &rooms, choice.missing);
                let wins = match distances[leaf] == distances[best] {
                    true => fit(own, choice.missing) < fit(rival, choice.missing),
                    false => distances[leaf] < distances[best] && own >= u64::from(choice.missing),
                };
                if wins { leaf } else { best }
            })?;
            open.retain(|&leaf| leaf != best);
            take(best, &open, &mut choice, &mut rooms, &mut distances);
        }
        choice.finish()
    }

    /// The free capacities to compare for two leaves: their own or, while neither is enough and they are under different
    /// switches, those of their parent switches.
    fn contenders(&self, mut one: usize, mut other: usize, rooms: &[u64], missing: u32) -> (u64, u64) {
        let parent = |switch: usize| self.paths[switch].get(1).copied().unwrap_or(switch);
        while rooms[one].max(rooms[other]) < u64::from(missing) && parent(one) != parent(other) {
            (one, other) = (parent(one), parent(other));
        }
        (rooms[one], rooms[other])
    }

    /// The number of links between two switches of one tree.
    fn distance(&self, one: usize, other: usize) -> usize {
        let (one, other) = (&self.paths[one], &self.paths[other]);
        let shared = one.iter().rev().zip(other.iter().rev()).take_while(|(one, other)| one == other).count();
        one.len() + other.len() - 2 * shared
    }
}
