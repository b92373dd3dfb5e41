//! Renders a reason with the job names and local times of a real cluster.

use std::fmt;

use switchyard_model::{JobId, Names, SimTime};

use super::Reason;

/// How the sentences of a [`Reason`] name jobs and times. The default uses job numbers and the simulation's clock.
#[derive(Clone, Debug, Default)]
pub struct Wording {
    pub(super) names: Names,
    now: SimTime,
}

impl Wording {
    /// Uses the cluster's `names`. A time on another day than `now` includes its day.
    pub fn new(names: &Names, now: SimTime) -> Wording {
        Wording { names: names.clone(), now }
    }

    /// The reason in one sentence.
    pub fn sentence(&self, reason: &Reason) -> String {
        fmt::from_fn(|f| reason.write_sentence(self, f)).to_string()
    }

    /// The reason, worded to follow a sentence that names the job: "It needs 4 nodes" instead of "Needs 4 nodes".
    pub fn sentence_with_subject(&self, reason: &Reason) -> String {
        let mut sentence = self.sentence(reason);
        let Some(subject) = reason.implied_subject() else { return sentence };
        sentence.get_mut(..1).into_iter().for_each(str::make_ascii_lowercase);
        format!("{subject} {sentence}")
    }

    /// The facts behind the reason, like [`Reason::evidence`].
    pub fn evidence(&self, reason: &Reason) -> String {
        reason.evidence_in(self)
    }

    /// What has to happen before the job can start, like [`Reason::remedy`].
    pub fn remedy(&self, reason: &Reason) -> String {
        reason.remedy_in(self)
    }

    pub(super) fn job(&self, job: JobId) -> String {
        self.names.job(job)
    }

    /// An array has the ID of one of its tasks, whose name ends with that task's index.
    pub(super) fn array(&self, array: JobId) -> String {
        let name = self.job(array).to_string();
        name.split('_').next().unwrap_or_default().to_owned()
    }

    pub(super) fn time(&self, at: SimTime) -> String {
        self.names.clock.map_or_else(|| at.to_string(), |clock| clock.short(at, self.now))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::PassingBy;

    #[test]
    fn every_sentence_of_a_reason_uses_the_real_name() {
        let reason = Reason::BehindHead { head: JobId(1), passing: PassingBy::Nobody };
        let wording = Wording::new(&Names::new([(JobId(1), "4711_3".into())], None), SimTime::ZERO);
        for text in [wording.sentence(&reason), wording.remedy(&reason)] {
            assert!(text.contains("ob 4711_3"), "{text}");
        }
        assert_eq!(reason.to_string(), Wording::default().sentence(&reason));
    }
}
