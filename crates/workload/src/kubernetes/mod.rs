//! Files of Kubernetes: a cluster's nodes and pods as a trace to replay, and a scheduler's configuration.

mod configuration;
mod cuts;
mod dump;
pub(crate) mod objects;
mod trace;

pub use configuration::read_scheduler_configuration;
pub use dump::{Dump, is_dump};
pub use objects::{node, pod_spec};
pub use trace::{PODS_MAX, PodJob, PodTrace};

/// The name of the scheduler of pods that name none.
pub const DEFAULT_SCHEDULER: &str = "default-scheduler";

/// Why a file of Kubernetes can't be used, in a sentence with its place and a remedy.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct KubernetesError(String);

impl From<crate::ReadError> for KubernetesError {
    fn from(error: crate::ReadError) -> Self {
        KubernetesError(error.to_string())
    }
}
