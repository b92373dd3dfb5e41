//! The leader's duties: answer clients, run the scheduler, watch nodes, start and stop jobs, requeue what was lost.
//!
//! Everything here is volatile. A decision takes effect when its entry is committed and applied, and only then do orders
//! go out to nodes. A new leader begins from its own replica and from what nodes report. A job's *part* is what runs on
//! one of its nodes.
//!
//! # Why no job runs twice
//!
//! The leader can't tell a dead node from an unreachable one, so a node may only run jobs while it holds a *lease*.
//!
//! 1. A node reports to the leader regularly, and the reply renews its lease, unless the leader has already declared
//!    the node lost. If the lease expires, the node stops its jobs.
//! 2. The node counts the lease from when it *sent* the report. The leader counts from when it *received* the report, which
//!    is later, and adds a margin for clock drift. So the lease ends on the node first.
//! 3. The leader requeues a job only once every part is known to have stopped: its node has confirmed that, has restarted as
//!    a new *incarnation* without jobs, or has a lease that has ended by the leader's count.
//! 4. The leader only grants leases while a quorum has answered it within an election timeout, which is the *leader lease*.
//!    Those replicas refuse to vote during that time, so no other leader can have been elected yet.
//! 5. A new leader assumes that every node got a lease at the moment when it took over. By step 4, no earlier leader can
//!    have granted a later one.
//!
//! ```text
//! node    sends a report ---------- lease ----------> stops its jobs
//!                  \
//! leader            receives it ---------- lease ----------> margin --> may requeue them
//! ```
//!
//! The jobs of an inference service are the exception. They keep serving without a lease, so one that is cut off from the
//! leader runs twice until its node hears that it was requeued.
//!
//! `nodes.rs` grants and expires leases, `losses.rs` requeues jobs, and `agent/mod.rs` is the node's side.

mod accounts;
mod applied;
mod cluster;
mod forecast;
mod gpus;
mod heartbeats;
mod launch;
mod losses;
mod membership;
mod nodes;
mod orders;
mod pass_timer;
mod passes;
mod planner;
mod pods;
mod preemption;
mod proposer;
mod quotas;
mod sabotage;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, OnceLock};

use switchyard_model::{GpuFaults, JobId, NodeId, Outcome, ReplicaId, SimDuration, SimTime, Stream};
use switchyard_queues::Admission;
use switchyard_raft::{RawNode, Term};
use switchyard_scheduler::{BoundPod, Cluster, Plan, Policy, PriorityBreakdown, Scheduler};

pub(crate) use self::launch::launch_order;
use self::pass_timer::PassTimer;
use self::planner::{Planner, scheduler_for};
use self::proposer::Proposer;
use crate::cluster_state::{
    Cause, ClusterState, Entry, Evidence, JobRecord, JobState, NodeState, Op, Reply, Request,
};
use crate::context::SimContext;
use crate::endpoint::Endpoint;
use crate::policies::Policies;
use crate::sabotage::{Broken, Sabotage};
use crate::wire::{AttemptId, Wire};

/// A launch order is resent if the node hasn't reported the part after this long.
const LAUNCH_RETRY: SimDuration = SimDuration::from_secs(1);

/// The leader's volatile state for one node.
#[derive(Clone, Debug)]
struct NodeLiveness {
    last_heard: SimTime,
    /// The latest time that the node's lease can expire. Like `last_heard`, it uses the leader's clock.
    lease_bound: SimTime,
    /// The evidence that this incarnation is over. It then gets no new lease.
    lost: Option<Evidence>,
    /// Whether a change of the node's state is proposed but not applied yet.
    proposed: bool,
    /// The send time (by the node's clock) and number of the newest report, since reports can arrive out of order.
    newest: (SimTime, u64),
    /// GPU faults that are proposed but not applied yet.
    gpus: Option<GpuFaults>,
}

impl NodeLiveness {
    /// Assumes that the node just reported and holds a fresh lease.
    fn new(now: SimTime, context: &SimContext) -> Self {
        NodeLiveness {
            last_heard: now,
            lease_bound: match context.enforces(Sabotage::NewLeadersWait) {
                true => now + context.timing.lease_with_margin(),
                false => now,
            },
            lost: None,
            proposed: false,
            newest: (SimTime::ZERO, 0),
            gpus: None,
        }
    }
}

/// A job that can't or must not continue, and whose parts are being stopped.
#[derive(Clone, Debug)]
struct Stopping {
    cause: Cause,
    stopped: BTreeSet<NodeId>,
    proposed: bool,
}

/// The leader of a term.
#[derive(Clone, Debug)]
pub struct LeaderController {
    replica: ReplicaId,
    term: Term,
    epoch: u32,
    acts: bool,
    broken: Broken,
    pass_timer: PassTimer,
    planner: Planner,
    proposer: Proposer,
    plan: Arc<Plan>,
    /// The plan with the reasons of Kueue, Volcano or KAI, once something has read them.
    explained: OnceLock<Arc<Plan>>,
    planned_at: SimTime,
    /// Whether nothing has happened since the last pass.
    plan_is_current: bool,
    /// When the next real pass is due, while an [idle wake-up](Self::want_idle_pass) is pending.
    idle_until: Option<SimTime>,
    /// Whether the last pass freed nodes immediately. As in a replay, the next pass runs before zero-length jobs end.
    passes_again: bool,
    forecast: OnceLock<Arc<BTreeMap<JobId, SimTime>>>,
    played: forecast::ForecastCache,
    /// The bound pods as they will be once all proposals are applied.
    proposed_pods: BTreeMap<JobId, Vec<BoundPod>>,
    /// Kueue's admissions as they will be once all proposals are applied.
    proposed_admissions: BTreeMap<JobId, Admission>,
    /// Whether Kueue, Volcano or KAI acted on a decision that didn't reach the log, and must be rebuilt from the cluster state.
    is_out_of_step: bool,
    liveness_of: Vec<NodeLiveness>,
    /// No node can time out before this. It is reset when a node is lost or changes state.
    next_deadline: SimTime,
    /// The highest request proposed for each session.
    asked: BTreeMap<u64, u64>,
    /// Parts that the cluster state has running, per node, with when their start order last went out, and their time limit.
    parts: Vec<BTreeMap<AttemptId, (SimTime, SimDuration)>>,
    ended: BTreeMap<AttemptId, BTreeMap<NodeId, (Outcome, SimTime)>>,
    finishing: BTreeSet<AttemptId>,
    stopping: BTreeMap<AttemptId, Stopping>,
    /// The earliest time for the next membership step.
    next_step: SimTime,
    /// When this leader began to bring in each new replica.
    joining_since: BTreeMap<switchyard_raft::PeerId, SimTime>,
    /// The earliest time to retry the accounting database.
    next_try: SimTime,
}

type Core = RawNode<Stream>;

impl LeaderController {
    pub(crate) fn new(
        replica: ReplicaId,
        term: Term,
        epoch: u32,
        cluster_state: &ClusterState,
        policies: &Policies,
    ) -> Self {
        LeaderController {
            replica,
            term,
            epoch,
            planner: Planner {
                scheduler: scheduler_for(policies.in_force(cluster_state.setting())),
                cluster: None,
            },
            proposer: Proposer::default(),
            acts: false,
            broken: Broken::default(),
            pass_timer: PassTimer::default(),
            plan: Arc::default(),
            explained: OnceLock::new(),
            planned_at: SimTime::ZERO,
            plan_is_current: false,
            idle_until: None,
            passes_again: false,
            forecast: OnceLock::new(),
            played: forecast::ForecastCache::default(),
            proposed_pods: BTreeMap::new(),
            proposed_admissions: BTreeMap::new(),
            is_out_of_step: false,
            liveness_of: Vec::new(),
            next_deadline: SimTime::ZERO,
            asked: BTreeMap::new(),
            parts: Vec::new(),
            ended: BTreeMap::new(),
            finishing: BTreeSet::new(),
            stopping: BTreeMap::new(),
            next_step: SimTime::ZERO,
            joining_since: BTreeMap::new(),
            next_try: SimTime::ZERO,
        }
    }

    /// Its term.
    pub const fn term(&self) -> Term {
        self.term
    }

    /// Whether the leader is active, which it is once it has applied all entries from earlier terms.
    pub const fn acts(&self) -> bool {
        self.acts
    }

    /// Start times as estimated by one extra pass. [`World::forecast`](crate::World::forecast) runs the policy forward
    /// instead.
    pub fn forecast(&self) -> &Arc<BTreeMap<JobId, SimTime>> {
        let reckon = |cluster| self.planner.scheduler.forecast(cluster, self.planned_at);
        self.forecast.get_or_init(|| Arc::new(self.planner.cluster.as_ref().map(reckon).unwrap_or_default()))
    }

    /// What its last scheduling pass decided.
    pub fn plan(&self) -> &Arc<Plan> {
        let Planner { scheduler, cluster } = &self.planner;
        self.explained.get_or_init(|| {
            let mut plan = Arc::clone(&self.plan);
            if let (Some(_), Some(cluster)) = (scheduler.queue_scheduler(), cluster) {
                scheduler.add_queue_reasons(Arc::make_mut(&mut plan), cluster, self.planned_at);
            }
            plan
        })
    }

    /// The time of its last scheduling pass.
    pub const fn planned_at(&self) -> SimTime {
        self.planned_at
    }

    /// The scheduling policy in use.
    pub const fn policy(&self) -> &Policy {
        self.planner.scheduler.policy()
    }

    /// The components of a pending job's priority, if the policy orders by priority.
    pub fn priority_of(&self, job: JobId, now: SimTime) -> Option<PriorityBreakdown> {
        self.planner.scheduler.priority_of(self.planner.cluster.as_ref()?, job, now)
    }

    /// The priority that a custom scheduler gives a pending job at `now`.
    pub fn score_of(&self, job: JobId, now: SimTime) -> Option<f64> {
        self.planner.scheduler.score_of(self.planner.cluster.as_ref()?, job, now)
    }

    /// When the node's lease is certain to have ended, by the leader's clock. It lags while the node's heartbeats are
    /// [skipped](crate::World::skips_heartbeats).
    pub fn lease_bound(&self, node: NodeId) -> Option<SimTime> {
        Some(self.liveness_of.get(node.index())?.lease_bound)
    }

    /// The leader's scheduler.
    pub const fn scheduler(&self) -> &Scheduler {
        &self.planner.scheduler
    }

    /// The scheduler's view of the cluster.
    pub const fn cluster(&self) -> Option<&Cluster> {
        self.planner.cluster.as_ref()
    }

    const fn endpoint(&self) -> Endpoint {
        Endpoint::Replica(self.replica)
    }

    /// The time on its host's clock, which is used for node timeouts and leases.
    fn clock(&self, context: &SimContext) -> SimTime {
        context.clocks.reading(self.endpoint(), context.now)
    }

    /// Sets which rules are deliberately broken.
    pub(crate) const fn set_broken_rules(&mut self, broken: Broken) {
        let rule = Sabotage::BorrowingLimitsHold;
        self.is_out_of_step |= self.broken.has(rule) != broken.has(rule);
        self.broken = broken;
    }

    /// Begins to act on a cluster state that holds everything committed before this term.
    pub(crate) fn begin(&mut self, cluster_state: &ClusterState, context: &mut SimContext) {
        self.acts = true;
        self.broken = context.broken;
        self.proposer = Proposer::new(cluster_state.scheduler_state());
        // Rebuild now, since more entries may have been applied since the election.
        self.plan_anew(cluster_state, context);
        self.liveness_of = vec![NodeLiveness::new(self.clock(context), context); cluster_state.nodes().len()];
        self.parts = vec![BTreeMap::new(); cluster_state.nodes().len()];
        for record in cluster_state.jobs().values().filter(|record| record.state == JobState::Running) {
            self.note_parts(record, cluster_state, context.now);
        }
        for index in 0..self.liveness_of.len() {
            let node = NodeId(index as u32);
            if cluster_state.node(node).is_some_and(|record| record.state == NodeState::Down) {
                self.mark_node_lost(node, Evidence::LeaseEnded { at: context.now }, cluster_state, context);
            }
            context.send(self.endpoint(), Endpoint::Node(node), Wire::Greeting { term: self.term });
        }
        for index in 0..self.parts.len() {
            self.lose_parts_before_reboot(NodeId(index as u32), cluster_state, context);
        }
        for (job, _) in cluster_state.jobs().iter().filter(|(_, record)| record.stop.is_some()) {
            self.stop_as_ordered(*job, cluster_state, context);
        }
        self.want_pass(context);
    }

    fn parts_on(&self, node: NodeId) -> Vec<AttemptId> {
        self.parts.get(node.index()).into_iter().flat_map(BTreeMap::keys).copied().collect()
    }

    fn note_parts(&mut self, record: &JobRecord, cluster_state: &ClusterState, now: SimTime) {
        let limit = cluster_state.limit_on_nodes(record);
        let part = AttemptId::of(record);
        for node in record.placement.nodes() {
            if let Some(parts) = self.parts.get_mut(node.index()) {
                parts.insert(part, (now, limit));
            }
        }
    }

    fn forget_parts(&mut self, record: &JobRecord) {
        let part = AttemptId::of(record);
        for node in record.placement.nodes() {
            if let Some(parts) = self.parts.get_mut(node.index()) {
                parts.remove(&part);
            }
        }
        self.ended.remove(&part);
        self.finishing.remove(&part);
        self.stopping.remove(&part);
    }

    /// Whether it holds the leader lease, which rules out another leader within the allowed clock drift.
    fn holds_leader_lease(core: &Core, context: &mut SimContext) -> bool {
        let holds = core.holds_lease() || !context.enforces(Sabotage::LeadersNeedALease);
        if holds {
            context.checker.claims_lease(core.term());
        }
        holds
    }

    pub(crate) fn receive(
        &mut self,
        from: Endpoint,
        wire: Wire,
        core: &mut Core,
        cluster_state: &ClusterState,
        context: &mut SimContext,
    ) {
        if !self.acts {
            return;
        }
        match wire {
            Wire::Request(request) => self.request(from, request, core, cluster_state, context),
            Wire::Report(report) if Self::holds_leader_lease(core, context) => {
                self.report(&report, core, cluster_state, context);
            }
            Wire::Ended { node, part, outcome, at }
                if !self.part_ended(node, part, outcome, at, core, cluster_state) =>
            {
                context.send(self.endpoint(), from, Wire::EndHeard { part });
            }
            Wire::Stopped { node, part, with } => {
                self.part_stopped(node, part, with, core, cluster_state, context);
            }
            _ => {}
        }
    }

    fn request(
        &mut self,
        from: Endpoint,
        mut request: Request,
        core: &mut Core,
        cluster_state: &ClusterState,
        context: &mut SimContext,
    ) {
        let Request { session, seq, .. } = request;
        let deduplicates = context.enforces(Sabotage::RequestsCountOnce);
        if let Some(reply) = cluster_state.answer(session, seq).filter(|_| deduplicates) {
            context.send(self.endpoint(), from, Wire::Reply { seq, reply });
            return;
        }
        // A job is only accepted if its script can be saved. The failure also goes through the log, so that
        // every retry gets the same reply from any leader.
        if let Op::Submit(spec) = &request.op
            && context.storage_is_read_only
        {
            request.op = Op::Unsaved(spec.id);
        }
        let is_proposed = self.asked.get(&session).is_some_and(|asked| seq <= *asked);
        let is_duplicate = is_proposed || cluster_state.is_past(session, seq);
        if !(deduplicates && is_duplicate) && self.proposer.propose(core, &Entry::Request(request)) {
            self.asked.insert(session, seq);
            if !context.enforces(Sabotage::AnswersWaitForCommit) {
                context.send(self.endpoint(), from, Wire::Reply { seq, reply: Reply::Accepted });
            }
        }
    }
}

/// The job's record, if this is the attempt that is currently running.
fn running(cluster_state: &ClusterState, part: AttemptId) -> Option<&JobRecord> {
    cluster_state
        .job(part.job)
        .filter(|record| record.state == JobState::Running && record.attempt == part.attempt)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;
    use crate::{Scenario, World};

    #[test]
    fn only_the_current_attempt_of_a_running_job_counts_as_running() {
        let scenario = Scenario::from_json(
            r#"{
                "version": 1, "name": "requeue", "policy": "fcfs", "instant": true,
                "workload": {"jobs": [{"at": "10s", "runs": "10 min", "limit": "20 min", "nodes": 1}]},
                "interventions": [{"at": "60s", "do": {"order": {"requeue": 1}}}]
            }"#,
        );
        let (mut world, _) = World::from_scenario(&scenario.unwrap(), None).unwrap();
        let mut running_attempts_at = |secs| {
            world.run_until(SimTime::from_secs(secs), u64::MAX);
            [1, 2]
                .map(|attempt| running(world.cluster_state(), AttemptId { job: JobId(1), attempt }).is_some())
        };
        assert_eq!(running_attempts_at(30), [true, false]);
        assert_eq!(running_attempts_at(300), [false, true]);
        assert_eq!(running_attempts_at(3_000), [false, false]);
    }
}
