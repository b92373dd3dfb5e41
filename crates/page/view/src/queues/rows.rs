//! One row of the chart per queue, with its jobs as blocks.

use std::sync::Arc;

use switchyard_actions::accounts::{Accounts, COLORS};
use switchyard_actions::words::counted;
use switchyard_model::JobId;
use switchyard_queues::{JobState, JobStatus, QueueStatus};

/// A queue or a cohort.
#[derive(Clone, Debug, PartialEq)]
pub struct QueueRow {
    pub name: Arc<str>,
    /// How many of the rows above it are its ancestors.
    pub depth: usize,
    pub is_leaf: bool,
    /// The number of its account's color.
    pub color: u8,
    /// The quota, in GPUs. An unlimited quota counts as the whole cluster.
    pub quota: f64,
    /// The GPUs that count against the quota, whether or not their jobs run.
    pub used: f64,
    /// The GPUs of the jobs that are making progress.
    pub working: f64,
    /// The part of its unused quota that other queues have borrowed, with the color of each borrower.
    pub lent: Vec<(u8, f64)>,
    /// The jobs that hold quota, oldest first. For a parent, these are the jobs of all queues below it.
    pub holding: Vec<Block>,
    /// The pending jobs, in queue order.
    pub pending: Vec<Block>,
}

impl QueueRow {
    pub fn borrowed(&self) -> f64 {
        (self.used - self.quota).max(0.0)
    }

    /// The numbers beside its name.
    pub fn usage(&self) -> String {
        let number = |gpus: f64| (gpus * 10.0).round() / 10.0;
        let admitted = if self.borrowed() > 0.0 {
            format!("{} admitted ({} borrowed)", gpu_count(self.used), number(self.borrowed()))
        } else {
            format!("{} of {} admitted", number(self.used), gpu_count(self.quota))
        };
        format!("{admitted}, {} working", number(self.working))
    }

    /// Counts the GPUs of the jobs that have started and that `works` accepts.
    pub(super) fn count_working(&mut self, works: impl Fn(JobId) -> bool) {
        let started = self.holding.iter().filter(|block| block.state != JobState::Admitted);
        self.working =
            started.filter(|block| block.job.is_some_and(&works)).fold(0.0, |sum, block| sum + block.gpus);
    }

    /// The row in a sentence, for screen readers.
    pub fn summary(&self) -> String {
        let lent: f64 = self.lent.iter().map(|(_, gpus)| gpus).sum();
        let sharing = match self.borrowed() {
            borrowed if borrowed > 0.0 => format!(" It has borrowed {}.", gpu_count(borrowed)),
            _ if lent > 0.0 => format!(" It has lent {}.", gpu_count(lent)),
            _ => String::new(),
        };
        let (used, quota, pending) =
            (gpu_count(self.used), gpu_count(self.quota), counted(self.pending.len() as u64, "job"));
        let (name, working) = (&self.name, gpu_count(self.working));
        format!(
            "{name}: {used} admitted and {working} working, with a quota of {quota}.{sharing} {pending} pending."
        )
    }
}

/// A job, or several small ones that are drawn as one.
#[derive(Clone, Debug, PartialEq)]
pub struct Block {
    /// The job, or `None` if the block stands for several.
    pub job: Option<JobId>,
    pub label: String,
    /// What a block that is too narrow for its label shows instead.
    pub number: Option<String>,
    pub detail: String,
    pub gpus: f64,
    pub state: JobState,
    pub color: u8,
    /// Whether the job has preempted other jobs, and is waiting for them to stop.
    pub is_next: bool,
}

impl Block {
    fn of(job: &JobStatus, color: u8) -> Block {
        let detail = match job.state {
            JobState::Admitted => "Admitted, but not running".to_owned(),
            JobState::Pending => format!("{}, priority {}", gpu_count(job.gpus), job.priority),
            _ => format!("priority {}", job.priority),
        };
        let (label, number) = (job.name.to_string(), None);
        Block {
            job: Some(job.id),
            label,
            number,
            detail,
            gpus: job.gpus,
            state: job.state,
            color,
            is_next: false,
        }
    }

    pub fn is_terminating(&self) -> bool {
        self.state == JobState::Terminating
    }
}

/// "1 GPU", "8 GPUs" or "0.5 GPUs".
pub fn gpu_count(gpus: f64) -> String {
    match (gpus * 10.0).round() as u64 {
        tenths if tenths % 10 == 0 => counted(tenths / 10, "GPU"),
        tenths => format!("{}.{} GPUs", tenths / 10, tenths % 10),
    }
}

/// Joins neighboring blocks that are each smaller than `least` GPUs, unless their states or colors differ.
pub fn merged(blocks: &[Block], least: f64) -> Vec<Block> {
    let joins = |one: &Block, next: &Block| {
        one.gpus.max(next.gpus) < least
            && (one.state, one.color) == (next.state, next.color)
            && !one.is_next
            && !next.is_next
    };
    let join = |run: &[Block]| match run {
        [one] => one.clone(),
        _ => {
            let gpus = run.iter().map(|block| block.gpus).sum();
            Block {
                job: None,
                number: None,
                label: counted(run.len() as u64, "job"),
                detail: gpu_count(gpus),
                gpus,
                ..run[0].clone()
            }
        }
    };
    blocks.chunk_by(joins).map(join).collect()
}

pub(super) fn of(queues: &[QueueStatus], total_gpus: f64, accounts: &Accounts) -> Vec<QueueRow> {
    let children =
        |parent: Option<usize>| (0..queues.len()).rev().filter(move |&id| queues[id].parent == parent);
    // A parent that holds everything says nothing, so the chart starts below it.
    let mut top: Vec<usize> = children(None).collect();
    while let [only] = top[..]
        && !queues[only].is_leaf
    {
        top = children(Some(only)).collect();
    }
    let mut stack: Vec<(usize, usize)> = top.into_iter().map(|id| (id, 0)).collect();
    let mut rows: Vec<QueueRow> = Vec::new();
    while let Some((id, depth)) = stack.pop() {
        stack.extend(children(Some(id)).map(|child| (child, depth + 1)));
        let queue = &queues[id];
        // Volcano creates this queue, whether or not any team uses it.
        if &*queue.name == "default"
            && queue.quota == Some(0.0)
            && queue.is_leaf
            && queue.jobs.is_empty()
            && queues.len() > 2
        {
            continue;
        }
        let color = match accounts.place(&queue.name) {
            Some(_) => accounts.number(&queue.name),
            None => distinct_color(rows.iter().filter(|row| row.is_leaf).count()),
        };
        let (pending, holding) = queue
            .jobs
            .iter()
            .map(|job| Block::of(job, color))
            .partition(|block| block.state == JobState::Pending);
        let (name, quota) = (Arc::clone(&queue.name), queue.quota.unwrap_or(total_gpus));
        rows.push(QueueRow {
            name,
            depth,
            is_leaf: queue.is_leaf,
            color,
            quota,
            used: queue.used,
            working: 0.0,
            lent: Vec::new(),
            holding,
            pending,
        });
    }
    find_loans(&mut rows, total_gpus);
    for parent in (0..rows.len()).filter(|&index| !rows[index].is_leaf).collect::<Vec<_>>() {
        let (row, below) = rows[parent..].split_at_mut(1);
        let depth = row[0].depth;
        for leaf in below.iter().take_while(|other| other.depth > depth).filter(|other| other.is_leaf) {
            row[0].holding.extend_from_slice(&leaf.holding);
            row[0].pending.extend_from_slice(&leaf.pending);
        }
    }
    rows.iter_mut().for_each(|row| row.count_working(|_| true));
    rows
}

/// The palette's neighbors look alike, so consecutive numbers skip through it.
pub(super) const fn distinct_color(index: usize) -> u8 {
    [0, 2, 3, 6, 7, 5, 1, 4][index % COLORS]
}

/// Schedulers don't record whose quota a borrower uses. The chart takes GPUs that no queue owns first, and then the same
/// fraction of each queue's unused quota.
fn find_loans(rows: &mut [QueueRow], total_gpus: f64) {
    let unused = |row: &QueueRow| (row.quota - row.used).max(0.0);
    let leaves = || rows.iter().filter(|row| row.is_leaf);
    let unowned = (total_gpus - leaves().map(|row| row.quota).sum::<f64>()).max(0.0);
    let mut borrowers: Vec<(u8, f64)> =
        leaves().rev().filter(|row| row.borrowed() > 0.0).map(|row| (row.color, row.borrowed())).collect();
    let borrowed: f64 = borrowers.iter().map(|(_, gpus)| gpus).sum();
    let fraction =
        ((borrowed - unowned) / leaves().map(unused).sum::<f64>().max(f64::EPSILON)).clamp(0.0, 1.0);
    for row in rows.iter_mut().filter(|row| row.is_leaf) {
        let mut left = (unused(row) * fraction).round().min(unused(row));
        while left > 0.0
            && let Some((color, wanted)) = borrowers.pop()
        {
            row.lent.push((color, wanted.min(left)));
            borrowers.extend((wanted > left).then_some((color, wanted - left)));
            left -= wanted;
        }
    }
}
