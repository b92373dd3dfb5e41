//! The metrics of a finished replay.

use std::borrow::Cow;

use switchyard_model::{Fleet, Job};
use switchyard_scheduler::Run;
use switchyard_scheduler::metrics::{Curves, Metrics, MetricsOptions};

use super::Replayed;
use crate::attempts;
use crate::packing::Packing;

impl Replayed {
    /// The schedule with one span for each job, whose wait is the time from `submit` to `start`.
    pub fn waits(&self) -> Cow<'_, Run> {
        if attempts::has_interruptions(&self.run) {
            Cow::Owned(attempts::combined(&self.run))
        } else {
            Cow::Borrowed(&self.run)
        }
    }

    /// What was in use on which node and when.
    pub fn occupancy(&self) -> &Run {
        self.pods.as_ref().or(self.with_replicas.as_ref()).map_or(&self.run, |(run, _)| run)
    }

    /// The jobs of the [`occupancy`](Self::occupancy), if they aren't just those of the workload.
    fn occupants(&self, jobs: &[Job]) -> Option<Cow<'_, [Job]>> {
        let with_replicas =
            || self.with_replicas.as_ref().map(|(_, replicas)| [jobs, replicas].concat().into());
        self.pods.as_ref().map(|(_, pods)| pods.into()).or_else(with_replicas)
    }

    /// How well the jobs' GPUs were packed, if the cluster has any. `jobs` are those of the workload.
    pub fn packing(&self, jobs: &[Job]) -> Option<Packing> {
        self.fleet.has_gpus().then(|| Packing::of(&self.run, &self.fleet, jobs, self.pod_schedule.as_ref()))
    }

    /// All metrics. `jobs` are those of the workload.
    pub fn metrics(&self, fleet: &Fleet, jobs: &[Job], options: MetricsOptions) -> Metrics {
        let mut of_jobs = Metrics::of(&self.run, fleet, jobs, options);
        if let Some(pending) = &self.pending_at_stop {
            of_jobs.waits.queue_time = pending.stats;
        }
        let of_attempts = match self.occupants(jobs) {
            Some(all) => {
                let Metrics { ledgers, fragmentation, .. } =
                    Metrics::of(self.occupancy(), fleet, &all, options);
                Metrics { ledgers, fragmentation, ..of_jobs }
            }
            None => of_jobs,
        };
        match attempts::with_turns_delivered(self.occupancy(), &self.suspended) {
            Some(run) => {
                let ledgers =
                    Metrics::of(&run, fleet, self.occupants(jobs).as_deref().unwrap_or(jobs), options)
                        .ledgers;
                Metrics { ledgers, ..of_attempts }
            }
            None => of_attempts,
        }
    }

    pub fn curves(&self, jobs: &[Job]) -> Curves {
        let of_jobs = Curves::of(&self.run, jobs);
        let Some(all) = self.occupants(jobs) else { return of_jobs };
        Curves { running: of_jobs.running, pending: of_jobs.pending, ..Curves::of(self.occupancy(), &all) }
    }
}
