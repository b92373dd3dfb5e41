//! A run's history: periodic copies of the world, from which any other time can be reached with a short replay.
//!
//! Copies include the commands that were applied, so a replay repeats them and reaches the same digest. Applying a
//! command in the past starts a new branch, and leaves the original timeline unchanged.

mod limit;
mod removal;

use std::sync::Arc;

use switchyard_model::{Price, SimDuration, SimTime};

use crate::command::{Command, Intervention};
use crate::command_error::CommandError;
use crate::world::{Progress, World};

/// A run with its past, and the branches that fork from it.
#[derive(Clone, Debug)]
pub struct History {
    /// Never empty.
    branches: Vec<Branch>,
    current: usize,
    interval: SimDuration,
    most: usize,
    max_bytes: Option<usize>,
}

/// One timeline of a run.
#[derive(Clone, Debug)]
pub struct Branch {
    name: Arc<str>,
    left: Option<ForkPoint>,
    /// Saved copies of the world, oldest first. The first is the start of the branch, and is never dropped.
    copies: Vec<Checkpoint>,
    /// The branch's latest state.
    world: World,
}

/// A saved copy of the world.
#[derive(Clone, Debug)]
struct Checkpoint {
    world: World,
    /// The approximate bytes that it doesn't share with the next copy.
    weight: usize,
}

impl Checkpoint {
    fn new(world: World) -> Self {
        Checkpoint { weight: world.weight(), world }
    }

    fn now(&self) -> SimTime {
        self.world.now()
    }

    /// Whether a run with these interventions passes through this copy on its way to `time`.
    fn leads_to(&self, done: &[Intervention], time: SimTime) -> bool {
        let own = self.world.interventions();
        self.now() <= done.get(own.len()).map_or(time, |next| next.at) && done.starts_with(own)
    }
}

/// The point at which a branch forked from its parent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ForkPoint {
    /// The parent's index in [`History::branches`].
    pub branch: usize,
    /// The time of the fork.
    pub at: SimTime,
}

impl Branch {
    /// Its name.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Where this branch forked from its parent. `None` for the first branch.
    pub const fn left(&self) -> Option<ForkPoint> {
        self.left
    }

    /// The latest state of the world in this branch.
    pub const fn world(&self) -> &World {
        &self.world
    }

    /// The times of the branch's stored copies, in order.
    pub fn copies(&self) -> impl ExactSizeIterator<Item = SimTime> {
        self.copies.iter().map(Checkpoint::now)
    }

    fn at(&self, time: SimTime) -> World {
        if time >= self.world.now() {
            return self.world.clone();
        }
        let earlier = self.copies.partition_point(|copy| copy.now() <= time);
        let mut past = self.copies[earlier.saturating_sub(1)].world.clone();
        past.replay(self.world.interventions(), time);
        past
    }
}

impl History {
    /// Starts recording the history of `world`. It stores a copy every `interval`, and thins out older copies to keep
    /// at most `most`. `bench/results.md` gives the memory cost of a copy.
    pub fn new(name: &str, world: World, interval: SimDuration, most: usize) -> Self {
        let copies = vec![Checkpoint::new(world.clone())];
        let first = Branch { name: name.into(), left: None, copies, world };
        let interval = interval.max(SimDuration::from_micros(1));
        History { branches: vec![first], current: 0, interval, most, max_bytes: None }
    }

    /// All branches, in the order in which they began.
    pub fn branches(&self) -> &[Branch] {
        &self.branches
    }

    /// The index of the current branch.
    pub const fn current(&self) -> usize {
        self.current
    }

    /// The latest state of the world in the current branch.
    pub fn world(&self) -> &World {
        &self.branches[self.current].world
    }

    /// The world that the history began with.
    pub fn start(&self) -> &World {
        &self.branches[0].copies[0].world
    }

    /// Makes the branch at this index current. Returns `false` if there is none.
    pub const fn switch_to(&mut self, branch: usize) -> bool {
        let exists = branch < self.branches.len();
        if exists {
            self.current = branch;
        }
        exists
    }

    /// Sets the maximum number of copies. The first copy of each branch is always kept.
    pub fn keep(&mut self, most: usize) {
        self.most = most;
        self.thin_out();
    }

    /// Changes the price of a GPU-hour at every time and in every branch.
    pub fn set_price(&mut self, price: Option<Price>) {
        for Branch { copies, world, .. } in &mut self.branches {
            let worlds = copies.iter_mut().map(|copy| &mut copy.world).chain([world]);
            worlds.for_each(|world| world.set_price(price));
        }
    }

    /// The number of stored copies across all branches.
    pub fn copies(&self) -> usize {
        self.branches.iter().map(|branch| branch.copies.len()).sum()
    }

    /// The longest gap between two copies of the current branch. Reaching any past time replays at most this much.
    pub fn widest_gap(&self) -> SimDuration {
        let branch = &self.branches[self.current];
        let moments = branch.copies().skip(1).chain([branch.world.now()]);
        branch.copies().zip(moments).map(|(copy, next)| next.since(copy)).max().unwrap_or_default()
    }

    /// Advances the current branch, as [`World::run_until`] does.
    pub fn run_until(&mut self, until: SimTime, budget: u64) -> Progress {
        let mut left = budget;
        loop {
            let Branch { copies, world, .. } = &mut self.branches[self.current];
            let due = copies.last().map_or(SimTime::ZERO, |last| last.now() + self.interval);
            let steps = world.steps();
            if world.run_until(until.min(due), left) == Progress::OutOfBudget {
                return Progress::OutOfBudget;
            }
            left = left.saturating_sub(world.steps() - steps);
            if world.now() >= due {
                let previous = copies.len() - 1;
                copies.push(Checkpoint::new(world.clone()));
                self.branches[self.current].weigh(previous);
                self.thin_out();
            }
            if until <= due {
                return Progress::Reached;
            }
        }
    }

    /// Processes the next event in the current branch.
    pub fn step(&mut self) {
        self.branches[self.current].world.step();
    }

    /// Applies a command at the latest time of the current branch.
    ///
    /// # Errors
    /// When the command can't be applied. Nothing changes in that case.
    pub fn apply(&mut self, command: Command) -> Result<(), CommandError> {
        self.branches[self.current].world.apply(command)
    }

    /// A copy of the world at `time`, or at its latest state if the current branch hasn't reached `time`.
    pub fn at(&self, time: SimTime) -> World {
        self.branches[self.branch_at(time)].at(time)
    }

    /// A copy of the world at `time` that, as it advances, repeats the commands that the current branch applied since
    /// then.
    pub fn again(&self, time: SimTime) -> World {
        let mut past = self.at(time);
        past.replay_commands(self.world().interventions(), self.world().now());
        past
    }

    /// The time of the latest copy before `time`, or else of the first copy. [`History::again`] reaches it without a
    /// replay.
    pub fn copy_before(&self, time: SimTime) -> SimTime {
        let before = SimTime::from_micros(time.as_micros().saturating_sub(1));
        let branch = &self.branches[self.branch_at(before)];
        let earlier = branch.copies.partition_point(|copy| copy.now() <= before);
        branch.copies[earlier.saturating_sub(1)].now()
    }

    /// Sets the interval between future copies. Fast runs need them less often.
    pub fn space_copies(&mut self, interval: SimDuration) {
        self.interval = interval.max(SimDuration::from_micros(1));
    }

    /// The branch that covers `time`: the current one, or an ancestor if it forked later.
    fn branch_at(&self, time: SimTime) -> usize {
        let mut branch = self.current;
        while let Some(left) = self.branches[branch].left.filter(|left| time < left.at) {
            branch = left.branch;
        }
        branch
    }

    /// Applies a command at `time` in the past. This starts a new branch and makes it current, and keeps the old one.
    ///
    /// # Errors
    /// When the command can't be applied. Nothing changes in that case.
    pub fn branch(&mut self, name: &str, time: SimTime, command: Command) -> Result<(), CommandError> {
        let first = self.at(time);
        let mut world = first.clone();
        world.apply(command)?;
        self.add_branch(name, first, world);
        Ok(())
    }

    /// Starts a branch at the time of the current branch's intervention `n` (from 0), with only the first `n` applied.
    /// The scenario's later planned commands still happen. Returns `false` if there is no such intervention.
    pub fn branch_before(&mut self, name: &str, n: usize) -> bool {
        let done = self.world().interventions();
        let parent = |branch: &&Branch| self.branches.get(branch.left?.branch);
        let mut copies = std::iter::successors(self.branches.get(self.current), parent)
            .flat_map(|branch| branch.copies.iter().rev());
        let Some(left_out) = done.get(n) else { return false };
        let Some(copy) = copies.find(|copy| copy.leads_to(&done[..n], left_out.at)) else { return false };
        let mut world = copy.world.clone();
        world.replay(&done[..n], left_out.at);
        self.add_branch(name, world.clone(), world);
        true
    }

    fn add_branch(&mut self, name: &str, first: World, world: World) {
        let left = Some(ForkPoint { branch: self.branch_at(first.now()), at: first.now() });
        let copies = vec![Checkpoint::new(first)];
        self.current = self.branches.len();
        self.branches.push(Branch { name: name.into(), left, copies, world });
        self.thin_out();
    }
}
