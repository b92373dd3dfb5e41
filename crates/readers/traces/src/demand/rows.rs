//! Reads the rows of a demand file into times, labels and columns of values.

use std::collections::BTreeMap;

use switchyard_format::shown;
use switchyard_model::SharedSort;
use switchyard_text::Source;
use switchyard_text::sheet::heading::{is_among, key};
use switchyard_text::sheet::{self, Cells, Dialect, Layout, Role, Sheet, Split, number};

use super::header::{self, Header};
use super::{DAY, HOUR, MINUTE, SECOND, amount, names, regular_step};
use crate::TableError;

const MAX_CELLS: usize = 50_000_000;
/// With more combinations of labels, the texts describe single rows and not series.
const MAX_SERIES: usize = 10_000;
const MAX_AMOUNT: f64 = 1e12;

/// A column of numbers.
pub(super) struct Column {
    pub(super) name: String,
    place: usize,
    has_decimal_comma: bool,
    /// The value in each row, or NaN if it is missing.
    pub(super) values: Vec<f64>,
    /// The period of the rates in its cells, if they name one.
    pub(super) per: Option<&'static str>,
    /// Its first invalid cell, which only matters if the column is used.
    pub(super) problem: Option<String>,
}

/// The rows of a file, in its order.
#[derive(Default)]
pub(super) struct Table {
    /// The time of each row, in microseconds.
    pub(super) times: Vec<u64>,
    pub(super) columns: Vec<Column>,
    /// The names of the columns of text.
    pub(super) label_names: Vec<String>,
    /// Where a column that could have had the demand has text instead.
    pub(super) first_text: Option<String>,
    /// Each combination of label values, with its rows. It is empty if there are too many.
    pub(super) groups: BTreeMap<Vec<String>, Vec<usize>>,
}

impl Table {
    /// Reads the rows, and returns them with notes about how the cells were interpreted.
    pub(super) fn read(source: &mut Source<'_>, header: &Header) -> Result<(Table, Vec<String>), TableError> {
        let (layout, mut table) = (&header.layout, Table::default());
        let mut roles = vec![Role::Text; layout.names.len()];
        let (mut labels, mut time_parts, mut notes) = (Vec::new(), Vec::new(), Vec::new());
        for ((place, name), role) in layout.names.iter().enumerate().zip(&mut roles) {
            let values: Vec<&str> = layout.values(place).filter(|cell| !amount::is_gap(cell)).collect();
            let is_mostly =
                |is: fn(&str) -> bool| 2 * values.iter().filter(|cell| is(cell)).count() >= values.len();
            let is_named = is_among(&key(name), "replicas requests value");
            let is_time = |cell: &str| number::any(cell).is_none() && header::is_plainly_time(cell);
            if place == header.time {
                *role = Role::Submit;
            } else if let Some(unit) = time_part(name).filter(|_| is_mostly(number::is_digits)) {
                time_parts.push((place, unit, Vec::new()));
            } else if !is_named && (is_index(name) || !values.is_empty() && is_mostly(is_time)) {
                // Neither a value nor a label.
            } else if is_named || !names::is_label(name) && is_mostly(amount::is_quantity) {
                let has_decimal_comma = has_decimal_comma(layout, &values);
                if !has_decimal_comma {
                    *role = Role::Number;
                } else if values.iter().all(|cell| !number::readings(cell).contains(&None)) {
                    notes.push(format!(
                        "The commas in the column {} are read as decimal commas. If they separate thousands, add the line \
                         decimal=point at the top of the file.",
                        shown(name)
                    ));
                }
                let (name, values) = (name.clone(), Vec::new());
                table.columns.push(Column {
                    name,
                    place,
                    has_decimal_comma,
                    values,
                    per: None,
                    problem: None,
                });
            } else {
                let is_text =
                    |row: &&Cells| !amount::is_gap(row.get(place)) && !amount::is_quantity(row.get(place));
                if let Some(row) = layout.sample.iter().find(is_text).filter(|_| !names::is_label(name)) {
                    let (cell, name) = (shown(row.get(place)), shown(name));
                    table
                        .first_text
                        .get_or_insert(format!("line {} has \"{cell}\" in the column {name}", row.line));
                }
                labels.push(place);
                table.label_names.push(name.clone());
            }
        }
        let mut sheet = Sheet::open(source, layout, &roles, Dialect::Any)?;
        let (mut row, mut has_groups) = (Cells::default(), true);
        while sheet.next(&mut row)? {
            sheet.check(&row)?;
            let (line, time) = (row.line, row.get(header.time));
            if time.is_empty() && table.columns.iter().all(|column| row.get(column.place).is_empty()) {
                continue;
            }
            let at = sheet::moment(time).or_else(|| header::offset(time)).ok_or_else(|| {
                format!(
                    "line {line}: expected a time such as 2026-03-10 07:30, 07:30 or 90min, but found \"{}\"",
                    shown(row.as_written(header.time))
                )
            })?;
            if table.times.len() * layout.names.len() > MAX_CELLS {
                return Err(format!(
                    "line {line}: the file has more than 50 million cells; export a shorter period"
                )
                .into());
            }
            if has_groups {
                let values = labels.iter().map(|place| row.get(*place).to_owned()).collect();
                table.groups.entry(values).or_default().push(table.times.len());
                has_groups = table.groups.len() <= MAX_SERIES;
            }
            table.times.push(at.as_micros());
            table.columns.iter_mut().for_each(|column| column.push(&row));
            for (place, _, parts) in &mut time_parts {
                parts.push(row.get(*place).parse::<u16>().map_or(0, u64::from));
            }
        }
        if table.times.is_empty() {
            return Err("the file has no rows below its header".to_owned().into());
        } else if !has_groups {
            table.groups.clear();
        }
        time_parts.shared_sort_by_key(|(_, unit, _)| std::cmp::Reverse(*unit));
        for (place, unit, parts) in time_parts {
            if table.add_time_part(unit, &parts) {
                notes
                    .push(format!("The column {} is read as a part of the time.", shown(layout.name(place))));
            }
        }
        table.columns.retain(|column| {
            column.problem.is_some()
                || column.values.iter().any(|value| !value.is_nan())
                || names::is_demand(&column.name)
        });
        Ok((table, [sheet.into_notes(), notes].concat()))
    }

    /// Adds a column of days, hours or minutes to the times, unless they include it already.
    fn add_time_part(&mut self, unit: u64, parts: &[u64]) -> bool {
        let larger_unit = if unit == HOUR { DAY } else { HOUR };
        let is_left_out = |at: &u64| if unit == DAY { *at <= DAY } else { at.is_multiple_of(larger_unit) };
        if !self.times.iter().all(is_left_out) {
            return false;
        }
        let first = parts.iter().min().filter(|_| unit == DAY).unwrap_or(&0);
        self.times
            .iter_mut()
            .zip(parts)
            .for_each(|(at, part)| *at = at.saturating_add((part - first) * unit));
        true
    }

    /// Whether each row is one request, and not a sample of the demand.
    pub(super) fn is_request_log(&self) -> bool {
        let numeric = || self.columns.iter().map(|column| &*column.name);
        if numeric().any(|name| names::is_demand(name) || is_among(&key(name), "value count")) {
            return false;
        }
        let mut times = self.times.clone();
        times.shared_sort();
        // A busy log has a row in every second.
        let shortest_step = if numeric().any(names::counts_tokens) { 5 * MINUTE } else { 2 * SECOND };
        let is_sampled = regular_step(times.into_iter()).is_some_and(|step| step >= shortest_step);
        numeric().chain(self.label_names.iter().map(String::as_str)).any(names::describes_a_request)
            || !is_sampled
                && self.times.len() >= 10
                && numeric().all(|name| !names::is_rate(name) && !names::is_counter(name))
                && (self.columns.is_empty() || numeric().any(names::may_describe_a_request))
    }
}

impl Column {
    fn push(&mut self, row: &Cells) {
        let cell = row.get(self.place);
        let amount = amount::parse(cell, self.has_decimal_comma)
            .filter(|amount| (0.0..=MAX_AMOUNT).contains(&amount.value));
        self.values.push(amount.map_or(f64::NAN, |amount| amount.value));
        let expected = match amount.map(|amount| amount.per) {
            None if !amount::is_gap(cell) => "a count or a rate from 0 to 1e12, such as 1200 or 1.2k req/s",
            Some(Some(per)) if *self.per.get_or_insert(per) != per => "the same unit as in the rows above",
            _ => return,
        };
        self.problem.get_or_insert_with(|| {
            format!(
                "line {}: expected {expected} in the column {}, but found \"{}\"",
                row.line,
                shown(&self.name),
                shown(row.as_written(self.place))
            )
        });
    }
}

/// The unit of a column such as `hour` in `date,hour,requests`.
fn time_part(name: &str) -> Option<u64> {
    let units = [("day weekday dayofweek dow", DAY), ("hour hourofday", HOUR), ("minute", MINUTE)];
    units.into_iter().find(|(names, _)| is_among(&key(name), names)).map(|(_, unit)| unit)
}

/// Whether the column numbers the rows, as pandas does, or repeats a part of the time.
fn is_index(name: &str) -> bool {
    let names = "index unnamed0 row no year month week time timestamp ts epoch unixtime end endtime";
    key(name).is_empty() || is_among(&key(name), names)
}

/// Spreadsheets that separate cells with semicolons write decimal commas, and leave out zeros at the end.
fn has_decimal_comma(layout: &Layout, values: &[&str]) -> bool {
    let is_fraction = |cell: &&str| {
        cell.split_once(',')
            .is_some_and(|(_, rest)| rest.split(' ').next().is_some_and(|digits| !digits.ends_with('0')))
    };
    layout.declares("decimal=comma") && values.iter().any(|cell| number::any(cell).is_none())
        || layout.split == Split::At(b';')
            && !layout.declares("decimal=point")
            && !values.iter().any(|cell| cell.contains(['.', '%']))
            && values.iter().any(is_fraction)
}
