//! Kubernetes input: a cluster's nodes and pods as a trace to replay, and a scheduler's configuration.

mod cuts;
mod dump;
mod summary;
mod trace;

pub use dump::{Dump, is_dump};
pub use summary::DumpSummary;
pub use switchyard_site::kubernetes::{Catalog, CatalogEntry, Phase};
pub use switchyard_site::kubernetes::{
    Caveat, ClusterState, DEFAULT_SCHEDULER, DUMP_COMMAND, Diagnosis, KNOWN_SETTINGS, KnownSettings,
    KubernetesError, NodeState, PastEviction, PodState, QueueState, QueuedJob, Quota, SUSPENDED,
    dump_command, has_queues, node, pod_spec, read_queues, read_scheduler_configuration, refusal_of_printed,
};
pub use trace::{PODS_MAX, PodJob, PodTrace};

impl From<crate::ReadError> for KubernetesError {
    fn from(error: crate::ReadError) -> Self {
        KubernetesError::new(error.to_string())
    }
}
