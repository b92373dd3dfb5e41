//! Converts a Parquet file to CSV.

use std::collections::BTreeMap;
use std::fmt::Display;

use bytes::Bytes;
use parquet::basic::{ConvertedType, LogicalType, TimeUnit};
use parquet::column::reader::{ColumnReader, ColumnReaderImpl};
use parquet::data_type::DataType;
use parquet::file::metadata::{ColumnChunkMetaData, RowGroupMetaData};
use parquet::file::reader::{FileReader, SerializedFileReader};
use parquet::schema::types::ColumnDescriptor;

use super::cell::{self, NANOS_PER_DAY};
use super::grid::{Budget, Grid};
use super::{Problem, arrow_schema};

/// Rows that are decoded at a time.
const BATCH_ROWS: usize = 1024;
const MILLI: i128 = 1_000_000;
const MICRO: i128 = 1_000;

fn damaged(problem: impl Display) -> Problem {
    format!(
        "this Parquet file is damaged or unsupported ({problem}); export it again, or save the jobs as CSV"
    )
}

/// The table, and a note for the user.
pub(super) fn to_csv(bytes: Vec<u8>) -> Result<(String, String), Problem> {
    let csv =
        super::without_panics(|| convert(bytes)).unwrap_or_else(|| Err(damaged("it can't be decoded")))?;
    Ok((csv, "Reading Parquet as a table whose first row is line 2.".to_owned()))
}

fn convert(bytes: Vec<u8>) -> Result<String, Problem> {
    let budget = Budget::for_file(bytes.len());
    let file = SerializedFileReader::new(Bytes::from(bytes)).map_err(damaged)?;
    let (about, groups) = (file.metadata().file_metadata(), file.metadata().row_groups());
    let columns = about.schema_descr().columns();
    let sum = |sum: u64, amount: i64| sum.saturating_add(amount.unsigned_abs());
    budget.check_shape(groups.iter().map(RowGroupMetaData::num_rows).fold(0, sum), columns.len())?;
    let chunks = groups.iter().flat_map(RowGroupMetaData::columns);
    let read = chunks.filter(|chunk| chunk.column_descr().max_rep_level() == 0);
    budget.check(read.map(ColumnChunkMetaData::uncompressed_size).fold(0, sum))?;

    let schema = about.key_value_metadata().into_iter().flatten().find(|entry| entry.key == "ARROW:schema");
    let durations = match schema.and_then(|entry| entry.value.as_deref()) {
        Some(schema) => arrow_schema::durations(schema).ok_or_else(|| damaged("invalid Arrow schema"))?,
        None => BTreeMap::new(),
    };
    let mut grid = Grid::new(budget);
    for column in columns {
        // A list's path goes on with the names of its inner levels, as in `hosts.list.element`.
        let parts = column.path().parts();
        let named =
            if column.max_rep_level() > 0 { parts.len().saturating_sub(2).max(1) } else { parts.len() };
        grid.push(&parts[..named].join("."))?;
    }
    grid.end_row()?;
    for (index, about) in groups.iter().enumerate() {
        let group = file.get_row_group(index).map_err(damaged)?;
        let readers = (0..columns.len()).map(|column| group.get_column_reader(column));
        let mut readers = readers.collect::<Result<Vec<_>, _>>().map_err(damaged)?;
        let mut left = usize::try_from(about.num_rows()).map_err(damaged)?;
        while left > 0 {
            let (rows, mut batch, mut size) = (left.min(BATCH_ROWS), Vec::new(), 0);
            for (reader, column) in readers.iter_mut().zip(columns) {
                let kind = Kind::of(column, durations.get(&column.path().string()).copied());
                let cells = cells(reader, column, kind, rows)?;
                size += cells.iter().map(|cell| cell.len() as u64).sum::<u64>();
                budget.check(size)?;
                batch.push(cells);
            }
            for row in 0..rows {
                batch.iter().try_for_each(|cells| grid.push(&cells[row]))?;
                grid.end_row()?;
            }
            left -= rows;
        }
    }
    Ok(grid.into_csv())
}

/// What the integers of a column stand for. Times have the nanoseconds in their unit.
#[derive(Clone, Copy)]
enum Kind {
    Plain,
    Unsigned,
    Decimal { scale: i32 },
    Date,
    Moment { unit: i128, is_utc: bool },
    Duration { unit: i128 },
}

impl Kind {
    fn of(column: &ColumnDescriptor, duration_unit: Option<i128>) -> Kind {
        let nanos = |unit: &TimeUnit| match unit {
            TimeUnit::MILLIS => MILLI,
            TimeUnit::MICROS => MICRO,
            TimeUnit::NANOS => 1,
        };
        match (column.logical_type_ref(), column.converted_type()) {
            (Some(LogicalType::Timestamp(time)), _) => {
                Kind::Moment { unit: nanos(&time.unit), is_utc: time.is_adjusted_to_u_t_c }
            }
            (Some(LogicalType::Time(time)), _) => Kind::Duration { unit: nanos(&time.unit) },
            (_, ConvertedType::TIMESTAMP_MILLIS) => Kind::Moment { unit: MILLI, is_utc: true },
            (_, ConvertedType::TIMESTAMP_MICROS) => Kind::Moment { unit: MICRO, is_utc: true },
            (_, ConvertedType::TIME_MILLIS) => Kind::Duration { unit: MILLI },
            (_, ConvertedType::TIME_MICROS) => Kind::Duration { unit: MICRO },
            (_, ConvertedType::DATE) => Kind::Date,
            (_, ConvertedType::DECIMAL) => Kind::Decimal { scale: column.type_scale() },
            (_, ConvertedType::UINT_32 | ConvertedType::UINT_64) => Kind::Unsigned,
            _ => duration_unit.map_or(Kind::Plain, |unit| Kind::Duration { unit }),
        }
    }

    fn integer(self, value: i128, unsigned: u64) -> String {
        match self {
            Kind::Plain | Kind::Decimal { scale: 0 } => value.to_string(),
            Kind::Unsigned => unsigned.to_string(),
            Kind::Decimal { scale } => (value as f64 / 10f64.powi(scale)).to_string(),
            Kind::Date => cell::date(value * NANOS_PER_DAY),
            Kind::Moment { unit, is_utc } => cell::moment(value * unit, is_utc),
            Kind::Duration { unit } => cell::duration(value * unit),
        }
    }

    fn bytes(self, bytes: &[u8], column: &ColumnDescriptor) -> String {
        if matches!(self, Kind::Decimal { .. }) && bytes.len() <= 16 {
            let sign = if bytes.first().is_some_and(|first| *first >= 0x80) { -1 } else { 0 };
            return self.integer(bytes.iter().fold(sign, |value, byte| value << 8 | i128::from(*byte)), 0);
        }
        match (column.converted_type(), bytes.as_chunks()) {
            (ConvertedType::INTERVAL, (&[months, days, millis], [])) => {
                // DuckDB, which writes this type, counts 30 days as a month.
                let [months, days, millis] =
                    [months, days, millis].map(|part| i128::from(u32::from_le_bytes(part)));
                cell::duration((30 * months + days) * NANOS_PER_DAY + millis * MILLI)
            }
            _ if column.logical_type_ref() == Some(&LogicalType::Float16) => "[16-bit float]".to_owned(),
            _ => std::str::from_utf8(bytes).map_or_else(|_| hex(bytes), shortened),
        }
    }
}

/// No field of a job is longer, and a dictionary can repeat a huge value in every row.
const TEXT_BYTES_MAX: usize = 1 << 16;

fn shortened(text: &str) -> String {
    text[..text.floor_char_boundary(TEXT_BYTES_MAX)].to_owned()
}

/// Formats binary values, such as UUIDs, as hexadecimal.
fn hex(bytes: &[u8]) -> String {
    bytes.iter().take(32).fold("0x".to_owned(), |text, byte| format!("{text}{byte:02x}"))
}

/// The next cells of a column, exactly `rows` of them.
fn cells(
    reader: &mut ColumnReader,
    column: &ColumnDescriptor,
    kind: Kind,
    rows: usize,
) -> Result<Vec<String>, Problem> {
    if column.max_rep_level() > 0 {
        return Ok(vec![cell::LIST.to_owned(); rows]);
    }
    let batch = Batch { rows, present: column.max_def_level() };
    match reader {
        ColumnReader::BoolColumnReader(reader) => batch.read(reader, &bool::to_string),
        ColumnReader::FloatColumnReader(reader) => batch.read(reader, &f32::to_string),
        ColumnReader::DoubleColumnReader(reader) => batch.read(reader, &f64::to_string),
        ColumnReader::Int32ColumnReader(reader) => {
            batch.read(reader, &|value| kind.integer((*value).into(), value.cast_unsigned().into()))
        }
        ColumnReader::Int64ColumnReader(reader) => {
            batch.read(reader, &|value| kind.integer((*value).into(), value.cast_unsigned()))
        }
        ColumnReader::Int96ColumnReader(reader) => {
            batch.read(reader, &|value| cell::moment(i128::from(value.to_micros()) * MICRO, false))
        }
        ColumnReader::ByteArrayColumnReader(reader) => {
            batch.read(reader, &|value| kind.bytes(value.data(), column))
        }
        ColumnReader::FixedLenByteArrayColumnReader(reader) => {
            batch.read(reader, &|value| kind.bytes(value.data(), column))
        }
    }
}

#[derive(Clone, Copy)]
struct Batch {
    rows: usize,
    /// The definition level of a value that isn't null.
    present: i16,
}

impl Batch {
    fn read<T: DataType>(
        self,
        reader: &mut ColumnReaderImpl<T>,
        text: &dyn Fn(&T::T) -> String,
    ) -> Result<Vec<String>, Problem> {
        let (mut levels, mut values) = (Vec::new(), Vec::new());
        let (rows, ..) =
            reader.read_records(self.rows, Some(&mut levels), None, &mut values).map_err(damaged)?;
        if rows != self.rows {
            return Err(damaged("a column ends early"));
        }
        // A column that can't be null has no levels.
        levels.resize(rows, self.present);
        let mut values = values.iter();
        let cell =
            |level: &i16| if *level == self.present { values.next().map(text) } else { Some(String::new()) };
        levels.iter().map(cell).collect::<Option<_>>().ok_or_else(|| damaged("a column lacks values"))
    }
}
