//! One policy on one workload of a resolved run, and its replay.

use std::sync::Arc;

use switchyard_fabric::Profiles;
use switchyard_inputs::site_files::{Fitted, fit, give_rights};
use switchyard_inputs::{Error, Session, refuse};
use switchyard_model::{Fleet, Names, Repair, Shape, SimDuration, Site};
use switchyard_scheduler::{Conditions, Policy, Progress, ReplayOptions, StepwiseReplay};
use switchyard_settings::job_changes::JobChanges;
use switchyard_settings::{Unused, Variant};
use switchyard_workload::{Workload, scale_to};

use super::{Customize, Files, ResolvedRun};
use crate::recorded::{Calibration, Check, Waits};
use crate::replay::{Observer, Replayed, Under, replay_unless};
use crate::replicate::{Replicate, reseeded};
use crate::{RunRequest, unused};

/// Everything that differs between the replays of a run.
#[derive(Clone, Debug)]
pub struct Instance {
    pub workload: Workload,
    pub site: Arc<Site>,
    pub policy: Policy,
    /// See [`ResolvedRun::seed_of`].
    pub seed: u64,
    /// What was changed or assumed to fit the jobs to the cluster.
    pub notes: Vec<String>,
}

impl Instance {
    pub fn calibrate(&mut self, calibration: &Calibration, fleet: &Fleet) {
        if !calibration.is_empty() {
            calibration.apply(&mut self.workload, Arc::make_mut(&mut self.site), fleet);
        }
    }
}

/// Whether the workload is a single job that can't run while any node is down.
///
/// On a large cluster some node is always under repair, so that job would never restart. Replays and what-ifs then replace failed
/// nodes immediately unless the user says otherwise, as the published ETTR formulas do.
pub fn needs_every_node(fleet: &Fleet, workload: &Workload) -> bool {
    let ([job], Some(node)) = (&workload.jobs[..], fleet.nodes().last()) else { return false };
    let (asked, others) = (job.spec.shape.total(), fleet.capacity().minus(&node.capacity));
    asked.gpus > others.gpus
        || asked.cpus > others.cpus
        || matches!(job.spec.shape, Shape::Nodes { nodes, .. } if nodes as usize >= fleet.nodes().len())
}

impl ResolvedRun {
    /// Fits a workload, the site and a policy to each other.
    pub fn instance(&self, variant: &Variant, replicate: &Replicate) -> Result<Instance, Error> {
        // The speedup depends on the hardware, which a sweep can vary.
        let mut changes = variant.job_changes.clone();
        changes.speedup = self.cluster.speedup.on(self.cluster.conditions.hardware.as_ref());
        let source = self.source_of(replicate, &mut changes)?;
        let mut site = replicate.site(&self.cluster.site, Some(&source));
        let mut workload = match replicate {
            Replicate::Slice { .. } => replicate.cut_from(&source)?,
            _ => Arc::unwrap_or_clone(source),
        };
        if let Some(fleet) = &self.baseline_fleet {
            if let Some(load) = changes.load.take() {
                load.apply_on(&mut workload, fleet.capacity().cpus, fleet.capacity().gpus)?;
            }
            if std::mem::take(&mut changes.scale) {
                workload = scale_to(&workload, fleet).0;
            }
        }
        let policy = match *replicate {
            Replicate::Repeat(repeat) => reseeded(&variant.policy, 0, repeat),
            _ => variant.policy.clone(),
        };
        let Fitted { workload, policy, mut notes } = if self.has_initial_state() {
            let is_changed = changes != JobChanges::default() || self.request.spec.sets_conditions();
            if is_changed && self.request.input.scenario.is_some() {
                return refuse!(
                    "the scenario starts with running jobs, so a replay can only change its policy and queues"
                );
            }
            Fitted { workload, policy, notes: Vec::new() }
        } else {
            fit(workload, &changes, self.conf.as_deref(), &self.fleet, &site, policy)?
        };
        if variant.grants_preemption {
            let note = give_rights(&mut site, &workload.jobs, &policy);
            notes.extend(note.filter(|_| self.cluster.conditions.services.is_empty()));
        }
        notes.extend(super::textbook::notes(&policy, &workload));
        switchyard_inputs::load::check_priorities(&workload, &policy)?;
        let policy = policy.with_input_table(workload.input_table.clone());
        Ok(Instance { workload, site: Arc::new(site), policy, seed: self.seed_of(replicate), notes })
    }

    /// Says how the jobs were fitted, and whether their profiles matter.
    pub fn say_job_notes(&self, instance: &Instance, session: &mut Session) {
        session.say_all(instance.notes.iter().cloned());
        if self.has_initial_state() && self.has_conditions() {
            let note = "A replay from an initial state leaves out hardware, failures and services.";
            session.say(note.to_owned());
        }
        session.say_all(self.service_notes(instance));
        let has_profiles = instance.workload.jobs.iter().any(|job| Profiles::default().of(job).is_some());
        if self.cluster.conditions.hardware.is_none() && has_profiles {
            session.say("The jobs have profiles, which only affect their speed with --hardware.".to_owned());
        }
    }

    /// Replaces failed nodes immediately if the user chose no repair time and the workload could otherwise never restart.
    /// Returns whether it did.
    pub fn assume_repairs(&mut self, workload: &Workload, session: &mut Session) -> bool {
        let is_needed = self.request.spec.sets_failures()
            && self.cluster.has_default_repair
            && needs_every_node(&self.fleet, workload);
        if is_needed {
            let note = "The job needs every node, so failed nodes are assumed to be replaced immediately (--repair 0). \
                        Use --repair=typical to wait for repairs.";
            session.say(note.to_owned());
            self.cluster.conditions.reliability.repair = Repair::Fixed(SimDuration::ZERO);
        }
        is_needed
    }

    /// The conditions with the instance's own failures, if the run [has any](Self::has_conditions).
    pub fn conditions(&self, instance: &Instance) -> Option<Conditions> {
        let mut conditions = self.has_conditions().then(|| self.cluster.conditions.clone())?;
        conditions.seed = conditions.seed.wrapping_add(instance.seed);
        conditions
            .services
            .iter_mut()
            .for_each(|service| service.set_clock(instance.workload.first_submit()));
        Some(conditions)
    }

    pub fn options<'a>(
        &self,
        instance: &Instance,
        progress: Option<&'a mut dyn FnMut(Progress)>,
    ) -> ReplayOptions<'a> {
        let unix_start =
            instance.workload.unix_start.or_else(|| self.input_scenario.as_ref()?.environment.unix_start);
        ReplayOptions {
            overrun: self.request.input.overrun.rule(),
            site: Arc::clone(&instance.site),
            unix_start,
            progress,
        }
    }

    /// Replays one instance. `warn` receives a warning if evictions overload the cluster.
    pub fn replay(
        &self,
        instance: &Instance,
        progress: Option<&mut dyn FnMut(Progress)>,
        warn: Option<fn(&str)>,
    ) -> Result<Replayed, Error> {
        self.replay_with(instance, self.conditions(instance).as_ref(), progress, warn)
    }

    /// Like [`replay`](Self::replay), under other conditions.
    pub fn replay_with(
        &self,
        instance: &Instance,
        conditions: Option<&Conditions>,
        progress: Option<&mut dyn FnMut(Progress)>,
        warn: Option<fn(&str)>,
    ) -> Result<Replayed, Error> {
        let Instance { workload, policy, seed, .. } = instance;
        let (options, queues) = (self.options(instance, progress), &self.cluster.conditions.queues);
        if let Some(initial) =
            self.input_scenario.as_ref().and_then(|scenario| scenario.environment.initial.clone())
        {
            let mut replay =
                StepwiseReplay::resume(Arc::clone(&self.fleet), &workload.jobs, policy, options, &initial)?;
            replay.set_queues(Arc::clone(queues), *seed)?;
            let mut replayed = Replayed::to_end(replay)?;
            replayed.terms.add_input(&workload.jobs, policy, &instance.site, queues);
            return Ok(replayed);
        }
        let under = conditions.map_or(Under::Queues(queues, *seed), Under::Conditions);
        let observer = Observer { should_stop: &*self.should_stop, warn };
        Ok(replay_unless(&self.fleet, workload, self.pods(), policy, options, under, observer)?)
    }
}

/// A run's own policy on all its jobs.
pub struct SingleRun {
    pub run: ResolvedRun,
    pub instance: Instance,
    /// What the jobs of a dump are called.
    pub names: Names,
    pub unused: Vec<Unused>,
}

impl SingleRun {
    /// Reads the request's files, and reports any assumptions.
    pub fn open(
        mut request: RunRequest,
        customize: Customize<'_>,
        session: &mut Session,
    ) -> Result<SingleRun, Error> {
        let mut files = Files::open(&request.input, session)?;
        files.choose_policy(&mut request, session)?;
        let mut run = ResolvedRun::new(request, customize, &mut files, session)?;
        let instance = run.instance(&run.variant(), &Replicate::Whole)?;
        run.say_job_notes(&instance, session);
        session.say_all(run.overload_warning(&instance));
        run.assume_repairs(&instance.workload, session);
        let unused = unused::report(&[(&run, &instance.policy)], session)?;
        let names = run.trace.as_ref().map(|trace| trace.names.clone()).unwrap_or_default();
        Ok(SingleRun { run, instance, names, unused })
    }

    pub fn conditions(&self) -> Option<Conditions> {
        self.run.conditions(&self.instance)
    }

    /// Replays the jobs, and compares the result with their recorded waits. A calibration that helps stays in the instance.
    pub fn replay(
        &mut self,
        progress: &mut dyn FnMut(Progress),
        session: &mut Session,
    ) -> Result<(Replayed, Option<Check>), Error> {
        let (SingleRun { run, instance, .. }, warn) = (self, Some(session.listener()));
        let Some(history) = run.history(session) else {
            return Ok((run.replay(instance, Some(progress), warn)?, None));
        };
        let verified =
            history.verify(run.calibration(&history).as_ref(), &[&instance.policy], &mut |calibration| {
                let mut calibrated = std::borrow::Cow::Borrowed(&*instance);
                if !calibration.is_empty() {
                    calibrated.to_mut().calibrate(calibration, &run.fleet);
                }
                let replayed = run.replay(&calibrated, Some(progress), warn)?;
                let waits = Waits::of(&replayed);
                Ok::<_, Error>((replayed, vec![waits]))
            })?;
        instance.calibrate(&verified.calibration, &run.fleet);
        Ok((verified.results, Some(verified.check)))
    }
}
