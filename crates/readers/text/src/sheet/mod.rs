//! Rows of cells as spreadsheets save them and people type them, for all formats of traces.
//!
//! A [`Layout`] says where the header is and what separates cells. A [`Sheet`] yields the rows below it, with numbers, dates
//! and durations rewritten in one plain form. A row with a cell that has two readings waits until later rows decide.
//!
//! # What is accepted
//!
//! These rules cover tables and sacct output. Separators, titles and numbers also cover SWF.
//!
//! - **Separators:** `,` `;` `|`, tabs, spaces, `sep=`, `--delimiter`; quoted cells or lines. The one
//!   that the header has most of is tried first. An unclosed quote affects
//!   one row.
//! - **Extra lines:** titles (100 lines or 8,000 characters), extra headers, `#` comments, empty rows and columns,
//!   rules, totals, footnotes.
//! - **Units:** in the header (`Run time (min)`, `mem_gb`), below it, or in cells (`1h 30m`, `16G`). A GB is 1024 MiB.
//! - **Numbers:** `16.0`, `2E+00`, `12,5`, `1,234.5`, `1.234,5`, `1 234`. `NA`, `NaN`, `null` and `-` are empty.
//! - **Dates:** `2026-01-05`, `2026/01/05`, `5 Jan 2026` (English or German), `05.01.2026`, `1/5/26`, `20260105`,
//!   optionally with a time (or time column), AM or PM, and an offset, UTC or GMT; serial dates; Unix seconds to
//!   nanoseconds.
//! - **Durations:** `[D-]HH:MM:SS`, `D+HH:MM:SS`, `12:30:00 AM`, `PT30M`, `90 second(s)`; fractions of a day in dated
//!   files. `1:30` needs `(hh:mm)` or `(mm:ss)` in the header, unless the column also has hours. Submit, start and end dates determine
//!   the unit of runtimes, waits and a table's limits.
//! - **Step IDs:** a step `123.0` saved as `123`, and the reverse.
//!
//! The file's other values resolve ambiguities: `3.600` next to `60` (or in SWF) is 3600 if nothing has decimals and
//! the separator isn't a comma.
//!
//! # Values with two readings
//!
//! If the file's other values don't decide, a first line can:
//!
//! | value | default | line |
//! |---|---|---|
//! | `05/01/2026` | rejected; day first with periods | `dates=day-first`, `dates=month-first` |
//! | `1,500` | rejected; 1500 if comma-separated | `decimal=point`, `decimal=comma` |
//! | `1.500` | rejected; 1.5 if comma-separated | the same |
//! | `46027` | rejected if all times fit three years between 2010 and 2035, else seconds | `dates=serial`, `dates=seconds` |
//! | `20260105` | a date | `dates=yyyymmdd`, `dates=seconds` |

pub mod cells;
pub mod date;
pub mod duration;
mod evidence;
pub mod heading;
mod layout;
mod notation;
mod notes;
pub mod number;
mod other_rows;
mod rejoin;
mod rows;
mod year;

use std::collections::VecDeque;

use crate::admit_one;

pub use cells::{Cells, Split, unguarded, unwrapped};
pub use layout::{Layout, TITLE_LINES_MAX};
pub use notation::{Dialect, Role};
pub use notes::Notes;
pub use other_rows::moment;
pub use rows::is_no_data;

use crate::error::{ReadError, wrong_field};
use crate::source::Source;
use notation::Notation;
use rows::Rows;
use switchyard_format::shown;

/// The number of rows sampled before the first is returned.
const SAMPLE_ROWS: usize = 1_000;

/// The rows below a header.
pub struct Sheet<'s, 'a> {
    file: String,
    layout: &'s Layout,
    rows: Rows<'s, 'a>,
    notation: Notation,
    /// Rows that were looked at, but not yet read.
    ahead: VecDeque<Cells>,
    pub notes: Notes,
}

impl<'s, 'a> Sheet<'s, 'a> {
    /// `roles` has one entry for each name of the layout.
    pub fn open(
        source: &'s mut Source<'a>,
        layout: &'s Layout,
        roles: &'s [Role],
        dialect: Dialect,
    ) -> Result<Self, ReadError> {
        // The damaged character may be part of a unit, as in `runtime (µs)`.
        let mut numeric = layout.names.iter().zip(roles).filter(|(_, role)| role.is_numeric());
        if let Some((name, _)) = numeric.find(|(name, _)| name.contains(char::REPLACEMENT_CHARACTER)) {
            let (file, name, problem) = (
                source.file().to_owned(),
                shown(name),
                "isn't valid UTF-8, so its unit is unknown; save the original as UTF-8",
            );
            return Err(ReadError::Ambiguous { file, line: layout.line, found: name.clone(), name, problem });
        }
        let mut sheet = Sheet {
            file: source.file().to_owned(),
            layout,
            rows: Rows::new(source, layout, roles),
            notation: Notation::new(layout, roles, dialect),
            ahead: VecDeque::new(),
            notes: Notes::default(),
        };
        while sheet.ahead.len() < SAMPLE_ROWS && sheet.look_ahead(Cells::default())? {}
        while sheet.notation.needs_all_rows() && sheet.look_ahead(Cells::default())? {}
        let sample = sheet.ahead.iter().take(SAMPLE_ROWS).filter(|row| row.len() == roles.len());
        let found = sheet.notation.find_units(&sample.collect::<Vec<_>>());
        found.map_err(|doubt| {
            ReadError::two_units(&sheet.file, layout.name(doubt.place), doubt.why, doubt.units)
        })?;
        Ok(sheet)
    }

    /// Buffers one more row, reusing the allocation of `row`. Returns false at the end.
    fn look_ahead(&mut self, mut row: Cells) -> Result<bool, ReadError> {
        if !self.rows.next(&mut row, &mut self.notes)? {
            self.notation.has_seen_all = true;
            return Ok(false);
        }
        admit_one(&self.file, row.line, self.ahead.len())?;
        if row.len() == self.layout.names.len() {
            self.notation.learn(&row);
        }
        self.ahead.push_back(row);
        Ok(true)
    }

    /// Puts the next row into `row`; false after the last.
    pub fn next(&mut self, row: &mut Cells) -> Result<bool, ReadError> {
        if self.ahead.is_empty() {
            self.look_ahead(std::mem::take(row))?;
        }
        let Some(first) = self.ahead.pop_front() else { return Ok(false) };
        *row = first;
        while row.len() == self.layout.names.len()
            && let Err((column, problem)) = self.notation.rewrite(row, &mut self.notes)
        {
            if self.notation.has_seen_all {
                return Err(self.ambiguous(row, column, problem));
            }
            // Double the lookahead to limit the number of retries.
            let wanted = 2 * self.ahead.len();
            while self.ahead.len() <= wanted && self.look_ahead(Cells::default())? {}
        }
        Ok(true)
    }

    /// Refuses a row that doesn't have one cell for each column.
    pub fn check(&self, row: &Cells) -> Result<(), ReadError> {
        let (line, expected, found) = (row.line, self.layout.names.len() as u64, row.len() as u64);
        if row.has_open_quote {
            let last = row.len().saturating_sub(1);
            let (name, expected) =
                (shown(self.layout.name(last)), "a closing quote to match the opening quote");
            return Err(wrong_field(&self.file, line, row.len(), &name, expected, row.get(last)));
        }
        if found != expected {
            return Err(ReadError::FieldCount { file: self.file.clone(), line, expected, found });
        }
        Ok(())
    }

    pub fn ambiguous(&self, row: &Cells, column: usize, problem: &'static str) -> ReadError {
        let (name, found) = (shown(self.layout.name(column)), shown(row.get(column)));
        ReadError::Ambiguous { file: self.file.clone(), line: row.line, name, found, problem }
    }

    /// The columns of bare numbers whose unit neither their name nor another column shows.
    pub fn columns_without_unit(&self) -> &[usize] {
        &self.notation.without_unit
    }

    /// Whether the times were calendar dates.
    pub fn has_dates(&self) -> bool {
        self.notation.has_dates()
    }

    /// Whether the dates have no year, so that only the times between them are known.
    pub fn lacks_year(&self) -> bool {
        self.notation.lacks_year()
    }

    /// Says what was skipped and how values were read.
    pub fn finish(self) -> Vec<String> {
        let layout = self.layout.note().into_iter();
        layout.chain(self.notation.units(self.layout)).chain(self.notes.sentences()).collect()
    }
}
