//! A model of kube-scheduler 1.34: three queues, filter and score plugins, default preemption.
//!
//! A [`KubeScheduler`] is told of pods and nodes and tries one pod at a time; each attempt takes simulated time. It knows no
//! runtimes and no gangs. [`Gangs`] stands before it for jobs whose pods wait for each other, and is the place for admission by a
//! queue manager. `docs/kubernetes.md` says what is modelled and how it compares with the real scheduler.
//!
//! ```
//! use std::sync::Arc;
//! use switchyard_kube::{Amounts, Decision, KubeScheduler, Node, PodSpec, Profile};
//! use switchyard_model::SimTime;
//!
//! let node = Node::new("gpu-1", Amounts { cpu_milli: 64_000, memory_bytes: 512 << 30, gpus: 8 });
//! let mut scheduler = KubeScheduler::new(Profile::default(), vec![node]);
//! let pod = Arc::new(PodSpec::new(Amounts { gpus: 8, ..Amounts::default() }));
//! scheduler.add_pod(Arc::clone(&pod), SimTime::ZERO);
//! let first = scheduler.attempt_before(SimTime::MAX).map(|attempt| attempt.decision);
//! assert_eq!(first, Some(Decision::Bound { node: 0 }));
//! assert!(scheduler.why_not(&pod).is_some_and(|text| text.starts_with("0/1 nodes are available: 1 Insufficient nvidia.com/gpu.")));
//! ```

mod affinity;
mod amounts;
mod cluster;
mod compat;
mod decoded;
mod filter;
mod gangs;
mod labels;
mod message;
mod node;
mod pod;
mod preempt;
mod profile;
mod queue;
mod scheduler;
mod score;
mod spread;

pub use amounts::{Amounts, Resource, quantity};
pub use cluster::PodId;
pub use decoded::{DecodedNode, DecodedPod};
pub use gangs::{GangEvent, Gangs, pod_sizes};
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
