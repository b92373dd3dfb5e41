//! The simulations that attempts at one lab have in common, so that checking a class runs each of them only once.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use switchyard_engine::compare::Subject;
use switchyard_engine::compare::scoreboard::Scorer;
use switchyard_model::SimTime;
use switchyard_scheduler::Script;
use switchyard_sim::{Intervention, Scenario};

use super::lookahead::Lookahead;
use super::{Grade, Lab, Player, challenge_entry};

/// Each run holds a world, so the least recently used ones are dropped.
const MOST_RUNS: usize = 64;

pub struct RunCache {
    lab: Arc<Lab>,
    first_step: Option<Player>,
    runs: VecDeque<(Start, Run)>,
    /// It keeps the scores of the built-in policies.
    scorer: Option<Scorer>,
    /// By step and script.
    grades: BTreeMap<(String, String), Grade>,
}

/// Everything that a step's run depends on.
#[derive(Debug, PartialEq)]
struct Start {
    step: usize,
    /// None on the way to the step's `start_at`, which is the same on every visit.
    visit: Option<u64>,
    now: SimTime,
    digest: String,
    actions: Vec<Intervention>,
    scenario: Scenario,
}

/// The end of a run, and the pauses on the way there.
type Run = (Option<Lookahead>, Vec<(SimTime, String)>);

impl Start {
    fn of(player: &Player) -> Start {
        let world = player.approach.as_ref().map_or(&player.world, |approach| &approach.world);
        Start {
            step: player.index,
            visit: player.approach.is_none().then(|| player.visits[player.index]),
            now: world.now(),
            digest: world.digest().to_string(),
            actions: world.interventions().to_vec(),
            scenario: player.source.scenario.clone(),
        }
    }
}

impl RunCache {
    pub const fn new(lab: Arc<Lab>) -> Self {
        RunCache { lab, first_step: None, runs: VecDeque::new(), scorer: None, grades: BTreeMap::new() }
    }

    pub const fn lab(&self) -> &Arc<Lab> {
        &self.lab
    }

    pub(super) fn player(&mut self) -> Result<Player, String> {
        let player = self.first_step.take().map_or_else(|| Player::new(Arc::clone(&self.lab), None), Ok)?;
        Ok(self.first_step.insert(player).clone())
    }

    /// Has the same effect as calling [`Player::prepare`] until it is done.
    pub(super) fn prepare(&mut self, player: &mut Player) -> Result<(), String> {
        if let Some(mut approach) = player.approach.clone() {
            (player.approach, _) = self.run(Start::of(player), || {
                while !approach.is_done {
                    approach.advance(&mut |_| false).map_err(|problem| player.step().error(&problem))?;
                }
                Ok((Some(approach), Vec::new()))
            })?;
            player.prepare()?;
        }
        if player.ahead.as_ref().is_some_and(|ahead| !ahead.is_done) {
            (player.ahead, player.pauses) = self.run(Start::of(player), || {
                while !player.prepare()? {}
                Ok((player.ahead.take(), player.pauses.clone()))
            })?;
        }
        while !player.prepare()? {}
        Ok(())
    }

    fn run(&mut self, start: Start, simulate: impl FnOnce() -> Result<Run, String>) -> Result<Run, String> {
        let known = self.runs.iter().position(|(other, _)| *other == start);
        let run =
            known.and_then(|index| self.runs.remove(index)).map_or_else(simulate, |(_, run)| Ok(run))?;
        self.runs.push_front((start, run.clone()));
        self.runs.truncate(MOST_RUNS);
        Ok(run)
    }

    /// Scores a script for the challenge of a step, on the jobs that the lab shows.
    pub fn grade(&mut self, step: &str, script: &str) -> Option<Grade> {
        let challenge = self.lab.steps[self.lab.index_of(step)?].challenge.as_ref()?;
        let grade = self.grades.entry((step.to_owned(), script.to_owned())).or_insert_with(|| {
            let source = self.lab.source();
            let scorer = self.scorer.get_or_insert_with(|| Scorer::new(Subject::of(&source)));
            Script::compile(script)
                .and_then(|script| {
                    Ok(challenge.grade(&script, &scorer.score(&challenge_entry(&source, &script)?)?))
                })
                .unwrap_or_else(|error| Grade { is_met: false, text: format!("the script failed ({error})") })
        });
        Some(grade.clone())
    }
}
