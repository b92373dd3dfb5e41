//! Calls a custom scheduler, and remembers its first error.

use std::borrow::Cow;
use std::fmt;
use std::sync::{Arc, OnceLock};

use switchyard_model::InputTable;

use super::script::last_lines;
use super::{ClusterView, CustomError, CustomScheduler, Hooks, JobView, NodeView};

/// Calls a custom scheduler. After the first error, it stops calling and treats all scores as equal, so that a live
/// cluster can keep running.
#[derive(Clone)]
pub(crate) struct Runner {
    scheduler: Arc<dyn CustomScheduler>,
    pub(crate) hooks: Hooks,
    pub(super) table: InputTable,
    is_built_in: bool,
    error: OnceLock<CustomError>,
}

impl Runner {
    pub(super) fn new(scheduler: Arc<dyn CustomScheduler>, table: InputTable, is_built_in: bool) -> Runner {
        Runner { hooks: scheduler.hooks(), scheduler, table, is_built_in, error: OnceLock::new() }
    }

    pub(crate) fn error(&self) -> Option<&CustomError> {
        self.error.get()
    }

    pub(crate) fn priority(&self, job: &JobView) -> Option<Vec<f64>> {
        self.call(|| self.try_priority(job))
    }

    /// Like [`priority`](Self::priority), but returns the error instead of remembering it.
    pub(super) fn try_priority(&self, job: &JobView) -> Result<Vec<f64>, CustomError> {
        let priority = self.scheduler.compound_priority(&self.with_columns(job));
        let checked =
            priority.and_then(|items| items.into_iter().map(|item| checked("priority", item)).collect());
        checked.map_err(|error| CustomError { job: Some(job.id), ..error })
    }

    pub(crate) fn node_score(&self, job: &JobView, node: &NodeView) -> Option<f64> {
        let score = || checked("node_score", self.scheduler.node_score(&self.with_columns(job), node)?);
        self.call(|| score().map_err(|error| CustomError { job: Some(job.id), ..error }))
    }

    fn with_columns<'a>(&self, job: &'a JobView) -> Cow<'a, JobView> {
        if self.table.is_none() { Cow::Borrowed(job) } else { Cow::Owned(job.clone().in_table(&self.table)) }
    }

    pub(super) fn try_schedule(&self, cluster: &mut ClusterView) -> Result<(), CustomError> {
        self.scheduler.schedule(cluster)
    }

    /// Runs `call` and records its error. Returns `None` if this call or an earlier one failed.
    pub(super) fn call<T>(&self, call: impl FnOnce() -> Result<T, CustomError>) -> Option<T> {
        if self.error().is_some() {
            return None;
        }
        call()
            .map_err(|error| {
                self.error.set(CustomError { printed: last_lines(), is_built_in: self.is_built_in, ..error })
            })
            .ok()
    }
}

fn checked(name: &str, score: f64) -> Result<f64, CustomError> {
    if score.is_nan() {
        return Err(CustomError::new(format!("{name} returned NaN")));
    }
    // Adding zero turns -0.0 into 0.0, which would otherwise not be a tie.
    Ok(score + 0.0)
}

impl fmt::Debug for Runner {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Runner")
            .field("hooks", &self.hooks)
            .field("error", &self.error())
            .finish_non_exhaustive()
    }
}
