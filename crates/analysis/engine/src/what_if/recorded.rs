//! Checks the baseline against the waits that its trace recorded, and gives both sides the same calibration.

use std::sync::Arc;

use switchyard_inputs::Error;
use switchyard_runs::cluster::{Cluster, Jobs};
use switchyard_runs::question::Question;
use switchyard_runs::recorded::{Calibrated, Calibration, Ceiling, Check, History, Waits};
use switchyard_workload::Workload;

use super::answer::Answer;
use super::{Executor, Study};
use crate::runner::{self, Arm, Wanted};

/// What a study's trace recorded.
#[derive(Clone, Debug)]
pub struct Recorded {
    pub history: History,
    /// The stops and holds to try. They are used only if they bring the baseline closer to the record.
    pub calibration: Option<Calibration>,
    /// The whole trace, if the study's jobs are slices of it. Slices start on an empty cluster, so they can't be
    /// compared with the record.
    pub unsliced: Option<Arc<Workload>>,
}

impl Study {
    /// Compares the baseline with the record, if there is one. A calibration that helps stays in the study's cluster.
    pub(super) fn calibrate(
        &mut self,
        question: &Question,
        executor: Executor<'_>,
    ) -> Result<Option<Check>, Error> {
        let Some(recorded) = self.recorded.clone() else { return Ok(None) };
        let other = match question {
            Question::Change(change) => self.cluster.changed(change)?.policy,
            _ => self.cluster.policy.clone(),
        };
        let policies = [&self.cluster.policy, &other];
        let jobs = recorded.unsliced.clone().map_or_else(|| self.jobs.clone(), Jobs::Trace);
        let whole = Study { jobs, ..self.clone() };
        let verified =
            recorded.history.verify(recorded.calibration.as_ref(), &policies, &mut |calibration| {
                let side = Cluster { calibration: Arc::new(calibration.clone()), ..self.cluster.clone() };
                let arms = [Arm::Cluster { study: &whole, cluster: &side }];
                // The first run of a trace has its jobs as they were recorded.
                let runs = runner::run(&arms, 1, &|_| Wanted { waits: true, ..Wanted::default() }, executor)?;
                let jobs = runs.into_iter().flatten().flat_map(|run| run.waits.jobs).collect();
                Ok::<_, Error>(((), vec![Waits { policy: Arc::clone(&side.policy.name), jobs }]))
            })?;
        self.cluster.calibration = Arc::new(verified.calibration);
        self.allows_verdicts = !verified.check.rules_out_verdicts();
        Ok(Some(Check { is_beside_slices: recorded.unsliced.is_some(), ..verified.check }))
    }

    /// If the record suggests limits that the baseline lacks, answers again with them, and puts both findings in the headline.
    pub(super) fn answer_under_ceilings(
        &self,
        mut plain: Answer,
        question: &Question,
        executor: Executor<'_>,
    ) -> Result<Answer, Error> {
        let Some(check) = plain.check.as_ref().filter(|check| !check.ceilings.is_empty()) else {
            return Ok(plain);
        };
        let study = Study { ceilings: check.ceilings.clone(), ..self.clone() };
        let mut limited = study.conclude(question, false, executor)?;
        let them = if study.ceilings.len() == 1 { "it" } else { "them" };
        let finding = format!(
            "{} That assumes {}, which the trace suggests.",
            limited.finding(),
            Ceiling::list(&study.ceilings)
        );
        let mut without = format!("Without {them}, {}", continuation(limited.finding(), plain.finding()));
        // The first caveat was the check's warning. Now it only matters if the limits don't repair the fit.
        if let Some(warning) = limited.check.take().and_then(|check| check.fit_warning()) {
            without = format!("{without} {warning}");
        }
        plain.caveats[0] = without;
        // The detail and the bottleneck would read as if they held under the limits too.
        (plain.detail, plain.bottleneck) = (String::new(), None);
        plain.with_inferred_limits = Some(Box::new(limited));
        Ok(plain.with_headline(finding))
    }

    /// How many replays [`calibrate`](Self::calibrate) takes at most.
    pub(super) fn checking_replays(&self) -> usize {
        self.recorded.as_ref().map_or(0, |recorded| 1 + usize::from(recorded.calibration.is_some()))
    }
}

/// The `second` of two findings as a clause, without an opening that it shares with the `first`.
fn continuation(first: &str, second: &str) -> String {
    match second.split_once(", ") {
        Some((opening, rest)) if first.starts_with(opening) => rest.to_owned(),
        _ => switchyard_format::uncapitalized(second),
    }
}

impl Answer {
    /// A poor fit becomes the first caveat.
    pub(super) fn with_check(mut self, check: Check) -> Answer {
        let finding = self.finding().to_owned();
        self.caveats = check.warning().into_iter().chain(self.caveats).collect();
        self.notes.extend(check.slices_note());
        self.check = Some(check);
        if self.is_calibrated() {
            self.method += " Both sides have the same inferred outages and holds.";
        }
        self.with_headline(finding)
    }

    /// Whether both sides ran with inferred outages and holds.
    pub fn is_calibrated(&self) -> bool {
        self.check.as_ref().is_some_and(|check| matches!(check.calibrated, Calibrated::Used { .. }))
    }

    /// The recorded mean wait, and how well the baseline matches it.
    pub fn recorded_sentence(&self) -> Option<String> {
        let check = self.check.as_ref()?;
        Some(check.rated(|wait, fit| {
            format!("The trace recorded a mean wait of {wait}, and the baseline is a {fit} fit.")
        }))
    }
}
