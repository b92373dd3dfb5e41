//! The extra columns of a job, as Python values.

use pyo3::IntoPyObjectExt;
use pyo3::prelude::*;
use pyo3::sync::PyOnceLock;
use pyo3::types::PyType;
use switchyard::ColumnValue;

use crate::views::Job;

static COLUMNS: PyOnceLock<Py<PyType>> = PyOnceLock::new();

pub(crate) fn value(py: Python<'_>, value: ColumnValue<'_>) -> PyResult<Py<PyAny>> {
    match value {
        ColumnValue::Bool(value) => value.into_py_any(py),
        ColumnValue::Integer(value) => value.into_py_any(py),
        ColumnValue::Float(value) => value.into_py_any(py),
        ColumnValue::Text(value) => value.into_py_any(py),
        _ => Ok(py.None()),
    }
}

/// All columns, in a dict that explains a missing key.
pub(crate) fn all<'py>(job: &Bound<'py, Job>) -> PyResult<Bound<'py, PyAny>> {
    let columns = COLUMNS.import(job.py(), "switchyard._columns", "Columns")?.call1((job,))?;
    for (name, cell) in job.get().0.columns.iter() {
        columns.set_item(name, value(job.py(), cell)?)?;
    }
    Ok(columns)
}

/// One column. If there is none, `error` makes the exception from its message.
pub(crate) fn one(job: &Bound<'_, Job>, name: &str, error: fn(String) -> PyErr) -> PyResult<Py<PyAny>> {
    if let Some(cell) = job.get().0.columns.get(name) {
        return value(job.py(), cell);
    }
    let names: Vec<String> = job.get_type().dir()?.extract()?;
    let fields: Vec<&str> = names.iter().map(String::as_str).filter(|name| !name.starts_with('_')).collect();
    Err(error(job.get().0.unknown_field(name, &fields)))
}
