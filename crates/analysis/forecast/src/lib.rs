//! Forecasts for a real cluster, for `switchyard now` and the page. Its names are internal to Switchyard.
//!
//! A [`LiveCluster`] is what a snapshot's files say. A [`Forecaster`] simulates it forward and answers a [`Question`] with an
//! [`Answer`]: why jobs are pending, when they will start, which users wait longest, and what would help.
#![allow(missing_docs, reason = "internal; many fields need no more than their names")]

mod answer;
pub mod backtest;
mod blockers;
mod budget;
mod change;

mod cluster;
mod effect;
mod evidence;
mod forecaster;
mod kubernetes;
mod order;
mod paragraph;
mod play;
mod range;
mod read;
mod remedies;
mod runtimes;
mod scene;
mod sentences;
mod slurm;
mod starved;
#[cfg(test)]
mod tests;
#[cfg(test)]
mod tests_calibrated;
#[cfg(test)]
mod tests_large;
#[cfg(test)]
mod tests_recorded;
#[cfg(test)]
mod tests_slurm;
#[cfg(test)]
mod tests_slurm_forms;
#[cfg(test)]
mod tests_slurm_partitions;
#[cfg(test)]
mod tests_slurm_pastes;
mod unseen_limits;
mod words;

pub use answer::{Answer, Beside, Line, Row};
pub use backtest::{CalibratedRange, REQUIRED_FORECASTS};
pub use blockers::{Blocker, Blockers};
pub use change::{Change, ChangeKind};

pub use cluster::{ForecastError, LiveCluster, Reported};
pub use evidence::{Unknown, UnknownKind};
pub use forecaster::{Forecaster, Question, Step};
pub use kubernetes::{DumpedJob, DumpedQueues, Eviction, QueueChart, QueueReport, TeamCost, TeamCosts};
pub use range::{Range, Start};
pub use slurm::ended::EndedJob;
pub use words::{NO_NEW_JOBS, shift};
