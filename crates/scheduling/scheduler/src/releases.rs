//! The expected ends of running jobs, based on their time limits.

use switchyard_model::{JobId, Placement, Resources, SimTime};

use crate::consumables::LicenseNeed;
use crate::pass::Pass;
use crate::timetable::in_service;
use crate::{Cluster, Pending, Running, Start};

/// The resources that a job will release at its time limit.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Release<'a> {
    /// The job's start plus its time limit, or the current time if that has passed.
    pub(crate) at: SimTime,
    pub(crate) job: JobId,
    /// The resources that the job will release on each node.
    pub(crate) placement: &'a Placement,
    /// The sum of what becomes free on nodes in service.
    pub(crate) total: Resources,
    /// The licenses that become free.
    pub(crate) licenses: &'a [LicenseNeed],
}

/// Upcoming job ends in time order, including jobs that this pass has started.
#[derive(Debug)]
pub(crate) struct Releases<'a> {
    cluster: &'a Cluster,
    started: Vec<Release<'a>>,
    now: SimTime,
}

impl<'a> Releases<'a> {
    pub(crate) fn of(pass: &'a Pass<'_>) -> Self {
        let (cluster, now) = (pass.cluster, pass.now);
        let release = |(job, Start { placement, .. }): &'a (&Pending, Start)| Release {
            at: now + job.spec.limit,
            job: job.spec.id,
            placement,
            total: if job.is_exclusive() { placement.total() } else { job.request.total },
            licenses: job.licenses(),
        };
        let mut started: Vec<_> = pass.starts.iter().map(release).collect();
        started.sort_unstable_by_key(|release| (release.at, release.job));
        Releases { cluster, started, now }
    }

    /// All releases, earliest first.
    pub(crate) fn iter(&self) -> impl Iterator<Item = Release<'a>> + '_ {
        let mut running = self.cluster.running().map(|running| self.release(running)).peekable();
        let mut started = self.started.iter().copied().peekable();
        std::iter::from_fn(move || match (running.peek(), started.peek()) {
            (Some(a), Some(b)) if (b.at, b.job) < (a.at, a.job) => started.next(),
            (Some(_), _) => running.next(),
            (None, _) => started.next(),
        })
    }

    fn release(&self, running: &'a Running) -> Release<'a> {
        Release {
            at: running.expected_end.max(self.now),
            job: running.spec.id,
            placement: &running.placement,
            total: in_service(self.cluster, running),
            licenses: running.licenses(),
        }
    }
}
