//! A run and where it comes from: dropped files, scenarios, the baseline, and comparisons of policies on its jobs.
//!
//! A [`RunSource`](run_source::RunSource) has everything that a web worker needs to build the same run.
#![allow(missing_docs, reason = "an internal crate: comments go where a name doesn't say enough")]

pub mod baseline;
pub mod compare;
pub mod import;
pub mod input_file;
pub mod planner;
pub mod prepared;
pub mod run_source;
pub mod scenario_file;
mod services;
pub mod slurm_conf;

pub use switchyard_experiment::VERSION;
