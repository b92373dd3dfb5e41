//! Turns the formats that the page can't read into text that the shared readers know.
//!
//! zstd is decompressed as a stream. Parquet, xlsx and JSON records become CSV, so that one set of rules finds the
//! columns and units of every table.
//!
//! - **[Parquet](https://parquet.apache.org/):** Uncompressed, or with Snappy, gzip, zstd, LZ4 or Brotli. Timestamps,
//!   dates, decimals and the durations of [pandas](https://pandas.pydata.org/) and [Polars](https://pola.rs/) keep
//!   their units. A data set that is a directory of files must be merged first.
//! - **Excel (xlsx):** The first visible sheet that has jobs. A warning names any other sheet with jobs. Dates and
//!   durations keep their meaning, including the days that pandas writes. If those are all whole, the column's name
//!   must end in a word such as `time` or `limit`. Formulas have their saved values, and one without a value is an
//!   error if its column is used.
//! - **JSON records:** An array of objects, or one object per line (JSON Lines). Records can have different keys.
//! - **[zstd](https://facebook.github.io/zstd/):** Any input file, including snapshots and dumps.
//!
//! # Nested fields and line numbers
//!
//! A nested field becomes a column such as `resources.gpus`, which you can choose with `--columns`. Lists aren't
//! read. In messages, line 2 is the first record or Parquet row, and a sheet's rows keep their numbers.

#[cfg(feature = "parquet")]
mod arrow_schema;
mod cell;
mod grid;
#[cfg(feature = "parquet")]
mod parquet_file;
mod records;
mod unpack;
mod workbook;
mod xml;

use std::io::{BufRead, Cursor, Read};
use std::path::Path;

use crate::{Error, Session, open};

pub(crate) use unpack::gzip_head;

type Input = Box<dyn BufRead>;

/// Why a table can't be converted, as the rest of a sentence that starts with the file's name.
type Problem = String;

/// Only the command can be built without Parquet, so this says how to reinstall it.
#[cfg(not(feature = "parquet"))]
const NO_PARQUET: &str = "reading Parquet needs the `parquet` feature, which this build leaves out; save the table \
    as CSV, or run `cargo install --locked --path crates/cli` in the repository to install all features";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Table {
    Parquet,
    Workbook,
    Records,
}

impl Table {
    fn of(head: &[u8]) -> Option<Table> {
        if head.starts_with(b"PAR1") {
            Some(Table::Parquet)
        } else if head.starts_with(b"PK\x03\x04") {
            Some(Table::Workbook)
        } else {
            records::begins(head).then_some(Table::Records)
        }
    }
}

/// The content of a file, which is decompressed if it is zstd.
pub(crate) fn decompressed(path: &Path, input: Input) -> Result<Input, Error> {
    let (head, input) = open::peek(path, input)?;
    if unpack::is_zstd(&head) { unpack::zstd(path, input) } else { Ok(input) }
}

/// The file as CSV if it is a table in another format, and otherwise as it is.
pub(crate) fn as_text(path: &Path, input: Input, session: &mut Session) -> Result<Input, Error> {
    let (head, input) = open::peek(path, input)?;
    let (table, input) = match gzip_head(&head) {
        Some(inner) => match Table::of(&inner) {
            Some(table) => (table, unpack::gzip(path, input)),
            None => return Ok(input),
        },
        None => match Table::of(&head) {
            Some(table) => (table, input),
            None => return Ok(input),
        },
    };
    let bytes = open::rest_of(path, input)?;
    let converted = match table {
        Table::Workbook if !workbook::is_workbook(&bytes) => return Ok(Box::new(Cursor::new(bytes))),
        Table::Workbook => workbook::to_csv(&bytes),
        #[cfg(feature = "parquet")]
        Table::Parquet => parquet_file::to_csv(bytes),
        #[cfg(not(feature = "parquet"))]
        Table::Parquet => Err(NO_PARQUET.to_owned()),
        Table::Records => records::to_csv(&bytes),
    };
    let (csv, note) = converted.map_err(|problem| Error::invalid(path, &problem))?;
    session.say(format!("{}: {note}", open::name_of(path)));
    Ok(Box::new(Cursor::new(csv)))
}

/// The start of a stream, as far as it can be read.
fn head_of(input: impl Read) -> Vec<u8> {
    let mut head = Vec::new();
    // Damage is reported when the whole file is read.
    let _ = input.take(open::HEAD_BYTES).read_to_end(&mut head);
    head
}
