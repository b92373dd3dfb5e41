//! An index that finds the next node with enough free resources without a linear scan.

use switchyard_model::{NodeId, Resources};

/// A segment tree of the nodes' free capacity. Each inner entry holds the maximum of each resource below it.
#[derive(Clone, Debug, Default)]
pub(crate) struct FreeTree {
    /// The tree in array form. The root is at index 1, and the leaves start at index `leaves`.
    most: Vec<Resources>,
    leaves: usize,
}

impl FreeTree {
    pub(crate) fn rebuild(&mut self, free: impl ExactSizeIterator<Item = Resources>) {
        self.leaves = free.len().next_power_of_two();
        self.most.clear();
        self.most.resize(2 * self.leaves, Resources::default());
        for (place, free) in self.most.iter_mut().skip(self.leaves).zip(free) {
            *place = free;
        }
        for place in (1..self.leaves).rev() {
            self.most[place] = larger(&self.most[2 * place], &self.most[2 * place + 1]);
        }
    }

    /// Sets the free capacity of node `index`.
    #[inline]
    pub(crate) fn set(&mut self, index: usize, free: Resources) {
        let (mut place, mut most) = (self.leaves + index, free);
        while let Some(here) = self.most.get_mut(place).filter(|here| **here != most) {
            *here = most;
            let Some(sibling) = self.most.get(place ^ 1).filter(|_| place > 1) else { return };
            most = larger(&most, sibling);
            place /= 2;
        }
    }

    /// The largest amount of each resource that any node has free.
    pub(crate) fn most(&self) -> Resources {
        self.most.get(1).copied().unwrap_or_default()
    }

    /// The first node from `from` on that has `need` free.
    pub(crate) fn next(&self, from: usize, need: &Resources) -> Option<usize> {
        let covers = |place: usize| self.most.get(place).is_some_and(|most| most.covers(need));
        if from >= self.leaves {
            return None;
        }
        let mut place = self.leaves + from;
        loop {
            if covers(place) {
                // Descend to the first leaf that fits. The maxima may come from different nodes, so there may
                // be none.
                if let Some(leaf) = self.first_below(place, need) {
                    return Some(leaf - self.leaves);
                }
            }
            // To the next subtree on the right.
            while place % 2 == 1 {
                place /= 2;
                if place <= 1 {
                    return None;
                }
            }
            place += 1;
        }
    }

    /// Visits all nodes that have `need` free, in order.
    pub(crate) fn each(&self, need: &Resources, mut visit: impl FnMut(NodeId)) {
        self.each_below(1, need, &mut visit);
    }

    fn each_below(&self, place: usize, need: &Resources, visit: &mut impl FnMut(NodeId)) {
        if !self.most.get(place).is_some_and(|most| most.covers(need)) {
            return;
        }
        if place >= self.leaves {
            u32::try_from(place - self.leaves).into_iter().for_each(|node| visit(NodeId(node)));
            return;
        }
        self.each_below(2 * place, need, visit);
        self.each_below(2 * place + 1, need, visit);
    }

    fn first_below(&self, place: usize, need: &Resources) -> Option<usize> {
        if !self.most.get(place)?.covers(need) {
            return None;
        }
        if place >= self.leaves {
            return Some(place);
        }
        self.first_below(2 * place, need).or_else(|| self.first_below(2 * place + 1, need))
    }
}

/// The larger amount of each resource.
fn larger(one: &Resources, other: &Resources) -> Resources {
    Resources {
        cpus: one.cpus.max(other.cpus),
        gpus: one.gpus.max(other.gpus),
        memory_mib: one.memory_mib.max(other.memory_mib),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn amounts() -> impl Strategy<Value = Resources> {
        (0u32..6, 0u32..4).prop_map(|(cpus, gpus)| Resources { cpus, gpus, memory_mib: 0 })
    }

    proptest! {
        #[test]
        fn the_tree_agrees_with_a_linear_search(
            mut free in prop::collection::vec(amounts(), 1..40),
            changes in prop::collection::vec((any::<prop::sample::Index>(), amounts()), 0..20),
            need in amounts(),
            from in 0usize..45,
        ) {
            let mut tree = FreeTree::default();
            tree.rebuild(free.iter().copied());
            for (index, amount) in changes {
                let index = index.index(free.len());
                free[index] = amount;
                tree.set(index, amount);
            }
            let walked = (from..free.len()).find(|&index| free[index].covers(&need));
            let found = tree.next(from, &need).filter(|&index| index < free.len());
            prop_assert_eq!(found, walked);
            let mut all = Vec::new();
            tree.each(&need, |node| if node.index() < free.len() { all.push(node.index()) });
            let walked: Vec<_> = (0..free.len()).filter(|&index| free[index].covers(&need)).collect();
            prop_assert_eq!(all, walked);
        }
    }
}
