//! Turns a plan and its files into a run, and a planned run into a what-if study.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_format::count;
use switchyard_model::{FleetSpec, Reliability, Repair, ServicePlan, Site};
use switchyard_queues::{Kind, Queues};
use switchyard_scheduler::{Conditions, Policy, check_queues};
use switchyard_settings::cluster_plan::{ClusterPlan, DEFAULT_NODES, DEFAULT_POLICY};
use switchyard_settings::job_changes::JobChanges;
use switchyard_settings::{Group, OF_CONF, PolicySpec, Setting, Variant, table};
use switchyard_sim::{Environment, WorkloadSource};
use switchyard_workload::{Workload, fleet_for};

use super::given::{FileChecksums, Given};
use crate::prepared::Prepared;
use crate::recorded::{History, is_guess};
use crate::run_source::{CalibrationChoice, JobSource, RunSource, conditions_of};
use crate::sizes::page_scenario;
use crate::what_if::{Cluster, Jobs, Recorded, Study};

/// Where a planned run came from.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Planned {
    pub plan: ClusterPlan,
    pub files: FileChecksums,
}

/// Why a plan is impossible, and the setting that would fix it.
pub type Refusal = (&'static Setting, String);

fn at<E: ToString>(setting: &'static Setting) -> impl Fn(E) -> Refusal {
    move |error| (setting, error.to_string())
}

fn conf_policy(given: &Given) -> Option<&Policy> {
    given.site.as_ref()?.policy.as_ref()
}

/// The policy that the plan names, or else the one that its files imply.
pub fn chosen_policy(plan: &ClusterPlan, given: &Given) -> PolicySpec {
    let live = given.snapshot.as_ref().and_then(RunSource::live);
    let implied = if conf_policy(given).is_some() {
        OF_CONF
    } else if live.is_some_and(|live| live.policy.discipline.binds_pods()) {
        "kubernetes"
    } else {
        DEFAULT_POLICY
    };
    plan.spec.policy.clone().unwrap_or_else(|| PolicySpec::named(implied))
}

/// The policy with all the plan's changes to it.
pub fn variant(plan: &ClusterPlan, given: &Given) -> Result<Variant, Refusal> {
    let mut variant =
        chosen_policy(plan, given).variant(conf_policy(given), plan.form()).map_err(at(&table::POLICY))?;
    let is_change = |setting: &&Setting| setting.group == Group::Policy && **setting != table::POLICY;
    variant.apply(&[&plan.spec]).map_err(at(plan.spec.given().find(is_change).unwrap_or(&table::POLICY)))?;
    Ok(variant)
}

/// The nodes before the plan's node count is applied, and whether they were generated at that count already.
fn fleet(plan: &ClusterPlan, given: &Given) -> Result<(FleetSpec, bool), Refusal> {
    let derived = given.trace.as_ref().map(|(_, fleet)| fleet);
    let is_generic = given.fleet().is_none() && plan.hardware().is_none() && derived.is_none();
    if let Some(setting) = [&table::CPUS, &table::GPUS].into_iter().find(|setting| plan.spec.has(setting))
        && !is_generic
    {
        return Err((
            setting,
            format!(
                "{setting} only applies to Generic hardware; otherwise, the hardware or your files describe each node"
            ),
        ));
    }
    Ok(match (given.fleet(), plan.hardware(), derived) {
        (Some(fleet), Some(hardware), _) => (hardware.apply(fleet).map_err(at(&table::HARDWARE))?, false),
        (Some(fleet), None, _) | (None, None, Some(fleet)) => (fleet.clone(), false),
        (None, Some(hardware), _) => {
            let gpus = derived.and_then(|fleet| fleet.build().ok()).map_or(0, |fleet| fleet.capacity().gpus);
            let usual = if gpus > 0 { gpus.div_ceil(hardware.node.gpus) } else { DEFAULT_NODES };
            (hardware.fleet(plan.spec.nodes.unwrap_or(usual)).map_err(at(&table::NODES))?, true)
        }
        (None, None, None) => {
            let mut fleet = FleetSpec::yard();
            for class in &mut fleet.classes {
                class.count = plan.spec.nodes.unwrap_or(DEFAULT_NODES);
                class.node.cpus = plan.spec.cpus.unwrap_or(class.node.cpus);
                class.node.gpus = plan.spec.gpus.unwrap_or(class.node.gpus);
            }
            (fleet, true)
        }
    })
}

/// The nodes of the plan, even if the rest of it is impossible.
pub fn sized_fleet(plan: &ClusterPlan, given: &Given) -> Option<FleetSpec> {
    Some(without_queues(plan, given).ok()?.fleet)
}

fn queues(plan: &ClusterPlan, given: &Given) -> Result<Queues, Refusal> {
    let mut queues = given.queues.as_ref().map(|files| Queues::clone(&files.queues)).unwrap_or_default();
    let mut spec = plan.spec.clone();
    // The form keeps its teams while the visitor tries their own manifests.
    spec.teams.take_if(|_| given.queues.is_some());
    spec.apply_to_queues(&mut queues)?;
    queues.reclaim = None;
    if queues != Queues::default() {
        queues.reclaim = spec.reclaim;
    }
    Ok(queues)
}

pub fn cluster(plan: &ClusterPlan, given: &Given) -> Result<Cluster, Refusal> {
    let mut cluster = without_queues(plan, given)?;
    if !cluster.conditions.services.is_empty() {
        let fleet = cluster.build().map_err(at(&table::NODES))?;
        ServicePlan::new(&cluster.conditions.services, &fleet, &cluster.site, &[])
            .map_err(at(&table::SERVICE))?;
    }
    let queues = queues(plan, given)?;
    if queues == Queues::default() {
        return Ok(cluster);
    }
    let kind = cluster.policy.discipline.queue_kind().or_else(|| queues.scheduler()).unwrap_or(Kind::Kueue);
    let fleet = cluster.build().map_err(at(&table::NODES))?;
    let scheduler = check_queues(kind, &queues, &fleet).map_err(at(&table::TEAM))?;
    if let Some(service) =
        cluster.conditions.services.iter().find(|service| !scheduler.has_queue(service.account()))
    {
        let problem =
            format!("the service \"{}\" needs a team named \"{}\"", service.name, service.account());
        return Err((&table::TEAM, problem));
    }
    match given.accounts.iter().find(|account| !scheduler.has_queue(account)).map(|account| &**account) {
        Some("") => {
            Err((&table::TEAM, "some jobs in the trace have no account, so they have no queue".to_owned()))
        }
        Some(account) => {
            Err((&table::TEAM, format!("the trace's account \"{account}\" needs a queue with the same name")))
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
            let built = fleet.build().map_err(at(&table::NODES))?;
            files.site(&built).map_err(at(&table::NODES))?
        }
        None => Site::default(),
    };
    let mut conditions = Conditions::default();
    plan.spec.apply_to_conditions(&mut conditions);
    if plan.hardware().is_some() {
        conditions.profiles = plan.profiles();
    }
    let Variant { policy, form, grants_preemption, .. } = variant(plan, given)?;
    if grants_preemption && site.is_plain() && given.trace.is_none() && conditions.services.is_empty() {
        let problem =
            "preemption needs partitions or QOS; add a slurm.conf, or a trace whose jobs have a QOS";
        return Err((&table::PREEMPT, problem.to_owned()));
    }
    let mut cluster = Cluster {
        conf_policy: conf_policy(given).cloned(),
        form,
        grants_preemption,
        ..Cluster::new(fleet, site, policy, conditions)
    };
    if let Some(nodes) = plan.spec.nodes.filter(|_| !is_sized) {
        cluster = cluster.resized(nodes).map_err(at(&table::NODES))?;
    }
    plan.reliability().validate(cluster.nodes()).map_err(|error| {
        let name = error.field.trim_end_matches("_secs");
        let setting = if name.starts_with("lemon") { Some(&table::LEMONS) } else { Setting::named(name) };
        (setting.unwrap_or(&table::FAILURE_RATE), format!("this {}", error.problem))
    })?;
    if given.trace.is_none() {
        let mut pool = cluster.pool().map_err(at(&table::NODES))?;
        let mix = plan.mix().take_load(&mut cluster.form.clone()).map_err(at(&table::POLICY))?;
        mix.check(&pool).map_err(|refusal| (refusal.setting, refusal.problem))?;
        let run = mix.training_nodes(&pool);
        pool.nodes = pool.nodes.saturating_sub(plan.reliability().spares);
        if run > pool.nodes {
            return Err((
                &table::SPARES,
                format!(
                    "the training run needs {}, but the spares leave only {}",
                    count(run, "node"),
                    pool.nodes
                ),
            ));
        }
    }
    Ok(cluster)
}

/// The failure settings that a run is given. Without failures and checkpoints, the times for them don't apply.
pub fn in_effect(reliability: &Reliability) -> Option<&Reliability> {
    (reliability.has_failures() || reliability.checkpoint.is_some() || reliability.spares > 0)
        .then_some(reliability)
}

impl RunSource {
    /// The run of a new visit.
    pub fn first() -> Self {
        Self::planned(&ClusterPlan::first(), &Given::default()).unwrap_or_else(|refusal| {
            debug_assert!(false, "the first screen's plan is impossible: {refusal:?}");
            Self::yard(None, ClusterPlan::first().seed())
        })
    }

    /// # Errors
    /// When the plan is impossible.
    pub fn planned(plan: &ClusterPlan, given: &Given) -> Result<Self, Refusal> {
        let cluster = cluster(plan, given)?;
        let mut scenario = page_scenario(plan.seed());
        let is_yard = cluster.form == JobChanges::default()
            && plan.mix().is_yard(&cluster.pool().map_err(at(&table::NODES))?);
        let named = |file: &str| WorkloadSource::Trace { file: file.into(), as_is: true };
        let jobs = match &given.trace {
            Some((file, _)) => {
                scenario.name = Arc::clone(&file.name);
                *scenario.jobs_mut() = named(&file.name);
                JobSource::File(file.clone())
            }
            None if is_yard => JobSource::Scenario,
            None => {
                scenario.name = "New cluster".into();
                *scenario.jobs_mut() = named(plan.mix().kind.name());
                JobSource::Mix
            }
        };
        scenario = scenario
            .with_environment(Environment { site: Arc::new(cluster.site.clone()), ..Environment::default() });
        if let Some(hardware) = plan.hardware() {
            scenario = scenario.on_hardware(Some(hardware.clone())).with_profiles(plan.profiles());
            scenario = scenario.with_nic_failover(plan.spec.nic_failover != Some(false));
        }
        if let Some(reliability) = in_effect(&plan.reliability()) {
            scenario = scenario.with_reliability(reliability.clone());
        }
        scenario = scenario.with_queues(Queues::clone(&cluster.conditions.queues));
        scenario = scenario.with_price(plan.spec.price);
        scenario = scenario.with_services(cluster.conditions.services.clone());
        scenario.fleet = Some(cluster.fleet);
        let mut source = RunSource::new(scenario, jobs);
        if let Some(site) = given.site.as_ref().filter(|_| given.trace.is_some()) {
            source.set_site(site.only_downtime());
        }
        // The cluster menu offers the scheduler of a slurm.conf even if the run begins with another.
        conf_policy(given)
            .filter(|policy| policy.name != cluster.policy.name)
            .into_iter()
            .for_each(|policy| source.adopt(policy));
        source.adopt(&cluster.policy);
        source.planned = Some(Arc::new(Planned { plan: plan.clone(), files: given.checksums() }));
        Ok(source)
    }

    /// The plan that gives this run, with the seed, the price and the policy that it has been given since.
    pub fn plan(&self) -> Option<Planned> {
        let mut planned = Planned::clone(self.planned.as_ref()?);
        planned.plan.spec.seed = Some(self.scenario.seed);
        planned.plan.spec.price = self.scenario.price();
        let has_changes = planned.plan.spec.policy.iter().any(|policy| !policy.modifiers.is_empty())
            || planned
                .plan
                .spec
                .given()
                .any(|setting| setting.group == Group::Policy && *setting != table::POLICY);
        if has_changes && self.planned_variant().is_some() {
            return Some(planned);
        }
        let policy = self.scenario.policy.split('+').next().unwrap_or_default();
        let is_implied = planned.plan.spec.policy.is_none()
            && planned.files.snapshot.is_none()
            && planned.files.site.is_none();
        let is_named = policy != OF_CONF && !(is_implied && policy == DEFAULT_POLICY);
        planned.plan.replace_policy(is_named.then(|| PolicySpec::named(policy)));
        Some(planned)
    }

    /// The policy of the run's plan with all its changes, unless the run has been given another policy since.
    fn planned_variant(&self) -> Option<Variant> {
        let plan = &self.planned.as_ref()?.plan;
        let conf_policy = self.policy(OF_CONF).ok();
        // A plan that names no policy has one of those that `chosen_policy` implies.
        let implied = [OF_CONF, DEFAULT_POLICY, "kubernetes"].map(PolicySpec::named);
        let candidates = plan.spec.policy.as_ref().map_or(&implied[..], std::slice::from_ref);
        candidates.iter().find_map(|policy| {
            let mut variant = policy.variant(conf_policy.as_ref(), plan.form()).ok()?;
            variant.apply(&[&plan.spec]).ok()?;
            (variant.policy.name == self.scenario.policy).then_some(variant)
        })
    }

    /// The changes that the run's plan makes to its jobs.
    pub fn planned_form(&self) -> JobChanges {
        let of_plan = || Some(self.planned.as_ref()?.plan.form());
        self.planned_variant().map(|variant| variant.form).or_else(of_plan).unwrap_or_default()
    }

    /// See [`Variant::grants_preemption`].
    pub fn grants_preemption(&self) -> bool {
        self.planned_variant().is_some_and(|variant| variant.grants_preemption)
    }

    /// The scenario's own policy of this name, or else the published one.
    pub fn policy(&self, name: &str) -> Result<Policy, String> {
        let own = self.scenario.policies.iter().find(|own| *own.name == *name).cloned();
        own.map_or_else(|| Policy::named(name), Ok).map_err(|error| error.to_string())
    }

    fn cluster(&self) -> Result<Cluster, String> {
        Ok(Cluster::new(
            self.scenario.fleet.clone().ok_or("this run doesn't define a cluster")?,
            Site::clone(&self.scenario.environment().site),
            self.policy(&self.scenario.policy)?,
            conditions_of(&self.scenario),
        ))
    }

    /// The jobs of [`JobSource::Mix`].
    pub fn mix_jobs(&self) -> Result<Workload, String> {
        let planned = self.planned.as_ref().ok_or("this run has no workload mix")?;
        let cluster = Cluster { form: self.planned_form(), ..self.cluster()? };
        let study = Study::new(cluster, Jobs::Mix(planned.plan.mix()), vec![self.scenario.seed]);
        study.inputs(&study.cluster, 0).map(|(_, workload)| workload)
    }

    /// The baseline for what-if questions. It reads the trace, if there is one.
    ///
    /// # Errors
    /// When the run wasn't planned, or its trace can't be read.
    pub fn study(&self) -> Result<Study, String> {
        let planned = self.planned.as_ref().ok_or("this run has no plan")?;
        let plan = &planned.plan;
        let mut cluster = self.cluster()?;
        // A question may turn failures or checkpoints on, and then needs their times.
        plan.spec.apply_to_conditions(&mut cluster.conditions);
        cluster.conf_policy = self.policy(OF_CONF).ok();
        cluster.price = self.scenario.price();
        cluster.grants_preemption = self.grants_preemption();
        cluster.speedup = plan.spec.speedup.clone().unwrap_or_default();
        let reliability = plan.reliability();
        cluster.has_default_repair = reliability.repair == Repair::Typical && reliability.spares == 0;
        // The study applies the calibration itself, to each side's own nodes.
        let plain = self.clone().calibrated(None);
        let original =
            if self.has_recorded_waits() { self.trace().map_err(|error| error.to_string())? } else { None };
        let read = match &original {
            Some(trace) => Some(Arc::new(Prepared::of_trace(&plain, trace.clone())?)),
            None => plain.contents().map_err(|error| error.to_string())?,
        };
        if let Some(dated) = read.as_ref().and_then(|read| read.policy.clone()) {
            cluster.policy = dated;
        }
        if let Some(environment) = read.as_ref().and_then(|read| read.environment.as_ref()) {
            cluster.site.reservations.clone_from(&environment.site.reservations);
        }
        let trace =
            read.map(|read| Arc::new(Workload { origin: read.origin, ..read.workload(&self.scenario.name) }));
        let recorded =
            original.and_then(|trace| planned.recorded(&trace, &cluster, self.calibration.as_ref()));
        // The jobs of a trace have been changed already, when the file was read.
        if trace.is_none() {
            cluster.form = self.planned_form();
        }
        let seeds = Study::usual_seeds(plan.seed(), cluster.nodes(), trace.is_some());
        Ok(Study { cluster, jobs: trace.map_or(Jobs::Mix(plan.mix()), Jobs::Trace), seeds, recorded })
    }
}

/// Whether the baseline runs the recorded work to its end, so that the waits are comparable.
pub fn keeps_recorded_jobs(plan: &ClusterPlan) -> bool {
    plan.form().speedup.is_none() && plan.spec.stop_after.is_none()
}

impl Planned {
    /// What `trace` recorded, for the baseline `cluster` of this plan.
    pub(super) fn recorded(
        &self,
        trace: &Workload,
        cluster: &Cluster,
        choice: Option<&CalibrationChoice>,
    ) -> Option<Arc<Recorded>> {
        let is_listed =
            self.files.site.or(self.files.snapshot).is_some() && cluster.fleet != fleet_for(trace);
        let is_guess = self.plan.spec.nodes.is_none() && !is_listed && is_guess(trace);
        let fleet = cluster.build().ok().filter(|_| keeps_recorded_jobs(&self.plan))?;
        let history = History::of(trace, &fleet, &cluster.site, is_guess)?;
        Some(Arc::new(Recorded {
            calibration: choice.map(|choice| choice.of(&history)),
            history,
            unsliced: None,
        }))
    }
}
