//! Files of Kubernetes: a cluster's nodes and pods as a trace to replay, and a scheduler's configuration.

mod configuration;
mod dump;
pub(crate) mod objects;
mod trace;

pub use configuration::read_scheduler_configuration;
pub use dump::{Dump, is_dump};
pub use objects::{node, pod_spec};
pub use trace::{PODS_MAX, PodJob, PodTrace};

/// Why a file of Kubernetes can't be used, in a sentence with its place and a remedy.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct KubernetesError(String);

impl From<crate::ReadError> for KubernetesError {
    fn from(error: crate::ReadError) -> Self {
        KubernetesError(error.to_string())
    }
}
