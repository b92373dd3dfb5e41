//! Switchyard as a library: a deterministic simulator of GPU clusters and their schedulers.
//!
//! Describe a [`Simulation`] with the settings of the `switchyard` command, and run it:
//!
//! ```
//! use switchyard::Simulation;
//!
//! let simulation = Simulation::new().set("generate", "yard:100:1").set("fleet", "yard");
//! let fcfs = simulation.clone().set("policy", "fcfs").replay()?;
//! let easy = simulation.set("policy", "easy").replay()?;
//! assert!(easy.metric("mean_to_last_start_s") < fcfs.metric("mean_to_last_start_s"));
//! println!("{}", easy.jobs().to_csv());
//! # Ok::<(), switchyard::Error>(())
//! ```
//!
//! | To | Call | Same numbers as |
//! |---|---|---|
//! | load or generate jobs | [`Simulation::jobs`] | `switchyard convert`, `switchyard generate` |
//! | run jobs under one policy | [`Simulation::replay`] | `switchyard replay` |
//! | run them under several | [`Simulation::compare`] | `switchyard compare` |
//! | change something | [`Simulation::what_if`] | `switchyard compare --what-if` |
//! | predict start times on a real cluster | [`Simulation::forecast`] | `switchyard now` |
//! | step a live cluster and inject faults | [`Simulation::cluster`] | `switchyard run` |
//!
//! [`Show`] gives each result its summary, charts and time series, and a [`Scene`] opens a run in 3D.
//!
//! To try a scheduler of your own, implement [`CustomScheduler`]:
//!
//! ```
//! use switchyard::{CustomError, CustomScheduler, Hooks, JobView, Simulation};
//!
//! struct ShortestFirst;
//!
//! impl CustomScheduler for ShortestFirst {
//!     fn hooks(&self) -> Hooks {
//!         Hooks::PRIORITY
//!     }
//!
//!     fn priority(&self, job: &JobView) -> Result<f64, CustomError> {
//!         Ok(-job.limit_minutes)
//!     }
//! }
//!
//! let simulation = Simulation::new().set("generate", "yard:100:1");
//! let own = simulation.clone().scheduler("shortest", ShortestFirst).replay()?;
//! assert_eq!(own.jobs(), simulation.set("order", "shortest").replay()?.jobs());
//! # Ok::<(), switchyard::Error>(())
//! ```

mod cluster;
mod compare;
mod error;
mod forecast;
mod jobs;
mod keywords;
mod options;
mod origin;
mod replay;
mod scene;
mod show;
mod simulation;
mod table;
mod warnings;
mod what_if;

pub use cluster::{Cluster, State};
pub use compare::Comparison;
pub use error::{Error, ErrorKind};
pub use forecast::Forecast;
pub use jobs::Jobs;
#[doc(hidden)]
pub use keywords::spell_true_as;
pub use replay::Replay;
pub use scene::{LOCAL_PAGE, Scene};
pub use serde_json::{Map, Value, json};
pub use show::{Chart, Show};
pub use simulation::Simulation;
pub use switchyard_inputs::WarningKind;
pub use switchyard_model::{ColumnValue, JobColumns, JobId, NodeId};
pub use switchyard_scheduler::{ClusterView, CustomError, CustomScheduler, Hooks, JobView, NodeView};
pub use table::Table;
pub use what_if::WhatIf;

/// The version of this build with its commit, as in `0.8.0+1a2b3c4`.
pub const VERSION: &str = switchyard_engine::VERSION;
