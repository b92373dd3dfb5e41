//! The world, which connects all components, advances time event by event, applies commands and answers queries.
//!
//! A run is determined by its version, scenario, seed and interventions, and not by how it is divided into steps. A
//! command takes effect after all other events at its time, whether it comes from a user or a file.

mod arrival_rate;
mod commands;
mod execute;
mod failures;
mod fingerprint;
mod forecast;
mod hardware;
mod heartbeats;
mod injection;
mod interruptions;
mod late_start;
mod memory_size;
mod monitor;
mod never_starting;
mod past;
mod progress_strip;
mod query;
mod queues;
mod requests;
mod scripts;
mod sensors;
mod services;
mod setup;
mod stalls;
mod workload;

use std::collections::VecDeque;
use std::sync::Arc;

use switchyard_model::{Fleet, Job, Names, NodeId, Price, ReplicaId, RunDigest, SimTime};
use switchyard_workload::LimitModel;

use self::failures::Failures;
pub use self::failures::NodeFailure;
use self::fingerprint::fingerprint;
pub(crate) use self::heartbeats::MOST_NODES_WITH_ALL_HEARTBEATS;
pub use self::interruptions::Interruption;
pub use self::late_start::LateStart;
pub use self::progress_strip::{ProgressStrip, Stretch, StretchKind};
pub use self::stalls::{Stall, StallCause, StuckUnits};
use crate::agent::Agent;
use crate::client::Login;
use crate::command::{Command, Intervention};
use crate::command_error::CommandError;
use crate::context::{ScheduledEvent, SimContext};
use crate::control::Replica;
use crate::disk::DiskRule;
use crate::endpoint::Endpoint;
use crate::event::Event;
use crate::expect::{Expectation, Unmet};
use crate::net::InFlightMessage;

/// The simulated world.
#[derive(Debug)]
pub struct World {
    context: SimContext,
    replicas: Vec<Replica>,
    agents: Vec<Agent>,
    login: Login,
    failures: Option<Box<Failures>>,
    jobs: Arc<Vec<Job>>,
    /// The workload's jobs with their original time limits.
    original_jobs: Arc<Vec<Job>>,
    limits: LimitModel,
    arrival_rate: u32,
    your_job: Option<switchyard_model::JobId>,
    price: Option<Price>,
    /// The labels of the scenario's listed jobs.
    labels: Names,
    submitted: u32,
    /// Commands of the scenario that are still to come, earliest first.
    planned: VecDeque<Intervention>,
    /// Faults that appear in no scenario, event or link.
    hidden: Arc<Vec<Command>>,
    /// Commands that were carried out.
    interventions: Vec<Intervention>,
    /// What was planned and couldn't be done, and why.
    rejected_commands: Vec<(SimTime, CommandError)>,
    /// The expectations that haven't been checked yet, earliest first.
    expected: VecDeque<Expectation>,
    unmet: Vec<Unmet>,
    digest: RunDigest,
    steps: u64,
}

// A derived `clone` is `#[inline]`, so every crate that calls it would compile it again, along with each field's `clone`.
impl Clone for World {
    fn clone(&self) -> Self {
        World {
            context: self.context.clone(),
            replicas: self.replicas.clone(),
            agents: self.agents.clone(),
            login: self.login.clone(),
            failures: self.failures.clone(),
            jobs: Arc::clone(&self.jobs),
            original_jobs: Arc::clone(&self.original_jobs),
            labels: self.labels.clone(),
            planned: self.planned.clone(),
            hidden: Arc::clone(&self.hidden),
            interventions: self.interventions.clone(),
            rejected_commands: self.rejected_commands.clone(),
            expected: self.expected.clone(),
            unmet: self.unmet.clone(),
            ..*self
        }
    }
}

/// The reason that [`World::run_until`] returned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// The target time was reached.
    Reached,
    /// The event budget ran out first.
    OutOfBudget,
}

impl World {
    /// Turns off invariant checking, for speed. It can't be turned back on.
    pub fn stop_checking(&mut self) {
        self.context.checker.disable_checks();
    }

    /// Makes the leader build a new scheduler for every pass from now on. It is slow, and meant for tests.
    pub const fn discard_scheduler_caches(&mut self) {
        self.context.discards_caches = true;
    }

    /// Advances to the next event and processes it.
    pub fn step(&mut self) {
        let event = self.context.queue.next_at();
        match (event, self.planned.front().map(|planned| planned.at)) {
            (Some(event), Some(planned)) if planned < event => self.execute_planned(),
            (None, Some(_)) => self.execute_planned(),
            (Some(_), _) => self.process_next(),
            (None, None) => {}
        }
    }

    /// The time of the next event.
    pub fn next_at(&self) -> Option<SimTime> {
        let planned = self.planned.front().map(|planned| planned.at);
        self.context.queue.next_at().into_iter().chain(planned).min()
    }

    /// Processes all events up to and including `until`, but stops early after `budget` events.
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

    /// Advances to `until`, repeating the commands on the way. `done` lists all commands of this run.
    pub(crate) fn replay(&mut self, done: &[Intervention], until: SimTime) {
        let again = done.iter().skip(self.interventions.len()).filter(|one| one.at <= until).cloned();
        let mut planned = std::mem::replace(&mut self.planned, again.collect());
        self.run_until(until, u64::MAX);
        planned.retain(|one| one.at > until);
        self.planned = planned;
    }

    /// Schedules this run's commands to repeat until `known`. `done` lists all of them.
    pub(crate) fn replay_commands(&mut self, done: &[Intervention], known: SimTime) {
        self.planned.retain(|one| one.at > known);
        let again = done.iter().skip(self.interventions.len()).cloned();
        self.planned = again.chain(std::mem::take(&mut self.planned)).collect();
    }

    /// Applies a command at the current time, after any other events at that time.
    ///
    /// # Errors
    /// When the command can't be applied. Nothing changes in that case.
    pub fn apply(&mut self, command: Command) -> Result<(), CommandError> {
        let now = self.context.now;
        while self.next_at().is_some_and(|at| at <= now) {
            self.step();
        }
        self.execute_and_record(command)
    }

    /// Makes every replica break this disk rule from now on, to show what the rule prevents.
    pub fn break_disk_rule(&mut self, rule: DiskRule) {
        self.context.is_compromised = true;
        self.replicas.iter_mut().for_each(|replica| replica.break_disk_rule(rule));
    }

    /// Checks the expectations that were due before `at`.
    fn look_at_expectations(&mut self, at: SimTime) {
        while let Some(expectation) = self.expected.pop_front_if(|next| next.by.is_some_and(|by| by < at)) {
            let seen = expectation.that.look(self);
            let at = expectation.by.unwrap_or(self.context.now);
            self.unmet.extend(seen.err().map(|seen| Unmet { at, expected: expectation.that, seen }));
        }
    }

    fn execute_planned(&mut self) {
        if let Some(planned) = self.planned.pop_front() {
            self.move_to(planned.at);
            // A scenario may kill something that is already down. As with a manual command, nothing changes.
            if let Err(refusal) = self.execute_and_record(planned.command) {
                self.rejected_commands.push((planned.at, refusal));
            }
        }
    }

    fn move_to(&mut self, at: SimTime) {
        if at > self.context.now {
            self.look_at_expectations(at);
            if self.context.recorder.sample_is_due(at) {
                let usage = self.context.recorder.sampled_usage.unwrap_or_else(|| self.usage());
                let stuck = self.stuck_at(at);
                self.context.recorder.sample_stuck(stuck);
                let unaccepted = self.unaccepted_at(self.context.recorder.next_sample()).count() as u32;
                self.context.recorder.sample(at, usage, unaccepted);
            }
            self.context.now = at;
            self.context.checker.at(at);
        }
    }

    fn process_next(&mut self) {
        let Some((at, scheduled)) = self.context.queue.pop() else { return };
        self.move_to(at);
        self.steps += 1;
        self.digest.absorb(&fingerprint(at, &scheduled, &self.context.net));
        if !self.context.paused.is_empty() && self.context.waits(scheduled) {
            return;
        }
        if self.context.idle_nodes.is_enabled() && self.skip_event(scheduled) {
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
                self.activate_spares(replica);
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
                    context.emit(Event::AccountingCaughtUp { records: records as u32 });
                }
            }
            ScheduledEvent::Scale => self.scale(),
            ScheduledEvent::Monitor => self.monitor(),
            ScheduledEvent::NodeFailures => self.fail_and_repair_nodes(),
            ScheduledEvent::Hidden { place } => self.execute_hidden(place),
        }
        if !self.context.operations.epilogs.is_empty() {
            self.run_epilogs();
        }
        self.follow_fabric();
        self.check_grantor();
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
