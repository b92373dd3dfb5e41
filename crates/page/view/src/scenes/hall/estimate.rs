//! Replays the training run alone with the same failures, which takes milliseconds where the full simulation takes seconds.
//!
//! The replay leaves out the other jobs, so it doesn't know how long the run waits for a node. That wait shifts the
//! later checkpoints, and decides whether one is written just before a failure. Losses are therefore given as a range.

use std::sync::Arc;

use switchyard_model::{FailureSource, NodeEvent, Outcome, RecordedFault, Reliability, SimDuration, SimTime};
use switchyard_runs::resolve::conditions_of;
use switchyard_scheduler::metrics::Window;
use switchyard_scheduler::{Span, StepwiseReplay};
use switchyard_sim::{Intervention, StretchKind, World};

use super::record::DayRecord;
use crate::day;
use crate::scenes::Run;

/// How long the run typically waits for a node after a failure, and the longest wait that a range allows for.
pub(super) const USUAL_WAIT: SimDuration = SimDuration::from_secs(60);
const LONG_WAIT: SimDuration = SimDuration::from_secs(180);

/// The visitor's kills, and the random failures up to `until`.
pub(super) fn faults(
    world: &World,
    settings: &Reliability,
    actions: &[Intervention],
    until: SimTime,
) -> Vec<RecordedFault> {
    let mut faults = day::kills(actions);
    let mut source = FailureSource::new(settings, world.seed(), world.agents().len() as u32);
    while let Some((at, event)) = source.next_at().zip(source.pop(until)) {
        if let NodeEvent::Failed { node, cause, until } = event {
            faults.push(RecordedFault::new(node, at, until, cause));
        }
    }
    faults
}

#[derive(Clone, Debug)]
pub(super) struct Estimate {
    pub settings: Reliability,
    lease: SimDuration,
    attempts: Vec<Span>,
    failures: Vec<SimTime>,
}

impl Estimate {
    pub(super) fn new(
        run: Run<'_>,
        checkpoint: Option<SimDuration>,
        faults: &[RecordedFault],
        until: SimTime,
    ) -> Option<Self> {
        let (world, mut conditions) = (run.world(), conditions_of(&run.source.scenario));
        let (settings, lease) = (&mut conditions.reliability, world.timing().lease());
        (settings.checkpoint, settings.failure_rate, settings.fault_trace) =
            (checkpoint, 0.0, faults.to_vec());
        // A replay notices a failure at once, whereas the control plane waits for the node's lease.
        settings.restart += lease;
        let (fleet, options) = (Arc::new(world.fleet().clone()), world.environment().replay_options());
        let policy = world.policy().without_foresight();
        let mut replay =
            StepwiseReplay::under(fleet, world.jobs().get(..1)?, &policy, options, &conditions).ok()?;
        while replay.advance(until).ok()? {}
        let attempts = replay.finish().spans;
        let mut failures = Vec::new();
        for attempt in attempts.iter().filter(|attempt| attempt.outcome == Outcome::NodeFail) {
            let placement = attempt.placement.unpack();
            let own = faults
                .iter()
                .filter(|fault| fault.start == attempt.end && placement.share_of(fault.node).is_some());
            failures.extend(own.map(|fault| fault.start));
        }
        Some(Estimate { settings: conditions.reliability, lease, attempts, failures })
    }

    /// The fewest and the most minutes that the run would lose.
    pub(super) fn loss(&self, period: Window) -> [u64; 2] {
        let [a, b, c] =
            [SimDuration::ZERO, USUAL_WAIT, LONG_WAIT].map(|wait| self.record(period, wait).minutes_lost());
        [a.min(b).min(c), a.max(b).max(c)]
    }

    /// The record as it would stand at the end of `period`, if each restart had this `wait`.
    pub(super) fn record(&self, period: Window, wait: SimDuration) -> DayRecord {
        let (mut record, mut stop) = (DayRecord::new(period), None);
        record.failures.extend(self.failures.iter().filter(|at| (period.from..=period.to).contains(at)));
        let mut resumes = SimTime::ZERO;
        for attempt in &self.attempts {
            let has_failed = attempt.outcome == Outcome::NodeFail && attempt.end <= period.to;
            if let Some(stop) = stop {
                // Nodes that fail while the run is stuck are all replaced at once.
                if has_failed && attempt.end < stop + self.lease {
                    continue;
                }
                resumes = attempt.start.max(stop + self.lease + wait) + (self.settings.restart - self.lease);
                record.add(StretchKind::Restart, stop, resumes.min(attempt.end));
            }
            let rest = if has_failed { StretchKind::Lost } else { StretchKind::Unsaved };
            record.add_work(&self.settings, resumes, attempt.end.min(period.to), rest);
            if !has_failed {
                return record;
            }
            stop = Some(attempt.end);
        }
        record.add(StretchKind::Restart, stop.unwrap_or(period.to), period.to);
        record
    }
}
