//! Creates and boots a world.

use std::sync::Arc;

use switchyard_fabric::Fabric;
use switchyard_model::{
    Fleet, FleetSpec, InputTable, Job, JobId, Names, Price, Reliability, ReplicaId, RunDigest, ServicePlan,
    SharedSort, SimTime, Site,
};
use switchyard_scheduler::{Policy, StepwiseReplay};
use switchyard_workload::{LimitModel, Recipe, Report, Workload};

use super::World;
use super::failures::Failures;
use super::heartbeats::MOST_NODES_WITH_ALL_HEARTBEATS;
use super::workload::smallest_node;
use crate::agent::{Agent, AttemptProgress};
use crate::client::Login;
use crate::cluster_state::{OrderError, Roster};
use crate::command::Command;
use crate::command_error::CommandError;
use crate::context::SimContext;
use crate::control::Replica;
use crate::environment::Environment;
use crate::hardware::LiveHardware;
use crate::idle_nodes::IdleNodes;
use crate::scenario::{ListedJob, Scenario, ScenarioError, WorkloadSource};
use crate::services::Services;

impl World {
    /// Sets the world up. `fleet` holds the machines and `jobs` the workload, which the caller has read or generated
    /// as the scenario says. If the scenario has an initial state, the world starts at the time of that state.
    ///
    /// # Errors
    /// When the scenario is invalid, or its initial state does not fit the cluster and the jobs.
    pub fn new(scenario: &Scenario, fleet: Fleet, jobs: Vec<Job>) -> Result<World, ScenarioError> {
        if scenario.environment.initial.is_some() {
            return World::starting_at(scenario, fleet, jobs, SimTime::ZERO);
        }
        let mut world = World::switched_off(scenario, fleet, jobs)?;
        world.switch_on(None);
        Ok(world)
    }

    /// The scenario's site, date and initial state.
    pub const fn environment(&self) -> &Environment {
        &self.context.environment
    }

    /// What a GPU-hour costs, if there is a price and the cluster has GPUs.
    pub fn price(&self) -> Option<Price> {
        self.price.filter(|_| self.fleet().has_gpus())
    }

    /// Changes the price. This isn't a command: it doesn't affect the run or its digest.
    pub const fn set_price(&mut self, price: Option<Price>) {
        self.price = price;
    }

    /// What the cluster's users call its jobs and times. Only model replicas, labeled jobs and the jobs of a snapshot have names.
    pub fn names(&self) -> &Names {
        let of_snapshot = self.context.environment.initial.as_ref().map(|initial| &initial.names);
        of_snapshot.or(self.context.services.as_ref().map(|services| &services.names)).unwrap_or(&self.labels)
    }

    /// The rows that the jobs were read from, if the scenario [has them](Scenario::input_table).
    pub fn input_table(&self) -> &InputTable {
        &self.context.policies.input_table
    }

    /// What a job is called after the word "job": `17`, `4711_3` or `training/j09`.
    pub fn job_name(&self, job: JobId) -> String {
        self.names().job(job)
    }

    /// The site's partitions, QOS, limits, licenses and advance reservations.
    pub const fn site(&self) -> &Arc<Site> {
        &self.context.environment.site
    }

    pub(super) fn switched_off(
        scenario: &Scenario,
        fleet: Fleet,
        jobs: Vec<Job>,
    ) -> Result<World, ScenarioError> {
        let (mut policies, mut environment) = (scenario.check()?, scenario.environment.clone());
        policies.input_table = scenario.input_table.clone();
        let hardware = live_hardware(scenario, &fleet)?;
        let nodes = fleet.nodes().len();
        let failures = scenario.reliability.as_ref().map(|settings| {
            settings
                .validate(nodes as u32)
                .map(|()| Box::new(Failures::new(settings, scenario.seed, nodes as u32)))
        });
        let failures = failures
            .transpose()
            .map_err(|error| ScenarioError::field(&format!("reliability.{}", error.field), &error.problem))?;
        let fleet = Arc::new(fleet);
        let seed = scenario.seed;
        let mut jobs = jobs;
        jobs.shared_sort_by_key(|job| (job.spec.submit, job.spec.id));
        environment.fill_limits(&mut jobs);
        let turns = policies.in_force(policies.first()).check_turns(
            &jobs,
            switchyard_scheduler::Overrun::Kill,
            scenario.until,
        );
        turns.map_err(|error| ScenarioError::field("policy", &error))?;
        let plan = service_plan(scenario, &fleet, &mut environment, &mut jobs)?;
        let model_replicas = plan.iter().flat_map(|plan| plan.replicas()).map(|replica| &replica.job);
        let truths = jobs.iter().chain(model_replicas).map(|job| (job.spec.id, job.truth)).collect();
        let mut context = SimContext::new(
            seed,
            Roster::new(scenario.replicas, scenario.spares),
            scenario.timing.clone(),
            Arc::clone(&fleet),
            policies,
            scenario.queues.clone().unwrap_or_default(),
            truths,
        );
        context.checker.set_environment(&environment);
        context.checker.schedules_by(&context.policies.in_force(context.policies.first()).discipline);
        context.tell_checker_limits(environment.initial.as_ref().map(|initial| initial.at));
        context.environment = environment;
        context.hardware = hardware;
        if let Some(plan) = plan {
            context.checker.set_services(Arc::clone(&plan));
            context.recorder.usage_totals.set_services(Arc::clone(&plan));
            context.services = Some(Box::new(Services::new(plan)));
        }
        if scenario.has_conditions() {
            context.progress = AttemptProgress::for_all_jobs(
                scenario.reliability.as_ref().unwrap_or(&Reliability::default()),
            );
            if nodes > MOST_NODES_WITH_ALL_HEARTBEATS && scenario.timing.has_reliable_heartbeats() {
                context.idle_nodes = IdleNodes::enabled(nodes);
            }
        }
        let mut labels = Names::default();
        for (id, job) in (1..).map(JobId).zip(scenario.workload.listed()) {
            if let Some(interval) = job.checkpoint {
                context.progress.set_interval(id, interval);
            }
            if let Some(label) = &job.label {
                labels.set_label(id, Arc::clone(label));
            }
            labels.yours = labels.yours.or(job.yours.then_some(id));
        }
        context.broken = scenario.broken.iter().collect();
        context.broken_since.turn(0, context.broken);
        context.is_compromised = !scenario.broken.is_empty();
        let hosts = scenario.replicas + scenario.spares;
        let replica = |id| Replica::new(ReplicaId(id), hosts, seed);
        let mut replicas: Vec<Replica> = (0..hosts).map(replica).collect();
        replicas.iter_mut().for_each(|replica| replica.set_broken_rules(context.broken));
        let agents = fleet.nodes().iter().map(|node| Agent::new(node.id, scenario.replicas)).collect();
        let jobs = Arc::new(jobs);
        let mut expected = scenario.expect.clone();
        expected.shared_sort_by_key(|expectation| expectation.by.unwrap_or(SimTime::MAX));
        let mut planned = scenario.interventions.clone();
        planned.shared_sort_by_key(|intervention| intervention.at);
        let world = World {
            context,
            replicas,
            agents,
            login: Login::new(),
            failures,
            original_jobs: Arc::clone(&jobs),
            jobs,
            limits: LimitModel::AsGiven,
            arrival_rate: 100,
            your_job: None,
            price: scenario.price,
            labels,
            submitted: 0,
            planned: planned.into(),
            hidden: Arc::default(),
            interventions: Vec::new(),
            rejected_commands: Vec::new(),
            expected: expected.into(),
            unmet: Vec::new(),
            digest: RunDigest::default(),
            steps: 0,
        };
        world
            .check_queues(&world.policy(), world.queues())
            .map_err(|problem| ScenarioError::field("queues", &problem.trim_end_matches('.')))?;
        world.check_planned()?;
        Ok(world)
    }

    /// Starts all processes, and the submissions. `past` is the replay that led up to this moment.
    pub(super) fn switch_on(&mut self, past: Option<&StepwiseReplay<'_>>) {
        self.set_spares_aside();
        self.follow_fabric();
        let context = &mut self.context;
        let founders = self.replicas.iter_mut().take(context.roster.founders() as usize);
        founders.for_each(|replica| replica.start(context));
        self.agents.iter_mut().for_each(|agent| agent.switch_on(context));
        if context.is_instant() {
            self.boot_instantly(past);
        }
        self.schedule_submission();
        self.schedule_scaling();
        self.schedule_failures();
    }

    /// Elects the replica that the login host asks first, and lets all nodes report to it.
    fn boot_instantly(&mut self, past: Option<&StepwiseReplay<'_>>) {
        self.context.boots_instantly = true;
        self.with_replica(ReplicaId(0), Replica::campaign);
        while self.context.queue.next_at().is_some_and(|at| at <= self.now()) {
            self.process_next();
        }
        let context = &mut self.context;
        context.boots_instantly = false;
        context.accounting.restore(&context.initial_state);
        let leader =
            self.replicas.first_mut().and_then(Replica::controller_mut).filter(|leader| leader.acts());
        if let (Some(leader), Some(past)) = (leader, past) {
            leader.take_over(past, context);
        }
    }

    fn check_planned(&self) -> Result<(), ScenarioError> {
        let first = self.next_job_id().0;
        let mut added = first..first;
        for planned in &self.planned {
            match self.check_targets(&planned.command) {
                Err(CommandError::Order(OrderError::NoSuchJob(job))) if added.contains(&job.0) => {}
                Err(refusal) => return Err(ScenarioError::Intervention { at: planned.at, refusal }),
                Ok(()) => {}
            }
            let submits = matches!(planned.command, Command::Submit { .. } | Command::SubmitJob(_));
            added.end = added.end.saturating_add(submits.into());
        }
        Ok(())
    }

    /// Creates a world with the scenario's workload. If that is a trace, the caller reads it and passes it in, and it
    /// is scaled if the scenario specifies the nodes. The report lists what was changed.
    ///
    /// # Errors
    /// When the scenario is invalid, or it names a trace and none was passed in.
    pub fn from_scenario(
        scenario: &Scenario,
        trace: Option<Workload>,
    ) -> Result<(World, Report), ScenarioError> {
        let on_hardware = |spec: &FleetSpec| match scenario.hardware.as_ref() {
            Some(hardware) => {
                Ok(hardware.apply(spec).map_err(|error| ScenarioError::field("hardware", &error))?.build()?)
            }
            None => Ok::<_, ScenarioError>(spec.build()?),
        };
        if scenario.hardware.is_some() && scenario.fleet.is_none() {
            return Err(ScenarioError::field("hardware", &"specify the number of `nodes`, or a `fleet`"));
        }
        let chosen = scenario.fleet.as_ref().map(on_hardware).transpose()?;
        let workload = match (&scenario.workload, trace) {
            (WorkloadSource::Generate { name, jobs, seed }, _) => {
                let procs = chosen.as_ref().map(|fleet| fleet.capacity().cpus);
                Recipe::new(name.parse()?, *jobs, *seed).generate(procs)?
            }
            (WorkloadSource::Trace { .. }, Some(trace)) => trace,
            (WorkloadSource::Trace { file, .. }, None) => {
                return Err(ScenarioError::NoTrace { file: Arc::clone(file) });
            }
            (WorkloadSource::Jobs(jobs), _) => {
                let made_for = ListedJob::smallest_fleet(jobs);
                let smallest = chosen.as_ref().map_or(ListedJob::NODE, smallest_node);
                let build = |(index, job): (u64, ListedJob)| {
                    job.into_job(JobId(index + 1), smallest).map_err(|error| {
                        ScenarioError::field(&format!("workload.jobs[{index}].{}", error.key), &error.problem)
                    })
                };
                let jobs = (0..).zip(jobs.iter().cloned()).map(build).collect::<Result<_, _>>()?;
                Workload { made_for: Some(made_for), ..Workload::new("by hand", jobs) }
            }
        };
        let fleet = match chosen {
            Some(fleet) => fleet,
            None => scenario.fleet_for(&workload).build()?,
        };
        let (workload, report) = scenario.fit(workload, &fleet)?;
        let scenario = Scenario {
            input_table: workload.input_table.clone(),
            ..scenario.clone().on_clock_of(workload.first_submit())
        };
        Ok((World::new(&scenario, fleet, workload.jobs)?, report))
    }
}

fn live_hardware(scenario: &Scenario, fleet: &Fleet) -> Result<Option<Box<LiveHardware>>, ScenarioError> {
    let Some(hardware) = scenario.hardware.as_ref() else { return Ok(None) };
    let fabric = Fabric::new(hardware, fleet).map_err(|error| ScenarioError::field("hardware", &error))?;
    let fabric = fabric.with_nic_failover(scenario.nic_failover);
    let profiles = scenario.profiles.clone();
    Ok(Some(Box::new(LiveHardware { fabric, profiles, aborts: imbl::OrdSet::new() })))
}

/// Plans the scenario's services, after giving them the right to preempt if one of its policies preempts by QOS.
fn service_plan(
    scenario: &Scenario,
    fleet: &Fleet,
    environment: &mut Environment,
    jobs: &mut [Job],
) -> Result<Option<Arc<ServicePlan>>, ScenarioError> {
    let services = &scenario.services;
    if services.is_empty() {
        return Ok(None);
    }
    if scenario.policies.iter().any(Policy::preempts_by_qos) {
        ServicePlan::grant_preemption(services, Arc::make_mut(&mut environment.site), jobs);
    }
    let plan = ServicePlan::for_live_run(services, fleet, Arc::make_mut(&mut environment.site), jobs);
    Ok(Some(Arc::new(plan.map_err(|error| ScenarioError::field("services", &error))?)))
}
