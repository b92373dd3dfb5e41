//! KAI Scheduler 0.17.0. `docs/kai.md` has its rules.

mod options;

pub use options::{DRA_LABEL, JobOptions, Portion, SharedGpus, TopologyConstraint};

use crate::QueueError;
use crate::engine::{Built, Setup};

pub(crate) const API_GROUP: &str = "run.ai";

pub(crate) fn build(_: &Setup<'_>) -> Result<Built, QueueError> {
    Err(QueueError::new("unfinished".to_owned()))
}
