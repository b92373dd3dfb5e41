//! Read-only queries of the world.

use std::collections::{BTreeSet, VecDeque};
use std::sync::Arc;

use imbl::Vector;
use switchyard_model::{Fleet, Job, JobId, JobSpec, NodeId, RunDigest, SharedSort, SimDuration, SimTime};
use switchyard_raft::Term;
use switchyard_scheduler::metrics::{ResourceTime, UsageLedger};
use switchyard_scheduler::{Plan, Policy};

use super::World;
use crate::Op;
use crate::accounting::Accounting;
use crate::agent::Agent;
use crate::attempts::{Attempts, PendingQueue};
use crate::check::Violation;
use crate::client::Login;
use crate::cluster_state::{ClusterState, NodeState};
use crate::command::Intervention;
use crate::command_error::CommandError;
use crate::context::Loss;
use crate::control::{LeaderController, Replica};
use crate::endpoint::Endpoint;
use crate::event::Record;
use crate::expect::{Expectation, Unmet};
use crate::net::{Flight, InFlightMessage, Network};
use crate::policies::{Policies, Setting};
use crate::record::{Counts, OvertakenJob, Sample, Usage};
use crate::sabotage::Sabotage;
use crate::stranding::Stranded;
use crate::timing::Timing;
use crate::wire::Wire;

impl World {
    /// The simulated time.
    pub const fn now(&self) -> SimTime {
        self.context.now
    }

    /// The seed.
    pub const fn seed(&self) -> u64 {
        self.context.seed
    }

    /// How many events have happened.
    pub const fn steps(&self) -> u64 {
        self.steps
    }

    /// The cluster's node inventory.
    pub fn fleet(&self) -> &Fleet {
        &self.context.fleet
    }

    /// The same, for a caller that keeps it.
    pub fn shared_fleet(&self) -> &Arc<Fleet> {
        &self.context.fleet
    }

    /// The timing parameters in effect.
    pub fn timing(&self) -> &Timing {
        &self.context.timing
    }

    /// The fingerprint of the run so far: all that happened, and the committed cluster state.
    pub fn digest(&self) -> RunDigest {
        let mut digest = self.digest;
        digest.absorb(&self.context.now.as_micros().to_le_bytes());
        self.cluster_state().add_to(&mut digest);
        digest
    }

    /// All replicas, by number.
    pub fn replicas(&self) -> &[Replica] {
        &self.replicas
    }

    /// The voting replicas in the committed membership.
    pub fn voters(&self) -> impl Iterator<Item = &Replica> {
        self.replicas.iter().filter(|replica| self.cluster_state().roster().group().is_voter(replica.peer()))
    }

    /// The agents of all nodes, by number.
    pub fn agents(&self) -> &[Agent] {
        &self.agents
    }

    /// The login host.
    pub const fn login(&self) -> &Login {
        &self.login
    }

    /// The network.
    pub const fn network(&self) -> &Network {
        &self.context.net
    }

    /// The accounting daemon and its database.
    pub const fn accounting(&self) -> &Accounting {
        &self.context.accounting
    }

    /// Starts and ends of jobs that are committed and not in the accounting's database: they wait at the controller.
    pub fn accounting_queue(&self) -> usize {
        self.accounting().lacks(self.cluster_state())
    }

    /// Whether the shared file system, where the controller saves job scripts, is read-only.
    pub const fn storage_is_read_only(&self) -> bool {
        self.context.storage_is_read_only
    }

    /// The running replica that is leader in the highest term, with that term. It may not know yet that it has been
    /// deposed.
    pub fn leader(&self) -> Option<(&Replica, Term)> {
        let leading =
            self.replicas.iter().filter_map(|replica| Some((replica, replica.controller()?.term())));
        leading.max_by_key(|(_, term)| *term)
    }

    /// The plan from the leader's last pass, if there is an active leader.
    pub fn plan(&self) -> Option<&Arc<Plan>> {
        self.acting_leader().map(LeaderController::plan)
    }

    /// What the leader would decide if backfill were turned on now. This changes nothing in the world.
    pub fn plan_with_backfill(&self) -> Option<Plan> {
        self.acting_leader()?.plan_under(
            self.policies().in_force(&Setting { backfill: true, ..self.setting().clone() }),
            self.now(),
        )
    }

    /// The leader's controller, once it has caught up.
    pub(crate) fn acting_leader(&self) -> Option<&LeaderController> {
        self.leader()?.0.controller().filter(|controller| controller.acts())
    }

    /// The last committed cluster state. It is available even when no replica is running.
    pub const fn cluster_state(&self) -> &ClusterState {
        self.context.recorder.cluster_state()
    }

    /// The policies that can be chosen here.
    pub fn policies(&self) -> &Policies {
        &self.context.policies
    }

    /// The committed choice of policy and backfill.
    pub const fn setting(&self) -> &Setting {
        self.cluster_state().setting()
    }

    /// The effective policy, given the committed choice of policy and backfill.
    pub fn policy(&self) -> Policy {
        self.context.policies.in_force(self.setting())
    }

    /// How the scheduler will be set once all that the operator has asked for is committed.
    pub fn asked_setting(&self) -> Setting {
        self.login.asked().fold(self.setting().clone(), |setting, op| {
            // This can't fail, because the request was validated when it was made.
            self.context.policies.after(&setting, op).unwrap_or(setting)
        })
    }

    /// The state of a node, as the control plane sees it.
    pub fn node_state(&self, node: NodeId) -> Option<NodeState> {
        self.cluster_state().node(node).map(|record| record.state)
    }

    /// The workload by submission; those before [`World::submitted`] have been submitted.
    pub fn jobs(&self) -> &[Job] {
        &self.jobs
    }

    /// How many jobs were submitted so far.
    pub const fn submitted(&self) -> u32 {
        self.submitted
    }

    /// The number of jobs in each state, according to the committed log.
    pub const fn counts(&self) -> Counts {
        self.context.recorder.counts
    }

    /// Every attempt to run a job so far.
    pub const fn attempts(&self) -> &Attempts {
        &self.context.recorder.attempts
    }

    /// The pending jobs, in order of submit time.
    pub const fn pending_queue(&self) -> &PendingQueue {
        &self.context.recorder.pending_queue
    }

    /// Mean time from submission to start over all starts so far.
    pub fn mean_wait_per_start(&self) -> Option<SimDuration> {
        self.context.recorder.mean_wait_per_start()
    }

    /// The number of allocated GPUs (CPUs, on a cluster without GPUs).
    pub fn busy_units(&self) -> u32 {
        self.usage().busy
    }

    /// The pending job that this backfilled attempt started ahead of, if that job had a planned start.
    pub fn passed(&self, job: JobId, attempt: u32) -> Option<&OvertakenJob> {
        self.context.recorder.passed(job, attempt)
    }

    /// The cluster's current allocation.
    pub fn usage(&self) -> Usage {
        let gpus = self.context.fleet.has_gpus();
        let mut usage = Usage::default();
        for (agent, node) in self.agents.iter().zip(self.context.fleet.nodes()) {
            let all = if gpus { node.capacity.gpus } else { node.capacity.cpus };
            let parts = agent.running();
            let busy = parts.map(|part| if gpus { part.share.gpus.len() } else { part.share.cpus }).sum();
            usage.add_node(busy, all);
        }
        usage
    }

    /// The resources that partially scheduled jobs hold under Kubernetes, now and since the run began.
    pub fn stranded(&self) -> Stranded {
        self.context.recorder.stranded(self.now(), self.fleet())
    }

    /// Where the GPU time (CPU time, on a cluster without GPUs) has gone from time 0 until now, according to the committed log.
    ///
    /// It comes from running totals, so it is cheap to call on every frame. A job on a dead node counts as running until it is
    /// requeued, as it does in `sacct`.
    pub fn ledger(&self) -> UsageLedger {
        // The clock of a late start is set back while its control plane boots.
        let (now, recorder) = (self.now().max(self.began()), &self.context.recorder);
        recorder.usage_totals.ledger(now, self.units().into(), recorder.stranded(now, self.fleet()).time)
    }

    /// The share of one job in the [`interrupted`](UsageLedger::interrupted) time of the ledger. With hardware or reliability
    /// settings, it is only the work that no checkpoint had saved.
    pub fn lost_by(&self, job: JobId) -> ResourceTime {
        self.context.recorder.usage_totals.lost_in(job, 0..=u32::MAX)
    }

    /// The part of [`lost_by`](Self::lost_by) that one attempt lost.
    pub fn lost_in_attempt(&self, job: JobId, attempt: u32) -> ResourceTime {
        self.context.recorder.usage_totals.lost_in(job, attempt..=attempt)
    }

    /// The current metrics.
    pub fn figures(&self) -> Sample {
        self.context.recorder.figures(self.now(), self.usage(), self.unaccepted().count() as u32)
    }

    /// The jobs that the login host keeps trying to submit. A healthy cluster accepts one within milliseconds, so only those
    /// that have waited a second count.
    pub fn unaccepted(&self) -> impl Iterator<Item = &JobSpec> {
        self.unaccepted_at(self.now())
    }

    pub(super) fn unaccepted_at(&self, at: SimTime) -> impl Iterator<Item = &JobSpec> {
        let submitted =
            self.login().asked().filter_map(|op| if let Op::Submit(job) = op { Some(&**job) } else { None });
        submitted.filter(move |job| {
            at.since(job.submit).as_secs_f64() >= 1.0 && self.cluster_state().job(job.id).is_none()
        })
    }

    /// The total number of GPUs (CPUs, on a cluster without GPUs).
    pub fn units(&self) -> u32 {
        let capacity = self.context.fleet.capacity();
        if self.context.fleet.has_gpus() { capacity.gpus } else { capacity.cpus }
    }

    /// The event log. The oldest events may have been dropped.
    pub const fn events(&self) -> &Vector<Record> {
        &self.context.recorder.events
    }

    /// The events that mark the timeline: commands and changes of leadership. They are kept longer than other events.
    pub const fn landmarks(&self) -> &Vector<Record> {
        &self.context.recorder.landmarks
    }

    /// The latest 1,000 refused votes, rejected appends and step-downs, oldest first. One that keeps repeating is listed once
    /// after each intervention, and routine gaps among the current leader's own entries aren't listed.
    pub fn decisions(&self) -> impl DoubleEndedIterator<Item = &crate::DecisionRecord> {
        self.context.recorder.decisions.records.iter()
    }

    /// A number that stays the same while there is no new event or decision, and no replica, link or member changes.
    /// `None` while a link is clogged, because that ends without an event.
    pub fn revision(&self) -> Option<u64> {
        (self.context.net.clogs_end <= self.now()).then_some(self.context.recorder.revision)
    }

    /// The number of events that were dropped from the event log.
    pub const fn events_dropped(&self) -> u64 {
        self.context.recorder.dropped
    }

    /// The metrics over time.
    pub const fn samples(&self) -> &Vector<Sample> {
        &self.context.recorder.samples
    }

    /// The invariant violations so far.
    pub fn violations(&self) -> &[Violation] {
        self.context.checker.violations()
    }

    /// The messages that a replica rejected as impossible, before any rule was broken or any data was destroyed.
    pub(crate) fn rejected_messages(&self) -> &[Violation] {
        self.context.checker.rejections()
    }

    /// The scenario's commands that couldn't be applied, such as killing a dead replica, with their times and errors.
    pub fn left_out(&self) -> &[(SimTime, CommandError)] {
        &self.rejected_commands
    }

    /// The expectations that are unmet if the run ends now.
    pub fn unmet(&self) -> Vec<Unmet> {
        let now = |expectation: &Expectation| {
            let seen = expectation.that.look(self).err()?;
            Some(Unmet { at: self.now(), expected: expectation.that, seen })
        };
        self.unmet.iter().cloned().chain(self.expected.iter().filter_map(now)).collect()
    }

    /// Rules that are broken on purpose now.
    pub fn broken_rules(&self) -> impl Iterator<Item = Sabotage> {
        let broken = self.context.broken;
        Sabotage::ALL.into_iter().filter(move |rule| broken.has(*rule))
    }

    /// Whether the process on `host` is paused.
    pub fn is_paused(&self, host: Endpoint) -> bool {
        self.context.paused.contains_key(&host)
    }

    /// Whether invariant checking is on.
    pub const fn checks_invariants(&self) -> bool {
        !self.context.checker.is_asleep()
    }

    /// Power feeds that are out, by their numbers.
    pub const fn dark_feeds(&self) -> &BTreeSet<u32> {
        &self.context.dark_feeds
    }

    /// The messages in flight, in order of sending.
    pub fn flights(&self) -> Vec<Flight> {
        let mut flying: Vec<_> = self.context.net.flights().collect();
        flying.shared_sort_by_key(|in_flight| in_flight.number);
        flying.into_iter().map(InFlightMessage::look).collect()
    }

    /// The Raft messages in flight, in order of sending.
    pub fn raft_flights(&self) -> Vec<(Flight, &switchyard_raft::Message)> {
        let flying = self.context.net.flights().filter_map(|in_flight| match &in_flight.wire {
            Wire::Raft(message) => Some((in_flight.look(), message)),
            _ => None,
        });
        let mut flying: Vec<_> = flying.collect();
        flying.shared_sort_by_key(|(flight, _)| flight.number);
        flying
    }

    /// The messages that were lost last.
    pub const fn losses(&self) -> &VecDeque<Loss> {
        &self.context.losses
    }

    /// How many messages were lost so far.
    pub const fn losses_total(&self) -> u64 {
        self.context.losses_total
    }

    /// Messages carried so far for each node, in both directions.
    pub fn traffic(&self) -> &[u64] {
        &self.context.traffic
    }

    /// Messages carried so far between each replica and the others, in both directions.
    pub fn replica_traffic(&self) -> &[u64] {
        &self.context.replica_traffic
    }

    /// How many scheduling passes were run.
    pub const fn passes(&self) -> u64 {
        self.context.passes
    }

    /// The highest log index that any replica has applied.
    pub fn highest_applied(&self) -> u64 {
        self.context.checker.highest_applied()
    }

    /// The commands that have been applied so far.
    pub fn interventions(&self) -> &[Intervention] {
        &self.interventions
    }

    /// What the scenario still plans, earliest first.
    pub fn planned(&self) -> impl Iterator<Item = &Intervention> {
        self.planned.iter()
    }

    /// The job's description, if the workload has such a job. Once it is accepted, the cluster state has the time limit in force.
    pub fn job(&self, id: JobId) -> Option<&Job> {
        let replica = self.services().and_then(|plan| plan.replica(id));
        replica.map(|replica| &replica.job).or_else(|| self.jobs.iter().find(|job| job.spec.id == id))
    }
}
