//! Reads job files, and reports what was skipped or changed.

use std::fmt::Display;
use std::path::Path;

use switchyard_scheduler::Policy;
use switchyard_traces::{Keep, Opened, ReadError, ReadOptions, read_text};
use switchyard_workload::{Report, SkipReason, Workload};

use crate::options::FormatArgs;
use crate::{Error, Session, WarningKind, open};

/// Reads the jobs in a file.
pub fn file(path: &Path, format: &FormatArgs, session: &mut Session) -> Result<Workload, Error> {
    let read = read(session.open(path)?, format, Keep::Nothing)?;
    Ok(reported(&open::name_of(path), read, session))
}

/// Adds a reader's report on the file `name` to the session's notes, and returns the data.
pub fn reported<T>(name: &str, (read, report): (T, impl Display), session: &mut Session) -> T {
    session.say(format!("{name}: {report}"));
    read
}

/// Adds the reader's report to the session's notes. Columns that a custom scheduler can read don't count as unused.
pub fn report_jobs(name: &str, workload: &Workload, report: &mut Report, session: &mut Session) {
    let table = &workload.input_table;
    if session.has_schedulers() && !table.names().is_empty() {
        report.unmodelled.retain(|column| !table.names().contains(&column.field));
        report.notes.push(format!("Extra columns for the scheduler: {}.", table.names().join(", ")));
        for column in table.names() {
            let is_mostly_numbers = table.non_numbers(column).nth(workload.jobs.len() / 2).is_none();
            if let Some((line, cell)) = table.non_numbers(column).next().filter(|_| is_mostly_numbers) {
                let cell = excerpt(cell);
                report
                    .notes
                    .push(format!("The column {column} isn't numeric, because line {line} has {cell:?}."));
            }
        }
    }
    session.say(format!("{name}: {report}"));
    warn_of_dropped_jobs(name, report, session);
}

/// Refuses jobs whose priority column has a cell that the policy can't rank. Other policies accept any text there.
pub fn check_priorities(workload: &Workload, policy: &Policy) -> Result<(), Error> {
    let table = &workload.input_table;
    let Some(column) = policy.textbook().and_then(|policy| policy.column(table.names())) else {
        return Ok(());
    };
    let Some((line, cell)) = table.non_numbers(column).min() else { return Ok(()) };
    let problem =
        format!("line {line}: expected a number in the column {column}, but found {:?}", excerpt(cell));
    Err(Error::invalid(Path::new(&*workload.name), &problem))
}

/// The start of a cell, for a message.
fn excerpt(cell: &str) -> &str {
    &cell[..cell.floor_char_boundary(60)]
}

pub(crate) fn warn_of_dropped_jobs(name: &str, report: &Report, session: &Session) {
    use SkipReason::{Burst, RepeatedRow, Revoked, Step};
    // Don't count rows whose job has another row, or ran on another cluster.
    let dropped = || {
        report.skipped.iter().filter(|(reason, _)| !matches!(reason, Step | RepeatedRow | Burst | Revoked))
    };
    let count: u64 = dropped().map(|(_, entry)| entry.count).sum();
    if count > 0 {
        let reasons: Vec<_> =
            dropped().map(|(reason, entry)| format!("{} ({})", reason.sentence(), entry.count)).collect();
        let message =
            format!("{name}: skipped {count} of {} jobs: {}.", count + report.jobs, reasons.join(", "));
        session.warn(WarningKind::DroppedJobs, &message);
    }
}

/// The jobs of an open file, for a caller that has the options in `format`. Only here do errors suggest them.
pub fn read(file: Opened<'_>, format: &FormatArgs, keep: Keep) -> Result<(Workload, Report), Error> {
    let (head, options) = (file.source.head().to_owned(), format.options());
    file.read_jobs(&options, keep).map_err(|source| match source {
        _ if let Some(option) = option_for(&source) => Error::Layout { source: Box::new(source), option },
        ReadError::Field { ref found, .. } if found.contains(char::REPLACEMENT_CHARACTER) => source.into(),
        _ if source.damaged_line().is_none() => source.into(),
        _ if can_skip_damage(&head, &options) => Error::Row { source },
        ReadError::FieldCount { .. } => Error::MostRows {
            source,
            remedy: "check that the header names every column, and that values with spaces or separators are quoted",
        },
        _ => Error::MostRows { source, remedy: "convert the whole column" },
    })
}

/// How to get past the error without changing the file.
fn option_for(error: &ReadError) -> Option<String> {
    Some(match error {
        ReadError::UnknownTable { .. } => {
            "map them with --columns submit=COLUMN,runtime=COLUMN,procs=COLUMN".to_owned()
        }
        ReadError::NoMeaning { meaning, .. } => {
            let constant = match *meaning {
                "procs" => ", or procs=1 if each job uses one CPU",
                "submit" => ", or submit=0 if all jobs arrive at once",
                _ => "",
            };
            format!("specify it with --columns {meaning}=COLUMN{constant}")
        }
        ReadError::NoHeader { .. } => "list the columns in order with --columns JobID,Submit,...".to_owned(),
        ReadError::OtherSeparator { .. } => "set the separator with --delimiter".to_owned(),
        _ => return None,
    })
}

/// Whether a file that starts like this would keep at least half of its rows if the damaged ones were skipped.
fn can_skip_damage(head: &str, options: &ReadOptions) -> bool {
    match read_text("", head, &ReadOptions { skip_damaged: true, ..options.clone() }, Keep::Nothing) {
        Ok((_, report)) => 2 * report.skipped.count(SkipReason::Damaged) <= report.rows,
        Err(error) => !matches!(error, ReadError::NoJobs { .. }),
    }
}
