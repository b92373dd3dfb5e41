//! Turns a resolved run into a scenario, and into the world that plays it with a control plane.

use std::path::Path;
use std::sync::Arc;

use switchyard_inputs::options::InputArgs;
use switchyard_inputs::site_files::give_rights;
use switchyard_inputs::{Error, Session, refuse};
use switchyard_model::Fleet;
use switchyard_queues::Queues;
use switchyard_scheduler::{Conditions, Policy};
use switchyard_settings::{Group, JobOrigin, RunSpec, Unused, Usage};
use switchyard_sim::{Environment, Scenario, WorkloadSource, World};
use switchyard_traces::ReadOptions;
use switchyard_workload::{Report, Workload};

use super::{Customize, Files, ResolvedRun, SingleRun};
use crate::{RunRequest, unused};

/// A world at time zero, with the scenario that describes it.
pub struct LiveRun {
    pub scenario: Scenario,
    pub world: World,
    /// How the jobs were changed to fit the cluster.
    pub fitted: Report,
    /// The workload without its jobs, if there is one apart from the scenario. It has their calendar and their input table.
    pub source: Option<Workload>,
    pub unused: Vec<Unused>,
}

impl ResolvedRun {
    /// Gives a scenario this run's policy, hardware, failures, queues, services and price.
    pub fn apply_to(&self, mut scenario: Scenario) -> Scenario {
        let (conditions, spec) = (&self.cluster.conditions, &self.request.spec);
        scenario.hardware.clone_from(&conditions.hardware);
        if conditions.hardware.is_some() {
            scenario.nic_failover = !conditions.aborts_on_nic_failure;
            scenario.profiles = conditions.profiles.clone();
        }
        if spec.has_any(Group::Failures) {
            scenario = scenario.with_reliability(conditions.reliability.clone());
        }
        start_with(&mut scenario, &self.cluster.policy);
        scenario.services.clone_from(&conditions.services);
        scenario.price = self.cluster.price;
        scenario.with_queues(Queues::clone(&conditions.queues))
    }

    /// The scenario among the inputs, with the settings applied.
    pub fn scenario(&self) -> Option<Scenario> {
        let (mut scenario, spec) = (self.apply_to(self.input_scenario.clone()?), &self.request.spec);
        scenario.seed = spec.seed.or(spec.failure_seed).unwrap_or(scenario.seed);
        if spec.hardware().is_some() || spec.nodes.is_some() {
            scenario.fleet = Some(self.cluster.fleet.clone());
        }
        Some(scenario)
    }

    pub(super) fn world_of(&self, scenario: &Scenario) -> Result<(World, Report), Error> {
        let trace = self.trace.as_ref().map(|trace| Workload::clone(&trace.workload));
        World::from_scenario(scenario, trace).map_err(|error| self.request.scenario_error(&error))
    }
}

impl LiveRun {
    /// Plays the scenario from the file at `path`, with the settings of `spec`.
    pub fn of_scenario(
        scenario: Scenario,
        path: &Path,
        spec: &RunSpec,
        customize: Customize<'_>,
        session: &mut Session,
    ) -> Result<LiveRun, Error> {
        if let Some(policy) = spec.policy.as_ref().filter(|policy| policy.needs_config()) {
            return refuse!("{policy} only works in a replay");
        }
        session.expect_schedulers(spec.script.is_some());
        let mut files = Files::of_scenario(scenario, path, &ReadOptions::default(), session)?;
        let request = RunRequest::new(
            spec.clone(),
            InputArgs { scenario: Some(path.to_owned()), ..InputArgs::default() },
        );
        let run = ResolvedRun::new(request, customize, &mut files, session)?;
        let Some(mut scenario) =
            run.scenario().filter(|_| run.cluster.job_changes == run.request.job_changes(&files))
        else {
            return refuse!(
                "the scenario describes the jobs, so its policy can't change their limits, load or shake"
            );
        };
        if run.cluster.grants_preemption {
            let (world, _) = run.world_of(&scenario)?;
            let note =
                give_rights(Arc::make_mut(&mut scenario.environment.site), world.jobs(), &run.cluster.policy);
            session.say_all(note.filter(|_| scenario.services.is_empty()));
        }
        let (world, fitted) = run.world_of(&scenario)?;
        let unused = unused_in(&scenario, spec, &world);
        unused::say(&unused, session);
        let source = run.trace.as_ref().map(|trace| without_jobs(&trace.workload));
        Ok(LiveRun { scenario, world, fitted, source, unused })
    }
}

impl SingleRun {
    /// Plays the jobs with a control plane whose decisions take no time, so that they start as they do in a replay.
    ///
    /// The scenario only names their generator, if there is one. [`crate::portable`] makes it describe them.
    pub fn live(&self) -> Result<LiveRun, Error> {
        let seed = self.conditions().map_or(self.instance.seed, |conditions| conditions.seed);
        let SingleRun { run, instance, unused, .. } = self;
        let empty = Scenario {
            name: Arc::clone(&instance.workload.name),
            fleet: Some(run.cluster.fleet.clone()),
            workload: run.request.input.generate.map_or_else(WorkloadSource::default, |recipe| {
                let name = recipe.generator.to_string().into();
                WorkloadSource::Generate { name, jobs: recipe.jobs, seed: recipe.seed }
            }),
            ..Scenario::yard(seed)
        };
        let environment = Environment {
            site: Arc::clone(&instance.site),
            unix_start: instance.workload.unix_start,
            instant: true,
            initial: run.input_scenario.as_ref().and_then(|scenario| scenario.environment.initial.clone()),
        };
        let mut scenario =
            run.apply_to(Scenario { environment, ..empty }).on_clock_of(instance.workload.first_submit());
        // This copy of the policy follows the calendar of the jobs.
        start_with(&mut scenario, &instance.policy);
        let source = Some(without_jobs(&instance.workload));
        let with_table = Scenario { input_table: instance.workload.input_table.clone(), ..scenario.clone() };
        let world = World::new(&with_table, Fleet::clone(&run.fleet), instance.workload.jobs.clone())
            .map_err(|error| run.request.scenario_error(&error))?;
        Ok(LiveRun { scenario, world, fitted: Report::default(), source, unused: unused.clone() })
    }
}

fn without_jobs(Workload { name, origin, unix_start, input_table, .. }: &Workload) -> Workload {
    Workload {
        origin: *origin,
        unix_start: *unix_start,
        input_table: input_table.clone(),
        ..Workload::new(name, Vec::new())
    }
}

/// Makes the scenario start with this policy.
pub fn start_with(scenario: &mut Scenario, policy: &Policy) {
    scenario.policy = Arc::clone(&policy.name);
    if Policy::named(&policy.name).is_err() && !scenario.policies.contains(policy) {
        scenario.policies.retain(|own| own.name != policy.name);
        scenario.policies.push(policy.clone());
    }
}

/// The settings that have no effect on the scenario, under any of the policies that it can switch to.
fn unused_in(scenario: &Scenario, spec: &RunSpec, world: &World) -> Vec<Unused> {
    // Here, both seeds replace the scenario's, which also decides network delays and elections.
    let mut spec = spec.clone();
    spec.seed = None;
    spec.failure_seed = None;
    let conditions = conditions_of(scenario);
    let initial = world.policy();
    let policies = scenario.policies.iter().chain([&initial]);
    let usage = |policy| Usage::new(&spec, policy, &conditions, JobOrigin::File, world.fleet().has_gpus());
    Unused::find(&policies.map(usage).collect::<Vec<_>>())
}

/// The hardware, failures, queues and services that a replay of the scenario needs.
pub fn conditions_of(scenario: &Scenario) -> Conditions {
    Conditions {
        hardware: scenario.hardware.clone(),
        profiles: scenario.profiles.clone(),
        aborts_on_nic_failure: !scenario.nic_failover,
        reliability: scenario.reliability.clone().unwrap_or_default(),
        queues: scenario.queues.clone().unwrap_or_default(),
        services: scenario.services.clone(),
        seed: scenario.seed,
        ..Conditions::default()
    }
}
