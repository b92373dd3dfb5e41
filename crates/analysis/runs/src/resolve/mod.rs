//! The resolver: the one place where a request and its files become a run.

mod files;
mod inputs;
mod instance;
mod live;
mod nodes;
mod policy;
mod services;
mod textbook;
mod workloads;

use std::sync::Arc;

pub use files::Files;
pub use inputs::{Inputs, Parsed, SiteBuilder, Trace};
pub use instance::{Instance, SingleRun, needs_every_node};
pub use live::{LiveRun, conditions_of, start_with};
pub use policy::check_config_is_used;
use switchyard_inputs::site_files::add_downtime;
use switchyard_inputs::{Error, Session, StopCheck};
use switchyard_model::memory;
use switchyard_model::{Fleet, FleetSpec, Reliability, Site};
use switchyard_scheduler::Policy;
use switchyard_settings::{Defaults, Group, OF_CONF, RunSpec, Variant, table};
use switchyard_sim::{Scenario, WorkloadSource};
use switchyard_site::slurm_conf::SlurmConf;
use switchyard_workload::{Recipe, Workload};

use crate::cluster::Cluster;
use crate::replay::has_teams;
use crate::{RunRequest, fleet, recorded};

/// Changes the policy that the settings describe, for example to add a custom scheduler.
pub type Customize<'a> = &'a dyn Fn(Policy) -> Result<Policy, Error>;

/// A request with all its settings applied. It can be replayed, played live, compared or asked What if.
pub struct ResolvedRun {
    pub request: RunRequest,
    pub cluster: Cluster,
    /// The cluster's nodes, or those of a trace of pods.
    pub fleet: Arc<Fleet>,
    pub trace: Option<Arc<Trace>>,
    /// Whether any policy has queues, so that results are shown per team.
    pub has_teams: bool,
    /// Whether the size of the cluster is a guess from the jobs.
    pub is_guess: bool,
    /// The scenario among the inputs, before the settings were applied.
    input_scenario: Option<Scenario>,
    conf: Option<Arc<SlurmConf>>,
    /// The CPUs that a generator sizes its jobs for, if anything describes the cluster.
    processors: Option<u32>,
    /// The generator's jobs, if they were needed to size the cluster.
    generated: Option<Workload>,
    /// The nodes that the load and the scale refer to, if they aren't the run's own.
    baseline_fleet: Option<Arc<Fleet>>,
    should_stop: StopCheck,
}

impl ResolvedRun {
    /// Resolves a request for one policy.
    pub fn new(
        request: RunRequest,
        customize: Customize<'_>,
        inputs: &mut dyn Inputs,
        session: &mut Session,
    ) -> Result<ResolvedRun, Error> {
        let name = request.spec.policy.as_ref();
        let mut variant = request.variant(name, &RunSpec::default(), inputs, session)?;
        check_config_is_used(&request.input, [&variant.policy])?;
        variant.policy = customize(variant.policy)?;
        if let Some(conf) = inputs.conf().filter(|_| name.is_some_and(|name| name.base != OF_CONF)) {
            session
                .say(format!("{}: its scheduler settings are ignored because --policy is set.", conf.name));
        }
        let uses_queues = has_teams([&variant.policy]);
        ResolvedRun::with_policy(request, variant, uses_queues, inputs, session)
    }

    /// Resolves a request for several policies. `variant` is the first, and `uses_queues` says whether any of them has queues.
    pub fn with_policy(
        mut request: RunRequest,
        variant: Variant,
        uses_queues: bool,
        inputs: &mut dyn Inputs,
        session: &mut Session,
    ) -> Result<ResolvedRun, Error> {
        request.spec.check_load().map_err(Error::Usage)?;
        session.say_all(variant.notes);
        session.expect_schedulers(variant.policy.reads_columns() || request.spec.script.is_some());
        let base = inputs.scenario().cloned();
        if let Some(WorkloadSource::Generate { name, jobs, seed }) = base.as_ref().map(|base| &base.workload)
        {
            let generator = name.parse().map_err(|error| request.scenario_error(&error))?;
            request.input.generate = Some(Recipe::new(generator, *jobs, *seed));
        }
        let RunRequest { spec, input, .. } = &request;

        // 1. The jobs and the queues. A mix names its accounts after the teams under any policy, and a live cluster can switch
        // to a policy with queues later.
        let has_teams = uses_queues || spec.mix.is_some() && spec.has_any(Group::Queues);
        let keeps_queues = has_teams || base.is_some() || request.defaults != Defaults::Command;
        let described = request.described_nodes(inputs, session)?;
        let mut conditions = base.as_ref().map(conditions_of).unwrap_or_default();
        let mut queues = keeps_queues.then_some(Arc::make_mut(&mut conditions.queues));
        let trace = inputs.trace(&request, described.as_ref(), queues.as_deref_mut(), session)?;
        if let Some(queues) = queues {
            spec.apply_to_queues(queues).map_err(|(setting, problem)| Error::Value { setting, problem })?;
        } else if let Some(grace) = spec.grace {
            // The victims of a custom scheduler have a grace period too.
            Arc::make_mut(&mut conditions.queues).grace_secs = Some(grace.as_secs_f64() as u32);
        }

        // 2. The nodes.
        let mut processors = described.as_ref().map(fleet::processors);
        let mut generated = input
            .generate
            .filter(|_| described.is_none())
            .map(|recipe| request.generate(&recipe, None))
            .transpose()?;
        let jobs = trace.as_ref().map(|trace| &*trace.workload).or(generated.as_ref());
        // The jobs are copied and fitted before a replay makes its own claim.
        drop(memory::Claim::new(jobs.map_or(0, |workload| workload.jobs.len()), memory::REPLAY_BYTES)?);
        let pods = trace.as_ref().and_then(|trace| trace.pods.as_ref());
        let is_guess = pods.is_none()
            && described.is_none()
            && input.resize.is_none()
            && jobs.is_some_and(recorded::is_guess);
        let has_made_up_names = described.is_none() || spec.nodes.or(spec.procs).is_some();
        let (nodes, mut fleet) = match (pods, &base, described, jobs) {
            (Some(pods), ..) => (FleetSpec::of("pods", Vec::new()), Fleet::clone(&pods.fleet)),
            (_, Some(scenario), ..) => {
                nodes::build(nodes::of_scenario(scenario, spec, jobs)?, &request, inputs)?
            }
            (_, _, Some(nodes), _) => nodes::build(nodes, &request, inputs)?,
            (.., Some(jobs)) => nodes::sized_for(jobs, spec, inputs, session)?,
            _ => {
                return switchyard_inputs::refuse!(
                    "choose a workload: a trace, --generate, --mix or --scenario"
                );
            }
        };

        // 3. The site, with the downtime that the trace recorded.
        let in_scenario = || Some(Site::clone(&base.as_ref()?.environment.site));
        let mut site = inputs.site(spec, &fleet, session)?.or_else(in_scenario).unwrap_or_default();
        if let Some(trace) = &trace {
            let is_unnamed = request.defaults != Defaults::Command
                && nodes.classes.iter().all(|class| class.names.is_empty());
            session.say_all(add_downtime(
                &mut site,
                &trace.downtime,
                &trace.workload,
                &fleet,
                has_made_up_names || is_unnamed,
                inputs.conf().and_then(|conf| conf.cluster_name()),
            )?);
        }

        // 4. Hardware, failures, checkpoints and services. Each workload adds its own seed later.
        conditions.seed = 0;
        let has_own_times =
            base.as_ref().and_then(|base| base.reliability.as_ref()).is_some_and(|own| !own.is_off());
        if !has_own_times {
            conditions.reliability.checkpoint_write = Reliability::USUAL_WRITE;
        }
        spec.apply_to_conditions(&mut conditions);
        inputs.read_faults_and_demand(&mut conditions, spec, &fleet, session)?;
        let in_scenario = || base.as_ref()?.policies.iter().find(|policy| *policy.name == *OF_CONF).cloned();
        let price = spec.price.as_ref().and_then(|prices| prices.on(conditions.hardware.as_ref()));
        if spec.price.is_some() && price.is_none() {
            session.say(
                "None of the prices names this cluster's hardware, so they don't apply to it.".to_owned(),
            );
        }
        let mut cluster = Cluster {
            // A slurm.conf whose scheduler isn't supported can still describe the nodes.
            conf_policy: inputs.conf_policy().ok().flatten().map(|(policy, _)| policy).or_else(in_scenario),
            job_changes: variant.job_changes,
            grants_preemption: variant.grants_preemption,
            speedup: spec.speedup.clone().unwrap_or_default(),
            has_default_repair: spec.repair.is_none() && spec.spares.is_none() && input.scenario.is_none(),
            has_default_restart: spec.restart.is_none() && !has_own_times,
            price: price.or_else(|| base.as_ref()?.price),
            prices: spec.price.clone().unwrap_or_default(),
            ..Cluster::new(nodes, site, variant.policy, conditions)
        };
        cluster.assume_restart();

        // 5. The final size. Spares are among the nodes after resizing, so they are checked last.
        if let Some(count) = input.resize {
            cluster = cluster.resized(count).map_err(Error::at(&table::NODES))?;
            fleet = cluster.build()?;
            (processors, generated) = (Some(fleet.capacity().cpus), None);
        }
        cluster.conditions.reliability.validate(fleet.nodes().len() as u32).map_err(|error| {
            if spec.has_any(Group::Failures) { error.into() } else { request.scenario_error(&error) }
        })?;
        Ok(ResolvedRun {
            request,
            cluster,
            fleet: Arc::new(fleet),
            trace,
            has_teams,
            is_guess,
            input_scenario: base,
            conf: inputs.conf().cloned(),
            processors,
            generated,
            baseline_fleet: None,
            should_stop: session.stop_check(),
        })
    }

    /// Makes a generator size its jobs for the cluster of `other`, so that both runs get the same ones.
    pub fn generate_like(&mut self, other: &ResolvedRun) {
        (self.processors, self.generated) = (other.processors, None);
    }

    /// Gives this run the jobs of `baseline`, at the load and scale that they have on its nodes.
    pub fn with_jobs_of(mut self, baseline: &ResolvedRun) -> ResolvedRun {
        self.generate_like(baseline);
        ResolvedRun { baseline_fleet: Some(Arc::clone(&baseline.fleet)), ..self }
    }

    /// The run's own policy, with its changes to the jobs.
    pub fn variant(&self) -> Variant {
        let mut variant = Variant::new(self.cluster.policy.clone(), self.cluster.job_changes.clone());
        variant.grants_preemption = self.cluster.grants_preemption;
        variant
    }

    /// Whether anything asks for hardware, failures, checkpoints or services. Results then include goodput.
    pub fn has_conditions(&self) -> bool {
        self.request.spec.sets_conditions() || !self.cluster.conditions.is_off()
    }

    /// When the run begins. Nothing is known about the time before a snapshot.
    pub fn begins_at(&self) -> switchyard_model::SimTime {
        self.input_scenario.as_ref().map(|scenario| scenario.environment.axis_begin()).unwrap_or_default()
    }

    /// Whether it starts with jobs that are running already.
    pub fn has_initial_state(&self) -> bool {
        self.input_scenario.as_ref().is_some_and(|scenario| scenario.environment.initial.is_some())
    }
}

impl RunRequest {
    fn generate(&self, recipe: &Recipe, processors: Option<u32>) -> Result<Workload, Error> {
        let mut workload = recipe.generate(processors).map_err(|error| self.scenario_error(&error))?;
        self.input.selection.cut(&mut workload)?;
        Ok(workload)
    }

    /// Blames a problem on the scenario file if there is one, and otherwise on the settings.
    fn scenario_error(&self, problem: &impl ToString) -> Error {
        match &self.input.scenario {
            Some(path) => Error::invalid(path, problem),
            None => Error::Usage(problem.to_string()),
        }
    }
}
