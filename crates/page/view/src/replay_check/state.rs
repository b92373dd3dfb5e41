//! The page's side of the replay check: what is chosen, how far the worker is, and what an intent leads to.

use std::sync::Arc;

use switchyard_actions::words::moment;
use switchyard_controls::intent::CheckIntent;
use switchyard_engine::compare::Subject;
use switchyard_model::SimTime;
use switchyard_runs::import::SizeQuestion;
use switchyard_runs::recorded::CheckReport;
use switchyard_runs::run_source::{CalibrationChoice, RunSource};
use switchyard_workload::LimitModel;

use super::{Calibrated, CheckView, Results};

/// A side effect for the app to perform.
#[derive(Debug)]
pub enum Effect {
    /// Save this as a CSV file.
    Save(String),
    /// Close the check, and show this run in the scene.
    Open { source: Box<RunSource>, at: SimTime, paused: bool, notice: String },
}

#[derive(Debug)]
pub struct CheckState {
    subject: Subject,
    size: Option<SizeQuestion>,
    calibrates: bool,
    choice: CalibrationChoice,
    /// What the worker is computing, and the share that is done.
    running: Option<(Option<CalibrationChoice>, f32)>,
    /// The last reply, and what it answers.
    checked: Option<(CheckReport, Option<CalibrationChoice>)>,
    results: Option<Arc<Results>>,
    problem: Option<String>,
}

impl CheckState {
    /// The check of a run under the policy that is in force in the scene.
    pub fn new(source: &RunSource, policy: &str, size: Option<SizeQuestion>) -> CheckState {
        CheckState {
            subject: Subject::of(source).under(policy),
            size,
            calibrates: true,
            choice: CalibrationChoice::default(),
            running: None,
            checked: None,
            results: None,
            problem: None,
        }
    }

    /// Whether both check the same jobs, cluster and policy.
    pub fn is_like(&self, other: &CheckState) -> bool {
        self.subject.is(&other.subject) && self.source().scenario.policy == other.source().scenario.policy
    }

    /// What a worker is started with.
    pub const fn source(&self) -> &RunSource {
        self.subject.source()
    }

    /// The calibration that the visitor has chosen.
    pub fn wanted(&self) -> Option<CalibrationChoice> {
        self.calibrates.then(|| self.choice.clone())
    }

    /// What to ask the worker next, if it is idle and the results aren't those of the current choices.
    pub fn request(&mut self) -> Option<&Option<CalibrationChoice>> {
        let is_current = self.checked.as_ref().is_some_and(|(_, choice)| *choice == self.wanted());
        if is_current || self.running.is_some() || self.problem.is_some() {
            return None;
        }
        let wanted = self.wanted();
        Some(&self.running.insert((wanted, 0.0)).0)
    }

    /// After a failure or a cancellation, the worker must be stopped.
    pub const fn needs_worker(&self) -> bool {
        self.problem.is_none()
    }

    /// The worker has been stopped, so the next request starts over.
    pub fn interrupt(&mut self) {
        (self.running, self.problem) = (None, None);
    }

    pub const fn progress(&mut self, share: f32) {
        if let Some((_, done)) = &mut self.running {
            *done = share;
        }
    }

    /// Takes the worker's reply, and returns what to tell a screen reader.
    pub fn receive(&mut self, reply: Result<CheckReport, String>) -> Option<String> {
        let (choice, _) = self.running.take()?;
        let checked = match reply {
            Ok(checked) => checked,
            Err(why) => return Some(self.problem.insert(format!("The replay stopped: {why}.")).clone()),
        };
        let excluded = choice.as_ref().map(|choice| &choice.excluded[..]);
        let can_exclude = |excluded: &&[u32]| {
            !matches!(checked.check.calibrated, Calibrated::NotNeeded | Calibrated::Unsupported)
                || !excluded.is_empty()
        };
        let results = Results::of(&checked, self.subject.source(), self.size, excluded.filter(can_exclude));
        let Results { headline, verdict, .. } = &results;
        let words = format!("{headline} Can you trust a what-if? {} {}", verdict.answer, verdict.reason);
        (self.checked, self.results) = (Some((checked, choice)), Some(Arc::new(results)));
        Some(words)
    }

    /// `opening` is when the trace first gets busy.
    pub fn apply(&mut self, intent: CheckIntent, opening: &dyn Fn() -> SimTime) -> Option<Effect> {
        match intent {
            CheckIntent::Calibrate(on) => (self.calibrates, self.problem) = (on, None),
            CheckIntent::ToggleOutage(index) => {
                self.choice.toggle(index);
                self.problem = None;
            }
            CheckIntent::Cancel if self.running.is_some() => {
                (self.running, self.problem) = (None, Some("The replay was canceled.".to_owned()));
            }
            CheckIntent::Cancel => {}
            CheckIntent::Retry => self.problem = None,
            CheckIntent::Export => return Some(Effect::Save(self.checked.as_ref()?.0.check.csv())),
            CheckIntent::Watch => {
                let at = opening();
                return Some(self.open(
                    at,
                    false,
                    &format!("The replay starts at {}", moment(at, SimTime::ZERO)),
                ));
            }
            CheckIntent::SideBySide => {
                return Some(self.open(SimTime::ZERO, false, "Both sides replay your jobs"));
            }
            CheckIntent::Open(index) => {
                let (period, rows) = self.checked.as_ref()?.0.check.timeline();
                let row = rows.get(index)?;
                let words = format!("The scene is paused at the start of the {period} ({})", row.label);
                return Some(self.open(row.from, true, &words));
            }
        }
        None
    }

    /// The effect that opens the checked replay in the scene.
    fn open(&self, at: SimTime, paused: bool, words: &str) -> Effect {
        let used = self
            .checked
            .as_ref()
            .filter(|(checked, _)| matches!(checked.check.calibrated, Calibrated::Used { .. }));
        let source = self.subject.opened_at(&self.source().scenario.policy, LimitModel::AsGiven, at);
        let source = Box::new(source.calibrated(used.and_then(|(_, choice)| choice.clone())));
        let notice =
            format!("{words}{}.", if used.is_some() { ", with inferred outages and holds" } else { "" });
        Effect::Open { source, at, paused, notice }
    }

    pub fn view(&self) -> CheckView {
        CheckView {
            progress: self.running.as_ref().map(|(_, share)| *share),
            problem: self.problem.clone(),
            calibrates: self.calibrates,
            size: self.size,
            results: self.results.clone(),
        }
    }
}
