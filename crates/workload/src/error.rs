//! Why a file is no workload: where, what was expected, what stood there.

use switchyard_site::parse::entries::EntriesError;
pub(crate) use switchyard_site::parse::shown;
use thiserror::Error;

/// The first thing in a file that can't be read. Each message is one sentence with place and remedy.
///
/// In every variant, `file` is the file's name, lines and columns count from 1, and `found` is what the file had instead of
/// what was `expected`.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[allow(missing_docs, reason = "the common fields are described above")]
pub enum ReadError {
    /// Nothing in it.
    #[error(
        "{file} is empty; expected jobs in the Standard Workload Format, sacct --parsable2 output, a CSV table or JSON"
    )]
    Empty { file: String },
    /// Packed.
    #[error("{file} is compressed ({tool}); decompress it first")]
    Compressed {
        file: String,
        /// The program that made it.
        tool: &'static str,
    },
    /// Packed, but damaged.
    #[error(
        "{file} can't be decompressed ({tool}): {problem}; compress it again, or use the uncompressed file"
    )]
    Unpack {
        file: String,
        /// The program that made it.
        tool: &'static str,
        problem: String,
    },
    /// Packed so tightly that it must be meant to fill the memory.
    #[error(
        "{file} expands to more than {ratio} times its size (at least {mebibytes} MiB), which is unusual for \
         a trace; if that is expected, decompress it first"
    )]
    UnpacksTooFar {
        file: String,
        /// How many times its size.
        ratio: u64,
        /// How far it was unpacked.
        mebibytes: u64,
    },
    /// The file ends in an error of the machine.
    #[error("{file} could not be read completely: {problem}")]
    Unreadable { file: String, problem: String },
    /// A line that no trace has.
    #[error("{file}, line {line}: the line is longer than {mebibytes} MiB; expected one job per line")]
    LongLine {
        file: String,
        line: u64,
        /// How long a line may be.
        mebibytes: u64,
    },
    /// A document that is read as a whole and larger than can be.
    #[error("{file} is larger than {mebibytes} MiB, the limit for this format; split it into smaller files")]
    TooLarge {
        file: String,
        /// How large it may be.
        mebibytes: u64,
    },
    /// More jobs than fit into the memory of a usual machine.
    #[error("{file}, line {line}: more than {limit} jobs; split the file, for example by month")]
    TooManyJobs {
        file: String,
        line: u64,
        /// How many are read.
        limit: u64,
    },
    /// Not text.
    #[error(
        "{file} is not a text file (it has a null byte at offset {offset}); expected jobs in the Standard \
         Workload Format, sacct --parsable2 output, a CSV table or JSON"
    )]
    Binary {
        file: String,
        /// Where the first zero byte is.
        offset: u64,
    },
    /// A web page, as one gets it instead of a file behind a login.
    #[error(
        "{file}, line {line}: this is a web page, possibly an error or login page; download the file again; \
         found \"{found}\""
    )]
    WebPage { file: String, line: u64, found: String },
    /// No format that is known.
    #[error(
        "{file}, line {line}: unrecognized format; expected the Standard Workload Format (18 numbers \
         separated by spaces), sacct --parsable2 output (columns separated by \"|\"), a table with a \
         header, or JSON; found \"{found}\""
    )]
    UnknownFormat { file: String, line: u64, found: String },
    /// A table whose columns say nothing here.
    #[error(
        "{file}, line {line}: the columns of this table are not recognized; map them with --columns \
         submit=COLUMN,runtime=COLUMN,procs=COLUMN; found \"{found}\""
    )]
    UnknownTable { file: String, line: u64, found: String },
    /// A table that doesn't say something that every job needs.
    #[error(
        "{file}, line {line}: no column was recognized as {meaning}; specify it with --columns \
         {meaning}=COLUMN,...; found \"{found}\""
    )]
    NoMeaning {
        file: String,
        /// The header's line, from 1.
        line: u64,
        /// What is missing.
        meaning: &'static str,
        /// The header.
        found: String,
    },
    /// Two columns of one name, and only one can count.
    #[error("{file}, line {line}: duplicate column \"{column}\"; remove or rename one of them")]
    RepeatedColumn {
        file: String,
        /// The header's line, from 1.
        line: u64,
        /// Their name.
        column: String,
    },
    /// A meaning that no column of a table can have, or a column that the table doesn't have.
    #[error("{file}: invalid column setting \"{found}\": {problem}")]
    ColumnMeaning {
        file: String,
        /// What was given.
        found: String,
        problem: String,
    },
    /// Nearly the Standard Workload Format, but with semicolons.
    #[error(
        "{file}, line {line}: this looks like the Standard Workload Format, but the fields are separated by \
         \";\" (which starts a comment in that format) instead of spaces; found \"{found}\""
    )]
    SemicolonFields { file: String, line: u64, found: String },
    /// sacct's columns, but not separated by `|`.
    #[error(
        "{file}, line 1: these sacct columns are separated by \"{separator}\" instead of \"|\"; export the \
         file with sacct --parsable2, or set the separator with --delimiter"
    )]
    OtherSeparator {
        file: String,
        /// What separates them.
        separator: char,
    },
    /// A field that isn't what it should be.
    #[error("{file}, line {line}, field {number} ({name}): expected {expected}, found \"{found}\"")]
    Field {
        file: String,
        line: u64,
        /// The field's place in its row, from 1.
        number: u64,
        /// The field's name.
        name: String,
        expected: &'static str,
        found: String,
    },
    /// Too few fields, or more than can be explained.
    #[error("{file}, line {line}: expected {expected} fields, found {found}")]
    FieldCount {
        file: String,
        line: u64,
        /// How many a row has.
        expected: u64,
        /// How many there are.
        found: u64,
    },
    /// Not JSON, although it begins like it, or JSON that says something else.
    #[error("{file}, line {line}, column {column}: {problem}")]
    Json { file: String, line: u64, column: u64, problem: String },
    /// A member of a JSON file that isn't what it should be.
    #[error("{file}, {member}: expected {expected}, found \"{found}\"")]
    Member {
        file: String,
        /// Where it is, as in `jobs[3].res`; entries count from 0.
        member: String,
        expected: &'static str,
        found: String,
    },
    /// A dump without a header whose columns aren't known.
    #[error(
        "{file}, line 1: there is no header, and the order of the {found} columns is unknown; list the \
         columns in order (JobID,Submit,...), or export the file with sacct --parsable2 and without --noheader"
    )]
    NoHeader {
        file: String,
        /// How many columns there are.
        found: u64,
    },
    /// Columns without which a job can't be told.
    #[error(
        "{file}: missing column {missing}; export the file with sacct --parsable2 \
         --format=JobID,User,Account,Submit,Start,Elapsed,Timelimit,State,NNodes,NCPUS,AllocTRES,NodeList"
    )]
    MissingColumn {
        file: String,
        /// The column, or the columns of which one is needed.
        missing: &'static str,
    },
    /// An array range so long that it must be a mistake.
    #[error("{file}, line {line}: the array range has more than {limit} tasks")]
    TooManyTasks {
        file: String,
        line: u64,
        /// How many are read.
        limit: u64,
    },
    /// A table without a column that it needs.
    #[error("{file}, line {line}: missing column {missing}; expected a header with {columns}")]
    NoColumn {
        file: String,
        /// The header's line, from 1.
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
        /// What its rows would be.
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
    /// A kind of file that is known, but not read here.
    #[error("{file} is {kind}; {remedy}")]
    OtherKind {
        file: String,
        /// What it is.
        kind: &'static str,
        /// What to do with it.
        remedy: &'static str,
    },
    /// A value with several readings. Skipping its row would not help: others in its column are like it.
    #[error("{file}, line {line}, column {name}: \"{found}\" {problem}")]
    Ambiguous {
        file: String,
        line: u64,
        /// The column's name.
        name: String,
        found: String,
        /// The readings, and how to choose one.
        problem: &'static str,
    },
}

impl ReadError {
    /// The line of a row that is damaged by itself: the file could be read without it.
    pub fn damaged_line(&self) -> Option<u64> {
        match self {
            ReadError::Field { line, .. } | ReadError::FieldCount { line, .. } => Some(*line),
            _ => None,
        }
    }
}

/// A [`ReadError::Field`], with `found` shortened for the message.
pub(crate) fn wrong_field(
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

impl From<EntriesError> for ReadError {
    fn from(error: EntriesError) -> Self {
        match error {
            EntriesError::Io { file, error } => crate::unpack::read_error(&file, error),
            EntriesError::Json { file, line, column, problem } => {
                ReadError::Json { file, line, column, problem }
            }
        }
    }
}
