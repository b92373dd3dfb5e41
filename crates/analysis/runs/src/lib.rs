//! Resolves a request to a run, and replays or plays it. `switchyard-engine` measures and compares runs.

#![allow(missing_docs, reason = "internal; many fields need no more than their names")]

pub mod attempts;
pub mod cluster;
pub mod cluster_builder;
pub mod digest;
pub mod file_names;
pub mod fleet;
pub mod import;
pub mod load;
pub mod loaded;
mod overload;
pub mod packing;
pub mod pods;
pub mod portable;
pub mod prepared;
mod pseudonyms;
pub mod question;
mod reading;
pub mod recorded;
pub mod replay;
pub mod replicate;
mod request;
pub mod resolve;
pub mod run_source;
pub mod scenario;
pub mod scenario_file;
mod service_edits;
pub mod source_request;
pub mod terms;
pub mod unused;
pub mod waits;

pub use request::RunRequest;
pub use resolve::ResolvedRun;
