//! Begins a world in the middle of a long trace: the past comes from a replay of the scheduler alone.

use std::sync::Arc;

use switchyard_model::{Fleet, Job, NodeId, SimDuration, SimTime};
use switchyard_scheduler::{ReplayOptions, Span, StepwiseReplay};

use super::World;
use crate::cluster_state::{Applied, Entry, Evidence, JobState, NodeState, Op, Request};
use crate::command::{Command, Intervention};
use crate::event_queue::EventQueue;
use crate::record::Usage;
use crate::sabotage::Broken;
use crate::scenario::{Scenario, ScenarioError};
use crate::wire::{LaunchOrder, Part};

/// The control plane boots so many election timeouts early: time for several split votes.
const BOOT_TIMEOUTS: u64 = 8;
/// The session of the submissions of the past; the login host has another.
const PAST_SESSION: u64 = 0;
/// Every node is in its first life.
const INCARNATION: u32 = 1;

const EARLY_INTERVENTION: ScenarioError = ScenarioError::Timing(
    "an intervention or expectation comes before the moment at which the run begins; begin earlier",
);
const NO_REPLAY: ScenarioError =
    ScenarioError::Timing("these jobs can't be replayed up to that moment; begin the run at 0");

/// [`World::starting_at`] in small steps.
#[derive(Debug)]
pub struct LateStart {
    world: World,
    moment: SimTime,
    boot: SimDuration,
    phase: Phase,
}

#[derive(Debug)]
enum Phase {
    Replay(Box<StepwiseReplay<'static>>),
    Commit(EventQueue<Entry>),
    Boot,
}

impl LateStart {
    /// Takes the arguments of [`World::starting_at`].
    ///
    /// # Errors
    /// As that function.
    pub fn new(
        scenario: &Scenario,
        fleet: Fleet,
        jobs: Vec<Job>,
        moment: SimTime,
    ) -> Result<Self, ScenarioError> {
        let mut world = World::switched_off(scenario, fleet, jobs)?;
        let boot = scenario.timing.election_timeout_max().saturating_mul(BOOT_TIMEOUTS);
        // Where time saturates, timers would fire for ever.
        if moment + SimDuration::from_secs(86_400) + boot == SimTime::MAX {
            return Err(NO_REPLAY);
        }
        let phase = if moment > SimTime::ZERO + boot {
            Phase::Replay(Box::new(world.begin_replay(moment)?))
        } else {
            world.switch_on();
            Phase::Boot
        };
        Ok(LateStart { world, moment, boot, phase })
    }

    /// Replays one instant, commits one entry or lets one event happen. Tells whether all is done.
    ///
    /// # Errors
    /// When the jobs can't be replayed.
    pub fn advance(&mut self) -> Result<bool, ScenarioError> {
        let (world, moment) = (&mut self.world, self.moment);
        match &mut self.phase {
            Phase::Replay(replay) => {
                if !replay.advance(moment).map_err(|_| NO_REPLAY)? {
                    let jobs = &world.jobs[..world.submitted as usize];
                    self.phase = Phase::Commit(entries_of(world.agents.len() as u32, jobs, replay.spans()));
                }
            }
            Phase::Commit(entries) => {
                if let Some((at, entry)) = entries.pop().filter(|(at, _)| *at <= moment) {
                    world.sample_past(at);
                    if world.context.committed(&entry, Broken::default()) != Applied::Done {
                        return Err(NO_REPLAY);
                    }
                } else {
                    world.end_past(moment, self.boot);
                    self.phase = Phase::Boot;
                }
            }
            // What is planned for this very moment is left to the run, as it is at 0.
            Phase::Boot
                if world.next_at().is_some_and(|at| at < moment)
                    || world.context.queue.next_at().is_some_and(|at| at <= moment) =>
            {
                world.step();
            }
            Phase::Boot => return Ok(true),
        }
        Ok(false)
    }

    /// Roughly how much is done, from 0 to 1.
    pub fn progress(&self) -> f64 {
        let share = |at: SimTime| at.as_secs_f64() / self.moment.as_secs_f64().max(1.0);
        match &self.phase {
            Phase::Replay(replay) => share(replay.now()) / 2.0,
            Phase::Commit(_) | Phase::Boot => f64::midpoint(1.0, share(self.world.now())),
        }
    }

    /// The unfinished world.
    pub const fn world(&self) -> &World {
        &self.world
    }

    /// Does what is left in one go.
    ///
    /// # Errors
    /// When the jobs can't be replayed.
    pub fn finish(mut self) -> Result<World, ScenarioError> {
        while !self.advance()? {}
        self.world.move_to(self.moment);
        Ok(self.world)
    }
}

impl World {
    /// The world at `moment`, as a [`replay`](switchyard_scheduler::replay) of the scenario's policy leaves it: jobs have ended, run or wait, and a leader is
    /// elected. It costs that replay instead of the simulation of all that time.
    ///
    /// The log begins here. The leader's scheduler is that of any new leader: it makes reservations and sets its timers anew, and
    /// charges accounts for the jobs that have ended. A moment too early for an election is simulated from 0.
    ///
    /// # Errors
    /// When the scenario makes no sense, or plans or expects anything before `moment` other than time limits at 0.
    pub fn starting_at(
        scenario: &Scenario,
        fleet: Fleet,
        jobs: Vec<Job>,
        moment: SimTime,
    ) -> Result<World, ScenarioError> {
        LateStart::new(scenario, fleet, jobs, moment)?.finish()
    }

    /// From when on the whole cluster is simulated: 0, or the moment of [`World::starting_at`].
    pub const fn began(&self) -> SimTime {
        self.context.began
    }

    fn begin_replay(&mut self, moment: SimTime) -> Result<StepwiseReplay<'static>, ScenarioError> {
        while let Some(Intervention { at: SimTime::ZERO, command: Command::SetLimits(_) }) =
            self.planned.front()
        {
            self.carry_out_planned();
        }
        let first = [self.planned.front().map(|one| one.at), self.expected.front().and_then(|one| one.by)];
        if first.into_iter().flatten().any(|at| at < moment) {
            return Err(EARLY_INTERVENTION);
        }
        let jobs = Arc::clone(&self.jobs);
        let jobs = &jobs[..jobs.partition_point(|job| job.spec.submit <= moment)];
        let (fleet, policy) = (Arc::clone(&self.context.fleet), self.policy().without_foresight());
        self.submitted = jobs.len() as u32;
        StepwiseReplay::new(fleet, jobs, &policy, ReplayOptions::default()).map_err(|_| NO_REPLAY)
    }

    /// Takes what was committed as the initial state, and switches the cluster on `boot` before `moment`.
    fn end_past(&mut self, moment: SimTime, boot: SimDuration) {
        self.sample_past(moment);
        let context = &mut self.context;
        context.initial_state = Arc::new(context.recorder.cluster_state().clone());
        (context.began, context.now) = (moment, moment - boot);
        context.checker.at(context.now);
        context.checker.disturbed();
        self.resume_running_jobs();
        self.switch_on();
    }

    /// Moves the clock, and takes the samples on the way from the cluster state: no agent runs yet.
    fn sample_past(&mut self, at: SimTime) {
        self.context.now = at;
        if !self.context.recorder.sample_is_due(at) {
            return;
        }
        let (gpus, mut usage) = (self.fleet().has_gpus(), Usage::default());
        for (record, node) in self.cluster_state().nodes().iter().zip(self.fleet().nodes()) {
            let (taken, taken_gpus) = record.taken();
            match gpus {
                true => usage.add_node(taken_gpus.len(), node.capacity.gpus),
                false => usage.add_node(taken.cpus, node.capacity.cpus),
            }
        }
        self.context.recorder.sample(at, usage);
    }

    fn resume_running_jobs(&mut self) {
        let state = Arc::clone(&self.context.initial_state);
        for record in state.jobs().values().filter(|record| record.state == JobState::Running) {
            let (part, limit) = (Part { job: record.spec.id, attempt: record.attempt }, record.spec.limit);
            for &share in &record.placement.0 {
                let order = LaunchOrder { part, incarnation: INCARNATION, share, limit, revision: 0 };
                self.with_agent(share.node, |agent, context| agent.run(order, record.started_at, context));
            }
        }
    }
}

/// The log that gives this schedule. Spans are in the order of their starts, so an end comes before the start that needs its nodes.
fn entries_of(nodes: u32, jobs: &[Job], spans: &[Span]) -> EventQueue<Entry> {
    let mut entries = EventQueue::new();
    for node in (0..nodes).map(NodeId) {
        let (state, evidence, at) = (NodeState::Up, Evidence::Report, SimTime::ZERO);
        entries.push(at, Entry::Node { node, incarnation: INCARNATION, state, evidence, at });
    }
    for (seq, job) in (1..).zip(jobs) {
        let op = Op::Submit(Arc::clone(&job.spec));
        entries.push(job.spec.submit, Entry::Request(Request { session: PAST_SESSION, seq, op }));
    }
    for &Span { job, attempt, start, end, ref placement, backfilled, outcome, .. } in spans {
        entries
            .push(start, Entry::Start { job, attempt, placement: placement.unpack(), at: start, backfilled });
        entries.push(end, Entry::Finish { job, attempt, outcome, at: end });
    }
    entries
}
