//! Schedulers that users write: in Rust with [`CustomScheduler`], or in [Rhai](https://rhai.rs) as a [`Script`].
//!
//! This example starts the job with the shortest time limit first, and keeps EASY backfill:
//!
//! ```
//! use std::sync::Arc;
//! use switchyard_scheduler::{CustomError, CustomScheduler, Hooks, JobView, Policy};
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
//! let policy = Policy::named("easy")?.with_custom(Arc::new(ShortestFirst));
//! assert!(policy.has_backfill());
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! # Limits on wake-ups
//!
//! A scheduler could keep itself busy forever, so the calls that its own wake-ups and preemptions cause are limited. In
//! every language, it is an error when they:
//!
//! - Preempt the same job 20 times in a row, and the job saves no work in between.
//! - Use up a reserve of 100 million operations, to which each arrival or end of a job adds one million. A call costs
//!   at least 100, and at least one for each pending or running job. A Rhai script also pays 1,000 for each job that it
//!   preempts.
//!
//! If no job is running, a call costs at least 1,000, and the wake-ups just stop when the reserve is used up. The
//! pending jobs then count as never started.
//!
//! Each value, operator and call is about one operation. Using an array or a map costs another for every five numbers
//! in it, or for about every job. Each call of a closure also pays for the variables that it has copied.
//!
//! # Grace periods
//!
//! The script sees each decision take effect at once, so it doesn't have to track grace periods. A job that needs a
//! preempted job's GPUs counts as running, and really starts when they are released. In the live cluster, every
//! preemption is an entry in the Raft log. A new leader completes it, and calls the script to decide the starts again.

mod allowance;
mod cluster_view;
mod columns;
mod decisions;
mod order;
mod pass;
mod ready_queue;
mod runner;
mod script;
mod textbook;
mod turn_limit;
mod views;

use std::fmt;

use serde::{Deserialize, Serialize};
use switchyard_model::JobId;

pub use cluster_view::ClusterView;
pub use order::CustomOrder;
pub(crate) use pass::CustomPass;
pub(crate) use runner::Runner;
pub(crate) use script::begin_pass;
pub use script::{Example, Script, with_script_notes};
pub use textbook::Textbook;
pub use views::{JobView, NodeView};

/// A scheduler of your own. Implement any of its three functions, and list them in [`hooks`](Self::hooks).
///
/// The functions may be called at any time and in any order, for example to forecast start times. A run is only reproducible
/// if their results depend on nothing but their arguments. An error ends a replay.
pub trait CustomScheduler: Send + Sync {
    /// Which of `priority`, `node_score` and `schedule` this scheduler implements.
    fn hooks(&self) -> Hooks;

    /// Called before each replay. A comparison runs many replays, so a stateful scheduler should reset its state here.
    ///
    /// # Errors
    /// When the scheduler can't go on.
    fn begin_replay(&self) -> Result<(), CustomError> {
        Ok(())
    }

    /// Orders the queue, highest first. Ties go to the job that arrived first.
    ///
    /// # Errors
    /// When the scheduler can't go on.
    fn priority(&self, _job: &JobView) -> Result<f64, CustomError> {
        Ok(0.0)
    }

    /// A priority of several numbers, in which each one breaks the ties of those before it. Implement this instead of
    /// [`priority`](Self::priority) to order the queue by more than one thing.
    ///
    /// # Errors
    /// When the scheduler can't go on.
    fn compound_priority(&self, job: &JobView) -> Result<Vec<f64>, CustomError> {
        Ok(vec![self.priority(job)?])
    }

    /// Scores a node that has room for the job, or for a part of it. The job goes to the nodes with the highest scores.
    ///
    /// # Errors
    /// When the scheduler can't go on.
    fn node_score(&self, _job: &JobView, _node: &NodeView) -> Result<f64, CustomError> {
        Ok(0.0)
    }

    /// Starts and preempts jobs, in place of the policy's backfill rule. It is called when a job or a node changes while jobs are
    /// pending, and at the time that it has asked for with [`ClusterView::wake_in`].
    ///
    /// # Errors
    /// When the scheduler can't go on.
    fn schedule(&self, _cluster: &mut ClusterView) -> Result<(), CustomError> {
        Ok(())
    }
}

/// Which functions a [`CustomScheduler`] has. Combine them with struct update syntax.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Hooks {
    /// Whether [`CustomScheduler::priority`] orders the queue.
    pub priority: bool,
    /// Whether a job's priority stays the same while it is pending, so that it is computed only once.
    pub priority_is_fixed: bool,
    /// Whether [`CustomScheduler::node_score`] places jobs.
    pub node_score: bool,
    /// Whether [`CustomScheduler::schedule`] starts jobs.
    pub schedule: bool,
}

impl Hooks {
    /// No hooks are defined.
    pub const NONE: Hooks =
        Hooks { priority: false, priority_is_fixed: false, node_score: false, schedule: false };
    /// Only `priority`.
    pub const PRIORITY: Hooks = Hooks { priority: true, ..Hooks::NONE };
    /// Only `node_score`.
    pub const NODE_SCORE: Hooks = Hooks { node_score: true, ..Hooks::NONE };
    /// Only `schedule`.
    pub const SCHEDULE: Hooks = Hooks { schedule: true, ..Hooks::NONE };
}

/// Why a custom scheduler failed, or a script doesn't compile.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct CustomError {
    /// What went wrong, without the position or the job.
    pub message: String,
    /// The line of the script, starting at 1.
    pub line: Option<u32>,
    /// The column of the script, starting at 1.
    pub column: Option<u32>,
    /// The job that was being scored.
    pub job: Option<JobId>,
    /// The last lines that the script printed, if the run was [collecting them](with_script_notes).
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub printed: String,
    /// Whether it comes from a [`Textbook`] policy, and not from the user's code.
    #[serde(skip)]
    pub is_built_in: bool,
}

impl CustomError {
    /// An error without a position.
    pub fn new(message: impl Into<String>) -> CustomError {
        CustomError {
            message: message.into(),
            line: None,
            column: None,
            job: None,
            printed: String::new(),
            is_built_in: false,
        }
    }

    /// The error, followed by what the script printed before it.
    pub fn with_output(&self) -> String {
        match self.printed.as_str() {
            "" => self.to_string(),
            printed => format!("{self}\nBefore that, it printed:\n{printed}"),
        }
    }
}

impl fmt::Display for CustomError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(line) = self.line {
            write!(f, "line {line}: ")?;
        }
        f.write_str(&self.message)?;
        self.job.map_or(Ok(()), |job| write!(f, " (for job {job})"))
    }
}

impl std::error::Error for CustomError {}
