//! Kubernetes files: the objects that `kubectl get -o json` prints, and a scheduler's configuration.

mod configuration;
pub mod objects;

pub use configuration::read_scheduler_configuration;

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
