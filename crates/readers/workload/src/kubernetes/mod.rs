//! Kubernetes input: a cluster's nodes and pods as a trace to replay, and a scheduler's configuration.

use switchyard_site::kubernetes::KubernetesError;

mod cuts;
mod dump;
mod summary;
mod trace;

pub use dump::{Dump, is_dump};
pub use summary::DumpSummary;
pub use trace::{PODS_MAX, PodJob, PodTrace};

impl From<crate::ReadError> for KubernetesError {
    fn from(error: crate::ReadError) -> Self {
        KubernetesError::new(error.to_string())
    }
}
