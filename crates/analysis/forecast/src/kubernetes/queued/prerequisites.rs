//! Finds which running jobs have to end before a pending job can start, by ending them in a copy of the cluster.

use std::cell::Cell;
use std::cmp::Reverse;

use switchyard_model::{JobId, SharedSort};
use switchyard_queues::Kind;

use super::super::play::drive;
use super::QueuedCluster;
use super::run::{Run, SEARCH_WORK};
use crate::LiveCluster;
use crate::change::Case;

/// How many running jobs are tested individually for whether ending them lets the pending job start.
const TRIED_ALONE: usize = 32;
/// The maximum number of running jobs that are ended together in the search for a minimal set of blockers.
const SHORTENED_MAX: usize = 16;

#[derive(Debug, PartialEq, Eq)]
pub(super) enum Prerequisites {
    /// The pending job starts without any job ending.
    None,
    /// The end of any one of these jobs is enough.
    Any(Vec<JobId>),
    /// The pending job starts once all of these running jobs have ended.
    All(Vec<JobId>),
    /// More running jobs have to end than are worth naming.
    Many,
    /// The pending job doesn't start even if all running jobs end.
    NotEnough,
}

/// Tests whether `job` starts when given jobs are ended in a copy of the cluster, within a work budget.
struct Trials<'a> {
    live: &'a LiveCluster,
    before: Run<'a>,
    job: JobId,
    /// The work of KAI's searches for victims so far.
    work: Cell<u64>,
}

impl Trials<'_> {
    fn starts_after(&self, ended: &[JobId]) -> bool {
        if self.is_exhausted() {
            return false;
        }
        let mut run = self.before.clone();
        ended.iter().for_each(|id| run.finish(*id));
        drive(&mut run, self.live, 1);
        self.work.set(self.work.get().saturating_add(run.scheduler.search_budget().spent));
        run.outcome.starts.contains_key(&self.job)
    }

    /// Whether the search budget is spent, after which a job's failure to start proves nothing.
    fn is_exhausted(&self) -> bool {
        self.work.get() >= SEARCH_WORK
    }
}

impl<'a> QueuedCluster<'a> {
    fn trials(self, job: JobId) -> Option<Trials<'a>> {
        let case = Case::unchanged(self.live);
        let before = Run::new(self, (&case, self.kind()), None, Some(job)).ok()?;
        Some(Trials { live: self.live, before, job, work: Cell::new(0) })
    }

    /// Which running jobs must end before `job` can start, or `None` if finding out takes too long.
    pub(super) fn prerequisites(self, job: JobId) -> Option<Prerequisites> {
        let trials = self.trials(job)?;
        let found = self.search(&trials);
        Some(found).filter(|found| {
            !trials.is_exhausted() || matches!(found, Prerequisites::None | Prerequisites::Any(_))
        })
    }

    fn search(self, trials: &Trials<'_>) -> Prerequisites {
        let (job, starts_after) = (trials.job, |ended: &[JobId]| trials.starts_after(ended));
        if starts_after(&[]) {
            return Prerequisites::None;
        }
        let running = self.likely_obstacles(job);
        let alone: Vec<JobId> =
            running.iter().copied().take(TRIED_ALONE).filter(|id| starts_after(&[*id])).collect();
        if !alone.is_empty() {
            return Prerequisites::Any(alone);
        }
        // Ending more jobs doesn't always help, since it may let a larger job take the room.
        let most = running.len().min(SHORTENED_MAX);
        let Some(count) = (2..=most).find(|&count| starts_after(&running[..count])) else {
            let is_enough = running.len() > most && starts_after(&running);
            return if is_enough { Prerequisites::Many } else { Prerequisites::NotEnough };
        };
        let mut needed = running[..count].to_vec();
        for id in running[..count].iter().rev() {
            let others: Vec<JobId> = needed.iter().copied().filter(|other| other != id).collect();
            if starts_after(&others) {
                needed = others;
            }
        }
        needed.shared_sort();
        Prerequisites::All(needed)
    }

    /// The stalled jobs, which hold resources without running, whose removal would let `job` start sooner.
    /// Volcano counts an enqueued job against the others even if it `never_starts`.
    pub(super) fn stalled_obstacles(
        self,
        job: JobId,
        never_starts: &dyn Fn(JobId) -> bool,
    ) -> Option<Vec<JobId>> {
        let stalled = self.state.jobs.iter().map(|queued| &queued.job).filter(|other| {
            other.stalled.is_some() || (self.kind() == Kind::Volcano && never_starts(other.id))
        });
        let stalled: Vec<JobId> = stalled.map(|other| other.id).filter(|id| *id != job).collect();
        if stalled.is_empty() {
            return None;
        }
        let trials = self.trials(job)?;
        let starts_after = |ended: &[&[JobId]]| trials.starts_after(&ended.concat());
        let running = self.likely_obstacles(job);
        let ended = [&[][..], &running].into_iter().find(|ended| starts_after(&[ended, &stalled]))?;
        if starts_after(&[ended]) {
            return None;
        }
        let alone = stalled.iter().take(SHORTENED_MAX).find(|id| starts_after(&[ended, &[**id]]));
        Some(alone.map_or_else(|| stalled.clone(), |id| vec![*id]))
    }

    /// The running jobs, with those that hold GPUs first, then those in the same queue, then the largest.
    fn likely_obstacles(self, job: JobId) -> Vec<JobId> {
        let queue = self.job(job).map(|queued| &queued.job.queue);
        let mut running: Vec<_> =
            self.live.initial.running.iter().map(|one| (one.job, one.placement.total())).collect();
        running.shared_sort_by_key(|(id, held)| {
            let is_in_other_queue = self.job(*id).map(|queued| &queued.job.queue) != queue;
            (held.gpus == 0, is_in_other_queue, Reverse((held.gpus, held.cpus)), *id)
        });
        running.into_iter().map(|(id, _)| id).collect()
    }
}
