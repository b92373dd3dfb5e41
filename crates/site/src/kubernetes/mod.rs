//! Kubernetes files: the objects that `kubectl get` prints as JSON or YAML, and a scheduler's configuration.

mod conditions;
mod configuration;
mod devices;
mod diagnosis;
mod dump;
mod events;
mod groups;
mod inventory;
mod object;
mod printed;
mod queue_objects;
mod quotas;
mod repair;
mod resources;
mod spec;
mod state;
pub mod yaml;

pub use configuration::read_scheduler_configuration;
pub use diagnosis::Diagnosis;
pub use dump::{Dump, History, PastJob, PastPod, PastQueues};
pub(crate) use dump::{Source, State};
use groups::Assembly;
pub(crate) use groups::Group;
pub use groups::{
    KNOWN_SETTINGS, KnownSettings, PastEviction, QueueState, QueuedJob, SUSPENDED, dump_command,
};
use inventory::Inventory;
use object::Object;
pub use object::{Caveat, ListedNode, ListedPod};
pub use printed::{DUMP_COMMAND, printed_by_kubectl, refusal_of_printed};
pub(crate) use queue_objects::has_tiers;
pub use queue_objects::{has_queues, read_queues};
pub use quotas::Quota;
pub use resources::{Scarce, add_to_class, add_to_job};
pub use spec::{gpu_model, node, pod_spec};
pub use state::{ClusterState, NodeState, PodState};

/// The scheduler name for pods that don't specify one.
pub const DEFAULT_SCHEDULER: &str = "default-scheduler";

/// An error in a Kubernetes file, as one sentence with its location and a remedy.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct KubernetesError(String);

impl KubernetesError {
    /// An error with this message.
    pub fn new(message: String) -> Self {
        KubernetesError(message)
    }
}
