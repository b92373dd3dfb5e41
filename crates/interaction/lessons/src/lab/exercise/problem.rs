//! What the topics have in common, and how their rounds are drawn.

use std::fmt::Debug;
use std::sync::Arc;

use rand::Rng as _;
use serde::Deserialize;
use switchyard_model::{Stream, stream};

use super::picture::{Lane, Picture};
use super::{ROUNDS, checkpoints, fair_share, gaps, inference, leases, mornings, time_limits};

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
    /// How far apart the slider's positions are. A typed answer can be any whole number between them.
    pub step: u32,
    pub(super) start: u32,
}

impl Handle {
    pub fn text(&self, value: u32) -> String {
        format!("{value} {}", self.unit)
    }

    pub(super) fn allows(&self, value: u32) -> bool {
        (self.min..=self.max).contains(&value)
    }
}

/// The first of these mistakes that was made.
pub(super) fn first_mistake(mistakes: &[(bool, &'static str)]) -> Option<&'static str> {
    mistakes.iter().find(|(is_made, _)| *is_made).map(|(_, kind)| *kind)
}

/// A topic with one set of numbers.
pub(super) trait Problem: Debug + Send + Sync {
    fn handles(&self) -> &'static [Handle];
    /// The numbers that the student is given, with their labels.
    fn facts(&self) -> Vec<(&'static str, String)>;
    /// What to do, if the step's text can't say because the situation varies.
    fn task(&self) -> String {
        String::new()
    }
    /// The formula that stays in view once the lab has introduced it.
    fn formula(&self) -> Option<&'static str> {
        None
    }
    /// The kind of mistake that an answer makes, as the teacher sees it.
    fn mistake(&self, answer: Positions) -> Option<&'static str>;
    fn wins(&self, answer: Positions) -> bool {
        self.mistake(answer).is_none()
    }
    /// The answer that the lab's rule gives, at a position of the sliders.
    fn solution(&self) -> Positions;
    /// That answer as the explanation works it out, which a student can type.
    fn exact_solution(&self) -> Positions {
        self.solution()
    }
    /// The rule, worked out for these numbers.
    fn explanation(&self) -> String;
    /// An answer before it has run, which must not give away its result.
    fn plan(&self, answer: Positions) -> Picture;
    /// The strip and the lane that sum up a result, if the next round repeats it for comparison.
    fn key_lane(&self) -> Option<(usize, usize)> {
        None
    }
    /// A lane that plots how well these tries did, if the topic has a curve.
    fn plot(&self, _tries: &[Positions], _shows_curve: bool) -> Option<Lane> {
        None
    }
    /// Simulates an answer.
    fn run(&self, answer: Positions) -> Result<Picture, String>;
}

impl dyn Problem {
    pub(super) fn start(&self) -> Positions {
        [0, 1].map(|index| self.handles().get(index).map_or(0, |handle| handle.start))
    }

    /// An answer next to the rule's.
    pub(super) fn compare(&self, answer: Positions) -> [String; 2] {
        [answer, self.exact_solution()].map(|[first, second]| match self.handles() {
            [_, last] => format!("{first} and {second}\u{a0}{}", last.unit),
            handles => format!("{first}\u{a0}{}", handles[0].unit),
        })
    }

    pub(super) fn allows(&self, answer: Positions) -> bool {
        (0..2).all(|index| {
            self.handles().get(index).map_or(answer[index] == 0, |handle| handle.allows(answer[index]))
        })
    }

    /// Simulates an answer. A losing one often meets the other goals only because of its mistake, so they stay undecided.
    pub(super) fn result(&self, answer: Positions) -> Result<Picture, String> {
        let mut picture = self.run(answer)?;
        if !self.wins(answer) {
            for goal in &mut picture.goals {
                goal.result.take_if(|(is_met, _)| *is_met);
            }
        }
        Ok(picture)
    }

    /// Every position of the sliders.
    pub(super) fn all_answers(&self) -> Vec<Positions> {
        let values = |index: usize| match self.handles().get(index) {
            Some(handle) => (handle.min..=handle.max).step_by(handle.step as usize),
            None => (0..=0).step_by(1),
        };
        values(0).flat_map(|first| values(1).map(move |second| [first, second])).collect()
    }
}

/// How many different situations each topic has.
pub(super) const SITUATIONS: usize = 3;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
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

    /// Draws one problem of an endless series. The situations take turns, so that a streak has to cover them all.
    pub(super) fn varied(self, seed: u32, series: &str, index: usize) -> Arc<dyn Problem> {
        let (dice, situation) =
            (&mut Dice(stream(seed.into(), &format!("{series} {index}"))), index % SITUATIONS);
        loop {
            let problem: Arc<dyn Problem> = match self {
                Topic::TimeLimits => Arc::new(gaps::vary(situation, dice)),
                Topic::FairShare => Arc::new(fair_share::vary(situation, dice)),
                Topic::Checkpoints => Arc::new(checkpoints::vary(situation, dice)),
                Topic::Leases => Arc::new(leases::vary(situation, dice)),
                Topic::Inference => Arc::new(mornings::vary(situation, dice)),
            };
            let solution = problem.solution();
            if problem.allows(solution) && problem.wins(solution) && !problem.wins(problem.start()) {
                return problem;
            }
        }
    }

    /// Draws a set of rounds that the rule wins. The starting position and the practice's solution lose them all, no answer wins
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
