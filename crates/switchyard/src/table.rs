//! Results as named columns, and tables that are passed in as jobs.

use serde::{Serialize, Serializer};
use serde_json::{Map, Value};
use switchyard_traces::csv_row;

use crate::{Error, ErrorKind};

/// Named columns of equal length. A missing value is [`Value::Null`], and the other values of a column have one type.
///
/// It serializes as an object with an array for each column.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Table {
    columns: Vec<(String, Vec<Value>)>,
}

impl Table {
    /// The number of rows.
    pub fn len(&self) -> usize {
        self.columns.first().map_or(0, |(_, values)| values.len())
    }

    /// Whether it has no rows.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The column with this name.
    pub fn column(&self, name: &str) -> Option<&[Value]> {
        self.columns().find(|(own, _)| *own == name).map(|(_, values)| values)
    }

    /// The name and values of each column.
    pub fn columns(&self) -> impl Iterator<Item = (&str, &[Value])> {
        self.columns.iter().map(|(name, values)| (name.as_str(), &values[..]))
    }

    /// The table as CSV with a header. Text that a spreadsheet would take for a formula gets an apostrophe in front.
    pub fn to_csv(&self) -> String {
        let rows = (0..self.len()).map(|row| csv_row(self.columns().map(|(_, values)| text(&values[row]))));
        [csv_row(self.columns().map(|(name, _)| name))]
            .into_iter()
            .chain(rows)
            .map(|row| row + "\n")
            .collect()
    }

    /// The table as CSV for the trace reader, with every value unchanged.
    pub(crate) fn to_input(&self) -> String {
        let mut writer = csv::Writer::from_writer(Vec::new());
        // Rows of equal length can always be written to a vector.
        let _ = writer.write_record(self.columns().map(|(name, _)| name));
        for row in 0..self.len() {
            let _ = writer.write_record(self.columns().map(|(_, values)| text(&values[row])));
        }
        String::from_utf8_lossy(&writer.into_inner().unwrap_or_default()).into_owned()
    }

    pub(crate) fn push(&mut self, name: &str, values: Vec<Value>) {
        self.columns.push((name.to_owned(), values));
    }

    /// Adds a column with one value for each of `rows`.
    pub(crate) fn add<R>(&mut self, name: &str, rows: &[R], value: &dyn Fn(&R) -> Value) {
        self.push(name, rows.iter().map(value).collect());
    }

    /// Reads an object of columns or an array of rows. Returns `None` if the value is neither.
    pub(crate) fn from_value(value: &Value) -> Option<Result<Table, Error>> {
        match value {
            Value::Object(columns) => Some(Table::from_columns(columns)),
            Value::Array(rows) => {
                let rows: Vec<_> = rows.iter().map(Value::as_object).collect::<Option<_>>()?;
                Some(Ok(Table::from_rows(&rows)))
            }
            _ => None,
        }
    }

    fn from_columns(columns: &Map<String, Value>) -> Result<Table, Error> {
        let mut table = Table::default();
        for (name, values) in columns {
            let problem = match values.as_array() {
                None => "is not a list of values".to_owned(),
                Some(values) if !table.columns.is_empty() && values.len() != table.len() => {
                    format!("has a length of {}, but the others have {}", values.len(), table.len())
                }
                Some(values) => {
                    table.push(name, values.clone());
                    continue;
                }
            };
            return Err(Error::new(ErrorKind::Input, format!("the table's column \"{name}\" {problem}")));
        }
        Ok(table)
    }

    pub(crate) fn from_rows(rows: &[&Map<String, Value>]) -> Table {
        let mut table = Table::default();
        for name in rows.iter().flat_map(|row| row.keys()) {
            if table.column(name).is_none() {
                table.add(name, rows, &|row| row.get(name).cloned().unwrap_or_default());
            }
        }
        table
    }
}

/// A value as it is written in a cell or after a flag. Whole numbers have no decimal point, even if they came as floats.
pub(crate) fn text(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::String(text) => text.clone(),
        Value::Number(number) if number.is_f64() => number.as_f64().unwrap_or_default().to_string(),
        other => other.to_string(),
    }
}

impl Serialize for Table {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.columns())
    }
}

impl From<Table> for Value {
    fn from(table: Table) -> Value {
        table.columns.into_iter().collect()
    }
}
