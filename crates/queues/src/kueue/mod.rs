//! The rules of kueue.

use serde::{Deserialize, Serialize};

use crate::QueueError;
use crate::engine::{Built, Setup};

pub(crate) const API_GROUP: &str = "kueue.x-k8s.io";

/// A job's settings.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct JobOptions {}

pub(crate) fn build(_: &Setup<'_>) -> Result<Built, QueueError> {
    Err(QueueError::new("unfinished".to_owned()))
}
