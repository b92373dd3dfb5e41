//! Runs a world with and without an act, a slice at a time, from a bounded number of checkpoints.

use serde::{Deserialize, Serialize};
use switchyard_model::SimTime;
use switchyard_sim::{Intervention, Progress, World};

use super::{Difference, Load, split_last_act};

/// Events for one request: some tenths of a second, so that progress shows and a newer request soon has its turn.
const SLICE: u64 = 400_000;
/// Copies of the world that are kept beside its start.
const CHECKPOINTS: usize = 10;

/// Asks what the last act has changed by some moment.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Request {
    /// All that the visitor did, in order.
    pub acts: Vec<Intervention>,
    pub at: SimTime,
}

#[derive(Debug, Serialize, Deserialize)]
pub enum Reply {
    /// So many per cent are done: ask again.
    Progress(u8),
    Done(Box<Difference>),
}

#[derive(Clone, Debug)]
struct Checkpoint {
    world: World,
    done: Vec<Intervention>,
}

impl Checkpoint {
    /// Whether the run with these acts passes through here on its way to `at`.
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
            // The page's world, which is the same, has accepted it.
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
    /// The one that was used last comes last.
    checkpoints: Vec<Checkpoint>,
}

impl Replayer {
    /// `world` is the run at its start.
    pub fn new(mut world: World) -> Self {
        // The page checks the course that it shows.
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
        // The moment of the act first: both courses start from it, and so does a look back.
        if let (fork, Progress::OutOfBudget) = self.reach(earlier, since) {
            return progress(fork.now());
        }
        let runs = [acts, earlier, &[]].map(|acts| self.reach(acts, *at));
        if let Some(behind) =
            runs.iter().filter(|run| run.1 != Progress::Reached).map(|run| run.0.now()).min()
        {
            return progress(behind);
        }
        let [(with, _), (without, _), (untouched, _)] = runs;
        let untouched = Load::recent(&untouched, Load::COMPARED);
        Reply::Done(Box::new(Difference { untouched, ..Difference::of(&with, &without, since) }))
    }

    fn reach(&mut self, acts: &[Intervention], at: SimTime) -> (World, Progress) {
        let usable = self.checkpoints.iter().filter(|checkpoint| checkpoint.leads_to(acts, at));
        let nearest = usable.max_by_key(|checkpoint| (checkpoint.world.now(), checkpoint.world.steps()));
        let mut next = nearest.unwrap_or(&self.start).clone();
        let progress = next.advance(acts, at);
        if self.checkpoints.len() == CHECKPOINTS {
            self.checkpoints.remove(0);
        }
        self.checkpoints.push(next.clone());
        (next.world, progress)
    }
}
