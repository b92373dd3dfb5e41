//! Hands a table of Jobs by hand to students, as a lab with a schedule board.

use std::sync::Arc;

use switchyard_actions::job_table::{JobTable, Minutes};
use switchyard_model::{Fleet, SharedSort};

use super::schedule::{BACKFILL, Puzzle, Size, simulate};
use crate::lab::Lab;

/// A job's arrival, nodes and minutes.
pub(super) type TableJob = (u32, u32, u32);

/// Columns would be too narrow to drag a job into if there were more.
const MOST_COLUMNS: u32 = 100;
const MOST_MINUTES: u32 = 2_000;

impl Puzzle {
    /// Where backfill helps, the goal is to match it. Otherwise every job can move, and the goal is the better of FCFS and
    /// shortest job first.
    pub(super) fn of_table(jobs: &[TableJob], fleet: &Arc<Fleet>) -> Result<Self, String> {
        let is_valid = |&(arrival, nodes, minutes): &TableJob| {
            arrival <= MOST_MINUTES
                && (1..=fleet.nodes().len()).contains(&(nodes as usize))
                && (1..=MOST_MINUTES).contains(&minutes)
        };
        if !(1..=JobTable::MOST_JOBS).contains(&jobs.len())
            || !jobs.iter().all(is_valid)
            || !jobs.is_sorted_by_key(|job| job.0)
        {
            return Err(format!(
                "a \"table\" needs 1 to 26 jobs that fit the cluster, in order of arrival, with times up to {MOST_MINUTES} minutes"
            ));
        }
        let divides_all =
            |step: &u32| jobs.iter().all(|job| job.0.is_multiple_of(*step) && job.2.is_multiple_of(*step));
        let step = (1..=jobs[0].2).rfind(divides_all).unwrap_or(1);
        let size = |&(arrival, nodes, minutes): &TableJob| Size {
            arrival: arrival / step,
            nodes,
            columns: minutes / step,
        };
        let jobs: Vec<Size> = jobs.iter().map(size).collect();
        let (fcfs, backfill) = (simulate(fleet, &jobs, "fcfs", &[])?, simulate(fleet, &jobs, BACKFILL, &[])?);
        let head = fcfs.iter().zip(&jobs).position(|(slot, job)| slot.start > job.arrival).unwrap_or(0);
        let mut puzzle = Puzzle {
            fleet: Arc::clone(fleet),
            minutes_per_column: step,
            jobs,
            head,
            fcfs,
            goal: backfill.clone(),
            backfill,
            shortest: None,
            precision: Minutes(1),
        };
        if puzzle.meets_goal(&puzzle.fcfs) {
            let shortest = simulate(fleet, &puzzle.jobs, "sjf", &[])?;
            puzzle.head = 0;
            let is_better = puzzle.mean_wait(&shortest) < puzzle.mean_wait(&puzzle.fcfs);
            puzzle.goal = if is_better { &shortest } else { &puzzle.fcfs }.clone();
            puzzle.shortest = Some(shortest);
        }
        if puzzle.columns() > 20 * MOST_COLUMNS {
            return Err("the schedule of this \"table\" has too many steps; use rounder times".to_owned());
        }
        Ok(puzzle)
    }
}

impl Lab {
    /// The lab "Schedule these yourself". Times are rounded up if they don't fit a grid of whole minutes, and it then says so.
    pub fn of_table(table: &JobTable) -> Result<Lab, String> {
        let end = table.schedule().ok_or("these jobs can't be run")?.end().0;
        let step =
            [1, 5, 10, 30, 60].into_iter().find(|step| end <= 100 * step * MOST_COLUMNS).unwrap_or(300);
        let minutes = |hundredths: u32| hundredths.div_ceil(100 * step) * step;
        let mut rows = table.rows.clone();
        rows.shared_sort_by_key(|row| row.arrival);
        let is_exact = rows
            .iter()
            .flat_map(|row| [row.arrival.0, row.runtime.0])
            .all(|time| 100 * minutes(time) == time);
        let rounding =
            if is_exact { String::new() } else { format!(" Times are rounded up to {step}-minute steps.") };
        let jobs: Vec<String> = rows
            .iter()
            .map(|row| format!("[{},{},{}]", minutes(row.arrival.0), row.nodes, minutes(row.runtime.0)))
            .collect();
        let node = |n| {
            format!(
                r#"{{"name":"n{n}","names":["n{n}"],"features":["n{n}"],"count":1,"node":{{"cpus":8,"gpus":8,"memory_mib":0}},"nodes_per_rack":1}}"#
            )
        };
        let (jobs, nodes) = (jobs.join(","), (1..=table.nodes).map(node).collect::<Vec<_>>().join(","));
        let text = format!(
            r#"{{"lab":1,"title":"Schedule these yourself","focused":true,
"scenario":{{"version":1,"name":"Jobs by hand","seed":1,"fleet":{{"name":"small","classes":[{nodes}]}},"policy":"fcfs","replicas":1,"instant":true}},
"steps":[
{{"id":"place","text":"Schedule these jobs yourself. Drag them onto the nodes to meet the goal. No job can start before it arrives.{rounding}",
"board":{{"table":[{jobs}]}},"buttons":[{{"text":"Compare my schedule"}}]}},
{{"id":"compare","text":"Here is your schedule next to those of two policies. Which jobs wait longer in yours, and why?","show_board":"all"}}]}}"#
        );
        Lab::read_generated(text.as_bytes())
    }
}
