//! The world: joins everything, moves time forward event by event, takes commands, shows what there is to see.
//!
//! A run is its version, scenario, seed and interventions; how it was cut into steps leaves no trace. A command takes
//! effect after everything that happens at its moment, whether it comes from a hand or from a file.

mod faults;
mod fingerprint;
mod late_start;
mod query;
mod weight;
mod workload;

use std::collections::VecDeque;
use std::sync::Arc;

use switchyard_model::{Fleet, FleetSpec, Job, NodeId, ReplicaId, RunDigest, SimTime, Site};
use switchyard_workload::{LimitModel, Recipe, Report, Workload, fit_terms, fleet_for, scale_to};

use self::fingerprint::fingerprint;
pub use self::late_start::LateStart;
use self::workload::{limit_model, smallest_node};
use crate::agent::Agent;
use crate::client::Login;
use crate::cluster_state::{Op, Order, OrderError, Roster, check_limit};
use crate::command::{Command, CommandError, Intervention};
use crate::context::{ScheduledEvent, SimContext};
use crate::control::Replica;
use crate::disk::DiskRule;
use crate::endpoint::Endpoint;
use crate::event::Event;
use crate::expect::{Expectation, Unmet};
use crate::net::{InFlightMessage, LinkConditions};
use crate::scenario::{HandJob, Scenario, ScenarioError, WorkloadSource};

/// No clock is worse than this, in microseconds that it gains or loses in a second.
const DRIFT_MAX: i32 = 500_000;

/// The simulated world.
#[derive(Clone, Debug)]
pub struct World {
    seed: u64,
    context: SimContext,
    replicas: Vec<Replica>,
    agents: Vec<Agent>,
    login: Login,
    jobs: Arc<Vec<Job>>,
    /// The same with the time limits that they came with.
    given: Arc<Vec<Job>>,
    limits: LimitModel,
    submitted: u32,
    /// Commands of the scenario that are still to come, earliest first.
    planned: VecDeque<Intervention>,
    /// Commands that were carried out.
    interventions: Vec<Intervention>,
    /// What was planned and couldn't be done, and why.
    left_out: Vec<(SimTime, CommandError)>,
    /// What is expected and was not looked at yet, earliest first.
    expected: VecDeque<Expectation>,
    unmet: Vec<Unmet>,
    digest: RunDigest,
    steps: u64,
}

/// How far a call of [`World::run_until`] came.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// The wished time is reached.
    Reached,
    /// The budget of events was used up before.
    OutOfBudget,
}

impl World {
    /// Sets the world up. `fleet` holds the machines and `jobs` the workload, which the caller has read or generated
    /// as the scenario says.
    ///
    /// # Errors
    /// When the scenario makes no sense.
    pub fn new(scenario: &Scenario, fleet: Fleet, jobs: Vec<Job>) -> Result<World, ScenarioError> {
        let mut world = World::switched_off(scenario, fleet, jobs)?;
        world.switch_on();
        Ok(world)
    }

    fn switched_off(scenario: &Scenario, fleet: Fleet, jobs: Vec<Job>) -> Result<World, ScenarioError> {
        let policies = scenario.check()?;
        let fleet = Arc::new(fleet);
        let seed = scenario.seed;
        let mut jobs = jobs;
        jobs.sort_by_key(|job| (job.spec.submit, job.spec.id));
        let truths = jobs.iter().map(|job| (job.spec.id, job.truth)).collect();
        let mut context = SimContext::new(
            seed,
            Roster::new(scenario.replicas, scenario.spares),
            scenario.timing.clone(),
            Arc::clone(&fleet),
            policies,
            truths,
        );
        context.broken = scenario.broken.iter().collect();
        context.broken_since.turn(0, context.broken);
        let hosts = scenario.replicas + scenario.spares;
        let replica = |id| Replica::new(ReplicaId(id), hosts, seed);
        let mut replicas: Vec<Replica> = (0..hosts).map(replica).collect();
        for replica in &mut replicas {
            context.broken.of_disks().for_each(|rule| replica.break_disk_rule(rule));
        }
        let agents = fleet.nodes().iter().map(|node| Agent::new(node.id, scenario.replicas)).collect();
        let jobs = Arc::new(jobs);
        let mut expected = scenario.expect.clone();
        expected.sort_by_key(|expectation| expectation.by.unwrap_or(SimTime::MAX));
        let mut planned = scenario.interventions.clone();
        planned.sort_by_key(|intervention| intervention.at);
        let world = World {
            seed,
            context,
            replicas,
            agents,
            login: Login::new(),
            given: Arc::clone(&jobs),
            jobs,
            limits: LimitModel::AsGiven,
            submitted: 0,
            planned: planned.into(),
            interventions: Vec::new(),
            left_out: Vec::new(),
            expected: expected.into(),
            unmet: Vec::new(),
            digest: RunDigest::default(),
            steps: 0,
        };
        world.check_planned()?;
        Ok(world)
    }

    /// Starts all processes, and the submissions.
    fn switch_on(&mut self) {
        let context = &mut self.context;
        let founders = self.replicas.iter_mut().take(context.roster.founders() as usize);
        founders.for_each(|replica| replica.start(context));
        self.agents.iter_mut().for_each(|agent| agent.switch_on(context));
        self.schedule_submission();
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
            added.end = added.end.saturating_add(matches!(planned.command, Command::Submit { .. }).into());
        }
        Ok(())
    }

    /// Sets the world up with the workload that the scenario names. A workload that it names as a trace is read by the
    /// caller and handed over; it is scaled when the scenario chooses the machines. The report tells what was changed.
    ///
    /// # Errors
    /// When the scenario makes no sense, or when it names a trace and none was handed over.
    pub fn from_scenario(
        scenario: &Scenario,
        trace: Option<Workload>,
    ) -> Result<(World, Report), ScenarioError> {
        let chosen = scenario.fleet.as_ref().map(FleetSpec::build).transpose()?;
        let workload = match (&scenario.workload, trace) {
            (WorkloadSource::Generate { name, jobs, seed }, _) => {
                let procs = chosen.as_ref().map(|fleet| fleet.capacity().cpus);
                Recipe::new(name.parse()?, *jobs, *seed).generate(procs)?
            }
            (WorkloadSource::Jobs(jobs), _) => {
                let nodes = jobs.iter().map(|job| job.nodes).max().unwrap_or(1);
                let made_for = FleetSpec::uniform("by hand", nodes, HandJob::NODE);
                let smallest = chosen.as_ref().map_or(HandJob::NODE, smallest_node);
                let jobs = (1..).zip(jobs).map(|(number, job)| job.job(number, smallest)).collect();
                Workload { made_for: Some(made_for), ..Workload::new("by hand", jobs) }
            }
            (WorkloadSource::Trace { .. }, Some(trace)) => trace,
            (WorkloadSource::Trace { file, .. }, None) => {
                return Err(ScenarioError::NoTrace { file: Arc::clone(file) });
            }
        };
        let fleet = match chosen {
            Some(fleet) => fleet,
            None => fleet_for(&workload).build()?,
        };
        let read = matches!(scenario.workload, WorkloadSource::Trace { as_is: false, .. });
        let (mut workload, mut report) = match &scenario.fleet {
            Some(_) if read => scale_to(&workload, &fleet),
            _ => (workload, Report::default()),
        };
        fit_terms(&mut workload, &fleet, &Site::default(), &mut report);
        Ok((World::new(scenario, fleet, workload.jobs)?, report))
    }

    /// Stops watching the invariants, for speed; there is no way back.
    pub fn stop_checking(&mut self) {
        self.context.checker.fall_asleep();
    }

    /// Moves to the next thing that happens, and lets it happen.
    pub fn step(&mut self) {
        let event = self.context.queue.next_at();
        match (event, self.planned.front().map(|planned| planned.at)) {
            (Some(event), Some(planned)) if planned < event => self.carry_out_planned(),
            (None, Some(_)) => self.carry_out_planned(),
            (Some(_), _) => self.process_next(),
            (None, None) => {}
        }
    }

    /// When the next thing happens.
    pub fn next_at(&self) -> Option<SimTime> {
        let planned = self.planned.front().map(|planned| planned.at);
        self.context.queue.next_at().into_iter().chain(planned).min()
    }

    /// Lets everything happen up to and including `until`, unless that takes more than `budget` events.
    pub fn run_until(&mut self, until: SimTime, budget: u64) -> Progress {
        let mut left = budget;
        while self.next_at().is_some_and(|at| at <= until) {
            if left == 0 {
                return Progress::OutOfBudget;
            }
            left -= 1;
            self.step();
        }
        self.move_to(until);
        Progress::Reached
    }

    /// Goes on to `until`, and does again what was done on the way; `done` is all that was ever done in this run.
    pub(crate) fn replay(&mut self, done: &[Intervention], until: SimTime) {
        let again = done.iter().skip(self.interventions.len()).filter(|one| one.at <= until).cloned();
        let mut planned = std::mem::replace(&mut self.planned, again.collect());
        self.run_until(until, u64::MAX);
        planned.retain(|one| one.at > until);
        self.planned = planned;
    }

    /// From now on does again what was done in this run until `known`; `done` is all of that.
    pub(crate) fn follow(&mut self, done: &[Intervention], known: SimTime) {
        self.planned.retain(|one| one.at > known);
        let again = done.iter().skip(self.interventions.len()).cloned();
        self.planned = again.chain(std::mem::take(&mut self.planned)).collect();
    }

    /// Carries out a command at this moment. What else happens at this moment happens before it.
    ///
    /// # Errors
    /// When it can't be done; nothing is changed then.
    pub fn apply(&mut self, command: Command) -> Result<(), CommandError> {
        let now = self.context.now;
        while self.next_at().is_some_and(|at| at <= now) {
            self.step();
        }
        self.carry_out(command)
    }

    /// From now on no replica keeps this rule of its disk: what should be missed is missed.
    pub fn break_disk_rule(&mut self, rule: DiskRule) {
        self.replicas.iter_mut().for_each(|replica| replica.break_disk_rule(rule));
    }

    /// Judges what had to be true before `at`.
    fn look_at_expectations(&mut self, at: SimTime) {
        while let Some(expectation) = self.expected.pop_front_if(|next| next.by.is_some_and(|by| by < at)) {
            let seen = expectation.that.look(self);
            let at = expectation.by.unwrap_or(self.context.now);
            self.unmet.extend(seen.err().map(|seen| Unmet { at, expected: expectation.that, seen }));
        }
    }

    fn carry_out_planned(&mut self) {
        if let Some(planned) = self.planned.pop_front() {
            self.move_to(planned.at);
            // A file may ask to kill what is dead already; nothing is changed then, as by hand.
            if let Err(refusal) = self.carry_out(planned.command) {
                self.left_out.push((planned.at, refusal));
            }
        }
    }

    fn move_to(&mut self, at: SimTime) {
        if at > self.context.now {
            self.look_at_expectations(at);
            if self.context.recorder.sample_is_due(at) {
                let usage = self.usage();
                self.context.recorder.sample(at, usage);
            }
            self.context.now = at;
            self.context.checker.at(at);
        }
    }

    /// Whether a command names only what this world has.
    fn check_targets(&self, command: &Command) -> Result<(), CommandError> {
        if let Command::SetPolicy(name) = command {
            self.context.policies.get(name).map_err(CommandError::Policy)?;
        }
        let hosts = self.context.net.hosts();
        let (racks, feeds) = (hosts.racks(), hosts.feeds());
        match command {
            Command::FailLeaf(rack) | Command::RestoreLeaf(rack) if rack.0 >= racks => {
                return Err(CommandError::NoSuchRack { rack: *rack, racks });
            }
            Command::FailFeed(feed) | Command::RestoreFeed(feed) if *feed >= feeds => {
                return Err(CommandError::NoSuchFeed { feed: *feed, feeds });
            }
            Command::Weather { set, .. } => {
                LinkConditions::new([0; 11])
                    .with(set)
                    .problem()
                    .map_or(Ok(()), |why| Err(CommandError::Weather(why)))?;
            }
            Command::SetClock { drift_ppm, .. } if drift_ppm.saturating_abs() > DRIFT_MAX => {
                return Err(CommandError::Clock);
            }
            Command::Order(
                Order::Hold(job)
                | Order::Release(job)
                | Order::Requeue(job)
                | Order::Cancel(job)
                | Order::SetLimit { job, .. },
            ) if self.job(*job).is_none() => {
                return Err(OrderError::NoSuchJob(*job).into());
            }
            Command::Order(Order::SetLimit { limit, .. }) => check_limit(*limit)?,
            Command::SetLimits(model) => limit_model(model).map(drop)?,
            Command::Submit { nodes, limit, .. } => self.check_job(*nodes, *limit)?,
            _ => {}
        }
        let (replicas, nodes) = (self.replicas.len(), self.agents.len());
        for endpoint in command.named() {
            match endpoint {
                Endpoint::Replica(replica) if replica.index() >= replicas => {
                    return Err(CommandError::NoSuchReplica { replica, replicas });
                }
                Endpoint::Node(node) if node.index() >= nodes => {
                    return Err(CommandError::NoSuchNode { node, nodes });
                }
                _ => {}
            }
        }
        if let Command::BreakGpu { node, gpu, .. } | Command::ResetGpu { node, gpu } = command {
            let machine = self.context.fleet.node(*node);
            let gpus = machine.map_or(0, |node| node.capacity.gpus);
            if *gpu >= gpus {
                let node = node_name(&self.context.fleet, *node);
                return Err(CommandError::NoSuchGpu { node, gpu: *gpu, gpus });
            }
        }
        Ok(())
    }

    fn carry_out(&mut self, command: Command) -> Result<(), CommandError> {
        self.check_targets(&command)?;
        let context = &mut self.context;
        match &command {
            Command::SetBackfill(on) => self.login.ask(Op::SetBackfill(*on), context),
            Command::SetPolicy(name) => self.login.ask(Op::SetPolicy(Arc::clone(name)), context),
            Command::Ask { at, by } => self.login.inquire(*at, *by, context),
            Command::Order(order) => {
                if let Some(order_error) = context.recorder.cluster_state().order_error(*order) {
                    return Err(order_error.into());
                }
                self.login.ask(Op::Order { order: *order, at: context.now }, context);
            }
            Command::SetLimits(model) => self.set_limits(limit_model(model)?),
            &Command::Submit { nodes, runs, limit } => {
                self.add_job(HandJob { at: self.now(), nodes, runs, limit });
            }
            command => self.disturb(command)?,
        }
        let intervention = Intervention { at: self.context.now, command };
        if let Ok(bytes) = serde_json::to_vec(&intervention) {
            self.digest.absorb(&bytes);
        }
        self.context.checker.disturbed();
        self.context.tell(Event::Intervened(intervention.command.clone()));
        self.interventions.push(intervention);
        Ok(())
    }

    fn process_next(&mut self) {
        let Some((at, scheduled)) = self.context.queue.pop() else { return };
        self.move_to(at);
        self.steps += 1;
        self.digest.absorb(&fingerprint(at, &scheduled, &self.context.net));
        if !self.context.paused.is_empty() && self.context.waits(scheduled) {
            return;
        }
        let context = &mut self.context;
        match scheduled {
            ScheduledEvent::Arrives { flight } => {
                let Some(InFlightMessage { from, to, wire, .. }) = context.land(flight) else { return };
                match to {
                    Endpoint::Replica(id) => {
                        if let Some(replica) = self.replicas.get_mut(id.index()) {
                            replica.receive(from, wire, context);
                        }
                    }
                    Endpoint::Node(id) => {
                        if let Some(agent) = self.agents.get_mut(id.index()).filter(|agent| agent.is_up()) {
                            agent.receive(from, wire, context);
                        }
                    }
                    Endpoint::Login => self.login.receive(from, wire, context),
                }
            }
            ScheduledEvent::Tick { replica, epoch } => {
                self.with_replica(replica, |replica, context| replica.tick(epoch, context));
            }
            ScheduledEvent::Synced { replica, epoch } => {
                self.with_replica(replica, |replica, context| replica.synced(epoch, context));
            }
            ScheduledEvent::Pass { replica, epoch } => {
                self.with_replica(replica, |replica, context| replica.pass(epoch, context));
            }
            ScheduledEvent::ReportDue { node, boot } => {
                self.with_agent(node, |agent, context| agent.report_due(boot, context));
            }
            ScheduledEvent::LeaseEnds { node, boot } => {
                self.with_agent(node, |agent, context| agent.lease_ends(boot, context));
            }
            ScheduledEvent::PartEnds { node, incarnation, part } => {
                self.with_agent(node, |agent, context| agent.part_ends(incarnation, part, context));
            }
            ScheduledEvent::GpusChanged { node, boot } => {
                self.with_agent(node, |agent, context| agent.gpus_changed(boot, context));
            }
            ScheduledEvent::Submit { .. } => self.submit_next(),
            ScheduledEvent::Retry { seq, tries } => self.login.retry(seq, tries, context),
            ScheduledEvent::Accounted { write } => {
                if let Some(records) = context.accounting.written(write) {
                    context.tell(Event::AccountingCaughtUp { records: records as u32 });
                }
            }
        }
    }

    fn with_replica(&mut self, id: ReplicaId, act: impl FnOnce(&mut Replica, &mut SimContext)) {
        if let Some(replica) = self.replicas.get_mut(id.index()) {
            act(replica, &mut self.context);
        }
    }

    fn with_agent(&mut self, id: NodeId, act: impl FnOnce(&mut Agent, &mut SimContext)) {
        if let Some(agent) = self.agents.get_mut(id.index()) {
            act(agent, &mut self.context);
        }
    }
}

fn find_replica(replicas: &mut [Replica], id: ReplicaId) -> Result<&mut Replica, CommandError> {
    let count = replicas.len();
    replicas.get_mut(id.index()).ok_or(CommandError::NoSuchReplica { replica: id, replicas: count })
}

fn find_agent(agents: &mut [Agent], id: NodeId) -> Result<&mut Agent, CommandError> {
    let count = agents.len();
    agents.get_mut(id.index()).ok_or(CommandError::NoSuchNode { node: id, nodes: count })
}

fn node_name(fleet: &Fleet, id: NodeId) -> String {
    fleet.node(id).map(|node| node.name.to_string()).unwrap_or_default()
}
