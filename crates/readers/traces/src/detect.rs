//! Detects the format of a trace from its first lines.

use switchyard_format::shown;
use switchyard_text::error::{Description, ReadError};
use switchyard_text::sheet::{Layout, Split, duration, heading, number};
use switchyard_workload::Format;

use crate::{ReadOptions, kind, sacct, swf, table, unsupported};

const NO_HEADER: Description = (
    "a table without a header",
    "add a first line that names its columns in order, with the same separator, such as submit,runtime,procs or \
     pid,arrival,burst",
);

const LABELED_VALUES: Description = (
    "a list of labeled values, not a table",
    "write the labels once, in a header such as pid,arrival,burst, and then one row for each job, such as P1,0,4",
);
const NO_SQUEUE_HEADER: Description = (
    "squeue output without its header",
    "include the header, or the line with the squeue command, and pass it to `switchyard now`",
);

/// The format of a text that begins like this.
pub(crate) fn format_of(file: &str, head: &str) -> Result<Format, ReadError> {
    if head.trim().is_empty() {
        return Err(ReadError::Empty { file: file.to_owned() });
    }
    if crate::slurm_json::recognises(head) {
        return Ok(Format::Sacct);
    }
    if crate::gpu_traces::recognizes(head) {
        return Ok(Format::Csv);
    }
    if let Some(json) = kind::json_of(head) {
        return of_json(&json).map_err(|kind| ReadError::other_kind(file, kind));
    }
    if has_labeled_values(head) {
        return Err(ReadError::other_kind(file, LABELED_VALUES));
    }
    if swf::layout(head).is_some() {
        return Ok(Format::Swf);
    }
    if let Some(format) = by_header(head, None) {
        return Ok(format);
    }
    if let Some(kind) = unsupported::text(head) {
        return Err(ReadError::other_kind(file, kind));
    }
    // No format matches fully. Pick the closest, so that its reader can report what is missing.
    let dump = sacct::layout(head, &ReadOptions::default());
    if dump.is_some_and(|layout| layout.header.is_empty() || sacct::resembles(&layout.names)) {
        return Ok(Format::Sacct);
    }
    match Layout::find(head, None, &table::resembles) {
        Some(layout) if layout.split != Split::Blanks && !layout.header.starts_with(';') => Ok(Format::Csv),
        _ => by_first_line(file, head),
    }
}

fn of_json(json: &str) -> Result<Format, Description> {
    let has = |member: &str| json.starts_with('{') && json.contains(&format!("\"{member}\""));
    if has("switchyard-jobs") {
        return Ok(Format::Json);
    }
    if has("profiles") || has("profile") && has("subtime") {
        return Ok(Format::Batsim);
    }
    let is_own = has("submit_s") && has("each");
    unsupported::json(json).map_or(Ok(if is_own { Format::Json } else { Format::Batsim }), Err)
}

/// Detects a table or a sacct dump, if the text has a header that describes jobs.
fn by_header(head: &str, separator: Option<u8>) -> Option<Format> {
    let layout =
        Layout::find(head, separator, &|names| table::recognises(names) || sacct::recognises(names))?;
    let submit = layout.names.iter().position(|name| heading::key(name) == "submit");
    let first = submit.and_then(|place| layout.values(place).next());
    let first = first.and_then(|text| number::any(text).or_else(|| duration::parse(text)));
    // Less than any date, even as a spreadsheet's serial number.
    let counts_seconds = first.is_some_and(|secs| secs < 25_000.0);
    let lacks_ids = !layout.names.iter().any(|name| sacct::names_a_job(name));
    let is_table = table::is_standard(&layout.names)
        || (lacks_ids || sacct::is_from_other_scheduler(&layout.names)) && table::recognises(&layout.names);
    let is_dump = sacct::recognises(&layout.names) && !is_table && !counts_seconds;
    Some(if is_dump { Format::Sacct } else { Format::Csv })
}

fn by_first_line(file: &str, head: &str) -> Result<Format, ReadError> {
    let mut lines = (1u64..).zip(head.lines().map(str::trim)).filter(|(_, line)| !line.is_empty());
    let Some((number, line)) = lines.find(|(_, line)| !line.starts_with(';')) else {
        return Ok(Format::Swf); // comments only
    };
    if line.starts_with('<') {
        return Err(ReadError::WebPage { file: file.to_owned(), line: number, found: shown(line) });
    }
    if is_headerless_exercise(line) {
        return Err(ReadError::other_kind(file, NO_HEADER));
    }
    if line.contains('|') {
        let names: Vec<String> = line.split('|').map(|name| name.trim().to_owned()).collect();
        if sacct::resembles(&names) || line.contains(|c: char| c.is_ascii_digit()) {
            return Ok(Format::Sacct);
        }
        return Err(ReadError::UnknownTable { file: file.to_owned(), line: number, found: shown(line) });
    }
    let starts_with_number = line.starts_with(|c: char| c.is_ascii_digit());
    if starts_with_number && line.contains(';') {
        return Err(ReadError::SemicolonFields { file: file.to_owned(), line: number, found: shown(line) });
    }
    let numbers = line.split_whitespace().filter_map(number::any).count();
    let words = line.split_whitespace().count();
    let is_row = starts_with_number && words >= 5 && !line.contains(',');
    if numbers >= 15 || is_row && 2 * numbers > words {
        return Ok(Format::Swf);
    }
    if starts_with_number && line.split_whitespace().any(|word| ["PD", "R", "CG"].contains(&word)) {
        return Err(ReadError::other_kind(file, NO_SQUEUE_HEADER));
    }
    if number > 1 && head.trim_start().starts_with(';') {
        return Ok(Format::Swf); // a header above it: the reader says what is wrong with the line
    }
    if is_row || Split::of_header(line).is_some_and(|split| split.cells(line).len() >= 3) {
        if starts_with_number {
            return Err(ReadError::other_kind(file, NO_HEADER));
        }
        return Err(ReadError::UnknownTable { file: file.to_owned(), line: number, found: shown(line) });
    }
    let below_title =
        Layout::find(head, None, &|names| names.len() >= 3 && names.iter().all(|name| name.len() < 40));
    if let Some(table) =
        below_title.filter(|table| table.split != Split::Blanks && table.values(2).next().is_some())
    {
        return Err(ReadError::UnknownTable {
            file: file.to_owned(),
            line: table.line,
            found: shown(&table.header),
        });
    }
    Err(ReadError::UnknownFormat { file: file.to_owned(), line: number, found: shown(line) })
}

/// Whether the lines are like `P1: Arrival = 0, Burst = 4`.
fn has_labeled_values(head: &str) -> bool {
    let is_labeled = |line: &str| {
        let parts = || line.split([':', '=']);
        let pairs = parts()
            .zip(parts().skip(1))
            .filter(|(_, value)| value.trim_start().starts_with(char::is_numeric));
        let labels = Vec::from_iter(
            pairs.filter_map(|(before, _)| before.rsplit([',', ';', '|']).next()).map(heading::key),
        );
        ["arriv", "burst"].iter().all(|word| labels.iter().any(|label| label.contains(word)))
    };
    head.lines().rfind(|line| !line.trim().is_empty()).is_some_and(is_labeled)
}

/// Whether the line is like `P1 0 5`: a name or a number, and a few more numbers.
fn is_headerless_exercise(line: &str) -> bool {
    let cells: Vec<&str> = line.split([',', ' ', '\t']).filter(|cell| !cell.is_empty()).collect();
    (3..=4).contains(&cells.len()) && cells.iter().skip(1).all(|cell| number::is_digits(cell))
}

/// The format of a text whose columns are separated by something unusual.
pub(crate) fn separated(head: &str, delimiter: &str) -> Format {
    if let &[separator] = delimiter.as_bytes()
        && let Some(format) = by_header(head, Some(separator))
    {
        return format;
    }
    let first = head.lines().find(|line| !line.trim().is_empty()).unwrap_or("");
    let jobs = |name: &str| {
        let name = name.split('%').next().unwrap_or("").trim();
        name.eq_ignore_ascii_case("jobid") || name.eq_ignore_ascii_case("jobidraw")
    };
    if first.split(delimiter).any(jobs) { Format::Sacct } else { Format::Csv }
}
