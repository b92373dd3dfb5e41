//! One run of an experiment, and its figures.

use std::sync::Arc;

use switchyard_experiment::replicate::Replicate;
use switchyard_experiment::trial::Trial;
use switchyard_scheduler::metrics::{Curves, Metrics, MetricsOptions, Row};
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
        let policy = switchyard_experiment::site_files::dated(cell.policy.clone(), &workload);
        let run = switchyard_scheduler::replay(Arc::clone(&self.fleet), &workload.jobs, &policy, options)?;
        let slowdown = self.slowdown;
        let options = MetricsOptions { slowdown, size: Some(self.size), ..MetricsOptions::default() };
        let metrics = || Metrics::of(&run, &self.fleet, &workload.jobs, options).rows();
        Ok(Trial {
            never: run.never_started.first().map(|(job, reason)| never::sentence(*job, reason)),
            metrics: if wanted.metrics { metrics() } else { Vec::new() },
            curves: wanted.curves.then(|| Curves::of(&run, &workload.jobs)),
            ..Trial::of(&run, slowdown)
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
