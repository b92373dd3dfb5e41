//! The columns that join a result to its input: the table's own IDs, its rows, and dates.
//!
//! # The columns that identify a job's row
//!
//! | Column | Contents | Present if the input |
//! |---|---|---|
//! | `input_id` | The job's own ID, with its type | is a table or `sacct` output with an ID column |
//! | `input_row` | The position of its row, starting at 0. Skipped rows count too. | is a table or `sacct` output |
//! | `input_index` | Its label in the index, named or not | is a pandas DataFrame |
//! | `submitted_at`, `started_at`, `ended_at` | The simulated times as dates. `never_started` and `jobs().table` have only the first. | has dates |
//!
//! Dates are `datetime` objects in Python, and ISO 8601 strings in Rust and JavaScript. They have a time zone if
//! the input has one. From a file, that is the first job's offset from UTC.

use std::sync::Arc;

use serde_json::Value;
use switchyard_model::calendar::date_of;
use switchyard_model::{ColumnValue, InputTable, JobId, SimTime};
use switchyard_workload::Workload;

use crate::{Simulation, Table};

const MICROS: i64 = 1_000_000;
const DAY: i64 = 86_400;

/// Where the jobs of a run came from.
#[derive(Clone, Debug, Default)]
pub(crate) struct Origin {
    table: InputTable,
    /// The ID column of a table that was passed in as values. Unlike the reader's text, these tell `"7"` from `7`.
    given_ids: Option<Arc<[Value]>>,
    /// The Unix time at which the run starts, if its input has dates.
    start: Option<SimTime>,
    utc_offset: Option<i32>,
}

impl Origin {
    pub(crate) fn of(workload: &Workload, simulation: &Simulation) -> Origin {
        let table = &workload.input_table;
        let trace = simulation.settings.iter().find(|(key, _)| key == "trace");
        let given_ids = trace.zip(table.id_column()).and_then(|((_, trace), name)| match trace {
            Value::Array(rows) if rows.iter().all(Value::is_object) => {
                Some(rows.iter().map(|row| row[name].clone()).collect())
            }
            columns => Some(columns.get(name)?.as_array()?.as_slice().into()),
        });
        // Only a trace that gives its start as a Unix time is known to be in UTC.
        let utc_offset = table.utc_offset().or((workload.unix_start > Some(0)).then_some(0));
        let start = workload.unix_start.map(|_| workload.first_submit());
        Origin { table: table.clone(), given_ids, start, utc_offset }
    }

    /// Adds `input_id` if the input has an ID column, and `input_row` if it is a table.
    pub(crate) fn add_keys<R>(&self, table: &mut Table, rows: &[R], job: &dyn Fn(&R) -> JobId) {
        if self.table.id_column().is_some() {
            table.add("input_id", rows, &|row| self.id(job(row)));
        }
        if !self.table.is_none() {
            table.add("input_row", rows, &|row| self.table.position(job(row)).into());
        }
    }

    /// Adds a column of dates, if the input has dates.
    pub(crate) fn add_dates<R>(
        &self,
        table: &mut Table,
        name: &str,
        rows: &[R],
        at: &dyn Fn(&R) -> Option<SimTime>,
    ) {
        if let Some(start) = self.start {
            table.add(name, rows, &|row| {
                at(row).and_then(|at| self.date(start + at.since(SimTime::ZERO))).into()
            });
        }
    }

    fn id(&self, job: JobId) -> Value {
        if let Some(ids) = &self.given_ids {
            return self
                .table
                .position(job)
                .and_then(|row| ids.get(row as usize))
                .cloned()
                .unwrap_or_default();
        }
        match self.table.id(job) {
            ColumnValue::Integer(id) => id.into(),
            ColumnValue::Text(id) => id.into(),
            other => other.as_f64().into(),
        }
    }

    /// ISO 8601, with the input's offset from UTC if it has one. `None` after the year 9999.
    fn date(&self, unix: SimTime) -> Option<String> {
        let micros = i64::try_from(unix.as_micros()).ok()?;
        let (secs, micros) = (micros / MICROS + i64::from(self.utc_offset.unwrap_or(0)), micros % MICROS);
        let ((year, month, day), secs) = (date_of(secs.div_euclid(DAY)), secs.rem_euclid(DAY));
        let time = format!("{:02}:{:02}:{:02}", secs / 3_600, secs / 60 % 60, secs % 60);
        let fraction = if micros == 0 { String::new() } else { format!(".{micros:06}") };
        let zone = self.utc_offset.map_or_else(String::new, |offset| {
            let (sign, minutes) = (if offset < 0 { '-' } else { '+' }, offset.abs() / 60);
            format!("{sign}{:02}:{:02}", minutes / 60, minutes % 60)
        });
        (year <= 9_999).then(|| format!("{year}-{month:02}-{day:02}T{time}{fraction}{zone}"))
    }
}
