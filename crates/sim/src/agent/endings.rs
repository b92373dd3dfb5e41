//! How a part ends by itself: with its work done, at its time limit, or with an error.

use std::sync::Arc;

use switchyard_model::{JobId, Oracle, Outcome, SimDuration};

use super::{Agent, PartState};
use crate::context::{ScheduledEvent, SimContext};
use crate::endpoint::Endpoint;
use crate::operations::FaultKind;
use crate::wire::{Part, Wire};

/// A part that stands still just before its end is looked at no more often than this.
const LEAST_WAIT: SimDuration = SimDuration::from_secs(1);

impl Agent {
    pub(crate) fn part_ends(&mut self, incarnation: u32, part: Part, context: &mut SimContext) {
        let Some(PartState::Running { since, limit, kept, rescheduled, .. }) = self.parts.get(&part).copied()
        else {
            return;
        };
        if !self.up || incarnation != self.incarnation || rescheduled.is_some_and(|end| context.now < end) {
            return;
        }
        let Some(truth) = context.truths.get(&part.job) else { return };
        let (oracle, lost) = (Oracle::new(), context.operations.lost_by(part));
        let elapsed = context.now.since(since) + kept;
        // What a job ran beyond its limit before the run began does not complete it.
        let done = if context.environment.is_past(since) { elapsed.min(limit) } else { elapsed } - lost;
        // The monitor comes every 15 s, and misses a job that is shorter.
        let (operations, state) = (&context.operations, context.recorder.cluster_state());
        let faults = operations.active().iter().map(|outage| &outage.fault);
        let own = faults
            .filter(|fault| state.job(part.job).is_some_and(|job| fault.concerns(part.job, &job.placement)));
        let stands_still = own.clone().any(|fault| fault.kind.speed() == 0);
        let outcome = match done >= oracle.runtime(truth) && !stands_still {
            _ if own.clone().any(|fault| fault.kind == FaultKind::GpuEcc) => Outcome::Failed,
            true if oracle.fails(truth) || operations.makes_fail(part.job) => Outcome::Failed,
            true => Outcome::Completed,
            false if (stands_still || !lost.is_zero()) && elapsed < limit => {
                let wait = (oracle.runtime(truth) - done).max(LEAST_WAIT).min(limit - elapsed);
                return context.after(wait, ScheduledEvent::PartEnds { node: self.node, incarnation, part });
            }
            false => Outcome::TimeLimit,
        };
        self.end(part, outcome, context);
    }

    /// The job's part ends now, if it runs here.
    pub(crate) fn end_job(&mut self, job: JobId, outcome: Outcome, context: &mut SimContext) {
        let attempt = self.running().find(|part| part.job == job).map(|part| part.attempt);
        if let Some(attempt) = attempt {
            self.end(Part { job, attempt }, outcome, context);
        }
    }

    fn end(&mut self, part: Part, outcome: Outcome, context: &mut SimContext) {
        let ended = PartState::Ended { outcome, at: context.now };
        if let Some(PartState::Running { share, .. }) = Arc::make_mut(&mut self.parts).insert(part, ended) {
            context.operations.part_ended(self.node, part.job, share.gpus);
        }
        context.checker.part_ends(part, self.node);
        let ended = Wire::Ended { node: self.node, part, outcome, at: context.now };
        context.send(self.endpoint(), Endpoint::Replica(self.leader), ended);
    }
}
