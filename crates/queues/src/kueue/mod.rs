//! The rules of kueue.

mod options;

pub use options::{JobOptions, TopologyRequest};

use crate::QueueError;
use crate::engine::{Built, Setup};

pub(crate) const API_GROUP: &str = "kueue.x-k8s.io";

pub(crate) fn build(_: &Setup<'_>) -> Result<Built, QueueError> {
    Err(QueueError::new("unfinished".to_owned()))
}
