//! Resolves a request to a run, and replays, plays or compares it.

#![allow(missing_docs, reason = "internal; many fields need no more than their names")]

pub mod anonymizer;
mod attempts;
pub mod cluster;
pub mod cluster_builder;
pub mod compare;
pub mod comparison;
pub mod cost;
pub mod digest;
pub mod executor;
pub mod file_names;
pub mod fleet;
pub mod headline;
pub mod import;
mod load;
pub mod loaded;
pub mod metric;
pub mod notes;
mod overload;
pub mod packing;
pub mod pods;
pub mod portable;
pub mod prepared;
mod pseudonyms;
pub mod quantity;
mod reading;
pub mod recorded;
mod remedy;
pub mod replay;
pub mod replicate;
mod request;
pub mod resolve;
pub mod run_source;
pub mod runner;
pub mod scenario;
pub mod scenario_file;
mod service_edits;
pub mod services;
pub mod snapshot;
pub mod source_request;
pub mod teams;
pub mod trial;
pub mod unused;
pub mod verdict;
pub mod waits;
pub mod what_if;

pub use request::RunRequest;
pub use resolve::ResolvedRun;
pub use switchyard_inputs::Error;

/// The version of this build with its commit, as in `0.8.0+1a2b3c4`. The commit is left out if it isn't known.
pub const VERSION: &str = env!("SWITCHYARD_VERSION");
