//! Calls a custom scheduler, and remembers its first error.

use std::fmt;
use std::sync::{Arc, OnceLock};

use super::script::last_lines;
use super::{ClusterView, CustomError, CustomScheduler, Hooks, JobView, NodeView};

/// After an error, the scheduler is no longer called and all scores are equal, so that a live cluster can keep running.
#[derive(Clone)]
pub(crate) struct Runner {
    scheduler: Arc<dyn CustomScheduler>,
    pub(crate) hooks: Hooks,
    error: OnceLock<CustomError>,
}

impl Runner {
    pub(super) fn new(scheduler: Arc<dyn CustomScheduler>) -> Runner {
        Runner { hooks: scheduler.hooks(), scheduler, error: OnceLock::new() }
    }

    pub(crate) fn error(&self) -> Option<&CustomError> {
        self.error.get()
    }

    pub(crate) fn priority(&self, job: &JobView) -> Option<f64> {
        self.score("priority", job, || self.scheduler.priority(job))
    }

    pub(crate) fn node_score(&self, job: &JobView, node: &NodeView) -> Option<f64> {
        self.score("node_score", job, || self.scheduler.node_score(job, node))
    }

    /// Returns `None` if the scheduler has failed, now or earlier.
    pub(super) fn schedule(&self, cluster: &mut ClusterView) -> Option<()> {
        self.call(|| self.scheduler.schedule(cluster))
    }

    fn score(
        &self,
        name: &str,
        job: &JobView,
        score: impl FnOnce() -> Result<f64, CustomError>,
    ) -> Option<f64> {
        let checked = || match score()? {
            score if score.is_nan() => Err(CustomError::new(format!("{name} returned NaN"))),
            // Adding zero turns -0.0 into 0.0, which would otherwise not be a tie.
            score => Ok(score + 0.0),
        };
        self.call(|| checked().map_err(|error| CustomError { job: Some(job.id), ..error }))
    }

    fn call<T>(&self, call: impl FnOnce() -> Result<T, CustomError>) -> Option<T> {
        if self.error().is_some() {
            return None;
        }
        call().map_err(|error| self.error.set(CustomError { printed: last_lines(), ..error })).ok()
    }
}

impl fmt::Debug for Runner {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Runner")
            .field("hooks", &self.hooks)
            .field("error", &self.error())
            .finish_non_exhaustive()
    }
}
