//! One run of an experiment, and its figures.

use std::sync::Arc;

use switchyard_inputs::site_files::dated;
use switchyard_inputs::{Error, Session};
use switchyard_model::{Fleet, Job};
use switchyard_scheduler::metrics::{Metrics, MetricsOptions, Row};
use switchyard_scheduler::{Policy, ReplayOptions, Run};
use switchyard_settings::Variant;

use super::Experiment;
use crate::notes;
use crate::recorded::{Calibration, Waits};
use crate::replay::{Observer, Replayed, Under, replay_unless};
use crate::replicate::{Replicate, reseeded};
use crate::trial::Trial;

/// What else is wanted of a run.
#[derive(Clone, Copy, Debug, Default)]
pub struct Wanted {
    /// All figures.
    pub metrics: bool,
    /// What happened in time.
    pub curves: bool,
    /// The results of each account.
    pub teams: bool,
    /// Each job's wait.
    pub waits: bool,
}

impl Wanted {
    pub fn trial(self, replayed: &Replayed, fleet: &Fleet, jobs: &[Job], options: MetricsOptions) -> Trial {
        Trial {
            metrics: if self.metrics { replayed.metrics(fleet, jobs, options).rows() } else { Vec::new() },
            curves: self.curves.then(|| replayed.curves(jobs)),
            teams: if self.teams { replayed.teams(jobs) } else { Vec::new() },
            waits: if self.waits { Waits::of(replayed) } else { Waits::default() },
            ..replayed.trial(options.slowdown)
        }
    }
}

impl Experiment<'_> {
    /// The trace's calibration if it brings `variant` closer to the recorded waits and all `policies` support it, or else
    /// an empty one.
    pub fn calibrate(
        &self,
        variant: &Variant,
        policies: &[&Policy],
        session: &mut Session,
    ) -> Result<Calibration, Error> {
        let Some(history) = self.history(session) else { return Ok(Calibration::default()) };
        let mut variant = variant.clone();
        variant.form.load = None;
        let wanted = Wanted { waits: true, ..Wanted::default() };
        let verified = history.verify(Some(history.calibration()), policies, &mut |calibration| {
            self.run_with(calibration, &variant, &Replicate::Whole, wanted)
                .map(|trial| ((), vec![trial.waits]))
        })?;
        let check = verified.check;
        let sentences = [check.warning().or_else(|| Some(check.headline())), check.calibration_note()];
        sentences.into_iter().flatten().for_each(|sentence| session.say(sentence));
        Ok(verified.calibration)
    }

    /// Runs `variant` on the jobs of `replicate`.
    pub fn run(&self, variant: &Variant, replicate: &Replicate, wanted: Wanted) -> Result<Trial, Error> {
        self.run_with(&self.calibration, variant, replicate, wanted)
    }

    /// Like [`run`](Self::run), with another calibration.
    pub fn run_with(
        &self,
        calibration: &Calibration,
        variant: &Variant,
        replicate: &Replicate,
        wanted: Wanted,
    ) -> Result<Trial, Error> {
        let mut workload = self.workload(replicate, &variant.form)?;
        let mut site = self.site_for(replicate, &workload.jobs, &variant.policy, variant.grants_preemption);
        calibration.apply(&mut workload, &mut site, &self.fleet);
        let options = ReplayOptions {
            overrun: self.input.overrun.rule(),
            site: Arc::new(site),
            unix_start: workload.unix_start,
            progress: None,
        };
        let mut policy = dated(variant.policy.clone(), &workload);
        if let Replicate::Repeat(repeat) = *replicate {
            policy = reseeded(&policy, 0, repeat);
        }
        let pods = self.machine_options.pods.as_ref();
        // Every policy sees the same failures on a workload, and every workload has its own.
        let own = replicate.seed().or(replicate.slice().map(u64::from)).unwrap_or(0);
        // A generated workload's seed is the whole seed. For a trace, --seed shifts those of its slices or repeats.
        let own = own.wrapping_add(
            self.trace
                .as_ref()
                .filter(|_| self.input.generate.is_none())
                .and(self.machine_options.spec.seed)
                .unwrap_or(0),
        );
        let queues = &self.machine_options.queues;
        let conditions = self.conditions.clone().map(|mut conditions| {
            conditions.queues = Arc::clone(queues);
            conditions.seed = conditions.seed.wrapping_add(own);
            conditions
        });
        let under = conditions.as_ref().map_or(Under::Queues(queues, own), Under::Conditions);
        let replayed = replay_unless(
            &self.fleet,
            &workload,
            pods,
            &policy,
            options,
            under,
            Observer { should_stop: &*self.should_stop, warn: None },
        )?;
        let options =
            MetricsOptions { slowdown: self.slowdown, size: Some(self.size), ..MetricsOptions::default() };
        let first_never = replayed.run.never_started.first();
        Ok(Trial {
            never: first_never
                .map(|(job, reason)| notes::never_started(&job.to_string(), reason, pods.is_some())),
            ..wanted
                .trial(&replayed, &self.fleet, &workload.jobs, options)
                .priced(self.machine_options.spec.price)
        })
    }

    /// The names of all figures, as [`Trial::metrics`] has them.
    pub fn metric_keys(&self) -> Vec<String> {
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
