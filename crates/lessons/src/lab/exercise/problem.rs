//! What the topics have in common, and how their rounds are drawn.

use std::fmt::Debug;
use std::sync::Arc;

use rand::Rng as _;
use serde::Deserialize;
use switchyard_model::{Stream, stream};

use super::picture::Picture;
use super::{ROUNDS, checkpoints, fair_share, inference, leases, time_limits};

/// The value of each handle, in minutes or seconds. The second is 0 if there is only one.
pub(super) type Positions = [u32; 2];

/// Something to drag along a time axis.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Handle {
    /// The words before its value.
    pub name: &'static str,
    pub unit: &'static str,
    pub min: u32,
    pub max: u32,
    pub step: u32,
    pub(super) start: u32,
}

impl Handle {
    pub fn text(&self, value: u32) -> String {
        format!("{value} {}", self.unit)
    }

    pub(super) fn snap(&self, value: u32) -> u32 {
        value.clamp(self.min, self.max) / self.step * self.step
    }
}

/// A topic with one set of numbers.
pub(super) trait Problem: Debug + Send + Sync {
    fn handles(&self) -> &'static [Handle];
    /// The numbers that the student is given, with their labels.
    fn facts(&self) -> Vec<(&'static str, String)>;
    fn wins(&self, answer: Positions) -> bool;
    /// The answer that the lab's rule gives.
    fn solution(&self) -> Positions;
    /// The rule, worked out for these numbers.
    fn explanation(&self) -> String;
    /// An answer before it has run, which must not give away its result.
    fn plan(&self, answer: Positions) -> Picture;
    /// The strip and the lane that sum up a result.
    fn key_lane(&self) -> (usize, usize);
    /// Simulates an answer.
    fn run(&self, answer: Positions) -> Result<Picture, String>;
}

impl dyn Problem {
    pub(super) fn start(&self) -> Positions {
        [0, 1].map(|index| self.handles().get(index).map_or(0, |handle| handle.start))
    }

    pub(super) fn allows(&self, answer: Positions) -> bool {
        answer == [0, 1].map(|index| self.handles().get(index).map_or(0, |handle| handle.snap(answer[index])))
    }

    pub(super) fn all_answers(&self) -> Vec<Positions> {
        let values = |index: usize| match self.handles().get(index) {
            Some(handle) => (handle.min..=handle.max).step_by(handle.step as usize),
            None => (0..=0).step_by(1),
        };
        values(0).flat_map(|first| values(1).map(move |second| [first, second])).collect()
    }
}

#[derive(Clone, Copy, Debug, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
pub(super) enum Topic {
    TimeLimits,
    FairShare,
    Checkpoints,
    Leases,
    Inference,
}

impl Topic {
    pub(super) fn practice(self) -> Arc<dyn Problem> {
        match self {
            Topic::TimeLimits => Arc::new(time_limits::PRACTICE),
            Topic::FairShare => Arc::new(fair_share::PRACTICE),
            Topic::Checkpoints => Arc::new(checkpoints::practice()),
            Topic::Leases => Arc::new(leases::PRACTICE),
            Topic::Inference => Arc::new(inference::PRACTICE),
        }
    }

    fn draw(self, dice: &mut Dice) -> Arc<dyn Problem> {
        match self {
            Topic::TimeLimits => Arc::new(time_limits::draw(dice)),
            Topic::FairShare => Arc::new(fair_share::draw(dice)),
            Topic::Checkpoints => Arc::new(checkpoints::draw(dice)),
            Topic::Leases => Arc::new(leases::draw(dice)),
            Topic::Inference => Arc::new(inference::draw(dice)),
        }
    }

    /// Draws rounds that the rule wins. The starting position and the practice's solution lose them all, no answer wins
    /// two, and at most a fifth of the answers win each.
    pub(super) fn rounds(self, seed: u32) -> Vec<Arc<dyn Problem>> {
        const DRAWS_PER_SET: usize = 30;
        let (mut dice, practice) = (Dice(stream(seed.into(), "rounds")), self.practice());
        let answers = practice.all_answers();
        // The first rounds may leave no room for the last one, so this sometimes has to start over.
        loop {
            let (mut rounds, mut must_lose) = (Vec::new(), vec![practice.start(), practice.solution()]);
            for _ in 0..DRAWS_PER_SET {
                let problem = self.draw(&mut dice);
                if must_lose.iter().any(|answer| problem.wins(*answer)) {
                    continue;
                }
                let winners: Vec<_> =
                    answers.iter().copied().filter(|answer| problem.wins(*answer)).collect();
                if winners.contains(&problem.solution()) && (2..=answers.len() / 5).contains(&winners.len()) {
                    must_lose.extend(winners);
                    rounds.push(problem);
                }
                if rounds.len() == ROUNDS {
                    return rounds;
                }
            }
        }
    }
}

/// Draws that don't depend on the sampling algorithms of `rand`, which may change between its versions.
pub(super) struct Dice(pub(super) Stream);

impl Dice {
    pub(super) fn between(&mut self, min: u32, max: u32) -> u32 {
        min + self.0.next_u32() % (max - min + 1)
    }

    pub(super) fn pick(&mut self, values: &[u32]) -> u32 {
        values[self.between(1, values.len() as u32) as usize - 1]
    }
}
