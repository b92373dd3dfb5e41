//! Finds the duration columns in the Arrow schema that pandas and Polars store in a Parquet file.
//!
//! Parquet has no duration type, so such a column is a plain integer, and only this schema has its unit. It is a
//! [FlatBuffer](https://github.com/apache/arrow/blob/main/format/Schema.fbs). `arrow-ipc` would read it too, but
//! it adds about 150 CPU-seconds to the first build.

use std::collections::BTreeMap;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

// The numbers of fields in the tables `Message`, `Schema`, `Field` and `Duration`.
const MESSAGE_HEADER: usize = 2;
const SCHEMA_FIELDS: usize = 1;
const FIELD_NAME: usize = 0;
const FIELD_TYPE_TAG: usize = 2;
const FIELD_TYPE: usize = 3;
const DURATION_UNIT: usize = 0;
/// The tag of `Duration` in the union `Type`.
const DURATION: u8 = 18;
const NANOS_PER_UNIT: [i128; 4] = [1_000_000_000, 1_000_000, 1_000, 1];
const DEFAULT_UNIT: u8 = 1;

/// The nanoseconds in one unit of each duration column, by name. `None` if the schema is damaged.
pub(super) fn durations(encoded: &str) -> Option<BTreeMap<String, i128>> {
    let bytes = STANDARD.decode(encoded).ok()?;
    // The message follows its length, which follows a marker since Arrow 0.15.
    let buffer = Buffer(bytes.strip_prefix(&[0xff; 4]).unwrap_or(&bytes).get(4..)?);
    let schema = buffer.child(buffer.follow(0)?, MESSAGE_HEADER)?;
    let fields = buffer.child(schema, SCHEMA_FIELDS)?;
    let mut found = BTreeMap::new();
    for index in 0..buffer.word(fields)? as usize {
        let field = buffer.follow(fields + 4 + 4 * index)?;
        if buffer.byte(field, FIELD_TYPE_TAG) == Some(DURATION) {
            let unit = buffer.byte(buffer.child(field, FIELD_TYPE)?, DURATION_UNIT).unwrap_or(DEFAULT_UNIT);
            let name = buffer.text(buffer.child(field, FIELD_NAME)?)?;
            found.insert(name.to_owned(), *NANOS_PER_UNIT.get(usize::from(unit))?);
        }
    }
    Some(found)
}

#[derive(Clone, Copy)]
struct Buffer<'a>(&'a [u8]);

impl<'a> Buffer<'a> {
    fn word(self, at: usize) -> Option<u32> {
        Some(u32::from_le_bytes(*self.0.get(at..)?.first_chunk()?))
    }

    fn short(self, at: usize) -> Option<usize> {
        Some(u16::from_le_bytes(*self.0.get(at..)?.first_chunk()?).into())
    }

    /// Where the offset at `at` points.
    fn follow(self, at: usize) -> Option<usize> {
        at.checked_add(self.word(at)? as usize)
    }

    /// Where a field of a table is, unless it has its default value.
    fn field(self, table: usize, number: usize) -> Option<usize> {
        let vtable = table.checked_add_signed(-(self.word(table)?.cast_signed() as isize))?;
        let entry = 4 + 2 * number;
        if entry >= self.short(vtable)? {
            return None;
        }
        self.short(vtable + entry).filter(|offset| *offset > 0).map(|offset| table + offset)
    }

    fn child(self, table: usize, number: usize) -> Option<usize> {
        self.follow(self.field(table, number)?)
    }

    fn byte(self, table: usize, number: usize) -> Option<u8> {
        self.0.get(self.field(table, number)?).copied()
    }

    fn text(self, at: usize) -> Option<&'a str> {
        std::str::from_utf8(self.0.get(at + 4..)?.get(..self.word(at)? as usize)?).ok()
    }
}
