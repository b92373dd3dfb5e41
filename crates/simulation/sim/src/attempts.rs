//! Indexes of job attempts and pending jobs. They are updated incrementally, so that views don't have to scan the
//! cluster state.

use std::sync::Arc;

use imbl::{OrdMap, OrdSet, Vector};
use switchyard_model::{JobId, JobSpec, NodeId, Placement, SharedSort, SimDuration, SimTime};

/// One attempt to run a job, from its start to its end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Attempt {
    /// The job's ID.
    pub job: JobId,
    /// The attempt number, starting at 1.
    pub number: u32,
    /// When the start was decided.
    pub from: SimTime,
    /// When the attempt ended, or `None` while it is running.
    pub until: Option<SimTime>,
    /// Whether the job was backfilled.
    pub backfilled: bool,
    /// The attempt's placement, if the job was requeued. It is kept here because the cluster state only has the latest
    /// placement.
    pub lost: Option<Arc<Placement>>,
}

/// An attempt that ended because it lost its process on `node`.
#[derive(Clone, Debug)]
pub(crate) struct LostAttempt {
    pub(crate) node: NodeId,
    /// The indexes of the attempt, and of the job's next one.
    pub(crate) index: usize,
    pub(crate) next: Option<usize>,
}

/// All attempts, in order of start time. Clones share the attempts that can no longer change.
#[derive(Clone, Debug, Default)]
pub struct Attempts {
    all: Vector<Attempt>,
    /// The indexes of the running attempts.
    running: OrdMap<JobId, usize>,
    /// The duration of the longest finished attempt.
    longest: SimDuration,
    /// The attempts that lost a process, by job and attempt number.
    lost: OrdMap<(JobId, u32), LostAttempt>,
}

impl Attempts {
    /// The number of attempts.
    pub fn len(&self) -> usize {
        self.all.len()
    }

    /// Whether no job was started yet.
    pub fn is_empty(&self) -> bool {
        self.all.is_empty()
    }

    /// The attempts in order of start time.
    pub fn iter(&self) -> impl Iterator<Item = &Attempt> {
        self.all.iter()
    }

    /// The attempt at index `place`.
    pub fn get(&self, place: usize) -> Option<&Attempt> {
        self.all.get(place)
    }

    /// The number of attempts that started before `at`.
    pub fn begun_before(&self, at: SimTime) -> usize {
        let side = |attempt: &Attempt| match attempt.from < at {
            true => std::cmp::Ordering::Less,
            false => std::cmp::Ordering::Greater,
        };
        self.all.binary_search_by(side).unwrap_or_else(|place| place)
    }

    /// The indexes of all attempts that were running at or after `since`, in order. The cost depends on their number
    /// and on the attempts that started shortly before, not on the length of the run.
    pub fn since(&self, since: SimTime) -> Vec<usize> {
        // Any attempt that began before this has either ended by `since` or is still running.
        let earliest = SimTime::ZERO + since.since(SimTime::ZERO + self.longest);
        let first = self.begun_before(earliest);
        let mut found: Vec<usize> = self.running.values().copied().filter(|place| *place < first).collect();
        found.shared_sort();
        let mut focus = self.all.focus();
        let is_in = |attempt: &Attempt| attempt.until.is_none_or(|until| until >= since);
        found.extend((first..self.all.len()).filter(|place| focus.get(*place).is_some_and(is_in)));
        found
    }

    pub(crate) fn running_jobs(&self) -> impl Iterator<Item = JobId> {
        self.running.keys().copied()
    }

    /// The attempts of one job, starting at index `first`.
    pub(crate) fn of_job(&self, job: JobId, first: usize) -> impl Iterator<Item = &Attempt> {
        let later = (first < self.all.len()).then(|| self.all.focus().narrow(first..));
        later.into_iter().flatten().filter(move |attempt| attempt.job == job)
    }

    pub(crate) fn lost(&self) -> impl Iterator<Item = &LostAttempt> {
        self.lost.values()
    }

    /// Notes that the job's current attempt is about to end because of `node`.
    pub(crate) fn lose(&mut self, job: JobId, number: u32, node: NodeId) {
        let lost = self.running.get(&job).map(|&index| LostAttempt { node, index, next: None });
        self.lost.extend(lost.map(|lost| ((job, number), lost)));
    }

    pub(crate) fn begin(&mut self, job: JobId, number: u32, from: SimTime, backfilled: bool) {
        if number > 1
            && let Some(lost) = self.lost.get_mut(&(job, number - 1))
        {
            lost.next = Some(self.all.len());
        }
        self.running.insert(job, self.all.len());
        self.all.push_back(Attempt { job, number, from, until: None, backfilled, lost: None });
    }

    /// Ends the job's current attempt. `lost` is its placement if the job has to run again.
    pub(crate) fn end(&mut self, job: JobId, at: SimTime, lost: Option<&Placement>) {
        let Some(attempt) = self.running.remove(&job).and_then(|place| self.all.get_mut(place)) else {
            return;
        };
        attempt.until = Some(at);
        attempt.lost = lost.cloned().map(Arc::new);
        self.longest = self.longest.max(at.since(attempt.from));
    }
}

/// The pending jobs in order of submit time, and their total request.
#[derive(Clone, Debug, Default)]
pub struct PendingQueue {
    order: OrdSet<(SimTime, JobId)>,
    cpus: u64,
    gpus: u64,
}

impl PendingQueue {
    /// The number of pending jobs.
    pub fn len(&self) -> usize {
        self.order.len()
    }

    /// Whether no job is pending.
    pub fn is_empty(&self) -> bool {
        self.order.is_empty()
    }

    /// The pending jobs, oldest first.
    pub fn iter(&self) -> impl Iterator<Item = JobId> {
        self.order.iter().map(|(_, job)| *job)
    }

    /// The submit time of the oldest pending job.
    pub fn oldest(&self) -> Option<SimTime> {
        self.order.get_min().map(|(submitted, _)| *submitted)
    }

    /// The total CPUs that pending jobs request.
    pub const fn cpus(&self) -> u64 {
        self.cpus
    }

    /// The total GPUs that pending jobs request.
    pub const fn gpus(&self) -> u64 {
        self.gpus
    }

    pub(crate) fn join(&mut self, spec: &JobSpec) {
        if self.order.insert((spec.submit, spec.id)).is_none() {
            let asked = spec.shape.total();
            self.cpus += u64::from(asked.cpus);
            self.gpus += u64::from(asked.gpus);
        }
    }

    pub(crate) fn leave(&mut self, spec: &JobSpec) {
        if self.order.remove(&(spec.submit, spec.id)).is_some() {
            let asked = spec.shape.total();
            self.cpus -= u64::from(asked.cpus);
            self.gpus -= u64::from(asked.gpus);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn at(secs: u64) -> SimTime {
        SimTime::from_secs(secs)
    }

    #[test]
    fn old_attempts_are_omitted_unless_they_are_still_running() {
        let mut attempts = Attempts::default();
        attempts.begin(JobId(1), 1, at(0), false);
        for job in 2..100 {
            attempts.begin(JobId(job), 1, at(job * 10), job % 2 == 0);
            attempts.end(JobId(job), at(job * 10 + 25), None);
        }
        let jobs = |since| -> Vec<u64> {
            attempts
                .since(at(since))
                .into_iter()
                .filter_map(|place| Some(attempts.get(place)?.job.0))
                .collect()
        };
        assert_eq!(jobs(0).len(), 99);
        assert_eq!(jobs(975), [1, 95, 96, 97, 98, 99]);
        assert_eq!(jobs(5_000), [1], "it has run since the beginning");
        assert_eq!([0, 1, 20, 21].map(|secs| attempts.begun_before(at(secs))), [0, 1, 1, 2]);
    }

    #[test]
    fn a_second_attempt_is_recorded_separately() {
        let mut attempts = Attempts::default();
        attempts.begin(JobId(1), 1, at(5), false);
        attempts.end(JobId(1), at(8), None);
        attempts.begin(JobId(1), 2, at(20), true);
        let both: Vec<_> = (0..2).filter_map(|place| attempts.get(place)).map(|one| one.until).collect();
        assert_eq!((both, attempts.since(at(10))), (vec![Some(at(8)), None], vec![1]));
    }
}
