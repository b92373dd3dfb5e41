//! The headline about a script: its goal, and how close it came or why it didn't run.

use switchyard_actions::policy::{policy_title, policy_wanted};
use switchyard_actions::thing::Thing;
use switchyard_controls::intent::{Intent, ScriptIntent};
use switchyard_controls::scenes::Scene;
use switchyard_engine::compare::scoreboard::{BASELINE, RIVALS, Scores};
use switchyard_format::rounded;
use switchyard_sim::{Command, World};

use super::{Failure, Purpose, ScriptState, Stage};
use crate::captions::{Caption, Offer, Topic};
use crate::queue_table::score_text;
use crate::scene_state::SceneState;
use crate::scenes::ending;

impl ScriptState {
    /// The goal while the editor is open. Otherwise, there is only a caption if the script has just failed in the cluster.
    pub fn caption(&self, world: &World, is_open: bool, is_playing: bool) -> Option<Caption> {
        if !is_open {
            let is_latest =
                world.interventions().last().is_none_or(|act| matches!(act.command, Command::SetScript(_)));
            let failure =
                self.failure.as_ref().filter(|failure| is_latest && failure.stage == Stage::Live)?;
            return Some(self.failure_caption(failure, world, false));
        }
        let goal = self.limits().map_or_else(
            || "Write a scheduler that beats Slurm.".to_owned(),
            |[mean, longest]| {
                if mean < 1.0 {
                    return "Start every job without a wait.".to_owned();
                }
                format!("Cut the mean wait to {}, with no wait over {}.", rounded(mean), rounded(longest))
            },
        );
        let news = match &self.failure {
            Some(failure) => Some(self.failure_caption(failure, world, true)),
            None => matches!(self.scoring, Some((_, Purpose::Run))).then(scoring),
        };
        if let Some(news) = news {
            return Some(Caption { title: goal, body: news.text(), ..news });
        }

        let scores = self.scores.as_ref().filter(|_| self.live.is_some() && self.live == self.working);
        let Some((scores, body)) =
            scores.and_then(|scores| Some((scores, verdict(scores, self.limits()?, world)?)))
        else {
            return Some(Caption::new(
                Topic::Script,
                goal,
                "Edit the script or choose an example, and then run it on these jobs.",
            ));
        };
        let mut caption = Caption::new(Topic::Script, goal, body);
        if self.is_solved() {
            (caption.title, caption.goal_met) = ("Your scheduler meets the goal.".to_owned(), Some(true));
            caption.offers = ending(Scene::Forecast).into();
        } else if let Some(longest) = scores.longest.filter(|longest| longest.start > longest.submit) {
            let label = format!("Follow job {}", world.job_name(longest.job));
            caption.offers.push(Offer::new(label, Intent::Script(ScriptIntent::Follow)));
        }
        // A paused cluster commits nothing.
        if !is_playing && world.policy().script() != self.live.as_ref() {
            caption.offers.push(Offer::new("Play to apply it", Intent::Play));
        }
        Some(caption)
    }

    pub(super) fn failure_caption(&self, failure: &Failure, world: &World, is_open: bool) -> Caption {
        let place = failure.error.line.map(|line| format!(" on line {line}")).unwrap_or_default();
        let (title, body) = match failure.stage {
            _ if failure.script.is_empty() => (
                "Scripts can't be scored on these jobs.".to_owned(),
                super::fields::explain(&failure.error, "").message,
            ),
            Stage::Rejected => (
                format!("Your script didn't run because of an error{place}."),
                match (&self.live, &self.live_failure) {
                    (_, Some(_)) => {
                        "The cluster is still running without the function that failed.".to_owned()
                    }
                    (Some(_), None) => "The cluster is still using the last version that worked.".to_owned(),
                    (None, None) => {
                        format!("The cluster is still using {}.", policy_title(&policy_wanted(world)))
                    }
                },
            ),
            Stage::Replay => (
                format!("Your script has an error{place}."),
                "It failed in a replay of all jobs, so it has no new scores.".to_owned(),
            ),
            Stage::Live => (
                format!("Your script stopped because of an error{place}."),
                "The cluster keeps running without the function that failed until you fix it.".to_owned(),
            ),
        };
        let offer = match failure.stage {
            _ if !is_open => Some(Offer::main("Show the error", Intent::Script(ScriptIntent::Edit))),
            Stage::Rejected if self.working.is_some() => {
                Some(Offer::new("Undo my edits", Intent::Script(ScriptIntent::Revert)))
            }
            _ => None,
        };
        Caption { offers: offer.into_iter().collect(), ..Caption::new(Topic::Script, title, body) }
    }
}

pub(super) fn scoring() -> Caption {
    let body = "It takes over the cluster once it has scheduled every job without an error.";
    let offers = vec![Offer::new("Cancel", Intent::Script(ScriptIntent::Cancel))];
    Caption { offers, ..Caption::new(Topic::Script, "Scoring your script…", body) }
}

/// Compares a script's mean and longest wait with their limits.
pub(super) fn verdict(scores: &Scores, limits: [f64; 2], world: &World) -> Option<String> {
    let (own, rival) = (scores.own?, scores.rivals.get(BASELINE)?);
    // A near miss would read the same as its limit.
    let [mean, longest] = [0, 1].map(|axis| match rounded(own[axis]) {
        wait if own[axis] > limits[axis] && wait == rounded(limits[axis]) => {
            format!("{} too long", rounded((own[axis] - limits[axis]).ceil()))
        }
        wait => wait,
    });
    let job = scores
        .longest
        .map_or_else(|| "one job".to_owned(), |longest| format!("job {}", world.job_name(longest.job)));
    Some(match (own[0] <= limits[0], own[1] <= limits[1]) {
        (true, true) => {
            format!("Your mean wait is {mean}. With {}, it is {}.", RIVALS[BASELINE].1, rounded(rival[0]))
        }
        (true, false) => format!("Your mean wait is low enough, but {job} still waits {longest}."),
        (false, true) => format!("Your mean wait is still {mean}, but no job waits too long."),
        (false, false) => format!("Your mean wait is still {mean}, and {job} waits {longest}."),
    })
}

/// The priority of the selected job, or else of the first in the queue, as the editor shows it: `0.50 for job 121`.
pub fn sample(scene: &SceneState, selected: Option<Thing>) -> Option<String> {
    let chosen = scene.scores.iter().find(|(job, _)| selected == Some(Thing::Job(*job)));
    let (job, score) = chosen.or(scene.scores.first())?;
    Some(format!("{} for job {}", score_text(*score), scene.names.job(*job)))
}
