//! A resolved run with its workloads, on which comparisons and sweeps try their policies.

use std::sync::Arc;

use switchyard_inputs::site_files::weighs_qos;
use switchyard_inputs::{Error, Session};
use switchyard_model::{Repair, SimDuration};
use switchyard_runs::recorded::{Calibration, Verified, Waits};
use switchyard_runs::replay::Replayed;
use switchyard_runs::replicate::Replicate;
use switchyard_runs::{ResolvedRun, digest};
use switchyard_scheduler::metrics::{CutOff, Metrics, MetricsOptions, Resource, Row, SizeOf};
use switchyard_scheduler::{Overrun, Policy, Run, SlowdownRule};
use switchyard_settings::Variant;
use switchyard_settings::job_changes::JobChanges;
use switchyard_workload::Workload;

use crate::executor::{Executor, in_order};
use crate::notes;
use crate::runner::{self, Arm, Footing, TrialsByArm, Wanted};
use crate::trial::Trial;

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

    /// The record of a [replay](Self::replay).
    pub(crate) fn record(&self, (workload, replayed): &(Workload, Replayed), wanted: Wanted) -> Trial {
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

    /// Compares `variants` with the trace's recorded waits, if it has any, and calibrates them if that helps and all
    /// `policies` support it. If there is a record, it also returns the trials that came closest to it.
    pub(crate) fn check(
        &self,
        (variants, workloads): (&[Variant], &[Replicate]),
        policies: &[&Policy],
        wanted: &(dyn Fn(usize) -> Wanted + Sync),
        execute: Executor<'_>,
        session: &mut Session,
    ) -> Result<(Footing, Option<TrialsByArm>), Error> {
        let Some(history) = self.run.history(session) else {
            return Ok((Footing { allows_verdicts: true, ..Footing::default() }, None));
        };
        // Only the first workload has the jobs as they were recorded.
        let wanted = |workload| Wanted { waits: workload == 0, ..wanted(workload) };
        let Verified { results: mut trials, calibration, check } =
            history.verify(self.run.calibration(&history).as_ref(), policies, &mut |calibration| {
                let footing = Footing { calibration: calibration.clone(), ..Footing::default() };
                let mut trials = self.run_all((variants, workloads), &footing, &wanted, execute)?;
                let waits = variants.iter().zip(&mut trials).map(|(variant, trials)| Waits {
                    policy: Arc::clone(&variant.policy.name),
                    jobs: std::mem::take(&mut trials[0].waits.jobs),
                });
                let waits = waits.collect();
                Ok::<_, Error>((trials, waits))
            })?;
        let allows_verdicts = !check.rules_out_verdicts();
        trials.iter_mut().flatten().for_each(|trial| trial.terms.fits_poorly = !allows_verdicts);
        Ok((Footing { calibration, check: Some(check), allows_verdicts }, Some(trials)))
    }

    pub(crate) fn run_all(
        &self,
        (variants, workloads): (&[Variant], &[Replicate]),
        footing: &Footing,
        wanted: &(dyn Fn(usize) -> Wanted + Sync),
        execute: Executor<'_>,
    ) -> Result<Vec<Vec<Trial>>, Error> {
        let arm = |variant| Arm::Policy { experiment: self, variant, workloads, footing };
        runner::run(&variants.iter().map(arm).collect::<Vec<_>>(), workloads.len(), wanted, execute)
    }

    /// How well `variants` fit the whole trace, with the calibration that all `policies` then get.
    pub fn footing(
        &self,
        variants: &[Variant],
        policies: &[&Policy],
        session: &mut Session,
    ) -> Result<Footing, Error> {
        let whole = (variants, &[Replicate::Whole][..]);
        Ok(self.check(whole, policies, &|_| Wanted::default(), &mut in_order, session)?.0)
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
