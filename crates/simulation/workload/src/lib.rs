//! Generates and transforms workloads. `switchyard-traces` reads and writes them.
//!
//! - A [`Workload`] is a list of jobs. A [`Report`] says what was skipped or changed in making one.
//! - A [`Recipe`] generates a synthetic workload.
//! - [`guess_fleet`] infers the cluster that a trace ran on, and [`scale_to`] fits a trace to another cluster.

#![allow(missing_docs, reason = "internal; many items need no more than their names")]

mod constraints;
mod fewest_nodes;
mod fleet;
mod format;
pub mod generate;
mod limits;
mod names;
mod profile;
pub mod report;
mod scale;
mod transform;
mod workload;

pub use constraints::fit_terms;
pub use fewest_nodes::{has_only_node_count, pack_on_fewest_nodes};
pub use fleet::{
    RecordedUse, declared_nodes, fleet_for, for_gpu_tasks, from_jobs, guess_fleet, peak, recorded_use,
};
pub use format::{Format, UnknownFormat};
pub use generate::{Generator, Pace, Recipe, RecipeError, UnknownGenerator};
pub use limits::{LEAST_LIMIT, LimitModel, LimitModelError, exact_limit, limit_by_partition};
pub use names::Names;
pub use profile::{Groups, Profile, Spread};
pub use report::{ChangeKind, Entry, Place, Quirk, Report, SkipReason, Tally, Unmodelled};
pub use scale::scale_to;
pub use transform::{LoadScale, PartitionMove, Shake, Slice, TransformError};
pub use workload::{Recorded, Row, Status, SwfFields, SwfRest, Workload};
