//! What each discipline promises. The checker, the forecast and the page read it from here.
//!
//! The match has no wildcard, so a new discipline doesn't compile until it states its own.

use super::Discipline;

/// Which pending jobs get a planned start.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reserves {
    /// No job.
    Nothing,
    /// The first job that doesn't fit.
    First,
    /// As many jobs as a backfill cycle reaches.
    Some,
    /// Every eligible job.
    All,
}

/// What a discipline promises about pending jobs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Guarantees {
    /// Whether a job can start before one that is ahead of it in the queue.
    pub backfills: bool,
    /// Which jobs get a reservation.
    pub reserves: Reserves,
    /// Whether every pass discards the reservations and makes them again in queue order, so that a job can lose its slot.
    pub replans: bool,
    /// Whether a reservation names nodes, which no later job may hold at its start. The checker verifies that in every plan.
    pub protects_nodes: bool,
}

impl Discipline {
    /// What it promises about pending jobs.
    pub const fn guarantees(&self) -> Guarantees {
        let (backfills, reserves, replans, protects_nodes) = match self {
            Discipline::Strict => (false, Reserves::First, false, false),
            Discipline::EasyCount | Discipline::EasyAggregate => (true, Reserves::First, false, false),
            Discipline::EasyMachine => (true, Reserves::First, false, true),
            Discipline::Conservative => (true, Reserves::All, false, false),
            Discipline::ConservativeReplan => (true, Reserves::All, true, false),
            Discipline::ConservativeMachine => (true, Reserves::All, false, true),
            Discipline::Slurm(params) => (params.has_backfill(), Reserves::Some, false, false),
            Discipline::Kubernetes(_)
            | Discipline::KubeScheduler(_)
            | Discipline::FirstFit(_)
            | Discipline::Queues(_)
            | Discipline::Custom => (true, Reserves::Nothing, false, false),
        };
        Guarantees { backfills, reserves, replans, protects_nodes }
    }
}
