//! Replays a run with and without an action, in slices, from a bounded number of checkpoints.

use std::mem::discriminant;

use serde::{Deserialize, Serialize};
use switchyard_model::SimTime;
use switchyard_sim::{Command, Intervention, Progress, World};

use super::{Difference, split_last_act};
use crate::commands::describe_command;
use crate::mark::Mark;
use crate::timeline::Budget;

/// Events per request. This takes under a second, so progress is visible and newer requests don't wait long.
const SLICE: u64 = 400_000;
/// A request takes a checkpoint at the last action, and one each of the run with all actions, without the last, and without any.
const CHECKPOINTS_NEEDED: usize = 4;
/// Each of these takes a run of its own.
const MOST_EFFECTS: usize = 3;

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
    Done { last: Box<Difference>, all: Option<Box<Difference>>, effects: Vec<Effect> },
}

/// What one command has done by itself, compared with a run that has all the others.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Effect {
    pub action: Intervention,
    pub extra_wait_hours: f64,
    pub extra_work_hours: f64,
}

impl Effect {
    fn of(action: &Intervention, difference: &Difference) -> Self {
        Effect {
            action: action.clone(),
            extra_wait_hours: difference.extra_wait_hours(),
            extra_work_hours: difference.extra_work_hours(),
        }
    }
}

/// The indexes of the commands whose cost only a comparison can tell: the latest of each kind, newest first.
fn worth_comparing(world: &World, acts: &[Intervention]) -> Vec<usize> {
    let mut indexes: Vec<usize> = Vec::new();
    for (index, Intervention { command, .. }) in acts.iter().enumerate().rev() {
        let is_same_kind = |later: &usize| discriminant(&acts[*later].command) == discriminant(command);
        // Silencing hosts costs lost work and time without a leader, which need no comparison.
        let is_skipped = command.silence().is_some()
            || matches!(command, Command::Submit { .. })
            || indexes.iter().any(is_same_kind)
            || describe_command(world.fleet(), world.names(), command).mark == Mark::Mended;
        indexes.extend((!is_skipped).then_some(index));
    }
    indexes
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
            // A run that leaves out an earlier action may refuse a later one, and then goes on without it.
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
        if let (fork, Progress::OutOfBudget) = self.reach(earlier, since, since) {
            return progress(fork.now());
        }
        let runs = [acts, earlier, &[]].map(|acts| self.reach(acts, since, *at));
        if let Some(behind) =
            runs.iter().filter(|run| run.1 != Progress::Reached).map(|run| run.0.now()).min()
        {
            return progress(behind);
        }
        let [(with, _), (without_last, _), (without_any, _)] = runs;
        let of_last = Difference::of(&with, &without_last, since);
        let mut spare =
            (Budget::of(&self.start.world).baseline_copies - CHECKPOINTS_NEEDED).min(MOST_EFFECTS);
        let mut effects = Vec::new();
        for index in worth_comparing(&with, acts) {
            let action = &acts[index];
            if index == earlier.len() && last.len() == 1 {
                effects.push(Effect::of(action, &of_last));
            } else if spare > 0 {
                spare -= 1;
                match self.reach(&[&acts[..index], &acts[index + 1..]].concat(), since, *at) {
                    (behind, Progress::OutOfBudget) => return progress(behind.now()),
                    (without, _) => {
                        effects.push(Effect::of(action, &Difference::of(&with, &without, action.at)));
                    }
                }
            }
        }
        let all = earlier.first().map(|first| Difference::of(&with, &without_any, first.at).into());
        Reply::Done { last: of_last.into(), all, effects }
    }

    /// Advances a run's checkpoint in place, so that it doesn't push out those of the other runs. One at the `fork` is shared, and stays.
    fn reach(&mut self, acts: &[Intervention], fork: SimTime, at: SimTime) -> (World, Progress) {
        let usable =
            self.checkpoints.iter().enumerate().filter(|(_, checkpoint)| checkpoint.leads_to(acts, at));
        let nearest = usable.max_by_key(|(_, checkpoint)| (checkpoint.world.now(), checkpoint.world.steps()));
        let mut next = match nearest {
            None => self.start.clone(),
            Some((_, shared)) if shared.world.now() == fork && (fork < at || shared.done != acts) => {
                shared.clone()
            }
            Some((index, _)) => self.checkpoints.remove(index),
        };
        let progress = next.advance(acts, at);
        if self.checkpoints.len() == Budget::of(&self.start.world).baseline_copies {
            self.checkpoints.remove(0);
        }
        self.checkpoints.push(next.clone());
        (next.world, progress)
    }
}
