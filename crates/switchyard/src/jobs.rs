//! The jobs of a trace or a generator, as a table.

use serde::Serialize;
use serde_json::Value;
use switchyard_runs::RunRequest;
use switchyard_runs::resolve::SingleRun;
use switchyard_settings::FrontEnd;
use switchyard_traces::{Keep, WriteFormat, write};

use crate::options::Options;
use crate::origin::Origin;
use crate::{Error, ErrorKind, Simulation, Table};

/// The result of [`Simulation::jobs`].
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Jobs {
    /// One row for each job, with the columns of `switchyard convert --to csv`. Times are in seconds.
    pub table: Table,
    /// What the reader skipped or assumed.
    pub notes: Vec<String>,
}

impl Simulation {
    /// Loads or generates the jobs, and applies settings such as `load` and `limits` to them. The table can be changed and
    /// passed back as the `trace`.
    ///
    /// # Errors
    /// When a setting or an input is invalid.
    pub fn jobs(&self) -> Result<Jobs, Error> {
        let mut options = Options::new(self, "jobs");
        let input = options.input()?;
        let spec = options.spec(FrontEnd::Replay)?;
        options.session.keep(Keep::Ids);
        let single = SingleRun::open(RunRequest::new(spec, input), &Ok, &mut options.session)?;
        let internal = |error: &dyn std::error::Error| Error::new(ErrorKind::Internal, error.to_string());
        let mut text = Vec::new();
        let report = write(&single.instance.workload, WriteFormat::Csv, &mut text)
            .map_err(|error| internal(&error))?;
        // The first line counts the jobs, and the others say what the table has no column for.
        report.to_string().lines().skip(1).for_each(|note| options.session.say(note.to_owned()));
        let mut table = table_of(&text).map_err(|error| internal(&error))?;
        let (origin, jobs) = (Origin::of(&single.instance.workload, self), &single.instance.workload.jobs);
        origin.add_keys(&mut table, jobs, &|job| job.spec.id);
        origin.add_dates(&mut table, "submitted_at", jobs, &|job| Some(job.spec.submit));
        Ok(Jobs { table, notes: crate::keywords::in_notes(options.session.into_notes()) })
    }
}

fn table_of(text: &[u8]) -> csv::Result<Table> {
    let mut reader = csv::Reader::from_reader(text);
    let rows = reader.records().collect::<Result<Vec<_>, _>>()?;
    let mut table = Table::default();
    for (index, name) in reader.headers()?.iter().enumerate() {
        table.add(name, &rows, &|row| cell(name, &row[index]));
    }
    Ok(table)
}

fn cell(column: &str, text: &str) -> Value {
    match column {
        _ if text.is_empty() => Value::Null,
        "job_id" | "nodes" | "tasks" | "cpus" | "gpus" | "memory_mib" => text.parse::<u64>().ok().into(),
        "submit" | "runtime" | "limit" | "qos_factor" | "wait" => text.parse::<f64>().ok().into(),
        _ => text.into(),
    }
}
