//! Finds and reads the files of a run, on a disk or in memory.

#![allow(missing_docs, reason = "internal; many fields need no more than their names")]

pub mod conf;
#[cfg(not(target_family = "wasm"))]
mod decode;
pub mod demand;
pub mod downtime;
mod error;
pub mod input_file;
pub mod load;
pub mod open;
pub mod options;
pub mod pod_input;
pub mod pool;
pub mod queues;
mod session;
pub mod site_files;
pub mod slurm_conf;
pub mod values;
mod warning;

pub use error::{Cause, Error};
pub use session::{Session, StopCheck};
pub use warning::{WarningKind, WarningListener};
