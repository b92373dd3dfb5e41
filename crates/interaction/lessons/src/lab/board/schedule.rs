//! The schedule board: the student places jobs on a grid of nodes and time, and the scheduler's replay scores the result.

use std::sync::Arc;

use switchyard_exercises::job_table::Minutes;
use switchyard_exercises::names::Names;
use switchyard_model::{Fleet, Job, JobId, JobSpec, Shape, SimDuration, SimTime, Truth};
use switchyard_scheduler::{Policy, ReplayOptions, replay};
use switchyard_sim::Command;

use super::{Choice, NO_SUCH_MOVE, job_for, place_of};

pub(super) const MINUTES_PER_COLUMN: u32 = 10;
const SECS_PER_COLUMN: u64 = 60 * MINUTES_PER_COLUMN as u64;
pub(super) const BACKFILL: &str = "easy-machine";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Size {
    /// The column at which the job arrives.
    pub arrival: u32,
    pub nodes: u32,
    pub columns: u32,
}

/// When and where a job runs. Times are in columns.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Slot {
    pub start: u32,
    pub end: u32,
    /// One bit for each node.
    pub nodes: u32,
}

impl Slot {
    pub(super) const fn is_during(self, other: Slot) -> bool {
        self.start < other.end && other.start < self.end
    }

    const fn overlaps(self, other: Slot) -> bool {
        self.is_during(other) && self.nodes & other.nodes != 0
    }
}

/// Jobs in order of arrival, and what the built-in policies do with them.
#[derive(Debug)]
pub(super) struct Puzzle {
    pub fleet: Arc<Fleet>,
    pub minutes_per_column: u32,
    pub jobs: Vec<Size>,
    pub names: Names,
    /// The index of the first job that has to wait. The jobs before it are running, and the student places those after it.
    pub head: usize,
    pub fcfs: Vec<Slot>,
    pub backfill: Vec<Slot>,
    /// A schedule that meets the goal, which is to match backfill or, if this does better, to beat it.
    pub goal: Vec<Slot>,
    /// Shortest job first, on a teacher's table where that beats backfill.
    pub shortest: Option<Vec<Slot>>,
    /// A teacher's table has this mean wait in place of `goal`. No job has a reservation there, and `head` is 0.
    pub target: Option<Minutes>,
}

impl Puzzle {
    pub(super) fn new(jobs: &[(u32, u32)], fleet: &Arc<Fleet>) -> Result<Self, String> {
        let is_valid = |&(nodes, minutes): &(u32, u32)| {
            (1..=fleet.nodes().len()).contains(&(nodes as usize))
                && (1..=240).contains(&minutes)
                && minutes.is_multiple_of(MINUTES_PER_COLUMN)
        };
        if !(3..=10).contains(&jobs.len()) || !jobs.iter().all(is_valid) {
            return Err("a \"schedule\" needs 3 to 10 jobs that fit the cluster, each for a multiple of 10 minutes up to 240".to_owned());
        }
        let jobs: Vec<Size> = jobs
            .iter()
            .map(|&(nodes, minutes)| Size { arrival: 0, nodes, columns: minutes / MINUTES_PER_COLUMN })
            .collect();
        let (fcfs, backfill) = (simulate(fleet, &jobs, "fcfs", &[])?, simulate(fleet, &jobs, BACKFILL, &[])?);
        let head = fcfs.iter().position(|slot| slot.start > 0).filter(|head| head + 1 < jobs.len());
        let head = head.ok_or("a \"schedule\" needs a job that has to wait, and another one behind it")?;
        Ok(Puzzle {
            fleet: Arc::clone(fleet),
            jobs,
            head,
            fcfs,
            goal: backfill.clone(),
            backfill,
            minutes_per_column: MINUTES_PER_COLUMN,
            names: Names::LETTERS,
            shortest: None,
            target: None,
        })
    }

    /// Whether the first pending job has a reservation.
    pub(super) const fn reserves(&self) -> bool {
        self.target.is_none()
    }

    pub(super) fn duration(&self, columns: u32) -> SimDuration {
        SimDuration::from_secs(60 * u64::from(columns * self.minutes_per_column))
    }

    pub(super) fn rows(&self) -> u32 {
        self.fleet.nodes().len() as u32
    }

    /// The student's jobs must end within this many columns.
    pub(super) fn columns(&self) -> u32 {
        last_end(&self.fcfs).max(last_end(self.shortest.as_ref().unwrap_or(&self.backfill)))
    }

    pub(super) fn is_movable(&self, job: usize) -> bool {
        (self.head + usize::from(self.reserves())..self.jobs.len()).contains(&job)
    }

    /// The place nearest to this column and row at which the whole job is on the grid.
    pub(super) fn place_near(&self, job: usize, column: i32, row: i32) -> usize {
        let Size { nodes, columns, .. } = self.jobs[job];
        let within = |value: i32, most: u32| value.max(0).unsigned_abs().min(most);
        (1 + within(column, self.columns() - columns) * self.rows() + within(row, self.rows() - nodes))
            as usize
    }

    /// `None` if the job is in the queue, or wouldn't be on the grid.
    pub(super) fn slot_at(&self, (job, place): Choice) -> Option<Slot> {
        let (size, cell) = (self.jobs.get(job)?, u32::from(u16::try_from(place.checked_sub(1)?).ok()?));
        let (start, row) = (cell / self.rows(), cell % self.rows());
        let slot = Slot { start, end: start + size.columns, nodes: ((1 << size.nodes) - 1) << row };
        (slot.end <= self.columns() && row + size.nodes <= self.rows()).then_some(slot)
    }

    /// The slots of the jobs that are running or placed.
    fn fixed(&self, choices: &[Choice]) -> Vec<Option<Slot>> {
        let slot = |job| {
            if job < self.head { Some(self.fcfs[job]) } else { self.slot_at((job, place_of(choices, job))) }
        };
        (0..self.jobs.len()).map(slot).collect()
    }

    pub(super) fn refusal(&self, choices: &[Choice], (job, place): Choice) -> Option<String> {
        let slot = self.slot_at((job, place));
        if !self.is_movable(job) || place > 0 && slot.is_none() {
            return Some(NO_SUCH_MOVE.to_owned());
        }
        let (slot, fixed) = (slot?, self.fixed(choices));
        if slot.start < self.jobs[job].arrival {
            return Some(format!(
                "Job {} doesn't arrive until {}.",
                self.names.or_number(job),
                self.clock(self.jobs[job].arrival)
            ));
        }
        let other = (0..fixed.len())
            .find(|other| *other != job && fixed[*other].is_some_and(|taken| taken.overlaps(slot)))?;
        Some(format!(
            "Job {} can't share a node with job {}.",
            self.names.or_number(job),
            self.names.or_number(other)
        ))
    }

    /// Where a job stops if it slides to the left from a place.
    pub(super) fn slide_left(&self, choices: &[Choice], (job, place): Choice) -> usize {
        let earlier = (1..=place).rev().step_by(self.rows() as usize).skip(1);
        earlier.take_while(|place| self.refusal(choices, (job, *place)).is_none()).last().unwrap_or(place)
    }

    /// Completes the student's schedule: the other jobs start in order, as soon as they fit around the placed ones.
    pub(super) fn plan(&self, choices: &[Choice]) -> Vec<Slot> {
        let (mut slots, mut start) = (self.fixed(choices), 0);
        for (job, size) in self.jobs.iter().enumerate() {
            while slots[job].is_none() {
                start = size.arrival.max(start);
                let on = |nodes| Slot { start, end: start + size.columns, nodes };
                let is_free = |node: &u32| !slots.iter().flatten().any(|taken| taken.overlaps(on(*node)));
                let nodes: u32 =
                    (0..self.rows()).map(|row| 1 << row).filter(is_free).take(size.nodes as usize).sum();
                if nodes.count_ones() == size.nodes {
                    slots[job] = Some(on(nodes));
                } else {
                    start += 1;
                }
            }
        }
        slots.into_iter().flatten().collect()
    }

    /// What happens when the scheduler is given the student's schedule.
    pub(super) fn outcome(&self, choices: &[Choice]) -> Vec<Slot> {
        let plan = self.plan(choices);
        let outcome = simulate(&self.fleet, &self.jobs, "fcfs", &plan);
        debug_assert_eq!(outcome.as_ref(), Ok(&plan), "a schedule without overlaps can be followed");
        outcome.unwrap_or(plan)
    }

    pub(super) fn commands(&self, choices: &[Choice]) -> Vec<Command> {
        let submit = |slot: Slot| {
            let mut job = job_for(slot.nodes.count_ones(), self.duration(slot.end - slot.start));
            (job.begin, job.features) =
                (SimTime::ZERO + self.duration(slot.start), features(&self.fleet, slot));
            Command::SubmitJob(job)
        };
        self.plan(choices).into_iter().map(submit).collect()
    }

    /// The mean wait of the pending jobs. Only a teacher's table keeps fractions of a minute.
    pub(super) fn mean_wait(&self, slots: &[Slot]) -> Minutes {
        let count = (self.jobs.len() - self.head) as u32;
        let columns: u32 = slots.iter().zip(&self.jobs).map(|(slot, job)| slot.start - job.arrival).sum();
        let precision = if self.reserves() { 100 } else { 1 };
        let total = columns * self.minutes_per_column * (100 / precision);
        Minutes((total + count / 2) / count * precision)
    }

    /// How many minutes later than under FCFS the first pending job starts.
    pub(super) fn delay(&self, slots: &[Slot]) -> u32 {
        let columns = slots[self.head].start.saturating_sub(self.fcfs[self.head].start);
        if self.reserves() { columns * self.minutes_per_column } else { 0 }
    }

    pub(super) fn goal_wait(&self) -> Minutes {
        self.target.unwrap_or_else(|| {
            self.mean_wait(&self.goal).max(Minutes(self.mean_wait(&self.backfill).0.saturating_sub(100)))
        })
    }

    pub(super) fn meets_goal(&self, slots: &[Slot]) -> bool {
        self.delay(slots) == 0 && self.mean_wait(slots) <= self.goal_wait()
    }
}

pub(super) fn last_end(slots: &[Slot]) -> u32 {
    slots.iter().map(|slot| slot.end).max().unwrap_or(0)
}

/// A replay gives the same columns whatever their length, so it always uses the usual one.
fn duration(columns: u32) -> SimDuration {
    SimDuration::from_secs(u64::from(columns) * SECS_PER_COLUMN)
}

/// The features that hold a job to a slot's nodes.
fn features(fleet: &Fleet, slot: Slot) -> Vec<Arc<str>> {
    let nodes = fleet.nodes().iter().filter(|node| slot.nodes & (1 << node.id.0) != 0);
    vec![nodes.map(|node| &*node.name).collect::<Vec<_>>().join("|").into()]
}

/// Replays the jobs under a policy. If there is a `plan`, each job asks for its slot in it.
pub(super) fn simulate(
    fleet: &Arc<Fleet>,
    sizes: &[Size],
    policy: &str,
    plan: &[Slot],
) -> Result<Vec<Slot>, String> {
    let job = |(index, size): (usize, &Size)| {
        let (runs, shape) =
            (duration(size.columns), Shape::Nodes { nodes: size.nodes, per_node: fleet.nodes()[0].capacity });
        let mut spec =
            JobSpec::new(JobId(index as u64 + 1), SimTime::ZERO + duration(size.arrival), runs, shape);
        if let Some(slot) = plan.get(index) {
            (spec.terms.begin, spec.terms.features) =
                (SimTime::ZERO + duration(slot.start), features(fleet, *slot));
        }
        Job { spec: Arc::new(spec), truth: Truth::new(runs) }
    };
    let jobs: Vec<Job> = sizes.iter().enumerate().map(job).collect();
    let policy = Policy::named(policy).map_err(|error| error.to_string())?;
    let column = |at: SimTime| (at.as_micros() / duration(1).as_micros()) as u32;
    let mut slots = vec![Slot::default(); jobs.len()];
    for span in replay(Arc::clone(fleet), &jobs, &policy, ReplayOptions::default())
        .map_err(|error| error.to_string())?
        .spans
    {
        let nodes = span.placement.nodes().map(|node| 1 << node.0).sum();
        slots[span.job.0 as usize - 1] = Slot { start: column(span.start), end: column(span.end), nodes };
    }
    Ok(slots)
}
