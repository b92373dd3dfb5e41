//! Ranks jobs by a custom scheduler's `priority`.
//!
//! A rank holds one number. If priorities have several, each pass sorts the queue, and a job's position becomes its rank.
//! The textbook policies avoid that sort, because the queue's own keys can break their ties.

use std::cmp::Ordering;

use switchyard_model::SimTime;

use crate::custom::Runner;
use crate::{Cluster, CustomError, JobView, Pending};

#[derive(Clone, Debug)]
pub(super) struct CustomRanks {
    runner: Runner,
    /// Each pending job's custom priority and the sort key derived from it, indexed by job handle.
    jobs: Vec<(Vec<f64>, f64)>,
    /// Whether a priority has had more than one number.
    is_compound: bool,
    /// Whether the queue has been sorted since a priority last changed.
    is_sorted: bool,
}

impl CustomRanks {
    pub(super) const fn new(runner: Runner) -> CustomRanks {
        CustomRanks { runner, jobs: Vec::new(), is_compound: false, is_sorted: false }
    }

    pub(super) fn error(&self) -> Option<&CustomError> {
        self.runner.error()
    }

    /// A job's priority, if it is a single number. It uses a copy of the runner, so an error here doesn't fail the run.
    pub(super) fn peek(&self, job: &Pending, now: SimTime) -> Option<f64> {
        let priority = self.runner.clone().priority(&JobView::pending(job, now))?;
        priority.first().copied().filter(|_| priority.len() == 1)
    }

    /// Computes a job's priority. Until the next pass begins, only its first number counts.
    pub(super) fn update(&mut self, job: &Pending, now: SimTime) {
        let priority = self.runner.priority(&JobView::pending(job, now)).unwrap_or_default();
        let (value, index) = (-priority.first().copied().unwrap_or(0.0), job.handle.index());
        self.is_compound |= priority.len() > 1;
        self.is_sorted = false;
        self.jobs.resize_with(self.jobs.len().max(index + 1), Default::default);
        self.jobs[index] = (priority, value);
    }

    /// Refreshes the custom priorities for a scheduling pass. Returns whether the whole queue must be reordered.
    pub(super) fn begin_pass(&mut self, cluster: &Cluster, now: SimTime) -> bool {
        let has_changed = !self.runner.hooks.priority_is_fixed || self.error().is_some();
        if has_changed {
            cluster.pending().for_each(|job| self.update(job, now));
        }
        if !self.is_compound {
            return has_changed;
        }
        if std::mem::replace(&mut self.is_sorted, true) {
            return false;
        }
        let mut sorted: Vec<usize> = cluster.pending().map(|job| job.handle.index()).collect();
        let compare = |jobs: &[(Vec<f64>, f64)], a: usize, b: usize| {
            jobs[b].0.partial_cmp(&jobs[a].0).unwrap_or(Ordering::Equal)
        };
        sorted.sort_by(|&a, &b| compare(&self.jobs, a, b));
        let mut first_of_tie = 0;
        for (position, &job) in sorted.iter().enumerate() {
            if compare(&self.jobs, sorted[first_of_tie], job).is_ne() {
                first_of_tie = position;
            }
            self.jobs[job].1 = first_of_tie as f64;
        }
        true
    }

    /// A pending job's sort key. Lower values go first.
    pub(super) fn value(&self, job: &Pending) -> f64 {
        self.jobs.get(job.handle.index()).map_or(0.0, |(_, value)| *value)
    }
}
