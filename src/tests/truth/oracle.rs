//! What is really the case, worked out from the nodes' agents, the replicas, the network and the event log.

use std::collections::{BTreeMap, BTreeSet};

use switchyard_actions::timeline::Timeline;
use switchyard_model::{JobId, NodeId, ReplicaId, SimDuration, SimTime};
use switchyard_panels::PageView;
use switchyard_sim::{
    Agent, Attempt, Cause, Endpoint, Event, Intervention, JobRecord, JobState, Replica, StretchKind, World,
};
use switchyard_view::captions::Caption;

/// The run with only its first few actions.
pub(super) struct Replay(pub(super) World);

impl Replay {
    pub(super) fn new(time: &Timeline) -> Self {
        Replay(time.world().clone())
    }

    pub(super) fn advance(&mut self, time: &Timeline, actions: &[Intervention], at: SimTime) {
        if self.0.interventions() != actions || self.0.now() > at {
            let mut branch = time.clone();
            branch.branch_before(actions.len(), "replay");
            self.0 = branch.world().clone();
            self.0.stop_checking();
        }
        self.0.run_until(at, u64::MAX);
    }
}

#[derive(Clone, Copy)]
pub(super) struct Oracle<'a> {
    pub(super) world: &'a World,
    /// The run that the page says it compares with.
    pub(super) baseline: Option<&'a World>,
    pub(super) page: &'a PageView,
    pub(super) caption: &'a Caption,
}

impl Oracle<'_> {
    pub(super) fn nodes(&self, matches: impl Fn(NodeId, &Agent) -> bool) -> BTreeSet<NodeId> {
        let all = (0..).map(NodeId).zip(self.world.agents());
        all.filter(|(node, agent)| matches(*node, agent)).map(|(node, _)| node).collect()
    }

    pub(super) fn down(&self) -> BTreeSet<NodeId> {
        self.nodes(|_, agent| !agent.is_up())
    }

    pub(super) fn cut_off(&self) -> BTreeSet<NodeId> {
        let leader = self.leader();
        self.nodes(|node, agent| {
            agent.is_up() && leader.is_none_or(|leader| !self.reaches(leader, Endpoint::Node(node)))
        })
    }

    pub(super) fn reaches(&self, replica: ReplicaId, host: Endpoint) -> bool {
        let mut sides = self.world.network().partitions().iter();
        sides.all(|side| side.contains(&Endpoint::Replica(replica)) == side.contains(&host))
    }

    pub(super) fn replicas_up(&self) -> impl Iterator<Item = ReplicaId> {
        self.world.replicas().iter().filter(|replica| replica.is_up()).map(Replica::id)
    }

    /// The running replicas that one reaches, including itself.
    pub(super) fn peers(&self, replica: ReplicaId) -> usize {
        self.replicas_up().filter(|other| self.reaches(replica, Endpoint::Replica(*other))).count()
    }

    pub(super) fn has_quorum(&self) -> bool {
        self.replicas_up().any(|replica| self.peers(replica) >= 3)
    }

    /// The leader, unless it is in a minority.
    pub(super) fn leader(&self) -> Option<ReplicaId> {
        Some(self.world.leader()?.0.id()).filter(|leader| self.peers(*leader) >= 3)
    }

    pub(super) fn jobs(&self, state: JobState) -> impl Iterator<Item = &JobRecord> {
        self.world.cluster_state().jobs().values().filter(move |job| job.state == state)
    }

    /// The nodes on which a job that should be running has lost its process, or couldn't launch one.
    pub(super) fn missing(&self, job: &JobRecord) -> BTreeSet<NodeId> {
        let is_launching = self.world.now().since(job.started_at) < SimDuration::from_secs(1);
        let is_missing = |node: &NodeId| {
            let agent = &self.world.agents()[node.index()];
            let runs = agent.running().any(|part| (part.job, part.attempt) == (job.spec.id, job.attempt));
            !agent.is_up() || !runs && !is_launching
        };
        job.placement.nodes().filter(is_missing).collect()
    }

    /// Only an agent knows whether a missing process has simply finished, so this also asks the world.
    pub(super) fn stuck(&self) -> Vec<&JobRecord> {
        let state = self.world.cluster_state();
        let stalled = self.world.stalls().map(|stall| state.job(stall.job).unwrap());
        stalled
            .filter(|job| !self.world.is_model_replica(job.spec.id) && !self.missing(job).is_empty())
            .collect()
    }

    pub(super) fn is_reloading(&self, job: &JobRecord) -> bool {
        let restart = self.world.reliability().map_or(SimDuration::ZERO, |settings| settings.restart);
        job.state == JobState::Running
            && job.attempt > 1
            && self.requeued().any(|lost| lost == (job.spec.id, job.attempt - 1))
            && self.world.now() < job.started_at + restart
            && self.missing(job).is_empty()
    }

    pub(super) fn working_gpus(&self) -> u32 {
        let stalled: Vec<_> = self.world.stalls().map(|stall| (stall.job, stall.attempt)).collect();
        let parts = self.world.agents().iter().flat_map(Agent::running);
        parts
            .filter(|part| !stalled.contains(&(part.job, part.attempt)))
            .map(|part| part.share.gpus.len())
            .sum()
    }

    pub(super) fn attempt(&self, job: JobId, number: u32) -> Option<&Attempt> {
        let mut all = (0..).map_while(|index| self.world.attempts().get(index));
        all.find(|attempt| (attempt.job, attempt.number) == (job, number))
    }

    /// The attempts of training jobs that were requeued because of a fault.
    fn requeued(&self) -> impl Iterator<Item = (JobId, u32)> {
        self.world.events().iter().filter_map(|record| match record.event {
            Event::JobRequeued { job, attempt, cause: Cause::Lost { .. } }
                if !self.world.is_model_replica(job) =>
            {
                Some((job, attempt))
            }
            _ => None,
        })
    }

    /// The GPU-hours that each fault cost each job, oldest first: its unsaved work, and its restart.
    pub(super) fn losses(&self) -> BTreeMap<JobId, Vec<f64>> {
        let stuck = self.stuck().into_iter().filter(|job| self.has_lost_a_node(job));
        let stuck = stuck.map(|job| (job.spec.id, job.attempt));
        let mut losses: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for (job, attempt) in self.requeued().chain(stuck) {
            let lost = match self.attempt(job, attempt).unwrap().until {
                Some(_) => self.world.lost_in_attempt(job, attempt).as_hours_f64(),
                None => self.spent(job, attempt, &[StretchKind::Lost, StretchKind::Unsaved]),
            };
            losses.entry(job).or_default().push(lost + self.spent(job, attempt + 1, &[StretchKind::Restart]));
        }
        losses
    }

    /// Otherwise, a stuck job only waits for its launch order.
    fn has_lost_a_node(&self, job: &JobRecord) -> bool {
        let events = self.world.events().iter().filter(|record| record.at >= job.started_at);
        let fenced = Vec::from_iter(events.filter_map(|record| match record.event {
            Event::NodeFencedItself { node, .. } => Some(node),
            _ => None,
        }));
        job.placement.nodes().any(|node| {
            let agent = &self.world.agents()[node.index()];
            !agent.is_up()
                || agent.is_fenced()
                || agent.booted_at() > job.started_at
                || fenced.contains(&node)
        })
    }

    fn spent(&self, job: JobId, attempt: u32, kinds: &[StretchKind]) -> f64 {
        let Some(attempt) = self.attempt(job, attempt) else { return 0.0 };
        let (strip, until) =
            (self.world.progress_strip(job).unwrap(), attempt.until.unwrap_or(self.world.now()));
        let stretches = strip.stretches.iter().filter(|stretch| kinds.contains(&stretch.kind));
        let secs = stretches.map(|one| one.until.min(until).since(one.from.max(attempt.from)).as_secs_f64());
        secs.sum::<f64>() * f64::from(strip.units) / 3_600.0
    }
}
