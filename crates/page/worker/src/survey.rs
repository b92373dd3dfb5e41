//! The worker's side of Side by side's surveys.

use switchyard_controls::findings::{Findings, Question, Survey};
use switchyard_inputs::Error;
use switchyard_runs::run_source::RunSource;

/// Each request advances its one survey by a workload, so an embed stops working while it is out of view.
pub struct Surveyor {
    source: RunSource,
    survey: Option<Survey>,
}

impl Surveyor {
    pub const fn new(source: RunSource) -> Surveyor {
        Surveyor { source, survey: None }
    }

    pub fn step(&mut self, question: &Question) -> Result<Findings, Error> {
        let mut survey = self.survey.take().map_or_else(|| Survey::new(&self.source, question), Ok)?;
        let findings = survey.step()?.clone();
        self.survey = Some(survey);
        Ok(findings)
    }
}
