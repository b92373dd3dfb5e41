//! One run of an experiment, and its figures.

use std::sync::Arc;

use switchyard_experiment::replay::{replay_on_queues, replay_under};
use switchyard_experiment::replicate::{Replicate, reseeded};
use switchyard_experiment::site_files::dated;
use switchyard_experiment::trial::Trial;
use switchyard_scheduler::metrics::{Metrics, MetricsOptions, Row};
use switchyard_scheduler::{ReplayOptions, Run};

use super::Experiment;
use super::cell::Cell;
use crate::failure::Failure;
use crate::show::never;

/// What else is wanted of a run.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Wanted {
    /// All figures.
    pub(crate) metrics: bool,
    /// What happened in time.
    pub(crate) curves: bool,
}

impl Experiment<'_> {
    /// Runs `cell` on the jobs of `replicate`.
    pub(crate) fn run(&self, cell: &Cell, replicate: &Replicate, wanted: Wanted) -> Result<Trial, Failure> {
        let workload = self.workload(replicate, &cell.form)?;
        let options = ReplayOptions {
            overrun: self.input.overrun.rule(),
            site: self.site_for(&workload.jobs, &cell.policy, cell.rights),
            unix_start: workload.unix_start,
            progress: None,
        };
        let mut policy = dated(cell.policy.clone(), &workload);
        if let Replicate::Repeat(repeat) = *replicate {
            policy = reseeded(&policy, 0, repeat);
        }
        let pods = self.machine_options.pods.as_ref();
        // Every policy sees the same failures on a workload, and every workload has its own.
        let own = replicate.seed().or(replicate.slice().map(u64::from)).unwrap_or(0);
        let queues = &self.machine_options.queues;
        let replayed = match self.conditions.clone() {
            Some(mut conditions) => {
                conditions.queues = Arc::clone(queues);
                conditions.seed = conditions.seed.wrapping_add(own);
                replay_under(&self.fleet, &workload, pods, &policy, options, &conditions)?
            }
            None => replay_on_queues(&self.fleet, &workload, pods, &policy, options, queues, own)?,
        };
        let slowdown = self.slowdown;
        let options = MetricsOptions { slowdown, size: Some(self.size), ..MetricsOptions::default() };
        let metrics = || replayed.metrics(&self.fleet, &workload.jobs, options).rows();
        Ok(Trial {
            never: replayed
                .run
                .never_started
                .first()
                .map(|(job, reason)| never::sentence(*job, reason, pods.is_some())),
            metrics: if wanted.metrics { metrics() } else { Vec::new() },
            curves: wanted.curves.then(|| replayed.curves(&workload.jobs)),
            teams: if self.machine_options.has_teams() { replayed.teams(&workload.jobs) } else { Vec::new() },
            ..replayed.trial(slowdown)
        })
    }

    /// The names of all figures, as [`Trial::metrics`] has them.
    pub(crate) fn metric_keys(&self) -> Vec<String> {
        let nothing = Run {
            policy: Arc::from(""),
            capacity: self.fleet.capacity(),
            spans: Vec::new(),
            never_started: Vec::new(),
        };
        let options = MetricsOptions { size: Some(self.size), ..MetricsOptions::default() };
        let rows = Metrics::of(&nothing, &self.fleet, &[], options).rows();
        rows.iter().map(Row::key).collect()
    }
}
