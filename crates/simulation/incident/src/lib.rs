//! Incidents with a hidden cause, after slurm-rca-bench. `docs/reference/incidents.md` describes the files.
//!
//! An [`Incident`] is a file. With a seed it becomes a [`Case`]: a cluster at work, and faults at a place and a time. An [`Answer`] names
//! a [`Component`], and a [`Score`] sums answers up.
#![allow(missing_docs, reason = "internal: comments stand where a name does not say enough")]

mod case;
mod catalog;
mod component;
mod file;
pub mod graph;
mod jobs;
mod rules;
mod score;

pub use case::{Case, Target};
pub use catalog::{BUILT_IN, Catalog, Ticket};
pub use component::{Action, Component};
pub use file::{Check, Difficulty, Distractor, Family, Hop, Incident, Repair, Repairs, Topic, says_yes};
pub use jobs::Jobs;
pub use score::{Answer, Baseline, DEGENERATE_ABOVE, Score, baselines, best_constant};
