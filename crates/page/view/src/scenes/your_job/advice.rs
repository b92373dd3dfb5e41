//! Finds the smallest change that would start the visitor's job, by trying changes on copies of the world.

use switchyard_actions::queue::Why;
use switchyard_actions::your_job::{JobSize, LIMITS, MOST_NODES_TRIED, REACTION};
use switchyard_controls::intent::JobIntent;
use switchyard_model::NodeId;

use super::{Stage, Status};
use crate::scenes::Run;

#[derive(Clone, Debug)]
pub(super) struct Advice {
    pub change: Change,
    /// Where the job would run.
    pub nodes: Vec<NodeId>,
    /// Whether it would have to wait for Slurm's next backfill cycle.
    pub is_delayed: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Change {
    /// Shortens the job's time limit to this many minutes.
    Shorten(u32),
    Shrink(JobSize),
}

impl Change {
    pub(super) const fn intent(self) -> JobIntent {
        match self {
            Change::Shorten(limit) => JobIntent::SetLimit(limit),
            Change::Shrink(size) => JobIntent::Resize(size),
        }
    }
}

/// Identifies a state of the run. A gap shrinks all the time, so advice holds for only one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Moment {
    run: u64,
    branch: usize,
    position: u64,
}

impl Moment {
    pub(super) fn of(run: Run<'_>) -> Self {
        Moment { run: run.number, branch: run.time.branch(), position: run.time.position() }
    }
}

impl Advice {
    /// The `previous` advice stays while it holds, so that its button doesn't change under the pointer.
    pub(super) fn of(status: &Status<'_>, previous: Option<&Advice>) -> Option<Advice> {
        let Stage::Pending { why, .. } = &status.stage else { return None };
        if !matches!(**why, Why::Reason(_)) || status.world.agents().len() > MOST_NODES_TRIED {
            return None;
        }
        let (world, size) = (status.world, JobSize::of(status.world, &status.job.spec));
        let attempt = |change: &Change| {
            let started = change.intent().would_start(world)?;
            Some(Advice {
                change: *change,
                nodes: started.placement.nodes().collect(),
                is_delayed: started.started_at > world.now() + REACTION,
            })
        };
        let shorter =
            LIMITS.into_iter().filter(|limit| *limit < status.limit_minutes()).map(Change::Shorten).collect();
        let smaller =
            JobSize::all(world).into_iter().filter(|other| *other < size).map(Change::Shrink).collect();
        [shorter, smaller].into_iter().find_map(|changes: Vec<Change>| {
            previous.map(|old| &old.change).filter(|old| changes.contains(old)).and_then(attempt).or_else(
                || {
                    // Usually not even the most drastic change helps, and then one trial is enough.
                    attempt(changes.first()?)?;
                    attempt(changes[..changes.partition_point(|change| attempt(change).is_some())].last()?)
                },
            )
        })
    }
}
