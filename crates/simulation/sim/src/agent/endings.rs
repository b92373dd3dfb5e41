//! How a part ends by itself: with its work done, at its time limit, or with an error.

use std::sync::Arc;

use switchyard_model::{JobId, Oracle, Outcome, Progress, SimDuration, SimTime};

use super::{Agent, PartState};
use crate::context::{ScheduledEvent, SimContext};
use crate::endpoint::Endpoint;
use crate::wire::{AttemptId, Wire};

/// The minimum interval between checks of a part that has stalled just before finishing.
const LEAST_WAIT: SimDuration = SimDuration::from_secs(1);

impl PartState {
    /// When a running part is done or reaches its limit, if no silent fault slows it down.
    pub(super) fn expected_end(&self, part: AttemptId, context: &SimContext) -> Option<SimTime> {
        let (progress, deadline) = self.course(part, context)?;
        Some(progress.ends_at().min(deadline))
    }

    /// The progress of a running part without silent faults, and when it reaches its limit.
    fn course(&self, part: AttemptId, context: &SimContext) -> Option<(Progress, SimTime)> {
        let PartState::Running { since, limit, kept, allowance, .. } = *self else { return None };
        let progress = context.progress.on_node(part, since, context.truths.get(&part.job)?, kept);
        let deadline = match context.progress.settings(part.job) {
            Some(_) => allowance.deadline(&progress, since),
            None => since + (limit - kept),
        };
        Some((progress, deadline))
    }
}

impl Agent {
    /// Sets a new timer for a part whose limit or rate has changed, if it runs here.
    pub(crate) fn reschedule(&mut self, part: AttemptId, context: &mut SimContext) {
        let Some(end) = self.parts.get(&part).and_then(|state| state.expected_end(part, context)) else {
            return;
        };
        let (end, node, incarnation) = (end.max(context.now), self.node, self.incarnation);
        if let Some(PartState::Running { rescheduled, .. }) = self.state_mut(part) {
            *rescheduled = Some(end);
        }
        context.queue.push(end, ScheduledEvent::PartEnds { node, incarnation, part });
    }

    pub(crate) fn part_ends(&mut self, incarnation: u32, part: AttemptId, context: &mut SimContext) {
        let Some(running @ PartState::Running { since, rescheduled, .. }) = self.state_of(part) else {
            return;
        };
        if !self.up || incarnation != self.incarnation || rescheduled.is_some_and(|end| context.now < end) {
            return;
        }
        let Some(truth) = context.truths.get(&part.job) else { return };
        let Some((mut progress, deadline)) = running.course(part, context) else { return };
        let (now, runtime) = (context.now, Oracle::new().runtime(truth));
        let lost = context.progress.lost(part);
        progress.lose(lost);
        // Time spent past the limit before the run began doesn't count toward completion.
        let done =
            progress.work_done(if context.environment.is_past(since) { now.min(deadline) } else { now });
        // Check for faults here too, because the monitor runs every 15 s and can miss a shorter job.
        let (operations, state) = (&context.operations, context.recorder.cluster_state());
        let faults = operations.faults.active().iter().map(|outage| &outage.fault);
        let own = faults
            .filter(|fault| state.job(part.job).is_some_and(|job| fault.concerns(part.job, &job.placement)));
        let stands_still = own.clone().any(|fault| fault.kind.speed() == 0);
        let outcome = match done >= runtime && !stands_still {
            _ if own.clone().any(|fault| fault.kind.fails_jobs()) => Outcome::Failed,
            true if operations.makes_fail(part.job) => Outcome::Failed,
            true => Oracle::new().outcome(truth),
            false if (stands_still || !lost.is_zero()) && now < deadline => {
                let wait =
                    progress.ends_at().since(now).min(runtime).max(LEAST_WAIT).min(deadline.since(now));
                return context.after(wait, ScheduledEvent::PartEnds { node: self.node, incarnation, part });
            }
            false => Outcome::TimeLimit,
        };
        self.end(part, outcome, context);
    }

    /// Ends the job's part on this node, if there is one.
    pub(crate) fn end_job(&mut self, job: JobId, outcome: Outcome, context: &mut SimContext) {
        let attempt = self.running().find(|part| part.job == job).map(|part| part.attempt);
        if let Some(attempt) = attempt {
            self.end(AttemptId { job, attempt }, outcome, context);
        }
    }

    fn end(&mut self, part: AttemptId, outcome: Outcome, context: &mut SimContext) {
        let ended = Box::new(PartState::Ended { outcome, at: context.now });
        if let Some(PartState::Running { share, .. }) =
            Arc::make_mut(&mut self.parts).insert(part, ended).as_deref()
        {
            context.operations.part_ended(self.node, part.job, share.gpus);
            context.progress.ended(part);
        }
        context.part_ends(part, self.node);
        let ended = Wire::Ended { node: self.node, part, outcome, at: context.now };
        context.send(self.endpoint(), Endpoint::Replica(self.leader), ended);
    }
}
