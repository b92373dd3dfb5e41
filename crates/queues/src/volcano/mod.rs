//! The rules of volcano.

use serde::{Deserialize, Serialize};

use crate::QueueError;
use crate::engine::{Built, Setup};

pub(crate) const API_GROUP: &str = "volcano.sh";

/// A job's settings.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct JobOptions {}

pub(crate) fn build(_: &Setup<'_>, _: bool) -> Result<Built, QueueError> {
    Err(QueueError::new("unfinished".to_owned()))
}
