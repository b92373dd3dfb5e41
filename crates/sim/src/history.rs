//! The past of a run: copies of the world at regular moments, from which any other moment is a short replay.
//!
//! What was done to the world is part of a copy and of every later one, so a replay does the same again and comes to the
//! same digest. Whoever acts in the past begins a branch: the old future stays as it was.

use std::sync::Arc;

use switchyard_model::{SimDuration, SimTime};

use crate::command::{Command, CommandError};
use crate::world::{Progress, World};

/// A run with its past, and with the other runs that began in it.
#[derive(Clone, Debug)]
pub struct History {
    /// In the order in which they began; never empty.
    branches: Vec<Branch>,
    current: usize,
    interval: SimDuration,
    most: usize,
}

/// One course of events.
#[derive(Clone, Debug)]
pub struct Branch {
    name: Arc<str>,
    left: Option<ForkPoint>,
    /// Copies in order of time. The first one is the moment at which the branch began, and stays.
    copies: Vec<World>,
    /// How far it has come.
    world: World,
}

/// Where a branch left another one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ForkPoint {
    /// The place of the other in [`History::branches`].
    pub branch: usize,
    /// When.
    pub at: SimTime,
}

impl Branch {
    /// Its name.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Where it left which other branch; the first one left none.
    pub const fn left(&self) -> Option<ForkPoint> {
        self.left
    }

    /// The world as far as this branch has come.
    pub const fn world(&self) -> &World {
        &self.world
    }

    /// The moments of its copies, in order.
    pub fn copies(&self) -> impl ExactSizeIterator<Item = SimTime> {
        self.copies.iter().map(World::now)
    }

    fn at(&self, time: SimTime) -> World {
        if time >= self.world.now() {
            return self.world.clone();
        }
        let earlier = self.copies.partition_point(|copy| copy.now() <= time);
        let mut past = self.copies.get(earlier.saturating_sub(1)).unwrap_or(&self.world).clone();
        past.replay(self.world.interventions(), time);
        past
    }

    /// The copy that will be missed least, and how much: by the gap that it leaves, measured by how long ago that is.
    fn most_dispensable(&self) -> Option<(u64, usize)> {
        let missed = |(before, around): (usize, &[World])| {
            let [previous, copy, next] = around else { return None };
            let gap = next.now().since(previous.now()).as_micros();
            let ago = self.world.now().since(copy.now()).as_micros();
            Some((gap.saturating_mul(1 << 20) / ago.max(1), before + 1))
        };
        self.copies.windows(3).enumerate().filter_map(missed).min()
    }
}

impl History {
    /// The past of `world` begins now. It will have a copy for each `interval`, and `most` in all: when there are more, older
    /// ones are thinned out. See `docs/performance.md` for what one weighs.
    pub fn new(name: &str, world: World, interval: SimDuration, most: usize) -> Self {
        let first = Branch { name: name.into(), left: None, copies: vec![world.clone()], world };
        let interval = interval.max(SimDuration::from_micros(1));
        History { branches: vec![first], current: 0, interval, most }
    }

    /// All branches, in the order in which they began.
    pub fn branches(&self) -> &[Branch] {
        &self.branches
    }

    /// The place of the branch that goes on.
    pub const fn current(&self) -> usize {
        self.current
    }

    /// The world as far as the current branch has come.
    pub fn world(&self) -> &World {
        &self.branches[self.current].world
    }

    /// Goes on with another branch; false if there is none at this place.
    pub const fn switch_to(&mut self, branch: usize) -> bool {
        let exists = branch < self.branches.len();
        if exists {
            self.current = branch;
        }
        exists
    }

    /// Keeps so many copies from now on. The first one of each branch stays in any case.
    pub fn keep(&mut self, most: usize) {
        self.most = most;
        self.thin_out();
    }

    /// How many copies are kept, of all branches.
    pub fn copies(&self) -> usize {
        self.branches.iter().map(|branch| branch.copies.len()).sum()
    }

    /// The longest time between two copies of the current branch: so much is played again at most to show a moment of it.
    pub fn widest_gap(&self) -> SimDuration {
        let branch = &self.branches[self.current];
        let moments = branch.copies().skip(1).chain([branch.world.now()]);
        branch.copies().zip(moments).map(|(copy, next)| next.since(copy)).max().unwrap_or_default()
    }

    /// Moves the current branch on, as [`World::run_until`] does.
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
                copies.push(world.clone());
                self.thin_out();
            }
            if until <= due {
                return Progress::Reached;
            }
        }
    }

    /// Lets the next thing happen in the current branch.
    pub fn step(&mut self) {
        self.branches[self.current].world.step();
    }

    /// Does something to the world as far as the current branch has come.
    ///
    /// # Errors
    /// When it can't be done; nothing is changed then.
    pub fn apply(&mut self, command: Command) -> Result<(), CommandError> {
        self.branches[self.current].world.apply(command)
    }

    /// The world as it was at `time`, or as it is if the current branch hasn't come so far: to look at, or to go on with.
    pub fn at(&self, time: SimTime) -> World {
        self.branches[self.branch_at(time)].at(time)
    }

    /// The world as it was at `time`. As it goes on, everything is done again that was done since, up to where the current branch
    /// has come.
    pub fn again(&self, time: SimTime) -> World {
        let mut past = self.at(time);
        past.follow(self.world().interventions(), self.world().now());
        past
    }

    /// The moment of the latest copy before `time`, or of the very first: [`History::again`] gets there without a replay.
    pub fn copy_before(&self, time: SimTime) -> SimTime {
        let before = SimTime::from_micros(time.as_micros().saturating_sub(1));
        let branch = &self.branches[self.branch_at(before)];
        let earlier = branch.copies.partition_point(|copy| copy.now() <= before);
        branch.copies.get(earlier.saturating_sub(1)).unwrap_or(&branch.world).now()
    }

    /// Copies are this far apart from now on: fast runs need them less often.
    pub fn space_copies(&mut self, interval: SimDuration) {
        self.interval = interval.max(SimDuration::from_micros(1));
    }

    /// The current branch, or the one from which it comes, if it hadn't left that yet.
    fn branch_at(&self, time: SimTime) -> usize {
        let mut branch = self.current;
        while let Some(left) = self.branches[branch].left.filter(|left| time < left.at) {
            branch = left.branch;
        }
        branch
    }

    /// Does something at `time` in the past. A new branch begins there, which goes on from now on; the old one stays.
    ///
    /// # Errors
    /// When it can't be done; nothing is changed then.
    pub fn branch(&mut self, name: &str, time: SimTime, command: Command) -> Result<(), CommandError> {
        let first = self.at(time);
        let mut world = first.clone();
        world.apply(command)?;
        self.add_branch(name, first, world);
        Ok(())
    }

    /// Begins a branch at the moment of intervention `n` (from 0) of the current one, with only the `n` before it done. What the
    /// scenario plans for later moments still comes. False if this history has no such intervention.
    pub fn branch_before(&mut self, name: &str, n: usize) -> bool {
        let done = self.world().interventions();
        let parent = |branch: &&Branch| self.branches.get(branch.left?.branch);
        let mut copies = std::iter::successors(self.branches.get(self.current), parent)
            .flat_map(|branch| branch.copies.iter().rev());
        let Some((left_out, copy)) = done.get(n).zip(copies.find(|copy| copy.interventions().len() <= n))
        else {
            return false;
        };
        let mut world = copy.clone();
        world.replay(&done[..n], left_out.at);
        self.add_branch(name, world.clone(), world);
        true
    }

    fn add_branch(&mut self, name: &str, first: World, world: World) {
        let left = Some(ForkPoint { branch: self.branch_at(first.now()), at: first.now() });
        self.current = self.branches.len();
        self.branches.push(Branch { name: name.into(), left, copies: vec![first], world });
        self.thin_out();
    }

    fn thin_out(&mut self) {
        while self.copies() > self.most {
            let least = |(place, branch): (usize, &Branch)| Some((branch.most_dispensable()?, place));
            let Some(((_, copy), branch)) = self.branches.iter().enumerate().filter_map(least).min() else {
                return;
            };
            self.branches[branch].copies.remove(copy);
        }
    }
}
