//! Converts JSON records to CSV: an array of objects, or JSON Lines.

use std::collections::BTreeMap;
use std::fmt;

use serde::Deserializer as _;
use serde::de::{self, SeqAccess, Visitor};
use serde_json::{Deserializer, Map, Value};
use switchyard_site::snapshot::Part;
use switchyard_traces::{FileKind, classify};
use switchyard_workload::Format;

use super::grid::{Budget, Grid};
use super::{Problem, cell};

type Record = Map<String, Value>;

/// Keys that only Slurm's own JSON has. Its jobs have a reader of their own.
const SLURM_KEYS: [&str; 5] =
    ["allocation_nodes", "batch_flag", "job_resources", "tres_alloc_str", "tres_req_str"];

/// Whether a file that begins like this has records that no other reader takes.
pub(super) fn begins(text: &str) -> bool {
    let in_array = text.trim_start().strip_prefix('[');
    let mut objects = Deserializer::from_str(in_array.unwrap_or(text)).into_iter::<Record>();
    let Some(Ok(first)) = objects.next() else { return false };
    let is_nested = |value: &Value| value.is_object() || value.is_array();
    let is_slurm = SLURM_KEYS.iter().any(|key| first.contains_key(*key))
        || ["errors", "meta"].iter().all(|key| first.contains_key(*key))
        || ["jobs", "job_state", "submit_time", "time"]
            .iter()
            .any(|key| first.get(*key).is_some_and(is_nested));
    // Philly's log and a dump can be lists too.
    if is_slurm
        || matches!(
            classify("", text),
            Ok(FileKind::Jobs(Format::Csv) | FileKind::Snapshot(Part::Kubernetes))
        )
    {
        return false;
    }
    if in_array.is_some() || text[objects.byte_offset()..].trim_start().starts_with('{') {
        return true;
    }
    // A lone object is a table of one row only if its keys are those of a job.
    let header = first.keys().map(String::as_str).collect::<Vec<_>>().join(",");
    !first.values().any(is_nested)
        && matches!(classify("", &header), Ok(FileKind::Jobs(Format::Csv | Format::Sacct)))
}

/// The table, and a note for the user.
pub(super) fn to_csv(text: &str) -> Result<(String, String), Problem> {
    let budget = Budget::for_file(text.len());
    let mut table = Table { columns: BTreeMap::new(), header: Grid::new(budget), rows: Grid::new(budget) };
    let mut json = Deserializer::from_str(text);
    let read = if text.trim_start().starts_with('[') {
        json.deserialize_seq(&mut table).and_then(|()| json.end())
    } else {
        json.into_iter().try_for_each(|record| table.add(&record?).map_err(de::Error::custom))
    };
    read.map_err(|error| format!("can't read the JSON records: {error}"))?;
    table.header.end_row()?;
    let note = "Reading JSON records as a table whose first record is line 2.";
    Ok((table.header.into_csv() + &table.rows.into_csv(), note.to_owned()))
}

struct Table {
    /// The column of each key that any record has had.
    columns: BTreeMap<String, usize>,
    header: Grid,
    rows: Grid,
}

impl Table {
    fn add(&mut self, record: &Record) -> Result<(), Problem> {
        let mut cells = BTreeMap::new();
        self.flatten("", record, &mut cells)?;
        cells.iter().try_for_each(|(column, cell)| self.rows.push_at(*column, cell))?;
        self.rows.end_row()
    }

    /// The keys of an inner object become columns such as `resources.gpus`.
    fn flatten(
        &mut self,
        prefix: &str,
        record: &Record,
        cells: &mut BTreeMap<usize, String>,
    ) -> Result<(), Problem> {
        for (key, value) in record {
            let name = format!("{prefix}{key}");
            let cell = match value {
                Value::Object(inner) => {
                    self.flatten(&format!("{name}."), inner, cells)?;
                    continue;
                }
                Value::Array(_) => cell::LIST.to_owned(),
                Value::Null => String::new(),
                Value::String(text) => text.clone(),
                other => other.to_string(),
            };
            let next = self.columns.len();
            if !self.columns.contains_key(&name) {
                self.header.push_at(next, &name)?;
            }
            cells.insert(*self.columns.entry(name).or_insert(next), cell);
        }
        Ok(())
    }
}

impl<'de> Visitor<'de> for &mut Table {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an array of objects")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut records: A) -> Result<(), A::Error> {
        while let Some(record) = records.next_element()? {
            self.add(&record).map_err(de::Error::custom)?;
        }
        Ok(())
    }
}
