//! The worker's side of the replay check: one policy on a whole trace, next to the waits that the trace recorded.

use serde::{Deserialize, Serialize};
use switchyard_engine::recorded::{Calibration, Check, Stop, Waits};
use switchyard_engine::run_source::CalibrationChoice;

use super::runner::{Outcome, Work};
use super::{Plan, Subject};

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Checked {
    pub check: Check,
    /// All inferred outages, including those that the visitor has excluded.
    pub outages: Vec<Stop>,
    /// Such as `1,024 GPUs`.
    pub capacity: String,
}

/// Checks the replay of a run under its scenario's policy.
pub struct Checker {
    subject: Subject,
    /// The trace once it is read, and its waits without calibration.
    plain: Option<(Work, Waits)>,
}

impl Checker {
    pub const fn new(subject: Subject) -> Checker {
        Checker { subject, plain: None }
    }

    /// # Errors
    /// When the trace can't be replayed, or has no recorded waits.
    pub fn check(
        &mut self,
        choice: Option<&CalibrationChoice>,
        progress: &mut dyn FnMut(f32),
    ) -> Result<Checked, String> {
        self.try_check(choice, progress).map_err(|error| error.to_string())
    }

    fn try_check(
        &mut self,
        choice: Option<&CalibrationChoice>,
        progress: &mut dyn FnMut(f32),
    ) -> Outcome<Checked> {
        let waits = |work: &Work, calibration: &Calibration| -> Outcome<Waits> {
            Ok(Waits::of(&work.replay(0, 0, calibration)?.1))
        };
        let (work, plain) = match &mut self.plain {
            Some(known) => known,
            unknown => {
                let work = Work::new(&self.subject, &Plan::single(&self.subject.source().scenario.policy))?;
                progress(0.2);
                let plain = waits(&work, &Calibration::default())?;
                unknown.insert((work, plain))
            }
        };
        progress(0.55);
        let history = work.history.as_ref().ok_or("this trace has no recorded waits")?;
        let calibration = choice.map(|choice| choice.of(history));
        let policies: Vec<_> = work.design.policies.iter().collect();
        let verified = history.verify(calibration.as_ref(), &policies, &mut |calibration| -> Outcome<_> {
            Ok(((), vec![if calibration.is_empty() { plain.clone() } else { waits(work, calibration)? }]))
        })?;
        let fleet = &work.design.fleet;
        let (units, unit) = match fleet.capacity() {
            all if verified.check.sizes.iter().any(|size| size.label.contains("GPU")) => (all.gpus, "GPU"),
            all => (all.cpus, "CPU"),
        };
        Ok(Checked {
            check: verified.check,
            outages: history.calibration().stops.clone(),
            capacity: switchyard_format::count(units, unit),
        })
    }
}
