//! Jobs by hand: a table of up to 26 jobs with its cluster and policy, and the run that it stands for.

mod examples;
mod keys;
mod paste;
mod row;
mod rule;
mod schedule;
#[cfg(test)]
mod tests;

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::{FleetSpec, Resources, SimTime};
use switchyard_runs::run_source::{JobSource, RunSource};
use switchyard_sim::{Environment, ListedJob, Scenario, Timing, WorkloadSource};

pub use self::examples::EXAMPLES;
pub use self::row::{Column, Minutes, Row};
pub use self::rule::Rule;
pub use self::schedule::{Schedule, Turn};
use crate::names::Names;
use switchyard_actions::accounts::BY_ROW;

const NAME: &str = "Jobs by hand";
/// The scenario's description is the link to its table, because a policy's run leaves out the columns that it doesn't use.
const ABOUT: &str = "Made from #v=1&scene=jobs&";
const NODE: Resources = Resources { cpus: 96, gpus: 8, memory_mib: 0 };
/// More turns than this can't be drawn, and would make typing slow.
const MOST_TURNS: u32 = 500;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct JobTable {
    pub rows: Vec<Row>,
    pub names: Names,
    pub nodes: u32,
    pub rule: Rule,
    pub quantum: Minutes,
    pub highest_first: bool,
    /// Whether the priority policy suspends jobs.
    pub preemptive: bool,
    /// Whether backfill reserves a start for every pending job, instead of only the first.
    pub conservative: bool,
    pub hides_answers: bool,
}

/// What the visitor does with the table. Its settings change through `Intent::EditSetting`, with the keys of its link.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TableIntent {
    /// The text so far in a field, such as `B.runtime` or `quantum`.
    Type(Arc<str>, Arc<str>),
    /// The focus has left that field.
    Leave,
    /// The field that has the focus, which may be empty, and the text.
    Paste(Arc<str>, Arc<str>),
    Add,
    Remove(usize),
    Example(usize),
    NextEvent,
    PreviousEvent,
}

/// The letter by which fields refer to this row, and its job's default name.
pub const fn letter(row: usize) -> char {
    (b'A' + (row % JobTable::MOST_JOBS) as u8) as char
}

/// The number of that job's color.
pub const fn color(row: usize) -> u8 {
    BY_ROW[row % BY_ROW.len()]
}

impl JobTable {
    pub const MOST_JOBS: usize = 26;
    pub const MOST_NODES: u32 = 16;

    /// The table of this run, if it is the scene's. Its seed, lease and price may differ.
    pub fn of(source: &RunSource) -> Option<JobTable> {
        let own = &source.scenario;
        let table = JobTable::from_keys(own.about.as_ref()?.strip_prefix(ABOUT)?).ok()?;
        let mut plain = Scenario { price: own.price, ..table.source()?.scenario };
        (plain.seed, plain.timing.lease_micros) = (own.seed, own.timing.lease_micros);
        (plain == *own).then_some(table)
    }

    /// Its run, in which jobs start exactly as in its [`Schedule`]. Links name this run, so it must not change.
    pub fn source(&self) -> Option<RunSource> {
        let job = |(index, row): (usize, &Row)| {
            let mut job = ListedJob::default();
            (job.at, job.nodes) = (row.arrival.moment(), row.nodes);
            (job.runs, job.limit) = (row.runtime.duration(), self.limit(row).duration());
            (job.priority, job.account) = (row.priority, letter(index).to_string().into());
            job.label = Some(format!("Job {}", self.names.get(index)).into());
            job
        };
        let policy = self.policy()?;
        let scenario = Scenario {
            name: NAME.into(),
            about: Some(format!("{ABOUT}{}", self.to_keys()).into()),
            fleet: Some(self.fleet()),
            workload: WorkloadSource::Jobs(self.rows.iter().enumerate().map(job).collect()),
            policy: Arc::clone(&policy.name),
            policies: policy.textbook().map(|_| policy).into_iter().collect(),
            replicas: 1,
            // Every keystroke replays the run, so heartbeats are rare.
            timing: Timing {
                tick_micros: 10_000_000,
                report_micros: 60_000_000,
                suspect_micros: 130_000_000,
                lease_micros: 300_000_000,
                drift_ppm: 0,
                ..Timing::default()
            },
            ..Scenario::yard(1)
        };
        let environment = Environment { instant: true, ..Environment::default() };
        Some(RunSource::new(Scenario { environment, ..scenario }, JobSource::Scenario))
    }

    fn fleet(&self) -> FleetSpec {
        let mut fleet = FleetSpec::uniform(NAME, self.nodes, NODE);
        fleet.classes[0].nodes_per_rack = self.nodes;
        fleet
    }

    /// The time limit that the scheduler sees. No policy can see runtimes, so all but backfill get exact limits.
    pub fn limit(&self, row: &Row) -> Minutes {
        if self.rule == Rule::Backfill { row.limit } else { row.runtime }
    }

    /// The columns that matter with this cluster and policy.
    pub fn columns(&self) -> Vec<Column> {
        let matters = |column: &Column| match column {
            Column::Arrival | Column::Runtime => true,
            Column::Nodes => self.nodes > 1,
            Column::Limit => self.rule == Rule::Backfill,
            Column::Priority => self.rule == Rule::Priority,
        };
        Column::ALL.into_iter().filter(matters).collect()
    }

    /// Adds a copy of the last job.
    pub fn with_another_job(mut self) -> Result<JobTable, String> {
        self.rows.extend(self.rows.last().copied());
        self.checked()
    }

    pub fn without(mut self, row: usize) -> Result<JobTable, String> {
        if row < self.rows.len() {
            self.rows.remove(row);
            self.names = self.names.without(row);
        }
        self.checked()
    }

    fn checked(mut self) -> Result<JobTable, String> {
        if !(1..=Self::MOST_JOBS).contains(&self.rows.len()) {
            return Err(format!("the table must have 1 to {} jobs", Self::MOST_JOBS));
        }
        self.names = self.names.resized(self.rows.len());
        for (index, row) in self.rows.iter().enumerate() {
            let job = self.names.get(index);
            if row.nodes > self.nodes {
                return Err(format!(
                    "job {job} needs {} nodes, but the cluster has {}",
                    row.nodes, self.nodes
                ));
            } else if row.limit < row.runtime {
                return Err(format!(
                    "job {job} runs for {}, so a time limit of {} would kill it",
                    row.runtime, row.limit
                ));
            }
        }
        if self.rule == Rule::RoundRobin && self.quantum < self.shortest_quantum() {
            return Err(format!(
                "these jobs need a quantum of at least {}, or there are too many turns to draw",
                self.shortest_quantum()
            ));
        }
        Ok(self)
    }

    fn shortest_quantum(&self) -> Minutes {
        Minutes(self.rows.iter().map(|row| row.runtime.0).sum::<u32>().div_ceil(MOST_TURNS))
    }

    /// The same jobs under another policy. The quantum grows if it has to, because it can only be edited under round robin.
    pub fn under(&self, rule: Rule) -> JobTable {
        let least = if rule == Rule::RoundRobin { self.shortest_quantum() } else { self.quantum };
        JobTable { rule, quantum: self.quantum.max(least), ..self.clone() }
    }

    /// The time of the event after `now`, or of the one before it.
    pub fn event_from(&self, now: SimTime, is_forward: bool) -> Option<SimTime> {
        let mut times = self.schedule()?.events.into_iter().map(Minutes::moment);
        if is_forward {
            times.find(|at| *at > now)
        } else {
            Some(times.rfind(|at| *at < now).unwrap_or_default())
        }
    }
}
