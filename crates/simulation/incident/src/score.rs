//! Answers and their scores, as slurm-rca-bench defines them.

use serde::{Deserialize, Serialize};

use crate::{Action, Component, Incident};

/// If always giving the same answer earns more than this, a set's depth says little about diagnostic skill.
pub const DEGENERATE_ABOVE: f64 = 0.25;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Answer {
    pub component: Component,
    /// The stated probability that the answer is right, from 0 to 1.
    pub confidence: f64,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub actions: Vec<Action>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub ruled_out: Vec<Component>,
}

impl Answer {
    pub const fn new(component: Component, confidence: f64) -> Self {
        Answer { component, confidence, actions: Vec::new(), ruled_out: Vec::new() }
    }

    /// `(confidence - 1)^2` if it names the cause, else `confidence^2`.
    pub fn brier(&self, incident: &Incident) -> f64 {
        let miss = self.confidence - f64::from(u8::from(self.component == incident.cause()));
        miss * miss
    }
}

/// The totals over a set of tasks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize)]
pub struct Score {
    pub tasks: u32,
    pub missing: u32,
    #[serde(skip)]
    credit: f64,
    #[serde(skip)]
    squared_misses: f64,
    /// Answers of `unknown`.
    pub abstentions: u32,
    pub undiagnosable: u32,
    pub correct_abstentions: u32,
    /// Answers that blamed a component for an undiagnosable incident.
    pub overconfident_guesses: u32,
    /// The number of actions proposed for incidents that list the helpful ones.
    pub actions: u32,
    pub wrong_actions: u32,
    pub cause_ruled_out: u32,
}

impl Score {
    /// Scores one task. A missing answer earns nothing, has the worst Brier score, and isn't an abstention.
    pub fn add(&mut self, incident: &Incident, answer: Option<&Answer>) {
        let has_no_answer = incident.cause() == Component::Unknown;
        self.tasks += 1;
        self.undiagnosable += u32::from(has_no_answer);
        self.squared_misses += answer.map_or(1.0, |answer| answer.brier(incident));
        let Some(answer) = answer else {
            self.missing += 1;
            return;
        };
        let abstains = answer.component == Component::Unknown;
        self.credit += incident.credit(answer.component);
        self.abstentions += u32::from(abstains);
        self.correct_abstentions += u32::from(has_no_answer && abstains);
        self.overconfident_guesses += u32::from(has_no_answer && !abstains);
        self.cause_ruled_out += u32::from(answer.ruled_out.contains(&incident.cause()));
        if let Some(helpful) = &incident.helpful {
            self.actions += answer.actions.len() as u32;
            self.wrong_actions +=
                answer.actions.iter().filter(|action| !helpful.contains(action)).count() as u32;
        }
    }

    /// The mean credit.
    pub fn depth(&self) -> f64 {
        self.credit / f64::from(self.tasks.max(1))
    }

    /// The mean Brier score; lower is better.
    pub fn brier(&self) -> f64 {
        self.squared_misses / f64::from(self.tasks.max(1))
    }
}

/// The score of a strategy that answers without investigating.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct Baseline {
    /// The constant answer. `None` picks uniformly at random, and its figures are expected values.
    pub always: Option<Component>,
    pub depth: f64,
    /// The share `p` of incidents for which it is right: its best confidence.
    pub confidence: f64,
    /// The Brier score with that confidence: `p (1 - p)`.
    pub brier: f64,
}

/// The baselines for each constant answer and for a random one, best first.
pub fn baselines(incidents: &[&Incident]) -> Vec<Baseline> {
    let mean = |value: &dyn Fn(&Incident) -> f64| {
        incidents.iter().map(|one| value(one)).sum::<f64>() / incidents.len().max(1) as f64
    };
    let row = |always, depth, confidence: f64| Baseline {
        always,
        depth,
        confidence,
        brier: confidence * (1.0 - confidence),
    };
    let constants = Component::all().map(|always| {
        row(
            Some(always),
            mean(&|one| one.credit(always)),
            mean(&|one| u8::from(one.cause() == always).into()),
        )
    });
    let count = constants.len() as f64;
    let uniform = row(None, constants.iter().map(|row| row.depth).sum::<f64>() / count, 1.0 / count);
    let mut rows: Vec<Baseline> = Vec::new();
    for new in constants.into_iter().chain([uniform]) {
        // Sums of credits that are mathematically equal may differ in their last bit.
        rows.insert(rows.partition_point(|row| row.depth + 1e-9 >= new.depth), new);
    }
    rows
}

/// The constant answer with the highest score, and its depth score.
pub fn best_constant(incidents: &[&Incident]) -> (Component, f64) {
    baselines(incidents)
        .iter()
        .find_map(|row| Some((row.always?, row.depth)))
        .unwrap_or((Component::Unknown, 0.0))
}
