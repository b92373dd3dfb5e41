//! A job's life so far, and the next thing that is expected to happen to it.

use switchyard_actions::policy::{Expected, is_snapshot};
use switchyard_actions::queue::Waiters;
use switchyard_actions::words::{capitalised, deadline, minute, node_name, node_names, span};
use switchyard_model::{NodeId, Outcome, Placement, SharedSort, SimDuration, SimTime};
use switchyard_sim::{
    Attempt, Cause, Command, Event, Evidence, JobRecord, JobState, Order, Record, Sabotage, StretchKind,
    World,
};

use super::Stuck;
use crate::captions::{hours_unit, whole_minutes};
use crate::inspector::speed::progress;

/// A job that is preempted or fails all the time shows only its latest attempts.
const ATTEMPTS: usize = 3;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepKind {
    Queued,
    Started,
    Fault,
    /// Something that makes the recovery from a fault take longer.
    Delay,
    Ended,
    /// It hasn't happened yet.
    Expected,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    pub at: SimTime,
    pub time: String,
    pub kind: StepKind,
    pub text: String,
}

pub(super) fn steps(world: &World, record: &JobRecord) -> Vec<Step> {
    let mut life = Life { world, record, steps: Vec::new(), stuck_since: None };
    let attempts = life.attempts();
    life.submission();
    life.decisions(
        attempts.first().filter(|first| first.number > 1).map_or(record.spec.submit, |first| first.from),
    );
    for attempt in attempts {
        life.attempt(attempt);
    }
    life.steps.shared_sort_by_key(|step| step.at);
    match record.state {
        JobState::Pending => life.pending(),
        JobState::Running => match Stuck::of_job(world, record.spec.id) {
            Some(stuck) => life.stuck(stuck),
            None => life.running(),
        },
        JobState::Finished(outcome) => life.add(record.ended_at, StepKind::Ended, outcome_name(outcome)),
    }
    life.steps
}

pub(super) const fn outcome_name(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Completed => "Completed",
        Outcome::TimeLimit => "Timed out",
        Outcome::Failed | Outcome::NodeFail => "Failed",
        Outcome::Preempted => "Preempted",
        Outcome::Cancelled => "Canceled",
    }
}

struct Life<'a> {
    world: &'a World,
    record: &'a JobRecord,
    steps: Vec<Step>,
    /// When the latest attempt lost a node.
    stuck_since: Option<SimTime>,
}

impl<'a> Life<'a> {
    fn add(&mut self, at: SimTime, kind: StepKind, text: impl Into<String>) {
        let format = if kind == StepKind::Expected { deadline } else { minute };
        self.steps.push(Step { at, time: format(at, self.world.now()), kind, text: text.into() });
    }

    fn add_current(&mut self, kind: StepKind, text: &str) {
        let text = text.trim_end_matches('.').to_owned();
        self.steps.push(Step { at: self.world.now(), time: "Now".to_owned(), kind, text });
    }

    /// Oldest first.
    fn events_since(&self, since: SimTime) -> Vec<&'a Record> {
        let mut events =
            Vec::from_iter(self.world.events().iter().rev().take_while(|event| event.at >= since));
        events.reverse();
        events
    }

    /// Oldest first. The search starts near the job's last start, so it is short even in a long run.
    fn attempts(&self) -> Vec<&'a Attempt> {
        let (all, record) = (self.world.attempts(), self.record);
        let last = if record.state == JobState::Pending { record.queued_at() } else { record.started_at };
        let range = all.begun_before(record.spec.submit)..all.begun_before(last + SimDuration::from_secs(1));
        let own = range.rev().filter_map(|index| all.get(index)).filter(|one| one.job == record.spec.id);
        let mut attempts = Vec::from_iter(own.take(ATTEMPTS.min(record.attempt as usize)));
        attempts.reverse();
        attempts
    }

    fn submission(&mut self) {
        let spec = &self.record.spec;
        let has_same_limit = self.world.job(spec.id).is_some_and(|job| job.spec.limit == spec.limit);
        let text = match self.world.is_model_replica(spec.id) {
            true => "Requested by the autoscaler".to_owned(),
            false if has_same_limit => format!("Submitted with a limit of {}", span(spec.limit)),
            false => "Submitted".to_owned(),
        };
        self.add(spec.submit, StepKind::Queued, text);
    }

    /// What the scheduler and the operator did to the job, other than starting it.
    fn decisions(&mut self, since: SimTime) {
        let id = self.record.spec.id;
        for event in self.events_since(since) {
            let text = match event.event {
                Event::Ordered(Order::Hold(job)) if job == id => "Put on hold".to_owned(),
                Event::Ordered(Order::Release(job)) if job == id => "Released".to_owned(),
                Event::Ordered(Order::SetLimit { job, limit }) if job == id => {
                    format!("Time limit changed to {}", span(limit))
                }
                Event::JobAdmitted(job) if job == id => "Admitted by its queue".to_owned(),
                Event::JobRequeued { job, attempt, cause } if job == id => self.requeue(attempt, cause),
                _ => continue,
            };
            self.add(event.at, StepKind::Queued, text);
        }
    }

    fn requeue(&self, attempt: u32, cause: Cause) -> String {
        let what = match cause {
            Cause::Lost { node, evidence: Evidence::DeadGpu { .. } } => {
                format!("Requeued after a hardware failure on {}", node_name(self.world.fleet(), node))
            }
            Cause::Lost { .. } => "Requeued".to_owned(),
            Cause::Ordered => "Requeued on request".to_owned(),
            Cause::Preempted => "Preempted and requeued".to_owned(),
        };
        match self.world.lost_in_attempt(self.record.spec.id, attempt).as_hours_f64() {
            ..0.05 => what,
            lost => format!("{what}, losing {lost:.1} {}", hours_unit(self.world, lost)),
        }
    }

    fn attempt(&mut self, attempt: &Attempt) {
        let placement = attempt.lost.as_deref().unwrap_or(&self.record.placement);
        let nodes = node_names(self.world.fleet(), &Vec::from_iter(placement.nodes()));
        let text = match attempt.number {
            1 if attempt.backfilled => format!("Backfilled onto {nodes}"),
            1 => format!("Started on {nodes}"),
            number => format!("Started attempt {number} on {nodes}"),
        };
        self.add(attempt.from, StepKind::Started, text);
        self.stuck_since = None;
        if self.world.interruptions().any(|one| (one.job, one.attempt) == (attempt.job, attempt.number)) {
            self.interruption(attempt, placement);
        }
    }

    /// The first node that an attempt lost, and the elections that prolonged the wait for its lease.
    fn interruption(&mut self, attempt: &Attempt, placement: &Placement) {
        let (world, until) = (self.world, attempt.until.unwrap_or(SimTime::MAX));
        let mut lost: Option<NodeId> = None;
        for event in self.events_since(attempt.from).into_iter().take_while(|event| event.at <= until) {
            let (node, what) = match (&event.event, lost) {
                (Event::Intervened(Command::CrashNode(node)), None) => (*node, "was killed"),
                (Event::NodeFailed { node, .. }, None) => (*node, "failed"),
                (Event::NodeFencedItself { node, .. }, None) => (*node, "lost its lease"),
                (Event::Intervened(Command::RestartNode(node)) | Event::NodeRepaired(node), _)
                    if lost == Some(*node) =>
                {
                    return;
                }
                (Event::Intervened(Command::Heal), Some(node)) if world.agents()[node.index()].is_up() => {
                    return;
                }
                (Event::LeaderElected { replica, .. }, Some(node)) if waits_for_leases(world) => {
                    let (name, lease) = (node_name(world.fleet(), node), span(world.timing().lease()));
                    let text = format!("New leader {} restarted {name}'s {lease} lease", replica.letter());
                    self.add(event.at, StepKind::Delay, text);
                    continue;
                }
                _ => continue,
            };
            if placement.nodes().any(|own| own == node) {
                (lost, self.stuck_since) = (Some(node), Some(event.at));
                let text = format!("Got stuck when {} {what}", node_name(world.fleet(), node));
                self.add(event.at, StepKind::Fault, text);
            }
        }
    }

    fn pending(&mut self) {
        let waiters = Waiters::of(self.world);
        let Some(waiter) = waiters.place_of(self.record.spec.id).and_then(|place| waiters.get(place)) else {
            return;
        };
        self.add_current(StepKind::Queued, &waiter.reason());
        // A snapshot's forecast has the likely start, so this doesn't offer another time.
        if let Expected::At(at) = waiter.expected()
            && !is_snapshot(self.world)
        {
            let text = match waiter.is_bound {
                true => "Will start by then, on reserved nodes",
                false => "Would start if every job used its full time limit",
            };
            self.add(at, StepKind::Expected, text);
        }
    }

    fn running(&mut self) {
        let spec = &self.record.spec;
        if let Some(strip) = progress(self.world, spec.id) {
            if let Some(last) = strip.stretches.last().filter(|last| last.kind == StretchKind::Expected) {
                self.add(last.until, StepKind::Expected, "Should end, at its current speed");
            }
        } else if !self.world.is_model_replica(spec.id) {
            let limit = self.record.started_at + spec.limit;
            self.add(limit, StepKind::Expected, "Will reach its time limit, unless it ends first");
        }
    }

    fn stuck(&mut self, stuck: Stuck) {
        let (world, record) = (self.world, self.record);
        if self.stuck_since.is_none() {
            self.add_current(StepKind::Fault, &capitalised(&stuck.reason(world)));
        }
        let Some(controller) = world.leader().and_then(|(leader, _)| leader.controller()) else {
            return self.add_current(StepKind::Delay, "Can't be requeued until there is a leader");
        };
        // The job can only run again once every one of its silent nodes must have stopped.
        let is_down = |node: &NodeId| world.agents().get(node.index()).is_some_and(|agent| !agent.is_up());
        let silent = record.placement.nodes().filter(is_down).chain(stuck.silent_node());
        let expiry = silent.filter_map(|node| controller.lease_bound(node)).max();
        let Some(at) = expiry.filter(|at| *at >= world.now() && waits_for_leases(world)) else { return };
        let text = match self.stuck_since {
            _ if record.stop.is_some() || record.spec.terms.no_requeue => "Will release its nodes".to_owned(),
            Some(since) if world.reliability().is_none() && !world.is_model_replica(record.spec.id) => {
                format!("Will be requeued, losing {} of work", whole_minutes(since.since(record.started_at)))
            }
            _ => "Will be requeued".to_owned(),
        };
        // This time is exact, so it isn't rounded up like a deadline.
        self.steps.push(Step { at, time: minute(at, world.now()), kind: StepKind::Expected, text });
    }
}

pub(crate) fn waits_for_leases(world: &World) -> bool {
    world.broken_rules().all(|rule| rule != Sabotage::RequeueWaitsForTheLease)
}
