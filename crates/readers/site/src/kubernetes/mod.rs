//! Kubernetes files: the objects that `kubectl get` prints as JSON or YAML, and a scheduler's configuration.
//!
//! # Why a pod doesn't start
//!
//! A forecast's headline names the following in each situation:
//!
//! - **No node would take the pod:** A resource that no node offers, a taint, a cordoned or NotReady node, a selector,
//!   a volume's zone, a request that is too large, or the services that hold the room.
//! - **A node's capacity has more GPUs than are allocatable:** How many are unhealthy.
//! - **A rolling update needs the room of its own old pod:** The Deployment, that pod, and the strategy to change.
//! - **A claim can't be used:** The PersistentVolumeClaim that is missing, unbound or being deleted, its storage class,
//!   and its latest event.
//! - **A new pod would be rejected:** The LimitRange or ResourceQuota and its limit, including quotas on new volume
//!   claims, or the PriorityClass or RuntimeClass that doesn't exist.
//! - **A ResourceQuota is used up:** The quota and the pods that use it. The new pod starts once enough of them have
//!   ended, or has no start time if the cluster has queues.
//! - **A Job, Deployment or StatefulSet lacks pods:** That it is suspended, or its `FailedCreate` event.
//! - **The pod has a node, but isn't running:** The container's state, such as `ImagePullBackOff`, and the warning that
//!   has the cause. The forecast assumes that the pod keeps its resources.
//!
//! # Dumps with queues
//!
//! | scheduler | a job is | also read |
//! |---|---|---|
//! | Kueue (v1beta1 or v1beta2) | A Workload that hasn't finished | Its admission and topology assignment, the requests that Kueue computed, its backoff, `spec.active`, and the execution time that it has already used |
//! | Volcano | A PodGroup | Its phase, and the tasks of its Volcano Job for pods that don't exist yet |
//! | KAI | A PodGroup | GPU fractions, which pods share a GPU, and resource claims. Reservation pods aren't counted a second time |
//!
//! These obstacles are recognized:
//!
//! - **All three:** A queue that doesn't exist, a scheduling gate, a selector, affinity or taint that rules out every
//!   node, a missing or unbound volume claim, and pods that a LimitRange or ResourceQuota would reject.
//! - **Kueue:** A stopped or inactive queue, the namespace selector, a hold or admission gate, an admission check, an
//!   admitted Job that is still suspended, a resource that the queue doesn't cover, and a flavor that matches no node.
//! - **Volcano:** A closed queue, a new Volcano Job in a parent queue, and a PodGroup without pods.
//! - **KAI:** A queue whose parent is missing, a queue that has children, and a PodGroup without pods.
//!
//! Under Volcano and KAI, the headline names a job's required `podAffinity` or `podAntiAffinity`, its
//! `topologySpreadConstraints` with `DoNotSchedule`, and another pod's required anti-affinity against it. If the
//! scheduler reports a problem with a volume, the answer quotes it and asks for `kubectl get pvc,pv`.
//!
//! A pod that doesn't exist yet gets the node selector and tolerations of its RuntimeClass, if the files have that
//! class. A `nodeName` in a pod template restricts the pods to that node. The headline names that field, because such
//! pods bypass the scheduler, and it also names a `schedulerName` that isn't simulated.
//!
//! A broken object in a dump affects only the jobs that use it. If a job is still running after its queue was deleted,
//! its pods take room but no quota. An object that can't be read at all is named as the reason for its own jobs, and as
//! a caveat for the others if it is a queue.
//!
//! In a manifest that you haven't applied, a missing queue, an unknown flavor or a cycle in the queue tree is an error
//! that names the object and field.
//!
//! # Managed clusters
//!
//! On GKE, EKS and AKS, which are recognized by their node labels, a new pod tolerates the taints that are named
//! after the resources that it requests, such as `nvidia.com/gpu`.

mod catalog;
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

pub use catalog::{Catalog, CatalogEntry, Phase};
pub use configuration::read_scheduler_configuration;
pub use diagnosis::Diagnosis;
pub use dump::{Dump, History, PastJob, PastPod, PastQueues};
pub(crate) use dump::{Source, State};
use groups::Assembly;
pub(crate) use groups::Group;
pub use groups::{PastEviction, QueueState, QueuedJob, SUSPENDED, dump_command};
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

impl From<switchyard_text::ReadError> for KubernetesError {
    fn from(error: switchyard_text::ReadError) -> Self {
        KubernetesError(error.to_string())
    }
}
