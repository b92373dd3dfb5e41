//! The rules of kai.

use serde::{Deserialize, Serialize};

use crate::QueueError;
use crate::engine::{Built, Setup};

pub(crate) const API_GROUP: &str = "run.ai";

/// A job's settings.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct JobOptions {}

pub(crate) fn build(_: &Setup<'_>) -> Result<Built, QueueError> {
    Err(QueueError::new("unfinished".to_owned()))
}

impl JobOptions {
    /// The shared GPUs that each pod requests, or 0 if that depends on the node.
    pub(crate) const fn requested_fraction(&self) -> f64 {
        0.0
    }
}
