//! Starts a world in the middle of a long trace, by replaying the earlier part with the scheduler alone.
//!
//! # Opening a moment of the replay check
//!
//! The scene can depart from the replay. Its first jobs wait a few seconds for a leader, and
//! it ignores a trace's date, which affects Slurm's backfill slightly. The `multifactor-v01` policies also charge
//! accounts later.
//!
//! # Differences from a full run
//!
//! - The skipped part has no latencies and no log, so the digest differs from that of a full run.
//! - The scheduler is a new one. Without latencies, `fcfs`, `easy` and `easy-machine`
//!   continue exactly like the replay. Conservative reservations, round robin's turns and Slurm's timers start
//!   over, so later starts may differ, unless the run is `instant`.
//! - Earlier interventions and expectations are refused, except `set_limits` at 0.
//! - A time within eight election timeouts (about 30 s) is simulated from 0, and so is a scenario with `hardware`
//!   or `reliability`.

use crate::command::{Command, Intervention};
use std::sync::Arc;

use switchyard_model::{Fleet, InitialState, Job, SimDuration, SimTime};
use switchyard_scheduler::{ReplayError, SchedulerState, StepwiseReplay};

use super::World;
use super::past::entries_of;
use crate::cluster_state::{Applied, Entry, JobState, NodeReason, NodeState};
use crate::control::launch_order;
use crate::event_queue::EventQueue;
use crate::record::Usage;
use crate::sabotage::Broken;
use crate::scenario::{Scenario, ScenarioError};
use crate::wire::AttemptId;

/// The control plane boots this many election timeouts early, which allows for several split votes.
const BOOT_TIMEOUTS: u64 = 8;

const EARLY_INTERVENTION: ScenarioError = ScenarioError::Timing(
    "an intervention or expectation comes before the start of the run; start the run earlier",
);
const NO_REPLAY: ScenarioError =
    ScenarioError::Timing("these jobs cannot be replayed up to that time; start the run at 0");

/// [`World::starting_at`] in small steps.
#[derive(Debug)]
pub struct LateStart {
    world: World,
    moment: SimTime,
    /// When the simulation takes over from the replay.
    handover: SimTime,
    boot: SimDuration,
    replay: Option<Box<StepwiseReplay<'static>>>,
    phase: Phase,
}

#[derive(Debug)]
enum Phase {
    Replay,
    Commit { entries: EventQueue<Entry>, requests: u64 },
    Boot,
}

impl LateStart {
    /// Takes the arguments of [`World::starting_at`].
    ///
    /// # Errors
    /// The same as for `World::starting_at`.
    pub fn new(
        scenario: &Scenario,
        fleet: Fleet,
        jobs: Vec<Job>,
        moment: SimTime,
    ) -> Result<Self, ScenarioError> {
        let environment = scenario.environment.clone();
        let given = environment.initial.as_ref().map(|initial| initial.at);
        let moment = moment.max(given.unwrap_or_default());
        let timeouts = if environment.is_instant() { 0 } else { BOOT_TIMEOUTS };
        let boot = scenario.timing.election_timeout_max().saturating_mul(timeouts);
        let mut world = World::switched_off(scenario, fleet, jobs)?;
        // If time saturated, timers would fire forever.
        if moment + SimDuration::from_secs(86_400) + boot == SimTime::MAX {
            return Err(NO_REPLAY);
        }
        // A replay can't hand over the progress of slowed jobs, checkpoints, failed nodes or services, so those are simulated.
        let handover = if scenario.has_conditions() { given.unwrap_or_default() } else { moment };
        let has_past = handover > SimTime::ZERO + boot || given.is_some();
        let replay = has_past.then(|| world.begin_replay(handover).map(Box::new)).transpose()?;
        if !has_past {
            world.switch_on(None);
        }
        let phase = if has_past { Phase::Replay } else { Phase::Boot };
        Ok(LateStart { world, moment, handover, boot, replay, phase })
    }

    /// Replays one instant, commits one entry or processes one event. Returns whether the setup is complete.
    ///
    /// # Errors
    /// When the jobs can't be replayed.
    pub fn advance(&mut self) -> Result<bool, ScenarioError> {
        let (world, moment) = (&mut self.world, self.moment);
        let handover = self.handover;
        match &mut self.phase {
            Phase::Replay => {
                let replay = self.replay.as_mut().ok_or(NO_REPLAY)?;
                if !replay.advance(handover).map_err(|_| NO_REPLAY)? {
                    // Jobs that a resumed replay hasn't reached yet are submitted by the full simulation
                    // instead.
                    let seen =
                        if world.environment().is_past(replay.now()) { replay.now() } else { handover };
                    let jobs = &world.jobs[..world.jobs.partition_point(|job| job.spec.submit <= seen)];
                    world.submitted = jobs.len() as u32;
                    let entries =
                        entries_of(replay, jobs, &world.policy(), world.environment().initial.as_deref());
                    // The past has no admissions, so the limits are checked from its end.
                    world.context.tell_checker_limits(Some(handover));
                    self.phase = Phase::Commit { entries, requests: 0 };
                }
            }
            Phase::Commit { entries, requests } => {
                if let Some((at, mut entry)) = entries.pop() {
                    if let Entry::Request(request) = &mut entry {
                        *requests += 1;
                        request.seq = *requests;
                    }
                    world.sample_past(at);
                    if world.context.committed(&entry, Broken::default()) != Applied::Done {
                        return Err(NO_REPLAY);
                    }
                } else {
                    // An instant run continues with the replay's scheduler, so the replicas need its state too.
                    let replay = self.replay.as_ref().filter(|_| world.environment().is_instant());
                    let state = replay.map(|replay| replay.scheduler_state()).unwrap_or_default();
                    if let Some(change) = state.change_since(&SchedulerState::default()) {
                        world.context.recorder.change_scheduler_state(&change);
                    }
                    world.end_past(handover, self.boot);
                    world.switch_on(self.replay.take().as_deref());
                    self.phase = Phase::Boot;
                }
            }
            // Interventions planned for this exact moment are left to the run, as they are at time 0.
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
            Phase::Replay => self.replay.as_ref().map_or(0.0, |replay| share(replay.now()) / 2.0),
            Phase::Boot if self.handover < self.moment => share(self.world.now()),
            Phase::Commit { .. } | Phase::Boot => f64::midpoint(1.0, share(self.world.now())),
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
    /// The world at `moment`, as a [`replay`](switchyard_scheduler::replay) of the scenario's policy leaves it: jobs
    /// are finished, running or pending, and a leader is elected. This is cheaper than simulating the whole cluster up
    /// to then.
    ///
    /// The log begins here. The leader's scheduler makes its reservations and sets its timers anew, and recomputes the
    /// accounts' usage from the earlier jobs. A moment too early for an election is simulated from 0,
    /// and so is a scenario with hardware, reliability settings or services.
    ///
    /// If the scenario has an initial state, the replay starts from it, and an earlier `moment` means the time of that
    /// state. In an [instant](crate::Environment::instant) environment the leader takes over the replay's scheduler, so
    /// later starts match the replay.
    ///
    /// # Errors
    /// When the scenario is invalid, or plans or expects anything before `moment` other than time limits or an
    /// arrival rate at 0.
    pub fn starting_at(
        scenario: &Scenario,
        fleet: Fleet,
        jobs: Vec<Job>,
        moment: SimTime,
    ) -> Result<World, ScenarioError> {
        LateStart::new(scenario, fleet, jobs, moment)?.finish()
    }

    /// The time at which full simulation began: 0, or the `moment` of [`World::starting_at`].
    pub const fn began(&self) -> SimTime {
        self.context.began
    }

    fn begin_replay(&mut self, moment: SimTime) -> Result<StepwiseReplay<'static>, ScenarioError> {
        // These commands only rewrite the jobs, so the replay sees their whole effect.
        while let Some(Intervention {
            at: SimTime::ZERO,
            command: Command::SetLimits(_) | Command::SetArrivalRate(_),
        }) = self.planned.front()
        {
            self.execute_planned();
        }
        let first = [self.planned.front().map(|one| one.at), self.expected.front().and_then(|one| one.by)];
        if first.into_iter().flatten().any(|at| at < moment) {
            return Err(EARLY_INTERVENTION);
        }
        let (fleet, policy) = (Arc::clone(&self.context.fleet), self.policy().without_foresight());
        let (environment, options) = (self.environment(), self.environment().replay_options());
        // A replay stops its timers when no more jobs will arrive, so give it the next job if it will be
        // continued.
        let known = self.jobs.partition_point(|job| job.spec.submit <= moment)
            + usize::from(environment.is_instant());
        let jobs = self.jobs.get(..known).unwrap_or(&self.jobs);
        let mut replay = match &environment.initial {
            Some(initial) => {
                check_initial(initial, &fleet)?;
                StepwiseReplay::resume(fleet, jobs, &policy, options, initial).map_err(|error| match error {
                    ReplayError::ImpossiblePlan { source, .. } => {
                        let problem = format!(
                            "the initial state is inconsistent with the jobs and the cluster: {source}"
                        );
                        ScenarioError::field("initial", &problem)
                    }
                    error => ScenarioError::field("workload", &error),
                })
            }
            None => StepwiseReplay::new(fleet, jobs, &policy, options).map_err(|_| NO_REPLAY),
        }?;
        let queues = self.context.with_dump(self.queues());
        replay.set_queues(queues, self.seed()).map_err(|error| ScenarioError::field("queues", &error))?;
        Ok(replay)
    }

    /// Takes what was committed as the initial state, and sets the clock to `boot` before `moment`.
    fn end_past(&mut self, moment: SimTime, boot: SimDuration) {
        self.sample_past(moment);
        let context = &mut self.context;
        if let Some(initial) = context.environment.initial.clone() {
            for out in &initial.unavailable {
                let reason = NodeReason { text: Arc::clone(&out.reason), since: initial.at, down: out.down };
                context.recorder.note_reason(out.node, reason);
                let is_down = context
                    .recorder
                    .cluster_state()
                    .node(out.node)
                    .is_some_and(|node| node.state == NodeState::Down);
                if let Some(agent) = self.agents.get_mut(out.node.index()).filter(|_| is_down) {
                    agent.crash(context);
                }
            }
        }
        context.initial_state = Arc::new(context.recorder.cluster_state().clone());
        (context.began, context.now) = (moment, moment - boot);
        context.checker.at(context.now);
        context.checker.disturbed();
        self.resume_running_jobs();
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
        self.context.recorder.sample(at, usage, 0);
    }

    fn resume_running_jobs(&mut self) {
        let state = Arc::clone(&self.context.initial_state);
        for record in state.jobs().values().filter(|record| record.state == JobState::Running) {
            let part = AttemptId::of(record);
            for order in record.placement.nodes().filter_map(|node| launch_order(part, node, &state)) {
                self.with_agent(order.share.node, |agent, context| {
                    agent.run(order, record.started_at, context);
                });
            }
        }
    }
}

/// Finds the mistakes that a replay would accept.
fn check_initial(initial: &InitialState, fleet: &Fleet) -> Result<(), ScenarioError> {
    let (field, problem) = if let Some(index) = initial.running.iter().position(|job| job.start > initial.at)
    {
        (format!("running[{index}].start"), "the job starts after the time of the initial state")
    } else if let Some(index) = initial.running.iter().position(|job| job.placement.0.is_empty()) {
        (
            format!("running[{index}].placement"),
            "a job that is running in the initial state needs at least one node",
        )
    } else if let Some(index) = initial.unavailable.iter().position(|out| fleet.node(out.node).is_none()) {
        (format!("unavailable[{index}].node"), "the initial state names a node that is not in the cluster")
    } else {
        return Ok(());
    };
    Err(ScenarioError::field(&format!("initial.{field}"), &problem))
}
