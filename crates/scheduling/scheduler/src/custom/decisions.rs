//! How starts and preemptions change a [`ClusterView`].

use switchyard_model::{JobId, NodeId, Placement, Resources, SimTime};

use super::{ClusterView, CustomError, JobView};
use crate::order::score;
use crate::request::parts_on;
use crate::{Pending, PlacementRule, Running};

/// The limit on preemptions and suspensions in one `schedule` call, averaged per job. It is high enough to allow a
/// search for victims.
const STOPS_PER_JOB: usize = 1_000;

/// The tier of a job's partition, and its priority within that tier. The highest goes first.
pub(super) type Priority = (u16, Vec<f64>);

/// A job that holds resources, or is going to.
#[derive(Clone, Debug)]
pub(super) struct Holder {
    pub(super) id: JobId,
    pub(super) job: Running,
    /// When the scheduler last started the job.
    pub(super) since: SimTime,
    pub(super) status: Status,
}

/// What the scheduler has decided about a [`Holder`].
#[derive(Clone, Debug)]
pub(super) enum Status {
    Running,
    /// The job is about to start. `has_chosen` is whether the custom scheduler picked its nodes, rather than the
    /// placement rule.
    Starting {
        was: Box<Pending>,
        has_chosen: bool,
    },
    Preempted,
    Suspended,
}

impl Holder {
    pub(super) fn new(job: Running, since: SimTime, status: Status) -> Holder {
        Holder { id: job.spec.id, job, since, status }
    }

    /// Whether the scheduler sees the job as running.
    pub(super) const fn is_running(&self) -> bool {
        matches!(self.status, Status::Running | Status::Starting { .. })
    }
}

/// Per-node resource limits that confine a job to `placement`. `nodes` is the cluster's node count.
pub(super) fn cap_of(placement: &Placement, nodes: usize) -> Vec<Resources> {
    let mut cap = vec![Resources::default(); nodes];
    for share in &placement.0 {
        cap[share.node.index()] = share.resources();
    }
    cap
}

impl ClusterView {
    /// Finds a placement for a job. It prefers resources that no preempted job holds, so that the job can start at once
    /// and preempted jobs can still resume.
    pub(super) fn place(&self, job: &Pending) -> Option<Placement> {
        let unclaimed = self.unclaimed.as_ref().and_then(|room| self.rule.place(job, room, None));
        unclaimed
            .filter(|placement| self.room.has_room(job, placement))
            .or_else(|| self.rule.place(job, &self.room, None))
    }

    /// Fills the nodes in the order given. If the job's topology rules that out, any of the nodes will do.
    pub(super) fn place_on(&self, job: &Pending, nodes: &[NodeId], rule: PlacementRule) -> Option<Placement> {
        let shape = &job.request.shape;
        let (mut missing, each) = shape.parts();
        let mut in_order = vec![Resources::default(); self.size()];
        let mut anywhere = in_order.clone();
        for &node in nodes {
            let free = self.room.free_for(job, node);
            if std::mem::replace(anywhere.get_mut(node.index())?, free) != free {
                let parts = parts_on(shape, &free).min(missing);
                in_order[node.index()] = each.scaled(parts);
                missing -= parts;
            }
        }
        let within = |cap: &[Resources]| rule.place(job, &self.room, Some(cap));
        let placement = within(&in_order).or_else(|| within(&anywhere))?;
        (self.can_move(job) || self.old_nodes_at(job, &placement).is_some()).then_some(placement)
    }

    /// The index in `holders` of a job that this `schedule` call preempted, if its previous allocation is still free.
    pub(super) fn old_nodes(&self, job: &Pending) -> Option<usize> {
        if job.submitted != self.now || job.attempt == 1 {
            return None;
        }
        let index = self.holders.iter().position(|holder| holder.id == job.spec.id)?;
        self.room.has_room(job, &self.holders[index].job.placement).then_some(index)
    }

    /// Like [`old_nodes`](Self::old_nodes), if `placement` has the same nodes.
    pub(super) fn old_nodes_at(&self, job: &Pending, placement: &Placement) -> Option<usize> {
        self.old_nodes(job).filter(|&index| self.holders[index].job.placement.nodes().eq(placement.nodes()))
    }

    /// Whether a pending job can start on new nodes. A preempted `--no-requeue` job can only resume on its previous nodes.
    pub(super) fn can_move(&self, job: &Pending) -> bool {
        let is_preempted =
            |holder: &Holder| holder.id == job.spec.id && matches!(holder.status, Status::Preempted);
        !(job.spec.terms.no_requeue && self.holders.iter().any(is_preempted))
    }

    /// Undoes the preemption of a job.
    pub(super) fn resume(&mut self, index: usize) {
        let Some(job) = self.dequeue(self.holders[index].id) else { return };
        let holder = &mut self.holders[index];
        (holder.status, holder.since) = (Status::Running, self.now);
        self.room.take(&holder.job.placement);
        self.room.book(&job, &holder.job.placement, self.now, false);
    }

    /// Starts a pending job on a placement that has room for it.
    pub(super) fn begin(&mut self, id: JobId, placement: Placement, has_chosen: bool) {
        let Some(job) = self.dequeue(id) else { return };
        for room in std::iter::once(&mut self.room).chain(&mut self.unclaimed) {
            room.take(&placement);
            room.book(&job, &placement, self.now, false);
        }
        let status = Status::Starting { was: Box::new(job.clone()), has_chosen };
        self.holders.push(Holder::new(job.into_running(placement, self.now), self.now, status));
    }

    pub(super) fn stop(&mut self, id: JobId, status: Status) -> Result<(), CustomError> {
        let index = self.holders.iter().position(|holder| holder.id == id && holder.is_running());
        let index = index.ok_or_else(|| CustomError::new(format!("job {id} isn't running")))?;
        self.check_stops(STOPS_PER_JOB)?;
        self.stops += 1;
        let is_suspended = matches!(status, Status::Suspended);
        let Holder { job, .. } = self.holders[index].clone();
        self.release(&job);
        match std::mem::replace(&mut self.holders[index].status, status) {
            // The job hasn't really started yet, so there is nothing to stop.
            Status::Starting { was, .. } => {
                self.holders.remove(index);
                self.enqueue(*was)
            }
            _ => self.enqueue(job.to_pending(self.now, is_suspended)),
        }
    }

    /// Fails if this call has stopped each job more than `per_job` times on average.
    pub(super) fn check_stops(&self, per_job: usize) -> Result<(), CustomError> {
        if self.stops > per_job * self.jobs() {
            let message = "schedule keeps stopping and starting the same jobs; a stopped job is pending again, so look for an endless loop";
            return Err(CustomError::new(message));
        }
        Ok(())
    }

    /// Counts the resources of a job as free.
    pub(super) fn release(&mut self, job: &Running) {
        self.unclaimed.get_or_insert_with(|| self.room.clone());
        self.room.give_back(job.spec.id, &job.placement);
        self.running.take();
    }

    /// Inserts a job into the queue, behind all jobs of equal or higher priority.
    pub(super) fn enqueue(&mut self, job: Pending) -> Result<(), CustomError> {
        let priority = Some(self.priority(&job)?);
        let (mut low, mut high) = (0, self.queue.len());
        while low < high {
            let middle = low.midpoint(high);
            if let (other, None) = &self.queue[middle] {
                self.queue[middle].1 =
                    self.pending.get(other).map(|other| self.priority(other)).transpose()?;
            }
            if self.queue[middle].1 < priority { high = middle } else { low = middle + 1 }
        }
        self.queue.insert(low, (job.spec.id, priority));
        self.pending.insert(job.spec.id, job);
        Ok(())
    }

    fn priority(&self, job: &Pending) -> Result<Priority, CustomError> {
        let built_in = || self.order.as_ref().and_then(|order| score(order, job, self.now));
        Ok(match &self.ranker {
            Some(ranker) => (job.tier(), ranker.try_priority(&JobView::pending(job, self.now))?),
            None => (job.tier(), vec![-built_in().unwrap_or_default()]),
        })
    }

    fn dequeue(&mut self, id: JobId) -> Option<Pending> {
        self.queue.remove(self.queue.iter().position(|(other, _)| *other == id)?);
        self.running.take();
        self.pending.remove(&id)
    }
}
