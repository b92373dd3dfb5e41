//! Reads and writes job traces. The crate parses bytes and never opens files.
//!
//! - [`read`] parses a trace into a [`Workload`], and returns a [`Report`] of what was skipped or changed.
//! - [`write`](fn@write) exports a workload.
//!
//! ```
//! use switchyard_traces::{ReadOptions, read};
//! use switchyard_workload::SkipReason;
//!
//! let csv = "submit,runtime,nodes,cpus,gpus\n0,10,1,2,0\n0,10,1,0,0\n";
//! let (workload, report) = read("jobs.csv", csv.as_bytes(), &ReadOptions::default())?;
//! assert_eq!(workload.jobs.len(), 1);
//! assert_eq!(report.skipped.count(SkipReason::NoProcessors), 1);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! # Formats
//!
//! [`read`] detects the format from the content. It reads the
//! [Standard Workload Format](https://www.cs.huji.ac.il/labs/parallel/workload/swf.html), the output of
//! `sacct --parsable2`, tables with a header,
//! [Batsim's JSON](https://batsim.readthedocs.io/en/latest/input-workload.html), and anything that [`write`](fn@write)
//! produces. Any of them can be compressed. Each row becomes a job, is skipped and counted under a [`SkipReason`](switchyard_workload::SkipReason), or
//! causes a [`ReadError`] that gives the line, the field, and what was expected and found:
//!
//! | what | Standard Workload Format | sacct |
//! |---|---|---|
//! | canceled before it started | skipped (status 5 without a runtime above 0) | skipped (no start, no nodes, or `CANCELLED` after 0 s) |
//! | pending, `REVOKED`, unknown state | - | skipped |
//! | a part of a job | skipped (status 2 to 4: bursts) | skipped (steps; the same job again) |
//! | no submit time, no runtime | skipped (-1) | skipped (`Unknown`, `None`, empty) |
//! | no processors | skipped (0); 1 is taken when they are unknown (-1) | skipped (0 or empty) |
//! | no time limit | the runtime, at least 1 s | the runtime, at least 1 s; `UNLIMITED` is 365 days |
//! | runtime 0; runtime above the limit | kept and reported | kept and reported |
//! | several tasks in one row | - | one job for each task of `123_[1-5,9%2]` |
//! | still running | - | kept with the runtime so far ([`ReadOptions::keep_running`]) |
//! | an attempt that was requeued | - | a job of its own |
//! | separators or line breaks in a text | - | repaired where only one reading makes sense, else an error |
//! | jobs out of order, numbers that repeat | sorted; a new number | sorted; a new number |
//! | anything else that isn't what the format says | error | error |
//!
//! With [`ReadOptions::skip_damaged`], a row that has an error is skipped instead. `docs/reference/formats.md` describes each
//! format in full.
//!
//! A Batsim job is skipped if it has no processors (`res` is 0), or if its profile is neither a delay nor a sequence of
//! delays, because only a platform simulation could tell its runtime. A job without a `walltime` uses its runtime as
//! its time limit (at least 1 s). A job with a name instead of a number is assigned a number.
//!
//! See [`openb`] for tables of pods and GPU nodes, and [`kubernetes`] for a dump of nodes and pods.
//! `switchyard-site` reads a cluster's `slurm.conf`.
//!
//! # Public GPU traces
//!
//! | trace | file | how it is read |
//! |---|---|---|
//! | [Philly](https://github.com/msr-fiddle/philly-traces) | `cluster_job_log` | GPUs go on the fewest nodes. The runtime is the sum of the attempts, and the wait ends when the first one starts. Jobs without a finished last attempt are skipped |
//! | [Alibaba PAI](https://github.com/alibaba/clusterdata/tree/master/cluster-trace-gpu-v2020) | `pai_task_table.csv`, with or without a header | Each task is a job, with one task per instance. The table has no submit times, so jobs are submitted when they started |
//! | | the simulator's `pai_job_*.csv` | An ordinary table, with amounts per job |
//! | [Alibaba spot GPUs](https://github.com/alibaba/clusterdata/tree/master/cluster-trace-v2026-spot-gpu) | `job_info_df.csv` | One task per worker, with the requested GPU model. `job_type` is the QOS. `node_info_df.csv` isn't read, so describe the nodes with `--fleet` |
//! | [Acme](https://github.com/InternLM/AcmeTrace) | `trace_seren.csv`, `trace_kalos.csv` | Ordinary tables. In Kalos's sample rows, `duration` includes the wait, so the start and end are used |
//! | [MIT Supercloud](https://dcc.mit.edu/) | `slurm-log.csv` | Slurm's database table. The TRES IDs 1001 and 1002 are GPUs |

mod assemble;
mod assumed_cpus;
mod batsim;
pub mod demand;
mod detect;
pub mod downtime;
pub mod fault_trace;
mod gpu_traces;
mod inflate;
mod input_rows;
mod json;
mod kind;
pub mod kubernetes;
pub mod openb;
mod opened;
mod plausible;
mod sacct;
mod slurm_json;
mod swf;
mod table;
mod table_error;
mod unsupported;
mod write;

use switchyard_workload::{Format, Report, Workload};

pub use assumed_cpus::drop_assumed_cpus;
pub use inflate::{DEMAND_MAX, InflateError, inflate, shuffled};
pub use input_rows::Keep;
pub use kind::{FileKind, SUBMISSION_PAGE_MARK, SUBMISSION_TEXT_MARK, classify, kind_of};
pub use opened::{Document, Opened, read_text};
pub use switchyard_text::ReadError;
pub use table_error::TableError;
pub use write::{
    Lost, UnknownWriteFormat, WriteFormat, WriteReport, csv_row, is_written, jobs_json, text_cell, write,
};

/// Options for reading a trace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReadOptions {
    /// The format to read. `None` detects it from the content.
    pub format: Option<Format>,
    /// The columns of a sacct dump that has no header (`sacct --noheader`), in order. XDMoD's order (26 columns from
    /// `jobid` to `jobname`) is recognized without this. For a table, each entry is a `MEANING=COLUMN` mapping, such as
    /// `submit=timestamp`.
    pub columns: Option<Vec<String>>,
    /// What separates the columns of a sacct dump (`sacct --delimiter`) or of a table, if it isn't `|` or a comma.
    pub delimiter: Option<String>,
    /// Whether running jobs are kept with their runtime so far, which is the default. Otherwise they are skipped.
    pub keep_running: bool,
    /// Whether damaged rows are skipped and counted; otherwise the first one is an error.
    pub skip_damaged: bool,
}

impl Default for ReadOptions {
    fn default() -> Self {
        ReadOptions { format: None, columns: None, delimiter: None, keep_running: true, skip_damaged: false }
    }
}

/// Reads a trace. `name` is the file name used in messages.
///
/// # Errors
/// When the format isn't recognized, a line is malformed, or the trace has no jobs.
pub fn read(name: &str, bytes: &[u8], options: &ReadOptions) -> Result<(Workload, Report), ReadError> {
    Opened::open(name, bytes)?.read_jobs(options, Keep::Nothing)
}
