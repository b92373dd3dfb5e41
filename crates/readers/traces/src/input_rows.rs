//! Keeps the rows of a table beside its jobs, for custom schedulers and for joining results to the input.

use switchyard_model::{InputRows, InputTable};
use switchyard_text::sheet::heading::{self, is_among};
use switchyard_text::sheet::{Cells, Layout, Split, date, unguarded};
use switchyard_workload::{Place, Row};

use crate::table;

/// What accounting systems and textbooks record of a job's run, apart from the columns that the readers know.
const OUTCOMES: &str = "turnaround turnaroundtime tat jct ct wt rt response responsetime waiting queuetime queuedtime \
    queuedelay slowdown boundedslowdown stretch burst bursttime cputime cputimeraw gputime totalcpu usercpu systemcpu cput \
    cpuhours gpuhours corehours nodehours exitcode derivedexitcode exitstatus failtime suspended timesuspended planned \
    plannedcpu plannedcpuraw reserved resvcpu resvcpuraw nodelist failednode modtime restarts";
/// The beginnings of the names of measured usage in Slurm, PBS and Grid Engine.
const USAGE: &str = "maxrss maxvmsize maxpages maxdisk averss avecpu avevmsize avepages avedisk tresusage consumedenergy \
    resourcesused ruutime rustime";
/// Words that don't change a name's meaning, unlike "predicted".
const REAL: [&str; 7] = ["actual", "true", "real", "recorded", "measured", "observed", "total"];

/// How much of a table [`Opened::read_jobs`](crate::Opened::read_jobs) keeps, apart from the jobs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Keep {
    /// Only the jobs.
    #[default]
    Nothing,
    /// The position of each job's row, and its own ID.
    Ids,
    /// Also the columns that the reader doesn't use, except those that record how the jobs really ran.
    Columns,
}

/// Whether a column of this name records how a job really ran.
fn is_outcome(name: &str) -> bool {
    let (key, whole) = (heading::parse(name).0, heading::key(name));
    let bare = REAL.iter().filter_map(|word| {
        [&key, &whole].into_iter().find_map(|key| key.strip_prefix(word).or_else(|| key.strip_suffix(word)))
    });
    table::is_outcome(name)
        || is_among(&key, OUTCOMES)
        || is_among(&whole, OUTCOMES)
        || USAGE.split(' ').any(|start| key.starts_with(start))
        || bare.into_iter().any(|rest| table::is_outcome(rest) || is_among(rest, OUTCOMES))
}

/// Collects the rows that become jobs.
#[derive(Debug, Default)]
pub(crate) struct Keeper {
    /// The kept rows, or `None` if nothing is kept.
    rows: Option<InputRows>,
    id: Option<usize>,
    extra: Vec<usize>,
    /// The line of each row, in ascending order.
    lines: Vec<u64>,
}

impl Keeper {
    /// Creates a collector. `unused` has the indexes of the columns that the reader doesn't use.
    pub(crate) fn new(keep: Keep, names: &[&str], id: Option<usize>, unused: &[usize]) -> Keeper {
        if keep == Keep::Nothing {
            return Keeper::default();
        }
        let (mut rows, mut extra) = (InputRows::default(), Vec::new());
        rows.id_column = id.and_then(|id| names.get(id)).map(|name| (*name).to_owned());
        for (place, &name) in names.iter().enumerate().filter(|_| keep == Keep::Columns) {
            if is_outcome(name) {
                rows.hidden.push(name.to_owned());
            } else if unused.contains(&place) && !name.is_empty() && rows.names.iter().all(|own| own != name)
            {
                rows.names.push(name.to_owned());
                extra.push(place);
            }
        }
        Keeper { rows: Some(rows), id, extra, lines: Vec::new() }
    }

    /// Notes how the table writes numbers and dates, until a row has become a job.
    pub(crate) fn look_at(&mut self, layout: &Layout, row: &Cells, submit: Option<usize>) {
        if let Some(rows) = self.rows.as_mut().filter(|_| self.lines.is_empty()) {
            rows.has_decimal_commas = layout.split == Split::At(b';') || layout.declares("decimal=comma");
            rows.utc_offset = submit.and_then(|place| date::utc_offset(row.as_written(place)));
        }
    }

    pub(crate) fn add<'a>(&mut self, line: u64, position: u64, cell: impl Fn(usize) -> &'a str) {
        let Some(rows) = &mut self.rows else { return };
        let cell = |place: usize| unguarded(cell(place));
        rows.push(position, self.id.map_or("", cell), self.extra.iter().copied().map(cell));
        self.lines.push(line);
    }

    /// Builds the table. `jobs` must have their final IDs.
    pub(crate) fn finish(self, jobs: &[Row]) -> InputTable {
        let Keeper { rows: Some(mut rows), lines, .. } = self else { return InputTable::NONE };
        let row_of = |job: &Row| match job.place {
            Place::Line(line) => Some((job.spec.id, lines.binary_search(&line).ok()?)),
            _ => None,
        };
        let jobs = jobs.iter().filter_map(row_of).collect();
        if !rows.names.is_empty() {
            rows.lines = lines;
        }
        rows.finish(jobs)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn outcomes_are_hidden_and_predictions_are_not() {
        let hidden = "duration|Run time (min)|end_time|state|wait_s|ElapsedRaw|CPUTime|MaxRSS|actual_runtime|\
                      runtime (true)|true_duration_min|gpu_hours|Turnaround Time";
        hidden.split('|').for_each(|name| assert!(is_outcome(name), "{name}"));
        let shown =
            "predicted_runtime|runtime_estimate|runtime (predicted)|deadline|priority|model|max_gpus|total";
        shown.split('|').for_each(|name| assert!(!is_outcome(name), "{name}"));
    }
}
