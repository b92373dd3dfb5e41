//! The Queues view: who holds which quota, who is waiting for it, and how the scheduler decided.

mod explanations;
mod nodes;
mod rows;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

use switchyard_actions::accounts::Accounts;
use switchyard_forecast::{LiveCluster, QueueChart};
use switchyard_model::JobId;
use switchyard_queues::{Kind, QueueStatus, Step};
use switchyard_scheduler::EvictionLoop;
use switchyard_sim::World;

pub use explanations::Explanation;
pub use nodes::{Meter, NodeRow};
pub use rows::{Block, QueueRow, gpu_count, merged};

/// Everything that the Queues view shows.
#[derive(Clone, Debug, PartialEq)]
pub struct QueuesView {
    pub scheduler: Kind,
    /// Each queue is followed by the queues below it.
    pub rows: Vec<QueueRow>,
    /// The nodes of a small cluster with a single queue, where placement matters more than sharing. Otherwise empty.
    pub nodes: Vec<NodeRow>,
    /// Whether quotas are configured. Otherwise, the single queue's quota only follows its demand, and isn't shown.
    pub has_quota: bool,
    /// The large numbers that are shown with the nodes.
    pub meters: Vec<Meter>,
    /// Recent decisions, newest first.
    pub decisions: Vec<Explanation>,
    /// Why each pending job is pending.
    pub pending: BTreeMap<JobId, Explanation>,
    /// Names the jobs that keep evicting each other, if there are any.
    pub warning: Option<String>,
}

impl QueuesView {
    /// The queues of a cluster with `total_gpus` GPUs. `pending` has the steps for each pending job.
    pub fn new(
        scheduler: Kind,
        queues: &[QueueStatus],
        total_gpus: f64,
        accounts: &Accounts,
        pending: BTreeMap<JobId, Vec<Step>>,
    ) -> Self {
        let rows = rows::of(queues, total_gpus, accounts);
        let pending = explanations::of_pending(&rows, pending);
        QueuesView {
            scheduler,
            rows,
            nodes: Vec::new(),
            has_quota: true,
            meters: Vec::new(),
            decisions: Vec::new(),
            pending,
            warning: None,
        }
    }

    /// The queues of a dump, or what a forecast expects of them.
    pub fn of_forecast(chart: &QueueChart, live: &LiveCluster) -> Self {
        let (accounts, steps) = (Accounts::of(&live.jobs), chart.steps.clone());
        QueuesView {
            decisions: explanations::of_forecast(&chart.evictions, &live.initial.names),
            ..QueuesView::new(chart.scheduler, &chart.queues, chart.total_gpus, &accounts, steps)
        }
    }

    /// Only the rows of [`of`](Self::of), which take far less work than the explanations.
    pub(crate) fn unexplained(world: &World, accounts: &Accounts) -> Option<Self> {
        let scheduler = world.queue_scheduler()?;
        let nodes = (0..).map_while(|index| scheduler.node(index));
        let total_gpus = nodes.map(|node| node.allocatable.gpus as f64).sum();
        let mut view =
            QueuesView::new(scheduler.kind(), &scheduler.status(), total_gpus, accounts, BTreeMap::new());
        let stalled: Vec<JobId> = world.stalls().map(|stall| stall.job).collect();
        let is_running = |job| {
            world
                .cluster_state()
                .job(job)
                .is_some_and(|record| record.state == switchyard_sim::JobState::Running)
        };
        for row in &mut view.rows {
            row.count_working(|job| is_running(job) && stalled.binary_search(&job).is_err());
        }
        Some(view)
    }

    /// The leader's queues, or `None` if there is no leader or its scheduler has no queues.
    pub fn of(world: &World, accounts: &Accounts) -> Option<Self> {
        let (scheduler, now) = (world.queue_scheduler()?, world.now());
        let mut view = Self::unexplained(world, accounts)?;
        view.pending = explanations::of_pending(&view.rows, world.pending_steps());
        view.decisions = explanations::of_decisions(world.queue_decisions().iter(), world.names(), now);
        view.warning = world.eviction_loop().map(|jobs| EvictionLoop::sentence_with(jobs, world.names()));
        view.mark_preemptors();
        view.label_jobs(world);
        if let [row] = &mut view.rows[..] {
            view.has_quota = !(world.queues().teams.is_empty() && world.queues().objects.is_empty());
            view.nodes = nodes::of(scheduler, row);
            view.meters = if view.nodes.is_empty() {
                Vec::new()
            } else {
                nodes::meters(scheduler, row, &view.nodes, view.has_quota, now)
            };
        }
        Some(view)
    }

    fn label_jobs(&mut self, world: &World) {
        for block in self.rows.iter_mut().flat_map(|row| row.holding.iter_mut().chain(&mut row.pending)) {
            let Some(job) = block.job else { continue };
            if world.is_model_replica(job) {
                block.label = world.job_name(job);
            } else {
                block.label = world.names().job_title(job);
                block.number = (!world.names().has_label(job)).then(|| world.job_name(job));
            }
        }
    }

    /// Marks the pending jobs whose victims are still terminating.
    fn mark_preemptors(&mut self) {
        let terminating: Vec<JobId> = self
            .rows
            .iter()
            .flat_map(|row| &row.holding)
            .filter(|block| block.is_terminating())
            .filter_map(|block| block.job)
            .collect();
        let awaits_victims =
            |decision: &&Explanation| decision.victims.iter().any(|victim| terminating.contains(victim));
        let preemptors: Vec<JobId> =
            self.decisions.iter().filter(awaits_victims).map(|decision| decision.job).collect();
        for block in self.rows.iter_mut().flat_map(|row| &mut row.pending) {
            block.is_next = block.job.is_some_and(|job| preemptors.contains(&job));
        }
    }

    /// What there is to say about a job: why it is pending, then the decisions that involved it.
    ///
    /// Without a job, this is what most needs explaining: an eviction in progress or in a forecast, the first pending job, or
    /// the last decision.
    pub fn explanations(&self, job: Option<JobId>) -> Vec<&Explanation> {
        let Some(job) = job else {
            let mut waiting = self.rows.iter().flat_map(|row| row.holding.iter().chain(&row.pending));
            let preemptor = waiting.clone().find(|block| block.is_next).and_then(|block| block.job);
            let eviction = self
                .decisions
                .iter()
                .find(|decision| Some(decision.job) == preemptor || decision.at.is_none());
            let pending = || waiting.find_map(|block| self.pending.get(&block.job?));
            return eviction.or_else(pending).or(self.decisions.first()).into_iter().collect();
        };
        let involved =
            self.decisions.iter().filter(|decision| decision.job == job || decision.victims.contains(&job));
        self.pending.get(&job).into_iter().chain(involved).take(3).collect()
    }
}
