//! The table board: the student schedules the jobs of a teacher's table, to reach a mean wait.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_exercises::job_table::{JobTable, Minutes};
use switchyard_exercises::names::Names;
use switchyard_model::{FleetSpec, NodeClass, Resources, SharedSort};

use super::Choice;
use super::schedule::{BACKFILL, Puzzle, Size, Slot, simulate};

/// A job's arrival, nodes and minutes.
type TableJob = (u32, u32, u32);

/// Columns would be too narrow to drag a job into if there were more.
const MOST_COLUMNS: u32 = 100;
const MOST_MINUTES: u32 = 2_000;

#[derive(Clone, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields)]
pub struct TableSpec {
    #[cfg_attr(feature = "schemars", schemars(range(min = 1, max = 16)))]
    nodes: u32,
    /// Each job's arrival, nodes and minutes, in order of arrival.
    #[cfg_attr(
        feature = "schemars",
        schemars(with = "Vec<(u32, std::num::NonZeroU32, std::num::NonZeroU32)>")
    )]
    jobs: Vec<TableJob>,
    /// The jobs' names, such as `P1,P2`. By default, they are numbered.
    #[serde(skip_serializing_if = "Option::is_none")]
    names: Option<String>,
    /// The highest mean wait that meets the goal, in minutes.
    #[cfg_attr(feature = "schemars", schemars(range(min = 0)))]
    goal: f64,
}

impl TableSpec {
    /// A table of Jobs by hand, with the best known mean wait as its goal. If its times had to be rounded up to fit the
    /// grid, this also returns the grid's step in minutes.
    pub fn of(table: &JobTable) -> Result<(TableSpec, Option<u32>), String> {
        let end = table.schedule().ok_or("these jobs can't be run")?.end().0;
        let step =
            [1, 5, 10, 30, 60].into_iter().find(|step| end <= 100 * step * MOST_COLUMNS).unwrap_or(300);
        let minutes = |time: Minutes| time.0.div_ceil(100 * step) * step;
        let mut order = Vec::from_iter(0..table.rows.len());
        order.shared_sort_by_key(|job| table.rows[*job].arrival);
        let rows: Vec<_> = order.iter().map(|job| table.rows[*job]).collect();
        let names = Some(order.iter().map(|job| table.names.get(*job)).collect::<Vec<_>>().join(","));
        let is_rounded =
            rows.iter().flat_map(|row| [row.arrival, row.runtime]).any(|time| 100 * minutes(time) != time.0);
        let jobs = rows.iter().map(|row| (minutes(row.arrival), row.nodes, minutes(row.runtime))).collect();
        let spec = TableSpec { nodes: table.nodes, jobs, names, goal: 0.0 };
        let [.., best] = spec.mean_waits()?;
        Ok((TableSpec { goal: best, ..spec }, is_rounded.then_some(step)))
    }

    /// The mean wait under FCFS, under backfill, and in the best schedule that a search finds.
    pub fn mean_waits(&self) -> Result<[f64; 3], String> {
        let puzzle = self.puzzle()?;
        Ok([&puzzle.fcfs, &puzzle.backfill, &puzzle.plan(&best_moves(&puzzle))]
            .map(|slots| f64::from(puzzle.mean_wait(slots).0) / 100.0))
    }

    pub(super) fn puzzle(&self) -> Result<Puzzle, String> {
        self.check()?;
        let divides_all = |step: &u32| {
            self.jobs.iter().all(|job| job.0.is_multiple_of(*step) && job.2.is_multiple_of(*step))
        };
        let step = (1..=self.jobs[0].2).rfind(divides_all).unwrap_or(1);
        let size = |&(arrival, nodes, minutes): &TableJob| Size {
            arrival: arrival / step,
            nodes,
            columns: minutes / step,
        };
        let jobs: Vec<Size> = self.jobs.iter().map(size).collect();
        let fleet = FleetSpec::of("table", (1..=self.nodes).map(node).collect());
        let fleet = Arc::new(fleet.build().map_err(|error| error.to_string())?);
        let under = |policy| simulate(&fleet, &jobs, policy, &[]);
        let (fcfs, backfill, shortest) = (under("fcfs")?, under(BACKFILL)?, under("sjf")?);
        let starts = |slots: &[Slot]| slots.iter().map(|slot| slot.start).sum::<u32>();
        let puzzle = Puzzle {
            fleet,
            minutes_per_column: step,
            jobs,
            names: self.names.as_ref().map_or(Ok(Names::LETTERS), |names| {
                Names::from_link(names, self.jobs.len()).map(|names| names.spelled_out(self.jobs.len()))
            })?,
            head: 0,
            fcfs,
            goal: Vec::new(),
            shortest: (starts(&shortest) < starts(&backfill)).then_some(shortest),
            backfill,
            target: Some(Minutes((100.0 * self.goal).round() as u32)),
        };
        if puzzle.columns() > 20 * MOST_COLUMNS {
            return Err("the schedule of this \"table\" has too many steps; use rounder times".to_owned());
        }
        Ok(puzzle)
    }

    fn check(&self) -> Result<(), String> {
        let is_valid = |&(arrival, nodes, minutes): &TableJob| {
            arrival <= MOST_MINUTES
                && (1..=self.nodes).contains(&nodes)
                && (1..=MOST_MINUTES).contains(&minutes)
        };
        if self.nodes > JobTable::MOST_NODES || !(0.0..=100_000.0).contains(&self.goal) {
            return Err("a \"table\" needs 1 to 16 nodes, and a goal of 0 to 100,000 minutes".to_owned());
        }
        if !(1..=JobTable::MOST_JOBS).contains(&self.jobs.len())
            || !self.jobs.iter().all(is_valid)
            || !self.jobs.is_sorted_by_key(|job| job.0)
        {
            return Err(format!(
                "a \"table\" needs 1 to 26 jobs that fit its nodes, in order of arrival, with times up to {MOST_MINUTES} minutes"
            ));
        }
        Ok(())
    }
}

/// A node with its name as a feature, so that a job can ask for it.
fn node(number: u32) -> NodeClass {
    let class = NodeClass::new(&format!("n{number}"), 1, Resources { cpus: 8, gpus: 8, memory_mib: 0 });
    NodeClass { names: vec![Arc::clone(&class.name)], features: vec![Arc::clone(&class.name)], ..class }
}

/// The moves of a good schedule. It moves one job in the order for as long as that helps, so it may not be optimal.
pub(super) fn best_moves(puzzle: &Puzzle) -> Vec<Choice> {
    let count = puzzle.jobs.len();
    let (mut best, mut least) = (Vec::new(), puzzle.mean_wait(&puzzle.plan(&[])));
    let (mut order, mut has_improved) = (Vec::from_iter(0..count), true);
    while std::mem::take(&mut has_improved) {
        for (from, to) in (0..count).flat_map(|from| (0..count).map(move |to| (from, to))) {
            let mut other = order.clone();
            let job = other.remove(from);
            other.insert(to, job);
            let moves = place_in_order(puzzle, &other);
            let wait = puzzle.mean_wait(&puzzle.plan(&moves));
            if wait < least {
                (order, best, least, has_improved) = (other, moves, wait, true);
            }
        }
    }
    best
}

/// Starts each job as early as it fits on adjacent nodes. One that would end beyond the grid stays in the queue.
fn place_in_order(puzzle: &Puzzle, order: &[usize]) -> Vec<Choice> {
    let mut busy = vec![0_u32; puzzle.columns() as usize];
    let place = |&job: &usize| {
        let size = puzzle.jobs[job];
        let (columns, nodes) = (size.columns as usize, (1_u32 << size.nodes) - 1);
        let (start, row) = (size.arrival as usize..=busy.len() - columns).find_map(|start| {
            let taken = busy[start..start + columns].iter().fold(0, |all, nodes| all | nodes);
            Some((start, (0..=puzzle.rows() - size.nodes).find(|row| nodes << row & taken == 0)?))
        })?;
        busy[start..start + columns].iter_mut().for_each(|taken| *taken |= nodes << row);
        Some((job, puzzle.place_near(job, (start as u32).cast_signed(), row.cast_signed())))
    };
    order.iter().filter_map(place).collect()
}
