//! The jobs and machines that policies are compared on.

use std::sync::Arc;

use switchyard_engine::replay::has_teams;
use switchyard_engine::run_source::{JobSource, RunSource, conditions_of};
use switchyard_inputs::input_file::InputFile;
use switchyard_model::{FleetSpec, Price, SimTime};
use switchyard_scheduler::queues::Queues;
use switchyard_scheduler::{Conditions, NamedPolicy, Policy};
use switchyard_sim::{Command, Environment, Intervention, Scenario, WorkloadSource};
use switchyard_workload::kubernetes::{Dump, PodTrace, is_dump};
use switchyard_workload::{LimitModel, Recipe, Workload, fleet_for, text_of};

use super::Plan;

/// A run without its faults, acts and expectations.
#[derive(Clone, Debug)]
pub struct Subject(RunSource);

fn with_instant(scenario: Scenario, instant: bool) -> Scenario {
    let environment = Environment { instant, ..scenario.environment() };
    scenario.with_environment(environment)
}

impl Subject {
    pub fn of(source: &RunSource) -> Self {
        let Scenario { name, seed, fleet, workload, policy, policies, timing, .. } = source.scenario.clone();
        let mut scenario =
            Scenario { name, fleet, workload, policy, policies, timing, ..Scenario::yard(seed) };
        if source.planned.is_some() && source.from.is_some() {
            scenario = with_instant(scenario, false);
        }
        let named = matches!(scenario.jobs(), WorkloadSource::Trace { .. });
        Subject(if named {
            RunSource { scenario, from: None, hidden: Vec::new(), ..source.clone() }.calibrated(None)
        } else {
            RunSource { planned: source.planned.clone(), ..RunSource::new(scenario, JobSource::Scenario) }
        })
    }

    /// The price is only reported, so the subject stays [the same](Self::is).
    pub fn set_price(&mut self, price: Option<Price>) {
        if self.0.scenario.price() != price {
            self.0.scenario = self.0.scenario.clone().with_price(price);
        }
    }

    /// The same with another policy, if it has one of that name.
    pub fn under(mut self, policy: &str) -> Self {
        if self.policy(policy).is_ok() {
            self.0.scenario.policy = policy.into();
        }
        self
    }

    pub const fn source(&self) -> &RunSource {
        &self.0
    }

    pub fn name(&self) -> &str {
        &self.0.scenario.name
    }

    /// Whether jobs, machines and policies to choose from are the same.
    pub fn is(&self, other: &Subject) -> bool {
        let (a, b) = (&self.0.scenario, &other.0.scenario);
        let same_jobs = self.0.files().eq(other.0.files()) && (self.has_files() || a.seed == b.seed);
        same_jobs
            && (a.workload == b.workload || a.clone().with_price(b.price()).workload == b.workload)
            && a.fleet == b.fleet
            && a.policies == b.policies
            && a.queues() == b.queues()
    }

    pub fn recipe(&self) -> Option<Recipe> {
        let WorkloadSource::Generate { name, jobs, seed } = self.0.scenario.jobs() else { return None };
        Some(Recipe::new(name.parse().ok()?, *jobs, *seed))
    }

    pub const fn file(&self) -> Option<&InputFile> {
        if let JobSource::File(file) = &self.0.jobs { Some(file) } else { None }
    }

    pub fn has_files(&self) -> bool {
        self.0.files().next().is_some()
    }

    /// Whether the jobs are neither in a file nor made by a generator alone: a scenario's list, a yard of another size.
    pub fn is_listed(&self) -> bool {
        self.recipe().is_none() && !self.has_files()
    }

    /// Whether a file's requests are fitted to other machines than its own.
    pub fn is_scaled(&self) -> bool {
        self.0.is_scaled()
    }

    /// The scenario's own policies, then the published ones.
    pub fn policy_names(&self) -> impl Iterator<Item = &str> {
        let own = self.0.scenario.policies.iter().map(|policy| &*policy.name);
        let per_pod = NamedPolicy::all().filter(|entry| entry.policy().discipline.is_per_pod());
        let published =
            Policy::all_names().chain(per_pod.map(|entry| entry.name)).map(|name| -> &str { name });
        own.clone().chain(published.filter(move |name| own.clone().all(|other| other != *name)))
    }

    pub fn policy(&self, name: &str) -> Result<Policy, String> {
        self.0.policy(name)
    }

    fn has_per_pod_policy(&self, plan: &Plan) -> bool {
        plan.policies.iter().any(|name| self.policy(name).is_ok_and(|policy| policy.discipline.is_per_pod()))
    }

    /// The run's hardware, failures and checkpoints.
    pub fn conditions(&self) -> Conditions {
        let mut conditions = conditions_of(&self.0.scenario);
        conditions.queues = self.queues();
        conditions.seed = self.0.scenario.seed;
        conditions
    }

    pub fn queues(&self) -> Arc<Queues> {
        self.0.scenario.queues().cloned().unwrap_or_default()
    }

    /// Whether a plan has Kueue, Volcano or KAI, so that its results are shown per team.
    pub fn has_teams(&self, plan: &Plan) -> bool {
        plan.policies.iter().any(|name| self.policy(name).is_ok_and(|policy| has_teams([&policy])))
    }

    /// A policy for single pods can't take over a running cluster, so a plan that has one replays a dump from its first pod.
    /// So does one with Kueue, Volcano or KAI, which need each pod's queue.
    pub fn replays_dump(&self, plan: &Plan) -> bool {
        let is_of_queues = || self.has_teams(plan) && self.0.files().all(|file| is_dump(&file.bytes));
        self.0.is_snapshot() && (self.has_per_pod_policy(plan) || is_of_queues())
    }

    /// The pods of its files, as `switchyard compare` reads them, and their queues if the plan uses any.
    pub fn pods(&self, plan: &Plan) -> Result<(PodTrace, Queues), Box<dyn std::error::Error>> {
        let (mut dump, mut queues, mut texts) = (Dump::default(), Queues::default(), Vec::new());
        for file in self.0.files() {
            if !is_dump(&file.bytes) {
                return Err("a per-pod policy needs a trace or a kubectl dump, not a Slurm snapshot; choose Kubernetes instead".into());
            }
            match self.has_teams(plan) {
                true => texts.push((&*file.name, text_of(&file.name, &file.bytes)?)),
                false => dump.add(&file.name, Box::new(&file.bytes[..]))?,
            }
        }
        if !texts.is_empty() {
            (dump, queues) =
                Dump::with_queues(&texts.iter().map(|(name, text)| (*name, &**text)).collect::<Vec<_>>())?;
        }
        let nodes = dump.nodes();
        let mut trace = dump.trace(nodes)?;
        trace.leave_out_unschedulable();
        Ok((trace, queues))
    }

    /// The machines, and the jobs unless a generator makes them. Reads the file.
    pub fn load(&self) -> Result<(FleetSpec, Option<Workload>), String> {
        let chosen = self.0.scenario.fleet.clone();
        if let Some(recipe) = self.recipe() {
            let derived = || recipe.generate(None).map(|workload| fleet_for(&workload));
            return Ok((chosen.map_or_else(derived, Ok).map_err(|error| error.to_string())?, None));
        }
        if self.has_files()
            && let Some(trace) = self.0.trace().map_err(|error| error.to_string())?
        {
            return Ok((chosen.unwrap_or_else(|| fleet_for(&trace)), Some(trace)));
        }
        let world = self.0.world().map_err(|error| error.to_string())?;
        let nodes = world.fleet().nodes();
        let node = nodes.first().map(|node| node.capacity).unwrap_or_default();
        let fleet = chosen.unwrap_or_else(|| FleetSpec::uniform("by hand", nodes.len() as u32, node));
        Ok((fleet, Some(Workload::new(self.name(), world.jobs().to_vec()))))
    }

    /// The run that shows a moment of the replay in the scene.
    pub fn opened_at(&self, policy: &str, limits: LimitModel, at: SimTime) -> RunSource {
        let mut source = RunSource { from: Some(at), ..self.0.clone() };
        source.scenario.policy = policy.into();
        if source.planned.is_some() {
            // On modeled hardware, the world simulates its past. Latencies would let it drift away from the replay.
            source.scenario = with_instant(source.scenario, true);
        }
        if limits != LimitModel::AsGiven {
            let command = Command::SetLimits(limits.to_string().into());
            source.scenario.interventions.push(Intervention { at: SimTime::ZERO, command });
        }
        source
    }
}
