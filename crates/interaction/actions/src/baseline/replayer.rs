//! Replays a run with and without an action, in slices, from a bounded number of checkpoints.

use serde::{Deserialize, Serialize};
use switchyard_model::SimTime;
use switchyard_sim::{Intervention, Progress, World};

use super::{Difference, split_last_act};
use crate::timeline::Budget;

/// Events per request. This takes under a second, so progress is visible and newer requests don't wait long.
const SLICE: u64 = 400_000;

/// A request for the effect of the last action up to a given time.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Request {
    /// All of the user's actions, in order.
    pub acts: Vec<Intervention>,
    pub at: SimTime,
}

#[derive(Debug, Serialize, Deserialize)]
pub enum Reply {
    /// Percent complete. Send the request again to continue.
    Progress(u8),
    /// The effect of the last action, and of all actions if there are several.
    Done { last: Box<Difference>, all: Option<Box<Difference>> },
}

#[derive(Clone, Debug)]
struct Checkpoint {
    world: World,
    done: Vec<Intervention>,
}

impl Checkpoint {
    /// Whether a run with these actions passes through this checkpoint on its way to `at`.
    fn leads_to(&self, acts: &[Intervention], at: SimTime) -> bool {
        let now = self.world.now();
        now <= at
            && acts.starts_with(&self.done)
            && acts.get(self.done.len()).is_none_or(|next| now <= next.at)
    }

    fn advance(&mut self, acts: &[Intervention], at: SimTime) -> Progress {
        for act in acts.iter().skip(self.done.len()) {
            if self.world.run_until(act.at, SLICE) == Progress::OutOfBudget {
                return Progress::OutOfBudget;
            }
            // This can't fail, because the page's identical world accepted the command.
            drop(self.world.apply(act.command.clone()));
            self.done.push(act.clone());
        }
        self.world.run_until(at, SLICE)
    }
}

/// Answers requests about one run.
#[derive(Debug)]
pub struct Replayer {
    start: Checkpoint,
    /// Ordered from least to most recently used.
    checkpoints: Vec<Checkpoint>,
}

impl Replayer {
    /// `world` is the run at its start.
    pub fn new(mut world: World) -> Self {
        // The page already checks invariants on the displayed run.
        world.stop_checking();
        Replayer { start: Checkpoint { world, done: Vec::new() }, checkpoints: Vec::new() }
    }

    /// Works on a request for one slice.
    pub fn step(&mut self, Request { acts, at }: &Request) -> Reply {
        let (earlier, last) = split_last_act(acts);
        let since = last.first().map_or(*at, |act| act.at);
        let begin = self.start.world.now();
        let progress = |reached: SimTime| {
            let percent = reached.since(begin).as_secs_f64() * 100.0 / at.since(begin).as_secs_f64();
            Reply::Progress((percent as u8).min(99))
        };
        // Replay to the action first. Both runs branch from there, and requests for earlier times reuse it.
        if let (fork, Progress::OutOfBudget) = self.reach(earlier, since) {
            return progress(fork.now());
        }
        let runs = [acts, earlier, &[]].map(|acts| self.reach(acts, *at));
        if let Some(behind) =
            runs.iter().filter(|run| run.1 != Progress::Reached).map(|run| run.0.now()).min()
        {
            return progress(behind);
        }
        let [(with, _), (without_last, _), (without_any, _)] = runs;
        Reply::Done {
            last: Difference::of(&with, &without_last, since).into(),
            all: earlier.first().map(|first| Difference::of(&with, &without_any, first.at).into()),
        }
    }

    fn reach(&mut self, acts: &[Intervention], at: SimTime) -> (World, Progress) {
        let usable = self.checkpoints.iter().filter(|checkpoint| checkpoint.leads_to(acts, at));
        let nearest = usable.max_by_key(|checkpoint| (checkpoint.world.now(), checkpoint.world.steps()));
        let mut next = nearest.unwrap_or(&self.start).clone();
        let progress = next.advance(acts, at);
        if self.checkpoints.len() == Budget::of(&self.start.world).baseline_copies {
            self.checkpoints.remove(0);
        }
        self.checkpoints.push(next.clone());
        (next.world, progress)
    }
}
