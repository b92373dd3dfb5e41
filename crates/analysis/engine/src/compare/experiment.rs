//! A resolved run with its workloads, on which comparisons and sweeps try their policies.

use std::sync::Arc;
use switchyard_settings::job_changes::JobChanges;

use switchyard_inputs::site_files::weighs_qos;
use switchyard_inputs::{Error, Session};
use switchyard_model::{Fleet, Job, Repair, SimDuration};
use switchyard_scheduler::metrics::{CutOff, Metrics, MetricsOptions, Resource, Row, SizeOf};
use switchyard_scheduler::{Overrun, Policy, Run, SlowdownRule};
use switchyard_settings::Variant;
use switchyard_workload::Workload;

use crate::recorded::{Calibration, Waits};
use crate::replay::Replayed;
use crate::replicate::Replicate;
use crate::trial::Trial;
use crate::{ResolvedRun, digest, notes};

/// What to keep of a replay, besides its summary.
#[derive(Clone, Copy, Debug, Default)]
pub struct Wanted {
    /// Whether to keep the detailed metrics.
    pub metrics: bool,
    /// Whether to keep the queue and the utilization over time.
    pub curves: bool,
    /// Whether to keep the results of each account.
    pub teams: bool,
    /// Whether to keep each job's wait.
    pub waits: bool,
    /// Whether to measure fragmentation and starvation, which a comparison of pod schedulers shows.
    pub packing: bool,
}

impl Wanted {
    pub fn trial(self, replayed: &Replayed, fleet: &Fleet, jobs: &[Job], options: MetricsOptions) -> Trial {
        Trial {
            metrics: if self.metrics { replayed.metrics(fleet, jobs, options).rows() } else { Vec::new() },
            curves: self.curves.then(|| replayed.curves(jobs)),
            teams: if self.teams { replayed.teams(jobs) } else { Vec::new() },
            waits: if self.waits { Waits::of(replayed) } else { Waits::default() },
            packing: if self.packing { replayed.packing(jobs) } else { None },
            ..replayed.trial(options.slowdown)
        }
    }
}

pub struct Experiment {
    pub run: ResolvedRun,
    pub replicates: Vec<Replicate>,
    /// The jobs that the workloads share, unless each one is generated.
    pub trace: Option<Arc<Workload>>,
    pub slowdown: SlowdownRule,
    /// What makes a job large in the metrics.
    size: SizeOf,
    /// See [`ResolvedRun::assume_repairs`].
    assumes_repairs: bool,
}

impl Experiment {
    /// In a sweep, the `first` cluster decides what is assumed for the others, so that their rows are comparable.
    pub fn new(
        mut run: ResolvedRun,
        first: Option<&Experiment>,
        session: &mut Session,
    ) -> Result<Experiment, Error> {
        if let Some(first) = first.filter(|first| first.trace.is_some()) {
            run.generate_like(&first.run);
        }
        let (replicates, trace) = run.replicates()?;
        let sample = replicates.first().filter(|_| trace.is_none()).unwrap_or(&Replicate::Whole);
        // The notes describe the jobs before any policy's own changes to them.
        let changes = JobChanges { scale: run.cluster.job_changes.scale, ..run.request.spec.job_changes() };
        let instance = run.instance(&Variant::new(run.cluster.policy.clone(), changes), sample)?;
        run.say_job_notes(&instance, session);
        if run.request.input.overrun.rule() != Overrun::Extend {
            let cut_off =
                CutOff::of(&instance.workload.jobs, &instance.site, Resource::main(&run.fleet.capacity()));
            session.say_all(notes::cut_off(&instance.workload.name, &cut_off, &run.fleet));
        }
        let assumes_repairs = match first {
            Some(first) => first.assumes_repairs,
            None => trace.as_ref().is_some_and(|trace| run.assume_repairs(trace, session)),
        };
        if assumes_repairs {
            run.cluster.conditions.reliability.repair = Repair::Fixed(SimDuration::ZERO);
        }
        let size = first.map_or_else(|| SizeOf::natural(&run.fleet), |first| first.size);
        let slowdown = run.request.slowdown.rule(run.request.input.generate.as_ref());
        Ok(Experiment { run, replicates, trace, slowdown, size, assumes_repairs })
    }

    /// Reports the same notes about QOS, preemption and priorities as a replay of this policy would.
    pub fn say_about_qos(&self, variant: &Variant, session: &mut Session) -> Result<(), Error> {
        if variant.grants_preemption || weighs_qos(&variant.policy) {
            let sample =
                self.replicates.first().filter(|_| self.trace.is_none()).unwrap_or(&Replicate::Whole);
            session.say_all(self.run.instance(variant, sample)?.notes);
        }
        Ok(())
    }

    /// Replays one policy on one workload, and returns the jobs as they ran.
    pub fn replay(
        &self,
        variant: &Variant,
        replicate: &Replicate,
        calibration: &Calibration,
    ) -> Result<(Workload, Replayed), Error> {
        let mut instance = self.run.instance(variant, replicate)?;
        instance.calibrate(calibration, &self.run.fleet);
        let replayed = self.run.replay(&instance, None, None)?;
        Ok((instance.workload, replayed))
    }

    /// The results of a [replay](Self::replay).
    pub fn measure(&self, (workload, replayed): &(Workload, Replayed), wanted: Wanted) -> Trial {
        let options =
            MetricsOptions { slowdown: self.slowdown, size: Some(self.size), ..MetricsOptions::default() };
        let never = replayed.run.never_started.first();
        Trial {
            never: never.map(|(job, reason)| {
                notes::never_started(&job.to_string(), reason, self.run.pods().is_some())
            }),
            ..wanted.trial(replayed, &self.run.fleet, &workload.jobs, options).priced(self.run.cluster.price)
        }
    }

    /// The trace's calibration if it brings `variant` closer to the recorded waits and all `policies` support it, or else
    /// an empty one.
    pub fn calibrate(
        &self,
        variant: &Variant,
        policies: &[&Policy],
        session: &mut Session,
    ) -> Result<Calibration, Error> {
        let Some(history) = self.run.history(session) else { return Ok(Calibration::default()) };
        let mut variant = variant.clone();
        variant.job_changes.load = None;
        let verified =
            history.verify(self.run.calibration(&history).as_ref(), policies, &mut |calibration| {
                self.replay(&variant, &Replicate::Whole, calibration)
                    .map(|(_, replayed)| ((), vec![Waits::of(&replayed)]))
            })?;
        session.say(verified.check.warning().unwrap_or_else(|| verified.check.headline()));
        session.say_all(verified.check.calibration_note());
        Ok(verified.calibration)
    }

    /// The cluster's digest. For a trace of pods, it also covers the pod details that jobs don't have.
    pub fn fleet_digest(&self) -> String {
        match self.run.pods() {
            Some(pods) => digest::of_pods(&(&pods.nodes, &pods.budgets), pods),
            None => digest::of(&Some(&self.run.cluster.fleet)),
        }
    }

    /// The names of the detailed metrics, as [`Trial::metrics`] has them.
    pub fn metric_keys(&self) -> Vec<String> {
        let nothing = Run {
            policy: Arc::from(""),
            capacity: self.run.fleet.capacity(),
            spans: Vec::new(),
            never_started: Vec::new(),
        };
        let options = MetricsOptions { size: Some(self.size), ..MetricsOptions::default() };
        let rows = Metrics::of(&nothing, &self.run.fleet, &[], options).rows();
        rows.iter().map(Row::key).collect()
    }
}
