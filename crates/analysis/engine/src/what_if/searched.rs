//! The result of a search, which only becomes an answer once it has passed the gate.

use switchyard_runs::terms::{Claim, Mismatch};

use super::Study;
use super::answer::{Answer, Curve};
use crate::trial::Trial;

pub(super) struct Searched {
    /// What the search looks for, such as "size".
    pub(super) noun: &'static str,
    pub(super) claim: Claim,
    /// The runs of the baseline, and of the value that the search ended on.
    pub(super) runs: [Vec<Trial>; 2],
    pub(super) answer: Answer,
}

impl Searched {
    /// The search's own answer, or else a refusal that keeps only the numbers of its curve.
    pub(super) fn through_gate(self, study: &Study) -> Answer {
        let runs = self.runs.each_ref().map(Vec::as_slice);
        let [baseline, found] = runs.map(Trial::terms_of);
        let Some(mismatch) = Mismatch::of_search(self.claim, &baseline, &found) else { return self.answer };
        let refusal = Answer {
            mismatch: Some(mismatch),
            curve: self.answer.curve.map(|curve| Curve { chosen: None, ..curve }),
            ..Answer::about(study, runs)
        };
        // A poor fit has its own caveat.
        let why = match mismatch {
            Mismatch::PoorFit => String::new(),
            _ => format!(", because {}", mismatch.reason()),
        };
        refusal.with_headline(format!("No {} can be recommended{why}.", self.noun))
    }
}
