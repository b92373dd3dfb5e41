//! The worker's side of the replay check: one policy on a whole trace, next to the waits that the trace recorded.

#[cfg(test)]
mod tests;

use switchyard_engine::compare::{Compare, Plan, Subject};
use switchyard_inputs::{Error, Session, refuse};
use switchyard_runs::recorded::{Calibration, CheckReport, Waits};
use switchyard_runs::replicate::Replicate;
use switchyard_runs::run_source::CalibrationChoice;

/// Checks the replay of a run under its scenario's policy.
pub struct Checker {
    subject: Subject,
    /// What sentences call the policy.
    title: String,
    /// The trace once it is read, and its waits without calibration.
    plain: Option<(Compare, Waits)>,
}

impl Checker {
    pub fn new(subject: Subject) -> Checker {
        Checker {
            title: switchyard_actions::policy::policy_title(&subject.source().scenario.policy),
            subject,
            plain: None,
        }
    }

    /// # Errors
    /// When the trace can't be replayed, or has no recorded waits.
    pub fn check(
        &mut self,
        choice: Option<&CalibrationChoice>,
        progress: &mut dyn FnMut(f32),
    ) -> Result<CheckReport, Error> {
        let title = self.title.as_str();
        let waits = |compare: &Compare, calibration: &Calibration| -> Result<Waits, Error> {
            let (_, replayed) =
                compare.experiment.replay(&compare.variants[0], &Replicate::Whole, calibration)?;
            Ok(Waits { policy: title.into(), ..Waits::of(&replayed) })
        };
        let (compare, plain) = match &mut self.plain {
            Some(known) => known,
            unknown => {
                let compare = self.subject.compare(&Plan::single(&self.subject.source().scenario.policy))?;
                progress(0.2);
                let plain = waits(&compare, &Calibration::default())?;
                unknown.insert((compare, plain))
            }
        };
        progress(0.55);
        let Some(history) = compare.experiment.run.history(&mut Session::default()) else {
            return refuse!(
                "this run has no recorded waits to compare with, or its settings change the jobs"
            );
        };
        let calibration = choice.map(|choice| history.calibration_without(&choice.excluded));
        let policies = [&compare.variants[0].policy];
        let verified =
            history.verify(calibration.as_ref(), &policies, &mut |calibration| -> Result<_, Error> {
                Ok((
                    (),
                    vec![if calibration.is_empty() { plain.clone() } else { waits(compare, calibration)? }],
                ))
            })?;
        let fleet = &compare.experiment.run.fleet;
        let (units, unit) = match fleet.capacity() {
            all if verified.check.counts_gpus => (all.gpus, "GPU"),
            all => (all.cpus, "CPU"),
        };
        Ok(CheckReport {
            check: verified.check,
            outages: history.calibration().stops.clone(),
            capacity: switchyard_format::count(units, unit),
        })
    }
}
