//! The data types that all Switchyard crates share: time, IDs, resources, jobs and clusters. This crate has no scheduling policy.
//!
//! - A [`JobSpec`] is a job as its user submitted it. Its real runtime is a [`Truth`], which schedulers can't read.
//! - A [`Fleet`] is a cluster's nodes and racks, built from a [`FleetSpec`]. A [`Site`] adds partitions, QOS and limits.
//! - A [`Placement`] is the set of nodes and GPUs that a scheduler gives to a job.
//! - [`SimTime`] and [`SimDuration`] count whole microseconds, so results are identical on every platform.
//!
//! # Example
//!
//! ```
//! use switchyard_model::{FleetSpec, JobId, JobSpec, Resources, Shape, SimDuration, SimTime};
//!
//! // A cluster of 16 nodes with 8 GPUs each.
//! let node = Resources { cpus: 64, gpus: 8, memory_mib: 512 * 1024 };
//! let cluster = FleetSpec::uniform("lab", 16, node).build()?;
//! assert_eq!(cluster.capacity().gpus, 128);
//!
//! // A job that requests 4 whole nodes for up to 2 hours.
//! let shape = Shape::Nodes { nodes: 4, per_node: node };
//! let job = JobSpec::new(JobId(1), SimTime::ZERO, SimDuration::from_secs(2 * 3600), shape);
//! assert_eq!(job.shape.total().gpus, 32);
//! assert_eq!(job.limit.to_string(), "2 h");
//!
//! // The cluster has enough resources for four such jobs.
//! assert_eq!(cluster.capacity().times(&job.shape.total()), 4);
//! # Ok::<(), switchyard_model::FleetError>(())
//! ```
//!
//! # Newer data in released structs
//!
//! Some fields also store newer data. Use these methods instead of reading them directly:
//!
//! | field | also stores | read it with | change it with |
//! |---|---|---|---|
//! | `JobConstraints::features` | named resources, job options | `extras` | `JobSpec::add_resources`, `set_option`, `retain_features`, `retain_resources` |
//! | `NodeClass::features` | named resources, the topology | `plain_features`, `resources`, `FleetSpec::topology` | `add_resources`, `FleetSpec::set_topology` |
//! | `Site::qos` | quotas | `qos_table`, `find_qos`, `qos_count` | `set_quotas` |
//! | `labels` of a pod or node | extended resources | `extended` | `add_extended` |
//! | `SpreadConstraint::selector` | spread policies | `policies` | `set_policies` |
//! | `Workload::swf` | the rows of the input table | `input_table` | |
//! | `Scenario::workload` | environment, hardware, profiles, reliability, queues, services, price, the input table | `jobs`, and the method of each name | `jobs_mut`, and the `with_` method of each name |
//!
//! Assigning to one of these fields removes what else it stores. Feature names of the form `gres/NAME=COUNT`,
//! `option/NAME=VALUE` and `topology/KEY=VALUE`, labels that start with `gres/`, and reservation names that start with
//! `outage:` or `recorded:` are reserved.
//!
//! The encodings are stable, and only the `compat` module of each crate knows them. The schedulers and the simulated
//! world decode their input when they receive it. `cargo xtask tidy` rejects code in them that reads an encoded field.
//!
//! # Named resources
//!
//! `NamedResources` holds a count for each name.
//!
//! | for | add them with | read them with |
//! |---|---|---|
//! | a job | `JobSpec::add_resources` | `spec.terms.extras().resources` |
//! | a class of nodes | `NodeClass::add_resources` | `Fleet::resources` |
//! | a pod or node of `switchyard-kube` | `add_extended` | `extended` |
//!
//! They are stored in `features` or labels, so a serialized cluster shows them as `gres/rdma/ib=2`.

pub mod calendar;
mod checkpoints;
mod compat;
mod constraints;
#[doc(hidden)]
pub mod demo;
pub mod duration;
mod failures;
mod fleet;
mod fleets;
mod gpu_health;
mod ids;
mod initial_state;
mod input_table;
mod job;
mod job_extras;
mod local_clock;
mod named;
mod names;
mod placement;
mod pods;
mod price;
mod profile;
mod progress;
mod racks;
mod reliability;
mod resources;
mod run_digest;
#[cfg(feature = "schemars")]
mod schema;
mod service;
mod site;
mod slurm_time;
mod slurm_topology;
mod sorting;
mod spares;
mod stream;
mod time;
mod topology;
mod truth;

pub use checkpoints::{AttemptTime, CheckpointTimer, Stretch, StretchKind};
pub use compat::JobOption;
pub use constraints::{ArrayTask, Dependency, DependencyKind, JobConstraints, LicenceAsk};
pub use failures::{FailureCause, FailureSource, NodeEvent};
pub use fleet::{Domains, Fleet, FleetError, FleetSpec, Naming, Node, NodeClass, Rack};
pub use gpu_health::{GpuFault, GpuFaults};
pub use ids::{GpuId, JobId, NodeId, RackId, ReplicaId};
pub use initial_state::{Assessment, InitialState, StartedJob, UnavailableNode};
pub use input_table::{ColumnValue, InputRows, InputTable, JobColumns};
pub use job::{Job, JobSpec, Outcome, PerMille, Shape};
pub use job_extras::{JobExtras, JobOptions};
pub use local_clock::LocalClock;
pub use named::{NamedResourceError, NamedResources};
pub use names::Names;
pub use placement::{CompactPlacement, GpuSet, NodeShare, Placement};
pub use pods::{PodNode, PodPlacement, PodRecord, WHOLE_GPU};
pub use price::{Price, PriceError, dollars, with_cost};
pub use profile::{Parallelism, Profile, ProfileError, format_bytes, parse_bytes};
pub use progress::{Progress, Rate};
pub use racks::RackSpec;
pub use reliability::{RecordedFault, Reliability, ReliabilityError, Repair};
pub use resources::Resources;
pub use run_digest::RunDigest;
pub use service::{
    Autoscaler, DemandCurve, ModelReplica, PlannedService, Scaling, Service, ServiceError, ServicePlan,
    WHOLE_REPLICA,
};
pub use site::{
    AdvanceReservation, Association, Destination, Limits, Partition, PreemptMode, Qos, QosTable, Quota,
    QuotaHolder, QuotaScope, Quotas, ResourceCap, Site,
};
pub use slurm_time::slurm_time;
pub use slurm_topology::{PartitionTopology, Topology, TopologyRow, TopologyUnit};
pub use sorting::{CollectTree, SharedSort, order_by};
pub use spares::SparePool;
pub use stream::{Stream, stream};
pub use time::{SimDuration, SimTime};
pub use topology::{DomainId, DomainSpan, Tier};
pub use truth::{Oracle, Truth};
