//! Turns the formats that the page can't read into text that the shared readers know.
//!
//! Parquet, xlsx and JSON records become CSV, so that one set of rules finds the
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
mod workbook;

use std::io::{Cursor, Read};
use std::panic::{self, AssertUnwindSafe};

use switchyard_text::{Source, peek, unpack};

use crate::{Error, Session};

/// Why a table can't be converted, as the rest of a sentence that starts with the file's name.
type Problem = String;

#[cfg(feature = "parquet")]
use parquet_file::to_csv as parquet_to_csv;

/// Only the command can be built without Parquet, so this says how to reinstall it.
#[cfg(not(feature = "parquet"))]
fn parquet_to_csv(_: Vec<u8>) -> Result<(String, String), Problem> {
    Err("reading Parquet needs the `parquet` feature, which this build leaves out; save the table as CSV, or run \
        `cargo install --locked --path crates/cli` in the repository to install all features"
        .to_owned())
}

/// Opens a file as CSV if it is a table in another format, and otherwise as it is.
pub(crate) fn open(
    name: &str,
    input: Box<dyn Read>,
    converts_records: bool,
    session: &Session,
) -> Result<Source<'static>, Error> {
    let (head, input) = peek(name, unpack::decompressed(name, input)?)?;
    let all = |input| unpack::read_up_to(name, input, Source::WHOLE_MAX_MIB);
    let converted = if head.starts_with(b"PAR1") {
        parquet_to_csv(all(input)?)
    } else if head.starts_with(b"PK\x03\x04") {
        let bytes = all(input)?;
        if !workbook::is_workbook(&bytes) {
            return Ok(Source::decode(name, Cursor::new(bytes))?);
        }
        workbook::to_csv(&bytes)
    } else {
        let mut source = Source::decode(name, input)?;
        if !converts_records || !records::begins(source.head()) {
            return Ok(source);
        }
        records::to_csv(&source.whole()?)
    };
    let (csv, note) = converted.map_err(|problem| Error::Invalid { file: name.to_owned(), problem })?;
    session.say(format!("{name}: {note}"));
    Ok(Source::of_text(name, csv)?)
}

/// The libraries panic on some damaged files, which gives `None`.
fn without_panics<T>(convert: impl FnOnce() -> T) -> Option<T> {
    let hook = panic::take_hook();
    panic::set_hook(Box::new(|_| {}));
    let converted = panic::catch_unwind(AssertUnwindSafe(convert));
    panic::set_hook(hook);
    converted.ok()
}
