//! Measures and compares runs, and answers what-if questions about them. `switchyard-runs` starts them.

#![allow(missing_docs, reason = "internal; many fields need no more than their names")]

pub mod anonymizer;
pub mod compare;
pub mod comparison;
pub mod cost;
pub mod executor;
pub mod headline;
pub mod metric;
pub mod notes;
pub mod quantity;
mod remedy;
pub mod runner;
pub mod services;
pub mod snapshot;
pub mod teams;
pub mod trial;
pub mod verdict;
pub mod what_if;

/// The version of this build with its commit, as in `0.8.0+1a2b3c4`. The commit is left out if it isn't known.
pub const VERSION: &str = env!("SWITCHYARD_VERSION");
