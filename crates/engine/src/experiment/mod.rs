//! Experiments: the same workloads under several policies.

pub mod compare;
pub mod replicate;
pub mod trial;

use std::sync::Arc;

use switchyard_inputs::options::{InputArgs, ReplicateArgs, SlowdownArgs};
use switchyard_inputs::site_files::{give_rights, qos_note, weighs_qos};
use switchyard_inputs::{Error, Session, StopCheck};
use switchyard_model::{Fleet, FleetSpec, Job, Repair, Site};
use switchyard_queues::Queues;
use switchyard_scheduler::metrics::{CutOff, Resource, SizeOf};
use switchyard_scheduler::{Conditions, Overrun, Policy, SlowdownRule};
use switchyard_settings::Variant;
use switchyard_settings::job_changes::JobChanges;
use switchyard_workload::Workload;

use crate::recorded::{Calibration, History};
use crate::replicate::Replicate;
use crate::setting::MachineOptions;
use crate::{conditions, digest, notes, site, unused};

/// What all runs of an experiment on the same machines share.
pub struct Experiment<'a> {
    pub input: &'a InputArgs,
    pub machine_options: MachineOptions,
    pub fleet: Arc<Fleet>,
    fleet_spec: Option<FleetSpec>,
    pub site: Site,
    pub slowdown: SlowdownRule,
    /// What makes a job large in all figures.
    size: SizeOf,
    /// The trace; none where workloads are generated.
    pub trace: Option<Arc<Workload>>,
    pub replicates: Vec<Replicate>,
    /// If any option asks for hardware, failures or checkpoints.
    pub conditions: Option<Conditions>,
    /// See [`conditions::implied_repair`]. The first cluster of a sweep decides for all, so that their rows are comparable.
    implied_repair: Option<Repair>,
    /// The stops and holds that every run gets.
    pub calibration: Calibration,
    should_stop: StopCheck,
}

impl<'a> Experiment<'a> {
    /// Reads all files, and says what they don't say themselves. Machines that nobody described are derived from the whole
    /// trace, or from the first of the generated workloads.
    pub fn prepare(
        mut machine_options: MachineOptions,
        input: &'a InputArgs,
        args: &ReplicateArgs,
        slowdown: &SlowdownArgs,
        session: &mut Session,
    ) -> Result<Experiment<'a>, Error> {
        let jobs = replicate::load(&mut machine_options, input, args, session)?;
        let slowdown = slowdown.rule(input.generate.as_ref());
        let experiment = Experiment::furnish(machine_options, input, jobs, slowdown, session)?;
        let trace = experiment.trace.as_deref();
        let implied = trace.and_then(|trace| {
            conditions::implied_repair(&experiment.machine_options.spec, &experiment.fleet, trace, session)
        });
        Ok(experiment.with_implied_repair(implied))
    }

    fn with_implied_repair(mut self, implied: Option<Repair>) -> Self {
        if let (Some(conditions), Some(repair)) = (&mut self.conditions, implied) {
            conditions.reliability.repair = repair;
        }
        Experiment { implied_repair: implied, ..self }
    }

    /// The same on other machines.
    pub fn on(
        &self,
        mut machine_options: MachineOptions,
        args: &ReplicateArgs,
        session: &mut Session,
    ) -> Result<Experiment<'a>, Error> {
        // Which pods fit, and where, depends on the nodes. A sweep can also vary the mix.
        let jobs = if self.machine_options.pods.is_some() || machine_options.spec.mix.is_some() {
            replicate::load(&mut machine_options, self.input, args, session)?
        } else {
            machine_options.set_queues(Queues::default(), session)?;
            machine_options.downtime.clone_from(&self.machine_options.downtime);
            (self.trace.clone(), self.replicates.clone())
        };
        let other = Experiment::furnish(machine_options, self.input, jobs, self.slowdown, session)?;
        // The columns of a table have to mean the same in all rows.
        Ok(Experiment { size: self.size, ..other }.with_implied_repair(self.implied_repair))
    }

    /// For a trace of pods, this also covers what the pods have and their jobs don't.
    pub fn fleet_digest(&self) -> String {
        match &self.machine_options.pods {
            Some(pods) => digest::of_pods(&(&pods.nodes, &pods.budgets), pods),
            None => digest::of(&self.fleet_spec),
        }
    }

    fn furnish(
        machine_options: MachineOptions,
        input: &'a InputArgs,
        (trace, replicates): (Option<Arc<Workload>>, Vec<Replicate>),
        slowdown: SlowdownRule,
        session: &mut Session,
    ) -> Result<Experiment<'a>, Error> {
        let mut first = match (replicates.first(), &trace) {
            (Some(Replicate::Seed(recipe)), _) => machine_options.generate(input, recipe)?,
            (_, Some(trace)) => Workload::clone(trace),
            (_, None) => Workload::new("nothing", Vec::new()),
        };
        let (fleet_spec, fleet) = machine_options.fleet(&first, session)?;
        let spec = &machine_options.spec;
        let site = site::of(&machine_options, &fleet, &first, session)?;
        let mut form = input.form(spec);
        if let Some(Replicate::Mix(_, seed)) = replicates.first() {
            first = machine_options.generate_mix(&fleet, &site, &mut form, *seed)?;
        }
        let (first, mut notes) = form.apply(first, &fleet, &site)?;
        notes.extend(spec.load_warning());
        if input.overrun.rule() != Overrun::Extend {
            let cut_off = CutOff::of(&first.jobs, &site, Resource::main(&fleet.capacity()));
            notes.extend(notes::cut_off(&first.name, &cut_off, &fleet));
        }
        notes.into_iter().for_each(|note| session.say(note));
        let conditions = conditions::of(spec, &fleet, &first, session)?;
        let (size, fleet) = (SizeOf::natural(&fleet), Arc::new(fleet));
        Ok(Experiment {
            input,
            machine_options,
            fleet,
            fleet_spec,
            site,
            slowdown,
            size,
            trace,
            replicates,
            conditions,
            implied_repair: None,
            calibration: Calibration::default(),
            should_stop: session.stop_check(),
        })
    }

    /// The jobs of a replicate, in this form.
    fn workload(&self, replicate: &Replicate, form: &JobChanges) -> Result<Workload, Error> {
        // The speedup depends on the hardware, which a sweep can vary.
        let mut form = JobChanges { speedup: self.machine_options.spec.form().speedup, ..form.clone() };
        let workload = match (replicate, &self.trace) {
            (Replicate::Mix(_, seed), _) => {
                self.machine_options.generate_mix(&self.fleet, &self.site, &mut form, *seed)?
            }
            (Replicate::Seed(recipe), _) => self.machine_options.generate(self.input, recipe)?,
            (_, Some(trace)) => replicate.cut_from(trace)?,
            (_, None) => Workload::new("nothing", Vec::new()),
        };
        Ok(form.apply(workload, &self.fleet, &replicate.site(&self.site, self.trace.as_deref()))?.0)
    }

    /// The recorded waits of the trace, if the runs can be compared with them.
    pub fn history(&self, session: &mut Session) -> Option<History> {
        self.machine_options.history(self.input, self.trace.as_deref(), &self.fleet, &self.site, session)
    }

    /// A run of this policy, for the report of unused settings.
    pub fn run_of<'b>(&'b self, policy: &'b Policy) -> unused::Run<'b> {
        unused::Run {
            spec: &self.machine_options.spec,
            policy,
            conditions: self.conditions.as_ref(),
            fleet: &self.fleet,
        }
    }

    /// The site, where `--preempt` may give rights that it doesn't list.
    fn site_for(&self, replicate: &Replicate, jobs: &[Job], policy: &Policy, rights: bool) -> Site {
        let mut site = replicate.site(&self.site, self.trace.as_deref());
        if rights {
            give_rights(&mut site, jobs, policy);
        }
        site
    }

    /// Says the same notes about QOS, preemption and priorities as `replay` does.
    pub fn say_about_qos(&self, variant: &Variant, session: &mut Session) -> Result<(), Error> {
        let matters = variant.grants_preemption || weighs_qos(&variant.policy);
        let Some(first) = self.replicates.first().filter(|_| matters) else { return Ok(()) };
        let workload = self.workload(first, &variant.form)?;
        let mut site = self.site.clone();
        let rights = if variant.grants_preemption && self.machine_options.spec.services.is_none() {
            give_rights(&mut site, &workload.jobs, &variant.policy)
        } else {
            None
        };
        let notes = rights.into_iter().chain(qos_note(&site, &workload.jobs, &variant.policy));
        notes.for_each(|note| session.say(note));
        Ok(())
    }
}
