//! A job's extra columns as Rhai values.

use rhai::{Array, Dynamic, ImmutableString, Map, Module};
use switchyard_model::{CollectTree, ColumnValue, JobColumns};

use super::Fallible;
use super::api::{field_of_job, fields_of};
use super::limits::spend;
use crate::custom::JobView;

/// A job's extra columns in a script. It acts like a map, but copies nothing, and its errors can say why a column is missing.
#[derive(Clone)]
pub(super) struct Columns(pub(super) JobView);

impl Columns {
    /// Returns a job's columns, and charges the script for a lookup, which may have to scan all of them.
    fn paid(job: &JobView) -> Fallible<&JobColumns> {
        spend(job.columns.names().len() as i64 / 8).map(|()| &job.columns)
    }

    fn list(&self, item: fn((&str, ColumnValue<'_>)) -> Dynamic) -> Fallible<Array> {
        let count = self.0.columns.names().len() as i64;
        spend(count + count * count / 16)?;
        Ok(self.0.columns.iter().map(item).collect())
    }
}

/// Converts a job's extra columns to a map for printing. Returns `None` if `value` has another type.
pub(super) fn as_map(value: &Dynamic) -> Option<Map> {
    let own = value.read_lock::<Columns>()?;
    Some(own.0.columns.iter().map(|(name, value)| (name.into(), dynamic(value))).collect_tree())
}

pub(super) fn dynamic(value: ColumnValue<'_>) -> Dynamic {
    match value {
        ColumnValue::Bool(value) => value.into(),
        ColumnValue::Integer(value) => value.into(),
        ColumnValue::Float(value) => value.into(),
        ColumnValue::Text(value) => value.into(),
        _ => Dynamic::UNIT,
    }
}

fn column(job: &JobView, name: &str) -> Fallible<Dynamic> {
    let unknown = || job.unknown_field(name, &fields_of("job").unwrap_or_default()).into();
    Columns::paid(job)?.get(name).map(dynamic).ok_or_else(unknown)
}

pub(super) fn register(library: &mut Module) {
    library.set_custom_type::<Columns>("columns");
    // Rhai also calls an indexer for a field that has no getter.
    library.set_indexer_get_fn(|job: &mut JobView, name: ImmutableString| {
        field_of_job(job, &name).map_or_else(|| column(job, &name), Ok)
    });
    library.set_indexer_get_fn(|own: &mut Columns, name: ImmutableString| column(&own.0, &name));
    library.set_native_fn("get", |own: &mut Columns, name: ImmutableString| {
        if own.0.columns.hidden().iter().any(|hidden| *hidden == *name) {
            return column(&own.0, &name);
        }
        Ok(Columns::paid(&own.0)?.get(&name).map_or(Dynamic::UNIT, dynamic))
    });
    library.set_native_fn("contains", |own: &mut Columns, name: ImmutableString| {
        Ok(Columns::paid(&own.0)?.get(&name).is_some())
    });
    library.set_native_fn("len", |own: &mut Columns| Ok(own.0.columns.names().len() as i64));
    library.set_native_fn("is_empty", |own: &mut Columns| Ok(own.0.columns.names().is_empty()));
    library.set_native_fn("keys", |own: &mut Columns| own.list(|(name, _)| name.into()));
    library.set_native_fn("values", |own: &mut Columns| own.list(|(_, value)| dynamic(value)));
}
