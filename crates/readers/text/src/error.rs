//! Errors from reading a file, each with its location, what was expected and what was found.

use switchyard_format::shown;
use thiserror::Error;

use crate::admit::describe_limit;

/// What a file is, and what to do with it.
pub type Description = (&'static str, &'static str);

/// The first error in a file. Each message is one sentence that gives the location and a remedy.
///
/// In every variant, `file` is the file's name, lines and columns count from 1, and `found` is what the file had
/// instead of what was `expected`.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[allow(missing_docs, reason = "the common fields are described above")]
pub enum ReadError {
    /// The file is empty.
    #[error("{file} is empty")]
    Empty { file: String },
    /// The file is compressed in a way that can't be read here.
    #[error("{file} is compressed ({tool}); decompress it first with {tool} -d")]
    Compressed {
        file: String,
        /// The compression tool.
        tool: &'static str,
    },
    /// The file is compressed, but damaged.
    #[error(
        "{file} can't be decompressed ({tool}): {problem}; compress it again, or use the uncompressed file"
    )]
    Unpack {
        file: String,
        /// The compression tool.
        tool: &'static str,
        problem: String,
    },
    /// The file expands so much that it is probably a decompression bomb.
    #[error(
        "{file} expands to more than {ratio} times its size (at least {mebibytes} MiB), which is unusual for \
         a trace; if that is expected, decompress it first"
    )]
    UnpacksTooFar {
        file: String,
        /// The compression ratio that was exceeded.
        ratio: u64,
        /// How much was decompressed before stopping, in MiB.
        mebibytes: u64,
    },
    /// An I/O error occurred while reading.
    #[error("{file} could not be read completely: {problem}")]
    Unreadable { file: String, problem: String },
    /// A line is too long.
    #[error("{file}, line {line}: the line is longer than {mebibytes} MiB; expected one job per line")]
    LongLine {
        file: String,
        line: u64,
        /// The maximum length of a line, in MiB.
        mebibytes: u64,
    },
    /// A document that must be read as a whole is too large.
    #[error("{file} is larger than {mebibytes} MiB, the limit for this kind of file")]
    TooLarge {
        file: String,
        /// The maximum size, in MiB.
        mebibytes: u64,
    },
    /// The file has more jobs than a trace may have, or than the available memory holds.
    #[error("{file}, line {line}: more than {limit} jobs, {}; split the file, for example by month", describe_limit(.limit))]
    TooManyJobs {
        file: String,
        line: u64,
        /// The maximum number of jobs.
        limit: u64,
    },
    /// The file isn't text.
    #[error(
        "{file}, line {line}: found a null byte, so the file is binary, or UTF-16 without a byte order mark; save it as UTF-8"
    )]
    Binary { file: String, line: u64 },
    /// The file is a web page, such as a login page that was downloaded by mistake.
    #[error(
        "{file}, line {line}: this is a web page, possibly an error or login page; download the file again; \
         found \"{found}\""
    )]
    WebPage { file: String, line: u64, found: String },
    /// The format isn't recognized.
    #[error(
        "{file}, line {line}: unrecognized format; expected the Standard Workload Format (18 numbers \
         separated by spaces), sacct --parsable2 output (columns separated by \"|\"), a table with a \
         header, or JSON; found \"{found}\""
    )]
    UnknownFormat { file: String, line: u64, found: String },
    /// None of the table's columns is recognized.
    #[error(
        "{file}, line {line}: the columns of this table are not recognized; rename them in the header \
         to submit, runtime, and procs or gpus; found \"{found}\""
    )]
    UnknownTable { file: String, line: u64, found: String },
    /// The table lacks a column that every job needs.
    #[error(
        "{file}, line {line}: no column was recognized as {meaning}; rename the matching column in the header, \
         or add such a column; found \"{found}\""
    )]
    NoMeaning {
        file: String,
        /// The header's line, starting at 1.
        line: u64,
        /// The meaning of the missing column.
        meaning: &'static str,
        /// The header.
        found: String,
    },
    /// Two columns have the same name.
    #[error("{file}, line {line}: duplicate column \"{column}\"; remove or rename one of them")]
    RepeatedColumn {
        file: String,
        /// The header's line, starting at 1.
        line: u64,
        /// The repeated name.
        column: String,
    },
    /// A column mapping names an unknown meaning, or a column that the table doesn't have.
    #[error("{file}: invalid column setting \"{found}\": {problem}")]
    ColumnMeaning {
        file: String,
        /// What was given.
        found: String,
        problem: String,
    },
    /// The file looks like the Standard Workload Format, but is separated by semicolons.
    #[error(
        "{file}, line {line}: this looks like the Standard Workload Format, but the fields are separated by \
         \";\" (which starts a comment in that format) instead of spaces; found \"{found}\""
    )]
    SemicolonFields { file: String, line: u64, found: String },
    /// The file has sacct's columns, but they aren't separated by `|`.
    #[error(
        "{file}, line 1: these sacct columns are separated by \"{separator}\" instead of \"|\"; export the \
         file with sacct --parsable2"
    )]
    OtherSeparator {
        file: String,
        /// The separator that was found.
        separator: char,
    },
    /// A field has an invalid value.
    #[error("{file}, line {line}, field {number} ({name}): expected {expected}, found \"{found}\"{}", encoding_hint(.found))]
    Field {
        file: String,
        line: u64,
        /// The field's position in its row, starting at 1.
        number: u64,
        /// The field's name.
        name: String,
        expected: &'static str,
        found: String,
    },
    /// A row has too few fields, or too many to repair.
    #[error("{file}, line {line}: expected {expected} fields, found {found}")]
    FieldCount {
        file: String,
        line: u64,
        /// The expected number of fields.
        expected: u64,
        /// The number of fields in the row.
        found: u64,
    },
    /// The file is malformed JSON, or JSON with the wrong structure.
    #[error("{file}, line {line}, column {column}: {problem}")]
    Json { file: String, line: u64, column: u64, problem: String },
    /// A member of a JSON file has an invalid value.
    #[error("{file}, {member}: expected {expected}, found \"{found}\"")]
    Member {
        file: String,
        /// Where it is, as in `jobs[3].res`; entries count from 0.
        member: String,
        expected: &'static str,
        found: String,
    },
    /// A dump has no header, and the order of its columns is unknown.
    #[error(
        "{file}, line 1: there is no header, and the order of the {found} columns is unknown; add a \
         header line (JobID|Submit|...), or export the file with sacct --parsable2 and without --noheader"
    )]
    NoHeader {
        file: String,
        /// The number of columns.
        found: u64,
    },
    /// A required column is missing.
    #[error(
        "{file}: missing column {missing}; export the file with sacct --parsable2 \
         --format=JobID,User,Account,Submit,Eligible,Start,Elapsed,Timelimit,State,NNodes,NCPUS,AllocTRES,NodeList,Reservation"
    )]
    MissingColumn {
        file: String,
        /// The column, or the columns of which one is needed.
        missing: &'static str,
    },
    /// A job array's range has too many tasks.
    #[error("{file}, line {line}: the array range has more than {limit} tasks")]
    TooManyTasks {
        file: String,
        line: u64,
        /// The maximum number of tasks.
        limit: u64,
    },
    /// A table without a column that it needs.
    #[error("{file}, line {line}: missing column {missing}; expected a header with {columns}")]
    NoColumn {
        file: String,
        /// The header's line, starting at 1.
        line: u64,
        /// The column.
        missing: &'static str,
        /// All columns that are needed.
        columns: String,
    },
    /// A table without rows.
    #[error("{file} has no {rows}; expected at least one row below a header with {columns}")]
    NoRows {
        file: String,
        /// What the rows should describe, such as pods or nodes.
        rows: &'static str,
        /// All columns that are needed.
        columns: String,
    },
    /// All rows were skipped, or there are none.
    #[error("{file} has no usable jobs{why}; expected at least one job that started and ended")]
    NoJobs {
        file: String,
        /// What was skipped, beginning with a colon; empty when there were no rows.
        why: String,
    },
    /// The file is of a known kind that this function doesn't read.
    #[error("{file} is {kind}; {remedy}")]
    OtherKind {
        file: String,
        /// What it is.
        kind: &'static str,
        /// What to do with it.
        remedy: &'static str,
    },
    /// A value has more than one interpretation. Skipping its row wouldn't help, because the whole column has the same
    /// problem.
    #[error("{file}, line {line}, column {name}: \"{found}\" {problem}")]
    Ambiguous {
        file: String,
        line: u64,
        /// The column's name.
        name: String,
        found: String,
        /// The possible interpretations, and how to choose one.
        problem: &'static str,
    },
    /// A whole column has two plausible readings, and only its name can settle which one is meant.
    #[error("{file}: the column \"{column}\" {why}; rename it to \"{}\" or \"{}\"", .names[0], .names[1])]
    TwoReadings {
        file: String,
        /// The column's name.
        column: String,
        /// What is in doubt, as a clause that follows the column's name.
        why: String,
        /// A name for each reading.
        names: Box<[String; 2]>,
    },
}

impl ReadError {
    /// Converts an I/O error, unwrapping a `ReadError` if it contains one.
    pub fn of_io(file: &str, error: std::io::Error) -> ReadError {
        match error.downcast::<ReadError>() {
            Ok(refused) => refused,
            Err(error) => ReadError::Unreadable { file: file.to_owned(), problem: error.to_string() },
        }
    }

    /// The error for a file that can't be used here.
    pub fn other_kind(file: &str, (kind, remedy): Description) -> ReadError {
        ReadError::OtherKind { file: file.to_owned(), kind, remedy }
    }

    pub fn two_readings(file: &str, column: &str, why: &str, names: [String; 2]) -> ReadError {
        let (file, column) = (file.to_owned(), shown(column));
        ReadError::TwoReadings { file, column, why: why.to_owned(), names: Box::new(names) }
    }

    /// The error for a column that could be in either of two units.
    pub fn two_units(file: &str, column: &str, why: &str, units: [&str; 2]) -> ReadError {
        ReadError::two_readings(file, column, why, units.map(|unit| format!("{} ({unit})", shown(column))))
    }

    /// The line of the damaged row, if the rest of the file could be read without it.
    pub fn damaged_line(&self) -> Option<u64> {
        match self {
            ReadError::Field { line, .. } | ReadError::FieldCount { line, .. } => Some(*line),
            _ => None,
        }
    }
}

fn encoding_hint(found: &str) -> String {
    if found.contains(char::REPLACEMENT_CHARACTER) {
        format!("; {}", switchyard_format::INVALID_UTF8)
    } else {
        String::new()
    }
}

/// A [`ReadError::Field`], with `found` shortened for the message.
pub fn wrong_field(
    file: &str,
    line: u64,
    number: usize,
    name: &str,
    expected: &'static str,
    found: &str,
) -> ReadError {
    let (file, name) = (file.to_owned(), name.to_owned());
    ReadError::Field { file, line, number: number as u64, name, expected, found: shown(found) }
}
