//! The agent on a compute node: runs parts of jobs, reports to the leader, and stops everything itself when its lease
//! ends.
//!
//! An agent's incarnation number increases when the node boots or the agent fences itself. Both stop its
//! jobs, so a higher number proves that they no longer run. Launch orders carry an incarnation, and the agent
//! ignores those meant for another.

mod attempts;
mod endings;
mod gpus;
mod heartbeats;

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{
    GpuFaults, GpuSet, JobId, NodeId, NodeShare, Outcome, ReplicaId, SimDuration, SimTime,
};

pub(crate) use self::attempts::AttemptProgress;
use crate::context::{ScheduledEvent, SimContext};
use crate::endpoint::Endpoint;
use crate::event::Event;
use crate::sabotage::Sabotage;
use crate::wire::{Allowance, AttemptId, DeadGpu, LaunchOrder, LeaseDecision, Report, ReportAck, Wire};

/// What an agent knows of a part of a job.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum PartState {
    Running {
        share: NodeShare,
        since: SimTime,
        limit: SimDuration,
        /// The time that earlier attempts spent on saved work, which counts toward the limit.
        kept: SimDuration,
        allowance: Allowance,
        /// The revision of the launch order that set the limit.
        revision: u64,
        /// Its end, if the limit or the rate has changed: a timer that was set for an earlier end is void.
        rescheduled: Option<SimTime>,
    },
    /// Ended, and the leader has not yet confirmed that it knows.
    Ended { outcome: Outcome, at: SimTime },
}

/// The agent on one node.
#[derive(Clone, Debug)]
pub struct Agent {
    node: NodeId,
    up: bool,
    /// Counts boots, so that timers from an earlier boot can be ignored.
    boot: u32,
    booted_at: SimTime,
    incarnation: u32,
    lease_until: Option<SimTime>,
    fenced: bool,
    leader: ReplicaId,
    /// Whether the last report went unanswered so far.
    unanswered: bool,
    /// The number of its last report.
    reports: u64,
    /// The job parts on this node. Clones of the world share this and `barred` until a part starts or ends on this node.
    /// The states are boxed because a `BTreeMap` allocates eleven entries at a time, and most nodes have one.
    parts: Arc<BTreeMap<AttemptId, Box<PartState>>>,
    /// For each job, attempts up to this one never start here.
    barred: Arc<BTreeMap<JobId, u32>>,
    gpus: GpuFaults,
    /// The GPUs that failed parts have taken out of service.
    unavailable: GpuSet,
    /// Parts killed by a GPU fault that haven't been reported yet.
    died: Vec<(AttemptId, DeadGpu)>,
}

/// The part of a job that is running on one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RunningPart {
    /// The job's ID.
    pub job: JobId,
    /// The attempt number, starting at 1.
    pub attempt: u32,
    /// The resources that the part holds.
    pub share: NodeShare,
    /// When the part started.
    pub since: SimTime,
}

impl Agent {
    pub(crate) fn new(node: NodeId, replicas: u32) -> Self {
        Agent {
            node,
            up: true,
            boot: 1,
            booted_at: SimTime::ZERO,
            incarnation: 1,
            lease_until: None,
            fenced: false,
            leader: ReplicaId(node.0 % replicas.max(1)),
            unanswered: false,
            reports: 0,
            parts: Arc::default(),
            barred: Arc::default(),
            gpus: GpuFaults::default(),
            unavailable: GpuSet::default(),
            died: Vec::new(),
        }
    }

    /// Whether the node has power.
    pub const fn is_up(&self) -> bool {
        self.up
    }

    /// When the node last booted; 0 if it has run since the start.
    pub const fn booted_at(&self) -> SimTime {
        self.booted_at
    }

    /// Whether the agent has fenced itself: its lease expired, it stopped all jobs except model replicas, and it has no new lease yet.
    pub const fn is_fenced(&self) -> bool {
        self.fenced
    }

    /// When the agent's lease expires, by its host's clock. On a large cluster this lags behind
    /// [`World::lease_until`](crate::World::lease_until).
    pub const fn lease_until(&self) -> Option<SimTime> {
        self.lease_until
    }

    /// The job parts that are running on this node.
    pub fn running(&self) -> impl Iterator<Item = RunningPart> {
        self.parts.iter().filter_map(|(part, state)| match **state {
            PartState::Running { share, since, .. } => {
                Some(RunningPart { job: part.job, attempt: part.attempt, share, since })
            }
            PartState::Ended { .. } => None,
        })
    }

    /// Whether the part is running here, or has ended and is still to be reported.
    pub(crate) fn has(&self, part: AttemptId) -> bool {
        self.parts.contains_key(&part)
    }

    fn state_of(&self, part: AttemptId) -> Option<PartState> {
        self.parts.get(&part).map(|state| **state)
    }

    fn state_mut(&mut self, part: AttemptId) -> Option<&mut PartState> {
        Arc::make_mut(&mut self.parts).get_mut(&part).map(Box::as_mut)
    }

    const fn endpoint(&self) -> Endpoint {
        Endpoint::Node(self.node)
    }

    /// Starts periodic reports, staggering the nodes across the report interval.
    pub(crate) fn switch_on(&mut self, context: &mut SimContext) {
        let spread = context.timing.report_micros * u64::from(self.node.0 % 64) / 64;
        self.report_after(SimDuration::from_micros(spread), context);
    }

    /// Schedules the next report after `wait` on the host's own clock.
    fn report_after(&self, wait: SimDuration, context: &mut SimContext) {
        let wait = context.clocks.until(self.endpoint(), wait);
        context.after(wait, ScheduledEvent::ReportDue { node: self.node, boot: self.boot });
    }

    /// The time on its host's clock, which is used for leases.
    fn clock(&self, context: &SimContext) -> SimTime {
        context.clocks.reading(self.endpoint(), context.now)
    }

    /// Cuts the power, which kills everything on the node.
    pub(crate) fn crash(&mut self, context: &mut SimContext) {
        self.stop_running(context);
        self.parts = Arc::default();
        self.up = false;
        self.fenced = false;
        self.lease_until = None;
        self.barred = Arc::default();
        self.died.clear();
        self.gpus = GpuFaults::default();
        context.checker.gpus_are(self.node, self.gpus().all());
    }

    /// Boots into a new incarnation, with all its GPUs.
    pub(crate) fn restart(&mut self, context: &mut SimContext) {
        self.up = true;
        self.boot += 1;
        self.booted_at = context.now;
        self.incarnation += 1;
        self.report(context);
        self.report_after(context.timing.report(), context);
    }

    pub(crate) fn report_due(&mut self, boot: u32, context: &mut SimContext) {
        if !self.up || boot != self.boot {
            return;
        }
        if self.unanswered {
            self.leader = context.next_replica(self.leader);
        }
        self.report(context);
        self.report_after(context.timing.report(), context);
    }

    fn report(&mut self, context: &mut SimContext) {
        self.unanswered = true;
        self.reports += u64::from(context.hardware.is_some());
        let ended = self.parts.iter().filter_map(|(part, state)| match **state {
            PartState::Ended { outcome, at } => Some((*part, outcome, at)),
            PartState::Running { .. } => None,
        });
        let report = Report {
            node: self.node,
            incarnation: self.incarnation,
            sent_at: self.clock(context),
            number: self.reports,
            running: self.limits().collect(),
            ended: ended.collect(),
            gpus: self.gpus(),
        };
        context.send(self.endpoint(), Endpoint::Replica(self.leader), Wire::Report(report));
    }

    pub(crate) fn receive(&mut self, from: Endpoint, wire: Wire, context: &mut SimContext) {
        match (wire, from) {
            (Wire::Greeting { .. }, Endpoint::Replica(leader)) => {
                self.leader = leader;
                self.report(context);
            }
            (Wire::NotLeader { leader }, Endpoint::Replica(asked)) => {
                // Only follow a redirect from the replica contacted last, or late replies could cause a loop.
                if let Some(leader) = leader.filter(|leader| asked == self.leader && *leader != asked) {
                    self.leader = leader;
                    self.report(context);
                }
            }
            (Wire::ReportAck(heard), _) => self.report_heard(&heard, context),
            (Wire::Launch(order), _) => self.launch(order, from, context),
            (Wire::Kill { part }, _) => {
                let answer = match self.state_of(part) {
                    // The part has already ended, so report its real outcome.
                    Some(PartState::Ended { outcome, at }) => {
                        Wire::Ended { node: self.node, part, outcome, at }
                    }
                    _ => {
                        self.kill(part, context);
                        Wire::Stopped { node: self.node, part, with: None }
                    }
                };
                context.send(self.endpoint(), from, answer);
            }
            (Wire::EndHeard { part }, _) => self.forget(part),
            _ => {}
        }
    }

    fn report_heard(&mut self, heard: &ReportAck, context: &mut SimContext) {
        if heard.incarnation != self.incarnation {
            return;
        }
        self.unanswered = false;
        heard.acknowledged.iter().for_each(|part| self.forget(*part));
        match heard.verdict {
            LeaseDecision::Granted => {
                let counts_from_sending = context.enforces(Sabotage::LeasesCountFromSending);
                let since = if counts_from_sending { heard.sent_at } else { self.clock(context) };
                self.lease_granted(since + context.timing.lease(), context);
            }
            // This incarnation never had a lease that could expire, but it still has to be replaced.
            LeaseDecision::Over if self.lease_until.is_none() => {
                // The leader has requeued the model replicas that kept running without a lease.
                let parts: Vec<AttemptId> = self.limits().map(|(part, _)| part).collect();
                for part in parts {
                    if context.is_model_replica(part.job) {
                        self.kill(part, context);
                    }
                }
                self.incarnation += 1;
                self.report(context);
            }
            LeaseDecision::Over | LeaseDecision::Wait => {}
        }
    }

    fn lease_granted(&mut self, until: SimTime, context: &mut SimContext) {
        if until <= self.clock(context) {
            return;
        }
        self.fenced = false;
        // A lease always has one pending expiry check, which reschedules itself if the lease was renewed.
        let first = self.lease_until.is_none();
        self.lease_until = self.lease_until.max(Some(until));
        if first {
            self.look_at_lease(context);
        }
    }

    /// Checks whether the lease has expired, at the time that it was due to.
    pub(crate) fn look_at_lease(&self, context: &mut SimContext) {
        if let Some(until) = self.lease_until {
            let left = context.clocks.until(self.endpoint(), until.since(self.clock(context)));
            context.after(left, ScheduledEvent::LeaseEnds { node: self.node, boot: self.boot });
        }
    }

    pub(crate) fn lease_ends(&mut self, boot: u32, context: &mut SimContext) {
        let Some(until) = self.lease_until.filter(|_| self.up && boot == self.boot) else { return };
        if self.clock(context) < until {
            self.look_at_lease(context);
            return;
        }
        if !context.enforces(Sabotage::AgentsFenceThemselves) {
            self.lease_until = None;
            return;
        }
        let (model_replicas, others): (Vec<RunningPart>, Vec<_>) =
            self.running().partition(|part| context.is_model_replica(part.job));
        (self.lease_until, self.fenced) = (None, true);
        if model_replicas.is_empty() {
            self.stop_running(context);
            self.incarnation += 1;
            self.barred = Arc::default();
        } else {
            // Two copies of a model replica do no harm, so it keeps serving. The node stays in its incarnation, and tells the
            // next leader which jobs it has stopped.
            others
                .iter()
                .for_each(|part| self.kill(AttemptId { job: part.job, attempt: part.attempt }, context));
        }
        context.emit(Event::NodeFencedItself { node: self.node, stopped: others.len() as u32 });
    }

    fn launch(&mut self, order: LaunchOrder, from: Endpoint, context: &mut SimContext) {
        let LaunchOrder { part, incarnation, share, .. } = order;
        let leased = self.lease_until.is_some_and(|until| self.clock(context) < until);
        let barred = self.barred.get(&part.job).is_some_and(|upto| part.attempt <= *upto)
            && context.enforces(Sabotage::StoppedStaysStopped);
        if !leased || incarnation != self.incarnation {
            return;
        }
        if self.parts.contains_key(&part) {
            return self.change_limit(order, context);
        }
        let with = self.dead_gpu_of(share.gpus);
        if with.is_some() && !barred {
            // The leader doesn't know of the fault yet. Never start this attempt, even if the GPU is reset.
            self.bar(part);
            self.report(context);
        }
        if barred || with.is_some() {
            // A previous leader may have stopped it, so tell the current one.
            context.send(self.endpoint(), from, Wire::Stopped { node: self.node, part, with });
            return;
        }
        self.run(order, context.now, context);
    }

    /// Runs the part on this node, starting at `since`.
    pub(crate) fn run(&mut self, order: LaunchOrder, since: SimTime, context: &mut SimContext) {
        let LaunchOrder { part, incarnation, share, limit, kept, allowance, revision } = order;
        let state = PartState::Running { share, since, limit, kept, allowance, revision, rescheduled: None };
        let Some(end) = state.expected_end(part, context) else { return };
        let end = if context.environment.is_past(end) { context.environment.first_pass() } else { end };
        Arc::make_mut(&mut self.parts).insert(part, Box::new(state));
        let capacity = context.fleet.node(self.node).map(|node| node.capacity).unwrap_or_default();
        context.progress.launched(part);
        context.part_starts(part, share, capacity);
        context.queue.push(end, ScheduledEvent::PartEnds { node: self.node, incarnation, part });
    }

    fn change_limit(&mut self, order: LaunchOrder, context: &mut SimContext) {
        let state = self.state_mut(order.part);
        if let Some(PartState::Running { limit, allowance, revision, .. }) = state
            && order.revision > *revision
        {
            *revision = order.revision;
            let has_new_allowance = std::mem::replace(allowance, order.allowance) != order.allowance
                && context.progress.settings(order.part.job).is_some();
            if std::mem::replace(limit, order.limit) != order.limit || has_new_allowance {
                self.reschedule(order.part, context);
            }
        }
    }

    /// Prevents this attempt from starting here again, even if a delayed launch order arrives.
    fn bar(&mut self, part: AttemptId) {
        let upto = Arc::make_mut(&mut self.barred).entry(part.job).or_insert(part.attempt);
        *upto = (*upto).max(part.attempt);
    }

    fn kill(&mut self, part: AttemptId, context: &mut SimContext) {
        self.bar(part);
        if let Some(PartState::Running { share, .. }) =
            Arc::make_mut(&mut self.parts).remove(&part).as_deref()
        {
            context.operations.part_ended(self.node, part.job, share.gpus);
            context.progress.stop(part, context.now);
            context.part_ends(part, self.node);
        }
    }

    fn forget(&mut self, part: AttemptId) {
        if let Some(PartState::Ended { .. }) = self.state_of(part) {
            Arc::make_mut(&mut self.parts).remove(&part);
            self.bar(part);
        }
    }

    /// Stops the running parts. Ended parts are kept until the leader acknowledges them.
    fn stop_running(&mut self, context: &mut SimContext) {
        Arc::make_mut(&mut self.parts).retain(|part, state| {
            let running = matches!(**state, PartState::Running { .. });
            if running {
                context.progress.stop(*part, context.now);
                context.part_ends(*part, self.node);
            }
            !running
        });
    }
}

#[cfg(test)]
mod tests;
