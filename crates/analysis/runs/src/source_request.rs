//! The request behind a run on the page. Workers resolve it, and Copy command prints it.

use std::sync::Arc;

use switchyard_inputs::input_file::InputFile;
use switchyard_inputs::options::InputArgs;
use switchyard_inputs::slurm_conf::read_site_files;
use switchyard_inputs::{Error, Session};
use switchyard_model::{Fleet, FleetSpec};
use switchyard_settings::cluster_plan::ClusterPlan;
use switchyard_settings::{Effect, Group, PolicySpec, RunSpec, Variant, table};
use switchyard_sim::{Scenario, WorkloadSource};
use switchyard_workload::{Recipe, Workload};

use crate::prepared::with_environment_in;
use crate::replicate::Replicate;
use crate::resolve::{Inputs, Parsed, SiteBuilder, Trace, conditions_of};
use crate::run_source::{JobSource, RunSource};
use crate::{ResolvedRun, RunRequest, recorded};

pub const JOBS_FILE: &str = "switchyard-jobs.json";
pub const FLEET_FILE: &str = "switchyard-fleet.json";
pub(crate) const QUEUES_FILE: &str = "switchyard-queues.json";
const SCENARIO_FILE: &str = "switchyard-scenario.json";

impl JobSource {
    /// The trace that the visitor opened.
    pub const fn trace_file(&self) -> Option<&InputFile> {
        match self {
            JobSource::File(file) if !file.is_inline => Some(file),
            _ => None,
        }
    }

    fn file_name(&self) -> &str {
        self.trace_file().map_or(JOBS_FILE, |file| &file.name)
    }
}

/// The generator of a scenario's jobs, if it names one.
pub fn recipe_of(scenario: &Scenario) -> Option<Recipe> {
    let WorkloadSource::Generate { name, jobs, seed } = &scenario.workload else { return None };
    Some(Recipe::new(name.parse().ok()?, *jobs, *seed))
}

impl RunSource {
    /// The run's request, with the policy, seed, price and calibration that the visitor has chosen since.
    pub fn current_request(&self) -> RunRequest {
        let mut request = RunRequest::clone(&self.request);
        if let Some(policy) = self.plain_policy() {
            let mut plan = ClusterPlan { spec: request.spec };
            plan.replace_policy(Some(PolicySpec::named(policy)));
            request.spec = plan.spec;
        }
        request.spec.seed = self.planned.as_ref().map(|_| self.scenario.seed);
        request.spec.set_price(self.scenario.price);
        request.input.calibrate = Some(self.calibration.is_some());
        request.excluded_outages = self.calibration.clone().unwrap_or_default().excluded;
        request
    }

    /// The names and contents of the small files that the request names, other than the visitor's own.
    pub fn request_files(&self) -> Vec<(&'static str, String)> {
        let request = self.current_request();
        let mut files = request.value_files();
        if request.input.scenario.is_some() {
            let mut scenario = self.scenario.clone();
            if let WorkloadSource::Trace { file, .. } = &mut scenario.workload {
                *file = self.jobs.file_name().into();
            }
            files.push((SCENARIO_FILE, scenario.to_json()));
        } else if self.planned.is_some() {
            let nodes =
                self.listed_nodes.iter().filter(|_| request.spec.fleet.as_deref() == Some(FLEET_FILE));
            files.extend(nodes.flat_map(serde_json::to_string).map(|json| (FLEET_FILE, json)));
        } else if request.spec.queues.is_some() {
            files.extend(
                serde_json::to_string(&self.scenario.queues.as_ref()).map(|json| (QUEUES_FILE, json)),
            );
        }
        files
    }

    /// Reads the site files, and passes them to `resolve` with the scenario and the trace.
    pub fn with_inputs<T>(
        &self,
        trace: Option<Workload>,
        resolve: impl FnOnce(&mut dyn Inputs) -> Result<T, Error>,
    ) -> Result<T, Error> {
        let files = read_site_files(self.site_files())?;
        let scenario = match &self.jobs {
            JobSource::Snapshot(_) => self.clone().prepared()?.full_scenario()?,
            JobSource::File(file) if self.planned.is_none() && self.site.is_none() => {
                with_environment_in(self.scenario.clone(), file)?
            }
            _ => self.scenario.clone(),
        };
        let site: SiteBuilder<'_> = &|fleet: &Fleet| files.site(fleet, self.scenario.fleet.is_none());
        resolve(&mut Parsed {
            scenario: Some(&scenario),
            conf: files.conf.clone().map(Arc::new),
            site: (files.conf.is_some() || files.own.is_some()).then_some(site),
            trace: trace
                .map(|trace| Arc::new(Trace { downtime: files.downtime.clone(), ..Trace::of(trace) })),
            ..Parsed::default()
        })
    }

    /// The jobs that the resolver can't generate by itself.
    pub fn given_jobs(&self) -> Result<Option<Workload>, Error> {
        if matches!(self.jobs, JobSource::Mix) { Ok(None) } else { self.trace() }
    }

    /// The policy of this name, for a request from [`RunRequest::without_settings_in`]. The planned one keeps its changes to the jobs.
    pub fn variant(&self, name: &str, request: &RunRequest, inputs: &dyn Inputs) -> Result<Variant, Error> {
        match self.planned_variant().filter(|variant| *variant.policy.name == *name) {
            Some(planned) => Ok(planned),
            None => request.variant(
                Some(&PolicySpec::named(name)),
                &RunSpec::default(),
                inputs,
                &Session::default(),
            ),
        }
    }

    /// Resolves the run's request under one of its policies.
    pub fn resolve(
        &self,
        policy: &str,
        inputs: &mut dyn Inputs,
        session: &mut Session,
    ) -> Result<ResolvedRun, Error> {
        let request = self.current_request().without_settings_in(&self.scenario);
        let variant = self.variant(policy, &request, inputs)?;
        let mut run = ResolvedRun::with_policy(request, variant, true, inputs, session)?;
        self.mark_guessed_size(&mut run);
        Ok(run)
    }

    /// Marks the run's cluster size as guessed, if it is. The scenario of a planned run lists its nodes even if they are a guess.
    pub fn mark_guessed_size(&self, run: &mut ResolvedRun) {
        run.is_guess |= self.planned.is_some()
            && self.listed_nodes.is_none()
            && self.request.spec.nodes.or(self.request.input.resize).is_none()
            && run.trace.as_ref().is_some_and(|trace| recorded::is_guess(&trace.workload));
    }

    /// The jobs of [`JobSource::Mix`].
    pub(crate) fn mix_jobs(&self) -> Result<Workload, Error> {
        let mut inputs = Parsed { scenario: Some(&self.scenario), ..Parsed::default() };
        let run = self.resolve(&self.scenario.policy, &mut inputs, &mut Session::default())?;
        Ok(run.instance(&run.variant(), &Replicate::Whole)?.workload)
    }
}

impl RunRequest {
    /// The request for a run that arrives as a scenario. It names the scenario's file only if flags can't describe it.
    pub(crate) fn for_scenario(scenario: &Scenario, jobs: &JobSource) -> RunRequest {
        let (mut request, environment) = (RunRequest::default(), &scenario.environment);
        let RunRequest { spec, input, .. } = &mut request;
        input.format.skip_damaged = jobs.trace_file().is_some();
        if !scenario.policies.is_empty()
            || !conditions_of(scenario).is_off()
            || !environment.site.is_plain()
            || environment.initial.is_some()
        {
            input.scenario = Some(SCENARIO_FILE.into());
            return request;
        }
        input.generate = recipe_of(scenario);
        input.trace.extend(input.generate.is_none().then(|| jobs.file_name().into()));
        input.scale = scenario.fleet.is_some()
            && matches!(scenario.workload, WorkloadSource::Trace { as_is: false, .. });
        spec.queues = scenario.queues.as_ref().map(|_| vec![QUEUES_FILE.to_owned()]);
        if scenario.fleet.is_some() || input.generate.is_none() && jobs.trace_file().is_none() {
            let name = FleetSpec::NAMES.into_iter().find(|name| FleetSpec::named(name) == scenario.fleet);
            spec.fleet = Some(name.unwrap_or(FLEET_FILE).to_owned());
        }
        request
    }

    /// The part of the request that isn't already in the scenario that was made from it.
    pub fn without_settings_in(mut self, scenario: &Scenario) -> RunRequest {
        self.spec.clear_if(|setting| {
            matches!(setting.effect, Effect::Nodes)
                || *setting == table::HARDWARE
                || matches!(setting.group, Group::Policy | Group::Queues | Group::Inference)
        });
        self.spec.seed.get_or_insert(if self.input.scenario.is_some() { scenario.seed } else { 0 });
        self.input = InputArgs { calibrate: self.input.calibrate, ..InputArgs::default() };
        self
    }
}
