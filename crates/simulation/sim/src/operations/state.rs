//! Active and past faults, and the state of the daemons.

use std::collections::{BTreeMap, BTreeSet};

use switchyard_model::{GpuSet, JobId, NodeId, SimDuration, SimTime};

use super::reaper::Reaper;
use super::{Daemon, FaultKind, Mode, Tally, fails_at_random};
use crate::faults::{Outage, Outages};

/// The interval between passes while the controller is blocked on accounting or out of threads.
/// slurm-rca-bench (S01) observed starts taking "tens of seconds".
const SLOW_PASSES: SimDuration = SimDuration::from_secs(30);

/// What the exporter remembers of a port.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct PortWatch {
    /// The sole user at the last sample, and the counter at the first such sample.
    pub(crate) user: Option<(JobId, u64)>,
    pub(crate) is_alerting: bool,
}

/// The state of faults and daemons.
#[derive(Clone, Debug, Default)]
pub struct Operations {
    pub(crate) faults: Outages,
    pub(crate) modes: [Mode; 3],
    pub(crate) acts_on_absent_evidence: bool,
    /// Whether a round of the monitor is scheduled.
    pub(crate) is_monitored: bool,
    pub(crate) reaper: Reaper,
    pub(crate) ports: BTreeMap<NodeId, PortWatch>,
    /// Nodes that a daemon has asked to drain.
    pub(crate) drained: BTreeSet<NodeId>,
    /// Parts that have just ended, for the validator.
    pub(crate) epilogs: Vec<(NodeId, JobId, GpuSet)>,
    pub(crate) tally: Tally,
}

impl Operations {
    /// What a daemon may do.
    pub const fn mode(&self, daemon: Daemon) -> Mode {
        self.modes[daemon as usize]
    }

    /// Whether the daemons treat a missing reading as a bad one.
    pub const fn acts_on_absent_evidence(&self) -> bool {
        self.acts_on_absent_evidence
    }

    /// The cost of faults and daemons so far.
    pub const fn tally(&self) -> &Tally {
        &self.tally
    }

    /// Whether a fault has reached slurmdbd, so that its queries hang.
    pub fn accounting_is_stalled(&self, now: SimTime) -> bool {
        self.has_reached(FaultKind::stalls_accounting_after, now)
    }

    /// Whether a fault has reached the scheduler, so that its passes are rare.
    pub fn scheduler_is_slow(&self, now: SimTime) -> bool {
        self.has_reached(FaultKind::slows_scheduler_after, now)
    }

    fn has_reached(&self, after: fn(FaultKind) -> Option<u64>, now: SimTime) -> bool {
        let arrival =
            |outage: &Outage| Some(outage.since + SimDuration::from_secs(after(outage.fault.kind)?));
        self.faults.active().iter().filter_map(arrival).any(|at| at <= now)
    }

    /// When a pass requested for `at` actually runs.
    pub(crate) fn pass_time(&self, at: SimTime) -> SimTime {
        if !self.scheduler_is_slow(at) {
            return at;
        }
        let next = at.as_micros().checked_next_multiple_of(SLOW_PASSES.as_micros());
        next.map_or(at, SimTime::from_micros)
    }

    pub(crate) fn makes_fail(&self, job: JobId) -> bool {
        self.faults.since(FaultKind::RandomFailures, None).is_some() && fails_at_random(job)
    }

    pub(crate) fn part_ended(&mut self, node: NodeId, job: JobId, gpus: GpuSet) {
        if self.mode(Daemon::Validator) != Mode::Off {
            self.epilogs.push((node, job, gpus));
        }
    }
}
