//! The cluster as `schedule` sees it.

use std::collections::{BTreeMap, VecDeque};
use std::sync::OnceLock;

use switchyard_model::{InputTable, JobId, NodeId, SharedSort, SimDuration, SimTime};

use super::decisions::{Holder, Priority, Status};
use super::views::{gib, minutes};
use super::{CustomError, JobView, NodeView, Runner};
use crate::pass::Pass;
use crate::pass::free_capacity::FreeCapacity;
use crate::{Order, Pending, PlacementRule};

/// The queue, the running jobs and the nodes during one call of [`schedule`](super::CustomScheduler::schedule).
///
/// It shows the cluster as if all of the scheduler's decisions had taken effect. A preempted job is pending at once, and a job
/// that gets its GPUs is running, although it really has to wait until they are released.
///
/// It owns its data, so that bindings for other languages can [take](std::mem::take) it for the duration of the call.
#[derive(Clone, Debug, Default)]
pub struct ClusterView {
    pub(super) now: SimTime,
    pub(super) rule: PlacementRule,
    pub(super) order: Option<Order>,
    /// The custom scheduler, if its `priority` replaces the built-in queue order.
    pub(super) ranker: Option<Runner>,
    table: InputTable,
    pub(super) room: FreeCapacity,
    /// The free capacity, excluding resources that preempted jobs haven't released yet. `None` until a job is preempted.
    pub(super) unclaimed: Option<FreeCapacity>,
    /// The pending jobs in queue order. A job's priority is only computed if a preempted job has to be compared with it.
    pub(super) queue: VecDeque<(JobId, Option<Priority>)>,
    pub(super) pending: BTreeMap<JobId, Pending>,
    pub(super) holders: Vec<Holder>,
    /// The running jobs, built on demand from `holders`.
    pub(super) running: OnceLock<Vec<JobView>>,
    /// The order in which round robin runs the jobs that it has seen before.
    pub(super) turns: Vec<JobId>,
    /// The jobs that round robin has sent to the back of the queue in this call, in order.
    pub(super) sent_to_back: Vec<JobId>,
    pub(super) wake_at: Option<SimTime>,
    /// How many times a job has been stopped in this call.
    pub(super) stops: usize,
    /// The operations that a script has used in this pass.
    pub(super) operations: i64,
}

impl ClusterView {
    pub(super) fn new(
        pass: &Pass<'_>,
        eligible: &[&Pending],
        holders: Vec<Holder>,
        runner: &Runner,
    ) -> ClusterView {
        ClusterView {
            now: pass.now,
            rule: pass.policy.rule(),
            order: Some(pass.policy.order.clone()),
            ranker: runner.hooks.priority.then(|| runner.clone()),
            table: runner.table.clone(),
            room: pass.room.clone(),
            queue: eligible.iter().map(|job| (job.spec.id, None)).collect(),
            pending: eligible.iter().map(|&job| (job.spec.id, job.clone())).collect(),
            holders,
            ..ClusterView::default()
        }
    }

    /// The simulated time.
    pub fn now_minutes(&self) -> f64 {
        minutes(self.now.since(SimTime::ZERO))
    }

    /// The pending jobs in queue order, except those that are held, wait for other jobs, or need nodes that are down.
    pub fn pending(&self) -> Vec<JobView> {
        self.queue
            .iter()
            .filter_map(|(id, _)| {
                Some(JobView::pending(self.pending.get(id)?, self.now).in_table(&self.table))
            })
            .collect()
    }

    pub(super) fn first_pending(&self) -> Option<JobView> {
        Some(JobView::pending(self.pending.get(&self.queue.front()?.0)?, self.now).in_table(&self.table))
    }

    /// The running jobs, starting with the one that reaches its time limit first.
    pub fn running(&self) -> &[JobView] {
        self.running.get_or_init(|| {
            let mut holders: Vec<&Holder> =
                self.holders.iter().filter(|holder| holder.is_running()).collect();
            holders.shared_sort_by_key(|holder| holder.job.expected_end);
            holders
                .iter()
                .map(|holder| JobView::running(&holder.job, holder.since, self.now).in_table(&self.table))
                .collect()
        })
    }

    /// The nodes that are in service.
    pub fn nodes(&self) -> Vec<NodeView> {
        let all = (0..self.size() as u32).map(NodeId);
        all.filter(|id| self.room.nodes()[id.index()].available).filter_map(|id| self.node(id)).collect()
    }

    /// The nodes that a job runs on. A pending job has none.
    pub fn nodes_of(&self, job: JobId) -> Vec<NodeView> {
        let holder = self.holders.iter().find(|holder| holder.id == job && holder.is_running());
        holder.iter().flat_map(|holder| holder.job.placement.nodes()).filter_map(|id| self.node(id)).collect()
    }

    fn node(&self, id: NodeId) -> Option<NodeView> {
        Some(NodeView::new(self.room.fleet()?.node(id)?, &self.room.nodes().get(id.index())?.free))
    }

    /// The GPUs that no job uses, on all nodes in service.
    pub const fn idle_gpus(&self) -> u32 {
        self.room.free().gpus
    }

    /// The CPUs that no job uses, on all nodes in service.
    pub const fn idle_cpus(&self) -> u32 {
        self.room.free().cpus
    }

    /// The memory that no job uses, in GiB, on all nodes in service.
    pub fn idle_memory_gib(&self) -> f64 {
        gib(&self.room.free())
    }

    /// Whether the job is pending, and the nodes have room for it now.
    pub fn fits(&self, job: JobId) -> bool {
        let rule = self.rule_without_scores();
        self.pending.get(&job).is_some_and(|job| {
            self.old_nodes(job).is_some() || self.can_move(job) && rule.place(job, &self.room, None).is_some()
        })
    }

    /// Whether the job is pending, and these nodes have room for it now.
    pub fn fits_on(&self, job: JobId, nodes: &[NodeId]) -> bool {
        self.pending
            .get(&job)
            .is_some_and(|job| self.place_on(job, nodes, self.rule_without_scores()).is_some())
    }

    /// Starts a pending job on the nodes that `node_score` or the policy's placement rule chooses.
    ///
    /// A job that was preempted in this call simply keeps running, if no other job has taken its place.
    ///
    /// # Errors
    /// When the job isn't pending, or doesn't [fit](Self::fits).
    pub fn start(&mut self, id: JobId) -> Result<(), CustomError> {
        let job = self.pending_job(id)?;
        if let Some(holder) = self.old_nodes(job) {
            self.resume(holder);
            return Ok(());
        }
        let placement = self.place(job).filter(|_| self.can_move(job)).ok_or_else(|| {
            CustomError::new(format!(
                "job {id} doesn't fit on the cluster now; check cluster.fits(job) first"
            ))
        })?;
        self.begin(id, placement, false);
        Ok(())
    }

    /// Starts a pending job on some of these nodes. It fills each one before it uses the next.
    ///
    /// # Errors
    /// When the job isn't pending, or doesn't [fit on them](Self::fits_on).
    pub fn start_on(&mut self, id: JobId, nodes: &[NodeId]) -> Result<(), CustomError> {
        let job = self.pending_job(id)?;
        if let Some(node) = nodes.iter().find(|node| node.index() >= self.size()) {
            let (node, last) = (node.0, self.size() - 1);
            return Err(CustomError::new(format!("there is no node {node}; their IDs go from 0 to {last}")));
        }
        let placement = self.place_on(job, nodes, self.rule).ok_or_else(|| {
            CustomError::new(format!(
                "job {id} doesn't fit on those nodes now; check cluster.fits(job, nodes) first"
            ))
        })?;
        match self.old_nodes_at(job, &placement) {
            Some(holder) => self.resume(holder),
            None => self.begin(id, placement, true),
        }
        Ok(())
    }

    /// Stops a running job, and queues it behind the jobs with the same priority. It gets its grace period, loses the work since
    /// its last checkpoint, and needs its restart time. A job that must not be requeued is canceled instead.
    ///
    /// # Errors
    /// When the job isn't running, or `priority` fails for it.
    pub fn preempt(&mut self, job: JobId) -> Result<(), CustomError> {
        self.stop(job, Status::Preempted)
    }

    /// Like [`preempt`](Self::preempt), but at no cost, as in textbooks: the job stops at once, and later resumes where it left off.
    ///
    /// # Errors
    /// When the job isn't running, or `priority` fails for it.
    pub fn suspend(&mut self, job: JobId) -> Result<(), CustomError> {
        self.stop(job, Status::Suspended)
    }

    /// Asks for another call of `schedule` in this many minutes, even if nothing happens until then.
    ///
    /// There is one timer. The earliest time that a call asks for replaces the time that an earlier call asked for.
    ///
    /// # Errors
    /// When `minutes` isn't greater than 0.
    pub fn wake_in(&mut self, minutes: f64) -> Result<(), CustomError> {
        if minutes.is_nan() || minutes <= 0.0 {
            return Err(CustomError::new(format!("wake_in needs more than 0 minutes, but got {minutes}")));
        }
        let at = self.now + SimDuration::from_micros(((minutes * 60e6).round() as u64).max(1));
        self.wake_at = Some(self.wake_at.map_or(at, |earlier| earlier.min(at)));
        Ok(())
    }

    fn pending_job(&self, id: JobId) -> Result<&Pending, CustomError> {
        self.pending.get(&id).ok_or_else(|| {
            let is_running = self.holders.iter().any(|holder| holder.id == id && holder.is_running());
            let state = if is_running { "is already running" } else { "isn't pending" };
            CustomError::new(format!("job {id} {state}"))
        })
    }

    /// The placement rule for testing whether a job fits. First fit replaces a custom `node_score`, since scores can't
    /// change the answer.
    fn rule_without_scores(&self) -> PlacementRule {
        if self.rule == PlacementRule::Custom { PlacementRule::FirstFit } else { self.rule }
    }

    /// The jobs that this call of `schedule` has preempted or suspended, and not resumed on the same nodes.
    pub(super) fn victims(&self) -> impl Iterator<Item = &Holder> {
        self.holders.iter().filter(|holder| !holder.is_running())
    }

    /// About how many jobs are pending or running. One that was just stopped counts twice.
    pub(super) fn jobs(&self) -> usize {
        self.pending.len() + self.holders.len()
    }

    /// The number of nodes, which is roughly what one call of `fits` or `start` costs.
    pub(super) fn size(&self) -> usize {
        self.room.nodes().len()
    }
}
