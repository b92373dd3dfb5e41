//! The attempts that faults have cut short, and what each of them has cost.

use std::ops::Range;

use switchyard_model::{JobId, NodeId, Placement, SimTime};
use switchyard_scheduler::metrics::{Resource, ResourceTime};

use super::{StallCause, World};
use crate::attempts::LostAttempt;
use crate::wire::AttemptId;

/// An attempt that lost one of its processes to a dead node, a broken part or an expired lease.
#[derive(Clone, Debug, PartialEq)]
pub struct Interruption<'a> {
    /// The job's ID.
    pub job: JobId,
    /// The attempt number, starting at 1.
    pub attempt: u32,
    /// One of the nodes on which it lost a process.
    pub node: NodeId,
    /// Where the attempt ran.
    pub placement: &'a Placement,
    /// When the control plane ended the attempt, or `None` while the job is stuck.
    pub ended: Option<SimTime>,
    /// Its unsaved work and the time that it was stuck, as the ledger counts them once the attempt has ended.
    pub lost: ResourceTime,
    /// From the start of the next attempt until that resumes work, which may be in the future.
    pub restart: Option<Range<SimTime>>,
}

impl World {
    /// All interruptions so far. Those of one job are in order, and preemptions aren't among them.
    pub fn interruptions(&self) -> impl Iterator<Item = Interruption<'_>> {
        let ended = self.attempts().lost().filter_map(|lost| self.ended_interruption(lost));
        ended.chain(self.stalls().filter_map(|stall| match stall.cause {
            StallCause::Node(node) => self.ongoing_interruption(stall.job, node),
            _ => None,
        }))
    }

    fn ended_interruption(&self, lost: &LostAttempt) -> Option<Interruption<'_>> {
        let attempt = self.attempts().get(lost.index)?;
        let (job, next) = (attempt.job, lost.next.and_then(|index| self.attempts().get(index)));
        Some(Interruption {
            job,
            attempt: attempt.number,
            node: lost.node,
            placement: attempt.lost.as_deref().unwrap_or(&self.cluster_state().job(job)?.placement),
            ended: attempt.until,
            lost: self.lost_in_attempt(job, attempt.number),
            restart: next.map(|next| {
                let end = self.restart_end(AttemptId { job, attempt: next.number }, next.from);
                next.from..end.min(next.until.unwrap_or(end))
            }),
        })
    }

    fn ongoing_interruption(&self, job: JobId, node: NodeId) -> Option<Interruption<'_>> {
        // A job that the operator is stopping has no processes either.
        let record = self.cluster_state().job(job).filter(|record| record.stop.is_none())?;
        let (part, start, now) = (AttemptId::of(record), record.started_at, self.now());
        let unsaved_since = self.context.kept_until(part, start, now).max(self.restart_end(part, start));
        let units = Resource::main(&self.fleet().capacity()).amount(&record.placement.total());
        Some(Interruption {
            job,
            attempt: record.attempt,
            node,
            placement: &record.placement,
            ended: None,
            lost: ResourceTime::of(units, now.since(unsaved_since)),
            restart: None,
        })
    }

    /// When an attempt has loaded its checkpoint, or was stopped while loading it.
    fn restart_end(&self, part: AttemptId, start: SimTime) -> SimTime {
        let resumes = self.context.rhythm(part, start).resumes_at();
        resumes.min(self.context.progress.stopped_at(part).unwrap_or(resumes))
    }
}
