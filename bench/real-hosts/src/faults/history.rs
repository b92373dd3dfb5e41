//! What the clients saw, and the checks on it. The checker knows nothing of logs or leaders.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use anyhow::{Result, bail, ensure};
use porcupine::{CheckResult, Model, Operation, check_operations_timeout};
use switchyard_model::{JobId, Outcome};
use switchyard_sim::{ClusterState, JobState};

const CANCELED: JobState = JobState::Finished(Outcome::Cancelled);

/// An operation and its result. For a write, the result is whether it was accepted, or `None` if that is unknown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Observed {
    Submit(Option<bool>),
    Cancel(Option<bool>),
    Read(Option<JobState>),
}

/// One job as a single machine would keep it. Linearizability is local, so checking each job checks the whole history.
#[derive(Clone, Debug)]
struct OneJob;

impl Model for OneJob {
    /// 0 before the job is submitted, 1 while it is pending, and 2 once it is canceled.
    type State = u8;
    type Op = Observed;
    type Metadata = ();

    fn init() -> u8 {
        0
    }

    fn step(state: &u8, observed: &Observed) -> (bool, u8) {
        let advance = |from: u8, accepted: Option<bool>| {
            (accepted.is_none_or(|accepted| accepted == (*state == from)), state + u8::from(*state == from))
        };
        match *observed {
            Observed::Submit(accepted) => advance(0, accepted),
            Observed::Cancel(accepted) => advance(1, accepted),
            Observed::Read(seen) => {
                (seen == [None, Some(JobState::Pending), Some(CANCELED)][usize::from(*state)], *state)
            }
        }
    }
}

#[derive(Debug)]
struct Record {
    job: JobId,
    called: Instant,
    returned: Option<Instant>,
    observed: Observed,
}

#[derive(Debug, Default)]
pub(super) struct History {
    records: Vec<Record>,
    submitted: Vec<JobId>,
}

impl History {
    /// The job whose submission began `age` submissions ago. It may not be committed yet.
    pub(super) fn recent_job(&self, age: usize) -> Option<JobId> {
        self.submitted.iter().rev().nth(age).copied()
    }

    pub(super) fn begin(&mut self, job: JobId, observed: Observed) -> usize {
        self.submitted.extend(matches!(observed, Observed::Submit(_)).then_some(job));
        self.records.push(Record { job, called: Instant::now(), returned: None, observed });
        self.records.len() - 1
    }

    pub(super) fn finish(&mut self, write: usize, observed: Observed) {
        let record = &mut self.records[write];
        (record.returned, record.observed) = (Some(Instant::now()), observed);
    }

    pub(super) fn read(&mut self, job: JobId, called: Instant, state: Option<JobState>) {
        self.records.push(Record {
            job,
            called,
            returned: Some(Instant::now()),
            observed: Observed::Read(state),
        });
    }

    /// Returns how many operations were checked. A submission that counted twice fails here too, since its retry is refused.
    pub(super) fn check_linearizable(&self) -> Result<usize> {
        let Some(start) = self.records.iter().map(|record| record.called).min() else {
            bail!("no client did anything")
        };
        let nanos = |at: Instant| (at - start).as_nanos() as i64;
        let mut jobs: BTreeMap<JobId, Vec<Operation<OneJob>>> = BTreeMap::new();
        for Record { job, called, returned, observed } in &self.records {
            let (call_time, return_time) = (nanos(*called), returned.map_or(i64::MAX, nanos));
            jobs.entry(*job).or_default().push(Operation {
                client_id: None,
                call_time,
                return_time,
                op: *observed,
                metadata: None,
            });
        }
        for (job, operations) in &jobs {
            let verdict = check_operations_timeout(operations, Duration::from_secs(20));
            ensure!(verdict != CheckResult::Unknown, "checking the history of job {job} took too long");
            if verdict != CheckResult::Ok {
                let line = |one: &Operation<OneJob>| {
                    format!(
                        "\n  {:9.3} to {:9.3} s  {:?}",
                        one.call_time as f64 / 1e9,
                        one.return_time as f64 / 1e9,
                        one.op
                    )
                };
                bail!(
                    "the history of job {job} is not linearizable:{}",
                    operations.iter().map(line).collect::<String>()
                );
            }
        }
        Ok(self.records.len())
    }

    /// The state must hold exactly the acknowledged jobs, and exactly the acknowledged cancellations. Returns how many jobs.
    pub(super) fn check_final_state(&self, state: &ClusterState) -> Result<usize> {
        let accepted = |kind: Observed| {
            self.records.iter().filter(move |record| record.observed == kind).map(|record| record.job)
        };
        let mut expected: BTreeMap<JobId, JobState> =
            accepted(Observed::Submit(Some(true))).map(|job| (job, JobState::Pending)).collect();
        expected.extend(accepted(Observed::Cancel(Some(true))).map(|job| (job, CANCELED)));
        for (job, wanted) in &expected {
            let found = state.job(*job).map(|record| record.state);
            ensure!(
                found == Some(*wanted),
                "job {job} was acknowledged as {wanted:?}, but the replicas have {found:?}"
            );
        }
        ensure!(!expected.is_empty(), "no job was accepted");
        ensure!(
            self.records.iter().any(|record| matches!(record.observed, Observed::Read(_))),
            "no read was answered"
        );
        ensure!(
            state.jobs().len() == expected.len(),
            "{} jobs were acknowledged, but the replicas have {}",
            expected.len(),
            state.jobs().len()
        );
        Ok(expected.len())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Each operation on one job is given with the milliseconds of its call and its return.
    fn is_linearizable(operations: &[(u64, u64, Observed)]) -> bool {
        let start = Instant::now();
        let at = |millis| start + Duration::from_millis(millis);
        let record = |&(called, returned, observed)| Record {
            job: JobId(1),
            called: at(called),
            returned: Some(at(returned)),
            observed,
        };
        History { records: operations.iter().map(record).collect(), submitted: Vec::new() }
            .check_linearizable()
            .is_ok()
    }

    #[test]
    fn a_job_may_be_missing_only_while_its_submission_is_under_way() {
        let submit = (0, 10, Observed::Submit(Some(true)));
        assert!(is_linearizable(&[submit, (5, 12, Observed::Read(None))]));
        assert!(!is_linearizable(&[submit, (11, 12, Observed::Read(None))]));
    }

    #[test]
    fn no_request_takes_effect_twice() {
        let (submit, cancel) = ((0, 1, Observed::Submit(Some(true))), Observed::Cancel(Some(true)));
        assert!(is_linearizable(&[submit, (2, 5, cancel), (3, 4, Observed::Cancel(Some(false)))]));
        assert!(!is_linearizable(&[submit, (2, 5, cancel), (3, 4, cancel)]));
        assert!(
            !is_linearizable(&[(0, 1, Observed::Submit(Some(false)))]),
            "a retry was refused as a duplicate"
        );
    }
}
