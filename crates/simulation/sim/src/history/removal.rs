//! Removes branches from a history, and rebuilds them from their interventions.

use switchyard_model::SimTime;

use super::{Branch, Checkpoint, ForkPoint, History};
use crate::command::Intervention;

impl History {
    /// Removes a branch, which lowers the indices of the later ones. Branches that forked from it keep their past.
    /// Returns `false` for the first branch, the current one, and one that doesn't exist.
    pub fn remove_branch(&mut self, branch: usize) -> bool {
        if branch == 0 || branch == self.current || branch >= self.branches.len() {
            return false;
        }
        if let Some(heir) = self.last_child(branch) {
            self.hand_over(branch, heir);
        }
        self.branches.remove(branch);
        let parents = self.branches.iter_mut().filter_map(|other| Some(&mut other.left.as_mut()?.branch));
        for index in parents.chain([&mut self.current]).filter(|index| **index > branch) {
            *index -= 1;
        }
        true
    }

    /// Makes `heir` start where its parent does, and gives it the parent's other children.
    fn hand_over(&mut self, parent: usize, heir: usize) {
        let mut shared = std::mem::take(&mut self.branches[parent].copies);
        let first = &self.branches[heir].copies[0];
        shared.retain(|copy| copy.leads_to(first.world.interventions(), first.now()));
        shared.append(&mut self.branches[heir].copies);
        self.branches[heir].copies = shared;
        self.branches[heir].left = self.branches[parent].left;
        let forks = self.branches.iter_mut().filter_map(|other| other.left.as_mut());
        forks.filter(|fork| fork.branch == parent).for_each(|fork| fork.branch = heir);
    }

    /// Adds a branch that has applied these interventions and reached `end`, and makes it current. It replays from
    /// the latest copy on its way. Returns `false` if not even the history's start is on its way.
    pub fn rebuild_branch(&mut self, name: &str, done: &[Intervention], end: SimTime) -> bool {
        let branches = self.branches.iter().enumerate();
        let copies = branches.flat_map(|(index, branch)| branch.copies.iter().map(move |copy| (index, copy)));
        let nearest = copies.filter(|(_, copy)| copy.leads_to(done, end)).max_by_key(|(_, copy)| copy.now());
        let Some((parent, copy)) = nearest else { return false };
        let left = Some(ForkPoint { branch: parent, at: copy.now() });
        let (copies, mut world) = (vec![Checkpoint::new(copy.world.clone())], copy.world.clone());
        world.replay(done, end);
        self.current = self.branches.len();
        self.branches.push(Branch { name: name.into(), left, copies, world });
        self.thin_out();
        true
    }
}
