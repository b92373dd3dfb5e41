//! A trace with recorded waits in the form: the Calibrate switch, and what the replay check hands over.

use switchyard_format::counted;
use switchyard_runs::cluster_builder::{Refusal, request};
use switchyard_runs::run_source::{CalibrationChoice, RunSource};
use switchyard_settings::table;

use super::{Choice, ClusterBuilder, Input, Row, Stage};

pub(super) const CALIBRATE_KEY: &str = "calibrate";

impl ClusterBuilder {
    fn can_calibrate(&self) -> bool {
        let request = request(&self.plan, &self.given());
        self.uses_trace
            && self.files.trace.as_ref().is_some_and(|(file, _)| file.has_waits)
            && request.input.keeps_recorded_jobs(&request.spec)
    }

    /// The calibration to try when computing answers, if any.
    pub(super) fn calibration(&self) -> Option<&CalibrationChoice> {
        self.calibration.as_ref().filter(|_| self.can_calibrate())
    }

    /// Whether the form's trace is the one that `source` runs.
    pub(super) fn has_trace_of(&self, source: &RunSource) -> bool {
        self.files
            .trace
            .as_ref()
            .is_some_and(|(own, _)| source.files().any(|file| file.checksums == own.checksums))
    }

    /// Makes the baseline the replay that was just checked: its trace, its policy and its calibration.
    pub fn take_check(&mut self, checked: &RunSource, calibration: Option<CalibrationChoice>) {
        if !self.has_trace_of(checked) {
            return;
        }
        (self.uses_trace, self.calibration) = (true, calibration);
        let policy = &checked.scenario.policy;
        if self.cluster().is_ok_and(|cluster| cluster.policy.name != *policy) {
            let before = self.plan.clone();
            self.plan.replace_policy(None);
            // The form has no name for a policy that only a scenario file defines.
            if self.plan.set(&table::POLICY, policy).is_err() || self.cluster().is_err() {
                self.plan = before;
            }
        }
        self.restart();
    }

    /// The run for the scene. It leaves out a calibration that the answer didn't use.
    ///
    /// # Errors
    /// When a field is invalid or impossible.
    pub fn scene_source(&self) -> Result<RunSource, Refusal> {
        let is_unused = matches!(&self.stage, Stage::Done(answer) if !answer.is_calibrated());
        self.source().map(|source| if is_unused { source.calibrated(None) } else { source })
    }

    pub(super) fn calibrate_row(&self) -> Option<Row> {
        self.can_calibrate().then(|| Row {
            key: CALIBRATE_KEY.to_owned(),
            label: "Calibrate",
            about: "Give both sides the outages and holds that the recorded waits suggest, unless the baseline fits better without them",
            input: Input::Segments(vec![Choice::new("off", "Off", ""), Choice::new("on", "On", "")]),
            text: if self.calibration.is_some() { "on" } else { "off" }.to_owned(),
            problem: None,
        })
    }

    pub(super) fn exclusion_note(&self) -> Option<String> {
        let excluded = self.calibration().map(|choice| choice.excluded.len()).filter(|count| *count > 0)?;
        Some(format!(
            "This leaves out {} that you excluded in the replay check. The command under Share uses all inferred outages.",
            counted(excluded, "outage")
        ))
    }
}
