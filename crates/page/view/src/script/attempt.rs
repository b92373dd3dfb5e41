//! A challenge: the verdict on the last script, and the JSON that `web/shell/script/attempts.mjs` stores and plots.

use serde_json::{Value, json};
use switchyard_actions::words::counted;
use switchyard_controls::intent::{Intent, ScriptIntent};
use switchyard_engine::compare::scoreboard::{BASELINE, RIVALS, Score, Scores};
use switchyard_format::{rounded, spelled};
use switchyard_lessons::lab::Challenge;
use switchyard_scheduler::Script;
use switchyard_sim::World;

use super::{Purpose, ScriptState};
use crate::captions::{Caption, Offer, Topic};

/// The two axes, as indexes of a [`Score`].
const MEAN: usize = 0;
const LONGEST: usize = 1;
const AXES: [&str; 2] = ["mean wait", "longest wait"];
/// About how many bars the histogram has.
const BARS: f64 = 16.0;

/// A challenge with the scores that its goals depend on.
struct Judge<'a> {
    challenge: &'a Challenge,
    scores: &'a Scores,
    mistake: Option<&'a str>,
    /// The most that each wait may be, in seconds.
    goals: [Option<f64>; 2],
}

impl Judge<'_> {
    fn goal(&self) -> String {
        let part = |axis: usize| Some(format!("the {} within {}", AXES[axis], spelled(self.goals[axis]?)));
        let parts: Vec<_> = [LONGEST, MEAN].into_iter().filter_map(part).collect();
        format!("keep {}.", parts.join(" and "))
    }

    /// By how much a score misses the goal on this axis.
    fn excess(&self, score: Score, axis: usize) -> Option<f64> {
        Some(score[axis] - self.goals[axis]?).filter(|excess| *excess > 0.0)
    }

    fn verdict(&self, script: &Script) -> Option<String> {
        let score = self.scores.own?;
        let [mean, longest] = [MEAN, LONGEST].map(|axis| spelled(score[axis]));
        if self.challenge.grade_with(script, self.scores, self.mistake).is_met {
            return Some(format!("Goal met: the mean wait is {mean}, and the longest is {longest}."));
        }
        let missed = [LONGEST, MEAN].into_iter().find_map(|axis| Some((axis, self.excess(score, axis)?)));
        let Some((axis, excess)) = missed else {
            return Some(format!(
                "Not yet: {}.",
                self.mistake.unwrap_or("this challenge needs a schedule function")
            ));
        };
        let subject = match self.scores.longest.filter(|_| axis == LONGEST) {
            Some(longest) => format!("job {} waits", longest.job),
            None => format!("the {} is", AXES[axis]),
        };
        let (value, goal) = (spelled(score[axis]), spelled(self.goals[axis]?));
        Some(if value == goal {
            format!("Not yet: {subject} {} too long.", spelled(excess.ceil()))
        } else {
            format!("Not yet: {subject} {value}, and the goal is {goal} or less.")
        })
    }

    fn waits(&self, score: Score) -> [Value; 2] {
        [MEAN, LONGEST].map(|axis| {
            let excess = self.excess(score, axis).map(|excess| rounded(excess.ceil()));
            json!({ "secs": score[axis], "text": rounded(score[axis]), "excess": excess })
        })
    }

    /// The goal for the longest wait falls between two bars, so each bar is either within it or over it.
    fn histogram(&self, longest: f64) -> Value {
        let (waits, goal) = (&self.scores.waits, self.goals[LONGEST]);
        let span = longest.max(goal.unwrap_or(0.0)).max(60.0);
        let aligned = goal.filter(|goal| 4.0 * BARS * goal > span);
        let width = aligned.map_or(span / BARS, |goal| goal / (BARS * goal / span).ceil());
        let bar_of = |wait: f64| ((wait / width - 1e-9).ceil() as usize).saturating_sub(1);
        let mut counts = vec![0_u32; bar_of(span) + 1];
        waits.iter().for_each(|wait| counts[bar_of(wait.min(span))] += 1);
        let late = |limit: f64| match waits.iter().filter(|wait| **wait > limit).count() {
            0 => "no job waits".to_owned(),
            1 => "1 job waits".to_owned(),
            count => format!("{} wait", counted(count as u64, "job")),
        };
        let summary = goal.map_or_else(
            || format!("{} over an hour", late(3_600.0)),
            |goal| format!("{} too long", late(goal)),
        );
        json!({ "width": width, "counts": counts, "summary": summary })
    }
}

impl ScriptState {
    fn judge(&self) -> Option<Judge<'_>> {
        let (challenge, scores) = (self.goal(), self.scores.as_ref()?);
        let bounds = challenge.bounds(&scores.rivals);
        let goals = [MEAN, LONGEST].map(|axis| Some(bounds.iter().find(|(index, _)| *index == axis)?.1));
        Some(Judge { challenge, scores, goals, mistake: self.mistake.as_deref() })
    }

    /// The most that the mean and the longest wait may be, in seconds.
    pub(super) fn limits(&self) -> Option<[f64; 2]> {
        let [mean, longest] = self.judge()?.goals;
        Some([mean?, longest?])
    }

    /// The goal until the visitor has run a script, and then the verdict.
    fn headline(&self, judge: &Judge<'_>) -> String {
        let verdict =
            self.working.as_ref().filter(|_| self.is_attempt).and_then(|script| judge.verdict(script));
        verdict.unwrap_or_else(|| format!("Goal: {}", judge.goal()))
    }

    /// Replaces the caption of a lab's step, whose text is `instructions`.
    pub fn challenge_caption(&self, instructions: &str, world: &World, is_open: bool) -> Option<Caption> {
        let judge = self.challenge.as_ref().and_then(|_| self.judge())?;
        let goal = format!("Challenge {}: {}", self.position.0, judge.goal());
        let mut caption = if let Some(failure) = &self.failure {
            Caption { body: goal, ..self.failure_caption(failure, world, true) }
        } else if matches!(self.scoring, Some((_, Purpose::Run))) {
            Caption { body: goal, ..super::caption::scoring() }
        } else if self.is_attempt {
            let script = self.working.as_ref().filter(|_| judge.scores.own.is_some());
            let goal_met = script.map(|_| self.is_met());
            Caption { goal_met, ..Caption::new(Topic::Script, self.headline(&judge), goal) }
        } else {
            Caption::new(Topic::Script, self.headline(&judge), instructions)
        };
        if !is_open {
            caption.offers = vec![Offer::new("Back to your script", Intent::Script(ScriptIntent::Edit))];
        }
        Some(caption)
    }

    pub(super) fn challenge_view(&self) -> Option<Value> {
        let judge = self.judge()?;
        let scores = judge.scores;
        let rivals = RIVALS
            .iter()
            .zip(&scores.rivals)
            .map(|((_, name), score)| json!({ "name": name, "waits": judge.waits(*score) }));
        let result = self.working.as_ref().zip(scores.own).map(|(script, score)| {
            json!({
                "script": script.text(),
                "waits": judge.waits(score),
                "is_met": self.is_met(),
                "is_attempt": self.is_attempt || self.challenge.is_none(),
                "backfill": self.has_backfill,
                "histogram": judge.histogram(score[LONGEST]),
                "job": scores.longest.filter(|longest| longest.start > longest.submit).map(|longest| longest.job.to_string()),
            })
        });
        Some(json!({
            "step": self.context.as_ref()?.1,
            "count": self.position.1,
            "headline": self.headline(&judge),
            "jobs": counted(scores.jobs as u64, "job"),
            "goals": judge.goals.map(|goal| goal.map(|secs| json!({ "secs": secs, "text": rounded(secs) }))),
            "baseline": BASELINE,
            "rivals": Vec::from_iter(rivals),
            "result": result,
        }))
    }
}
