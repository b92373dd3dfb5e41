//! A study's replays, and the means over them that answers are made of.

use std::sync::Arc;

use switchyard_inputs::Error;
use switchyard_model::{Price, SharedSort, SimTime};
use switchyard_runs::cluster::{Cluster, Jobs};
use switchyard_runs::load::Load;
use switchyard_runs::replay::{Replayed, Under, has_teams, replay_unless};
use switchyard_scheduler::{ReplayOptions, Run};
use switchyard_workload::Workload;

use super::Study;
use crate::executor::Executor;
use crate::metric::Metric;
use crate::runner::{self, Arm, Wanted};
use crate::trial::{Context, Training, Trial};

/// What a GPU-hour costs in these runs.
pub(super) fn price_of(runs: &[Trial]) -> Option<Price> {
    runs.first()?.price
}

/// What `metric` costs when it has this value, if it is in GPU-hours and the runs have a price.
pub(super) fn cost_of(metric: Metric, value: f64, runs: &[Trial]) -> Option<f64> {
    Some(price_of(runs).filter(|_| metric.is_gpu_hours())?.cost(value))
}

/// The mean over `runs` of a metric.
pub(super) fn mean_of(metric: Metric, runs: &[Trial]) -> f64 {
    super::answer::mean(runs, |run| run.value(metric))
}

impl Study {
    /// Replays the baseline's jobs and failures on `cluster`, once for each seed.
    pub(super) fn measure(&self, cluster: &Cluster, executor: Executor<'_>) -> Result<Vec<Trial>, Error> {
        Ok(self.measure_all(&[cluster], executor)?.remove(0))
    }

    /// Like [`measure`](Self::measure), for several clusters in one batch.
    pub(super) fn measure_all(
        &self,
        sides: &[&Cluster],
        executor: Executor<'_>,
    ) -> Result<Vec<Vec<Trial>>, Error> {
        let wanted = Wanted { teams: has_teams(sides.iter().map(|side| &side.policy)), ..Wanted::default() };
        let arms: Vec<_> = sides.iter().map(|cluster| Arm::Cluster { study: self, cluster }).collect();
        runner::run(&arms, self.seeds.len(), &|_| wanted, executor)
    }

    /// Replays one run on `side`, which is the baseline or a changed copy of it. Returns its record, and the jobs as they ran.
    pub(crate) fn record(
        &self,
        side: &Cluster,
        run: usize,
        wanted: Wanted,
    ) -> Result<(Trial, (Workload, Replayed)), Error> {
        let (cluster, workload) = self.inputs(side, run)?;
        let (fleet, conditions, jobs) = (Arc::new(cluster.build()?), &cluster.conditions, &workload.jobs);
        let options = ReplayOptions {
            site: Arc::new(cluster.site.clone()),
            unix_start: workload.unix_start,
            ..ReplayOptions::default()
        };
        let (under, observer) = (Under::Conditions(conditions), self.stop.observer());
        let replayed = replay_unless(&fleet, &workload, None, &cluster.policy, options, under, observer)?;
        let first_attempts = || replayed.run.spans.iter().filter(|span| span.attempt == 1);
        let ineligible: f64 =
            first_attempts().map(|span| span.eligible.since(span.submit).as_secs_f64()).sum();
        let training = self.training_time().and(conditions.until).zip(jobs.first());
        let trial = Trial {
            never: replayed.run.never_started.first().map(|(job, reason)| format!("Job {job}: {reason}")),
            training: training
                .map(|(until, job)| Training::of(job, &replayed.run, &conditions.reliability, until)),
            context: Context {
                jobs: jobs.len(),
                has_reliability: !conditions.reliability.is_off(),
                has_failures: conditions.reliability.has_failures(),
                keeps_groups: cluster.keeps_groups,
                load: self.load(side, run, &workload).map(|load| load.in_replay(jobs, &cluster, &replayed)),
                peak_gpus: peak_gpus(replayed.occupancy()),
                ineligible_secs: ineligible / first_attempts().count().max(1) as f64,
            },
            ..wanted.trial(&replayed, &fleet, jobs, self.metrics).priced(cluster.price)
        };
        Ok((trial, (workload, replayed)))
    }

    /// The load that one run's `workload` offers on `side`.
    fn load(&self, side: &Cluster, run: usize, workload: &Workload) -> Option<Load> {
        let Jobs::Mix(mix) = &self.jobs else { return Load::of_trace(&workload.jobs, side) };
        let mix = mix.take_load(&mut side.job_changes.clone()).ok()?;
        Load::of_mix(&mix, &self.cluster.pool().ok()?, self.seeds[run], &workload.jobs, side)
    }
}

fn peak_gpus(run: &Run) -> u32 {
    let mut changes: Vec<(SimTime, i64)> = Vec::with_capacity(2 * run.spans.len());
    for span in &run.spans {
        let gpus = i64::from(span.placement.total().gpus);
        changes.extend([(span.start, gpus), (span.end, -gpus)]);
    }
    changes.shared_sort();
    let (mut in_use, mut peak) = (0, 0);
    for (_, change) in changes {
        in_use += change;
        peak = peak.max(in_use);
    }
    peak as u32
}
