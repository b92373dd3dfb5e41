//! Kubernetes files: the objects that `kubectl get` prints as JSON or YAML, and a scheduler's configuration.

mod configuration;
mod devices;
mod groups;
mod inventory;
mod object;
mod queue_objects;
mod resources;
mod spec;
mod state;
pub mod yaml;

pub(crate) use configuration::find_configuration;
pub use configuration::read_scheduler_configuration;
pub(crate) use groups::{Assembly, Group};
pub use groups::{Groups, QueueState, QueuedJob, dump_command};
pub use inventory::Inventory;
pub use object::{Caveat, ListedNode, ListedPod, Object, last_condition};
pub(crate) use queue_objects::has_tiers;
pub use queue_objects::{find_queues, has_queues, read_queues};
pub use resources::{Scarce, add_to_class, add_to_job};
pub use spec::{gpu_model, node, pod_spec};
pub use state::{ClusterState, NodeState, PodState};

/// The name of the scheduler of pods that name none.
pub const DEFAULT_SCHEDULER: &str = "default-scheduler";

/// Why a file of Kubernetes can't be used, in a sentence with its place and a remedy.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct KubernetesError(String);

impl KubernetesError {
    /// An error with this message.
    pub fn new(message: String) -> Self {
        KubernetesError(message)
    }
}
