//! The jobs and nodes that policies are compared on.

use switchyard_inputs::{Error, Session, refuse};
use switchyard_model::{Price, SimTime};
use switchyard_runs::RunRequest;
use switchyard_runs::replay::has_teams;
use switchyard_runs::resolve::{Files, Inputs, start_with};
use switchyard_runs::run_source::{JobSource, RunSource};
use switchyard_runs::source_request::recipe_of;
use switchyard_scheduler::{NamedPolicy, Policy};
use switchyard_settings::job_changes::JobChanges;
use switchyard_settings::list::Seeds;
use switchyard_settings::{Effect, PolicySpec, PolicyStep, Variant, table};
use switchyard_sim::{Command, Intervention, Scenario, WorkloadSource};
use switchyard_workload::{LimitModel, Recipe};

use super::Plan;
use crate::compare::Compare;

/// A run without its faults, actions and expectations.
#[derive(Clone, Debug)]
pub struct Subject(RunSource);

fn with_instant(mut scenario: Scenario, instant: bool) -> Scenario {
    scenario.environment.instant = instant;
    scenario
}

/// Applies the modifiers of `spec` to `base`.
fn modified(base: Variant, mut spec: PolicySpec) -> Result<Variant, Error> {
    if spec.modifiers.is_empty() {
        return Ok(base);
    }
    spec.base = base.policy.name.to_string();
    let mut variant = spec.variant(Some(&base.policy), base.job_changes).map_err(Error::Usage)?;
    variant.apply(&[]).map_err(Error::Usage)?;
    variant.grants_preemption |= base.grants_preemption;
    Ok(variant)
}

impl Subject {
    pub fn of(source: &RunSource) -> Self {
        let Scenario { about, guesses_like_replay, replicas, spares, .. } = Scenario::yard(0);
        let mut scenario = Scenario {
            about,
            guesses_like_replay,
            replicas,
            spares,
            broken: Vec::new(),
            expect: Vec::new(),
            without: None,
            until: None,
            interventions: Vec::new(),
            ..source.scenario.clone()
        };
        if source.planned.is_some() && source.from.is_some() {
            scenario.environment.instant = false;
        }
        let named = matches!(scenario.workload, WorkloadSource::Trace { .. });
        Subject(if named {
            RunSource { scenario, from: None, hidden: Vec::new(), ..source.clone() }.calibrated(None)
        } else {
            RunSource {
                planned: source.planned.clone(),
                listed_nodes: source.listed_nodes.clone(),
                ..RunSource::of_request(RunRequest::clone(&source.request), scenario, JobSource::Scenario)
            }
        })
    }

    /// Sets the price of a GPU-hour. The price is only reported, so the subject stays [the same](Self::is).
    pub fn set_price(&mut self, price: Option<Price>) {
        self.0.scenario.price = price;
    }

    /// Switches to the named policy, if it exists.
    pub fn under(mut self, policy: &str) -> Self {
        if self.0.policy(policy).is_ok() {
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

    /// Whether jobs, nodes and policies to choose from are the same.
    pub fn is(&self, other: &Subject) -> bool {
        let (a, b) = (&self.0.scenario, &other.0.scenario);
        let same_jobs = self.0.files().eq(other.0.files()) && (self.has_files() || a.seed == b.seed);
        // The scenario doesn't show the settings that only change the jobs.
        let job_settings = |subject: &Subject| {
            let spec = &subject.0.planned.as_ref()?.plan.spec;
            Some((spec.job_changes(), spec.mix(), spec.stop_after, spec.seed))
        };
        same_jobs
            && job_settings(self) == job_settings(other)
            && (&a.workload, &a.input_table, &a.environment, &a.services)
                == (&b.workload, &b.input_table, &b.environment, &b.services)
            && (&a.hardware, &a.profiles, a.nic_failover, &a.reliability)
                == (&b.hardware, &b.profiles, b.nic_failover, &b.reliability)
            && self.0.request.spec.load == other.0.request.spec.load
            && a.fleet == b.fleet
            && a.policies == b.policies
            && a.queues == b.queues
    }

    pub fn recipe(&self) -> Option<Recipe> {
        recipe_of(&self.0.scenario)
    }

    /// The seed of the jobs, if other seeds give more workloads of the same kind. Otherwise, the jobs can only be sliced.
    pub fn seed(&self) -> Option<u64> {
        let of_mix = matches!(self.0.jobs, JobSource::Mix).then_some(self.0.scenario.seed);
        self.recipe().map(|recipe| recipe.seed).or(of_mix)
    }

    /// Whether the plan's workloads are other seeds, rather than slices.
    pub fn uses_seeds(&self, plan: &Plan) -> bool {
        self.recipe().is_some() || plan.reseeds_mix && self.seed().is_some()
    }

    pub fn has_files(&self) -> bool {
        self.0.files().next().is_some()
    }

    /// Whether the jobs are neither in a file nor made by a generator alone: a scenario's list, a resized built-in cluster.
    pub fn is_listed(&self) -> bool {
        self.recipe().is_none() && !self.0.needs_readers()
    }

    /// The names of the scenario's custom policies, followed by the built-in ones.
    pub fn policy_names(&self) -> impl Iterator<Item = &str> {
        let own = self.0.scenario.policies.iter().map(|policy| &*policy.name);
        let per_pod = NamedPolicy::all().filter(|entry| entry.policy().discipline.is_per_pod());
        let published =
            Policy::all_names().chain(per_pod.map(|entry| entry.name)).map(|name| -> &str { name });
        own.clone().chain(published.filter(move |name| own.clone().all(|other| other != *name)))
    }

    pub fn policy(&self, name: &str) -> Result<Policy, Error> {
        Ok(self.variant(name)?.policy)
    }

    /// A policy in the syntax of `--policies`, with its changes to the jobs.
    pub fn variant(&self, name: &str) -> Result<Variant, Error> {
        let spec = self.policy_spec(name)?;
        let changes =
            JobChanges { limits: self.0.request.spec.limits.unwrap_or_default(), ..JobChanges::default() };
        modified(Variant::new(self.0.policy(&spec.base)?, changes), spec)
    }

    /// Separates a policy's name from its modifiers. The name of one of the scenario's own policies may contain a `+`.
    fn policy_spec(&self, name: &str) -> Result<PolicySpec, Error> {
        let rests = self.0.scenario.policies.iter().filter_map(|own| name.strip_prefix(&*own.name));
        let rest =
            rests.filter(|rest| rest.is_empty() || rest.starts_with('+')).min_by_key(|rest| rest.len());
        let mut spec = PolicySpec::with_any_name(rest.unwrap_or(name)).map_err(Error::Usage)?;
        if let Some(rest) = rest {
            name[..name.len() - rest.len()].clone_into(&mut spec.base);
        }
        Ok(spec)
    }

    fn has_per_pod_policy(&self, plan: &Plan) -> bool {
        plan.policies.iter().any(|name| self.policy(name).is_ok_and(|policy| policy.discipline.is_per_pod()))
    }

    /// Whether a plan has Kueue, Volcano or KAI, so that its results are shown per team.
    pub fn has_teams(&self, plan: &Plan) -> bool {
        plan.policies.iter().any(|name| self.policy(name).is_ok_and(|policy| has_teams([&policy])))
    }

    /// A policy for single pods can't take over a running cluster, so a plan that has one replays a dump from its first pod.
    /// So does one with Kueue, Volcano or KAI, which need each pod's queue.
    pub fn replays_dump(&self, plan: &Plan) -> bool {
        let is_of_queues = || self.has_teams(plan) && self.0.files().all(|file| file.is_dump);
        self.0.is_snapshot() && (self.has_per_pod_policy(plan) || is_of_queues())
    }

    /// The request for a plan. Of a planned run's settings, those that modify its policy apply to that policy only.
    pub fn request(&self, plan: &Plan) -> RunRequest {
        let mut request = self.0.current_request().for_scene();
        let spec_of = |name: &str| self.policy_spec(name).unwrap_or_else(|_| PolicySpec::named(name));
        let own = self
            .0
            .planned_variant()
            .zip(request.spec.policy.take())
            .map(|(variant, mut policy)| {
                let has_weights = variant.policy.order.multifactor().is_some();
                let steps =
                    PolicyStep::ALL.into_iter().filter(|step| has_weights || *step != PolicyStep::Weight);
                policy.modifiers.extend(steps.flat_map(|step| request.spec.policy_modifiers(step)));
                (variant.policy.name, policy)
            })
            .filter(|(own, _)| plan.policies.iter().any(|name| *spec_of(name).base == **own));
        request.spec.clear_if(|setting| matches!(setting.effect, Effect::Policy(_)));
        request.spec.script.take_if(|_| own.is_none());
        for (name, limits) in plan.variants() {
            let mut policy = spec_of(name);
            if let Some((_, own)) = own.as_ref().filter(|(own, _)| **own == *policy.base) {
                let added = std::mem::replace(&mut policy, own.clone()).modifiers;
                policy
                    .modifiers
                    .retain(|(key, _)| added.iter().all(|(other, _)| !other.eq_ignore_ascii_case(key)));
                policy.modifiers.extend(added);
            }
            if let Some(limits) = plan.overrides(limits) {
                policy.modifiers.retain(|(key, _)| key != table::LIMITS.key);
                match plan.limits.len() {
                    1 => request.spec.limits = Some(limits),
                    _ => policy.modifiers.push((table::LIMITS.key.to_owned(), limits.to_string())),
                }
            }
            // The command adds the copy with the script by itself.
            if !request.policies.contains(&policy) {
                request.policies.push(policy);
            }
        }
        if plan.runs() == 1 {
            request.spec.policy = request.policies.pop();
        }

        request.input.calibrate = Some(plan.calibrate && request.input.keeps_recorded_jobs(&request.spec));
        let count = Some(plan.workloads).filter(|count| *count > 1);
        if let Some(recipe) = self.recipe() {
            request.input.generate = request.input.scenario.is_none().then_some(recipe);
            request.spec.clear_if(|setting| [&table::MIX, &table::SEED].contains(&setting));
            // The load of a plan is already part of its generator.
            request.spec.load.take_if(|_| self.0.planned.is_some());
        }
        if let Some((first, count)) = self.seed().zip(count).filter(|_| self.uses_seeds(plan)) {
            request.spec.seed = None;
            request.replicates.seeds =
                Some(Seeds((0..count).map(|run| first.wrapping_add(run.into())).collect()));
        } else {
            request.replicates.slices = count;
        }
        request
    }

    /// Reads the files, and resolves the [request](Self::request) for a plan.
    pub fn compare(&self, plan: &Plan) -> Result<Compare, Error> {
        let (request, session) = (self.request(plan), &mut Session::default());
        let resolve = |request: RunRequest, inputs: &mut dyn Inputs, session: &mut Session| {
            let mut variants = Vec::new();
            for (name, limits) in plan.variants() {
                let spec = self.policy_spec(name)?;
                let mut variant = match inputs.scenario() {
                    Some(_) => modified(self.0.variant(&spec.base, &request, inputs)?, spec)?,
                    None => self.variant(name)?,
                };
                variant.job_changes.limits = plan.overrides(limits).unwrap_or(variant.job_changes.limits);
                variants.push(variant);
            }
            Compare::new(request, variants, inputs, session)
        };
        let mut compare = if self.replays_dump(plan) {
            if !self.0.files().all(|file| file.is_dump) {
                return refuse!(
                    "a per-pod policy needs a trace or a kubectl dump, not a Slurm snapshot; choose Kubernetes instead"
                );
            }
            self.0.files().for_each(|file| session.add_file((*file.name).into(), file.bytes[..].into()));
            resolve(request, &mut Files::default(), session)?
        } else {
            let jobs = self.0.given_jobs()?;
            if let Some(jobs) = &jobs {
                plan.check_parts(jobs.jobs.len())?;
            }
            self.0.with_inputs(jobs, |inputs| {
                resolve(request.without_settings_in(&self.0.scenario), inputs, session)
            })?
        };
        self.0.mark_guessed_size(&mut compare.experiment.run);
        let in_trace =
            compare.experiment.trace.as_ref().map(|trace| trace.jobs.len() / plan.workloads.max(1) as usize);
        in_trace
            .or(self.recipe().map(|recipe| recipe.jobs as usize))
            .map_or(Ok(()), |jobs| plan.check_size(jobs))?;
        Ok(compare)
    }

    /// The run that shows a moment of the replay in the scene.
    pub fn opened_at(&self, policy: &str, mut limits: LimitModel, at: SimTime) -> RunSource {
        let mut source = RunSource { from: Some(at), ..self.0.clone() };
        source.scenario.policy = policy.into();
        if let (Err(_), Ok(variant)) = (self.0.policy(policy), self.variant(policy)) {
            start_with(&mut source.scenario, &variant.policy);
            if limits == LimitModel::AsGiven {
                limits = variant.job_changes.limits;
            }
        }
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
