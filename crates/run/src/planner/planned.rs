//! Turns a plan and its files into a run, and a planned run into a what-if study.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_actions::cluster_plan::{ClusterPlan, DEFAULT_NODES, DEFAULT_POLICY, Field, WEIGHT_NAMES};
use switchyard_actions::sizes::page_scenario;
use switchyard_experiment::site_files::OF_CONF;
use switchyard_experiment::what_if::{Cluster, Jobs, Study};
use switchyard_fabric::Profiles;
use switchyard_model::{FleetSpec, Reliability, Site};
use switchyard_queues::{Kind, Queues};
use switchyard_scheduler::{Conditions, Policy, check_queues};
use switchyard_sim::{Environment, WorkloadSource};
use switchyard_workload::Workload;

use super::given::{FileChecksums, Given};
use crate::run_source::{JobSource, RunSource, conditions_of};

/// Where a planned run came from.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Planned {
    pub plan: ClusterPlan,
    pub files: FileChecksums,
}

/// Why a plan is impossible, and the field that would fix it.
pub type Refusal = (Field, String);

fn at<E: ToString>(field: Field) -> impl Fn(E) -> Refusal {
    move |error| (field, error.to_string())
}

/// The policy before the plan's weights are applied.
pub(super) fn base_policy(plan: &ClusterPlan, given: &Given) -> Result<Policy, Refusal> {
    let of_conf = given.site.as_ref().and_then(|site| site.read.policy.clone());
    let live = given.snapshot.as_ref().and_then(RunSource::live);
    let name = match (&plan.policy, of_conf) {
        (Some(name), _) => name,
        (None, Some(policy)) => return Ok(policy),
        (None, None) => match live.filter(|live| live.policy.discipline.binds_pods()) {
            Some(_) => "kubernetes",
            None => DEFAULT_POLICY,
        },
    };
    Policy::named(name).map_err(at(Field::Policy))
}

fn policy(plan: &ClusterPlan, given: &Given) -> Result<Policy, Refusal> {
    let mut policy = base_policy(plan, given)?;
    if policy.order.multifactor().is_some() {
        for (index, weight) in plan.weights.iter().enumerate() {
            if let Some(weight) = weight {
                policy.set(WEIGHT_NAMES[index], &weight.to_string()).map_err(at(Field::WEIGHTS[index]))?;
            }
        }
    }
    Ok(policy)
}

/// The nodes before the plan's node count is applied, and whether they were generated at that count already.
fn fleet(plan: &ClusterPlan, given: &Given) -> Result<(FleetSpec, bool), Refusal> {
    let derived = given.trace.as_ref().map(|(_, fleet)| fleet);
    Ok(match (given.fleet(), &plan.hardware, derived) {
        (Some(fleet), Some(hardware), _) => (hardware.apply(fleet).map_err(at(Field::Hardware))?, false),
        (Some(fleet), None, _) | (None, None, Some(fleet)) => (fleet.clone(), false),
        (None, Some(hardware), _) => {
            let gpus = derived.and_then(|fleet| fleet.build().ok()).map_or(0, |fleet| fleet.capacity().gpus);
            let usual = if gpus > 0 { gpus.div_ceil(hardware.node.gpus) } else { DEFAULT_NODES };
            (hardware.fleet(plan.nodes.unwrap_or(usual)).map_err(at(Field::Nodes))?, true)
        }
        (None, None, None) => {
            let mut fleet = FleetSpec::yard();
            fleet.classes.iter_mut().for_each(|class| class.count = plan.nodes.unwrap_or(DEFAULT_NODES));
            (fleet, true)
        }
    })
}

/// The nodes of the plan, even if the rest of it is impossible.
pub(super) fn sized_fleet(plan: &ClusterPlan, given: &Given) -> Option<FleetSpec> {
    Some(without_queues(plan, given).ok()?.fleet)
}

fn queues(plan: &ClusterPlan, given: &Given) -> Queues {
    let mut queues = given.queues.as_ref().map(|files| Queues::clone(&files.queues)).unwrap_or_default();
    if given.queues.is_none() {
        queues.teams.clone_from(&plan.teams);
    }
    if queues != Queues::default() {
        queues.reclaim = plan.reclaim;
    }
    queues
}

pub(super) fn cluster(plan: &ClusterPlan, given: &Given) -> Result<Cluster, Refusal> {
    let (mut cluster, queues) = (without_queues(plan, given)?, queues(plan, given));
    if queues == Queues::default() {
        return Ok(cluster);
    }
    let kind = cluster.policy.discipline.queue_kind().or_else(|| queues.scheduler()).unwrap_or(Kind::Kueue);
    let fleet = cluster.build().map_err(at(Field::Nodes))?;
    let scheduler = check_queues(kind, &queues, &fleet).map_err(at(Field::Teams))?;
    match given.accounts.iter().find(|account| !scheduler.has_queue(account)).map(|account| &**account) {
        Some("") => {
            Err((Field::Teams, "some jobs in the trace have no account, so they have no queue".to_owned()))
        }
        Some(account) => {
            Err((Field::Teams, format!("the trace's account \"{account}\" needs a queue with the same name")))
        }
        None => {
            cluster.conditions.queues = Arc::new(queues);
            Ok(cluster)
        }
    }
}

fn without_queues(plan: &ClusterPlan, given: &Given) -> Result<Cluster, Refusal> {
    let (fleet, is_sized) = fleet(plan, given)?;
    let site = match &given.site {
        Some(files) => {
            let built = fleet.build().map_err(at(Field::Nodes))?;
            files.read.site(&built, files.fleet.is_none()).map_err(at(Field::Nodes))?.0
        }
        None => Site::default(),
    };
    let mut conditions = Conditions::default();
    conditions.reliability = plan.reliability.clone();
    if let Some(hardware) = &plan.hardware {
        (conditions.hardware, conditions.profiles) = (Some(hardware.clone()), Profiles::mixed());
    }
    let mut cluster = Cluster { fleet, site, policy: policy(plan, given)?, conditions };
    if let Some(nodes) = plan.nodes.filter(|_| !is_sized) {
        cluster = cluster.resized(nodes).map_err(at(Field::Nodes))?;
    }
    plan.reliability.validate(cluster.nodes()).map_err(|error| {
        let field = Field::named(error.field.trim_end_matches("_secs"));
        (field.unwrap_or(Field::FailureRate), format!("this {}", error.problem))
    })?;
    if given.trace.is_none() {
        let mut pool = cluster.pool().map_err(at(Field::Nodes))?;
        plan.mix
            .check(&pool)
            .map_err(|refusal| (Field::named(refusal.field).unwrap_or(Field::Load), refusal.problem))?;
        let run = plan.mix.training_nodes(&pool);
        pool.nodes = pool.nodes.saturating_sub(plan.reliability.spares);
        if run > pool.nodes {
            return Err((
                Field::Spares,
                format!("the training run needs {run} nodes, but the spares leave only {}", pool.nodes),
            ));
        }
    }
    Ok(cluster)
}

/// The failure settings that a run is given. Without failures and checkpoints, the times for them don't apply.
pub(super) fn in_effect(reliability: &Reliability) -> Option<&Reliability> {
    (reliability.has_failures() || reliability.checkpoint.is_some() || reliability.spares > 0)
        .then_some(reliability)
}

impl RunSource {
    /// The run of a new visit.
    pub fn first() -> Self {
        Self::planned(&ClusterPlan::first(), &Given::default()).unwrap_or_else(|refusal| {
            debug_assert!(false, "the first screen's plan is impossible: {refusal:?}");
            Self::yard(None, ClusterPlan::first().seed)
        })
    }

    /// # Errors
    /// When the plan is impossible.
    pub fn planned(plan: &ClusterPlan, given: &Given) -> Result<Self, Refusal> {
        let cluster = cluster(plan, given)?;
        let mut scenario = page_scenario(plan.seed);
        let named = |file: &str| WorkloadSource::Trace { file: file.into(), as_is: true };
        let jobs = match &given.trace {
            Some((file, _)) => {
                (scenario.name, scenario.workload) = (Arc::clone(&file.name), named(&file.name));
                JobSource::File(file.clone())
            }
            None if plan.mix.is_yard(&cluster.pool().map_err(at(Field::Nodes))?) => JobSource::Scenario,
            None => {
                (scenario.name, scenario.workload) = ("New cluster".into(), named(plan.mix.kind.name()));
                JobSource::Mix
            }
        };
        scenario = scenario
            .with_environment(Environment { site: Arc::new(cluster.site.clone()), ..Environment::default() });
        if let Some(hardware) = &plan.hardware {
            scenario = scenario.on_hardware(Some(hardware.clone())).with_profiles(Profiles::mixed());
        }
        if let Some(reliability) = in_effect(&plan.reliability) {
            scenario = scenario.with_reliability(reliability.clone());
        }
        scenario = scenario.with_queues(Queues::clone(&cluster.conditions.queues));
        scenario.fleet = Some(cluster.fleet);
        let mut source = RunSource::new(scenario, jobs);
        // The cluster menu offers the scheduler of a slurm.conf even if the run begins with another.
        let of_conf = given.site.as_ref().and_then(|site| site.read.policy.as_ref());
        of_conf
            .filter(|policy| policy.name != cluster.policy.name)
            .into_iter()
            .for_each(|policy| source.adopt(policy));
        source.adopt(&cluster.policy);
        source.planned = Some(Arc::new(Planned { plan: plan.clone(), files: given.checksums() }));
        Ok(source)
    }

    /// The plan that gives this run, with the seed and the policy that it has been given since.
    pub fn plan(&self) -> Option<Planned> {
        let mut planned = Planned::clone(self.planned.as_ref()?);
        let policy = self.scenario.policy.split('+').next().unwrap_or_default();
        let is_implied =
            planned.plan.policy.is_none() && planned.files.snapshot.is_none() && planned.files.site.is_none();
        planned.plan.seed = self.scenario.seed;
        planned.plan.policy =
            (policy != OF_CONF && !(is_implied && policy == DEFAULT_POLICY)).then(|| policy.into());
        Some(planned)
    }

    /// The scenario's own policy of this name, or else the published one.
    pub(crate) fn policy(&self, name: &str) -> Result<Policy, String> {
        let own = self.scenario.policies.iter().find(|own| *own.name == *name).cloned();
        own.map_or_else(|| Policy::named(name), Ok).map_err(|error| error.to_string())
    }

    fn cluster(&self) -> Result<Cluster, String> {
        Ok(Cluster {
            fleet: self.scenario.fleet.clone().ok_or("this run doesn't define a cluster")?,
            site: Site::clone(&self.scenario.environment().site),
            policy: self.policy(&self.scenario.policy)?,
            conditions: conditions_of(&self.scenario),
        })
    }

    /// The jobs of [`JobSource::Mix`].
    pub(crate) fn mix_jobs(&self) -> Result<Workload, String> {
        let planned = self.planned.as_ref().ok_or("this run has no workload mix")?;
        planned.plan.mix.generate(&self.cluster()?.pool()?, self.scenario.seed)
    }

    /// The baseline for what-if questions. It reads the trace, if there is one.
    ///
    /// # Errors
    /// When the run wasn't planned, or its trace can't be read.
    pub fn study(&self) -> Result<Study, String> {
        let (plan, mut cluster) =
            (&self.planned.as_ref().ok_or("this run has no plan")?.plan, self.cluster()?);
        // A question may turn failures or checkpoints on, and then needs their times.
        cluster.conditions.reliability = plan.reliability.clone();
        let read = self.contents()?;
        if let Some(dated) = read.as_ref().and_then(|read| read.policy.clone()) {
            cluster.policy = dated;
        }
        let trace = read.map(|read| Arc::new(read.workload(&self.scenario.name)));
        let seeds = Study::usual_seeds(plan.seed, cluster.nodes(), trace.is_some());
        Ok(Study { cluster, jobs: trace.map_or(Jobs::Mix(plan.mix), Jobs::Trace), seeds })
    }
}
