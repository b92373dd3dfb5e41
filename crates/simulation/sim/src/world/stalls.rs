//! Jobs that hold their GPUs without doing any work.

use switchyard_model::{JobId, NodeId, NodeShare, Rate, SimDuration, SimTime};

use super::World;
use crate::cluster_state::JobRecord;
use crate::wire::AttemptId;

/// On a healthy network, all nodes launch a job well within this time.
const LAUNCH: SimDuration = SimDuration::from_secs(1);

/// Why a job makes no progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StallCause {
    /// This node has stopped its part of the job or never launched it, and the other nodes wait for it.
    Node(NodeId),
    /// A fault has halted the job without killing it.
    Fault,
    /// The job is restarting after an interruption.
    Restart,
}

/// A job that the control plane counts as running, although it makes no progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stall {
    /// The job's ID.
    pub job: JobId,
    /// The attempt number, starting at 1.
    pub attempt: u32,
    /// What it is waiting for.
    pub cause: StallCause,
    /// What it holds.
    pub units: StuckUnits,
}

/// The GPUs (CPUs, on a cluster without GPUs) of stalled jobs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct StuckUnits {
    /// All units that stalled jobs hold, including those on dead nodes.
    pub all: u32,
    /// The units that still have a process, which [`Sample::busy`](crate::Sample::busy) includes.
    pub busy: u32,
}

impl World {
    /// The jobs that are stalled now, in the order of their IDs. The hidden faults of an incident don't count.
    pub fn stalls(&self) -> impl Iterator<Item = Stall> {
        self.attempts().running_jobs().filter_map(|job| self.stall_of(self.cluster_state().job(job)?))
    }

    /// What stalled jobs hold now, or held at the last [sample](World::samples) up to an earlier time.
    pub fn stuck_at(&self, at: SimTime) -> StuckUnits {
        if at < self.now() {
            return self.context.recorder.stuck_at(at);
        }
        self.stalls().fold(StuckUnits::default(), |sum, stall| StuckUnits {
            all: sum.all + stall.units.all,
            busy: sum.busy + stall.units.busy,
        })
    }

    fn stall_of(&self, record: &JobRecord) -> Option<Stall> {
        let (cause, part) = (self.stall_cause(record)?, AttemptId::of(record));
        let mut units = StuckUnits::default();
        let has_gpus = self.fleet().has_gpus();
        for share in record.placement.0.iter() {
            let count = if has_gpus { share.gpus.len() } else { share.cpus };
            let mut running = self.agents.get(share.node.index())?.running();
            units.all += count;
            if running.any(|own| (own.job, own.attempt) == (part.job, part.attempt)) {
                units.busy += count;
            }
        }
        Some(Stall { job: part.job, attempt: part.attempt, cause, units })
    }

    fn stall_cause(&self, record: &JobRecord) -> Option<StallCause> {
        let (part, now) = (AttemptId::of(record), self.now());
        let is_launched = now.since(record.started_at) >= LAUNCH;
        let is_missing = |share: &&NodeShare| {
            self.agents
                .get(share.node.index())
                .is_some_and(|agent| !agent.has(part) && (is_launched || !agent.is_up()))
        };
        if let Some(share) = record.placement.0.iter().find(is_missing) {
            return Some(StallCause::Node(share.node));
        }
        let has_faults = !self.visible_faults().active().is_empty();
        if has_faults
            && (self.speed_of(part.job, now) == 0
                || self.fabric().is_some_and(|fabric| fabric.rate(part.job) == Rate::ZERO))
        {
            return Some(StallCause::Fault);
        }
        (part.attempt > 1 && now < self.context.rhythm(part, record.started_at).resumes_at())
            .then_some(StallCause::Restart)
    }
}
