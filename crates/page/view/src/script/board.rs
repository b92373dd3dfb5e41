//! What the editor shows, as the JSON that `web/shell/script/main.mjs` describes.

use std::sync::LazyLock;

use serde_json::{Value, json};
use switchyard_actions::words::counted;
use switchyard_engine::compare::scoreboard::{BASELINE, METRICS, RIVALS, Score};
use switchyard_engine::metric::Metric;
use switchyard_lessons::lab::Challenge;
use switchyard_scheduler::Script;
use switchyard_scheduler::metrics::Better;

use super::{ScriptState, fields};

/// The example that a first visit shows.
const STARTER: usize = 1;

/// The challenge outside a lab.
static OPEN_CHALLENGE: LazyLock<Challenge> = LazyLock::new(|| {
    let hints = [
        "To protect long jobs, let the priority grow with `job.pending_minutes`.",
        "Make it grow faster as a job waits. Try `job.pending_minutes * job.pending_minutes / 10 - job.limit_minutes`.",
    ];
    Challenge {
        against: RIVALS[BASELINE].0.to_owned(),
        mean_wait: Some(0.8),
        max_wait: Some(1.25),
        hints: hints.map(str::to_owned).into(),
        ..Challenge::default()
    }
});

/// The name and text of each example.
pub fn examples() -> impl Iterator<Item = [&'static str; 2]> {
    Script::EXAMPLES.iter().chain(&Script::PREEMPTIVE_EXAMPLES).map(|example| [example.name, example.text])
}

impl ScriptState {
    /// The lab's challenge, or else the scene's.
    pub(super) fn goal(&self) -> &Challenge {
        self.challenge.as_deref().unwrap_or(&OPEN_CHALLENGE)
    }

    pub fn view(&self) -> Value {
        // One of the examples would give a lab's answer away.
        let examples: Vec<_> = examples().filter(|_| self.challenge.is_none()).collect();
        let error = self.failure.as_ref().map(|failure| {
            let (error, script) = (&failure.error, &*failure.script);
            let fields::Explained { message, hint, column, replacement } = fields::explain(error, script);
            json!({
                "message": message,
                "hint": hint,
                "script": script,
                "line": error.line,
                "column": column,
                "replacement": replacement,
            })
        });
        let output = match (&self.failure, &self.scores) {
            (Some(failure), _) => failure.error.printed.clone(),
            (None, Some(scores)) if !self.is_busy() => scores.notes.join("\n"),
            _ => String::new(),
        };
        json!({
            "given": { "text": &*self.given.0, "serial": self.given.1 },
            "linked_draft": { "text": self.linked_draft.0, "serial": self.linked_draft.1 },
            "working": self.working.as_ref().map_or("", Script::text),
            "reverts": self.reverts,
            "focuses": self.focuses,
            "runs": self.runs,
            "starter": Script::EXAMPLES[STARTER].text,
            "examples": examples,
            "fields": fields::BY_FUNCTION,
            "is_busy": self.is_busy(),
            "error": error,
            "output": output,
            "is_challenge": self.challenge.is_some(),
            "challenge": self.challenge.as_ref().and_then(|_| self.challenge_view()),
            "goal": self.challenge.is_none().then(|| self.challenge_view()),
            "submits": self.submits,
            "hints": self.hints,
            "example": self.example,
            "board": self.board(),
            "footer": self.footer(),
        })
    }

    fn board(&self) -> Value {
        let own = self.scores.as_ref().and_then(|scores| scores.own.as_ref());
        let rivals = self.scores.as_ref().map_or(&[][..], |scores| &scores.rivals);
        let is_stale = self.is_busy() || self.failure.is_some();
        let cells = |score: Option<&Score>, is_judged: bool| -> Vec<Value> {
            let cell = |(index, metric): (usize, &Metric)| {
                let Some(value) = score.map(|score| score[index]) else {
                    return json!({ "text": "–", "share": 0, "tone": "" });
                };
                let most = rivals.iter().chain(own).map(|score| score[index]).fold(0.0, f64::max);
                let tone = if is_judged { tone(index, value, rivals) } else { "" };
                let share = if most > 0.0 { value / most } else { 0.0 };
                json!({ "text": metric.text(value), "share": share, "tone": tone })
            };
            METRICS.iter().enumerate().map(cell).collect()
        };
        let is_comparable = self.scores.as_ref().is_none_or(|scores| scores.mismatch.is_none());
        let note = match own {
            _ if self.scoring.as_ref().is_some_and(|(candidate, _)| candidate.script.is_some()) => "Scoring…",
            None => "Not run yet",
            Some(_) if self.failure.is_some() => "Previous run",
            Some(_) if !is_comparable => "Not comparable",
            Some(_) => "",
        };
        let kind = if is_stale || own.is_none() { "yours stale" } else { "yours" };
        let mut rows = vec![
            json!({ "name": "Yours", "note": note, "kind": kind, "cells": cells(own, !is_stale && is_comparable) }),
        ];
        let against = self.challenge.as_ref().map_or(RIVALS[BASELINE].0, |challenge| &challenge.against);
        for (index, (name, title)) in RIVALS.into_iter().enumerate() {
            let kind = if name == against { "baseline" } else { "" };

            rows.push(
                json!({ "name": title, "note": "", "kind": kind, "cells": cells(rivals.get(index), false) }),
            );
        }
        let jobs = self
            .scores
            .as_ref()
            .map_or_else(|| "jobs".to_owned(), |scores| counted(scores.jobs as u64, "job"));
        let columns = METRICS.map(|metric| json!({ "name": metric.title(), "about": metric.definition() }));
        json!({ "title": format!("Same {jobs}"), "columns": columns, "rows": rows })
    }

    fn footer(&self) -> Value {
        let challenge = self.goal();
        let is_met = self.failure.is_none() && self.is_met();
        let (title, text) = match (&self.failure, &self.scores) {
            (Some(failure), _) => {
                let place =
                    failure.error.line.map_or_else(|| "the error".to_owned(), |line| format!("line {line}"));
                ("", format!("Fix {place} and press Run to update your scores."))
            }
            (None, None) if self.is_busy() => ("", "Replaying all jobs…".to_owned()),
            (None, None) => ("", "Press Run to score your script.".to_owned()),
            (None, Some(scores)) if is_met => ("Challenge met:", format!("{}.", challenge.goal(scores))),
            (None, Some(scores)) => ("Challenge:", format!("reach {}.", challenge.goal(scores))),
        };
        json!({ "title": title, "text": text, "is_met": is_met, "hints": challenge.hints })
    }
}

/// Whether a value beats all rivals, or loses to them all. Values that read the same are a tie.
fn tone(index: usize, value: f64, rivals: &[Score]) -> &'static str {
    let metric = METRICS[index];
    let is_tied = rivals.iter().any(|rival| metric.text(rival[index]) == metric.text(value));
    let beaten = rivals.iter().filter(|rival| (value < rival[index]) == (metric.better() == Better::Lower));
    match beaten.count() {
        _ if is_tied => "",
        0 => "worst",
        count if count == rivals.len() => "best",
        _ => "",
    }
}
