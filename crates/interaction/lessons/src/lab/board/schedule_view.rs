//! What the schedule board shows: the queue, the jobs on the grid, and the scores.

use std::ops::Range;

use switchyard_actions::words::{counted, listed, minute};
use switchyard_exercises::job_table::Minutes;
use switchyard_exercises::names::Names;
use switchyard_model::SimTime;

use super::schedule::{Puzzle, Slot, last_end};
use super::{Choice, Held, ShownDecisions, place_of};

#[derive(Clone, Debug, PartialEq)]
pub struct ScheduleView {
    pub nodes: Vec<String>,
    pub columns: u32,
    pub minutes_per_column: u32,
    pub names: Names,
    pub queue: Vec<QueuedJob>,
    /// The schedules to draw. An open board draws the first, and lists the scores of all.
    pub charts: Vec<Chart>,
    /// The index of the first pending job, and the column at which it starts under FCFS.
    pub head: (usize, u32),
    /// Whether the first pending job has a reservation. Otherwise, every job can move.
    pub reserves: bool,
    /// The mean wait to reach.
    pub goal: Minutes,
    /// The clock of a run that is being watched, in columns.
    pub now: Option<f64>,
    pub held: Option<usize>,
}

/// A job that the student can move.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QueuedJob {
    pub index: usize,
    pub arrival: u32,
    pub nodes: u32,
    pub columns: u32,
    /// Where the student has put it, in words.
    pub place: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chart {
    pub name: &'static str,
    pub blocks: Vec<Block>,
    /// The row with the longest idle time before the first pending job, and the columns of that gap.
    pub gap: Option<(u32, Range<u32>)>,
    pub mean_wait: Minutes,
    /// How much the first pending job is delayed, in minutes.
    pub delay: u32,
    /// A text description for screen readers.
    pub description: String,
}

/// A job on adjacent nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Block {
    pub job: usize,
    pub kind: BlockKind,
    pub columns: Range<u32>,
    pub rows: Range<u32>,
    pub note: String,
    /// How many of its last columns delay the first pending job.
    pub excess: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BlockKind {
    Running,
    Reserved,
    Placed,
    /// Where the job goes if the student leaves it in the queue.
    Queued,
    /// The student is holding it over another job.
    Blocked,
}

impl ScheduleView {
    /// The time at which a column begins.
    pub fn clock(&self, column: u32) -> String {
        minute(SimTime::from_secs(60 * u64::from(column * self.minutes_per_column)), SimTime::ZERO)
    }
}

impl Puzzle {
    pub(super) fn clock(&self, column: u32) -> String {
        minute(SimTime::ZERO + self.duration(column), SimTime::ZERO)
    }

    /// The board while the student works on it, with a headline about the latest move.
    pub(super) fn open_view(&self, made: &[Choice], held: Option<Held>) -> (ScheduleView, Option<String>) {
        let wanted = held.map(|held| (held.piece, held.place));
        let refusal = wanted.and_then(|wanted| self.refusal(made, wanted));
        let preview = wanted.map(|(job, place)| (job, if refusal.is_some() { 0 } else { place }));
        let choices: Vec<Choice> = made.iter().copied().chain(preview).collect();
        let slots = self.outcome(&choices);
        let culprit = self.culprit(&choices, &slots);

        // The time axis ignores the preview, because it must not stretch under the pointer.
        let mut view = self.view(made, ShownDecisions::All);
        let mut own = self.chart("You", &slots);
        for block in &mut own.blocks {
            self.annotate(block, &choices, culprit);
        }
        if let Some(wanted) = wanted.filter(|_| refusal.is_some()) {
            let blocks = self.slot_at(wanted).into_iter().flat_map(|slot| self.blocks(wanted.0, slot));
            own.blocks.extend(blocks.map(|block| Block { kind: BlockKind::Blocked, ..block }));
        }
        view.charts[0] = own;
        view.held = held.map(|held| held.piece);
        for job in &mut view.queue {
            job.place =
                self.slot_at((job.index, place_of(&choices, job.index))).map(|slot| self.describe(slot));
        }

        let (head, wait, goal) = (self.head + 1, self.mean_wait(&slots), view.goal);
        let wait = format!("{wait} {}", if wait == Minutes(100) { "minute" } else { "minutes" });
        let headline = match (culprit, wanted) {
            (Some(job), _) if slots[job].start < view.head.1 => {
                let earliest = self.slot_at((job, self.slide_left(&choices, (job, place_of(&choices, job)))));
                let why = if earliest.is_some_and(|slot| slot.end <= view.head.1) {
                    "starts too late"
                } else {
                    "is too long for the gap"
                };
                format!("Job {} {why}, so it would delay job {head}.", job + 1)
            }
            (Some(job), _) => format!("Job {} would take a node that job {head} is waiting for.", job + 1),
            (None, Some((job, 0))) => {
                format!("Drag job {} onto the nodes, or leave it in the queue.", self.names.or_number(job))
            }
            (None, Some((job, _))) => {
                format!("Job {} would start {}.", self.names.or_number(job), self.describe(slots[job]))
            }
            (None, None) if self.meets_goal(&slots) && !self.reserves() => {
                format!("Goal met: the mean wait is {wait}.")
            }
            (None, None) if self.meets_goal(&slots) => {
                format!("Goal met: the mean wait is {wait}, and job {head} is on time.")
            }
            (None, None) => format!("The mean wait is now {wait}, and the goal is {goal}."),
        };
        (view, refusal.or((!choices.is_empty()).then_some(headline)))
    }

    pub(super) fn view(&self, choices: &[Choice], shown: ShownDecisions) -> ScheduleView {
        let own = self.outcome(choices);
        let rival = self.shortest.as_ref().map_or(("Backfill", &self.backfill), |slots| ("SJF", slots));
        let all = [("You", &own), ("FCFS", &self.fcfs), rival];
        let schedules = match shown {
            ShownDecisions::Yours => &all[..1],
            ShownDecisions::Backfill => &all[2..],
            ShownDecisions::All => &all[..],
        };
        let queue = self.jobs.iter().enumerate().filter(|(job, _)| self.is_movable(*job));
        ScheduleView {
            nodes: self.fleet.nodes().iter().map(|node| node.name.to_string()).collect(),
            columns: self.columns().max(last_end(&own)),
            queue: queue
                .map(|(index, size)| QueuedJob {
                    index,
                    arrival: size.arrival,
                    nodes: size.nodes,
                    columns: size.columns,
                    place: None,
                })
                .collect(),
            charts: schedules.iter().map(|(name, slots)| self.chart(name, slots)).collect(),
            head: (self.head, self.fcfs[self.head].start),
            reserves: self.reserves(),
            minutes_per_column: self.minutes_per_column,
            goal: self.goal_wait(),
            names: self.names.clone(),
            now: None,
            held: None,
        }
    }

    /// The most recently placed job that is in the way of the first pending job.
    fn culprit(&self, choices: &[Choice], slots: &[Slot]) -> Option<usize> {
        let is_in_way =
            |job: &usize| place_of(choices, *job) > 0 && slots[*job].is_during(self.fcfs[self.head]);
        choices.iter().map(|choice| choice.0).rfind(is_in_way).filter(|_| self.delay(slots) > 0)
    }

    /// Marks which jobs the student can move, and which one causes a delay.
    fn annotate(&self, block: &mut Block, choices: &[Choice], culprit: Option<usize>) {
        let due = self.fcfs[self.head].start;
        if block.job < self.head {
            (block.kind, block.note) =
                (BlockKind::Running, format!("Running until {}", self.clock(block.columns.end)));
        } else if block.job == self.head && self.reserves() {
            let nodes = counted(self.jobs[self.head].nodes.into(), "node");
            (block.kind, block.note) = (BlockKind::Reserved, format!("First in the queue\nReserves {nodes}"));
        } else if place_of(choices, block.job) == 0 {
            (block.kind, block.note) = (BlockKind::Queued, "If left in the queue".to_owned());
        } else if culprit == Some(block.job) && block.columns.start < due {
            block.excess = block.columns.end - due;
        }
    }

    fn chart(&self, name: &'static str, slots: &[Slot]) -> Chart {
        let due = self.fcfs[self.head].start;
        let idle_from = |row: u32| {
            let earlier = slots.iter().filter(|slot| slot.start < due && slot.nodes & (1 << row) != 0);
            earlier.map(|slot| slot.end).max().unwrap_or(0)
        };
        let starts = slots.iter().enumerate().map(|(job, slot)| {
            let job = self.names.or_number(job);
            format!("Job {job} starts {}, and ends at {}.", self.describe(*slot), self.clock(slot.end))
        });
        Chart {
            name,
            blocks: slots.iter().enumerate().flat_map(|(job, slot)| self.blocks(job, *slot)).collect(),
            gap: (0..self.rows())
                .map(|row| (row, idle_from(row)..due))
                .filter(|(_, gap)| gap.len() > 1 && self.reserves())
                .max_by_key(|(_, gap)| gap.len()),
            mean_wait: self.mean_wait(slots),
            delay: self.delay(slots),
            description: starts.collect::<Vec<_>>().join(" "),
        }
    }

    fn rows_of(&self, slot: Slot) -> Vec<u32> {
        (0..self.rows()).filter(|row| slot.nodes & (1 << row) != 0).collect()
    }

    fn blocks(&self, job: usize, slot: Slot) -> Vec<Block> {
        let block = |rows: &[u32]| Block {
            job,
            kind: BlockKind::Placed,
            columns: slot.start..slot.end,
            rows: rows[0]..rows[0] + rows.len() as u32,
            note: format!("{} min", (slot.end - slot.start) * self.minutes_per_column),
            excess: 0,
        };
        self.rows_of(slot).chunk_by(|row, next| row + 1 == *next).map(block).collect()
    }

    /// `at 00:20 on n3 and n4`.
    fn describe(&self, slot: Slot) -> String {
        let names: Vec<String> =
            self.rows_of(slot).iter().map(|row| self.fleet.nodes()[*row as usize].name.to_string()).collect();
        format!("at {} on {}", self.clock(slot.start), listed(&names))
    }
}
