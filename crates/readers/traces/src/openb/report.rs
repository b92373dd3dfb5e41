//! Warnings about a table of pods or nodes that may affect results.

use std::fmt;

use switchyard_workload::report::{First, lines, rows};
use switchyard_workload::{Tally, Unmodelled};

/// Something unexpected in a row. The row is still used.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Remark {
    /// A pod that the recorded cluster never scheduled.
    NeverScheduled,
    /// The pod requests a fraction of each of several GPUs.
    PartsOfSeveralGpus,
    /// The pod gives a GPU fraction, but requests no GPU.
    ShareWithoutGpu,
    /// The pod lists GPU models, but requests no GPU.
    ModelWithoutGpu,
    /// A node with GPUs of no model; pods that ask for a model can't use it.
    NoModel,
    /// Bytes that aren't valid UTF-8 were replaced.
    NotUtf8,
}

impl Remark {
    /// The remark as the end of a sentence that begins "3 rows:".
    pub const fn sentence(self) -> &'static str {
        match self {
            Remark::NeverScheduled => "never scheduled in the trace (no scheduled_time); kept",
            Remark::PartsOfSeveralGpus => "requests several fractional GPUs; placed on separate GPUs",
            Remark::ShareWithoutGpu => "gpu_milli without a GPU; ignored",
            Remark::ModelWithoutGpu => "gpu_spec without a GPU; ignored",
            Remark::NoModel => "GPUs without a model; pods that request a model can't use them",
            Remark::NotUtf8 => switchyard_format::INVALID_UTF8,
        }
    }
}

/// A summary of reading a table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TableReport {
    /// What the rows are: "pods" or "nodes".
    pub of: &'static str,
    /// The number of rows, each of which became a pod or a node.
    pub rows: u64,
    /// Warnings, counted by kind.
    pub remarks: Tally<Remark>,
    /// Columns that are not used.
    pub unmodelled: Vec<Unmodelled>,
}

impl fmt::Display for TableReport {
    /// Writes one sentence per line, without a trailing newline.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Read {} {} from {}.", self.rows, self.of, rows(self.rows))?;
        for (remark, entry) in self.remarks.iter() {
            let counted = if remark == Remark::NotUtf8 { lines(entry.count) } else { rows(entry.count) };
            write!(f, "\n{counted}: {} ({}", remark.sentence(), First(entry))?;
        }
        if !self.unmodelled.is_empty() {
            let names: Vec<_> = self
                .unmodelled
                .iter()
                .map(|field| format!("{} ({})", field.field, rows(field.rows)))
                .collect();
            write!(f, "\nNot used: {}.", names.join(", "))?;
        }
        Ok(())
    }
}
