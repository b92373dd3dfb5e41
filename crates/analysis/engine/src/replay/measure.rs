//! The metrics of a finished replay.

use std::borrow::Cow;

use switchyard_model::{Fleet, Job};
use switchyard_scheduler::metrics::{Curves, Metrics, MetricsOptions};
use switchyard_scheduler::{Run, SlowdownRule};

use super::Replayed;
use crate::attempts;
use crate::packing::Packing;
use crate::teams::TeamResult;
use crate::trial::{PodHours, Trial};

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

    /// The usual metrics.
    pub fn trial(&self, slowdown: SlowdownRule) -> Trial {
        let suspended = attempts::time_of(self.occupancy(), &self.suspended).min(self.ledger.saved);
        let mut trial = Trial::of(&self.run, slowdown);
        trial.utilization = self.ledger.allocated().share_of(self.ledger.capacity);
        // A job's pods can be interrupted separately, so only their own spans say what was allocated.
        trial.has_interruptions |= self.pods.is_some() && self.ledger.interrupted != self.ledger.saved;
        if trial.has_interruptions && self.pods.is_some() && trial.allocated.gpus.is_some() {
            trial.allocated.gpus = Some(trial.utilization);
        }
        if let Some(share) = self.cpu_utilization {
            trial.set_cpu_utilization(share);
        }
        if let Some((run, _)) = &self.with_replicas {
            trial.take_utilization(&Trial::of(run, slowdown));
        }
        if let Some(run) = attempts::with_turns_delivered(self.occupancy(), &self.suspended) {
            trial.effective = Trial::of(&run, slowdown).effective;
        }
        if let Some(pending) = &self.pending_at_stop {
            trial.set_pending_at_stop(&pending.stats);
            trial.size_bands = pending.size_bands;
        }
        Trial {
            pod_hours: PodHours {
                is_by_pod: self.pods.is_some() || self.queue_notes.is_some(),
                stranded: self.stranded.as_hours_f64(),
                lost: (self.ledger.interrupted - suspended).as_hours_f64(),
                saved: (self.ledger.saved - suspended).as_hours_f64(),
            },
            takes_turns: self.takes_turns,
            terms: self.terms.clone(),
            capacity_hours: self.ledger.capacity.as_hours_f64(),
            allocated_hours: self.ledger.allocated().as_hours_f64(),
            timed_out: self.ledger.jobs.timed_out,
            down_hours: self.ledger.down.as_hours_f64(),
            down_share: self.ledger.down.share_of(self.ledger.capacity),
            fragmentation: attempts::fragmentation(self.occupancy(), &self.fleet),
            goodput: self.goodput.clone(),
            serving: self.serving.clone(),
            stopped: self.stopped,
            queue_notes: self.queue_notes.clone().unwrap_or_default(),
            script_notes: self.script_notes.clone(),
            ..trial
        }
    }

    /// How well the jobs' GPUs were packed, if the cluster has any. `jobs` are those of the workload.
    pub fn packing(&self, jobs: &[Job]) -> Option<Packing> {
        self.fleet.has_gpus().then(|| Packing::of(&self.run, &self.fleet, jobs, self.pod_schedule.as_ref()))
    }

    /// The results of each account, by name. `jobs` are those of the workload.
    pub fn teams(&self, jobs: &[Job]) -> Vec<TeamResult> {
        TeamResult::all(jobs, &self.run, &self.lost, self.pending_at_stop.as_ref())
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
