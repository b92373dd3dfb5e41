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

pub mod calendar;
mod checkpoints;
mod constraints;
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
mod job_options;
mod local_clock;
pub mod memory;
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
mod site_check;
mod slurm_time;
mod slurm_topology;
mod sorting;
mod spares;
mod stream;
mod time;
mod topology;
mod truth;

pub use checkpoints::{AttemptTime, CheckpointTimer, Stretch, StretchKind};
pub use constraints::{ArrayTask, Dependency, DependencyKind, JobConstraints, LicenceAsk};
pub use failures::{FailureCause, FailureSource, NodeEvent};
pub use fleet::{Domains, Fleet, FleetError, FleetSpec, Naming, Node, NodeClass, Rack};
pub use gpu_health::{GpuFault, GpuFaults};
pub use ids::{GpuId, JobId, NodeId, RackId, ReplicaId};
pub use initial_state::{Assessment, InitialState, StartedJob, UnavailableNode};
pub use input_table::{ColumnValue, InputRows, InputTable, JobColumns};
pub use job::{Job, JobSpec, Outcome, PerMille, Shape};
pub use job_options::{BoxedOptions, JobOptions};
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
    AdvanceReservation, Association, Destination, Limits, Partition, PreemptMode, Qos, Quota, QuotaHolder,
    QuotaScope, Quotas, ResourceCap, Site,
};
pub use site_check::{SiteProblem, check_site};
pub use slurm_time::slurm_time;
pub use slurm_topology::{PartitionTopology, Topology, TopologyRow, TopologyUnit};
pub use sorting::{CollectTree, SharedSort, order_by};
pub use spares::SparePool;
pub use stream::{Stream, stream};
pub use time::{SimDuration, SimTime};
pub use topology::{DomainId, DomainSpan, Tier};
pub use truth::{Oracle, Truth};
