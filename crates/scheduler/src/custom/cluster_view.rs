//! The cluster as `schedule` sees it.

use std::collections::BTreeMap;

use switchyard_model::{JobId, Placement, SimTime};

use super::views::gib;
use super::{CustomError, JobView, NodeView};
use crate::pass::Pass;
use crate::pass::free_capacity::FreeCapacity;
use crate::{Pending, PlacementRule};

/// The queue, the running jobs and the nodes during one call of [`schedule`](super::CustomScheduler::schedule).
///
/// It shows the effect of each start at once. It owns its data, so that bindings for other languages can
/// [take](std::mem::take) it for the duration of the call.
#[derive(Clone, Debug, Default)]
pub struct ClusterView {
    now: SimTime,
    rule: PlacementRule,
    room: FreeCapacity,
    /// The jobs that were pending when the call began, in queue order.
    queue: Vec<JobId>,
    pending: BTreeMap<JobId, Pending>,
    running: Vec<JobView>,
    pub(super) started: Vec<JobId>,
}

impl ClusterView {
    pub(super) fn new(pass: &Pass<'_>, eligible: &[&Pending]) -> ClusterView {
        let running: Vec<_> = pass.cluster.running().map(|job| JobView::running(job, pass.now)).collect();
        debug_assert!(running.is_sorted_by_key(|job| job.remaining_minutes));
        ClusterView {
            now: pass.now,
            rule: pass.policy.rule(),
            room: pass.room.clone(),
            queue: eligible.iter().map(|job| job.spec.id).collect(),
            pending: eligible.iter().map(|&job| (job.spec.id, job.clone())).collect(),
            running,
            started: Vec::new(),
        }
    }

    /// The pending jobs in queue order, except those that are held, wait for other jobs, or need nodes that are down.
    pub fn pending(&self) -> Vec<JobView> {
        self.queue.iter().filter_map(|id| Some(JobView::pending(self.pending.get(id)?, self.now))).collect()
    }

    /// The running jobs, starting with the one that reaches its time limit first.
    pub fn running(&self) -> &[JobView] {
        &self.running
    }

    /// The nodes that are in service.
    pub fn nodes(&self) -> Vec<NodeView> {
        let nodes = self.room.fleet().into_iter().flat_map(|fleet| fleet.nodes()).zip(self.room.nodes());
        nodes
            .filter(|(_, state)| state.available)
            .map(|(node, state)| NodeView::new(node, &state.free))
            .collect()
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
        // Scores only choose among the nodes that have room, so they needn't be computed.
        let rule = if self.rule == PlacementRule::Custom { PlacementRule::FirstFit } else { self.rule };
        self.pending.get(&job).is_some_and(|job| rule.place(job, &self.room, None).is_some())
    }

    /// Starts a pending job on the nodes that `node_score` or the policy's placement rule chooses.
    ///
    /// # Errors
    /// When the job isn't pending, or doesn't [fit](Self::fits).
    pub fn start(&mut self, id: JobId) -> Result<(), CustomError> {
        let job =
            self.pending.get(&id).ok_or_else(|| CustomError::new(format!("job {id} is already running")))?;
        let placement = self.rule.place(job, &self.room, None).ok_or_else(|| {
            CustomError::new(format!(
                "job {id} doesn't fit on the cluster now; check cluster.fits(job) first"
            ))
        })?;
        self.room.take(&placement);
        self.room.book(job, &placement, self.now, false);
        let job = started_on(&placement, JobView::pending(job, self.now));
        let position = self.running.partition_point(|other| other.remaining_minutes <= job.remaining_minutes);
        self.running.insert(position, job);
        self.pending.remove(&id);
        self.started.push(id);
        Ok(())
    }

    /// The number of nodes, which is roughly what one call of `fits` or `start` costs.
    pub(super) fn size(&self) -> usize {
        self.room.nodes().len()
    }
}

fn started_on(placement: &Placement, job: JobView) -> JobView {
    let total = placement.total();
    JobView {
        gpus: total.gpus,
        cpus: total.cpus,
        memory_gib: gib(&total),
        nodes: placement.0.len() as u32,
        ..job
    }
}
