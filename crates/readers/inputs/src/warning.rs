//! Warnings that a result may be misleading, in a form that programs can check.

use std::sync::Arc;

/// What a warning is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum WarningKind {
    /// Some of the input's jobs were skipped, for example because they have no runtime.
    DroppedJobs,
    /// Some jobs never started, so the metrics leave them out.
    NeverStarted,
    /// The simulation doesn't reproduce the waits that the trace recorded.
    PoorFit,
    /// A live cluster continues without its custom scheduler, which has failed.
    SchedulerFailed,
}

/// Receives each warning with its message.
pub type WarningListener = Arc<dyn Fn(WarningKind, &str) + Send + Sync>;
