//! Nodes against time: what runs, the reservation of a large job, and the gap before it. Times are in minutes.

use std::ops::Range;

use switchyard_actions::accounts::Accounts;
use switchyard_actions::words::{counted, minute, node_name};
use switchyard_cluster3d::reservation::reservation_for;
use switchyard_controls::intent::Intent;
use switchyard_lessons::lab::Gap;
use switchyard_model::{JobId, NodeId, Outcome, SimDuration, SimTime};
use switchyard_sim::{Command, JobRecord, JobState, Order, World};

/// A dragged time limit is a multiple of this.
pub const LIMIT_STEP: f32 = 5.0;
/// Jobs start a few seconds after their nodes are free. Differences of that size don't count.
const TOLERANCE: f32 = 0.25;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BlockKind {
    Ended,
    TimedOut,
    Running,
    /// Where a pending job would be backfilled, judging by the time limits.
    Planned,
    Reserved,
}

/// A job on adjacent nodes.
#[derive(Clone, Debug, PartialEq)]
pub struct Block {
    pub job: JobId,
    pub color: u8,
    pub kind: BlockKind,
    pub nodes: Range<usize>,
    pub minutes: Range<f32>,
}

/// A pending job, drawn as long as its time limit.
#[derive(Clone, Debug, PartialEq)]
pub struct Candidate {
    pub job: JobId,
    pub color: u8,
    pub nodes: usize,
    pub start: f32,
    pub limit: f32,
}

impl Candidate {
    pub fn set_limit(&self, minutes: f32) -> Intent {
        let limit = SimDuration::from_secs(minutes as u64 * 60);
        Intent::Do(Command::Order(Order::SetLimit { job: self.job, limit }))
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct GapView {
    /// The job whose start closes the gap, and when it does, once that job has been submitted.
    pub before: JobId,
    pub deadline: Option<f32>,
    pub span: f32,
    pub now: f32,
    pub node_names: Vec<String>,
    /// The nodes that the large job needs.
    pub reserved: Vec<usize>,
    /// The reserved nodes that only backfill can use until the large job starts.
    pub gap: Vec<usize>,
    /// Whether backfill is on. Without it, the large job just waits, and nothing is reserved.
    pub has_backfill: bool,
    pub blocks: Vec<Block>,
    pub queue: Vec<Candidate>,
    /// The job whose limit can be dragged, and the nodes that it would get.
    pub resize: Option<(Candidate, Vec<usize>)>,
}

fn minutes(at: SimTime) -> f32 {
    (at.as_secs_f64() / 60.0) as f32
}

fn limit_of(job: &JobRecord) -> f32 {
    minutes(SimTime::ZERO + job.spec.limit)
}

/// A time of the chart as the clock shows it.
pub fn clock(minutes: f32) -> String {
    minute(SimTime::from_secs((minutes + TOLERANCE) as u64 * 60), SimTime::ZERO)
}

/// Splits ascending node numbers into ranges of adjacent ones.
pub fn adjacent(nodes: &[usize]) -> impl Iterator<Item = Range<usize>> {
    nodes.chunk_by(|a, b| a + 1 == *b).map(|run| run[0]..run[0] + run.len())
}

/// When `count` nodes are first free together, and which ones they are. This previews a time limit that the scheduler
/// hasn't seen yet.
fn earliest(free_at: &[f32], count: usize) -> Option<(f32, Vec<usize>)> {
    let free_by = |at: f32| (0..free_at.len()).filter(move |node| free_at[*node] <= at);
    let start = free_at.iter().copied().filter(|at| free_by(*at).count() >= count).reduce(f32::min)?;
    Some((start, free_by(start).take(count).collect()))
}

impl GapView {
    pub(super) fn of(gap: &Gap, world: &World, accounts: &Accounts) -> Self {
        let (now, count) = (minutes(world.now()), world.fleet().nodes().len());
        let mut view = GapView {
            before: gap.before,
            deadline: None,
            span: minutes(SimTime::ZERO + gap.span),
            now,
            node_names: (0..count as u32).map(|node| node_name(world.fleet(), NodeId(node))).collect(),
            reserved: Vec::new(),
            gap: Vec::new(),
            has_backfill: world.asked_setting().backfill,
            blocks: Vec::new(),
            queue: Vec::new(),
            resize: None,
        };
        // For each node: when it becomes idle if running jobs reach their time limits, and when its last job that wasn't
        // backfilled ends.
        let (mut free_at, mut held_until) = (vec![now; count], vec![0.0; count]);
        for attempt in (0..world.attempts().len()).filter_map(|index| world.attempts().get(index)) {
            let Some(job) = world.cluster_state().job(attempt.job) else { continue };
            let placement = attempt.lost.as_deref().unwrap_or(&job.placement);
            let nodes: Vec<usize> =
                (0..count).filter(|node| placement.share_of(NodeId(*node as u32)).is_some()).collect();
            let start = minutes(attempt.from);
            let end = attempt.until.map_or(start + limit_of(job), minutes);
            for node in &nodes {
                free_at[*node] = end.max(free_at[*node]);
                if !attempt.backfilled && view.deadline.is_none() && attempt.job != gap.before {
                    held_until[*node] = end;
                }
            }
            let kind = match attempt.until {
                None => BlockKind::Running,
                Some(_) if attempt.lost.is_none() && job.state == JobState::Finished(Outcome::TimeLimit) => {
                    BlockKind::TimedOut
                }
                Some(_) => BlockKind::Ended,
            };
            view.add(job, accounts, kind, &nodes, start..end);
            if attempt.job == gap.before {
                (view.deadline, view.reserved) = (Some(start), nodes);
            }
        }
        let (large, small): (Vec<&JobRecord>, Vec<&JobRecord>) =
            super::pending(world).into_iter().partition(|job| job.spec.id == gap.before);
        if let Some(job) = large.first()
            && let Some(reservation) = reservation_for(world, &job.spec)
        {
            let start = minutes(reservation.at).max(now);
            let nodes: Vec<usize> =
                (0..count).filter(|node| reservation.nodes.contains(&NodeId(*node as u32))).collect();
            view.add(job, accounts, BlockKind::Reserved, &nodes, start..start + limit_of(job));
            (view.deadline, view.reserved) = (Some(start), nodes);
        }
        let deadline = view.deadline.unwrap_or(0.0);
        view.gap = view.reserved.iter().copied().filter(|node| held_until[*node] + 1.0 < deadline).collect();
        for job in small {
            let (nodes, limit) = (job.spec.shape.parts().0 as usize, limit_of(job));
            let candidate =
                Candidate { job: job.spec.id, color: accounts.color_of(&job.spec), nodes, start: now, limit };
            let place = gap.resize.filter(|_| view.resize.is_none()).and_then(|_| earliest(&free_at, nodes));
            match place {
                Some((start, nodes)) if gap.resize == Some(job.spec.id) => {
                    view.resize = Some((Candidate { start, ..candidate }, nodes));
                }
                Some((start, nodes)) if view.ends_in_time(start + limit) => {
                    nodes.iter().for_each(|node| free_at[*node] = start + limit);
                    view.add(job, accounts, BlockKind::Planned, &nodes, start..start + limit);
                }
                _ => view.queue.push(candidate),
            }
        }
        view
    }

    fn add(
        &mut self,
        job: &JobRecord,
        accounts: &Accounts,
        kind: BlockKind,
        nodes: &[usize],
        minutes: Range<f32>,
    ) {
        let color = accounts.color_of(&job.spec);
        let block = |nodes| Block { job: job.spec.id, color, kind, nodes, minutes: minutes.clone() };
        self.blocks.extend(adjacent(nodes).map(block));
    }

    /// Whether a job that ends at `end` is out of the large job's way.
    pub fn ends_in_time(&self, end: f32) -> bool {
        self.deadline.is_none_or(|deadline| end <= deadline + TOLERANCE)
    }

    /// What a job that may run until `end` means for the large job.
    pub fn verdict(&self, end: f32) -> String {
        if self.ends_in_time(end) {
            format!("Fits: ends by {}", clock(end))
        } else {
            format!("Could run until {} and delay job {}", clock(end), self.before)
        }
    }

    pub fn gap_size(&self) -> Option<String> {
        let deadline = self.deadline.filter(|_| !self.gap.is_empty())?;
        Some(format!("{} until {}", counted(self.gap.len() as u64, "node"), clock(deadline)))
    }

    /// A text description for screen readers.
    pub fn description(&self) -> String {
        let mut text = "Chart of node usage over time.".to_owned();
        if let Some(size) = self.gap_size() {
            text += &format!(" The gap before job {} is {size}.", self.before);
        }
        for block in self.blocks.iter().filter(|block| block.kind == BlockKind::TimedOut) {
            text += &format!(" Job {} timed out.", block.job);
        }
        for job in &self.queue {
            text += &format!(" Job {} is pending, with a limit of {:.0} minutes.", job.job, job.limit);
        }
        text
    }
}
