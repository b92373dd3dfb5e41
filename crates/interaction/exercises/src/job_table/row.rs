//! One job of the table, and how its cells are read and written.

use std::fmt;

use switchyard_model::{SimDuration, SimTime};

use super::JobTable;

const MICROS_PER_HUNDREDTH: u64 = 600_000;

/// A time in hundredths of a minute, so that sums are exact.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Minutes(pub u32);

impl Minutes {
    /// Rounds down.
    pub const fn at(time: SimTime) -> Minutes {
        Minutes((time.as_micros() / MICROS_PER_HUNDREDTH) as u32)
    }

    pub const fn duration(self) -> SimDuration {
        SimDuration::from_micros(self.0 as u64 * MICROS_PER_HUNDREDTH)
    }

    pub const fn moment(self) -> SimTime {
        SimTime::from_micros(self.duration().as_micros())
    }

    /// Accepts a decimal comma, which is all that some phone keyboards have. The error says what was expected.
    pub(super) fn parse(text: &str, least: Minutes) -> Result<Minutes, String> {
        let text = text.trim();
        let (whole, fraction) = text.split_once(['.', ',']).unwrap_or((text, ""));
        let hundredths = format!("{whole}{fraction:0<2}").parse().ok();
        let is_number = fraction.len() <= 2 && text.contains(|letter: char| letter.is_ascii_digit());
        hundredths
            .filter(|value| is_number && (least.0..=99_900).contains(value))
            .map(Minutes)
            .ok_or_else(|| format!("a number from {least} to 999, with up to two decimals"))
    }
}

impl fmt::Display for Minutes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", f64::from(self.0) / 100.0)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Column {
    Arrival,
    Nodes,
    Runtime,
    Limit,
    Priority,
}

impl Column {
    /// All columns, in the order of the table and of links.
    pub const ALL: [Column; 5] = [Self::Arrival, Self::Nodes, Self::Runtime, Self::Limit, Self::Priority];

    pub const fn title(self) -> &'static str {
        ["Arrival", "Nodes", "Runtime", "Time limit", "Priority"][self as usize]
    }

    const fn key(self) -> &'static str {
        ["arrival", "nodes", "runtime", "limit", "priority"][self as usize]
    }

    /// The name of its cell in a row, such as `B.runtime`.
    pub fn field(self, row: usize) -> String {
        format!("{}.{}", super::letter(row), self.key())
    }

    pub(super) fn of_field(field: &str) -> Option<(usize, Column)> {
        let row = usize::from(field.bytes().next()?.checked_sub(b'A')?);
        Some((row, Column::ALL.into_iter().find(|column| column.field(row) == field)?))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Row {
    pub arrival: Minutes,
    pub nodes: u32,
    pub runtime: Minutes,
    pub limit: Minutes,
    pub priority: u16,
}

impl Row {
    /// The values of the columns that a link or a paste leaves out.
    pub(super) const DEFAULT: Row =
        Row { arrival: Minutes(0), nodes: 1, runtime: Minutes(100), limit: Minutes(100), priority: 1 };

    pub fn get(&self, column: Column) -> String {
        match column {
            Column::Arrival => self.arrival.to_string(),
            Column::Nodes => self.nodes.to_string(),
            Column::Runtime => self.runtime.to_string(),
            Column::Limit => self.limit.to_string(),
            Column::Priority => self.priority.to_string(),
        }
    }

    /// `name` is for errors. A time limit follows the runtime if it was exact, or would be too short.
    pub(super) fn set(&mut self, name: &str, column: Column, text: &str) -> Result<(), String> {
        let invalid = |expected| format!("job {name}'s {} must be {expected}", column.title().to_lowercase());
        match column {
            Column::Arrival => self.arrival = Minutes::parse(text, Minutes(0)).map_err(invalid)?,
            Column::Nodes => self.nodes = whole(text, 1, JobTable::MOST_NODES).map_err(invalid)?,
            Column::Runtime => {
                let runtime = Minutes::parse(text, Minutes(1)).map_err(invalid)?;
                self.limit = if self.limit == self.runtime { runtime } else { self.limit.max(runtime) };
                self.runtime = runtime;
            }
            Column::Limit => self.limit = Minutes::parse(text, Minutes(1)).map_err(invalid)?,
            Column::Priority => self.priority = whole(text, 0, 999).map_err(invalid)? as u16,
        }
        Ok(())
    }
}

/// Parses an integer from `least` to `most`. The error says what was expected.
pub(super) fn whole(text: &str, least: u32, most: u32) -> Result<u32, String> {
    let number = switchyard_text::sheet::number::whole(text.trim(), b'\t');
    let number =
        number.and_then(|number| u32::try_from(number).ok()).filter(|number| (least..=most).contains(number));
    number.ok_or_else(|| format!("a whole number from {least} to {most}"))
}
