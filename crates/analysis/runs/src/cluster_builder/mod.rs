//! The run that the New cluster form or a link describes.
//!
//! # The service of the New cluster form
//!
//! The form adds a service whose replicas each take one node and 10 minutes to load, and which grows to half of the
//! nodes that a training run leaves.
//!
//! To make room for it, the form also lowers the GPU load by the service's mean demand, and switches to KAI if the
//! scheduler can't evict. If there are teams, the service gets a team of its own, and their quotas shrink to fit. A
//! scheduler or queues from your files are left alone.
//!
//! # The fields of the form, and their options
//!
//! - **Hardware:** `--hardware`, `--profiles mixed`. A preset or your own file. Jobs get profiles, so their speed
//!   depends on their placement. With Generic (`--fleet yard`), it doesn't.
//! - **NIC failover:** Whether jobs survive a NIC or leaf switch that you fail in the scene. It is off by default,
//!   and doesn't affect answers.
//! - **Nodes:** `--nodes`, or `--resize` if files describe the cluster. 1 to 2,048.
//! - **GPU load:** `--load 95%gpu`. The GPU time that jobs request, as a share of what the cluster has: 10% to
//!   150%. The default is 90%. In a link without `load`, it is 104%, but 95% for the training mix and 96% for the level one.
//! - **Run size, Run length:** `--run-nodes`, `--run-days`. The training run: up to all nodes, for up to 120 days.
//! - **Write time, Restart time:** `--checkpoint-write`, `--restart`. The form starts with 1 min and 10 min. Both
//!   are assumed.
//! - **Random seed:** `--seed` or `--seeds`. The first of the runs' seeds.

mod checks;
mod files;
mod request;

use std::sync::Arc;

pub use files::{FileChecksums, PlanFiles};
pub use request::request;
use serde::{Deserialize, Serialize};
use switchyard_inputs::slurm_conf::SiteImport;
use switchyard_inputs::{Error, Session};
use switchyard_model::{Fleet, FleetSpec};
use switchyard_scheduler::Policy;
use switchyard_settings::DEFAULT_POLICY;
use switchyard_settings::cluster_plan::ClusterPlan;
use switchyard_settings::job_changes::JobChanges;
use switchyard_settings::{Group, OF_CONF, PolicySpec, RunSpec, Setting, Variant, table};
use switchyard_sim::sizes::page_scenario;
use switchyard_sim::{Environment, Scenario, WorkloadSource};
use switchyard_workload::Recipe;

use crate::cluster::Cluster;
use crate::resolve::{Parsed, SiteBuilder, start_with};
use crate::run_source::{JobSource, RunSource};
use crate::{ResolvedRun, RunRequest};

/// A plan as a link stores it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Planned {
    pub plan: ClusterPlan,
    pub files: FileChecksums,
}

/// Why a plan is impossible, and the setting that would fix it.
pub type Refusal = (&'static Setting, String);

fn refusal(error: &Error) -> Refusal {
    error.blamed().unwrap_or_else(|| (&table::NODES, error.to_string()))
}

/// The policy with all the plan's changes to it.
pub fn variant(plan: &ClusterPlan, given: &PlanFiles) -> Result<Variant, Error> {
    own_variant(&request(plan, given), given.conf_policy())
}

fn own_variant(request: &RunRequest, conf_policy: Option<&Policy>) -> Result<Variant, Error> {
    let inputs = Parsed { conf_policy, ..Parsed::default() };
    request.variant(request.spec.policy.as_ref(), &RunSpec::default(), &inputs, &Session::default())
}

/// Resolves a request without the jobs of its trace, which only a worker has.
fn resolve(request: RunRequest, given: &PlanFiles) -> Result<ResolvedRun, Refusal> {
    let fleet = given.fleet().or(given.trace.as_ref().map(|(_, fleet)| fleet));
    if let Some(setting) = [&table::CPUS, &table::GPUS].into_iter().find(|setting| request.spec.has(setting))
        && (fleet.is_some() || request.spec.hardware().is_some())
    {
        let problem =
            "only applies to Generic hardware; otherwise, the hardware or your files describe each node";
        return Err((setting, format!("{setting} {problem}")));
    }
    let site = given.site.as_ref().map(|files| |fleet: &Fleet| Ok((files.site(fleet)?, Vec::new())));
    let mut inputs = Parsed {
        fleet,
        conf_policy: given.conf_policy(),
        site: site.as_ref().map(|site| site as SiteBuilder<'_>),
        queues: given.queues.as_ref().map(|files| &*files.queues),
        ..Parsed::default()
    };
    let run = ResolvedRun::new(request, &Ok, &mut inputs, &mut Session::default())
        .map_err(|error| refusal(&error))?;
    checks::jobs(&run)?;
    Ok(run)
}

/// The nodes of the plan, even if its queues or services are impossible.
pub fn sized_fleet(plan: &ClusterPlan, given: &PlanFiles) -> Option<FleetSpec> {
    let mut request = request(plan, given);
    request.spec.clear_if(|setting| setting.group == Group::Queues);
    Some(resolve(request, given).ok()?.cluster.fleet)
}

pub fn cluster(plan: &ClusterPlan, given: &PlanFiles) -> Result<Cluster, Refusal> {
    let run = resolve(request(plan, given), given)?;
    checks::services_and_queues(&run, given)?;
    Ok(run.cluster)
}

impl RunSource {
    /// The run of [`ClusterPlan::small_cluster`].
    pub fn small_cluster() -> Self {
        Self::built_in(&ClusterPlan::small_cluster())
    }

    /// The run that a first-time visitor sees.
    pub fn opening() -> Self {
        Self::built_in(&ClusterPlan::opening())
    }

    fn built_in(plan: &ClusterPlan) -> Self {
        Self::planned(plan, &PlanFiles::default()).unwrap_or_else(|refusal| {
            debug_assert!(false, "a built-in plan is impossible: {refusal:?}");
            Self::yard(None, plan.seed())
        })
    }

    /// # Errors
    /// When the plan is impossible.
    pub fn planned(plan: &ClusterPlan, given: &PlanFiles) -> Result<Self, Refusal> {
        let request = request(plan, given);
        let run = resolve(request.clone().for_scene(), given)?;
        checks::services_and_queues(&run, given)?;
        let cluster = &run.cluster;

        let environment = Environment { site: Arc::new(cluster.site.clone()), ..Environment::default() };
        let mut scenario = Scenario { environment, ..page_scenario(plan.seed()) };
        scenario.fleet = Some(cluster.fleet.clone());
        let pool = cluster.pool().ok().filter(|_| cluster.job_changes == JobChanges::default());
        let recipe = pool.and_then(|pool| plan.mix().recipe(&pool, plan.seed()));
        let named = |file: &str| WorkloadSource::Trace { file: file.into(), as_is: true };
        let jobs = match &given.trace {
            Some((file, _)) => {
                scenario.name = Arc::clone(&file.name);
                scenario.workload = named(&file.name);
                JobSource::File(file.clone())
            }
            None if let Some(Recipe { generator, jobs, seed, .. }) = recipe => {
                scenario.workload = WorkloadSource::Generate { name: generator.name().into(), jobs, seed };
                JobSource::Scenario
            }
            None => {
                scenario.name = "New cluster".into();
                scenario.workload = named(plan.mix().kind.name());
                JobSource::Mix
            }
        };

        // The Scheduler view offers the scheduler of a slurm.conf even if the run begins with another.
        if let Some(policy) = given.conf_policy() {
            start_with(&mut scenario, policy);
        }
        let mut source = RunSource::of_request(request, run.apply_to(scenario), jobs);
        let downtime = given.site.as_ref().filter(|_| given.trace.is_some()).map(SiteImport::only_downtime);
        source.site = downtime.filter(|site| !site.files.is_empty()).map(Arc::new);
        source.planned = Some(Arc::new(Planned { plan: plan.clone(), files: given.checksums() }));
        source.listed_nodes = given.fleet().cloned().map(Arc::new);
        Ok(source)
    }

    /// The plan that gives this run, with the seed, the price and the policy that it has been given since.
    pub fn plan(&self) -> Option<Planned> {
        let mut planned = Planned::clone(self.planned.as_ref()?);
        planned.plan.spec.seed = Some(self.scenario.seed);
        planned.plan.spec.set_price(self.scenario.price);
        let Some(policy) = self.plain_policy() else { return Some(planned) };
        let is_implied = planned.plan.spec.policy.is_none()
            && planned.files.snapshot.is_none()
            && planned.files.site.is_none();
        let is_named = policy != OF_CONF && !(is_implied && policy == DEFAULT_POLICY);
        planned.plan.replace_policy(is_named.then(|| PolicySpec::named(policy)));
        Some(planned)
    }

    /// The name of a planned run's policy, unless the plan's changes to that policy still apply.
    pub(crate) fn plain_policy(&self) -> Option<&str> {
        let spec = &self.planned.as_ref()?.plan.spec;
        let has_changes = spec.policy.iter().any(|policy| !policy.modifiers.is_empty())
            || spec.given().any(|setting| setting.group == Group::Policy && *setting != table::POLICY);
        self.scenario.policy.split('+').next().filter(|_| !has_changes || self.planned_variant().is_none())
    }

    /// The policy of the run's plan with all its changes, unless the run has been given another policy since.
    pub fn planned_variant(&self) -> Option<Variant> {
        self.planned.as_ref()?;
        own_variant(&self.request, self.policy(OF_CONF).ok().as_ref())
            .ok()
            .filter(|variant| variant.policy.name == self.scenario.policy)
    }
}
