//! The headline about a script: what it does to the waits, or why it didn't run.

use switchyard_actions::intent::{Intent, ScriptIntent};
use switchyard_actions::policy::{policy_title, policy_wanted};
use switchyard_actions::thing::Thing;
use switchyard_actions::words::counted;
use switchyard_engine::compare::scoreboard::{BASELINE, LongestWait, RIVALS, Scores};
use switchyard_format::{amount, rounded};
use switchyard_sim::{Command, DecodedCommand, World};

use super::{Failure, Purpose, ScriptState, Stage};
use crate::captions::{Caption, Offer, Topic};
use crate::queue_table::score_text;
use crate::scene_state::SceneState;

/// A job starves if it waits this many times as long as any job does under the baseline, and at least an hour.
const STARVATION: f64 = 1.5;
const HOUR: f64 = 3_600.0;

impl ScriptState {
    /// The caption, unless the visitor has since done something that has its own story.
    pub fn caption(&self, world: &World, is_open: bool, is_playing: bool) -> Option<Caption> {
        let is_latest = match world.interventions().last().map(|act| act.command.decode()) {
            None | Some(DecodedCommand::Plain(Command::SetScript(_))) => true,
            Some(DecodedCommand::Plain(Command::SetBackfill(_)) | DecodedCommand::TimeLimits(_)) => is_open,
            Some(DecodedCommand::Plain(_) | DecodedCommand::ArrivalRate(_)) => false,
        };
        if let Some(failure) = &self.failure {
            let matters = is_open && (is_latest || failure.stage != Stage::Replay);
            return (matters || is_latest && failure.stage == Stage::Live)
                .then(|| self.failure_caption(failure, world, is_open));
        }
        if !is_open {
            return None;
        }
        if matches!(self.scoring, Some((_, Purpose::Run))) {
            return Some(scoring());
        }
        if self.live.is_none() {
            let body = "Edit the script or choose an example. Then press Run to let it schedule these jobs.";
            return is_latest.then(|| Caption::new(Topic::Script, "Can you write a better scheduler?", body));
        }
        let scores = self.scores.as_ref().filter(|_| is_latest && self.live == self.working)?;
        let mut caption = verdict(scores, world)?;
        if let Some(longest) = scores.longest.filter(|longest| longest.start > longest.submit) {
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

/// Compares a script's waits with the baseline's.
pub(super) fn verdict(scores: &Scores, world: &World) -> Option<Caption> {
    let ([mean, longest, _], [other_mean, other_longest, _]) = (scores.own?, *scores.rivals.get(BASELINE)?);
    let (other, jobs) = (RIVALS[BASELINE].1, counted(scores.jobs as u64, "job"));
    let ratio = if (mean - other_mean).abs() < 1.0 { 1.0 } else { mean / other_mean };
    let effect = match ratio {
        0.47..0.53 => "halves the mean wait".to_owned(),
        ..0.98 => format!("cuts the mean wait by {:.0}%", 100.0 * (1.0 - ratio)),
        ..1.02 => format!("matches the mean wait of {other}"),
        ..1.95 => format!("raises the mean wait by {:.0}%", 100.0 * (ratio - 1.0)),
        ..1_000.0 => format!("multiplies the mean wait by {}", amount(ratio)),
        _ => format!("raises the mean wait to {}", rounded(mean)),
    };
    let starved = scores.longest.filter(|_| longest >= (STARVATION * other_longest).max(HOUR));
    Some(if let Some(LongestWait { job, baseline_wait: wait_there, .. }) = starved {
        let (job, conjunction) = (world.names().job(job), if ratio < 1.02 { "but" } else { "and" });
        let there = if wait_there < 1.0 {
            "starts at once".to_owned()
        } else {
            format!("waits {}", rounded(wait_there))
        };
        Caption::new(
            Topic::Script,
            format!("Your scheduler {effect} {conjunction} starves job {job}."),
            format!("In a replay of all {jobs}, it waits {}. With {other}, it {there}.", rounded(longest)),
        )
    } else {
        let [mean, longest, other_mean, other_longest] =
            [mean, longest, other_mean, other_longest].map(rounded);
        Caption::new(
            Topic::Script,
            format!("Your scheduler {effect}."),
            format!(
                "In a replay of all {jobs}, the mean wait is {mean} and the maximum is {longest}. With {other}, they are \
                 {other_mean} and {other_longest}."
            ),
        )
    })
}

/// The priority of the selected job, or else of the first in the queue, as the editor shows it: `0.50 for job 121`.
pub fn sample(scene: &SceneState, selected: Option<Thing>) -> Option<String> {
    let chosen = scene.scores.iter().find(|(job, _)| selected == Some(Thing::Job(*job)));
    let (job, score) = chosen.or(scene.scores.first())?;
    Some(format!("{} for job {}", score_text(*score), scene.names.job(*job)))
}
