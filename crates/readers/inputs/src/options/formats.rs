//! Options that say how a file of jobs is read, and which of its jobs are used.

use switchyard_traces::ReadOptions;
use switchyard_workload::{Format, PartitionMove, Slice, Workload};

use crate::Error;

/// How to read a file of jobs.
#[derive(Clone, Debug, Default)]
#[cfg_attr(feature = "clap", derive(clap::Args))]
#[cfg_attr(feature = "clap", command(next_help_heading = "Input format"))]
pub struct FormatArgs {
    /// Input format: swf, sacct, batsim, csv or json [default: detected from the content]
    ///
    /// Parquet, xlsx and JSON records are always detected, and then read as csv.
    #[cfg_attr(feature = "clap", arg(long, value_name = "FORMAT"))]
    pub from: Option<Format>,

    /// Column names for sacct output without a header, or FIELD=COLUMN pairs for a CSV file
    ///
    /// For example: submit=timestamp,runtime=duration,gpus=num_gpus. The fields are submit, runtime, start, end, limit,
    /// limit_minutes, id, nodes, tasks, procs, cpus, gpus, memory_mib, tres, gang, priority, user, account, partition,
    /// qos, qos_factor, status and wait. Other columns are still matched by name. Leave COLUMN empty, as in nodes=, to
    /// ignore a field. A number, as in procs=1 or submit=0, applies to every job. If a tres column has numeric IDs,
    /// gpu_tres=1001+1002 says which of them are GPUs.
    #[cfg_attr(feature = "clap", arg(long, value_name = "NAMES", value_delimiter = ','))]
    pub columns: Option<Vec<String>>,

    /// Column delimiter, as in sacct --delimiter [default: detected from the header]
    #[cfg_attr(feature = "clap", arg(long, value_name = "TEXT"))]
    pub delimiter: Option<String>,

    /// Include jobs that are still running, using their runtime so far [default: on]
    #[cfg_attr(feature = "clap", arg(long, value_name = "on|off", num_args = 0..=1, require_equals = true, default_missing_value = "on", value_parser = switchyard_settings::values::switch))]
    pub keep_running: Option<bool>,

    /// Skip and count malformed rows instead of stopping at the first one
    #[cfg_attr(feature = "clap", arg(long))]
    pub skip_damaged: bool,
}

impl FormatArgs {
    pub fn options(&self) -> ReadOptions {
        ReadOptions {
            format: self.from,
            columns: self.columns.clone(),
            // Accept `\t`, since a literal tab is hard to type.
            delimiter: self.delimiter.as_ref().map(|text| text.replace("\\t", "\t")),
            keep_running: self.keep_running.unwrap_or(true),
            skip_damaged: self.skip_damaged,
        }
    }
}

/// Which of the jobs to use, and in which partitions.
#[derive(Clone, Debug, Default)]
#[cfg_attr(feature = "clap", derive(clap::Args))]
#[cfg_attr(feature = "clap", command(next_help_heading = "Workload"))]
pub struct SelectionArgs {
    /// Move jobs to other partitions, as in 'old=batch,*=long', where * matches all the rest
    #[cfg_attr(feature = "clap", arg(long, value_name = "OLD=NEW,...", value_delimiter = ','))]
    pub partitions: Vec<PartitionMove>,

    /// Select jobs by position (1000..2000) or by time since the first submission (7d..14d, 0h..36h, 90m..)
    #[cfg_attr(feature = "clap", arg(long, value_name = "FROM..TO", value_parser = switchyard_settings::values::slice, allow_hyphen_values = true))]
    pub slice: Option<Slice>,
}

impl SelectionArgs {
    /// Applies the partition moves and the slice. Call it before deriving a cluster from the workload.
    pub fn cut(&self, workload: &mut Workload) -> Result<(), Error> {
        PartitionMove::apply(&self.partitions, workload)?;
        Ok(self.slice.iter().try_for_each(|slice| slice.apply(workload))?)
    }

    /// Describes the slice and partition moves, in the syntax of their options.
    pub fn describe(&self) -> String {
        let slice = self.slice.iter().map(ToString::to_string);
        slice.chain(self.partitions.iter().map(ToString::to_string)).collect::<Vec<_>>().join(" ")
    }
}
