//! The enqueue action, which lets a job past the phase Pending if its `minResources` could be met.

use switchyard_model::JobId;

use super::Phase;
use super::config::Plugin;
use super::explain::quantity;
use super::resources::Resources;
use super::session::{Refusal, Session, Tally, vote};
use crate::decision::about;
use crate::tree::QueueId;
use crate::{Action, StepKind, Usage};

/// What has been promised to jobs that are enqueued but not yet running.
struct Promises {
    /// The most that the overcommit plugin promises in total.
    room: Resources,
    total: Resources,
    /// For each queue, the unallocated minimums of its Inqueue jobs, less what its jobs hold above their minimums.
    queues: Vec<Resources>,
}

enum Rejection {
    /// The resource that the cluster has too little of.
    Overcommit(usize),
    Queue(Refusal),
}

impl Session<'_> {
    fn jobs_to_enqueue(&self) -> Vec<JobId> {
        self.engine.unsettled.iter().copied().filter(|&job| !self.is_enqueued(self.job(job))).collect()
    }

    /// Without the enqueue action, no job has to wait for it.
    pub(super) fn enqueue_all(&mut self) {
        self.enqueued.extend(self.jobs_to_enqueue());
    }

    pub(super) fn enqueue(&mut self) {
        let mut limited = vec![Vec::new(); self.shares.len()];
        for job in self.jobs_to_enqueue() {
            let entry = self.entry(job);
            if entry.job.volcano.min_resources.is_some() {
                limited[entry.queue].push(job);
            } else {
                self.accept(job, "It has no minResources, so there is nothing to check.");
            }
        }
        if limited.iter().all(Vec::is_empty) {
            return;
        }
        let mut promises = self.promises();
        let mut queues = self.queue_heap(&|queue| !limited[queue].is_empty());
        while let Some(queue) = self.next_queue(&mut queues) {
            for (_, (_, job)) in self.ranked(&limited[queue]).into_iter().rev() {
                self.try_enqueue(job, queue, &mut promises);
            }
        }
    }

    fn minimum(&self, job: JobId) -> Resources {
        Usage::from(self.job(job).volcano.min_resources.unwrap_or_default()).into()
    }

    fn promises(&self) -> Promises {
        let used: Usage = self.cluster.nodes.iter().map(|node| node.occupied.requests).sum();
        let mut promises = Promises {
            room: self.total * self.config.overcommit_factor - used.into(),
            total: Resources::ZERO,
            queues: vec![Resources::ZERO; self.shares.len()],
        };
        for entry in self.cluster.jobs.values() {
            let job = entry.job.id;
            let (minimum, held) = (self.minimum(job), Resources::from(entry.held));
            let mut promised = Resources::ZERO - held.above(minimum);
            if entry.job.volcano.phase == Phase::Inqueue {
                promises.total += minimum;
                promised += minimum.above(held);
            }
            for queue in self.cluster.tree.path(entry.queue) {
                promises.queues[queue] += promised;
            }
        }
        promises
    }

    fn try_enqueue(&mut self, job: JobId, queue: QueueId, promises: &mut Promises) {
        let minimum = self.minimum(job);
        let is_overdue = self.is_overdue(self.job(job));
        let mut was_waived = false;
        let verdict = vote(&self.config.enqueue_voters, |plugin| match plugin {
            Plugin::Sla => {
                was_waived = is_overdue;
                Ok(is_overdue)
            }
            Plugin::Overcommit => {
                let excess = (promises.total + minimum).excess(promises.room, minimum);
                excess.map_or(Ok(true), |resource| Err(Rejection::Overcommit(resource)))
            }
            _ => self.promise(queue, minimum, promises).map(|()| true).map_err(Rejection::Queue),
        });
        match verdict {
            Ok(()) => {
                promises.total += minimum;
                let reason = if was_waived {
                    "It has waited longer than its SLA allows."
                } else {
                    "Its minResources fit alongside those of the other enqueued jobs."
                };
                self.accept(job, reason);
            }
            Err(Rejection::Overcommit(resource)) => self.block(job, StepKind::NoRoom, &|session, _| {
                let left = promises.room.above(promises.total)[resource];
                let detail = format!(
                    "It needs {}. With running and enqueued jobs counted, the overcommit plugin allows only another {}.",
                    quantity(resource, minimum[resource]),
                    quantity(resource, left),
                );
                (about(session.title(job), "isn't enqueued: running and enqueued jobs already claim the cluster."), detail)
            }),
            Err(Rejection::Queue(refusal)) => self.block(job, refusal.kind(), &|session, _| {
                let (text, detail) = session.describe(refusal, minimum, &|queue| session.held(queue) + promises.queues[queue]);
                (text, format!("{} isn't enqueued. {detail}", session.title(job)))
            }),
        }
    }

    /// Counts a minimum against a queue and its ancestors if it is within their limits. As in Volcano, it stays counted
    /// even if a later plugin rejects the job.
    fn promise(&self, queue: QueueId, minimum: Resources, promises: &mut Promises) -> Result<(), Refusal> {
        let path = self.cluster.tree.path(queue);
        let exceeded = |queue: QueueId| {
            let limit = self.entitlements[queue].limit;
            let resource = (minimum + self.held(queue) + promises.queues[queue]).excess(limit, minimum)?;
            Some(Refusal::Limit(queue, resource, limit[resource]))
        };
        if let Some(refusal) = self.blockage(queue).or_else(|| path.clone().find_map(exceeded)) {
            return Err(refusal);
        }
        path.for_each(|queue| promises.queues[queue] += minimum);
        Ok(())
    }

    fn accept(&mut self, job: JobId, reason: &str) {
        self.enqueued.insert(job);
        // A job that was added with running pods and no phase only needs its phase set.
        let tally = Tally::of(self.entry(job));
        if tally.ready < tally.minimum {
            self.note(job, StepKind::Check, job, &|session, _| {
                (about(session.title(job), "is enqueued."), reason.to_owned())
            });
            self.log.decide(job, Action::Enqueue);
        }
    }
}
