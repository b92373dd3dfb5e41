//! A model of kube-scheduler 1.34, with its three queues, its filter and score plugins, and default preemption.
//!
//! Add nodes and pods to a [`KubeScheduler`], then ask it for scheduling attempts. It tries one pod at a time, and each
//! attempt takes simulated time. Like the real scheduler, it knows nothing about runtimes or gangs. [`Gangs`] wraps it for
//! jobs that can't start until all of their pods are bound.
//!
//! The manual's `docs/models/kubernetes.md` describes what is modeled, and how the model compares with the real scheduler.
//!
//! # Example
//!
//! ```
//! use std::sync::Arc;
//! use switchyard_kube::{Amounts, Decision, KubeScheduler, Node, PodSpec, Profile};
//! use switchyard_model::SimTime;
//!
//! let node = Node::new("gpu-1", Amounts { cpu_milli: 64_000, memory_bytes: 512 << 30, gpus: 8 });
//! let mut scheduler = KubeScheduler::new(Profile::default(), vec![node]);
//!
//! // The first pod gets all 8 GPUs of node 0.
//! let pod = Arc::new(PodSpec::new(Amounts { gpus: 8, ..Amounts::default() }));
//! scheduler.add_pod(Arc::clone(&pod), SimTime::ZERO);
//! let attempt = scheduler.attempt_before(SimTime::MAX).unwrap();
//! assert_eq!(attempt.decision, Decision::Bound { node: 0 });
//!
//! // A second pod would stay pending, with the message that the real scheduler gives.
//! let message = scheduler.why_not(&pod).unwrap();
//! assert!(message.starts_with("0/1 nodes are available: 1 Insufficient nvidia.com/gpu."));
//! ```

mod affinity;
mod amounts;
mod cluster;
mod filter;
mod gangs;
mod labels;
mod message;
mod node;
mod old_spellings;
mod pod;
mod preempt;
mod profile;
mod queue;
mod scheduler;
mod score;
mod spread;

pub use amounts::{Amounts, Resource, quantity};
pub use cluster::PodId;
pub use gangs::{GangEvent, Gangs, extended_resources, job_pod, pod_sizes};
pub use labels::{Labels, Operator, Requirement, Selector};
pub use node::{Effect, GPU_PRODUCT, HOSTNAME, Node, Taint, ZONE};
pub use pod::{
    AffinityTerm, CLAIM_PREFIX, HOST_PORT_PREFIX, NAMESPACE, NODE_NAME, PodSpec, SpreadConstraint, Toleration,
};
pub use preempt::DisruptionBudget;
pub use profile::{Plugin, Profile, ResourceWeights, SHAPE_POINTS_MAX, Strategy};
pub use scheduler::{Attempt, Decision, KubeScheduler};
pub use score::Scores;
pub use spread::SpreadPolicies;
