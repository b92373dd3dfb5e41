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

/// Each run holds a world, so the least recently used ones are dropped, and sooner in a large cluster.
const MOST_RUNS: usize = 256;
const MOST_NODES: usize = 32_768;

pub struct RunCache {
    lab: Arc<Lab>,
    first_step: Option<Player>,
    runs: VecDeque<(Start, Run)>,
    /// The scorer, which caches the scores of the built-in policies.
    scorer: Option<Scorer>,
    /// Cached grades, keyed by step and [`code_of`] the script. None if the script failed.
    grades: BTreeMap<(String, String), Option<Grade>>,
}

/// Everything that a step's run depends on.
#[derive(Debug, PartialEq)]
struct Start {
    step: usize,
    /// Which visit to the step this is. None on the way to the step's `start_at`, which is the same on every visit.
    visit: Option<u64>,
    now: SimTime,
    /// In an experiment, this depends on the check that the student chose.
    deadline: Option<SimTime>,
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
            deadline: player.experiment_deadline(),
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
            let (end, _) = self.run(Start::of(player), || {
                while !approach.is_done {
                    approach.advance(&mut |_| false).map_err(|problem| player.step().error(&problem))?;
                }
                Ok((Some(approach), Vec::new()))
            })?;
            if let Some(end) = end {
                (player.world, player.approach) = (end.world, None);
                player.arrive()?;
            }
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
        let nodes = self.first_step.as_ref().map_or(1, |player| player.world.fleet().nodes().len());
        self.runs.truncate(MOST_RUNS.min(MOST_NODES / nodes.max(1)));
        Ok(run)
    }

    /// Scores a script for the challenge of a step, on the jobs that the lab shows. A script that fails has no grade.
    pub fn grade(&mut self, step: &str, script: &str) -> Option<Grade> {
        let challenge = self.lab.steps[self.lab.index_of(step)?].challenge()?;
        let script = Script::compile(script).ok()?;
        let grade = self.grades.entry((step.to_owned(), code_of(script.text()))).or_insert_with(|| {
            let source = self.lab.source();
            let scorer = self.scorer.get_or_insert_with(|| Scorer::new(Subject::of(&source)));
            let scores = challenge_entry(&source, &script).and_then(|entry| scorer.score(&entry));
            Some(challenge.grade(&script, &scores.ok()?))
        });
        grade.clone()
    }
}

/// A script without its comments and layout, in which students who follow the same hint differ. A script with a string or a
/// block comment stays as it is, because `//` may mean something else there.
fn code_of(script: &str) -> String {
    let lines = script.lines().filter_map(|line| line.split("//").next());
    let code = lines.flat_map(str::split_whitespace).collect::<Vec<_>>().join(" ");
    if code.contains(['"', '\'', '`']) || code.contains("/*") { script.to_owned() } else { code }
}

#[cfg(test)]
mod tests {
    use super::code_of;

    #[test]
    fn only_comments_and_layout_are_ignored() {
        assert_eq!(code_of("// Ada's\nfn f() {\n\t1 // one\n}"), "fn f() { 1 }");
        for script in ["\"//\".len() + 1", "/* // */ 1", "`a  b`"] {
            assert_eq!(code_of(script), script);
        }
    }
}
