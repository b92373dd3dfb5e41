//! The jobs that decide when a pending job starts.
//!
//! They come from the run that has the job's median start, so the last of them ends when the job is likely to start. The
//! scheduler's reservation can't explain that time, because it assumes that every job runs to its limit.

use serde::{Deserialize, Serialize};
use switchyard_model::{CompactPlacement, JobId, NodeId, SharedSort, SimDuration, SimTime};
use switchyard_scheduler::Reason;

use super::play::Played;
use super::range::draws;
use super::{LiveCluster, Start};

/// If a job starts later than this after its nodes have room, it was waiting for something else.
const PROMPTLY: SimDuration = SimDuration::from_secs(300);

/// When and where a job ran in one run.
#[derive(Clone)]
pub(super) struct Stay {
    pub(super) job: JobId,
    pub(super) from: SimTime,
    pub(super) until: SimTime,
    pub(super) placement: CompactPlacement,
}

/// The nodes that a job gets in its median run, and the last job to leave each of them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Blockers {
    pub nodes: Vec<NodeId>,
    /// In the order in which they end.
    pub jobs: Vec<Blocker>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Blocker {
    pub job: JobId,
    /// This is after the snapshot if the job was pending too.
    pub start: SimTime,
    pub end: SimTime,
    /// How many of the nodes it is the last to leave.
    pub nodes: u32,
}

impl Blockers {
    /// `None` unless `job` starts at `median` because other jobs have just left its nodes.
    pub(super) fn of(live: &LiveCluster, runs: &[Played], job: JobId, median: Start) -> Option<Blockers> {
        let start = median.at()?;
        let stays = &draws(runs).iter().find(|run| run.start(job) == median)?.stays;
        let own = stays.iter().find(|stay| stay.job == job && stay.from == start)?;
        let mut nodes: Vec<NodeId> = own.placement.nodes().collect();
        nodes.shared_sort();
        let mut ended: Vec<&Stay> = stays
            .iter()
            .filter(|stay| stay.job != job && live.initial.at < stay.until && stay.until <= start)
            .collect();
        ended.shared_sort_by_key(|stay| stay.until);
        let (mut is_explained, mut jobs) = (vec![false; nodes.len()], Vec::new());
        for stay in ended.into_iter().rev() {
            let shared = stay.placement.nodes().filter_map(|node| nodes.binary_search(&node).ok());
            let count = shared.filter(|index| !std::mem::replace(&mut is_explained[*index], true)).count();
            if count > 0 {
                jobs.push(Blocker { job: stay.job, start: stay.from, end: stay.until, nodes: count as u32 });
            }
        }
        jobs.reverse();
        (start.since(jobs.last()?.end) <= PROMPTLY).then_some(Blockers { nodes, jobs })
    }
}

/// Whether a job with this pending reason is eligible, and only needs other jobs to start or end.
pub(super) const fn waits_for_nodes(reason: &Reason) -> bool {
    !matches!(
        reason,
        Reason::Held
            | Reason::BeginTime { .. }
            | Reason::Dependency { .. }
            | Reason::ArrayTaskLimit { .. }
            | Reason::Limit { .. }
            | Reason::Licences { .. }
            | Reason::Reservation { .. }
    )
}
