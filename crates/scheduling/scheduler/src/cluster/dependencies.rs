//! Tracks job outcomes to resolve dependencies.

use std::collections::{BTreeMap, BTreeSet};

use switchyard_model::{Dependency, DependencyKind, JobId, Outcome};

use super::{Cluster, Place};

/// Whether a dependency is satisfied.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Met {
    Yes,
    NotYet,
    Never,
}

/// The outcomes and cancellations of past jobs, kept to resolve job dependencies.
#[derive(Clone, Debug, Default)]
pub(super) struct Past {
    ended: BTreeMap<JobId, Outcome>,
    /// The jobs that left the queue without running.
    cancelled: BTreeSet<JobId>,
    /// For each job, how many pending jobs are waiting for it to start.
    awaited: BTreeMap<JobId, u32>,
}

impl Past {
    pub(super) fn ended(&mut self, job: JobId, outcome: Outcome) {
        self.ended.insert(job, outcome);
    }

    pub(super) fn cancelled(&mut self, job: JobId) {
        self.cancelled.insert(job);
    }

    pub(super) fn outcome(&self, job: JobId) -> Option<Outcome> {
        self.ended.get(&job).copied()
    }

    pub(super) fn waits_for(&mut self, after: &[Dependency]) {
        for dependency in after.iter().filter(|dependency| dependency.kind == DependencyKind::After) {
            *self.awaited.entry(dependency.job).or_default() += 1;
        }
    }

    pub(super) fn no_longer_waits_for(&mut self, after: &[Dependency]) {
        for dependency in after.iter().filter(|dependency| dependency.kind == DependencyKind::After) {
            if let Some(count) = self.awaited.get_mut(&dependency.job) {
                *count -= 1;
                if *count == 0 {
                    self.awaited.remove(&dependency.job);
                }
            }
        }
    }
}

impl Cluster {
    /// Whether a pending job is waiting for `job` to start.
    pub(crate) fn is_awaited(&self, job: JobId) -> bool {
        self.past.awaited.contains_key(&job)
    }

    /// Whether a dependency is satisfied. One on an unknown job is `NotYet`, since that job may still arrive.
    pub(crate) fn met(&self, dependency: &Dependency) -> Met {
        let job = dependency.job;
        match self.places.get(&job) {
            Some(Place::Running { .. }) if dependency.kind == DependencyKind::After => return Met::Yes,
            Some(Place::Pending(_)) if dependency.kind == DependencyKind::After => {
                // A job that was requeued has started before.
                let again = self.pending_job(job).is_some_and(|pending| pending.attempt > 1);
                return if again { Met::Yes } else { Met::NotYet };
            }
            Some(_) => return Met::NotYet,
            None => {}
        }
        let well = match self.past.outcome(job) {
            Some(outcome) => outcome == Outcome::Completed,
            None if self.past.cancelled.contains(&job) => false,
            None => return Met::NotYet,
        };
        let yes = match dependency.kind {
            DependencyKind::After | DependencyKind::AfterAny => true,
            DependencyKind::AfterOk => well,
            DependencyKind::AfterNotOk => !well,
        };
        if yes { Met::Yes } else { Met::Never }
    }
}
