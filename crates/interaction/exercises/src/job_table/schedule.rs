//! The schedule that results from replaying a job table.

use std::sync::Arc;

use switchyard_model::{Job, JobId, JobSpec, PerMille, Shape, SharedSort, Truth};
use switchyard_scheduler::{ReplayOptions, Span, replay};

use super::{JobTable, Minutes, NODE, Row};

/// A time during which a job runs without interruption.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Turn {
    /// The job's row.
    pub job: usize,
    pub start: Minutes,
    pub end: Minutes,
    /// The job's nodes, in ascending order.
    pub nodes: Vec<u32>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Schedule {
    /// Each uninterrupted run of a job, in order of start time.
    pub turns: Vec<Turn>,
    /// When each job first starts.
    pub starts: Vec<Minutes>,
    pub ends: Vec<Minutes>,
    /// Each job's end minus its arrival.
    pub turnarounds: Vec<Minutes>,
    /// Each job's turnaround minus its runtime.
    pub waits: Vec<Minutes>,
    /// Each job's first start minus its arrival.
    pub responses: Vec<Minutes>,
    /// The times at which a job arrives, starts or stops, in order.
    pub events: Vec<Minutes>,
}

impl Schedule {
    pub fn end(&self) -> Minutes {
        self.events.last().copied().unwrap_or_default()
    }

    pub fn mean_wait(&self) -> Minutes {
        mean(&self.waits)
    }

    pub fn mean_response(&self) -> Minutes {
        mean(&self.responses)
    }

    pub fn mean_turnaround(&self) -> Minutes {
        mean(&self.turnarounds)
    }
}

fn mean(times: &[Minutes]) -> Minutes {
    let count = times.len().max(1) as u32;
    Minutes((times.iter().map(|time| time.0).sum::<u32>() + count / 2) / count)
}

impl JobTable {
    /// Replays the table. Returns `None` if a job can't run, which doesn't happen with a table that was read or edited here.
    pub fn schedule(&self) -> Option<Schedule> {
        let job = |(row, id): (&Row, u64)| {
            let shape = Shape::Nodes { nodes: row.nodes, per_node: NODE };
            let mut spec = JobSpec::new(JobId(id), row.arrival.moment(), self.limit(row).duration(), shape);
            spec.qos = PerMille(row.priority);
            Job { spec: Arc::new(spec), truth: Truth::new(row.runtime.duration()) }
        };
        let jobs: Vec<Job> = self.rows.iter().zip(1..).map(job).collect();
        let run =
            replay(Arc::new(self.fleet().build().ok()?), &jobs, &self.policy()?, ReplayOptions::default())
                .ok()?;
        let turn = |span: &Span| Turn {
            job: span.job.0 as usize - 1,
            start: Minutes::at(span.start),
            end: Minutes::at(span.end),
            nodes: span.placement.nodes().map(|node| node.0).collect(),
        };
        let turns: Vec<Turn> = run.spans.iter().map(turn).collect();
        let mut schedule = Schedule {
            events: turns.iter().flat_map(|turn| [turn.start, turn.end]).collect(),
            ..Schedule::default()
        };
        for (index, row) in self.rows.iter().enumerate() {
            let end = turns.iter().rfind(|turn| turn.job == index)?.end;
            let turnaround = end.0.checked_sub(row.arrival.0)?;
            let start = turns.iter().find(|turn| turn.job == index)?.start;
            schedule.starts.push(start);
            schedule.responses.push(Minutes(start.0.checked_sub(row.arrival.0)?));
            schedule.ends.push(end);
            schedule.turnarounds.push(Minutes(turnaround));
            schedule.waits.push(Minutes(turnaround.checked_sub(row.runtime.0)?));
            schedule.events.push(row.arrival);
        }
        schedule.events.shared_sort();
        schedule.events.dedup();
        Some(Schedule { turns, ..schedule })
    }
}
